package source

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/report"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Reported says how a cluster in a report was judged when that was written. The fields are those of health.Options.
type Reported struct {
	Now                       time.Time
	FreshnessUnknown, Offline bool
}

// Reported returns that of each cluster that comes from a report.
func (s *Set) Reported() map[model.Key]Reported {
	all := map[model.Key]Reported{}
	for _, r := range s.reports {
		for i := range r.Clusters {
			if key := r.Clusters[i].Key; !r.At.Before(all[key].Now) {
				all[key] = Reported{r.At, r.FreshnessUnknown, r.Offline}
			}
		}
	}
	return all
}

// withReported adds the clusters of reports. They replace clusters of the same name from objects, which have fewer facts. The newest report of a cluster
// counts.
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

// readReport reads the archive of a report.
func (s *Set) readReport(r *bufio.Reader, from string) error {
	reports, cutOff, err := report.ReadArchive(r)
	if err != nil {
		return fmt.Errorf("can't read %s: %w", from, err)
	}
	if cutOff != nil {
		s.problem(from, fmt.Errorf("the facts are complete, but other files are missing: %w", cutOff))
	}
	for _, r := range reports {
		s.addFacts(r)
	}
	return nil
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

// isReportFolder reports whether a folder is an unpacked report.
func isReportFolder(path string) bool {
	_, err := os.Stat(filepath.Join(path, report.FactsFile))
	return !errors.Is(err, os.ErrNotExist)
}

// isReport reports whether a file is the archive of a report.
func isReport(path string) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	return report.IsReport(f)
}
