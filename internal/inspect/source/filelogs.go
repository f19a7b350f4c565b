package source

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/dump"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A log file is assigned to the pod and the container whose names appear in the file's path. Naming conventions vary, so paths are compared
// word by word. For example, etcd-0.log, etcd0_prev.txt and pods/etcd-0/etcd/etcd/logs/previous.log all belong to pod etcd-0.

// savedLog is a log that is kept until all files are read, because the pod may be in a later file.
type savedLog struct {
	dump.Log
	entries []model.LogEntry
	// member is the member name that etcd logged at startup, if any.
	member string
	// isBare is true if the log is evaluated in case the files contain no Kubernetes objects.
	isBare bool
	// refused has the names of the StatefulSets whose update the log shows as refused.
	refused []string
}

// namesAsPeer reports whether the log shows a pod as a peer of its writer. A member does not name itself as its peer.
func (l *savedLog) namesAsPeer(p *loggedPod) bool {
	return slices.ContainsFunc(l.entries, func(e model.LogEntry) bool {
		at := e.Peer.Address
		return at != "" && (strings.HasPrefix(at, p.name+".") || strings.HasPrefix(at, p.name+":") || strings.HasSuffix(p.peerURL, "//"+at))
	})
}

var startedAs = regexp.MustCompile(`(?:"starting an etcd server".*?"name":"|"--name=|ETCD_NAME=|` +
	`"variable-name":"ETCD_NAME","variable-value":"|embed: name = )([a-z0-9][-.a-z0-9]*)`)

// SkipsLog reports whether to skip a log. Once many logs have been read, logs whose paths do not suggest etcd are skipped.
func (f *fileSink) SkipsLog(name string) bool {
	parts := strings.Split(filepath.ToSlash(name), "/")
	return f.otherLogs <= 0 && !f.isNamed(strings.Join(parts[max(0, len(parts)-5):], "/")) // must-gather has four path elements below the pod.
}

func (f *fileSink) Log(l dump.Log) error {
	if l.Cut && l.Named {
		f.Problem(l.File, fmt.Errorf("only the alarms and the end of this log are evaluated (%d lines, %d KiB). "+
			"To examine an earlier incident, remove the lines after the incident from a copy of the log",
			logs.MaxLines, logs.MaxBytes>>10), false)
	}
	f.otherLogs--
	saved := savedLog{Log: l, entries: logs.ParseAfter(l.Alarms, string(l.Text))}
	for _, r := range listRefusedUpdates(string(l.Text)) {
		f.set.loggedRefusals, saved.refused = append(f.set.loggedRefusals, r), append(saved.refused, r.name)
	}
	if l.Pod == "" && l.Near {
		if m := startedAs.FindSubmatch(l.Text); m != nil {
			saved.member = string(m[1])
		}
	}
	if l.Etcdctl || l.Pasted {
		// The errors of etcdctl are not part of the log that was pasted with them.
		others := f.etcdctl.Read(l.File, string(l.Text))
		l.Text = []byte(others)
		saved.isBare = f.keepBare(l, logs.ParseAfter(l.Alarms, others))
	} else {
		saved.isBare = f.keepBare(l, saved.entries)
	}
	saved.Text, saved.Alarms = nil, nil
	f.logs = append(f.logs, saved)
	size := 0
	for _, e := range saved.entries {
		size += len(e.Text)
	}
	return f.count(size)
}

// loggedPod is a pod that a log can belong to.
type loggedPod struct {
	namespace, name string
	// peerURL is empty unless the pod's flags state the URL.
	peerURL string
	// containers lists the container names, starting with the etcd container.
	containers []string
	// failing is true if a container has restarted or is not ready.
	failing bool
}

// podIndex indexes pods by the words of their names. Members are also indexed by the last words of their names.
type podIndex struct {
	byName, byEnd map[string][]*loggedPod
	members       []*loggedPod
	namespaces    map[string]bool
	// namespace is the namespace that the user has chosen.
	namespace string
}

var word = regexp.MustCompile(`[a-z]+|[0-9]+`)

