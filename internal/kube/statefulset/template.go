package statefulset

import (
	"path"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// RunsAgent reports whether the container runs etcd as a child of the agent.
func RunsAgent(c *corev1.Container) bool {
	words := slices.Concat(c.Command, c.Args)
	for i := range words {
		if path.Base(words[i]) == "etcdmember-agent" && i+1 < len(words) && words[i+1] == "run" {
			return true
		}
	}
	return false
}

// MemberLabels returns the labels that the StatefulSet controller adds to PVCs.
func MemberLabels(set *appsv1.StatefulSet) map[string]string {
	return ptr.Deref(set.Spec.Selector, metav1.LabelSelector{}).MatchLabels
}

// backupContainer is the name of etcd-druid's backup sidecar.
const backupContainer = "backup-restore"

// KeeperOf returns the component in the pods that adds a member to the cluster again. The result is empty if there is none.
func KeeperOf(set *appsv1.StatefulSet) model.Keeper {
	spec := &set.Spec.Template.Spec
	switch runs := etcd.ContainerIn(spec); {
	case runs != nil && RunsAgent(runs):
		return model.KeeperAgent
	case slices.ContainsFunc(spec.Containers, func(c corev1.Container) bool { return c.Name == backupContainer }):
		return model.KeeperBackupSidecar
	}
	return ""
}
