package estimate

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	mib, gib = 1 << 20, 1 << 30
	second   = time.Second
)

// TestEstimatesMatchMeasurements compares the estimates with times that were measured on real clusters.
func TestEstimatesMatchMeasurements(t *testing.T) {
	const large = 1900 * mib
	for name, c := range map[string]struct {
		estimate, measured time.Duration
		factor             float64
	}{
		"copy of 200 MiB, warm": {Member{Database: 200 * mib, LastPass: 200 * time.Millisecond}.CopyDowntime(), 4 * second, 1.5},
		"copy of 200 MiB, cold": {Member{Database: 200 * mib, LastPass: 3 * second}.CopyDowntime(), 8900 * time.Millisecond, 1.5},
		"copy of 2 GiB, warm":   {Member{Database: 2 * gib, LastPass: 3 * second}.CopyDowntime(), 16500 * time.Millisecond, 1.5},
		"copy of 2 GiB, cold":   {Member{Database: 2 * gib, LastPass: 19 * second}.CopyDowntime(), 45 * second, 1.5},
		"copy under etcd-druid": {Member{ReadyTakes: 18 * second, LastPass: time.Millisecond}.CopyDowntime(), 20600 * time.Millisecond, 1.5},
		"second copy on a busy node": {
			Member{Database: large, LastPass: 4 * second, Previous: &Measured{Database: large, Down: 39 * second, LastPass: 4 * second}}.CopyDowntime(),
			28 * second, 1.5,
		},
		"restart of 2 GiB, cold":  {Member{Database: 2 * gib}.Restart(), 25 * second, 1.5},
		"passes before the stop":  {Member{Database: large}.BackgroundCopy(), 76 * second, 2},
		"rejoin under etcd-druid": {Member{Sidecar: true, ReadyTakes: 18 * second}.Rejoin(), 45 * second, 1.5},
		"defragmentation, warm":   {Defragmentation(2064*mib, 0), 23 * second, 1.5},
		"the same on a fast disk": {Defragmentation(1030*mib, 0), 5 * second, 2},
		"defragmentation, cold":   {Defragmentation(2064*mib, gib), 121 * second, 1.5},
		"comparison on two cores": {Comparison(2*gib, 2*gib, 2*gib), 150 * second, 2},
	} {
		if ratio := float64(c.estimate) / float64(c.measured); ratio > c.factor || ratio < 1/c.factor {
			t.Errorf("%s: estimated %s and measured %s, want them within a factor of %.1f", name, c.estimate, c.measured, c.factor)
		}
	}
}

