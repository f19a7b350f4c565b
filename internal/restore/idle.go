package restore

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore reads the members' data again after the stop, because running members may have changed their data. If no member can have run since the
// first survey began, the second survey would only prolong the outage. A member can start only after a change of the StatefulSet's spec, and each such
// change raises the generation.

// IdleChecksum identifies the StatefulSet's generation and the members' volumes while no member can run. It returns an empty string if the
// StatefulSet has replicas or pods, or may still create a pod. Adding the task's scheduling gate does not change the result.
func (o *Objects) IdleChecksum() string {
	hasPod := slices.ContainsFunc(o.All(), func(m Member) bool { return m.Pod.Exists })
	generation, observed := o.Set.Generation, o.Set.ObservedGeneration
	if o.Set.Gated {
		generation--
	}
	if !o.Set.Exists || o.Set.Replicas > 0 || hasPod || observed < generation {
		return ""
	}
	text := fmt.Appendln(nil, o.Set.UID, generation)
	for _, m := range o.All() {
		for _, c := range m.Claims {
			text = fmt.Appendln(text, c.Name, c.UID, c.Volume)
		}
	}
	return fmt.Sprintf("%.16x", sha256.Sum256(text))
}

// CanReuseSurvey reports whether the first survey of a member's data is as good as a survey after the stop.
func (v *View) CanReuseSurvey(member string) bool {
	d := DataOf(v.Data, member)
	// Only a new report can show that a volume without writes is empty.
	hasIntactWrites := d != nil && d.State == v1alpha1.RestoreDataSound && d.Revision > 1
	// Alarms are not recorded, so one member's alarm may be known only from another member's report.
	hasAlarm := slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return IsTrue(d.Alarmed) })
	isFinal := hasIntactWrites && d.LogStart > 0 && !NeedsRead(d)
	return isFinal && !hasAlarm && v.IdleAtSurvey != "" && v.IdleAtSurvey == v.IdleChecksum()
}
