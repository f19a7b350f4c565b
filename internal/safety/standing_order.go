package safety

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The controller replaces a member by itself only on a standing order (RuleNoAutomaticRepair). This file has the order's limits, and
// the formats of its annotations.

const (
	// ShortestOrderTime lets an ordinary restart of a node end before an automatic replacement begins.
	ShortestOrderTime = 5 * time.Minute
	// BetweenReplacements keeps a fault that destroys one volume after the other from being repaired unnoticed.
	BetweenReplacements = 24 * time.Hour
)

// ParseOrderTime parses the time after which a standing order replaces a member.
func ParseOrderTime(text string) (time.Duration, error) {
	d, err := time.ParseDuration(text)
	if err != nil || d < ShortestOrderTime {
		return 0, fmt.Errorf("%.40q is not a duration of at least 5m", text)
	}
	return d, nil
}

// ParseOrderRecord parses v1alpha1.AnnotationReplaceRecord. A record that cannot be understood stops the order.
func ParseOrderRecord(text string) (r model.OrderRecord) {
	if text != "" && json.Unmarshal([]byte(text), &r) != nil {
		return model.OrderRecord{Stopped: "annotation " + v1alpha1.AnnotationReplaceRecord + " cannot be understood"}
	}
	return r
}

// FormatOrderRecord is the reverse of ParseOrderRecord.
func FormatOrderRecord(r model.OrderRecord) string {
	text, _ := json.Marshal(r) // Strings and times from the API server always encode.
	return string(text)
}

// ExplainUnfitForOrder says why no member of the cluster is ever replaced automatically. It returns an empty string if a member can be.
func ExplainUnfitForOrder(c *model.Cluster) string {
	switch owner, size := c.Set.Value.Owner, c.Wanted.Value; {
	case owner != "" && c.Key.Kind != model.KindEtcd:
		return owner + " owns the StatefulSet, and that operator may repair the member at the same time"
	case size == 1, size == 2:
		return "a cluster with fewer than three members has no quorum while a member is down"
	}
	return ""
}

// DescribeCause says why a member cannot return, as a clause.
func DescribeCause(cause v1alpha1.ReplacementCause, member string) string {
	switch cause {
	case v1alpha1.CauseVolumeGone:
		return "the volume of " + member + " no longer exists"
	case v1alpha1.CauseVolumeEmpty:
		return "the volume of " + member + " was recreated empty"
	case v1alpha1.CauseNodeGone:
		return "the volume of " + member + " is tied to a node that was deleted or is out of service"
	case v1alpha1.CauseDataDamaged:
		return "etcd keeps exiting on the damaged data of " + member
	}
	return member + " cannot return (" + string(cause) + ")"
}
