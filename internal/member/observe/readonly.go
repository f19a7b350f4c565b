package observe

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Crash has the ends of the logs of those containers of a member's pod that mount its data volume.
type Crash struct {
	Logs []ContainerLog
}

// ContainerLog is the end of the log of one run of a container.
type ContainerLog struct {
	Container string
	// MountPath is where the container mounts the data volume.
	MountPath string
	Text      string
}

// reasonReadOnly is the reason of condition DataVolumeReadOnly, which is the same as the agent's.
const reasonReadOnly = "ReadOnlyFileSystem"

// readOnlyError matches the error EROFS, with its path if there is one. etcd's errors for a failed sync of its WAL or database have no path.
var readOnlyError = regexp.MustCompile(`(?i)(?:(/[^\s:"']*): |(?:failed to save Raft hard state|failed to commit tx)[^/]*)read-only file system`)

// showsReadOnly reports whether a write to the data volume has failed because the file system is read-only.
func (l ContainerLog) showsReadOnly() bool {
	for line := range strings.Lines(l.Text) {
		match := readOnlyError.FindStringSubmatch(line)
		if match != nil && (match[1] == "" || strings.HasPrefix(match[1]+"/", strings.TrimSuffix(l.MountPath, "/")+"/")) {
			return true
		}
	}
	return false
}

// publishReadOnly sets volume.readOnly and condition DataVolumeReadOnly while the logs of a member that is down show a read-only volume.
// Otherwise both are absent, because nothing shows from outside that a volume is writable.
func (u *update) publishReadOnly(next, before *v1alpha1.EtcdMemberStatus) {
	condition := meta.FindStatusCondition(before.Conditions, v1alpha1.ConditionDataVolumeReadOnly)
	if u.Answers() || before.Observation == nil {
		condition = nil
	}
	if u.Crash != nil {
		condition = u.readOnlyCondition(condition)
	}
	if next.Volume = next.Volume.DeepCopy(); next.Volume != nil {
		next.Volume.ReadOnly = nil
	}
	if condition == nil {
		return
	}
	if next.Volume == nil {
		next.Volume = &v1alpha1.Volume{}
	}
	next.Volume.ReadOnly, next.Conditions = new(true), append(next.Conditions, *condition)
}

// readOnlyCondition returns the condition that follows from the logs. It returns nil if they do not show a read-only volume.
func (u *update) readOnlyCondition(published *metav1.Condition) *metav1.Condition {
	for _, l := range u.Crash.Logs {
		switch {
		case !l.showsReadOnly():
		case published != nil:
			return published
		default:
			return &metav1.Condition{
				Type: v1alpha1.ConditionDataVolumeReadOnly, Status: metav1.ConditionTrue, Reason: reasonReadOnly, LastTransitionTime: *stamp(u.At),
				Message: "container " + l.Container + " logs that it cannot write to the data volume, because the file system is read-only",
			}
		}
	}
	return nil
}
