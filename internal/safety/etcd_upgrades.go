package safety

import (
	"slices"
	"strings"

	"golang.org/x/mod/semver"
)

// A new minor version of etcd may fail to start with flags or data that the previous version accepted. This file lists the requirements of
// each version, so that an upgrade is refused before the first member stops.

// upgrades describes the upgrade to each minor version from the previous minor version.
var upgrades = map[string]struct {
	// oldest is the oldest patch release from which the upgrade is safe. It is empty if every patch release is safe.
	oldest string
	// removed are the flags that the new version does not know, or NAME=VALUE if it rejects one value. A star at the end stands for the rest.
	removed []string
	// ask is what a person must check, because neither etcd's status nor the pod template shows it.
	ask string
}{
	"3.5": {
		removed: []string{"debug", "log-output", "log-package-levels"},
		ask:     "the task cannot tell whether authentication is on. Authentication must be off, because members with 3.4 and 3.5 do not work together otherwise",
	},
	// Earlier releases of 3.5 can keep traces of removed members, which break 3.6. A start with 3.5.32 or later cleans up those traces.
	"3.6": {
		oldest:  "3.5.32",
		removed: []string{"enable-v2", "experimental-enable-v2v3", "proxy", "proxy-*", "v2-deprecation=not-yet", "discovery-fallback=proxy"},
		ask:     "the task cannot tell whether there are keys in the v2 store. Check the data directory of each member with 'etcdutl check v2store'",
	},
	"3.7": {oldest: "3.6.11", removed: []string{"experimental-*", "discovery", "discovery-proxy"}},
}

// IsKnownTarget reports whether an upgrade to the version is supported.
func IsKnownTarget(version string) bool {
	_, known := upgrades[Minor(version)]
	return known
}

// OldestPatchBefore returns the oldest release from which the upgrade to a minor version is safe. It returns an empty string if every patch release is
// safe.
func OldestPatchBefore(minor string) string { return upgrades[minor].oldest }

// ManualCheckBefore returns what a person must check before the upgrade to a minor version. It returns an empty string if there is nothing to check.
func ManualCheckBefore(minor string) string { return upgrades[minor].ask }

// IsPatchTooOld reports whether a newer patch release is needed before the upgrade to the next minor version.
func IsPatchTooOld(from, to string) bool {
	oldest := upgrades[Minor(to)].oldest
	return oldest != "" && semver.Compare("v"+from, "v"+oldest) < 0
}

// IsFlagRemoved reports whether a minor version rejects a flag that the previous minor version accepts.
func IsFlagRemoved(minor, flag string) bool {
	return slices.ContainsFunc(upgrades[minor].removed, func(r string) bool {
		prefix, any := strings.CutSuffix(r, "*")
		return r == flag || (any && strings.HasPrefix(flag, prefix))
	})
}
