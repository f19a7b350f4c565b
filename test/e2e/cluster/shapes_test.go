package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// shapeRow is a row of the table in docs/contribute/shapes.md.
type shapeRow struct {
	name       string
	options    shapes.Options
	hibernated bool
}

// shapeRows that are named as their kind also run without SOAK=1.
var shapeRows = []shapeRow{
	{name: "plain", options: shapes.Options{Kind: shapes.Plain}},
	{name: "chart", options: shapes.Options{Kind: shapes.Chart}},
	{name: "chart-prestop", options: shapes.Options{Kind: shapes.Chart, PreStop: true, Password: shapes.PasswordVariable}},
	{name: "tls", options: shapes.Options{Kind: shapes.TLS}},
	{name: "odd", options: shapes.Options{Kind: shapes.Odd}},
	{name: "druid", options: shapes.Options{Kind: shapes.Druid}},
	{name: "druid-prefix", options: shapes.Options{Kind: shapes.Druid, Prefix: "seed"}},
	{name: "druid-single", options: shapes.Options{Kind: shapes.Druid, Members: 1}},
	{name: "druid-hibernated", options: shapes.Options{Kind: shapes.Druid}, hibernated: true},
}

// shapeTasks are the table's columns, in the order in which they run. Each prepares its command, and returns the arguments and a check of
// the effect. A refused replacement leaves its member corrupt, so that is the last.
var shapeTasks = []struct {
	name    string
	prepare func(*shapeRun, *testing.T) (args []string, check func())
}{
	{"move-leader", (*shapeRun).moveLeader},
	{"snapshot", (*shapeRun).snapshot},
	{"defrag", (*shapeRun).defrag},
	{"roll-pods", (*shapeRun).rollPods},
	{"roll-volumes", (*shapeRun).rollVolumes},
	{"replace", (*shapeRun).replace},
}

// cheapTask is the only task without SOAK=1. Plugin and controller must both find the members, and log in as root.
const cheapTask = "move-leader"

// notNeeded is in the table for roll-pods on an Etcd: druid never leaves a pod outdated.
const notNeeded = "not needed"

// TestShapes gives each command to each shape as a user would, while clients write. The results must be those that the manual promises.
func TestShapes(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	table := shapeTable(t)
	for _, row := range shapeRows {
		if !e2e.Soaking() && row.name != string(row.options.Kind) {
			continue
		}
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			s := startShapeRun(t, row)
			for _, task := range shapeTasks {
				if (e2e.Soaking() || task.name == cheapTask) && table[row.name][task.name] != notNeeded {
					t.Run(task.name, func(t *testing.T) {
						args, check := task.prepare(s, t)
						s.run(t, append([]string{task.name}, args...), table[row.name][task.name], check)
					})
				}
			}
			if s.hibernated {
				s.Wake(t)
			}
			if !s.corrupt {
				s.writes.Check(t)
			}
		})
	}
}

// shapeTable reads the promised results by shape and task. The table must have exactly the rows and columns of this test.
func shapeTable(t *testing.T) map[string]map[string]string {
	t.Helper()
	const page = "docs/contribute/shapes.md"
	_, text, _ := strings.Cut(string(e2e.MustGet[[]byte](t)(os.ReadFile(e2e.RepoPath(page)))), "\n| shape | `")
	text, _, _ = strings.Cut("| shape | `"+text, "\n\n")
	table, columns := map[string]map[string]string{}, []string(nil)
	for line := range strings.Lines(text) {
		cells := strings.Split(strings.Trim(strings.ReplaceAll(line, "`", ""), "| \n"), " | ")
		switch {
		case columns == nil:
			columns = cells
		case strings.HasPrefix(line, "|-"):
		case len(cells) != len(columns) || len(cells) != 1+len(shapeTasks):
			t.Fatalf("%s: want a shape and %d results in: %s", page, len(shapeTasks), line)
		default:
			table[cells[0]] = map[string]string{}
			for i, cell := range cells {
				table[cells[0]][columns[i]] = cell
			}
		}
	}
	if len(table) != len(shapeRows) {
		t.Fatalf("%s has the shapes %q, and this test has %d", page, slices.Sorted(maps.Keys(table)), len(shapeRows))
	}
	for _, row := range shapeRows {
		for _, task := range shapeTasks {
			want := []string{"works", "refused"}
			if task.name == "roll-pods" && row.options.Kind == shapes.Druid {
				want = []string{notNeeded}
			}
			if got := table[row.name][task.name]; !slices.Contains(want, got) {
				t.Fatalf("%s says %q of %s on shape %s: want one of %q", page, got, task.name, row.name, want)
			}
		}
	}
	return table
}

