package explore

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/informers"

	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

var (
	get    = metav1.GetOptions{}
	create = metav1.CreateOptions{}
	remove = metav1.DeleteOptions{}
	every  = metav1.ListOptions{}
)

// images caches image references by name, because each lookup in the lab runs the go command.
var images = struct {
	sync.Mutex
	refs map[string]string
}{refs: map[string]string{}}

func (r *run) image() string {
	switch {
	case !plainImage(r.Cluster):
		return r.imageOf("scripted-etcd")
	case r.Has("old-patch"):
		return r.imageOf("old-patch-etcd")
	case r.Has("older-etcd"):
		return r.imageOf("etcd:" + lab.Etcd36)
	}
	return r.imageOf("etcd:" + lab.Etcd37)
}

func (r *run) imageOf(name string) string {
	images.Lock()
	defer images.Unlock()
	if images.refs[name] == "" {
		images.refs[name] = r.lab.Image(r.t, name)
	}
	return images.refs[name]
}

// classes returns the scenario's own StorageClasses, which identify the scenario's volumes.
func (r *run) classes() []string { return []string{r.ns + "-a", r.ns + "-b"} }

// start creates the cluster, the objects around the cluster, and the writer.
func (r *run) start() {
	ns, err := r.core.Namespaces().Create(r.ctx, &corev1.Namespace{GenerateName: "explore-"}, create)
	r.must(ns, err)
	r.ns = ns.Name
	r.t.Cleanup(r.cleanUp)
	r.logf("namespace %s", r.ns)
	factory := informers.NewSharedInformerFactoryWithOptions(r.lab.Client(), 0, informers.WithNamespace(r.ns))
	r.podCache, r.setCache = factory.Core().V1().Pods().Lister().Pods(r.ns), factory.Apps().V1().StatefulSets().Lister().StatefulSets(r.ns)
	factory.StartWithContext(r.ctx)

	m := manifest{Cluster: r.Cluster, Namespace: r.ns, Image: r.image(), Replicas: r.Members, QuotaMiB: 8, Template: storage{Class: r.classes()[0], MiB: 256}}
	r.createStorage(m)
	r.owner = &owner{client: r.ownerClient(), wants: m}
	if r.Has("druid") {
		r.createEtcd(m)
	} else {
		r.createSet(m)
	}
	if r.product.Watch != nil {
		r.product.Watch(r.t, r.ns)
	}
	for _, endpoint := range m.Endpoints() {
		r.members = append(r.members, r.connect(endpoint))
	}
	r.await("the cluster starts", r.serves)
	for _, name := range r.With {
		if add := traits[name].add; add != nil {
			add(r)
		}
	}
	if r.reconciled() {
		go r.owner.loop(r.ctx, func() bool { return r.setUID() == "" })
	}
	r.writer = &writer{client: r.connect(m.Endpoints()...), witness: history.StartWitness(r.t)}
	// Write enough keys that a member which starts empty cannot reach the old revision during a step.
	r.await("the first writes are acknowledged", func(ctx context.Context) error { return r.writer.writeUntil(ctx, 100) })
	go r.writer.loop(r.ctx)
}

func (r *run) createSet(m manifest) {
	config, err := r.core.ConfigMaps(r.ns).Create(r.ctx, m.configMap(), create)
	r.must(config, err)
	r.createService(setName)
	if r.Has("tls") {
		r.createCertificates()
	}
	if r.Has("secret-variables") {
		r.createVariables()
	}
	if r.Has("agents") {
		r.prepareAgents()
		defer r.bootstrap()
	}
	r.owner.edit(func(m *manifest) { m.OwnerUID = config.UID })
	r.must(nil, r.owner.reconcile(r.ctx))
}

// recreateOrdered changes the policy of the running cluster, because a new cluster cannot start under OrderedReady with a readiness probe.
func (r *run) recreateOrdered() {
	r.lab.Kubectl(r.t, "delete", setRef, "-n", r.ns, "--cascade=orphan")
	r.owner.created = false // The owner must not treat the missing StatefulSet as an accident.
	r.owner.edit(func(m *manifest) { m.Ordered = true })
	r.must(nil, r.owner.reconcile(r.ctx))
	r.await("the StatefulSet adopts its pods", func(context.Context) error {
		set, err := r.setCache.Get(setName)
		if err == nil && (set.Spec.PodManagementPolicy != appsv1.OrderedReadyPodManagement || int(set.Status.ReadyReplicas) != r.Members) {
			err = fmt.Errorf("the StatefulSet has policy %s and %d ready pods", set.Spec.PodManagementPolicy, set.Status.ReadyReplicas)
		}
		return err
	})
}

