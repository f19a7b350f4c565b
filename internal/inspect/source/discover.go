package source

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// standalonePodSelectors lists label selectors for etcd pods that no StatefulSet has created. The selectors use kubeadm's label, the label of OpenShift
// and older operators, the label that Kubernetes recommends, and etcd-operator's label. They let the API server find a few pods among many.
var standalonePodSelectors = []string{
	"component=etcd,!" + appsv1.StatefulSetPodNameLabel, "app=etcd,!" + appsv1.StatefulSetPodNameLabel, "app.kubernetes.io/name=etcd,!" + appsv1.StatefulSetPodNameLabel,
	labelOperatorCluster,
}

// adoptedPodSelectors finds the pods that another owner has taken over from a StatefulSet, and that still have its label. These selectors
// also match the pods of every StatefulSet, so they are used only if no other cluster is found.
var adoptedPodSelectors = []string{"app=etcd," + appsv1.StatefulSetPodNameLabel, "app.kubernetes.io/name=etcd," + appsv1.StatefulSetPodNameLabel}

// discovery holds the pods that the standalonePodSelectors selectors find.
type discovery struct {
	done     chan struct{}
	pods     []podObject
	problems []model.Problem
	// refused is the error with which the API server refused to list the pods.
	refused error
	err     error
}

// discover starts reading the pods that match any of the selectors.
func (c *Server) discover(ctx context.Context, namespace string, selectors []string) *discovery {
	d := &discovery{done: make(chan struct{})}
	cache := &Server{client: c.client, cached: true, Keep: c.Keep}
	var mu sync.Mutex
	var g errgroup.Group
	for _, selector := range selectors {
		g.Go(func() error {
			pods, problems, err := listOf[podObject](ctx, cache, namespace, "pods", selector, nil)
			if isNoResponse(err) {
				return fmt.Errorf("can't list Pods%s: %w", namespaceSuffix(namespace), err)
			}
			mu.Lock()
			defer mu.Unlock()
			d.pods, d.problems, d.refused = append(d.pods, pods...), append(d.problems, problems...), cmp.Or(err, d.refused)
			return nil
		})
	}
	go func() {
		defer close(d.done)
		d.err = g.Wait()
	}()
	return d
}

// addProblems reports that pods could not be listed, unless the set already has such a problem.
func (d *discovery) addProblems(s *Set, where string) {
	if d == nil || d.refused == nil || slices.ContainsFunc(s.Problems, func(p model.Problem) bool { return strings.HasPrefix(p.Subject, "Pods") }) {
		return
	}
	s.problem("Pods"+where, fmt.Errorf("can't be listed, so etcd that runs without a StatefulSet is not shown: %w", d.refused))
}

// add adds the discovered pods to the set. If the caller named no StatefulSets or set Others, the StatefulSets that run etcd are also added
// to the options.
func (d *discovery) add(s *Set, o *ReadOptions) error {
	<-d.done
	if d.err != nil {
		return d.err
	}
	s.discover, s.discoveredAll = true, d.refused == nil
	s.pods, s.Problems = append(s.pods, d.pods...), append(s.Problems, d.problems...)
	if len(o.StatefulSets) > 0 && !o.Others {
		return nil
	}
	for i := range s.statefulSets {
		if set := &s.statefulSets[i]; s.isDiscoverable(set) {
			o.StatefulSets = append(o.StatefulSets, set.key())
		}
	}
	return nil
}

// showsCluster reports whether discovery has found any cluster so far.
func (s *Set) showsCluster() bool {
	hasSet := slices.ContainsFunc(s.statefulSets, func(o statefulSetObject) bool { return s.isDiscoverable(&o) })
	return hasSet || len(s.members)+len(s.etcds)+len(s.pods)+len(s.etcdClusters) > 0
}

// discoverAdopted adds the etcd pods that have the label of a StatefulSet but another owner, unless the set has a cluster.
func (c *Server) discoverAdopted(ctx context.Context, s *Set, namespace string) error {
	if s.showsCluster() || len(s.unlisted) > 0 {
		return nil
	}
	d := c.discover(ctx, namespace, adoptedPodSelectors)
	<-d.done
	s.pods = slices.DeleteFunc(d.pods, func(o podObject) bool { return o.Metadata.controller().Kind == string(model.KindStatefulSet) })
	return d.err
}

// anyContainer reports whether any container of a pod matches the predicate. workload is the name of the pod's owner.
func anyContainer(cs []corev1.Container, workload string, labels map[string]string, is func(etcd.Container) bool) bool {
	names := []string{workload, labels["app"], labels["component"], labels["app.kubernetes.io/name"], labels["app.kubernetes.io/component"]}
	return slices.ContainsFunc(cs, func(c corev1.Container) bool {
		plain := access.WithProbes(&c)
		plain.PodNames = names
		return is(plain)
	})
}

// hasContainer reports whether a container of the pod matches the predicate.
func (o *podObject) hasContainer(is func(etcd.Container) bool) bool {
	workload, ofSet := podSet(o)
	if !ofSet {
		workload = o.Metadata.controller().Name
	}
	return anyContainer(o.Spec.Value.Containers, workload, o.Metadata.Labels.Value, is)
}