func TestCopyDowntime(t *testing.T) {
	const database = 10 * diskRate // etcd reads it in 10 seconds.
	previous := &Measured{Database: database, Down: 43 * second, LastPass: 3 * second}
	for name, c := range map[string]struct {
		member Member
		want   time.Duration
	}{
		"etcd's start counts":                 {Member{Database: database, LastPass: 2 * second}, 16 * second},
		"a probe's delay overlaps the start":  {Member{Database: database, LastPass: 2 * second, ReadyTakes: 15 * second}, 21 * second},
		"an attachable disk adds a wait":      {Member{Database: database, LastPass: 2 * second, Attachable: true}, 26 * second},
		"the last pass is unknown":            {Member{Database: database}, 24 * second},
		"a single mount copies all data":      {Member{Database: database, SingleMount: true}, 31 * second},
		"the previous member corrects it":     {Member{Database: database, LastPass: 2 * second, Previous: previous}, 42 * second},
		"the previous member has attached":    {Member{Database: database, LastPass: 2 * second, Previous: previous, Attachable: true}, 42 * second},
		"the previous member was smaller":     {Member{Database: 2 * database, LastPass: 2 * second, Previous: previous}, 52 * second},
		"the previous last pass is the basis": {Member{Database: database, SingleMount: true, Previous: previous}, 43 * second},
	} {
		if got := c.member.CopyDowntime(); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestComparison(t *testing.T) {
	if got := Comparison(-1, 0, 0); got != 3*Step {
		t.Errorf("empty databases take %s, want %s", got, 3*Step)
	}
	if got, want := Comparison(10*snapshotRate, 20*snapshotRate), 30*second+2*Step; got != want {
		t.Errorf("large databases take %s, want %s", got, want)
	}
}

// TestTimeoutsFitLargestMember checks the scaled timeouts against a member of 8 GiB, even without their fixed parts.
func TestTimeoutsFitLargestMember(t *testing.T) {
	const database = 8 * gib
	if got, needed := StartTimeout(0, database), timeFor(3*database, diskRate); got < needed {
		t.Errorf("a start may take %s, but validating the database and reading it and the WAL take %s", got, needed)
	}
	// etcd read 1.9 GiB page by page in 92 seconds with a cold cache.
	if got, needed := Timeout(0, database), 92*second*80/19; got < needed {
		t.Errorf("a compaction may take %s, but reading each page takes %s", got, needed)
	}
	if got := Timeout(time.Minute, -1); got != time.Minute {
		t.Errorf("an unknown size gives %s, want the fixed part", got)
	}
}

func TestPassLeft(t *testing.T) {
	for name, c := range map[string]struct {
		done          int64
		elapsed, want time.Duration
	}{
		"too early":                   {500, 2 * second, 0},
		"too little is copied":        {10, 10 * second, 0},
		"the elapsed time is unknown": {500, 0, 0},
		"stable":                      {250, 10 * second, 30 * second},
		"slow but stable":             {50, time.Minute, 19 * time.Minute},
		"nothing is copied":           {0, time.Minute, 0},
		"complete":                    {1000, time.Minute, 0},
	} {
		if got, ok := PassLeft(c.done, 1000, c.elapsed); got != c.want || ok != (c.want > 0) {
			t.Errorf("%s: got %s, %t; want %s", name, got, ok, c.want)
		}
	}
}

func TestMembersLeft(t *testing.T) {
	start := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	at := func(seconds time.Duration) *metav1.Time { return &metav1.Time{Time: start.Add(seconds * second)} }
	type member = v1alpha1.TaskMemberStatus
	slow := member{Phase: v1alpha1.TaskMemberDone, StartedAt: at(-300), FinishedAt: at(0)}
	done := member{Phase: v1alpha1.TaskMemberDone, StartedAt: at(0), FinishedAt: at(60)}
	current := member{Phase: v1alpha1.TaskMemberInProgress, StartedAt: at(60)}
	pending, skipped := member{Phase: v1alpha1.TaskMemberPending}, member{Phase: v1alpha1.TaskMemberSkipped}
	for name, c := range map[string]struct {
		members   []member
		desired   v1alpha1.TaskDesired
		now, want time.Duration
	}{
		"no member is done":          {[]member{current, pending}, v1alpha1.DesiredRun, 70, 0},
		"one member is done":         {[]member{done, current, pending, skipped}, v1alpha1.DesiredRun, 70, 110},
		"the latest member counts":   {[]member{done, slow, current}, v1alpha1.DesiredRun, 70, 50},
		"the current one is late":    {[]member{done, current, pending}, v1alpha1.DesiredRun, 130, 0},
		"the next one doesn't begin": {[]member{done, pending}, v1alpha1.DesiredRun, 130, 0},
		"all are done":               {[]member{done}, v1alpha1.DesiredRun, 70, 0},
		"paused":                     {[]member{done, current, pending}, v1alpha1.DesiredPaused, 70, 0},
	} {
		task := &v1alpha1.EtcdMemberTask{}
		task.Spec.Desired, task.Status.Members = c.desired, c.members
		if got, ok := MembersLeft(task, at(c.now).Time); got != c.want*second || ok != (c.want > 0) {
			t.Errorf("%s: got %s, %t; want %ds", name, got, ok, c.want)
		}
	}
}

func TestLargestDatabase(t *testing.T) {
	task := &v1alpha1.EtcdMemberTask{}
	task.Status.Members = []v1alpha1.TaskMemberStatus{{}, {Copy: &v1alpha1.TaskCopy{Total: resource.NewQuantity(3*gib, resource.BinarySI)}}}
	cluster := &model.Cluster{Members: []model.Member{{}}}
	if got := LargestDatabase(cluster, task); got != 3*gib {
		t.Errorf("without a reported size: got %d, want the size of the copy", got)
	}
	cluster.Members = append(cluster.Members, model.Member{DBSize: model.Known(int64(2*gib), model.SourceLive, time.Time{})})
	if got := LargestDatabase(cluster, task); got != 2*gib {
		t.Errorf("got %d, want the reported size", got)
	}
}

func TestFormat(t *testing.T) {
	for d, want := range map[time.Duration]string{0: "1s", 12400 * time.Millisecond: "12s", 43 * second: "45s", 141 * second: "2m20s", 407 * second: "7m"} {
		if got := Format(d); got != want {
			t.Errorf("%s: got %q, want %q", d, got, want)
		}
	}
}
