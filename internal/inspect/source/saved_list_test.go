package source

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestIsListOf(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Namespace: "apps", Name: "e"}, Access: model.Access{Service: "peers"}}
	for _, name := range []string{"e-0", "e-1"} {
		ready := model.Known(model.Pod{Etcd: model.Container{Ready: true}}, model.SourcePod, time.Time{})
		c.Members = append(c.Members, model.Member{Name: name, Pod: name, PodState: ready})
	}
	for hosts, want := range map[string]bool{
		"e-0.peers.apps.svc e-1.peers.apps.svc e-2.peers.apps.svc": true,
		"e-0.peers e-1.peers":                           true,
		"e-0.peers.other.svc e-1.peers.other.svc":       false,
		"e-0.other e-1.other":                           false,
		"e-0.peers":                                     false,
		"e-0.peers.apps e-1.peers.apps e-0.peers.other": false,
		"10.0.0.1 10.0.0.2":                             false,
	} {
		var list []model.Listed
		for host := range strings.FieldsSeq(hosts) {
			name, _, _ := strings.Cut(host, ".")
			list = append(list, model.Listed{Name: name, PeerURLs: []string{"http://" + host + ":2380"}})
		}
		if got := isListOf(c, list); got != want {
			t.Errorf("%s: got %t, want %t", hosts, got, want)
		}
	}
}