// shapeRun is a shape on which the tasks run one after the other.
type shapeRun struct {
	*shapes.Cluster
	// test is the shape's own, which outlasts those of its tasks.
	test       *testing.T
	writes     shapes.Writes
	hibernated bool
	// corrupt: a member was damaged and not yet replaced. The writes were checked before.
	corrupt bool
}

// garbageBytes are the free pages that a defragmentation finds.
const garbageBytes = 4 << 20

func startShapeRun(t *testing.T, row shapeRow) *shapeRun {
	s := &shapeRun{Cluster: shapes.Start(t, row.options), test: t, hibernated: row.hibernated}
	if e2e.Soaking() {
		s.makeGarbage(t)
	}
	s.StartController(t)
	s.writes = s.Record(t)
	if s.hibernated {
		s.writes.Stop()
		s.Hibernate(t)
	}
	if s.Kind == shapes.TLS { // No pod mounts the client's certificate, so nothing else says where it is.
		s.Lab.Kubectl(t, "annotate", "-n", s.Namespace, s.Ref, v1alpha1.AnnotationCASecret+"="+s.Secrets[0], v1alpha1.AnnotationClientTLSSecret+"="+s.Secrets[1])
	}
	return s
}

func (s *shapeRun) makeGarbage(t *testing.T) {
	client := s.Client(t)
	e2e.WaitFor(t, e2e.Settled, "the database has free pages", func(ctx context.Context) error {
		for range 8 {
			if _, err := client.Put(ctx, "garbage", strings.Repeat("x", garbageBytes/8)); err != nil {
				return err
			}
		}
		last, err := client.Put(ctx, "garbage", "")
		if err == nil {
			_, err = client.Compact(ctx, last.Header.Revision, clientv3.WithCompactPhysical())
		}
		return err
	})
}

// run gives a command. If it works, its effect is checked, and the owner must be able to reconcile. If it is refused, nothing may have changed.
func (s *shapeRun) run(t *testing.T, args []string, want string, check func()) {
	args = append(args, e2e.Patiently)
	if args[0] != "snapshot" {
		args = append(args, "--yes", "--timeout=10m")
		if s.Members == 1 {
			args = append(args, "--allow-downtime")
		}
	}
	before := s.objects(t)
	r := s.Plugin(t, args...)
	got := fmt.Sprintf("exit code %d", r.Code)
	switch {
	case r.Code == 0:
		got = "works"
		check()
		e2e.NoError(t, s.Reconcile(t, s.Storage))
		s.WaitReady(t)
	case r.Code == 3, r.Code == 2 && s.hibernated && strings.Contains(r.Stderr, s.Ref): // an error about the cluster, not about the usage
		got = "refused"
		if d := cmp.Diff(before, s.objects(t)); d != "" {
			t.Errorf("the refused command has replaced objects (-before +after):\n%s", d)
		}
	}
	if got != want {
		t.Errorf("docs/contribute/shapes.md says %q, and the result is: %s", want, got)
	}
}

