package restore

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A return replaces the data of a cluster that may still serve (safety.RuleNoAutomaticRepair). The source does not depend on the members, so the
// task builds all new data before it asks. The outage then consists of the stop, the switch of the volumes, and the start.

// ConfirmationTimeout is how long after its question a return may still stop a serving cluster. The stated loss grows meanwhile, and the
// user may no longer be watching.
const ConfirmationTimeout = 5 * time.Minute

// AllowsReturn reports whether a request names a source to which a serving cluster can return. The backup of etcd-druid is no such source,
// because it follows the members' writes.
func AllowsReturn(r v1alpha1.Restore) bool {
	isNamed := r.Source == v1alpha1.RestoreFromFile || r.Source == v1alpha1.RestoreFromClaim || r.Source == v1alpha1.RestoreFromArchive
	return isNamed && !IsTrue(r.VerifyOnly) && !IsTrue(r.NewCluster)
}

// IsReturn reports whether the task builds the data of all members before the stop, and may stop a cluster that serves.
func (v *View) IsReturn() bool { return v.AllowDowntime && AllowsReturn(v.Request) }

// StopsQuorum reports whether the task is a return whose cluster serves, or has served during the survey.
func (v *View) StopsQuorum() bool { return v.IsReturn() && v.HasAnyServed() }

// BuildsBesideClients reports whether the new data is built on the nodes of members that may be serving. All disks of a node can share one limit,
// so such a build is paced (safety.RuleHarmlessChecks).
func (v *View) BuildsBesideClients() bool {
	return v.IsRehearsal() || (v.StopsQuorum() && !v.HasStoppedMembers())
}

// AsReturn returns the View of the return that a refusal advises.
func (v *View) AsReturn() *View {
	advised := *v
	advised.AllowDowntime, advised.Request.AllowDataLoss = true, new(true)
	return &advised
}

// IsOutagePending reports whether a recorded stop has not taken effect yet. The pods of a quorum still run, and the task can bring the StatefulSet
// back to its replicas.
func (v *View) IsOutagePending() bool {
	running := slices.DeleteFunc(slices.Clone(v.Members), func(m Member) bool { return !m.Pod.IsScheduled() || m.Pod.Deleting })
	return len(running) >= model.Quorum(len(v.Members)) && (v.Set.Gated || v.Set.Replicas > 0)
}