// isDiscoverable reports whether discovery treats a StatefulSet as an etcd cluster. The StatefulSets of etcd-druid are normally found through
// their Etcds, and are discovered only in files, which can lack the Etcds.
func (s *Set) isDiscoverable(set *statefulSetObject) bool {
	return anyContainer(set.Spec.Value.Template.Spec.Containers, set.Metadata.Name.Value, set.selector(), etcd.Container.IsMember) &&
		(s.at.IsZero() || set.Metadata.controller().Kind != string(model.KindEtcd))
}

func (o *statefulSetObject) key() model.Key {
	return model.Key{Namespace: o.Metadata.Namespace.Value, Kind: model.KindStatefulSet, Name: o.Metadata.Name.Value}
}

// addDiscovered adds the clusters that no EtcdMember, Etcd or caller refers to. These are StatefulSets that run etcd, and etcd pods without a
// StatefulSet.
func (b *builder) addDiscovered() {
	for i := range b.statefulSets {
		if set := &b.statefulSets[i]; b.isDiscoverable(set) {
			b.addStatefulSet(set.key())
		}
	}
	b.addOperatorClusters()
	var own []*podObject
	for i := range b.pods {
		p := &b.pods[i]
		if !p.hasContainer(etcd.Container.IsMember) {
			continue
		}
		name, ofSet := podSet(p)
		key := model.Key{Namespace: p.Metadata.Namespace.Value, Kind: model.KindStatefulSet, Name: name}
		switch of, hasOperator := p.Metadata.operatorCluster(); {
		case hasOperator:
			b.cluster(of).pods = append(b.cluster(of).pods, p)
		case !ofSet || p.isStatic():
			own = append(own, p)
		case b.sets[key.Namespace+"/"+name] == nil: // Known StatefulSets were handled above.
			b.addStatefulSet(key)
		}
	}
	// If members joined one after another, each member lists only the earlier members. So use the longest list.
	longest := map[string][]string{} // by NAMESPACE/PEER
	for _, p := range own {
		peers := p.pod().PeerNames()
		for _, peer := range peers {
			if at := p.Metadata.Namespace.Value + "/" + peer; len(peers) > len(longest[at]) {
				longest[at] = peers
			}
		}
	}
	for _, p := range own {
		peers := longest[p.Metadata.key()]
		if peers == nil {
			peers = p.pod().PeerNames()
		}
		b.addUnmanagedPod(p, peers)
	}
}

// isStatic reports whether the pod is a static pod. The API server has only a mirror of such a pod, which no controller manages.
func (o *podObject) isStatic() bool {
	_, mirror := o.Metadata.Annotations.Value["kubernetes.io/config.mirror"]
	return mirror || o.Metadata.controller().Kind == "Node"
}

// addUnmanagedPod adds a pod without a StatefulSet to a cluster. Pods are grouped by owner, and static pods are grouped by namespace and name.
func (b *builder) addUnmanagedPod(p *podObject, peers []string) {
	owner, labels := p.Metadata.controller(), p.Metadata.Labels.Value
	key := model.Key{Namespace: p.Metadata.Namespace.Value, Name: owner.Name}
	runs, by := model.OwnPods, strings.Trim(owner.Kind+"/"+owner.Name, "/")
	switch {
	case p.isStatic():
		runs, by = model.StaticPods, ""
		name, ok := strings.CutSuffix(p.Metadata.Name.Value, "-"+cmp.Or(p.Spec.Value.NodeName, owner.Name)) // The kubelet appends the node's name.
		if key.Name = name; !ok {
			key.Name = "etcd"
		}
	case owner.Kind == "Job":
		return // A Job runs etcd only temporarily, for example to restore a backup.
	case owner.Kind == "ReplicaSet":
		key.Name = strings.TrimSuffix(owner.Name, "-"+labels["pod-template-hash"])
		if key.Name != owner.Name {
			by = "Deployment/" + key.Name
		}
	case owner.Kind == "":
		key.Name = p.Metadata.Name.Value
	}
	// If each member is a bare pod, or has a separate owner such as a Deployment, group the members by the peers that they list.
	ownedSingly := owner.Kind == "" || owner.Kind == "ReplicaSet" || slices.Contains(peers, owner.Name)
	if len(peers) > 1 && runs == model.OwnPods && ownedSingly {
		key.Name, by = commonName(peers), ""
	}
	c := b.cluster(key)
	c.Unmanaged, c.Owner, c.pods = runs, by, append(c.pods, p)
}

// commonName derives a cluster's name from the common prefix of the members' names.
func commonName(members []string) string {
	name := strings.TrimRight(slices.Min(members), "-0123456789")
	for slices.ContainsFunc(members, func(m string) bool { return !strings.HasPrefix(m, name) }) {
		name = name[:max(0, strings.LastIndexByte(name, '-'))]
	}
	return cmp.Or(name, "etcd")
}

// unmanagedWorkload derives the settings of a cluster without a workload from the first pod, if there is one.
func (c *cluster) unmanagedWorkload() {
	if len(c.pods) == 0 {
		return
	}
	like := &statefulSetObject{}
	like.Spec.Value.Template.Spec = c.pods[0].Spec.Value
	c.Access, c.PeerTLSWanted = like.access(), like.peerTLS()
	c.Distribution = c.pods[0].distribution()
}
