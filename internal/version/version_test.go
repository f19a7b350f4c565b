package version

import (
	"runtime/debug"
	"testing"
)

func TestOfBuild(t *testing.T) {
	const (
		pseudo = "v0.2.1-0.20261221173847-49c3aba0c1d2"
		full   = "49c3aba0c1d24e0f8a1bb0b8c9d3a1f2e4d5c6b7"
		date   = "2026-12-21T17:38:47Z"
	)
	git := []debug.BuildSetting{{Key: "vcs", Value: "git"}, {Key: "vcs.revision", Value: full}, {Key: "vcs.time", Value: date}}
	operator := debug.Module{Path: "example.org/operator", Version: "v9.9.9"}
	for name, tc := range map[string]struct {
		build debug.BuildInfo
		want  [3]string
	}{
		"go install of a release":          {debug.BuildInfo{Main: debug.Module{Path: module, Version: "v0.2.0"}}, [3]string{"v0.2.0"}},
		"go install of a commit":           {debug.BuildInfo{Main: debug.Module{Path: module, Version: pseudo}}, [3]string{pseudo, "49c3aba0c1d2"}},
		"go build in a clone":              {debug.BuildInfo{Main: debug.Module{Path: module, Version: pseudo + "+dirty"}, Settings: git}, [3]string{pseudo + "+dirty", full, date}},
		"go build of a tag":                {debug.BuildInfo{Main: debug.Module{Path: module, Version: "v0.2.0"}, Settings: git}, [3]string{"v0.2.0", full, date}},
		"a test, or a build without git":   {debug.BuildInfo{Main: debug.Module{Path: module, Version: "(devel)"}}, [3]string{"dev"}},
		"no version":                       {debug.BuildInfo{Main: debug.Module{Path: module}}, [3]string{"dev"}},
		"part of another operator":         {debug.BuildInfo{Main: operator, Settings: git, Deps: []*debug.Module{{Path: "example.org/a", Version: "v1.0.0"}, {Path: module, Version: "v0.2.0"}}}, [3]string{"v0.2.0"}},
		"replaced in another operator":     {debug.BuildInfo{Main: operator, Deps: []*debug.Module{{Path: module, Version: "v0.2.0", Replace: &debug.Module{Path: "../fork"}}}}, [3]string{"dev"}},
		"a program that does not have it":  {debug.BuildInfo{Main: operator, Settings: git}, [3]string{"dev"}},
		"a program built without a module": {debug.BuildInfo{}, [3]string{"dev"}},
	} {
		version, commit, date := fromBuildInfo(&tc.build)
		if got := [3]string{version, commit, date}; got != tc.want {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}
