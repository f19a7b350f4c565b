package snapshots

import (
	"slices"
	"time"
)

const (
	// regularSnapshots is how many of the newest snapshots must be evenly spaced to show a schedule.
	regularSnapshots = 4
	// shortestInterval is a little below the shortest interval of cron. Snapshots in faster succession come from a person or a script.
	shortestInterval = 45 * time.Second
)

// intervalOf returns the time between the newest snapshots. It returns 0 unless these snapshots are evenly spaced.
func intervalOf(all []Snapshot) time.Duration {
	if len(all) < regularSnapshots {
		return 0
	}
	var gaps []time.Duration
	for i := len(all) - regularSnapshots + 1; i < len(all); i++ {
		gaps = append(gaps, all[i].Time.Sub(all[i-1].Time))
	}
	slices.Sort(gaps)
	// A name has the time at which the transfer ended, so the gaps vary.
	median := gaps[len(gaps)/2]
	if median < shortestInterval || gaps[len(gaps)-1]-gaps[0] > median/3 {
		return 0
	}
	return median
}
