package roll

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Rule 10: a member that is killed while it defragments must not apply requests twice when it starts again.
func defragmentationSafe(s *state, _ *Member) *Decision {
	for _, m := range s.Members {
		if why := badDefragmentation(m.Version); m.Task && why != "" {
			return refuse(10, v1alpha1.TaskReasonKnownBadVersion, "%s runs etcd %s: %s", m.Name, m.Version, why)
		}
	}
	return nil
}

// slowDefragmentation is how many bytes a second etcd copies at least. On slow volumes it is less than a tenth of what local disks do.
const slowDefragmentation = 50 << 20

// Rule 1: the kubelet does not restart a member that defragments. It answers no liveness probe meanwhile.
func livenessProbeWaits(s *state, _ *Member) *Decision {
	patience := s.Workload.LivenessPatience
	for i := range s.Members {
		m := &s.Members[i]
		if patience == 0 || s.compacts() || !m.Task || m.Record.Phase != v1alpha1.TaskMemberPending || !m.worth(s.Task.MinimumFree) {
			continue
		}
		if needs := time.Duration(m.DBInUse/slowDefragmentation) * time.Second; needs > patience {
			return refuse(1, v1alpha1.TaskReasonLivenessProbe, "%s may need %s to defragment %s, and the liveness probe of the etcd container restarts it after %s without an answer: raise the probe's failureThreshold first",
				m.Name, needs, bytes(m.DBInUse), patience)
		}
	}
	return nil
}

// Rule 4: defragmentation writes a copy, which must fit the volume. It is as large as what compaction leaves.
func roomToDefragment(s *state, _ *Member) *Decision {
	for i := range s.Members {
		if m := &s.Members[i]; !s.compacts() && m.Task && m.Record.Phase == v1alpha1.TaskMemberPending && m.worth(s.Task.MinimumFree) && m.Free >= 0 && m.Free < room(m.DBInUse) {
			return noRoom(m)
		}
	}
	return nil
}
