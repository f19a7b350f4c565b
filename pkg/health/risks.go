package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A cluster that serves now can fail many times a day, or be one ordinary event away from an outage.

// riskJudge finds what makes the next failure fatal, or blocks a drain.
type riskJudge struct {
	*recorder
	advisor *advisor
}

const (
	// restartsMatter is how long a restart is reported. Repeated ones, and kills for memory, are reported for a week.
	restartsMatter = 24 * time.Hour
	// manyRestarts is from how many on restarts are a pattern.
	manyRestarts = 3
	// settling is how long after its creation a pod may restart, while its peers and their names appear.
	settling = 10 * time.Minute
)

// restarts reports containers that are ready now, and have restarted.
func (j *causeJudge) restarts() {
	for _, m := range j.report.Members {
		pod := m.PodState.Value
		for _, c := range m.Restarted {
			since, memory := j.Now.Sub(cmp.Or(c.Last.Time, c.Since)), c.Last.Reason == outOfMemory
			minor := !memory && c.Restarts < manyRestarts
			if !c.Ready || since > 7*restartsMatter || (minor && since > restartsMatter) {
				continue
			}
			message := "container " + c.Name + " runs now, but " + j.containerState(c)
			if c.Last.Time.IsZero() {
				message = "container " + c.Name + " runs now, but has restarted " + plural.Of(c.Restarts, "time")
			}
			brief, next := "container "+c.Name+" keeps restarting", advice.Do("read its last log", j.logs(m.Pod, c.Name, "-p"))
			// The diagnosis looks at the last run only if that has just ended.
			then := *j.facts
			then.Now = cmp.Or(c.Last.Time, j.Now)
			d := (&diagnoser{facts: &then}).diagnoseContainer(beforeRestart(m.Member, c), c)
			message += d.evidence(message)
			// They go on unless the pause since the last one is much longer than those before.
			usual := c.Last.Time.Sub(pod.Created) / time.Duration(max(c.Restarts, 1))
			frequent := c.Restarts >= manyRestarts && (usual < 2*restartsMatter || c.Restarts > 3*manyRestarts)
			goesOn := frequent && c.Last.Time.Sub(pod.Created) > settling && since < min(max(time.Hour, 2*usual), restartsMatter)
			switch {
			case memory:
				brief, next = "container "+c.Name+" is killed for memory (OOMKilled)", j.advisor.moreMemoryForAll(m.Member, c)
			case d.name != "" && goesOn:
				message, brief = d.says()+": "+message, d.says()+" (it keeps restarting)"
				if d.is(survivable) || d.name == causeProbe || d.name == "StoppedFromOutside" { // it has got over the others
					next = d.cure(j.curer, d)
				}
			}
			if recentOOMKill := memory && since < restartsMatter; goesOn || recentOOMKill {
				j.find(ContainerRestarts, Warning, m.Name, message, next)
			} else {
				j.find(ContainerRestarts, Notice, m.Name, message, next)
			}
			j.brief(brief)
		}
	}
}

// beforeRestart leaves out what a container has logged since its restart, which can't say why it ended.
func beforeRestart(m model.Member, c model.Container) model.Member {
	m.Logs = slices.Clone(m.Logs)
	for i, l := range m.Logs {
		if !l.Previous {
			m.Logs[i].Entries = slices.DeleteFunc(slices.Clone(l.Entries), func(e model.LogEntry) bool { return e.Time.IsZero() || e.Time.After(c.Last.Time) })
		}
	}
	return m
}

// risks reports what makes the next failure fatal, while quorum holds or may.
func (j *riskJudge) risks() {
	r := &j.report
	if r.Quorum.State == QuorumIsLost || j.splitFound || r.Unmanaged == model.ByEndpoints {
		return
	}
	j.placement()
	j.unsafeVersion()
	if n := r.Wanted.Or(0); n == 2 && len(r.Members) == 2 && j.sources() == 0 {
		j.find(QuorumAtRisk, Notice, "", "two members have none to spare: the cluster stops when either one does", advice.Do("add a third member, and restart neither until then"))
	}
	ready := len(slices.DeleteFunc(slices.Clone(r.Members), func(m MemberReport) bool { return !m.ready() }))
	for _, m := range r.Members {
		n := m.Node.Value
		if !m.ready() {
			continue
		}
		if state, next := j.nodeTrouble(n); state != "" {
			j.find(QuorumAtRisk, Warning, m.Name, "its "+state+": the member can be stopped at any moment", next)
			j.brief("its " + state)
		}
		if n.ClockAhead != 0 && !slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Subject == m.Name && (f.aboutClock || f.Code == HeartbeatInFuture) }) {
			j.find(HeartbeatInFuture, Notice, m.Name, clocksDiffer+clockOf(n), advice.Do(setClock(n)))
		}
		evictable := r.Unmanaged != model.StaticPods && r.Unmanaged != model.NotInPods
		if n.Leaving && evictable && ready <= r.Quorum.Needed && !j.onEmptyDir() {
			message := "its node " + n.Name + " has been cordoned" + j.lasted(n.LeavingSince) + ": a drain stops the cluster, which has no member to spare"
			if r.Quorum.Voters > 1 {
				j.find(QuorumAtRisk, Warning, m.Name, message, advice.Do("stop the drain until all members serve, and force no eviction", advice.Kubectl("uncordon", n.Name)))
			} else {
				j.find(QuorumAtRisk, Notice, m.Name, message, advice.Do("drain the node when the cluster may be down; this says what else that depends on", advice.Plugin("doctor --drain", n.Name)))
			}
		}
	}
}

