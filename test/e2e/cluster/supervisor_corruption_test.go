package cluster

import (
	"bytes"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// fill writes enough that a database has pages to be damaged, and a value that can be recognized. It waits until that is on every
// member's disk.
func (k *supervisedPods) fill(t *testing.T) {
	t.Helper()
	client := k.etcd.Client(t)
	e2e.WaitFor(t, e2e.Settled, "the database is filled", func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		for i := range 20 {
			if _, err := client.Put(ctx, fmt.Sprint("fill/", i), strings.Repeat("x", 20000)); err != nil {
				return err
			}
		}
		_, err := client.Put(ctx, "fill/value", soundValue)
		return err
	})
	k.etcd.WaitWritten(t)
}

const (
	soundValue   = "a-sound-value"
	anotherValue = "another-value"
)

// oldSelf watches a member whose data is bad: until it is another member, no client must be answered, and its pod must not be ready.
func (k *supervisedPods) oldSelf(t *testing.T, pod string, id v1alpha1.EtcdID) (stop func()) {
	t.Helper()
	asker, patient := k.asker(t, pod), k.patientAsker(t, pod)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	looks := 0
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			looks++
			client := asker
			code, _, err := k.health(ctx, pod, "/readyz")
			ready := err == nil && code == 200
			if ready {
				client = patient
			}
			s, err := client.Status(ctx)
			if err == nil && v1alpha1.EtcdID(s.MemberID.String()) == id {
				t.Errorf("%s serves its bad data as member %s", pod, id)
				return
			}
			if ready && err != nil && ctx.Err() == nil {
				t.Errorf("the agent in %s calls a member ready that does not answer: %v", pod, err)
				return
			}
			time.Sleep(50 * time.Millisecond)
		}
	}()
	return func() {
		cancel()
		<-done
		t.Logf("looked %d times whether %s answers with its bad data", looks, pod)
	}
}

// cutLog takes the last bytes that were written off a member's log.
func (k *supervisedPods) cutLog(t *testing.T, pod string) {
	t.Helper()
	dir := filepath.Join(k.dataDir(t, pod), "member", "wal")
	files := strings.Fields(k.lab.Exec(t, "sh", "-c", "ls "+dir+"/*-*.wal"))
	last := slices.Max(files)
	used := len(bytes.TrimRight([]byte(k.lab.Exec(t, "cat", last)), "\x00"))
	k.lab.Exec(t, "truncate", "--size="+fmt.Sprint(used-3), last)
}

// TestSupervisorCorruption damages the data of a follower in every way, and that of a member which is alone.
func TestSupervisorCorruption(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	t.Run("a follower", testCorruptFollower)
	t.Run("a single member", testCorruptSingle)
}

