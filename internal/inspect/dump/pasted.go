package dump

import (
	"bytes"
	"regexp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// dumpKinds lists the kinds that a dump needs, as an argument for kubectl. Every Kubernetes cluster serves these kinds.
const dumpKinds = "leases,statefulsets,pods,pvc,pv,pdb,cronjobs,nodes,events"

func saveAll(kinds string) advice.Command { return advice.Kubectl("get", kinds).With("-A -o yaml") }

// pasted describes the kinds of text that people send instead of objects. The first match is used.
var pasted = []struct {
	text *regexp.Regexp
	is   string
}{
	{regexp.MustCompile(`(?m)^[ \t]*(NAMESPACE[ \t]+)?NAME[ \t]+[A-Z]`), "the table that kubectl prints"},
	{regexp.MustCompile(`(?m)^\+-+\+`), "an etcdctl table without a complete row for a status, a health check or a member"},
	{regexp.MustCompile(`(?m)^Name: +\S[^\n]*\n(Namespace|Labels|Priority|Roles|CreationTimestamp): `), "the text that " + advice.Kubectl("describe").Quoted() + " prints"},
	{regexp.MustCompile(`(?m)^(error: |Error from server|No resources found)`), "a message of kubectl"},
}

var (
	tabbed  = regexp.MustCompile(`(?m)^ *\t[ \t]*[^ \t\n#]`)
	command = regexp.MustCompile(`(?m)^` + prompt + `$`)
)

const (
	// prompt matches a shell's line, with or without a command. Before a command of kubectl, the prompt can have nearly any form.
	prompt = `(?:(?:[^\n:{]*|\S+@\S+:\S*)[$#>] *(?:kubectl|oc|k) [^\n]*|` +
		`(?:(?:\[[^\]\n]*\]|(?:\(\S+\) )?\S+@[\w.-]+(?:[: ]\S* ?)?|PS [A-Z]:[^>\n]*)[$#>%]|[\w.~/-]* ?\$|[➜❯])(?: [^\n]*)?)`
	// kubectlFailure begins the line that kubectl prints beside the objects if one kind cannot be listed.
	kubectlFailure = "Error from server "
)

// isPrompt reports whether a line is a shell's prompt. The first test spares the lines of a large dump the regular expression.
func isPrompt(line []byte) bool { return bytes.ContainsAny(line, "$#>%➜❯") && command.Match(line) }

// explain returns a specific error if a document contains text that is commonly mistaken for a dump. Otherwise the result is nil.
func explain(from string, text []byte, firstLine int) *fault {
	for _, p := range pasted {
		if p.text.Match(text) {
			return faultOf(from, "has %s, and no objects: save them with '%s', and those of etcd-druid with '%s'", p.is, saveAll(dumpKinds), saveAll("etcds"))
		}
	}
	if at := tabbed.FindIndex(text); at != nil {
		return faultOf(from, "is neither YAML nor JSON: line %d begins with a tab, and YAML allows only spaces there; save the objects again", firstLine+bytes.Count(text[:at[0]], []byte("\n")))
	}
	return nil
}
