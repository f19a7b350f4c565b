package checks

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These checks report what etcd-druid does or fails to do. Its conditions lag behind, so they never decide a member's health.

// checkDruid reports etcd-druid's operations on the cluster, and whether etcd-druid still updates the Etcd resource.
func (ck *Checker) checkDruid() {
	e, known := ck.Cluster.Etcd.Get()
	if !known {
		return
	}
	if !e.Deleting.IsZero() {
		ck.found.Add(finding.OperationInProgress, finding.Notice, "", "the Etcd resource is being deleted",
			advice.Do("if the deletion is not intended, save a snapshot now, while members still run"))
	}
	ck.reportScaling(e)
	silent := ck.isDruidSilent(e)
	if silent {
		message := "druid has not updated the status of the Etcd resource" + ck.DescribeDuration(e.StatusUpdated) + ": druid is not applying changes or repairing members"
		if e.Generation > e.ObservedGeneration {
			message += fmt.Sprintf(". Generation %d of the Etcd resource is pending", e.Generation)
		}
		ck.found.Add(finding.DruidSilent, finding.Warning, "", message, advice.Do("check whether etcd-druid runs, and read druid's log", advice.Kubectl("get pods -A").Pipe(advice.Program("grep", "etcd-druid"))))
		ck.found.SetBrief("druid has been silent" + ck.DescribeDuration(e.StatusUpdated))
	} else {
		ck.checkReconciliation(e)
	}
	switch state := e.LastOperation.State; {
	case silent:
		// The last operation is outdated, and must not be shown as work in progress.
	case state == "Processing", state == "Requeue":
		ck.found.Add(finding.OperationInProgress, finding.Notice, "", fmt.Sprintf("druid has not finished its operation %s (state %s): %s", e.LastOperation.Type, e.LastOperation.State, strings.TrimSpace(e.LastOperation.Description)),
			advice.Do("druid continues automatically. Act on warnings and critical findings now, but on other notices only after druid has finished"))
	}
	for _, t := range ck.Cluster.Tasks {
		ck.found.Add(finding.OperationInProgress, finding.Notice, "", fmt.Sprintf("EtcdOpsTask %s (%s) is not finished", t.Name, t.Type),
			advice.Do("act on warnings and critical findings now, but on other notices only after the EtcdOpsTask has finished"))
	}
	if e.ProtectionDisabled {
		ck.found.Add(finding.ProtectionDisabled, finding.Notice, "", "druid's webhook does not protect the objects that druid manages (annotation druid.gardener.cloud/disable-etcd-component-protection)", advice.Do(cmp.Or(ck.adviseOnTaskAnnotation(e), "remove the annotation when the work is done")))
	}
	ck.checkStatusMembers(e)
}

// adviseOnTaskAnnotation returns the advice for an annotation that an unfinished task has set on the Etcd resource. It returns an empty
// string if no task has.
func (ck *Checker) adviseOnTaskAnnotation(e model.Etcd) string {
	for _, t := range ck.Cluster.MemberTasks {
		if e.SuspendedBy == t.UID {
			return "do not change anything. EtcdMemberTask " + t.Name + " has set the annotation, and removes it when the task ends"
		}
	}
	return ""
}

// druidSilentAfter is how old the status of an Etcd resource may be. etcd-druid updates the status every 15 s.
const druidSilentAfter = 5 * time.Minute

// isDruidSilent reports whether druid has stopped updating the Etcd.
func (ck *Checker) isDruidSilent(e model.Etcd) bool {
	return !ck.FreshnessUnknown && !e.StatusUpdated.IsZero() && ck.Now.Sub(e.StatusUpdated) > druidSilentAfter
}

