package archives

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Owner is what has become of the cluster whose data an archive has.
type Owner struct {
	// Verdict is empty if the cluster was not found.
	Verdict health.Verdict
	// Busy says that it has an unfinished task.
	Busy bool
	// NamespaceGone says that its namespace is known to be deleted.
	NamespaceGone bool
}

// Keep says in a few words why pruning keeps an archive, or is empty. An archive may be the only good copy unless its cluster is known to be well,
// or was deleted with all that belongs to it.
func Keep(a model.Archive, owner Owner, before time.Time) string {
	switch {
	case a.Time.IsZero():
		return "the age is unknown"
	case a.Time.After(before):
		return "too young"
	case a.NeededBy != "":
		return "an unfinished task names them"
	case Deletable(a) != nil:
		return "they need a person; 'archive delete' of each says why"
	case owner.Verdict == "" && owner.NamespaceGone:
		return ""
	case owner.Verdict == "":
		return "the cluster is missing, and its namespace is not known to be deleted"
	case owner.Verdict != health.Healthy:
		return "the cluster is " + string(owner.Verdict)
	case owner.Busy:
		return "the cluster has an unfinished task"
	}
	return ""
}
