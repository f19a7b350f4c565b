package agent

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// verb is what a step does.
type verb int

const (
	// doWait waits until something changes.
	doWait verb = iota
	// doInspect inspects the contents of the data directory.
	doInspect
	// doValidate validates the data, in full if the step says so.
	doValidate
	// doFindCluster queries the other members.
	doFindCluster
	// doCompare compares this member's keys with the other members' keys.
	doCompare
	// doSetAside moves the data aside on the same volume.
	doSetAside
	// doUsePermit records the use of the permit, and reads that record back.
	doUsePermit
	// doBootstrap starts etcd as an initial member of a new cluster.
	doBootstrap
	// doRemove removes the member with the step's ID from the member list.
	doRemove
	// doAdd adds this member as a learner.
	doAdd
	// doForgetJoining forgets the ID that this member was added with, because that ID is no longer usable.
	doForgetJoining
	// doUpdate updates the member's peer URLs in the member list.
	doUpdate
	// doStart starts etcd with the existing data, or without data after doAdd.
	doStart
)

// step is what to do next, and the stage that the member is in meanwhile.
type step struct {
	do verb
	// at is the member's stage during the step. If it is unknown, the stage does not change.
	at      stage
	reason  string
	message string
	// corrupt describes the damage for the DataCorrupt condition. If it is empty, the condition does not change.
	corrupt string
	// full says that doValidate reads everything.
	full bool
	// id is the member to remove or to update.
	id etcd.ID
	// members and permit are the initial members and their permit, for doUsePermit and doBootstrap.
	members []string
	permit  v1alpha1.UID
	// kept is why the data is set aside, as a part of the copy's name.
	kept string
}

// nextStep decides the next step. A member never starts empty without a permit. A member with unusable data rejoins as a learner if the
// cluster has a leader, and waits otherwise.
func nextStep(s *startupState) step {
	switch {
	case s.heldBy != "":
		message := "held by action " + s.heldBy + " until spec.action is removed"
		if s.api == apiNone {
			message += ", but this pod has no EtcdMember. Create one with: " + adoptCommand(s.namespace).String()
		}
		if s.heldForAnother {
			message = "held by action " + s.heldBy + " of a deleted EtcdMember. To release the member, set a Hold in spec.action of the new EtcdMember, and " +
				"then remove spec.action"
		}
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonHeld, message: message}
	case s.mismatch != "":
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch, message: s.mismatch}
	case s.contents == nil:
		return step{do: doInspect}
	case *s.contents == datadir.Present:
		todo := withData(s)
		if starts := todo.do == doStart || todo.do == doUpdate || todo.do == doCompare; starts && s.whyEtcdWouldPanic() != "" {
			return step{do: doWait, message: s.whyEtcdWouldPanic()}
		}
		return todo
	case s.readOnly:
		return step{do: doWait, message: readOnlyMessage}
	}
	todo := empty(s)
	if *s.contents == datadir.Fresh && (todo.do == doBootstrap || todo.do == doStart) {
		// etcd may fail on a partly created database, which contains no data.
		return step{do: doSetAside, kept: "Unstarted", message: "the first start was interrupted before etcd wrote its WAL"}
	}
	return todo
}
