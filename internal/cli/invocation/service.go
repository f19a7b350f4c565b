package invocation

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// This file finds a pod behind a Service's host name, so that a program outside the cluster can reach the Service through a
// port-forward.

var host = regexp.MustCompile(`^([a-z0-9-]+)\.([a-z0-9-]+)\.svc(\.cluster\.local\.?)?$`)

// service is one port of a Service.
type service struct {
	Namespace, Name string
	Port            int
}

// serviceAt returns the Service with the given host name. It returns false if the name is not the host name of a Service.
func serviceAt(name string, port int) (service, bool) {
	m := host.FindStringSubmatch(name)
	if m == nil {
		return service{}, false
	}
	return service{Namespace: m[2], Name: m[1], Port: port}, true
}

// Pod returns a ready pod of the Service, and its port.
func (s service) Pod(ctx context.Context, core corev1client.CoreV1Interface) (string, int, error) {
	service, err := core.Services(s.Namespace).Get(ctx, s.Name, metav1.GetOptions{})
	if err != nil {
		return "", 0, fmt.Errorf("reading Service %s/%s: %w", s.Namespace, s.Name, err)
	}
	i := slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return int(p.Port) == s.Port })
	if i < 0 || len(service.Spec.Selector) == 0 {
		return "", 0, fmt.Errorf("cannot port-forward to Service %s/%s, which lacks port %d or a selector. Specify another address", s.Namespace, s.Name, s.Port)
	}
	pods, err := core.Pods(s.Namespace).List(ctx, metav1.ListOptions{LabelSelector: labels.FormatLabels(service.Spec.Selector)})
	if err != nil {
		return "", 0, fmt.Errorf("listing the pods of Service %s/%s: %w", s.Namespace, s.Name, err)
	}
	for _, pod := range pods.Items {
		if port := portOf(&pod, service.Spec.Ports[i].TargetPort); port > 0 && pod.DeletionTimestamp == nil && kubeclient.PodReady(&pod) {
			return pod.Name, port, nil
		}
	}
	return "", 0, fmt.Errorf("no pod of Service %s/%s is ready", s.Namespace, s.Name)
}

// portOf resolves a target port for a pod. It returns 0 if the pod has no port with the target's name.
func portOf(pod *corev1.Pod, target intstr.IntOrString) int {
	for _, c := range pod.Spec.Containers {
		for _, p := range c.Ports {
			if target.Type == intstr.String && p.Name == target.StrVal {
				return int(p.ContainerPort)
			}
		}
	}
	return int(target.IntVal)
}
