package agent

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// refreshInterval is how often the status is published without a significant change, for sizes, revision and raft, which change all the time.
const refreshInterval = 5 * time.Minute

// jitter changes d by up to a tenth, so that many agents do not write at the same moment.
func jitter(d time.Duration) time.Duration {
	return d - d/10 + rand.N(d/5)
}

// significantChange names the first differing field that justifies an immediate write, or returns an empty string. seen is the object's current
// status rather than the agent's last write, so that changes by other writers are also corrected.
func significantChange(want, seen *v1alpha1.EtcdMemberStatus) string {
	switch common := lifecycle.ChangedField(want, seen); {
	case seen.PublishedAt == nil || seen.PublishedBy == nil:
		return "first publication"
	case seen.PublishedBy.Type != want.PublishedBy.Type || seen.PublishedBy.Version != want.PublishedBy.Version:
		return "publishedBy"
	case common != "":
		return common
	case volumeIdentity(want.Volume) != volumeIdentity(seen.Volume):
		return "volume"
	case hasCrossedFullThreshold(want.Volume, seen.Volume):
		return "volume.available"
	case want.ObservedGeneration != seen.ObservedGeneration:
		return "observedGeneration"
	case want.BootstrapPermitUsed != seen.BootstrapPermitUsed:
		return "bootstrapPermitUsed"
	case !equality.Semantic.DeepEqual(want.Action, seen.Action) && !isLeftToController(want.Action, seen.Action):
		return "action"
	case !equality.Semantic.DeepEqual(want.VolumeMismatches, seen.VolumeMismatches):
		return "volumeMismatches"
	case !equality.Semantic.DeepEqual(want.LastRestoration, seen.LastRestoration):
		return "lastRestoration"
	case want.LastDefragmentation != nil && !equality.Semantic.DeepEqual(want.LastDefragmentation, withoutReason(seen.LastDefragmentation)):
		return "lastDefragmentation"
	}
	if s := meta.FindStatusCondition(seen.Conditions, v1alpha1.ConditionDataCorrupt); s != nil && lifecycle.IsRecordedReason(s.Reason) &&
		meta.FindStatusCondition(want.Conditions, s.Type) == nil {
		return "condition " + s.Type
	}
	for _, w := range want.Conditions {
		s := meta.FindStatusCondition(seen.Conditions, w.Type)
		if s == nil || s.Status != w.Status || s.Reason != w.Reason {
			return "condition " + w.Type
		}
		// Only this message says what a member waits for.
		if w.Reason == v1alpha1.ReadyReasonNotStarted && s.Message != w.Message {
			return "message of condition " + w.Type
		}
	}
	return ""
}

// isLeftToController reports whether the agent publishes no action status, and the controller has published the current one.
func isLeftToController(want, seen *v1alpha1.MemberActionStatus) bool {
	return want == nil && seen != nil && (action.NeedsTask(seen.Type) || action.IsWaiting(seen))
}

func sameTransitions(a, b []v1alpha1.Transition) bool { return slices.EqualFunc(a, b, lifecycle.Same) }

// hasCrossedFullThreshold reports whether free space has crossed 10% of the volume, below which doctor reports DataVolumeFull. A change of less than 1%
// is ignored, because a volume near the threshold would otherwise cause a write at every check.
func hasCrossedFullThreshold(want, seen *v1alpha1.Volume) bool {
	is, known := freeShare(want)
	was, published := freeShare(seen)
	crossed := (is < 0.1) != (was < 0.1)
	return known && published && crossed && math.Abs(is-was) >= 0.01
}

func freeShare(v *v1alpha1.Volume) (share float64, known bool) {
	if v == nil || v.Available == nil || v.Capacity == nil || v.Capacity.IsZero() {
		return 0, false
	}
	return float64(v.Available.Value()) / float64(v.Capacity.Value()), true
}

// volumeIdentity has the fields that identify a volume.
func volumeIdentity(v *v1alpha1.Volume) string {
	if v == nil {
		v = &v1alpha1.Volume{}
	}
	readOnly := ""
	if v.ReadOnly != nil && *v.ReadOnly {
		readOnly = "ro"
	}
	return strings.Join([]string{v.Claim, string(v.ClaimUID), v.Volume, v.VolumeHandle, v.StorageClass, readOnly}, "\x00")
}

// isOlderVersion says whether resource version a is before b. If they can't be compared, the one that arrived last counts as the newest.
func isOlderVersion(a, b string) bool {
	order, err := resourceversion.CompareResourceVersion(a, b)
	return err == nil && order < 0
}
