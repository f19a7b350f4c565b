package cli

import (
	"cmp"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
)

// results prints the objects that were changed, like kubectl: a line for each object, only its name with -o name, or all objects as
// one document in the other formats.
type results struct {
	flags       *genericclioptions.PrintFlags
	out, errOut io.Writer
	// route returns the connection flags for the commands in messages. The field is a function because the flags are parsed later.
	route   func() advice.Route
	suffix  string
	objects []unstructured.Unstructured
	// isFlushed is true once the objects were printed. Otherwise outcome is printed when the command ends. A refusal need not set outcome.
	isFlushed bool
	outcome   *document.Outcome
}

// newResults returns results that print objects to out, and messages to errOut.
func newResults(out, errOut io.Writer) *results {
	return &results{flags: genericclioptions.NewPrintFlags(""), out: out, errOut: errOut, route: func() advice.Route { return advice.Route{} }}
}

// newCommandResults returns results that print to the standard streams of the factory.
func newCommandResults(f *Factory) *results {
	r := newResults(f.Out, f.ErrOut)
	r.route = f.route
	return r
}

// addFlags adds -o and its related flags, and makes the command print its outcome. The command must already have its RunE.
func (r *results) addFlags(cmd *cobra.Command) {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		err := run(cmd, args)
		if r.isFlushed {
			return err
		}
		return withOutcome(r.out, *r.flags.OutputFormat, cmp.Or(r.outcome, outcomeOf(err)), err)
	}
	r.flags.AddFlags(cmd)
	mustComplete(cmd, "output", func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return r.flags.AllowedFormats(), cobra.ShellCompDirectiveNoFileComp
	})
}

// addNameFlag adds -o for commands that delete objects, which can print only names.
func (r *results) addNameFlag(cmd *cobra.Command) {
	cmd.Flags().StringVarP(r.flags.OutputFormat, "output", "o", "", "Output format: name.")
	mustComplete(cmd, "output", cobra.FixedCompletions([]cobra.Completion{"name"}, cobra.ShellCompDirectiveNoFileComp))
}

// validate checks -o before anything is changed.
func (r *results) validate() (err error) {
	if *r.flags.OutputFormat, err = inlineTemplate(*r.flags.OutputFormat, r.flags.TemplatePrinterFlags); err != nil {
		return err
	}
	_, err = r.flags.ToPrinter()
	return err
}

// validateName replaces validate for commands that use addNameFlag.
func (r *results) validateName() error {
	if !r.isLineOutput() {
		return fmt.Errorf("unknown output format %q; use name", *r.flags.OutputFormat)
	}
	return nil
}

// isLineOutput reports whether each object is printed as a line.
func (r *results) isLineOutput() bool {
	return *r.flags.OutputFormat == "" || *r.flags.OutputFormat == "name"
}

// Changed prints a line for a changed object, or stores the object for flush. An object that changes several times gets several lines, but
// only the latest state is stored.
func (r *results) Changed(obj *unstructured.Unstructured, verb string) error {
	if !r.isLineOutput() {
		for i := range r.objects {
			if o := &r.objects[i]; o.GroupVersionKind() == obj.GroupVersionKind() && o.GetNamespace() == obj.GetNamespace() && o.GetName() == obj.GetName() {
				*o = *obj.DeepCopy()
				return nil
			}
		}
		r.objects = append(r.objects, *obj.DeepCopy())
		return nil
	}
	r.flags.NamePrintFlags.Operation = verb + r.suffix
	p, err := r.flags.ToPrinter()
	if err != nil {
		return err
	}
	if err := p.PrintObj(obj, r.out); err != nil {
		return fmt.Errorf("can't print %s: %w", kubeapi.ObjectName(obj), err)
	}
	return nil
}

// flush prints the objects that Changed has kept: a single object, or a List.
func (r *results) flush() error {
	if len(r.objects) == 0 {
		return nil
	}
	p, err := r.flags.ToPrinter()
	if err != nil {
		return err
	}
	if r.isFlushed = true; len(r.objects) == 1 {
		return printDocument(p, &r.objects[0], r.out)
	}
	list := &unstructured.UnstructuredList{
		Object: map[string]any{"apiVersion": "v1", "kind": "List", "metadata": map[string]any{}},
		Items:  r.objects,
	}
	return printDocument(p, list, r.out)
}

// Deleted prints a line for a deleted object. Formats that print whole objects omit deleted objects.
func (r *results) Deleted(obj *unstructured.Unstructured) error {
	if !r.isLineOutput() {
		return nil
	}
	return r.Changed(obj, "deleted")
}

// Printf prints a message of one line.
func (r *results) Printf(format string, a ...any) {
	fmt.Fprintln(r.errOut, screen.Sanitize(r.route().Message(fmt.Sprintf(format, a...))))
}
