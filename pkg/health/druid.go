package health

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// druidJudge checks etcd-druid's work, and that members run with the same version and peer TLS.
type druidJudge struct {
	*recorder
	advisor *advisor
}

// druid reports what druid is doing to the cluster. druid's conditions are late, so they never decide about health.
func (j *druidJudge) druid() {
	e, known := j.report.Etcd.Get()
	if !known {
		return
	}
	if !e.Deleting.IsZero() {
		j.find(OperationInProgress, Notice, "", "the Etcd is being deleted", nil)
	}
	j.scaling(e)
	silent := j.druidSilent(e)
	if silent {
		message := "druid has not updated the status of the Etcd" + j.lasted(e.StatusUpdated) + ": it does nothing that is requested, and repairs no member"
		if e.Generation > e.ObservedGeneration {
			message += fmt.Sprintf("; generation %d of the Etcd waits for it", e.Generation)
		}
		j.find(DruidSilent, Warning, "", message, advice.Do("check whether etcd-druid runs, and read its log", advice.Kubectl("get pods -A").Pipe(advice.Program("grep", "etcd-druid"))))
		j.brief("druid has been silent" + j.lasted(e.StatusUpdated))
	} else {
		j.reconciliation(e)
	}
	switch state := e.LastOperation.State; {
	case silent:
	case state == "Processing", state == "Requeue":
		j.find(OperationInProgress, Notice, "", fmt.Sprintf("druid's operation %s is %s: %s", e.LastOperation.Type, e.LastOperation.State, strings.TrimSpace(e.LastOperation.Description)), nil)
	}
	for _, t := range j.report.Tasks {
		j.find(OperationInProgress, Notice, "", fmt.Sprintf("EtcdOpsTask %s (%s) is not finished", t.Name, t.Type), nil)
	}
	if e.ProtectionDisabled {
		j.find(ProtectionDisabled, Notice, "", "druid's webhook does not protect the objects that druid manages (annotation druid.gardener.cloud/disable-etcd-component-protection)", advice.Do(cmp.Or(j.setByTask(e), "remove the annotation when the work is done")))
	}
	j.statusMembers(e)
}

// setByTask is the advice about what an unfinished task has set on the Etcd, and removes at its end. Empty: no task has.
func (j *druidJudge) setByTask(e model.Etcd) string {
	for _, t := range j.report.MemberTasks {
		if e.SuspendedBy == t.UID {
			return "change nothing: EtcdMemberTask " + t.Name + " has set the annotation, and removes it at its end"
		}
	}
	return ""
}

// druidSilentAfter is how old the status of an Etcd may be. druid updates it every 15 s.
const druidSilentAfter = 5 * time.Minute

// druidSilent reports whether druid has stopped updating the Etcd.
func (j *druidJudge) druidSilent(e model.Etcd) bool {
	return !j.FreshnessUnknown && !e.StatusUpdated.IsZero() && j.Now.Sub(e.StatusUpdated) > druidSilentAfter
}

// reconciliation reports changes of the Etcd that druid has not applied.
func (j *druidJudge) reconciliation(e model.Etcd) {
	behind := e.Generation > e.ObservedGeneration
	reconcile := advice.Do("reconcile when all members are healthy, since it may restart members")
	if !j.unwell() && !j.report.NoSet {
		reconcile = advice.Do("reconcile, one change at a time, since it may restart members", j.advisor.annotate(askReconcile))
	}
	if e.SkipsSnapshot {
		reconcile = advice.Lead("take a full snapshot first, since druid takes none (annotation druid.gardener.cloud/skip-spec-update-snapshot); then ", reconcile)
	}
	switch {
	case e.LastOperation.State == "Error":
		message, brief := "druid failed to reconcile the Etcd", "druid failed to reconcile the Etcd"
		next := advice.Do("read druid's errors", advice.Kubectl("get etcd", j.report.Key.Name).With("-o jsonpath='{.status.lastErrors}'").In(j.report.Key.Namespace))
		if n := len(e.LastErrors); n > 0 {
			last := e.LastErrors[n-1]
			brief += ": " + last.Code
			said := last.Description
			if _, cause, ok := strings.Cut(said, ", cause: "); ok {
				said = cause
			}
			switch wanted, has := quantity(e.StorageCapacity), quantity(j.report.Set.Value.ClaimSize); {
			case j.sizeRefused():
				said = "the Etcd has storageCapacity " + wanted + ", and the claim template of its StatefulSet, which can't be changed, has " + has
				next = j.advisor.sameSize(e)
			case last.ClaimTemplatesRefused():
				next = advice.Do("the claim template of a StatefulSet can't be changed: undo that change of the Etcd, or roll the volumes")
			}
			message += fmt.Sprintf(": %s: %s", last.Code, oneLine(said))
		}
		j.find(ReconcileFailed, Warning, "", message, next)
		j.brief(brief)
	case e.Suspended:
		message := "reconciliation of the Etcd is suspended (annotation druid.gardener.cloud/suspend-etcd-spec-reconcile)"
		if behind {
			message += fmt.Sprintf(": generation %d is pending, and %d is applied", e.Generation, e.ObservedGeneration)
		}
		j.find(ReconcileSuspended, Notice, "", message, advice.Do(j.setByTask(e)))
	case behind && e.ObservedGeneration == 0 && e.LastOperation.State == "":
		j.find(SpecNotReconciled, Warning, "", "druid has not reconciled the Etcd yet: it has no status", advice.Lead("check that etcd-druid runs, then ", reconcile))
	case behind:
		// The Etcd does not say when its spec was changed. If druid reconciles only on request, waiting for days can
		// be intended.
		message := fmt.Sprintf("druid has not reconciled generation %d of the Etcd: it is at %d", e.Generation, e.ObservedGeneration)
		if !e.LastOperation.Time.IsZero() {
			message += fmt.Sprintf(", and its last operation was %s ago", age(j.Now, e.LastOperation.Time))
		}
		j.find(SpecNotReconciled, Notice, "", message, reconcile)
	}
}

