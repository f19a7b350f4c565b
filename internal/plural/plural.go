// Package plural writes counts with their nouns, so that no message says "1 keys".
package plural

import "fmt"

// Of returns a count with its noun, whose plural must end in an added s.
func Of[N ~int | ~int32 | ~int64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
