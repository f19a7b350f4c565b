package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

// situation is a file testdata/cases/NAME.case: what doctor must say about the files in testdata/cases/NAME.
type situation struct {
	// Args follow 'doctor'. File is given to -f, and is relative to the folder. Empty: the whole folder.
	Args []string `json:"args"`
	File string   `json:"file"`
	// Now is when the files were written. The answer must be right with and without it.
	Now  string `json:"now"`
	Code int    `json:"code"`
	// Want are parts that any right answer has, Not are parts that would mislead or harm, and Once are parts that it has exactly once. They
	// are looked for in both output streams, whatever the line breaks. First are parts of the first line.
	Want  []string `json:"want"`
	Not   []string `json:"not"`
	Once  []string `json:"once"`
	First []string `json:"first"`
	// Screen are parts of what a terminal shows, and Last are parts of its last step.
	Screen []string `json:"screen"`
	Last   []string `json:"last"`

	name string
}

func (s situation) path() string { return filepath.Join("testdata", "cases", s.name, s.File) }

func situations(t *testing.T) []situation {
	t.Helper()
	files, err := filepath.Glob("testdata/cases/*.case")
	if err != nil || len(files) == 0 {
		t.Fatalf("no cases: %v", err)
	}
	var all []situation
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s := situation{name: strings.TrimSuffix(filepath.Base(file), ".case")}
		if err := yaml.UnmarshalStrict(text, &s); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		if len(s.Want)+len(s.Once)+len(s.First) == 0 {
			t.Fatalf("%s wants nothing", file)
		}
		all = append(all, s)
	}
	return all
}

// TestCases runs doctor on situations that were written from public reports, or captured from etcd-druid.
func TestCases(t *testing.T) {
	for _, s := range situations(t) {
		t.Run(s.name, func(t *testing.T) {
			args := slices.Concat([]string{"doctor", "-f", s.path()}, s.Args)
			s.check(t, args)
			if s.Now != "" {
				s.check(t, append(args, "--now", s.Now))
			}
		})
	}
}

func (s situation) check(t *testing.T, args []string) {
	t.Helper()
	got := here(t, args...)
	answer := strings.Join(strings.Fields(got.stdout+got.stderr), " ")
	first, _, _ := strings.Cut(got.stdout, "\n")
	if got.code != s.Code {
		t.Errorf("exit code %d, want %d", got.code, s.Code)
	}
	for _, part := range s.Want {
		if !strings.Contains(answer, part) {
			t.Errorf("the answer does not have %q", part)
		}
	}
	for _, part := range s.Not {
		if strings.Contains(answer, part) {
			t.Errorf("the answer has %q", part)
		}
	}
	for _, part := range s.Once {
		if n := strings.Count(strings.Join(strings.Fields(strings.TrimPrefix(got.stdout, first)+got.stderr), " "), part); n != 1 {
			t.Errorf("below its first line the answer has %q %d times, want once", part, n)
		}
	}
	for _, part := range s.First {
		if !strings.Contains(first, part) {
			t.Errorf("the first line does not have %q", part)
		}
	}
	t.Logf("%s\n%s%s", strings.Join(args, " "), got.stdout, got.stderr)
}

// TestAdviceIsACommand: each command of ours that doctor advises exists, and takes these flags and arguments.
func TestAdviceIsACommand(t *testing.T) {
	ours, n := regexp.MustCompile(`('?)kubectl etcdmember ((?:[^;&.,\n]|[.,]\S)+)`), 0
	for _, s := range situations(t) {
		for _, found := range ours.FindAllStringSubmatch(here(t, slices.Concat([]string{"doctor", "-f", s.path()}, s.Args)...).stdout, -1) {
			words := found[2]
			if found[1] != "" { // A task's message has the command in quotes.
				words, _, _ = strings.Cut(words, "'")
			}
			cmd, rest, err := NewRootCommand(invocation.NewFactory()).Find(strings.Fields(words))
			if err == nil {
				err = cmd.ParseFlags(rest)
			}
			if err == nil {
				err = cmd.ValidateArgs(cmd.Flags().Args())
			}
			if n++; err != nil {
				t.Errorf("%s: %q: %v", s.name, found[0], err)
			}
		}
	}
	if n < 5 {
		t.Errorf("only %d commands were found", n)
	}
}

// TestExplain: each finding's page is printed without a cluster, with the shared steps that it refers to.
func TestExplain(t *testing.T) {
	list := here(t, "explain").stdout
	for _, code := range findingCodes() {
		got := here(t, "explain", strings.ToLower(code))
		if got.want(t, 0, ""); !strings.HasPrefix(got.stdout, code+"\n") || !strings.Contains(got.stdout, "\nWHAT TO DO\n") || strings.Contains(got.stdout, "](") {
			t.Errorf("%s:\n%s", code, got.stdout)
		}
		if !strings.Contains(list, "- "+code+": ") {
			t.Errorf("the list does not have %s", code)
		}
	}
	if page := here(t, "explain", "QuorumLost").stdout; !strings.Contains(page, "\nKEEP A VOLUME\n") || strings.Contains(page, "\nRESTART A MEMBER\n") {
		t.Errorf("QuorumLost refers to keeping a volume, and not to a restart:\n%s", page)
	}
	here(t, "explain", "leaseex").want(t, 2, "error: there is no finding or reason \"leaseex\"\nDid you mean LeaseExpired?\n  kubectl etcdmember explain LeaseExpired\n")

	source, err := os.ReadFile("../../pkg/apis/druid/v1alpha1/task_reasons.go")
	reasons := regexp.MustCompile(`TaskReason\w+ += "(\w+)"`).FindAllStringSubmatch(string(source), -1)
	if err != nil || len(reasons) < 50 {
		t.Fatalf("%d reasons: %v", len(reasons), err)
	}
	known := taskReasons()
	for _, reason := range reasons {
		if known[reason[1]] == "" {
			t.Errorf("reason %s is not explained", reason[1])
		}
	}
	if page := here(t, "explain", "NotFenced").stdout; !strings.Contains(page, "(docs/reference/fencing.md)") {
		t.Errorf("the reason lacks the path of the page that it links to:\n%s", page)
	}
	if page := here(t, "explain", "QuorumAtRisk").stdout; !strings.Contains(page, "\nWHAT TO DO\n") || !strings.Contains(page, "as the reason of a task") {
		t.Errorf("QuorumAtRisk is a finding and a reason:\n%s", page)
	}
}

// TestFlagsBeforeConnection: a mistake in the flags is reported even if there is no cluster.
func TestFlagsBeforeConnection(t *testing.T) {
	for command, want := range map[string]string{
		"defrag main --schedule nightly":            "invalid --schedule",
		"defrag main --local --wait=false":          "--wait=false needs the controller",
		"remove-member main main-1 --snapshot -":    "--snapshot must name a file",
		"replace main main-1 --fenced main-2":       "--fenced must name the member to replace",
		"archive prune --contexts a --older-than x": "invalid --older-than",
	} {
		var said strings.Builder
		f := invocation.NewFactory()
		f.Out, f.ErrOut = &said, &said
		if code := Main(t.Context(), f, append(strings.Fields(command), "--kubeconfig=missing")); code != invocation.ExitError || !strings.Contains(said.String(), want) {
			t.Errorf("%s: exit code %d: %s", command, code, &said)
		}
	}
}
