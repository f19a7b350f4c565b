package druid

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// The statuses that druid reports for a member.
const (
	memberReady    = "Ready"
	memberNotReady = "NotReady"
	memberUnknown  = "Unknown"
)

// seen holds the objects from which druid computes a status. druid never queries etcd.
type seen struct {
	now time.Time
	// leases holds the member Leases by name. pods, claims and events cover the whole namespace.
	leases map[string]*coordinationv1.Lease
	pods   map[string]*corev1.Pod
	claims map[string]*corev1.PersistentVolumeClaim
	events []corev1.Event
	// full and delta are the Leases of snapshots; nil where there are none.
	full, delta *coordinationv1.Lease
	// set is nil if the StatefulSet does not exist.
	set *appsv1.StatefulSet
}

// holder is the parsed holder identity of a Lease.
type holder struct{ id, cluster, role string }

// parseHolder reads "ID:CLUSTER:ROLE", and "ID:ROLE" of older sidecars.
func parseHolder(l *coordinationv1.Lease) (holder, error) {
	if l.Spec.HolderIdentity == nil {
		return holder{}, fmt.Errorf("lease holder identity is nil")
	}
	parts := strings.Split(*l.Spec.HolderIdentity, ":")
	switch {
	case len(parts) == 3 && hexadecimal(parts[0]) && hexadecimal(parts[1]):
		return holder{parts[0], parts[1], parts[2]}, nil
	case len(parts) == 2 && hexadecimal(parts[0]):
		return holder{id: parts[0], role: parts[1]}, nil
	default:
		return holder{}, fmt.Errorf("lease holder identity has unexpected format: %q", *l.Spec.HolderIdentity)
	}
}

func hexadecimal(s string) bool {
	_, err := strconv.ParseUint(s, 16, 64)
	return err == nil
}

// members are the entries of status.members: those with a Lease that was ever renewed.
func members(e *etcd, s seen, t Timing) []member {
	var all []member
	if e.Spec.Replicas == 0 {
		return nil
	}
	for _, pod := range e.pods() {
		name := e.memberName(pod)
		lease := s.leases[name]
		if lease == nil || lease.Spec.RenewTime == nil {
			continue
		}
		h, err := parseHolder(lease)
		if err != nil {
			continue
		}
		m := member{Name: name, ID: h.id, LastTransitionTime: metav1.NewTime(s.now)}
		if h.role == "Leader" || h.role == "Member" {
			m.Role = h.role
		}
		switch age := s.now.Sub(lease.Spec.RenewTime.Time); {
		case age <= t.UnknownThreshold:
			m.Status, m.Reason = memberReady, "LeaseSucceeded"
		case age > t.UnknownThreshold+t.NotReadyThreshold:
			m.Status, m.Reason = memberNotReady, "UnknownGracePeriodExceeded"
		case containersReady(s.pods[pod]):
			m.Status, m.Reason = memberUnknown, "LeaseExpired"
		default:
			m.Status, m.Reason = memberNotReady, "ContainersNotReady"
		}
		if i := slices.IndexFunc(e.Status.Members, func(o member) bool { return o.Name == name }); i >= 0 && e.Status.Members[i].Status == m.Status {
			m.LastTransitionTime = e.Status.Members[i].LastTransitionTime // a new role or ID is not a transition
		}
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b member) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

func containersReady(p *corev1.Pod) bool {
	return p != nil && slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.ContainersReady && c.Status == corev1.ConditionTrue
	})
}

// conditions computes the conditions of an Etcd with the given members.
func conditions(e *etcd, ms []member, s seen) []condition {
	all := []condition{ready(ms), allMembersReady(e, ms), allMembersUpdated(e, s), dataVolumesReady(e, s), clusterIDMismatch(e, ms, s)}
	if e.Spec.Backup.Store != nil {
		all = append(all, backupReady(e, s))
	}
	for i := range all {
		c := &all[i]
		before := conditionOf(e, c.Type)
		if e.Spec.Replicas == 0 {
			c.Reason, c.Message = "NotChecked", "etcd cluster has been scaled down"
			c.Status = "Unknown"
			if before != nil {
				c.Status = before.Status
			}
		}
		c.LastUpdateTime, c.LastTransitionTime = metav1.NewTime(s.now), metav1.NewTime(s.now)
		if before != nil && before.Status == c.Status {
			c.LastTransitionTime = before.LastTransitionTime
		}
	}
	slices.SortFunc(all, func(a, b condition) int { return cmp.Compare(a.Type, b.Type) })
	return all
}

