package shapes

import (
	"context"
	"fmt"
	"net"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// Twin creates a second cluster of this shape in the namespace, with no replicas and no data. The twin of a Druid cluster is a Plain
// cluster.
func (c *Cluster) Twin(t *testing.T) *Cluster {
	t.Helper()
	twin := *c
	twin.Name, twin.Service, twin.Ref, twin.hibernated = "drill-etcd", "drill-etcd", "sts/drill-etcd", true
	switch c.Kind {
	case Chart:
		twin.Service += "-headless"
		twin.createChartSecrets(t)
		twin.createSnapshotVolume(t)
	case TLS:
		twin.issueCertificates(t)
	case Druid:
		twin.Kind, twin.Prefix, twin.tls, twin.Secrets = Plain, "", nil, nil
		twin.claimTemplates, twin.dbPath = []string{"etcd-data"}, "member/snap/db"
		twin.owner = manifest{file: "plain.yaml", image: c.Lab.Image(t, "etcd:"+lab.Etcd37)}
	case Hosted, Virtual, Shared:
		t.Fatalf("shape %s has no twin", c.Kind)
	case Plain, Odd:
	}
	twin.install(t, twin.owner)
	return &twin
}

// WaitRestored waits until every member serves, after a restore has scaled a hibernated cluster up without its owner.
func (c *Cluster) WaitRestored(t *testing.T) {
	t.Helper()
	c.hibernated = false
	c.WaitReady(t)
}

// ServiceAccess says how clients reach the cluster through its Service, as root.
func (c *Cluster) ServiceAccess() history.Cluster {
	access, service := c.Access(c.Pods()[0]), c.Service
	switch c.Kind {
	case Chart:
		service = c.Name
	case Druid:
		service = c.Name + "-client"
	case Plain, TLS, Odd, Hosted, Virtual, Shared:
	}
	// The endpoint keeps a pod's name, since a certificate may have no other.
	access.Dialer = func(ctx context.Context, _ string) (net.Conn, error) {
		return c.Lab.Dial(ctx, fmt.Sprintf("%s.%s.svc:2379", service, c.Namespace))
	}
	return access
}

// Erase deletes all files on a member's volumes. The member must be stopped.
func (c *Cluster) Erase(t *testing.T, pod string) {
	t.Helper()
	core := c.Lab.Client().CoreV1()
	for _, name := range c.Claims(pod) {
		claim := e2e.MustGet[*corev1.PersistentVolumeClaim](t)(core.PersistentVolumeClaims(c.Namespace).Get(t.Context(), name, metav1.GetOptions{}))
		volume := e2e.MustGet[*corev1.PersistentVolume](t)(core.PersistentVolumes().Get(t.Context(), claim.Spec.VolumeName, metav1.GetOptions{}))
		// A subPath stays while a pod has it mounted.
		c.Lab.Exec(t, "find", lab.PathOf(volume), "-mindepth", "1", "!", "-name", "lost+found", "!", "-name", "etcd", "-delete")
	}
}

// Damage makes a member's database unreadable. The member must be stopped or frozen.
func (c *Cluster) Damage(t *testing.T, pod string) {
	t.Helper()
	c.Lab.CorruptClaim(t, c.Namespace, c.Claims(pod)[0], lab.Corruption{Kind: lab.CorruptMeta, Path: strings.ReplaceAll(c.dbPath, "POD", pod)})
}
