package suggest

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

func TestNear(t *testing.T) {
	known := strings.Fields("act adopt status report restore defrag roll-pods roll-volumes storage-class main-0 main-1")
	for typed, want := range map[string]string{
		"stauts": "status", "STATUS": "status", "statsu": "status", "storageclass": "storage-class",
		"rol-volume": "roll-volumes", "roll": "roll-pods roll-volumes", "defragment": "defrag", "volumes": "roll-volumes",
		"main-7": "main-0 main-1", "mian-1": "main-1",
		"abort": "", "get": "", "export": "", "restart": "", "at": "", "": "",
	} {
		if got := strings.Join(near(typed, known), " "); got != want {
			t.Errorf("%q: got %q, want %q", typed, got, want)
		}
	}
}

func TestLineIsRepeated(t *testing.T) {
	root := &cobra.Command{Use: "root"}
	run := &cobra.Command{Use: "run CLUSTER", Run: func(*cobra.Command, []string) {}}
	root.AddCommand(run)
	root.PersistentFlags().StringP("namespace", "n", "", "")
	run.Flags().BoolP("yes", "y", false, "")
	run.Flags().BoolP("watch", "w", false, "")
	run.Flags().StringP("selector", "l", "", "")
	for typed, want := range map[string]string{
		"-n a run main":          "run main -n a",
		"run -wyna main":         "run main -w -n a",
		"run main -n=a --yes":    "run main -n a",
		"run main --yse":         "run main",
		"run main --watch=false": "run main --watch=false",
		"run main --selector=":   "run main --selector=''",
		"run main -l a;b":        "run main -l 'a;b'",
		"run --wacth main":       "run main --watch",
		"run -watch":             "run CLUSTER --watch",
		"run main --pretend":     "run --help",
		"run main -l":            "run --help",
	} {
		if got := Parse(root, strings.Fields(typed)).Hint("").Command.String(); got != "kubectl etcdmember "+want {
			t.Errorf("%s: got %q, want %q", typed, got, want)
		}
	}
}
