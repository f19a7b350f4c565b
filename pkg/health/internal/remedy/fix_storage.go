package remedy

import (
	"fmt"
	"path"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
)

// These are the fixes for a volume that is full, slow, failing or not writable.

func (adv *Advisor) fixFullVolume(d diagnosis.Diagnosis) advice.Steps {
	next := adv.GrowVolume(d.Member)
	for _, c := range d.Member.OtherClaims {
		next = next.Do("that is for the database's claim; if " + c.Name + " is the full one, raise its request instead")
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
	if adv.Cluster.Unmanaged != "" || adv.Cluster.NoSet || p.EmptyDir || d.Member.Unclaimed {
		return advice.Do(check)
	}
	if adv.CanServeWithout(d.Member) && adv.Size() > 2 && !d.Container.LeavesOnStop && adv.KeepOnlyCopy(d.Member) == nil {
		return advice.Lead(check, numberSteps(advice.Do("mount it again, which a restart of the container does not do", adv.deletePods(d.Member)).
			Then(advice.Lead("only if that does not help, give it a new volume", adv.Replace(d.Member)))))
	}
	return advice.Do(check+", and keep the claim; then mount it again", adv.deleteAlike(d))
}

// fixVolumeOwner is the fix for a volume to which the container's user may not write.
func (adv *Advisor) fixVolumeOwner(d diagnosis.Diagnosis) advice.Steps {
	p, c := d.Member.PodState.Value, d.Container
	user := "the container's user"
	if c.User != 0 {
		user = fmt.Sprint("user ", c.User)
	}
	if c.Name != p.Etcd.Name && strings.Contains(d.Quote.Text, "chown") {
		return advice.Do("the storage forbids chown, as NFS with root_squash does: set the volume's owner on the storage server, and leave out container " + c.Name)
	}
	chown := "make " + user + " the owner of the volume (chown -R"
	if c.Bitnami {
		chown += "; chart value volumePermissions.enabled=true does that"
	}
	switch chown += ")"; {
	case adv.IsOnHosts():
		return advice.Do("on " + phrase.NameNode(d.Member) + ", let " + user + " write to " + path.Dir(d.Detail+"/") + ": check its owner (chown -R) and its SELinux label")
	case p.FSGroup != 0:
		return advice.Do(chown + ": this storage ignores fsGroup, as NFS and hostPath do. The pods then start by themselves")
	case c.User == 0 || adv.changeOutsideSet(d, "") != nil:
		return advice.Do(chown + ", or set securityContext.fsGroup")
	default:
		return advice.Lead("set fsGroup, or on NFS and hostPath "+chown, adv.patchPods(d, fmt.Sprintf(`"securityContext":{"fsGroup":%d}`, c.User)))
	}
}
