package observe

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// The files in testdata are trimmed from what etcd-backup-restore 0.44 has logged and answered in pods of etcd-druid.
var captures = []string{"valid.log", "rejoined.log", "restored.log", "crashed.log", "failed.log", "emptied.log"}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func timeOf(line string) time.Time {
	timestamp, _, _ := strings.Cut(line, " ")
	at, _ := time.Parse(time.RFC3339Nano, timestamp)
	return at
}

// silent takes a sample of a member that does not answer, and whose sidecar has logged these lines.
func (m *member) silent(lines []string) {
	m.Helper()
	m.take(Sample{
		At: m.now.At, Log: new(strings.Join(lines, "")), Replicas: m.now.Replicas, ClusterCreated: m.now.ClusterCreated, HasSidecar: true,
	})
}

// before takes the first sample of a member a minute before a log begins.
func (m *member) before(log string) {
	m.Helper()
	m.now.At, m.now.Revision = timeOf(log).Add(-time.Minute), 1300
	m.sample(nil)
	m.now.LogErr = ""
}

// back takes a sample in which the member answers again, and reads the log if the controller would.
func (m *member) back(log string, change func(*Sample)) {
	m.Helper()
	m.sample(func(s *Sample) {
		s.Log = nil
		change(s)
		if _, needed := LogSince(&m.status, s); needed {
			s.Log = &log
		}
	})
}

// TestRealSidecar: the story is the same whether the member was seen to be down or not, and the sidecar's counters do not repeat it.
func TestRealSidecar(t *testing.T) {
	const full = "MemberObserved DetectedPreviousUncleanExit* "
	for _, c := range []struct {
		name, metrics                      string
		replicas                           int
		answer                             Answer
		history, data, restoration, events string
	}{
		{"valid", "", 3, Answer{Stage: lifecycle.Follower, ID: "a", ClusterID: "c", Revision: 1300},
			full + "DBValidationSucceeded", "False/DBValidationSucceeded", "", ""},
		{"rejoined", "rejoined.metrics", 3, Answer{Stage: lifecycle.Follower, ID: "61b8901dd8c8ec71", ClusterID: "c", Revision: 1300},
			full + "DBCorruptionDetected* WaitingToJoinAsLearner* JoinedAsLearner* PromotedAsVotingMember*", "False/DataReplaced",
			"FromLeader/Succeeded/DataCorrupt lost=false", "Warning DataCorrupt, Normal DataRestored"},
		{"restored", "restored.metrics", 1, Answer{Stage: lifecycle.Leader, ID: "8e9e05c52164694d", ClusterID: "cdf818194e3a8c32", Revision: 1238, Current: true},
			full + "DBValidationFailed* RestorationSucceeded", "False/DataReplaced",
			"FromSnapshot/Succeeded/DataCorrupt lost=true.*ends at revision 1231.*at least 69 revisions", "Warning DataCorrupt, Warning WritesMayBeLost"},
		{"emptied", "", 1, Answer{Stage: lifecycle.Leader, ID: "a", ClusterID: "c", Revision: 1, Current: true},
			full + "DBValidationFailed* ClusterFounded", "False/DataReplaced", "/Succeeded/NoBackup lost=true.*all earlier writes are lost", "Warning WritesMayBeLost"},
	} {
		for _, seenDown := range []bool{false, true} {
			t.Run(fmt.Sprint(c.name, ", seen down: ", seenDown), func(t *testing.T) {
				log, m := read(t, c.name+".log"), running(t, c.replicas, true)
				m.before(log)
				if m.now.At = timeOf(log).Add(20 * time.Second); seenDown {
					m.silent([]string{log})
				}
				for range 3 {
					m.back(log, func(s *Sample) {
						c.answer.At = s.At
						s.Answer, s.Etcd = c.answer, &Etcd{Started: timeOf(log).Add(-time.Second)}
						if c.metrics != "" {
							s.Sidecar, _ = ParseSidecar(read(t, c.metrics))
						}
					})
				}
				if m.history() != c.history || m.data() != c.data {
					t.Errorf("%s, DataCorrupt %s\nwant %s, %s", m.history(), m.data(), c.history, c.data)
				}
				m.want(c.restoration, c.events)
			})
		}
	}
}

