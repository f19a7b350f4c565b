package source

import (
	"cmp"
	"context"
	"encoding/json"
	"sync"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// maxExplainedPods is the maximum number of pods whose nodes, volumes and warnings are read. Each pod needs separate requests.
const maxExplainedPods = 20

// readCauses reads the objects that explain missing or unready pods: nodes, the volumes that pods are waiting for, warnings and logs. This
// information is optional. If a read fails, for example without permission to read nodes, the information stays unknown.
func (c *Server) readCauses(ctx context.Context, s *Set, clusters map[model.Key]string, withLogs bool) {
	r := &causeReading{Server: c, set: s, asked: map[string]bool{}}
	r.SetLimit(parallelReads)
	for i := range s.statefulSets {
		o := &s.statefulSets[i]
		key := o.key()
		_, plain := clusters[key]
		key.Kind = model.KindEtcd
		_, druid := clusters[key]
		if replicas, _ := o.replicas(); (plain || druid) && int(o.Status.Value.Replicas.Value) < replicas {
			r.warnings(ctx, "StatefulSet", o.Metadata.objectMeta)
		}
	}
	r.readClaimCreations(ctx, clusters)
	claims := map[string]string{}
	for i := range s.claims {
		claims[s.claims[i].Metadata.key()] = s.claims[i].Spec.Value.VolumeName
	}
	// Unready pods come first, followed by pods with a recently restarted container.
	var troubled, restarted []*podObject
	for i := range s.pods {
		switch p := s.pods[i].pod(); {
		case p.Ready != "True" || !p.Deleting.IsZero():
			troubled = append(troubled, &s.pods[i])
		case withLogs && len(s.pods[i].logsOfTrouble(s.at)) > 0:
			restarted = append(restarted, &s.pods[i])
		}
	}
	troubled = append(troubled, restarted...)
	troubled = troubled[:min(len(troubled), maxExplainedPods)]
	for _, o := range troubled {
		r.warnings(ctx, "Pod", o.Metadata)
		if node := o.Spec.Value.NodeName; node != "" {
			r.node(ctx, node)
			if withLogs {
				r.warnings(ctx, "Node", objectMeta{Name: given(node)})
			}
		} else {
			for _, used := range o.usedClaims() {
				r.volume(ctx, claims[o.Metadata.Namespace.Value+"/"+used])
			}
		}
	}
	if withLogs {
		ctx, cancel := context.WithTimeout(ctx, logsTimeout)
		defer cancel()
		for _, o := range troubled {
			for _, of := range o.logsOfTrouble(s.at) {
				r.Go(func() error { r.log(ctx, of); return nil })
			}
		}
	}
	_ = r.Wait() // no request returns an error
}

// causeReading holds the state of one call to readCauses.
type causeReading struct {
	*Server
	errgroup.Group
	mu    sync.Mutex
	set   *Set
	asked map[string]bool
}

// once starts a request, unless a request with the same key was already started.
func (r *causeReading) once(what string, request func()) {
	r.mu.Lock()
	again := r.asked[what]
	r.asked[what] = true
	r.mu.Unlock()
	if !again {
		r.Go(func() error { request(); return nil })
	}
}

// get reads the named object, or a list if name is empty.
func (r *causeReading) get(ctx context.Context, namespace, resource, name string, selector map[string]string) ([]byte, error) {
	request := r.client.Get().AbsPath("/"+apiCore).NamespaceIfScoped(namespace, namespace != "").Resource(resource)
	if name != "" {
		request.Name(name)
	}
	for param, value := range selector {
		request.Param(param, value)
	}
	result := request.Do(ctx)
	raw, err := result.Raw()
	if err != nil {
		return nil, result.Error()
	}
	r.keep(raw)
	return raw, nil
}

// warnings reads the warnings about an object.
func (r *causeReading) warnings(ctx context.Context, kind string, of objectMeta) {
	r.once(kind+"/"+of.key(), func() {
		selector := "involvedObject.kind=" + kind + ",involvedObject.name=" + of.Name.Value
		if kind != "Pod" && kind != "PersistentVolumeClaim" { // For these two kinds, some Normal events matter too.
			selector += ",type=Warning"
		}
		// Events about nodes are in the default namespace.
		raw, err := r.get(ctx, cmp.Or(of.Namespace.Value, "default"), "events", "", map[string]string{"fieldSelector": selector, "limit": "100"})
		if err == nil {
			r.addItems(raw, func(item json.RawMessage) { add(&Set{}, &r.set.events, item, "an Event") })
		}
		if kind != "Node" { // No role for etcd's namespace includes these Events.
			r.skipIfDenied(err, "Events", of.Namespace.Value, "the causes of failures")
		}
	})
}

// node reads a node by its name.
func (r *causeReading) node(ctx context.Context, name string) {
	r.once("node/"+name, func() {
		raw, err := r.get(ctx, "", "nodes", name, nil)
		r.mu.Lock()
		defer r.mu.Unlock()
		switch {
		case apierrors.IsNotFound(err):
			r.miss(name)
		case err == nil:
			add(&Set{}, &r.set.nodes, raw, "a Node")
		}
	})
}

// volume reads a volume that a pod is waiting for, and checks whether any node can use the volume.
func (r *causeReading) volume(ctx context.Context, name string) {
	if name == "" {
		return
	}
	r.once("volume/"+name, func() {
		raw, err := r.get(ctx, "", "persistentvolumes", name, nil)
		var v volumeObject
		if err != nil || json.Unmarshal(raw, &v) != nil {
			return
		}
		r.mu.Lock()
		r.set.volumes = append(r.set.volumes, v)
		r.mu.Unlock()
		at := v.place()
		if at.label == "" {
			return
		}
		raw, err = r.get(ctx, "", "nodes", "", map[string]string{"labelSelector": at.selector(), "limit": "1"})
		if err != nil {
			return
		}
		if found := r.addItems(raw, func(item json.RawMessage) { add(&Set{}, &r.set.nodes, item, "a Node") }); found == 0 {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.miss(at.selector())
		}
	})
}

func (r *causeReading) miss(node string) {
	if r.set.missingNodes == nil {
		r.set.missingNodes = map[string]bool{}
	}
	r.set.missingNodes[node] = true
}

// addItems adds the items of a list, and returns their number. The result is -1 if raw is not a list.
func (r *causeReading) addItems(raw []byte, add func(json.RawMessage)) int {
	var list struct {
		Items []json.RawMessage `json:"items"`
	}
	if json.Unmarshal(raw, &list) != nil {
		return -1
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, item := range list.Items {
		add(item)
	}
	return len(list.Items)
}
