package restorecheck

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore replaces the data of all members, so a missing or mistaken source must end the task before the point of no return.

// checkSourceExists requires that there is data to restore.
func checkSourceExists(v *restore.View) *decision.Decision {
	if datasource.Exists(v) {
		return nil
	}
	copies := datasource.Copies(v)
	next := "restore a snapshot with --from file=PATH or --from pvc/NAME"
	if v.Request.Member != "" {
		next = "run the command without --from, or " + next
	}
	if slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.State == v1alpha1.RestoreDataUnknown }) {
		next = "first make the unknown data readable, because that data may be intact. If that is not possible, " + next
	}
	if slices.ContainsFunc(copies, func(c history.Copy) bool { return c.Record != nil && !c.IsBlank() }) {
		next = "A snapshot may be newer than the archives. To compare them, " + next
	} else {
		next = "To continue, " + next
	}
	if i := slices.IndexFunc(copies, func(c history.Copy) bool { return strings.HasPrefix(c.ID, "pvc/") }); i >= 0 {
		next = fmt.Sprintf("However, %s was not read (%s). To keep that data, %s. %s", copies[i].Name, copies[i].Message, copies[i].Remedy, next)
	}
	who := "no member has data"
	if named := v.Request.Member; named != "" {
		who = named + " has no data"
	}
	return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNoSource,
		"%s that can be restored%s%s. %s%s", who, statement.ListUnusableData(v), statement.MentionBackup(v), next, statement.WarnOfUnlistedArchives(v))
}

// checkSourceOutlivesStop refuses a source whose PVC is being deleted. The PVC would disappear when the task stops the member, and the task
// would then have nothing to read.
func checkSourceOutlivesStop(v *restore.View) *decision.Decision {
	source := datasource.MemberData(v)
	if source == nil || datasource.IsExternal(v) {
		return nil
	}
	if m := v.FindMember(source.Member); m == nil || len(m.TerminatingVolumes()) == 0 {
		return nil
	}
	return restore.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonClaimTerminating,
		"%s has the data to restore, but its PVC is being deleted, and disappears when the pod ends. Do not delete any pod. First %s. "+
			"Then bind each retained volume to a new PVC as %s describes, and run the command again",
		source.Member, statement.AdviseRetainingVolumes(v), advice.Plugin("explain ClaimTerminating").Quoted())
}

// checkSameCluster refuses to replace the cluster's data with the data of another cluster. It also refuses an archived volume that cannot be used.
func checkSameCluster(v *restore.View) *decision.Decision {
	if v.IsArchiveRefused() {
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNoSource, "%s. To list the archives, run %s",
			v.Archive, advice.Plugin("archive list").In(v.Cluster.Namespace).Quoted())
	}
	if identity, why := datasource.Identify(v); identity == v1alpha1.IdentityOther {
		return restore.Refuse(safety.RuleSameCluster, v1alpha1.TaskReasonNoSource,
			"%s belongs to another cluster: %s. Specify this cluster's own data with --from, or restore into a new StatefulSet with --into",
			datasource.Name(v), why)
	}
	return nil
}
