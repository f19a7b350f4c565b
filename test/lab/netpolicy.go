package lab

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/cache"
)

// The iptables chains that implement NetworkPolicies. An allowed packet returns from these chains.
const chainIngress, chainEgress = "LAB-INGRESS", "LAB-EGRESS"

// policyJumps send packets between pods through both chains, and packets for DNS and the API server through the egress chain. Nodes can
// reach all pods.
var policyJumps = []string{"FORWARD -i cni0 -j " + chainEgress, "FORWARD -o cni0 -j " + chainIngress, "INPUT -i cni0 -j " + chainEgress}

// EnforceNetworkPolicies enforces the NetworkPolicies of all namespaces until the test ends. Do not run other tests in parallel, because
// only one test can enforce policies, and a new pod has no network until the pod status has an address. Named ports and exceptions in IP
// blocks are not supported.
func (l *Lab) EnforceNetworkPolicies(t testing.TB) {
	t.Helper()
	if l.IsOwn() {
		return // the cluster's network plugin enforces the policies
	}
	empty := ":" + chainIngress + " - [0:0]\n:" + chainEgress + " - [0:0]\n"
	if err := l.filter(empty + "-I " + strings.Join(policyJumps, "\n-I ") + "\n"); err != nil {
		t.Fatal(err)
	}
	// A separate process removes the rules when standard input closes. Otherwise, a killed test would leave all new pods without a network.
	undo := l.filterCommand("cat; ", empty+"-D "+strings.Join(policyJumps, "\n-D ")+"\n-X "+chainIngress+"\n-X "+chainEgress+"\n")
	undo.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	alive, err := undo.StdinPipe()
	if err := errors.Join(err, undo.Start()); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error)
	pods := watchAll(ctx, l.client.CoreV1().RESTClient(), "pods", &corev1.Pod{})
	namespaces := watchAll(ctx, l.client.CoreV1().RESTClient(), "namespaces", &corev1.Namespace{})
	policies := watchAll(ctx, l.client.NetworkingV1().RESTClient(), "networkpolicies", &networkingv1.NetworkPolicy{})
	go func() {
		var failed error
		for inForce := ""; ctx.Err() == nil; time.Sleep(300 * time.Millisecond) {
			if rules := newNetwork(pods(), namespaces(), policies()).rules(); rules != inForce {
				inForce = rules
				failed = errors.Join(failed, l.filter(empty+inForce))
			}
		}
		ended <- failed
	}()
	t.Cleanup(func() {
		stop()
		if err := errors.Join(<-ended, alive.Close(), undo.Wait()); err != nil {
			t.Errorf("enforcing NetworkPolicies: %v", err)
		}
	})
}

// filterCommand changes the packet filter in one transaction, after the shell commands in first.
func (l *Lab) filterCommand(first, rules string) *exec.Cmd {
	return exec.CommandContext(context.Background(), filepath.Join(l.launcher.Layout.Bin(), "lab"), "exec", "--",
		"sh", "-c", first+`printf %s "$0" | iptables-restore --wait --noflush`, "*filter\n"+rules+"COMMIT\n")
}

func (l *Lab) filter(rules string) error {
	if out, err := l.filterCommand("", rules).CombinedOutput(); err != nil {
		return fmt.Errorf("changing the lab's packet filter: %w: %s", err, out)
	}
	return nil
}

// watchAll returns a function that lists the objects of a resource from a cache, always in the same order.
func watchAll[T runtime.Object](ctx context.Context, client cache.Getter, resource string, example T) func() []T {
	store, informer := cache.NewInformerWithOptions(cache.InformerOptions{
		ListerWatcher: cache.NewListWatchFromClient(client, resource, metav1.NamespaceAll, fields.Everything()),
		ObjectType:    example, Handler: cache.ResourceEventHandlerFuncs{},
	})
	go informer.RunWithContext(ctx)
	cache.WaitForCacheSync(ctx.Done(), informer.HasSynced)
	return func() (all []T) {
		for _, key := range slices.Sorted(slices.Values(store.ListKeys())) {
			if object, exists, _ := store.GetByKey(key); exists {
				all = append(all, object.(T))
			}
		}
		return all
	}
}

