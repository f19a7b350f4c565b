package server

import (
	"errors"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// newVolumes is a member whose claim of data was enlarged and annotated by hand, and is of another class than its template.
type newVolumes struct {
	*workloads
	old  *corev1.PersistentVolumeClaim
	move mover.Move
}

func withChangedClaim(t *testing.T, w *workloads) newVolumes {
	t.Helper()
	w.createFullSet(t)
	w.runningPod(t, "main-1", corev1.ConditionTrue, nil)
	v := newVolumes{workloads: w, old: w.boundClaim(t, "data-main-1", "growing")}
	v.change(t, v.old.Name, `{"metadata":{"labels":{"team":"a"},"annotations":{"px/secure":"true"}},"spec":{"resources":{"requests":{"storage":"5Gi"}}}}`)
	v.move = mover.Move{Pod: "main-1", Claims: []mover.ClaimMove{{Name: v.old.Name, UID: string(v.old.UID)}}}
	w.clients, w.task.Spec.Members = e2e.NewSteps(t, w.Config, "agent:1"), []v1alpha1.TaskMember{{Name: "main-1"}}
	w.cluster.Members = []model.Member{{Name: "main-1", Pod: "main-1"}}
	w.cluster.Members[0].Claim.Value.Name = v.old.Name
	return v
}

func (v newVolumes) change(t *testing.T, claim, patch string) {
	t.Helper()
	v.merge(t, v.namespace, corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims"), claim, patch)
}

// wantLikeOld checks the claim whose name begins like that, and returns it.
func (v newVolumes) wantLikeOld(t *testing.T, prefix, node string) *corev1.PersistentVolumeClaim {
	t.Helper()
	for _, c := range e2e.MustGet[*corev1.PersistentVolumeClaimList](t)(v.client.CoreV1().PersistentVolumeClaims(v.namespace).List(t.Context(), metav1.ListOptions{})).Items {
		if strings.HasPrefix(c.Name, prefix) {
			got := []string{*c.Spec.StorageClassName, c.Spec.Resources.Requests.Storage().String(), c.Labels["team"], c.Annotations["px/secure"],
				c.Annotations["volume.kubernetes.io/selected-node"]}
			if want := []string{"growing", "5Gi", "a", "true", node}; !slices.Equal(got, want) || c.UID == v.old.UID {
				t.Errorf("claim %s has %q, want a new one with %q", c.Name, got, want)
			}
			return &c
		}
	}
	t.Fatalf("there is no claim %s", prefix)
	return nil
}

// provision binds a claim to a volume in that directory.
func (v newVolumes) provision(t *testing.T, c *corev1.PersistentVolumeClaim, dir string) {
	t.Helper()
	c.Spec.VolumeName = "pv-" + string(c.UID)
	e2e.MustGet[*corev1.PersistentVolume](t)(v.client.CoreV1().PersistentVolumes().Create(t.Context(), &corev1.PersistentVolume{
		Name: c.Spec.VolumeName, Annotations: map[string]string{"pv.kubernetes.io/provisioned-by": "test"},
		Spec: corev1.PersistentVolumeSpec{
			AccessModes: c.Spec.AccessModes, StorageClassName: *c.Spec.StorageClassName, Capacity: c.Spec.Resources.Requests,
			PersistentVolumeReclaimPolicy: "Delete", PersistentVolumeSource: corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: dir}},
			ClaimRef: &corev1.ObjectReference{Namespace: c.Namespace, Name: c.Name, UID: c.UID},
		},
	}, metav1.CreateOptions{}))
	v.change(t, c.Name, `{"spec":{"volumeName":"`+c.Spec.VolumeName+`"}}`)
	v.merge(t, v.namespace, corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims"), c.Name, `{"status":{"phase":"Bound"}}`, "status")
}

// oldMount is how the task's only pod mounts the old claim. Nil: it does not.
func (v newVolumes) oldMount(t *testing.T) *corev1.PersistentVolumeClaimVolumeSource {
	t.Helper()
	pods := e2e.MustGet[*corev1.PodList](t)(v.client.CoreV1().Pods(v.namespace).List(t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelCopyOf}))
	if len(pods.Items) != 1 {
		t.Fatalf("the task has %d pods", len(pods.Items))
	}
	for _, volume := range pods.Items[0].Spec.Volumes {
		if c := volume.PersistentVolumeClaim; c != nil && c.ClaimName == v.old.Name {
			return c
		}
	}
	return nil
}

