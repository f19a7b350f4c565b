package etcd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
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
		"flags come first":       {"ops", file, map[string]string{EnvUser: "u", EnvPassword: "p"}, "ops:of the file"},
		"then our variables":     {"", "", map[string]string{EnvUser: "u", EnvPassword: "p", EnvRootPassword: "r"}, "u:p"},
		"then the file of root":  {"", "", map[string]string{EnvRootPasswordFile: file, EnvRootPassword: "r"}, "root:of the file"},
		"then root's variable":   {"", "", map[string]string{EnvRootPassword: "r"}, "root:r"},
		"which is only for root": {"ops", "", map[string]string{EnvRootPassword: "r"}, "none is known: give the agent --etcd-password-file"},
		"a missing file":         {"", file + "2", nil, "can't read etcd's password"},
	} {
		user, err := UserFromAgent(test.user, test.file, func(name string) string { return test.env[name] })(t.Context())
		if got := user.String() + ":" + user.Password; err == nil && got != test.want || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %s, %v, want %s", name, got, err, test.want)
		}
	}
}
