package safety

import (
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A work volume is a volume that a task has created, and that no member has used (RulePruneOnlyReplaced). Such a volume can be empty, half copied,
// or an old snapshot at a raised revision. A member gets a volume only through the member's own PVC, so a work volume still has the name of the
// task's temporary PVC. That holds for the volumes of every release.

// WorkVolumeWarning is the message of an archive that is a work volume.
const WorkVolumeWarning = "a task has created this work volume, and no member has used the volume. The data may be incomplete or old, whatever the revision is"

var temporaryClaim = regexp.MustCompile(`^(.+-\d+)-(?:restore|copy)-[0-9a-f]{8}$`)

// IsWorkVolume reports whether an archive is a work volume.
func IsWorkVolume(a model.Archive) bool {
	match := temporaryClaim.FindStringSubmatch(a.Claim)
	// The temporary PVC through which an earlier release has read an archive is named after the volume.
	return match != nil && !a.Snapshot && !strings.HasPrefix(a.Name, match[1])
}
