package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
)

// shown is what 'status -o json' prints of a cluster, as far as the truth can tell it wrong.
type shown struct {
	Metadata struct{ Name, Namespace string }
	Verdict  verdict.Verdict
	Reason   string
	Leader   string
	Wanted   int
	Quorum   struct {
		State                            tally.QuorumState
		Voters, Healthy, Unknown, Needed int
	}
	Members []struct {
		Name, Role, ID, ClusterID, Reason string
		Health                            tally.Health
	}
	Findings []struct {
		Code, Subject string
		Severity      finding.Severity
	}
}

// TestDruidTruth compares what the plugin makes of captured objects with what the members themselves answered a few seconds
// later. The objects don't tell everything: a member may be Unknown, but only for a reason that can be found in them, and one
// that has gone may be taken to be healthy, but only while nothing in them tells that it has.
func TestDruidTruth(t *testing.T) {
	for _, state := range druidStates(t) {
		t.Run(state, func(t *testing.T) {
			live, objects := readLive(t, state), readCaptured(t, state)
			r := here(t, "status", "-f", objectsOf(state), "-n", live.Namespace, "etcd/"+live.Etcd, "-o", "json")
			r.want(t, 0, "")
			var got shown
			if err := json.Unmarshal([]byte(r.stdout), &got); err != nil {
				t.Fatalf("%v: %s", err, r.stdout)
			}
			wanted := objects.wanted(live.Etcd)
			if got.Wanted != wanted || got.Metadata.Name != live.Etcd {
				t.Errorf("%s wants %d members, and %s is shown to want %d", live.Etcd, wanted, got.Metadata.Name, got.Wanted)
			}
			truthOfMembers(t, got, live, objects)
			truthOfLeader(t, got, live, objects)
			truthOfVerdict(t, got, live, objects)
		})
	}
}

func truthOfMembers(t *testing.T, got shown, live askedCluster, objects captured) {
	t.Helper()
	rows := map[string]bool{}
	ids := map[string]string{}
	for _, row := range got.Members {
		rows[row.Name] = true
		m, s := live.member(row.Name), objects.member(t, row.Name)
		if other, again := ids[row.ID]; again && row.ID != "" {
			t.Errorf("%s and %s have the same ID %s", other, row.Name, row.ID)
		}
		ids[row.ID] = row.Name
		switch {
		case row.Health == tally.Healthy && m.learner():
			t.Errorf("%s is Healthy, and truly it is a learner: %+v", row.Name, s)
		case row.Health == tally.Healthy && !s.grounded():
			t.Errorf("%s is Healthy without grounds in the objects: %+v", row.Name, s)
		case row.Health != tally.Healthy && m.healthy():
			if row.Health != tally.Unknown {
				t.Errorf("%s is %s (%s), and truly it serves: it may be Healthy, or Unknown because %s", row.Name, row.Health, row.Reason, cmp.Or(s.doubtful(), "nothing lets it be in doubt"))
			} else if s.doubtful() == "" {
				t.Errorf("%s is Unknown (%s), and nothing in the objects lets it be in doubt: %+v", row.Name, row.Reason, s)
			}
		}
		// An ID in a Lease that was renewed since etcd was started is the running etcd's.
		if m.Status != nil && s.current() && s.ready {
			if row.ID != m.id() {
				t.Errorf("%s has ID %q, and truly it is %s", row.Name, row.ID, m.id())
			}
			if cluster := hexID(m.Status.Header.ClusterID); row.ClusterID != cluster {
				t.Errorf("%s has cluster ID %q, and truly it is %s", row.Name, row.ClusterID, cluster)
			}
		}
	}
	for i := range objects.wanted(live.Etcd) {
		if name := fmt.Sprintf("%s-%d", live.Etcd, i); !rows[name] {
			t.Errorf("there is no row of %s; there are of %v", name, slices.Sorted(maps.Keys(rows)))
		}
	}
}

