package newcluster

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The restored data must be exactly where etcd will look, because a member that finds no data can bootstrap an empty cluster. A start script
// can hide the directories from the pod's settings, so the old volumes serve as further evidence.

// LayoutOf returns the directories in which a member will look for its data on the new volumes. It combines the members' settings with the
// directories that the survey found.
func LayoutOf(v *restore.View, member string) (restore.Layout, error) {
	var all []safety.MemberLayout
	pod := member
	for _, m := range v.All() {
		known := safety.MemberLayout{Pod: m.NameOfPod(), Declared: m.Declared}
		if d := restore.DataOf(v.Data, m.Name); d != nil && (d.DataPath != "" || d.WALPath == "") { // A WAL alone does not show the data directory.
			// An empty WALPath has two meanings. For usable data, the WAL is in the data directory. For other data, the WAL may be lost, so the empty path
			// must not count as evidence against a --wal-dir in the settings.
			known.Found, known.LogMissing = model.DataLayout{Data: d.DataPath, WAL: d.WALPath}, !history.IsUsable(d) && d.WALPath == ""
		}
		if known.LogMissing && len(m.Claims) > 1 {
			known.Found = model.DataLayout{} // The missing WAL may belong on the other PVC.
		}
		if all = append(all, known); m.Name == member {
			pod = known.Pod
		}
	}
	l, err := safety.LayoutOf(pod, all)
	return restore.Layout{Data: l.Data, WAL: l.WAL}, err
}
