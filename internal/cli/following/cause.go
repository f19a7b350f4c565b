package following

import (
	"context"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task knows that a member does not start, but reads no logs. The command that follows the task asks doctor's question instead.

const (
	// firstDiagnosisAfter lets a member recover from one failed start.
	firstDiagnosisAfter = 10 * time.Second
	diagnosisInterval   = time.Minute
	diagnosisTimeout    = 10 * time.Second
)

// causeWatch explains why a task waits for a person.
type causeWatch struct {
	// diagnose returns the cause and the steps, or empty strings.
	diagnose func(context.Context, model.Key) (cause, steps string)
	// due is when the cluster is evaluated next. It is zero until the task first needs a person.
	due time.Time
	// shown has the steps that were printed last.
	shown string
}

// check returns a cause with its steps once, and otherwise an empty string.
func (w *causeWatch) check(ctx context.Context, t *v1alpha1.EtcdMemberTask, now time.Time) string {
	switch {
	case w.diagnose == nil || !ptr.Deref(t.Status.NeedsPerson, false):
		// The time stays, because a member that runs for a while before each crash needs a person only now and then.
	case w.due.IsZero():
		w.due = now.Add(firstDiagnosisAfter)
	case !now.Before(w.due):
		w.due = now.Add(diagnosisInterval)
		if cause, steps := w.diagnose(ctx, task.Key(t)); steps != "" && steps != w.shown {
			w.shown = steps
			return cause + ". Next, " + steps
		}
	}
	return ""
}

// diagnoseCluster returns the finding that doctor would mark as next. It returns empty strings if the user may not read the cluster.
func diagnoseCluster(ctx context.Context, f *invocation.Factory, cluster model.Key) (cause, steps string) {
	ctx, cancel := context.WithTimeout(ctx, diagnosisTimeout)
	defer cancel()
	r := reading.NewVerdictReader(f.Quiet())
	r.Flags, r.Live.MemberTimeout = pflag.NewFlagSet("", pflag.ContinueOnError), etcd.DefaultTimeout
	r.AllPods, r.WithLogs, r.WithNextPod, r.Live.ChecksPublished = true, true, true, true
	if r.Complete([]string{cluster.Argument()}) != nil {
		return "", ""
	}
	r.InNamespace = cluster.Namespace
	reports, _ := r.Read(ctx) // The task's own message stays the only explanation.
	for _, report := range reports {
		if next, found := report.Next(); found && !next.IsAboutTask() {
			return next.Describe(), next.Advice
		}
	}
	return "", ""
}