func testCorruptFollower(t *testing.T) {
	k := startSupervisedPods(t, lab.EtcdOptions{Size: "2Gi"})
	k.fill(t)
	victim := k.followers(t)[0]
	hold := func(t *testing.T) {
		k.Act(t, victim, `{"id":"hold","type":"Hold"}`)
		k.WantAction(t, victim, "hold", v1alpha1.OutcomeSucceeded, "Held")
	}
	rejoined := []string{wayCorrupt, wayPending, wayLearner, wayPromoted}
	for _, scene := range []struct {
		what string
		// damage does it, and ends or has ended the member.
		damage func(t *testing.T)
		after  func(t *testing.T)
		// before are the transitions until the damage is found.
		before  []string
		message string
	}{
		{what: "flipped bytes", message: "corrupt", before: []string{wayUnclean}, damage: func(t *testing.T) {
			k.lab.CorruptAndKill(t, k.namespace(), victim, lab.Corruption{Kind: lab.CorruptFlip})
		}},
		{what: "a truncated database", message: "corrupt", before: []string{wayUnclean}, damage: func(t *testing.T) {
			k.lab.CorruptAndKill(t, k.namespace(), victim, lab.Corruption{Kind: lab.CorruptTruncate})
		}},
		{what: "an empty database", message: "the file is empty", before: []string{wayUnclean}, damage: func(t *testing.T) {
			k.lab.CorruptAndKill(t, k.namespace(), victim, lab.Corruption{Kind: lab.CorruptEmpty})
		}},
		{what: "a log that is cut, and no more copies may be kept", before: []string{wayUnclean}, damage: func(t *testing.T) {
			k.lab.CorruptAndKill(t, k.namespace(), victim, lab.Corruption{Kind: lab.CorruptTruncate, Path: lab.WALPath})
		}, after: func(t *testing.T) {
			k.WantWaiting(t, victim, v1alpha1.ReasonDBCorruptionDetected, "the limit of copies of data that are kept aside is reached (3 of 3)")
			k.wantCondition(t, victim, v1alpha1.ConditionDataCorrupt, metav1.ConditionTrue, "the end of the WAL is lost")
			k.runsNoEtcd(t, victim)
			k.lab.Exec(t, "rm", "-r", filepath.Join(k.dataDir(t, victim), ".etcdmember", "aside", k.aside(t, victim)[0]))
		}},
		{what: "a log that has lost its end after it ended in order", before: []string{"New:Held", wayUnclean}, damage: func(t *testing.T) {
			k.lab.Exec(t, "find", filepath.Join(k.dataDir(t, victim), ".etcdmember", "aside"), "-mindepth", "1", "-delete")
			hold(t)
			k.cutLog(t, victim)
		}, after: func(t *testing.T) { k.Act(t, victim, "null") }, message: "the WAL's end is missing"},
		{what: "a value that was changed", before: []string{wayUnclean}, damage: func(t *testing.T) {
			k.lab.CorruptAndKill(t, k.namespace(), victim, lab.Corruption{Kind: lab.CorruptValue, From: []byte(soundValue), To: []byte(anotherValue)})
		}, message: "differ from those of "},
	} {
		t.Run(scene.what, func(t *testing.T) {
			before, err := k.get(t.Context(), victim)
			if err != nil {
				t.Fatal(err)
			}
			kept, begun := k.aside(t, victim), time.Now()
			scene.damage(t)
			stop := k.oldSelf(t, victim, before.Status.ID)
			if scene.after != nil {
				scene.after(t)
			}
			k.wantAnotherID(t, victim, before.Status.ID)
			k.serving(t, "all members serve again")
			stop()
			k.wantSequence(t, victim, begun, append(slices.Clone(scene.before), rejoined...)...)
			for _, transition := range k.life.of(victim) {
				if transition.Reason != v1alpha1.ReasonDBCorruptionDetected || transition.TransitionTime.Time.Before(begun) {
					continue
				}
				t.Logf("what was found: %s", transition.Message)
				if transition.Message == "" || !strings.Contains(transition.Message, scene.message) {
					t.Errorf("what was found is %q: want %q in it", transition.Message, scene.message)
				}
			}
			k.wantCondition(t, victim, v1alpha1.ConditionDataCorrupt, metav1.ConditionFalse, "")
			added := slices.DeleteFunc(k.aside(t, victim), func(name string) bool { return slices.Contains(kept, name) })
			if len(added) != 1 || !strings.HasSuffix(added[0], "-Corrupt") {
				t.Errorf("kept aside are %v: before there were %v", added, kept)
			} else {
				k.lab.Exec(t, "test", "-d", filepath.Join(k.dataDir(t, victim), ".etcdmember", "aside", added[0], "member", "wal"))
			}
			k.wantEqual(t)
			got, err := k.etcd.Client(t, victim).Get(t.Context(), "fill/value")
			if err != nil || len(got.Kvs) != 1 || string(got.Kvs[0].Value) != soundValue {
				t.Errorf("the value is %+v: %v", got, err)
			}
		})
	}
}

func testCorruptSingle(t *testing.T) {
	k := startSupervisedPods(t, lab.EtcdOptions{Replicas: 1, Size: "2Gi"})
	k.fill(t)
	const alone = "the only member's data is corrupt"
	stopped := func(t *testing.T, reason, message string) {
		t.Helper()
		k.WantWaiting(t, "main-0", reason, message)
		k.runsNoEtcd(t, "main-0")
		if kept := k.aside(t, "main-0"); len(kept) > 0 {
			t.Errorf("kept aside is %v", kept)
		}
		if _, err := k.asker(t, "main-0").Status(t.Context()); err == nil {
			t.Error("it serves")
		}
	}
	e2e.Step(t, "it stops and says so", func(t *testing.T) {
		k.lab.CorruptAndKill(t, k.namespace(), "main-0", lab.Corruption{Kind: lab.CorruptFlip})
		stopped(t, v1alpha1.ReasonDBCorruptionDetected, alone)
		k.wantCondition(t, "main-0", v1alpha1.ConditionDataCorrupt, metav1.ConditionTrue, "")
	})
	e2e.Step(t, "also in another pod", func(t *testing.T) {
		pod, begun := k.etcd.GetPod(t, "main-0"), time.Now()
		if err := k.lab.Client().CoreV1().Pods(k.namespace()).Delete(t.Context(), "main-0", metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		k.wantSequence(t, "main-0", begun, wayUnclean, wayCorrupt)
		if k.etcd.GetPod(t, "main-0").UID == pod.UID {
			t.Error("it is the same pod")
		}
		stopped(t, v1alpha1.ReasonDBCorruptionDetected, alone)
	})
	e2e.Step(t, "also without its database", func(t *testing.T) {
		begun := time.Now()
		down := k.crash(t, "main-0")
		k.lab.Exec(t, "rm", filepath.Join(k.dataDir(t, "main-0"), "member", "snap", "db"))
		down.Heal(t)
		k.wantSequence(t, "main-0", begun, wayUnclean, wayCorrupt)
		stopped(t, v1alpha1.ReasonDBCorruptionDetected, alone)
	})
	e2e.Step(t, "also without anything", func(t *testing.T) {
		k.wipe(t, "main-0")
		stopped(t, v1alpha1.ReasonNoPermit, "has been used, so a second cluster is never bootstrapped")
	})
}
