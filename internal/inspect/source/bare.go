package source

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/dump"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/etcdfiles"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// maxBareLogs is the maximum number of logs whose text is kept, for use if the files contain no Kubernetes objects.
const maxBareLogs = 20

// ownLines matches log lines that only a member writes. Error messages are not enough, because clients also log etcd's errors.
var ownLines = regexp.MustCompile(`"caller":"(?:etcdmain|etcdserver|rafthttp|mvcc|wal)/| \| (?:etcdmain|etcdserver|rafthttp): `)

// keepBare keeps the text of a log that may be etcd's, and reports whether the file is accounted for without Kubernetes objects.
func (f *fileSink) keepBare(l dump.Log, entries []model.LogEntry) bool {
	if l.Etcdctl || !l.Certain || len(f.bareLogs) > maxBareLogs {
		return l.Certain
	}
	if !l.Named && !f.isNamed(filepath.Base(l.File)) && !ownLines.Match(l.Text) {
		return false
	}
	parts := logs.Split(string(l.Text))
	for _, text := range parts[:min(len(parts), maxBareLogs+1)] {
		if len(parts) > 1 {
			entries = logs.ParseAfter(l.Alarms, text)
		}
		f.bareLogs = append(f.bareLogs, etcdfiles.Log{File: l.File, Text: text, Entries: entries})
	}
	return true
}

// reportUnlikeEtcd names the files that keepBare has left out.
func (f *fileSink) reportUnlikeEtcd() {
	var skipped []*savedLog
	for i := range f.logs {
		if !f.logs[i].isBare {
			skipped = append(skipped, &f.logs[i])
		}
	}
	f.reportSkipped(skipped, "nothing shows that etcd wrote the file. To evaluate the file anyway, pass the file directly to -f")
}

// limitedLogs returns the standalone logs to evaluate, and a problem if logs were skipped because of the limit.
func (f *fileSink) limitedLogs() ([]etcdfiles.Log, []model.Problem) {
	if len(f.bareLogs) <= maxBareLogs {
		return f.bareLogs, nil
	}
	why := fmt.Errorf("skipped, together with any later logs. Without Kubernetes objects, only %d logs are evaluated", maxBareLogs)
	return f.bareLogs[:maxBareLogs], []model.Problem{{Subject: f.bareLogs[maxBareLogs].File, Err: why}}
}

// AddLogFiles adds logs from files to the members of a cluster that was queried by endpoints. Unusable input is reported in the cluster's
// Problems.
func AddLogFiles(ctx context.Context, c *model.Cluster, names []string, stdin io.Reader) error {
	f := newFileSink(FileOptions{})
	f.stopped = ctx.Err
	if err := dump.Read(names, stdin, f); err != nil {
		return err
	}
	s := f.set
	if len(f.bareLogs) == 0 || !f.etcdctl.Empty() || len(s.pods)+len(s.statefulSets)+len(s.reports) > 0 {
		s.problem(strings.Join(names, ", "), errors.New("with --endpoints, only etcd's logs are used. To evaluate other files, run the command without --endpoints"))
	}
	f.reportUnlikeEtcd()
	all, skipped := f.limitedLogs()
	c.Problems = slices.Concat(c.Problems, s.Problems, skipped)
	etcdfiles.AddLogs(c, all)
	return nil
}

// addEtcdctlToObjects uses the member list in the output of etcdctl, and reports the rest of that output as skipped.
func (f *fileSink) addEtcdctlToObjects() {
	list, isOnlyList := f.etcdctl.MemberList()
	isUsed := f.placeMemberList(list)
	why := "skipped, because the output of etcdctl cannot be evaluated together with Kubernetes objects"
	switch {
	case isUsed:
		why = "only a member list is evaluated together with Kubernetes objects, and other output of etcdctl is skipped"
	case len(list) > 0 && isOnlyList:
		why = "skipped, because the member list does not match exactly one cluster in the Kubernetes objects"
	}
	f.logs = slices.DeleteFunc(f.logs, func(l savedLog) bool {
		isOutput := l.Etcdctl && filepath.Ext(l.File) != ".log"
		if isAllUsed := isUsed && isOnlyList; isOutput && l.Near && !isAllUsed {
			f.set.problem(l.File, errors.New(why+". Pass this file alone"+logs.WorstLine(l.entries)))
		}
		return isOutput
	})
}

// addBare builds a cluster from logs and etcdctl output if no Kubernetes object shows a cluster, and reports whether a cluster was built. A
// manifest alone does not show a cluster.
func (f *fileSink) addBare() bool {
	s := f.set
	if len(f.bareLogs) == 0 && f.etcdctl.Empty() {
		return false
	}
	runs := slices.ContainsFunc(s.pods, func(p podObject) bool { return !p.isManifest() && p.hasContainer(etcd.Container.MayBeMember) })
	deployed := slices.ContainsFunc(s.statefulSets, func(o statefulSetObject) bool {
		return s.isDiscoverable(&o) || slices.Contains(f.Names, o.Metadata.Name.Value)
	})
	if runs || deployed || len(s.members)+len(s.etcds)+len(s.reports) > 0 {
		f.addEtcdctlToObjects()
		return false
	}
	all, skipped := f.limitedLogs()
	c := etcdfiles.Cluster(f.etcdctl, all)
	c.Problems = append(c.Problems, skipped...)
	// Node objects are more informative than logs that show no failure.
	_, onNodes := s.Outside(f.Namespace)
	fails := slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.PodState.Known() && !m.PodState.Value.Etcd.Ready })
	if byNodes := onNodes && len(s.nodes) > 0 && f.etcdctl.Empty() && !fails; byNodes || len(c.Members) == 0 {
		return false
	}
	c.Key.Namespace, s.bare = f.Namespace, &c
	f.reportUnlikeEtcd()
	for _, l := range f.bareLogs {
		if end := l.End(); end.After(s.bareAt) {
			s.bareAt = end
		}
	}
	return true
}
