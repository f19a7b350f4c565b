package cli

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// onScreen returns what a terminal of a width shows of a command that needs no cluster.
func onScreen(t *testing.T, width int, args ...string) string {
	t.Helper()
	flags, page := genericclioptions.NewConfigFlags(true), screen.NewBuffer(width)
	*flags.KubeConfig = filepath.Join(t.TempDir(), "none")
	streams := genericiooptions.IOStreams{In: strings.NewReader(""), Out: page, ErrOut: page}
	Main(t.Context(), &invocation.Factory{IOStreams: streams, Config: flags, Now: time.Now}, args)
	return page.String()
}

// TestCasesFitTheTerminal checks that only a command or a name is wider than the terminal, and that doctor folds nothing that matters.
func TestCasesFitTheTerminal(t *testing.T) {
	code := regexp.MustCompile(`(?m)^ *(?:CRITICAL|WARNING|NOTICE) (\w+):`)
	mayBeFolded := []string{
		"NoLeaderKnown", "SeveralLeaders", "MembershipDiffers", "MemberLagging", "MemberNotJoined", "MemberUnstarted", "MemberNotStarted",
		"MemberNotServing", "NeverPublished", "LearnerBlocks", "MemberNotAsked",
	}
	for i, s := range situations(t) {
		t.Run(s.name, func(t *testing.T) {
			width, doctor := 80+20*(i%3), slices.Concat([]string{"doctor", "-f", s.path()}, s.Args)
			short := onScreen(t, width, doctor...)
			t.Log("\n" + short)
			s.checkScreen(t, short)
			other := [][]string{{"status"}, {"status", "-o", "wide"}, {"doctor", "-o", "wide"}, {"clusters"}}[i%4]
			for line := range strings.Lines(short + onScreen(t, width, append(other, "-f", s.path())...)) {
				if line = strings.TrimSuffix(line, "\n"); screen.Columns(line) > width && len(screen.Words(strings.TrimSpace(line))) > 1 {
					t.Errorf("wider than %d columns: %s", width, line)
				}
			}
			for _, found := range code.FindAllStringSubmatch(here(t, doctor...).stdout, -1) {
				isFolded := slices.Contains(mayBeFolded, found[1]) && strings.Contains(short, " related finding")
				if !strings.Contains(short, " "+found[1]+":") && (!isFolded || strings.Contains(found[0], "CRITICAL")) {
					t.Errorf("the terminal lacks %s", found[0])
				}
			}
		})
	}
}

var (
	lastStep = regexp.MustCompile(`(?ms)^Next(?:, for \S+)?: (.*)`)
	// postpones matches the words with which advice puts a change before its command.
	postpones = regexp.MustCompile(`(?i)but first (?:wait|set|create|bring|remove|add|turn)|afterwards, |after the repair|from its beginning`)
)

// checkScreen judges the terminal's form of a situation by its words alone.
func (s situation) checkScreen(t *testing.T, page string) {
	t.Helper()
	last, whole := "", strings.Join(strings.Fields(page), " ")
	if found := lastStep.FindStringSubmatch(page); found != nil {
		last = strings.Join(strings.Fields(found[1]), " ")
	}
	if before, _, hasCommand := strings.Cut(last, ": kubectl "); hasCommand && postpones.MatchString(before) {
		t.Errorf("the screen ends with a command that must wait: %s", last)
	}
	for _, part := range s.Last {
		if !strings.Contains(last, part) {
			t.Errorf("the last step lacks %q: %s", part, last)
		}
	}
	for _, part := range s.Screen {
		if !strings.Contains(whole, part) {
			t.Errorf("the terminal lacks %q", part)
		}
	}
}

// TestDocumentsAreNotWrapped checks that a terminal shows the same documents as a pipe.
func TestDocumentsAreNotWrapped(t *testing.T) {
	const dump = "testdata/cases/all-volumes-full"
	for _, args := range [][]string{
		{"doctor", "-f", dump, "-o", "yaml"}, {"status", "-f", dump, "-o", "json"}, {"status", "-f", dump, "--no-headers"},
		{"crd", "print"}, {"completion", "bash"}, {"version", "-o", "json"},
	} {
		if piped := here(t, args...).stdout; piped == "" || !strings.Contains(onScreen(t, 40, args...), piped) {
			t.Errorf("%q prints another document on a terminal than in a pipe", args)
		}
	}
}
