package source

import (
	"encoding/json"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
)

func TestBootstraps(t *testing.T) {
	for text, want := range map[string]bool{
		`{"command":["etcd","--initial-cluster=a=u","--initial-cluster-state=new"]}`:                                 true,
		`{"command":["/bin/etcd"],"args":["--initial-cluster=a=u"]}`:                                                 true,
		`{"env":[{"name":"ETCD_INITIAL_CLUSTER_STATE","value":"new"}]}`:                                              true,
		`{"command":["sh","-c","exec etcd --initial-cluster-state new"]}`:                                            true,
		`{"command":["etcd","--initial-cluster=a=u","--initial-cluster-state","existing"]}`:                          false,
		`{"command":["etcd","--initial-cluster=a=u","--initial-cluster-state=$(STATE)"]}`:                            false,
		`{"command":["sh","-c","joins && etcd --initial-cluster-state existing; etcd --initial-cluster-state new"]}`: false,
		`{"command":["/agent/etcdmember-agent","run","--","etcd","--initial-cluster=a=u"]}`:                          false,
	} {
		var c corev1.Container
		if err := json.Unmarshal([]byte(text), &c); err != nil || isInitialStateNew(&c, access.Settings(nil, &c).Flags) != want {
			t.Errorf("%s: want %t; %v", text, want, err)
		}
	}
}
