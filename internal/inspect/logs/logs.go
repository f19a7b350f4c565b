package logs

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// MaxLines and MaxBytes are how much of the end of a log is looked at.
	MaxLines, MaxBytes = 1500, 256 << 10
	// perLevel is how many different messages of each level are kept, so that a flood of warnings does not push out an error.
	perLevel = 25
	// maxText is the length of a message in characters. Errors are wrapped from the inside, so a longer one loses its middle and keeps its end.
	maxText = 600
	// repeatsWithin keeps three slow writes in a week from counting as a series.
	repeatsWithin = 10 * time.Minute
)

// Parse returns the last messages of a log, oldest first.
func Parse(log string) []model.LogEntry { return ParseAfter(nil, log) }

// ParseAfter is Parse with some lines from before the part that is looked at.
func ParseAfter(earlier []string, log string) []model.LogEntry {
	var p parser
	for _, line := range slices.Concat(earlier, tail(log)) {
		p.add(line)
	}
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
		if _, goesOn := at[kind]; connected.settles(e) && !goesOn {
			continue
		}
		disarmed[alarm] = disarmed[alarm] || ends
		// These say what holds now, however much is logged after them.
		decides := ends || Raises(e.Text) || (!progressed && progress().MatchString(e.Text))
		progressed = progressed || (decides && alarm == "")
		if i, seen := at[kind]; seen {
			if e.Time.IsZero() || kept[i].Time.Sub(e.Time) <= repeatsWithin {
				addRepeat(&kept[i], e)
			}
		} else if count[e.Level]++; count[e.Level] <= perLevel || decides {
			at[kind] = len(kept)
			e.Text = Quote(e.Text)
			kept = append(kept, e)
		}
	}
	slices.Reverse(kept)
	return kept
}

// WorstLine continues a sentence about a log with the last of its worst messages. Empty: it has no warning.
func WorstLine(entries []model.LogEntry) string {
	worst := model.LogEntry{Level: model.LogWarning}
	for _, e := range entries {
		if e.Level >= worst.Level {
			worst = e
		}
	}
	if worst.Text == "" {
		return ""
	}
	return "; the worst line is: " + worst.Text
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

// kindOf is equal for messages about one peer that differ only in their numbers.
func kindOf(e model.LogEntry) string {
	return string(rune('a'+e.Level)) + e.Peer.ID + strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return -1
		}
		return r
	}, e.Text)
}

// Quote makes a message of another program fit to be shown: one line of limited length, without secrets.
func Quote(text string) string {
	text = strings.Join(strings.Fields(withoutSecrets(strings.ToValidUTF8(text, "?"))), " ")
	if runes := []rune(text); len(runes) > maxText {
		text = string(runes[:maxText/2-3]) + " … " + string(runes[len(runes)-maxText/2:])
	}
	return text
}
