package worker

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// AnnotationOwnContainer names a worker's main container, as opposed to containers that a service mesh injects. kubectl logs also uses
	// this annotation.
	AnnotationOwnContainer = "kubectl.kubernetes.io/default-container"
	// installContainer is the init container that copies the agent's binary into programVolume.
	installContainer          = "install-agent"
	programVolume, programDir = "etcdmember-agent", "/etcdmember-agent"
	// Policies commonly require this label. Workers use their own value, because Services may select the members' value.
	labelName, workerName = "app.kubernetes.io/name", "etcdmember-worker"
	// annotationSafeToEvict is read by the cluster autoscaler.
	annotationSafeToEvict = "cluster-autoscaler.kubernetes.io/safe-to-evict"
)

// keepNodeAnnotations has the annotations that stop autoscalers from removing a worker's node. The node may look empty while the member is stopped,
// but may have the member's disk.
var keepNodeAnnotations = map[string]string{"karpenter.sh/do-not-disrupt": "true", annotationSafeToEvict: "false"}

// inheritedDomains are the domains, with their subdomains, of the labels and annotations that workers take from the members: the settings of service
// meshes, Gardener's network policies, and OpenShift's choice of a security context constraint.
var inheritedDomains = []string{
	"istio.io", "linkerd.io", "kuma.io", "consul.hashicorp.com", "appmesh.k8s.aws",
	"networking.gardener.cloud", "networking.resources.gardener.cloud", "openshift.io",
}

// Builder builds all workers of a cluster. Workers have the members' ServiceAccount, user and placement, so that policies which admit the
// members also admit the workers.
type Builder struct {
	Members *corev1.PodTemplateSpec
	Etcd    *corev1.Container
}

// NewBuilder returns a Builder for the members' pod template.
func NewBuilder(members *corev1.PodTemplateSpec) (Builder, error) {
	runs := etcd.ContainerIn(&members.Spec)
	if runs == nil {
		return Builder{}, errors.New("none of the pod's containers can be identified as etcd")
	}
	return Builder{members, runs}, nil
}

// pod returns a pod with one container of the given name. The container uses etcd's image, because etcd's user may be set only in the
// image.
func (w Builder) pod(meta metav1.ObjectMeta, container string) *corev1.Pod {
	from := w.Members.Spec.DeepCopy()
	pod := &corev1.Pod{ObjectMeta: meta, Spec: corev1.PodSpec{
		RestartPolicy: corev1.RestartPolicyNever, EnableServiceLinks: new(false), TerminationGracePeriodSeconds: new(int64(10)),
		ServiceAccountName: from.ServiceAccountName, AutomountServiceAccountToken: new(false), ImagePullSecrets: from.ImagePullSecrets,
		SecurityContext: from.SecurityContext, HostUsers: from.HostUsers, RuntimeClassName: from.RuntimeClassName,
		NodeSelector: from.NodeSelector, Tolerations: from.Tolerations, SchedulerName: from.SchedulerName, PriorityClassName: from.PriorityClassName,
		Containers: []corev1.Container{{
			Name: container, Image: w.Etcd.Image, ImagePullPolicy: w.Etcd.ImagePullPolicy,
			SecurityContext: w.Etcd.SecurityContext.DeepCopy(), Resources: workerResources(w.Etcd.Resources),
		}},
	}}
	if from.Affinity != nil && from.Affinity.NodeAffinity != nil {
		pod.Spec.Affinity = &corev1.Affinity{NodeAffinity: from.Affinity.NodeAffinity}
	}
	pod.Labels, pod.Annotations = inherit(meta.Labels, w.Members.Labels), inherit(meta.Annotations, w.Members.Annotations)
	pod.Annotations[AnnotationOwnContainer] = container
	pod.Labels[labelName] = workerName
	maps.Copy(pod.Annotations, keepNodeAnnotations)
	return pod
}

// AgentPod returns a pod whose container runs the agent with these arguments. An init container copies the program from the agent's image.
func (w Builder) AgentPod(meta metav1.ObjectMeta, container, agent string, args ...string) *corev1.Pod {
	pod := w.pod(meta, container)
	own := &pod.Spec.Containers[0]
	own.Args, own.TerminationMessagePolicy = args, corev1.TerminationMessageFallbackToLogsOnError
	own.Resources = agentResources(w.Etcd.Resources)
	if own.Image != agent {
		installAgent(pod, agent)
	}
	return pod
}

// installAgent adds the init container that copies the program from the agent's image, and lets the main container run that copy.
func installAgent(pod *corev1.Pod, agent string) {
	own := &pod.Spec.Containers[0]
	own.Command = []string{programDir + "/etcdmember-agent"}
	AddVolume(pod, programVolume, programDir, true, corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}})
	pod.Spec.InitContainers = []corev1.Container{{
		Name: installContainer, Image: agent, Args: []string{"install", programDir}, SecurityContext: own.SecurityContext.DeepCopy(),
		Resources: *own.Resources.DeepCopy(), VolumeMounts: []corev1.VolumeMount{{Name: programVolume, MountPath: programDir}},
	}}
}

// installerOf returns the container that installAgent has added, or nil.
func installerOf(pod *corev1.Pod) *corev1.Container {
	if inits := pod.Spec.InitContainers; len(inits) > 0 && inits[0].Name == installContainer {
		return &inits[0]
	}
	return nil
}

// AgentImageIn returns the agent's image in the spec of a pod from AgentPod. The main container may have etcd's image.
func AgentImageIn(spec *corev1.PodSpec) string {
	if installer := installerOf(&corev1.Pod{Spec: *spec}); installer != nil {
		return installer.Image
	}
	return spec.Containers[0].Image
}

