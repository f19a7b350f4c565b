package taskclient

import (
	"context"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// AttendedAt returns the value of v1alpha1.AnnotationAttendedAt for a time.
func AttendedAt(now time.Time) string { return now.UTC().Format(time.RFC3339) }

// Attend renews the annotation that shows that the command of a task is running, until stop is called. now is the API server's clock.
func (c Client) Attend(ctx context.Context, t *v1alpha1.EtcdMemberTask, every time.Duration, now func() time.Time) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var renewing sync.WaitGroup
	t = t.DeepCopy()
	renewing.Go(func() {
		tick := time.Tick(every)
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick:
				// If the renewals fail, a repair can end the task. That loses nothing, because the task is not confirmed.
				limited, cancel := context.WithTimeout(ctx, every)
				_ = c.Annotate(limited, t, v1alpha1.AnnotationAttendedAt, nil, AttendedAt(now()))
				cancel()
			}
		}
	})
	return func() {
		cancel()
		renewing.Wait()
	}
}