// changeShows is how long it may take until a change of leadership is in all Leases: the sidecars renew them every 10 s, and
// take some time for it.
const changeShows = 15 * time.Second

func truthOfLeader(t *testing.T, got shown, live askedCluster, objects captured) {
	t.Helper()
	leader := live.leader(t)
	leaders := 0
	for _, row := range got.Members {
		s := objects.member(t, row.Name)
		switch row.Role {
		case "Leader":
			if leaders++; leaders > 1 {
				t.Errorf("%s is shown to lead, and another one too", row.Name)
			}
			if row.Name != leader && (!s.current() || live.Time.Sub(s.renewed) < changeShows) {
				t.Errorf("%s is shown to lead, by a Lease of %s before it was asked, and truly %q does", row.Name, live.Time.Sub(s.renewed), leader)
			}
		case "Member", "":
			if row.Name == leader && s.current() && s.ready && s.role() == "Leader" {
				t.Errorf("%s leads, and its Lease says so, and its role is %q", row.Name, row.Role)
			}
		default:
			// A Lease says Member of a learner, too.
			t.Errorf("%s has role %q, which no object proves", row.Name, row.Role)
		}
	}
	if got.Leader == "" || got.Leader == leader {
		return
	}
	if s := objects.member(t, got.Leader); !s.current() || live.Time.Sub(s.renewed) < changeShows {
		t.Errorf("%s is said to lead, and truly %q does", got.Leader, leader)
	}
}

func truthOfVerdict(t *testing.T, got shown, live askedCluster, objects captured) {
	t.Helper()
	wanted := objects.wanted(live.Etcd)
	truth := live.verdict(t, wanted)
	voters, serving, needed := live.quorum(t, wanted)
	// What the objects can't tell: members that are gone and look alive, and members that are alive and in doubt.
	deceptive, doubtful := 0, 0
	for i := range wanted {
		name := fmt.Sprintf("%s-%d", live.Etcd, i)
		m, s := live.member(name), objects.member(t, name)
		switch {
		case !m.healthy() && s.grounded():
			deceptive++
		case m.healthy() && s.doubtful() != "":
			doubtful++
		}
	}
	var allowed []verdict.Verdict
	switch truth {
	case verdict.Unknown: // allowed below
	case verdict.Hibernated:
		allowed = append(allowed, verdict.Hibernated)
	case verdict.Healthy:
		allowed = append(allowed, verdict.Healthy)
		if !objects.unremarkable(t, live.Etcd) {
			allowed = append(allowed, verdict.Degraded)
		}
	case verdict.Degraded:
		allowed = append(allowed, verdict.Degraded)
		// No object of druid's tells of an alarm, or of what a running etcd advertises to its peers.
		if serving+deceptive >= voters && voters == wanted {
			allowed = append(allowed, verdict.Healthy)
		}
	case verdict.Unhealthy:
		// That a member is lost can't always be told from its being restarted.
		allowed = append(allowed, verdict.Unhealthy, verdict.Unknown)
		if serving+deceptive >= needed {
			allowed = append(allowed, verdict.Degraded)
		}
	}
	if serving >= needed && serving-doubtful < needed {
		allowed = append(allowed, verdict.Unknown)
	}
	if !slices.Contains(allowed, got.Verdict) {
		t.Errorf("verdict %s (%s), truly %s: %d of %d voters serve; with %d members that only look alive, and %d in doubt, it may be %v",
			got.Verdict, got.Reason, truth, serving, voters, deceptive, doubtful, allowed)
	}
	if truth == verdict.Hibernated {
		return
	}
	if got.Quorum.State == tally.QuorumHeld && serving+deceptive < needed {
		t.Errorf("quorum is Held, and truly %d of %d voters serve", serving, voters)
	}
	if got.Quorum.State == tally.QuorumIsLost && serving >= needed {
		t.Errorf("quorum is Lost, and truly %d of %d voters serve", serving, voters)
	}
}
