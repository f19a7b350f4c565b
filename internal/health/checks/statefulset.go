package checks

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// checkStatefulSet reports a StatefulSet that is missing, is terminating or has the wrong size, and runs the checks of its rollout and
// settings.
func (ck *Checker) checkStatefulSet() {
	n, wantedKnown := ck.Cluster.Wanted.Get()
	if ck.Cluster.NoSet && wantedKnown && n > 0 && len(ck.Cluster.Members) > 0 {
		next := advice.Do("do not restart any pod. Find out who deleted the StatefulSet")
		if e, druid := ck.Cluster.Etcd.Get(); druid && e.StatusMembers < n {
			// etcd-druid would create the StatefulSet with too few replicas, and the StatefulSet controller would delete the other pods.
			next = next.Do("suspend druid until status.members is complete", ck.advisor.Druid.AnnotateEtcd(remedy.SuspendAnnotation))
		} else if druid {
			next = next.Do("druid recreates the StatefulSet at the next reconciliation", ck.advisor.Druid.AnnotateEtcd(remedy.ReconcileAnnotation))
		}
		if t, found := ck.FindActiveTask(); found && t.Type == "rollVolumes" {
			next = advice.Do("do not restart any pod. A roll of volumes creates the StatefulSet again. To follow the task", ck.advisor.Commands.Plugin("rollout status", "task/"+t.Name))
		} else if e, druid := ck.Cluster.Etcd.Get(); druid && e.ObservedGeneration == 0 && ck.Now.Sub(e.Created) < facts.FormingTime {
			next = advice.Do("the Etcd resource is new. Wait until druid has created the StatefulSet")
		}
		ck.found.Add(finding.StatefulSetMissing, finding.Warning, "", "there is no StatefulSet "+ck.Cluster.Key.Name+": a pod that ends is not recreated", next)
	}
	s, known := ck.Cluster.Set.Get()
	if !known {
		return
	}
	// While etcd-druid scales the cluster, the two sizes are expected to differ.
	if _, scales := ck.Cluster.Etcd.Value.Scaling(); ck.Cluster.Key.Kind == model.KindEtcd && wantedKnown && s.Replicas != n && !scales {
		severity := finding.Notice
		if s.Replicas < n {
			severity = finding.Warning // The pods with the highest ordinals are being removed.
		}
		next := advice.Do("wait for druid to reconcile. If nothing happens, check druid's last operation", ck.advisor.Commands.Kubectl("get etcd", ck.Cluster.Key.Name, "-o", "yaml"))
		if e := ck.Cluster.Etcd.Value; e.Suspended {
			next = advice.Do("druid does not change anything while reconciliation is suspended. See finding ReconcileSuspended")
			if i := slices.IndexFunc(ck.Cluster.MemberTasks, func(t model.MemberTask) bool { return t.UID == e.SuspendedBy }); i >= 0 {
				next = advice.Do("task/" + ck.Cluster.MemberTasks[i].Name + " has suspended druid. Let the task finish, or abort the task")
			}
		}
		ck.found.Add(finding.ReplicasDiffer, severity, "", fmt.Sprintf("the StatefulSet has %s, and the Etcd specifies %d", plural.Of(s.Replicas, "replica"), n), next)
	}
	if !s.Deleting.IsZero() && ck.Now.Sub(s.Deleting) > facts.TerminationOverdue {
		ck.found.Add(finding.StatefulSetMissing, finding.Warning, "", "StatefulSet "+ck.Cluster.Key.Name+" has been Terminating"+ck.DescribeDuration(s.Deleting)+": a pod that ends is not recreated",
			advice.Do("do not restart any pod. Find out who deleted the StatefulSet, and which finalizer blocks the deletion", ck.advisor.Commands.Kubectl("get statefulset", ck.Cluster.Key.Name, "-o", "yaml")))
	}
	ck.checkRollout(s)
	ck.checkStrategyLeft(s)
	ck.checkOrderedCreation(s)
	ck.checkInitialClusterState(s)
}

