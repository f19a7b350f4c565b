package statement

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The confirmation is the user's last chance to notice a wrong source or an unexpected loss. The same facts appear as one message in the task's
// status, and as separate notes in the plugin's prompt.

// DescribeRestore returns everything that the user must know before confirming a restore. The most important facts come first, because a long message
// is truncated.
func DescribeRestore(v *restore.View) string {
	return strings.Join(listFacts(v, Build(v)), "; ")
}

// Notes says what happens after the confirmation, and adds the facts of DescribeRestore that the statement's other fields lack. The task must be
// waiting for confirmation.
func Notes(v *restore.View) []string {
	next := "after you confirm, all members are stopped, and their data is replaced with the source's data"
	if restart.IsSufficient(v) {
		next = "after you confirm, the members are only started with their existing data. Nothing is restored"
	} else if restore.IsTrue(v.Request.NewCluster) {
		next = "after you confirm, the new cluster starts with the source's data. No other cluster is changed"
	}
	s := Build(v)
	isInFields := func(fact string) bool { return fact == describeVoters(s) || fact == DescribeLoss(s) }
	return append([]string{next}, slices.DeleteFunc(listFacts(v, s), isInFields)...)
}

// listFacts returns the statement, followed by the omissions, the unusable data, the side effects and the other copies.
func listFacts(v *restore.View, s *v1alpha1.RestoreStatement) []string {
	c := choice.Choose(v)
	var facts []string
	switch {
	case restart.IsSufficient(v):
		facts = []string{"the StatefulSet is scaled to zero, and " + restart.DescribeQuorum(v), DescribeSize(v, s), DescribeLoss(s)}
		facts = append(facts, describeOmissions(c)...)
	case v.IsCopy():
		facts = append([]string{describeSource(v), DescribeSize(v, s)}, describeOmissions(c)...)
	case v.IsNewCluster(): // The target has no identity, and is meant to be empty.
		facts = append([]string{describeSource(v), DescribeSize(v, s), DescribeLoss(s)}, describeOmissions(c)...)
	default:
		_, identity := datasource.Identify(v)
		facts = append([]string{describeSource(v), identity, DescribeSize(v, s), DescribeLoss(s)}, describeOmissions(c)...)
		facts = append(facts, advice.Prefixed("some data is missing, damaged or unreadable", ListUnusableData(v)))
	}
	facts = append(append(facts, listWarnings(v)...), warnOfDoubtful(v, c), choice.Mention(c.ListIfAnyIsLeftOut()))
	return slices.DeleteFunc(facts, func(fact string) bool { return fact == "" })
}

// describeOmissions explains the first copy of each kind, and only names the other copies, because a message has a limited length.
func describeOmissions(c choice.Choice) (facts []string) {
	var others []string
	for i, o := range c.LeftOut {
		isFirst := i == 0 || o.Copy.ID == "" || c.LeftOut[i-1].Copy.ID == "" || c.LeftOut[i-1].Copy.Kind != o.Copy.Kind
		if isFirst {
			facts = append(facts, o.What)
		} else if !slices.Contains(facts, o.What) && !slices.Contains(others, o.Short) {
			others = append(others, o.Short)
		}
	}
	if len(others) > 0 {
		facts = append(facts, "the restore also leaves out "+plural.Enumerate(others))
	}
	return facts
}

// warnOfDoubtful names the copies that the flag gives up before they are compared. It returns an empty string if there is no such copy.
func warnOfDoubtful(v *restore.View, c choice.Choice) string {
	if v.StopsQuorum() {
		return fmt.Sprintf("the cluster is serving. --allow-data-loss also gives up all writes until the stop%s. The confirmation expires after %.0f minutes",
			advice.Prefixed(", and any later writes in ", plural.Enumerate(c.ListDoubtful())), restore.ConfirmationTimeout.Minutes())
	}
	return advice.Prefixed("--allow-data-loss also gives up any writes that the task finds after the stop in ", plural.Enumerate(c.ListDoubtful()))
}

// listWarnings returns the side effects and the limits of the task. Some items are empty.
func listWarnings(v *restore.View) []string {
	if restart.IsSufficient(v) {
		return []string{warnOfScript(v)}
	}
	warnings := []string{safety.WarnOfOtherFiles(newcluster.OtherFiles(v)), warnOfWaitingScript(v), warnOfUnverifiedResult(v), warnOfBlockedOwner(v)}
	warnings = append(warnings, warnOfAuth(v), warnOfLocks(v))
	if v.Script.InPods {
		return append([]string{safety.PodsStillErase}, warnings...)
	}
	return warnings
}

// WarnOfUnlistedArchives returns a sentence for a refusal, if the list of choices may be incomplete.
func WarnOfUnlistedArchives(v *restore.View) string {
	return advice.Prefixed(". Some archives were not read: ", v.ArchivesUnlisted)
}

// WarnOfOtherSnapshots returns a sentence for a refusal, if nothing shows how old the listed archives are.
func WarnOfOtherSnapshots(v *restore.View) string {
	if choice.HasMemberData(v) || len(v.Archives) == 0 {
		return ""
	}
	return ". No member has data, so a snapshot that is not listed may be newer"
}

// warnOfWaitingScript warns of a script that runs 'etcdctl member update' or a similar command first. All restored members start at once.
func warnOfWaitingScript(v *restore.View) string {
	if !slices.ContainsFunc(v.Members, func(m restore.Member) bool { return m.Declared.MayNeedFiles }) {
		return ""
	}
	return "if the start script needs a quorum before it starts etcd, no restored member can start until you correct the script"
}

// warnOfUnverifiedResult warns if no member could be queried, so that the controller's access to the members is not proven.
func warnOfUnverifiedResult(v *restore.View) string {
	if v.Hibernated {
		return "the cluster stays hibernated, so the task does not verify the result"
	}
	// The revision of data in use can only come from the member's response, which proves that the controller has access.
	if slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.State == v1alpha1.RestoreDataInUse && d.Revision > 0 }) {
		return ""
	}
	return "no member could be queried. If the controller cannot reach the restored members either, the task may end without verifying the result"
}

// warnOfBlockedOwner says how the restore affects the operator or GitOps tool that owns the StatefulSet.
func warnOfBlockedOwner(v *restore.View) string {
	if o := v.Set.Owner; o.Name != "" && !o.Paused {
		return o.Name + " is prevented from starting the members during the restore, and may report errors. To avoid the errors, " + o.Pause
	}
	if !v.Druid {
		return ""
	}
	// In Gardener, a shoot's reconciliation waits while etcd-druid is suspended, and fails after 5 minutes.
	return "etcd-druid will be suspended, and will not protect the cluster's objects during the restore. With little data, the restore takes about 3 minutes. " + plan.ShootWaits
}