// TestPromotionHasItsTime: a log that is ahead of the learner's answer neither ends the restoration early, nor is its end skipped.
func TestPromotionHasItsTime(t *testing.T) {
	log, m := read(t, "rejoined.log"), running(t, 3, true)
	m.before(log)
	m.now.At = timeOf(log)
	m.back(log, func(s *Sample) { s.Stage, s.ID, s.Current = lifecycle.Learner, "61b8901dd8c8ec71", false })
	m.want("FromLeader/InProgress", "Warning DataCorrupt")
	m.back(log, func(s *Sample) { s.Stage = lifecycle.Follower })
	if end := m.status.LastRestoration.EndTime; end == nil || clock(end.Time) != "2026-12-27T04:34:07Z" {
		t.Errorf("it ended at %v: %s", end, m.history())
	}
}

// TestSidecarCrashes: a truncated database ends the sidecar again and again. That is one story, and one Event.
func TestSidecarCrashes(t *testing.T) {
	log, m := read(t, "crashed.log"), running(t, 1, true)
	m.before(log)
	for _, minute := range []string{":31:", ":32:", ":33:"} {
		m.silent([]string{strings.ReplaceAll(log, ":31:", minute)})
	}
	if m.history() != "MemberObserved DetectedPreviousUncleanExit*" || m.data() != "True/DBCorruptionDetected" || m.status.State != "Initializing" {
		t.Errorf("it is %s, with %s and DataCorrupt %s", m.status.State, m.history(), m.data())
	}
	m.want("", "Warning DataCorrupt")
}

// TestRestorationFails: without a quorum the sidecar can't make its member join again. If the member votes later, it has not copied any data.
func TestRestorationFails(t *testing.T) {
	log := read(t, "failed.log")
	unfinished, _, _ := strings.Cut(log, "Failed initialization")
	for log, want := range map[string]string{log: "unable to remove the member", unfinished: "interrupted"} {
		m := running(t, 3, true)
		m.before(log)
		m.silent([]string{log})
		m.now.At = timeOf(log).Add(time.Hour)
		m.back(strings.ReplaceAll(read(t, "valid.log"), "T04:", "T05:"), restart)
		m.want("FromLeader/Failed/DataUnusable lost=false.*"+want, "Warning RestorationFailed")
	}
}

// TestFirstStart: the sidecar of a new member finds neither data nor a backup, and that is no loss.
func TestFirstStart(t *testing.T) {
	log, m := read(t, "emptied.log"), running(t, 1, true)
	m.now.At, m.now.ClusterCreated, m.now.LogErr = timeOf(log), timeOf(log), ""
	m.back(log, func(s *Sample) { s.Etcd, s.Sidecar = &Etcd{Started: timeOf(log)}, &Sidecar{Started: timeOf(log)} })
	if m.history() != "NewSingleNodeClusterCreated* ClusterFounded" {
		t.Error(m.history())
	}
	m.want("", "")

	// Nor is it after an attempt that has failed, and no validation has succeeded then.
	m = running(t, 3, true)
	m.now.At, m.now.LogErr = timeOf(log).Add(time.Hour), ""
	m.silent([]string{read(t, "failed.log")})
	m.back(strings.ReplaceAll(log, "T04:", "T05:"), restart)
	if !strings.HasSuffix(m.history(), "DetectedPreviousUncleanExit* DBValidationFailed* ClusterFounded") {
		t.Error(m.history())
	}
	m.want("FromLeader/Failed", "Warning RestorationFailed")
}

