package cli

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestWhichClusterGetsThePassword(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Members: []model.Member{{Name: "main-0"}}}
	for name, tc := range map[string]struct {
		o    readOptions
		want bool
	}{
		"the cluster is named":     {readOptions{namespace: "ns", clusters: []clusterArg{{name: "main"}}}, true},
		"a member is named":        {readOptions{namespace: "ns", live: liveOptions{members: []string{"main-0"}}}, true},
		"nothing is named":         {readOptions{namespace: "ns"}, false},
		"another cluster is named": {readOptions{namespace: "ns", clusters: []clusterArg{{name: "events"}}}, false},
		"a name in all namespaces": {readOptions{clusters: []clusterArg{{name: "main"}}}, false},
	} {
		if got := tc.o.isNamedByUser(c); got != tc.want {
			t.Errorf("%s: the password is sent: %t, want %t", name, got, tc.want)
		}
	}
}
