package restorepods

import (
	"context"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// A service mesh such as Istio or Kuma injects its sidecar into workers too. This file keeps the mesh from blocking the transfer of the restored
// data.

// meshExclusions are the annotations that list the ports whose traffic does not go through a service mesh's sidecar.
var meshExclusions = []string{
	"traffic.sidecar.istio.io/excludeInboundPorts", "traffic.sidecar.istio.io/excludeOutboundPorts",
	"traffic.kuma.io/exclude-inbound-ports", "traffic.kuma.io/exclude-outbound-ports",
}

// createTransferPod creates a pod that sends or receives the restored data. These pods connect to a pod's IP address, which belongs to no Service.
// A sidecar forwards such traffic without mutual TLS, and a strict receiver drops it. The transfer has its own TLS, so its port is excluded from
// the mesh. This is done in every cluster, because a namespace can enable injection without any sign in the members' template.
func (c *Client) createTransferPod(ctx context.Context, r *objects, pod *corev1.Pod) error {
	excluded := pod.DeepCopy()
	excludeTransferPort(excluded.Annotations)
	if err := c.workers.Create(ctx, r.builder, excluded); !kubeclient.IsDenied(err) {
		return c.withTotalNeed(ctx, r, err)
	}
	// A policy may forbid exclusions. The trial of the transfer then shows whether the mesh lets the traffic through.
	return c.withTotalNeed(ctx, r, c.workers.Create(ctx, r.builder, pod))
}

// excludeTransferPort adds the transfer's port to the exclusions that a pod has inherited from the members.
func excludeTransferPort(annotations map[string]string) {
	port := strconv.Itoa(transferPort)
	for _, key := range meshExclusions {
		ports := strings.FieldsFunc(annotations[key], func(r rune) bool { return r == ',' || r == ' ' })
		if !slices.Contains(ports, port) {
			annotations[key] = strings.Join(append(ports, port), ",")
		}
	}
}
