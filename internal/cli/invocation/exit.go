package invocation

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// Exit codes. Scripts depend on them, so their meaning never changes. docs/reference/exit-codes.md documents them.
const (
	// ExitOK means that the command succeeded, or that the cluster is healthy.
	ExitOK = 0
	// ExitFindings means that the cluster is Degraded or Unhealthy, the task failed or was aborted, or diff found a difference.
	ExitFindings = 1
	// ExitError means that an error occurred, the arguments are invalid, or a cluster is Unknown.
	ExitError = 2
	// ExitRefused means that a safety rule refused the operation, or that the controller rejected the task.
	ExitRefused = 3
	// ExitTimeout means that --timeout expired. A task that the controller runs continues.
	ExitTimeout = 124
	// ExitInterrupted means that the command was interrupted. A task that the controller runs continues.
	ExitInterrupted = 130
)

// CodeError ends the program with an exit code. Err is printed if it is not nil.
type CodeError struct {
	Code int
	Err  error
}

// Error returns the text that is printed.
func (e *CodeError) Error() string {
	if e.Err == nil {
		return fmt.Sprintf("exit code %d", e.Code)
	}
	return e.Err.Error()
}

// Unwrap returns the error that is printed.
func (e *CodeError) Unwrap() error { return e.Err }

// ExitCode returns the exit code for an error.
func ExitCode(err error) int {
	var e *CodeError
	switch {
	case err == nil:
		return ExitOK
	case errors.As(err, &e):
		return e.Code
	case failure.IsRefused(err):
		return ExitRefused
	case failure.IsTimeout(err):
		return ExitTimeout
	case errors.As(err, new(*taskclient.EndedError)):
		return ExitFindings
	case errors.Is(err, context.Canceled):
		return ExitInterrupted
	case errors.Is(err, context.DeadlineExceeded):
		return ExitTimeout
	default:
		return ExitError
	}
}

// ExitWith returns an error that ends the program with an exit code. err is printed if it is not nil.
func ExitWith(code int, err error) error { return &CodeError{Code: code, Err: err} }

// ReturnCodes makes a command and all subcommands return a CodeError for each error that has a specific exit code. Programs that embed the
// commands read the exit code from that error.
func ReturnCodes(cmd *cobra.Command) {
	if run := cmd.RunE; run != nil {
		cmd.RunE = func(cmd *cobra.Command, args []string) error {
			err := run(cmd, args)
			if code := ExitCode(err); code != ExitOK && code != ExitError && !errors.As(err, new(*CodeError)) {
				return ExitWith(code, err)
			}
			return err
		}
	}
	for _, sub := range cmd.Commands() {
		ReturnCodes(sub)
	}
}
