package installcmd

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

type crdPrintOptions struct {
	factory *invocation.Factory
	names   []string
	output  string

	crds []*unstructured.Unstructured
}

func newCRDPrintCommand(f *invocation.Factory) *cobra.Command {
	o := &crdPrintOptions{factory: f}
	cmd := &cobra.Command{
		Use:   "print [NAME...]",
		Short: "Print the built-in CustomResourceDefinitions",
		Long:  `Print the built-in CustomResourceDefinitions, for example for a Git repository or for other tools. No cluster is needed.`,
		Example: `  # Install the CRDs with kubectl
  kubectl etcdmember crd print | kubectl apply --server-side -f -

  # Print one CRD as JSON
  kubectl etcdmember crd print etcdmembers -o json`,
		ValidArgsFunction: completeCRDs,
		RunE: func(_ *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run()
		},
	}
	cmd.Flags().StringVarP(&o.output, "output", "o", "yaml", "Output format: yaml or json.")
	sharedflags.MustComplete(cmd, "output", cobra.FixedCompletions([]cobra.Completion{"yaml", "json"}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

func (o *crdPrintOptions) complete(args []string) (err error) {
	if o.output != "yaml" && o.output != "json" {
		return fmt.Errorf("unknown output format %q; use yaml or json", o.output)
	}
	o.names = args
	o.crds, err = install.BuiltinCRDs(o.names)
	return err
}

func (o *crdPrintOptions) run() error {
	var out []byte
	var err error
	if o.output == "json" {
		out, err = o.json()
	} else {
		out, err = yamlStream(o.crds)
	}
	if err != nil {
		return fmt.Errorf("can't print the built-in CustomResourceDefinitions: %w", err)
	}
	_, err = screen.Raw(o.factory.Out).Write(out)
	return err
}

// yamlStream returns a stream with a document for each object.
func yamlStream(objects []*unstructured.Unstructured) ([]byte, error) {
	var out bytes.Buffer
	for _, obj := range objects {
		doc, err := yaml.Marshal(obj.Object)
		if err != nil {
			return nil, err
		}
		out.WriteString("---\n")
		out.Write(doc)
	}
	return out.Bytes(), nil
}

// json returns one document: a single CustomResourceDefinition, or a List.
func (o *crdPrintOptions) json() ([]byte, error) {
	var doc any = o.crds[0].Object
	if len(o.crds) > 1 {
		items := make([]any, 0, len(o.crds))
		for _, c := range o.crds {
			items = append(items, c.Object)
		}
		doc = map[string]any{"apiVersion": "v1", "kind": "List", "items": items}
	}
	out, err := json.MarshalIndent(doc, "", "    ")
	return append(out, '\n'), err
}
