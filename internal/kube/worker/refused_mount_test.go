package worker

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

func TestIsMountRefused(t *testing.T) {
	const conflict = `MountVolume.SetUp failed for volume "pv-0" : rpc error: code = InvalidArgument desc = Access mode conflicts with existing mounts`
	for name, c := range map[string]struct {
		warning string
		lasts   time.Duration
		member  corev1.PodPhase
		want    bool
	}{
		"known words":             {`MountVolume.SetUp failed for volume "pv-0" : already mounted`, 0, corev1.PodRunning, true},
		"other words that last":   {conflict, 31 * time.Second, corev1.PodRunning, true},
		"other words for a while": {conflict, 15 * time.Second, corev1.PodRunning, false},
		"no member has mounted":   {conflict, time.Minute, corev1.PodPending, false},
		"another volume fails":    {`MountVolume.SetUp failed for volume "pv-new" : no space`, time.Minute, corev1.PodRunning, false},
		"a slow attachment":       {`AttachVolume.Attach failed for volume "pv-0" : timed out`, time.Minute, corev1.PodRunning, false},
	} {
		s := newStartingPod()
		s.pod.Spec.NodeName, s.pod.Spec.Containers, s.claim.Spec.VolumeName = "node", []corev1.Container{{Name: "helper"}}, "pv-0"
		member := &corev1.Pod{Name: "main-0", Namespace: "ns", Spec: s.pod.Spec, Status: corev1.PodStatus{Phase: c.member}}
		event := &corev1.Event{
			Name: "mount", Namespace: "ns", InvolvedObject: corev1.ObjectReference{UID: s.pod.UID}, Message: c.warning,
			FirstTimestamp: minute(0), LastTimestamp: metav1.NewTime(minute(0).Add(c.lasts)),
		}
		client := New(&kubeclient.Clients{Core: fake.NewClientset(&s.claim, member, event).CoreV1()})
		if got := client.ReadPending(t.Context(), &s.pod, map[types.UID]string{s.pod.UID: c.warning}); got.IsMountRefused != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
