package shapes

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// Kind is a form of cluster.
type Kind string

const (
	// Plain is like the StatefulSet in etcd's own guide. Its owner runs 'kubectl apply'.
	Plain Kind = "plain"
	// Chart is like Bitnami's chart: a root password, and shell scripts that start and probe etcd. Its owner is Helm.
	Chart Kind = "chart"
	// TLS is like Kamaji's chart: users by certificate, and neither a readiness probe nor parallel pods. Its owner is Helm.
	TLS Kind = "tls"
	// Odd has the quirks of hand-written StatefulSets, such as two PVCs per member. The owner runs 'kubectl apply --server-side'.
	Odd Kind = "odd"
	// Druid is an Etcd that the fake etcd-druid manages, with component protection. The size and the StorageClass are pinned, as on a
	// Gardener seed.
	Druid Kind = "druid"
)

// PasswordSource is where the pods of a chart find the root password.
type PasswordSource string

// The sources of a password. With NoPassword, authentication is off.
const (
	PasswordFile     PasswordSource = "file"
	PasswordVariable PasswordSource = "variable"
	NoPassword       PasswordSource = "none"
)

// Storage is the class and size of a volume.
type Storage struct{ Class, Size string }

// Options say which cluster to start.
type Options struct {
	Kind Kind
	// Members defaults to 3.
	Members int
	// Storage describes the data volume. The default is 384Mi of the lab's standard class.
	Storage Storage
	// Password applies to a Chart cluster. The default is PasswordFile.
	Password PasswordSource
	// PreStop gives the pods of a Chart a hook that removes their member.
	PreStop bool
	// DisasterRecovery makes a member of a Chart erase its data if the other members are not a healthy majority when the member starts. The member
	// then loads the last snapshot of TakePeriodicSnapshot, or exits if there is none. Hibernate empties the chart's list of members, which
	// turns that off. 'kubectl scale' keeps the list.
	DisasterRecovery bool
	// Provisional is how long the first pod of a Chart with a password serves with an etcd that its script then stops. The default is 2 seconds.
	Provisional time.Duration
	// Loopback makes that etcd listen for clients only on loopback. The script exits unless that etcd returns the member list.
	Loopback bool
	// Prefix is the memberNamePrefix of a Druid.
	Prefix string
	// Quota is the size at which the members of a Druid refuse writes.
	Quota string
	// Unpinned lets the size of a Druid be changed.
	Unpinned bool
	// Shoot puts a Druid behind the NetworkPolicies of a seed: see StartSeed.
	Shoot bool
}

// Cluster is a running shape.
type Cluster struct {
	Options
	Lab *lab.Lab
	// Namespace and Name identify the StatefulSet. Service is the name of the headless Service.
	Namespace, Name, Service string
	// Ref names the cluster on the plugin's command line.
	Ref string
	// Container runs etcd.
	Container string
	// Log is the storage of an Odd cluster's second PVC, which Reconcile applies.
	Log Storage
	// Secrets names the Secrets that a client needs.
	Secrets []string
	// RootPassword is the root password of a Chart cluster.
	RootPassword string

	layout
	owner      owner
	tls        *tls.Config
	hibernated bool
}

// layout describes the member names and file paths of a Kind.
type layout struct {
	firstOrdinal int
	// domain is the suffix after the namespace in the certificates' host names.
	domain string
	// claimTemplates lists the PVC templates. The first volume has the database at dbPath, in which POD stands for the pod name.
	claimTemplates []string
	dbPath         string
}

// owner is what manages a cluster's objects.
type owner interface {
	// reconcile applies the Cluster's desired state, and returns the error that the owner would report.
	reconcile(t *testing.T, c *Cluster) error
}