// network holds the objects that determine the filter rules.
type network struct {
	pods       []*corev1.Pod
	namespaces map[string]map[string]string
	policies   []*networkingv1.NetworkPolicy
}

func newNetwork(pods []*corev1.Pod, namespaces []*corev1.Namespace, policies []*networkingv1.NetworkPolicy) *network {
	n := &network{namespaces: map[string]map[string]string{}, policies: policies}
	n.pods = slices.DeleteFunc(pods, func(p *corev1.Pod) bool {
		return p.Status.PodIP == "" || p.Spec.HostNetwork || p.Status.Phase == corev1.PodSucceeded || p.Status.Phase == corev1.PodFailed
	})
	for _, ns := range namespaces {
		n.namespaces[ns.Name] = ns.Labels
	}
	return n
}

func selects(s *metav1.LabelSelector, has map[string]string) bool {
	selector, err := metav1.LabelSelectorAsSelector(s)
	return s == nil || err == nil && selector.Matches(labels.Set(has))
}

func (n *network) rules() string {
	var out strings.Builder
	for _, d := range []struct {
		direction         networkingv1.PolicyType
		chain, own, other string
	}{{networkingv1.PolicyTypeIngress, chainIngress, "-d", "-s"}, {networkingv1.PolicyTypeEgress, chainEgress, "-s", "-d"}} {
		fmt.Fprintf(&out, "-A %s -m conntrack --ctstate ESTABLISHED,RELATED -j RETURN\n", d.chain)
		for _, pod := range n.pods {
			for _, match := range n.allowed(pod, d.direction) {
				fmt.Fprintf(&out, "-A %s %s %s %s %s -j RETURN\n", d.chain, d.own, pod.Status.PodIP, d.other, match)
			}
		}
		fmt.Fprintf(&out, "-A %s -j DROP\n", d.chain)
	}
	return out.String()
}

const anywhere = "0.0.0.0/0"

// allowed returns a pod's permitted peers in one direction, each as an address with an optional port.
func (n *network) allowed(pod *corev1.Pod, direction networkingv1.PolicyType) (matches []string) {
	isolated := false
	for _, p := range n.policies {
		if p.Namespace != pod.Namespace || !selects(&p.Spec.PodSelector, pod.Labels) || !slices.Contains(p.Spec.PolicyTypes, direction) {
			continue
		}
		isolated = true
		if direction == networkingv1.PolicyTypeIngress {
			for _, r := range p.Spec.Ingress {
				matches = append(matches, withPorts(n.addresses(p.Namespace, r.From), r.Ports)...)
			}
			continue
		}
		for _, r := range p.Spec.Egress {
			matches = append(matches, withPorts(n.addresses(p.Namespace, r.To), r.Ports)...)
		}
	}
	if !isolated {
		return []string{anywhere}
	}
	return matches
}

func (n *network) addresses(namespace string, peers []networkingv1.NetworkPolicyPeer) (all []string) {
	if len(peers) == 0 {
		return []string{anywhere}
	}
	for _, peer := range peers {
		if peer.IPBlock != nil {
			all = append(all, peer.IPBlock.CIDR)
			continue
		}
		for _, p := range n.pods {
			if (peer.NamespaceSelector != nil || p.Namespace == namespace) && selects(peer.NamespaceSelector, n.namespaces[p.Namespace]) &&
				selects(peer.PodSelector, p.Labels) {
				all = append(all, p.Status.PodIP)
			}
		}
	}
	return all
}

func withPorts(addresses []string, ports []networkingv1.NetworkPolicyPort) (all []string) {
	if len(ports) == 0 {
		return addresses
	}
	for _, address := range addresses {
		for _, p := range ports {
			match := address + " -p " + strings.ToLower(string(*p.Protocol))
			if p.Port != nil {
				match += " --dport " + p.Port.String()
			}
			all = append(all, match)
		}
	}
	return all
}
