package health_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/source"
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
	for _, pattern := range []string{"cases/*.case", "cases/*/*.log", "causes/*.yaml", "druid/*/objects.yaml", "pastes/*", "etcdctl/*"} {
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
		file := filepath.Join(t.TempDir(), "etcdctl.txt")
		if err := os.WriteFile(file, []byte(output), 0o600); err != nil {
			t.Fatal(err)
		}
		parts, more = []string{in.name}, evaluateFiles(in.name, file)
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
	advised := slices.DeleteFunc(slices.Clone(in.report.Findings), func(f health.Finding) bool { return f.Advice == "" || f.Severity == health.Notice })
	for i, f := range advised {
		if len(advised) > 1 && referral.MatchString(f.Advice) {
			return true, fmt.Sprintf("%s only refers to the cause: %s", f.Code, f.Advice)
		}
		for _, first := range advised[:i] {
			isOfSplit := first.Code == health.ClusterSplit && f.Code == health.MemberLagging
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
	isSplit := func(f health.Finding) bool { return f.Code == health.ClusterSplit }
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
	if in.Key.Kind != model.KindEtcd || in.report.Verdict != health.Healthy || len(in.Members) != 3 {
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
