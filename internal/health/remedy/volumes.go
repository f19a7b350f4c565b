package remedy

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The repair of a full, slow or unbound volume depends on the kind of storage. For example, a task can grow a provisioned volume, but not a
// node's own disk. Several findings share this advice.

// Volumes advises on PVCs and their volumes.
type Volumes struct {
	*facts.Facts
	commands *Commands
	tasks    *Tasks
}

// KeepEndangeredVolumes returns the advice for a PVC that is being deleted. The command covers the volumes of all such PVCs, because doctor
// prints the advice of similar findings only once. replace continues a sentence with the steps that give the member new volumes.
func (vl *Volumes) KeepEndangeredVolumes(replace advice.Steps) advice.Steps {
	all, volumes := vl.ListEndangeredVolumes()
	warning := advice.Do("the member is about to lose its data. Do not restart any other member")
	then := advice.Do("Then follow 'explain ClaimTerminating'")
	if vl.IsQuorumOnTerminatingClaims() { // The steps of that page stop all members.
		then = advice.Do("Then bind the volumes to new PVCs as 'explain ClaimTerminating' describes").Needing(advice.Restart)
	}
	const leave = "do not delete or restart any pod. "
	switch {
	case len(all) == 0:
		return warning
	case len(volumes) == 0 && !vl.IsQuorumOnTerminatingClaims():
		return advice.Lead("the volume is kept, because its reclaim policy is Retain. Stop whatever deletes PVCs, and then replace the member", replace)
	case len(volumes) == 0:
		return advice.Do(leave + "The volume is kept, because its reclaim policy is Retain").Then(then)
	case len(all) > 1 || vl.IsQuorumOnTerminatingClaims():
		return advice.Do(leave+"Keep the volumes with this command", advice.RetainVolumes(volumes...)).That(advice.ProtectsData).Then(then)
	}
	return warning.Do("Keep the volume and its data with this command (the PVC is still deleted)", advice.RetainVolumes(volumes...)).That(advice.ProtectsData).Then(then)
}

// ReleaseClaim returns the advice for a deleted PVC that only a finalizer keeps.
func (vl *Volumes) ReleaseClaim(c model.Claim) advice.Steps {
	return advice.Do("check or restart the controller of finalizer "+c.Finalizer+". Do not restart any other member. Only if that controller is "+
		"permanently gone, remove the PVC's finalizers",
		vl.commands.Kubectl("patch pvc", c.Name).With("--type=merge -p", `{"metadata":{"finalizers":null}}`))
}

// GrowVolume returns the advice for a full volume. A task expands PVCs even without a quorum, because more space may bring the members
// back.
func (vl *Volumes) GrowVolume(m model.Member) advice.Steps {
	c, where := m.Claim.Value, phrase.NameNode(m)
	size := "SIZE"
	if c.Requested > 0 {
		size = phrase.Quantity(2 * c.Requested)
	}
	flags := "--size " + size
	if vl.Size() == 1 {
		flags += " --allow-downtime" // The StorageClass may be unable to expand a volume that is in use.
	}
	grow := vl.tasks.startTask(nil, "roll-volumes", flags)
	// A volume that is tied to a node and has no CSI handle is a directory or disk of that node, which no driver can expand.
	localVolume := c.Node != "" && c.Handle == ""
	switch {
	case m.Address != "":
		return advice.Do("free space on the member's disk at " + m.Address)
	case facts.IsEphemeral(m.PodState.Value):
		return advice.Do("free space on " + where + ". Do not delete any pod. The data is on an emptyDir, and would be lost with the pod")
	case vl.IsOnHosts(), m.Unclaimed:
		return advice.Do("free space on the disk of " + where + ", which has the member's data, or move the data directory to a larger disk")
	case localVolume && vl.Cluster.Unmanaged == "" && !vl.Cluster.NoSet && c.Requested > 0:
		return advice.Lead("free space on the disk of node "+c.Node+", or grow that disk. Only if the StorageClass of this local volume provides larger "+
			"volumes, you can roll the volumes instead", grow)
	case localVolume:
		return advice.Do("free space on the disk of node " + c.Node + ", or grow that disk: Kubernetes can't grow local volume " + c.Volume)
	case vl.Cluster.Unmanaged != "" || vl.Cluster.NoSet:
		// A task needs a StatefulSet, so the user expands the PVC directly.
		return advice.Do("grow the member's volume", vl.commands.Kubectl("patch pvc", cmp.Or(c.Name, "CLAIM"), "-p", `{"spec":{"resources":{"requests":{"storage":"`+size+`"}}}}`))
	}
	return advice.Lead("grow the volumes", grow)
}

// UseFasterDisk returns the advice for a member that writes slowly. A new volume of the same StorageClass would be just as slow.
func (vl *Volumes) UseFasterDisk(m model.Member) advice.Steps {
	if class := m.Claim.Value.StorageClass; class != "" && vl.HasWorkload() {
		return advice.Lead("unless something else loads the member's disk or CPU, storage class "+class+" is too slow. Move all volumes to a StorageClass with a faster disk (SSD)", vl.tasks.Roll("roll-volumes", "--storage-class CLASS"))
	}
	return advice.Do("give the member a faster disk (a dedicated SSD) and enough CPU. A longer --heartbeat-interval and --election-timeout only ease the symptoms")
}

// ExplainUnboundClaim says why a PVC gets no volume, and what to do.
func (vl *Volumes) ExplainUnboundClaim(c model.Claim) (why string, next advice.Steps) {
	said := phrase.OneLine(c.Trouble.Message)
	switch {
	case c.StorageClass == "":
		return cmp.Or(said, "the PVC has no storage class, and no volume matches"), advice.Do("mark a storage class as the default, or create a volume for the PVC", advice.Kubectl("get storageclass"))
	case strings.Contains(said, "storageclass") && strings.Contains(said, "not found"):
		return said, advice.Do("create storage class "+c.StorageClass+". Alternatively, name an existing class in the volumeClaimTemplate, and delete this "+
			"PVC, which has no data. To list the classes", advice.Kubectl("get storageclass"))
	// ExternalProvisioning is normal for a new PVC. If the wait lasts, the driver is missing or failing.
	case c.Trouble.Reason == "ExternalProvisioning" && vl.Now.Sub(c.Created) < facts.FormingTime:
		return said, advice.Do("wait a few minutes for the volume to be provisioned")
	case c.Trouble.Reason == "ExternalProvisioning":
		return said, advice.Do("install the driver of storage class "+c.StorageClass+", or read the log of its controller", advice.Kubectl("get csidrivers"))
	case said != "":
		return said, advice.Do("resolve what the provisioner of storage class "+c.StorageClass+" reports", vl.commands.Kubectl("describe pvc", c.Name))
	}
	return "storage class " + c.StorageClass, advice.Do("check that storage class "+c.StorageClass+" exists, and that its provisioner runs or a free volume fits", vl.commands.Kubectl("describe pvc", c.Name))
}
