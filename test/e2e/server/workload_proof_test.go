package server

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func testProofObjects(t *testing.T, w *workloads) {
	ctx := t.Context()
	w.createFullSet(t)
	for name, zone := range map[string]string{"n1": "a", "n2": "b", "n3": "a", "n4": ""} {
		labels := map[string]string{}
		if zone != "" {
			labels[corev1.LabelTopologyZone] = zone
		}
		_, err := w.client.CoreV1().Nodes().Create(ctx, &corev1.Node{Name: name, Labels: labels}, metav1.CreateOptions{})
		e2e.NoError(t, err)
	}
	on := func(nodes ...string) {
		w.cluster.Members = nil
		for _, n := range nodes {
			w.cluster.Members = append(w.cluster.Members, model.Member{PodState: model.Known(model.Pod{Node: n}, model.SourcePod, metav1.Now().Time)})
		}
	}
	proof := func() model.Proof {
		t.Helper()
		return e2e.MustGet[*model.Workload](t)(w.clients.Facts.Read(ctx, w.cluster, w.task)).Proof
	}
	list := func() []corev1.Pod {
		t.Helper()
		return e2e.MustGet[*corev1.PodList](t)(w.client.CoreV1().Pods(w.namespace).List(ctx, metav1.ListOptions{})).Items
	}
	status := func(pod corev1.Pod, s corev1.PodStatus) {
		t.Helper()
		pod.Status = s
		_, err := w.client.CoreV1().Pods(w.namespace).UpdateStatus(ctx, &pod, metav1.UpdateOptions{})
		e2e.NoError(t, err)
	}
	waiting := corev1.PodStatus{Phase: "Pending", ContainerStatuses: []corev1.ContainerStatus{{Name: "etcd", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}}}}}
	started := corev1.PodStatus{Phase: "Failed", ContainerStatuses: []corev1.ContainerStatus{{Name: "etcd", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "StartError", ExitCode: 128}}}}}

	if p := proof(); p != (model.Proof{}) {
		t.Fatalf("there is a proof already: %+v", p)
	}
	on("n1", "n2", "n3", "n4", "gone", "")
	for range 2 {
		e2e.NoError(t, w.clients.Canary.ProveStorage(ctx, w.cluster, w.task))
	}
	pods := list()
	var places []string
	for _, p := range pods {
		places = append(places, p.Annotations[v1alpha1.AnnotationProofPlace])
		status(p, waiting)
	}
	slices.Sort(places)
	if d := cmp.Diff([]string{"node n4", "zone a", "zone b"}, places); d != "" {
		t.Fatalf("places (-want +got):\n%s", d)
	}
	claimsThere := e2e.MustGet[*corev1.PersistentVolumeClaimList](t)(w.client.CoreV1().PersistentVolumeClaims(w.namespace).List(ctx, metav1.ListOptions{})).Items
	var sizes []string
	for _, c := range claimsThere {
		sizes = append(sizes, *c.Spec.StorageClassName+" "+c.Spec.Resources.Requests.Storage().String())
		if len(c.Labels) != 4 || c.OwnerReferences[0].UID != w.task.UID {
			t.Errorf("%+v", c.ObjectMeta)
		}
	}
	slices.Sort(sizes)
	if d := cmp.Diff([]string{"fast 25Gi", "fast 25Gi", "fast 25Gi", "fast 2Gi", "fast 2Gi", "fast 2Gi"}, sizes); d != "" {
		t.Errorf("claims (-want +got):\n%s", d)
	}
	if p := proof(); p.Pods != 3 || p.Mounted != 0 || !p.Left || p.Incomplete || !strings.Contains(p.Message, "in zone a, PVC main-canary-") {
		t.Errorf("%+v", p)
	}

	// A crash before all are made: those that are there are not enough.
	one := e2e.MustGet[*corev1.Pod](t)(w.client.CoreV1().Pods(w.namespace).Get(ctx, pods[0].Name, metav1.GetOptions{}))
	now := int64(0)
	e2e.NoError(t, w.client.CoreV1().Pods(w.namespace).Delete(ctx, one.Name, metav1.DeleteOptions{GracePeriodSeconds: &now}))
	for _, p := range list() {
		status(p, started)
	}
	if p := proof(); p.Pods != 3 || p.Mounted != 2 || !p.Incomplete {
		t.Errorf("without one: %+v", p)
	}
	e2e.NoError(t, w.clients.Canary.ProveStorage(ctx, w.cluster, w.task))
	one = w.pod(t, one.Name)
	// A kubelet has turned it away: it is made again.
	status(*one, corev1.PodStatus{Phase: "Failed", Reason: "OutOfpods", Message: "too many"})
	if p := proof(); p.Mounted != 2 || !p.Incomplete || !strings.Contains(p.Message, "OutOfpods") {
		t.Errorf("turned away: %+v", p)
	}
	e2e.NoError(t, w.clients.Canary.ProveStorage(ctx, w.cluster, w.task))
	e2e.NoError(t, w.clients.Canary.ProveStorage(ctx, w.cluster, w.task))
	again := w.pod(t, one.Name)
	if again.UID == one.UID {
		t.Error("a pod that has failed was not made again")
	}
	status(*again, started)
	if p := proof(); p.Pods != 3 || p.Mounted != 3 || p.Incomplete || p.Message != "" {
		t.Errorf("all mounted: %+v", p)
	}

	// The volume of a canary was made for it, and goes with it; a person's own does not.
	bind := func(claim corev1.PersistentVolumeClaim, annotations map[string]string) string {
		t.Helper()
		volume := "canary-" + claim.Name
		_, err := w.client.CoreV1().PersistentVolumes().Create(ctx, &corev1.PersistentVolume{
			Name: volume, Annotations: annotations, Finalizers: []string{"example.org/seen"},
			Spec: corev1.PersistentVolumeSpec{AccessModes: claim.Spec.AccessModes, StorageClassName: "fast", Capacity: corev1.ResourceList{"storage": resource.MustParse("25Gi")},
				PersistentVolumeReclaimPolicy: "Retain", PersistentVolumeSource: corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/" + volume}},
				ClaimRef: &corev1.ObjectReference{Kind: "PersistentVolumeClaim", Namespace: w.namespace, Name: claim.Name, UID: claim.UID}},
		}, metav1.CreateOptions{})
		e2e.NoError(t, err)
		_, err = w.client.CoreV1().PersistentVolumeClaims(w.namespace).Patch(ctx, claim.Name, types.MergePatchType, []byte(`{"spec":{"volumeName":"`+volume+`"}}`), metav1.PatchOptions{})
		e2e.NoError(t, err)
		return volume
	}
	made, own := bind(claimsThere[0], map[string]string{"pv.kubernetes.io/provisioned-by": "test"}), bind(claimsThere[1], nil)
	member := w.boundClaim(t, "data-main-1", "slow")
	running := w.runningPod(t, "main-1", "True", map[string]string{"app": "etcd"})
	for range 2 {
		e2e.NoError(t, w.clients.Canary.RemoveProof(ctx, w.cluster, w.task))
	}
	for volume, want := range map[string]corev1.PersistentVolumeReclaimPolicy{made: "Delete", own: "Retain"} {
		if pv := e2e.MustGet[*corev1.PersistentVolume](t)(w.client.CoreV1().PersistentVolumes().Get(ctx, volume, metav1.GetOptions{})); pv.Spec.PersistentVolumeReclaimPolicy != want {
			t.Errorf("volume %s is %s", volume, pv.Spec.PersistentVolumeReclaimPolicy)
		}
	}
	if w.claim(t, member.Name).DeletionTimestamp != nil || w.pod(t, running.Name).DeletionTimestamp != nil {
		t.Error("a member's pod or claim went with the proof")
	}
	e2e.NoError(t, w.client.CoreV1().Pods(w.namespace).DeleteCollection(ctx, metav1.DeleteOptions{GracePeriodSeconds: &now}, metav1.ListOptions{LabelSelector: v1alpha1.LabelProofOf}))
	if p := proof(); !p.Left {
		t.Error("claims that are being deleted are said to be gone")
	}
	for _, c := range claimsThere {
		w.merge(t, w.namespace, e2e.Claims, c.Name, `{"metadata":{"finalizers":null}}`) // what protects those that a pod uses
	}
	if p := proof(); p != (model.Proof{}) {
		t.Errorf("there is something left: %+v", p)
	}

	t.Run("of nodes that may not be read", func(t *testing.T) {
		user := "prover"
		w.allow(t, user, `[{"apiGroups":["","apps"],"resources":["pods","persistentvolumeclaims","statefulsets"],"verbs":["get","list","create"]}]`)
		on("n1", "n2", "n3", "n5", "n6")
		e2e.NoError(t, w.clientsAs(t, user).Canary.ProveStorage(ctx, w.cluster, w.task))
		var nodes []string
		for _, p := range list() {
			if p.Labels[v1alpha1.LabelProofOf] != "" {
				nodes = append(nodes, p.Annotations[v1alpha1.AnnotationProofPlace])
			}
		}
		slices.Sort(nodes)
		if d := cmp.Diff([]string{"node n1", "node n2", "node n3"}, nodes); d != "" {
			t.Errorf("(-want +got):\n%s", d)
		}
	})
}
