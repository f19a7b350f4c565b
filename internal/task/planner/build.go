package planner

import (
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Request says which task is wanted.
type Request struct {
	Config v1alpha1.TaskConfig
	// Members names the members to change, and Selector selects members by label. If neither is set, the task applies to all members.
	Members  []string
	Selector labels.Selector
	// Filter excludes the selected members that need no change. Plan applies the filter, but Build does not.
	Filter document.MemberFilter
	// AllowDowntime permits steps that make the cluster unavailable for a while.
	AllowDowntime bool
	// CompareFirst requests every comparison before a change, whatever the size of the database.
	CompareFirst bool
	// ProgressDeadline is nil for the API's default.
	ProgressDeadline *metav1.Duration
	// Adjust adapts the task to the state of the cluster. It may be nil.
	Adjust func(*model.Cluster, *v1alpha1.EtcdMemberTask)
}

// ErrOwnPods is part of the refusal for a cluster of pods without a StatefulSet.
var ErrOwnPods = errors.New("the pods belong to no StatefulSet")

// Changeable returns a refusal if no task can change the cluster's members. staticPods is the advice to give if the members are static
// pods.
func Changeable(c *model.Cluster, typ task.Type, staticPods string) error {
	why := builder.ExplainExternal(c)
	switch {
	case c.Unmanaged == model.StaticPods:
		why = "the members are static pods, which only the kubelets of their nodes start and stop: " + staticPods
	case c.Unmanaged == model.OwnPods:
		way := "Use the tool that creates the pods"
		if c.HasOperator() {
			way = "Follow the manual steps in " + advice.ExplainOperator().Quoted()
		}
		return failure.Refusef("can't %s %s in namespace %s: %w. %s", typ.Does(), c.Key.Argument(), c.Key.Namespace, ErrOwnPods, way)
	case why == "":
		return nil
	}
	return failure.Refusef("can't %s %s in namespace %s: %s", typ.Does(), c.Key.Argument(), c.Key.Namespace, why)
}

// Build returns the requested task without spec.notAfter. Members without an EtcdMember are Pending.
func Build(c *model.Cluster, r Request) (*v1alpha1.EtcdMemberTask, error) {
	typ, _ := task.TypeOf(r.Config)
	if r.Selector == nil {
		r.Selector = labels.Everything()
	}
	if c.Unmanaged != "" {
		return buildUnmanaged(c, r)
	}
	hibernated := c.Wanted.Known() && c.Wanted.Value == 0
	if hibernated && !typ.Has(task.WhileStopped) {
		return nil, refuseHibernated(c)
	}
	for _, name := range r.Members {
		if c.Member(name) == nil {
			if c.IsDesired(name) && !slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Pod == name }) {
				return nil, fmt.Errorf("%s of %s in namespace %s has neither a pod nor a PVC. Try again when the StatefulSet has created them",
					name, c.Key.Argument(), c.Key.Namespace)
			}
			names := memberNames(c)
			return nil, failure.Unknownf(failure.Member, name, names, "%s in namespace %s has no member %s. The cluster has %s",
				c.Key.Argument(), c.Key.Namespace, name, plural.Enumerate(names))
		}
	}
	if typ.Has(task.OneMember) && len(r.Members) == 0 {
		return nil, MissingMember(c, typ)
	}
	if typ.Has(task.OneMember) && len(r.Members) > 1 {
		return nil, fmt.Errorf("%s takes exactly one member of %s, not %d. Wait until each member is a voter again before you continue with the next member",
			typ.Command(), c.Key.Argument(), len(r.Members))
	}
	members, err := task.Members(withPending(c), r.selects)
	if hibernated {
		members = task.HibernatedMembers(c, r.selects)
	}
	if _, ok := errors.AsType[*task.NoEtcdMemberError](err); ok {
		return nil, failure.Refusef("%w", err)
	}
	if err != nil {
		return nil, err
	}
	if !c.Wanted.Known() {
		return nil, fmt.Errorf("can't plan a task for %s in namespace %s: the desired number of members is unknown. "+
			"Check that the StatefulSet or Etcd resource exists, and that you have permission to read it", c.Key.Argument(), c.Key.Namespace)
	}
	for _, name := range r.Members {
		if !slices.ContainsFunc(members, func(m v1alpha1.TaskMember) bool { return m.Name == name }) {
			return nil, fmt.Errorf("%s is not a desired member of %s in namespace %s. Either the member was removed by scaling in, or its pod does not belong to the cluster",
				name, c.Key.Argument(), c.Key.Namespace)
		}
	}
	switch {
	case len(members) == 0 && !r.Selector.Empty():
		return nil, fmt.Errorf("no member of %s in namespace %s has labels %s", c.Key.Argument(), c.Key.Namespace, r.Selector)
	case len(members) == 0:
		return nil, refuseHibernated(c)
	}
	return r.newTask(c, members)
}

