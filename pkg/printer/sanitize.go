package printer

import "github.com/etcdmember/kubectl-etcdmember/internal/screen"

// Sanitize makes a string from a cluster safe for one cell of a table on a terminal. Characters that could move the cursor, change the
// terminal or split the line are replaced by visible ones.
func Sanitize(s string) string { return screen.Sanitize(s) }

// SanitizeMultiline is like Sanitize, but keeps newlines and tabs.
func SanitizeMultiline(s string) string { return screen.SanitizeMultiline(s) }
