package roll

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// members are those that the workload requests, those that are known, and those that the task names.
func (l *viewBuilder) members() {
	named, records := map[string]bool{}, map[string]v1alpha1.TaskMemberStatus{}
	for _, m := range l.task.Spec.Members {
		named[m.Name] = true
	}
	for _, m := range l.task.Status.Members {
		records[m.Name] = m
	}
	seen := map[string]bool{}
	for i := range l.cluster.Members {
		from := &l.cluster.Members[i]
		seen[from.Pod] = true
		m := l.member(from)
		m.Wanted, m.Task = l.cluster.IsDesired(from.Pod), named[from.Name]
		if l.cluster.Unmanaged != "" {
			// Only its answers count. A mirror pod is as old as the API server's last write, and its deletion stops nothing.
			m.Wanted, m.Pod, m.ClaimsUnknown = true, Pod{Exists: true, Class: PodAlive}, false
		}
		m.Record = record(records[from.Name], m.Task)
		m.Corrupt = l.corrupt(from.ID.Or(""), m.Record.OldID)
		l.node(&m)
		l.measurement(&m)
		l.defragmentation(&m)
		l.restart(&m, from)
		l.timing(&m, from)
		l.Members = append(l.Members, m)
	}
	unseen := func(name string, wanted bool, pod Pod) {
		l.Members = append(l.Members, Member{Name: name, Wanted: wanted, Task: named[name], DB: -1, DBInUse: -1, Free: -1, Unknown: true, ClaimsUnknown: true,
			Pod: pod, Record: record(records[name], named[name])})
	}
	for pod := range l.cluster.DesiredPods() {
		if !seen[pod] {
			// Its EtcdMember is missing, too, if a prefix makes its name another.
			unseen(pod, true, Pod{Unknown: !l.cluster.PodsRead})
		}
	}
	for _, t := range l.task.Spec.Members {
		if l.View.member(t.Name) == nil {
			unseen(t.Name, false, Pod{Unknown: true}) // what the task has recorded of it still counts
		}
	}
	for i := range l.Members {
		l.copyState(&l.Members[i])
	}
	slices.SortStableFunc(l.Members, func(a, b Member) int { return model.CompareNatural(a.Name, b.Name) })
}

func record(s v1alpha1.TaskMemberStatus, named bool) Record {
	r := Record{Phase: s.Phase, OldID: string(s.OldID), OldPod: string(s.OldPodUID), Revision: s.OldRevision, Defragmented: int(ptr.Deref(s.Defragmentations, 0))}
	r.Comparison = s.Comparison
	if r.Phase == "" && named {
		r.Phase = v1alpha1.TaskMemberPending
	}
	if s.VotingSince != nil {
		r.VotingSince = s.VotingSince.Time
	}
	for _, c := range s.Claims {
		if r.OldClaims == nil {
			r.OldClaims, r.Volumes = map[string]string{}, map[string]Volumes{}
		}
		r.OldClaims[c.Name] = string(c.OldUID)
		r.Volumes[c.Name] = Volumes{Old: c.OldVolume, New: c.NewVolume, OldPolicy: c.OldReclaimPolicy, NewPolicy: c.NewReclaimPolicy}
	}
	if c := s.Copy; c != nil {
		r.Revision, r.Released, r.Failure = max(r.Revision, c.Revision), c.ReleasedAt != nil, c.Failure
	}
	return r
}

