// Package version identifies the build. The Makefile sets the variables with linker flags. In other builds, such as with 'go install', the
// values come from the build information that Go embeds in each binary.
package version

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"

	gomod "golang.org/x/mod/module"
)

const (
	module  = "github.com/etcdmember/kubectl-etcdmember"
	unknown = "dev"
)

var (
	// Version is the released version with a leading v, a pseudo-version of Go for other commits, or "dev".
	Version = unknown
	// Commit is the full or abbreviated commit hash of the source, or empty if unknown.
	Commit = ""
	// Date is the commit time in RFC 3339 format, or empty if unknown. The build time is not used, so that builds are reproducible.
	Date = ""
)

func init() {
	if Version != unknown {
		return
	}
	if build, ok := debug.ReadBuildInfo(); ok {
		Version, Commit, Date = fromBuildInfo(build)
	}
}

// fromBuildInfo extracts the version, the commit and the commit date from the build information, where available. This module can be the main module
// or a dependency.
func fromBuildInfo(build *debug.BuildInfo) (version, commit, date string) {
	ours := &build.Main
	for _, m := range build.Deps {
		if m.Path == module {
			ours = m
		}
	}
	if ours.Path != module || ours.Replace != nil || ours.Version == "(devel)" {
		return unknown, "", ""
	}
	version = cmp.Or(ours.Version, unknown)
	if ours == &build.Main {
		for _, s := range build.Settings {
			switch s.Key {
			case "vcs.revision":
				commit = s.Value
			case "vcs.time":
				date = s.Value
			}
		}
	}
	if commit == "" && gomod.IsPseudoVersion(version) {
		commit, _ = gomod.PseudoVersionRev(version) // This cannot fail for a pseudo-version.
	}
	return version, commit, date
}

// Info describes the build.
type Info struct {
	Version   string `json:"version"`
	Commit    string `json:"commit,omitempty"`
	Date      string `json:"date,omitempty"`
	GoVersion string `json:"goVersion"`
	Platform  string `json:"platform"`
}

// Get returns the description of this build.
func Get() Info {
	return Info{Version: Version, Commit: Commit, Date: Date, GoVersion: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
}

// String returns Version and Commit, for example "v0.1.0 (1a2b3c4)".
func String() string {
	if Commit == "" {
		return Version
	}
	return fmt.Sprintf("%s (%.7s)", Version, Commit)
}
