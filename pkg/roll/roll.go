package roll

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/etcdversion"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// NewView combines what was observed of a cluster with what the task has recorded. A fact that no source has reported is unknown in the View.
func NewView(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time) View {
	return builder.NewView(c, w, t, now)
}

// Decide returns the next step of a task, or the reason to wait, refuse or end. Decide has no memory, so a task can continue after any crash.
func Decide(v View) Decision { return engine.Decide(v) }

// Plan simulates a task to its end, assuming that everything goes well. It returns the steps in order, and the last decision. That decision is
// Done, a refusal, or a wait whose end cannot be predicted.
func Plan(v View) (steps []Step, end Decision) { return plan.Simulate(v) }

// Notes returns what a plan cannot check, and what a person should do before the task.
func Notes(v View) []string { return plan.Notes(v) }

// Duties returns the cleanup items of a task that is forced to end, in order. cluster is the name of the cluster on the command line.
func Duties(v View, cluster string) []Duty { return engine.ListDuties(v, cluster) }

// DutyOf turns the step of d into a cleanup item for a task that is forced to end. Restores use DutyOf to build their own list of items. left and args
// are formatted as by fmt.Sprintf, and tell the user what remains to be done if the step fails. Pass an empty left if the failure needs no message of
// its own.
func DutyOf(d *Decision, left string, args ...any) Duty { return engine.DutyOf(d, left, args...) }

// Unverifiable says why a task cannot verify its changes although all pods are ready. It returns an empty string if nothing prevents that.
func Unverifiable(v View) string { return engine.ExplainUnverifiable(v) }

// MayGiveUp reports whether a task ends if the step keeps being denied.
func MayGiveUp(v *View, name Name) bool { return engine.MayGiveUp(procedure.NewState(v), name) }

// GiveUpStep returns the step that records why a task cannot work. The task then cleans up and fails.
func GiveUpStep(o Obstacle) Step { return decision.GiveUpStep(o) }

// NoAccess describes a member whose pod is ready, but which the controller cannot query.
func NoAccess(name, why string) Obstacle { return engine.NoAccess(name, why) }

// SuspendAgain returns the step for a task whose annotations were removed from the Etcd.
func SuspendAgain() *Decision { return workload.SuspendAgain() }

// Names returns the names of all steps, sorted.
func Names() []Name { return step.Names() }

// TypeOf returns the type of a task. It returns an empty string if the task is not a roll.
func TypeOf(c v1alpha1.TaskConfig) Type { return procedure.TypeOf(c) }

// External says why no task can change a cluster whose members are managed outside etcd-druid. It returns an empty string for other clusters.
func External(c *model.Cluster) string { return builder.ExplainExternal(c) }

// KnownBad says why members must not be removed and added with a version of etcd. It returns an empty string if no defect is known.
func KnownBad(version string) string { return safety.KnownBad(version) }

// VersionOfImage returns the version in an image's tag. It returns an empty string if the tag contains no version.
func VersionOfImage(image string) string { return etcdversion.OfImage(image) }

// WorthDefragmenting reports whether at least the fraction minimumFree of a database is free, and enough bytes to gain anything.
func WorthDefragmenting(size, inUse int64, minimumFree float64) bool {
	return member.IsWorthDefragmenting(size, inUse, minimumFree)
}

const (
	// NewUID stands for the UID of an object that a step of a plan would create.
	NewUID = view.NewUID
	// ObstacleGrace is how old a task must be before an Obstacle rejects the task. It is also how long a denied step is retried before the task may give
	// up.
	ObstacleGrace = engine.ObstacleGrace
	// LeftUntilDeleted is the format of the message about objects that the task still owns. Its argument names the objects.
	LeftUntilDeleted = engine.LeftUntilDeleted
	// LeftSuspended says how to undo the suspension of etcd-druid.
	LeftSuspended = engine.LeftSuspended
	// ShootWaits says what a suspension of etcd-druid means on a Gardener seed.
	ShootWaits = plan.ShootWaits
)