// selects reports whether the names and the selector include a member.
func (r Request) selects(m model.Member) bool {
	return (len(r.Members) == 0 || slices.Contains(r.Members, m.Name)) && (r.Selector == nil || r.Selector.Matches(labels.Set(m.Labels)))
}

func memberNames(c *model.Cluster) (names []string) {
	for _, m := range c.Members {
		names = append(names, m.Name)
	}
	return names
}

// MissingMember returns the error for a task that needs one member, if only the cluster is named.
func MissingMember(c *model.Cluster, typ task.Type) error {
	return failure.Missingf(failure.Member, "%s needs one member of %s: name %s",
		typ.Command(), c.Key.Argument(), plural.Alternatives(memberNames(c)))
}

func (r Request) newTask(c *model.Cluster, members []v1alpha1.TaskMember) (*v1alpha1.EtcdMemberTask, error) {
	t := task.New(c.Key, members, r.Config, task.Options{AllowDowntime: r.AllowDowntime})
	if r.Adjust != nil {
		r.Adjust(c, t)
	}
	t.Spec.ProgressDeadline = r.ProgressDeadline
	if r.CompareFirst { // Otherwise the field stays unset, because older CustomResourceDefinitions lack the field.
		t.Spec.CompareFirst = new(true)
	}
	return t, validate(t)
}

func refuseHibernated(c *model.Cluster) error {
	return failure.Cause{Reason: v1alpha1.TaskReasonHibernated}.Refusef("%s in namespace %s is hibernated (spec.replicas is 0) and has no members. "+
		"Run the command again when the cluster is running", c.Key.Argument(), c.Key.Namespace)
}

// existingMembers returns the members that have an EtcdMember, even if the cluster is scaled to zero.
func existingMembers(c *model.Cluster) []v1alpha1.TaskMember {
	var members []v1alpha1.TaskMember
	for _, m := range c.Members {
		if m.UID != "" {
			members = append(members, v1alpha1.TaskMember{Name: m.Name, UID: v1alpha1.UID(m.UID)})
		}
	}
	return members
}

// RestoredMembers returns the members for the spec of a restore. These are all members of the cluster, even if the cluster is scaled to
// zero. Some members may be Pending.
func RestoredMembers(c *model.Cluster) ([]v1alpha1.TaskMember, error) {
	members := existingMembers(withPending(c))
	if c.Wanted.Or(-1) == 0 {
		return stoppedMembers(c, members)
	}
	// Under OrderedReady, a member that has lost its PVC gets neither a new PVC nor a pod while another member is not ready.
	for pod := range c.DesiredPods() {
		if c.Key.Kind == model.KindStatefulSet && c.Member(pod) == nil {
			members = append(members, v1alpha1.TaskMember{Name: pod, UID: pendingUID})
		}
	}
	slices.SortStableFunc(members, func(a, b v1alpha1.TaskMember) int { return model.CompareNatural(a.Name, b.Name) })
	if len(members) < c.Wanted.Value || len(members) == 0 {
		return nil, fmt.Errorf("%s in namespace %s has %s and %s. Create the missing EtcdMembers with '%s'",
			c.Key.Argument(), c.Key.Namespace, plural.Of(c.Wanted.Value, "member"), plural.Of(len(members), "EtcdMember"), advice.Plugin("adopt").For(c.Key))
	}
	return members, nil
}

