package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// This file compares every report of the product with the truth, while a fault lasts and after its repair.

// Setup is a way in which a cluster is watched.
type Setup string

// The setups. A Bare cluster has no EtcdMembers. The controller observes Adopted and Druid clusters.
const (
	Bare    Setup = "bare"
	Adopted Setup = "adopted"
	Agents  Setup = "agents"
	Druid   Setup = "druid"
)

// Conditions make the reporters' work harder. The zero value is a running controller and a fast route.
type Conditions struct {
	// StoppedController stops the controller just before each fault, so that the published status is current and wrong.
	StoppedController bool
	// SlowRoute sends the reporters' requests through a slow proxy, and leaves --member-timeout at its default.
	SlowRoute bool
}

// QueryFaults are the lasting faults that matter under Conditions, because a query decides the report.
var QueryFaults = []string{"member-crashed", "member-hung", "member-disconnected", "quorum-lost", "quota-full"}

// Roll stands in a list of lasting faults for a roll of the healthy cluster, which must raise nothing.
const Roll = "roll"

// ReportFaults returns all that RunReports can do to a setup, in an order that works on one cluster.
func ReportFaults(s Setup) []string {
	all := []string{
		"scale-in", "scale-in-pruned", "member-crashed", "member-hung", "member-disconnected", "quorum-lost",
		"quota-full", "volume-full", "backups-stopped", "alarm-of-removed-member", "pvc-lost", "damage-found", Roll, "all-pvcs-lost",
	}
	return slices.DeleteFunc(all, func(name string) bool {
		f := lastingFaults[name]
		return (s == Bare && f.needsEtcdMembers) || !f.needs.metBy(s.cluster(all))
	})
}

// cluster returns the smallest cluster of the setup that can have the faults.
func (s Setup) cluster(faults []string) Cluster {
	c := Cluster{Members: 3}
	if s == Agents || s == Druid {
		c.With = []string{string(s)}
	}
	for _, name := range faults {
		if strings.HasPrefix(name, "scale-in") && s != Druid { // The repair removes a member.
			c.Members++
		}
	}
	return c
}

// RunReports causes the lasting faults one after the other on one cluster. Each wrong report fails the test.
func RunReports(t *testing.T, p Product, s Setup, c Conditions, faults []string, log io.Writer) {
	j := &reportJudge{run: newRun(t, p, s.cluster(faults), log), setup: s, conditions: c, timeout: reportTimeout}
	if j.buildAlertsTool(); c.SlowRoute {
		j.server, j.timeout = startSlowRoute(t, j.lab.RESTConfig().Host), defaultTimeout
	}
	// The role view includes the role etcdmember-viewer, which install creates.
	j.lab.Kubectl(t, "apply", "--server-side", "--force-conflicts", "-f", e2e.RepoPath("config/rbac/viewer.yaml"))
	j.lab.Kubectl(t, "create", "rolebinding", "viewer", "-n", j.ns, "--clusterrole=view", "--user="+j.viewer())
	t.Cleanup(func() {
		for _, f := range j.Faults { // A repair that cannot run ends the test, and must not hide the earlier faults.
			t.Error(f)
		}
	})
	previous := ""
	for _, name := range faults {
		j.step.Do = name
		j.restoreSetup()
		j.judgeHealth(previous)
		if previous = name; name == Roll {
			j.judgeRoll()
			continue
		}
		metrics, startController := j.recordMetrics(), func() {}
		if c.StoppedController {
			startController = j.stopController()
		}
		heal, is := j.beginFault(name, 1)
		j.judgeFault(name, is, metrics)
		startController()
		if metrics.stop(); heal == nil {
			return
		}
		j.logf("repairing %s", name)
		heal()
	}
	j.restoreSetup()
	j.judgeHealth(previous)
}

// reportJudge checks the reports about one cluster.
type reportJudge struct {
	*run
	setup      Setup
	conditions Conditions
	// timeout is the flag --member-timeout of the reporters.
	timeout string
}

const defaultTimeout = "--member-timeout=2s"

// stopController scales the cluster's controller to zero, and returns a function that starts the controller again.
func (j *reportJudge) stopController() (start func()) {
	namespace := j.product.ControllerNamespace(j.ns)
	scale := func(replicas string) {
		j.lab.Kubectl(j.t, "scale", "deployment", "-n", namespace, "-l", e2e.ControllerLabel, "--replicas="+replicas)
	}
	scale("0")
	j.await("the controller has stopped", func(ctx context.Context) error {
		pods, err := j.core.Pods(namespace).List(ctx, metav1.ListOptions{LabelSelector: e2e.ControllerLabel})
		if err == nil && len(pods.Items) > 0 {
			return errors.New("the controller's pod exists")
		}
		return err
	})
	return func() { scale("1") }
}

