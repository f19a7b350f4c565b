package worker

import (
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// sampledNodes is the number of nodes that show whether a cluster may have an autoscaler.
const sampledNodes = 20

// addsNode says for the Events of cluster-autoscaler and Karpenter whether the autoscaler adds a node for the pod.
var addsNode = map[string]bool{"TriggeredScaleUp": true, "Nominated": true, "NotTriggerScaleUp": false}

// mayGetNode reports whether an autoscaler may add a node for a pod that fits no node. The autoscaler's last Event decides. Without an Event,
// the nodes decide.
func (c *Client) mayGetNode(ctx context.Context, pod *corev1.Pod) bool {
	var last *corev1.Event
	if events, err := c.api.Core.Events(pod.Namespace).List(ctx, metav1.ListOptions{FieldSelector: "involvedObject.uid=" + string(pod.UID)}); err == nil {
		for i, e := range events.Items {
			if _, known := addsNode[e.Reason]; known && (last == nil || timeOf(&e).After(timeOf(last))) {
				last = &events.Items[i]
			}
		}
	}
	if last != nil {
		return addsNode[last.Reason]
	}
	nodes, err := c.api.Core.Nodes().List(ctx, metav1.ListOptions{Limit: sampledNodes})
	return err == nil && slices.ContainsFunc(nodes.Items, func(n corev1.Node) bool { return safety.MayBeAutoscaled(&n) })
}

func timeOf(e *corev1.Event) time.Time { return later(e.LastTimestamp.Time, e.EventTime.Time) }

// isPinned reports whether a pod or one of its volumes names the nodes that can run the pod. A new node has another name.
func isPinned(pod *corev1.Pod, volumes []*corev1.PersistentVolume) bool {
	if pod.Spec.NodeSelector[corev1.LabelHostname] != "" {
		return true
	}
	if a := pod.Spec.Affinity; a != nil && a.NodeAffinity != nil && namesNodes(a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution) {
		return true
	}
	return slices.ContainsFunc(volumes, func(v *corev1.PersistentVolume) bool {
		return v.Spec.NodeAffinity != nil && namesNodes(v.Spec.NodeAffinity.Required)
	})
}

// namesNodes reports whether each term of a selector lists nodes. Drivers of local disks use keys such as topology.topolvm.io/node.
func namesNodes(s *corev1.NodeSelector) bool {
	isName := func(r corev1.NodeSelectorRequirement) bool {
		key := r.Key[strings.LastIndex(r.Key, "/")+1:]
		return r.Operator == corev1.NodeSelectorOpIn && slices.Contains([]string{metav1.ObjectNameField, "hostname", "node", "nodename"}, key)
	}
	return s != nil && len(s.NodeSelectorTerms) > 0 && !slices.ContainsFunc(s.NodeSelectorTerms, func(t corev1.NodeSelectorTerm) bool {
		return !slices.ContainsFunc(slices.Concat(t.MatchExpressions, t.MatchFields), isName)
	})
}
