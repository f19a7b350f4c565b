package remedy

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These are the fixes for a volume that is full, slow, failing or not writable. The data is usually intact, so the fixes repair the storage
// first, and replace a member only as a last resort.

// storageFixes has the fixes for a volume or a database that cannot be written.
type storageFixes struct {
	*facts.Facts
	commands     *Commands
	volumes      *Volumes
	replacement  *Replacement
	originalData *OriginalData
	failingPods  *FailingPods
	quota        *Quota
	singlePod    *singlePod
}

func (sf *storageFixes) fixFullVolume(d diagnosis.Diagnosis) advice.Steps {
	next := sf.volumes.GrowVolume(d.Member)
	// A pod can have further PVCs, such as one for the WAL, and the diagnosis does not say which PVC is full.
	for _, c := range d.Member.OtherClaims {
		next = next.Do("this advice is for the database's PVC. If PVC " + c.Name + " is full instead, raise the storage request of that PVC")
	}
	if usage, _ := facts.LoggedUsage(d.Member); usage >= facts.QuotaWarning {
		then := "Do not stop there, because the database is also near its quota. When the members run, compact and defragment"
		if d.Container.NeverCompacts && sf.Cluster.Key.Kind == model.KindStatefulSet {
			then += ", and set --auto-compaction-retention"
		}
		next = next.Do(then).That(advice.Prohibits)
	}
	return next
}

func (sf *storageFixes) fixSlowDisk(d diagnosis.Diagnosis) advice.Steps {
	return sf.volumes.UseFasterDisk(d.Member)
}

// remountVolume is the fix for storage that fails. The data may be intact.
func (sf *storageFixes) remountVolume(d diagnosis.Diagnosis) advice.Steps {
	p := d.Member.PodState.Value
	check := "check that the directory is on a writable volume, and repair the storage (see the kernel log of " + phrase.NameNode(d.Member) + ")"
	// Do not suggest deleting a pod that may not be recreated, or whose data is not on a PVC.
	if sf.Cluster.Unmanaged != "" || sf.Cluster.NoSet || p.EmptyDir || d.Member.Unclaimed {
		return advice.Do(check)
	}
	// Offer a replacement only if the other members keep a quorum and have the original data, and no preStop hook removes the member.
	if sf.CanServeWithout(d.Member) && sf.Size() > 2 && !d.Container.LeavesOnStop && sf.originalData.KeepOnlyCopy(d.Member) == nil {
		return advice.Lead(check, numberSteps(advice.Do("delete the pod to mount the volume again. A restart of the container is not enough", sf.commands.DeletePodsOf(d.Member)).
			Then(advice.Lead("only if that does not help, give the member a new volume", sf.replacement.Replace(d.Member)))).Later())
	}
	if facts.HasRemovalHook(d.Member) {
		return advice.Do(check+". Do not delete the PVC. Only a new pod remounts the volume, but the preStop hook can remove the member. "+
			"Delete only this pod, then run doctor again", sf.commands.DeletePodsOf(d.Member))
	}
	return advice.Do(check + ". Do not delete the PVC").
		Then(advice.Do("After the repair, delete the failing pods to mount their volumes again", sf.failingPods.deleteAlike(d)).Later())
}

// fixVolumeOwner is the fix for a volume to which the container's user may not write.
func (sf *storageFixes) fixVolumeOwner(d diagnosis.Diagnosis) advice.Steps {
	p, c := d.Member.PodState.Value, d.Container
	user := "the container's user"
	if c.User != 0 {
		user = fmt.Sprint("user ", c.User)
	}
	// An init container that is meant to set the owner has failed itself.
	if c.Name != p.Etcd.Name && strings.Contains(d.Quote.Text, "chown") {
		return advice.Do("the storage forbids chown, as NFS with root_squash does. Set the volume's owner on the storage server, and remove container " + c.Name)
	}
	chown := "make " + user + " the owner of the volume (chown -R"
	if c.Bitnami {
		chown += "; chart value volumePermissions.enabled=true does that"
	}
	switch chown += ")"; {
	case sf.IsOnHosts():
		return sf.fixDirectoryOwner(d, user)
	case p.FSGroup != 0:
		// fsGroup is set already, and has had no effect.
		return advice.Do(chown + ", because this storage ignores fsGroup, as NFS and hostPath do. The pods then start automatically")
	case c.User == 0 || sf.failingPods.changeOutsideSet(d, "") != nil:
		// A patch needs a known user ID other than root, and a StatefulSet that the user can change directly.
		return advice.Do(chown + ", or set securityContext.fsGroup").That(advice.ChangesTemplate)
	default:
		return advice.Lead("set fsGroup, or on NFS and hostPath "+chown, sf.failingPods.patchPods(d, fmt.Sprintf(`"securityContext":{"fsGroup":%d}`, c.User)))
	}
}

// fixDirectoryOwner is the fix for a member without a known PVC. A log alone does not show whether its paths are those of a machine or of a container.
func (sf *storageFixes) fixDirectoryOwner(d diagnosis.Diagnosis, user string) advice.Steps {
	write := "let " + user + " write to " + cmp.Or(d.Detail, "etcd's data directory")
	if d.Member.PodState.Source == model.SourceLog && sf.Distribution() == nil {
		return advice.Do(write + ". In a pod, set securityContext.fsGroup, or change the volume's owner. Otherwise, check that directory's owner and SELinux label")
	}
	return advice.Do("on " + phrase.NameNode(d.Member) + ", " + write + ". Check the directory's owner (chown -R) and SELinux label")
}

// fixFullDatabase is the fix for a database that has reached its quota.
func (sf *storageFixes) fixFullDatabase(d diagnosis.Diagnosis) advice.Steps {
	// etcd exits without being killed, so the member cannot be compacted or defragmented until it starts with a higher quota.
	if d.Container.State != "Running" && d.KilledBy == "" {
		return sf.singlePod.raiseQuotaOfOne(d.Member)
	}
	return sf.quota.SuspendProbes().Or(sf.quota.endAlarm(d))
}