// objects are the UIDs of the StatefulSet, its pods and their claims, by name.
func (s *shapeRun) objects(t *testing.T) map[string]types.UID {
	t.Helper()
	get, client, uids := metav1.GetOptions{}, s.Lab.Client(), map[string]types.UID{}
	note := func(obj metav1.Object, err error) {
		t.Helper()
		e2e.NoError(t, err)
		uids[obj.GetName()] = obj.GetUID()
	}
	note(client.AppsV1().StatefulSets(s.Namespace).Get(t.Context(), s.Name, get))
	for _, pod := range s.Pods() {
		if !s.hibernated {
			note(client.CoreV1().Pods(s.Namespace).Get(t.Context(), pod, get))
		}
		for _, claim := range s.Claims(pod) {
			note(s.claim(t, claim), nil)
		}
	}
	return uids
}

func (s *shapeRun) claim(t *testing.T, name string) *corev1.PersistentVolumeClaim {
	t.Helper()
	return e2e.MustGet[*corev1.PersistentVolumeClaim](t)(s.Lab.Client().CoreV1().PersistentVolumeClaims(s.Namespace).Get(t.Context(), name, metav1.GetOptions{}))
}

func (s *shapeRun) storageOf(t *testing.T, claim string) shapes.Storage {
	t.Helper()
	spec := s.claim(t, claim).Spec
	return shapes.Storage{Class: *spec.StorageClassName, Size: spec.Resources.Requests.Storage().String()}
}

// noMemberRuns is the check of a command that can have no effect on a hibernated cluster.
func noMemberRuns(t *testing.T) func() {
	return func() { t.Error("the command reports success, and no member runs") }
}

func (s *shapeRun) moveLeader(t *testing.T) ([]string, func()) {
	if s.hibernated {
		return []string{s.Ref}, noMemberRuns(t)
	}
	before := s.Leader(t)
	return []string{s.Ref}, func() {
		if s.Leader(t) == before {
			t.Errorf("%s still leads", before)
		}
	}
}

func (s *shapeRun) snapshot(t *testing.T) ([]string, func()) {
	file := filepath.Join(t.TempDir(), "snapshot.db")
	args := []string{s.Ref, "--to", file}
	if s.hibernated {
		return args, noMemberRuns(t)
	}
	// Whichever member is asked has reached the lowest revision.
	var revisions []int64
	for _, pod := range s.Pods() {
		revisions = append(revisions, s.Status(t, pod).Header.Revision)
	}
	return args, func() {
		out := e2e.MustGet[[]byte](t)(exec.CommandContext(t.Context(), apiserver.Binary(t, "etcd37", "etcdutl"), "snapshot", "status", "-w", "json", file).Output())
		var status struct{ Revision int64 }
		e2e.NoError(t, json.Unmarshal(out, &status))
		if status.Revision < slices.Min(revisions) {
			t.Errorf("the snapshot has revision %d, and the members had %v before", status.Revision, revisions)
		}
	}
}

func (s *shapeRun) defrag(t *testing.T) ([]string, func()) {
	if s.hibernated {
		return []string{s.Ref}, noMemberRuns(t)
	}
	return []string{s.Ref}, func() {
		for _, pod := range s.Pods() {
			if size := s.Status(t, pod).DbSize; size >= garbageBytes {
				t.Errorf("the database of %s still has %d bytes", pod, size)
			}
		}
	}
}