// AgentImage returns the image of the init container that installs the agent in the members' pods. It returns an empty string if etcd does
// not run under an agent that is installed in this way.
func (w Builder) AgentImage() string {
	if !statefulset.RunsAgent(w.Etcd) {
		return ""
	}
	for _, c := range w.Members.Spec.InitContainers {
		if slices.Contains(slices.Concat(c.Command, c.Args), "install") {
			return c.Image
		}
	}
	return ""
}

// inherit merges a worker's own labels or annotations with the members' entries whose keys are in inheritedDomains.
func inherit(own, members map[string]string) map[string]string {
	all := map[string]string{}
	for key, value := range members {
		domain, _, _ := strings.Cut(key, "/")
		if slices.ContainsFunc(inheritedDomains, func(d string) bool { return strings.HasSuffix("."+domain, "."+d) }) {
			all[key] = value
		}
	}
	maps.Copy(all, own)
	return all
}

// AddVolume mounts a volume in a worker's container.
func AddVolume(pod *corev1.Pod, name, dir string, readOnly bool, source corev1.VolumeSource) {
	pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: name, VolumeSource: source})
	own := &pod.Spec.Containers[0]
	own.VolumeMounts = append(own.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: dir, ReadOnly: readOnly})
}

// ClaimSource returns the volume source for a PVC.
func ClaimSource(name string) corev1.VolumeSource {
	return corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: name}}
}

// EnsureFSGroup sets an fsGroup if the members specify a non-root user but no fsGroup, so that a worker can write to a new volume, which
// root owns. The members may use an init container for that purpose.
//
// The kubelet changes the group of every volume whose PVC source is not read-only. So the pod must mount a member's data through a
// read-only PVC source.
func EnsureFSGroup(pod *corev1.Pod) {
	shared := cmp.Or(pod.Spec.SecurityContext, &corev1.PodSecurityContext{})
	own := cmp.Or(pod.Spec.Containers[0].SecurityContext, &corev1.SecurityContext{})
	if user := cmp.Or(own.RunAsUser, shared.RunAsUser); shared.FSGroup == nil && user != nil && *user != 0 {
		shared.FSGroup, shared.FSGroupChangePolicy = cmp.Or(own.RunAsGroup, shared.RunAsGroup, user), new(corev1.FSGroupChangeOnRootMismatch)
		pod.Spec.SecurityContext = shared
	}
}

// OldDir and NewDir are where workers mount a member's old and new volumes.
const OldDir, NewDir = "/old", "/new"

// MountClaim mounts a PVC below a directory. Mounts below OldDir are read-only.
func MountClaim(pod *corev1.Pod, as, claim, dir string) {
	AddVolume(pod, dir[1:]+"-"+as, dir+"/"+as, dir == OldDir, ClaimSource(claim))
}

// BuilderFor returns the Builder for a task's cluster.
func (c *Client) BuilderFor(ctx context.Context, t *v1alpha1.EtcdMemberTask) (Builder, error) {
	set, err := c.sets.SetOrManifest(ctx, &model.Cluster{Key: model.Key{Namespace: t.Namespace, Name: t.Spec.ClusterRef.Name}}, t)
	if err != nil {
		return Builder{}, err
	}
	w, err := NewBuilder(&set.Set.Spec.Template)
	if err != nil {
		return w, fmt.Errorf("reading StatefulSet %s/%s: %w", t.Namespace, t.Spec.ClusterRef.Name, err)
	}
	return w, nil
}

// ReadBuilder returns the Builder for a cluster. known is false if there is no StatefulSet with a container that runs etcd.
func (c *Client) ReadBuilder(ctx context.Context, cluster model.Key) (w Builder, known bool, err error) {
	set, err := c.sets.ReadSet(ctx, cluster.Namespace, cluster.Name)
	if err != nil || set == nil {
		return w, false, err
	}
	w, unknown := NewBuilder(&set.Set.Spec.Template)
	return w, unknown == nil, nil
}

// IdlePod returns a pod that runs no program, and that mounts PVCs at the same paths as the members. claims maps the names of volume claim
// templates to PVC names.
func IdlePod(w Builder, claims map[string]string, meta metav1.ObjectMeta, where model.Place) *corev1.Pod {
	pod := w.pod(meta, w.Etcd.Name)
	own := &pod.Spec.Containers[0]
	// Nothing runs in the pod, so the pod needs minimal resources and must not preempt other pods.
	own.Command, own.Resources.Limits = []string{IdleCommand}, kubeclient.AtMost(own.Resources.Limits, LeastResources)
	pod.Spec.TerminationGracePeriodSeconds, pod.Spec.PriorityClassName = new(int64(1)), ""
	var terms []corev1.NodeSelectorTerm
	if a := pod.Spec.Affinity; a != nil && a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution != nil {
		terms = a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
	}
	if terms = restrict(terms, where); len(terms) > 0 {
		pod.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
			RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: terms}}}
	}
	for _, template := range slices.Sorted(maps.Keys(claims)) {
		at := "/" + template
		for _, m := range w.Etcd.VolumeMounts {
			if m.Name == template {
				at = m.MountPath
			}
		}
		AddVolume(pod, template, at, false, ClaimSource(claims[template]))
	}
	return pod
}

// IdleCommand is a command that exists in no image. The kubelet reports the missing command only after mounting all volumes, so the error
// proves that the volumes can be mounted. The check therefore works with any image, and no program can write to the volumes.
const IdleCommand = "/etcdmember-storage-proof"
