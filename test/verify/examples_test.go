package verify

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

// capturedDir has the files that examples in the docs are of.
const capturedDir = "../../internal/cli/testdata/druid"

// consoleBlock is an example of what a terminal shows.
var consoleBlock = regexp.MustCompile("```console\n((?:.*\n)*?)```")

// TestExamples: what the docs show is what the plugin prints, wherever an example is of files that are here. UPDATE_GOLDEN=1
// writes it into the pages.
func TestExamples(t *testing.T) {
	ran := 0
	for _, page := range files(t, ".md") {
		text := read(t, page)
		updated := text
		for _, block := range consoleBlock.FindAllStringSubmatch(text, -1) {
			for _, example := range strings.Split("\n"+block[1], "\n$ ")[1:] {
				command, want, _ := strings.Cut(strings.TrimSuffix(example, "\n"), "\n")
				args := words(command)
				if len(args) < 3 || args[0] != "kubectl" || args[1] != "etcdmember" || !ofCaptured(args) {
					continue
				}
				ran++
				got := strings.TrimSuffix(run(t, args[2:]), "\n")
				if os.Getenv("UPDATE_GOLDEN") != "" {
					updated = strings.Replace(updated, strings.TrimSuffix("$ "+command+"\n"+want, "\n"), "$ "+command+"\n"+got, 1)
				} else if got != want {
					t.Errorf("%s: '%s' prints\n%s\nand the page has\n%s", page, command, got, want)
				}
			}
		}
		if updated != text {
			if err := os.WriteFile(page, []byte(updated), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	if ran < 6 {
		t.Fatalf("only %d examples were run: the rule would prove nothing", ran)
	}
}

// ofCaptured finds the file after -f below capturedDir or the repository's root, and replaces it by where it is.
func ofCaptured(args []string) bool {
	for i := 1; i < len(args); i++ {
		for _, dir := range []string{capturedDir, root} {
			path := filepath.Join(dir, args[i])
			if _, err := os.Stat(path); args[i-1] == "-f" && err == nil {
				args[i] = path
				return true
			}
		}
	}
	return false
}

// words splits a command line as a shell does, as far as examples need it: single quotes.
func words(line string) []string {
	var all []string
	for _, w := range regexp.MustCompile(`(?:'[^']*'|[^\s'])+`).FindAllString(line, -1) {
		all = append(all, strings.ReplaceAll(w, "'", ""))
	}
	return all
}

// run runs the plugin, and returns what a terminal would show.
func run(t *testing.T, args []string) string {
	t.Helper()
	flags := genericclioptions.NewConfigFlags(true)
	*flags.KubeConfig = filepath.Join(t.TempDir(), "none")
	var out, errOut bytes.Buffer
	cli.Main(t.Context(), &invocation.Factory{
		In: strings.NewReader(""), Out: &out, ErrOut: &errOut,
		Config: flags,
		Now:    time.Now,
	}, args)
	return out.String() + errOut.String()
}
