package archives

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Owner is what has become of the cluster whose data an archive has.
type Owner struct {
	// Verdict is empty if the cluster was not found.
	Verdict health.Verdict
	// Busy says that it has an unfinished task.
	Busy bool
	// Heir is the data that it has.
	Heir safety.Heir
	// NamespaceGone says that its namespace is known to be deleted, and that a person has given up the data of such namespaces.
	NamespaceGone bool
	// NamespaceCreated is zero if it is unknown.
	NamespaceCreated time.Time
}

// Found adds the facts of a cluster that exists.
func (o *Owner) Found(r *health.Report) {
	o.Verdict, o.Busy = r.Verdict, len(r.MemberTasks) > 0
	for i := range r.Members {
		o.Heir.Add(&r.Members[i].Member)
	}
}

// Keep says in a few words why pruning keeps an archive, or is empty. An archive may be the only good copy unless its cluster is known to be well and
// to continue its data, or was deleted with all that belongs to it. A cluster that has started again without data is healthy, and has the same IDs.
// volumes are all archived ones by name.
func Keep(a model.Archive, volumes map[string]model.Archive, owner Owner, before time.Time) string {
	switch {
	case a.Time.IsZero():
		return "the age is unknown"
	case a.Time.After(before):
		return "too young"
	case a.NeededBy != "":
		return "an unfinished task names the archive"
	case a.State == model.ArchiveUnknown && a.UID == "":
		return "you may not read the volume; have an administrator run this command"
	case Deletable(a) != nil:
		return "the archive needs a manual step, which 'archive delete' names"
	case owner.Verdict == "" && owner.NamespaceGone:
		owner.Heir.Gone = true
	case owner.Verdict == "":
		return "the cluster is missing; --deleted-namespaces deletes the archive if its namespace is gone"
	case owner.Verdict != health.Healthy:
		return "the cluster is " + string(owner.Verdict)
	case owner.Busy:
		return "the cluster has an unfinished task"
	case owner.NamespaceCreated.After(a.Time):
		return "the namespace was created again, so the cluster may not have the data"
	}
	if objection := safety.PruneArchive(a, volumes, owner.Heir); objection != nil {
		return objection.Message
	}
	return ""
}
