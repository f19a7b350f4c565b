// Package view defines the facts on which a roll decides. A View contains the cluster as it was just observed, and what the task has recorded. Package
// builder fills a View.
//
// The types are public through aliases in pkg/roll, so do not add exported methods to them. Queries belong in the packages member and state.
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
	// MethodNote is the one of Notes that says how volumes are changed. Empty: there is none.
	MethodNote string
	// Task is what is requested, and what is done of it.
	Task Task
	// Wanted is the desired number of members. 0: unknown, or none.
	Wanted int
	// Hibernated: it is known to be 0. Hibernating: the Etcd requests 0, and Wanted is what its StatefulSet still has.
	Hibernated, Hibernating bool
	// Members are the desired ones and all others that are known, in natural order.
	Members []Member
	// Membership is etcd's member list, as its voters return it.
	Membership Membership
	// Revision is the highest revision that a voter has applied. 0: unknown.
	Revision int64
	// LargestDB is the size in bytes of the largest database, even if its member does not respond now. It is 0 if no size is known.
	LargestDB int64
	// Operation is a change of the cluster by another component that is going on now. Empty: none.
	Operation string
	// Scaling: etcd-druid is adding or removing members, so the desired number is not yet that of the cluster.
	Scaling bool
	// Workload is what runs the pods.
	Workload Workload
	// Storage is the requested state of the volumes. Only RollVolumes and Replace use it.
	Storage Storage
	// External says that others run the members, so that no task can change them. Empty: the workload runs them.
	External string
	// Unread says what the task needs and could not read. Empty: nothing.
	Unread string
	// Local: the plugin carries out the task, and creates no pods.
	Local bool
	// Tried is what the controller's dry runs of the task's steps have found, before the first one.
	Tried Obstacle
}

// Membership is etcd's member list, as its voters return it.
type Membership struct {
	// Known: at least one voter that answers linearizable reads returned it, and all such voters return the same.
	Known bool
	// Why says why it is unknown.
	Why string
	// Voters and Learners are their numbers. Voters that have never started are counted.
	Voters, Learners int
	// Strangers are the entries without a desired pod, by name or ID.
	Strangers []string
	// Split says which members belong to which cluster, if there is more than one.
	Split string
	// Alone is the only member that belongs to another cluster than the others, who serve. It is empty if there is no such member.
	Alone string
	// ClusterID is the ID of the cluster. It is empty if no member responds, or if the cluster is split.
	ClusterID string
	// Leader is the member that all voters that answer linearizable reads name as leader. Empty: unknown.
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
