//go:build linux

package production

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

const (
	// DefaultMiB is the default size of the database.
	DefaultMiB   = 2048
	clientSecret = "main-client-tls"
)

// Options describe a cluster.
type Options struct {
	// MiB is the size of the database. The default is DefaultMiB.
	MiB int
	// Version is lab.Etcd36 or lab.Etcd37, which is the default.
	Version string
	// Agent lets the agent run etcd, which a rejoin requires. Without the agent, the controller polls the members.
	Agent bool
	// StorageClass is the class of the first volumes. The default is lab.ClassExpandable.
	StorageClass string
	// DiskBytesPerSecond limits the reads and, separately, the writes of each volume. Zero sets no limit.
	DiskBytesPerSecond int64
	// LimitPerNode makes all volumes of a node share DiskBytesPerSecond.
	LimitPerNode bool
	// Checkout is the absolute path of another checkout that has built programs in bin/. If Checkout is empty, this checkout is built.
	Checkout string
}

// volumeSize leaves free space for a second database, which a defragmentation writes, and for the WAL.
func (o Options) volumeSize() string { return fmt.Sprintf("%dGi", (o.MiB*5/2)>>10+2) }

// Cluster is a running cluster with the name "main", and a controller for its namespace.
type Cluster struct {
	*lab.Etcd
	Lab *lab.Lab

	options Options
	product product
	disks   *lab.SlowDisks
	// external is how programs outside the lab reach the members.
	external External
	// apiServer is nil while no kube-apiserver runs.
	apiServer *apiserver.Server
}

// Start starts a cluster, which is deleted with all its volumes when the test ends.
func Start(t testing.TB, o Options) *Cluster {
	t.Helper()
	o.MiB, o.StorageClass = cmp.Or(o.MiB, DefaultMiB), cmp.Or(o.StorageClass, lab.ClassExpandable)
	l := lab.Get(t)
	c := &Cluster{Lab: l, options: o, product: installProduct(t, l, o.Checkout)}
	seed, namespace := seedFile(t, o.MiB), l.Namespace(t)
	if o.LimitPerNode {
		c.disks = l.SlowNodes(t, namespace, o.DiskBytesPerSecond)
	} else {
		c.disks = l.SlowDisks(t, namespace, o.DiskBytesPerSecond, true)
	}
	c.Etcd = l.StartEtcd(t, namespace, lab.EtcdOptions{
		Version: o.Version, TLS: true, Supervisor: o.Agent, AgentImage: c.product.agentImage, NoWait: true,
		StorageClass: o.StorageClass, Size: o.volumeSize(), QuotaBytes: int64(o.MiB*3/2+1024) << 20, Mutate: o.adaptStatefulSet,
	})
	begun := time.Now()
	c.seedVolumes(t, seed)
	t.Logf("seeded three volumes with %d MiB each in %.1fs", o.MiB, time.Since(begun).Seconds())
	c.Scale(t, c.Replicas)
	c.Run(t, "adopt", c.Name).MustSucceed(t)
	e2e.StartController(t, l, e2e.ControllerOptions{
		Namespace: namespace, Watches: namespace, Secrets: []string{clientSecret}, Image: c.product.controllerImage, AgentImage: c.product.agentImage,
	})
	c.external = c.expose(t)
	c.WaitHealthy(t)
	return c
}

func (o Options) adaptStatefulSet(set *appsv1.StatefulSet) {
	set.Spec.Replicas = new(int32(0)) // The members start when their volumes are seeded.
	set.Annotations = map[string]string{v1alpha1.AnnotationClientTLSSecret: clientSecret}
	pod := &set.Spec.Template.Spec
	pod.TerminationGracePeriodSeconds = nil
	etcd := &pod.Containers[0]
	etcd.Env = slices.DeleteFunc(etcd.Env, func(v corev1.EnvVar) bool { return v.Name == "GOGC" || v.Name == "GOMAXPROCS" })
	if o.Agent {
		return // The probes query the agent, as in config/samples.
	}
	probe := func(path string, period, failures int32) *corev1.Probe {
		return &corev1.Probe{
			HTTPGet:       &corev1.HTTPGetAction{Path: path, Port: intstr.FromString("metrics")},
			PeriodSeconds: period, TimeoutSeconds: 15, FailureThreshold: failures,
		}
	}
	// These are the values of kubeadm. Its startup probe also allows four minutes, but in steps of ten seconds, which would blur the measured downtime.
	etcd.ReadinessProbe, etcd.LivenessProbe, etcd.StartupProbe = probe("/readyz", 1, 3), probe("/livez", 10, 8), probe("/readyz", 1, 240)
}

