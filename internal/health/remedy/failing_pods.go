package remedy

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Many fixes change the pod template. These functions apply such a change to the failing pods only, because restarting a healthy member
// could cost the quorum. The gate for printed commands adds the update strategy OnDelete where it is needed.

// FailingPods applies a change of the pod template to the failing pods only.
type FailingPods struct {
	*facts.Facts
	diagnoser *diagnosis.Diagnoser
	commands  *Commands
	hosts     *Hosts
	druid     *Druid
}

// deleteAlike returns the command that recreates the pods which fail for the same cause.
func (fp *FailingPods) deleteAlike(d diagnosis.Diagnosis) advice.Command {
	return fp.commands.DeletePodsOf(fp.diagnoser.SelectAlike(d)...).With(IgnoreNotFound)
}

// changeOutsideSet returns the advice for a change that cannot simply be made in the StatefulSet, for example because an operator owns the
// StatefulSet. Otherwise it returns nil.
func (fp *FailingPods) changeOutsideSet(d diagnosis.Diagnosis, change string) advice.Steps {
	switch owner, p := fp.Cluster.Set.Value.Owner, d.Member.PodState.Value; {
	case fp.IsOnHosts():
		return advice.Do(change + ". Make the change on " + phrase.NameNode(d.Member) + ", in " + fp.hosts.locateHostSettings()).That(advice.OnMachine)
	case p.EmptyDir && facts.MayHaveBeenReady(p) && !fp.isAnyOtherReady(d) && !fp.diagnoser.IsDataGone(d.Member):
		// This pod may have served and no other member is ready, so the emptyDir may hold the last copy of the data.
		return advice.Do(change + ". Before you make the change, copy the pod's emptyDir on node " + p.Node + ", because replacing the pod deletes the data")
	case fp.Cluster.Unmanaged != "" || fp.Cluster.NoSet:
		return advice.Do(change + ". Make the change where pod " + d.Member.Pod + " is defined. Do not restart any other pod")
	case fp.Cluster.Key.Kind == model.KindEtcd:
		return fp.druid.changeEtcd(change + ". Make the change in the Etcd resource")
	case owner != "":
		return advice.Do(change + ". Make the change in " + owner + ", which manages the StatefulSet. Do not restart any other pod").
			That(advice.ChangesTemplate)
	case fp.HasEphemeralData() && fp.isAnyOtherReady(d):
		return advice.Do(change + ". Do not make the change before you have saved a snapshot. A new template replaces the pods, and their data is on an emptyDir")
	default:
		return nil
	}
}

func (fp *FailingPods) isAnyOtherReady(d diagnosis.Diagnosis) bool {
	return len(fp.SelectOthers(d.Member, func(o model.Member) bool { return o.PodState.Value.Etcd.Ready })) > 0
}

// editPods says how to make a change so that only the failing pods restart.
func (fp *FailingPods) editPods(d diagnosis.Diagnosis, change string) advice.Steps {
	if next := fp.changeOutsideSet(d, change); next != nil {
		return next
	}
	set := fp.Cluster.Set.Value
	switch revision := d.Member.PodState.Value.RevisionHash; {
	case revision != "" && set.UpdateRevision != "" && revision != set.UpdateRevision:
		// The pod is older than the template. The user may have made the change already, because a rollout can hang on an unready pod.
		return advice.Do(change).That(advice.ChangesTemplate).Do("If the template already has this change, delete only the failing pods", fp.deleteAlike(d))
	case set.CurrentRevision != set.UpdateRevision && fp.isAnyOtherReady(d) && !fp.HasOldTemplateSameImage(d.Member):
		// A rollout has reached this pod while another member is still ready, so the new template is the likely cause.
		return advice.Do(change+". Do not delete any other pod").That(advice.ChangesTemplate).Do("To roll back", fp.commands.UndoSet(), fp.deleteAlike(d))
	default:
		return advice.Do(change, fp.commands.editSet(), fp.deleteAlike(d))
	}
}

// LetScriptLogIn advises how Bitnami's start script gets past an etcd that requires a login for the script's queries.
func (fp *FailingPods) LetScriptLogIn(m model.Member) advice.Steps {
	return fp.editPods(diagnosis.Diagnosis{Member: m, Container: m.PodState.Value.Etcd},
		"if the container keeps failing, give the container the variable ETCDCTL_USER with the value root:PASSWORD (chart value extraEnvVars)")
}

// patchPods continues a sentence with the commands that patch the pod template, and restart only the failing pods.
func (fp *FailingPods) patchPods(d diagnosis.Diagnosis, patch string) advice.Steps {
	return advice.Do("", advice.PatchPodSpec(fp.Cluster.Key, patch), fp.deleteAlike(d))
}

// patchContainer is patchPods for fields of the failing container.
func (fp *FailingPods) patchContainer(d diagnosis.Diagnosis, fields string) advice.Steps {
	list := "containers"
	if d.Container.Name == d.Member.PodState.Value.Init.Name {
		list = "initContainers"
	}
	return fp.patchPods(d, fmt.Sprintf(`%q:[{"name":%q,%s}]`, list, d.Container.Name, fields))
}

// fixInTemplate returns a fix for which the user edits the pod template. $1 stands for Diagnosis.Detail.
func (fp *FailingPods) fixInTemplate(change string) fix {
	return func(d diagnosis.Diagnosis) advice.Steps {
		if fp.IsAwaitingDruid() {
			return advice.Do("etcd-druid has not applied the last change to the StatefulSet, so the configuration may be newer than the pods. "+
				"Do not restart any other member, because that member may fail too. Find out what blocks the update", fp.druid.ReadDruidErrors())
		}
		return fp.editPods(d, strings.ReplaceAll(change, "$1", d.Detail))
	}
}

// fixVersion is fixInTemplate for a change of etcd's version. Except for kubeadm, a distribution has no setting for that version.
func (fp *FailingPods) fixVersion(change string) fix {
	return func(d diagnosis.Diagnosis) advice.Steps {
		if from := fp.Distribution(); fp.IsOnHosts() && from != nil && from != distribution.Kubeadm {
			return advice.Do(change + ". The release of " + from.Name + " determines that version, so change the release on " + phrase.NameNode(d.Member))
		}
		return fp.fixInTemplate(change)(d)
	}
}
