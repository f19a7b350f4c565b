package printer

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// WriteTasks prints tasks as a table, in the given order.
func WriteTasks(w io.Writer, tasks []v1alpha1.EtcdMemberTask, now time.Time, o StatusOptions) error {
	table := Table{Header: []string{"TASK", "CLUSTER", "TYPE", "PHASE", "REASON", "DONE", "TOOK", "AGE"}}
	if o.Namespaces {
		table.Header = append([]string{"NAMESPACE"}, table.Header...)
	}
	table.mayOmit(o.Wide, "TYPE", "CLUSTER", "TOOK", "DONE")
	for i := range tasks {
		t := &tasks[i]
		typ, ok := task.TypeOf(t.Spec.Config)
		if !ok {
			typ = unknown
		}
		shown := string(typ)
		if task.AutomaticOf(t) != nil {
			shown = task.AutomaticKind
		}
		took := ""
		if d, begun := task.Took(t, now); begun {
			took = duration.HumanDuration(d)
		}
		done, verifies := "", task.VerificationKind(t.Spec.Config)
		if p := task.ProgressOf(t); !typ.Has(task.NotByMember) && verifies == "" {
			done = fmt.Sprintf("%d/%d", p.Done+p.Skipped, p.Members)
		}
		row := []string{t.Name, task.Key(t).Argument(), cmp.Or(verifies, shown), cmp.Or(string(t.Status.Phase), "<new>"), t.Status.Reason,
			done, took, since(t.CreationTimestamp.Time, now)}
		if o.Namespaces {
			row = append([]string{t.Namespace}, row...)
		}
		table.Rows = append(table.Rows, row)
	}
	return table.write(w, o.NoHeaders)
}

// Break wraps a line between words to a width. Width 0 does not wrap.
func Break(line string, width int) string {
	var b strings.Builder
	at := 0
	for i, word := range strings.Split(line, " ") {
		n := utf8.RuneCountInString(word)
		switch {
		case i == 0:
		case width > 0 && at+1+n > width:
			b.WriteByte('\n')
			at = 0
		default:
			b.WriteByte(' ')
			at++
		}
		b.WriteString(word)
		at += n
	}
	return b.String()
}

// StepLine describes a step in one line.
func StepLine(s v1alpha1.TaskStep) string {
	text := s.Name
	if s.Member != "" {
		text = s.Member + ": " + s.Name
	}
	if s.Message != "" {
		text += ": " + s.Message
	}
	return text
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
