package source

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/dump"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Logs in files belong to the pod and the container whose names are in their paths. Tools and people each have their own way to put them there, so paths
// are compared word by word: etcd-0.log, etcd0_prev.txt and pods/etcd-0/etcd/etcd/logs/previous.log are all of pod etcd-0.

// savedLog is a log whose pod may come later in the files.
type savedLog struct {
	dump.Log
	entries []model.LogEntry
	// member is the name by which etcd has started, if the log has it.
	member string
}

var startedAs = regexp.MustCompile(`(?:"starting an etcd server".*?"name":"|"--name=|ETCD_NAME=|` +
	`"variable-name":"ETCD_NAME","variable-value":"|embed: name = )([a-z0-9][-.a-z0-9]*)`)

// SkipsLog skips logs that are not named like etcd, if there are many.
func (f *fileSink) SkipsLog(name string) bool {
	parts := strings.Split(filepath.ToSlash(name), "/")
	return f.otherLogs <= 0 && !f.isNamed(strings.Join(parts[max(0, len(parts)-5):], "/")) // must-gather has four parts below the pod
}

func (f *fileSink) Log(l dump.Log) error {
	if l.Etcdctl || l.Pasted {
		f.etcdctl.Read(l.File, string(l.Text))
	}
	if l.Cut && l.Named {
		f.Problem(l.File, fmt.Errorf("only its alarms and its end are judged (%d lines, %d KiB); for an earlier incident, cut the log there",
			logs.MaxLines, logs.MaxBytes>>10), false)
	}
	f.otherLogs--
	saved := savedLog{Log: l, entries: logs.ParseAfter(l.Alarms, string(l.Text))}
	if l.Pod == "" && l.Near {
		if m := startedAs.FindSubmatch(l.Text); m != nil {
			saved.member = string(m[1])
		}
	}
	f.keepBare(l, saved.entries)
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
	// containers has that of etcd first.
	containers []string
	// member says that it may run etcd, and failing that one of its containers has restarted or is not ready.
	member, failing bool
}

// podIndex has pods by the words of their names, and members also by the last words.
type podIndex struct {
	byName, byEnd map[string][]*loggedPod
	members       []*loggedPod
	namespaces    map[string]bool
	// namespace is the one that the user has chosen.
	namespace string
}

var word = regexp.MustCompile(`[a-z]+|[0-9]+`)

func words(name string) []string { return word.FindAllString(strings.ToLower(name), -1) }
func joined(name string) string  { return strings.Join(words(name), "-") }

