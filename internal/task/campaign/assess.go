package campaign

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These are the reasons for a cluster's state in a campaign, in addition to the reasons of tasks.
const (
	ReasonGone       = "Gone"
	ReasonUnhealthy  = "Unhealthy"
	ReasonUnread     = "NotObserved"
	ReasonReplaced   = "Replaced"
	ReasonEnlarged   = "Enlarged"
	ReasonSidecar    = "SidecarDefragments"
	ReasonNotCreated = "NotCreated"
	ReasonStalled    = "Stalled"
	// ReasonNotRepeated means that the cluster's task has failed, and that another task would have nothing to do.
	ReasonNotRepeated = "NotRepeated"
)

// Observation is the current state of a cluster, together with the plan for the cluster's task.
type Observation struct {
	// Report is nil if the cluster does not exist, or could not be read.
	Report *health.Report
	Plan   document.TaskPlan
	// Err says why there is no plan.
	Err error
	// Denied is the denial of a read that the plan needs, or the refusal of a namespace in which the controller does not work. It may be nil.
	Denied error
}

// Assess decides what a campaign does with a cluster.
func Assess(cluster document.FleetCluster, typ task.Type, o Observation) document.PlannedCluster {
	entry := assessFacts(cluster, typ, o)
	if apierrors.IsForbidden(o.Err) {
		o.Denied = o.Err
	}
	// A denied request says nothing about the cluster, and a later turn would be denied too.
	isBlocked := entry.Action == document.ActionPostpone || failure.IsRefused(o.Denied)
	if o.Denied != nil && isBlocked && entry.Reason != v1alpha1.TaskReasonHibernated {
		entry.Reason, entry.Message = document.ReasonForbidden, o.Denied.Error()
	}
	return entry
}

func assessFacts(cluster document.FleetCluster, typ task.Type, o Observation) document.PlannedCluster {
	entry := document.PlannedCluster{FleetCluster: cluster}
	as := func(action document.Action, reason, message string) document.PlannedCluster {
		entry.Action, entry.Reason, entry.Message = action, reason, message
		return entry
	}
	r, end := o.Report, o.Plan.End
	if r != nil {
		entry.ClusterID = clusterID(r)
	}
	hibernated := r != nil && r.Wanted.Or(-1) == 0
	switch {
	case r == nil && o.Err == nil:
		return as(document.ActionNone, ReasonGone, "the cluster no longer exists")
	case hibernated && (typ == task.RollPods || typ == task.Defragment):
		return as(document.ActionNone, v1alpha1.TaskReasonHibernated, "the cluster has no running members")
	case hibernated && !typ.Has(task.WhileStopped):
		return as(document.ActionPostpone, v1alpha1.TaskReasonHibernated, "the cluster has no running members")
	case failure.IsRefused(o.Err):
		return as(document.ActionRefuse, v1alpha1.TaskReasonNotSupported, o.Err.Error())
	case o.Err != nil:
		return as(document.ActionPostpone, ReasonUnread, o.Err.Error())
	case o.Plan.Nothing():
		return as(document.ActionNone, "", "")
	}
	switch {
	case end.Reason == v1alpha1.TaskReasonOtherTask:
		as(document.ActionPostpone, end.Reason, end.Message)
	case !hibernated && !hasHealthyMembers(r):
		as(document.ActionPostpone, ReasonUnhealthy, string(r.Verdict)+". "+r.Message)
	case end.Rule == safety.RuleNoHopelessWait: // Somebody may repair the cluster before its turn.
		as(document.ActionPostpone, end.Reason, end.Message)
	case end.Kind == string(decision.KindRefuse):
		return as(document.ActionRefuse, end.Reason, end.Message)
	case slices.ContainsFunc(o.Plan.Steps, func(s document.PlannedStep) bool { return s.Name == string(step.AwaitFinish) }):
		return as(document.ActionRefuse, v1alpha1.TaskReasonFinishNotConfirmed, "the task would wait for confirmation before the last member. Add --finish")
	case end.Kind == string(decision.KindWait):
		as(document.ActionPostpone, end.Reason, end.Message)
	case hibernated:
		as(document.ActionChange, v1alpha1.TaskReasonHibernated, "")
	default:
		as(document.ActionChange, "", "")
	}
	if entry.Action == document.ActionChange {
		describe(&entry, r, o.Plan)
	} else if r.Wanted.Value == 1 && len(r.Members) > 0 && ptr.Deref(o.Plan.Task.Spec.AllowDowntime, false) {
		// The steps are unknown until the cluster's turn, but the single member may be stopped then.
		entry.DowntimeSeconds = wholeSeconds(downtime(&r.Members[0].Member, typ == task.Defragment))
	}
	return entry
}

func clusterID(r *health.Report) string {
	for i := range r.Members {
		if id := r.Members[i].ClusterID; id.Source == model.SourceLive {
			return id.Value
		}
	}
	return ""
}

