package estimate

import (
	"slices"
	"time"
)

const (
	// podRestart is the time that Kubernetes needs to stop a pod, bind its PVCs and start the replacement pod.
	podRestart = 4 * time.Second
	// attachReport is the wait that an attachable disk adds to a pod's start. The kubelet mounts such a disk only after it has reported the disk
	// in the status of its node, which it does every 10 seconds.
	attachReport = 10 * time.Second
	// cloudOperation is the time that a cloud needs to create and attach a disk, or to enlarge one.
	cloudOperation = 20 * time.Second
	// learnerWait is how long a learner with little data waits for its promotion. The backup sidecar of etcd-druid waits longer.
	learnerWait, sidecarLearnerWait = 5 * time.Second, 35 * time.Second

	// usualWAL is the size of the WAL files that etcd keeps. The WAL is larger if few, large requests were written since etcd's last snapshot.
	usualWAL = 6 * 64 << 20
)

// attachableDrivers are the storage drivers of the large clouds whose disks must be attached to a node.
var attachableDrivers = []string{
	"ebs.csi.aws.com", "ebs.csi.eks.amazonaws.com", "kubernetes.io/aws-ebs",
	"pd.csi.storage.gke.io", "kubernetes.io/gce-pd",
	"disk.csi.azure.com", "kubernetes.io/azure-disk",
	"cinder.csi.openstack.org", "kubernetes.io/cinder",
	"csi.vsphere.vmware.com", "diskplugin.csi.alibabacloud.com", "csi.hetzner.cloud", "dobs.csi.digitalocean.com",
}

// IsAttachable reports whether a provisioner is known to create disks that must be attached to a node.
func IsAttachable(provisioner string) bool { return slices.Contains(attachableDrivers, provisioner) }

// Member has the facts that decide how long a task takes for one member. The zero value is an empty member on a local disk.
type Member struct {
	// Database is the size of the database in bytes.
	Database int64
	// ReadyTakes is the time that the pod's init containers and probes need until the pod is ready.
	ReadyTakes time.Duration
	// Attachable is true if the member's new volume must be attached to its node.
	Attachable bool
	// SingleMount is true if no second pod can mount the volume, so that all data is copied while the member is down.
	SingleMount bool
	// Sidecar is true if the backup sidecar of etcd-druid adds the member to the cluster.
	Sidecar bool
	// LastPass is the duration of a copy's last pass, as predicted from the earlier passes. It is 0 until a copier reports a prediction.
	LastPass time.Duration
	// Previous is the task's measurement for the previously copied member. It is nil for the first member.
	Previous *Measured
}

// Measured is what the copy of a member has taken.
type Measured struct {
	// Database is the size of that member's database in bytes.
	Database int64
	// Down is the time from the stop until the member voted again. LastPass is the part of it that the last pass took.
	Down, LastPass time.Duration
}

// Start returns the time from the start of the pod until the member serves. etcd reads its whole database when it starts, and a new volume need not
// be in the page cache. The delay of a probe passes meanwhile.
func (m Member) Start() time.Duration { return max(timeFor(m.Database, diskRate), m.ReadyTakes) }

// Restart returns how long the member is down if the pod is replaced and the volume is kept.
func (m Member) Restart() time.Duration { return podRestart + m.Start() }

// NewVolume returns the time until a pod runs with a new volume.
func (m Member) NewVolume() time.Duration {
	if m.Attachable {
		return HelperPod + cloudOperation
	}
	return HelperPod
}

// Expansion returns the time for enlarging the member's volume in place.
func (m Member) Expansion() time.Duration {
	if m.Attachable {
		return cloudOperation
	}
	return time.Second
}

// data returns the bytes of the database and the WAL.
func (m Member) data() int64 { return m.Database + min(m.Database, usualWAL) }

// BackgroundCopy returns the time for the part of a copy during which the member still runs. The second pass reads the database again.
func (m Member) BackgroundCopy() time.Duration {
	if m.SingleMount {
		return m.NewVolume()
	}
	return m.NewVolume() + timeFor(m.data(), backgroundRate) + timeFor(m.Database, diskRate)
}

// FinalCopy returns the time for the part of a copy during which the member is stopped.
func (m Member) FinalCopy() time.Duration {
	switch {
	case m.LastPass > 0 && !m.SingleMount:
		return m.LastPass
	case m.Previous != nil:
		return max(m.Previous.LastPass+timeFor(m.Database, diskRate)-timeFor(m.Previous.Database, diskRate), 0)
	case m.SingleMount:
		return podRestart + timeFor(m.data(), diskRate) // The copier's pod can start only after the member's pod has ended.
	}
	return timeFor(m.Database, diskRate)
}

// RestartOnCopy returns the downtime of a copy without its last pass.
func (m Member) RestartOnCopy() time.Duration {
	if p := m.Previous; p != nil {
		// The measurement includes what the model cannot know, such as the number of keys, the size of the WAL and the load of the nodes.
		measured := p.Down - p.LastPass + timeFor(m.Database, diskRate) - timeFor(p.Database, diskRate)
		return max(measured, m.ReadyTakes, time.Second)
	}
	// A slow last pass shows that the disk is slower than assumed, and etcd reads from a similar disk.
	restart := podRestart + max(m.Start(), m.LastPass)
	if m.Attachable {
		restart += attachReport
	}
	return restart
}

// CopyDowntime returns how long the member is down while its volume is copied.
func (m Member) CopyDowntime() time.Duration {
	return (m.FinalCopy() + m.RestartOnCopy()).Round(time.Second)
}

// CachedCopyDowntime is CopyDowntime for a database that is in the page cache. A plan cannot know whether it is.
func (m Member) CachedCopyDowntime() time.Duration {
	m.LastPass = max(timeFor(m.Database, cacheRate), time.Millisecond)
	return m.CopyDowntime()
}

// Rejoin returns the time from a member's stop until the member votes again, if the data comes from the leader.
func (m Member) Rejoin() time.Duration {
	wait := learnerWait
	if m.Sidecar {
		wait = sidecarLearnerWait
	}
	catchUp := wait + timeFor(m.Database, diskRate) + timeFor(m.Database, cacheRate) // The member writes the database, and reads it again.
	return podRestart + max(catchUp, m.ReadyTakes)
}
