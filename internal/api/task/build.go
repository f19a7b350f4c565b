package task

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Options are the optional fields of a task's spec.
type Options struct {
	// NotAfter is the latest time at which the task may start. The zero time sets no limit.
	NotAfter time.Time
	// ProgressDeadline is how long the task may go without progress before it is Stalled. 0 means the API's default.
	ProgressDeadline time.Duration
	// AllowDowntime permits steps that make the cluster unavailable for a while.
	AllowDowntime bool
}

// New returns a task for the given members of a cluster. The task has a generateName, and is not validated.
func New(cluster model.Key, members []v1alpha1.TaskMember, config v1alpha1.TaskConfig, o Options) *v1alpha1.EtcdMemberTask {
	typ, _ := TypeOf(config)
	t := &v1alpha1.EtcdMemberTask{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.EtcdMemberTaskKind.Kind,
		Namespace:    cluster.Namespace,
		GenerateName: cluster.Name + "-" + cmp.Or(VerificationKind(config), typ.Command()) + "-",
		Labels:       map[string]string{v1alpha1.LabelPartOf: cluster.Name, v1alpha1.LabelManagedBy: v1alpha1.ManagedBy},
		Spec: v1alpha1.EtcdMemberTaskSpec{
			ClusterRef: v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKind(cluster.Kind), Name: cluster.Name},
			Members:    members,
			Config:     config,
			Desired:    v1alpha1.DesiredRun,
		},
	}
	if !o.NotAfter.IsZero() {
		t.Spec.NotAfter = &metav1.Time{Time: o.NotAfter}
	}
	if o.ProgressDeadline != 0 {
		t.Spec.ProgressDeadline = &metav1.Duration{Duration: o.ProgressDeadline}
	}
	if o.AllowDowntime {
		t.Spec.AllowDowntime = &o.AllowDowntime
	}
	return t
}

// SetName gives a new task a name that looks generated, but whose suffix depends only on the cluster and the occasion. Two programs
// therefore cannot both create a task for the same occasion.
func SetName(t *v1alpha1.EtcdMemberTask, occasion string) {
	const longestPrefix = 58 // The API server's limit for generateName.
	sum := sha256.Sum256([]byte(string(t.Spec.ClusterRef.Kind) + "/" + t.Spec.ClusterRef.Name + "/" + occasion))
	t.Name = t.GenerateName[:min(len(t.GenerateName), longestPrefix)] + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:])[:5])
	t.GenerateName = ""
}

// Key returns the cluster of a task.
func Key(t *v1alpha1.EtcdMemberTask) model.Key {
	return model.Key{Namespace: t.Namespace, Kind: model.Kind(t.Spec.ClusterRef.Kind), Name: t.Spec.ClusterRef.Name}
}

// NoEtcdMemberError reports desired members without an EtcdMember. A task identifies members by the UIDs of their EtcdMembers.
type NoEtcdMemberError struct {
	Cluster model.Key
	Members []string
}

func (e *NoEtcdMemberError) Error() string {
	return fmt.Sprintf("no EtcdMember exists for %s; create it with '%s'",
		strings.Join(e.Members, ", "), advice.Plugin("adopt").For(e.Cluster))
}

// Members returns the cluster's desired members for which chosen returns true, in natural order. If some of these members have no
// EtcdMember, Members returns a NoEtcdMemberError together with the remaining members.
func Members(c *model.Cluster, chosen func(model.Member) bool) ([]v1alpha1.TaskMember, error) {
	wanted := map[string]bool{}
	for pod := range c.DesiredPods() {
		wanted[pod] = true
	}
	var members []v1alpha1.TaskMember
	var without []string
	for _, m := range c.Members {
		if !wanted[m.Pod] {
			continue
		}
		delete(wanted, m.Pod)
		switch {
		case !chosen(m):
		case m.UID == "":
			without = append(without, m.Name)
		default:
			members = append(members, v1alpha1.TaskMember{Name: m.Name, UID: v1alpha1.UID(m.UID)})
		}
	}
	for pod := range wanted {
		// Only the expected pod name is known for this member.
		if chosen(model.Member{Name: pod, Pod: pod}) {
			without = append(without, pod)
		}
	}
	slices.SortFunc(members, func(a, b v1alpha1.TaskMember) int { return model.CompareNatural(a.Name, b.Name) })
	if len(without) > 0 {
		slices.SortFunc(without, model.CompareNatural)
		return members, &NoEtcdMemberError{Cluster: c.Key, Members: without}
	}
	return members, nil
}

// HibernatedMembers returns the chosen members of a cluster that is scaled to zero. The controller can delete the EtcdMembers of such a
// cluster at any time, so each member is identified by the UID of the data PVC.
func HibernatedMembers(c *model.Cluster, chosen func(model.Member) bool) []v1alpha1.TaskMember {
	var members []v1alpha1.TaskMember
	for _, m := range c.Members {
		if uid := cmp.Or(m.Claim.Value.UID, m.UID); uid != "" && chosen(m) {
			members = append(members, v1alpha1.TaskMember{Name: m.Name, UID: v1alpha1.UID(uid)})
		}
	}
	return members
}

// ByClaim reports whether a task identifies a member by the UID of one of the member's current PVCs.
func ByClaim(c *model.Cluster, named v1alpha1.TaskMember) bool {
	m := c.Member(named.Name)
	is := func(claim model.Claim) bool { return claim.UID == string(named.UID) }
	return m != nil && (is(m.Claim.Value) || slices.ContainsFunc(m.OtherClaims, is))
}

// Replaced describes the task's EtcdMembers that were deleted or replaced after the task was created.
func Replaced(t *v1alpha1.EtcdMemberTask, c *model.Cluster) []string {
	var why []string
	for _, named := range t.Spec.Members {
		i := slices.IndexFunc(c.Members, func(m model.Member) bool { return m.Name == named.Name })
		switch {
		case ByClaim(c, named):
		case i < 0 || c.Members[i].UID == "":
			why = append(why, fmt.Sprintf("EtcdMember %s no longer exists", named.Name))
		case c.Members[i].UID != string(named.UID):
			why = append(why, fmt.Sprintf("EtcdMember %s had UID %s and now has UID %s", named.Name, named.UID, c.Members[i].UID))
		}
	}
	return why
}
