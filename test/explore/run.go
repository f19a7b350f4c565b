package explore

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	typedcore "k8s.io/client-go/kubernetes/typed/core/v1"
	appslisters "k8s.io/client-go/listers/apps/v1"
	corelisters "k8s.io/client-go/listers/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// Product is the build under test.
type Product struct {
	// Plugin runs a command line, and returns its exit code.
	Plugin func(ctx context.Context, stdout, stderr io.Writer, args ...string) int
	// Watch starts a controller for a namespace. Watch is nil if a cluster-wide controller is installed.
	Watch func(t *testing.T, namespace string)
	// ControllerNamespace returns where the controller for a namespace runs.
	ControllerNamespace func(watched string) string
	// AgentImage is the image for members with agents. The default is this checkout's image.
	AgentImage string
	// Rules is the path of the alert rules. The default is this checkout's file.
	Rules string
	// Patience is the time without progress after which a fault is recorded.
	Patience time.Duration
}

// Result is the outcome of a scenario.
type Result struct {
	Faults []Fault
	// Ran is the part of the scenario that ran. It omits unreached steps and events that were never triggered.
	Ran Scenario
	// Commands counts the mutating commands. Refusals has the reason for each refused command.
	Commands int
	Refusals []string
}

// found reports whether there is a fault of that kind.
func (r Result) found(kind Kind) bool {
	return slices.ContainsFunc(r.Faults, func(f Fault) bool { return f.Kind == kind })
}

// run is a scenario on the lab.
type run struct {
	Cluster
	Result
	t       *testing.T
	ctx     context.Context
	log     io.Writer
	product Product

	lab      *lab.Lab
	core     typedcore.CoreV1Interface
	ns       string
	podCache corelisters.PodNamespaceLister
	setCache appslisters.StatefulSetNamespaceLister
	owner    *owner
	members  []*clientv3.Client
	writer   *writer
	tls      *tls.Config
	// server replaces the API server's URL for the plugin. It is empty for the direct route.
	server string
	// alertsTool is the path of the program that evaluates alert rules. Only the judge for reports builds the program.
	alertsTool string

	// step is the current step. event is the step's pending event, and is nil after the event has begun.
	step   Step
	action action
	event  *event
	// was is the cluster's identity before the step. behind is the maximum number of writes that the step has destroyed.
	was    identity
	behind int
	// nodes are the nodes that had a member before the step.
	nodes []string
	// broken is the member that the event has damaged, until a repair begins. repaired is set from a successful repair until the command runs again.
	broken   string
	repaired bool
	// runsTwice makes the next attempt start its command twice. acceptedLoss is set if the last attempt had --allow-data-loss.
	runsTwice, acceptedLoss bool
	// claims holds the expected settings of the members' PVCs, by ordinal. A PVC that the scenario has deleted has no entry.
	claims map[int]storage
	// archived maps each volume to the number of acknowledged writes when the volume was last seen in use.
	archived map[string]int
	// leftOut lists the writes that a restore was allowed to leave in archives. lost lists the writes whose only copies the scenario has
	// deleted.
	leftOut, lost []string
	// These fields record that the scenario itself has broken quorum, damaged members, erased the only data, or deleted the namespace.
	outage, damaged, erased, deleted bool
	// isTroubled is true once an incident has begun. A further fault then does not prepare the cluster, because that needs all members.
	isTroubled bool
}

// Run runs a scenario up to the first faulty step, and writes the progress to log. The test fails only if the scenario cannot be set up.
func Run(t *testing.T, p Product, s Scenario, log io.Writer) Result {
	r := newRun(t, p, s.Cluster, log)
	judgeMembers := r.witnessMembers()
	for _, step := range s.Steps {
		if !r.take(step, events[step.Event]) {
			r.describe()
			return r.Result
		}
	}
	r.judgeEnd()
	judgeMembers()
	r.describe()
	return r.Result
}

func newRun(t *testing.T, p Product, c Cluster, log io.Writer) *run {
	l := lab.Get(t)
	if l.IsOwn() {
		t.Fatal("scenarios disturb nodes and volumes, so they run only on the lab")
	}
	r := &run{Cluster: c, t: t, ctx: t.Context(), log: log, product: p, lab: l, core: l.Client().CoreV1(), claims: map[int]storage{}, archived: map[string]int{}}
	r.Ran.Cluster = c
	r.start()
	return r
}

// take runs and checks a step, and reports whether the scenario can continue.
func (r *run) take(step Step, e event) bool {
	r.logf("step %+v", step)
	r.step, r.action, r.event, r.outage, r.behind = step, actions[step.Do], nil, false, 0
	if e.begin != nil {
		r.event = &e
	}
	r.noteVolumes()
	r.noteIdentity()
	r.nodes = r.memberNodes()
	set := r.setUID()
	r.action.do(r)
	if r.event != nil {
		if step.Expect != "" && len(r.Faults) == 0 {
			r.t.Errorf("the moment %q never came, so %s was not tried", step.At, step.Event)
		}
		step.Event, step.At = "", ""
	}
	r.Ran.Steps = append(r.Ran.Steps, step)
	if r.deleted {
		r.judgeDeletion()
		return false
	}
	if r.reconciled() && r.setUID() != set {
		r.fault(OwnerBroken, "the StatefulSet was deleted while its owner reconciles it")
	}
	if r.damaged || r.erased || r.found(Stuck) || r.found(QuorumLost) {
		return false
	}
	r.judgeCluster()
	return len(r.Faults) == 0
}

func (r *run) logf(format string, args ...any) {
	fmt.Fprintf(r.log, "%s %s\n", time.Now().Format(time.TimeOnly), fmt.Sprintf(format, args...))
}

// describe logs what someone needs to understand a fault.
func (r *run) describe() {
	if len(r.Faults) == 0 {
		return
	}
	for _, args := range [][]string{
		{"get", "sts,pods,pvc,etcdmembertasks", "-o", "wide"},
		{"get", "events", "--field-selector=type=Warning"},
		{"logs", "-l", "app=" + setName, "--all-containers", "--prefix", "--tail=8", "--ignore-errors"},
	} {
		out, err := r.lab.TryKubectl(r.ctx, append(args, "-n", r.ns)...)
		if err != nil {
			out += err.Error()
		}
		r.logf("kubectl %v\n%s", args, out)
	}
}

// must ends the test if the scenario's setup fails.
func (r *run) must(_ any, err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatalf("in namespace %s: %v", r.ns, err)
	}
}

// await waits for a part of the scenario's setup. A timeout ends the test and is not a fault of the product.
func (r *run) await(what string, check func(context.Context) error) {
	r.t.Helper()
	if err := r.poll(4*time.Minute, check); err != nil {
		r.t.Fatalf("waiting until %s in namespace %s: %v", what, r.ns, err)
	}
}

// poll retries check until the check passes or the limit expires, and returns the last result.
func (r *run) poll(limit time.Duration, check func(context.Context) error) error {
	for begun := time.Now(); ; time.Sleep(500*time.Millisecond + min(time.Since(begun)/10, 2*time.Second)) {
		late := time.Since(begun) > limit
		ctx, cancel := context.WithTimeout(r.ctx, 10*time.Second)
		err := check(ctx)
		cancel()
		if err == nil || late {
			return err
		}
	}
}
