package step

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestCountAttempts(t *testing.T) {
	start := time.Unix(1e9, 0)
	for _, c := range []struct {
		// steps are one second apart. A question mark ends a step that is not done.
		steps    string
		progress time.Duration
		want     int
	}{
		{"BeginMember StartCopy StartCopy StartCopy", 0, 3},
		{"StartCopy StartCopy?", 0, 1},
		{"StartCopy StartCopy RetainCopy StartCopy", 0, 1},
		{"StartCopy RetainCopy StartCopy RetainCopy StartCopy", 0, 2},
		{"StartCopy StartCopy StartCopy StartCopy", 2500 * time.Millisecond, 2},
	} {
		var records []v1alpha1.TaskStep
		for i, word := range strings.Fields(c.steps) {
			name, isPending := strings.CutSuffix(word, "?")
			r := v1alpha1.TaskStep{Name: name, RecordedAt: v1alpha1.NewMicroTime(start.Add(time.Duration(i) * time.Second))}
			if !isPending {
				r.DoneAt = &r.RecordedAt
			}
			records = append(records, r)
		}
		attempts := CountAttempts(records, start.Add(c.progress))
		if got, most := attempts.Of(Step{Name: StartCopy}), attempts.Most(StartCopy, CompleteCopy); got != c.want || most != c.want {
			t.Errorf("%s, with progress after %s: got %d and %d, want %d", c.steps, c.progress, got, most, c.want)
		}
	}
}
