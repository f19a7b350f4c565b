package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
)

// answer is what etcdctl has got for one question: a value, or an error.
type answer[T any] struct {
	Value T
	Err   string
	// Given says that the question was asked and answered.
	Given bool
}

func (a *answer[T]) UnmarshalJSON(b []byte) error {
	var failed struct {
		Error string `json:"error"`
	}
	if json.Unmarshal(b, &failed) == nil && failed.Error != "" {
		a.Err = failed.Error
		return nil
	}
	a.Given = true
	return json.Unmarshal(b, &a.Value)
}

// header is in every answer of etcd's.
type header struct {
	ClusterID uint64 `json:"cluster_id"`
	MemberID  uint64 `json:"member_id"`
	Revision  int64  `json:"revision"`
}

// askedMember is what one member has answered.
type askedMember struct {
	Member, Endpoint string
	StatusError      string
	StatusLog        string
	Status           *struct {
		Header           header
		Version          string
		DBSize           int64
		DBSizeInUse      int64
		Leader           uint64
		RaftTerm         int64
		RaftIndex        int64
		RaftAppliedIndex int64
		IsLearner        bool
		Errors           []string
	}
	MemberList answer[struct {
		Header  header
		Members []listedMember
	}]
	HashKV answer[struct {
		Header          header
		Hash            uint32
		CompactRevision int64 `json:"compact_revision"`
	}]
	Alarms answer[[]struct {
		MemberID uint64
		Alarm    int
	}]
	// Health is what 'etcdctl endpoint health' says: a linearizable read, and after it whether there are alarms.
	Health []struct {
		Health bool
		Error  string
	}
}

type listedMember struct {
	ID                   uint64
	Name                 string
	PeerURLs, ClientURLs []string
	IsLearner            bool
}

// askedCluster is one cluster's truth at one time.
type askedCluster struct {
	Etcd, Namespace string
	Time            time.Time
	Members         []askedMember
}

// serves says whether the member has answered a linearizable read.
func (m askedMember) serves() bool {
	return len(m.Health) == 1 && (m.Health[0].Health || strings.HasPrefix(m.Health[0].Error, "Active Alarm"))
}

func (m askedMember) learner() bool { return m.Status != nil && m.Status.IsLearner }

// healthy says that the member votes and serves.
func (m askedMember) healthy() bool { return m.Status != nil && m.serves() && !m.learner() }

func (m askedMember) id() string {
	if m.Status == nil {
		return ""
	}
	return hexID(m.Status.Header.MemberID)
}

func hexID(id uint64) string { return strconv.FormatUint(id, 16) }

// readLive reads what the members of a state's cluster have answered.
func readLive(t *testing.T, state string) askedCluster {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(druidDir, state, "live.json"))
	if err != nil {
		t.Fatal(err)
	}
	var clusters []askedCluster
	if err := json.Unmarshal(data, &clusters); err != nil || len(clusters) != 1 {
		t.Fatalf("live.json has %d clusters: %v", len(clusters), err)
	}
	return clusters[0]
}

// member is the answer of a member. The zero value: it was not asked.
func (c askedCluster) member(name string) askedMember {
	for _, m := range c.Members {
		if m.Member == name {
			return m
		}
	}
	return askedMember{}
}

// list is the membership: as those see it who serve, or where nobody serves, as anybody does.
func (c askedCluster) list(t *testing.T) []listedMember {
	t.Helper()
	var of, any []listedMember
	for _, m := range c.Members {
		if !m.MemberList.Given {
			continue
		}
		list := m.MemberList.Value.Members
		any = list
		if !m.serves() {
			continue
		}
		if of != nil && fmt.Sprint(of) != fmt.Sprint(list) {
			t.Fatalf("members that serve see different memberships: %v and %v", of, list)
		}
		of = list
	}
	if of == nil {
		return any
	}
	return of
}

// leader is the name of the member that leads by the word of all that serve.
func (c askedCluster) leader(t *testing.T) string {
	t.Helper()
	leader := ""
	for _, m := range c.Members {
		if !m.serves() || m.Status.Leader == 0 {
			continue
		}
		for _, other := range c.Members {
			if other.id() == hexID(m.Status.Leader) {
				if leader != "" && leader != other.Member {
					t.Fatalf("%s and %s both lead", leader, other.Member)
				}
				leader = other.Member
			}
		}
	}
	return leader
}

// quorum counts: the voters of the membership, those of them that serve, and how many are needed. Where no member has reported the
// membership, it is all members that are wanted.
func (c askedCluster) quorum(t *testing.T, wanted int) (voters, serving, needed int) {
	t.Helper()
	list := c.list(t)
	if list == nil {
		return wanted, 0, wanted/2 + 1
	}
	for _, l := range list {
		if l.IsLearner {
			continue
		}
		voters++
		for _, m := range c.Members {
			if m.id() == hexID(l.ID) && m.healthy() {
				serving++
			}
		}
	}
	return voters, serving, voters/2 + 1
}

// verdict is the true one: by what the members have answered, and by how many of them are wanted.
func (c askedCluster) verdict(t *testing.T, wanted int) verdict.Verdict {
	t.Helper()
	if wanted == 0 {
		return verdict.Hibernated
	}
	voters, serving, needed := c.quorum(t, wanted)
	switch {
	case serving < needed:
		return verdict.Unhealthy
	case serving < voters || voters != wanted || c.alarmed() || c.peerTLSMixed(t):
		return verdict.Degraded
	default:
		return verdict.Healthy
	}
}

// alarmed says that some member raises an alarm.
func (c askedCluster) alarmed() bool {
	return slices.ContainsFunc(c.Members, func(m askedMember) bool { return len(m.Alarms.Value) > 0 })
}

// peerTLSMixed says that some members advertise https to their peers, and some http.
func (c askedCluster) peerTLSMixed(t *testing.T) bool {
	t.Helper()
	schemes := map[string]bool{}
	for _, l := range c.list(t) {
		for _, u := range l.PeerURLs {
			scheme, _, _ := strings.Cut(u, "://")
			schemes[scheme] = true
		}
	}
	return len(schemes) > 1
}
