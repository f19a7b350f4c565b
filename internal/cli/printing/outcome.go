package printing

import (
	"errors"
	"io"
	"strings"

	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A script that asks for JSON or YAML also gets a document if the command has no object to print. Templates get none, because they are written
// for the usual object.

// OutcomeOf returns the document for an error, or nil if the error is no refusal.
func OutcomeOf(err error) *document.Outcome {
	if invocation.ExitCode(err) != invocation.ExitRefused {
		return nil
	}
	cause := failure.CauseOf(err)
	return document.NewOutcome(document.Refused, document.PlanEnd{Reason: cause.Reason, OtherTask: cause.OtherTask, Message: err.Error()})
}

// WithOutcome prints an outcome if the format is JSON or YAML, and returns the command's error. The outcome may be nil.
func WithOutcome(w io.Writer, format string, outcome *document.Outcome, err error) error {
	p, isOtherFormat := genericclioptions.NewJSONYamlPrintFlags().ToPrinter(strings.ToLower(format))
	if outcome == nil || isOtherFormat != nil {
		return err
	}
	object, failed := printer.Object(outcome)
	if failed == nil {
		failed = PrintDocument(p, object, w)
	}
	if failed != nil {
		return errors.Join(failed, err)
	}
	return err
}

// CausedBy returns the cause of a refusal for which another task is responsible.
func CausedBy(task string) failure.Cause {
	return failure.Cause{Reason: v1alpha1.TaskReasonOtherTask, OtherTask: task}
}
