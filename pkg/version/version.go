// Package version identifies the build. The Makefile has the linker set the variables. Without that, as after 'go install', they come from
// what Go records in each binary.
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
	// Commit is the commit of the source, or its first digits, or empty.
	Commit = ""
	// Date is the time of that commit in RFC 3339, or empty. It is not the time of the build, so that builds are reproducible.
	Date = ""
)

func init() {
	if Version != unknown {
		return
	}
	if build, ok := debug.ReadBuildInfo(); ok {
		Version, Commit, Date = of(build)
	}
}

// of returns version, commit and its date, as far as the build information has them. This module may be a dependency of the program.
func of(build *debug.BuildInfo) (version, commit, date string) {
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
		commit, _ = gomod.PseudoVersionRev(version) // fails only for other versions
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
