package safety

import (
	"strings"

	"golang.org/x/mod/semver"
)

// knownBad lists the versions of etcd that persist a wrong member list when members are removed and learners are promoted.
var knownBad = []struct{ from, before, why string }{
	{"v3.5.0", "v3.5.20", "promotions of learners are not persisted before 3.5.20 (etcd#19557), which would prevent a later upgrade of the cluster. " +
		"Upgrade to 3.5.26 or newer"},
	{"v3.5.20", "v3.5.26", "members that are removed on a version before 3.5.26 come back after an upgrade (etcd#20995). Upgrade to 3.5.26 or newer"},
	{"v3.6.0", "v3.6.4", "before 3.6.4, a member may fail to start while replaying the promotion of a learner (etcd#20387). Upgrade to 3.6.4 or newer"},
}

// KnownBad says why volumes must not be rolled with a version of etcd (RuleAvoidBadVersions). It returns an empty string if no defect is
// known, or if the version cannot be parsed.
func KnownBad(version string) string {
	v := "v" + version
	if version == "" || !semver.IsValid(v) {
		return ""
	}
	for _, b := range knownBad {
		if semver.Compare(v, b.from) >= 0 && semver.Compare(v, b.before) < 0 {
			return b.why
		}
	}
	return ""
}

// HarmsOnlyUpgrades reports whether a version's known defect shows only after an upgrade to the next minor version.
func HarmsOnlyUpgrades(version string) bool {
	return KnownBad(version) != "" && Minor(version) == "3.5"
}

// BadDefragmentation says why members must not be defragmented with a version of etcd. It returns an empty string if no defect is known, or
// if the version cannot be parsed.
func BadDefragmentation(version string) string {
	v := "v" + version
	if version != "" && semver.IsValid(v) && semver.Compare(v, "v3.5.0") >= 0 && semver.Compare(v, "v3.5.6") < 0 {
		return "before 3.5.6, a member that is killed during defragmentation can apply requests twice (etcd#14733). Upgrade etcd first, to 3.5.26 or newer"
	}
	return ""
}

// BadRemoval says what the removal of a member does to the other members with a version of etcd, and names the way out. It returns an empty
// string if no defect is known.
//
// etcd 3.5.0 loads the current member list at its start, and then panics while replaying the removal from the WAL (etcd#13466). That happens
// if the member's last raft snapshot is older than the removal. The defect does not forbid a repair, because 3.5.1 starts on the same data.
func BadRemoval(version string) string {
	if semver.Compare("v"+version, "v3.5.0") != 0 {
		return ""
	}
	return "after a removal, members on etcd 3.5.0 can crash at every start. Restart them only with the newest 3.5 release, which starts on the same data"
}

// ClusterMinor is like Minor, for the cluster version in a member's data. etcd records 3.0 until the leader has reached every founding member, so
// that version is unknown.
func ClusterMinor(version string) string {
	if minor := Minor(version); minor != "3.0" {
		return minor
	}
	return ""
}

// Minor returns the minor version, such as 3.6 for 3.6.12. It returns an empty string for an invalid version.
func Minor(version string) string { return strings.TrimPrefix(semver.MajorMinor("v"+version), "v") }
