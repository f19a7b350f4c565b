package builder

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

func TestPeerURLsByOthers(t *testing.T) {
	for _, c := range []struct{ first, second, want string }{
		{"http://main-0.main:2380", "http://main-1.main:2380", "http://main-2.main:2380"},
		{"http://peer-main-0:2380", "http://peer-main-1:2380", "http://peer-main-2:2380"},
		{"http://main-0.main:2380", "http://main-1.main:2381", ""},
		{"http://main-0.main:2380", "", "http://main-2.main:2380"},
		{"http://peer-main-0:2380", "", ""},
		{"http://localhost:2380", "", ""},
		{"", "", ""},
	} {
		l := &viewBuilder{State: &state.State{View: &view.View{}}}
		for name, url := range map[string]string{"main-0": c.first, "main-1": c.second} {
			if url != "" {
				l.Members = append(l.Members, view.Member{Name: name, Listed: view.Voter, Join: view.Join{PeerURLs: view.URLs{url}}})
			}
		}
		if got := l.derivePeerURLs(&view.Member{Name: "main-2"}).String(); got != c.want {
			t.Errorf("beside %q and %q: got %q, want %q", c.first, c.second, got, c.want)
		}
	}
}
