package printing

import (
	"cmp"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
)

// Results prints the objects that were changed, like kubectl: a line for each object, only its name with -o name, or all objects as
// one document in the other formats.
type Results struct {
	Flags       *genericclioptions.PrintFlags
	Out, errOut io.Writer
	// route returns the connection flags for the commands in messages. The field is a function because the flags are parsed later.
	route   func() advice.Route
	Suffix  string
	objects []unstructured.Unstructured
	// IsFlushed is true once the objects were printed. Otherwise outcome is printed when the command ends. A refusal need not set outcome.
	IsFlushed bool
	Outcome   *document.Outcome
}

// NewResults returns results that print objects to out, and messages to errOut.
func NewResults(out, errOut io.Writer) *Results {
	return &Results{Flags: genericclioptions.NewPrintFlags(""), Out: out, errOut: errOut, route: func() advice.Route { return advice.Route{} }}
}

// NewCommandResults returns results that print to the standard streams of the factory.
func NewCommandResults(f *invocation.Factory) *Results {
	r := NewResults(f.Out, f.ErrOut)
	r.route = f.Route
	return r
}

// AddFlags adds -o and its related flags, and makes the command print its outcome. The command must already have its RunE.
func (r *Results) AddFlags(cmd *cobra.Command) {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		err := run(cmd, args)
		if r.IsFlushed {
			return err
		}
		return WithOutcome(r.Out, *r.Flags.OutputFormat, cmp.Or(r.Outcome, OutcomeOf(err)), err)
	}
	r.Flags.AddFlags(cmd)
	sharedflags.MustComplete(cmd, "output", func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return r.Flags.AllowedFormats(), cobra.ShellCompDirectiveNoFileComp
	})
}

// AddNameFlag adds -o for commands that delete objects, which can print only names.
func (r *Results) AddNameFlag(cmd *cobra.Command) {
	cmd.Flags().StringVarP(r.Flags.OutputFormat, "output", "o", "", "Output format: name.")
	sharedflags.MustComplete(cmd, "output", cobra.FixedCompletions([]cobra.Completion{"name"}, cobra.ShellCompDirectiveNoFileComp))
}

// Validate checks -o before anything is changed.
func (r *Results) Validate() (err error) {
	if *r.Flags.OutputFormat, err = inlineTemplate(*r.Flags.OutputFormat, r.Flags.TemplatePrinterFlags); err != nil {
		return err
	}
	_, err = r.Flags.ToPrinter()
	return err
}

// ValidateName replaces validate for commands that use AddNameFlag.
func (r *Results) ValidateName() error {
	if !r.IsLineOutput() {
		return fmt.Errorf("unknown output format %q; use name", *r.Flags.OutputFormat)
	}
	return nil
}

// IsLineOutput reports whether each object is printed as a line.
func (r *Results) IsLineOutput() bool {
	return *r.Flags.OutputFormat == "" || *r.Flags.OutputFormat == "name"
}

// Changed prints a line for a changed object, or stores the object for flush. An object that changes several times gets several lines, but
// only the latest state is stored.
func (r *Results) Changed(obj *unstructured.Unstructured, verb string) error {
	if !r.IsLineOutput() {
		for i := range r.objects {
			if o := &r.objects[i]; o.GroupVersionKind() == obj.GroupVersionKind() && o.GetNamespace() == obj.GetNamespace() && o.GetName() == obj.GetName() {
				*o = *obj.DeepCopy()
				return nil
			}
		}
		r.objects = append(r.objects, *obj.DeepCopy())
		return nil
	}
	r.Flags.NamePrintFlags.Operation = verb + r.Suffix
	p, err := r.Flags.ToPrinter()
	if err != nil {
		return err
	}
	if err := p.PrintObj(obj, r.Out); err != nil {
		return fmt.Errorf("can't print %s: %w", kubeapi.ObjectName(obj), err)
	}
	return nil
}

// Flush prints the objects that Changed has kept: a single object, or a List.
func (r *Results) Flush() error {
	if len(r.objects) == 0 {
		return nil
	}
	p, err := r.Flags.ToPrinter()
	if err != nil {
		return err
	}
	if r.IsFlushed = true; len(r.objects) == 1 {
		return PrintDocument(p, &r.objects[0], r.Out)
	}
	list := &unstructured.UnstructuredList{
		Object: map[string]any{"apiVersion": "v1", "kind": "List", "metadata": map[string]any{}},
		Items:  r.objects,
	}
	return PrintDocument(p, list, r.Out)
}

// Deleted prints a line for a deleted object. Formats that print whole objects omit deleted objects.
func (r *Results) Deleted(obj *unstructured.Unstructured) error {
	if !r.IsLineOutput() {
		return nil
	}
	return r.Changed(obj, "deleted")
}

// Printf prints a message of one line.
func (r *Results) Printf(format string, a ...any) {
	fmt.Fprintln(r.errOut, screen.Sanitize(r.route().Message(fmt.Sprintf(format, a...))))
}
