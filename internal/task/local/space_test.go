package local

import (
	"fmt"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestSpace: what is reported counts before the user's word.
func TestSpace(t *testing.T) {
	now := time.Now()
	c := &model.Cluster{Unmanaged: model.ByEndpoints, Members: []model.Member{
		{Name: "far"},
		{Volume: model.Known(model.Volume{Available: 1, AvailableKnown: true}, model.SourceLive, now), DBSizeQuota: model.Known(int64(2), model.SourceLive, now)},
	}}
	r := &Runner{Now: time.Now, FreeSpace: 7, Quota: 8}
	r.addSpace(c)
	far, reported := c.Members[0], c.Members[1]
	if got := fmt.Sprint(r.assumed, far.Volume.Value.Available, far.DBSizeQuota.Value, reported.Volume.Value.Available, reported.DBSizeQuota.Value); got != "[far] 7 8 1 2" {
		t.Error(got)
	}
}
