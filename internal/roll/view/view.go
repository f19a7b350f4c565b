// Package view defines the facts on which a roll decides. A View contains the cluster as it was just observed, and what the task has recorded. Package
// builder fills a View.
//
// Queries belong in the packages member and state.
package view

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// View is everything that a decision depends on: the cluster as it was just observed, and what the task has recorded so far.
type View struct {
	// Now is when the cluster was observed.
	Now time.Time
	// Key names the cluster.
	Key model.Key
	// MethodNote is the note of a plan that says how volumes are changed. It may be empty.
	MethodNote string
	// Task has the request and the progress of the task.
	Task Task
	// Wanted is the desired number of members. It is also 0 if the number is unknown.
	Wanted int
	// Hibernated is true if Wanted is known to be 0. Hibernating is true if the Etcd requests 0 members while the StatefulSet still has Wanted
	// replicas.
	Hibernated, Hibernating bool
	// Members lists the desired members and all other known members, in natural order.
	Members []Member
	// Membership is etcd's member list, as its voters return it.
	Membership Membership
	// Revision is the highest revision that a voter has applied, or 0 if unknown.
	Revision int64
	// LargestDB is the size in bytes of the largest database, even if its member does not respond now. It is 0 if no size is known.
	LargestDB int64
	// SignOfDifference says why the members may have different data. It is empty if there is no such sign.
	SignOfDifference string
	// FailedBefore names the last task of the same type, if that task has ended without verifying its changes. Otherwise it is empty.
	FailedBefore string
	// Alarm is any alarm that a member reports, even for a removed member. It is empty if there is none.
	Alarm string
	// Operation describes a change that another component is making to the cluster. It is empty if there is none.
	Operation string
	// Scaling is true while etcd-druid adds or removes members, so that the cluster does not have the desired size yet.
	Scaling bool
	// Workload is what runs the pods.
	Workload Workload
	// Storage is the requested state of the volumes. Only RollVolumes and Replace use it.
	Storage Storage
	// External says that the members are managed elsewhere, so that no task can change them. It is empty if the workload runs the members.
	External string
	// Unread says what the task needs and could not read. It is empty if everything was read.
	Unread string
	// Local is true if the plugin carries out the task. The plugin does not create pods.
	Local bool
	// Tried is the problem that the controller's dry runs have found before the first step, if any.
	Tried Obstacle
}

// Membership is etcd's member list, as its voters return it.
type Membership struct {
	// Known is true if at least one voter that serves linearizable reads has returned the list, and all such voters agree.
	Known bool
	// Why says why the list is unknown.
	Why string
	// Voters and Learners count the entries, including members that have never started.
	Voters, Learners int
	// Strangers are the entries without a desired pod, by name or ID.
	Strangers []string
	// Split says which members belong to which cluster, if there is more than one.
	Split string
	// Alone is the only member that belongs to another cluster than the others, who serve. It is empty if there is no such member.
	Alone string
	// ClusterID is the ID of the cluster. It is empty if no member responds, or if the cluster is split.
	ClusterID string
	// Leader is the leader on which all voters that serve linearizable reads agree, or empty if unknown.
	Leader string
}

// Quorum is how many voters must agree.
func (m Membership) Quorum() int { return model.Quorum(m.Voters) }

// Layout returns where a member has its files, according to the settings of the pods and the results of their locator pods. The owner of the files is
// taken from the member named by from.
func (v *View) Layout(member, from string) (model.DataLayout, error) {
	var all []safety.MemberLayout
	for i := range v.Members {
		m := &v.Members[i]
		all = append(all, safety.MemberLayout{Pod: m.Name, Declared: m.Locator.Declared, Found: m.Locator.Layout})
	}
	l, err := safety.LayoutOf(member, all)
	owner := FindFirst(v.Members, func(m *Member) bool { return m.Name == from }).Locator.Layout
	l.UID, l.GID = owner.UID, owner.GID
	return l, err
}

// FindFirst returns a pointer to the first item that matches. It returns nil if no item matches.
func FindFirst[T any](items []T, matches func(*T) bool) *T {
	for i := range items {
		if matches(&items[i]) {
			return &items[i]
		}
	}
	return nil
}

// NewUID stands for the UID of an object that a step of a plan would create.
const NewUID = "new"
