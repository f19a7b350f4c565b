package builder

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file merges each member's response, pod, PVCs and recorded progress. A member that was not observed is still added, with unknown facts,
// so that the preconditions wait for that member instead of overlooking it.

// addMembers adds the members that were observed, that the workload requests, or that the task names.
func (b *viewBuilder) addMembers() {
	named, records := map[string]bool{}, map[string]v1alpha1.TaskMemberStatus{}
	deadlines := map[string]time.Time{}
	for _, m := range b.task.Spec.Members {
		named[m.Name] = true
		if m.NotAfter != nil {
			deadlines[m.Name] = m.NotAfter.Time
		}
	}
	for _, m := range b.task.Status.Members {
		records[m.Name] = m
	}
	seen := map[string]bool{}
	for i := range b.cluster.Members {
		from := &b.cluster.Members[i]
		seen[from.Pod] = true
		m := b.buildMember(from)
		m.Wanted, m.Task, m.NotAfter = b.cluster.IsDesired(from.Pod), named[from.Name], deadlines[from.Name]
		if b.cluster.Unmanaged != "" {
			m.Wanted, m.ClaimsUnknown = true, false
			if b.cluster.Unmanaged != model.OwnPods {
				// Only the member's responses count. A mirror pod may be outdated, and its deletion does not stop etcd.
				m.Pod = view.Pod{Exists: true, Class: view.PodAlive}
			}
		}
		m.Record = readRecord(records[from.Name], m.Task)
		m.Corrupt = b.hasCorruptAlarm(from.ID.Or(""), m.Record.OldID)
		b.addNode(&m)
		b.addMeasurement(&m)
		b.addDefragmentationFailure(&m)
		b.addRestartFacts(&m, from)
		b.addProvisionalTime(&m, from)
		b.addTiming(&m, from)
		b.Members = append(b.Members, m)
	}
	unseen := func(name string, wanted bool, pod view.Pod) {
		b.Members = append(b.Members, view.Member{Name: name, Wanted: wanted, Task: named[name], DB: -1, DBInUse: -1, Free: -1, Unknown: true, ClaimsUnknown: true,
			Pod: pod, Record: readRecord(records[name], named[name])})
	}
	for pod := range b.cluster.DesiredPods() {
		if !seen[pod] {
			// If member names have a prefix, the EtcdMember of this pod is missing too.
			unseen(pod, true, view.Pod{Unknown: !b.cluster.PodsRead})
		}
	}
	for _, t := range b.task.Spec.Members {
		if b.Member(t.Name) == nil {
			unseen(t.Name, false, view.Pod{Unknown: true}) // The task's record of the member still counts.
		}
	}
	for i := range b.Members {
		b.addCopyState(&b.Members[i])
	}
	slices.SortStableFunc(b.Members, func(a, b view.Member) int { return model.CompareNatural(a.Name, b.Name) })
}