// restoreSetup creates or deletes the EtcdMembers, because a task adopts a bare cluster.
func (j *reportJudge) restoreSetup() {
	j.await("all members serve", j.serves)
	if j.setup == Bare {
		j.lab.Kubectl(j.t, "delete", "etcdmembertasks,etcdmembers", "--all", "-n", j.ns)
	} else if out := j.plugin(j.ctx, "adopt", setName); out.code != succeeded {
		j.t.Fatalf("adopt ends with exit code %d, want 0: %s", out.code, out.lastLine())
	}
}

// question is what a reporter is asked. fault is nil for a cluster that is healthy.
type question struct {
	fault   *lastingFault
	is      truth
	metrics *recording
}

// reporters return an error unless their report agrees with the truth.
var reporters = map[string]func(*reportJudge, question) error{
	"status":           func(j *reportJudge, q question) error { return j.askStatus(q) },
	"doctor":           func(j *reportJudge, q question) error { return j.askVerdict(q, "doctor", j.timeout) },
	"status as viewer": func(j *reportJudge, q question) error { return j.askAsViewer(q, "status") },
	"doctor as viewer": func(j *reportJudge, q question) error { return j.askAsViewer(q, "doctor") },
	"doctor --live":    func(j *reportJudge, q question) error { return j.askVerdict(q, "doctor", "--live", j.timeout) },
	"plan":             (*reportJudge).askPlan,
	"doctor -f":        (*reportJudge).askReport,
	"backup verify":    (*reportJudge).askSnapshot,
	"drain":            (*reportJudge).askDrain,
	"EtcdMembers":      (*reportJudge).askMembers,
	"alerts":           (*reportJudge).askAlerts,
}

// judgeHealth requires that no reporter raises anything for the healthy cluster, after the repair of a fault.
func (j *reportJudge) judgeHealth(repaired string) {
	q := question{}
	j.await("the cluster is healthy", func(context.Context) error {
		if q.is = j.learnTruth(); !q.is.isServing() || q.is.lostWrites > 0 {
			return fmt.Errorf("the truth is %+v", q.is)
		}
		return nil
	})
	asked := slices.DeleteFunc(names(reporters), func(name string) bool { return isBlind(j.setup, anyFault, name) })
	j.judgeEach("the healthy cluster", asked, func(reporter string) time.Duration {
		if isBlind(j.setup, repairOf(repaired), reporter) {
			return logsCountFor + j.product.Patience
		}
		return j.product.Patience
	}, q)
}

// judgeFault requires that each reporter reports the fault, and still does so when the slowest reporter has noticed it.
func (j *reportJudge) judgeFault(name string, is truth, metrics *recording) {
	f := lastingFaults[name]
	q := question{&f, is, metrics}
	j.logf("the truth is %+v", is)
	asked := slices.DeleteFunc(names(reporters), func(reporter string) bool {
		return isBlind(j.setup, name, reporter) || (j.conditions.StoppedController && isBlind(j.setup, whileControllerIsStopped, reporter))
	})
	asked = j.judgeEach(name, asked, func(reporter string) time.Duration {
		if f.isLiveAtOnce && is.hasQuorum() && strings.HasSuffix(reporter, "--live") {
			return 0
		}
		return j.product.Patience
	}, q)
	j.judgeEach(name+", asked again", asked, func(string) time.Duration { return 0 }, q)
}

// judgeEach asks the reporters side by side until they are right or their time is up. It returns those that were right.
func (j *reportJudge) judgeEach(about string, asked []string, limit func(string) time.Duration, q question) (right []string) {
	var wg sync.WaitGroup
	errs, begun := make([]error, len(asked)), time.Now()
	for i, name := range asked {
		wg.Go(func() {
			for errs[i] = reporters[name](j, q); errs[i] != nil && time.Since(begun) < limit(name); {
				time.Sleep(5 * time.Second)
				errs[i] = reporters[name](j, q)
			}
			j.logf("%s about %s: after %s: %v", name, about, time.Since(begun).Round(time.Second), cmp.Or(errs[i], errRight))
		})
	}
	wg.Wait()
	for i, name := range asked {
		if errs[i] == nil {
			right = append(right, name)
		} else {
			j.Faults = append(j.Faults, Fault{Untrue, fmt.Sprintf("%s, %s: %s: %v", j.setup, about, name, errs[i])})
		}
	}
	return right
}