// stoppedMembers returns the members that can still be identified in a cluster that is scaled to zero. The task finds the other members in
// the data. PVCs also identify members, because the controller deletes each EtcdMember that it created when the pod terminates. EtcdMembers
// that a user has adopted remain.
func stoppedMembers(c *model.Cluster, members []v1alpha1.TaskMember) ([]v1alpha1.TaskMember, error) {
	incomplete := c.Key.Kind == model.KindEtcd || slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.PodState.Known() })
	for pod := range model.PodNames(c.Key.Name, c.FirstOrdinal, max(len(members), 1)) {
		incomplete = incomplete || !slices.ContainsFunc(members, func(m v1alpha1.TaskMember) bool { return c.Member(m.Name).Pod == pod })
	}
	if incomplete {
		members = task.HibernatedMembers(c, func(model.Member) bool { return true })
	}
	for _, m := range c.Members {
		named := slices.ContainsFunc(members, func(named v1alpha1.TaskMember) bool { return named.Name == m.Name })
		if incomplete && !named && len(m.OtherClaims) > 0 { // Only the PVC for the WAL is left.
			members = append(members, v1alpha1.TaskMember{Name: m.Name, UID: v1alpha1.UID(m.OtherClaims[0].UID)})
		}
	}
	switch {
	case len(members) > 0:
		return members, nil
	case c.Set.Value.NoClaims:
		return nil, failure.Refusef("cannot restore %s in namespace %s. A restore creates new volumes from a volume claim template, but the StatefulSet has "+
			"none, for example because the data is on a hostPath. Restore a snapshot to a StatefulSet with PVCs. "+
			"Alternatively, move each member's data directory aside, and run 'etcdutl snapshot restore' for each member with the same snapshot. "+
			"Pass that member's --data-dir, --name and --initial-advertise-peer-urls, and the full --initial-cluster", c.Key.Argument(), c.Key.Namespace)
	}
	return nil, failure.Refusef("%s in namespace %s is scaled to zero, and has neither an EtcdMember nor a PVC, so the members are unknown. "+
		"For a StatefulSet, restore a snapshot with --from, or an archive that %s shows. For an Etcd resource, set the intended number of replicas, "+
		"and run the command again", c.Key.Argument(), c.Key.Namespace, advice.Plugin("archive list").For(c.Key).Quoted())
}

// SetNotAfter sets the time by which a task must start. The zero time sets no limit.
func SetNotAfter(t *v1alpha1.EtcdMemberTask, notAfter time.Time) {
	t.Spec.NotAfter = nil
	if !notAfter.IsZero() {
		t.Spec.NotAfter = &metav1.Time{Time: notAfter.UTC().Truncate(time.Second)}
	}
}

// permanentTTL is used because spec.ttlAfterFinished has no value for keeping a task permanently.
const permanentTTL = 100 * 365 * 24 * time.Hour

// KeepWhileStartable makes a task safe for a manifest that is applied repeatedly. If the finished task were deleted before its spec.notAfter,
// the manifest would create the task again, and the task would run again.
func KeepWhileStartable(t *v1alpha1.EtcdMemberTask, now time.Time) {
	if t.Spec.NotAfter == nil || t.Spec.NotAfter.Sub(now) >= v1alpha1.DefaultTTLAfterFinished {
		t.Spec.TTLAfterFinished = &metav1.Duration{Duration: permanentTTL}
	}
}
