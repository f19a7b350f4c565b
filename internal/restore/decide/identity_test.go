package decide

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestIdentity judges a snapshot of members b0 and b1 at revision 300, for a cluster of member a0 at revision 200.
func TestIdentity(t *testing.T) {
	type data = v1alpha1.RestoreData
	for name, c := range map[string]struct {
		change func(*data, *restore.Original)
		want   v1alpha1.RestoreIdentity
	}{
		"another cluster":                 {func(*data, *restore.Original) {}, v1alpha1.IdentityOther},
		"all members were replaced since": {func(d *data, _ *restore.Original) { d.KnownIDs = append(d.KnownIDs, "b1") }, v1alpha1.IdentitySame},
		"the volume is from before that":  {func(_ *data, o *restore.Original) { o.IDs += " a0" }, v1alpha1.IdentitySame},
		"it was restored since":           {func(d *data, _ *restore.Original) { d.Revision += restore.Bump }, v1alpha1.IdentityUnknown},
		"it has started empty":            {func(d *data, _ *restore.Original) { d.Revision = 1 }, v1alpha1.IdentityUnknown},
		"the same after a restore":        {func(_ *data, o *restore.Original) { o.Revision += restore.Bump }, v1alpha1.IdentityUnknown},
		"a chart was installed again":     {func(d *data, _ *restore.Original) { d.Voters[0].PeerURLs[0] = "http://main-0.peer.ns.svc:2380" }, v1alpha1.IdentityUnknown},
		"removed members are unknown":     {func(d *data, _ *restore.Original) { d.KnownIDs = nil }, v1alpha1.IdentityUnknown},
		"an older agent":                  {func(_ *data, o *restore.Original) { *o = restore.Original{} }, v1alpha1.IdentityUnknown},
	} {
		d, read := sound("main-0", 7, 100), restore.Original{Revision: 300, IDs: "b0 b1"}
		d.MemberID, d.KnownIDs = "a0", []v1alpha1.EtcdID{"a0"}
		c.change(&d, &read)
		w := newWorld(d)
		w.Request.Source, w.Data, w.Members[0].Maker.Made.From = v1alpha1.RestoreFromFile, []data{d}, read
		refusal := restorecheck.AfterChoosing.Check(&w.View)
		isRefused := refusal != nil && refusal.Reason == v1alpha1.TaskReasonNoSource
		if got, why := datasource.Identify(&w.View); got != c.want || isRefused != (got == v1alpha1.IdentityOther) {
			t.Errorf("%s: got %s (%s), want %s, and a refusal only for another cluster", name, got, why, c.want)
		}
	}
}
