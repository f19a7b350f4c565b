package agent

import (
	"cmp"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// seen returns the EtcdMember as last seen, or nil. answered is true once the API server has reported whether the EtcdMember exists. The
// caller must not modify the object.
func (c *core) seen() (object *v1alpha1.EtcdMember, answered bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.object, c.apiResponded
}

// member is the name of the EtcdMember, or empty.
func (c *core) member() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.object == nil {
		return ""
	}
	return c.object.Name
}

// setObject stores the object that was just read, which is nil if the EtcdMember does not exist. An object older than the stored one is ignored,
// because a watch lags behind the agent's own writes.
func (c *core) setObject(object *v1alpha1.EtcdMember, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.apiResponded = true
	if object == nil {
		c.object, c.staleSince = nil, time.Time{}
		return
	}
	if c.object != nil && c.object.UID == object.UID && isOlderVersion(object.ResourceVersion, c.object.ResourceVersion) {
		return
	}
	c.object = object
	if c.joined != object.UID {
		c.mergeObject(object)
	}
	c.takeRestorationByTask(object.Status.LastRestoration)
	if asked := object.Spec.Action; asked != nil && action.NeedsTask(asked.Type) {
		c.known.Action = nil // The agent's last result must not replace the controller's result when this action is removed.
	}
	c.noteStale(now)
}

// takeRestorationByTask keeps a restoration that the controller has published. The agent does not run while a task restores the member's data.
func (f *memberFacts) takeRestorationByTask(r *v1alpha1.Restoration) {
	own := f.known.LastRestoration
	if r != nil && r.Reason == v1alpha1.ReasonRestoredByTask && (own == nil || !r.StartTime.Before(own.StartTime)) {
		f.known.LastRestoration = r.DeepCopy()
	}
}

// reread must precede see for an object that was read directly instead of through a watch. Such an object is accepted even if it is older
// than the stored one, which happens after the API server's own data was restored from a backup.
func (c *core) reread(object *v1alpha1.EtcdMember) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if object != nil && c.object != nil && c.object.UID == object.UID && isOlderVersion(object.ResourceVersion, c.object.ResourceVersion) {
		c.object = nil
	}
}

// mergeObject merges the known values with the status of an object that the agent sees for the first time.
func (c *core) mergeObject(object *v1alpha1.EtcdMember) {
	if c.joined != "" && c.known.ID == "" && object.Status.ID == "" {
		// A user has recreated the EtcdMember of a member without data. Forget what was published to the deleted EtcdMember.
		c.known.ClusterID, c.known.BootstrapPermitUsed = "", ""
	}
	if c.joined != "" && c.down != "" && object.Status.Raft == nil {
		// Also forget the log position of the deleted EtcdMember. See withOldData.
		c.known.Raft = nil
	}
	c.joined = object.UID
	own := c.history.Last()
	if published := object.Status.Transitions; c.hasOnlyOutdatedRecord(published) {
		own = lifecycle.Unknown
		c.setHistory(history(nil).Resume(published))
	} else {
		c.setHistory(c.history.Resume(published))
	}
	c.takeOver(object)
	if own != lifecycle.Unknown {
		// The stage that this agent has brought the member to is newer than the published one.
		c.known.State, c.known.SubState = own.State, own.SubState
	}
	c.refreshAt = time.Time{}
}

// hasOnlyOutdatedRecord reports whether the history comes only from the volume's record and is older than the published history. That happens if the
// volume was detached or not writable. Such a history does not show the member's current stage.
func (f *memberFacts) hasOnlyOutdatedRecord(published []v1alpha1.Transition) bool {
	m, n := len(f.recorded), len(published)
	return m > 0 && n > 0 && sameTransitions(f.history, f.recorded) && f.recorded[m-1].TransitionTime.Before(&published[n-1].TransitionTime)
}

// takeOver inherits the status that an earlier agent of this member published, because server-side apply removes each field that the owner
// omits. If the member has not responded yet, all fields are inherited. Otherwise only the fields that observations do not set are
// inherited.
func (f *memberFacts) takeOver(object *v1alpha1.EtcdMember) {
	published := object.Status.DeepCopy()
	if action.IsWaiting(published.Action) {
		published.Action = nil // The action has not started, so its deadline still applies.
	}
	// These two fields are inherited from any publisher, because a used permit stays used and the member was in that cluster.
	f.known.BootstrapPermitUsed = cmp.Or(f.known.BootstrapPermitUsed, published.BootstrapPermitUsed)
	f.known.ClusterID = cmp.Or(f.known.ClusterID, published.ClusterID)
	if published.PublishedBy == nil || published.PublishedBy.Type != v1alpha1.PublisherAgent {
		if f.known.Action == nil && published.Action != nil {
			f.known.Action = published.Action // Do not repeat an action that the controller has handled.
		}
		return
	}
	p := published.DeepCopy()
	p.LastDefragmentation = cmp.Or(f.known.LastDefragmentation, withoutReason(p.LastDefragmentation))
	if isRecordedActionNewer(f.known.Action, object) {
		p.Action = f.known.Action
	}
	if f.known.ID == "" {
		f.known = *p
		f.known.Conditions, f.known.Transitions, f.known.Volume, f.known.LastComparison = nil, nil, nil, nil
		if p.PublishedAt != nil {
			f.knownFrom = p.PublishedAt.Time
		}
		return
	}
	if f.known.ID == p.ID {
		f.known.PeerTLSEnabled = cmp.Or(f.known.PeerTLSEnabled, p.PeerTLSEnabled)
		f.known.DBSizeQuota = cmp.Or(f.known.DBSizeQuota, p.DBSizeQuota)
	}
	f.known.Snapshots, f.known.LastRestoration, f.known.LastDefragmentation = p.Snapshots, p.LastRestoration, p.LastDefragmentation
	f.known.VolumeMismatches, f.known.BootstrapPermitUsed, f.known.Action = p.VolumeMismatches, p.BootstrapPermitUsed, p.Action
}

// isRecordedActionNewer reports whether the recorded status of an action is newer than the published status. That is the case if the action is still
// requested, or was removed before the result could be published.
func isRecordedActionNewer(recorded *v1alpha1.MemberActionStatus, object *v1alpha1.EtcdMember) bool {
	if recorded == nil {
		return false
	}
	requested, published := object.Spec.Action, object.Status.Action
	stillRequested := requested != nil && recorded.ID == requested.ID
	endUnpublished := published != nil && recorded.ID == published.ID && published.State == v1alpha1.OutcomeInProgress
	return stillRequested || endUnpublished
}
