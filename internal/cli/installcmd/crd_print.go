package installcmd

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

func newCRDPrintCommand(f *invocation.Factory) *cobra.Command {
	var output string
	cmd := &cobra.Command{
		Use:   "print [NAME...]",
		Short: "Print the built-in CustomResourceDefinitions",
		Long:  `Print the built-in CustomResourceDefinitions, for example for a Git repository or for other tools. No cluster is needed.`,
		Example: `  # Install the CRDs with kubectl
  kubectl etcdmember crd print | kubectl apply --server-side -f -

  # Print one CRD as JSON
  kubectl etcdmember crd print etcdmembers -o json`,
		ValidArgsFunction: completeCRDs,
		RunE:              func(_ *cobra.Command, names []string) error { return printCRDs(f.Out, names, output) },
	}
	cmd.Flags().StringVarP(&output, "output", "o", "yaml", "Output format: yaml or json.")
	sharedflags.MustComplete(cmd, "output", cobra.FixedCompletions([]cobra.Completion{"yaml", "json"}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

func printCRDs(w io.Writer, names []string, format string) error {
	encode := map[string]func([]*unstructured.Unstructured) ([]byte, error){"yaml": yamlStream, "json": jsonDocument}[format]
	if encode == nil {
		return fmt.Errorf("unknown output format %q; use yaml or json", format)
	}
	crds, err := install.BuiltinCRDs(names)
	if err != nil {
		return err
	}
	out, err := encode(crds)
	if err != nil {
		return fmt.Errorf("can't print the built-in CustomResourceDefinitions: %w", err)
	}
	_, err = screen.Raw(w).Write(out)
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

// jsonDocument returns one document: a single CustomResourceDefinition, or a List.
func jsonDocument(crds []*unstructured.Unstructured) ([]byte, error) {
	var doc any = crds[0].Object
	if len(crds) > 1 {
		items := make([]any, 0, len(crds))
		for _, c := range crds {
			items = append(items, c.Object)
		}
		doc = map[string]any{"apiVersion": "v1", "kind": "List", "items": items}
	}
	out, err := json.MarshalIndent(doc, "", "    ")
	return append(out, '\n'), err
}
