package remedy

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ReleaseClaim returns the advice for a deleted PVC that only a finalizer keeps.
func (adv *Advisor) ReleaseClaim(c model.Claim) advice.Steps {
	return advice.Do("check or restart the controller of finalizer "+c.Finalizer+", and restart no other member. Only if it is gone for good",
		adv.Kubectl("patch pvc", c.Name).With("--type=merge -p", `{"metadata":{"finalizers":null}}`))
}

// GrowVolume returns the advice for a full volume. A task expands PVCs even without a quorum, because more space may bring the members
// back.
func (adv *Advisor) GrowVolume(m model.Member) advice.Steps {
	c, where := m.Claim.Value, phrase.NameNode(m)
	size := "SIZE"
	if c.Requested > 0 {
		size = phrase.Quantity(2 * c.Requested)
	}
	flags := "--size " + size
	if adv.Size() == 1 {
		flags += " --allow-downtime" // The StorageClass may be unable to expand a volume that is in use.
	}
	grow := adv.startTask(adv.listTaskPrerequisites(), "roll-volumes", flags)
	localVolume := c.Node != "" && c.Handle == ""
	switch {
	case m.Address != "":
		return advice.Do("free space on its disk, at " + m.Address)
	case facts.IsEphemeral(m.PodState.Value):
		return advice.Do("free space on " + where + ", and delete no pod: the data is on an emptyDir there, and lost with it")
	case adv.IsOnHosts(), m.Unclaimed:
		return advice.Do("free space on the disk of " + where + ", where its data is, or move the data directory to a larger one")
	case localVolume && adv.Cluster.Unmanaged == "" && !adv.Cluster.NoSet && c.Requested > 0:
		return advice.Lead("free space on the disk of node "+c.Node+", or grow that disk; only if the class of this local volume provides larger ones", grow)
	case localVolume:
		return advice.Do("free space on the disk of node " + c.Node + ", or grow that disk: Kubernetes can't grow local volume " + c.Volume)
	case adv.Cluster.Unmanaged != "" || adv.Cluster.NoSet:
		return advice.Do("grow its volume", adv.Kubectl("patch pvc", cmp.Or(c.Name, "CLAIM"), "-p", `{"spec":{"resources":{"requests":{"storage":"`+size+`"}}}}`))
	}
	return advice.Lead("grow the volumes", grow)
}

// UseFasterDisk returns the advice for a member that writes slowly. A new volume of the same StorageClass would be just as slow.
func (adv *Advisor) UseFasterDisk(m model.Member) advice.Steps {
	if class := m.Claim.Value.StorageClass; class != "" && adv.HasWorkload() {
		return advice.Lead("unless something else loads its disk or CPU, storage class "+class+" is too slow: move all volumes to a CLASS with a faster disk (SSD)", adv.Roll("roll-volumes", "--storage-class CLASS"))
	}
	return advice.Do("give it a faster disk (SSD) that nothing else loads, and enough CPU; longer --heartbeat-interval and --election-timeout only ease it")
}

// ExplainUnboundClaim says why a PVC gets no volume, and what to do.
func (adv *Advisor) ExplainUnboundClaim(c model.Claim) (why string, next advice.Steps) {
	said := phrase.OneLine(c.Trouble.Message)
	switch {
	case c.StorageClass == "":
		return cmp.Or(said, "it has no storage class, and no volume fits"), advice.Do("mark a storage class as the default, or create a volume for the claim", advice.Kubectl("get storageclass"))
	case strings.Contains(said, "storageclass") && strings.Contains(said, "not found"):
		return said, advice.Do("create storage class "+c.StorageClass+"; or name one that exists in the claim template, and delete this claim, which has no data", advice.Kubectl("get storageclass"))
	case c.Trouble.Reason == "ExternalProvisioning" && adv.Now.Sub(c.Created) < facts.FormingTime:
		return said, advice.Do("wait a few minutes for its volume")
	case c.Trouble.Reason == "ExternalProvisioning":
		return said, advice.Do("install the driver of storage class "+c.StorageClass+", or read the log of its controller", advice.Kubectl("get csidrivers"))
	case said != "":
		return said, advice.Do("resolve what the provisioner of storage class "+c.StorageClass+" reports", adv.Kubectl("describe pvc", c.Name))
	}
	return "storage class " + c.StorageClass, advice.Do("check that storage class "+c.StorageClass+" exists, and that its provisioner runs or a free volume fits", adv.Kubectl("describe pvc", c.Name))
}
