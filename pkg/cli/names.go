package cli

import "strings"

// resourceName returns KIND.GROUP/NAME as kubectl prints it, with the kind in lower case.
func resourceName(groupKind, name string) string { return strings.ToLower(groupKind) + "/" + name }

// enumerate joins words like "a, b and c".
func enumerate(words []string) string {
	switch n := len(words); n {
	case 0:
		return ""
	case 1:
		return words[0]
	default:
		return strings.Join(words[:n-1], ", ") + " and " + words[n-1]
	}
}
