package cluster

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// handMove makes the calls of a copy of member 0 by hand, each twice, as after a crash.
type handMove struct {
	*labWorkload
	t     *testing.T
	task  *v1alpha1.EtcdMemberTask
	move  mover.Move
	began time.Time
}

// newCopyWorkload starts an etcd in a namespace with a LimitRange that refuses small requests. Its clients have the controller's roles.
func newCopyWorkload(t *testing.T, replicas int, mutate func(*appsv1.StatefulSet)) *labWorkload {
	l := lab.Get(t)
	e2e.Install(t, l)
	ns := l.Namespace(t)
	for _, role := range []string{"etcdmember-controller", "etcdmember-controller-volumes", "etcdmember-controller-restore"} {
		l.Kubectl(t, "create", "clusterrolebinding", ns+"-"+role, "--clusterrole="+role, "--serviceaccount="+ns+":controller")
		t.Cleanup(func() {
			e2e.NoError(t, l.Client().RbacV1().ClusterRoleBindings().Delete(context.Background(), ns+"-"+role, metav1.DeleteOptions{}))
		})
	}
	memory := func(amount string) corev1.ResourceList {
		return corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(amount)}
	}
	e2e.MustGet[*corev1.LimitRange](t)(l.Client().CoreV1().LimitRanges(ns).Create(t.Context(), &corev1.LimitRange{
		Name: "strict",
		Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{{Type: corev1.LimitTypeContainer, Min: memory("32Mi"), MaxLimitRequestRatio: memory("8")}}},
	}, metav1.CreateOptions{}))
	cfg := l.RESTConfig()
	cfg.Impersonate.UserName, cfg.QPS, cfg.Burst = "system:serviceaccount:"+ns+":controller", 50, 100
	w := &labWorkload{lab: l, clients: e2e.NewSteps(t, cfg, lab.AgentImage)}
	w.etcd = l.StartEtcd(t, ns, lab.EtcdOptions{Replicas: replicas, StorageClass: lab.ClassStandard, Mutate: func(set *appsv1.StatefulSet) {
		set.Spec.Template.Spec.Containers[0].Resources = corev1.ResourceRequirements{Requests: memory("128Mi"), Limits: memory("512Mi")}
		set.Spec.VolumeClaimTemplates[0].Annotations = map[string]string{"example.org/backup": "daily"}
		mutate(set)
	}})
	return w
}

func (w *labWorkload) newMove(t *testing.T, task, class, size string) *handMove {
	h := &handMove{labWorkload: w, t: t, task: w.task(t, task, class), began: time.Now()}
	h.move = mover.Move{Pod: w.etcd.Pod(0), Claims: []mover.ClaimMove{{Name: w.etcd.Claim(0), StorageClass: class, Size: new(resource.MustParse(size))}}}
	now := h.await("the state is read", func(*model.Copy) bool { return true })
	h.move.PodUID, h.move.Claims[0].UID, h.move.Claims[0].OldVolume = now.Pod.UID, now.Claims[0].Claim.UID, now.Claims[0].Claim.Volume
	t.Cleanup(func() { // else the lab would keep the namespace and the volumes
		ctx := context.Background()
		e2e.NoError(t, w.clients.Mover.ReleaseMember(ctx, h.task, h.move, mover.AnyVolumes))
		if t.Failed() {
			h.deleteVolume(h.move.Claims[0].OldVolume)
			h.deleteVolume(h.move.Claims[0].NewVolume)
		}
	})
	return h
}

func (h *handMove) deleteVolume(name string) {
	patch := []byte(`{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`)
	if _, err := h.lab.Client().CoreV1().PersistentVolumes().Patch(context.Background(), name, types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
		h.t.Log(err)
	}
}

func (h *handMove) await(what string, done func(*model.Copy) bool) (state *model.Copy) {
	h.t.Helper()
	err := wait.PollUntilContextTimeout(h.t.Context(), 100*time.Millisecond, 2*time.Minute, true, func(context.Context) (_ bool, err error) {
		state, err = h.clients.Mover.ReadCopy(h.t.Context(), h.task, h.move)
		return err == nil && done(state), err
	})
	if err != nil {
		h.t.Fatalf("waiting until %s: %v: %+v", what, err, state)
	}
	h.t.Logf("%6.2f s: %s", time.Since(h.began).Seconds(), what)
	return state
}