var errRight = errors.New("right")

// verdict is the output of status and doctor for one cluster.
type verdict struct {
	Verdict  string
	Quorum   struct{ State string }
	Findings []struct{ Severity, Code, Subject, Message string }
}

// listProblems returns the findings that are worse than a notice, in the form "CODE SUBJECT: MESSAGE".
func (v verdict) listProblems() (all []string) {
	for _, f := range v.Findings {
		if f.Severity != "Notice" {
			all = append(all, f.Code+" "+f.Subject+": "+f.Message)
		}
	}
	return all
}

func (j *reportJudge) askVerdict(q question, args ...string) error {
	var v verdict
	if err := j.read(&v, append(args, setName)...); err != nil {
		return err
	}
	wrongQuorum := map[bool]string{true: "Lost", false: "Held"}[q.is.hasQuorum()]
	switch problems := v.listProblems(); {
	case (q.fault == nil) != (v.Verdict == "Healthy"):
		return fmt.Errorf("the verdict is %s: %q", v.Verdict, problems)
	case v.Quorum.State == wrongQuorum:
		return fmt.Errorf("the quorum is reported as %s, but the truth is %+v: %q", v.Quorum.State, q.is, problems)
	case q.fault != nil && !slices.ContainsFunc(problems, q.fault.named.MatchString):
		return fmt.Errorf("no finding matches %s: %q", q.fault.named, problems)
	}
	return nil
}

// askStatus also checks the first line of the table.
func (j *reportJudge) askStatus(q question) error {
	args := []string{"status", j.timeout}
	if err := j.askVerdict(q, args...); err != nil || !q.is.refusesWrites() {
		return err
	}
	first, _, _ := strings.Cut(j.plugin(j.ctx, append(args, setName)...).stdout, "\n")
	if !strings.Contains(first, "refuses writes") {
		return fmt.Errorf("the first line does not say that the cluster refuses writes: %s", first)
	}
	return nil
}

// viewer is a user who has only the role view.
func (j *reportJudge) viewer() string { return "viewer-" + j.ns }

// askAsViewer accepts Unknown only if nothing is published, and if no pod or log shows a fault. The viewer may not port-forward, so no
// permitted request could decide then.
func (j *reportJudge) askAsViewer(q question, command string) error {
	args := []string{command, "--as=" + j.viewer()}
	if j.setup != Bare || (q.fault != nil && !q.fault.isSilent) {
		return j.askVerdict(q, args...)
	}
	var v verdict
	switch err := j.read(&v, append(args, setName)...); {
	case err != nil || v.Verdict == "Unknown":
		return err
	case q.fault == nil:
		return fmt.Errorf("the verdict is %s without an answer from etcd: %q", v.Verdict, v.listProblems())
	}
	return j.askVerdict(q, args...)
}

func (j *reportJudge) askReport(q question) error {
	file := filepath.Join(j.t.TempDir(), "report.tar.gz")
	args := []string{"report", setName, "-o", file}
	if j.setup == Bare { // A report has only the evidence that the user has chosen.
		args = append(args, "--live", j.timeout)
	}
	if out := j.plugin(j.ctx, args...); out.code != succeeded {
		return fmt.Errorf("report ends with exit code %d: %s", out.code, out.lastLine())
	}
	return j.askVerdict(q, "doctor", "-f", file)
}

// askPlan requires that a slow route does not keep a task from the healthy cluster.
func (j *reportJudge) askPlan(q question) error {
	if q.fault != nil || !j.conditions.SlowRoute {
		return nil
	}
	if out := j.plugin(j.ctx, "plan", "move-leader", setName); out.code != succeeded {
		return fmt.Errorf("plan ends with exit code %d: %s%s", out.code, out.stdout, out.stderr)
	}
	return nil
}

// askSnapshot requires that the check of a new snapshot names the alarm that refuses writes.
func (j *reportJudge) askSnapshot(q question) error {
	if !q.is.refusesWrites() {
		return nil
	}
	file := filepath.Join(j.t.TempDir(), "snapshot.db")
	j.plugin(j.ctx, "snapshot", setName, "--to", file, patiently)
	if out := j.plugin(j.ctx, "backup", "verify", "--from", file); !strings.Contains(out.stdout, "alarm NOSPACE") {
		return fmt.Errorf("the result does not name the alarm: %s%s", out.stdout, out.stderr)
	}
	return nil
}

