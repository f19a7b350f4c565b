package source

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type podObject struct {
	Metadata objectMeta   `json:"metadata"`
	Spec     lax[podSpec] `json:"spec"`
	Status   lax[struct {
		Phase                 lax[string]                `json:"phase"`
		Reason                lax[string]                `json:"reason"`
		Message               lax[string]                `json:"message"`
		Conditions            lax[[]lax[condition]]      `json:"conditions"`
		ContainerStatuses     lax[[]lax[containerState]] `json:"containerStatuses"`
		InitContainerStatuses lax[[]lax[containerState]] `json:"initContainerStatuses"`
	}] `json:"status"`
}

type podSpec struct {
	NodeName       lax[string]           `json:"nodeName"`
	Subdomain      lax[string]           `json:"subdomain"`
	InitContainers lax[[]lax[container]] `json:"initContainers"`
	Containers     lax[[]lax[container]] `json:"containers"`
	Volumes        lax[[]lax[podVolume]] `json:"volumes"`
	Security       lax[securityContext]  `json:"securityContext"`

	SchedulingGates lax[[]gate] `json:"schedulingGates"`
	ReadinessGates  lax[[]gate] `json:"readinessGates"`
}

type podVolume struct {
	Name  lax[string] `json:"name"`
	Claim lax[struct {
		Name lax[string] `json:"claimName"`
	}] `json:"persistentVolumeClaim"`
	EmptyDir  lax[struct{}]                      `json:"emptyDir"`
	ConfigMap lax[*corev1.ConfigMapVolumeSource] `json:"configMap"`
	HostPath  lax[corev1.HostPathVolumeSource]   `json:"hostPath"`
	Secret    lax[*corev1.SecretVolumeSource]    `json:"secret"`
	Projected lax[*corev1.ProjectedVolumeSource] `json:"projected"`
}

// container returns the container or init container with the given name.
func (s podSpec) container(name string) container {
	for _, c := range slices.Concat(s.Containers.Value, s.InitContainers.Value) {
		if c.Value.Name.Value == name {
			return c.Value
		}
	}
	return container{}
}

// isManifest reports whether the object is only a manifest, which says nothing about a running pod.
func (o *podObject) isManifest() bool {
	st := o.Status.Value
	noStatus := !st.Phase.OK && !st.Conditions.OK && !st.ContainerStatuses.OK
	meta := o.Metadata
	meta.UID.Value, meta.CreationTimestamp.OK = "", false // RKE2's manifests have a UID, and an exported manifest keeps the creation time.
	return !meta.isStored() && o.Spec.Value.Containers.OK && !o.Spec.Value.NodeName.OK && noStatus
}

func (o *podObject) pod() model.Pod {
	st := o.Status.Value
	p := model.Pod{
		UID: o.Metadata.UID.Value, Phase: st.Phase.Value, Reason: st.Reason.Value, Message: st.Message.Value,
		Node: o.Spec.Value.NodeName.Value, Created: time.Time(o.Metadata.CreationTimestamp.Value),
		Deleting:     time.Time(o.Metadata.DeletionTimestamp.Value),
		RevisionHash: o.Metadata.Labels.Value["controller-revision-hash"],
		OwnerUID:     o.Metadata.controller().UID,
	}
	for _, c := range st.Conditions.Value {
		switch c.Value.Type {
		case "Ready":
			p.Ready, p.ReadyReason, p.ReadySince = c.Value.Status, c.Value.Reason.Value, time.Time(c.Value.LastTransitionTime.Value)
		case "ContainersReady":
			p.ContainersReady = c.Value.Status
		case "DisruptionTarget":
			if c.Value.Status == "True" && p.Reason == "" && (p.Phase == "Succeeded" || p.Phase == "Failed") {
				p.Reason, p.Message = c.Value.Reason.Value, c.Value.Message.Value
			}
		case "PodScheduled":
			if c.Value.Status == "False" && p.Reason == "" {
				p.Reason, p.Message = c.Value.Reason.Value, c.Value.Message.Value
			}
		}
	}
	for _, f := range o.Metadata.Finalizers.Value {
		if p.Finalizer != v1alpha1.FinalizerHold {
			p.Finalizer = f
		}
	}
	o.containers(&p)
	p.Gate = cmp.Or(o.gates()...)
	return p
}

