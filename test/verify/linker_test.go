package verify

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// TestLinkerFlags checks that each -X flag names a variable, because the linker ignores a flag with a wrong path.
func TestLinkerFlags(t *testing.T) {
	cmd := exec.CommandContext(t.Context(), "make", "--no-print-directory", "--dry-run", "bin/kubectl-etcdmember")
	cmd.Dir = root
	build, err := cmd.Output()
	if err != nil {
		t.Fatalf("cannot print the command of 'make build': %v", err)
	}
	flags := regexp.MustCompile(`-X (\S+)\.(\w+)=`).FindAllStringSubmatch(string(build), -1)
	if len(flags) < 4 {
		t.Fatalf("'make build' sets %d variables, want the repository, the version, the commit and the date:\n%s", len(flags), build)
	}
	for _, flag := range flags {
		doc := exec.CommandContext(t.Context(), "go", "doc", "./"+strings.TrimPrefix(flag[1], module), flag[2])
		doc.Dir = root
		if out, err := doc.CombinedOutput(); err != nil || !strings.HasPrefix(flag[1], module) || !strings.Contains(string(out), "\nvar ") {
			t.Errorf("%s.%s is not a variable of this module: %v\n%s", flag[1], flag[2], err, out)
		}
	}
	release := read(t, root+"/.goreleaser.yaml")
	if strings.Contains(release, "-X ") || !strings.Contains(release, "{{ .Env.LDFLAGS }}") {
		t.Error(".goreleaser.yaml must take its linker flags only from the Makefile's LDFLAGS")
	}
}
