package safety

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Start describes the start that follows a member's stop.
type Start struct {
	// Pod is the result of trying the replacement pod. It is nil if the pod was not tried.
	Pod *model.NextPod
	// Alone is true if the cluster has no other member. Serves is true if the member works with its current settings.
	Alone, Serves bool
	// FixedPeerURL is true if nothing will tell the other members about a new peer URL.
	FixedPeerURL bool
	// DBSize and Quota are the sizes in bytes that the member reports. Zero means unknown.
	DBSize, Quota int64
	// Version is set if etcd's minor version would change outside an upgrade task. Cluster names the cluster for the advised upgrade
	// command.
	Version model.Difference
	Cluster model.Key
	// Downgrade is true if the new version is older.
	Downgrade bool
}

// check returns nil unless the trial shows that the replacement pod would fail, or would harm the cluster (RuleTryReplacementPod).
func (s Start) check(member string) *Objection {
	differs := func(how string, args ...any) *Objection {
		return newObjection(RuleTryReplacementPod, v1alpha1.TaskReasonNextPodDiffers,
			"the replacement pod of %s %s", member, fmt.Sprintf(how, args...))
	}
	fails := func(cause string) *Objection {
		return newObjection(RuleTryReplacementPod, v1alpha1.TaskReasonNextPodFails,
			"%s would not be able to start again, because %s", member, cause)
	}
	switch p := s.Pod; {
	case p == nil:
	case p.ForcesNewCluster && !s.Alone:
		return differs("would start etcd with --force-new-cluster, which would split the cluster").
			withFix("Remove that setting from the pod template or the ConfigMap")
	case p.Name.To != "" && s.Serves:
		return differs("would start etcd with the name %s instead of %s", p.Name.To, p.Name.From).
			withFix("Set the old name in the pod template again")
	case p.PeerPorts.To != "" && s.FixedPeerURL && s.Serves:
		return differs("would listen for peers on port %s instead of %s, to which the peers connect", p.PeerPorts.To, p.PeerPorts.From).
			withFix("Keep both ports in --listen-peer-urls until you have updated the peer URLs in the member list")
	case p.ClosedPeerPort != "" && !s.Alone && s.Serves:
		return differs("would advertise the peer port %s without listening on that port", p.ClosedPeerPort).
			withFix("Correct --initial-advertise-peer-urls, or add that port to --listen-peer-urls")
	case p.InvalidNumber != "":
		return differs("would not start, because etcd cannot parse %s", p.InvalidNumber).
			withFix("Set an integer without a unit in the pod template or the ConfigMap. Sizes are in bytes, and times are in milliseconds")
	case p.LowerQuota > 0 && p.LowerQuota <= s.DBSize && (s.Quota == 0 || p.LowerQuota < s.Quota):
		return differs("would have a quota of %s for a database of %s, which stops all writes", Bytes(p.LowerQuota), Bytes(s.DBSize)).
			withFix("Raise --quota-backend-bytes in the pod template or the ConfigMap, or defragment first")
	case s.Version.To != "" && s.Downgrade:
		return differs("would run etcd %s on the data of %s", s.Version.To, s.Version.From).
			withFix("Set the image %s in the pod template and in your manifest", p.Image.From)
	case s.Version.To != "":
		upgrade := advice.Plugin("upgrade").For(s.Cluster).With("--image", p.Image.To)
		return differs("would run etcd %s instead of %s", s.Version.To, s.Version.From).
			withFix("Set the old image in the pod template again, or first run '%s'", upgrade)
	case p.Denied != "":
		return fails("a dry run of the replacement pod was denied").withFix("Fix the cause of this error: %s", p.Denied)
	case len(p.Missing) > 0:
		return fails("the replacement pod lacks " + strings.Join(p.Missing, ", ")).
			withFix("Create what is missing, or remove the reference from the pod template")
	}
	return nil
}

// UncheckedRequests returns the entry for NextPod.Unchecked if it is unknown whether a replacement pod's requests fit a node.
func UncheckedRequests(r model.Restart) []string {
	if r.RequestsUnchecked == "" {
		return nil
	}
	return []string{"whether the resource requests fit a node (" + r.RequestsUnchecked + ")"}
}

// Unchecked lists the checks that were skipped for a replacement pod. The text is appended to a message, and may be empty.
func Unchecked(p *model.NextPod) string {
	if p == nil || len(p.Unchecked) == 0 {
		return ""
	}
	return "; not checked for the replacement pod: " + strings.Join(p.Unchecked, ", ")
}
