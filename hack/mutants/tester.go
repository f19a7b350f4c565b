package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// tester runs tests of the module in the working directory.
type tester struct {
	// dir holds the changed file and the overlay.
	dir     string
	timeout time.Duration
}

// event is a line of go test -json (go doc test2json), or of go build -json (go help buildjson).
type event struct {
	Action      string
	Test        string
	Output      string
	FailedBuild string
}

// result is the outcome of a test run.
type result struct {
	ok     bool
	passed int
	// failed is the first test that failed. A subtest fails before its parent.
	failed string
	// notBuilt is set if the package or one that it imports does not compile.
	notBuilt bool
	timedOut bool
	// output is the end of the printed text.
	output string
}

// wantSound returns an error unless the tests pass on the unchanged code. A selection without tests is an error too.
func (t *tester) wantSound(ctx context.Context, ts tests) error {
	r, err := t.test(ctx, ts, "")
	switch {
	case err != nil:
		return err
	case !r.ok:
		return fmt.Errorf("%s fails:\n%s", ts, r.output)
	case r.passed == 0:
		return fmt.Errorf("%s runs no test", ts)
	}
	return nil
}

// kill returns which test fails because of the mutant. If none does, the error says why.
func (t *tester) kill(ctx context.Context, m mutant) (string, error) {
	overlay, err := t.overlay(m)
	if err != nil {
		return "", err
	}
	begun := time.Now()
	for _, ts := range m.Tests {
		r, err := t.test(ctx, ts, overlay)
		switch {
		case err != nil:
			return "", err
		case r.notBuilt:
			return "", fmt.Errorf("it does not compile:\n%s", r.output)
		case r.timedOut:
			return "", fmt.Errorf("%s did not end within %s", ts, t.timeout)
		case r.failed != "":
			return fmt.Sprintf("killed by %s after %.1f s", r.failed, time.Since(begun).Seconds()), nil
		case !r.ok:
			return "", fmt.Errorf("%s fails, but no test does:\n%s", ts, r.output)
		}
	}
	return "", errors.New("all tests pass")
}

// overlay writes the changed file and the overlay file that makes go use it, and returns the overlay's path.
func (t *tester) overlay(m mutant) (string, error) {
	text, err := m.broken()
	if err != nil {
		return "", err
	}
	original, err := filepath.Abs(m.File)
	if err != nil {
		return "", err
	}
	broken, overlay := filepath.Join(t.dir, "broken.go"), filepath.Join(t.dir, "overlay.json")
	if err := os.WriteFile(broken, []byte(text), 0o600); err != nil {
		return "", err
	}
	replace, err := json.Marshal(map[string]map[string]string{"Replace": {original: broken}})
	if err != nil {
		return "", err
	}
	return overlay, os.WriteFile(overlay, replace, 0o600)
}

// test runs tests. It returns an error if they could not run, not if they fail.
func (t *tester) test(ctx context.Context, ts tests, overlay string) (*result, error) {
	// A complaint of go vet about a mutant is not a failed test.
	args := []string{"test", "-json", "-vet=off", "-count=1", "-failfast", "-timeout=" + t.timeout.String(), "-run=" + ts.Run}
	if overlay != "" {
		args = append(args, "-overlay="+overlay)
	}
	var errors bytes.Buffer
	command := exec.CommandContext(ctx, "go", append(args, ts.Package)...)
	// The small bounds of 'make test' might miss a mutant.
	command.Env = append(os.Environ(), tier.EnvGroup+"="+string(tier.All))
	command.Stderr = &errors
	out, err := command.Output()
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	r := &result{ok: err == nil}
	events := r.read(out)
	r.output = tail(r.output + errors.String())
	if events == 0 {
		return nil, fmt.Errorf("%s: %w\n%s", ts, err, r.output)
	}
	return r, nil
}

// read reads the output of go test -json, and returns the number of events.
func (r *result) read(out []byte) int {
	events := 0
	lines := bufio.NewScanner(bytes.NewReader(out))
	lines.Buffer(nil, len(out)+1)
	for lines.Scan() {
		var e event
		if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
			r.output += lines.Text() + "\n"
			continue
		}
		events++
		r.output += e.Output
		r.timedOut = r.timedOut || strings.HasPrefix(e.Output, "panic: test timed out after ")
		r.notBuilt = r.notBuilt || e.FailedBuild != "" || e.Action == "build-fail"
		switch {
		case e.Action == "pass" && e.Test != "":
			r.passed++
		case e.Action == "fail" && e.Test != "" && r.failed == "":
			r.failed = e.Test
		}
	}
	return events
}

// tail returns the end of a text, where the cause of a failure is.
func tail(text string) string {
	const most = 2000
	return strings.TrimSpace(text[max(0, len(text)-most):])
}
