package agent

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// publishWithin is how long a change may stay unpublished until the heartbeat stops. The rate limit alone delays a change by
	// publishEvery at most.
	publishWithin = 30 * time.Second
	// observeWithin is how long the last observation may be ago until the agent counts as stuck: all its calls have far shorter timeouts.
	observeWithin = 60 * time.Second
)

// Reasons of condition DataVolumeReadOnly.
const (
	reasonWritable = "Writable"
	reasonReadOnly = "ReadOnlyFileSystem"
)

// publication is what is known of the EtcdMember, and of what was written to it.
type publication struct {
	// asked says that the API server has answered whether there is an EtcdMember.
	asked bool
	// object is the EtcdMember as last seen. Nil: there is none, or it is not known yet.
	object *v1alpha1.EtcdMember
	// joined is the UID of the object that the history was last merged with.
	joined types.UID
	// staleSince is since when the object differs significantly from what is known. Zero: it does not.
	staleSince time.Time
	// silent says that the heartbeat can't be renewed, for example without the right, so that the publisher counts as lost.
	silent bool
	// refreshAt is when to publish even without a change.
	refreshAt time.Time
	// applied is the status that was last applied, and appliedVersion the object's resource version after that.
	applied        *v1alpha1.EtcdMemberStatus
	appliedVersion string
}

// settled says whether enough is known to publish anything: one observation with an answer or two without, and the first attempt to
// identify the volume has ended. Without the latter an agent that restarts would remove its claim from the status and add it again.
func (c *core) settled() bool {
	return c.object != nil && c.ready.believed.reason != "" && !c.identifying
}

// noteStale keeps staleSince up to date. It must be called after each change of what is known.
func (c *core) noteStale(now time.Time) {
	switch {
	case c.object == nil || c.urgent(now) == "":
		c.staleSince = time.Time{}
	case c.staleSince.IsZero():
		c.staleSince = now
	}
}

// urgent names a field of the object that differs significantly from what is known. Empty: there is none, nothing can be
// published yet, or publishing again would not help.
func (c *core) urgent(now time.Time) string {
	if !c.settled() {
		return ""
	}
	want := c.status(now)
	why := significant(want, &c.object.Status)
	if why != "" && c.applied != nil && c.object.ResourceVersion == c.appliedVersion && significant(want, c.applied) == "" {
		return "" // Just that was applied, and the server has kept only this of it: see published.
	}
	return why
}

// plan says why to publish now, or else, with an empty why, when to publish at the latest.
func (c *core) plan(now time.Time) (why string, before time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.settled() {
		return "", time.Time{}
	}
	if why := c.urgent(now); why != "" {
		return why, now
	}
	if c.refreshAt.IsZero() {
		c.refreshAt = now.Add(jitter(refreshInterval))
		if p := c.object.Status.PublishedAt; p != nil && p.Time.Before(now) {
			c.refreshAt = p.Time.Add(jitter(refreshInterval))
		}
	}
	if !now.Before(c.refreshAt) {
		return "refresh", now
	}
	return "", c.refreshAt
}

// draft is what to publish now, and to which object.
func (c *core) draft(now time.Time) (*v1alpha1.EtcdMember, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.settled() {
		return nil, false
	}
	m := &v1alpha1.EtcdMember{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.EtcdMemberKind.Kind},
		ObjectMeta: metav1.ObjectMeta{Name: c.object.Name, Namespace: c.object.Namespace, UID: c.object.UID},
		Status:     *c.status(now),
	}
	return m, true
}

// published records that a draft was written, and the result. It names a field that the server has not kept, if any: a
// CustomResourceDefinition of another version prunes unknown fields, and applying the same again would not help.
func (c *core) published(draft, result *v1alpha1.EtcdMember, now time.Time) (lost string) {
	c.see(result, now)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.applied, c.appliedVersion = &draft.Status, result.ResourceVersion
	c.refreshAt = now.Add(jitter(refreshInterval))
	c.staleSince = time.Time{}
	c.noteStale(now)
	if slices.ContainsFunc(result.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == v1alpha1.FieldManagerObserver }) {
		return "" // The status still has what the controller has observed, until that sees the agent.
	}
	return significant(&draft.Status, &result.Status)
}

// isPublished says whether there is an EtcdMember with a status that an agent has published.
func (c *core) isPublished() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.object != nil && c.object.Status.PublishedBy != nil && c.object.Status.PublishedBy.Type == v1alpha1.PublisherAgent
}

// isUpToDate says whether nothing is left that is worth a write.
func (c *core) isUpToDate(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.settled() || c.urgent(now) == ""
}