func (h *handMove) twice(call func(context.Context, *v1alpha1.EtcdMemberTask, mover.Move) error) {
	h.t.Helper()
	for range 2 {
		e2e.NoError(h.t, call(h.t.Context(), h.task, h.move))
	}
}

// prepare copies until the copy is in sync, and holds the member.
func (h *handMove) prepare() *model.Copy {
	h.t.Helper()
	h.twice(h.clients.Mover.StartCopy)
	state := h.await("the copy is in sync", func(c *model.Copy) bool { return c.Copier.InSync })
	h.move.Claims[0].NewVolume = state.Claims[0].StandIn.Volume
	h.twice(h.clients.Mover.RetainCopy)
	h.twice(func(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) (err error) {
		h.move.PodUID, err = h.clients.Mover.HoldMember(ctx, t, m)
		return err
	})
	h.await("the member is held", func(c *model.Copy) bool {
		return c.Pod.Held && c.GuardConfirmed && c.Claims[0].Claim.ReclaimPolicy == "Retain" && c.Claims[0].StandIn.ReclaimPolicy == "Retain"
	})
	return state
}

// stop deletes the member's pod as an eviction does, whatever the budget says.
func (h *handMove) stop() {
	h.t.Helper()
	h.began = time.Now()
	e2e.NoError(h.t, h.lab.Client().CoreV1().Pods(h.etcd.Namespace).Delete(h.t.Context(), h.move.Pod, metav1.DeleteOptions{}))
	h.await("the member has ended", func(c *model.Copy) bool { return c.Pod.Ended })
}

func (h *handMove) finish() {
	h.t.Helper()
	h.twice(h.clients.Mover.FinishCopy)
	state := h.await("the last pass is complete", func(c *model.Copy) bool { return c.Copier.Completed == h.move.PodUID })
	h.t.Logf("%+v", state.Copier.Result)
}

func (h *handMove) bind(to mover.Volumes) {
	h.t.Helper()
	for range 2 {
		h.await(fmt.Sprintf("the %s volume is bound", to), func(*model.Copy) bool {
			return e2e.MustGet[bool](h.t)(h.clients.Mover.BindVolumes(h.t.Context(), h.task, h.move, to))
		})
	}
}

func (h *handMove) refuses(words string) {
	h.t.Helper()
	_, err := h.clients.Mover.BindVolumes(h.t.Context(), h.task, h.move, mover.NewVolumes)
	e2e.WantError(h.t, err, words)
}

// release lets the member start, and ends the move.
func (h *handMove) release(on mover.Volumes) {
	h.t.Helper()
	h.twice(func(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) error {
		return h.clients.Mover.ReleaseMember(ctx, t, m, on)
	})
	state := h.await("the member has a new pod", func(c *model.Copy) bool { return !c.Guarded && c.Pod.UID != "" && c.Pod.UID != h.move.PodUID })
	h.await("it is ready", func(*model.Copy) bool { return lab.Ready(h.etcd.GetPod(h.t, h.move.Pod)) })
	claim := state.Claims[0].Claim
	e2e.NoError(h.t, h.clients.Volumes.RestoreReclaimPolicy(h.t.Context(), h.etcd.Namespace, claim.Name, claim.Volume, "Delete"))
	if on == mover.NewVolumes {
		if old := h.volume(h.move.Claims[0].OldVolume); old.Spec.PersistentVolumeReclaimPolicy != "Retain" || claim.Volume != h.move.Claims[0].NewVolume {
			h.t.Errorf("claim %+v; old volume %+v", claim, old.Spec)
		}
		h.deleteVolume(h.move.Claims[0].OldVolume)
	}
}

// discard waits until nothing is left of the copy.
func (h *handMove) discard() {
	h.t.Helper()
	h.await("nothing is left", func(c *model.Copy) bool {
		e2e.MustGet[bool](h.t)(h.clients.Mover.DiscardCopy(h.t.Context(), h.task, h.move))
		_, err := h.lab.Client().CoreV1().PersistentVolumes().Get(h.t.Context(), h.move.Claims[0].NewVolume, metav1.GetOptions{})
		return c.Copier.UID == "" && c.Claims[0].StandIn.UID == "" && apierrors.IsNotFound(err)
	})
}