// checkInitialClusterState reports a template whose members would form an empty cluster if a quorum lost their volumes. A cluster that does
// not serve yet may still need the state "new" for its first start. A restored cluster does not. etcd refuses to bootstrap a member ID that
// the cluster already knows, but a restore keeps the IDs only if the template shows the state and the token.
func (ck *Checker) checkInitialClusterState(s model.StatefulSet) {
	// etcd-druid chooses the state itself. A single member has no cluster to join, and with ephemeral data, only the state "new" lets the
	// cluster start again after all pods were replaced.
	if ck.Cluster.Key.Kind != model.KindStatefulSet || s.Replicas < 2 || ck.HasEphemeralData() {
		return
	}
	isRestored := ck.HasMember(func(m model.Member) bool { return m.Claim.Value.RestoredBy != "" })
	isJustRestored := ck.HasMember(func(m model.Member) bool {
		return m.Claim.Value.RestoredBy != "" && ck.Now.Sub(m.Claim.Value.Created) < facts.NewClaimReportedFor
	})
	isServing := ck.State.Len() >= s.Replicas && !ck.IsAnyMemberDown()
	risk := fmt.Sprintf("if %d members lose their volumes, they can form an empty cluster that accepts writes", model.Quorum(s.Replicas))
	const fix = "set --initial-cluster-state=existing in the template (members with data ignore this flag)"
	switch {
	case s.ForcesNewCluster:
		ck.found.Add(finding.BootstrapsAgain, finding.Warning, "", "etcd starts with --force-new-cluster: each member that restarts becomes a separate cluster",
			ck.advisor.Pods.ChangeTemplate("remove that flag from the template").Then(remedy.AskLive("check with --live whether the cluster is split already")))
	case s.Bootstraps && (isServing || isRestored):
		ck.found.Add(finding.BootstrapsAgain, finding.Notice, "", "etcd starts with initial cluster state new: "+risk, ck.advisor.Pods.ChangeTemplate(fix))
	// The agent adds an empty member to the existing cluster again, so pods with the agent do not get the following notice.
	case s.InitialStateUnknown && isJustRestored && !ck.HasMember(ck.CanRejoinAutomatically):
		// A ConfigMap or a script may set the state. That cannot be verified, so the notice appears only for a while after a restore.
		ck.found.Add(finding.BootstrapsAgain, finding.Notice, "", "the cluster was restored, and the template does not show etcd's initial cluster state: with the state new, "+risk,
			advice.Lead("check the ConfigMaps and the start script. Unless they choose the state existing, ", ck.advisor.Pods.ChangeTemplate(fix)))
	}
}

// checkOrderedCreation reports a deadlock under OrderedReady. The StatefulSet waits for one pod to become ready, and that pod needs the
// missing pods for a quorum.
func (ck *Checker) checkOrderedCreation(s model.StatefulSet) {
	if s.PodManagement != "OrderedReady" {
		return
	}
	var missing []string
	waitsFor, alive := "", 0
	var blocker model.Pod
	for _, m := range ck.State.Members() {
		pod, known := m.PodState.Get()
		switch {
		case m.IsSurplus:
			// The StatefulSet does not request this pod, so the pod neither has to be created nor delays the creation of another pod.
		case !known && !m.NoPod && m.Health != tally.Missing:
			return // The pod was not read.
		case !known, pod.Phase == "Succeeded", pod.Phase == "Failed":
			missing = append(missing, m.Name)
		case pod.Ready != "True" && waitsFor == "" && len(missing) == 0:
			// The StatefulSet controller waits at the first unready pod, and creates no pod with a higher ordinal.
			waitsFor, blocker = m.Name, pod
			alive++
		default:
			alive++
		}
	}
	// The deadlock needs a running etcd with a readiness probe. A crashing container has another cause, which more pods would not fix.
	waitsForProbe := waitsFor != "" && blocker.Etcd.State == "Running" && blocker.Etcd.Probed
	quorumLacksPods := len(missing) > 0 && ck.Cluster.PodsRead && alive < model.Quorum(ck.Cluster.Wanted.Or(0))
	if !waitsForProbe || !quorumLacksPods {
		return
	}
	change := "let the StatefulSet create all pods at once. "
	if s.Owner != "" {
		change += s.Owner + " manages the StatefulSet, and must not revert this change. Pause that owner first, for example by stopping its operator. "
	}
	cure := advice.Do(change+"The existing pods and PVCs are kept", advice.RecreateAsParallel(ck.Cluster.Key))
	if ck.diagnoser.IsQuorumDataLost() {
		cure = advice.Lead("do not create the missing pods, because they have no data and can form an empty cluster. Restore the cluster instead", ck.advisor.Restoration.RestoreSurvivors())
	}
	ck.found.Add(finding.StatefulSetWaits, finding.Critical, "", fmt.Sprintf("the StatefulSet waits until %s is ready before it creates %s "+
		"(podManagementPolicy OrderedReady), but %s needs the missing pods for a quorum. This deadlock does not resolve automatically",
		waitsFor, strings.Join(missing, " and "), waitsFor), ck.advisor.Restoration.PreferRebuild(cure))
	ck.found.SetBrief("the StatefulSet waits for " + waitsFor + " (before it creates " + strings.Join(missing, " and ") + ")")
}
