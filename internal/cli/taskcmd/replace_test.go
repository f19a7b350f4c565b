package taskcmd

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"k8s.io/utils/ptr"
)

// TestFenced: replace takes the member's name as restore does, and still a boolean.
func TestFenced(t *testing.T) {
	for args, want := range map[string]string{
		"main-1": "false", "main-1 --fenced": "true", "main-1 --fenced=false": "false", "main-1 --fenced=main-1": "true", "main-1 --fenced main-1": "true",
		"main main-1 --fenced=main-1": "true", "main-1 --fenced=main-2": "--fenced=main-2 is not the member to replace, main-1",
	} {
		kind, cmd := NewReplaceType(), &cobra.Command{}
		kind.Add(cmd, nil)
		if err := cmd.ParseFlags(strings.Fields(args)); err != nil {
			t.Fatal(err)
		}
		config, err := kind.Config(cmd.Flags())
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(ptr.Deref(config.Replace.Fenced, false))
		}
		if got != want {
			t.Errorf("%s: %s, want %s", args, got, want)
		}
	}
}