func words(name string) []string { return word.FindAllString(strings.ToLower(name), -1) }
func joined(name string) string  { return strings.Join(words(name), "-") }

// add indexes a pod. member is true if the pod may run etcd.
func (x *podIndex) add(namespace, name string, p model.Pod, member bool, containers ...string) {
	key := joined(name)
	if slices.ContainsFunc(x.byName[key], func(o *loggedPod) bool { return o.namespace == namespace && o.name == name }) {
		return
	}
	pod := &loggedPod{
		namespace: namespace, name: name, peerURL: p.Host.PeerURLs, failing: !p.Etcd.Ready || p.Etcd.Restarts > 0 || p.Other.Name != "",
		containers: slices.DeleteFunc(append([]string{p.Etcd.Name}, containers...), func(c string) bool { return c == "" }),
	}
	x.byName[key], x.namespaces[namespace] = append(x.byName[key], pod), true
	if !member || (x.namespace != "" && x.namespace != namespace) {
		return
	}
	x.members = append(x.members, pod)
	for end := words(name); len(end) > 2; {
		end = end[1:]
		x.byEnd[strings.Join(end, "-")] = append(x.byEnd[strings.Join(end, "-")], pod)
	}
}

func (f *fileSink) podIndex() *podIndex {
	x := &podIndex{byName: map[string][]*loggedPod{}, byEnd: map[string][]*loggedPod{}, namespaces: map[string]bool{}, namespace: f.Namespace}
	for i := range f.set.pods {
		p := &f.set.pods[i]
		var containers []string
		for _, c := range slices.Concat(p.Spec.Value.Containers, p.Spec.Value.InitContainers) {
			containers = append(containers, c.Name)
		}
		set, _ := podSet(p)
		x.add(p.Metadata.Namespace.Value, p.Metadata.Name.Value, p.pod(), slices.Contains(f.Names, set) || p.hasContainer(etcd.Container.MayBeMember), containers...)
	}
	for _, r := range f.set.reports {
		for i := range r.Clusters {
			for j := range r.Clusters[i].Members {
				if m := &r.Clusters[i].Members[j]; m.PodState.Known() {
					x.add(r.Clusters[i].Key.Namespace, m.Pod, m.PodState.Value, true, m.PodState.Value.Other.Name, m.PodState.Value.Init.Name)
				}
			}
		}
	}
	return x
}

// match is the result of matching a log's path against the pods.
type match struct {
	// pods lists the candidate pods. folders lists the folders below the pod's folder. rest holds the remaining words of the file name.
	pods          []*loggedPod
	folders, rest []string
	// inFolder is true if a folder is named after the pod, which means that the file is named after a container.
	inFolder bool
	// guessed is true if nothing names the pod.
	guessed bool
}

var (
	// previousWords mark the log of the run before the last restart. fillWords carry no information about a log.
	previousWords = []string{"previous", "prev", "p", "old"}
	fillWords     = []string{
		"log", "logs", "txt", "out", "json", "gz", "bz", "kubectl", "pod", "container", "current", "output", "stdout", "stderr", "crash", "error", "c",
	}
	// namespaceInPath matches the namespace in the paths of must-gather and of support bundles.
	namespaceInPath = regexp.MustCompile(`(?:^|/)(?:namespaces/([^/]+)/pods|cluster-resources/pods/logs/([^/]+))/`)
)

// isNameWord reports whether a word in a file name can be part of a pod or container name.
func isNameWord(w string) bool {
	return !slices.Contains(fillWords, w) && !slices.Contains(previousWords, w)
}

