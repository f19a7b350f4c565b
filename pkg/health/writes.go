package health

import (
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The limits that etcd's FAQ gives for 99 of 100 writes.
const (
	fsyncLimit  = 10 * time.Millisecond
	commitLimit = 25 * time.Millisecond
	// enoughWrites make a 99th percentile.
	enoughWrites = 100
	// farTooSlow is how many times its limit a duration must be for a warning.
	farTooSlow = 25
)

// slowWrites compares how long a member's writes take with etcd's limits. A small excess is a notice, since the times are not those of now.
func (j *databaseJudge) slowWrites(m *MemberReport) {
	var parts []string
	severity, worst := Notice, time.Duration(0)
	for _, w := range []struct {
		what  string
		took  model.Latency
		limit time.Duration
	}{{"fsync of its WAL", m.Live.Value.Fsync, fsyncLimit}, {"commit of its database", m.Live.Value.Commit, commitLimit}} {
		if w.took.Count >= enoughWrites && w.took.P99 > w.limit {
			parts = append(parts, fmt.Sprintf("%s %s (limit %s)", w.what, w.took.P99.Round(time.Millisecond), w.limit))
			worst = max(worst, w.took.P99)
			if w.took.P99 >= farTooSlow*w.limit {
				severity = Warning
			}
		}
	}
	if len(parts) > 0 {
		j.find(WritesSlow, severity, m.Name, "writes slowly, p99 since it started: "+strings.Join(parts, ", "), j.advisor.fasterDisk(m.Member))
		j.brief("writes take up to " + worst.Round(time.Millisecond).String())
		j.last().took = worst
	}
}
