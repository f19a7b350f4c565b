package removal

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// cluster has a member cp-N with ID aN for each letter: s serves, l lags, d is dead, r rejects our certificate, x serves in another cluster.
func cluster(states string) *model.Cluster {
	c := &model.Cluster{Key: model.Key{Name: "cp"}, Unmanaged: model.ByEndpoints}
	var list []model.Listed
	for i := range states {
		list = append(list, model.Listed{ID: fmt.Sprint("a", i), Name: fmt.Sprint("cp-", i), ClientURLs: []string{"https://node"}})
	}
	for i, state := range states {
		m, live := model.Member{Name: list[i].Name, Pod: list[i].Name}, model.Live{Err: "no answer", Refused: state == 'r'}
		if state != 'd' && state != 'r' {
			live = model.Live{Serves: state != 'l', List: list, Leader: "a1"}
			m.ID, m.ClusterID = model.Known(list[i].ID, model.SourceLive, time.Now()), model.Known(fmt.Sprint(state == 'x'), model.SourceLive, time.Now())
		}
		m.Live = model.Known(live, model.SourceLive, time.Now())
		c.Members = append(c.Members, m)
	}
	return c
}

// TestGuards removes the first member.
func TestGuards(t *testing.T) {
	failed := errors.New("failed")
	for name, tc := range map[string]struct {
		states string
		change func(*Facts)
		want   string
	}{
		"dead":                {"dss", nil, "Step RemoveMember"},
		"two of five dead":    {"dsssd", nil, "Step RemoveMember"},
		"snapshot first":      {"dss", func(f *Facts) { f.Saved = false }, "Step SaveSnapshot"},
		"no snapshot":         {"dss", func(f *Facts) { f.Saved, f.NotSaved = false, failed }, "Refuse StepFailed"},
		"answers":             {"lss", nil, "Refuse MemberRuns"},
		"beside a frozen one": {"ssd", nil, "Refuse MemberRuns"},
		"rejects us":          {"rss", nil, "Refuse MemberRuns"},
		"heard":               {"dss", func(f *Facts) { f.Silent = false }, "Refuse MemberRuns"},
		"no metrics":          {"dss", func(f *Facts) { f.Unheard = failed }, "Refuse NotObserved"},
		"another lags":        {"dsl", nil, "Refuse QuorumAtRisk"},
		"half of four":        {"dssd", nil, "Refuse QuorumAtRisk"},
		"no quorum":           {"dld", nil, "Refuse MembershipNotKnown"},
		"split":               {"dsx", nil, "Refuse SplitCluster"},
		"being scaled":        {"dss", func(f *Facts) { f.View.Operation = "scaling" }, "Refuse OtherOperation"},
		"of a StatefulSet":    {"dss", func(f *Facts) { f.Cluster.Unmanaged = "" }, "Refuse NotSupported"},
	} {
		c := cluster(tc.states)
		task, err := NewTask(c, "cp-0")
		if err != nil {
			t.Fatal(err)
		}
		f := Facts{Cluster: c, View: builder.NewView(c, &model.Workload{}, task, time.Now()), Silent: true, Saved: true}
		if tc.change != nil {
			tc.change(&f)
		}
		if d := Decide(task, f); string(d.Kind)+" "+d.Reason != tc.want {
			t.Errorf("%s: %+v, want %s", name, d, tc.want)
		}
	}
}

func TestNameOrID(t *testing.T) {
	c := cluster("dssss")
	list := c.Members[1].Live.Value.List
	list[3].Name, list[4].Name, list[3].ID = "cp-2", "", "91bc3c398fb3c146"
	for given, want := range map[string]string{
		"cp-0": "{cp-0 a0}", "00A0": "{cp-0 a0}", "a4": "{a4 a4}", "8e9e05c52164694d": "{8e9e05c52164694d 8e9e05c52164694d}",
		"cp-2": "names several members", "": "has no member", "db1": "has no member", "91bc3c388fb3c146": "has no member", "91bc3c98fb3c146": "has no member",
	} {
		task, err := NewTask(c, given)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintf("{%s %s}", task.Spec.Members[0].Name, task.Spec.Members[0].UID)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%q: %s, want %s", given, got, want)
		}
	}
}

func TestNotesWarnOfBadVersion(t *testing.T) {
	for version, want := range map[string]int{"3.5.0": 1, "3.5.1": 0, "3.4.37": 0, "": 0} {
		c := cluster("dss")
		c.Members[1].Version = model.Known(version, model.SourceLive, time.Now())
		c.Members[2].Version = c.Members[1].Version
		notes := Facts{Cluster: c, Silent: true}.Notes()
		if got := strings.Count(strings.Join(notes, "\n"), "Restart them only with the newest 3.5 release"); got != want {
			t.Errorf("etcd %q: the notes are %q, want %d with the way out", version, notes, want)
		}
	}
}