// unsafeVersion reports members of etcd 3.5.0 to 3.5.2, which can skip writes after a crash (etcd-io/etcd#13766).
func (j *riskJudge) unsafeVersion() {
	old := j.others(model.Member{}, func(m model.Member) bool {
		version := m.PodState.Value.Etcd.Image
		if v, known := m.Version.Get(); known {
			version = "etcd:" + v
		}
		return strings.Contains(version, "3.5.") && compiled(`etcd[\w-]*:v?3\.5\.[0-2](?:\D|$)`).MatchString(version)
	})
	if len(old) > 0 {
		verb := " run"
		if len(old) == 1 {
			verb = " runs"
		}
		j.find(QuorumAtRisk, Notice, "", names(old)+verb+" etcd 3.5.0 to 3.5.2: after a crash under load, a member can silently lack writes that the others have",
			j.advisor.changeTemplate("upgrade to the newest patch release of 3.5"))
	}
}

// placement reports a node or a zone without which there is no quorum.
func (j *riskJudge) placement() {
	nodes, zones := map[string][]string{}, map[string][]string{}
	voters := 0
	for _, m := range j.report.Members {
		if m.vote == voteNone {
			continue
		}
		voters++
		if node := m.PodState.Value.Node; node != "" && m.PodState.Value.Phase == "Running" {
			nodes[node], zones[m.Node.Value.Zone] = append(nodes[node], m.Name), append(zones[m.Node.Value.Zone], m.Name)
		}
	}
	fatal := func(members []string) bool { return voters > 2 && voters-len(members) < model.Quorum(voters) }
	spread := func(over string) advice.Steps {
		if j.report.Key.Kind == model.KindEtcd {
			return j.advisor.changeTemplate("spread the members over " + over + " by spec.schedulingConstraints of the Etcd")
		}
		return j.advisor.changeTemplate("spread the members over " + over + " by a podAntiAffinity, and move one at a time; a volume that can't move needs 'replace'")
	}
	for _, node := range sortedKeys(nodes) {
		if fatal(nodes[node]) {
			j.find(QuorumAtRisk, Notice, "", fmt.Sprintf("%d of %d members run on node %s, so the loss of that one node loses the quorum: %s", len(nodes[node]), voters, node, strings.Join(nodes[node], ", ")), spread("nodes"))
			return
		}
	}
	for _, zone := range sortedKeys(zones) {
		if zone != "" && j.report.Zones > 2 && fatal(zones[zone]) {
			j.find(QuorumAtRisk, Notice, "", fmt.Sprintf("%d of %d members run in zone %s, so the loss of that one zone loses the quorum: %s", len(zones[zone]), voters, zone, strings.Join(zones[zone], ", ")), spread("zones"))
		}
	}
}

// evictions reports PodDisruptionBudgets under which no drain can ever finish.
func (j *riskJudge) evictions() {
	var blocked *MemberReport
	for i := range j.report.Members {
		m := &j.report.Members[i]
		b := m.Budgets.Value
		neverEvicted := len(b) > 1 || (len(b) == 1 && b[0].Never)
		if neverEvicted && (blocked == nil || m.Node.Value.Leaving) {
			blocked = m
		}
	}
	if blocked == nil || j.report.Unmanaged == model.StaticPods {
		return
	}
	b, n := blocked.Budgets.Value, blocked.Node.Value
	message := "no pod can be evicted: PodDisruptionBudget " + b[0].Name + " allows no disruption even while all members are ready"
	next := advice.Do("let it allow one", j.kubectl("patch pdb", b[0].Name).With("--type=merge -p", `{"spec":{"minAvailable":null,"maxUnavailable":1}}`))
	switch {
	case len(b) > 1:
		var all []string
		extra := b[0].Name
		for _, budget := range b {
			if all = append(all, budget.Name); !strings.Contains(budget.Name, j.report.Key.Name) {
				extra = budget.Name
			}
		}
		message = "no pod can be evicted: PodDisruptionBudgets " + strings.Join(all, " and ") + " select the same pods, and Kubernetes refuses that whatever they allow"
		next = advice.Do("keep one budget; exclude these pods from the selector of the other, or delete it", j.kubectl("delete pdb", extra))
	case j.onEmptyDir():
		next = advice.Do("keep the budget, which protects the data, until that is on a claim, and save a snapshot", j.advisor.saveAny())
	case j.size() < 3:
		next = advice.Do("the cluster has no member to spare: when it may be down, delete the pod on the cordoned node by hand; or add members")
	case j.report.Key.Kind == model.KindEtcd || j.report.Set.Value.Owner != "":
		next = advice.Do("let it allow one, in the settings of the operator that manages it")
	}
	if n.Leaving {
		j.find(EvictionBlocked, Warning, "", message+"; the drain of node "+n.Name+", cordoned"+j.lasted(n.LeavingSince)+", can't finish", next)
	} else {
		j.find(EvictionBlocked, Notice, "", message, next)
	}
}

const clocksDiffer = "clocks differ"

// clockOf continues a message with how a node's clock differs, if that is known.
func clockOf(n model.Node) string {
	switch {
	case n.ClockAhead > 0:
		return ": that of node " + n.Name + " is " + duration(n.ClockAhead) + " ahead of the others"
	case n.ClockAhead < 0:
		return ": that of node " + n.Name + " is " + duration(-n.ClockAhead) + " behind the others"
	}
	return ""
}

func setClock(n model.Node) string {
	if n.ClockAhead == 0 {
		return "compare its node's clock with those of other nodes"
	}
	return "synchronise the clock of node " + n.Name + " (NTP); etcd needs no restart"
}
