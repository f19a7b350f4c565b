package planner

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// DefragPolicy is the value of v1alpha1.AnnotationDefragSchedule.
type DefragPolicy struct {
	Schedule           string             `json:"schedule"`
	MinimumFreePercent *int32             `json:"minimumFreePercent,omitempty"`
	MinimumSize        *resource.Quantity `json:"minimumSize,omitempty"`
	AllowDowntime      bool               `json:"allowDowntime,omitempty"`
	// BesideSidecar allows this schedule even if etcd-druid's sidecar also has a defragmentation schedule.
	BesideSidecar bool `json:"besideSidecar,omitempty"`
}

// ParseDefragPolicy reads the annotation.
func ParseDefragPolicy(text string) (DefragPolicy, error) {
	var p DefragPolicy
	decoder := json.NewDecoder(bytes.NewReader([]byte(text)))
	decoder.DisallowUnknownFields()
	err := decoder.Decode(&p)
	if err == nil {
		_, err = NextRun(p.Schedule, time.Now())
	}
	if err != nil {
		return p, fmt.Errorf("invalid annotation %s: %w. Set the annotation with 'defrag --schedule'", v1alpha1.AnnotationDefragSchedule, err)
	}
	return p, nil
}

// NextRun returns the first time of a cron schedule after the given one. The schedule is in UTC.
func NextRun(schedule string, after time.Time) (time.Time, error) {
	next, _, err := estimate.NextRun(schedule, "", after)
	if err == nil && strings.Contains(schedule, "@every") {
		return time.Time{}, fmt.Errorf("%q does not specify a time of day. Use a cron schedule such as '0 3 * * *'", schedule)
	}
	return next, err
}

// Check refuses a policy that would compete with the sidecar, or whose tasks would always be refused.
func (p DefragPolicy) Check(c *model.Cluster) error {
	switch own := c.Etcd.Value.DefragSchedule; {
	case own != "" && !p.BesideSidecar:
		return failure.Refusef("etcd-druid's sidecar already defragments %s in namespace %s on the schedule %q. To run both schedules, add --beside-sidecar",
			c.Key.Argument(), c.Key.Namespace, own)
	case c.Wanted.Or(0) == 1 && !p.AllowDowntime:
		return failure.Refusef("%s in namespace %s has one member, which does not serve during defragmentation. To accept the downtime, add --allow-downtime",
			c.Key.Argument(), c.Key.Namespace)
	}
	return nil
}

// Task returns the task for the members whose published sizes are above the thresholds, or nil if there are none. While NOSPACE is
// raised, the task has all members, so that the task disarms the alarm or fails.
func (p DefragPolicy) Task(c *model.Cluster) (*v1alpha1.EtcdMemberTask, error) {
	r := Request{Config: v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{MinimumFreePercent: p.MinimumFreePercent}}, AllowDowntime: p.AllowDowntime}
	share := float64(ptr.Deref(p.MinimumFreePercent, v1alpha1.DefaultMinimumFreePercent)) / 100
	isFull := Full(c) || slices.ContainsFunc(c.Members, func(m model.Member) bool { return slices.ContainsFunc(m.OtherAlarms, isNoSpace) })
	for i := range c.Members {
		m := &c.Members[i]
		large := p.MinimumSize == nil || m.DBSize.Value >= p.MinimumSize.Value()
		isDue := m.DBSizeInUse.Known() && large && member.IsWorthDefragmenting(m.DBSize.Value, m.DBSizeInUse.Value, share)
		if c.IsDesired(m.Pod) && (isDue || isFull) {
			r.Members = append(r.Members, m.Name)
		}
	}
	if len(r.Members) == 0 {
		return nil, nil
	}
	if err := p.Check(c); err != nil {
		return nil, err
	}
	return Build(c, r)
}