func (l *viewBuilder) member(from *model.Member) Member {
	m := Member{Name: from.Name, DB: -1, DBInUse: -1, Free: -1, Quota: from.DBSizeQuota.Or(0), Version: from.Version.Or("")}
	m.MemoryLimit = from.PodState.Value.Etcd.MemoryLimit
	live, asked := from.Live.Get()
	switch {
	case !asked:
		m.Unknown, m.Why = true, "it was not asked"
	case live.Err != "":
		m.Why = live.Err
		if n := len(from.Transitions); n > 0 && from.Transitions[n-1].Reason == v1alpha1.ReasonHeld {
			m.Why = "action Hold keeps it stopped until spec.action of its EtcdMember is removed"
		}
		// Where the way to it is what failed, or it does not let us ask, nothing is known of it.
		m.Unknown = live.NotAsked || live.Refused
		m.Unreached = m.Unknown || !live.Reached
	default:
		m.Answers, m.Votes, m.Serves, m.Why = true, !live.Learner, live.Serves, live.ServeErr
		m.ID, m.StorageVersion, m.Downgrade = from.ID.Or(""), live.StorageVersion, live.Downgrade
		m.DB, m.DBInUse = from.DBSize.Or(-1), from.DBSizeInUse.Or(-1)
		if live.Serves {
			m.Revision, m.ActivePeers = from.Revision.Or(0), live.ActivePeers
			m.Ahead = l.cluster.OutrunBy(from) != nil
			l.Revision = max(l.Revision, m.Revision)
		}
	}
	if vol, ok := from.Volume.Get(); ok && vol.AvailableKnown && l.Now.Sub(from.Volume.Time) < freshVolume {
		m.Free = vol.Available
	}
	m.Alarms = slices.Clone(from.Alarms.Or(nil))
	if !m.Answers {
		m.Alarms = append(m.Alarms, l.alarmsOf(from)...)
	}
	// A difference that an earlier task has found is no alarm. This task compares the data itself, and may find it equal.
	corrupt := from.DataCorrupt.Value
	if corrupt.Status == "True" && corrupt.Reason != v1alpha1.DataCorruptReasonHashesDiffer && !slices.Contains(m.Alarms, "CORRUPT") {
		m.Alarms = append(m.Alarms, "CORRUPT")
	}
	m.Pod = l.pod(from)
	switch claim, ok := from.Claim.Get(); {
	case ok && (ofTemplate(claim.Name, from.Pod) || !l.renews()): // a pod finds its data again on either
		m.Claims = append(m.Claims, l.claim(claim, true, from.PodState.Value.Created))
	case !ok && !from.NoClaim && !from.Unclaimed:
		m.ClaimsUnknown = true
	}
	for _, claim := range from.OtherClaims {
		if ofTemplate(claim.Name, from.Pod) {
			m.Claims = append(m.Claims, l.claim(claim, false, from.PodState.Value.Created))
		}
	}
	if l.Task.Type == Replace && l.objects != nil && !m.ClaimsUnknown {
		for _, t := range l.objects.ClaimTemplates {
			if name := model.ClaimName(t.Name, from.Pod); m.claim(name) == nil {
				m.Missing = append(m.Missing, name)
			}
		}
	}
	return m
}

// corrupt reports whether any member says that alarm CORRUPT is raised for one of these IDs.
func (l *viewBuilder) corrupt(ids ...string) bool {
	return slices.ContainsFunc(l.cluster.Members, func(m model.Member) bool {
		return slices.ContainsFunc(m.Live.Value.Alarms, func(a model.Alarm) bool {
			return a.Type == "CORRUPT" && a.MemberID != "" && slices.Contains(ids, a.MemberID)
		})
	})
}

// ofTemplate reports whether a claim is one that a StatefulSet makes for that pod. Nobody would make another again, and it may be
// other pods', too.
func ofTemplate(claim, pod string) bool { return strings.HasSuffix(claim, "-"+pod) }

// alarmsOf are the alarms of a member that does not tell them itself, by the word of the others.
func (l *viewBuilder) alarmsOf(m *model.Member) []string {
	var alarms []string
	id, known := m.ID.Get()
	for i := range l.cluster.Members {
		for _, a := range l.cluster.Members[i].Live.Value.Alarms {
			if known && a.MemberID == id && !slices.Contains(m.Alarms.Value, a.Type) && !slices.Contains(alarms, a.Type) {
				alarms = append(alarms, a.Type)
			}
		}
	}
	return alarms
}

const (
	crashLoop = "CrashLoopBackOff"
	// manyCrashes is the number of restarts that take the kubelet more than two minutes.
	manyCrashes = 5
)

