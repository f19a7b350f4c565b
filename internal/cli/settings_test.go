package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// claimAtVarRun is a cluster whose claims are mounted at /var/run/etcd.
const claimAtVarRun = "testdata/cases/all-on-one-node/objects.yaml"

func fileWith(t *testing.T, text string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "file.yaml")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestDoctorTakesLastDataDir(t *testing.T) {
	for flags, lost := range map[string]bool{
		"--data-dir=/var/lib/etcd":                           true,
		"--data-dir=/var/run/etcd, --data-dir=/var/lib/etcd": true,
		"--data-dir=/var/lib/etcd, --data-dir=/var/run/etcd": false,
	} {
		got := here(t, "doctor", "-f", fileWith(t, strings.ReplaceAll(string(readFile(t, claimAtVarRun)), "--data-dir=/var/run/etcd", flags)))
		if strings.Contains(got.stdout, "DataWithoutClaim") != lost || (got.code == invocation.ExitFindings) != lost {
			t.Errorf("%s: want data lost with the pod: %t; got exit code %d:\n%s", flags, lost, got.code, got.stdout)
		}
	}
}

func TestFilesFromWindows(t *testing.T) {
	for name, encode := range map[string]func(string) string{
		"UTF-8 with a mark": func(text string) string { return "\ufeff" + text },
		"UTF-16":            func(text string) string { return "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00" },
	} {
		if user, err := etcd.ReadUser("root", fileWith(t, encode("secret\r\n")), os.Getenv); err != nil || user.Password != "secret" {
			t.Errorf("%s: password %q, %v", name, user.Password, err)
		}
		if plan, err := taskcmd.ReadInput(t.Context(), invocation.NewFactory(), fileWith(t, encode("kind: A\r\n"))); err != nil || string(plan) != "kind: A\n" {
			t.Errorf("%s: plan %q, %v", name, plan, err)
		}
		for format, template := range map[string]string{"go-template-file=": `{{"a=b"}}`, "jsonpath-file=": `{"a=b"}`} {
			if got := here(t, "status", "-f", claimAtVarRun, "-o", format+fileWith(t, encode(template))); got.stdout != "a=b" {
				t.Errorf("%s: %s prints %+v", name, format, got)
			}
		}
	}
}
