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

// arrivesAfter is how long the operator needs to look at the screen. The controller has sampled the members by then.
const arrivesAfter = 20 * time.Second

// operator repairs one incident.
type operator struct {
	*run
	incident Incident
	// causes are the faults that only a person can remove, and that still last.
	causes []cause
	// taken has the steps that were followed, each with the state of the cluster at that time.
	taken []string
	// page is the screen that the operator follows.
	page string
	// snapshot is the file that the operator has saved before an incident that loses data.
	snapshot string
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
	time.Sleep(arrivesAfter)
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
		laterCode := laterSteps.FindStringSubmatch(strings.Join(strings.Fields(last), " "))
		step := last
		// The operator reads on after the first step, or at once if the last step only refers to a procedure.
		if laterCode != nil && (slices.Contains(o.taken, state) || strings.HasPrefix(laterCode[0], "take")) {
			state, step = state+" and later", o.readLaterSteps(laterCode[1])
		}
		switch {
		case last == "":
			t.Fatalf("the screen has no last step:\n%s", page)
		case slices.Contains(o.taken, state):
			t.Fatalf("the same advice has returned without progress:\n%s", page)
		case stopsCluster.MatchString(step) && is.isServing() && is.lostWrites == 0:
			t.Fatalf("the last step stops a cluster that serves all its data:\n%s", page)
		case rounds == maxRounds:
			t.Fatalf("the cluster is not healthy after %d rounds:\n%s", rounds, page)
		}
		o.taken = append(o.taken, state)
		o.page = page
		o.takeStep(step)
	}
}

// readLaterSteps returns the whole advice of the first finding with a code.
func (o *operator) readLaterSteps(code string) string {
	wide := o.plugin(o.ctx, "doctor", setName, "-o=wide").stdout
	return regexp.MustCompile(`(?m)^  [A-Z]+ ` + code + `: .*\n(?:   .*\n)*`).FindString(wide)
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
		isNew := lastStep(page) != previous && lastStep(page) != ""
		if o.isDone(page) {
			isNew = o.learnTruth().isServing()
		}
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
	// printedCommand matches a line with a command that does more than show an object.
	printedCommand = regexp.MustCompile(`(?m)^ +(kubectl (?:etcdmember )?` +
		`(?:replace|restore|plan|snapshot|defrag|roll-\w+|rollout|remove-member|adopt|act|delete|patch|scale|set) .*)$`)
	continuedLine  = regexp.MustCompile(` &&\n +`)
	readingCommand = regexp.MustCompile(`^kubectl etcdmember (plan|snapshot) `)
	timedOut       = regexp.MustCompile(`timed out|i/o timeout|in time|responds? to (a )?linearizable read`)
	laterSteps     = regexp.MustCompile(`(?:The later steps are under|take the steps of) (\w+)`)
	// leavesLoss matches a last step that only a person who knows the lost data can take.
	leavesLoss     = regexp.MustCompile(`clients that write|what the clients expect|explain (ClaimYoung|DataRestored)`)
	stopsCluster   = regexp.MustCompile(`--replicas=0|etcdmember restore`)
	numbered       = regexp.MustCompile(`(?m)^ +2\. `)
	restoreCommand = regexp.MustCompile(`kubectl etcdmember (restore [^'\n]*)`)
	shellWord      = regexp.MustCompile(`'([^']*)'|(\S+)`)
)

func lastStep(page string) string { return strings.TrimSpace(lastStepPattern.FindString(page)) }

// isDone reports whether the screen says Healthy, or ends with the data that the incident has lost.
func (o *operator) isDone(page string) bool {
	endsWithLoss := o.incident.losesData && leavesLoss.MatchString(strings.Join(strings.Fields(lastStep(page)), " "))
	return strings.HasPrefix(page, setRef+": Healthy") || endsWithLoss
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

// takeStep runs the commands of a step. If no command repairs anything, the operator removes the fault to which the step leads.
func (o *operator) takeStep(step string) {
	step = continuedLine.ReplaceAllString(step, " && ")
	commands, hasRepaired := printedCommand.FindAllStringSubmatch(step, -1), false
	words := strings.Join(strings.Fields(step), " ")
	if commands != nil && strings.Contains(words, "set replicas to 0") {
		o.logf("the operator stops all members")
		o.scaleDown(0)
	}
	for i, line := range commands {
		// Of several commands outside a procedure, the earlier ones are alternatives, unless they only read.
		onlyReads := readingCommand.MatchString(line[1])
		if !onlyReads && i < len(commands)-1 && !numbered.MatchString(step) {
			continue
		}
		hasRepaired = hasRepaired || !onlyReads
		for command := range strings.SplitSeq(line[1], " && ") {
			if !o.execute(command) && !strings.Contains(command, " plan ") { // A plan is refused if the restore is not needed.
				return
			}
		}
	}
	at := slices.IndexFunc(o.causes, func(c cause) bool { return c.named.MatchString(words) && strings.Contains(o.page, c.victim) })
	switch {
	case hasRepaired, asksToWait.MatchString(step):
	case at >= 0:
		o.logf("the operator finds and removes the fault %s", o.causes[at].name)
		o.causes[at].heal()
		o.causes = slices.Delete(o.causes, at, at+1)
	case commands == nil && !laterSteps.MatchString(words):
		o.t.Fatalf("the last step has no command, and leads to no fault:\n%s", o.page)
	}
}

// requirePlan fails if plan refuses an advised task. The cluster may have changed since the screen, so doctor must still advise the task.
func (o *operator) requirePlan(args []string) {
	out := o.plugin(o.ctx, append([]string{"plan"}, args...)...)
	if out.code == refused && strings.Contains(lastStep(o.look()), strings.Join(args, " ")) {
		o.t.Errorf("plan refuses the advised task %v: %s%s", args, out.stdout, out.stderr)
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
	if at := slices.Index(args, "file="+setName+".db"); at >= 0 {
		args[at] = "file=" + o.snapshot
	}
	if slices.Contains([]string{"replace", "roll-volumes", "roll-pods", "defrag"}, args[0]) {
		o.requirePlan(args)
	}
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
	if slices.Contains(args, "--compact") {
		args = append(args, "--compact-after=1s")
	}
	if args[0] == "rollout" && args[1] == "abort" {
		args = append(args, "--yes")
	}
	// A person gives up on a command that keeps waiting, and runs doctor again.
	ctx, cancel := context.WithTimeout(o.ctx, 2*o.product.Patience)
	defer cancel()
	out := o.plugin(ctx, args...)
	if out.code != succeeded && ctx.Err() == nil && timedOut.MatchString(out.stdout+out.stderr) {
		out = o.plugin(ctx, append(args, "--member-timeout=15s")...) // A busy machine is no fault of the advice.
	}
	if args[0] == "replace" && out.code == succeeded {
		o.writer.isStopped.Store(false)
	}
	// A person who has named a source changes that source only for a copy that the refusal recommends.
	mayChoose := !slices.Contains(args, "--from") || strings.Contains(out.stderr, "which contains all others")
	if args[0] == "restore" && out.code == refused && mayChoose {
		if row := o.pickRow(out.stdout + out.stderr); row != "" && "kubectl etcdmember "+row != command {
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
