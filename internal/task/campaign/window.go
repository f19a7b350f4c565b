package campaign

import (
	"fmt"
	"strings"
	"time"
)

// Window is the time of day at which tasks may start. The zero value is always open.
type Window struct {
	// from and to are minutes after midnight. They differ.
	from, to int
	zone     *time.Location
}

// ParseWindow parses "22:00-04:00", which is in UTC, or "22:00-04:00 Europe/Berlin". An empty text gives a window that is always open.
func ParseWindow(text string) (Window, error) {
	if text == "" {
		return Window{}, nil
	}
	times, zone, _ := strings.Cut(strings.TrimSpace(text), " ")
	first, second, _ := strings.Cut(times, "-")
	from, fromErr := time.Parse("15:04", first)
	to, toErr := time.Parse("15:04", strings.Replace(second, "24:00", "00:00", 1))
	if fromErr != nil || toErr != nil || from.Equal(to) {
		return Window{}, fmt.Errorf("invalid window %q: use two different times like 22:00-04:00, in UTC or followed by a time zone like Europe/Berlin", text)
	}
	location, err := time.LoadLocation(strings.TrimSpace(zone))
	if err != nil {
		return Window{}, fmt.Errorf("invalid window %q: %w; use a name like Europe/Berlin, or times in UTC", text, err)
	}
	return Window{from: from.Hour()*60 + from.Minute(), to: to.Hour()*60 + to.Minute(), zone: location}, nil
}

// Open reports whether a task may start at the given time.
func (w Window) Open(at time.Time) bool {
	if w.zone == nil {
		return true
	}
	const day = 24 * 60
	hour, minute, _ := at.In(w.zone).Clock()
	return (hour*60+minute-w.from+day)%day < (w.to-w.from+day)%day
}
