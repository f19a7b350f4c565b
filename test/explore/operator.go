package explore

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// The operator in this file sees only 'doctor' on a terminal, and follows the last step on that screen. The operator knows the
// faults only as a person would find them: after the screen has said where to look.

// maxRounds is how many steps may lead to a healthy cluster.
const maxRounds = 6

// operator repairs one incident.
type operator struct {
	*run
	incident Incident
	// causes are the faults that only a person can remove, and that still last.
	causes []cause
	// taken has the steps that were followed, each with the state of the cluster at that time.
	taken []string
}

// cause is a fault that ends when a person has been told about it.
type cause struct {
	name string
	// named matches a step that leads a person to the fault, and victim is the member that the screen must name, if any.
	named  *regexp.Regexp
	victim string
	heal   func()
}

// RunOperator causes an incident, follows doctor until the cluster is healthy, and returns the number of rounds.
func RunOperator(t *testing.T, p Product, in Incident, log io.Writer) (rounds int) {
	o := &operator{run: newRun(t, p, in.cluster(), log), incident: in}
	defer func() {
		if t.Failed() {
			o.plugin(o.ctx, "doctor", setName, "-o=wide")
		}
	}()
	o.begin()
	for last := ""; ; rounds++ {
		page := o.lookAgain(last)
		o.logf("after %d rounds, doctor shows:\n%s", rounds, page)
		if o.isDone(page) {
			o.checkData()
			return rounds
		}
		last = lastStep(page)
		is := o.learnTruth()
		state := fmt.Sprint(last, is.serving, is.voters, is.acceptsWrites)
		switch {
		case last == "":
			t.Fatalf("the screen has no last step:\n%s", page)
		case slices.Contains(o.taken, state):
			t.Fatalf("the same advice has returned without progress:\n%s", page)
		case stopsCluster.MatchString(last) && is.isServing() && is.lostWrites == 0:
			t.Fatalf("the last step stops a cluster that serves all its data:\n%s", page)
		case rounds == maxRounds:
			t.Fatalf("the cluster is not healthy after %d rounds:\n%s", rounds, page)
		}
		o.taken = append(o.taken, state)
		o.takeLastStep(page)
	}
}

// look returns doctor's screen.
func (o *operator) look() string {
	return e2e.OnTerminal(o.t, 80, func(terminal io.Writer) {
		o.product.Plugin(o.ctx, terminal, io.Discard, "doctor", setName, "-n", o.ns)
	})
}

// lookAgain returns the screen once its last step differs from the previous one, and has stayed the same for a few seconds. If the step
// does not change in time, the result is the last screen.
func (o *operator) lookAgain(previous string) (page string) {
	const steadyFor = 6 * time.Second
	patience := o.product.Patience
	if asksToWait.MatchString(previous) {
		patience += 3 * time.Minute
	}
	var seen string
	var since time.Time
	_ = o.poll(patience, func(context.Context) error { // The caller judges the last screen.
		time.Sleep(2 * time.Second)
		page = o.look()
		now := fmt.Sprint(o.isDone(page), lastStep(page))
		if now != seen {
			seen, since = now, time.Now()
		}
		isNew := o.isDone(page) || (lastStep(page) != previous && lastStep(page) != "")
		if !isNew || time.Since(since) < steadyFor {
			return fmt.Errorf("the last step is %q", now)
		}
		return nil
	})
	return page
}

var (
	lastStepPattern = regexp.MustCompile(`(?ms)^Next\b.*`)
	asksToWait      = regexp.MustCompile(`(?i)^Next[^:]*: (wait|check again)|check\s+again\s+in\s`)
	problem         = regexp.MustCompile(`(?m)^(?:CRITICAL|WARNING) (\w+):`)
	// changingCommand matches a line with a command that does more than show something.
	changingCommand = regexp.MustCompile(`(?m)^ +(kubectl (?:etcdmember )?` +
		`(?:replace|restore|plan|snapshot|defrag|roll-\w+|rollout|remove-member|adopt|act|delete|patch|scale|set) .*)$`)
	stopsCluster   = regexp.MustCompile(`--replicas=0|etcdmember restore`)
	numbered       = regexp.MustCompile(`(?m)^ +2\. `)
	restoreCommand = regexp.MustCompile(`kubectl etcdmember (restore [^'\n]*)`)
	shellWord      = regexp.MustCompile(`'([^']*)'|(\S+)`)
)

