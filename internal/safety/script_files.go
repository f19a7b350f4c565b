package safety

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A new volume gets etcd's data, and the file in which a start script keeps the member's ID. Other files are not copied, because they may describe
// the old member.

// WithScriptFiles adds the files of a start script to a pod's directories. The first member that has an ID file shows where the file belongs. The
// other files are those of the first member with data.
func WithScriptFiles(l model.DataLayout, pod string, members []MemberLayout) model.DataLayout {
	if i := slices.IndexFunc(members, func(m MemberLayout) bool { return m.Found.Data != "" }); i >= 0 {
		l.OtherFiles = members[i].Found.OtherFiles
	}
	for _, m := range members {
		for _, rename := range renames {
			if renamed := rename(m.Found, m.Pod, pod); renamed.Data == l.Data {
				l.IDFile = cmp.Or(l.IDFile, renamed.IDFile)
			}
		}
	}
	return l
}

// WarnOfOtherFiles names the files that a new volume will lack. It returns an empty string if there are none.
func WarnOfOtherFiles(files string) string {
	if files == "" {
		return ""
	}
	return "a script starts etcd, and the new volumes will lack " + files + ". If the script needs these files, etcd will not start"
}
