package dump

import (
	"bytes"
	"regexp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// dumpKinds are the built-in kinds that a dump needs, as kubectl takes them. Each cluster has them.
const dumpKinds = "leases,statefulsets,pods,pvc,pv,pdb,cronjobs,nodes,events"

func saveAll(kinds string) advice.Command { return advice.Kubectl("get", kinds).With("-A -o yaml") }

// pasted are texts that people send instead of objects, and what they are. The first match counts.
var pasted = []struct {
	text *regexp.Regexp
	is   string
}{
	{regexp.MustCompile(`(?m)^[ \t]*(NAMESPACE[ \t]+)?NAME[ \t]+[A-Z]`), "the table that kubectl prints"},
	{regexp.MustCompile(`(?m)^\+-+\+`), "a table, as etcdctl prints it, without a whole row of a status, a health check or a member"},
	{regexp.MustCompile(`(?m)^Name: +\S[^\n]*\n(Namespace|Labels|Priority|Roles|CreationTimestamp): `), "the text that " + advice.Kubectl("describe").Quoted() + " prints"},
	{regexp.MustCompile(`(?m)^(error: |Error from server|No resources found)`), "a message of kubectl"},
}

var (
	tabbed  = regexp.MustCompile(`(?m)^ *\t[ \t]*[^ \t\n#]`)
	command = regexp.MustCompile(`(?m)^[^\n:{]*[$#>] *(kubectl|oc|k) [^\n]*$`)
)

// explain says why a document can't be read, if it has a text that people take for a dump. Nil: it does not.
func explain(from string, text []byte, firstLine int) *fault {
	for _, p := range pasted {
		if p.text.Match(text) {
			return faultOf(from, "has %s, and no objects: save them with '%s', and those of etcd-druid with '%s'", p.is, saveAll(dumpKinds), saveAll("etcds"))
		}
	}
	line := func(at []int) int { return firstLine + bytes.Count(text[:at[0]], []byte("\n")) }
	if at := command.FindIndex(text); at != nil {
		return faultOf(from, "is neither YAML nor JSON: line %d is a command; remove it", line(at))
	}
	if at := tabbed.FindIndex(text); at != nil {
		return faultOf(from, "is neither YAML nor JSON: line %d begins with a tab, and YAML allows only spaces there; save the objects again", line(at))
	}
	return nil
}
