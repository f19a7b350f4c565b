package roll

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The reasons and messages of the rules about copying.

func refuseNothingToCopy(s *state, m *Member) *Decision {
	return refuse(13, v1alpha1.TaskReasonVolumeNotBound, "a claim of %s has no volume, so there is nothing to copy: give it one with '%s'",
		m.Name, s.replaceCommand(m))
}

func refuseClaimGone(s *state, m *Member) *Decision {
	return refuse(12, v1alpha1.TaskReasonNoClaims, "%s has no claim, so there is nothing to copy, and it would start without data: see '%s'",
		m.Name, advice.Plugin("doctor").For(s.Key))
}

func refuseCorruptSource(s *state, m *Member) *Decision {
	return refuse(8, v1alpha1.TaskReasonAlarm, "%s has alarm CORRUPT, and a copy would be corrupt too: run '%s' first", m.Name, s.replaceCommand(m))
}

func waitStillHasPod(_ *state, m *Member) *Decision {
	return wait(11, v1alpha1.TaskReasonPodTerminating, "the cluster is hibernated, but %s still has a pod", m.Name)
}

func (s *state) oldVolumesKept() string {
	return ": read its log; its old volumes are kept (" + advice.Plugin("archive list").In(s.Key.Namespace).String() + ")"
}

func refuseOtherID(s *state, m *Member) *Decision {
	return refuse(12, v1alpha1.TaskReasonDataNotKept, "%s has ID %s on the copy, and had %s%s", m.Name, m.ID, m.Record.OldID, s.oldVolumesKept())
}

func refuseOlderRevision(s *state, m *Member) *Decision {
	return refuse(12, v1alpha1.TaskReasonDataNotKept, "%s has revision %d on the copy, and had %d%s", m.Name, m.Revision, m.Record.Revision, s.oldVolumesKept())
}

func refuseLostWithPod(_ *state, m *Member) *Decision {
	return refuse(12, v1alpha1.TaskReasonDataNotKept, "%s has revision %d in its new pod, and had %d: stop its clients, check that etcd's data directory is on "+
		"its claim, and restore a snapshot", m.Name, m.Revision, m.Record.Revision)
}
