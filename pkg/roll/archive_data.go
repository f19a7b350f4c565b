package roll

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// archiveData keeps the members' data as it is now: the volumes of stopped members, or snapshots of the volumes of others. It disrupts no member.
var archiveData = procedure{
	once:                (*state).keepData,
	due:                 func(*state, *Member) bool { return false },
	pastPointOfNoReturn: func(*state, *Member) bool { return false },
	advance:             func(s *state, _ *Member) *Decision { return s.keepData() },
}

// SnapshotState is the state of the snapshot that the task has requested of a claim.
type SnapshotState string

const (
	SnapshotNone    SnapshotState = ""
	SnapshotPending SnapshotState = "Pending"
	SnapshotReady   SnapshotState = "Ready"
)

func (s *state) keepData() *Decision {
	switch s.Task.Archive {
	case v1alpha1.ArchiveRetainVolume, v1alpha1.ArchiveVolumeSnapshot:
	default:
		return refuse(7, v1alpha1.TaskReasonNotSupported, "archive mode %s is not supported: use RetainVolume or VolumeSnapshot", s.Task.Archive)
	}
	if s.Storage.Unsupported != "" {
		return refuse(7, v1alpha1.TaskReasonNotSupported, "%s%s", s.Storage.Unsupported, s.fileInstead())
	}
	var next *Decision // what is refused comes before the first step
	for i := range s.Members {
		m := &s.Members[i]
		if !m.Task {
			continue
		}
		if d := observed(s, m); d != nil {
			return d
		}
		if len(m.Claims) == 0 {
			return refuse(4, v1alpha1.TaskReasonNoClaims, "%s has no PersistentVolumeClaim%s", m.Name, s.fileInstead())
		}
		for _, c := range m.Claims {
			switch d := s.keepClaim(m, &c); {
			case d == nil:
			case d.Kind == Refuse:
				return d
			case next == nil, next.Kind == Wait && d.Kind == Act: // snapshots are taken at the same time
				next = d
			}
		}
	}
	if next != nil {
		return next
	}
	return &Decision{Kind: Done, Reason: v1alpha1.TaskReasonSucceeded, Message: "the data is kept until you delete it: see " +
		advice.Plugin("archive list").In(s.Key.Namespace).Quoted()}
}

func (s *state) fileInstead() string {
	return "; save a snapshot file instead: " + advice.Plugin("snapshot").For(s.Key).With("--to FILE").String()
}

// keepClaim is the next step to keep the data of a claim. Nil: it is kept.
func (s *state) keepClaim(m *Member, c *Claim) *Decision {
	switch {
	case !c.Bound:
		return refuse(4, v1alpha1.TaskReasonVolumeNotBound, "claim %s of %s has no volume, and so no data", c.Name, m.Name)
	case s.Task.Archive == v1alpha1.ArchiveVolumeSnapshot && c.Snapshot == SnapshotNone:
		return act(Step{Name: SnapshotClaim, Member: m.Name, Claim: c.Name, UID: c.UID}, "take a VolumeSnapshot of claim %s of %s", c.Name, m.Name)
	case s.Task.Archive == v1alpha1.ArchiveVolumeSnapshot && c.Snapshot == SnapshotPending:
		return wait(0, v1alpha1.TaskReasonArchiving, "the VolumeSnapshot of claim %s is being taken%s", c.Name, advice.Prefixed(": ", c.SnapshotMessage))
	case s.Task.Archive == v1alpha1.ArchiveVolumeSnapshot, c.Kept:
		return nil
	case m.Pod.Exists && !s.Task.ForAction:
		return refuse(4, v1alpha1.TaskReasonMemberRuns, "%s runs, so the data on its volume changes%s", m.Name, s.fileInstead())
	}
	return act(Step{Name: KeepVolume, Member: m.Name, Claim: c.Name, UID: c.UID}, "set volume %s of %s to Retain, and label it", c.Volume, m.Name)
}
