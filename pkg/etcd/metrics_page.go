package etcd

import (
	"bytes"
	"io"
	"maps"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

// metricsPage has the samples of a member's metrics by name. The name includes any suffix, such as _bucket or _count.
type metricsPage map[string][]sample

type sample struct {
	labels labels
	value  float64
}

type labels map[string]string

// parseMetrics parses the text format of Prometheus. One malformed sample makes the whole page invalid.
func parseMetrics(body io.Reader) (metricsPage, error) {
	text, err := io.ReadAll(body)
	if err != nil {
		return nil, err
	}
	// Without the TYPE comments, the parser returns counters, gauges and the parts of histograms alike, as untyped samples.
	var samples bytes.Buffer
	for line := range bytes.Lines(text) {
		if !bytes.HasPrefix(bytes.TrimSpace(line), []byte("#")) {
			samples.Write(line)
		}
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(&samples)
	if err != nil {
		return nil, err
	}
	page := metricsPage{}
	for name, family := range families {
		for _, metric := range family.GetMetric() {
			s := sample{labels: labels{}, value: metric.GetUntyped().GetValue()}
			for _, label := range metric.GetLabel() {
				s.labels[label.GetName()] = label.GetValue()
			}
			page[name] = append(page[name], s)
		}
	}
	return page, nil
}

// find returns the value of the sample that has exactly the wanted labels.
func (p metricsPage) find(name string, wanted labels) (value float64, isFound bool) {
	for _, s := range p[name] {
		if maps.Equal(s.labels, wanted) {
			return s.value, true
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

// isAmount reports whether a value is positive, and small enough for a time.Duration in seconds.
func isAmount(value float64) bool { return value > 0 && value < 1<<33 }
