package podspec

import "strings"

// TrimOrdinal returns the name of the StatefulSet that would create a pod of this name. A name that does not end with
// a hyphen and a number is returned unchanged.
func TrimOrdinal(name string) string {
	rest := strings.TrimRight(name, "0123456789")
	if set, ok := strings.CutSuffix(rest, "-"); ok && rest != name {
		return set
	}
	return name
}
