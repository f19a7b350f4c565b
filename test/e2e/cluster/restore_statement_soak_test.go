//go:build soak

package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// startWritten starts a shape without EtcdMembers, to which a client writes.
func startWritten(t *testing.T, kind shapes.Kind) *shapeRestores {
	t.Parallel()
	s := &shapeRestores{Cluster: shapes.Start(t, shapes.Options{Kind: kind}), file: filepath.Join(t.TempDir(), "snapshot.db")}
	s.StartController(t)
	s.Lab.LoadImages(t, "agent")
	s.writes = startLedger(t, s.Cluster)
	s.writes.grown(t)
	return s
}

func (s *shapeRestores) kubectl(t *testing.T, args ...string) {
	t.Helper()
	s.Lab.Kubectl(t, append([]string{"-n", s.Namespace}, args...)...)
}

// stated restores, and returns the task's statement.
func (s *shapeRestores) stated(t *testing.T, args ...string) v1alpha1.RestoreStatement {
	t.Helper()
	r := s.Plugin(t, append([]string{"restore", s.Ref, "--yes", "--timeout=8m", "-o", "json"}, args...)...)
	var task v1alpha1.EtcdMemberTask
	if err := json.Unmarshal([]byte(r.Stdout), &task); err != nil || r.Code != 0 || task.Status.Restore.Statement == nil {
		t.Fatalf("got exit code %d (%v), want a task with a statement", r.Code, err)
	}
	return *task.Status.Restore.Statement
}

// lag cuts the first member off, until the others have so many further writes. It returns the revision that it has.
func (s *shapeRestores) lag(t *testing.T, writes int) int64 {
	s.Lab.Partition(t, s.Namespace, s.Pods()[0], s.Pods()[1:]...)
	for i := range writes {
		e2e.WaitFor(t, e2e.Settled, "the others accept a write", func(ctx context.Context) error {
			_, err := request(ctx, s.Access(s.Pods()[1]), clientv3.OpPut(fmt.Sprint("later/", i), ""))
			return err
		})
	}
	return s.Status(t, s.Pods()[0]).Header.Revision
}

func (s *shapeRestores) wantLater(t *testing.T, want int64) {
	t.Helper()
	got, err := request(t.Context(), s.Access(s.Pods()[0]), clientv3.OpGet("later/", clientv3.WithPrefix()))
	if e2e.NoError(t, err); got.Get().Count != want {
		t.Errorf("got %d of the writes that the first member had missed, want %d", got.Get().Count, want)
	}
}

// TestRestoreSize: at zero replicas and with one claim left, all three voters come back, from that claim and from a snapshot. The manifest is then applied.
func TestRestoreSize(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	s := startWritten(t, shapes.Plain)
	held := s.writes.acknowledged()
	s.Plugin(t, "snapshot", s.Ref, "--to", s.file, e2e.Patiently).Contains(t, 0)
	for _, from := range []string{"auto", "file=" + s.file} {
		s.Hibernate(t)
		s.kubectl(t, "delete", "pvc", s.Claims(s.Pods()[1])[0], s.Claims(s.Pods()[2])[0])
		flags := []string{"--from", from}
		if from != "auto" {
			s.Erase(t, s.Pods()[0])
			flags = append(flags, "--allow-data-loss") // The archive of the first restore is ahead of the file.
		}
		before := len(s.writes.acknowledged())
		if got := s.stated(t, flags...); got.Voters != 3 || got.FormerVoters != 3 || got.Loss != v1alpha1.LossUnknown {
			t.Errorf("from %s: got %+v, want 3 voters and an unknown loss", from, got)
		}
		s.Wake(t)
		wantKeys(t, s.Cluster, append(s.writes.grown(t)[before:], held...))
	}
}

