package local

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// reportedWithin is how old an agent's report of free space may be to count before the user's word. It reports every five minutes.
const reportedWithin = 10 * time.Minute

// addSpace takes the user's word for the free disk space of members that neither Disks nor an agent has measured.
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

// Disks measures the disks of members that run on this machine. It remembers their open database files, by endpoint.
type Disks map[string]string

// Measure adds size and free space to the members of a cluster that was asked at its endpoints.
func (d Disks) Measure(c *model.Cluster, now time.Time) {
	for i := range c.Members {
		m := &c.Members[i]
		if m.Live.Value.Err != "" {
			continue
		}
		endpoint := m.Live.Value.Endpoint
		volume := volumeOf(d[endpoint])
		if !volume.AvailableKnown {
			d[endpoint] = databaseAt(endpoint)
			volume = volumeOf(d[endpoint])
		}
		if volume.AvailableKnown {
			m.Volume = model.Known(volume, model.SourceLive, now)
		}
	}
}
