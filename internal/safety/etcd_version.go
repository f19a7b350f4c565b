package safety

import (
	"regexp"
	"strconv"
	"strings"
)

// This file compares versions of etcd.

var imageVersion = regexp.MustCompile(`:v?(\d+\.\d+\.\d+)(?:[^0-9.@/][^@/]*)?(?:@.*)?$`)

// VersionOfImage returns the version in an image's tag, such as 3.6.12 for registry.k8s.io/etcd:3.6.12-0. It returns an empty string if the tag contains no
// version.
func VersionOfImage(image string) string {
	if m := imageVersion.FindStringSubmatch(image); m != nil {
		return m[1]
	}
	return ""
}

// MinorNumber returns the minor number, such as 6 for 3.6.12. It returns -1 unless the major version is 3.
func MinorNumber(version string) int {
	n, err := strconv.Atoi(strings.TrimPrefix(Minor(version), "3."))
	if err != nil {
		return -1
	}
	return n
}

// IsSameMinor reports whether both versions are valid and have the same minor version.
func IsSameMinor(a, b string) bool {
	return Minor(a) != "" && Minor(a) == Minor(b)
}
