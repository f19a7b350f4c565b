package suggest

import (
	"slices"
	"strings"
)

// near returns the known names that a user may have meant. Names that differ by a typing error are preferred to names
// that only share a part with the typed name.
func near(typed string, known []string) []string {
	if names := mistyped(typed, known); len(names) > 0 {
		return names
	}
	word := normalize(typed)
	return slices.DeleteFunc(slices.Clone(known), func(name string) bool {
		name = normalize(name)
		isAbbreviated := len(word) >= 3 && strings.HasPrefix(name, word)
		isExtended := len(name) >= 4 && strings.HasPrefix(word, name)
		isPart := len(word) >= 4 && strings.Contains(name, word)
		return !isAbbreviated && !isExtended && !isPart
	})
}

// mistyped returns the known names that need the fewest corrections. A short word gets only one correction, because two
// would turn it into an unrelated word, such as "abort" into "adopt".
func mistyped(typed string, known []string) (names []string) {
	word, limit := normalize(typed), 2
	switch {
	case len(word) < 3:
		limit = 0
	case len(word) < 8:
		limit = 1
	}
	for _, name := range known {
		switch d := distance(word, normalize(name)); {
		case d < limit:
			names, limit = []string{name}, d
		case d == limit:
			names = append(names, name)
		}
	}
	return names
}

var separators = strings.NewReplacer("-", "", "_", "", " ", "")

func normalize(name string) string { return separators.Replace(strings.ToLower(name)) }

// distance counts the insertions, deletions, replacements and swaps of neighbours that turn a into b.
func distance(a, b string) int {
	older, previous, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		older, previous, row = previous, row, older
		row[0] = i + 1
		for j := range len(b) {
			row[j+1] = min(previous[j], previous[j+1], row[j]) + 1
			if a[i] == b[j] {
				row[j+1] = previous[j]
			} else if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], older[j-1]+1)
			}
		}
	}
	return row[len(b)]
}
