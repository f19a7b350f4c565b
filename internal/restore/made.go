package restore

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// ReadAsOwner records the user who owns the snapshot on a claim, Step.Argument, and deletes the pod that may not read it. The next one reads it as that user.
const ReadAsOwner roll.Name = "ReadAsOwner"

// Reported is what the source's pod has made. Nil: it has not said so yet, or its agent is too old to.
func (v *View) Reported() *v1alpha1.RestoreMade {
	i := slices.IndexFunc(v.Members, func(m Member) bool { return m.Maker.Made.Source })
	if i < 0 {
		return nil
	}
	made := v.Members[i].Maker.Made
	alarms := strings.FieldsFunc(made.Alarms, func(r rune) bool { return r == ',' })
	return &v1alpha1.RestoreMade{ClusterID: v1alpha1.EtcdID(made.ClusterID), Revision: made.Revision, Keys: made.Keys, Alarms: alarms}
}

// madeDiffers refuses if the pods have not made one cluster, for example because the members' peer URLs were changed while they worked.
func (v *View) madeDiffers() *roll.Decision {
	source := v.Reported()
	for _, m := range v.Members {
		if made := m.Maker.Made; source != nil && made.ClusterID != "" && (made.ClusterID != string(source.ClusterID) || made.Revision != source.Revision) {
			return refuse(11, v1alpha1.TaskReasonDataDiffers, "the new data of %s is of cluster %s at revision %d, and the source's of %s at %d: run the command again",
				m.Name, made.ClusterID, made.Revision, source.ClusterID, source.Revision)
		}
	}
	return nil
}

// keptAlarms says what the alarms in the new data mean, as the end of a sentence. Empty: it has none.
func keptAlarms(made *v1alpha1.RestoreMade) string {
	if made == nil || len(made.Alarms) == 0 {
		return ""
	}
	text := fmt.Sprintf("; it has alarm %s, so the cluster refuses writes until you run 'etcdctl alarm disarm'", strings.Join(made.Alarms, ", "))
	if slices.ContainsFunc(made.Alarms, func(a string) bool { return strings.HasPrefix(a, "CORRUPT") }) {
		text += ", and its keys may be wrong if it is from the corrupt member"
	}
	return text
}
