package remedy

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These are the fixes for a container that cannot start, or that is killed. The data is intact in these cases, so the fixes change only the
// image, the memory limit or a probe.

// containerFixes has the fixes for a container that cannot start or is killed.
type containerFixes struct {
	*facts.Facts
	commands     *Commands
	druid        *Druid
	failingPods  *FailingPods
	singlePod    *singlePod
	networkFixes *networkFixes
}

func (cf *containerFixes) fixImagePull(d diagnosis.Diagnosis) advice.Steps {
	const change = "correct the image or its pull secret, or let the node reach the registry"
	if cf.failingPods.changeOutsideSet(d, "") != nil {
		return advice.Do(change+". To see the registry's response", cf.commands.Kubectl("describe pod", d.Member.Pod)).That(advice.ChangesTemplate)
	}
	return cf.failingPods.editPods(d, change)
}

func (cf *containerFixes) useLegacyImage(d diagnosis.Diagnosis) advice.Steps {
	image := "docker.io/bitnamilegacy/" + d.Detail
	change := "use " + image + ", which gets no updates, or a copy of your own"
	return cf.failingPods.changeOutsideSet(d, change).Or(advice.Lead(change, cf.failingPods.patchContainer(d, fmt.Sprintf(`"image":%q`, image))))
}

// fixUnknownArgument is the fix for a flag or a command that a program does not have. If etcdctl rejects a flag, etcd may still need the flag
// of the same name. Without the flag, a tool in any container may also skip its work, such as a restore.
func (cf *containerFixes) fixUnknownArgument(d diagnosis.Diagnosis) advice.Steps {
	isFromEtcd := d.Container.Name == d.Member.PodState.Value.Etcd.Name && d.NameTool() == ""
	if d.Name == diagnosis.UnknownFlag && isFromEtcd {
		return cf.failingPods.fixInTemplate("remove or rename option --$1")(d)
	}
	return cf.failingPods.fixInTemplate("keep etcd's own flags, and do not just remove the option. Correct the call of etcdctl or another tool, " +
		"or use the image that the script was made for. " +
		"Since 3.6, only etcdutl restores and inspects snapshots, and works on a data directory")(d)
}

// raiseMemory is the fix for a container that runs out of memory.
func (cf *containerFixes) raiseMemory(d diagnosis.Diagnosis) advice.Steps {
	// The real need is unknown, so the advice doubles the limit. Without a limit, 2Gi is only a starting point.
	c, more := d.Container, "2Gi"
	if c.MemoryLimit > 0 {
		more = raiseMemoryLimit(cf.Facts, c)
	}
	switch isEtcd := c.Name == d.Member.PodState.Value.Etcd.Name; {
	case isEtcd && c.MemoryLimit > 0: // Adding a limit to an etcd that has none could only get etcd killed sooner.
		return cf.singlePod.raiseMemoryOfOne(d.Member)
	case !isEtcd && cf.Cluster.Key.Kind == model.KindEtcd: // This is the backup sidecar.
		patch := fmt.Sprintf(`{"spec":{"backup":{"resources":{"limits":{"memory":%q}}}}}`, more)
		return advice.Do("give the container more memory in spec.backup.resources", cf.commands.Kubectl("patch etcd", cf.Cluster.Key.Name).With("--type merge -p", patch), cf.druid.AnnotateEtcd(ReconcileAnnotation)).
			That(advice.ChangesTemplate)
	case c.MemoryLimit == 0:
		return advice.Do("the container has no memory limit, so " + phrase.NameNode(d.Member) + " is short of memory. Add memory to the node, or move other pods away")
	}
	change := "raise the memory limit of container " + c.Name
	return cf.failingPods.changeOutsideSet(d, change).Or(advice.Lead(change, cf.failingPods.patchContainer(d, fmt.Sprintf(`"resources":{"limits":{"memory":%q}}`, more))))
}

// relaxProbe is the fix for a container that is killed by a probe, and whose log shows no reason for the failure.
func (cf *containerFixes) relaxProbe(d diagnosis.Diagnosis) advice.Steps {
	// A probe that needs a quorum fails while the other members are down. The probe is then not at fault.
	if next := cf.networkFixes.waitForOthers(d); next != nil {
		return next
	}
	for _, e := range d.Member.Events {
		if strings.HasPrefix(strings.ToLower(e.Message), d.Detail+" probe") && phrase.Regexp(diagnosis.BrokenProbePattern).MatchString(e.Message) {
			return cf.failingPods.editPods(d, "correct the "+d.Detail+" probe, which would fail even with more time")
		}
	}
	if cf.HasMember(func(m model.Member) bool { return isRefusedWhileReady(m, d.Detail) }) {
		return cf.failingPods.editPods(d, "correct the port of the "+d.Detail+" probe, on which nothing listens even while the pod is ready")
	}
	c := d.Container
	change, fields := "add a startup probe to give the container time to start", `"startupProbe":`+c.StartupProbe
	// A run that lasted far longer than the probe allows for a start has stalled later, so a startup probe would not help.
	killedAfterStart := !c.Last.Started.IsZero() && c.Last.Time.Sub(c.Last.Started) > 2*c.StartLimit+diagnosis.IncidentWindow/5
	switch {
	case d.Detail == "startup":
		// At the default period of 10 s, 360 failures allow one hour.
		change, fields = "give the container more time to start", `"startupProbe":{"failureThreshold":360}`
	case c.StartupProbe == "" || killedAfterStart:
		// StartupProbe is the startup probe to suggest, and is empty if there is none to add.
		change, fields = "find out what stalls the container (disk, CPU), and relax the liveness probe", `"livenessProbe":{"failureThreshold":30,"timeoutSeconds":15}`
	}
	return cf.failingPods.changeOutsideSet(d, change).Or(advice.Lead(change, cf.failingPods.patchContainer(d, fields)))
}

// isRefusedWhileReady reports whether a kind of probe has found a closed port after the member's pod became ready.
func isRefusedWhileReady(m model.Member, probe string) bool {
	p := m.PodState.Value
	return p.Ready == "True" && p.Etcd.Probed && slices.ContainsFunc(m.Events, func(e model.Event) bool {
		isRefused := strings.HasPrefix(strings.ToLower(e.Message), probe+" probe") && strings.Contains(e.Message, "connection refused")
		return isRefused && e.Last.After(p.ReadySince) && e.Last.After(p.Etcd.Since)
	})
}

// investigateStops is the fix for an etcd that is repeatedly shut down by a signal. If the kubelet and containerd use different cgroup
// drivers, the kubelet keeps recreating the pods of the node.
func (*containerFixes) investigateStops(d diagnosis.Diagnosis) advice.Steps {
	return advice.Do("etcd and the data are intact. Read the kubelet's log on " + phrase.NameNode(d.Member) + ", which says whether a probe has failed. If other pods restart too, give kubelet and containerd the same cgroup driver (SystemdCgroup = true)")
}
