package snapshotreport

import (
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// EnvDifferences is the variable with which a snapshot's Job gets Differences. The Job has no token to read the EtcdMembers.
const EnvDifferences = "ETCDMEMBER_DIFFERENCES"

// Differences has the last comparison's result for each member whose data was not equal. The keys are member IDs, so an entry stops applying when
// its member is replaced or restored.
type Differences map[string]model.ComparisonResult

// Add records a result, unless the data was equal or the ID is unknown.
func (d Differences) Add(memberID string, result model.ComparisonResult) {
	if memberID != "" && result != model.ComparisonEqual {
		d[memberID] = result
	}
}

// DifferencesOf returns the recorded differences of a cluster.
func DifferencesOf(c *model.Cluster) Differences {
	d := Differences{}
	for i := range c.Members {
		if last := c.LastComparison(&c.Members[i]); last != nil {
			d.Add(c.Members[i].ID.Or(last.MemberID), last.Result)
		}
	}
	return d
}

// String returns the value of EnvDifferences, such as "8e9e05c52164694d=Differs". The value is empty if no data differs.
func (d Differences) String() string {
	var entries []string
	for _, id := range slices.Sorted(maps.Keys(d)) {
		entries = append(entries, id+"="+string(d[id]))
	}
	return strings.Join(entries, ",")
}

// ParseDifferences is the inverse of Differences.String.
func ParseDifferences(value string) Differences {
	d := Differences{}
	for entry := range strings.SplitSeq(value, ",") {
		id, result, _ := strings.Cut(entry, "=")
		d.Add(id, model.ComparisonResult(result))
	}
	return d
}