// isCurrent says whether the published status is recent enough for the heartbeat to confirm it.
func (c *core) isCurrent(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.object == nil || c.object.Status.PublishedAt == nil || now.Sub(c.looked) > observeWithin {
		return false
	}
	return c.staleSince.IsZero() || now.Sub(c.staleSince) <= publishWithin
}

// isObserving says whether the observer works.
func (c *core) isObserving(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return now.Sub(c.looked) <= observeWithin
}

// setHeartbeat records whether the heartbeat was renewed.
func (c *core) setHeartbeat(renewed bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.silent = !renewed
}

// status is all that the agent publishes. Fields that it does not know are left out, and so not owned by it.
func (c *core) status(now time.Time) *v1alpha1.EtcdMemberStatus {
	s := c.known.DeepCopy()
	s.Volume = c.volume()
	s.Action, s.ActionPolicy = c.actionStatus(), nil // Only the controller writes actionPolicy.
	s.Transitions = slices.Clone(c.history)
	s.ObservedGeneration = c.object.Generation
	if c.undecided {
		// Initial members of a new cluster rely on what is published for a generation: an old status must not count for a new one.
		s.ObservedGeneration = c.object.Status.ObservedGeneration
	}
	s.PublishedAt = new(v1alpha1.NewMicroTime(now.UTC().Truncate(time.Microsecond)))
	s.PublishedBy = &v1alpha1.Publisher{Type: v1alpha1.PublisherAgent, Version: c.version, SchemaVersion: v1alpha1.SchemaVersion}
	s.Conditions = []metav1.Condition{c.readyCondition(now)}
	if c.files != nil {
		status, reason, message := metav1.ConditionFalse, reasonWritable, "the data volume's file system can be written to"
		if c.files.readOnly {
			status, reason = metav1.ConditionTrue, reasonReadOnly
			message = "the data volume's file system is read-only: etcd can't write its WAL and will stop"
		}
		s.Conditions = append(s.Conditions, c.condition(v1alpha1.ConditionDataVolumeReadOnly, status, reason, message, now))
	}
	if differs := lifecycle.DifferenceCondition(c.object.Status.LastComparison, s.ID); differs != nil && c.corrupt == "" {
		s.Conditions = append(s.Conditions, c.condition(differs.Type, differs.Status, differs.Reason, differs.Message, now))
	} else if c.checked {
		status, reason, message := metav1.ConditionFalse, v1alpha1.ReasonDBValidationSucceeded, "the data has passed its last validation, or is being copied from the leader"
		if c.corrupt != "" {
			status, reason, message = metav1.ConditionTrue, v1alpha1.ReasonDBCorruptionDetected, c.corrupt
		}
		s.Conditions = append(s.Conditions, c.condition(v1alpha1.ConditionDataCorrupt, status, reason, message, now))
	}
	return s
}

// actionStatus returns the status.action to publish. It returns nil to leave the field to the controller, which answers actions that need a task.
func (c *core) actionStatus() *v1alpha1.MemberActionStatus {
	asked, published := c.object.Spec.Action, c.object.Status.Action
	switch {
	case action.AwaitsTask(c.object):
		return nil
	case asked != nil && action.NeedsTask(asked.Type):
		// An older agent may own the final answer. If that answer were removed, the controller would run the action after all.
		return published.DeepCopy()
	case c.known.Action != nil && action.NeedsTask(c.known.Action.Type):
		return nil
	}
	return c.known.Action.DeepCopy()
}

func (c *core) readyCondition(now time.Time) metav1.Condition {
	if seen := meta.FindStatusCondition(c.object.Status.Conditions, v1alpha1.ConditionReady); c.silent && seen != nil && seen.Reason == v1alpha1.ReadyReasonPublisherLost {
		return *seen // Without a heartbeat the controller would write the same again at once.
	}
	v := c.ready.believed
	message := c.ready.message(c.knownFrom)
	if v.reason == v1alpha1.ReadyReasonLearner && c.unpromoted != "" {
		message += "; " + c.unpromoted
	}
	return c.condition(v1alpha1.ConditionReady, v.status, v.reason, message, now)
}

func (p *publication) condition(kind string, status metav1.ConditionStatus, reason, message string, now time.Time) metav1.Condition {
	condition := metav1.Condition{Type: kind, Status: status, Reason: reason, Message: lifecycle.Clip(message), ObservedGeneration: p.object.Generation,
		LastTransitionTime: metav1.NewTime(now.UTC().Truncate(time.Second))}
	// The time changes only with the status. The controller writes Ready, too.
	if seen := meta.FindStatusCondition(p.object.Status.Conditions, kind); seen != nil && seen.Status == status {
		condition.LastTransitionTime = seen.LastTransitionTime
	}
	return condition
}
