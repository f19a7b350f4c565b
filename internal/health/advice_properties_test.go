package health_test

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// evaluateFiles evaluates files as 'doctor -f' does. It returns nil if the files show no cluster.
func evaluateFiles(files ...string) (all []input) {
	set, err := source.ReadFiles(files, nil)
	if err != nil {
		return nil // A sidecar's log is no input on its own.
	}
	now, _ := set.Now()
	for _, c := range set.Clusters() {
		if !now.IsZero() {
			c = shifted(c, present.Sub(now))
		}
		all = append(all, offlineInput(files[0], c))
	}
	return all
}

func offlineInput(name string, c model.Cluster) input {
	return input{name: name, Cluster: c, report: health.Judge(c, health.Options{Now: present, Offline: true})}
}

// TestAdviceProperties checks all dumps, logs and pastes in testdata.
func TestAdviceProperties(t *testing.T) {
	files, _ := filepath.Glob("testdata/causes/*/*.log")
	for _, pattern := range []string{"cases/*.case", "cases/*/*.log", "cases/*/*.txt", "causes/*.yaml", "druid/*/objects.yaml", "pastes/*", "etcdctl/*"} {
		found, _ := filepath.Glob("../cli/testdata/" + pattern)
		files = append(files, found...)
	}
	var all []input
	for _, file := range files {
		all = append(all, evaluateFiles(strings.TrimSuffix(file, ".case"))...)
	}
	t.Logf("%d inputs", len(all))
	check(t, all, properties{
		"the objects support the advice":      unsupportedAdvice,
		"more input removes no cause":         func(in input) (bool, string) { return causeRemoved(t, in) },
		"one cause has one next step":         severalSteps,
		"no loss is claimed only with proof":  unprovenSafety,
		"a split is claimed only with proof":  unprovenSplit,
		"an unrecognized cause is admitted":   unadmittedCause,
		"a member that waits to join is kept": waitingMemberRemoved,

		"each error in a log is explained or quoted":   droppedLogError,
		"each error in a paste is explained or quoted": func(in input) (bool, string) { return droppedPasteError(t, in) },
		"a NUL byte hides nothing":                     func(in input) (bool, string) { return hiddenByNUL(t, in) },
		"skipped input is named":                       func(in input) (bool, string) { return silentlySkipped(t, in) },
		"a log is attributed only with evidence":       func(in input) (bool, string) { return misattributedLog(t, in) },
		"a tool's error is not blamed on etcd":         blamesEtcdForTool,
		"talosctl shows what etcdctl shows":            func(in input) (bool, string) { return differsOnTalos(t, in) },
		"a member that has recovered keeps its cause":  forgottenCause,
		"a task in progress needs no repair":           repairDuringTask,
		"a task that cannot continue hides no repair":  repairHiddenByTask,
		"advice names only what the input gives":       inventedName,
		"a late prohibition is marked":                 unmarkedProhibition,
		"one finding is next":                          wrongNumberOfNext,
		"rescue comes before a discard":                discardBeforeRescue,
		"a common prefix changes nothing":              func(in input) (bool, string) { return changedByPrefix(t, in) },
		"a removal on etcd 3.5.0 has a warning":        unwarnedRemoval,
	})
}

func anyMember(in input, is func(model.Member) bool) bool { return slices.ContainsFunc(in.Members, is) }

