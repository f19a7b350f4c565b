package node

import (
	"os"
	"path/filepath"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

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

// MeasureStopped adds the disk of this machine's member, if that does not answer and has its data in a directory.
func MeasureStopped(m *model.Member, dataDir string, now time.Time) {
	if m.Live.Value.Err == "" || dataDir == "" {
		return
	}
	snap := filepath.Join(dataDir, "member", "snap")
	if volume := volumeAt(snap); volume.AvailableKnown {
		volume.Leftover = leftover("", snap)
		m.Volume = model.Known(volume, model.SourceLive, now)
	}
}

// leftover returns the copy that a failed defragmentation has left in a directory below root. Empty: there is none.
func leftover(root, dir string) string {
	const writtenWithin = 10 * time.Second // while a defragmentation runs
	copies, _ := filepath.Glob(root + dir + "/db.tmp*")
	for _, file := range copies {
		if info, err := os.Stat(file); err == nil && time.Since(info.ModTime()) > writtenWithin {
			return filepath.Join(dir, info.Name())
		}
	}
	return ""
}
