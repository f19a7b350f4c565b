package worker

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
)

// Gardener's NetworkPolicies select pods by labels with these prefixes. The first is for fixed destinations, and the second is for
// Services.
const gardenerNetwork, gardenerServices = "networking.gardener.cloud/", "networking.resources.gardener.cloud/"

// AdmitToMembers adds the labels that a worker on a Gardener seed needs to reach the members' client port. The inherited labels are not
// enough, because a single member never connects to another member. The result reports whether the cluster runs on a seed.
func (w Builder) AdmitToMembers(pod *corev1.Pod, cluster string, port int) bool {
	toClients := fmt.Sprintf("%sto-%s-client-tcp-%d", gardenerServices, cluster, port)
	for key := range w.Members.Labels {
		if strings.HasPrefix(key, gardenerNetwork) && len(validation.IsQualifiedName(toClients)) == 0 {
			pod.Labels[gardenerNetwork+"to-dns"], pod.Labels[toClients] = "allowed", "allowed"
			return true
		}
	}
	return false
}
