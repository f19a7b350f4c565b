package safety

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestPredictPodReturn(t *testing.T) {
	own := model.Cluster{Unmanaged: model.OwnPods}
	official := model.Cluster{Unmanaged: model.OwnPods, Operator: model.Operator{OwnerKind: "EtcdMember.operator.etcd.io"}}
	ownedBy := func(kind model.OwnerKind) model.Pod { return model.Pod{OwnerKind: kind, OwnerUID: "u"} }
	for name, tc := range map[string]struct {
		cluster model.Cluster
		pod     model.Pod
		want    PodReturn
	}{
		"a StatefulSet":                  {model.Cluster{}, ownedBy("StatefulSet.apps"), PodReturns},
		"a deleted StatefulSet":          {model.Cluster{NoSet: true}, ownedBy("StatefulSet.apps"), PodStaysAway},
		"an orphan":                      {model.Cluster{NoSet: true}, model.Pod{}, PodStaysAway},
		"another project's StatefulSet":  {model.Cluster{NoSet: true}, ownedBy("StatefulSet.apps.kruise.io"), PodMayReturn},
		"a static pod":                   {model.Cluster{Unmanaged: model.StaticPods}, ownedBy("Node"), PodReturns},
		"a Deployment":                   {own, ownedBy("ReplicaSet.apps"), PodReturns},
		"no owner":                       {own, model.Pod{}, PodStaysAway},
		"etcd-operator":                  {official, ownedBy("EtcdMember.operator.etcd.io"), PodStaysAway},
		"etcd-operator, without a label": {own, ownedBy("EtcdMember.operator.etcd.io"), PodStaysAway},
		"cozystack":                      {own, ownedBy("EtcdMember.etcd-operator.cozystack.io"), PodReturns},
		"the same kind in another group": {own, ownedBy("EtcdMember.example.com"), PodMayReturn},
		"an earlier release's report":    {own, model.Pod{OwnerUID: "u"}, PodMayReturn},
		"a declaration":                  {own, model.Pod{OwnerKind: "Cluster.example.com", IsDeclaredToReturn: true}, PodReturns},
	} {
		if got := PredictPodReturn(&tc.cluster, tc.pod); got != tc.want {
			t.Errorf("%s: got %d, want %d", name, got, tc.want)
		}
	}
}
