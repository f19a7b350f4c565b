package logs

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// MaxLines and MaxBytes limit the tail of a log that is analyzed.
	MaxLines, MaxBytes = 1500, 256 << 10
	// perLevel is how many different messages of each level are kept, so that a flood of warnings does not push out an error.
	perLevel = 25
	// maxText is the maximum length of a message in characters. A longer message is shortened in the middle, because the cause of a wrapped
	// error is at the end.
	maxText = 600
	// repeatsWithin is the period in which messages count as repeats. Three slow writes in a week are not a series.
	repeatsWithin = 10 * time.Minute
)

// Parse returns the last messages of a log, oldest first.
func Parse(log string) []model.LogEntry { return ParseAfter(nil, log) }

// ParseAfter is like Parse, but also parses the given lines from before the log's tail.
func ParseAfter(earlier []string, log string) []model.LogEntry {
	var p parser
	for _, line := range slices.Concat(earlier, tail(log)) {
		p.add(line)
	}
	p.forgetSkewedTimes()
	markStops(p.entries)
	var kept []model.LogEntry
	at, count := map[string]int{}, map[model.LogLevel]int{}
	disarmed, connected, progressed := map[string]bool{}, connections{}, false
	for _, e := range slices.Backward(p.entries) {
		kind := kindOf(e)
		alarm, ends := Alarm(e.Text)
		if disarmed[alarm] && e.Level < model.LogFatal {
			continue
		}
		if _, goesOn := at[kind]; connected.isResolvedLater(e) && !goesOn {
			continue
		}
		disarmed[alarm] = disarmed[alarm] || ends
		// These messages determine the current state, so keep them regardless of how much is logged afterwards.
		decides := ends || Raises(e.Text) || (!progressed && progress().MatchString(e.Text))
		progressed = progressed || (decides && alarm == "")
		if i, seen := at[kind]; seen {
			if e.Time.IsZero() || kept[i].Time.Sub(e.Time) <= repeatsWithin {
				addRepeat(&kept[i], e)
			}
		} else if count[e.Level]++; count[e.Level] <= perLevel || decides || e.NoData || max(e.InUse, e.Quota, e.CommitIndex) > 0 {
			at[kind] = len(kept)
			e.Text = Quote(e.Text)
			kept = append(kept, e)
		}
	}
	slices.Reverse(kept)
	return kept
}

// WorstLine returns a message suffix that quotes the last of the most severe entries. The result is empty if no entry is a warning or
// worse.
func WorstLine(entries []model.LogEntry) string {
	if text := WorstText(entries); text != "" {
		return "; the worst line is: " + text
	}
	return ""
}

// WorstText returns the text that WorstLine quotes, or an empty string.
func WorstText(entries []model.LogEntry) string {
	worst := model.LogEntry{Level: model.LogWarning}
	for _, e := range entries {
		if e.Level >= worst.Level {
			worst = e
		}
	}
	return worst.Text
}

// tail returns the last lines.
func tail(log string) []string {
	if len(log) > MaxBytes {
		log = log[len(log)-MaxBytes:]
		if _, whole, _ := strings.Cut(log, "\n"); strings.TrimSpace(whole) != "" {
			log = whole
		}
	}
	lines := strings.Split(strings.TrimRight(log, "\r\n"), "\n")
	return lines[max(0, len(lines)-MaxLines):]
}

// kindOf returns a key for grouping messages. Messages about the same peer that differ only in their numbers have the same key.
func kindOf(e model.LogEntry) string {
	return string(rune('a'+e.Level)) + strconv.FormatBool(e.IsRootRefused) + e.Peer.ID + strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return -1
		}
		return r
	}, e.Text)
}

// Quote prepares another program's message for display. The result is one line of limited length, with secrets masked.
func Quote(text string) string {
	text = strings.Join(strings.Fields(withoutSecrets(strings.ToValidUTF8(text, "?"))), " ")
	if runes := []rune(text); len(runes) > maxText {
		text = string(runes[:maxText/2-3]) + " … " + string(runes[len(runes)-maxText/2:])
	}
	return text
}

// varyingDetails matches durations, restart counts, times, addresses, IDs, and the two states between which a failing image pull alternates.
var varyingDetails = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`\b(\d+(\.\d+)?(d|h|ms|m|s))+\b|\d+ times?\b|\d[\dT:.-]*:\d\d[\d.]*Z?|\d+(\.\d+){3}(:\d+)?|` +
		`\b[0-9a-f-]{12,}\b|\((ErrImagePull|ImagePullBackOff).*`)
})

// WithoutVaryingDetails returns a text that is equal for members that fail for the same cause.
func WithoutVaryingDetails(text string) string { return varyingDetails().ReplaceAllString(text, "N") }