// hasHealthyMembers reports whether all desired members are healthy voters. Other findings are ignored, because the task may be the fix for them.
func hasHealthyMembers(r *health.Report) bool {
	return r.Verdict != verdict.Unhealthy && r.Verdict != verdict.Unknown &&
		!slices.ContainsFunc(r.Members, func(m health.MemberReport) bool { return r.IsDesired(m.Pod) && m.Health != tally.Healthy })
}

// describe adds what a task changes: members, downtime and storage.
func describe(entry *document.PlannedCluster, c *health.Report, plan document.TaskPlan) {
	volumes := plan.Task.Spec.Config.RollVolumes
	if volumes != nil {
		entry.Method = volumes.Method
	}
	entry.Notes = plan.Notes
	if plan.Summary != nil {
		entry.DowntimeSeconds = wholeSeconds(plan.Summary.Downtime)
	}
	for i := range c.Members {
		m := &c.Members[i].Member
		does := func(has func(document.PlannedStep) bool) bool {
			return slices.ContainsFunc(plan.Steps, func(s document.PlannedStep) bool { return s.Member == m.Name && has(s) })
		}
		changes := does(func(s document.PlannedStep) bool { return !step.Name(s.Name).Records() })
		if changes {
			entry.Members = append(entry.Members, m.Name)
		}
		if volumes == nil {
			continue
		}
		replaced := does(func(s document.PlannedStep) bool {
			return s.Name == string(step.RetainVolume) || s.Name == string(step.RetainCopy)
		})
		for n, claim := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
			before := cmp.Or(claim.Capacity, claim.Requested)
			after := before
			if n == 0 && changes && volumes.Size != nil {
				after = volumes.Size.Value()
			}
			entry.Storage.Before, entry.Storage.After = entry.Storage.Before+before, entry.Storage.After+after
			if replaced {
				entry.Storage.Kept += before
			}
		}
	}
}

// downtime estimates how long a single member does not serve, if no plan has the steps of its task yet.
func downtime(m *model.Member, defragments bool) time.Duration {
	if defragments {
		return estimate.Step + estimate.Defragmentation(m.DBSizeInUse.Value, m.PodState.Value.Etcd.MemoryLimit)
	}
	member := estimate.Member{Database: m.DBSize.Value}
	// A pod that became ready later than this is assumed to have failed a probe since starting, so the status no longer shows the startup
	// time.
	const longestStart = 5 * time.Minute
	if pod := m.PodState.Value; !pod.ReadySince.IsZero() && pod.ReadySince.Sub(pod.Created) < longestStart {
		member.ReadyTakes = pod.ReadySince.Sub(pod.Created)
	}
	return member.Restart()
}

// wholeSeconds rounds a downtime to seconds, as a plan does. A positive downtime is never rounded to zero.
func wholeSeconds(d time.Duration) int64 {
	if d <= 0 {
		return 0
	}
	return int64(max(d.Round(time.Second), time.Second) / time.Second)
}

// sidecarMargin is the time before and after a defragmentation by etcd-druid's sidecar during which no task starts. Gardener schedules that
// defragmentation in the maintenance window.
const sidecarMargin = 15 * time.Minute

// assessAtTurn is like Assess, but adds the checks that matter only just before a task is created. others lists the tasks in the cluster's
// namespace.
func assessAtTurn(planned document.PlannedCluster, typ task.Type, o Observation, others []v1alpha1.EtcdMemberTask, now time.Time) document.PlannedCluster {
	entry := Assess(planned.FleetCluster, typ, o)
	if entry.Action != document.ActionChange {
		return entry
	}
	postpone := func(reason, format string, a ...any) document.PlannedCluster {
		entry.Action, entry.Reason, entry.Message = document.ActionPostpone, reason, fmt.Sprintf(format, a...)
		return entry
	}
	if planned.ClusterID != "" && entry.ClusterID != "" && planned.ClusterID != entry.ClusterID {
		return postpone(ReasonReplaced, "the cluster ID is %s, but the plan is for %s. Check --context, or create a new plan", entry.ClusterID, planned.ClusterID)
	}
	if was, is := planned.Storage, entry.Storage; was.Before > 0 && is.Before > max(was.Before, is.After) {
		return postpone(ReasonEnlarged, "the cluster's storage has grown since the plan was created, and the task would shrink the volumes. Create a new plan")
	}
	if other := task.Holder(task.WithoutVerifications(others)); other != nil {
		return postpone(v1alpha1.TaskReasonOtherTask, "task/%s in the same namespace has not finished", other.Name)
	}
	if next, err := planner.NextRun(o.Report.Etcd.Value.DefragSchedule, now.Add(-sidecarMargin)); err == nil && next.Before(now.Add(sidecarMargin)) &&
		o.Report.Wanted.Value > 0 {
		return postpone(ReasonSidecar, "etcd-druid's sidecar defragments the cluster at %s UTC", next.Format("15:04"))
	}
	return entry
}
