package agent

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/datadir"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// verb is what a step does.
type verb int

const (
	// doWait: nothing can be done until something changes.
	doWait verb = iota
	// doInspect: find out what is in the data directory.
	doInspect
	// doValidate: check the data, in full if the step says so.
	doValidate
	// doFindCluster: ask the other members.
	doFindCluster
	// doCompare: compare the keys with the other members'.
	doCompare
	// doSetAside: keep the data aside on the same volume.
	doSetAside
	// doUsePermit: record that the permit is used, and read that back.
	doUsePermit
	// doBootstrap: start as one of the initial members of a new cluster.
	doBootstrap
	// doRemove: remove the member with the ID from the membership.
	doRemove
	// doAdd: add this member as a learner.
	doAdd
	// doForgetJoining: forget the ID that it was added with, which can't be used any more.
	doForgetJoining
	// doUpdate: update the member's peer URLs in the membership.
	doUpdate
	// doStart: start with the data that is there, or, after doAdd, with none.
	doStart
)

// step is what to do next, and the stage that the member is in meanwhile.
type step struct {
	do verb
	// at is the stage that the member is in; unknown: it stays in its stage.
	at      stage
	reason  string
	message string
	// corrupt is what is wrong with the data, for condition DataCorrupt. Empty: the condition stays.
	corrupt string
	// full says that doValidate reads everything.
	full bool
	// id is the member to remove or to update.
	id etcd.ID
	// members are the initial ones, for doUsePermit and doBootstrap, and permit is theirs.
	members []string
	permit  v1alpha1.UID
	// kept is why the data is set aside, as a part of the copy's name.
	kept string
}

// nextStep decides the next step. A member never starts empty without a permit. With unusable data it joins its cluster again as a
// learner if that has a leader, and else waits.
func nextStep(s *startupState) step {
	switch {
	case s.heldBy != "":
		message := "held by action " + s.heldBy + " until spec.action is removed"
		if s.api == apiNone {
			message += ", but this pod has no EtcdMember: create it with: " + adoptCommand(s.namespace).String()
		}
		if s.heldForAnother {
			message = "held by action " + s.heldBy + " of a deleted EtcdMember: to release the member, set a Hold in spec.action of the new one, and remove it"
		}
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonHeld, message: message}
	case s.mismatch != "":
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch, message: s.mismatch}
	case s.contents == nil:
		return step{do: doInspect}
	case *s.contents == datadir.Present:
		todo := withData(s)
		if starts := todo.do == doStart || todo.do == doUpdate || todo.do == doCompare; starts && s.panics() != "" {
			return step{do: doWait, message: s.panics()}
		}
		return todo
	case s.readOnly:
		return step{do: doWait, message: readOnlyMessage}
	}
	todo := empty(s)
	if *s.contents == datadir.Fresh && (todo.do == doBootstrap || todo.do == doStart) {
		// etcd may fail with half a database. There is no data in it.
		return step{do: doSetAside, kept: "Unstarted", message: "the first start was interrupted before etcd wrote its WAL"}
	}
	return todo
}
