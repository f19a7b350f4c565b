package local

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestSilentAsPeer(t *testing.T) {
	runs, frozen, dead := httptest.NewServer(http.NotFoundHandler()), httptest.NewUnstartedServer(nil), httptest.NewServer(nil)
	defer runs.Close()
	defer frozen.Close()
	dead.Close()
	c := &model.Cluster{Members: make([]model.Member, 1)}
	c.Members[0].ID.Value, c.Members[0].Live.Value.Serves = "a1", true
	for name, tc := range map[string]struct {
		member, leader  string
		silent, unknown bool
	}{
		"it runs":              {runs.URL, runs.URL, false, false},
		"it is dead":           {dead.URL, runs.URL, true, false},
		"it is frozen":         {"http://" + frozen.Listener.Addr().String(), runs.URL, true, false},
		"no peer is reachable": {dead.URL, dead.URL, false, true},
	} {
		list := []model.Listed{{ID: "a0", PeerURLs: []string{tc.member}}, {ID: "a1", PeerURLs: []string{tc.leader}}}
		if silent, err := isSilentAsPeer(t.Context(), c, list, "a0"); silent != tc.silent || (err != nil) != tc.unknown {
			t.Errorf("%s: got silent %t and error %v, want silent %t and an error: %t", name, silent, err, tc.silent, tc.unknown)
		}
	}
}
