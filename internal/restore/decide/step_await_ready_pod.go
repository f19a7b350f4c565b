package decide

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The controller connects to the members directly, but a Service sends clients only to a ready pod. A task that has
// started the members therefore succeeds only when one pod is ready.

// readyTimeout is how long the task waits for a ready pod, in addition to the delay of the pod's probes.
const readyTimeout = 2 * time.Minute

// requireReadyPod returns the task's success if clients can connect. Otherwise, it waits for a limited time, and then
// fails the task. The failure keeps the message of the success, because the user still has to follow that message.
func requireReadyPod(v *restore.View, success *decision.Decision) *decision.Decision {
	takesClients := func(m restore.Member) bool { return v.Live[m.Name].Serves && v.Live[m.Name].Ready }
	if slices.ContainsFunc(v.Members, takesClients) {
		success.Message += success.Marks.Instruction(statement.DescribeReadiness(v))
		return success
	}
	since, unready := v.LastProgress, ""
	for _, m := range v.Members {
		if live := v.Live[m.Name]; live.Serves {
			unready = cmp.Or(unready, strings.TrimPrefix(live.Unready+" of pod "+m.NameOfPod(), " of "))
			if live.RunningSince.After(since) { // The delay of a probe begins when the container starts.
				since = live.RunningSince
			}
		}
	}
	if v.Now.Sub(since) < estimate.StartTimeout(v.Set.ReadyTakes+readyTimeout, v.LargestDB) {
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonStarting,
			"the members serve; waiting for a ready pod, so that clients can connect")
	}
	failure := restore.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonPodsNotReady,
		"no pod has become ready, so clients cannot connect through a Service that requires ready pods. To see why %s "+
			"is not ready, run %s. Do not restore again, because %s",
		unready, advice.Plugin("doctor").For(v.Cluster).Quoted(), success.Message)
	failure.Marks = success.Marks
	return failure
}
