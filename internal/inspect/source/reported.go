package source

import (
	"bytes"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Reported holds the options with which a cluster was evaluated when a report was written. The fields correspond to health.Options.
type Reported struct {
	Now                            time.Time
	FreshnessUnknown, Offline      bool
	ControllerDown, ControllerCure string
}

// Reported returns the evaluation options for each cluster that comes from a report.
func (s *Set) Reported() map[model.Key]Reported {
	all := map[model.Key]Reported{}
	for _, r := range s.reports {
		for i := range r.Clusters {
			if key := r.Clusters[i].Key; !r.At.Before(all[key].Now) {
				all[key] = Reported{r.At, r.FreshnessUnknown, r.Offline, r.ControllerDown, r.ControllerCure}
			}
		}
	}
	return all
}

// withReported adds the clusters from reports. A cluster from a report has more facts, and replaces a cluster with the same key that was
// built from objects. If several reports contain a cluster, the newest report is used.
func (s *Set) withReported(clusters []model.Cluster) []model.Cluster {
	if len(s.reports) == 0 {
		return clusters
	}
	newest := s.Reported()
	clusters = slices.DeleteFunc(clusters, func(c model.Cluster) bool { _, ok := newest[c.Key]; return ok })
	for _, r := range s.reports {
		for _, c := range r.Clusters {
			if at, ok := newest[c.Key]; ok && at.Now.Equal(r.At) {
				clusters = append(clusters, c)
				delete(newest, c.Key) // the same report can be in the files twice
			}
		}
	}
	slices.SortFunc(clusters, func(a, b model.Cluster) int { return a.Key.Compare(b.Key) })
	return clusters
}

// addReport adds the facts of an unpacked report.
func (s *Set) addReport(raw []byte, from string) {
	facts, err := report.ParseFacts(bytes.NewReader(raw))
	if err != nil {
		s.unread(from, err)
		return
	}
	s.addFacts(facts)
}

func (s *Set) addFacts(f report.Facts) {
	s.reports = append(s.reports, f)
	s.Problems = append(s.Problems, f.Problems...)
}