// rollPods changes the template under strategy OnDelete, so that the pods are outdated and only the task replaces them.
func (s *shapeRun) rollPods(t *testing.T) ([]string, func()) {
	patch := func(strategy, annotation string) {
		_, err := s.Lab.TryKubectl(s.test.Context(), "patch", "-n", s.Namespace, s.Ref, "--type=merge", "-p",
			`{"spec":{"updateStrategy":{"type":"`+strategy+`","rollingUpdate":null},"template":{"metadata":{"annotations":{"changed":`+annotation+`}}}}}`)
		e2e.NoError(t, err)
		e2e.WaitFor(s.test, e2e.Settled, "the StatefulSet's controller has seen the change", func(ctx context.Context) error {
			set, err := s.Lab.Client().AppsV1().StatefulSets(s.Namespace).Get(ctx, s.Name, metav1.GetOptions{})
			if err == nil && set.Status.ObservedGeneration < set.Generation {
				err = e2e.ErrNotYet
			}
			return err
		})
	}
	before, ids, rolled := s.objects(t), s.memberIDs(t), false
	patch("OnDelete", `"yes"`)
	t.Cleanup(func() {
		if !rolled {
			patch("RollingUpdate", "null")
		}
	})
	return []string{s.Ref, "--soak=1s"}, func() {
		rolled = true
		patch("RollingUpdate", `"yes"`)
		for name, uid := range s.objects(t) {
			if isPod := slices.Contains(s.Pods(), name); isPod && uid == before[name] {
				t.Errorf("pod %s was not replaced", name)
			}
		}
		if now := s.memberIDs(t); !maps.Equal(now, ids) {
			t.Errorf("members have lost their identity: %x before, %x now", ids, now)
		}
	}
}

func (s *shapeRun) memberIDs(t *testing.T) map[string]uint64 {
	ids := map[string]uint64{}
	for _, pod := range s.Pods() {
		ids[pod] = s.Status(t, pod).Header.MemberId
	}
	return ids
}

func (s *shapeRun) rollVolumes(t *testing.T) ([]string, func()) {
	want := shapes.Storage{Class: lab.ClassExpandable, Size: "320Mi"}
	return []string{s.Ref, "--storage-class", want.Class, "--size", want.Size, "--soak=1s"}, func() {
		for _, pod := range s.Pods() {
			if got := s.storageOf(t, s.Claims(pod)[0]); got != want {
				t.Errorf("the claim of %s has %v, want %v", pod, got, want)
			}
		}
		s.RestartPods(t)
		// The owner's manifests get the new values, except for an Etcd, whose class can't be changed.
		if s.Kind != shapes.Druid {
			s.Storage = want
		}
		if s.Kind == shapes.Odd {
			s.Log = s.storageOf(t, s.Claims(s.Pods()[0])[1])
		}
	}
}

func (s *shapeRun) replace(t *testing.T) ([]string, func()) {
	victim := s.Pods()[0]
	if s.hibernated || s.Members == 1 {
		return []string{s.Ref, s.Member(victim)}, func() { t.Error("the command reports success, and no other member can give the data") }
	}
	if victim == s.Leader(t) {
		victim = s.Pods()[1]
	}
	id, before := s.Status(t, victim).Header.MemberId, s.objects(t)
	s.writes.Check(t)
	checked := s.writes
	s.writes, s.corrupt = s.Record(s.test), true
	if s.Kind == shapes.Druid { // Its sidecar would repair a database that can't be opened.
		alarm := &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: id, Alarm: pb.AlarmType_CORRUPT}
		_, err := pb.NewMaintenanceClient(s.Client(t).ActiveConnection()).Alarm(t.Context(), alarm)
		e2e.NoError(t, err)
	} else {
		s.Corrupt(t, victim)
	}
	return []string{s.Ref, s.Member(victim), "--soak=1s"}, func() {
		s.corrupt = false
		s.WaitReady(t)
		for _, pod := range s.Pods() {
			claim := s.Claims(pod)[0]
			if isNew := s.claim(t, claim).UID != before[claim]; isNew != (pod == victim) {
				t.Errorf("claim %s is a new one: %t", claim, isNew)
			}
		}
		if got, want := s.storageOf(t, s.Claims(victim)[0]), s.storageOf(t, s.Claims(s.Pods()[2])[0]); got != want {
			t.Errorf("the new claim has %v, and those of the other members have %v", got, want)
		}
		s.RestartPods(t)
		checked.Check(t) // The new member has the earlier writes, too.
	}
}
