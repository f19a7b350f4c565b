package agent

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

func TestUserSource(t *testing.T) {
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte("of the file\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		user, file string
		env        map[string]string
		want       string
	}{
		"flags come first":       {"ops", file, map[string]string{etcd.EnvUser: "u", etcd.EnvPassword: "p"}, "ops:of the file"},
		"then our variables":     {"", "", map[string]string{etcd.EnvUser: "u", etcd.EnvPassword: "p", etcd.EnvRootPassword: "r"}, "u:p"},
		"then the file of root":  {"", "", map[string]string{etcd.EnvRootPasswordFile: file, etcd.EnvRootPassword: "r"}, "root:of the file"},
		"then root's variable":   {"", "", map[string]string{etcd.EnvRootPassword: "r"}, "root:r"},
		"which is only for root": {"ops", "", map[string]string{etcd.EnvRootPassword: "r"}, "none is known: give the agent --etcd-password-file"},
		"a missing file":         {"", file + "2", nil, "can't read etcd's password"},
	} {
		user, err := userSource(test.user, test.file, func(name string) string { return test.env[name] })(t.Context())
		if got := user.String() + ":" + user.Password; err == nil && got != test.want || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %s, %v, want %s", name, got, err, test.want)
		}
	}
}
