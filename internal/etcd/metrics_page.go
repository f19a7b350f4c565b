package etcd

import (
	"io"
	"maps"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/promtext"
)

// metricsPage has the samples of a member's metrics.
type metricsPage promtext.Page

type labels map[string]string

func parseMetrics(body io.Reader) (metricsPage, error) {
	text, err := io.ReadAll(body)
	if err != nil {
		return nil, err
	}
	page, err := promtext.Parse(text)
	return metricsPage(page), err
}

// find returns the value of the sample that has exactly the wanted labels.
func (p metricsPage) find(name string, wanted labels) (value float64, isFound bool) {
	for _, s := range p[name] {
		if maps.Equal(s.Labels, wanted) {
			return s.Value, true
		}
	}
	return 0, false
}

// amount returns a count or a number of seconds from a sample without labels. It returns 0 if the sample is missing or out of range.
func (p metricsPage) amount(name string) float64 {
	if value, _ := p.find(name, nil); isAmount(value) {
		return value
	}
	return 0
}

// integer returns a size or an index from a sample without labels. It returns 0 if the sample is missing or out of range.
func (p metricsPage) integer(name string) int64 {
	if value, _ := p.find(name, nil); value > 0 && value < 1<<63 {
		return int64(value)
	}
	return 0
}

// isAmount reports whether a value is positive, and small enough for a time.Duration in seconds.
func isAmount(value float64) bool { return value > 0 && value < 1<<33 }