// statusMembers reports a status.members that is too short or too long: druid recreates a missing StatefulSet from it.
func (j *druidJudge) statusMembers(e model.Etcd) {
	n, wantedKnown := j.report.Wanted.Get()
	if !wantedKnown || n <= 0 || e.ObservedGeneration <= 0 || e.StatusMembers == n {
		return
	}
	if _, scales := e.Scaling(); scales && e.StatusMembers == j.report.Set.Value.Replicas {
		return // druid would recreate the StatefulSet as it is
	}
	severity := Notice
	if j.report.NoSet {
		severity = Warning // druid would create the StatefulSet with this number
	}
	next := advice.Do("do not delete the StatefulSet until status.members is complete")
	if j.report.NoSet {
		next = advice.Do("suspend druid until status.members is complete", j.advisor.annotate(askSuspend))
	}
	j.find(StatusMembersShort, severity, "", fmt.Sprintf("the Etcd's status.members has length %d, not %d: druid would recreate a missing StatefulSet with replicas: %d", e.StatusMembers, n, e.StatusMembers), next)
}

// disagreements reports conditions of druid that contradict the verdict, so that users know which is right.
func (j *druidJudge) disagreements() {
	e, known := j.report.Etcd.Get()
	if !known {
		return
	}
	if j.druidSilent(e) {
		return // its conditions are as old as its last update
	}
	lag := "druid's conditions can be a minute old, and count members by their Leases"
	if c, ok := e.Condition("Ready"); ok && c.Status == "True" && j.report.Quorum.State == QuorumIsLost {
		j.find(DruidDisagrees, Notice, "", fmt.Sprintf("druid's condition Ready is still True (%s)", c.Reason), advice.Do(lag))
	}
	if c, ok := e.Condition("AllMembersReady"); ok && c.Status == "True" {
		for _, m := range j.report.Members {
			if m.Reason == string(HashesDiffer) {
				continue // The member is ready, and druid does not compare data.
			}
			if m.Health == MemberUnhealthy || m.Health == MemberSyncing || m.Health == MemberMissing {
				j.find(DruidDisagrees, Notice, "", "druid's condition AllMembersReady is still True, but "+m.Name+" is "+string(m.Health), advice.Do(lag))
				break
			}
		}
	}
	if c, ok := e.Condition("AllMembersReady"); ok && c.Status == "False" && j.allUp() {
		j.find(DruidDisagrees, Notice, "", fmt.Sprintf("druid's condition AllMembersReady is False (%s), but all members serve", c.Reason), advice.Do(lag))
	}
}

func (j *druidJudge) allUp() bool {
	for _, m := range j.report.Members {
		if m.vote != voteUp {
			return false
		}
	}
	return len(j.report.Members) > 0
}

// changing reports whether druid or the StatefulSet controller is applying a change.
func (j *druidJudge) changing() bool {
	e, known := j.report.Etcd.Get()
	if !known {
		return false
	}
	if (e.LastOperation.State == "Processing" || e.LastOperation.State == "Requeue") && !j.druidSilent(e) {
		return true
	}
	old, _ := j.outdated()
	return len(old) > 0
}

// Annotations that control druid.
const (
	askReconcile = "druid.gardener.cloud/operation=reconcile"
	askSuspend   = v1alpha1.AnnotationDruidSuspend + "="
	askUnprotect = v1alpha1.AnnotationDruidUnprotected + "="
)