// createBudget creates a PDB that requires a quorum, as Helm charts do. With one or two members, the PDB never allows an eviction.
func (r *run) createBudget() {
	r.must(r.lab.Client().PolicyV1().PodDisruptionBudgets(r.ns).Create(r.ctx, &policyv1.PodDisruptionBudget{
		Name: setName,
		Spec: policyv1.PodDisruptionBudgetSpec{
			MinAvailable: new(intstr.FromInt(r.quorum())), Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": setName}},
		},
	}, create))
}

// fillVolumes leaves enough free space to reach the quota and to defragment, but not enough for a third WAL file.
func (r *run) fillVolumes() {
	for i := range r.Members {
		r.lab.FillClaim(r.t, r.ns, claimName(i), 48<<20)
	}
}

func (r *run) createService(name string) {
	r.must(r.core.Services(r.ns).Create(r.ctx, &corev1.Service{Name: name, Spec: corev1.ServiceSpec{
		ClusterIP: corev1.ClusterIPNone, PublishNotReadyAddresses: true, Selector: map[string]string{"app": name},
		Ports: []corev1.ServicePort{{Name: "client", Port: 2379}, {Name: "peer", Port: 2380}},
	}}, create))
}

func (r *run) connect(endpoints ...string) *clientv3.Client {
	var client *clientv3.Client
	r.await("a client connects", func(context.Context) (err error) {
		client, err = history.Cluster{Dialer: r.lab.Dial, TLS: r.tls}.Client(endpoints...)
		return err
	})
	r.t.Cleanup(func() { _ = client.Close() })
	return client
}

func (r *run) createStorage(m manifest) {
	classes := r.lab.Client().StorageV1().StorageClasses()
	class, err := classes.Get(r.ctx, lab.ClassStandard, get)
	r.must(class, err)
	for _, name := range r.With {
		maps.Copy(class.Parameters, traits[name].parameters)
	}
	class.AllowVolumeExpansion = new(r.Has("expandable"))
	if r.Has("immediate") {
		class.VolumeBindingMode = new(storagev1.VolumeBindingImmediate)
	}
	for _, name := range r.classes() {
		class.ObjectMeta = metav1.ObjectMeta{Name: name}
		r.must(classes.Create(r.ctx, class, create))
	}
	_, set, err := m.render()
	r.must(set, err)
	for i := range r.Members {
		claim := &set.Spec.VolumeClaimTemplates[0]
		if r.Has("enlarged-claims") {
			claim.Name, claim.Labels = claimName(i), set.Spec.Selector.MatchLabels
			claim.Spec.Resources.Requests[corev1.ResourceStorage] = resource.MustParse("384Mi")
			r.must(r.core.PersistentVolumeClaims(r.ns).Create(r.ctx, claim, create))
		}
		r.claims[i] = storageOf(claim)
	}
}

func (r *run) useAddresses(ctx context.Context) error {
	list, err := r.members[0].MemberList(ctx)
	if err != nil {
		return err
	}
	for _, m := range list.Members {
		pod, err := r.podCache.Get(m.Name)
		if err != nil {
			return err
		}
		if _, err := r.members[0].MemberUpdate(ctx, m.ID, []string{"http://" + pod.Status.PodIP + ":2380"}); err != nil {
			return err
		}
	}
	return nil
}

