package collect

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// maxObjects limits the total bytes of the objects in a report. The objects of 10,000 members take about 100 MiB.
const maxObjects = 256 << 20

// operatorPods selects the pods of the operators whose logs explain tasks and reconciliations.
const operatorPods = "app.kubernetes.io/name in (etcdmember-controller,etcd-druid)"

// Objects holds the objects that were read, before redaction.
type Objects struct {
	mu  sync.Mutex
	all map[objectID]map[string]any
}

type objectID struct{ kind, namespace, name string }

func (n objectID) compare(o objectID) int {
	return cmp.Or(cmp.Compare(n.kind, o.kind), cmp.Compare(n.namespace, o.namespace), cmp.Compare(n.name, o.name))
}

// Keep adds an object, and replaces any earlier copy.
func (r *Objects) Keep(object map[string]any) {
	kind, _ := object["kind"].(string)
	metadata, _ := object["metadata"].(map[string]any)
	namespace, _ := metadata["namespace"].(string)
	name, _ := metadata["name"].(string)
	if kind == "" || name == "" {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.all == nil {
		r.all = map[objectID]map[string]any{}
	}
	r.all[objectID{kind, namespace, name}] = object
}

// of returns the IDs of the objects that belong to the clusters. Listing a whole namespace also returns unrelated objects.
func (r *Objects) of(clusters []model.Cluster) []objectID {
	names := map[string]map[string]bool{"": {}}
	for i := range clusters {
		namesIn(&clusters[i], names)
	}
	var ours []objectID
	for id, object := range r.all {
		known := names[id.namespace]
		switch id.kind {
		case "Node", "PersistentVolume", "StatefulSet", "Etcd", "EtcdCluster", "EtcdMember", "PersistentVolumeClaim":
			if known[id.name] {
				ours = append(ours, id)
			}
		case "Service":
			// A part of a namespace's Services would make the other Services look missing.
			needsServices := func(c model.Cluster) bool { return c.Key.Namespace == id.namespace && hasBrokenPeerService(&c) }
			if slices.ContainsFunc(clusters, needsServices) {
				ours = append(ours, id)
			}
		case "Pod":
			if known[id.name] || isController(object) {
				ours = append(ours, id)
			}
		default:
			ofNode := (id.namespace == "kube-node-lease" && names[""][id.name]) || containsName(object["involvedObject"], names[""])
			message, _ := object["message"].(string)
			if known[id.name] || ofNode || containsName(object, known) || known[source.RefusedStatefulSet(message)] {
				ours = append(ours, id)
			}
		}
	}
	slices.SortFunc(ours, objectID.compare)
	return ours
}

func hasBrokenPeerService(c *model.Cluster) bool {
	return c.MissingPeerService != "" || c.UnmatchedPeerService != ""
}

// namesIn adds the names of a cluster's objects, grouped by namespace. Nodes and volumes are stored under the empty namespace.
func namesIn(c *model.Cluster, names map[string]map[string]bool) {
	ours := names[c.Key.Namespace]
	if ours == nil {
		ours = map[string]bool{}
		names[c.Key.Namespace] = ours
	}
	ours[c.Key.Name], ours[c.Schedule.Value.CronJob] = true, true
	claims := slices.Clone(c.LooseClaims)
	for _, m := range c.Members {
		ours[m.Name], ours[m.Pod], ours[v1alpha1.HeartbeatLeaseName(m.Name)] = true, true, true
		names[""][m.PodState.Value.Node], names[""][m.AttachedTo.Name] = true, true
		for _, n := range m.VolumeNodes {
			names[""][n.Name] = true
		}
		for _, b := range m.Budgets.Value {
			ours[b.Name] = true
		}
		claims = append(append(claims, m.OtherClaims...), m.Claim.Value)
	}
	for _, node := range c.PodlessNodes {
		names[""][node] = true
	}
	for _, claim := range claims {
		ours[claim.Name], names[""][claim.Volume] = true, true
	}
	delete(ours, "")
	delete(names[""], "")
}

func isController(pod map[string]any) bool {
	metadata, _ := pod["metadata"].(map[string]any)
	labels, _ := metadata["labels"].(map[string]any)
	name := labels["app.kubernetes.io/name"]
	return name == "etcdmember-controller" || name == "etcd-druid"
}

// containsName reports whether an object has one of the names in a field, such as an event about a pod.
func containsName(v any, names map[string]bool) bool {
	switch v := v.(type) {
	case string:
		return names[v]
	case []any:
		return slices.ContainsFunc(v, func(item any) bool { return containsName(item, names) })
	case map[string]any:
		for _, item := range v {
			if containsName(item, names) {
				return true
			}
		}
	}
	return false
}

// readMore reads additional objects that help to diagnose the clusters, and returns the Kubernetes version.
func (o *collector) readMore(ctx context.Context, clusters []model.Cluster) (kubernetes string) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	namespaces := map[string]bool{}
	for i := range clusters {
		namespaces[clusters[i].Key.Namespace] = true
		// Files show that a Service is missing only if they have the other Services.
		if hasBrokenPeerService(&clusters[i]) {
			if err := o.Server.KeepServices(ctx, clusters[i].Key.Namespace); err != nil {
				o.missingElsewhere = append(o.missingElsewhere, "the Services, which could not be listed")
			}
		}
	}
	for _, namespace := range slices.Sorted(maps.Keys(namespaces)) {
		for _, err := range o.Server.KeepEvents(ctx, namespace) {
			o.gaps = append(o.gaps, err.Error())
		}
	}
	if err := o.Server.KeepPods(ctx, operatorPods); apierrors.IsForbidden(err) {
		o.missingElsewhere = append(o.missingElsewhere, "the pods and logs of the controller and of etcd-druid, which you may not list")
	} else if err != nil {
		o.gaps = append(o.gaps, fmt.Sprintf("the controller: %v", err))
	}
	kubernetes, err := o.Server.Version(ctx)
	if err != nil {
		o.gaps = append(o.gaps, err.Error())
	}
	return kubernetes
}

// reportTime is a Lease that records the time of the report, in case the objects are read without the other files.
const reportTime = `---
# The time of this report. The cluster has no such object.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: ` + report.TimeLease + `}
spec: {renewTime: %q}
`

// addObjects adds the objects of the clusters.
func (o *collector) addObjects(clusters []model.Cluster, judgement health.Options) {
	ours := o.Objects.of(clusters)
	if len(ours) == 0 {
		return
	}
	for _, id := range ours {
		o.redact.KeepNames(o.Objects.all[id])
		if id.kind == "Pod" {
			o.pods = append(o.pods, id)
		}
	}
	var out bytes.Buffer
	for i, id := range ours {
		text, err := yaml.Marshal(o.redact.Tree(o.Objects.all[id]))
		if err == nil && out.Len()+len(text) > maxObjects {
			o.gaps = append(o.gaps, fmt.Sprintf("%d objects, because they have more than %d MiB", len(ours)-i, maxObjects>>20))
			break
		}
		if err != nil {
			o.gaps = append(o.gaps, fmt.Sprintf("%s %s: %v", id.kind, id.name, err))
			continue
		}
		out.WriteString("---\n")
		out.Write(text)
	}
	if !judgement.Offline {
		fmt.Fprintf(&out, reportTime, judgement.Now.UTC().Format(metav1.RFC3339Micro))
	}
	o.add("objects.yaml", out.Bytes())
}