func (v newVolumes) readCopy(t *testing.T) *model.Copy {
	t.Helper()
	return e2e.MustGet[*model.Copy](t)(v.clients.Mover.ReadCopy(t.Context(), v.task, v.move))
}

// testNewVolumes checks safety rule 16 on the objects of each task.
func testNewVolumes(t *testing.T, s *apiServer) {
	for name, test := range map[string]func(*testing.T, newVolumes){
		"shared-storage": testSharedStorage, "failed-mount": testFailedMount, "known-driver": testKnownDriver,
		"immediate-binding": testImmediateBinding, "restored-claim": testRestoredClaim,
	} {
		t.Run(name, func(t *testing.T) { test(t, withChangedClaim(t, newWorkloads(t, s, name))) })
	}
}

func testSharedStorage(t *testing.T, v newVolumes) {
	v.task.Spec.Config.RollVolumes.VolumeAttributesClassName = "gold"
	facts := e2e.MustGet[*model.Workload](t)(v.clients.Facts.Read(t.Context(), v.cluster, v.task))
	if facts.Undone[v.old.Name] != "would lose label team, annotation px/secure" || facts.NoAttributesClasses {
		t.Errorf("the facts are %+v", facts)
	}
	v.move.Claims[0].Size, v.move.Claims[0].SizeImplied = new(resource.MustParse("3Gi")), true
	e2e.NoError(t, v.clients.Mover.StartCopy(t.Context(), v.task, v.move))
	stand := v.wantLikeOld(t, "data-main-1-copy", "node")
	v.provision(t, stand, "/"+v.old.Spec.VolumeName)
	if c := v.readCopy(t).Copier; !c.Final || !strings.Contains(c.Failure, "the same storage") {
		t.Errorf("the copier is %+v", c)
	}
	e2e.MustGet[bool](t)(v.clients.Mover.DiscardCopy(t.Context(), v.task, v.move))
	if v.policyOf(t, stand) != corev1.PersistentVolumeReclaimRetain {
		t.Error("the member's data is deleted with the copy")
	}
}

func testFailedMount(t *testing.T, v newVolumes) {
	e2e.NoError(t, v.clients.Mover.StartCopy(t.Context(), v.task, v.move))
	v.provision(t, v.wantLikeOld(t, "data-main-1-copy", "node"), "/y")
	if m := v.oldMount(t); m == nil || !m.ReadOnly {
		t.Errorf("the first copier mounts %+v", m)
	}
	// Only a pod on a node can fail to mount a volume.
	pods := v.client.CoreV1().Pods(v.namespace)
	copiers := e2e.MustGet[*corev1.PodList](t)(pods.List(t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelCopyOf}))
	binding := &corev1.Binding{Name: copiers.Items[0].Name, Target: corev1.ObjectReference{Kind: "Node", Name: "node"}}
	e2e.NoError(t, pods.Bind(t.Context(), binding, metav1.CreateOptions{}))
	e2e.MustGet[*corev1.Event](t)(v.client.CoreV1().Events(v.namespace).Create(t.Context(), &corev1.Event{
		Name: "failed", Type: corev1.EventTypeWarning, Message: `MountVolume.SetUp failed for volume "pv": /dev/sdb already mounted`,
		InvolvedObject: corev1.ObjectReference{Namespace: v.namespace, UID: types.UID(v.readCopy(t).Copier.UID)},
	}, metav1.CreateOptions{}))
	e2e.NoError(t, v.clients.Mover.StartCopy(t.Context(), v.task, v.move))
	if copier := e2e.MustGet[*corev1.Pod](t)(pods.Get(t.Context(), binding.Name, metav1.GetOptions{})); copier.DeletionTimestamp == nil {
		t.Fatal("the first copier was not deleted")
	}
	e2e.NoError(t, pods.Delete(t.Context(), binding.Name, *metav1.NewDeleteOptions(0))) // No kubelet completes the deletion.
	e2e.NoError(t, v.clients.Mover.StartCopy(t.Context(), v.task, v.move))
	if state := v.readCopy(t); v.oldMount(t) != nil || state.Copier.Stale || !state.Claims[0].Claim.Exclusive {
		t.Errorf("the second copier mounts %+v: %+v", v.oldMount(t), state)
	}
}

