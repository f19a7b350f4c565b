package agent

import (
	"context"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestDefragmentationWatcher(t *testing.T) {
	counters, reads := etcd.Metrics{Started: time.Now().Add(-time.Hour), Defragmentations: 4}, 0
	w := defragmentationWatcher{readMetrics: func(context.Context) (etcd.Metrics, error) { reads++; return counters, nil }}
	poll := func(size int64) *v1alpha1.Defragmentation {
		return w.poll(t.Context(), &observation{status: &etcd.Status{DBSize: size}})
	}
	if poll(800) != nil || poll(900) != nil {
		t.Fatal("a defragmentation from before the agent's start is reported")
	}
	counters.Defragmentations++
	d := poll(100)
	if d == nil || d.Status != v1alpha1.OutcomeSucceeded || d.InitialDBSize.Value() != 900 || d.FinalDBSize.Value() != 100 {
		t.Errorf("after a defragmentation: %+v", d)
	}
	if again := poll(100); again != nil || reads != 2 {
		t.Errorf("afterwards: %+v, with %d reads of the metrics", again, reads)
	}
}
