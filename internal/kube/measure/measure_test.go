package measure

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestMeasuringPod: it runs on the member's node, and can change nothing on its volume.
func TestMeasuringPod(t *testing.T) {
	template := &kubetest.ParseSet(t, kubetest.EtcdSet).Spec.Template
	template.Spec.SecurityContext = &corev1.PodSecurityContext{FSGroup: new(int64(1001))}
	w, err := worker.NewBuilder(template)
	if err != nil {
		t.Fatal(err)
	}
	m := &model.Member{Pod: "main-1"}
	m.PodState.Value.Node, m.Claim.Value.Name = "node-b", "data-main-1"
	if _, err := newVolumePod(w, "", &v1alpha1.EtcdMemberTask{}, m, "measure", "free-space"); err == nil {
		t.Error("it needs no image")
	}
	pod, err := newVolumePod(w, "agent", &v1alpha1.EtcdMemberTask{}, m, "measure", "free-space")
	if err != nil {
		t.Fatal(err)
	}
	if groups := pod.Spec.SecurityContext.SupplementalGroups; len(groups) != 1 || groups[0] != 1001 {
		t.Errorf("it reads etcd's files with the groups %v", groups)
	}
	claim := pod.Spec.Volumes[len(pod.Spec.Volumes)-1].PersistentVolumeClaim
	if pod.Spec.NodeName != "node-b" || claim.ClaimName != "data-main-1" || !claim.ReadOnly || pod.Spec.SecurityContext.FSGroup != nil {
		t.Errorf("the pod is %+v", pod.Spec)
	}
}

func TestMeasurementOf(t *testing.T) {
	for ended, want := range map[*corev1.ContainerStateTerminated]model.Measurement{
		nil: {State: model.MeasurementRunning},
		{Message: `{"free":1,"database":"unused","filesMissing":true}`}: {State: model.MeasurementDone, Free: 1, FilesMissing: true},
		{Message: `{"free":1,"database":"in-use"}`}:                     {State: model.MeasurementDone, Free: 1, DatabaseInUse: true},
		{Message: `{"free":1,"database":"no access"}`}:                  {State: model.MeasurementDone, Free: 1, Message: "no access"},
		{Message: `{"free":0,"database":"unused"}`}:                     {State: model.MeasurementDone},
		{Message: "-1"}:                      {State: model.MeasurementFailed, Message: "-1"},
		{Reason: "Completed"}:                {State: model.MeasurementFailed, Message: "Completed"},
		{ExitCode: 1, Message: `{"free":1}`}: {State: model.MeasurementFailed, Message: `{"free":1}`},
	} {
		pod := &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{State: corev1.ContainerState{Terminated: ended}}}}}
		if got := measurementOf(pod); got != want {
			t.Errorf("%+v: got %+v, want %+v", ended, got, want)
		}
	}
}

func TestMeasurementThatCannotStartHasFailed(t *testing.T) {
	pod := kubetest.WaitingFor("ImagePullBackOff", time.Minute)
	if m := measurementOf(pod); m.State != model.MeasurementFailed {
		t.Errorf("%+v", m)
	}
}