func unsupportedAdvice(in input) (bool, string) {
	set, etcd := in.Set.Value, in.Etcd.Value
	hasNoClaims := in.Unmanaged == model.StaticPods || in.Unmanaged == model.ByEndpoints
	volumesMatch := in.Etcd.Known() && set.ClaimSize == etcd.StorageCapacity && set.ClaimClass == etcd.StorageClass
	for pattern, isUnsupported := range map[string]bool{
		`PVC|storage driver`:                        hasNoClaims,
		`Etcd resource, |spec\.(etcd|backup)\.`:     in.Key.Kind != model.KindEtcd && in.Set.Known(),
		`volumeClaimTemplate|the new size`:          volumesMatch,
		`Make the change in the Etcd`:               etcd.Generation > etcd.ObservedGeneration && set.CurrentRevision == set.UpdateRevision,
		`Correct the path`:                          in.Key.Kind == model.KindEtcd,
		`chart value`:                               in.Set.Known() && !set.Template.Bitnami,
		`set updateStrategy to OnDelete|"OnDelete"`: set.UpdateStrategy == "OnDelete",
		`"publishNotReadyAddresses":true}`:          in.Access.PublishesUnready,
		`set fsGroup`:                               anyMember(in, func(m model.Member) bool { return m.PodState.Value.FSGroup != 0 }),
		`set --auto-compaction`:                     !anyMember(in, func(m model.Member) bool { return m.PodState.Value.Etcd.NeverCompacts }),
		`(?i)(add|with) --(live|hash)`:              true, // These flags do not work with files.
	} {
		if how := advises(in.report, regexp.MustCompile(pattern)); isUnsupported && how != "" {
			return true, how
		}
	}
	return true, ""
}

// causeRemoved compares the answer to each single file with the answer to its folder. To a single log, it adds the output of etcdctl.
func causeRemoved(t *testing.T, in input) (applies bool, how string) {
	parts, _ := filepath.Glob(in.name + "/*.log")
	more := []input{in}
	if strings.HasSuffix(in.name, ".log") {
		const output = `a1, started, a, https://a:2380, https://a:2379, false
b1, started, b, https://b:2380, https://b:2379, false
c1, unstarted, , https://c:2380, , false
https://a:2379 is healthy: successfully committed proposal: took = 9ms
https://b:2379 is healthy: successfully committed proposal: took = 9ms
`
		file := writeFile(t, t.TempDir(), "etcdctl.txt", output)
		parts, more = []string{in.name}, evaluateFiles(in.name, file)
		// Any member may have written a log that has only warnings. doctor then quotes the log, and asks for the member's name.
		if strings.Contains(fmt.Sprint(more[0].Problems), "Rename the file to MEMBER.log; the worst line is: ") {
			more = evaluateFiles(writeFile(t, t.TempDir(), "c1.log", readPaste(in)), file)
		}
	}
	for _, part := range parts {
		for _, less := range evaluateFiles(part) {
			for _, cause := range health.Causes(less.report) {
				cause = cause[:strings.LastIndex(cause, ": ")] // More input can give the member its name.
				if in.Unmanaged != model.ByEndpoints && (strings.Contains(cause, "the peers") || strings.Contains(cause, "do not resolve")) {
					continue // The objects can show that the peer is gone, so that the member which misses the peer is not at fault.
				}
				if applies = true; !strings.Contains(fmt.Sprint(health.Causes(more[0].report)), cause) {
					return true, cause + " is no longer named: " + more[0].report.Message
				}
			}
		}
	}
	return applies, ""
}

var referral = regexp.MustCompile(`see the findings below|(?i:follow the (other )?findings? .*first)`)

func severalSteps(in input) (bool, string) {
	advised := slices.DeleteFunc(slices.Clone(in.report.Findings), func(f health.Finding) bool { return f.Advice == "" || f.Severity == finding.Notice })
	for i, f := range advised {
		if len(advised) > 1 && referral.MatchString(f.Advice) {
			return true, fmt.Sprintf("%s only refers to the cause: %s", f.Code, f.Advice)
		}
		for _, first := range advised[:i] {
			isOfSplit := first.Code == finding.ClusterSplit && f.Code == finding.MemberLagging
			restoresAgain := restores.MatchString(first.Advice) && restores.MatchString(f.Advice)
			isOfMember := f.Subject != "" && f.Subject == first.Subject && strings.HasPrefix(string(f.Code), "Member")
			if f.Advice != first.Advice && (isOfSplit || restoresAgain || isOfMember) {
				return true, fmt.Sprintf("%s has a step beside %s: %s", f.Code, first.Code, f.Advice)
			}
		}
	}
	return len(advised) > 0, ""
}