// pods returns the member pods and all other pods, both sorted by name.
func (r *run) pods() (members, others []*corev1.Pod) {
	all, _ := r.podCache.List(labels.Everything()) // a cache can't fail
	slices.SortFunc(all, func(a, b *corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	for _, pod := range all {
		if pod.Labels["app"] == setName {
			members = append(members, pod)
		} else {
			others = append(others, pod)
		}
	}
	return members, others
}

func running(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil && len(pod.Status.ContainerStatuses) > 0 && pod.Status.ContainerStatuses[0].State.Running != nil
}

func (r *run) setUID() types.UID {
	set, err := r.setCache.Get(setName)
	if err != nil {
		return ""
	}
	return set.UID
}

func (r *run) volumes(ctx context.Context) ([]corev1.PersistentVolume, error) {
	list, err := r.core.PersistentVolumes().List(ctx, every)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(list.Items, func(v corev1.PersistentVolume) bool { return !slices.Contains(r.classes(), v.Spec.StorageClassName) }), nil
}

// apply changes the owner's manifest and applies the result.
func (r *run) apply(change func(*manifest)) {
	r.owner.edit(change)
	r.require(OwnerBroken, r.owner.reconcile)
}

func (r *run) hibernate() { r.scaleDown(0) }

func (r *run) scaleDown(replicas int) {
	r.apply(func(m *manifest) { m.Replicas = replicas })
	r.await("the pods are gone", func(context.Context) error {
		if members, _ := r.pods(); len(members) > replicas {
			return fmt.Errorf("%s exists", members[replicas].Name)
		}
		return nil
	})
}

func (r *run) wake() { r.apply(func(m *manifest) { m.Replicas = m.Members }) }

// deletePods deletes the members' pods, and waits until these pods are gone.
func (r *run) deletePods(pods ...*corev1.Pod) {
	for _, pod := range pods {
		r.must(nil, r.core.Pods(r.ns).Delete(r.ctx, pod.Name, metav1.DeleteOptions{GracePeriodSeconds: new(int64(2))}))
	}
	r.require(LeftBehind, func(context.Context) error {
		for _, old := range pods {
			if pod, err := r.podCache.Get(old.Name); err == nil && pod.UID == old.UID {
				return fmt.Errorf("pod %s does not go; its finalizers are %v", pod.Name, pod.Finalizers)
			}
		}
		return nil
	})
}

// cleanUp removes all objects of the scenario, including objects that a faulty product fails to release.
func (r *run) cleanUp() {
	if failed := len(r.Faults) > 0 || r.t.Failed(); failed && os.Getenv(lab.EnvKeep) == "1" {
		return
	}
	ctx, release := context.Background(), []byte(`{"metadata":{"finalizers":null}}`)
	// What fails here is tried again, until nothing is left.
	err := wait.PollUntilContextTimeout(ctx, 2*time.Second, 3*time.Minute, true, func(ctx context.Context) (bool, error) {
		_ = r.core.Namespaces().Delete(ctx, r.ns, remove)
		tasks, _ := r.tasks(ctx)
		for _, task := range tasks {
			r.core.RESTClient().Patch(types.MergePatchType).AbsPath(resourcePath(r.ns, "etcdmembertasks"), task.Metadata.Name).Body(release).Do(ctx)
			r.core.RESTClient().Delete().AbsPath(resourcePath(r.ns, "etcdmembertasks"), task.Metadata.Name).Do(ctx)
		}
		for i := range r.Members {
			r.core.RESTClient().Patch(types.MergePatchType).AbsPath(resourcePath(r.ns, "etcdmembers"), podName(i)).Body(release).Do(ctx)
		}
		_ = r.lab.Client().AppsV1().StatefulSets(r.ns).DeleteCollection(ctx, remove, every)
		_ = r.core.Pods(r.ns).DeleteCollection(ctx, metav1.DeleteOptions{GracePeriodSeconds: new(int64(1))}, every)
		_ = r.core.PersistentVolumeClaims(r.ns).DeleteCollection(ctx, remove, every)
		if pods, err := r.core.Pods(r.ns).List(ctx, every); err == nil {
			for _, pod := range pods.Items {
				_, _ = r.core.Pods(r.ns).Patch(ctx, pod.Name, types.MergePatchType, release, metav1.PatchOptions{})
			}
		}
		volumes, err := r.volumes(ctx)
		for _, v := range volumes {
			v.Spec.PersistentVolumeReclaimPolicy = corev1.PersistentVolumeReclaimDelete
			if v.Status.Phase == corev1.VolumeAvailable { // only released volumes are reclaimed
				v.Spec.ClaimRef = &corev1.ObjectReference{Namespace: r.ns, Name: "gone", UID: "gone"}
			}
			_, _ = r.core.PersistentVolumes().Update(ctx, &v, metav1.UpdateOptions{})
		}
		return err == nil && len(volumes)+len(tasks) == 0, nil
	})
	if err != nil {
		r.t.Errorf("deleting the volumes of namespace %s: %v", r.ns, err)
	}
	for _, name := range r.classes() {
		if err := r.lab.Client().StorageV1().StorageClasses().Delete(ctx, name, remove); err != nil && !apierrors.IsNotFound(err) {
			r.t.Error(err)
		}
	}
}