// checkReconciliation reports changes of the Etcd that druid has not applied.
func (ck *Checker) checkReconciliation(e model.Etcd) {
	behind := e.Generation > e.ObservedGeneration
	reconcile := advice.Do("reconcile when all members are healthy, because druid may restart members")
	// Offer the command only if it is safe. A restart could cost quorum, and a missing StatefulSet could return with too few replicas.
	if !ck.IsAnyEtcdUnready() && !ck.Cluster.NoSet {
		reconcile = advice.Do("have druid apply the change with this command. druid may restart members, so do not make another change until druid has finished", ck.advisor.Druid.AnnotateEtcd(remedy.ReconcileAnnotation))
	}
	if e.SkipsSnapshot {
		reconcile = advice.Lead("take a full snapshot first, because druid does not take one (annotation druid.gardener.cloud/skip-spec-update-snapshot). Then ", reconcile)
	}
	switch {
	case e.LastOperation.State == "Error":
		message, brief := "druid failed to reconcile the Etcd", "druid failed to reconcile the Etcd"
		next := advice.Do("read druid's errors", ck.advisor.Druid.ReadDruidErrors())
		if n := len(e.LastErrors); n > 0 {
			last := e.LastErrors[n-1]
			brief += ": " + last.Code
			said := last.Description
			if _, cause, ok := strings.Cut(said, ", cause: "); ok {
				said = cause
			}
			switch wanted, has := phrase.Quantity(e.StorageCapacity), phrase.Quantity(ck.Cluster.Set.Value.ClaimSize); {
			case ck.IsSizeRefused():
				said = "the Etcd resource has storageCapacity " + wanted + ", but the StatefulSet's volumeClaimTemplate, which cannot be changed, has " + has
				next = ck.advisor.Druid.AlignSizes(e)
			case last.ClaimTemplatesRefused():
				next = ck.advisor.Druid.FixImmutableField(e)
			}
			message += fmt.Sprintf(": %s: %s", last.Code, phrase.OneLine(said))
		}
		ck.found.Add(finding.ReconcileFailed, finding.Warning, "", message, next)
		ck.found.SetBrief(brief)
	case e.Suspended:
		message := "reconciliation of the Etcd is suspended (annotation druid.gardener.cloud/suspend-etcd-spec-reconcile)"
		if behind {
			message += fmt.Sprintf(": generation %d is pending, and %d is applied", e.Generation, e.ObservedGeneration)
		}
		ck.found.Add(finding.ReconcileSuspended, finding.Notice, "", message, advice.Do(cmp.Or(ck.adviseOnTaskAnnotation(e),
			"find out who set the annotation (see metadata.managedFields of the Etcd resource). Do not remove the annotation until their work is done, the StatefulSet exists and all members are healthy")))
	case behind && e.ObservedGeneration == 0 && e.LastOperation.State == "":
		ck.found.Add(finding.SpecNotReconciled, finding.Warning, "", "druid has not reconciled the Etcd resource yet: the resource has no status", advice.Lead("check that etcd-druid runs, then ", reconcile))
	case behind:
		// The Etcd does not say when its spec was changed. If druid reconciles only on request, waiting for days can
		// be intended.
		message := fmt.Sprintf("druid has not reconciled generation %d of the Etcd resource: the last reconciled generation is %d", e.Generation, e.ObservedGeneration)
		if !e.LastOperation.Time.IsZero() {
			message += fmt.Sprintf(", and druid's last operation was %s ago", phrase.Age(ck.Now, e.LastOperation.Time))
		}
		ck.found.Add(finding.SpecNotReconciled, finding.Notice, "", message, reconcile)
	}
}

// checkStatusMembers reports a status.members of the wrong length. etcd-druid would recreate a missing StatefulSet with that many replicas.
func (ck *Checker) checkStatusMembers(e model.Etcd) {
	n, wantedKnown := ck.Cluster.Wanted.Get()
	// An Etcd resource that is hibernated or has never been reconciled is not expected to list members.
	if !wantedKnown || n <= 0 || e.ObservedGeneration <= 0 || e.StatusMembers == n {
		return
	}
	if _, scales := e.Scaling(); scales && e.StatusMembers == ck.Cluster.Set.Value.Replicas {
		return // etcd-druid would recreate the StatefulSet with the current size.
	}
	severity := finding.Notice
	if ck.Cluster.NoSet {
		severity = finding.Warning // etcd-druid would create the StatefulSet with the wrong size.
	}
	next := advice.Do("do not delete the StatefulSet until status.members is complete. druid updates the list automatically from the members' Leases")
	if ck.Cluster.NoSet {
		next = advice.Do("suspend druid until status.members is complete", ck.advisor.Druid.AnnotateEtcd(remedy.SuspendAnnotation))
	}
	ck.found.Add(finding.StatusMembersShort, severity, "", fmt.Sprintf("the Etcd's status.members has length %d, not %d: druid would recreate a missing StatefulSet with replicas: %d", e.StatusMembers, n, e.StatusMembers), next)
}

