package cluster

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/rogpeppe/go-internal/txtar"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// runbook is one page while it is followed. Its source is an archive: a script for testscript, the page, its symptom, and files that the page uses.
// An archive without a page is for the guide's page of the same name.
type runbook struct {
	*rollingCluster // nil if the page needs no etcd
	t               *testing.T
	file            string
	// guide is the file of the page. It is empty if the page is in the archive.
	guide string
	// in is the namespace, which the page calls etcd.
	in, kubeconfig string
	// operator runs the commands that match operated. An administrator runs all other commands.
	operator *account
	operated *regexp.Regexp
	// answer is what a person types to confirm.
	answer  string
	archive *txtar.Archive
	// parts are those of the page, by their headings, that were not followed yet.
	parts map[string][]example
	// dir and env are those of the commands.
	dir string
	env []string
	// followed is where on the page the last example ends.
	followed int
	// names are what the page calls something, and what it is called here.
	names map[string]string
	// shell runs a command, and shown is what the last example has printed.
	shell []string
	shown string
	// own are further commands of the script.
	own map[string]func(*testscript.TestScript, bool, []string)
}

// example is a command on a page, and what it shows there. A line "…" stands for any lines, and within a line it stands for any text.
type example struct{ command, shows string }

// consoleBlock is an example of what a terminal shows.
var consoleBlock = regexp.MustCompile("(?m)^```console\n((?:.*\n)*?)```$")

// newRunbook reads a source. Its name is its path without the extension.
func newRunbook(t *testing.T, name, namespace, kubeconfig, answer string) *runbook {
	t.Helper()
	b := &runbook{t: t, file: name + ".txtar", in: namespace, kubeconfig: kubeconfig, answer: answer, parts: map[string][]example{}}
	b.names = map[string]string{"registry.example/": "etcdmember.local/", "--live": "--live " + e2e.Patiently}
	b.shell = []string{"sh", "-c"}
	var err error
	b.archive, err = txtar.ParseFile(b.file)
	e2e.NoError(t, err)
	if !slices.ContainsFunc(b.archive.Files, func(f txtar.File) bool { return f.Name == "page" }) {
		b.guide = "docs/guide/" + filepath.Base(name) + ".md"
		b.archive.Files = append(b.archive.Files, txtar.File{Name: "page", Data: []byte(readPage(t, b.guide))})
	}
	for part := range strings.SplitSeq(strings.TrimPrefix(string(b.page().Data), "# "), "\n## ") {
		heading, text, _ := strings.Cut(part, "\n")
		for _, block := range consoleBlock.FindAllStringSubmatch(text, -1) {
			for _, e := range strings.Split("\n"+block[1], "\n$ ")[1:] {
				command, shows, _ := strings.Cut(strings.TrimSuffix(e, "\n"), "\n")
				b.parts[heading] = append(b.parts[heading], example{command, shows})
			}
		}
	}
	return b
}

func (b *runbook) page() *txtar.File { return b.archived("page") }

func (b *runbook) archived(name string) *txtar.File {
	for i := range b.archive.Files {
		if b.archive.Files[i].Name == name {
			return &b.archive.Files[i]
		}
	}
	b.t.Fatalf("%s has no %s", b.file, name)
	return nil
}

// here replaces what the page calls something by its name here.
func (b *runbook) here(text string) string {
	for page, here := range b.names {
		text = strings.ReplaceAll(text, page, here)
	}
	// The namespace comes last, because its random name can contain a name from the page.
	return strings.ReplaceAll(text, "-n etcd", "-n "+b.in)
}

// asOnPage is the reverse.
func (b *runbook) asOnPage(text string) string {
	for page, here := range b.names {
		text = strings.ReplaceAll(text, here, page)
	}
	return strings.ReplaceAll(text, b.in, "etcd")
}

// nameFiles has the files that the page uses say what things are called here.
func (b *runbook) nameFiles() error {
	for _, f := range b.archive.Files {
		if err := os.WriteFile(filepath.Join(b.dir, f.Name), []byte(b.here(string(f.Data))), 0o600); err != nil {
			return err
		}
	}
	return nil
}

// follow does what a part of the page says.
func (b *runbook) follow(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 || b.parts[args[0]] == nil {
		ts.Fatalf("usage: follow HEADING, for one that has examples and was not followed yet: %q", args)
	}
	var printed strings.Builder
	for _, e := range b.parts[args[0]] {
		b.try(ts, e)
		printed.WriteString(b.shown)
	}
	delete(b.parts, args[0])
	if want, checked := hasSymptom[args[0]]; checked {
		symptom := strings.TrimSpace(string(b.archived("symptom").Data))
		if got := strings.Contains(printed.String(), symptom); got != want {
			ts.Fatalf("the output below %q has the symptom %q: got %t, want %t", args[0], symptom, got, want)
		}
	}
}