// BytesWritten returns how much the pods on each node have written. It requires Options.LimitPerNode.
func (c *Cluster) BytesWritten() map[string]int64 { return c.disks.BytesWrittenByNode() }

// Patience is how long any command or wait may take. It is several times what a roll takes on a slow disk.
func (c *Cluster) Patience() time.Duration {
	return 10*time.Minute + time.Duration(c.options.MiB)*2*time.Second
}

// WaitHealthy waits until all pods are ready and all EtcdMembers say so, too.
func (c *Cluster) WaitHealthy(t testing.TB) {
	t.Helper()
	c.WaitReady(t)
	c.Lab.Kubectl(t, "wait", "-n", c.Namespace, "etcdmembers", "--all", "--for=condition=Ready", "--timeout="+e2e.Settled.String())
}

// Connect returns a client of these members that reconnects within a second. The client is closed when the test ends.
func (c *Cluster) Connect(t testing.TB, pods ...string) *clientv3.Client {
	t.Helper()
	var endpoints []string
	for _, pod := range pods {
		endpoints = append(endpoints, c.Endpoint(pod))
	}
	client, err := history.Cluster{TLS: c.TLSConfig(t), Dialer: c.Lab.Dial}.Client(endpoints...)
	e2e.NoError(t, err)
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// Follower returns the pod of a member that is not the leader.
func (c *Cluster) Follower(t testing.TB) string {
	t.Helper()
	return c.Pod((slices.Index(c.Pods(), c.Leader(t)) + 1) % c.Replicas)
}

// Break destroys a member's database, and waits until the member's pod is not ready. An agent then repairs the member automatically.
func (c *Cluster) Break(t testing.TB, pod string) {
	t.Helper()
	c.Lab.CorruptAndKill(t, c.Namespace, pod, lab.Corruption{Kind: lab.CorruptMeta})
	c.Lab.Kubectl(t, "wait", "-n", c.Namespace, "pod/"+pod, "--for=condition=Ready=false", "--timeout="+e2e.Settled.String())
}

// FirstClaim returns the PVC of the first member.
func (c *Cluster) FirstClaim(t testing.TB) *corev1.PersistentVolumeClaim {
	t.Helper()
	claim, err := c.Lab.Client().CoreV1().PersistentVolumeClaims(c.Namespace).Get(t.Context(), c.Claim(0), metav1.GetOptions{})
	e2e.NoError(t, err)
	return claim
}

// OldVolumes returns the names of the cluster's PersistentVolumes that no PVC uses.
func (c *Cluster) OldVolumes(t testing.TB) (names []string) {
	t.Helper()
	volumes, err := c.Lab.Client().CoreV1().PersistentVolumes().List(t.Context(), metav1.ListOptions{})
	e2e.NoError(t, err)
	for _, v := range volumes.Items {
		if v.Spec.ClaimRef != nil && v.Spec.ClaimRef.Namespace == c.Namespace && v.Status.Phase != corev1.VolumeBound {
			names = append(names, v.Name)
		}
	}
	return names
}

// WaitOldVolumesDeleted waits until the cluster has only the volumes that are in use.
func (c *Cluster) WaitOldVolumesDeleted(t testing.TB) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the old volumes are deleted", func(context.Context) error {
		if old := c.OldVolumes(t); len(old) > 0 {
			return fmt.Errorf("the volumes %v still exist", old)
		}
		return nil
	})
}

// FreeDiskSpace deletes the old volumes, and returns the free blocks of the other volumes to the machine's disk.
func (c *Cluster) FreeDiskSpace(t testing.TB) {
	t.Helper()
	e2e.DiscardVolumes(t.Context(), t, c.Lab, c.Namespace)
	c.WaitOldVolumesDeleted(t)
	for i := range c.Replicas {
		c.Lab.Exec(t, "fstrim", "--quiet-unsupported", c.volumePath(t, i))
	}
}

// volumePath is where a member's volume is mounted inside the lab.
func (c *Cluster) volumePath(t testing.TB, ordinal int) string {
	t.Helper()
	return c.Lab.VolumeOf(t, c.Namespace, c.Claim(ordinal)).Path
}

func (c *Cluster) databasePath(t testing.TB, ordinal int) string {
	t.Helper()
	return filepath.Join(c.volumePath(t, ordinal), lab.DBPath)
}
