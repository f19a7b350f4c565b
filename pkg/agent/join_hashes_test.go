package agent

import (
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

func TestDispute(t *testing.T) {
	for name, c := range map[string]struct {
		hashes []uint32 // the last is the leader's; 0: the member gives none
		joins  bool
	}{
		"all agree":              {[]uint32{1, 1}, true},
		"one gives no hash":      {[]uint32{0, 1}, true},
		"one against one":        {[]uint32{1, 2}, false},
		"a follower is outvoted": {[]uint32{2, 1, 1, 1}, true},
		"the leader is outvoted": {[]uint32{1, 1, 1, 2}, false},
	} {
		var voters []etcd.Member
		for _, hash := range c.hashes {
			member := &leader{}
			if hash != 0 {
				member.hash = &pb.HashKVResponse{Header: &pb.ResponseHeader{Revision: 42}, Hash: hash}
			}
			voters = append(voters, etcd.Member{ClientURLs: []string{member.serve(t)}})
		}
		if err := (&finder{log: testLog(t)}).dispute(t.Context(), voters); (err == nil) != c.joins {
			t.Errorf("%s: %v", name, err)
		}
	}
}
