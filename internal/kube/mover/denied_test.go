package mover

import (
	"fmt"
	"net/http"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func lastPassPod(t *testing.T, security corev1.PodSecurityContext, writableClaims bool) *corev1.Pod {
	t.Helper()
	w := workersOf(t, &corev1.PodSpec{SecurityContext: &security, Containers: []corev1.Container{{Name: "etcd"}}})
	sources := []*corev1.PersistentVolumeClaim{{Name: "data-main-0"}}
	return copierPod(w, "agent", &v1alpha1.EtcdMemberTask{}, "main-0", copyJob{sources: sources, token: "held", writableClaims: writableClaims})
}

// TestDeniedCopier checks that a copier is replaced only if writable PVCs can end the denial. Otherwise the member would be stopped in vain.
func TestDeniedCopier(t *testing.T) {
	group := new(int64(1000))
	for name, c := range map[string]struct {
		denied             model.DeniedRead
		security           corev1.PodSecurityContext
		writable, replaced bool
	}{
		"each pod has its own level":     {denied: model.DeniedUnderSELinux, replaced: true},
		"the files were relabelled":      {denied: model.DeniedUnderSELinux, writable: true},
		"the members name a level":       {denied: model.DeniedUnderSELinux, security: corev1.PodSecurityContext{SELinuxOptions: &corev1.SELinuxOptions{Level: "s0:c1,c2"}}},
		"a file of another user":         {denied: model.DeniedByFileMode},
		"the kubelet changes the group":  {denied: model.DeniedByFileMode, security: corev1.PodSecurityContext{FSGroup: group}, replaced: true},
		"the kubelet checks only a root": {denied: model.DeniedByFileMode, security: corev1.PodSecurityContext{FSGroup: group, FSGroupChangePolicy: new(corev1.FSGroupChangeOnRootMismatch)}},
		"another failure":                {security: corev1.PodSecurityContext{FSGroup: group}},
	} {
		pod := lastPassPod(t, c.security, c.writable)
		exit := &corev1.ContainerStateTerminated{ExitCode: 1, Message: fmt.Sprintf(`{"error":"denied","final":true,"deniedRead":%q}`, c.denied)}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: copyContainer, State: corev1.ContainerState{Terminated: exit}}}
		if got := copierState(pod, model.HeldPod{UID: "held"}); got.Stale != c.replaced || got.Final == c.replaced {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestOldVolumeStaysReadOnlyInContainer(t *testing.T) {
	for _, mount := range lastPassPod(t, corev1.PodSecurityContext{}, true).Spec.Containers[0].VolumeMounts {
		if mount.Name == oldVolumePrefix+"0" && mount.ReadOnly {
			return
		}
	}
	t.Error("the copier has no read-only mount of the old volume")
}

// TestStopRelabelling checks that a copier cannot relabel the files of a member that returns to its old volumes.
func TestStopRelabelling(t *testing.T) {
	for _, writable := range []bool{true, false} {
		deleted := false
		clients := kubetest.Answering(t, func(r *http.Request) any {
			deleted = deleted || r.Method == http.MethodDelete
			return *lastPassPod(t, corev1.PodSecurityContext{}, writable)
		})
		task := &v1alpha1.EtcdMemberTask{Namespace: "etcd", Name: "roll"}
		if err := New(clients, "agent").stopRelabelling(t.Context(), task, Move{Pod: "main-0"}); err != nil || deleted != writable {
			t.Errorf("with writable PVCs %t: deleted is %t, error %v", writable, deleted, err)
		}
	}
}
