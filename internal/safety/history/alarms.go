package history

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Data can pass every check of its files although etcd has found that its keys differ from those of other members. A restore would copy that
// fault to all members, so data with the alarm CORRUPT is restored only if the user names the member.

// MarkAlarms records in each member's data which alarms are raised for that member. The map has the alarms that each member knows of, by member name.
// The knowledge of more advanced members counts too, because a member may have stopped before it learned of its own alarm.
func MarkAlarms(data []v1alpha1.RestoreData, known map[string][]model.Alarm) {
	for i := range data {
		d := &data[i]
		var raised []string
		for j := range data {
			if by := &data[j]; i == j || (by.ClusterID == d.ClusterID && AppliedIndex(by) > AppliedIndex(d)) {
				for _, a := range known[by.Member] {
					if a.MemberID == string(d.MemberID) || (a.MemberID == "" && i == j) { // An alarm has no ID if etcd could not tell which member is corrupt.
						raised = append(raised, a.Type)
					}
				}
			}
		}
		switch {
		case !IsUsable(d) || len(raised) == 0:
		case slices.Contains(raised, "CORRUPT"):
			d.State, d.Alarmed = v1alpha1.RestoreDataCorrupt, new(true)
			d.Message = "alarm CORRUPT is raised, so keys may be wrong or missing. This data is restored only if you name it"
		// Other alarms, such as NOSPACE, do not put the keys in doubt, and are only reported.
		default:
			d.Message = strings.TrimPrefix(d.Message+"; alarm "+raised[0]+" is raised", "; ")
		}
	}
}
