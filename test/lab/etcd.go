package lab

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/catalog"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/storage"
)

// The containers of an etcd pod.
const (
	EtcdContainer  = "etcd"
	AgentContainer = "agent"
)

// The lab's storage classes.
const (
	// ClassStandard is the default StorageClass, and does not allow volume expansion.
	ClassStandard = storage.Standard
	// ClassExpandable has volumes that can grow while they are in use.
	ClassExpandable = storage.Expandable
)

// The images that are built from this checkout. BackupRestoreImage fakes druid's sidecar.
const (
	AgentImage         = catalog.Agent
	ControllerImage    = catalog.Controller
	BackupRestoreImage = catalog.BackupRestore
)

// The etcd versions that the lab has.
const (
	Etcd37 = "3.7.3"
	Etcd36 = "3.6.16"
	Etcd35 = "3.5.35"
	// Etcd34 is whatever Debian 12 packages.
	Etcd34 = "3.4"
)

// readyTimeout is generous even for a busy machine. See the README.
const readyTimeout = 5 * time.Minute

// EtcdOptions say what etcd cluster to start. The zero value is three members of the newest version without TLS.
type EtcdOptions struct {
	// Name is the name of the StatefulSet. The default is "main".
	Name string
	// Replicas defaults to 3.
	Replicas int
	// Version defaults to Etcd37.
	Version string
	// TLS enables TLS, and requires certificates from clients and peers.
	TLS bool
	// StorageClass is the class of the data volume. If empty, the cluster's default is used.
	StorageClass string
	// Size is the size of the data volume. The default is "256Mi". At least 160 MiB are needed, because etcd preallocates two WAL files of
	// 64 MiB.
	Size string
	// QuotaBytes is the backend quota. Zero selects etcd's default.
	QuotaBytes int64
	// Agent adds the project's agent as a sidecar. It needs the project's CRDs and ClusterRoles in the cluster.
	Agent bool
	// Supervisor makes the agent run etcd in the etcd container and decide how each member starts. The CRDs and ClusterRoles must be
	// installed. A member without data waits until the cluster is adopted. See Adopt and NoWait.
	Supervisor bool
	// Adopt is called after all objects are created. It creates the EtcdMembers, Leases and permits that the agents wait for.
	Adopt func(testing.TB, *Etcd)
	// AgentImage replaces the image of this checkout's agent.
	AgentImage string
	// AgentArgs are additional arguments for the agent.
	AgentArgs []string
	// ExtraArgs are additional arguments for etcd.
	ExtraArgs []string
	// Mutate changes the StatefulSet before creation.
	Mutate func(*appsv1.StatefulSet)
	// NoWait makes StartEtcd return without waiting for the members to become ready.
	NoWait bool
}

func (o *EtcdOptions) complete(t testing.TB) {
	if o.Name == "" {
		o.Name = "main"
	}
	if o.Replicas == 0 {
		o.Replicas = 3
	}
	if o.Version == "" {
		o.Version = Etcd37
	}
	if o.Size == "" {
		o.Size = "256Mi"
	}
	if o.Agent && !o.TLS {
		t.Fatal("the agent's arguments are those of an etcd with TLS: set TLS as well")
	}
	if o.Agent && o.Supervisor {
		t.Fatal("a pod has one agent: as a sidecar (Agent), or as what runs etcd (Supervisor)")
	}
}

// Etcd is an etcd cluster in the lab.
type Etcd struct {
	// Name is the name of the StatefulSet.
	Name string
	// Namespace is the namespace of the StatefulSet.
	Namespace string
	// Version is the etcd version in the image tag.
	Version string
	// Replicas is the most recently requested number of members.
	Replicas int

	lab  *Lab
	opts EtcdOptions
	tls  *certificates
	// attached describes a cluster from AttachEtcd, and is nil for a cluster from StartEtcd.
	attached *Attachment
}

// StartEtcd starts an etcd cluster and waits until all members are ready.
func (l *Lab) StartEtcd(t testing.TB, namespace string, o EtcdOptions) *Etcd {
	t.Helper()
	o.complete(t)
	if l.IsOwn() {
		// Only the lab has a 3.4 image and can determine the full version.
		if o.Version == Etcd34 {
			t.Fatal(errOwn)
		}
	} else {
		o.Version = l.etcdVersion(t, o.Version)
		if (o.Agent || o.Supervisor) && o.AgentImage == "" {
			l.LoadImages(t, "agent")
		}
	}
	e := &Etcd{Name: o.Name, Namespace: namespace, Version: o.Version, Replicas: o.Replicas, lab: l, opts: o}
	if err := e.create(t.Context()); err != nil {
		t.Fatalf("starting etcd %s/%s: %v", namespace, o.Name, err)
	}
	if o.Adopt != nil {
		o.Adopt(t, e)
	}
	if !o.NoWait {
		e.WaitReady(t)
	}
	return e
}

// etcdVersion loads the image of a version on the nodes, and returns the full version.
func (l *Lab) etcdVersion(t testing.TB, version string) string {
	t.Helper()
	ref := l.Image(t, "etcd:"+version)
	return ref[strings.LastIndexByte(ref, ':')+1:]
}

// Image loads the named image on the lab's nodes, and returns the image reference.
func (l *Lab) Image(t testing.TB, name string) string {
	t.Helper()
	if l.IsOwn() {
		t.Fatal(errOwn)
	}
	l.LoadImages(t, name)
	archive, err := l.launcher.Archive(t.Context(), name)
	if err != nil {
		t.Fatalf("making the image %s: %v", name, err)
	}
	return archive.Ref
}

