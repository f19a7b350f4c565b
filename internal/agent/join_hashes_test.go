package agent

import (
	"fmt"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/test/fakedb"
)

func TestDispute(t *testing.T) {
	const damaged = 9
	for name, c := range map[string]struct {
		hashes []uint32 // the last is the leader's; 0: the member gives none
		joins  bool
	}{
		"all agree":              {[]uint32{1, 1}, true},
		"one gives no hash":      {[]uint32{0, 1}, true},
		"the leader is damaged":  {[]uint32{1, damaged}, false},
		"a follower is damaged":  {[]uint32{damaged, 1}, true},
		"one against one":        {[]uint32{1, 2}, false},
		"a follower is outvoted": {[]uint32{2, 1, 1, 1}, true},
		"the leader is outvoted": {[]uint32{1, 1, 1, 2}, false},
	} {
		var voters []etcd.Member
		for i, hash := range c.hashes {
			member := &leader{follows: i < len(c.hashes)-1}
			if hash != 0 {
				member.db = &fakedb.Database{Revision: 42, Value: fmt.Sprint(hash), Damaged: hash == damaged}
			}
			voters = append(voters, etcd.Member{ClientURLs: []string{member.serve(t)}})
		}
		if err := (&finder{log: testLog(t)}).dispute(t.Context(), voters); (err == nil) != c.joins {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestLargeDatabaseIsLeftToTask(t *testing.T) {
	var voters []etcd.Member
	for _, value := range []string{"a", "b"} {
		member := &leader{follows: value == "a", db: &fakedb.Database{Revision: 42, Value: value}}
		voters = append(voters, etcd.Member{ClientURLs: []string{member.serve(t)}})
	}
	for _, size := range []int64{safety.LargeDatabase, safety.LargeDatabase + 1} {
		for _, hasTask := range []bool{false, true} {
			j := &joiner{localMember: &localMember{finder: &finder{log: testLog(t)}}}
			err := j.checkSource(t.Context(), &startupState{hasTask: hasTask, cluster: &cluster{members: voters, dbSize: size}})
			if skips := hasTask && size > safety.LargeDatabase; (err == nil) != skips {
				t.Errorf("size %d, task %t: got %v, want the comparison to be omitted: %t", size, hasTask, err, skips)
			}
		}
	}
}
