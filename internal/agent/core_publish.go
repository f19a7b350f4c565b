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
	// observeWithin is the age of the last observation at which the agent counts as stuck. All calls have much shorter timeouts.
	observeWithin = 60 * time.Second
)

// Reasons of condition DataVolumeReadOnly.
const (
	reasonWritable = "Writable"
	reasonReadOnly = "ReadOnlyFileSystem"
)

// publication tracks the EtcdMember and the agent's writes to the status.
type publication struct {
	// apiResponded is true once the API server has reported whether the EtcdMember exists.
	apiResponded bool
	// object is the EtcdMember as last seen. It is nil if the EtcdMember does not exist or has not been read yet.
	object *v1alpha1.EtcdMember
	// joined is the UID of the object that the history was last merged with.
	joined types.UID
	// staleSince is when the object began to differ significantly from the known values. It is zero if the object is up to date.
	staleSince time.Time
	// heartbeatFailed is true if the heartbeat cannot be renewed, for example for lack of permission. The publisher then counts as lost.
	heartbeatFailed bool
	// refreshAt is when to publish even without a change.
	refreshAt time.Time
	// applied is the status that was last applied, and appliedVersion the object's resource version after that.
	applied        *v1alpha1.EtcdMemberStatus
	appliedVersion string
}

// canPublish reports whether enough is known to publish. That takes one successful observation or two failed ones. The first attempt to
// identify the volume must also have ended, or a restarted agent would remove the PVC from the status and add it again.
func (c *core) canPublish() bool {
	return c.object != nil && c.ready.current.reason != "" && !c.identifying
}

// noteStale keeps staleSince up to date. It must be called after each change of what is known.
func (c *core) noteStale(now time.Time) {
	switch {
	case c.object == nil || c.urgentField(now) == "":
		c.staleSince = time.Time{}
	case c.staleSince.IsZero():
		c.staleSince = now
	}
}

// urgentField names a field of the object that differs significantly from the known values. It returns an empty string if no field differs,
// nothing can be published yet, or publishing again would not help.
func (c *core) urgentField(now time.Time) string {
	if !c.canPublish() {
		return ""
	}
	want := c.status(now)
	why := significantChange(want, &c.object.Status)
	if why != "" && c.applied != nil && c.object.ResourceVersion == c.appliedVersion && significantChange(want, c.applied) == "" {
		return "" // The same status was applied, and the server pruned a field. See published.
	}
	return why
}

// plan returns the reason to publish now. If why is empty, before is the latest time for the next publication.
func (c *core) plan(now time.Time) (why string, before time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.canPublish() {
		return "", time.Time{}
	}
	if why := c.urgentField(now); why != "" {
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

// draft returns the object to apply. It returns false if nothing can be published yet.
func (c *core) draft(now time.Time) (*v1alpha1.EtcdMember, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.canPublish() {
		return nil, false
	}
	m := &v1alpha1.EtcdMember{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.EtcdMemberKind.Kind,
		Name: c.object.Name, Namespace: c.object.Namespace, UID: c.object.UID,
		Status: *c.status(now),
	}
	return m, true
}

// published records that a draft was written, together with the result. It returns the name of a field that the server has dropped, if any.
// A CustomResourceDefinition of another version prunes unknown fields, so applying the same draft again would not help.
func (c *core) published(draft, result *v1alpha1.EtcdMember, now time.Time) (lost string) {
	c.setObject(result, now)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.applied, c.appliedVersion = &draft.Status, result.ResourceVersion
	c.refreshAt = now.Add(jitter(refreshInterval))
	c.staleSince = time.Time{}
	c.noteStale(now)
	if slices.ContainsFunc(result.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == v1alpha1.FieldManagerObserver }) {
		return "" // The controller's observations stay in the status until the controller notices the agent.
	}
	return significantChange(&draft.Status, &result.Status)
}

// isPublished says whether there is an EtcdMember with a status that an agent has published.
func (c *core) isPublished() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.object != nil && c.object.Status.PublishedBy != nil && c.object.Status.PublishedBy.Type == v1alpha1.PublisherAgent
}

// isUpToDate reports whether all significant changes have been published.
func (c *core) isUpToDate(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.canPublish() || c.urgentField(now) == ""
}

// isCurrent says whether the published status is recent enough for the heartbeat to confirm it.
func (c *core) isCurrent(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.object == nil || c.object.Status.PublishedAt == nil || now.Sub(c.observedAt) > observeWithin {
		return false
	}
	return c.staleSince.IsZero() || now.Sub(c.staleSince) <= publishWithin
}

// isObserving reports whether the observer has completed a poll recently.
func (c *core) isObserving(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return now.Sub(c.observedAt) <= observeWithin
}

// setHeartbeat records whether the heartbeat was renewed.
func (c *core) setHeartbeat(renewed bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.heartbeatFailed = !renewed
}

// status returns the status to publish. Unknown fields are omitted, so the agent does not own them.
func (c *core) status(now time.Time) *v1alpha1.EtcdMemberStatus {
	s := c.known.DeepCopy()
	s.Volume = c.volume()
	s.Action = c.actionStatus()
	s.ActionPolicy, s.FinishedRolls, s.LastVerification = nil, nil, nil // Only the controller writes these fields.
	s.Transitions = slices.Clone(c.history)
	s.ObservedGeneration = c.object.Generation
	if c.undecided {
		// The initial members of a new cluster rely on the status for a specific generation. An old status must not count for a new
		// generation.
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
	if found := lifecycle.RecordedCondition(&c.object.Status, s.ID); found != nil && c.corrupt == "" {
		s.Conditions = append(s.Conditions, c.condition(found.Type, found.Status, found.Reason, found.Message, now))
	} else if c.checked {
		status, reason, message := metav1.ConditionFalse, v1alpha1.ReasonDBValidationSucceeded, "the data has passed its last validation, or is being copied from the leader"
		if c.corrupt != "" {
			status, reason, message = metav1.ConditionTrue, v1alpha1.ReasonDBCorruptionDetected, c.corrupt
		}
		s.Conditions = append(s.Conditions, c.condition(v1alpha1.ConditionDataCorrupt, status, reason, message, now))
	}
	return s
}

// actionStatus returns the status.action to publish. It returns nil to leave the field to the controller, which handles actions that need a
// task.
func (c *core) actionStatus() *v1alpha1.MemberActionStatus {
	asked, published := c.object.Spec.Action, c.object.Status.Action
	switch {
	case action.AwaitsTask(c.object):
		return nil
	case asked != nil && action.NeedsTask(asked.Type):
		// An older agent may own the final result. If that result were removed, the controller would run the action after all.
		return published.DeepCopy()
	case c.known.Action != nil && action.NeedsTask(c.known.Action.Type):
		return nil
	case asked != nil && action.IsWaiting(published) && !action.HasBegun(asked, c.known.Action):
		return nil // The result of an earlier action must not replace the controller's answer.
	}
	return c.known.Action.DeepCopy()
}

func (c *core) readyCondition(now time.Time) metav1.Condition {
	if seen := meta.FindStatusCondition(c.object.Status.Conditions, v1alpha1.ConditionReady); c.heartbeatFailed && seen != nil && seen.Reason == v1alpha1.ReadyReasonPublisherLost {
		return *seen // Without a heartbeat, the controller would immediately set PublisherLost again.
	}
	v := c.ready.current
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