func (h *handMove) volume(name string) *corev1.PersistentVolume {
	return e2e.MustGet[*corev1.PersistentVolume](h.t)(h.lab.Client().CoreV1().PersistentVolumes().Get(h.t.Context(), name, metav1.GetOptions{}))
}

func (w *labWorkload) firstClaim(t *testing.T) *corev1.PersistentVolumeClaim {
	claims := w.lab.Client().CoreV1().PersistentVolumeClaims(w.etcd.Namespace)
	return e2e.MustGet[*corev1.PersistentVolumeClaim](t)(claims.Get(t.Context(), w.etcd.Claim(0), metav1.GetOptions{}))
}

// TestWorkloadCopy moves a single member, which has no peer that could hide a bad copy.
func TestWorkloadCopy(t *testing.T) {
	t.Parallel()
	w := newCopyWorkload(t, 1, func(*appsv1.StatefulSet) {})
	before := w.firstClaim(t)
	verify := func(t *testing.T, writer *e2e.Writer) {
		writer.Finish(t, map[string]*clientv3.Client{"main-0": w.etcd.Client(t)})
	}

	e2e.Step(t, "to another class", func(t *testing.T) {
		writer := e2e.StartWriter(t, w.etcd.Client(t), 50*time.Millisecond)
		h := w.newMove(t, "move", lab.ClassExpandable, "300Mi")
		if state := h.prepare(); state.Copier.Node != state.Pod.Node || state.Copier.Progress.Value.Total == 0 {
			t.Errorf("%+v", state)
		}
		e2e.WantError(t, w.clients.Mover.FinishCopy(t.Context(), h.task, h.move), "has not ended yet")
		h.refuses("no last pass of the copy has completed")
		e2e.WantError(t, w.clients.Mover.ReleaseMember(t.Context(), h.task, h.move, mover.NewVolumes), "is not bound to the new volume")
		writer.WriteFor(t, 0)
		h.stop()
		h.finish()
		h.bind(mover.NewVolumes)
		h.release(mover.NewVolumes)
		verify(t, writer)
		now := w.firstClaim(t)
		if *now.Spec.StorageClassName != lab.ClassExpandable || now.Spec.Resources.Requests.Storage().String() != "300Mi" ||
			!cmp.Equal(before.Labels, now.Labels) || now.Annotations["example.org/backup"] != "daily" {
			t.Errorf("%+v", now)
		}
	})

	e2e.Step(t, "and back before the release, without the first copier", func(t *testing.T) {
		writer := e2e.StartWriter(t, w.etcd.Client(t), 50*time.Millisecond)
		h := w.newMove(t, "back", lab.ClassStandard, "256Mi")
		h.prepare()
		h.stop()
		w.lab.Kubectl(t, "delete", "pod", "-n", w.etcd.Namespace, "-l", v1alpha1.LabelCopyOf)
		h.finish()
		h.deleteVolume(h.move.Claims[0].OldVolume) // only sets the policy, while the claim exists
		h.refuses("is not retained")
		h.twice(w.clients.Mover.RetainCopy)
		h.bind(mover.NewVolumes)
		h.bind(mover.OldVolumes)
		h.release(mover.OldVolumes)
		h.discard()
		verify(t, writer)
	})

	e2e.Step(t, "hibernated, and woken meanwhile", func(t *testing.T) {
		writer := e2e.StartWriter(t, w.etcd.Client(t), 50*time.Millisecond)
		writer.WriteFor(t, 0)
		writer.Stop()
		w.etcd.Scale(t, 0)
		h := w.newMove(t, "asleep", lab.ClassStandard, "256Mi")
		h.prepare()
		w.etcd.Scale(t, 1)
		h.finish()
		h.bind(mover.NewVolumes)
		h.release(mover.NewVolumes)
		verify(t, writer)
		set := w.lab.Kubectl(t, "get", "sts", w.etcd.Name, "-n", w.etcd.Namespace, "-o", "yaml", "--show-managed-fields")
		if strings.Contains(set, "etcdmember.github.io/wake") || strings.Contains(set, "manager: "+v1alpha1.FieldManagerController) {
			t.Errorf("the StatefulSet has traces of the task:\n%s", set)
		}
	})

	e2e.Step(t, "a volume that is too small", func(t *testing.T) {
		h := w.newMove(t, "small", lab.ClassStandard, "64Mi")
		h.twice(w.clients.Mover.StartCopy)
		state := h.await("the copier gives up", func(c *model.Copy) bool { return c.Copier.Final })
		if !state.Copier.Result.NoRoom || !strings.Contains(state.Copier.Failure, "has space for only") || state.Copier.InSync {
			t.Errorf("%+v", state.Copier)
		}
		h.move.Claims[0].NewVolume = state.Claims[0].StandIn.Volume
		h.discard()
	})

	e2e.Step(t, "a hold does not keep a deleted namespace", func(t *testing.T) {
		h := w.newMove(t, "deleted", lab.ClassStandard, "256Mi")
		e2e.MustGet[string](t)(w.clients.Mover.HoldMember(t.Context(), h.task, h.move))
		w.lab.Kubectl(t, "delete", "pvc", w.etcd.Claim(0), "-n", w.etcd.Namespace, "--wait=false")
		e2e.WantError(t, w.clients.Mover.ReleaseMember(t.Context(), h.task, h.move, mover.OldVolumes), "is not bound to the old volume")
		w.lab.Kubectl(t, "delete", "namespace", w.etcd.Namespace, "--wait=false")
		h.await("the member is released", func(c *model.Copy) bool {
			return w.clients.Mover.ReleaseMember(t.Context(), h.task, h.move, mover.OldVolumes) == nil && !c.Pod.Held
		})
	})
}