// checkDruidConditions reports conditions of druid that contradict the verdict, so that users know which is right.
func (ck *Checker) checkDruidConditions() {
	e, known := ck.Cluster.Etcd.Get()
	if !known {
		return
	}
	if ck.isDruidSilent(e) {
		return // The conditions are as old as etcd-druid's last update.
	}
	lag := "druid's conditions can be a minute old, and count members by their Leases. Rely on this report instead. This notice needs no action"
	if c, ok := e.Condition("Ready"); ok && c.Status == "True" && ck.State.Quorum().State == tally.QuorumIsLost {
		ck.found.Add(finding.DruidDisagrees, finding.Notice, "", fmt.Sprintf("druid's condition Ready is still True (%s)", c.Reason), advice.Do(lag))
	}
	if c, ok := e.Condition("AllMembersReady"); ok && c.Status == "True" {
		for _, m := range ck.State.Members() {
			if m.Reason == string(finding.HashesDiffer) {
				continue // The member is ready, and druid does not compare data.
			}
			if m.Health == tally.Unhealthy || m.Health == tally.Syncing || m.Health == tally.Missing {
				ck.found.Add(finding.DruidDisagrees, finding.Notice, "", "druid's condition AllMembersReady is still True, but "+m.Name+" is "+string(m.Health), advice.Do(lag))
				break
			}
		}
	}
	if c, ok := e.Condition("AllMembersReady"); ok && c.Status == "False" && ck.areAllVotersUp() {
		ck.found.Add(finding.DruidDisagrees, finding.Notice, "", fmt.Sprintf("druid's condition AllMembersReady is False (%s), but all members serve", c.Reason), advice.Do(lag))
	}
}

func (ck *Checker) areAllVotersUp() bool {
	for _, m := range ck.State.Members() {
		if m.Vote != tally.VoteUp {
			return false
		}
	}
	return ck.State.Len() > 0
}

// isChangeInProgress reports whether druid or the StatefulSet controller is applying a change.
func (ck *Checker) isChangeInProgress() bool {
	e, known := ck.Cluster.Etcd.Get()
	if !known {
		return false
	}
	if (e.LastOperation.State == "Processing" || e.LastOperation.State == "Requeue") && !ck.isDruidSilent(e) {
		return true
	}
	old, _ := ck.ListOutdatedPods()
	return len(old) > 0
}

// reportScaling reports that etcd-druid is adding or removing members. This is normal work, so the finding is a notice.
func (ck *Checker) reportScaling(e model.Etcd) {
	c, scales := e.Scaling()
	if !scales {
		return
	}
	message := ck.DescribeScaling(c)
	if c.Message != "" {
		message += ": " + c.Message
	}
	if !c.Since.IsZero() && !ck.FreshnessUnknown {
		message += " (for " + phrase.Age(ck.Now, c.Since) + ")"
	}
	ck.found.Add(finding.OperationInProgress, finding.Notice, "", message, advice.Do("do not restart any member until druid has finished"))
}

// checkLeases reports members that respond, but that etcd-druid counts as lost because of their Leases.
func (ck *Checker) checkLeases() {
	for _, m := range ck.State.Members() {
		lease, known := m.Lease.Get()
		// Only the member's own response proves that the Lease is wrong. Package members reports a Lease on which the health depends.
		if ck.Cluster.Key.Kind != model.KindEtcd || m.Basis != model.SourceLive || m.Vote != tally.VoteUp {
			continue
		}
		logs := ck.advisor.Druid.CheckSidecar(*m.Member)
		switch {
		case m.NoLease:
			next := advice.Do("druid recreates the Lease at the next reconciliation")
			if ck.Cluster.NoSet {
				next = advice.Lead("the Lease must exist before druid recreates the StatefulSet, so ", logs)
			}
			ck.found.Add(finding.LeaseMissing, finding.Notice, m.Name, "there is no Lease "+m.Name+", so druid does not count this member", next)
		case ck.IsAwaitingLease(*m.Member):
		case known && (lease.IsZero() || ck.Now.Sub(lease) > facts.LeaseStaleAfter):
			ck.found.Add(finding.LeaseExpired, finding.Notice, m.Name, "the Lease is not renewed: druid counts the member as lost, and backups may have stopped", logs)
		}
	}
}
