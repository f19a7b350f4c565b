package worker

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// sampledNodes is the number of nodes that show whether a cluster may have an autoscaler.
const sampledNodes = 20

// The autoscalers whose Events are known.
const clusterAutoscaler, karpenter = "cluster-autoscaler", "Karpenter"

// verdictOf returns the autoscaler that has sent an Event, and whether that autoscaler adds a node. The name is empty for any other Event.
func verdictOf(e *corev1.Event) (autoscaler string, addsNode bool) {
	switch e.Reason {
	case "TriggeredScaleUp", "NotTriggerScaleUp":
		return clusterAutoscaler, e.Reason == "TriggeredScaleUp"
	case "Nominated":
		return karpenter, true
	case "FailedScheduling":
		// The scheduler uses this reason too. A provider may run Karpenter under another name.
		if e.Source.Component == "karpenter" || strings.HasPrefix(e.Message, karpenterRefuses) {
			return karpenter, false
		}
	}
	return "", false
}

// karpenterRefuses starts the message of Karpenter's refusal.
const karpenterRefuses = "Failed to schedule pod"

// mayGetNode reports whether an autoscaler may add a node for a pod that fits no node. Each autoscaler speaks only for its own nodes, so one
// promise is enough. If all have refused, refusals has their reasons as sentences to append. Without an Event, the nodes decide.
func (c *Client) mayGetNode(ctx context.Context, pod *corev1.Pod) (may bool, refusals string) {
	last := map[string]*corev1.Event{}
	if events, err := c.api.Core.Events(pod.Namespace).List(ctx, metav1.ListOptions{FieldSelector: "involvedObject.uid=" + string(pod.UID)}); err == nil {
		for i := range events.Items {
			e := &events.Items[i]
			if name, _ := verdictOf(e); name != "" && (last[name] == nil || timeOf(e).After(timeOf(last[name]))) {
				last[name] = e
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(last)) {
		if _, addsNode := verdictOf(last[name]); addsNode {
			return true, ""
		}
		refusals += ". " + name + " adds no node" + advice.Prefixed(": ", advice.Foreign(last[name].Message))
	}
	if refusals != "" {
		return false, refusals
	}
	nodes, err := c.api.Core.Nodes().List(ctx, metav1.ListOptions{Limit: sampledNodes})
	return err == nil && slices.ContainsFunc(nodes.Items, func(n corev1.Node) bool { return safety.MayBeAutoscaled(&n) }), ""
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
