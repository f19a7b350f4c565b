package cli

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

// eachCommand calls visit for a command and all below it.
func eachCommand(cmd *cobra.Command, visit func(*cobra.Command)) {
	visit(cmd)
	for _, sub := range cmd.Commands() {
		eachCommand(sub, visit)
	}
}

// TestHelpLayout checks the help of every command, on narrow and wide terminals. Only commands and single long words may
// be wider than the terminal.
func TestHelpLayout(t *testing.T) {
	f, _, _ := clitest.NewFactory("")
	eachCommand(NewRootCommand(f), func(cmd *cobra.Command) {
		for _, size := range [][2]int{{60, 0}, {80, 0}, {80, 24}, {120, 0}, {120, 40}} {
			width, text := size[0], fitHelp(cmd, size[0], size[1])
			name, lines := fmt.Sprintf("%s at %v", cmd.CommandPath(), size), strings.Split(text, "\n")
			for _, line := range lines {
				isExempt := strings.Contains(cmd.Example, line) && !strings.HasPrefix(line, "  #") || len(screen.Words(line)) == 1
				if len(line) > width && !isExempt || strings.HasSuffix(line, " ") {
					t.Errorf("%s: %q", name, line)
				}
			}
			at := 1 + slices.IndexFunc(lines, func(line string) bool { return line == "Examples:" || line == "Common jobs:" })
			if at == 0 || width >= 80 && at > 6 {
				t.Errorf("%s: the examples begin at line %d, want line 6 at the latest", name, at)
			}
			cmd.LocalNonPersistentFlags().VisitAll(func(f *pflag.Flag) {
				pattern := `(?m)^  (-., )?--` + f.Name + `([ =]\S+)?$|^  (--\S+, )*--` + f.Name + `(,|$)`
				if listed := regexp.MustCompile(pattern).MatchString(text); listed == f.Hidden {
					t.Errorf("%s: --%s is hidden: %t, and listed: %t", name, f.Name, f.Hidden, listed)
				}
			})
		}
	})
}

func TestHelpInPipeHasAllExplanations(t *testing.T) {
	f, _, _ := clitest.NewFactory("")
	oneLine := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	eachCommand(NewRootCommand(f), func(cmd *cobra.Command) {
		text := oneLine(helpFor(cmd, &bytes.Buffer{}))
		for paragraph := range strings.SplitSeq(cmd.Long, "\n\n") {
			if !strings.Contains(text, oneLine(paragraph)) {
				t.Errorf("%s lacks %q", cmd.CommandPath(), paragraph)
			}
		}
	})
}

func TestHelpScreens(t *testing.T) {
	f, _, _ := clitest.NewFactory("")
	root := NewRootCommand(f)
	roll, _, _ := root.Find([]string{"roll-volumes"})
	checkGolden(t, "testdata/help/main-80.txt", fitHelp(root, 80, 24))
	checkGolden(t, "testdata/help/main-120.txt", fitHelp(root, 120, 40))
	checkGolden(t, "testdata/help/roll-volumes-120.txt", fitHelp(roll, 120, 40))
}

func TestHelpPages(t *testing.T) {
	for args, want := range map[string]struct{ has, lacks string }{
		"status --help":       {`(?s)Common flags:.*--watch.*Flags:.*--usage.*Selection flags:.*--selector.*connection to etcd:.*--hash.*Output flags:.*etcdmember options`, `--kubeconfig`},
		"--help":              {`(?s)Inspect:\s+status.*Change:\s+roll-volumes.*recover:.*Advanced:\s+act .*adopt .*campaign .*Other commands:\s+completion[^\n]*\s+options`, `--kubeconfig`},
		"options":             {`(?s)--context.*--kubeconfig.*-n, --namespace`, `--live`},
		"help archive":        {`archive COMMAND\n.*archive CLUSTER`, `--kubeconfig`},
		"roll-volumes --help": {`(?s)Common flags:\s+--storage-class.*RetainVolume`, `Store|KeepAside|VolumeSnapshot`},
		"report --help":       {`--to FILE`, `-o, `},
	} {
		f, stdout, stderr := clitest.NewFactory("")
		code := Main(t.Context(), f, strings.Fields(args))
		if code != invocation.ExitOK || !regexp.MustCompile(want.has).Match(stdout.Bytes()) || regexp.MustCompile(want.lacks).Match(stdout.Bytes()) {
			t.Errorf("%s: exit code %d, want %s without %s:\n%s%s", args, code, want.has, want.lacks, stdout, stderr)
		}
	}
}

func TestHelpCommonFlags(t *testing.T) {
	f, _, _ := clitest.NewFactory("")
	root := NewRootCommand(f)
	for command, flags := range commonFlags {
		cmd, _, err := root.Find([]string{command})
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range flags {
			if cmd.Flags().Lookup(name) == nil {
				t.Errorf("commonFlags has --%s for %s, which has no such flag", name, command)
			}
		}
	}
}