// TestRestoreScaledIn: the only member with a replica lags. The claims above the replicas are read, and one of them is restored.
func TestRestoreScaledIn(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	s := startWritten(t, shapes.Plain)
	s.lag(t, 50)
	s.kubectl(t, "scale", s.Ref, "--replicas=1")
	s.kubectl(t, "wait", "--for=delete", "--timeout=2m", "pod/"+s.Pods()[1], "pod/"+s.Pods()[2])
	s.Plugin(t, "restore", s.Ref, "--yes").Contains(t, 3, "QuorumPossible", "Scale the cluster back to 3")
	s.kubectl(t, "delete", "pvc", s.Claims(s.Pods()[2])[0])
	if got := s.stated(t); got.Source != "the data of "+s.Pods()[1] || got.Voters != 1 || got.FormerVoters != 3 || got.Loss != v1alpha1.LossNone {
		t.Errorf("got %+v, want all data of the second member on 1 of 3 voters", got)
	}
	s.Members = 1
	wantKeys(t, s.Cluster, s.writes.grown(t))
	s.wantLater(t, 50)
}

// TestRestoreHalfClaims: of the members that are ahead, one has only its database, and one only its WAL.
func TestRestoreHalfClaims(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	s := startWritten(t, shapes.Odd)
	s.lag(t, 50)
	held, pods := s.writes.acknowledged(), s.Pods()
	s.Hibernate(t)
	s.kubectl(t, "delete", "pvc", s.Claims(pods[1])[1], s.Claims(pods[2])[0])
	s.Plugin(t, "restore", s.Ref, "--yes").Contains(t, 3, "NewerData", "loses at least", "--from member="+pods[2])
	// The database that has lost its WAL cannot be compared with the source, so the task cannot prove that nothing is lost.
	if got := s.stated(t, "--from", "member="+pods[2]); got.Voters != 3 || got.Loss != v1alpha1.LossUnknown {
		t.Errorf("got %+v, want 3 voters and an unknown loss", got)
	}
	s.Wake(t)
	wantKeys(t, s.Cluster, held)
	s.wantLater(t, 50)
}

// TestRestoreKnownLoss: the survivor lags behind a published revision, which is itself not the last.
func TestRestoreKnownLoss(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	s := startWritten(t, shapes.Plain)
	held, pods := s.writes.acknowledged(), s.Pods()
	has := s.lag(t, 50)
	s.Plugin(t, "adopt", s.Ref).Contains(t, 0)
	s.kubectl(t, "wait", "--timeout=3m", "--for=jsonpath={.status.revision}", "etcdmember/"+pods[1])
	s.writes.grown(t)
	s.Hibernate(t)
	s.kubectl(t, "delete", "pvc", s.Claims(pods[1])[0], s.Claims(pods[2])[0])
	lost := 50 + int64(len(s.writes.acknowledged())-len(held))
	refusal := s.Plugin(t, "restore", s.Ref, "--yes")
	refusal.Contains(t, 3, "NewerData", "loses at least")
	if !regexp.MustCompile(`is known to have reached revision \d+ by `).MatchString(refusal.Stderr) {
		t.Errorf("the refusal does not name the published revision and its time: %s", refusal.Stderr)
	}
	got := s.stated(t, "--allow-data-loss")
	// Entries that the survivor could not commit, and writes that have timed out, blur the count a little.
	if t.Logf("revision %d is left, about %d writes are lost, and it states %d", has, lost, got.LostWrites); got.Loss != v1alpha1.LossAtLeast || got.LostWrites < 40 || got.LostWrites > lost+5 {
		t.Errorf("got %+v, want a loss of at least 40 to %d writes", got, lost)
	}
	s.Wake(t)
	wantKeys(t, s.Cluster, held)
}

