package invocation

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"golang.org/x/term"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

var notConfirmed = failure.Cause{Reason: "NotConfirmed"}

// Confirm asks the user to type the word, unless yes is true. Without a terminal, yes is required. The caller has already printed what is
// going to happen.
func Confirm(ctx context.Context, f *Factory, yes bool, what, word string) error {
	if yes {
		return nil
	}
	if !IsInteractive(f) {
		return fmt.Errorf("can't ask for confirmation to %s: standard input is not a terminal; confirm with --yes", what)
	}
	answer, err := Ask(ctx, f, fmt.Sprintf("To %s, type %s: ", what, screen.Sanitize(word)))
	switch {
	case err != nil || answer == word:
		return err
	case slices.Contains([]string{"", "n", "no"}, strings.ToLower(answer)):
		return notConfirmed.Refusef("not confirmed: nothing was changed")
	}
	return notConfirmed.Refusef("not confirmed: nothing was changed. To confirm, run the command again, and type %s", word)
}

// IsInteractive reports whether standard input is a terminal, so that the user can be prompted.
func IsInteractive(f *Factory) bool {
	in, ok := f.In.(*os.File)
	return ok && term.IsTerminal(int(in.Fd()))
}

// Ask prints a question, and returns the line that is typed on the terminal.
func Ask(ctx context.Context, f *Factory, question string) (string, error) {
	fmt.Fprint(f.ErrOut, screen.SanitizeMultiline(question))
	type line struct {
		text string
		err  error
	}
	read := make(chan line, 1)
	go func() {
		text, err := bufio.NewReader(f.In).ReadString('\n')
		read <- line{text, err}
	}()
	select {
	case <-ctx.Done(): // An interrupt does not stop the read.
		fmt.Fprintln(f.ErrOut)
		return "", ctx.Err()
	case l := <-read:
		if l.err != nil && !errors.Is(l.err, io.EOF) {
			return "", fmt.Errorf("can't read the answer: %w", l.err)
		}
		return strings.TrimSpace(l.text), nil
	}
}

// Target is the Kubernetes cluster that a command changes. Word is what the user types to confirm, and where describes the cluster.
type Target struct{ Word, Where string }

// TargetOf returns the cluster that commands would change now.
func TargetOf(f *Factory) (Target, error) {
	cfg, err := f.RESTConfig()
	if err != nil {
		return Target{}, err
	}
	name := ""
	if raw, err := f.Config.ToRawKubeConfigLoader().RawConfig(); err == nil {
		name = raw.CurrentContext
	}
	if c := f.Config.Context; c != nil && *c != "" {
		name = *c
	}
	if name == "" {
		return Target{cfg.Host, "the cluster at " + cfg.Host}, nil
	}
	return Target{name, fmt.Sprintf("the cluster of context %s (%s)", name, cfg.Host)}, nil
}
