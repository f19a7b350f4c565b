package source

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type podObject struct {
	Metadata objectMeta                `json:"metadata"`
	Spec     lenient[corev1.PodSpec]   `json:"spec"`
	Status   lenient[corev1.PodStatus] `json:"status"`
}

// claimOf returns the name of a volume's PVC, or an empty string for other volumes.
func claimOf(v corev1.Volume) string {
	if v.PersistentVolumeClaim == nil {
		return ""
	}
	return v.PersistentVolumeClaim.ClaimName
}

// container returns the container or init container that a status is about, with that status.
func (o *podObject) container(status corev1.ContainerStatus) model.Container {
	for _, c := range slices.Concat(o.Spec.Value.Containers, o.Spec.Value.InitContainers) {
		if c.Name == status.Name {
			return withState(specifiedContainer(&c), status)
		}
	}
	return withState(model.Container{}, status)
}

// isManifest reports whether the object is only a manifest, which says nothing about a running pod.
func (o *podObject) isManifest() bool {
	st := o.Status.Value
	noStatus := st.Phase == "" && st.Conditions == nil && st.ContainerStatuses == nil
	meta := o.Metadata
	meta.UID.Value, meta.CreationTimestamp.OK = "", false // RKE2's manifests have a UID, and an exported manifest keeps the creation time.
	return !meta.isStored() && o.Spec.Value.Containers != nil && o.Spec.Value.NodeName == "" && noStatus
}

func (o *podObject) pod() model.Pod {
	st := o.Status.Value
	p := model.Pod{
		UID: o.Metadata.UID.Value, Phase: string(st.Phase), Reason: st.Reason, Message: st.Message,
		Node: o.Spec.Value.NodeName, Created: time.Time(o.Metadata.CreationTimestamp.Value),
		Deleting:     time.Time(o.Metadata.DeletionTimestamp.Value),
		RevisionHash: o.Metadata.Labels.Value["controller-revision-hash"],
		OwnerUID:     o.Metadata.controller().UID,
		OwnerKind:    o.Metadata.controller().kind(),
	}
	p.IsDeclaredToReturn = o.Metadata.Annotations.Value[v1alpha1.AnnotationPodReturns] == "true"
	for _, c := range st.Conditions {
		switch c.Type {
		case "Ready":
			p.Ready, p.ReadyReason, p.ReadySince = string(c.Status), c.Reason, c.LastTransitionTime.Time
		case "ContainersReady":
			p.ContainersReady = string(c.Status)
		case "DisruptionTarget":
			if c.Status == "True" && p.Reason == "" && (p.Phase == "Succeeded" || p.Phase == "Failed") {
				p.Reason, p.Message = c.Reason, c.Message
			}
		case "PodScheduled":
			if c.Status == "False" && p.Reason == "" {
				p.Reason, p.Message = c.Reason, c.Message
			}
		default:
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
	security := ptr.Deref(spec.SecurityContext, corev1.PodSecurityContext{})
	state := func(c corev1.ContainerStatus) model.Container {
		m := o.container(c)
		m.User = cmp.Or(m.User, ptr.Deref(security.RunAsUser, 0))
		return m
	}
	p.FSGroup = ptr.Deref(security.FSGroup, 0)
	for _, c := range slices.Concat(spec.Containers, spec.InitContainers) {
		p.Images = strings.TrimSpace(p.Images + " " + c.Image)
		for _, mount := range c.VolumeMounts {
			if slices.ContainsFunc(spec.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil && v.Name == mount.Name }) {
				p.ClaimMounts = strings.TrimSpace(p.ClaimMounts + " " + mount.MountPath)
			}
		}
	}
	for _, c := range st.InitContainerStatuses {
		if last := state(c); !last.Ready && (last.State != "Terminated" || last.Last.ExitCode != 0) {
			p.Init = last
			break // Later init containers have not started yet.
		}
	}
	runs, ok := access.EtcdContainer(spec.Containers)
	if ok {
		p.NoAgent = !slices.ContainsFunc(slices.Concat(spec.Containers, spec.InitContainers), func(c corev1.Container) bool {
			return etcd.Container{Name: c.Name, Image: c.Image, Command: c.Command, Args: c.Args}.MayRunAgent()
		})
		p.Etcd, p.ReadsWhenReady = specifiedContainer(runs), needsQuorum(runs.ReadinessProbe)
		settings := access.Settings(nil, runs)
		p.EmptyDir, p.Etcd.NeverCompacts = o.hasDataOnEmptyDir(runs, settings), isCompactionDisabled(runs, settings)
		p.Etcd.ErasesData = settings.ErasesData
		p.MountsNoSecret, p.GeneratesCertificates = !o.mayMountSecret(runs), settings.GeneratesCertificates()
		o.shape(p, runs, settings)
		o.files(p, settings)
	}
	for _, c := range st.ContainerStatuses {
		switch {
		case ok && c.Name == p.Etcd.Name:
			specified := p.Etcd
			p.Etcd = state(c)
			p.Etcd.NeverCompacts, p.Etcd.ErasesData = specified.NeverCompacts, specified.ErasesData
		case !c.Ready && p.Other.Name == "":
			p.Other = state(c)
		}
	}
}

// mayMountSecret reports whether a container mounts a volume that can have a certificate from a Secret. The token of the ServiceAccount has none.
func (o *podObject) mayMountSecret(c *corev1.Container) bool {
	return slices.ContainsFunc(o.Spec.Value.Volumes, func(v corev1.Volume) bool {
		isSecret := func(s corev1.VolumeProjection) bool { return s.Secret != nil }
		hasSecret := v.Secret != nil || v.CSI != nil || (v.Projected != nil && slices.ContainsFunc(v.Projected.Sources, isSecret))
		return hasSecret && slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == v.Name })
	})
}

// hasDataOnEmptyDir reports whether the etcd container keeps its data on an emptyDir.
func (o *podObject) hasDataOnEmptyDir(runs *corev1.Container, settings podspec.Settings) bool {
	mounted := map[string]bool{}
	for _, m := range runs.VolumeMounts {
		mounted[m.Name] = true
	}
	var volumes []string
	for _, v := range o.Spec.Value.Volumes {
		switch name := v.Name; {
		case !mounted[name]:
		case v.HostPath != nil || v.PersistentVolumeClaim != nil:
			return false
		case v.EmptyDir != nil:
			volumes = append(volumes, name)
		}
	}
	return len(volumes) > 0 && len(settings.UsedVolumes(volumes)) > 0
}

// usedClaims returns the PVCs that the etcd container uses, starting with the data PVC. If these cannot be determined, the PVCs of the
// whole pod are returned. If etcd uses PVCs from the StatefulSet's templates, other PVCs are excluded, because all pods share them
// (spec.volumes of an Etcd).
func (o *podObject) usedClaims() []string {
	c, _ := access.EtcdContainer(o.Spec.Value.Containers)
	claims := map[string]string{}
	var volumes, made []string
	for _, v := range o.Spec.Value.Volumes {
		if claim := claimOf(v); claim != "" {
			volumes = append(volumes, v.Name)
			claims[v.Name] = claim
			if claim == model.ClaimName(v.Name, o.Metadata.Name.Value) {
				made = append(made, v.Name)
			}
		}
	}
	settings := access.Settings(nil, c)
	names := settings.UsedVolumes(made)
	if len(names) == 0 {
		names = settings.UsedVolumes(volumes)
	}
	var used []string
	for _, v := range names {
		used = append(used, claims[v])
	}
	return used
}
