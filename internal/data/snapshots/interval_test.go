package snapshots

import (
	"testing"
	"time"
)

func TestIntervalOf(t *testing.T) {
	for name, c := range map[string]struct {
		seconds []int64
		want    time.Duration
	}{
		"three snapshots":       {[]int64{0, 60, 120}, 0},
		"transfers that vary":   {[]int64{0, 64, 121, 181}, time.Minute},
		"a changed schedule":    {[]int64{0, 60, 3600, 7200, 10800, 14400}, time.Hour},
		"snapshots by hand":     {[]int64{0, 600, 4000, 90000}, 0},
		"snapshots from a loop": {[]int64{0, 2, 4, 6}, 0},
	} {
		var all []Snapshot
		for _, s := range c.seconds {
			all = append(all, Snapshot{Time: time.Unix(s, 0)})
		}
		if got := intervalOf(all); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
