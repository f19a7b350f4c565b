package remedy

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Many fixes change the pod template. These functions apply such a change to the failing pods only, because restarting a healthy member
// could cost the quorum.

// deleteAlike returns the command that recreates the pods which fail for the same cause.
func (adv *Advisor) deleteAlike(d diagnosis.Diagnosis) advice.Command {
	return adv.deletePods(adv.diagnoser.SelectAlike(d)...).With(IgnoreNotFound)
}

// changeOutsideSet returns the advice for a change that cannot simply be made in the StatefulSet, for example because an operator owns the
// StatefulSet. Otherwise it returns nil.
func (adv *Advisor) changeOutsideSet(d diagnosis.Diagnosis, change string) advice.Steps {
	switch owner, p := adv.Cluster.Set.Value.Owner, d.Member.PodState.Value; {
	case adv.IsOnHosts():
		return advice.Do(change + ". Make the change on " + phrase.NameNode(d.Member) + ", in " + adv.locateHostSettings())
	case p.EmptyDir && facts.MayHaveBeenReady(p) && !adv.isAnyOtherReady(d) && !adv.diagnoser.IsDataGone(d.Member):
		// This pod may have served and no other member is ready, so the emptyDir may hold the last copy of the data.
		return advice.Do(change + ". Before you make the change, copy the pod's emptyDir on node " + p.Node + ", because replacing the pod deletes the data")
	case adv.Cluster.Unmanaged != "" || adv.Cluster.NoSet:
		return advice.Do(change + ". Make the change where pod " + d.Member.Pod + " is defined. Do not restart any other pod")
	case adv.Cluster.Key.Kind == model.KindEtcd:
		return advice.Do(change+". Make the change in the Etcd resource, and have etcd-druid apply the change", adv.AnnotateEtcd(ReconcileAnnotation))
	case owner != "":
		return advice.Do(change + ". Make the change in " + owner + ", which manages the StatefulSet. Do not restart any other pod")
	case adv.HasEphemeralData() && adv.isAnyOtherReady(d):
		return advice.Do(change + ". Do not make the change before you have saved a snapshot. A new template replaces the pods, and their data is on an emptyDir")
	default:
		return nil
	}
}

func (adv *Advisor) isAnyOtherReady(d diagnosis.Diagnosis) bool {
	return len(adv.SelectOthers(d.Member, func(o model.Member) bool { return o.PodState.Value.Etcd.Ready })) > 0
}

// editPods says how to make a change so that only the failing pods restart.
func (adv *Advisor) editPods(d diagnosis.Diagnosis, change string) advice.Steps {
	if next := adv.changeOutsideSet(d, change); next != nil {
		return next
	}
	set, name := adv.Cluster.Set.Value, adv.Cluster.Key.Name
	switch revision := d.Member.PodState.Value.RevisionHash; {
	case revision != "" && set.UpdateRevision != "" && revision != set.UpdateRevision:
		// The pod is older than the template. The user may have made the change already, because a rollout can hang on an unready pod.
		return advice.Do(change+". If the template already has this change, delete only the failing pods", adv.deleteAlike(d))
	case set.CurrentRevision != set.UpdateRevision && adv.isAnyOtherReady(d) && !adv.HasOldTemplateSameImage(d.Member):
		// A rollout has reached this pod while another member is still ready, so the new template is the likely cause.
		return advice.Do(change+". Do not delete any other pod").Do("To roll back", adv.UndoSet(), adv.deleteAlike(d))
	case adv.isAnyOtherReady(d) && !adv.setOnDelete().IsZero():
		return advice.Do(change+". Before you make the change, set updateStrategy to OnDelete, so that healthy members do not restart. "+
			"Afterwards, delete only the failing pods", adv.deleteAlike(d))
	default:
		// No healthy member can be restarted: either none is ready, or the strategy is OnDelete.
		return advice.Do(change, adv.Kubectl("edit statefulset", name), adv.deleteAlike(d))
	}
}

// LetScriptLogIn advises how Bitnami's start script gets past an etcd that requires a login for the script's queries.
func (adv *Advisor) LetScriptLogIn(m model.Member) advice.Steps {
	return adv.editPods(diagnosis.Diagnosis{Member: m, Container: m.PodState.Value.Etcd},
		"if the container keeps failing, give the container the variable ETCDCTL_USER with the value root:PASSWORD (chart value extraEnvVars)")
}

// patchPods continues a sentence with the commands that patch the pod template, and restart only the failing pods.
func (adv *Advisor) patchPods(d diagnosis.Diagnosis, patch string) advice.Steps {
	note, strategy := "", ""
	if !adv.setOnDelete().IsZero() && adv.isAnyOtherReady(d) {
		note, strategy = " (the patch also sets OnDelete, so that healthy members do not restart)", `"updateStrategy":{"type":"OnDelete","rollingUpdate":null},`
	}
	return advice.Do(note, adv.patchSet(fmt.Sprintf(`{"spec":{%s"template":{"spec":{%s}}}}`, strategy, patch)), adv.deleteAlike(d))
}

// patchContainer is patchPods for fields of the failing container.
func (adv *Advisor) patchContainer(d diagnosis.Diagnosis, fields string) advice.Steps {
	list := "containers"
	if d.Container.Name == d.Member.PodState.Value.Init.Name {
		list = "initContainers"
	}
	return adv.patchPods(d, fmt.Sprintf(`%q:[{"name":%q,%s}]`, list, d.Container.Name, fields))
}
