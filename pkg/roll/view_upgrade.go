package roll

import (
	"regexp"
	"slices"
	"strconv"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Image is what an upgrade leads to, and how far it is.
type Image struct {
	// Version is etcd's version in the new image. Empty: unknown.
	Version string
	// Recorded: the step that changes the StatefulSet's image was recorded. Changed: it is done. Undone: the old image was, or is about
	// to be, set again.
	Recorded, Changed, Undone bool
	// Compared, Logged and Proven: the members' data were compared before the first stop, each has written a snapshot to disk, and all agree on
	// the new version.
	Compared, Logged, Proven bool
}

var imageVersion = regexp.MustCompile(`:v?(\d+\.\d+\.\d+)(?:[^0-9.@/][^@/]*)?(?:@.*)?$`)

// VersionOfImage is the version in an image's tag, such as 3.6.12 of registry.k8s.io/etcd:3.6.12-0. Empty: the tag has none.
func VersionOfImage(image string) string {
	if m := imageVersion.FindStringSubmatch(image); m != nil {
		return m[1]
	}
	return ""
}

// defaultSnapshotCount is etcd's --snapshot-count since 3.6.
const defaultSnapshotCount = 10000

// entries is how many entries the log needs for each member to write a snapshot to disk.
func (i *Image) entries(snapshotCount string) int {
	n, err := strconv.Atoi(snapshotCount)
	if err != nil || n < 0 {
		n = defaultSnapshotCount
	}
	return n + 100 // a member looks after a batch of entries, and not after each
}

// needsLog reports whether members can have requests in their logs that the new version can't read. 3.5 writes them, and 3.7 panics.
func (i *Image) needsLog(members []Member) bool {
	return safety.Minor(i.Version) == "3.7" && slices.ContainsFunc(members, func(m Member) bool { return safety.Minor(m.Version) == "3.6" })
}
