package model

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

// These IDs are from the examples of etcd's documentation, which bootstrap a cluster of three members.
const bootstrapClusterID = "ef37ad9dc622a7c4"

var bootstrapMemberIDs = []string{"8211f1d0f64f3269", "91bc3c398fb3c146", "fd422379fda50e48"}

func TestEmptyMajority(t *testing.T) {
	began := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	type change = func(*Cluster, *Member, int)
	responds := func(ids ...string) change {
		return func(_ *Cluster, m *Member, i int) {
			m.ID, m.ClusterID = Known(ids[i], SourceLive, began), Known(bootstrapClusterID, SourceLive, began)
			for _, id := range ids {
				m.Live.Value.List = append(m.Live.Value.List, Listed{ID: id})
			}
		}
	}
	founders, added := responds(bootstrapMemberIDs...), responds(bootstrapMemberIDs[0], "a1", "a2")
	namesPeers := func(_ *Cluster, m *Member, _ int) { m.PodState.Value.Peers = "e-0 e-1 e-2" }
	inOrder := func(c *Cluster, _ *Member, _ int) { c.Set.Value.PodManagement = "OrderedReady" }
	served := func(_ *Cluster, m *Member, _ int) {
		m.Transitions = []Transition{{State: "Started", Time: began.Add(5 * time.Second)}}
	}
	at := func(index int, f func(*Member)) change {
		return func(_ *Cluster, m *Member, i int) {
			if i == index {
				f(m)
			}
		}
	}
	together, apart := []time.Duration{0, 20 * time.Second, 20 * time.Second}, []time.Duration{0, time.Minute, 2 * time.Minute}
	rejoined := &Restoration{Type: "FromLeader", Status: "Succeeded", End: began.Add(time.Hour)}
	for name, tc := range map[string]struct {
		created []time.Duration
		changes []change
		want    bool
	}{
		"a first start":                           {[]time.Duration{0, time.Second, time.Second}, []change{founders}, false},
		"a first start in order":                  {apart, []change{founders, namesPeers, inOrder}, false},
		"one volume is lost":                      {[]time.Duration{0, 0, time.Hour}, []change{founders}, false},
		"two volumes are lost":                    {together, []change{founders}, true},
		"two are lost one after the other":        {apart, []change{founders}, true},
		"two are lost under OrderedReady":         {apart, []change{founders, inOrder, served}, true},
		"only the pods are known":                 {together, []change{namesPeers}, true},
		"only the transitions are known":          {together, []change{served}, true},
		"two have formed another cluster":         {together, []change{added, at(0, func(m *Member) { m.ClusterID.Value = "c0" })}, true},
		"a scale-up":                              {together, []change{added}, false},
		"a scale-up, and only the pods are known": {together, nil, false},
		"two have rejoined":                       {together, []change{added, served}, false},
		"two have rejoined one after the other":   {apart, []change{served}, false},
		"one has published its rejoin":            {together, []change{served, at(1, func(m *Member) { m.Restoration = rejoined })}, false},
		"a task has replaced one":                 {together, []change{founders, at(1, func(m *Member) { m.Claim.Value.FilledBy = "t" })}, false},
		"a task has restored one":                 {together, []change{founders, at(1, func(m *Member) { m.Claim.Value.RestoredBy = "t" })}, false},
	} {
		t.Run(name, func(t *testing.T) {
			c := Cluster{Set: Known(StatefulSet{PodManagement: "Parallel"}, SourceWorkload, began)}
			for i, after := range tc.created {
				m := Member{Name: fmt.Sprint("e-", i), Claim: Known(Claim{Created: began.Add(after)}, SourceClaim, began)}
				m.PodState = Known(Pod{Created: began.Add(after)}, SourcePod, began)
				for _, f := range tc.changes {
					f(&c, &m, i)
				}
				c.Members = append(c.Members, m)
			}
			var want EmptyMajority
			if tc.want {
				want = EmptyMajority{Empty: []string{"e-1", "e-2"}, Older: []string{"e-0"}, Since: began.Add(tc.created[2])}
			}
			if got := c.EmptyMajority(); !slices.Equal(got.Empty, want.Empty) || !slices.Equal(got.Older, want.Older) || !got.Since.Equal(want.Since) {
				t.Errorf("got %+v, want %+v", got, want)
			}
		})
	}
}

func TestRestoredClusterID(t *testing.T) {
	const derived = 0xef37ad9dc622a7c4
	first, second := RestoredClusterID(derived, "first"), RestoredClusterID(derived, "second")
	if first == derived || second == derived || first == second {
		t.Errorf("two restores of %x have the IDs %x and %x", uint64(derived), first, second)
	}
	if id := fmt.Sprintf("%x", first); !isBootstrapID(id, bootstrapMemberIDs) || isBootstrapID(id, bootstrapMemberIDs[:2]) {
		t.Errorf("the restored ID %s does not show which members have started the cluster", id)
	}
}
