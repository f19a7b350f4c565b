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
	"k8s.io/apimachinery/pkg/labels"
)

// The chains of the lab's packet filter that stand for NetworkPolicies. A packet that is allowed returns from them.
const chainIngress, chainEgress = "LAB-INGRESS", "LAB-EGRESS"

// policyJumps lead packets between pods to both chains, and those for the DNS and the API server to one. Nodes may reach all pods.
var policyJumps = []string{"FORWARD -i cni0 -j " + chainEgress, "FORWARD -o cni0 -j " + chainIngress, "INPUT -i cni0 -j " + chainEgress}

// EnforceNetworkPolicies filters packets by the NetworkPolicies of all namespaces until the test ends. Only one test at a time may do so. A new pod
// has no network until its status has an address, so others should not run beside it. Named ports and exceptions of address blocks are not supported.
func (l *Lab) EnforceNetworkPolicies(t testing.TB) {
	t.Helper()
	if l.IsOwn() {
		return // its own network plugin does that
	}
	empty := ":" + chainIngress + " - [0:0]\n:" + chainEgress + " - [0:0]\n"
	if err := l.filter(empty + "-I " + strings.Join(policyJumps, "\n-I ") + "\n"); err != nil {
		t.Fatal(err)
	}
	// A process of its own removes the rules when its input ends. If they outlived a test that is killed, no new pod would have a network.
	undo := l.filterCommand("cat; ", empty+"-D "+strings.Join(policyJumps, "\n-D ")+"\n-X "+chainIngress+"\n-X "+chainEgress+"\n")
	undo.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	alive, err := undo.StdinPipe()
	if err := errors.Join(err, undo.Start()); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() {
		var failed error
		for inForce := ""; ctx.Err() == nil; time.Sleep(300 * time.Millisecond) {
			if n, err := l.readNetwork(ctx); err == nil && n.rules() != inForce {
				inForce = n.rules()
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

// network is what NetworkPolicies are about.
type network struct {
	pods       []corev1.Pod
	namespaces map[string]map[string]string
	policies   []networkingv1.NetworkPolicy
}

func (l *Lab) readNetwork(ctx context.Context) (*network, error) {
	pods, podErr := l.client.CoreV1().Pods("").List(ctx, metav1.ListOptions{FieldSelector: "status.phase!=Succeeded,status.phase!=Failed"})
	namespaces, namespaceErr := l.client.CoreV1().Namespaces().List(ctx, metav1.ListOptions{})
	policies, policyErr := l.client.NetworkingV1().NetworkPolicies("").List(ctx, metav1.ListOptions{})
	if err := errors.Join(podErr, namespaceErr, policyErr); err != nil {
		return nil, err
	}
	n := &network{namespaces: map[string]map[string]string{}, policies: policies.Items}
	n.pods = slices.DeleteFunc(pods.Items, func(p corev1.Pod) bool { return p.Status.PodIP == "" || p.Spec.HostNetwork })
	for _, ns := range namespaces.Items {
		n.namespaces[ns.Name] = ns.Labels
	}
	return n, nil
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
		for i := range n.pods {
			for _, match := range n.allowed(&n.pods[i], d.direction) {
				fmt.Fprintf(&out, "-A %s %s %s %s %s -j RETURN\n", d.chain, d.own, n.pods[i].Status.PodIP, d.other, match)
			}
		}
		fmt.Fprintf(&out, "-A %s -j DROP\n", d.chain)
	}
	return out.String()
}

const anywhere = "0.0.0.0/0"

// allowed returns the other ends of a pod's connections in one direction: an address, and perhaps a port.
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
		for i := range n.pods {
			p := &n.pods[i]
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
