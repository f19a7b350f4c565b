package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestClaimsDeletedWhileHibernated(t *testing.T) {
	for name, c := range map[string]struct {
		kind model.Kind
		// These fields list ordinals.
		withClaim, initial, published string
		// lost is empty if no finding is expected.
		lost string
	}{
		"all PVCs exist":                      {model.KindStatefulSet, "012", "012", "012", ""},
		"a cluster that has never run":        {model.KindStatefulSet, "", "012", "", ""},
		"a single member":                     {model.KindStatefulSet, "0", "", "", ""},
		"a leftover of an earlier size":       {model.KindStatefulSet, "0124", "012", "", ""},
		"only the template names the members": {model.KindStatefulSet, "0", "012", "", "12"},
		"only the ordinals show a gap":        {model.KindStatefulSet, "2", "", "", "01"},
		"only the EtcdMembers remain":         {model.KindStatefulSet, "", "", "012", "012"},
		"a minority":                          {model.KindStatefulSet, "01", "", "012", "2"},
		"a minority under etcd-druid":         {model.KindEtcd, "01", "", "012", ""},
		"a single member under etcd-druid":    {model.KindEtcd, "", "", "0", ""},
		"a majority under etcd-druid":         {model.KindEtcd, "1", "", "012", "02"},
	} {
		cluster := asked(3, scaledToZero)
		pods := func(ordinals string) (names []string) {
			for _, ordinal := range ordinals {
				names = append(names, cluster.Key.Name+"-"+string(ordinal))
			}
			return names
		}
		cluster.Key.Kind, cluster.Hibernation = c.kind, &model.Hibernation{PodsWithClaim: pods(c.withClaim), InitialMembers: pods(c.initial)}
		for _, pod := range pods(c.published) {
			cluster.Members = append(cluster.Members, model.Member{Name: pod, Pod: pod, HasEtcdMember: true, NoPod: true})
		}
		if got := Judge(cluster, Options{Now: now}).Verdict; (got == verdict.Unhealthy) != (c.lost != "") {
			t.Errorf("%s: the verdict is %s", name, got)
		}
		got := findingsOf(cluster, finding.ClaimMissing)
		if c.lost == "" {
			if got != "" {
				t.Errorf("%s: got %q, want no finding", name, got)
			}
			continue
		}
		for _, want := range []string{" of " + strings.Join(pods(c.lost), ", ") + " ", "do not scale up", "kubectl etcdmember restore"} {
			if !strings.Contains(got, want) {
				t.Errorf("%s: want %q in %q", name, want, got)
			}
		}
	}
}

func TestHibernatedWithOnlyArchives(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*model.Cluster, *model.Archive)
		want   verdict.Verdict
	}{
		"a released volume":       {func(*model.Cluster, *model.Archive) {}, verdict.Unhealthy},
		"its successor is gone":   {func(_ *model.Cluster, a *model.Archive) { a.Successor, a.SuccessorGone = "pv-2", true }, verdict.Unhealthy},
		"it has a successor":      {func(_ *model.Cluster, a *model.Archive) { a.Successor = "pv-2" }, verdict.Hibernated},
		"an earlier installation": {func(_ *model.Cluster, a *model.Archive) { a.Time = now.Add(-2 * time.Hour) }, verdict.Hibernated},
		"volumes are unreadable":  {func(_ *model.Cluster, a *model.Archive) { a.State = model.ArchiveUnknown }, verdict.Hibernated},
		"whenScaled is Delete": {func(c *model.Cluster, _ *model.Archive) {
			c.Hibernation.DeletesClaims = true
			c.Members = []model.Member{{Name: c.Key.Name + "-0", Pod: c.Key.Name + "-0", HasEtcdMember: true, NoPod: true}}
		}, verdict.Hibernated},
	} {
		c := asked(3, scaledToZero)
		c.Hibernation, c.Set.Value.Created = &model.Hibernation{}, now.Add(-time.Hour)
		c.Archives = []model.Archive{{Name: "pv-1", State: model.ArchiveKept, Cluster: c.Key, Member: c.Key.Name + "-0", Time: now.Add(-time.Minute)}}
		tc.change(&c, &c.Archives[0])
		if r := Judge(c, Options{Now: now}); r.Verdict != tc.want {
			t.Errorf("%s: got %s and %+v, want %s", name, r.Verdict, r.Findings, tc.want)
		}
	}
}