func testKnownDriver(t *testing.T, v newVolumes) {
	ctx := t.Context()
	v.change(t, v.old.Name, `{"metadata":{"annotations":{"volume.kubernetes.io/storage-provisioner":"linstor.csi.linbit.com"}}}`)
	if e2e.NoError(t, v.clients.Mover.StartCopy(ctx, v.task, v.move)); v.oldMount(t) != nil {
		t.Error("the copier mounts the volume beside the member")
	}
	if !e2e.MustGet[map[string]model.Locator](t)(v.clients.Mover.ReadLocators(ctx, v.task))["main-1"].Exclusive {
		t.Error("a locator would mount the volume beside the member")
	}
	if e2e.NoError(t, v.clients.Mover.StartLocator(ctx, v.task, "main-1", "node")); v.oldMount(t).ReadOnly {
		t.Error("the device is made read-only")
	}
	v.task.Spec.Config = v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}}
	if m := e2e.MustGet[*model.Workload](t)(v.clients.Facts.Read(ctx, v.cluster, v.task)).Measurements["main-1"]; !strings.Contains(m.Impossible, "linstor") {
		t.Errorf("the measurement is %+v", m)
	}
	v.task.Spec.Config = v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{}}
	if m := e2e.MustGet[*restore.Objects](t)(v.clients.Restore.ReadRestore(ctx, v.cluster, v.task)).Members[0]; !strings.Contains(m.Unreadable, "linstor") {
		t.Errorf("a restore sees %+v", m)
	}
}

// testImmediateBinding plays the scheduler for the pod that finds a node.
func testImmediateBinding(t *testing.T, v newVolumes) {
	v.move.Join = &mover.Join{}
	done, pods := make(chan error, 1), v.client.CoreV1().Pods(v.namespace)
	go func() { done <- v.clients.Mover.PrepareVolumes(t.Context(), v.task, v.move, model.JoinJob{}) }()
	e2e.Eventually(t, e2e.Settled, func() error {
		list, err := pods.List(t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelCopyOf})
		if err != nil || len(list.Items) == 0 {
			return errors.Join(err, errors.New("the task has no pod"))
		}
		to := &corev1.Binding{Name: list.Items[0].Name, Target: corev1.ObjectReference{Name: "chosen"}}
		return pods.Bind(t.Context(), to, metav1.CreateOptions{})
	})
	e2e.NoError(t, <-done)
	if v.wantLikeOld(t, "data-main-1-copy", "chosen"); v.oldMount(t) != nil {
		t.Error("the old volume is mounted")
	}
}

func testRestoredClaim(t *testing.T, v newVolumes) {
	v.task.Spec.Config = v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor}}
	v.plugin(t, "crd", "install").Contains(t, 0)
	v.task.UID = v.in(t, v.namespace, taskResource, newTask(v.task.Name, "restore")).GetUID()
	v.task.Status.Restore = &v1alpha1.TaskRestore{Data: []v1alpha1.RestoreData{{Member: "main-1", Node: "node"}}}
	job, status := restore.Job{}, v1alpha1.TaskMemberStatus{Name: "main-1"}
	job.Member.Name = "main-1"
	e2e.NoError(t, v.clients.Restore.RequestSender(t.Context(), v.cluster, v.task, restore.Request{Work: restore.Try, Job: job}))
	v.wantLikeOld(t, "data-main-1-restore", "node")
	ofTask := metav1.ListOptions{LabelSelector: v1alpha1.LabelRestoreOf}
	for _, c := range e2e.MustGet[*corev1.PersistentVolumeClaimList](t)(v.client.CoreV1().PersistentVolumeClaims(v.namespace).List(t.Context(), ofTask)).Items {
		v.provision(t, &c, "/"+c.Name)
		name, _, _ := strings.Cut(c.Name, "-restore")
		status.Claims = append(status.Claims, v1alpha1.TaskClaim{Name: name, NewVolume: c.Spec.VolumeName})
	}
	v.task.Status.Members = []v1alpha1.TaskMemberStatus{status}
	go v.playClaims(t.Context(), nil)
	e2e.NoError(t, v.clients.Restore.PlaceVolumes(t.Context(), v.cluster, v.task, "main-1"))
	v.wantLikeOld(t, "data-main-1", "node")
}