// unprovenSafety lets a member log that it has restarted with committed writes.
func unprovenSafety(in input) (bool, string) {
	if len(in.Members) == 0 {
		return false, ""
	}
	c := shifted(in.Cluster, 0)
	entries := logs.Parse(`{"level":"info","msg":"restarting local member","commit-index":88120}`)
	c.Members[0].Logs = append(c.Members[0].Logs, model.Log{Container: "etcd", Previous: true, Entries: entries})
	for _, f := range offlineInput("", c).report.Findings {
		if strings.Contains(f.Message, "nothing is lost") || strings.Contains(f.Message, "never formed") {
			return true, "despite earlier writes: " + f.Message
		}
	}
	return true, ""
}

// unprovenSplit adds EtcdMembers with different cluster IDs, which the controller has been unable to confirm.
func unprovenSplit(in input) (bool, string) {
	isSplit := func(f health.Finding) bool { return f.Code == finding.ClusterSplit }
	if len(in.Members) < 2 || in.Unmanaged != "" || slices.ContainsFunc(in.report.Findings, isSplit) {
		return false, ""
	}
	c := shifted(in.Cluster, 0)
	for i := range c.Members {
		m, denied := &c.Members[i], model.Condition{Status: "Unknown", Reason: v1alpha1.ReadyReasonPermissionDenied, Since: present.Add(-time.Hour)}
		m.HasEtcdMember, m.Published = true, model.Known(present, model.SourceObserver, present)
		m.Heartbeat, m.Ready = m.Published, model.Known(denied, model.SourceObserver, present)
		m.ClusterID = model.Known(fmt.Sprint("c", i), model.SourceObserver, present)
	}
	if r := offlineInput("", c).report; slices.ContainsFunc(r.Findings, isSplit) {
		return true, "from old IDs: " + r.Message
	}
	return true, ""
}

// unadmittedCause replaces the logs of crashed members with an error that nobody knows.
func unadmittedCause(in input) (applies bool, how string) {
	const unknown = "the flux capacitor is misaligned"
	c := shifted(in.Cluster, 0)
	for i := range c.Members {
		if m := &c.Members[i]; len(m.Logs) > 0 && m.PodState.Value.Etcd.State != "Running" {
			m.Logs = []model.Log{{Container: m.PodState.Value.Etcd.Name, Entries: logs.Parse("panic: " + unknown)}}
		}
	}
	for _, f := range slices.Concat(in.report.Findings, offlineInput("", c).report.Findings) {
		if f.Steps != nil && f.Steps.Has(advice.ReadsLog) && strings.Contains(f.Message, "the log ") {
			return true, fmt.Sprintf("%s sends the user to the quoted log: %s", f.Code, f.Message)
		}
		if strings.Contains(f.Message, unknown) && f.Advice != "" && health.Causes(health.Report{Findings: []health.Finding{f}}) == nil {
			if applies = true; !strings.Contains(f.Advice, "does not recognize") {
				return true, fmt.Sprintf("%s does not admit it: %s", f.Code, f.Advice)
			}
		}
	}
	return applies, ""
}

var repairs = regexp.MustCompile(`member remove|remove-member|etcdmember (plan )?(replace|restore)`)

// waitingMemberRemoved restarts one member of a healthy Etcd, whose join etcd refuses for a moment.
func waitingMemberRemoved(in input) (bool, string) {
	if in.Key.Kind != model.KindEtcd || in.report.Verdict != verdict.Healthy || len(in.Members) != 3 {
		return false, ""
	}
	for _, refusal := range []string{"too many learner members in cluster", "unhealthy cluster"} {
		c, started := shifted(in.Cluster, 0), present.Add(-90*time.Second)
		m := &c.Members[2]
		p := &m.PodState.Value
		p.Created, p.ReadySince, p.Etcd.Since, m.Claim.Value.Created, p.Ready, p.Etcd.Ready = started, started, started, started, "False", false
		entry := model.LogEntry{Level: model.LogError, Text: "error while adding member as a learner: etcdserver: " + refusal}
		m.Logs = []model.Log{{Container: "backup-restore", Entries: []model.LogEntry{entry}}}
		if how := advises(newInput("", c).report, repairs); how != "" {
			return true, how
		}
	}
	return true, ""
}

