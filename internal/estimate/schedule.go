package estimate

import (
	"fmt"
	"time"

	"github.com/robfig/cron/v3"
)

// NextRun returns the first run of a schedule after a time, and the interval until the following run. The interval depends on the time, because
// schedules can be uneven. zone is the name of a time zone. An empty or unknown name means UTC.
func NextRun(schedule, zone string, after time.Time) (next time.Time, interval time.Duration, err error) {
	defer func() {
		if recover() != nil { // The library panics on a time zone without a schedule.
			err = fmt.Errorf("%q is not a cron schedule such as '0 3 * * *'", schedule)
		}
	}()
	parsed, err := cron.ParseStandard(schedule)
	if err != nil {
		return next, 0, fmt.Errorf("%q is not a cron schedule such as '0 3 * * *': %w", schedule, err)
	}
	in, unknown := time.LoadLocation(zone)
	if unknown != nil {
		in = time.UTC
	}
	if next = parsed.Next(after.In(in)); next.IsZero() {
		return next, 0, fmt.Errorf("the cron schedule %q does not match any date", schedule)
	}
	return next, parsed.Next(next).Sub(next), nil
}
