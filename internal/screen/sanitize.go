package screen

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Sanitize makes a string from a cluster safe for one cell of a table on a terminal. Characters that could move the cursor, change the
// terminal or split the line are replaced by visible ones. Kubernetes restricts the names of objects, but not messages, labels or etcd's
// member names.
func Sanitize(s string) string { return sanitize(s, false) }

// SanitizeMultiline is like Sanitize, but keeps newlines and tabs.
func SanitizeMultiline(s string) string { return sanitize(s, true) }

func sanitize(s string, lines bool) string {
	if isPrintableASCII(s) {
		return s
	}
	var b strings.Builder
	for i := 0; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		switch {
		case (r == '\n' || r == '\t') && lines:
			b.WriteRune(r)
		case r == '\n' || r == '\t' || r == '\r':
			b.WriteByte(' ')
		case r == utf8.RuneError && size <= 1:
			b.WriteRune(utf8.RuneError)
		case r == 0x1b:
			b.WriteString("^[")
		case !isPrintable(r):
			b.WriteRune(utf8.RuneError)
		default:
			b.WriteRune(r)
		}
		i += size
	}
	return b.String()
}

// isPrintableASCII reports whether s needs no change, which is true for nearly all strings.
func isPrintableASCII(s string) bool {
	for i := 0; i < len(s); i++ {
		if s[i] < 0x20 || s[i] >= 0x7f {
			return false
		}
	}
	return true
}

// isPrintable reports whether r is visible. It excludes control characters, and characters that are invisible or change the text direction.
func isPrintable(r rune) bool {
	switch {
	case unicode.Is(unicode.Cf, r), unicode.Is(unicode.Co, r), r == 0x2028, r == 0x2029:
		return false
	default:
		return unicode.IsPrint(r)
	}
}
