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

// Product is what is tested.
type Product struct {
	// Plugin runs a command line, and returns its exit code.
	Plugin func(ctx context.Context, stdout, stderr io.Writer, args ...string) int
	// Watch starts a controller for a namespace. It is nil if one is installed for all.
	Watch func(t *testing.T, namespace string)
	// AgentImage is for members with agents. Empty: this checkout's.
	AgentImage string
	// Patience is how long nothing may change before that is a fault.
	Patience time.Duration
}

// Result is what the judge has found.
type Result struct {
	Faults []Fault
	// Ran is the part of the scenario that took place: without steps after its end, and events whose moment never came.
	Ran Scenario
	// Commands counts those that were to change something, and Refusals has the reason of each that was refused.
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

	// step is the current one, and event is its event until that has begun.
	step   Step
	action action
	event  *event
	// was is the cluster before the step, and behind how many writes the step has destroyed at most.
	was    identity
	behind int
	// nodes are the nodes that had a member before the step.
	nodes []string
	// broken is the member that the event has damaged, until a repair begins. repaired is set from a successful repair until the command runs again.
	broken   string
	repaired bool
	// runsTwice makes the next attempt start its command twice. acceptedLoss is set if the last attempt had --allow-data-loss.
	runsTwice, acceptedLoss bool
	// claims are what the members' claims must be, by ordinal. A claim that the scenario has destroyed is absent.
	claims map[int]storage
	// archived has, for each volume, how many writes were acknowledged when it was last seen in use.
	archived map[string]int
	// leftOut are the writes that a restore was allowed to leave in archives, and lost those whose only copies the scenario has deleted.
	leftOut, lost []string
	// What the scenario itself has done: taken the quorum, damaged members, erased the only data, deleted the namespace.
	outage, damaged, erased, deleted bool
}

// Run carries out a scenario up to its first faulty step, and writes what happens to log. The test fails only if the scenario can't be set up.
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

// take carries out and judges a step, and reports whether another can follow.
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

// must ends the test if the scenario's own doing fails.
func (r *run) must(_ any, err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatalf("in namespace %s: %v", r.ns, err)
	}
}

// await waits for the scenario's own doing.
func (r *run) await(what string, check func(context.Context) error) {
	r.t.Helper()
	if err := r.poll(4*time.Minute, check); err != nil {
		r.t.Fatalf("waiting until %s in namespace %s: %v", what, r.ns, err)
	}
}

// poll returns nil as soon as check does, or its last error.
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