// forgottenCause lets each member that has crashed for a known cause run again.
func forgottenCause(in input) (applies bool, how string) {
	for i, m := range in.Members {
		etcd := m.PodState.Value.Etcd
		at := slices.IndexFunc(in.report.Findings, func(f health.Finding) bool { return f.Subject == m.Name && len(f.Parts()) > 2 })
		hasFatal := func(l model.Log) bool {
			return l.Container == etcd.Name && slices.ContainsFunc(l.Entries, func(e model.LogEntry) bool { return e.Level == model.LogFatal })
		}
		crash := slices.IndexFunc(m.Logs, hasFatal)
		if at < 0 || crash < 0 || in.Unmanaged != model.ByEndpoints || len(health.Causes(in.report)) == 0 {
			continue
		}
		c := shifted(in.Cluster, 0)
		c.Unmanaged = model.OwnPods
		recovered := &c.Members[i]
		etcd.State, etcd.Ready, etcd.Restarts, etcd.Since = "Running", true, 1, present.Add(-40*time.Minute)
		etcd.Last = model.Termination{Reason: "Error", ExitCode: 1, Time: etcd.Since}
		pod := model.Pod{Phase: "Running", Ready: "True", ContainersReady: "True", NoAgent: true, Etcd: etcd}
		recovered.PodState, recovered.Live = model.Known(pod, model.SourcePod, present), model.Fact[model.Live]{}
		recovered.Restarted, recovered.Logs = []model.Container{etcd}, []model.Log{{Container: etcd.Name, Previous: true, Entries: m.Logs[crash].Entries}}
		cause := strings.TrimSuffix(in.report.Findings[at].Parts()[0], ";")
		for _, f := range offlineInput("", c).report.Findings {
			if f.Code != finding.ContainerRestarts {
				continue
			}
			if applies = true; !strings.Contains(f.Message, cause) || f.Advice == "" || strings.Contains(f.Advice, "search etcd's issues") || isRepair(f) {
				return true, fmt.Sprintf("the cause has no fix that suits a running member: %s\n%s\n%s", cause, f.Message, f.Advice)
			}
		}
	}
	return applies, ""
}

func isRepair(f health.Finding) bool {
	return repairs.MatchString(f.Advice) || (f.Steps != nil && f.Steps.Has(advice.ChangesPods|advice.DiscardsData|advice.StartsCluster))
}

// withTask returns the report while a task has the given state.
func withTask(c model.Cluster, t model.MemberTask) health.Report {
	t.Name, t.Desired, t.Members, t.Created, t.Watched = "t", "Run", len(c.Members), present.Add(-time.Hour), present
	c.MemberTasks = []model.MemberTask{t}
	return offlineInput("", c).report
}

// repairDuringTask lets a task work on each member. Under etcd-druid, the task also waits for a learner whose sidecar repeats the request to join.
func repairDuringTask(in input) (applies bool, how string) {
	if in.Unmanaged != "" || in.report.Quorum.State != tally.QuorumHeld {
		return false, ""
	}
	for i, m := range in.Members {
		task := model.MemberTask{Type: "rollVolumes", Phase: "Running", Step: "EvictPod " + m.Name, Reason: "EvictPod"}
		reports := []health.Report{withTask(in.Cluster, task)}
		if in.Key.Kind == model.KindEtcd && in.report.Verdict == verdict.Healthy && len(in.Members) == 3 {
			c := shifted(in.Cluster, 0)
			p := &c.Members[i].PodState.Value
			p.Ready, p.Etcd.Ready, p.ReadySince = "False", false, present.Add(-time.Minute)
			c.Members[i].Logs = []model.Log{{Container: "backup-restore", Entries: logs.Parse(`{"level":"warn","msg":"etcdserver: Peer URLs already exists"}`)}}
			task.Phase, task.Reason = "Waiting", v1alpha1.TaskReasonRejoining
			reports = append(reports, withTask(c, task))
		}
		for _, r := range reports {
			for _, f := range r.Findings {
				if applies = true; f.Subject == m.Name && isRepair(f) {
					return true, fmt.Sprintf("%s advises a repair: %s", f.Code, f.Advice)
				}
			}
		}
	}
	return applies, ""
}