// Pod is the name of a member's pod, which is the member's name too.
func (e *Etcd) Pod(ordinal int) string { return fmt.Sprintf("%s-%d", e.Name, ordinal) }

// Pods are the names of all members' pods.
func (e *Etcd) Pods() []string {
	pods := make([]string, e.Replicas)
	for i := range pods {
		pods[i] = e.Pod(i)
	}
	return pods
}

// Claim returns the name of a member's PVC.
func (e *Etcd) Claim(ordinal int) string {
	if e.attached != nil {
		return e.attached.ClaimTemplate + "-" + e.Pod(ordinal)
	}
	return dataVolume + "-" + e.Pod(ordinal)
}

// Endpoint returns the client URL of the member in a pod.
func (e *Etcd) Endpoint(pod string) string {
	return fmt.Sprintf("%s://%s.%s.%s.svc:2379", e.scheme(), pod, e.PeerService(), e.Namespace)
}

// PeerService is the headless Service, by which members are found before they are ready.
func (e *Etcd) PeerService() string { return e.Name + "-peer" }

// ClientService is the Service of ready members.
func (e *Etcd) ClientService() string { return e.Name + "-client" }

// ServiceAccount returns the name of the pods' ServiceAccount.
func (e *Etcd) ServiceAccount() string { return e.Name + "-agent" }

func (e *Etcd) scheme() string {
	if e.opts.TLS {
		return "https"
	}
	return "http"
}

// WaitReady waits until every member's pod is ready, which takes a linearizable read through each member.
func (e *Etcd) WaitReady(t testing.TB) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), readyTimeout)
	defer cancel()
	for begun := time.Now(); ; {
		set, err := e.lab.client.AppsV1().StatefulSets(e.Namespace).Get(ctx, e.Name, metav1.GetOptions{})
		if err == nil && set.Status.ObservedGeneration >= set.Generation && set.Status.ReadyReplicas == int32(e.Replicas) && set.Status.Replicas == int32(e.Replicas) {
			return
		}
		ready := int32(-1)
		if err == nil {
			ready = set.Status.ReadyReplicas
		}
		select {
		case <-ctx.Done():
			t.Fatalf("etcd %s/%s: %d of %d members are ready after %s (%v)", e.Namespace, e.Name, ready, e.Replicas, readyTimeout, err)
		case <-time.After(Pause(begun)):
		}
	}
}

// MaxReplicas is the largest size of a cluster, because the certificates name only this many members.
const MaxReplicas = 7

// Scale sets the replica count. It waits until surplus pods are gone, but not until new pods are ready. Stopped members stay in the
// membership, and new members join only if an agent adds them.
func (e *Etcd) Scale(t testing.TB, replicas int) {
	t.Helper()
	if replicas > MaxReplicas {
		t.Fatalf("scaling etcd %s/%s to %d members: its certificates name %d", e.Namespace, e.Name, replicas, MaxReplicas)
	}
	ctx, cancel := context.WithTimeout(t.Context(), readyTimeout)
	defer cancel()
	sets := e.lab.client.AppsV1().StatefulSets(e.Namespace)
	patch := fmt.Appendf(nil, `{"spec": {"replicas": %d}}`, replicas)
	if _, err := sets.Patch(ctx, e.Name, types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
		t.Fatalf("scaling etcd %s/%s: %v", e.Namespace, e.Name, err)
	}
	for ordinal := replicas; ordinal < e.Replicas; ordinal++ {
		for {
			_, err := e.lab.client.CoreV1().Pods(e.Namespace).Get(ctx, e.Pod(ordinal), metav1.GetOptions{})
			if apierrors.IsNotFound(err) {
				break
			}
			select {
			case <-ctx.Done():
				t.Fatalf("scaling etcd %s/%s to %d: pod %s is still there after %s (%v)", e.Namespace, e.Name, replicas, e.Pod(ordinal), readyTimeout, err)
			case <-time.After(100 * time.Millisecond):
			}
		}
	}
	e.Replicas = replicas
}

// GetPod reads a member's pod.
func (e *Etcd) GetPod(t testing.TB, pod string) *corev1.Pod {
	t.Helper()
	p, err := e.lab.client.CoreV1().Pods(e.Namespace).Get(t.Context(), pod, metav1.GetOptions{})
	if err != nil {
		t.Fatalf("reading pod %s/%s: %v", e.Namespace, pod, err)
	}
	return p
}

// Etcdctl runs etcdctl in the first member's pod, as an operator would, and returns the output.
func (e *Etcd) Etcdctl(t testing.TB, args ...string) string {
	t.Helper()
	return e.EtcdctlIn(t, e.Pod(0), args...)
}

// EtcdctlIn runs etcdctl in a member's pod, against that member.
func (e *Etcd) EtcdctlIn(t testing.TB, pod string, args ...string) string {
	t.Helper()
	return e.lab.Kubectl(t, e.EtcdctlArgs(pod, args...)...)
}

// EtcdctlArgs returns the arguments of kubectl that run etcdctl in a member's pod.
func (e *Etcd) EtcdctlArgs(pod string, args ...string) []string {
	command := []string{"exec", "-n", e.Namespace, pod, "-c", EtcdContainer, "--", "etcdctl", "--endpoints=" + e.scheme() + "://127.0.0.1:2379"}
	switch {
	case e.attached != nil:
		command = append(command, e.attached.EtcdctlFlags...)
	case e.opts.TLS:
		command = append(command, "--cacert="+clientTLSDir+"/ca.crt", "--cert="+clientTLSDir+"/tls.crt", "--key="+clientTLSDir+"/tls.key")
	}
	return append(command, args...)
}
