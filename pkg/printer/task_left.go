package printer

import (
	"cmp"
	"fmt"
	"io"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// WriteLeft lists the manual work that remains after a task has ended.
func WriteLeft(w io.Writer, t *v1alpha1.EtcdMemberTask) {
	if !t.Status.Phase.Finished() {
		return
	}
	if len(t.Status.Left) > 0 {
		fmt.Fprintln(w, "Left to do:")
	}
	for _, l := range t.Status.Left {
		fmt.Fprintln(w, "  - "+Sanitize(l.Message))
		if l.Error != "" {
			fmt.Fprintln(w, "    The last attempt failed: "+Sanitize(l.Error))
		}
	}
	// The annotation is for restores, and for tasks whose controller is too old to record the advice.
	if text := cmp.Or(t.Status.Afterwards, plan.AfterwardsAtEnd(t, t.Annotations[v1alpha1.AnnotationAfterwards])); text != "" {
		fmt.Fprintln(w, Sanitize("Afterwards: "+text))
	}
}
