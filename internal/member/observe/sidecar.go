package observe

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/promtext"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Sidecar has the metrics of etcd-druid's backup sidecar. The counters reset when the sidecar restarts.
type Sidecar struct {
	Started time.Time
	// FromBackup and FromLeader count restorations. FromBackup includes restorations that found no backup and removed the data. FromLeader
	// increases when the member is added as a learner.
	FromBackup, FromLeader int64
	// FailedDefragmentations counts by pod. The leader's sidecar defragments all members.
	FailedDefragmentations map[string]int64
	// Snapshots changes whenever the sidecar takes a snapshot. Zero means that the sidecar knows of no snapshot.
	Snapshots int64
}

// ParseSidecar reads the sidecar's metrics, in the text format of Prometheus.
func ParseSidecar(text string) (*Sidecar, error) {
	page, err := promtext.Parse([]byte(text))
	if err != nil {
		return nil, err
	}
	s, isSidecar := &Sidecar{}, false
	for name, samples := range page {
		isSidecar = isSidecar || strings.HasPrefix(name, "etcdbr_")
		for _, sample := range samples {
			if sample.Value >= 0 && sample.Value < 1<<37 { // This excludes NaN, and times that are too large for JSON.
				s.addSample(name, sample.Labels, int64(sample.Value))
			}
		}
	}
	if !isSidecar || s.Started.IsZero() {
		return nil, errors.New("the metrics do not come from etcd-backup-restore, or lack process_start_time_seconds")
	}
	return s, nil
}

func (s *Sidecar) addSample(name string, labels map[string]string, n int64) {
	succeeded := labels["succeeded"] == "true"
	switch name {
	case "process_start_time_seconds":
		s.Started = time.Unix(n, 0)
	case "etcdbr_snapshot_latest_timestamp":
		s.Snapshots += n
	case "etcdbr_restoration_duration_seconds_count":
		if succeeded && labels["restore"] == "single_node" {
			s.FromBackup += n
		} else if succeeded {
			s.FromLeader += n
		}
	case "etcdbr_defragmentation_duration_seconds_count":
		if endpoint, ok := labels["endpoint"]; ok && !succeeded && n > 0 {
			s.failedAt(endpoint, n)
		}
	}
}

// failedAt counts failed defragmentations for the pod of a client URL.
func (s *Sidecar) failedAt(endpoint string, n int64) {
	u, err := url.Parse(endpoint)
	if err != nil {
		return
	}
	if s.FailedDefragmentations == nil {
		s.FailedDefragmentations = map[string]int64{}
	}
	pod, _, _ := strings.Cut(u.Hostname(), ".")
	s.FailedDefragmentations[pod] += n
}

// SnapshotList is the sidecar's list of the latest snapshots.
type SnapshotList struct {
	v1alpha1.Snapshots
	// deltas are all delta snapshots since the full snapshot, oldest first. The last one is LastDelta.
	deltas []*v1alpha1.Snapshot
}

// ParseSnapshots parses the sidecar's list of the latest snapshots. The list has no sizes.
func ParseSnapshots(text []byte) (*SnapshotList, error) {
	type listed struct {
		Name    string    `json:"snapName"`
		Start   int64     `json:"startRevision"`
		End     int64     `json:"lastRevision"`
		Created time.Time `json:"createdOn"`
	}
	var list struct {
		Full   *listed   `json:"fullSnapshot"`
		Deltas []*listed `json:"deltaSnapshots"`
	}
	if err := json.Unmarshal(text, &list); err != nil {
		return nil, fmt.Errorf("the list of snapshots can't be understood: %w", err)
	}
	convert := func(l *listed) *v1alpha1.Snapshot {
		if l == nil || l.Start < 0 || l.End < 0 {
			return nil
		}
		return &v1alpha1.Snapshot{Name: lifecycle.Clip(l.Name), Timestamp: stamp(l.Created), StartRevision: &l.Start, EndRevision: l.End}
	}
	all := &SnapshotList{LastFull: convert(list.Full)}
	for _, l := range list.Deltas {
		if delta := convert(l); delta != nil {
			all.deltas = append(all.deltas, delta)
		}
	}
	slices.SortStableFunc(all.deltas, func(a, b *v1alpha1.Snapshot) int { return cmp.Compare(a.EndRevision, b.EndRevision) })
	if n := len(all.deltas); n > 0 {
		all.LastDelta = all.deltas[n-1]
	}
	return all, nil
}
