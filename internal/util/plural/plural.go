// Package plural formats lists of words, and counts with their nouns, so that no message says "1 keys".
package plural

import (
	"fmt"
	"strings"
)

// Of returns a count with its noun. The noun must form its plural by adding an s.
func Of[N ~int | ~int32 | ~int64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// FirstOf names a group of n items by its first item, like "a.log and 2 other logs".
func FirstOf(n int, first, noun string) string {
	if n == 1 {
		return first
	}
	return first + " and " + Of(n-1, "other "+noun)
}

// Enumerate joins words like "a, b and c".
func Enumerate(words []string) string { return join(words, " and ") }

// Alternatives joins words like "a, b or c".
func Alternatives(words []string) string { return join(words, " or ") }

func join(words []string, last string) string {
	switch n := len(words); n {
	case 0:
		return ""
	case 1:
		return words[0]
	default:
		return strings.Join(words[:n-1], ", ") + last + words[n-1]
	}
}
