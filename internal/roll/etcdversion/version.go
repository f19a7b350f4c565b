// Package etcdversion compares versions of etcd, and knows what an upgrade to each minor version requires. The versions with known defects are listed
// in internal/safety.
package etcdversion

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

var imageVersion = regexp.MustCompile(`:v?(\d+\.\d+\.\d+)(?:[^0-9.@/][^@/]*)?(?:@.*)?$`)

// OfImage returns the version in an image's tag, such as 3.6.12 for registry.k8s.io/etcd:3.6.12-0. It returns an empty string if the tag contains no
// version.
func OfImage(image string) string {
	if m := imageVersion.FindStringSubmatch(image); m != nil {
		return m[1]
	}
	return ""
}

// MinorNumber returns the minor number, such as 6 for 3.6.12. It returns -1 unless the major version is 3.
func MinorNumber(version string) int {
	n, err := strconv.Atoi(strings.TrimPrefix(safety.Minor(version), "3."))
	if err != nil {
		return -1
	}
	return n
}

// IsSameMinor reports whether both versions are valid and have the same minor version.
func IsSameMinor(a, b string) bool {
	return safety.Minor(a) != "" && safety.Minor(a) == safety.Minor(b)
}
