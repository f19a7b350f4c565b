package health

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// Causes are what a report has observed of members that are down, or read in their logs.
func Causes(r Report) (causes []string) {
	for _, f := range r.Findings {
		switch {
		case f.Code == finding.NodeLost:
			causes = append(causes, "NodeLost: "+f.Subject)
		case f.cause != "":
			causes = append(causes, f.cause+": "+f.Subject)
		case f.rank == finding.RankObserved:
			causes = append(causes, cmp.Or(f.brief, string(f.Code))+": "+f.Subject)
		}
	}
	return causes
}