// find returns the pods that a log can belong to.
func (x *podIndex) find(l *savedLog) match {
	folders := strings.Split(filepath.ToSlash(l.File), "/")
	folders, name := folders[:len(folders)-1], words(folders[len(folders)-1])
	if l.Pod != "" {
		return match{pods: x.byName[joined(l.Pod)], rest: name}
	}
	// The longest name wins, so gateway-etcd-0.log is not assigned to etcd-0. Single words are skipped, because they could name a
	// container.
	for n := min(len(name), 40); n >= 2; n-- {
		for i := range len(name) - n + 1 {
			if pods := x.byName[strings.Join(name[i:i+n], "-")]; pods != nil {
				return match{pods: pods, rest: slices.Concat(name[:i], name[i+n:])}
			}
		}
	}
	for i := len(folders) - 1; i >= max(0, len(folders)-5); i-- {
		folder := folders[i]
		if parts := strings.Split(folder, "_"); len(parts) == 3 { // the kubelet's NAMESPACE_POD_UID
			folder = parts[1]
		}
		if pods := x.byName[joined(folder)]; pods != nil {
			return match{pods: pods, folders: folders[i+1:], rest: name, inFolder: true}
		}
	}
	if !l.Near {
		return match{}
	}
	short := strings.Join(slices.DeleteFunc(slices.Clone(name), func(w string) bool { return !isNameWord(w) }), "-")
	if pods := slices.Concat(x.byName[short], x.byEnd[short]); pods != nil {
		return match{pods: pods, rest: slices.DeleteFunc(name, isNameWord)}
	}
	if pods := slices.Concat(x.byName[joined(l.member)], x.byEnd[joined(l.member)]); l.member != "" && pods != nil {
		return match{pods: pods, rest: slices.DeleteFunc(name, isNameWord)}
	}
	// A file with a name such as etcd.log probably belongs to the failing pod. If the name contains a number, the log belongs to a pod that
	// is not in the files.
	m := match{rest: name, guessed: true}
	if l.Certain || short == "" || short == "etcd" {
		m.pods = slices.DeleteFunc(slices.Clone(x.members), func(p *loggedPod) bool {
			_, unknown := p.container(m)
			unlikely := !p.failing && len(x.members) > 1
			return l.member != "" || unlikely || unknown > 0 || strings.ContainsAny(short, "0123456789")
		})
	}
	return m
}

// inNamespace filters pods with the same name by the namespace that appears in the log or in the log's path.
func (x *podIndex) inNamespace(pods []*loggedPod, l *savedLog) []*loggedPod {
	path := filepath.ToSlash(l.File)
	in := func(is func(namespace string) bool) []*loggedPod {
		return slices.DeleteFunc(slices.Clone(pods), func(p *loggedPod) bool { return !is(p.namespace) })
	}
	stated := l.Namespace
	if m := namespaceInPath.FindStringSubmatch(path); m != nil {
		stated = cmp.Or(stated, m[1], m[2])
	}
	if parts := strings.Split(path, "/"); len(parts) >= 3 && x.namespaces[parts[len(parts)-3]] && x.byName[joined(parts[len(parts)-2])] != nil {
		stated = cmp.Or(stated, parts[len(parts)-3]) // NAMESPACE/POD/FILE
	}
	if stated != "" {
		return in(func(namespace string) bool { return namespace == stated })
	}
	text := "-" + joined(path) + "-"
	if named := in(func(namespace string) bool { return strings.Contains(text, "-"+joined(namespace)+"-") }); len(named) > 0 {
		longest := slices.MaxFunc(named, func(a, b *loggedPod) int { return cmp.Compare(len(a.namespace), len(b.namespace)) })
		return in(func(namespace string) bool { return namespace == longest.namespace })
	}
	if len(pods) > 1 && x.namespace != "" {
		return in(func(namespace string) bool { return namespace == x.namespace })
	}
	return pods
}

// container returns the container that a path names, and defaults to the etcd container. unknown is the number of words in the file name
// that remain unexplained.
func (p *loggedPod) container(m match) (name string, unknown int) {
	rest, found := "-"+strings.Join(m.rest, "-")+"-", ""
	for _, c := range p.containers {
		if slices.Contains(m.folders, c) {
			name, found = c, ""
			break
		}
		whole := joined(c)
		short, _, _ := strings.Cut(whole, "-") // For example, "backup" matches backup-restore.
		for _, text := range []string{whole, short} {
			if len(text) > len(found) && strings.Contains(rest, "-"+text+"-") {
				name, found = c, text
			}
		}
	}
	for _, w := range words(strings.Replace(rest, "-"+found+"-", "-", 1)) {
		if isNameWord(w) && w[0] > '9' {
			unknown++
		}
	}
	if name == "" && len(p.containers) > 0 {
		name = p.containers[0]
	}
	return name, unknown
}

