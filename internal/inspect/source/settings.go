package source

import (
	"path"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// isEtcd reports whether the container's command is etcd itself.
func isEtcd(c *corev1.Container) bool {
	return len(c.Command) > 0 && path.Base(c.Command[0]) == "etcd"
}

// isInitialStateNew reports whether etcd starts with the initial cluster state "new", which is the default. A script that mentions both states
// chooses the state at run time, as the agent does.
func isInitialStateNew(c *corev1.Container, flags podspec.Flags) bool {
	if flags.Has("initial-cluster-state") {
		return flags.Get("initial-cluster-state") == "new"
	}
	return isEtcd(c) && flags.Has("initial-cluster")
}

// isCompactionDisabled reports whether automatic compaction is known to be disabled. The result is false if a ConfigMap or a script in the image
// may add settings.
func isCompactionDisabled(c *corev1.Container, s podspec.Settings) bool {
	visible := s.Flags.Has("advertise-client-urls") && !s.Given.Has("config-file") && len(c.EnvFrom) == 0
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
	runs, _ := access.EtcdContainer(o.Spec.Value.Template.Spec.Containers)
	s := access.Settings(o.Metadata.Annotations.Value, runs)
	o.read = &templateSettings{bootstraps: isInitialStateNew(runs, s.Flags), neverCompacts: isCompactionDisabled(runs, s), claims: s.UsedVolumes(o.claimTemplates())}
	o.read.isStateExisting, o.read.erases = s.InitialClusterState() == "existing", s.ErasesData
	o.read.initialMembers = s.Flags.InitialMembers()
	o.read.forcesNewCluster, _ = s.Flags.ForcesNewCluster()
	o.read.access = access.OfContainer(&appsv1.StatefulSet{Annotations: o.Metadata.Annotations.Value, Spec: o.Spec.Value.StatefulSetSpec}, runs, s.Flags)
	o.read.peerScheme, _ = access.FirstURL(s.Flags.Get("initial-advertise-peer-urls"))
	if quota, err := strconv.ParseInt(s.Flags.Get("quota-backend-bytes"), 0, 64); err == nil {
		o.read.quota = max(quota, 0)
	}
	return o.read
}
