package collect

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
	"text/template"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
)

var readme = template.Must(template.New("README.txt").Parse(`Report of kubectl etcdmember, {{.At}}

Command:     {{.Command}}
Plugin:      {{.Plugin}}
Kubernetes:  {{.Kubernetes}}

To see the clusters as they were, name the archive or this folder:

  kubectl etcdmember status|doctor|timeline -f FILE
  kubectl etcdmember describe MEMBER -f FILE

Files
{{range .Files}}  {{.}}
{{end}}
Missing
{{range .Gaps}}  {{.}}
{{else}}  nothing
{{end}}
Removed
  Text of the form removed-1a2b3c4d5e stands for text that could be a secret. Equal text has the same number within this report.
  Secrets, ConfigMaps, and the keys and values of etcd are not in the report.

Before you publish it
  Names of objects, namespaces, nodes and images, labels, addresses and numbers are not removed.
`))

// readme describes the report.
func (o *collector) readme(facts report.Facts, kubernetes string) []byte {
	about := map[string]string{
		report.FactsFile: "all facts, for -f", "status.txt": "kubectl etcdmember status -o wide", "doctor.txt": "findings, worst first, " +
			"each with what to do next",
		"doctor.json": "the same for programs", "timeline.txt": "the last changes of the members' states", "objects.yaml": "objects, " +
			"events and tasks of the clusters",
	}
	var files []string
	for _, f := range o.files {
		files = append(files, strings.TrimSpace(fmt.Sprintf("%-24s %s", f.Name, about[f.Name])))
	}
	var words []string
	for _, word := range o.redact.Arguments(o.Command) {
		words = append(words, fmt.Sprint(word))
	}
	var out bytes.Buffer
	_ = readme.Execute(&out, map[string]any{ // writing to a buffer cannot fail
		"At": facts.At.UTC().Format(time.RFC3339), "Command": strings.Join(words, " "), "Plugin": facts.Version,
		"Kubernetes": cmp.Or(kubernetes, "unknown"), "Files": files, "Gaps": append(o.missingElsewhere, o.gaps...),
	})
	return out.Bytes()
}
