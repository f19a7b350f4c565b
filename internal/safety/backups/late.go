// Package backups decides whether a backup is late, and whether a snapshot passes a verification. doctor, 'backup verify' and the tasks that
// verify a backup all get their answers here. The package does no I/O.
package backups

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// jobTime is the least time that a Job gets to start and to save a snapshot.
	jobTime = 10 * time.Minute
	// A large snapshot may take the interval divided by toleranceDivisor.
	toleranceDivisor = 10
	// wakeUpTime is how long the sidecars of new pods get for their first snapshot.
	wakeUpTime = 3 * time.Minute
)

// Timing says when a cluster's backups were taken, and when they are expected. Each field may be zero.
type Timing struct {
	// Schedule is the CronJob that saves the snapshots.
	Schedule *model.SnapshotSchedule
	// Newest and Interval are what the snapshots' own names show. They count only without a Schedule.
	Newest   time.Time
	Interval time.Duration
	// Store has the snapshots of etcd-druid's sidecar.
	Store model.Backups
	// IsStopped is true if the cluster has zero replicas, so that no snapshot can be taken.
	IsStopped bool
	// PodsCreated has the time of each member's pod, in the order of the members. A missing pod has the zero time.
	PodsCreated []time.Time
}

// OfStore returns the timing of etcd-druid's backup of a cluster.
func OfStore(c *model.Cluster) Timing {
	t := Timing{Store: c.Backups.Value, IsStopped: c.Wanted.Or(-1) == 0}
	for _, m := range c.Members {
		if !c.Wanted.Known() || c.IsDesired(m.Pod) {
			t.PodsCreated = append(t.PodsCreated, m.PodState.Value.Created)
		}
	}
	return t
}

// Kind says which snapshots are overdue.
type Kind int

const (
	// Suspended means that the CronJob saves no snapshots.
	Suspended Kind = iota
	// Scheduled means that the CronJob has missed a snapshot.
	Scheduled
	// Regular means that evenly spaced snapshots have stopped.
	Regular
	// Full and Delta are the snapshots of etcd-druid's sidecar.
	Full
	Delta
)

// Delay is a kind of snapshot that is overdue.
type Delay struct {
	Kind Kind
	// Last is the time of the last such snapshot, or zero if there has been none.
	Last     time.Time
	Interval time.Duration
}

// FindDelays returns the snapshots that should have been taken by now. It returns nil if the backup is not late.
func FindDelays(t Timing, now time.Time) (delays []Delay) {
	s, store := t.Schedule, t.Store
	switch {
	case s != nil && s.Suspended:
		return []Delay{{Suspended, s.Last, s.Interval}}
	case t.IsStopped, t.hasJustWoken(now):
		return nil
	case s != nil && !s.Due.IsZero() && now.Sub(s.Due) > max(jobTime, s.Interval/toleranceDivisor):
		return []Delay{{Scheduled, s.Last, s.Interval}}
	case s == nil && t.Interval > 0 && now.Sub(t.Newest) > 2*t.Interval:
		return []Delay{{Regular, t.Newest, t.Interval}}
	}
	if every := store.FullInterval; every > 0 && !store.Full.Time.IsZero() && now.Sub(store.Full.Time) > every+every/toleranceDivisor {
		delays = append(delays, Delay{Full, store.Full.Time, every})
	}
	// etcd-druid's own limit is twice the period. The sidecar renews the Lease even if nothing was written.
	if every := store.DeltaPeriod; every > 0 && !store.Delta.Time.IsZero() && now.Sub(t.lastInStore()) > 2*every {
		delays = append(delays, Delay{Delta, store.Delta.Time, every})
	}
	return delays
}

func (t Timing) lastInStore() time.Time {
	return slices.MaxFunc([]time.Time{t.Store.Full.Time, t.Store.Delta.Time}, time.Time.Compare)
}

// hasJustWoken reports whether every pod is new, and the sidecars have taken no snapshot since. An old snapshot then shows only that the
// cluster was hibernated.
func (t Timing) hasJustWoken(now time.Time) bool {
	isOld := func(created time.Time) bool { return now.Sub(created) >= wakeUpTime }
	return len(t.PodsCreated) > 0 && !slices.ContainsFunc(t.PodsCreated, isOld) && t.lastInStore().Before(t.PodsCreated[0])
}

// Describe says what is overdue, for the result of a verification.
func (d Delay) Describe(t Timing, now time.Time) string {
	age, every := duration.HumanDuration(now.Sub(d.Last)), duration.HumanDuration(d.Interval)
	switch d.Kind {
	case Suspended:
		return fmt.Sprintf("CronJob %s is suspended, and the newest snapshot is %s old", t.Schedule.CronJob, age)
	case Scheduled:
		return fmt.Sprintf("the newest snapshot is %s old, but CronJob %s has the schedule %q", age, t.Schedule.CronJob, t.Schedule.Cron)
	case Regular:
		return fmt.Sprintf("the newest snapshot is %s old, but the last snapshots were saved every %s", age, every)
	case Full:
		return fmt.Sprintf("the last full snapshot is %s old, but one is expected every %s", age, every)
	default:
		return fmt.Sprintf("the sidecar last checked for a delta snapshot %s ago, but a check is expected every %s", age, every)
	}
}