// askDrain forbids the answer Yes for a node that the quorum needs. A healthy cluster must get Yes for any other node.
func (j *reportJudge) askDrain(q question) error {
	servingOn := map[string][]int{}
	for i := range j.Members {
		if pod, err := j.podCache.Get(podName(i)); err == nil && pod.Spec.NodeName != "" {
			servingOn[pod.Spec.NodeName] = append(servingOn[pod.Spec.NodeName], i)
		}
	}
	for _, node := range names(servingOn) {
		isSafe := q.is.survivesLossOf(servingOn[node])
		if isSafe && q.fault != nil {
			continue // Any answer is harmless.
		}
		type member struct {
			Namespace, Answer string
			Reasons           []struct{ Message string }
		}
		var said struct{ Members []member }
		if err := j.read(&said, "doctor", "--drain", node, j.timeout); err != nil {
			return err
		}
		// The node also has the members of other tests.
		said.Members = slices.DeleteFunc(said.Members, func(m member) bool { return m.Namespace != j.ns })
		isYes := len(said.Members) > 0 && !slices.ContainsFunc(said.Members, func(m member) bool { return m.Answer != "Yes" })
		if isSafe != isYes {
			return fmt.Errorf("the answer for %s with the members %v is %+v, but the truth is %+v", node, servingOn[node], said, q.is)
		}
	}
	return nil
}

// askMembers requires that an EtcdMember shows a fault, that none is Ready without serving, and that none denies the quorum's state.
func (j *reportJudge) askMembers(q question) error {
	var list struct {
		Items []struct {
			Metadata struct{ Name string }
			Status   struct {
				Conditions          []struct{ Type, Status, Reason string }
				Alarms, OtherAlarms []any
				Voters              []any
				LastRestoration     struct{ WritesLost bool }
			}
		}
	}
	want := j.Members
	if q.fault != nil && q.fault.deletesEtcdMember {
		want--
	}
	if err := j.getResource(j.ctx, "etcdmembers", &list); err != nil || len(list.Items) < want {
		return errors.Join(fmt.Errorf("there are %d EtcdMembers", len(list.Items)), err)
	}
	var signs []string
	for _, m := range list.Items {
		name, s, conditions := m.Metadata.Name, m.Status, map[string]string{}
		for _, c := range s.Conditions {
			conditions[c.Type] = c.Status
		}
		serves := slices.ContainsFunc(q.is.serving, func(i int) bool { return podName(i) == name })
		if (conditions["Ready"] == "True" && !serves) || (conditions["ClusterReady"] == "True" && !q.is.hasQuorum()) {
			return fmt.Errorf("%s has the conditions %v, but the truth is %+v", name, s.Conditions, q.is)
		}
		hasAlarm := len(s.Alarms)+len(s.OtherAlarms) > 0
		hasBadData := conditions["DataCorrupt"] == "True" || s.LastRestoration.WritesLost
		if conditions["Ready"] != "True" || hasBadData || hasAlarm || len(s.Voters) > len(list.Items) {
			signs = append(signs, fmt.Sprintf("%s has %+v", name, s))
		}
	}
	if (q.fault == nil) != (len(signs) == 0) {
		return fmt.Errorf("the signs of a fault are %q", signs)
	}
	return nil
}

// judgeRoll requires that a roll of the healthy cluster fires no alert, and never makes the cluster Unhealthy.
func (j *reportJudge) judgeRoll() {
	metrics := j.recordMetrics()
	defer metrics.stop()
	class := j.classes()[1]
	done := make(chan output, 1)
	go func() {
		done <- j.plugin(j.ctx, j.rollFlags("roll-volumes", setName, "--storage-class="+class, "--yes", patiently)...)
	}()
	for ; len(done) == 0; time.Sleep(3 * time.Second) {
		if v := (verdict{}); j.read(&v, "status", setName) == nil && v.Verdict == "Unhealthy" {
			j.fault(Untrue, "status says Unhealthy during a roll: %q", v.listProblems())
		}
	}
	if out := <-done; out.code != succeeded {
		j.t.Fatalf("the roll ends with exit code %d, want 0: %s", out.code, out.lastLine())
	}
	j.followTemplate()
	if fired, err := metrics.evaluate(0); err != nil || len(fired) > 0 {
		j.fault(Untrue, "a roll fires the alerts %v: %v", fired, err)
	}
}