func (b *viewBuilder) buildMember(from *model.Member) view.Member {
	m := view.Member{Name: from.Name, DB: -1, DBInUse: -1, Free: -1, Quota: from.DBSizeQuota.Or(0), Version: from.Version.Or("")}
	m.MemoryLimit, m.RaftIndex = from.PodState.Value.Etcd.MemoryLimit, from.RaftAppliedIndex.Or(0)
	m.Held = from.Held
	live, asked := from.Live.Get()
	switch {
	case !asked:
		m.Unknown, m.Why = true, "no query was sent"
	case live.Err != "":
		m.Why = live.Err
		if m.Held {
			m.Why = "the action Hold keeps the member stopped"
		}
		// Nothing is known about the member if the request could not be sent, or was denied.
		m.Unknown = live.NotAsked || live.Refused
		m.Unreached = m.Unknown || !live.Reached
	default:
		m.Answers, m.Votes, m.Serves, m.Why = true, !live.Learner, live.Serves, live.ServeErr
		m.ID, m.StorageVersion, m.Downgrade = from.ID.Or(""), live.StorageVersion, live.Downgrade
		m.DB, m.DBInUse = from.DBSize.Or(-1), from.DBSizeInUse.Or(-1)
		// Only a member that serves linearizable reads is known to be up to date. The revision of any other member may just lag.
		if live.Serves {
			m.Revision, m.ActivePeers = from.Revision.Or(0), live.ActivePeers
			m.Ahead = b.cluster.OutrunBy(from) != nil
			b.Revision = max(b.Revision, m.Revision)
		}
	}
	if free, ok := from.FreeSpace(b.Now); ok {
		m.Free = free
	}
	m.Alarms = slices.Clone(from.Alarms.Or(nil))
	if !m.Answers {
		m.Alarms = append(m.Alarms, b.listAlarmsFromPeers(from)...)
	}
	// What an earlier task or Verify has found is not an alarm. This task makes its own comparison, which may find equal data.
	corrupt := from.DataCorrupt.Value
	isRecorded := corrupt.Reason == v1alpha1.DataCorruptReasonHashesDiffer ||
		corrupt.Reason == v1alpha1.DataCorruptReasonVerifyFoundDamage
	if corrupt.Status == "True" && !isRecorded && !slices.Contains(m.Alarms, "CORRUPT") {
		m.Alarms = append(m.Alarms, "CORRUPT")
	}
	m.Pod = b.buildPod(from)
	switch claim, ok := from.Claim.Get(); {
	case ok && (isFromTemplate(claim.Name, from.Pod) || !b.isVolumeTask()): // Any PVC keeps the data across a restart.
		m.Claims = append(m.Claims, b.buildClaim(claim, true, from.PodState.Value.Created))
	case !ok && !from.NoClaim && !from.Unclaimed:
		m.ClaimsUnknown = true
	}
	for _, claim := range from.OtherClaims {
		if isFromTemplate(claim.Name, from.Pod) {
			m.Claims = append(m.Claims, b.buildClaim(claim, false, from.PodState.Value.Created))
		}
	}
	// A replacement also repairs a member whose PVC was deleted, so the task must know which PVCs should exist.
	if (b.Task.Type == view.Replace || b.Storage.Join != "") && b.objects != nil && !m.ClaimsUnknown {
		for _, t := range b.objects.ClaimTemplates {
			if name := model.ClaimName(t.Name, from.Pod); member.FindClaim(&m, name) == nil {
				m.Missing = append(m.Missing, name)
			}
		}
	}
	return m
}

// findAlarm returns an alarm that any member reports, or an empty string.
func (b *viewBuilder) findAlarm() string {
	for i := range b.cluster.Members {
		if alarms := b.cluster.Members[i].Live.Value.Alarms; len(alarms) > 0 {
			return alarms[0].Type
		}
	}
	return ""
}

// hasCorruptAlarm reports whether any member says that alarm CORRUPT is raised for one of these IDs.
func (b *viewBuilder) hasCorruptAlarm(ids ...string) bool {
	return slices.ContainsFunc(b.cluster.Members, func(m model.Member) bool {
		return slices.ContainsFunc(m.Live.Value.Alarms, func(a model.Alarm) bool {
			return a.Type == "CORRUPT" && a.MemberID != "" && slices.Contains(ids, a.MemberID)
		})
	})
}

// isFromTemplate reports whether a StatefulSet creates the PVC for that pod. Nothing would recreate any other PVC, and other pods may share it.
func isFromTemplate(claim, pod string) bool { return strings.HasSuffix(claim, "-"+pod) }

// listAlarmsFromPeers returns the alarms of a member that does not respond, as the other members report them.
func (b *viewBuilder) listAlarmsFromPeers(m *model.Member) []string {
	var alarms []string
	id, known := m.ID.Get()
	for i := range b.cluster.Members {
		for _, a := range b.cluster.Members[i].Live.Value.Alarms {
			if known && a.MemberID == id && !slices.Contains(m.Alarms.Value, a.Type) && !slices.Contains(alarms, a.Type) {
				alarms = append(alarms, a.Type)
			}
		}
	}
	return alarms
}

// addMeasurement adds the pod that measures the member's volume, and its recorded result if no agent has reported one.
func (b *viewBuilder) addMeasurement(m *view.Member) {
	if b.objects != nil {
		m.Measurement = b.objects.Measurements[m.Name]
	}
	for _, s := range slices.Backward(b.task.Status.Steps) {
		if m.Free >= 0 || b.Now.Sub(s.RecordedAt.Time) >= model.MaxFreeSpaceAge {
			return
		}
		if s.Name != string(step.EndMeasurement) || s.Member != m.Name {
			continue
		}
		if free, err := strconv.ParseInt(s.Object, 10, 64); err == nil && free >= 0 {
			m.Free, m.Measured = free, true
		}
	}
}

// findObserved returns what was observed of a member. If only the workload or the task names the member, the result has just the name.
func (b *viewBuilder) findObserved(name string) *model.Member {
	if m := b.cluster.Member(name); m != nil {
		return m
	}
	return &model.Member{Name: name, Pod: name}
}