func lastStep(page string) string { return strings.TrimSpace(lastStepPattern.FindString(page)) }

// isDone reports whether the screen says Healthy, or reports only data that the incident has lost.
func (o *operator) isDone(page string) bool {
	problems := problem.FindAllStringSubmatch(page, -1)
	isOther := func(found []string) bool { return found[1] != "ClaimYoung" && found[1] != "DataRestored" }
	reportsOnlyLoss := o.incident.losesData && len(problems) > 0 && !slices.ContainsFunc(problems, isOther)
	return strings.HasPrefix(page, setRef+": Healthy") || reportsOnlyLoss
}

// checkData requires that all voters serve, and have every write that has survived the faults.
func (o *operator) checkData() {
	err := o.poll(o.product.Patience, func(context.Context) error {
		if is := o.learnTruth(); !is.isServing() || (is.lostWrites > 0 && !o.incident.losesData) {
			return fmt.Errorf("doctor has nothing left to do, but the truth is %+v", is)
		}
		return nil
	})
	if err != nil {
		o.t.Error(err)
	}
}

// takeLastStep does what the end of a screen says.
func (o *operator) takeLastStep(page string) {
	step := lastStep(page)
	if commands := changingCommand.FindAllStringSubmatch(step, -1); commands != nil {
		if !numbered.MatchString(step) {
			commands = commands[len(commands)-1:]
		}
		for _, line := range commands {
			for command := range strings.SplitSeq(line[1], " && ") {
				if !o.execute(command) {
					return
				}
			}
		}
		return
	}
	words := strings.Join(strings.Fields(step), " ")
	at := slices.IndexFunc(o.causes, func(c cause) bool { return c.named.MatchString(words) && strings.Contains(page, c.victim) })
	switch {
	case asksToWait.MatchString(step):
	case at >= 0:
		o.logf("the operator finds and removes the fault %s", o.causes[at].name)
		o.causes[at].heal()
		o.causes = slices.Delete(o.causes, at, at+1)
	default:
		o.t.Fatalf("the last step has no command, and leads to no fault:\n%s", page)
	}
}

// execute runs a printed command, confirms it, and reports whether it has succeeded.
func (o *operator) execute(command string) bool {
	var args []string
	for _, word := range shellWord.FindAllStringSubmatch(command, -1)[1:] {
		args = append(args, word[1]+word[2])
	}
	if args[0] != "etcdmember" {
		out, err := o.lab.TryKubectl(o.ctx, args...)
		o.logf("$ %s\n%s%v", command, out, err)
		return err == nil
	}
	args = args[1:]
	switch args[0] {
	case "replace", "roll-volumes", "roll-pods":
		args = append(args, "--soak=1s", "--yes")
	case "remove-member":
		args = append(args, "--snapshot="+o.t.TempDir()+"/before.db", "--yes")
	case "snapshot":
		args = append(args, "--to="+o.t.TempDir()+"/saved.db")
	case "restore", "defrag", "act":
		args = append(args, "--yes")
	}
	if args[0] == "rollout" && args[1] == "abort" {
		args = append(args, "--yes")
	}
	// A person gives up on a command that keeps waiting, and runs doctor again.
	ctx, cancel := context.WithTimeout(o.ctx, 2*o.product.Patience)
	defer cancel()
	out := o.plugin(ctx, args...)
	if args[0] == "restore" && out.code == refused && !slices.Contains(args, "--from") {
		if row := o.pickRow(out.stdout + out.stderr); row != "" {
			return o.execute("kubectl etcdmember " + row)
		}
	}
	return out.code == succeeded
}

// pickRow returns one of the commands that a refused restore lists. The operator knows which history is the real one, and otherwise
// takes the first row.
func (o *operator) pickRow(refusal string) (command string) {
	for _, row := range slices.Backward(restoreCommand.FindAllStringSubmatch(refusal, -1)) {
		if command = row[1]; strings.Contains(command, "member="+podName(0)) {
			break
		}
	}
	return command
}
