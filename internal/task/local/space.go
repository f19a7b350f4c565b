package local

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// reportedWithin is the age up to which an agent's report of free space takes precedence over the user's value. The agent reports every
// five minutes.
const reportedWithin = 10 * time.Minute

// addSpace applies the user's values to members whose quota is unknown, or whose free space neither this machine nor an agent has measured.
func (r *Runner) addSpace(c *model.Cluster) {
	now := r.Now()
	r.assumed = nil
	for i := range c.Members {
		m := &c.Members[i]
		if m.DBSizeQuota.Or(0) <= 0 && r.Quota > 0 {
			m.DBSizeQuota = model.Known(r.Quota, model.SourceLive, now)
		}
		reported := m.Volume.Value.AvailableKnown && now.Sub(m.Volume.Time) < reportedWithin
		if reported || r.FreeSpace == 0 {
			continue
		}
		r.assumed = append(r.assumed, m.Name)
		volume := m.Volume.Value
		volume.Available, volume.AvailableKnown = r.FreeSpace, true
		m.Volume = model.Known(volume, model.SourceLive, now)
	}
}
