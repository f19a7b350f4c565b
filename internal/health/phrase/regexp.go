package phrase

import (
	"regexp"
	"sync"
)

var patterns sync.Map

// Regexp returns the compiled pattern. Patterns are compiled on first use, because most runs need none.
func Regexp(pattern string) *regexp.Regexp {
	re, ok := patterns.Load(pattern)
	if !ok {
		re, _ = patterns.LoadOrStore(pattern, regexp.MustCompile(pattern))
	}
	return re.(*regexp.Regexp) //nolint:forcetypeassert // nothing else is stored
}