func TestParseSidecar(t *testing.T) {
	leader := read(t, "leader.metrics")
	failing := strings.Replace(leader, `main-1.etcd-main-peer.full.svc:2379",succeeded="true"`, `main-1.etcd-main-peer.full.svc:2379",succeeded="false"`, 1)
	for text, want := range map[string]string{
		leader: "0 0 map[]", failing: "0 0 map[etcd-main-1:1]", read(t, "restored.metrics"): "1 0 map[]", read(t, "rejoined.metrics"): "0 1 map[]",
	} {
		if s, err := ParseSidecar(text); err != nil || fmt.Sprint(s.FromBackup, s.FromLeader, s.FailedDefragmentations) != want {
			t.Errorf("%+v, %v; want %s from\n%s", s, err, want, text)
		}
	}
	if s, err := ParseSidecar("process_start_time_seconds 1.79e+09\n"); err == nil {
		t.Errorf("the metrics of another program: %+v", s)
	}
	s, err := ParseSnapshots([]byte(read(t, "latest.json")))
	if err != nil || s.LastFull.EndRevision != 1 || *s.LastDelta.StartRevision != 97 || s.LastDelta.EndRevision != 239 || clock(s.LastDelta.Timestamp.Time) != "2026-12-27T04:23:50Z" {
		t.Errorf("%+v, %v", s, err)
	}
}

// TestLogInAnyParts: the result does not depend on when the log is read, on lines that are read twice, or on a line that is cut.
func TestLogInAnyParts(t *testing.T) {
	for _, name := range captures {
		lines := slices.Collect(strings.Lines(read(t, name)))
		whole := running(t, 3, true)
		whole.silent(lines)
		want, _ := json.Marshal([]any{whole.status.Transitions, whole.status.LastRestoration, whole.data(), whole.events})
		for seed := range seeds.Range(t, 30) {
			r, m := rand.New(rand.NewPCG(seed, 1)), running(t, 3, true)
			for end := 0; end < len(lines); {
				from := r.IntN(end + 1)
				end = min(len(lines), end+1+r.IntN(12))
				part := slices.Clone(lines[from:end])
				if end < len(lines) {
					part = append(part, lines[end][:r.IntN(len(lines[end]))])
				}
				m.silent(part)
			}
			if got, _ := json.Marshal([]any{m.status.Transitions, m.status.LastRestoration, m.data(), m.events}); string(got) != string(want) {
				t.Fatalf("%s, seed %d:\n%s\nwant\n%s", name, seed, got, want)
			}
		}
	}
}

// TestAnyText: whatever a sidecar logs or answers, in whatever order, the status can be published and its history is possible.
func TestAnyText(t *testing.T) {
	var messages []string
	for _, name := range captures {
		for line := range strings.Lines(read(t, name)) {
			messages = append(messages, line[strings.Index(line, " "):])
		}
	}
	metrics, latest := read(t, "leader.metrics"), read(t, "latest.json")
	stages := []lifecycle.Stage{lifecycle.Unknown, lifecycle.Unknown, lifecycle.Learner, lifecycle.Follower, lifecycle.Leader}
	for seed := range seeds.Range(t, 100) {
		r, m := rand.New(rand.NewPCG(seed, 2)), running(t, 3, true)
		damaged := func(text string) string {
			at := r.IntN(len(text))
			return text[:at] + []string{"", "", `"`, "\xff", "-", " NaN\n", "9999999999999999999999", strings.Repeat("ü", 600)}[r.IntN(8)] + text[at:]
		}
		for range 20 {
			m.sample(func(s *Sample) {
				log := ""
				for i := range r.IntN(15) {
					log += s.At.Add(time.Duration(i-15)*time.Second).Format(time.RFC3339Nano) + damaged(messages[r.IntN(len(messages))])
				}
				s.Log, s.LogErr, s.Stage = &log, "", stages[r.IntN(len(stages))]
				s.Sidecar, _ = ParseSidecar(damaged(metrics))
				if list, err := ParseSnapshots([]byte(damaged(latest))); err == nil {
					search := NewSizeSearch(list, m.status.Snapshots, false)
					search.ReadLog(log)
					s.Snapshots = search.Result()
				}
			})
			if m.now.Answers() && (lifecycle.History(m.status.Transitions).Last() != m.now.Stage || strings.HasPrefix(m.data(), "True")) {
				t.Fatalf("seed %d: it answers as %s, and has %s and DataCorrupt %s", seed, m.now.Stage, m.history(), m.data())
			}
			if len(m.restoration()) > 1100 {
				t.Fatalf("seed %d: the API server would refuse %s", seed, m.restoration())
			}
		}
	}
}
