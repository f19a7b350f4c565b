package rebuild

import (
	"encoding/json"
	"fmt"

	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// addURLs sets the peer URLs of the job's members. The URLs come from the members' settings, or else are derived from the membership in a
// snapshot. addURLs fails if the snapshot belongs to another cluster.
func (p *Pod) addURLs(file string) error {
	voters, err := membersOf(file)
	if err != nil {
		return fmt.Errorf("%w: reading the membership in the snapshot: %w", ErrFinal, err)
	}
	urls := func(m *restore.Peer) error {
		if m.PeerURLs = restore.URLsOf(m.Name, p.Job.Members, voters); len(m.PeerURLs) == 0 {
			return fmt.Errorf("%w: the peer URLs of %s cannot be derived from the members in the snapshot: %v", ErrFinal, m.Name, voters)
		}
		for _, u := range m.PeerURLs {
			if restore.Foreign(u, m.Name, p.Job.Namespace, p.Job.Service) {
				return fmt.Errorf("%w: the snapshot belongs to another cluster, with members %v", ErrFinal, voters)
			}
		}
		if len(m.Advertised) > 0 {
			m.PeerURLs = m.Advertised
		}
		return nil
	}
	for i := range p.Job.Members {
		if err := urls(&p.Job.Members[i]); err != nil {
			return err
		}
	}
	return urls(&p.Job.Member)
}

// membersOf reads the membership of a database.
func membersOf(file string) (all []restore.Peer, err error) {
	err = backend.View(file, func(tx *bbolt.Tx) error {
		bucket := tx.Bucket([]byte("members"))
		if bucket == nil {
			return nil
		}
		return bucket.ForEach(func(_, value []byte) error {
			var m restore.Peer
			if err := json.Unmarshal(value, &m); err != nil {
				return err
			}
			all = append(all, m)
			return nil
		})
	})
	return all, err
}
