package reading

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestWhichClusterGetsThePassword(t *testing.T) {
	c := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Members: []model.Member{{Name: "main-0"}}}
	for name, tc := range map[string]struct {
		o    Reader
		want bool
	}{
		"the cluster is named":     {Reader{InNamespace: "ns", Clusters: []sharedflags.ClusterArg{{Name: "main"}}}, true},
		"a member is named":        {Reader{InNamespace: "ns", Live: liveOptions{Members: []string{"main-0"}}}, true},
		"nothing is named":         {Reader{InNamespace: "ns"}, false},
		"another cluster is named": {Reader{InNamespace: "ns", Clusters: []sharedflags.ClusterArg{{Name: "events"}}}, false},
		"a name in all namespaces": {Reader{Clusters: []sharedflags.ClusterArg{{Name: "main"}}}, false},
	} {
		if got := tc.o.isNamedByUser(c); got != tc.want {
			t.Errorf("%s: the password is sent: %t, want %t", name, got, tc.want)
		}
	}
}
