package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestCredentials: the plugin, the controller and the pods of snapshots get into clusters that need a password, or whose certificates are in two Secrets and
// have only the full names of their pods.
func TestCredentials(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	for _, kind := range []shapes.Kind{shapes.Chart, shapes.TLS} {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			c := credentialsRun{shapes.Start(t, shapes.Options{Kind: kind})}
			if kind == shapes.TLS {
				c.followAdvice(t)
			}
			c.wantStatus(t, "Healthy", "leader "+c.Name, "--hash", e2e.Patiently)

			namespace, pod := c.StartController(t)
			c.Plugin(t, "adopt", c.Ref).Contains(t, 0)
			c.wantStatus(t, "Healthy", "3 of 3 voters healthy, quorum 2, leader "+c.Name) // only the observer can have published a leader

			c.Plugin(t, "snapshot", c.Ref, "--to", filepath.Join(t.TempDir(), "a.db"), e2e.Patiently).Contains(t, 0, "saved ")
			c.snapshotOnClaim(t)
			before := c.Leader(t)
			c.Plugin(t, "move-leader", c.Ref, "--yes", "--timeout=3m", e2e.Patiently).Contains(t, 0)
			if c.Leader(t) == before {
				t.Errorf("%s still leads", before)
			}
			if kind != shapes.Chart {
				return
			}

			wrong := filepath.Join(t.TempDir(), "password")
			e2e.NoError(t, os.WriteFile(wrong, []byte("wrong"), 0o600))
			c.wantStatus(t, "Healthy", "etcd denies access", "--live", "--etcd-password-file", wrong, e2e.Patiently)
			if e2e.Soaking() {
				c.restoreAfterLoss(t)
			}
			for what, text := range map[string]string{
				"objects":              c.Lab.Kubectl(t, "get", "-n", c.Namespace, "-o", "yaml", "etcdmembers,etcdmembertasks,jobs,pods,events"),
				"the controller's log": c.Lab.Kubectl(t, "logs", "-n", namespace, pod),
			} {
				if strings.Contains(text, c.RootPassword) {
					t.Errorf("the password is in %s", what)
				}
			}
		})
	}
}

type credentialsRun struct{ *shapes.Cluster }

// followAdvice runs the command by which a refused plan names root's certificate.
func (c credentialsRun) followAdvice(t *testing.T) {
	t.Helper()
	annotation := "client-tls-secret=" + c.Secrets[1] + "/tls.crt,tls.key"
	c.Plugin(t, "snapshot", c.Ref, "--to", filepath.Join(t.TempDir(), "a.db"), e2e.Patiently).Contains(t, 3, annotation)
	r := c.Plugin(t, "plan", "roll-volumes", c.Ref, "--renew", e2e.Patiently)
	r.Contains(t, 3, annotation)
	_, command, _ := strings.Cut(r.Stderr, ": kubectl ")
	c.Lab.Kubectl(t, strings.Fields(command)...)
}

// wantStatus waits for a verdict, and for a part of its message or of a finding's.
func (c credentialsRun) wantStatus(t *testing.T, verdict, says string, args ...string) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the cluster is "+verdict, func(context.Context) error {
		r := e2e.Invocation{Kubeconfig: c.Lab.Kubeconfig()}.Run(t, append([]string{"status", "-n", c.Namespace, c.Ref, "-o", "json"}, args...)...)
		var s printer.ClusterStatus
		if err := json.Unmarshal([]byte(r.Stdout), &s); err != nil {
			return fmt.Errorf("%+v: %w", r, err)
		}
		found := slices.ContainsFunc(s.Findings, func(f printer.Finding) bool { return strings.Contains(f.Message, says) })
		if s.Verdict != verdict || !strings.Contains(s.Message, says) && !found {
			return fmt.Errorf("%s: %s; %+v; want %q", s.Verdict, s.Message, s.Findings, says)
		}
		return nil
	})
}

// snapshotOnClaim runs a Job from the template of the cluster's CronJob, which is also that of a single snapshot.
func (c credentialsRun) snapshotOnClaim(t *testing.T) {
	t.Helper()
	c.Lab.LoadImages(t, "agent")
	c.createSnapshotClaim(t)
	c.Plugin(t, "snapshot", c.Ref, "--to", "pvc/"+snapshotClaim, "--agent-image", lab.AgentImage, "--schedule", "0 0 1 1 *", e2e.Patiently).Contains(t, 0)
	c.Lab.Kubectl(t, "create", "job", "-n", c.Namespace, "now", "--from=cronjob/"+c.Name+"-snapshots")
	e2e.WaitFor(t, e2e.Settled, "the Job has saved a snapshot", func(ctx context.Context) error {
		job, err := c.Lab.Client().BatchV1().Jobs(c.Namespace).Get(ctx, "now", metav1.GetOptions{})
		if err == nil && job.Status.Succeeded == 0 {
			err = fmt.Errorf("%d of its pods have failed", job.Status.Failed)
		}
		return err
	})
}

// restoreAfterLoss: without a quorum nobody can log in, and the last checks of a restore need root.
func (c credentialsRun) restoreAfterLoss(t *testing.T) {
	t.Helper()
	for _, pod := range c.Pods()[1:] {
		c.Corrupt(t, pod)
	}
	c.wantStatus(t, "Unhealthy", "a login needs a quorum", "--live")
	c.Plugin(t, "restore", c.Ref, "--yes", "--timeout=5m").Contains(t, 0)
	c.wantStatus(t, "Healthy", "leader "+c.Name, "--hash", e2e.Patiently)
}

func (c credentialsRun) createSnapshotClaim(t *testing.T) {
	t.Helper()
	claim := &corev1.PersistentVolumeClaim{Name: snapshotClaim}
	claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("256Mi")}
	_, err := c.Lab.Client().CoreV1().PersistentVolumeClaims(c.Namespace).Create(t.Context(), claim, metav1.CreateOptions{})
	e2e.NoError(t, err)
}
