package facts

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
)

// Files can be evaluated long after they were saved, and clocks can differ. An age would then be wrong or negative, so these functions fall
// back to the absolute time.

// DescribeDuration returns a phrase such as " for 5h6m", or " since TIME" if the current time is unknown. It returns an empty string for a
// zero time.
func (fs *Facts) DescribeDuration(since time.Time) string {
	switch {
	case since.IsZero():
		return ""
	case fs.FreshnessUnknown || since.After(fs.Now):
		return " since " + since.UTC().Format(time.RFC3339)
	default:
		return " for " + phrase.Age(fs.Now, since)
	}
}

// DescribeRoughDuration is like DescribeDuration, but rounds down to minutes or to ten seconds, so that the headline can group members.
func (fs *Facts) DescribeRoughDuration(since time.Time) string {
	unit := time.Minute
	lasted := fs.Now.Sub(since)
	if lasted < unit {
		unit = 10 * time.Second
	}
	switch {
	case since.IsZero() || lasted < unit:
		return ""
	case lasted >= 10*time.Minute:
		return fs.DescribeDuration(since)
	}
	return fs.DescribeDuration(fs.Now.Add(-lasted.Truncate(unit)))
}

// DescribeAgo returns a phrase such as " 5m ago", or " at TIME" if the current time is unknown. It returns an empty string for a zero time.
func (fs *Facts) DescribeAgo(then time.Time) string {
	switch {
	case then.IsZero():
		return ""
	case fs.FreshnessUnknown || then.After(fs.Now):
		return " at " + then.UTC().Format(time.RFC3339)
	default:
		return " " + phrase.Age(fs.Now, then) + " ago"
	}
}

// Later returns the later of two times.
func Later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
