package memberchange

import (
	"errors"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestHealth(t *testing.T) {
	for want, change := range map[Health]func(*Member){
		Healthy:          func(*Member) {},
		NotAsked:         func(m *Member) { m.Unknown = true },
		NotAnswering:     func(m *Member) { m.Answers = false },
		Learner:          func(m *Member) { m.Votes = false },
		NotServing:       func(m *Member) { m.Serves = false },
		NotListedAsVoter: func(m *Member) { m.ListedAsVoter = false },
		Leaving:          func(m *Member) { m.Leaving = true },
	} {
		m := Member{Answers: true, Votes: true, Serves: true, ListedAsVoter: true}
		change(&m)
		if got := m.Health(); got != want || m.HealthyVoter() != (want == Healthy) {
			t.Errorf("%+v has health %d, want %d", m, got, want)
		}
	}
	if (Member{}).HealthyVoter() {
		t.Error("a member of which nothing is known is healthy")
	}
}

func TestQuorumWithout(t *testing.T) {
	for voters, needed := range map[int]int{1: 1, 2: 2, 3: 2, 4: 3, 5: 3} {
		if !QuorumWithout(needed, voters) || QuorumWithout(needed-1, voters) {
			t.Errorf("of %d voters, not exactly %d are needed", voters, needed)
		}
	}
}

func TestCheckAdd(t *testing.T) {
	voter, learner := model.Listed{Name: "a", PeerURLs: []string{"http://a"}}, model.Listed{PeerURLs: []string{"http://b"}, Learner: true}
	for name, test := range map[string]struct {
		list  []model.Listed
		want  Obstacle
		entry int
	}{
		"only other voters":               {[]model.Listed{voter}, NoObstacle, -1},
		"another learner":                 {[]model.Listed{voter, learner}, OtherLearner, 1},
		"its name, beside a learner":      {[]model.Listed{learner, voter, {Name: "c"}}, OldEntry, 2},
		"its URL in an unstarted learner": {[]model.Listed{voter, {PeerURLs: []string{"http://x", "http://c"}, Learner: true}}, OldEntry, 1},
	} {
		if got, entry := CheckAdd(test.list, "c", []string{"http://c"}); got != test.want || entry != test.entry {
			t.Errorf("%s: obstacle %d in entry %d, want %d in %d", name, got, entry, test.want, test.entry)
		}
	}
}

func TestPromotion(t *testing.T) {
	if err := (Promotion{LearnerCluster: "c", Cluster: "c", Committed: 100, Applied: 100}).Check(); err != nil {
		t.Errorf("a learner that has caught up: %v", err)
	}
	for want, p := range map[string]Promotion{
		"applied log entry 99": {LearnerCluster: "c", Cluster: "c", Committed: 100, Applied: 99},
		"belongs to cluster d": {LearnerCluster: "d", Cluster: "c", Committed: 100, Applied: 100},
	} {
		if err := p.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v, want ...%s...", p, err, want)
		}
	}
}

func TestRemoval(t *testing.T) {
	for r, want := range map[Removal]error{{QuorumWithout: true}: nil, {Runs: true, QuorumWithout: true}: ErrRuns, {}: ErrNoQuorum} {
		if err := r.Check(); !errors.Is(err, want) {
			t.Errorf("%+v: %v, want %v", r, err, want)
		}
	}
}
