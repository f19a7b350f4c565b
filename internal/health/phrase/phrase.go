package phrase

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Age formats the time between then and now.
func Age(now, then time.Time) string { return Duration(now.Sub(then)) }

// Duration formats a duration in at most two units, without trailing zeros, such as 1m instead of 1m0s.
func Duration(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d >= 2*day:
		// Days are rounded down. The extra minute keeps a duration that is a few seconds short of 30 days from being shown as 29d.
		return fmt.Sprintf("%dd", (d+time.Minute)/day)
	case d >= 10*time.Minute:
		d = d.Round(time.Minute)
	default:
		d = d.Round(time.Second)
	}
	text := d.String()
	if short, ok := strings.CutSuffix(text, "m0s"); ok {
		text = short + "m"
	}
	if short, ok := strings.CutSuffix(text, "h0m"); ok {
		text = short + "h"
	}
	return text
}

// OneLine shortens a message of other software, and removes its line ends.
func OneLine(text string) string {
	const most = 240
	text = strings.Join(strings.Fields(text), " ")
	if runes := []rune(text); len(runes) > most {
		text = string(runes[:most/2]) + " … " + string(runes[len(runes)-most/2:]) // Go puts the cause at the end.
	}
	return text
}

// Percent returns part as a percentage of whole, or 0 if whole is not positive.
func Percent(part, whole int64) int64 {
	if whole <= 0 {
		return 0
	}
	return int64(float64(part) / float64(whole) * 100)
}

// Quantity formats a number of bytes with the largest binary unit that divides the number, as Kubernetes does.
func Quantity(n int64) string {
	for i, unit := range []string{"Ti", "Gi", "Mi", "Ki"} {
		if size := int64(1) << (10 * (4 - i)); n >= size && n%size == 0 {
			return fmt.Sprintf("%d%s", n/size, unit)
		}
	}
	return fmt.Sprint(n)
}

// InBrackets returns " (reason: message)" without the empty parts, or an empty string if both parts are empty.
func InBrackets(reason, message string) string {
	switch {
	case reason == "" && message == "":
		return ""
	case message == "":
		return " (" + reason + ")"
	case reason == "":
		return " (" + message + ")"
	default:
		return " (" + reason + ": " + message + ")"
	}
}

// SortedKeys returns the keys of a map in order, so that messages are deterministic.
func SortedKeys[V any](m map[string]V) []string {
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

// JoinNames joins the members' names with "and".
func JoinNames(ms []model.Member) string {
	var all []string
	for _, m := range ms {
		all = append(all, m.Name)
	}
	return plural.Enumerate(all)
}

// NameNode returns "node NAME", or "the member's machine" if the member's node is unknown.
func NameNode(m model.Member) string {
	return cmp.Or(advice.Prefixed("node ", m.PodState.Value.Node), "the member's machine")
}
