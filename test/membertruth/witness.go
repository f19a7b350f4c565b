// Package membertruth compares the EtcdMembers of a cluster with what has really happened. It shares no logic with the controller or the agent.
// A Witness queries the members for as long as a test runs, and concludes from their IDs and revisions when their data was replaced.
package membertruth

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
)

// Member is a member of the cluster.
type Member struct {
	// Name is the name of the EtcdMember, and Claim is the name of the data PVC.
	Name, Claim string
	// Client has only this member's endpoint.
	Client *clientv3.Client
}

// Witness records what happens to the members of one cluster.
type Witness struct {
	client    kubernetes.Interface
	namespace string
	members   []*member
	began     time.Time
}

// member is what the witness has seen of one member.
type member struct {
	Member

	mu      sync.Mutex
	last    identity
	changes []change
}

// identity is what a member says of itself. The zero value means that the member has never responded.
type identity struct {
	id, cluster string
	revision    int64
	isLeader    bool
}

// change is a replacement of a member's data.
type change struct {
	kind changeKind
	// at is when the member first responded with the new data.
	at time.Time
}

type changeKind int

const (
	// rejoined means that the member has a new ID in the same cluster.
	rejoined changeKind = iota
	// restored means that the member is in a new cluster, with the revision bump that only a restore task applies.
	restored
	// unexplained is any other change, such as a start on an empty volume.
	unexplained
)

// restoreBump is less than what a restore adds to the revision, and more than a test writes.
const restoreBump = 1_000_000

// Watch starts a witness, which queries each member twice a second until the context ends. The members must serve.
func Watch(ctx context.Context, client kubernetes.Interface, namespace string, members []Member) *Witness {
	w := &Witness{client: client, namespace: namespace, began: time.Now()}
	for _, m := range members {
		seen := &member{Member: m}
		w.members = append(w.members, seen)
		_, _, _ = seen.query(ctx) // A member that does not respond now is queried again soon.
		go wait.UntilWithContext(ctx, func(ctx context.Context) { _, _, _ = seen.query(ctx) }, 500*time.Millisecond)
	}
	return w
}

// query records and returns the member's present identity, and returns all changes of its data so far.
func (m *member) query(ctx context.Context) (identity, []change, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	status, err := m.Client.Status(ctx, m.Client.Endpoints()[0])
	if err != nil {
		return identity{}, nil, fmt.Errorf("querying %s: %w", m.Name, err)
	}
	h := status.Header
	m.record(identity{fmt.Sprintf("%x", h.MemberId), fmt.Sprintf("%x", h.ClusterId), h.Revision, status.Leader == h.MemberId}, time.Now())
	return m.last, slices.Clone(m.changes), nil
}

func (m *member) record(now identity, at time.Time) {
	was := m.last
	m.last = now
	switch {
	case was.id == "":
	case now.cluster != was.cluster && now.revision > was.revision+restoreBump:
		m.changes = append(m.changes, change{restored, at})
	case now.cluster == was.cluster && now.id != was.id:
		m.changes = append(m.changes, change{rejoined, at})
	case now.cluster != was.cluster, now.revision < was.revision:
		m.changes = append(m.changes, change{unexplained, at})
	}
}
