package health

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// crashedMember judges a member whose pod runs without etcd.
func (j *podJudge) crashedMember(m *MemberReport) vote {
	etcd := m.PodState.Value.Etcd
	reason := cmp.Or(etcd.Reason, "ContainerNotRunning")
	next := advice.Do("read its last log", j.logs(m.Pod, etcd.Name, "-p"))
	if !ran(etcd) {
		next = advice.Do("find out why", j.kubectl("describe pod", m.Pod))
	}
	if etcd.Last.Reason == outOfMemory {
		reason = outOfMemory
	}
	v := j.down(PodNotRunning, m, reason, "etcd is not running: its container "+j.containerState(etcd), next)
	j.brief("etcd is not running (" + reason + ")")
	return v
}

// outOfMemory is the kubelet's reason for a container that has exceeded its memory limit.
const outOfMemory = "OOMKilled"

// ran reports whether a container has ever run. Otherwise it has no log.
func ran(c model.Container) bool {
	return c.State != "Waiting" || hasExited(c)
}

// pendingPod judges a member whose pod has not started etcd.
func (j *podJudge) pendingPod(m *MemberReport) vote {
	pod := m.PodState.Value
	describe := j.kubectl("describe pod", m.Pod)
	i := pod.Init
	initBlocked := i.Reason != "" && i.Reason != "PodInitializing"
	if i.Name != "" && (hasExited(i) || i.State == "Running" || initBlocked) {
		what, brief := j.containerState(i), " fails"
		if i.State == "Running" {
			what, brief = "has been running"+j.lasted(i.Since), " has not finished"
		}
		message := fmt.Sprintf("etcd has not started%s: init container %s %s", j.lasted(pod.Created), i.Name, what)
		next := advice.Do("read the init container's log", j.logs(m.Pod, i.Name))
		if !ran(i) {
			next = advice.Do("find out why", describe)
		}
		v := j.down(PodNotRunning, m, "InitContainer", message, next)
		j.brief("init container " + i.Name + brief)
		return v
	}
	if c := m.Claim.Value; c.NoNode && pod.Node == "" {
		where, next := "on node "+c.Node+", which does not exist", advice.Lead("unless node "+c.Node+" comes back, its data is lost. ", j.recovery.replaceMember(m.Member))
		brief := "node " + c.Node + " of its volume does not exist"
		if c.Node == "" {
			brief = "there is no node in " + c.Zone + " for its volume"
			where, next = "in "+c.Zone+", which has no node", advice.Lead("add a node there. If there will be none, its data is lost. ", j.recovery.replaceMember(m.Member))
		}
		v := j.down(PodNotRunning, m, "VolumeNodeMissing", fmt.Sprintf("its pod has been Pending%s: volume %s can only be used %s", j.lasted(pod.Created), c.Volume, where), next)
		j.brief(brief)
		return v
	}
	reason, message := cmp.Or(pod.Etcd.Reason, pod.Reason, "PodPending"), cmp.Or(pod.Etcd.Message, pod.Message)
	if t := pod.Trouble; message == "" && t.Reason != "" {
		message = t.Reason + ": " + oneLine(t.Message)
	}
	if strings.Contains(reason, "Image") && pod.Etcd.Image != "" {
		message = "image " + pod.Etcd.Image + ": " + message
	}
	if c := m.Claim.Value; c.Node != "" && pod.Node == "" {
		message += "; its volume can only be used on node " + c.Node
	}
	v := j.down(PodNotRunning, m, reason, "its pod has been Pending"+j.lasted(pod.Created)+because(reason, message)+j.claimTrouble(m.Member), advice.Do("", describe))
	j.brief("its pod is Pending (" + reason + ")")
	return v
}

// claimTrouble says what is wrong with the claim that a pending pod waits for.
func (j *podJudge) claimTrouble(m model.Member) string {
	switch c, known := m.Claim.Get(); {
	case m.NoClaim:
		return "; its claim does not exist"
	case known && !c.Deleting.IsZero():
		return "; its claim " + c.Name + " is being deleted"
	case known && c.Phase != "Bound":
		return fmt.Sprintf("; its claim %s is %s (storage class %s)", c.Name, c.Phase, cmp.Or(c.StorageClass, "none"))
	default:
		return ""
	}
}

// containersReady reports containers that make pods unready although etcd serves: most Services then send them no clients.
func (j *podJudge) containersReady() {
	const unless = " (unless their Service publishes unready pods)" // Services are not read.
	names, example := map[string][]string{}, map[string]MemberReport{}
	ready := 0
	for _, m := range j.report.Members {
		p := m.PodState.Value
		if p.Ready == "True" {
			ready++
		}
		if c := j.unreadyContainer(&m); c.Name != "" {
			names[c.Name] = append(names[c.Name], m.Name)
			example[c.Name] = m
		}
	}
	for _, m := range j.report.Members {
		if p := m.PodState.Value; p.Gate != "" && p.Ready == "False" && p.ContainersReady == "True" && j.Now.Sub(p.Etcd.Since) > StartGrace {
			j.find(ContainerNotReady, Warning, m.Name, "readiness gate "+p.Gate+" has kept its pod unready"+j.lasted(p.ReadySince)+", so it gets no clients although etcd is ready",
				advice.Do("do not restart etcd; find out why the controller of that gate does not set its condition"))
		}
	}
	for _, name := range sortedKeys(names) {
		m := example[name]
		works, state, option := "is ready", "it "+j.containerState(m.PodState.Value.Other), "-p"
		if name != m.PodState.Value.Etcd.Name {
			state += j.diagnoser.diagnoseContainer(m.Member, m.PodState.Value.Other).evidence(name + state)
		} else {
			works, state, option = "serves", "its readiness probe fails", ""
			if t := m.PodState.Value.Trouble; t.Reason == "Unhealthy" {
				state += " (" + oneLine(t.Message) + ")"
			}
		}
		message := fmt.Sprintf("container %s has not been ready%s in %s: %s", name, j.lasted(m.PodState.Value.ReadySince), strings.Join(names[name], ", "), state)
		next := advice.Do("do not restart etcd, and read that container's log", j.logs(m.Pod, name, option))
		if ready == 0 {
			j.find(ContainerNotReady, Critical, "", "clients are cut off although etcd "+works+", since no pod is ready"+unless+": "+message, next)
		} else {
			j.find(ContainerNotReady, Warning, "", "clients are cut off from some members although etcd "+works+unless+": "+message, next)
		}
		j.brief("container " + name + " keeps pods unready: " + strings.Join(names[name], ", "))
	}
}

// unreadyContainer is the container that keeps the pod of a member that serves from being ready. Its Name is empty if there is none.
func (j *podJudge) unreadyContainer(m *MemberReport) model.Container {
	p := m.PodState.Value
	switch {
	case p.Ready != "False" || !p.Deleting.IsZero() || j.lostNode(m.Member) != "":
		return model.Container{}
	case p.Etcd.Ready:
		return p.Other
	case m.Health == MemberHealthy && p.Etcd.State == "Running" && j.Now.Sub(later(p.ReadySince, p.Etcd.Since)) > StartGrace:
		return p.Etcd // it has answered, so the probe is wrong
	}
	return model.Container{}
}

// hasExited reports whether a container has ended at least once.
func hasExited(c model.Container) bool { return c.Restarts > 0 || !c.Last.Time.IsZero() }
