package agent

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// holder keeps track of whether the member is held. A hold is written to the volume, so that it survives a restart without the
// API server.
type holder struct {
	*localMember
	actor *actor
}

// hold is an action that keeps etcd stopped. The zero value means that the member is not held.
type hold struct {
	// action is the action's ID.
	action string
	// object is the UID of the EtcdMember that requested the hold.
	object v1alpha1.UID
}

// syncHold updates the recorded hold and returns the action's ID. It returns an empty string if the member is not held.
func (h *holder) syncHold(object *v1alpha1.EtcdMember) string {
	rec := h.record.get()
	was := hold{rec.Held, rec.HeldFor}
	is := nextHold(was, object, h.actor.isHoldInForce)
	if is == was {
		return was.action
	}
	err := h.record.change(func(r *volumerecord.Record) { r.Held, r.HeldFor = is.action, is.object })
	switch {
	case err != nil && is.action == "":
		h.log.Error(err, "Releasing the member")
		return was.action
	case err != nil:
		h.log.Error(err, "Holding the member")
	case is.action == "":
		h.log.Info("The member is no longer held", "action", was.action)
	}
	return is.action
}

// nextHold returns the hold that applies after seeing object, which is nil if there is no EtcdMember. A hold lasts until spec.action is
// removed from the EtcdMember that requested the hold. An action that replaces the hold runs on the stopped member. A recreated EtcdMember
// has requested nothing yet, and so does not release the hold.
func nextHold(now hold, object *v1alpha1.EtcdMember, mayBegin func(*v1alpha1.MemberAction) bool) hold {
	if object == nil {
		return now
	}
	uid := v1alpha1.UID(object.UID)
	action := object.Spec.Action
	switch {
	case action == nil && (now.object == "" || now.object == uid):
		return hold{}
	case action != nil && action.Type == v1alpha1.MemberActionHold && mayBegin(action):
		return hold{action.ID, uid}
	default:
		return now
	}
}
