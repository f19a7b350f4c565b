// Package printing implements -o. It prints documents, the objects that a command has changed, and the outcome of a command.
package printing

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
)

// Flags are kubectl's -o and its related flags.
type Flags struct {
	Format     string
	JSONYAML   *genericclioptions.JSONYamlPrintFlags
	template   *genericclioptions.KubeTemplatePrintFlags
	formatList []string
}

func (f *Flags) Add(cmd *cobra.Command) { f.AddWith(cmd, "wide", "name") }

// AddWith adds the flags for documents and columns. own lists the formats that the command prints itself.
func (f *Flags) AddWith(cmd *cobra.Command, own ...string) {
	f.JSONYAML = genericclioptions.NewJSONYamlPrintFlags()
	f.template = genericclioptions.NewKubeTemplatePrintFlags()
	f.template.AddFlags(cmd)
	f.formatList = slices.Concat(f.formatList, own, f.JSONYAML.AllowedFormats(), f.template.AllowedFormats(), columnFormats)
	slices.Sort(f.formatList)
	cmd.Flags().StringVarP(&f.Format, "output", "o", "", "Output format. One of: "+strings.Join(f.formatList, ", ")+".")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(f.formatList, cobra.ShellCompDirectiveNoFileComp))
}

func (f *Flags) Is(format string) bool { return f.Format == format }

// IsTable reports whether the output is a table.
func (f *Flags) IsTable() bool { return f.Format == "" || f.Format == "wide" }

// PrintDocument prints a document. YAML and templates do not escape strings, so the output is sanitised if w is a terminal.
func PrintDocument(p printers.ResourcePrinter, object runtime.Object, w io.Writer) error {
	if w = screen.Raw(w); !screen.IsTerminal(w) {
		return p.PrintObj(object, w)
	}
	var document strings.Builder
	if err := p.PrintObj(object, &document); err != nil {
		return err
	}
	_, err := io.WriteString(w, screen.SanitizeMultiline(document.String()))
	return err
}

// Printer returns the printer for a document, or nil for other formats.
func (f *Flags) Printer(noHeaders bool) (printers.ResourcePrinter, error) {
	switch f.Format {
	case "":
		// Like in kubectl, --template without -o means go-template.
		if f.template.TemplateArgument == nil || *f.template.TemplateArgument == "" {
			return nil, nil
		}
		f.Format = "go-template"
	case "wide", "name":
		if slices.Contains(f.formatList, f.Format) {
			return nil, nil
		}
	}
	if p, err := f.columns(noHeaders); p != nil || err != nil {
		return p, err
	}
	format, err := inlineTemplate(f.Format, f.template)
	if err != nil {
		return nil, err
	}
	f.Format = format
	for _, flags := range []interface {
		ToPrinter(string) (printers.ResourcePrinter, error)
	}{f.JSONYAML, f.template} {
		p, err := flags.ToPrinter(f.Format)
		if genericclioptions.IsNoCompatiblePrinterError(err) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("invalid --output %s: %w", f.Format, err)
		}
		return p, nil
	}
	return nil, fmt.Errorf("unknown output format %q; --output may be one of: %s", f.Format, strings.Join(f.formatList, ", "))
}

// inlineTemplate reads the template file of a format such as go-template-file into --template, and returns the matching inline format.
// kubectl's printers would read the file without a size limit, and would accept only UTF-8.
func inlineTemplate(format string, flags *genericclioptions.KubeTemplatePrintFlags) (string, error) {
	kind, file, _ := strings.Cut(format, "=")
	inline, ok := templateFormats[kind]
	if file = cmp.Or(file, *flags.TemplateArgument); !ok || file == "" {
		return format, nil
	}
	text, err := textfile.Read(file)
	if err != nil {
		return format, fmt.Errorf("invalid --output %s: %w", format, err)
	}
	*flags.TemplateArgument = string(text)
	return inline, nil
}

var templateFormats = map[string]string{"go-template-file": "go-template", "templatefile": "go-template", "jsonpath-file": "jsonpath"}

var columnFormats = []string{"custom-columns", "custom-columns-file"}

// columns returns the printer for custom-columns, or nil for other formats. Like in kubectl, the columns are in the format or in
// --template.
func (f *Flags) columns(noHeaders bool) (printers.ResourcePrinter, error) {
	format, argument, inline := strings.Cut(f.Format, "=")
	if !slices.Contains(columnFormats, format) {
		return nil, nil
	}
	if !inline && f.template.TemplateArgument != nil {
		argument = *f.template.TemplateArgument
	}
	newPrinter := printer.NewCustomColumns
	if format == "custom-columns-file" {
		newPrinter = printer.NewCustomColumnsFromFile
	}
	p, err := newPrinter(argument, noHeaders)
	if err != nil {
		return nil, err
	}
	return p, nil
}
