package memberpods

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var deletesFiles = regexp.MustCompile(`\brm\b`)

// ReadHooks returns the preStop hooks that prevent a task from stopping a member, keyed by member name.
func ReadHooks(cluster *model.Cluster, set *appsv1.StatefulSet, pods []corev1.Pod) map[string]model.StopHooks {
	var all map[string]model.StopHooks
	for i := range cluster.Members {
		m := &cluster.Members[i]
		at := slices.IndexFunc(pods, func(p corev1.Pod) bool { return p.Name == m.Pod })
		if at < 0 {
			continue
		}
		if hooks := StopHooks(&pods[at], set); hooks != (model.StopHooks{}) {
			if all == nil {
				all = map[string]model.StopHooks{}
			}
			all[m.Name] = hooks
		}
	}
	return all
}

// StopHooks classifies the preStop hooks of a member's pod. The hooks of sidecars that are unrelated to etcd, such as the proxy of a
// service mesh, are assumed to be harmless.
func StopHooks(pod *corev1.Pod, set *appsv1.StatefulSet) (hooks model.StopHooks) {
	if kubeclient.PodFinished(pod) || pod.Spec.NodeName == "" {
		return hooks // No container is running, so no hook will run.
	}
	runs, declared := etcd.ContainerIn(&pod.Spec), set.Annotations[v1alpha1.AnnotationHarmlessPreStop] == "true"
	for _, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
		if c.Lifecycle == nil || c.Lifecycle.PreStop == nil {
			continue
		}
		var action string
		switch hook := c.Lifecycle.PreStop; {
		case hook.Exec != nil:
			action = strings.Join(hook.Exec.Command, " ")
		case hook.HTTPGet != nil:
			action = "GET " + hook.HTTPGet.Path
		default:
			continue // A sleep hook is harmless.
		}
		// Some images ship an empty version of Bitnami's script, so the path alone proves nothing.
		certain := etcd.RemovesMember(strings.ReplaceAll(action, "prestop.sh", ""))
		removes := certain || (!declared && etcd.RemovesMember(action))
		ofEtcd := runs == nil || c.Name == runs.Name || strings.Contains(strings.ToLower(c.Name+" "+c.Image+" "+action), "etcd")
		unknown := ofEtcd && !podspec.OnlyWaits(action)
		if removes {
			unknown = deletesFiles.MatchString(action)
		}
		excerpt := fmt.Sprintf("%.100s", strings.Join(strings.Fields(action), " "))
		described := fmt.Sprintf("the preStop hook of container %s (%s)", c.Name, advice.Foreign(excerpt))
		if removes {
			hooks.Removing, hooks.Namespace = cmp.Or(hooks.Removing, described), set.Namespace
		}
		if removes && !certain {
			hooks.Set = set.Name
		}
		if unknown && !declared {
			hooks.Unknown, hooks.Set, hooks.Namespace = cmp.Or(hooks.Unknown, described), set.Name, set.Namespace
		}
	}
	return hooks
}
