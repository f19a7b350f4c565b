package shapes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// Access returns the settings for connecting as root to the given pods, or to all members. The connections bypass the API server.
func (c *Cluster) Access(pods ...string) history.Cluster {
	if len(pods) == 0 {
		pods = c.Pods()
	}
	access, scheme := history.Cluster{TLS: c.tls, Dialer: c.Lab.Dial}, "http"
	if c.tls != nil {
		scheme = "https"
	}
	if c.RootPassword != "" {
		access.User, access.Password = "root", c.RootPassword
	}
	for _, pod := range pods {
		access.Endpoints = append(access.Endpoints, fmt.Sprintf("%s://%s:2379", scheme, c.Host(pod)))
	}
	return access
}

// Client connects to the members of these pods, or to all, until the test ends.
func (c *Cluster) Client(t *testing.T, pods ...string) *clientv3.Client {
	t.Helper()
	access := c.Access(pods...)
	var client *clientv3.Client
	e2e.Eventually(t, e2e.Settled, func() (err error) { // logging in needs a quorum
		client, err = access.Client(access.Endpoints...)
		return err
	})
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// with makes one attempt with a new client of one member.
func (c *Cluster) with(ctx context.Context, pod string, do func(context.Context, *clientv3.Client) error) error {
	access := c.Access(pod)
	client, err := access.Client(access.Endpoints...)
	if err != nil {
		return err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if err := do(ctx, client); err != nil {
		return fmt.Errorf("%s: %w", pod, err)
	}
	return nil
}

// WaitReady waits until every pod is ready and serves a linearizable read, and the membership consists of exactly these members, as voters.
// For a hibernated cluster, WaitReady waits until the pods are gone.
func (c *Cluster) WaitReady(t *testing.T) {
	t.Helper()
	waitFor(t, fmt.Sprintf("%d members of %s serve", c.Replicas(), c.Name), func(ctx context.Context) error {
		for _, name := range c.Pods() {
			pod, err := c.Lab.Client().CoreV1().Pods(c.Namespace).Get(ctx, name, metav1.GetOptions{})
			switch {
			case c.hibernated && apierrors.IsNotFound(err):
			case err != nil:
				return err
			case c.hibernated:
				return fmt.Errorf("pod %s is still there", name)
			case !lab.Ready(pod) || pod.DeletionTimestamp != nil:
				return fmt.Errorf("pod %s is not ready", name)
			}
		}
		var errs []error
		for _, pod := range c.Pods()[:c.Replicas()] {
			if err := c.runsFinalEtcd(ctx, pod); err != nil {
				return err
			}
			errs = append(errs, c.with(ctx, pod, c.serves))
		}
		return errors.Join(errs...)
	})
}

func (c *Cluster) serves(ctx context.Context, client *clientv3.Client) error {
	if _, err := client.Get(ctx, "health"); err != nil {
		return err
	}
	list, err := client.MemberList(ctx)
	if err != nil {
		return err
	}
	var got, want []string
	for _, m := range list.Members {
		if m.IsLearner {
			return fmt.Errorf("%x is a learner", m.ID)
		}
		got = append(got, m.Name)
	}
	for _, pod := range c.Pods() {
		want = append(want, c.Member(pod))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		return fmt.Errorf("the members are %q", got)
	}
	return nil
}

// Status queries the status of a pod's member.
func (c *Cluster) Status(t *testing.T, pod string) (s *clientv3.StatusResponse) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		return c.with(t.Context(), pod, func(ctx context.Context, client *clientv3.Client) (err error) {
			s, err = client.Status(ctx, client.Endpoints()[0])
			return err
		})
	})
	return s
}

// Leader is the leader's pod. All members must be running.
func (c *Cluster) Leader(t *testing.T) (leader string) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		for _, leader = range c.Pods() {
			if s := c.Status(t, leader); s.Leader == s.Header.MemberId {
				return nil
			}
		}
		return errors.New("no member leads")
	})
	return leader
}

// RestartPods deletes each pod, and waits after each until all members serve.
func (c *Cluster) RestartPods(t *testing.T) {
	t.Helper()
	pods := c.Lab.Client().CoreV1().Pods(c.Namespace)
	for _, name := range c.Pods()[:c.Replicas()] {
		old := e2e.MustGet[*corev1.Pod](t)(pods.Get(t.Context(), name, metav1.GetOptions{}))
		e2e.NoError(t, pods.Delete(t.Context(), name, metav1.DeleteOptions{}))
		waitFor(t, "there is a new pod "+name, func(ctx context.Context) error {
			pod, err := pods.Get(ctx, name, metav1.GetOptions{})
			if err == nil && pod.UID == old.UID {
				err = e2e.ErrNotYet
			}
			return err
		})
		c.WaitReady(t)
	}
}

// Corrupt makes a member's database unreadable, and kills the member. In a Druid cluster, the sidecar repairs the member automatically.
func (c *Cluster) Corrupt(t *testing.T, pod string) {
	t.Helper()
	frozen := c.Lab.Freeze(t, c.Namespace, pod, c.Container)
	c.Damage(t, pod)
	c.Lab.Kill(t, c.Namespace, pod, c.Container, syscall.SIGKILL)
	frozen.Heal(t)
}

// Writes are clients that write and read until Check.
type Writes struct{ *history.Recorder }

// Record starts clients of all members, and returns after the first writes. The clients send a few requests per second. Do not compact the
// cluster during the recording.
func (c *Cluster) Record(t *testing.T) Writes {
	t.Helper()
	revision := func() int64 { return c.Status(t, c.Pods()[0]).Header.Revision }
	before, w := revision(), Writes{e2e.RecordLightly(t, c.Access())}
	waitFor(t, "the clients write", func(context.Context) error {
		if revision() < before+3 {
			return e2e.ErrNotYet
		}
		return nil
	})
	return w
}

// Check stops the clients, and fails the test unless every member has every acknowledged write, and the history is linearizable.
func (w Writes) Check(t *testing.T) *history.Report {
	t.Helper()
	report, err := w.Recorder.Check(t.Context())
	t.Log(report)
	if err != nil {
		t.Error(err)
	}
	return report
}
