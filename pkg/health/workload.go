package health

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// workloadJudge checks the StatefulSet and its rollout.
type workloadJudge struct {
	*recorder
	advisor  *advisor
	recovery *recovery
}

// workload reports the state of the StatefulSet.
func (j *workloadJudge) workload() {
	r := &j.report
	n, wantedKnown := r.Wanted.Get()
	if r.NoSet && wantedKnown && n > 0 && len(r.Cluster.Members) > 0 {
		next := advice.Do("find out who deleted it, and restart no pod")
		if e, druid := r.Etcd.Get(); druid && e.StatusMembers < n {
			// druid would create it with as many replicas as it counts, and the StatefulSet controller would delete
			// the other pods.
			next = next.Do("suspend druid until status.members is complete", j.advisor.annotate(askSuspend))
		} else if druid {
			next = next.Do("druid recreates it when it reconciles", j.advisor.annotate(askReconcile))
		}
		j.find(StatefulSetMissing, Warning, "", "there is no StatefulSet "+r.Key.Name+": a pod that ends is not recreated", next)
	}
	s, known := r.Set.Get()
	if !known {
		return
	}
	if _, scales := r.Etcd.Value.Scaling(); r.Key.Kind == model.KindEtcd && wantedKnown && s.Replicas != n && !scales {
		severity := Notice
		if s.Replicas < n {
			severity = Warning // the pods with the highest ordinals are being removed
		}
		next := advice.Do("wait for druid to reconcile; if it does not, check its last operation", j.kubectl("get etcd", r.Key.Name, "-o", "yaml"))
		if e := r.Etcd.Value; e.Suspended {
			next = advice.Do("druid changes nothing while it is suspended")
			if i := slices.IndexFunc(r.MemberTasks, func(t model.MemberTask) bool { return t.UID == e.SuspendedBy }); i >= 0 {
				next = advice.Do("task/" + r.MemberTasks[i].Name + " has suspended druid: let it end, or abort it")
			}
		}
		j.find(ReplicasDiffer, severity, "", fmt.Sprintf("the StatefulSet has %s, and the Etcd specifies %d", plural.Of(s.Replicas, "replica"), n), next)
	}
	if !s.Deleting.IsZero() && j.Now.Sub(s.Deleting) > terminationOverdue {
		j.find(StatefulSetMissing, Warning, "", "StatefulSet "+r.Key.Name+" has been Terminating"+j.lasted(s.Deleting)+": a pod that ends is not recreated",
			advice.Do("restart no pod, and find out who deleted it and which finalizer keeps it", j.kubectl("get statefulset", r.Key.Name, "-o", "yaml")))
	}
	j.rollout(s)
	j.createsInOrder(s)
	j.bootstrapsAgain(s)
}

// bootstrapsAgain reports a template whose members would form an empty cluster if a quorum of them lost their volumes. Until the cluster serves, they
// may still need that for their first start. A restored cluster does not, and etcd's own guard no longer works there, because the IDs have changed.
func (j *workloadJudge) bootstrapsAgain(s model.StatefulSet) {
	if j.report.Key.Kind != model.KindStatefulSet || s.Replicas < 2 || j.onEmptyDir() {
		return
	}
	isRestored := j.anyMember(func(m model.Member) bool { return m.Claim.Value.RestoredBy != "" })
	isJustRestored := j.anyMember(func(m model.Member) bool {
		return m.Claim.Value.RestoredBy != "" && j.Now.Sub(m.Claim.Value.Created) < claimYoung
	})
	isServing := len(j.report.Members) >= s.Replicas && !j.advisor.someDown()
	risk := fmt.Sprintf("if %d members lose their volumes, they can form an empty cluster that accepts writes", model.Quorum(s.Replicas))
	const fix = "set --initial-cluster-state=existing in the template, which members with data ignore"
	switch {
	case s.Bootstraps && (isServing || isRestored):
		j.find(BootstrapsAgain, Notice, "", "etcd starts with initial cluster state new: "+risk, j.advisor.changeTemplate(fix))
	case s.InitialStateUnknown && isJustRestored && !j.anyMember(j.hasKeeper):
		j.find(BootstrapsAgain, Notice, "", "the cluster was restored, and the template does not show etcd's initial cluster state: with the state new, "+risk,
			advice.Lead("check the ConfigMaps and the start script. Unless they choose the state existing, ", j.advisor.changeTemplate(fix)))
	}
}
