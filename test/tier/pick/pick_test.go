package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

const soakTag = "//go:build soak\n\n"

func moduleWith(dir, header, body string) fstest.MapFS {
	source := header + "package p\nfunc TestMain(m *testing.M) {}\nfunc TestNew(t *testing.T) {" + body + "}"
	return fstest.MapFS{dir + "/new_test.go": {Data: []byte(source)}}
}

func TestGroups(t *testing.T) {
	for _, c := range []struct{ dir, header, body, want string }{
		{"pkg/new", "", "", "[Unit]"},
		{"pkg/new", "", "tier.Bound(1, 2)", "[Unit SoakSeeds]"},
		{"pkg/new", soakTag, "", "[SoakRest]"},
		{"test/e2e/server", "", "", "[Local SoakRest]"},
		{"test/e2e/cluster", "", "", "[Lab SoakRest]"},
		{"test/e2e/cluster", "", "tier.In(t, tier.AnyCluster)", "[AnyCluster Lab SoakRest]"},
		{"test/e2e/cluster", "", "tier.In(t, tier.Lab, tier.SoakRolls)", "[Lab SoakRolls]"},
		{"test/e2e/cluster", soakTag, "tier.In(t, tier.SoakAlone)", "[SoakAlone]"},
	} {
		tests, err := readTests(moduleWith(c.dir, c.header, c.body))
		if err != nil || len(tests) != 1 {
			t.Fatalf("%+v: found %v, %v", c, tests, err)
		}
		if got := fmt.Sprint(tests[0].groups()); got != c.want {
			t.Errorf("%+v: the groups are %s", c, got)
		}
		if got, err := arguments(tests, string(tests[0].groups()[0])); got != "-run=^(TestNew)$ ./"+c.dir {
			t.Errorf("%+v: the arguments are %q, %v", c, got, err)
		}
		if _, err := arguments(tests, "SoakKills"); err == nil {
			t.Errorf("%+v: an empty group is accepted", c)
		}
	}
}

func TestDeclarationsCannotHideTests(t *testing.T) {
	for body, want := range map[string]string{
		"tier.In(t)":           "must name a group",
		"tier.In(t, group)":    "is not a group",
		"tier.In(t, tier.Lab)": "build tag soak",
		"t.Parallel(); tier.In(t, tier.SoakRest)": "first statement",
	} {
		if _, err := readTests(moduleWith("pkg/new", soakTag, body)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", body, err, want)
		}
	}
}

// TestEveryGroupIsRun follows each group to its target, and the target to a tier or to the scheduled workflow.
func TestEveryGroupIsRun(t *testing.T) {
	want := func(file, pattern string) {
		t.Helper()
		if text, err := os.ReadFile("../../../" + file); !regexp.MustCompile("(?m)" + pattern).Match(text) {
			t.Errorf("%s does not match %s (%v)", file, pattern, err)
		}
	}
	for group, target := range tier.Targets {
		recipe := fmt.Sprintf(`^%s:(.+\n)+.*,%s\b`, target, group)
		if group.IsSoak() {
			want("hack/make/soak.mk", recipe)
			want("hack/make/soak.mk", `^SOAK_(SHARED|SERIAL) :=.* `+target)
			want(".github/workflows/weekly.yaml", `- `+target+`$`)
		} else {
			want("hack/make/test.mk", recipe)
			want("hack/make/test.mk", `call side-by-side,.*`+target)
		}
	}
}
