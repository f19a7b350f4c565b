package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the checks that a restore makes before stopping the members (safety rule 13), and after starting them (safety rule 12).

// firstMountRetry is how long the warnings about a new pod are ignored. A kubelet can be denied a PVC that was just created, and tries again.
const firstMountRetry = 20 * time.Second

// liveStateOf returns a member's response. If the member does not respond, the result has the likely reason from the pod's status.
func liveStateOf(m *model.Member, objects *restore.Objects, now time.Time) restore.Live {
	live, pod := m.Live.Value, m.PodState.Value
	l := restore.Live{
		Answers: live.Err == "" && m.Live.Known(), Serves: live.Serves, NotAsked: live.NotAsked, Why: cmp.Or(live.Err, live.ServeErr),
		Denied: live.Refused, LoginNeedsQuorum: live.LoginUnanswered, Ready: pod.Ready == "True", Stuck: pod.Stuck(),
		ClusterID: m.ClusterID.Value, Revision: m.Revision.Value, AppliedIndex: m.RaftAppliedIndex.Value, NeedsPassword: live.NeedsLogin,
	}
	l.Held, l.Unready, l.RunningSince = m.Held, nameUnreadyPart(&pod), pod.Etcd.Since
	for _, entry := range live.List {
		l.Listed = append(l.Listed, entry.ID)
	}
	slices.Sort(l.Listed)
	if safety.IsCrashLooping(pod, now) {
		l.Stuck = cmp.Or(l.Stuck, "container "+pod.Etcd.Name+" keeps exiting")
	}
	if pod.Phase == "Pending" {
		l.Stuck = cmp.Or(l.Stuck, pod.Message)
	}
	if pod.Phase == "Pending" && now.Sub(pod.Created) > firstMountRetry {
		l.Stuck = cmp.Or(l.Stuck, pod.Trouble.Message)
	}
	switch unreached := live.Err != "" && live.Endpoint != "" && !live.Reached; {
	case l.Answers:
		l.Alarms = strings.Join(ptr.Deref(alarmNames(live.Alarms), nil), " and ")
	case slices.ContainsFunc(objects.All(), func(o restore.Member) bool { return o.Name == m.Name && o.Pod.Exists && o.Pod.Address == "" }):
		l.NotAsked = false // A pod without an address runs nothing, for example because a volume cannot be attached.
	case unreached && live.NotAsked:
		l.NotAsked = l.Ready // Most Services publish no name for an unready pod, so clients and peers cannot reach the pod either.
	case unreached:
		l.NotAsked = pod.Etcd.State == "Running" // A running pod would accept or refuse the connection, so the network drops the traffic.
		l.IsSilent = l.NotAsked && now.Sub(pod.Etcd.Since) > restore.TransientErrorTimeout
	}
	return l
}

// nameUnreadyPart names what keeps a pod from being ready. It returns an empty string if the pod's status does not show that.
func nameUnreadyPart(pod *model.Pod) string {
	switch {
	case pod.Etcd.Name != "" && !pod.Etcd.Ready:
		return "container " + pod.Etcd.Name
	case pod.Other.Name != "":
		return "container " + pod.Other.Name
	case pod.Gate != "":
		return "readiness gate " + pod.Gate
	}
	return ""
}

// refusingIfDenied wraps an action. If a missing permission, a quota or a policy keeps denying the step, and the restore can still be
// rolled back, the wrapper records a refusal that ends the restore.
func (e *restoreEngine) refusingIfDenied(execute func(context.Context, step.Step) error) func(context.Context, step.Step) error {
	return func(ctx context.Context, chosen step.Step) error {
		err := execute(ctx, chosen)
		if kubeclient.IsRefusal(err) {
			err = errors.Join(err, e.freeQuota(ctx))
		}
		preparing := !e.view.VolumesRecorded && e.view.Refused == nil && e.view.Desired != v1alpha1.DesiredAborted
		// Without the task, nothing would create a blocked pod after the user has removed the cause of the denial.
		mayEnd := preparing && chosen.Name != step.CreatePod
		if kubeclient.IsRefusal(err) && mayEnd && e.now().Sub(e.lastStepAt()) > engine.ObstacleGrace {
			e.restoreStatus().Refusal = &v1alpha1.RestoreRefusal{Reason: v1alpha1.TaskReasonDenied, Message: truncate(err.Error(), 4096), Rule: safety.RuleTryFirst}
			e.restoreStatus().Choices = nil
		}
		return err
	}
}

// loginError is the failure of a step that needs other credentials. Its message says how to provide them.
type loginError struct{ error }

// namingLoginFix wraps a step that needs etcd's role root. Newer versions of etcd report their status to any user, so only such a step shows that the
// restored data does not accept the controller's credentials.
func (e *restoreEngine) namingLoginFix(execute func(context.Context, step.Step) error) func(context.Context, step.Step) error {
	return func(ctx context.Context, chosen step.Step) error {
		err := execute(ctx, chosen)
		if etcd.IsPermissionDenied(err) {
			return loginError{fmt.Errorf("%w. The data is restored. %s", err, statement.AdviseOnLogin(&e.view))}
		}
		return err
	}
}

// compareWithSource records as evidence whether each member has as many keys as the source had, and the same data as the others.
func (e *restoreEngine) compareWithSource(ctx context.Context, step step.Step) error {
	made := e.view.Made
	for i := 0; made != nil && i < len(e.view.Members); i++ {
		name := e.view.Members[i].Name
		keys, known, err := e.restorer.countKeys(ctx, e.c, name, made.Revision)
		if err != nil {
			return fmt.Errorf("counting the keys of %s: %w", name, err)
		}
		if known && keys != made.Keys {
			e.t.Status.Evidence = &v1alpha1.TaskEvidence{
				Difference: fmt.Sprintf("at revision %d %s has %d keys, and the source had %d", made.Revision, name, keys, made.Keys),
			}
			return e.saveStep(ctx, step)
		}
	}
	hashes, err := e.hash(ctx, e.c, step, compare.SpaceOf(e.c, e.now()), true)
	return e.recordFinalComparison(ctx, step, hashes, nil, err)
}

// countTimeout is the timeout for counting all keys. A member counts keys in its index, without reading the database.
const countTimeout = 2 * time.Minute

func (h *clusterActuator) countKeys(ctx context.Context, c *model.Cluster, member string, revision int64) (keys int64, known bool, err error) {
	m, err := h.member(c, member)
	if err != nil {
		return 0, false, err
	}
	client, err := h.live.Client(ctx, c, m)
	if err != nil {
		return 0, false, err
	}
	defer client.Close()
	page, err := client.KeySizes(ctx, etcd.KeyRange{From: "\x00", End: etcd.NoEnd, Revision: revision, Limit: 1}, countTimeout)
	switch {
	case etcd.IsCompacted(err):
		return 0, false, nil // A client has compacted since, so only the cluster ID links the data to the source.
	case err != nil:
		return 0, false, err
	}
	return page.Count, true, nil
}