func (x *podIndex) add(namespace, name string, p model.Pod, member bool, containers ...string) {
	key := joined(name)
	if slices.ContainsFunc(x.byName[key], func(o *loggedPod) bool { return o.namespace == namespace && o.name == name }) {
		return
	}
	pod := &loggedPod{
		namespace: namespace, name: name, member: member, failing: !p.Etcd.Ready || p.Etcd.Restarts > 0 || p.Other.Name != "",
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
		for _, c := range slices.Concat(p.Spec.Value.Containers.Value, p.Spec.Value.InitContainers.Value) {
			containers = append(containers, c.Value.Name.Value)
		}
		set, _ := podSet(p)
		x.add(p.Metadata.Namespace.Value, p.Metadata.Name.Value, p.pod(), slices.Contains(f.Names, set) || p.runs(etcd.Container.MayBeMember), containers...)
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

// match is what a path says about its log.
type match struct {
	// pods are those that it can belong to. folders are the folders below that of the pod, and rest the other words of the file's name.
	pods          []*loggedPod
	folders, rest []string
	// inFolder says that the pod has a folder, so that the file is named after a container.
	inFolder bool
	// guessed says that nothing names the pod.
	guessed bool
}

var (
	// previousWords mark the log of the run before the last restart. fillWords say nothing about a log.
	previousWords = []string{"previous", "prev", "p", "old"}
	fillWords     = []string{
		"log", "logs", "txt", "out", "json", "gz", "bz", "kubectl", "pod", "container", "current", "output", "stdout", "stderr", "crash", "error", "c",
	}
	// namespaceInPath matches the namespace in the paths of must-gather and of support bundles.
	namespaceInPath = regexp.MustCompile(`(?:^|/)(?:namespaces/([^/]+)/pods|cluster-resources/pods/logs/([^/]+))/`)
)

// says reports whether a word of a file's name can be part of another name.
func says(w string) bool { return !slices.Contains(fillWords, w) && !slices.Contains(previousWords, w) }

// find returns the pods that a log can belong to.
func (x *podIndex) find(l *savedLog) match {
	folders := strings.Split(filepath.ToSlash(l.File), "/")
	folders, name := folders[:len(folders)-1], words(folders[len(folders)-1])
	if l.Pod != "" {
		return match{pods: x.byName[joined(l.Pod)], rest: name}
	}
	// The longest name counts: gateway-etcd-0.log is not of etcd-0. A pod with a name of one word could be a container.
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
	short := strings.Join(slices.DeleteFunc(slices.Clone(name), func(w string) bool { return !says(w) }), "-")
	if pods := slices.Concat(x.byName[short], x.byEnd[short]); pods != nil {
		return match{pods: pods, rest: slices.DeleteFunc(name, says)}
	}
	if pods := slices.Concat(x.byName[joined(l.member)], x.byEnd[joined(l.member)]); l.member != "" && pods != nil {
		return match{pods: pods, rest: slices.DeleteFunc(name, says)}
	}
	// A name like etcd.log is of the pod that made somebody save it. With a number it is of a pod that is not in the files.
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

// inNamespace narrows pods of one name down by the namespace that a log or its path has.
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

// container returns the container that a path names, or else that of etcd. unknown counts the words of the file's name that this does not explain.
func (p *loggedPod) container(m match) (name string, unknown int) {
	rest, found := "-"+strings.Join(m.rest, "-")+"-", ""
	for _, c := range p.containers {
		if slices.Contains(m.folders, c) {
			name, found = c, ""
			break
		}
		whole := joined(c)
		short, _, _ := strings.Cut(whole, "-") // backup for backup-restore
		for _, text := range []string{whole, short} {
			if len(text) > len(found) && strings.Contains(rest, "-"+text+"-") {
				name, found = c, text
			}
		}
	}
	for _, w := range words(strings.Replace(rest, "-"+found+"-", "-", 1)) {
		if says(w) && w[0] > '9' {
			unknown++
		}
	}
	if name == "" && len(p.containers) > 0 {
		name = p.containers[0]
	}
	return name, unknown
}

// addLogs gives the logs to their pods. Of several files for one run of a container, that with the plainest name counts.
func (f *fileSink) addLogs() {
	if len(f.logs) == 0 {
		return
	}
	f.set.once()
	x, best := f.podIndex(), map[LogOf]int{}
	var homeless []string
	for i := range f.logs {
		l := &f.logs[i]
		m := x.find(l)
		pods := x.inNamespace(m.pods, l)
		if len(pods) != 1 {
			besideObjects := l.Near && l.Certain && !f.set.bundle
			meant := l.Named || (besideObjects && (len(pods) > 1 || f.isNamed(filepath.Base(l.File))))
			if l.Pod == "" && meant {
				homeless = append(homeless, l.File)
			}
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
			continue // that of a container that the pod does not have, or no log
		}
		if before, ok := best[of]; ok && before < unknown {
			continue
		}
		best[of] = unknown
		f.set.putLog(of, model.Log{Entries: l.entries})
		if m.guessed && len(x.members) > 1 {
			f.set.problem(l.File, fmt.Errorf("it is taken for the log of %s, the only pod that fails; if it is not, name it after its pod", of.Pod))
		}
	}
	if len(homeless) > 0 {
		subject := homeless[0]
		if len(homeless) > 1 {
			subject += " and " + plural.Of(len(homeless)-1, "other log")
		}
		f.set.problem(subject, errors.New("skipped: the name does not tell which pod in the files it is of; use POD.log, or NAMESPACE/POD/CONTAINER.log"))
	}
}