// containers adds the states of the containers.
func (o *podObject) containers(p *model.Pod) {
	spec, st := o.Spec.Value, o.Status.Value
	state := func(c lax[containerState]) model.Container {
		m := c.Value.withState(spec.container(c.Value.Name.Value).model())
		m.User = cmp.Or(m.User, int64(spec.Security.Value.User.Value))
		return m
	}
	p.FSGroup = int64(spec.Security.Value.FSGroup.Value)
	for _, c := range slices.Concat(spec.Containers.Value, spec.InitContainers.Value) {
		p.Images = strings.TrimSpace(p.Images + " " + c.Value.Image.Value)
		for _, mount := range c.Value.VolumeMounts.Value {
			if slices.ContainsFunc(spec.Volumes.Value, func(v lax[podVolume]) bool { return v.Value.Claim.OK && v.Value.Name.Value == mount.Value.Name.Value }) {
				p.ClaimMounts = strings.TrimSpace(p.ClaimMounts + " " + mount.Value.MountPath.Value)
			}
		}
	}
	for _, c := range st.InitContainerStatuses.Value {
		if last := state(c); !last.Ready && (last.State != "Terminated" || last.Last.ExitCode != 0) {
			p.Init = last
			break // Later init containers have not started yet.
		}
	}
	runs, ok := etcdContainer(spec.Containers.Value)
	if ok {
		p.NoAgent = !slices.ContainsFunc(slices.Concat(spec.Containers.Value, spec.InitContainers.Value), func(c lax[container]) bool {
			return etcd.Container{Name: c.Value.Name.Value, Image: c.Value.Image.Value, Command: c.Value.Command.Value, Args: c.Value.Args.Value}.MayRunAgent()
		})
		p.Etcd, p.ReadsWhenReady = runs.model(), runs.Readiness.Value.needsQuorum()
		settings := runs.settings(nil)
		p.EmptyDir, p.Etcd.NeverCompacts = o.hasDataOnEmptyDir(runs, settings), runs.isCompactionDisabled(settings)
		p.Etcd.ErasesData = settings.ErasesData
		o.shape(p, runs, settings)
		o.files(p, settings)
	}
	for _, c := range st.ContainerStatuses.Value {
		switch {
		case ok && c.Value.Name.Value == p.Etcd.Name:
			specified := p.Etcd
			p.Etcd = state(c)
			p.Etcd.NeverCompacts, p.Etcd.ErasesData = specified.NeverCompacts, specified.ErasesData
		case !c.Value.Ready.Value && p.Other.Name == "":
			p.Other = state(c)
		}
	}
}

// hasDataOnEmptyDir reports whether the etcd container keeps its data on an hasDataOnEmptyDir.
func (o *podObject) hasDataOnEmptyDir(runs container, settings podspec.Settings) bool {
	mounted := map[string]bool{}
	for _, m := range runs.VolumeMounts.Value {
		mounted[m.Value.Name.Value] = true
	}
	var volumes []string
	for _, v := range o.Spec.Value.Volumes.Value {
		switch name := v.Value.Name.Value; {
		case !mounted[name]:
		case v.Value.HostPath.OK || v.Value.Claim.OK:
			return false
		case v.Value.EmptyDir.OK:
			volumes = append(volumes, name)
		}
	}
	return len(volumes) > 0 && len(settings.UsedVolumes(volumes)) > 0
}

// podClaim pairs a PVC with the name of the pod volume that refers to the PVC. In a StatefulSet's pod, the volume has the name of the
// volume claim template.
type podClaim struct{ volume, claim string }

// usedClaims returns the PVCs that the etcd container uses, starting with the data PVC. If these cannot be determined, the PVCs of the
// whole pod are returned. If etcd uses PVCs from the StatefulSet's templates, other PVCs are excluded, because all pods share them
// (spec.volumes of an Etcd).
func (o *podObject) usedClaims() []podClaim {
	c, _ := etcdContainer(o.Spec.Value.Containers.Value)
	claims := map[string]string{}
	var volumes, made []string
	for _, v := range o.Spec.Value.Volumes.Value {
		if claim := v.Value.Claim.Value.Name.Value; claim != "" {
			volumes = append(volumes, v.Value.Name.Value)
			claims[v.Value.Name.Value] = claim
			if claim == model.ClaimName(v.Value.Name.Value, o.Metadata.Name.Value) {
				made = append(made, v.Value.Name.Value)
			}
		}
	}
	settings := c.settings(nil)
	names := settings.UsedVolumes(made)
	if len(names) == 0 {
		names = settings.UsedVolumes(volumes)
	}
	var used []podClaim
	for _, v := range names {
		used = append(used, podClaim{v, claims[v]})
	}
	return used
}