// addLogs assigns the logs to their pods. If several files match the same run of a container, the file name with the fewest unexplained
// words wins.
func (f *fileSink) addLogs() {
	if len(f.logs) == 0 {
		return
	}
	f.set.deduplicate()
	type choice struct {
		log     *savedLog
		unknown int
	}
	x, best := f.podIndex(), map[LogOf]choice{}
	var homeless, replaced []*savedLog
	for i := range f.logs {
		l := &f.logs[i]
		m := x.find(l)
		pods := x.inNamespace(m.pods, l)
		if (len(pods) == 0 || m.guessed) && f.addJobLog(l) {
			continue
		}
		// A user may name a file after the pod that the log is about. A folder or a prefix was written by a tool.
		isNamedByUser := l.Pod == "" && !m.inFolder
		if len(pods) != 1 || (isNamedByUser && l.namesAsPeer(pods[0])) {
			homeless = append(homeless, l)
			continue
		}
		container, unknown := pods[0].container(m)
		if l.Pod != "" {
			container, unknown = cmp.Or(l.Container, container), 0
		}
		of := LogOf{Namespace: pods[0].namespace, Pod: pods[0].name, Container: container}
		of.Previous = slices.ContainsFunc(m.rest, func(w string) bool { return slices.Contains(previousWords, w) })
		if m.guessed {
			unknown += 100
		} else if unknown > 0 && !l.Named && (m.inFolder || !l.Certain) {
			homeless = append(homeless, l) // The file is not a log, or belongs to a container that the pod does not have.
			continue
		}
		before, isTaken := best[of]
		if isTaken && before.unknown < unknown {
			replaced = append(replaced, l)
			continue
		}
		if isTaken && !slices.Equal(before.log.entries, l.entries) {
			replaced = append(replaced, before.log)
		}
		best[of] = choice{l, unknown}
		f.set.putLog(of, model.Log{Entries: l.entries})
		if m.guessed && len(x.members) > 1 {
			f.set.problem(l.File, fmt.Errorf("assumed to be the log of %s, the only pod that fails. If the log belongs to another pod, name the file after that pod", of.Pod))
		}
	}
	f.reportSkipped(homeless, "the file name does not identify a pod in the other files. Use the name POD.log or NAMESPACE/POD/CONTAINER.log")
	f.reportSkipped(replaced, "another file has the log of the same container. Name the log of the previous run POD.previous.log")
}

// reportSkipped names the first of the skipped logs that the user has meant to be evaluated, and quotes the worst line of them all.
func (f *fileSink) reportSkipped(skipped []*savedLog, why string) {
	var files []string
	var entries []model.LogEntry
	for _, l := range skipped {
		isUsed := len(l.refused) > 0 && slices.ContainsFunc(f.set.statefulSets, func(o statefulSetObject) bool {
			return slices.Contains(l.refused, o.Metadata.Name.Value)
		})
		if f.isMeant(l) && !isUsed {
			files, entries = append(files, l.File), append(entries, l.entries...)
		}
	}
	if files = slices.Compact(files); len(files) == 0 {
		return
	}
	f.set.problem(plural.FirstOf(len(files), files[0], "log"), errors.New("skipped, because "+why+logs.WorstLine(entries)))
}

// isMeant reports whether the user expects a log to be evaluated. Dumps, bundles and reports have the logs of other pods too.
func (f *fileSink) isMeant(l *savedLog) bool {
	switch {
	case l.Pod != "":
		return l.Named && f.isNamed(l.Pod)
	case l.Named:
		return true
	case f.set.bundle, len(f.set.reports) > 0, dump.IsReadme(l.File):
		return false
	}
	return l.Near || (l.Certain && f.isNamed(filepath.Base(filepath.Dir(l.File))))
}
