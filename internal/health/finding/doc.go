// Package finding defines findings and their codes. A finding is one observation that a user should know, with a severity and advice.
// Each code has a page in docs/findings.
package finding
