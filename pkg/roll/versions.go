package roll

import (
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// KnownBad says why volumes must not be rolled with a version of etcd (rule 10). Empty: no reason is known, or the version can't be
// parsed.
func KnownBad(version string) string { return safety.KnownBad(version) }

// addsOnlyIfAllUp reports whether the member's version refuses to add a member, even a learner, while any voter is down (etcd#21641, fixed in
// 3.5.30 and 3.6.11).
func (m *Member) addsOnlyIfAllUp() bool {
	v := "v" + m.Version
	early36 := semver.Compare(v, "v3.6.0") >= 0 && semver.Compare(v, "v3.6.11") < 0
	return semver.IsValid(v) && (semver.Compare(v, "v3.5.30") < 0 || early36)
}

// minorSteps are the upgrades to a minor version from the one before.
var minorSteps = map[string]struct {
	// oldest is the oldest patch release from which it is safe. Empty: any.
	oldest string
	// removed are the flags that the new version does not know, or NAME=VALUE if it rejects one value. A star at the end stands for the rest.
	removed []string
	// ask is what neither etcd's status nor the pod template tells.
	ask string
}{
	"3.5": {
		removed: []string{"debug", "log-output", "log-package-levels"},
		ask:     "whether authentication is on is unknown: it must be off, because members with 3.4 and 3.5 don't work together with it",
	},
	"3.6": {
		oldest:  "3.5.32",
		removed: []string{"enable-v2", "experimental-enable-v2v3", "proxy", "proxy-*", "v2-deprecation=not-yet", "discovery-fallback=proxy"},
		ask:     "whether there are keys in the v2 store is unknown: check the data directory of each member with 'etcdutl check v2store'",
	},
	"3.7": {oldest: "3.6.11", removed: []string{"experimental-*", "discovery", "discovery-proxy"}},
}

// knownTarget reports whether minorSteps has the upgrade to a version.
func knownTarget(version string) bool {
	_, known := minorSteps[safety.Minor(version)]
	return known
}

// patchTooOld reports whether a newer patch release is needed before the upgrade to the next minor version.
func patchTooOld(from, to string) bool {
	oldest := minorSteps[safety.Minor(to)].oldest
	return oldest != "" && semver.Compare("v"+from, "v"+oldest) < 0
}

// removedIn reports whether a minor version does not know a flag that the one before it knows.
func removedIn(minor, flag string) bool {
	return slices.ContainsFunc(minorSteps[minor].removed, func(r string) bool {
		prefix, any := strings.CutSuffix(r, "*")
		return r == flag || (any && strings.HasPrefix(flag, prefix))
	})
}

// minorNumber is 6 for 3.6.12, and -1 if that is no version 3.
func minorNumber(version string) int {
	n, err := strconv.Atoi(strings.TrimPrefix(safety.Minor(version), "3."))
	if err != nil {
		return -1
	}
	return n
}

func sameMinor(a, b string) bool { return safety.Minor(a) != "" && safety.Minor(a) == safety.Minor(b) }
