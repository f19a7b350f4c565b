package reading

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

func TestCompletionOfConfigFlags(t *testing.T) {
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(kubeconfig, []byte(`{apiVersion: v1, kind: Config, clusters: [{name: c2, cluster: {}}, {name: c1, cluster: {server: "http://127.0.0.1:1"}}],
		users: [{name: u1, user: {}}], contexts: [{name: x1, context: {cluster: c1, user: u1}}], current-context: x1}`), 0o600); err != nil {
		t.Fatal(err)
	}
	for flag, want := range map[string]string{"--context": "x1\n:4\n", "--cluster": "c1\nc2\n:4\n", "--user": "u1\n:4\n", "--namespace": ":4\n"} {
		f, stdout, stderr := clitest.NewFactory(kubeconfig)
		root := &cobra.Command{Use: "root", Run: func(*cobra.Command, []string) {}}
		root.SetOut(stdout)
		root.SetErr(stderr)
		f.Config.AddFlags(root.PersistentFlags())
		CompleteConfigFlags(root, f)
		root.SetArgs([]string{"__complete", flag, ""})
		if err := root.ExecuteContext(t.Context()); err != nil || stdout.String() != want {
			t.Errorf("%s: %v, %q, want %q", flag, err, stdout, want)
		}
	}
}