func conditionOf(e *etcd, kind string) *condition {
	i := slices.IndexFunc(e.Status.Conditions, func(c condition) bool { return c.Type == kind })
	if i < 0 {
		return nil
	}
	return &e.Status.Conditions[i]
}

// ready checks for a quorum of the listed members. A member with the status Unknown counts as ready.
func ready(ms []member) condition {
	c := condition{Type: "Ready", Status: "True", Reason: "Quorate", Message: "The majority of ETCD members is ready"}
	good := 0
	for _, m := range ms {
		if m.Status != memberNotReady {
			good++
		}
	}
	switch {
	case len(ms) == 0:
		c.Status, c.Reason, c.Message = "Unknown", "NoMembersInStatus", "Cannot determine readiness since status has no members"
	case good < len(ms)/2+1:
		c.Status, c.Reason, c.Message = "False", "QuorumLost", "The majority of ETCD members is not ready"
	}
	return c
}

func allMembersReady(e *etcd, ms []member) condition {
	c := condition{Type: "AllMembersReady", Status: "True", Reason: "AllMembersReady", Message: "All members are ready"}
	switch {
	case len(ms) == 0:
		c.Status, c.Reason, c.Message = "Unknown", "NoMembersInStatus", "Cannot determine readiness since status has no members"
	case len(ms) < int(e.Spec.Replicas) || slices.ContainsFunc(ms, func(m member) bool { return m.Status != memberReady }):
		c.Status, c.Reason, c.Message = "False", "NotAllMembersReady", "At least one member is not ready"
	}
	return c
}

func allMembersUpdated(e *etcd, s seen) condition {
	c := condition{Type: "AllMembersUpdated", Status: "True", Reason: "AllMembersUpdated", Message: "All members reflect latest desired spec"}
	switch set := s.set; {
	case set == nil:
		c.Status, c.Reason = "Unknown", "StatefulSetNotFound"
		c.Message = fmt.Sprintf("StatefulSet %s/%s not found", e.Namespace, e.Name)
	case set.Status.ObservedGeneration < set.Generation || set.Status.UpdatedReplicas < *set.Spec.Replicas || set.Status.CurrentRevision != set.Status.UpdateRevision:
		c.Status, c.Reason, c.Message = "False", "NotAllMembersUpdated", "At least one member is not yet updated"
	}
	return c
}

// dataVolumesReady looks for warnings about unbound PVCs that have the StatefulSet's name prefix, even if they belong to another
// StatefulSet.
func dataVolumesReady(e *etcd, s seen) condition {
	c := condition{Type: "DataVolumesReady", Status: "True", Reason: "NoWarningsFoundForDataVolumes",
		Message: fmt.Sprintf("No warning events found for PVCs used by StatefulSet %s/%s", e.Namespace, e.Name)}
	if s.set == nil {
		c.Status, c.Reason = "Unknown", "StatefulSetNotFound"
		c.Message = fmt.Sprintf("StatefulSet %s/%s not found", e.Namespace, e.Name)
		return c
	}
	for _, ev := range s.events {
		claim := s.claims[ev.InvolvedObject.Name]
		if ev.Type != corev1.EventTypeWarning || ev.InvolvedObject.Kind != "PersistentVolumeClaim" || claim == nil || claim.Status.Phase == corev1.ClaimBound ||
			!strings.HasPrefix(claim.Name, e.claimTemplate()+"-"+e.Name) {
			continue
		}
		c.Status, c.Reason = "False", "FoundWarningsForDataVolumes"
		c.Message = fmt.Sprintf("Warning for PVC %s/%s: -> Events:\n* %s reported %s ago (x%d over %s): %s", e.Namespace, claim.Name, ev.Source.Component,
			s.now.Sub(ev.LastTimestamp.Time).Round(time.Second), ev.Count, ev.LastTimestamp.Sub(ev.FirstTimestamp.Time).Round(time.Second), ev.Message)
	}
	return c
}

