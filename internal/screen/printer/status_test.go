package printer

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestColumns: a column that no member fills is left out, unless a person or a script relies on its place.
func TestColumns(t *testing.T) {
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	member := func(name, role string, fill ...func(*health.MemberReport)) health.MemberReport {
		m := health.MemberReport{Name: name, Health: tally.Healthy, Role: role}
		for _, f := range fill {
			f(&m)
		}
		return m
	}
	size := func(m *health.MemberReport) { m.DBSize = model.Known[int64](1<<20, model.SourceLive, now) }
	noBackup := func(m *health.MemberReport) {
		m.Backup = model.Known(time.Time{}, model.SourceSnapshotLease, now)
	}
	source := func(m *health.MemberReport) { m.SourceCluster, m.Health = true, tally.NotJudged }
	all := []string{"MEMBER", "ROLE", "STATE", "HEALTH", "ID", "DB", "IN-USE", "QUOTA%", "REVISION", "LAG", "PEER-TLS", "VOLUME", "BACKUP", "SEEN", "AGE"}
	for name, tc := range map[string]struct {
		members []health.MemberReport
		options StatusOptions
		columns []string
		row     string
	}{
		"nothing is known but the pod's health": {
			[]health.MemberReport{member("main-0", "")}, StatusOptions{}, []string{"MEMBER", "HEALTH"}, "main-0 Healthy",
		},
		"one member of two has a size": {
			[]health.MemberReport{member("main-0", "Leader"), member("main-1", "Follower", size)}, StatusOptions{},
			[]string{"MEMBER", "ROLE", "HEALTH", "DB"}, "main-0 *Leader Healthy <unknown>",
		},
		"that there is no backup is known": {
			[]health.MemberReport{member("main-0", "", noBackup)}, StatusOptions{}, []string{"MEMBER", "HEALTH", "BACKUP"}, "main-0 Healthy ",
		},
		"another cluster's members fill no column": {
			[]health.MemberReport{member("main-0", ""), member("old-0", "", source)}, StatusOptions{}, []string{"MEMBER", "HEALTH"}, "main-0 Healthy",
		},
		"without headers": {
			[]health.MemberReport{member("main-0", "Follower")}, StatusOptions{NoHeaders: true}, all, "main-0 Follower <unknown> Healthy",
		},
		"wide": {
			[]health.MemberReport{member("main-0", "Follower")}, StatusOptions{Wide: true}, allColumns(), "main-0 Follower <unknown> Healthy",
		},
	} {
		t.Run(name, func(t *testing.T) {
			table := memberTable(health.Report{Members: tc.members, At: now}, tc.options, false)
			if !slices.Equal(table.Header, tc.columns) {
				t.Errorf("columns %v, want %v", table.Header, tc.columns)
			}
			if got := strings.Join(table.Rows[0], " "); !strings.HasPrefix(got, tc.row) {
				t.Errorf("first row %q, want %q", got, tc.row)
			}
		})
	}
}

// allColumns are those of -o wide for members in pods.
func allColumns() []string {
	var names []string
	for _, c := range memberColumns {
		if c.name != columnAddress {
			names = append(names, c.name)
		}
	}
	return names
}