// hasSymptom says which part of a runbook must print its symptom, and which must not. Neither "…" nor UPDATE_GOLDEN gets around that.
var hasSymptom = map[string]bool{"What you see": true, "Did it work?": false}

// reads are the commands that change nothing. A person looks again, and so does the test.
var reads = regexp.MustCompile(`^(cat|kubectl (get|describe|wait|etcdmember (status|clusters|doctor|describe|timeline|plan|rollout (status|history)))) `)

// try runs a command until it shows what the page does, for a while if it only reads.
func (b *runbook) try(ts *testscript.TestScript, e example) {
	begun, changes := time.Now(), !reads.MatchString(e.command)
	if asked := confirmation.FindStringSubmatch(e.shows); asked != nil {
		b.answer = asked[2]
	}
	out, err := b.enter(e.command)
	for !changes && e.shows != "" && !looksLike(out, e.shows) && time.Since(begun) < e2e.Settled {
		time.Sleep(time.Second)
		out, err = b.enter(e.command)
	}
	b.t.Logf("$ %s   # %s\n%s", e.command, time.Since(begun).Round(time.Second), out)
	b.shown = out
	text := strings.TrimSuffix("$ "+e.command+"\n"+e.shows, "\n") + "\n"
	from := b.followed + strings.Index(string(b.page().Data[b.followed:]), text)
	b.followed = from + len(text)
	var exit *exec.ExitError
	switch {
	case err != nil && (changes || !errors.As(err, &exit)):
		ts.Fatalf("%s: %v", e.command, err)
	case looksLike(out, e.shows):
	case os.Getenv("UPDATE_GOLDEN") != "":
		page := b.page()
		page.Data = slices.Replace(page.Data, from, b.followed, []byte("$ "+e.command+"\n"+out)...)
		b.followed = from + len("$ "+e.command+"\n"+out)
	default:
		b.t.Errorf("'%s' does not show what the page has:\n%s", e.command, e.shows)
	}
}

// confirmation is what a command asks on a terminal. The answer is shown by the terminal, not by the command.
var confirmation = regexp.MustCompile(`(?m)(, type (\S+): )`)

// runsPlugin matches the commands of the plugin, and the scripts that call it.
var runsPlugin = regexp.MustCompile(`^(kubectl etcdmember|sh) `)

// namedRoles matches the sentence in which a page names the roles that it needs beyond those of a CI job, or instead of those.
var namedRoles = regexp.MustCompile("You (also )?need the ClusterRoles? ([^.]+)")

// useDocumentedRoles makes a ServiceAccount run the plugin, with exactly the roles that the page and the index of the runbooks name.
func (b *runbook) useDocumentedRoles(l *lab.Lab) {
	b.operator, b.operated = newAccount(b.t, l, b.in, strings.TrimSuffix(filepath.Base(b.file), ".txtar")), runsPlugin
	named := namedRoles.FindStringSubmatch(string(b.page().Data))
	if named == nil || named[1] != "" {
		b.operator.grantAsInGuide()
	}
	if named != nil {
		for _, role := range regexp.MustCompile("`([a-z-]+)`").FindAllStringSubmatch(named[2], -1) {
			b.operator.bind(role[1])
		}
	}
}

// pageColumns is the width of the terminal whose screens the pages show.
const pageColumns = 120

// enter runs a command at a terminal on which the answer is typed, and returns what the terminal shows.
func (b *runbook) enter(command string) (string, error) {
	ctx, cancel := context.WithTimeout(b.t.Context(), 5*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, b.shell[0], append(slices.Clone(b.shell[1:]), b.here(command))...)
	cmd.Dir, cmd.Env, cmd.Stdin = b.dir, b.env, e2e.Terminal(b.t, b.answer+"\n")
	if b.operator != nil && b.operated.MatchString(command) {
		cmd.Env = append(slices.Clone(b.env), "KUBECONFIG="+b.operator.kubeconfig)
	}
	var err error
	out := e2e.ShownAt(b.t, pageColumns, func(terminal *os.File) {
		cmd.Stdout, cmd.Stderr = terminal, terminal
		err = cmd.Run()
	})
	return confirmation.ReplaceAllString(b.asOnPage(out), "$1$2\n"), errors.Join(err, ctx.Err())
}

// finish wants that all examples were followed, and writes what has changed if that is asked for.
func (b *runbook) finish() {
	for heading := range b.parts {
		if b.t.Failed() {
			break // for a reason that was told
		}
		b.t.Errorf("%s: the examples below %q were not followed", b.file, heading)
	}
	switch {
	case os.Getenv("UPDATE_GOLDEN") == "":
	case b.guide != "":
		e2e.NoError(b.t, os.WriteFile(e2e.RepoPath(b.guide), b.page().Data, 0o644))
	default:
		e2e.NoError(b.t, os.WriteFile(b.file, txtar.Format(b.archive), 0o644))
	}
}
