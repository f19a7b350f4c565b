package checks

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// checkPodReadiness reports containers and readiness gates that keep pods unready although etcd serves. Most Services send no clients to
// such pods.
func (ck *Checker) checkPodReadiness() {
	const unless = " (unless their Service publishes unready pods)" // Services are not read.
	names, example := map[string][]string{}, map[string]tally.Member{}
	ready := 0
	for _, m := range ck.State.Members() {
		p := m.PodState.Value
		if p.Ready == "True" {
			ready++
		}
		if isStuckInStartScript(m) {
			ck.reportStuckStartScript(m)
		} else if c := ck.findUnreadyContainer(m); c.Name != "" {
			names[c.Name] = append(names[c.Name], m.Name)
			example[c.Name] = m
		}
	}
	for _, m := range ck.State.Members() {
		// If all containers are ready, the gate is what keeps the pod unready. ReadySince is the last transition of the Ready condition, so in this
		// file it is the time since which a pod has been unready.
		if p := m.PodState.Value; p.Gate != "" && p.Ready == "False" && p.ContainersReady == "True" && ck.Now.Sub(p.Etcd.Since) > facts.StartGrace {
			ck.found.Add(finding.ContainerNotReady, finding.Warning, m.Name, "readiness gate "+p.Gate+" has kept the pod unready"+ck.DescribeDuration(p.ReadySince)+", so the pod gets no client traffic although etcd is ready",
				advice.Do("do not restart etcd. Find out why the gate's controller does not set the gate's condition"))
		}
	}
	for _, name := range phrase.SortedKeys(names) {
		m := example[name]
		works, state, option := "is ready", "the container "+ck.DescribeContainer(m.PodState.Value.Other), "-p"
		var evidence diagnosis.Description
		d := ck.diagnoser.Diagnose(*m.Member)
		if name != m.PodState.Value.Etcd.Name {
			d = ck.diagnoser.DiagnoseContainer(*m.Member, m.PodState.Value.Other)
			evidence = d.DescribeEvidence(name + state)
		} else if d.Name == diagnosis.ProbeFails {
			works, state, evidence = "serves", d.Meaning, d.DescribeEvidence("")
		} else {
			// etcd still runs, so the advice reads the current log, and not the log of the previous run (-p).
			works, state, option = "serves", "the readiness probe fails", ""
			if t := m.PodState.Value.Trouble; t.Reason == "Unhealthy" {
				state += " (" + phrase.OneLine(t.Message) + ")"
			}
		}
		message := fmt.Sprintf("container %s has not been ready%s in %s: %s", name, ck.DescribeDuration(m.PodState.Value.ReadySince), strings.Join(names[name], ", "), state)
		next := advice.Do("do not restart etcd").Do("Read that container's log", ck.advisor.Commands.ReadLogs(m.Pod, name, option))
		brief := "container " + name + " keeps pods unready: " + strings.Join(names[name], ", ")
		switch {
		case ck.AwaitsDeletion(*m.Member):
			next = ck.advisor.Pods.GuardRestart(advice.Lead("the pod has an older template. If the template is correct now, replace the pod",
				ck.advisor.Tasks.Roll("roll-pods", m.Name)))
		case d.Name == diagnosis.ProbeFails:
			brief, next = d.Meaning, ck.advisor.Fixes.Fix(d)
		case option == "" && facts.HasLog(*m.Member, name):
			next = advice.Do("do not restart etcd. Run the probe's check yourself to find out why the probe fails").That(advice.IsGeneric)
		case d.Quote.From == diagnosis.FromLog:
			next = advice.Do("do not restart etcd. Correct what keeps container " + name + " unready, starting with the quoted message")
		}
		if ready == 0 {
			ck.found.Add(finding.ContainerNotReady, finding.Critical, "", "clients are cut off although etcd "+works+", since no pod is ready"+unless+": "+message, next)
		} else {
			ck.found.Add(finding.ContainerNotReady, finding.Warning, "", "clients are cut off from some members although etcd "+works+unless+": "+message, next)
		}
		ck.found.Last().Append(evidence)
		ck.found.SetBrief(brief)
	}
}

// findUnreadyContainer returns the container that keeps the pod of a serving member unready. The Name is empty if there is no such
// container.
func (ck *Checker) findUnreadyContainer(m tally.Member) model.Container {
	p := m.PodState.Value
	switch {
	case p.Ready != "False" || !p.Deleting.IsZero() || ck.DescribeLostNode(*m.Member) != "":
		// A pod that is terminating or on a lost node is unready for a reason that another finding reports.
		return model.Container{}
	case p.Etcd.Ready:
		// Other is a container beside etcd, such as a sidecar. One unready container makes the whole pod unready.
		return p.Other
	case ck.IsAwaitingFirstProbe(*m.Member):
		// etcd may have started only seconds ago.
	case m.Health == tally.Healthy && p.Etcd.State == "Running" && ck.Now.Sub(facts.Later(p.ReadySince, p.Etcd.Since)) > facts.StartGrace:
		return p.Etcd // The member has responded, so the probe is wrong.
	}
	return model.Container{}
}

// isStuckInStartScript reports whether a member responds, although its container's last run has failed after a long time without becoming ready.
// A start script that runs a provisional etcd causes that. Each restart begins a new grace period, so findUnreadyContainer does not see the member.
func isStuckInStartScript(m tally.Member) bool {
	p := m.PodState.Value
	last := p.Etcd.Last
	respondsUnready := m.Health == tally.Healthy && p.Ready == "False" && !p.Etcd.Ready && p.Deleting.IsZero()
	ranUnready := !last.Started.IsZero() && last.Time.Sub(facts.Later(last.Started, p.ReadySince)) > facts.StartGrace/2
	return respondsUnready && ranUnready && last.ExitCode > 0 && last.ExitCode < 128
}

// failedLogin matches the last message of Bitnami's scripts if their etcdctl does not log in, and etcd requires a login.
var failedLogin = regexp.MustCompile(`Failed to enable etcd authentication|Timed out waiting for RBAC`)

func (ck *Checker) reportStuckStartScript(m tally.Member) {
	c := m.PodState.Value.Etcd
	message := "etcd responds, but may be only a provisional etcd of the start script, which clients cannot reach. The pod has been unready" +
		ck.DescribeDuration(m.PodState.Value.ReadySince) + ", and the container " + ck.DescribeContainer(c)
	next := advice.Do("do not restart the other members").
		Do("Read why the container's last run has failed", ck.advisor.Commands.ReadLogs(m.Pod, c.Name, "-p"))
	if facts.HasLogged(*m.Member, func(e model.LogEntry) bool { return failedLogin.MatchString(e.Text) }) {
		message += ". Bitnami's script has failed to query etcd without a login"
		next = ck.advisor.FailingPods.LetScriptLogIn(*m.Member)
	}
	ck.found.Add(finding.ContainerNotReady, finding.Warning, m.Name, message, next)
	ck.found.SetBrief("the container fails before it becomes ready")
}