// TestWorkloadCopyOrdered: with ReadWriteOncePod all is copied in the last pass, and under OrderedReady a peer is created while member 0 is held.
func TestWorkloadCopyOrdered(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	w := newCopyWorkload(t, 2, func(set *appsv1.StatefulSet) {
		set.Spec.PodManagementPolicy, set.Spec.Template.Spec.Containers[0].ReadinessProbe = appsv1.OrderedReadyPodManagement, nil
		set.Spec.VolumeClaimTemplates[0].Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOncePod}
	})
	writer := e2e.StartWriter(t, w.etcd.Client(t), 50*time.Millisecond)
	h := w.newMove(t, "move", lab.ClassExpandable, "300Mi")
	if state := h.prepare(); !state.Claims[0].Claim.Exclusive {
		t.Errorf("%+v", state)
	}
	writer.WriteFor(t, 0)
	h.stop()
	peer := w.etcd.GetPod(t, "main-1")
	w.lab.Kubectl(t, "delete", "pod", peer.Name, "-n", peer.Namespace, "--grace-period=2")
	set := string(metav1.GetControllerOf(peer).UID)
	e2e.WantError(t, w.clients.Pods.CreateMemberPod(t.Context(), peer.Namespace, "main", set, "main-2"), "not one of the StatefulSet's replicas")
	for range 2 {
		e2e.NoError(t, w.clients.Pods.CreateMemberPod(t.Context(), peer.Namespace, "main", set, peer.Name))
	}
	created := w.etcd.GetPod(t, peer.Name)
	// The API server names the volume of the token at random, and adds it last. It adds the zone when the pod is scheduled.
	essence := func(p *corev1.Pod) []any {
		delete(p.Labels, corev1.LabelTopologyZone)
		return []any{p.Labels, p.Spec.Hostname, p.Spec.Subdomain, p.Spec.Volumes[0], p.Spec.Containers[0].Args, metav1.GetControllerOf(p).UID}
	}
	if d := cmp.Diff(essence(peer), essence(created)); d != "" || created.ManagedFields[0].Manager != v1alpha1.FieldManagerController {
		t.Errorf("created by %s; -by the StatefulSet +by us:\n%s", created.ManagedFields[0].Manager, d)
	}
	h.finish()
	h.bind(mover.NewVolumes)
	h.release(mover.NewVolumes)
	writer.Finish(t, map[string]*clientv3.Client{"main-0": w.etcd.Client(t, "main-0")})
	if now := w.etcd.GetPod(t, peer.Name); now.UID != created.UID || now.DeletionTimestamp != nil {
		t.Error("the StatefulSet's controller has not kept the pod")
	}
}