// repairHiddenByTask adds a task that waits for a member which needs new data or a new pod.
func repairHiddenByTask(in input) (applies bool, how string) {
	if in.Unmanaged != "" || len(in.MemberTasks) > 0 {
		return false, ""
	}
	for _, f := range in.report.Findings {
		if f.Severity == finding.Notice || !isRepair(f) {
			continue
		}
		waiting := model.MemberTask{Type: "rollPods", Phase: "Waiting", Step: "EvictPod " + cmp.Or(f.Subject, in.Members[0].Name), Reason: v1alpha1.TaskReasonRejoining}
		stalled, blocked := waiting, waiting
		stalled.Stalled, blocked.Reason = "no progress for 30m", v1alpha1.TaskReasonNotFenced
		tasks := []model.MemberTask{stalled, blocked}
		if in.report.Quorum.State == tally.QuorumIsLost && len(in.Members) > 1 {
			tasks = append(tasks, waiting)
		}
		for _, task := range tasks {
			isKept := func(o health.Finding) bool {
				// A repair that needs the task's lock returns after the abort.
				return (o.Code == f.Code && o.Subject == f.Subject && isRepair(o)) || (o.IsNext() && strings.Contains(o.Advice, "rollout abort task/"))
			}
			if applies = true; !slices.ContainsFunc(withTask(in.Cluster, task).Findings, isKept) {
				return true, fmt.Sprintf("%s loses its repair: %s\nwith %+v", f.Code, f.Advice, task)
			}
		}
	}
	return applies, ""
}

// removes matches advice to remove a member. A mere mention of the command in a prohibition or in a hint does not count.
var removes = regexp.MustCompile(`member remove [0-9a-fI]|remove-member [^o]|etcdmember replace|remove (stale entries|the entry|them from)`)

func unwarnedRemoval(in input) (applies bool, how string) {
	c := shifted(in.Cluster, 0)
	for i := range c.Members {
		c.Members[i].Version = model.Known("3.5.0", model.SourceLog, present)
	}
	for _, f := range offlineInput("", c).report.Findings {
		if removes.MatchString(f.Advice) {
			if applies = true; !strings.Contains(f.Advice, "etcd 3.5.0 can crash") {
				return true, fmt.Sprintf("%s does not warn: %s", f.Code, f.Advice)
			}
		}
	}
	return applies, ""
}

// unmarkedProhibition finds a prohibition that a short form of the advice would cut off.
func unmarkedProhibition(in input) (applies bool, how string) {
	for _, f := range in.report.Findings {
		isAfterCommand := false
		for _, s := range ptr.Deref(f.Steps, nil) {
			isLate := isAfterCommand && !s.Numbered
			applies = applies || isLate
			if isLate && strings.Contains(strings.ToLower(s.Text), "do not ") && s.Effect&advice.Prohibits == 0 {
				return true, fmt.Sprintf("%s: %s", f.Code, s.Text)
			}
			isAfterCommand = isAfterCommand || len(s.Commands) > 0
		}
	}
	return applies, ""
}

// wrongNumberOfNext requires exactly one next step if any warning has advice.
func wrongNumberOfNext(in input) (applies bool, how string) {
	n := 0
	for _, f := range in.report.Findings {
		applies = applies || (f.Severity != finding.Notice && f.Advice != "")
		if f.IsNext() {
			n++
		}
	}
	if (n == 1) != applies || n > 1 {
		return true, fmt.Sprintf("%d findings are next", n)
	}
	return applies, ""
}
