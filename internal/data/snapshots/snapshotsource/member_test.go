package snapshotsource

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestChooseMember: the snapshot is taken from a follower that serves, never from a corrupt member or one of several clusters unless it is named.
func TestChooseMember(t *testing.T) {
	member := func(name, id, cluster string, change ...func(*model.Live)) model.Member {
		live := model.Live{Serves: true, Leader: "a"}
		for _, c := range change {
			c(&live)
		}
		return model.Member{
			Name: name, ID: model.Known(id, model.SourceLive, time.Time{}), ClusterID: model.Known(cluster, model.SourceLive, time.Time{}),
			Live: model.Known(live, model.SourceLive, time.Time{}),
		}
	}
	corrupt := func(ids ...string) func(*model.Live) {
		return func(l *model.Live) {
			for _, id := range ids {
				l.Alarms = append(l.Alarms, model.Alarm{MemberID: id, Type: "CORRUPT"})
			}
		}
	}
	for name, tc := range map[string]struct {
		members   []model.Member
		asked     string
		want, err string
	}{
		"a follower":        {[]model.Member{member("m0", "a", "c"), member("m1", "b", "c")}, "", "m1", ""},
		"the follower lags": {[]model.Member{member("m0", "a", "c"), member("m1", "b", "c", func(l *model.Live) { l.Serves = false })}, "", "m0", ""},
		"one is corrupt":    {[]model.Member{member("m0", "a", "c", corrupt("b")), member("m1", "b", "c")}, "", "m0", ""},
		"it is named":       {[]model.Member{member("m0", "a", "c", corrupt("b")), member("m1", "b", "c")}, "m1", "m1", ""},
		"all are corrupt":   {[]model.Member{member("m0", "a", "c", corrupt("a", "b")), member("m1", "b", "c")}, "", "", "specify that member with --member"},
		"any may be":        {[]model.Member{member("m0", "a", "c", corrupt("")), member("m1", "b", "c")}, "", "", "specify that member with --member"},
		"two clusters":      {[]model.Member{member("m0", "a", "c"), member("m0", "a", "d")}, "", "", "different clusters"},
		"a wrong name":      {[]model.Member{member("m0", "a", "c")}, "n0", "", "sts/main has no member n0. The cluster has m0"},
		"nobody answers":    {nil, "", "", "no member of sts/main responds"},
	} {
		t.Run(name, func(t *testing.T) {
			c := model.Cluster{Key: model.Key{Kind: model.KindStatefulSet, Namespace: "default", Name: "main"}, Members: tc.members}
			m, err := ChooseMember(&c, tc.asked, "doctor")
			switch {
			case tc.err != "":
				if err == nil || !strings.Contains(err.Error(), tc.err) {
					t.Errorf("error %v, want %q", err, tc.err)
				}
			case err != nil || m.Name != tc.want:
				t.Errorf("%v, %v; want %s", m, err, tc.want)
			}
		})
	}
}

// TestClientURLs: another pod can't reach a member's loopback, and a learner serves no snapshots.
func TestClientURLs(t *testing.T) {
	live := model.Live{List: []model.Listed{
		{Name: "main-0", ClientURLs: []string{"https://main-0.main-peer:2379", "https://127.0.0.1:2379"}},
		{Name: "main-1", ClientURLs: []string{"https://localhost:2379", "https://[::1]:2379"}},
		{Name: "main-2", ClientURLs: []string{"https://main-2.main-peer:2379"}, Learner: true},
	}}
	c := &model.Cluster{Members: []model.Member{{Live: model.Known(live, model.SourceLive, time.Time{})}, {Live: model.Known(live, model.SourceLive, time.Time{})}}}
	if got := ClientURLs(c); !slices.Equal(got, []string{"https://main-0.main-peer:2379"}) {
		t.Error(got)
	}
}

func TestDivergedMemberNeedsName(t *testing.T) {
	c := &model.Cluster{}
	for name, revision := range map[string]int64{"a": 9, "b": 1_000_000_018} {
		c.Members = append(c.Members, model.Member{
			Name: name, Live: model.Known(model.Live{Serves: true}, model.SourceLive, time.Time{}),
			Revision: model.Known(revision, model.SourceLive, time.Time{}), RaftAppliedIndex: model.Known(int64(87), model.SourceLive, time.Time{}),
		})
	}
	for name, chosen := range map[string]bool{"": false, "b": true} {
		if m, err := ChooseMember(c, name, "doctor"); (m != nil) != chosen {
			t.Errorf("name %q: got %v and %v", name, m, err)
		}
	}
}

func TestDifferingMemberNeedsName(t *testing.T) {
	c := &model.Cluster{}
	for id, result := range map[string]model.ComparisonResult{"leader": model.ComparisonEqual, "follower": model.ComparisonDiffers} {
		c.Members = append(c.Members, model.Member{
			Name: id, ID: model.Known(id, model.SourceLive, time.Time{}), PublishedComparison: &model.Comparison{Result: result, MemberID: id},
			Live: model.Known(model.Live{Serves: true, Leader: "leader"}, model.SourceLive, time.Time{}),
		})
	}
	for name, want := range map[string]string{"": "leader", "follower": "follower"} {
		if m, err := ChooseMember(c, name, "doctor"); err != nil || m.Name != want || IsDisputed(c, m) != (want == "follower") {
			t.Errorf("name %q: got %v and %v", name, m, err)
		}
	}
	c.Member("follower").PublishedComparison.Result = model.ComparisonDisputed
	if !IsDisputed(c, c.Member("leader")) {
		t.Error("a dispute does not cover all members")
	}
}