// TestRestoreForeign: another namespace has a cluster with the same short peer names.
func TestRestoreForeign(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	s := startWritten(t, shapes.Plain)
	held := s.writes.acknowledged()
	s.Plugin(t, "snapshot", s.Ref, "--to", s.file, e2e.Patiently).Contains(t, 0)
	t.Run("staging", func(t *testing.T) {
		staging := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
		staging.Plugin(t, "snapshot", staging.Ref, "--to", s.file+".staging", e2e.Patiently).Contains(t, 0)
	})
	s.Hibernate(t)
	s.Plugin(t, "restore", s.Ref, "--yes", "--allow-data-loss", "--from", "file="+s.file+".staging").Contains(t, 3, "belongs to another cluster")
	// The second time it is from before a restore.
	for _, want := range []v1alpha1.RestoreIdentity{v1alpha1.IdentitySame, v1alpha1.IdentityUnknown} {
		s.Hibernate(t)
		if got := s.stated(t, "--allow-data-loss", "--from", "file="+s.file); got.Identity != want {
			t.Errorf("got %+v, want identity %s", got, want)
		}
		s.Wake(t)
		wantKeys(t, s.Cluster, held)
	}
}

// loseTwoClaims gives all members but the first empty volumes, and returns the writes that the first one has.
func (s *shapeRestores) loseTwoClaims(t *testing.T) []string {
	held := s.writes.acknowledged()
	wantKeys(t, s.Cluster, held)
	set := s.Lab.AttachEtcd(lab.Attachment{Name: s.Name, Namespace: s.Namespace, Replicas: s.Members, ClaimTemplate: "etcd-data"})
	set.LoseClaim(t, 1)
	set.LoseClaim(t, 2)
	return held
}

// TestRestoreUnderOwner: a GitOps tool keeps scaling the StatefulSet up. With these strategies some pods are made from the current revision.
func TestRestoreUnderOwner(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	for name, strategy := range map[string]string{"no block": "null", "partition": `{"partition":3}`} {
		t.Run(name, func(t *testing.T) {
			s := startWritten(t, shapes.Plain)
			s.kubectl(t, "patch", s.Ref, "--type=merge", "-p", `{"spec":{"updateStrategy":{"rollingUpdate":`+strategy+`}}}`)
			held := s.loseTwoClaims(t)
			go wait.UntilWithContext(t.Context(), func(ctx context.Context) {
				_, _ = s.Lab.TryKubectl(ctx, "scale", s.Ref, "-n", s.Namespace, "--replicas=3")
			}, 3*time.Second)
			s.stated(t)
			s.WaitReady(t)
			s.kubectl(t, "delete", "pod", s.Pods()[0])
			s.WaitReady(t)
			wantKeys(t, s.Cluster, held)
		})
	}
}

// TestRestoreStopOrder: the empty members' script ignores SIGTERM and starts etcd again and again, as a chart's does. Only the survivor keeps them from
// bootstrapping, so no write may be acknowledged until the restored members serve.
func TestRestoreStopOrder(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	s := startWritten(t, shapes.Plain)
	sets := s.Lab.Client().AppsV1().StatefulSets(s.Namespace)
	s.Hibernate(t)
	set := e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(t.Context(), s.Name, metav1.GetOptions{}))
	for _, pod := range s.Pods() {
		s.Erase(t, pod) // the image with a shell has an older etcd
	}
	before, etcd := len(s.writes.acknowledged()), &set.Spec.Template.Spec.Containers[0]
	etcd.Image, etcd.LivenessProbe, set.Spec.Replicas, set.ResourceVersion = s.Lab.Image(t, "scripted-etcd"), nil, new(int32(3)), ""
	etcd.Command = []string{"sh", "-c", `[ "$HOSTNAME" != etcd-0 ] || exec etcd "$@"; while :; do etcd "$@"; sleep 1; done`, "sh"}
	set.Spec.Template.Spec.TerminationGracePeriodSeconds = new(int64(15))
	e2e.MustGet[*appsv1.StatefulSet](t)(sets.Update(t.Context(), set, metav1.UpdateOptions{}))
	s.WaitRestored(t)
	s.writes.mu.Lock()
	s.writes.keys = s.writes.keys[before:]
	s.writes.mu.Unlock()
	s.writes.grown(t)
	s.loseTwoClaims(t)
	s.stated(t)
	s.WaitReady(t)
	wantKeys(t, s.Cluster, s.writes.grown(t))
}
