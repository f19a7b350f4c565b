package newcluster

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The restored data must be exactly where etcd will look, because a member that finds no data can bootstrap an empty cluster. A start script
// can hide the directories from the pod's settings, so the old volumes serve as further evidence.

// LayoutOf returns the directories in which a member will look for its data on the new volumes. It combines the members' settings with the
// directories that the survey found.
func LayoutOf(v *restore.View, member string) (restore.Layout, error) {
	if m := v.FindMember(member); v.IsRehearsal() { // No member starts on that data, and the old volumes are not read.
		template, _, _ := strings.Cut(m.Declared.Data, "/")
		return restore.Layout{Data: cmp.Or(template, strings.TrimSuffix(m.Claims[0].Name, "-"+m.NameOfPod())) + "/rehearsal"}, nil
	}
	l, err := layoutWithFiles(v, member)
	return restore.Layout{Data: l.Data, WAL: l.WAL, IDFile: l.IDFile}, err
}

// OtherFiles names the files of a start script that the new volumes will lack. It returns an empty string if no such file is known.
func OtherFiles(v *restore.View) (files string) {
	for _, m := range v.Members {
		l, _ := layoutWithFiles(v, m.Name) // A precondition reports the error.
		files = cmp.Or(files, l.OtherFiles)
	}
	return files
}

func layoutWithFiles(v *restore.View, member string) (model.DataLayout, error) {
	var all []safety.MemberLayout
	own := safety.MemberLayout{Pod: member}
	for _, m := range v.All() {
		known := safety.MemberLayout{Pod: m.NameOfPod(), Declared: m.Declared}
		if d := restore.DataOf(v.Data, m.Name); d != nil && (d.DataPath != "" || d.WALPath == "") { // A WAL alone does not show the data directory.
			// An empty WALPath has two meanings. For usable data, the WAL is in the data directory. For other data, the WAL may be lost, so the empty path
			// must not count as evidence against a --wal-dir in the settings.
			known.Found, known.LogMissing = layoutOfData(d), !history.IsUsable(d) && d.WALPath == ""
		}
		if known.LogMissing && len(m.Claims) > 1 {
			known.Found = model.DataLayout{} // The missing WAL may belong on the other PVC.
		}
		if all = append(all, known); m.Name == member {
			own = known
		}
	}
	l, err := safety.LayoutOf(own.Pod, all)
	if err != nil || !own.Declared.MayNeedFiles || l.IDFile != "" {
		return l, err
	}
	// If the members have lost their volumes, only the archives show the script's files.
	template, _, _ := strings.Cut(l.Data, "/")
	for _, a := range v.Archives {
		found := layoutOfData(&a.Data)
		for _, path := range []*string{&found.Data, &found.IDFile} {
			if below, ok := strings.CutPrefix(*path+"/", restore.ArchiveDir+"/"); ok {
				*path = strings.TrimSuffix(template+"/"+below, "/")
			}
		}
		if strings.HasPrefix(found.IDFile, template+"/") {
			all = append(all, safety.MemberLayout{Pod: cmp.Or(a.Data.Member, own.Pod), Found: found})
		}
	}
	return safety.WithScriptFiles(l, own.Pod, all), nil
}

func layoutOfData(d *v1alpha1.RestoreData) model.DataLayout {
	return model.DataLayout{Data: d.DataPath, WAL: d.WALPath, IDFile: d.IDFile, OtherFiles: d.OtherFiles}
}