// clusterIDMismatch is True if members report different cluster IDs. One unreadable Lease makes the condition Unknown.
func clusterIDMismatch(e *etcd, ms []member, s seen) condition {
	c := condition{Type: "ClusterIDMismatch", Status: "False", Reason: "NoClusterIDMismatchDetected", Message: "No cluster ID mismatch detected among ETCD members"}
	ids := map[string]bool{}
	for _, pod := range e.pods() {
		name := e.memberName(pod)
		if slices.ContainsFunc(ms, func(m member) bool { return m.Name == name && m.Status == memberUnknown }) {
			continue
		}
		lease := s.leases[name]
		if lease == nil {
			return condition{Type: c.Type, Status: "Unknown", Reason: "UnableToFetchLease", Message: fmt.Sprintf("Unable to fetch Lease %s", name)}
		}
		h, err := parseHolder(lease)
		if err != nil {
			return condition{Type: c.Type, Status: "Unknown", Reason: "UnableToParseLeaseHolderIdentity", Message: fmt.Sprintf("Unable to parse Lease %s holder identity: %v", name, err)}
		}
		if h.cluster != "" {
			ids[h.cluster] = true
		}
	}
	switch {
	case len(ids) == 0:
		c.Status, c.Reason, c.Message = "Unknown", "NoClusterIDDetected", "No cluster ID detected among ETCD members"
	case len(ids) > 1:
		c.Status, c.Reason, c.Message = "True", "MultipleClusterIDsDetected", "Multiple cluster IDs detected among ETCD members"
	}
	return c
}

// backupReady goes by the ages of the Leases of snapshots. A full snapshot is expected once a day.
func backupReady(e *etcd, s seen) condition {
	c := condition{Type: "BackupReady", Status: "Unknown", Reason: "Unknown", Message: "Cannot determine etcd backup status"}
	if s.full == nil || s.delta == nil || s.full.Spec.RenewTime == nil || s.delta.Spec.RenewTime == nil {
		return c
	}
	full, delta, period := s.now.Sub(s.full.Spec.RenewTime.Time), s.now.Sub(s.delta.Spec.RenewTime.Time), e.deltaPeriod()
	before := conditionOf(e, c.Type)
	switch {
	case delta < 2*period && full < 24*time.Hour:
		c.Status, c.Reason, c.Message = "True", "BackupSucceeded", "Snapshot backup succeeded"
	case before != nil && before.Status != "True" && delta > 3*period:
		c.Status, c.Reason, c.Message = "False", "BackupFailed", "Stale snapshot leases. Not renewed in a long time"
	}
	return c
}

// observe computes druid's status from the observed objects.
func observe(e *etcd, s seen, t Timing) etcdStatus {
	st := e.Status
	st.Members = members(e, s, t)
	st.Conditions = conditions(e, st.Members, s)
	st.Selector = labels.SelectorFromSet(e.selector()).String()
	no := false
	st.CurrentReplicas, st.ReadyReplicas, st.Replicas, st.Ready = 0, 0, 0, &no
	if set := s.set; set != nil {
		ok := set.Status.ReadyReplicas >= e.Spec.Replicas && set.Status.CurrentRevision == set.Status.UpdateRevision && set.Status.ObservedGeneration >= set.Generation
		st.Etcd = &reference{APIVersion: "apps/v1", Kind: "StatefulSet", Name: set.Name}
		st.CurrentReplicas, st.ReadyReplicas, st.Replicas, st.Ready = set.Status.CurrentReplicas, set.Status.ReadyReplicas, set.Status.CurrentReplicas, &ok
	}
	return st
}