// dead are the reasons for which a container waits that won't pass by themselves.
var dead = map[string]bool{
	crashLoop: true, "RunContainerError": true, "ImagePullBackOff": true, "ErrImagePull": true, "CreateContainerConfigError": true,
}

func (l *viewBuilder) pod(m *model.Member) Pod {
	from, ok := m.PodState.Get()
	if !ok {
		return Pod{Unknown: !m.NoPod}
	}
	p := Pod{
		Exists: true, UID: from.UID, Node: from.Node, Ready: from.Ready == "True", Terminating: !from.Deleting.IsZero(),
		Pending: from.Phase == "Pending", Message: cmp.Or(from.Message, from.Reason, from.Stuck()), Age: l.Now.Sub(from.Created), Class: PodAlive,
	}
	switch c := from.Etcd; {
	case c.State == "Terminated", c.State == "Waiting" && dead[c.Reason], from.Phase == "Failed", from.Phase == "Succeeded":
		p.Class = PodDead
	case c.State == "Waiting", from.Phase == "Pending":
		p.Class = PodStarting
	}
	if !p.Ready && !from.ReadySince.IsZero() {
		p.UnreadyFor = l.Now.Sub(from.ReadySince)
	}
	// The kubelet reports CrashLoopBackOff only for a part of each loop. In between, the container is terminated or runs briefly.
	isBetweenCrashes := p.UnreadyFor > oneRestartWithin && (p.Class == PodDead || justCrashed(from.Etcd, l.Now))
	p.CrashLoops = (from.Etcd.Reason == crashLoop || isBetweenCrashes) && from.Etcd.Restarts >= manyCrashes
	for _, c := range []model.Container{from.Init, from.Etcd, from.Other} {
		p.LacksImage, p.LacksConfig = p.LacksImage || model.IsPullFailure(c.Reason), p.LacksConfig || c.Reason == "CreateContainerConfigError"
	}
	if l.objects != nil {
		p.Hooks = l.objects.Hooks[m.Name]
	}
	if set, ok := l.cluster.Set.Get(); ok {
		p.Current = set.UpdateRevision != "" && from.RevisionHash == set.UpdateRevision
		p.Owned = from.OwnerUID == set.UID
	}
	return p
}

// node adds the state of the pod's node. Only the nodes of the task's members are read, so no other one may count as deleted.
func (l *viewBuilder) node(m *Member) {
	if p := &m.Pod; m.Task && p.Node != "" && l.objects != nil && l.objects.Nodes.Known() {
		node, exists := l.objects.Nodes.Value[p.Node]
		p.Fenced = !exists || node.OutOfService
		p.Lost = p.Fenced || node.Ready == "Unknown"
	}
}

// restart adds what decides whether a member may be stopped.
func (l *viewBuilder) restart(m *Member, from *model.Member) {
	if l.objects == nil {
		return
	}
	m.Restart = l.objects.Restarts[from.Pod]
	found := func(s v1alpha1.TaskStep) bool {
		return s.Member == m.Name && s.Object == databaseInUse
	}
	if slices.ContainsFunc(l.task.Status.Steps, found) && m.Measurement.State != model.MeasurementDone {
		m.Restart.Data.Unknown = ""
	}
	// A supervisor's container keeps running while its etcd crashes.
	reportedFull := m.Free >= 0 && m.Free < model.CopyRoom(0)
	crashes := m.Pod.Class == PodDead || (reportedFull && !m.Unknown)
	down := m.Pod.Exists && !m.Pod.Pending && !m.Pod.Ready && !m.Answers
	grows := l.Storage.Copy && from.Claim.Known() && l.target().size > from.Claim.Value.Requested
	m.OutOfRoom = down && grows && (crashes || justCrashed(from.PodState.Value.Etcd, l.Now))
}

// justCrashed reports whether a container runs only because the kubelet is trying it again.
func justCrashed(c model.Container, now time.Time) bool {
	return c.Restarts > 1 && now.Sub(c.Since) < 10*time.Second
}

// freshVolume is how old an agent's word may be of what is left on a volume: it gives it every five minutes, as long as it lives.
const freshVolume = 15 * time.Minute
