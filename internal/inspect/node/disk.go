package node

import (
	"os"
	"path/filepath"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Disks measures the disks of members that run on this machine. The map caches the path of each endpoint's open database file.
type Disks map[string]string

// Measure adds the disk size and free space to the members of a cluster that was queried by endpoint.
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

// MeasureStopped measures the disk that holds dataDir if this machine's member does not respond. An empty dataDir is ignored.
func MeasureStopped(m *model.Member, dataDir string, now time.Time) {
	if m.Live.Value.Err == "" || dataDir == "" {
		return
	}
	snap := filepath.Join(dataDir, "member", "snap")
	if volume := volumeAt(snap); volume.AvailableKnown {
		volume.Leftover = findDefragLeftover("", snap)
		m.Volume = model.Known(volume, model.SourceLive, now)
	}
}

// findDefragLeftover returns the temporary database that a failed defragmentation left in dir below root, or an empty string if there is none.
func findDefragLeftover(root, dir string) string {
	const writtenWithin = 10 * time.Second // a newer file may belong to a running defragmentation
	copies, _ := filepath.Glob(root + dir + "/db.tmp*")
	for _, file := range copies {
		if info, err := os.Stat(file); err == nil && time.Since(info.ModTime()) > writtenWithin {
			return filepath.Join(dir, info.Name())
		}
	}
	return ""
}
