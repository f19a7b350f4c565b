package e2e

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

// Result is one run of the plugin.
type Result struct {
	Stdout, Stderr string
	Code           int
}

// Invocation holds the settings for running the plugin.
type Invocation struct {
	Kubeconfig string
	In         io.Reader
	// OnStderr is called with each piece that is written to standard error.
	OnStderr func(string)
	// KillBefore is called before each request to the API server. Once it returns true, the command ends without sending any further
	// request, as after SIGKILL. It may be nil.
	KillBefore func(r *http.Request, body string) bool
}

// killer is the state of Invocation.KillBefore, which all clients of a command share.
type killer struct {
	mu     sync.Mutex
	isDead bool
	before func(*http.Request, string) bool
	cancel func()
}

type killingTransport struct {
	http.RoundTripper
	*killer
}

func (k killingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	var body []byte
	if r.Body != nil {
		body, _ = io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
	}
	k.mu.Lock()
	k.isDead = k.isDead || k.before(r, string(body))
	isDead := k.isDead
	k.mu.Unlock()
	if isDead {
		k.cancel()
		return nil, context.Canceled
	}
	return k.RoundTripper.RoundTrip(r)
}

// WrappedRoundTripper lets client-go find the inner transport.
func (k killingTransport) WrappedRoundTripper() http.RoundTripper { return k.RoundTripper }

// Write passes the plugin's standard error to OnStderr.
func (i Invocation) Write(p []byte) (int, error) {
	if i.OnStderr != nil {
		i.OnStderr(string(p))
	}
	return len(p), nil
}

// BuildCommand builds a command of the project into a directory, and returns its path.
func BuildCommand(t *testing.T, dir, name string) string {
	t.Helper()
	path := filepath.Join(dir, name)
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", path, "github.com/etcdmember/kubectl-etcdmember/cmd/"+name).CombinedOutput(); err != nil {
		t.Fatalf("building %s: %v\n%s", name, err, out)
	}
	return path
}

// Run runs the plugin.
func (i Invocation) Run(t *testing.T, args ...string) Result {
	t.Helper()
	var stdout, stderr bytes.Buffer
	code := i.RunTo(t.Context(), &stdout, &stderr, args...)
	return Result{stdout.String(), stderr.String(), code}
}

// RunTo runs the plugin with ctx, streams the output to the writers, and returns the exit code.
func (i Invocation) RunTo(ctx context.Context, stdout, stderr io.Writer, args ...string) int {
	flags := genericclioptions.NewConfigFlags(true)
	*flags.KubeConfig = i.Kubeconfig
	if i.KillBefore != nil {
		k := &killer{before: i.KillBefore}
		ctx, k.cancel = context.WithCancel(ctx)
		defer k.cancel()
		flags.WrapConfigFn = func(cfg *rest.Config) *rest.Config {
			cfg.Wrap(func(inner http.RoundTripper) http.RoundTripper { return killingTransport{inner, k} })
			return cfg
		}
	}
	if i.In == nil {
		i.In = strings.NewReader("")
	}
	f := &invocation.Factory{
		In: i.In, Out: stdout, ErrOut: io.MultiWriter(stderr, i),
		Config: flags,
		Now:    time.Now,
	}
	return cli.Main(ctx, f, args)
}

// Want fails the test unless the exit code and the output match exactly.
func (r Result) Want(t *testing.T, code int, stdout, stderr string) {
	t.Helper()
	if r.Code != code {
		t.Errorf("exit code %d, want %d", r.Code, code)
	}
	if d := cmp.Diff(stdout, r.Stdout); d != "" {
		t.Errorf("stdout (-want +got):\n%s", d)
	}
	if d := cmp.Diff(stderr, r.Stderr); d != "" {
		t.Errorf("stderr (-want +got):\n%s", d)
	}
	for _, text := range []string{r.Stdout, r.Stderr} {
		if strings.ContainsAny(text, "\x1b\r\x07") {
			t.Errorf("control characters reach the terminal: %q", text)
		}
	}
}

// Terminal is a pseudo-terminal on which the answers are typed.
func Terminal(t *testing.T, typed string) *os.File {
	t.Helper()
	user, program := OpenTerminal(t)
	if _, err := user.WriteString(typed); err != nil {
		t.Fatal(err)
	}
	return program
}

// Shown returns what a pseudo-terminal of unknown width shows while a function prints to it.
func Shown(t *testing.T, print func(terminal *os.File)) string {
	t.Helper()
	return ShownAt(t, 0, print)
}

// ShownAt is like Shown, for a pseudo-terminal with a number of columns.
func ShownAt(t *testing.T, columns uint16, print func(terminal *os.File)) string {
	t.Helper()
	user, program := OpenTerminal(t)
	NoError(t, setColumns(program, columns))
	shown := make(chan []byte, 1)
	go func() {
		text, _ := io.ReadAll(user) // ends with an error when the other side is closed
		shown <- text
	}()
	print(program)
	NoError(t, program.Close())
	return strings.ReplaceAll(string(<-shown), "\r", "")
}

// adminCommand matches a command in a list for an administrator.
var adminCommand = regexp.MustCompile(`(?m)^  kubectl (create .*)$`)

// AdminCommands returns kubectl's arguments for each role or binding that the plugin has asked an administrator to create.
func (r Result) AdminCommands() (all [][]string) {
	for _, m := range adminCommand.FindAllStringSubmatch(r.Stderr, -1) {
		all = append(all, strings.Fields(m[1]))
	}
	return all
}

// WithoutGrants returns the result without the closing advice on missing permissions.
func (r Result) WithoutGrants() Result {
	if before, _, found := strings.Cut(r.Stderr, "\nTo let "); found {
		r.Stderr = before + "\n"
	}
	return r
}

// FirstError returns the result with only the first line of standard error, and so without the hints that follow a mistake.
func (r Result) FirstError() Result {
	if first, _, found := strings.Cut(r.Stderr, "\n"); found {
		r.Stderr = first + "\n"
	}
	return r
}

// generated matches task names that the API server has generated.
var generated = regexp.MustCompile(`main-(roll-pods|roll-volumes|defrag|move-leader)-[a-z0-9]{5}`)

func (r Result) Masked() Result {
	r.Stdout, r.Stderr = generated.ReplaceAllString(r.Stdout, "main-$1-GEN"), generated.ReplaceAllString(r.Stderr, "main-$1-GEN")
	return r
}

// Contains fails the test unless the exit code matches and the output contains all lines.
func (r Result) Contains(t *testing.T, code int, lines ...string) {
	t.Helper()
	if r.Code != code {
		t.Errorf("exit code %d, want %d: %+v", r.Code, code, r)
	}
	for _, l := range lines {
		if !strings.Contains(r.Stdout+r.Stderr, l) {
			t.Errorf("got\n%s%s\nwant it to say %q", r.Stdout, r.Stderr, l)
		}
	}
}
