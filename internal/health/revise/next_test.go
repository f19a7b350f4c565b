package revise

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// An urgent repair needs one condition, and the repair of another finding mends a second condition.
func TestNextForEveryPairOfConditions(t *testing.T) {
	repair := advice.Do("repair it", advice.Kubectl("get pods"))
	for needed := advice.KeptData; needed <= advice.NoAlarm; needed <<= 1 {
		for broken := advice.KeptData; broken <= advice.NoAlarm; broken <<= 1 {
			rv := reviser{
				findings: []finding.Finding{
					{Code: finding.ClusterSplit, Severity: finding.Critical, Steps: repair},
					{Code: finding.QuorumLost, Severity: finding.Critical, Steps: repair},
					{Code: finding.TaskInProgress, Severity: finding.Notice, Steps: repair},
				},
				broken: []brokenCondition{{need: broken, fix: "mend it", mendedBy: []int{2}}},
			}
			want := 0
			if against := rv.listBroken(0, needed); against != nil {
				rv.findings[0].Steps = withhold(repair, 0, against)
			}
			if needed == broken {
				want = 2
			}
			if rv.chooseNext(); !rv.findings[want].IsNext || rv.findings[0].Steps.Has(advice.Waits) != (needed == broken) {
				t.Errorf("a repair needs %d, and %d is broken: got %+v, want finding %d next", needed, broken, rv.findings, want)
			}
		}
	}
}

func TestNextLeavesCircle(t *testing.T) {
	repair := advice.Do("repair it", advice.Kubectl("get pods"))
	rv := reviser{
		findings: []finding.Finding{
			{Code: finding.QuorumLost, Severity: finding.Critical, Steps: repair.Withhold(0, advice.PodsStart, "first let pods start")},
			{Code: finding.RolloutFails, Severity: finding.Warning, Steps: repair.Withhold(0, advice.Quorum, "first regain the quorum")},
			{Code: finding.BackupStale, Severity: finding.Warning, Steps: repair},
		},
		broken: []brokenCondition{{need: advice.Quorum, mendedBy: []int{0}}, {need: advice.PodsStart, mendedBy: []int{1}}},
	}
	if rv.chooseNext(); !rv.findings[2].IsNext {
		t.Errorf("got %+v, want the only repair that can run", rv.findings)
	}
}
