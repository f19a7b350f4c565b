package remedy

import (
	"fmt"
	"path"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These are the fixes for a volume that is full, slow, failing or not writable. The data is usually intact, so the fixes repair the storage
// first, and replace a member only as a last resort.

func (adv *Advisor) fixFullVolume(d diagnosis.Diagnosis) advice.Steps {
	next := adv.GrowVolume(d.Member)
	// A pod can have further PVCs, such as one for the WAL, and the diagnosis does not say which PVC is full.
	for _, c := range d.Member.OtherClaims {
		next = next.Do("this advice is for the database's PVC. If PVC " + c.Name + " is full instead, raise the storage request of that PVC")
	}
	if usage, _ := facts.LoggedUsage(d.Member); usage >= facts.QuotaWarning {
		then := "Do not stop there, because the database is also near its quota. When the members run, compact and defragment"
		if d.Container.NeverCompacts && adv.Cluster.Key.Kind == model.KindStatefulSet {
			then += ", and set --auto-compaction-retention"
		}
		next = next.Do(then)
	}
	return next
}

func (adv *Advisor) fixSlowDisk(d diagnosis.Diagnosis) advice.Steps {
	return adv.UseFasterDisk(d.Member)
}

// remountVolume is the fix for storage that fails. The data may be intact.
func (adv *Advisor) remountVolume(d diagnosis.Diagnosis) advice.Steps {
	p := d.Member.PodState.Value
	check := "check that the directory is on a writable volume, and repair the storage (see the kernel log of " + phrase.NameNode(d.Member) + ")"
	// Do not suggest deleting a pod that may not be recreated, or whose data is not on a PVC.
	if adv.Cluster.Unmanaged != "" || adv.Cluster.NoSet || p.EmptyDir || d.Member.Unclaimed {
		return advice.Do(check)
	}
	// Offer a replacement only if the other members keep a quorum and have the original data, and no preStop hook removes the member.
	if adv.CanServeWithout(d.Member) && adv.Size() > 2 && !d.Container.LeavesOnStop && adv.KeepOnlyCopy(d.Member) == nil {
		return advice.Lead(check, numberSteps(advice.Do("delete the pod to mount the volume again. A restart of the container is not enough", adv.deletePods(d.Member)).
			Then(advice.Lead("only if that does not help, give the member a new volume", adv.Replace(d.Member)))))
	}
	if facts.HasRemovalHook(d.Member) {
		return advice.Do(check+". Do not delete the PVC. Only a new pod remounts the volume, but the preStop hook can remove the member. "+
			"Delete only this pod, then run doctor again", adv.deletePods(d.Member))
	}
	return advice.Do(check+". Do not delete the PVC. After the repair, delete the failing pods to mount their volumes again", adv.deleteAlike(d))
}

// fixVolumeOwner is the fix for a volume to which the container's user may not write.
func (adv *Advisor) fixVolumeOwner(d diagnosis.Diagnosis) advice.Steps {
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
	case adv.IsOnHosts():
		return advice.Do("on " + phrase.NameNode(d.Member) + ", let " + user + " write to " + path.Dir(d.Detail+"/") + ". Check the directory's owner (chown -R) and SELinux label")
	case p.FSGroup != 0:
		// fsGroup is set already, and has had no effect.
		return advice.Do(chown + ", because this storage ignores fsGroup, as NFS and hostPath do. The pods then start automatically")
	case c.User == 0 || adv.changeOutsideSet(d, "") != nil:
		// A patch needs a known user ID other than root, and a StatefulSet that the user can change directly.
		return advice.Do(chown + ", or set securityContext.fsGroup")
	default:
		return advice.Lead("set fsGroup, or on NFS and hostPath "+chown, adv.patchPods(d, fmt.Sprintf(`"securityContext":{"fsGroup":%d}`, c.User)))
	}
}
