package druid

import (
	"context"
	"crypto/tls"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

// EtcdVersion is the default version in the fake's pods. It is the newest patch of the minor version that druid runs.
const EtcdVersion = lab.Etcd35

// Lab is a fake etcd-druid that runs on the lab.
type Lab struct {
	*Operator
	lab     *lab.Lab
	version string
}

// OnLab runs a fake etcd-druid in a namespace of the lab until the test ends. It also installs druid's CRDs and loads the images. Without
// Options.EtcdImage, the pods run EtcdVersion.
func OnLab(t testing.TB, l *lab.Lab, namespace string, o Options) *Lab {
	t.Helper()
	l.LoadImages(t, "backup-restore-standin")
	d := &Lab{lab: l, version: EtcdVersion}
	if o.BackupRestoreImage == "" {
		o.BackupRestoreImage = lab.BackupRestoreImage
	}
	if o.EtcdImage == "" {
		o.EtcdImage, d.version = l.EtcdImage(t, EtcdVersion)
	}
	if o.Logf == nil {
		o.Logf = t.Logf
	}
	if err := Install(t.Context(), l.RESTConfig()); err != nil {
		t.Fatal(err)
	}
	var err error
	// The fake must run until Stop, which is called after the test's context is cancelled.
	if d.Operator, err = Start(context.WithoutCancel(t.Context()), l.RESTConfig(), namespace, o); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.Stop(); err != nil {
			t.Errorf("the stand-in for druid in namespace %s: %v", namespace, err)
		}
	})
	return d
}

// EtcdOptions say what Etcd to create. The zero value has three members and no backups.
type EtcdOptions struct {
	// Name is the name of the Etcd. The default is "main".
	Name string
	// Replicas defaults to 3.
	Replicas int
	// StorageClass sets spec.storageClass. If empty, the cluster's default StorageClass is used.
	StorageClass string
	// StorageCapacity defaults to "256Mi". See [lab.EtcdOptions].
	StorageCapacity string
	// Backups configures a backup store.
	Backups bool
	// Mutate changes the Etcd before it is created.
	Mutate func(etcd map[string]any)
}

// CreateEtcd creates an Etcd with its Secrets, and returns a handle for the resulting cluster. To wait for the cluster, call
// [lab.Etcd.WaitReady].
func (d *Lab) CreateEtcd(t testing.TB, o EtcdOptions) *lab.Etcd {
	t.Helper()
	if o.Name == "" {
		o.Name = "main"
	}
	if o.Replicas == 0 {
		o.Replicas = 3
	}
	if o.StorageCapacity == "" {
		o.StorageCapacity = "256Mi"
	}
	config := d.createSecrets(t, o.Name)
	ref := func(use string) map[string]any { return map[string]any{"name": o.Name + "-" + use} }
	ca := func(use string) map[string]any {
		return map[string]any{"name": o.Name + "-" + use, "dataKey": caKey}
	}
	// Without spec.backup.tls, the pods of an Etcd with clientUrlTls never become ready.
	backup := map[string]any{"port": int64(backupPort), "tls": map[string]any{"tlsCASecretRef": ca("ca"), "serverTLSSecretRef": ref("server"), "clientTLSSecretRef": ref("client")}}
	if o.Backups {
		t.Cleanup(func() {
			if !d.lab.IsOwn() {
				d.lab.Exec(t, "rm", "-rf", StoreDir(d.Namespace))
			}
		})
		backup["deltaSnapshotPeriod"], backup["fullSnapshotSchedule"] = "60s", "0 */24 * * *"
		backup["store"] = map[string]any{"container": o.Name + "-bkt", "prefix": d.Namespace + "--" + o.Name, "provider": "Local", "secretRef": ref("backup")}
	}
	spec := map[string]any{
		"replicas": int64(o.Replicas), "storageCapacity": o.StorageCapacity, "backup": backup,
		"labels":      map[string]any{"app": statefulSetComponent},
		"annotations": map[string]any{"role": "lab"},
		"etcd": map[string]any{
			"quota": "128Mi", "heartbeatDuration": "10s", "clientPort": int64(clientPort), "serverPort": int64(peerPort),
			"clientUrlTls": map[string]any{"tlsCASecretRef": ca("ca"), "serverTLSSecretRef": ref("server"), "clientTLSSecretRef": ref("client")},
			"peerUrlTls":   map[string]any{"tlsCASecretRef": ca("peer-ca"), "serverTLSSecretRef": ref("peer-server")},
		},
		"sharedConfig": map[string]any{"autoCompactionMode": "periodic", "autoCompactionRetention": "30m"},
	}
	if o.StorageClass != "" {
		spec["storageClass"] = o.StorageClass
	}
	object := object(etcdKind)
	object.SetName(o.Name)
	object.SetNamespace(d.Namespace)
	object.Object["spec"] = spec
	if o.Mutate != nil {
		o.Mutate(object.Object)
	}
	e := &etcd{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, e); err != nil {
		t.Fatalf("making an Etcd: %v", err)
	}
	if err := d.client.Create(t.Context(), object); err != nil {
		t.Fatalf("creating Etcd %s/%s: %v", d.Namespace, o.Name, err)
	}
	return d.lab.AttachEtcd(lab.Attachment{
		Name: o.Name, Namespace: d.Namespace, Version: d.version, Replicas: o.Replicas, ClaimTemplate: e.claimTemplate(), TLS: config,
		EtcdctlFlags: e.clientFlags()[1:],
	})
}

// caKey is the key of CAs in gardener's Secrets.
const caKey = "bundle.crt"

// createSecrets issues the certificates of a cluster, and returns the TLS configuration for clients.
func (d *Lab) createSecrets(t testing.TB, name string) *tls.Config {
	t.Helper()
	// Include more pod names than there are replicas, so that the cluster can grow.
	e := &etcd{Name: name, Namespace: d.Namespace, Spec: etcdSpec{Replicas: lab.MaxReplicas}}
	names := slices.Concat(pki.PodNames(e.pods(), e.peerService(), d.Namespace), pki.LocalNames(), []string{e.local()})
	create := func(use string, data map[string][]byte) {
		secret := &corev1.Secret{Name: name + "-" + use, Namespace: d.Namespace, Data: data}
		if err := d.client.Create(t.Context(), secret); err != nil {
			t.Fatalf("making the Secret of the %s of Etcd %s/%s: %v", use, d.Namespace, name, err)
		}
	}
	authority := func(use string) *pki.Authority {
		ca, err := pki.NewAuthority(name + "-" + use)
		if err != nil {
			t.Fatal(err)
		}
		create(use, map[string][]byte{caKey: ca.Cert})
		return ca
	}
	issue := func(ca *pki.Authority, use string, s pki.Subject) pki.Pair {
		s.CommonName = name + "-" + use
		pair, err := ca.Issue(s)
		if err != nil {
			t.Fatal(err)
		}
		create(use, map[string][]byte{corev1.TLSCertKey: pair.Cert, corev1.TLSPrivateKeyKey: pair.Key})
		return pair
	}
	clients, peers := authority("ca"), authority("peer-ca")
	issue(clients, "server", pki.Subject{Server: true, Client: true, Names: slices.Concat(pki.ServiceNames(name+"-client", d.Namespace), names)})
	issue(peers, "peer-server", pki.Subject{Server: true, Client: true, Names: names})
	cert, err := issue(clients, "client", pki.Subject{Client: true}).TLS()
	if err != nil {
		t.Fatal(err)
	}
	return &tls.Config{Certificates: []tls.Certificate{cert}, RootCAs: clients.Pool()}
}