// Start starts a cluster in a namespace of its own until the test ends, and waits until every member serves.
func Start(t *testing.T, o Options) *Cluster {
	t.Helper()
	o.Members = cmp.Or(o.Members, 3)
	o.Storage = Storage{cmp.Or(o.Storage.Class, lab.ClassStandard), cmp.Or(o.Storage.Size, "384Mi")}
	start, known := map[Kind]func(*Cluster, *testing.T){
		Plain: (*Cluster).startPlain, Chart: (*Cluster).startChart, TLS: (*Cluster).startTLS, Odd: (*Cluster).startOdd, Druid: (*Cluster).startDruid,
		Hosted: (*Cluster).startWithCertificates, Virtual: (*Cluster).startWithCertificates, Shared: (*Cluster).startWithCertificates,
	}[o.Kind]
	if !known {
		t.Fatalf("there is no shape of kind %q", o.Kind)
	}
	l := lab.Get(t)
	c := &Cluster{Options: o, Lab: l, Namespace: l.Namespace(t), Container: lab.EtcdContainer, domain: "svc"}
	e2e.NoError(t, c.apply(t, render(t, "namespace.yaml", c), "--server-side"))
	start(c, t)
	if c.Ref == "" {
		c.Ref = "sts/" + c.Name
	}
	c.WaitReady(t)
	return c
}

// Pods are the names of the members' pods, also while the cluster is hibernated.
func (c *Cluster) Pods() []string {
	pods := make([]string, c.Members)
	for i := range pods {
		pods[i] = fmt.Sprintf("%s-%d", c.Name, c.firstOrdinal+i)
	}
	return pods
}

// Member returns the etcd member name of a pod.
func (c *Cluster) Member(pod string) string {
	if c.Prefix != "" {
		return c.Prefix + "-" + pod
	}
	return pod
}

// Claims returns the names of a pod's PVCs. The first PVC has the database.
func (c *Cluster) Claims(pod string) []string {
	var names []string
	for _, template := range c.claimTemplates {
		names = append(names, template+"-"+pod)
	}
	return names
}

// Host is a pod's name in the cluster's DNS.
func (c *Cluster) Host(pod string) string {
	return fmt.Sprintf("%s.%s.%s.%s", pod, c.Service, c.Namespace, c.domain)
}

// Replicas is the number of pods that the owner wants.
func (c *Cluster) Replicas() int {
	if c.hibernated {
		return 0
	}
	return c.Members
}

// Reconcile makes the owner apply the manifests with the given storage, without force, and returns the owner's error. The storage may be
// unchanged. On success, c.Storage is updated.
func (c *Cluster) Reconcile(t *testing.T, s Storage) error {
	t.Helper()
	before := c.Storage
	c.Storage = s
	err := c.owner.reconcile(t, c)
	if err != nil {
		c.Storage = before
	}
	return err
}

// Hibernate has the owner scale the cluster to zero, and waits until its pods are gone.
func (c *Cluster) Hibernate(t *testing.T) { t.Helper(); c.setHibernated(t, true) }

// Wake ends a hibernation, and waits until every member serves.
func (c *Cluster) Wake(t *testing.T) { t.Helper(); c.setHibernated(t, false) }

func (c *Cluster) setHibernated(t *testing.T, hibernated bool) {
	t.Helper()
	c.hibernated = hibernated
	e2e.NoError(t, c.owner.reconcile(t, c))
	c.WaitReady(t)
}

// StartController installs the product, with a controller in another namespace that may read the cluster's Secrets.
// It returns the controller's namespace and pod.
func (c *Cluster) StartController(t *testing.T) (namespace, pod string) {
	t.Helper()
	e2e.Install(t, c.Lab)
	namespace = c.Lab.Namespace(t)
	return namespace, e2e.StartController(t, c.Lab, e2e.ControllerOptions{Namespace: namespace, Watches: c.Namespace, Secrets: c.Secrets})
}

// Plugin runs the plugin in the cluster's namespace, and logs the output.
func (c *Cluster) Plugin(t *testing.T, args ...string) e2e.Result {
	t.Helper()
	r := e2e.Invocation{Kubeconfig: c.Lab.Kubeconfig()}.Run(t, append([]string{"-n", c.Namespace}, args...)...)
	t.Logf("kubectl etcdmember %v: exit code %d\n%s%s", args, r.Code, r.Stderr, r.Stdout)
	return r
}

// waitFor is e2e.WaitFor with the usual limit.
func waitFor(t *testing.T, what string, check func(context.Context) error) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, what, check)
}
