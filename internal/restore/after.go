package restore

import (
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// after decides when the restored members run.
func (v *View) after() *roll.Decision {
	if d := v.allServe(); d != nil {
		return d
	}
	switch {
	case !v.Compared && len(v.Members) > 1:
		return act(roll.CompareHashes, "", "", "compare the members' data hashes at one revision")
	case v.Unequal != "":
		return refuse(8, v1alpha1.TaskReasonDataDiffers, "%s", v.Unequal)
	case v.Left:
		return act(CleanUp, "", "", "delete what the task has created for itself")
	case v.Druid && v.Suspended:
		return act(roll.ReleaseDruid, "", "", "resume etcd-druid's reconciliation")
	}
	return v.restored()
}

// sidecarsSearch is how long it is normal that restored members of etcd-druid do not answer.
const sidecarsSearch = 2 * time.Minute

func (v *View) allServe() *roll.Decision {
	for _, m := range v.Members {
		if l := v.Live[m.Name]; !l.Serves {
			if v.Druid && !l.Answers && v.Now.Sub(v.LastStep) < sidecarsSearch {
				l.Why = "etcd-druid's sidecar first looks for a running cluster, for more than a minute"
			}
			return wait(0, v1alpha1.TaskReasonStarting, "%s", strings.TrimSuffix(m.Name+" does not serve yet: "+l.Why, ": "))
		}
	}
	return nil
}
