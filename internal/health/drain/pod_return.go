package drain

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// checkPodReturn permits the drain only if the evicted pod is known to be recreated.
func (c *clusterDrain) checkPodReturn(m *tally.Member) *Reason {
	const staysDown = ", so the member would stay down after the drain"
	pod := m.PodState.Value
	switch outcome := safety.PredictPodReturn(c.Cluster.Cluster, pod); {
	case outcome == safety.PodReturns:
		return nil
	case outcome == safety.PodMayReturn:
		declare := advice.Kubectl("annotate pod", m.Pod, v1alpha1.AnnotationPodReturns+"=true").In(c.Key.Namespace)
		owner := cmp.Or(string(pod.OwnerKind), "of an unknown kind")
		return &Reason{CodePodReturn, Unknown, "it is unknown whether the pod's owner (" + owner + ") recreates an evicted pod",
			c.renderAdvice("only if you know that the pod is recreated on its data, declare that", declare)}
	case c.HasEtcdOperator():
		return &Reason{CodePodReturn, No, "etcd-operator does not recreate an evicted pod" + staysDown,
			c.renderAdvice("drain the node only with the steps that bring the pod back", advice.ExplainOperator())}
	}
	return &Reason{CodePodReturn, No, "the pod has no owner that recreates it" + staysDown,
		"first restore the pod's owner, or be ready to create the pod again yourself"}
}
