package cluster

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// labWorkload is an etcd in pods of the lab, whose set's own controller, scheduler and kubelets do what they do.
type labWorkload struct {
	lab     *lab.Lab
	etcd    *lab.Etcd
	clients *e2e.Steps
}

// cluster is what a roll has read of it before.
func (w *labWorkload) cluster(t *testing.T) *model.Cluster {
	t.Helper()
	c := &model.Cluster{Key: model.Key{Namespace: w.etcd.Namespace, Kind: model.KindStatefulSet, Name: w.etcd.Name}}
	for _, name := range w.etcd.Pods() {
		pod := w.etcd.GetPod(t, name)
		c.Members = append(c.Members, model.Member{Name: name, Pod: name, PodState: model.Known(model.Pod{UID: string(pod.UID), Node: pod.Spec.NodeName}, model.SourcePod, time.Now())})
	}
	return c
}

// task makes a task that nobody carries out. What is made for it goes with it: it must be there.
func (w *labWorkload) task(t *testing.T, name, class string) *v1alpha1.EtcdMemberTask {
	t.Helper()
	size := resource.MustParse("300Mi")
	task := &v1alpha1.EtcdMemberTask{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.EtcdMemberTaskKind.Kind,
		Name: name,
		Spec: v1alpha1.EtcdMemberTaskSpec{
			ClusterRef: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: w.etcd.Name}, Members: []v1alpha1.TaskMember{{Name: "main-0", UID: "u"}},
			Config: v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{StorageClassName: class, Size: &size}}, Desired: v1alpha1.DesiredPaused,
		},
	}
	object := e2e.MustGet[map[string]any](t)(runtime.DefaultUnstructuredConverter.ToUnstructured(task))
	delete(object, "status")
	tasks := dynamic.NewForConfigOrDie(w.lab.RESTConfig()).Resource(v1alpha1.EtcdMemberTaskResource).Namespace(w.etcd.Namespace)
	made, err := tasks.Create(t.Context(), &unstructured.Unstructured{Object: object}, metav1.CreateOptions{})
	e2e.NoError(t, err)
	e2e.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(made.Object, task))
	return task
}

// running is what must not change of a pod that nobody is to disturb.
type running struct {
	UID      types.UID
	Restarts int32
	Revision string
}

func (w *labWorkload) running(t *testing.T) map[string]running {
	t.Helper()
	pods := map[string]running{}
	for _, name := range w.etcd.Pods() {
		pod := w.etcd.GetPod(t, name)
		pods[name] = running{pod.UID, restarts(t, w.etcd, name), pod.Labels[appsv1.ControllerRevisionHashLabelKey]}
	}
	return pods
}

func (w *labWorkload) proof(ctx context.Context, t *testing.T, task *v1alpha1.EtcdMemberTask, check func(model.Proof) error) error {
	got, err := w.clients.Facts.Read(ctx, w.cluster(t), task)
	if err != nil {
		return err
	}
	return check(got.Proof)
}

// removed waits until nothing is left of a proof, its volumes included.
func (w *labWorkload) removed(t *testing.T, task *v1alpha1.EtcdMemberTask) {
	t.Helper()
	ours := e2e.MustGet[*corev1.PersistentVolumeClaimList](t)(w.lab.Client().CoreV1().PersistentVolumeClaims(w.etcd.Namespace).List(t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelProofOf}))
	for range 2 {
		e2e.NoError(t, w.clients.Canary.RemoveProof(t.Context(), w.cluster(t), task))
	}
	e2e.WaitFor(t, e2e.Settled, "nothing is left of the proof", func(ctx context.Context) error {
		if err := w.proof(ctx, t, task, func(p model.Proof) error {
			if p.Left {
				return fmt.Errorf("%+v", p)
			}
			return nil
		}); err != nil {
			return err
		}
		for _, c := range ours.Items {
			if c.Spec.VolumeName == "" {
				continue
			}
			if _, err := w.lab.Client().CoreV1().PersistentVolumes().Get(ctx, c.Spec.VolumeName, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
				return fmt.Errorf("volume %s is still there (%v)", c.Spec.VolumeName, err)
			}
		}
		return nil
	})
}

