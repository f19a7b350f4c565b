package worker

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
)

// startingPod is a pod that was created at minute 0, and the objects that decide about its start.
type startingPod struct {
	pod      corev1.Pod
	claim    corev1.PersistentVolumeClaim
	others   []runtime.Object
	warnings map[types.UID]string
}

func minute(n int) metav1.Time {
	return metav1.NewTime(time.Unix(1e9, 0).Add(time.Duration(n) * time.Minute))
}

func newStartingPod() *startingPod {
	s := &startingPod{warnings: map[types.UID]string{}}
	s.pod.ObjectMeta = metav1.ObjectMeta{Name: "helper", Namespace: "ns", UID: "pod", CreationTimestamp: minute(0)}
	s.claim.ObjectMeta = metav1.ObjectMeta{Name: "data", Namespace: "ns", UID: "claim"}
	s.pod.Spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: ClaimSource("data")}}
	s.pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: "0/3 nodes"}}
	return s
}

type startChange func(*startingPod)

func onCloud(s *startingPod) {
	s.others = append(s.others, &corev1.Node{Name: "old", Spec: corev1.NodeSpec{ProviderID: "aws:///i-1"}})
}

func withEvent(reason string, at int) startChange {
	return func(s *startingPod) {
		s.others = append(s.others, &corev1.Event{Name: reason, Namespace: "ns", Reason: reason, LastTimestamp: minute(at)})
	}
}

func failedScheduling(component, message string, at int) startChange {
	return func(s *startingPod) {
		s.others = append(s.others, &corev1.Event{
			Name: component, Namespace: "ns", Source: corev1.EventSource{Component: component},
			Reason: "FailedScheduling", Message: message, LastTimestamp: minute(at),
		})
	}
}

func withWarning(object types.UID, text string) startChange {
	return func(s *startingPod) { s.warnings[object] = text }
}

func withVolume(key string, created int) startChange {
	return func(s *startingPod) {
		s.claim.Spec.VolumeName, s.claim.Status.Phase = "pv", corev1.ClaimBound
		term := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: key, Operator: corev1.NodeSelectorOpIn, Values: []string{"a"}}}}
		s.others = append(s.others, &corev1.PersistentVolume{
			Name: "pv", CreationTimestamp: minute(created),
			Spec: corev1.PersistentVolumeSpec{NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}}}},
		})
	}
}

func nodeSelectedAt4(s *startingPod) {
	s.claim.Annotations = map[string]string{volumes.AnnotationSelectedNode: "new"}
	s.others = append(s.others, &corev1.Node{Name: "new", CreationTimestamp: minute(4)})
}

func scheduledAt5(s *startingPod) {
	s.pod.Spec.NodeName = "new"
	s.pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionTrue, LastTransitionTime: minute(5)}}
}

func sandboxAt12(s *startingPod) {
	s.pod.Status.Conditions = append(s.pod.Status.Conditions,
		corev1.PodCondition{Type: corev1.PodReadyToStartContainers, Status: corev1.ConditionTrue, LastTransitionTime: minute(12)})
}

func initContainerAt12(s *startingPod) {
	s.pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: minute(12)}}}}
}

// TestReadPending checks until which minute a task waits for a pod, and what the task reports.
func TestReadPending(t *testing.T) {
	pinned := func(s *startingPod) { RunOn(&s.pod, "old") }
	immediate := func(s *startingPod) {
		s.pod.Status.Conditions[0].Message = "pod has unbound immediate PersistentVolumeClaims"
	}
	nominated, atLimit := withEvent("Nominated", 1), failedScheduling("karpenter", "limits exceeded", 2)
	for name, c := range map[string]struct {
		changes []startChange
		until   int
		message string
	}{
		"no autoscaler":               {nil, 3, "can't be scheduled: 0/3 nodes"},
		"a cloud's nodes":             {[]startChange{onCloud}, 10, "waits for an autoscaler"},
		"an autoscaler's Event":       {[]startChange{withEvent("NotTriggerScaleUp", 1), withEvent("TriggeredScaleUp", 2)}, 10, "waits for an autoscaler"},
		"the autoscaler has declined": {[]startChange{onCloud, withEvent("TriggeredScaleUp", 1), withEvent("NotTriggerScaleUp", 2)}, 3, "can't be scheduled"},
		"Karpenter has declined":      {[]startChange{onCloud, nominated, atLimit}, 3, "0/3 nodes. Karpenter adds no node: limits exceeded"},
		"the scheduler has failed":    {[]startChange{nominated, failedScheduling("default-scheduler", "0/3", 2)}, 10, "waits for an autoscaler"},
		"only Karpenter promises":     {[]startChange{nominated, withEvent("NotTriggerScaleUp", 2)}, 10, "waits for an autoscaler"},
		"only Karpenter declines":     {[]startChange{withEvent("TriggeredScaleUp", 1), atLimit}, 10, "waits for an autoscaler"},
		"a pinned pod":                {[]startChange{onCloud, pinned}, 3, "can't be scheduled"},
		"a local volume":              {[]startChange{onCloud, withVolume("topology.topolvm.io/node", -9)}, 3, "can't be scheduled"},
		"a zonal volume":              {[]startChange{onCloud, withVolume(corev1.LabelTopologyZone, -9)}, 10, "waits for an autoscaler"},
		"a volume that is just bound": {[]startChange{nodeSelectedAt4, withVolume(corev1.LabelHostname, 5)}, 8, "can't be scheduled"},
		"immediate binding":           {[]startChange{immediate}, 10, "PVC data has no volume yet"},
		"a volume after a late node":  {[]startChange{nodeSelectedAt4}, 14, "PVC data has no volume yet"},
		"a slow provisioner":          {[]startChange{nodeSelectedAt4, withWarning("claim", "code = DeadlineExceeded")}, 14, "DeadlineExceeded"},
		"a failing provisioner":       {[]startChange{nodeSelectedAt4, withWarning("claim", "quota exceeded")}, 7, "no volume yet: quota exceeded"},
		"an attachment":               {[]startChange{scheduledAt5, withWarning("pod", "Multi-Attach error")}, 15, "has not mounted its volume yet: Multi-Attach error"},
		"an outdated warning":         {[]startChange{scheduledAt5, withWarning("pod", "0/3 nodes are available")}, 15, "has not mounted its volume yet."},
		"an image after a late mount": {[]startChange{scheduledAt5, sandboxAt12}, 15, "waits for its image"},
		"no sandbox condition":        {[]startChange{scheduledAt5, initContainerAt12}, 15, "waits for its image"},
		"an idle pod has run":         {[]startChange{scheduledAt5, withWarning("pod", "stat "+IdleCommand+": no such file")}, 15, "about to report that its volume is mounted"},
	} {
		s := newStartingPod()
		for _, change := range c.changes {
			change(s)
		}
		client := New(&kubeclient.Clients{Core: fake.NewClientset(append(s.others, &s.claim)...).CoreV1()})
		got := client.ReadPending(t.Context(), &s.pod, s.warnings)
		if last := minute(c.until).Time; got.IsOverdue(last) || !got.IsOverdue(last.Add(time.Second)) || !strings.Contains(got.Message+".", c.message) {
			t.Errorf("%s: got %+v, want a wait until minute %d and %q", name, got, c.until, c.message)
		}
	}
}
