package source

import (
	"path"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// settings returns etcd's settings in the container, as far as they are known without reading ConfigMaps. annotations are the StatefulSet's
// annotations.
func (c container) settings(annotations map[string]string) podspec.Settings {
	return access.Settings(annotations, c.typed())
}

// typed converts the container, with only the fields that the packages podspec and access read.
func (c container) typed() *corev1.Container {
	typed := &corev1.Container{
		Name: c.Name.Value, Image: c.Image.Value, Command: c.Command.Value, Args: c.Args.Value, WorkingDir: c.WorkingDir.Value,
		EnvFrom:        make([]corev1.EnvFromSource, len(c.EnvFrom.Value)),
		ReadinessProbe: c.Readiness.Value.typed(), LivenessProbe: c.Liveness.Value.typed(), StartupProbe: c.Startup.Value.typed(),
	}
	for _, e := range c.Env.Value {
		v := corev1.EnvVar{Name: e.Value.Name.Value, Value: e.Value.Value.Value}
		if e.Value.From.OK {
			v.ValueFrom = &corev1.EnvVarSource{SecretKeyRef: e.Value.From.Value.SecretKeyRef}
		}
		typed.Env = append(typed.Env, v)
	}
	for _, m := range c.VolumeMounts.Value {
		typed.VolumeMounts = append(typed.VolumeMounts, corev1.VolumeMount{Name: m.Value.Name.Value, MountPath: m.Value.MountPath.Value, SubPath: m.Value.SubPath.Value})
	}
	for _, p := range c.Ports.Value {
		typed.Ports = append(typed.Ports, corev1.ContainerPort{Name: p.Value.Name.Value, ContainerPort: int32(p.Value.ContainerPort.Value)})
	}
	return typed
}

// typed converts the StatefulSet, with only the fields that package access reads.
func (o *statefulSetObject) typed() *appsv1.StatefulSet {
	set := &appsv1.StatefulSet{}
	set.Annotations, set.Spec.ServiceName = o.Metadata.Annotations.Value, o.Spec.Value.ServiceName.Value
	from, spec := &o.Spec.Value.Template.Value.Spec.Value, &set.Spec.Template.Spec
	for _, c := range slices.Concat(from.Containers.Value, from.InitContainers.Value) {
		spec.Containers = append(spec.Containers, *c.Value.typed())
	}
	for _, v := range from.Volumes.Value {
		source := corev1.VolumeSource{Secret: v.Value.Secret.Value, ConfigMap: v.Value.ConfigMap.Value, Projected: v.Value.Projected.Value}
		spec.Volumes = append(spec.Volumes, corev1.Volume{Name: v.Value.Name.Value, VolumeSource: source})
	}
	return set
}

// typed converts an exec probe, and returns nil for any other probe.
func (p probe) typed() *corev1.Probe {
	if len(p.Exec.Value.Command.Value) == 0 {
		return nil
	}
	return &corev1.Probe{Exec: &corev1.ExecAction{Command: p.Exec.Value.Command.Value}}
}

// isEtcd reports whether the container's command is etcd itself.
func (c container) isEtcd() bool {
	return len(c.Command.Value) > 0 && path.Base(c.Command.Value[0]) == "etcd"
}

// isInitialStateNew reports whether etcd starts with the initial cluster state "new", which is the default. A script that mentions both states
// chooses the state at run time, as the agent does.
func (c container) isInitialStateNew(flags podspec.Flags) bool {
	if flags.Has("initial-cluster-state") {
		return flags.Get("initial-cluster-state") == "new"
	}
	return c.isEtcd() && flags.Has("initial-cluster")
}

// isCompactionDisabled reports whether automatic compaction is known to be disabled. The result is false if a ConfigMap or a script in the image
// may add settings.
func (c container) isCompactionDisabled(s podspec.Settings) bool {
	visible := s.Flags.Has("advertise-client-urls") && !s.Given.Has("config-file") && len(c.EnvFrom.Value) == 0
	retention := s.Flags.Get("auto-compaction-retention")
	return visible && (retention == "" || retention == "0")
}

// templateSettings holds the relevant etcd settings from a StatefulSet's pod template. A zero value means that the setting is unknown.
type templateSettings struct {
	initialMembers            []string
	access                    model.Access
	peerScheme                string
	quota                     int64
	bootstraps, neverCompacts bool
	isStateExisting, erases   bool
	forcesNewCluster          bool
	// claims lists the volume claim templates that etcd uses, starting with the template for the data. Templates for other containers are
	// omitted.
	claims []string
}

// settings parses the pod template, and caches the result.
func (o *statefulSetObject) settings() *templateSettings {
	if o.read != nil {
		return o.read
	}
	runs, _ := etcdContainer(o.Spec.Value.Template.Value.Spec.Value.Containers.Value)
	s := runs.settings(o.Metadata.Annotations.Value)
	o.read = &templateSettings{bootstraps: runs.isInitialStateNew(s.Flags), neverCompacts: runs.isCompactionDisabled(s), claims: s.UsedVolumes(o.claimTemplates())}
	o.read.isStateExisting, o.read.erases = s.InitialClusterState() == "existing", s.ErasesData
	o.read.initialMembers = s.Flags.InitialMembers()
	o.read.forcesNewCluster, _ = s.Flags.ForcesNewCluster()
	o.read.access = access.OfContainer(o.typed(), runs.typed(), s.Flags)
	o.read.peerScheme, _ = access.FirstURL(s.Flags.Get("initial-advertise-peer-urls"))
	if quota, err := strconv.ParseInt(s.Flags.Get("quota-backend-bytes"), 0, 64); err == nil {
		o.read.quota = max(quota, 0)
	}
	return o.read
}