// TestWorkload: what a roll does to a StatefulSet, its pods, claims and volumes has the effect that it counts on.
func TestWorkload(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	l := lab.Get(t)
	e2e.Install(t, l)
	partition := int32(1)
	w := &labWorkload{lab: l, clients: e2e.NewSteps(t, l.RESTConfig(), "")}
	w.etcd = l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{StorageClass: "lab-standard", Mutate: func(set *appsv1.StatefulSet) {
		set.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{Partition: &partition}
	}})
	ctx, ns, sets := t.Context(), w.etcd.Namespace, l.Client().AppsV1().StatefulSets(w.etcd.Namespace)
	before := w.running(t)
	same := func(t *testing.T, what string) {
		t.Helper()
		if d := cmp.Diff(before, w.running(t)); d != "" {
			t.Fatalf("%s: pods changed (-before +now):\n%s", what, d)
		}
	}

	t.Run("a class that is not there proves nothing", func(t *testing.T) {
		task := w.task(t, "missing", "missing-class")
		got := e2e.MustGet[*model.Workload](t)(w.clients.Facts.Read(ctx, w.cluster(t), task))
		if _, there := got.Classes.Value["missing-class"]; there || !got.Classes.Known() {
			t.Errorf("classes: %+v", got.Classes)
		}
		e2e.NoError(t, w.clients.Canary.ProveStorage(ctx, w.cluster(t), task))
		e2e.WaitFor(t, e2e.Settled, "it says why", func(ctx context.Context) error {
			return w.proof(ctx, t, task, func(p model.Proof) error {
				if p.Pods != 3 || p.Mounted != 0 || p.Incomplete || !strings.Contains(p.Message, `storageclass.storage.k8s.io "missing-class" not found`) {
					return fmt.Errorf("%+v", p)
				}
				return nil
			})
		})
		w.removed(t, task)
	})

	task := w.task(t, "roll", "lab-expandable")
	t.Run("a volume is proven in every zone", func(t *testing.T) {
		for range 2 {
			e2e.NoError(t, w.clients.Canary.ProveStorage(ctx, w.cluster(t), task))
		}
		e2e.WaitFor(t, e2e.Settled, "volumes are mounted in all zones", func(ctx context.Context) error {
			return w.proof(ctx, t, task, func(p model.Proof) error {
				if p.Pods != 3 || p.Mounted != 3 || p.Incomplete {
					return fmt.Errorf("%+v", p)
				}
				return nil
			})
		})
		// The kubelet had mounted them by then, as the volumes themselves tell: each was bound in its pod's zone.
		zones := map[string]bool{}
		for _, p := range e2e.MustGet[*corev1.PodList](t)(l.Client().CoreV1().Pods(ns).List(ctx, metav1.ListOptions{LabelSelector: v1alpha1.LabelProofOf + "=" + string(task.UID)})).Items {
			node := e2e.MustGet[*corev1.Node](t)(l.Client().CoreV1().Nodes().Get(ctx, p.Spec.NodeName, metav1.GetOptions{}))
			zones[node.Labels[corev1.LabelTopologyZone]] = true
			claim := e2e.MustGet[*corev1.PersistentVolumeClaim](t)(l.Client().CoreV1().PersistentVolumeClaims(ns).Get(ctx, p.Spec.Volumes[0].PersistentVolumeClaim.ClaimName, metav1.GetOptions{}))
			if claim.Status.Phase != corev1.ClaimBound || *claim.Spec.StorageClassName != "lab-expandable" || claim.Spec.Resources.Requests.Storage().String() != "300Mi" {
				t.Errorf("claim %s: %+v %+v", claim.Name, claim.Spec, claim.Status)
			}
			if s := p.Status.ContainerStatuses[0]; s.State.Terminated == nil || s.State.Terminated.Reason != "StartError" {
				t.Errorf("pod %s: its container is %+v", p.Name, s.State)
			}
		}
		if len(zones) != 3 {
			t.Errorf("zones %v", zones)
		}
		w.removed(t, task)
		same(t, "proof")
	})

	old := e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(ctx, w.etcd.Name, metav1.GetOptions{}))
	t.Run("a set is made again over its pods", func(t *testing.T) {
		task.Status.Workload = e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster(t), task, string(old.UID)))
		e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, old.Name, string(old.UID), task))
		e2e.WaitFor(t, e2e.Settled, "the set is gone, and no pod belongs to anybody", func(ctx context.Context) error {
			if _, err := sets.Get(ctx, old.Name, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
				return fmt.Errorf("the set is there (%v)", err)
			}
			for _, name := range w.etcd.Pods() {
				if owners := w.etcd.GetPod(t, name).OwnerReferences; len(owners) != 0 {
					return fmt.Errorf("pod %s belongs to %+v", name, owners)
				}
			}
			return nil
		})
		same(t, "orphaned")
		for range 2 {
			e2e.NoError(t, w.clients.Sets.CreateSet(ctx, w.cluster(t), task))
		}
		made := e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(ctx, old.Name, metav1.GetOptions{}))
		e2e.WaitFor(t, e2e.Settled, "the new set has adopted its pods", func(ctx context.Context) error {
			set, err := sets.Get(ctx, old.Name, metav1.GetOptions{})
			if err != nil {
				return err
			}
			if set.Status.ObservedGeneration < set.Generation || set.Status.ReadyReplicas != 3 || set.Status.UpdateRevision != before["main-0"].Revision {
				return fmt.Errorf("%+v", set.Status)
			}
			for _, name := range w.etcd.Pods() {
				if owner := metav1.GetControllerOf(w.etcd.GetPod(t, name)); owner == nil || owner.UID != made.UID {
					return fmt.Errorf("pod %s belongs to %+v", name, owner)
				}
			}
			return nil
		})
		same(t, "adopted")
		if made.Spec.UpdateStrategy.Type != appsv1.OnDeleteStatefulSetStrategyType {
			t.Errorf("strategy %+v", made.Spec.UpdateStrategy)
		}
		// Once more, as after a crash: it was another set.
		e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, old.Name, string(old.UID), task))
		e2e.NoError(t, w.clients.Sets.RestoreStrategy(ctx, ns, old.Name, string(made.UID), "RollingUpdate", task))
		e2e.WaitFor(t, e2e.Settled, "the set's controller has seen its strategy", func(ctx context.Context) error {
			set, err := sets.Get(ctx, old.Name, metav1.GetOptions{})
			if err != nil {
				return err
			}
			if d := cmp.Diff(old.Spec.UpdateStrategy, set.Spec.UpdateStrategy); d != "" {
				return errors.New(d)
			}
			if set.Status.ObservedGeneration < set.Generation || set.Status.UpdatedReplicas != 3 {
				return fmt.Errorf("%+v", set.Status)
			}
			return nil
		})
		same(t, "strategy restored")
		e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster(t), task))
	})

	t.Run("a member's claim is made anew as the new set has it", func(t *testing.T) {
		claims := l.Client().CoreV1().PersistentVolumeClaims(ns)
		pod, claim := w.etcd.GetPod(t, "main-2"), e2e.MustGet[*corev1.PersistentVolumeClaim](t)(claims.Get(ctx, w.etcd.Claim(2), metav1.GetOptions{}))
		volume, size, err := w.clients.Volumes.Retain(ctx, ns, claim.Name, string(claim.UID))
		e2e.NoError(t, err)
		t.Cleanup(func() { // else the lab would keep it
			if _, err := l.Client().CoreV1().PersistentVolumes().Patch(context.Background(), volume, types.MergePatchType, []byte(`{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`), metav1.PatchOptions{}); err != nil {
				t.Error(err)
			}
		})
		if volume != claim.Spec.VolumeName || size.Cmp(claim.Status.Capacity[corev1.ResourceStorage]) != 0 {
			t.Errorf("%s of %s", volume, &size)
		}
		e2e.NoError(t, w.clients.Pods.Evict(ctx, ns, pod.Name, string(pod.UID), true))
		same(t, "dry run")
		e2e.NoError(t, w.clients.Volumes.DeleteClaim(ctx, ns, claim.Name, string(claim.UID)))
		e2e.NoError(t, w.clients.Pods.Evict(ctx, ns, pod.Name, string(pod.UID), false))
		e2e.WaitFor(t, e2e.Settled, "there is another claim", func(ctx context.Context) error {
			now, err := claims.Get(ctx, claim.Name, metav1.GetOptions{})
			if err != nil {
				return err
			}
			if now.UID == claim.UID || now.Status.Phase != corev1.ClaimBound || *now.Spec.StorageClassName != "lab-expandable" || now.Spec.Resources.Requests.Storage().String() != "300Mi" {
				return fmt.Errorf("%s: %+v %+v", now.UID, now.Spec, now.Status)
			}
			pv, err := l.Client().CoreV1().PersistentVolumes().Get(ctx, volume, metav1.GetOptions{})
			if err == nil && pv.Status.Phase != corev1.VolumeReleased {
				err = fmt.Errorf("the old volume is %s", pv.Status.Phase)
			}
			return err
		})
		// The second member may not go now, as the real disruption controller counts.
		other := w.etcd.GetPod(t, "main-1")
		e2e.WaitFor(t, e2e.Settled, "a second eviction is refused", func(ctx context.Context) error {
			if err := w.clients.Pods.Evict(ctx, ns, other.Name, string(other.UID), true); !memberpods.IsEvictionRefused(err) {
				return fmt.Errorf("it is not: %w", errors.Join(err, errors.New("allowed, or another error")))
			}
			return nil
		})
		// A claim that can grow does.
		now := e2e.MustGet[*corev1.PersistentVolumeClaim](t)(claims.Get(ctx, claim.Name, metav1.GetOptions{}))
		larger := resource.MustParse("400Mi")
		e2e.NoError(t, w.clients.Volumes.GrowClaim(ctx, ns, now.Name, string(now.UID), &larger, ""))
		e2e.WaitFor(t, e2e.Settled, "the claim has grown", func(ctx context.Context) error {
			now, err := claims.Get(ctx, claim.Name, metav1.GetOptions{})
			if err == nil && now.Status.Capacity.Storage().Cmp(larger) < 0 {
				err = fmt.Errorf("it has %s", now.Status.Capacity.Storage())
			}
			return err
		})
	})
}
