package printer

import (
	"fmt"
	"io"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/jsonpath"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
)

// CustomColumns prints objects like kubectl's -o custom-columns. It replaces kubectl's printer, whose package imports all of
// 'kubectl get' and makes the plugin start a quarter slower.
type CustomColumns struct {
	headers   []string
	paths     []*jsonpath.JSONPath
	noHeaders bool
}

// NewCustomColumns parses a specification such as NAME:.metadata.name,VERDICT:.verdict.
func NewCustomColumns(spec string, noHeaders bool) (*CustomColumns, error) {
	c := &CustomColumns{noHeaders: noHeaders}
	if strings.TrimSpace(spec) == "" {
		return nil, fmt.Errorf("custom-columns requires columns, for example NAME:.metadata.name,VERDICT:.verdict")
	}
	for column := range strings.SplitSeq(spec, ",") {
		header, path, ok := strings.Cut(column, ":")
		if !ok || header == "" || path == "" {
			return nil, fmt.Errorf("invalid column %q: use HEADER:PATH, for example NAME:.metadata.name", column)
		}
		if err := c.add(header, path); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// NewCustomColumnsFromFile reads a template of two lines: the headers, and below each its path.
func NewCustomColumnsFromFile(name string, noHeaders bool) (*CustomColumns, error) {
	raw, err := textfile.Read(name)
	if err != nil {
		return nil, fmt.Errorf("can't read the template for custom-columns-file: %w", err)
	}
	headers, rest, _ := strings.Cut(string(raw), "\n")
	paths, _, _ := strings.Cut(rest, "\n")
	h, p := strings.Fields(headers), strings.Fields(paths)
	if len(h) == 0 || len(h) != len(p) {
		return nil, fmt.Errorf("invalid template %s for custom-columns-file: the first line has %d headers, and the second has %d paths", name, len(h), len(p))
	}
	c := &CustomColumns{noHeaders: noHeaders}
	for i := range h {
		if err := c.add(h[i], p[i]); err != nil {
			return nil, err
		}
	}
	return c, nil
}

func (c *CustomColumns) add(header, path string) error {
	expression := strings.TrimSuffix(strings.TrimPrefix(path, "{"), "}")
	p := jsonpath.New(header).AllowMissingKeys(true)
	if err := p.Parse("{." + strings.TrimPrefix(expression, ".") + "}"); err != nil {
		return fmt.Errorf("invalid path %q of column %s: %w", path, header, err)
	}
	c.headers, c.paths = append(c.headers, header), append(c.paths, p)
	return nil
}

// PrintObj prints an object, or each object of a list.
func (c *CustomColumns) PrintObj(o runtime.Object, w io.Writer) error {
	table := Table{Header: c.headers}
	row := func(object map[string]any) error {
		var cells []string
		for i, p := range c.paths {
			results, err := p.FindResults(object)
			if err != nil {
				return fmt.Errorf("can't print column %s: %w", c.headers[i], err)
			}
			// Like in kubectl, several values of a column are separated by commas.
			var values []string
			for _, result := range results {
				for _, v := range result {
					values = append(values, fmt.Sprint(v.Interface()))
				}
			}
			cells = append(cells, strings.Join(values, ","))
		}
		table.Rows = append(table.Rows, cells)
		return nil
	}
	switch o := o.(type) {
	case *unstructured.UnstructuredList:
		for _, item := range o.Items {
			if err := row(item.Object); err != nil {
				return err
			}
		}
	case *unstructured.Unstructured:
		if err := row(o.Object); err != nil {
			return err
		}
	default:
		return fmt.Errorf("custom-columns can't print a %T", o)
	}
	return table.write(w, c.noHeaders)
}
