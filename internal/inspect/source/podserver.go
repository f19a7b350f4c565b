package source

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// parallelReads is how many clusters' pods are read at the same time.
const parallelReads = 8

// maxSeparateLists is the maximum number of clusters or namespaces that are listed separately. Above this number, one large list is faster than
// many small lists, and needs fewer requests.
const maxSeparateLists = 10

// readPods reads pods and PVCs. Unless ReadOptions.Pods is set, clusters whose members are all ready and publishing are skipped.
func (c *Server) readPods(ctx context.Context, s *Set, o ReadOptions) error {
	r := podReading{Server: c, set: s, pods: s.needPods(o), claims: map[string][]model.Key{}, failed: map[string]map[string]error{}}
	clusters := maps.Clone(r.pods)
	for key := range s.listOperatorClusters() {
		clusters[key], s.podsRead[key] = "", s.discoveredAll
	}
	for key := range clusters {
		r.claims[key.Namespace] = append(r.claims[key.Namespace], key)
	}
	if o.Namespace == "" {
		if err := r.allNamespaces(ctx); err != nil {
			return err
		}
	}
	if err := r.oneByOne(ctx); err != nil {
		return err
	}
	orphaned, err := r.readOrphans(ctx, o)
	if err != nil {
		return err
	}
	for _, key := range orphaned {
		clusters[key] = ""
	}
	r.addProblems()
	if o.Volumes {
		if err := c.readVolumes(ctx, s, o); err != nil {
			return err
		}
	}
	if o.Causes {
		c.readCauses(ctx, s, clusters, o.Logs)
	}
	return nil
}

// podReading holds the state of one call to readPods.
type podReading struct {
	*Server
	// pods holds the selectors of the pods that remain to be read. claims holds, by namespace, the clusters whose PVCs remain to be read.
	pods   map[model.Key]string
	claims map[string][]model.Key

	mu  sync.Mutex
	set *Set
	// failed are the errors of lists, by kind and namespace.
	failed map[string]map[string]error
}

// allNamespaces lists across all namespaces where that saves many requests. Objects that cannot be listed in this way are left to oneByOne.
func (r *podReading) allNamespaces(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	namespaces := r.claims
	for _, group := range podGroups(r.pods) {
		g.Go(func() error {
			objects, problems, err := listOf(ctx, r.Server, "", "pods", group.shared.String(), func(o *podObject) bool {
				return slices.ContainsFunc(group.selectors[o.Metadata.Namespace.Value], func(s labels.Selector) bool { return s.Matches(labels.Set(o.Metadata.Labels.Value)) })
			})
			if isNoResponse(err) {
				return fmt.Errorf("can't list Pods%s: %w", namespaceSuffix(""), err)
			}
			if err != nil {
				return nil
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			r.set.pods, r.set.Problems = append(r.set.pods, objects...), append(r.set.Problems, problems...)
			for _, key := range group.clusters {
				r.set.podsRead[key] = true
				delete(r.pods, key)
			}
			return nil
		})
	}
	if len(namespaces) > maxSeparateLists {
		g.Go(func() error {
			objects, problems, err := listOf(ctx, r.Server, "", "persistentvolumeclaims", "", func(o *claimObject) bool { return namespaces[o.Metadata.Namespace.Value] != nil })
			if isNoResponse(err) {
				return fmt.Errorf("can't list PersistentVolumeClaims%s: %w", namespaceSuffix(""), err)
			}
			if err != nil {
				return nil
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			r.set.claims, r.set.Problems = append(r.set.claims, objects...), append(r.set.Problems, problems...)
			for _, keys := range namespaces {
				for _, key := range keys {
					r.set.claimsRead[key] = true
				}
			}
			r.claims = nil
			return nil
		})
	}
	return g.Wait()
}

// podGroup is a group of clusters whose pods are read with one list.
type podGroup struct {
	clusters  []model.Key
	selectors map[string][]labels.Selector // by namespace
	// shared holds the labels that all selectors have in common. The list needs at least one label, because unrelated pods can outnumber
	// etcd pods a hundred to one.
	shared labels.Set
}

// podGroups groups clusters by the most common label of their selectors, such as druid's or a chart's. Small groups are left out.
func podGroups(selectors map[model.Key]string) []*podGroup {
	sets, count := map[model.Key]labels.Set{}, map[string]int{}
	for key, text := range selectors {
		if set, err := labels.ConvertSelectorToLabelsMap(text); err == nil && len(set) > 0 {
			sets[key] = set
			for name, value := range set {
				count[name+"="+value]++
			}
		}
	}
	groups := map[string]*podGroup{}
	for key, set := range sets {
		label := slices.MaxFunc(strings.Split(set.String(), ","), func(a, b string) int { return cmp.Compare(count[a], count[b]) })
		g := groups[label]
		if g == nil {
			g = &podGroup{selectors: map[string][]labels.Selector{}, shared: maps.Clone(set)}
			groups[label] = g
		}
		g.clusters, g.selectors[key.Namespace] = append(g.clusters, key), append(g.selectors[key.Namespace], set.AsSelectorPreValidated())
		maps.DeleteFunc(g.shared, func(name, value string) bool { return !set.Has(name) || set[name] != value })
	}
	return slices.DeleteFunc(slices.Collect(maps.Values(groups)), func(g *podGroup) bool { return len(g.clusters) <= maxSeparateLists })
}

// oneByOne lists the pods of each cluster and the PVCs of each namespace separately.
func (r *podReading) oneByOne(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(parallelReads)
	s := r.set
	for key, selector := range r.pods {
		g.Go(func() error {
			objects, problems, err := listOf[podObject](ctx, r.Server, key.Namespace, "pods", selector, nil)
			if isNoResponse(err) {
				return fmt.Errorf("can't list Pods%s: %w", namespaceSuffix(key.Namespace), err)
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			s.pods, s.Problems = append(s.pods, objects...), append(s.Problems, problems...)
			s.podsRead[key] = err == nil
			r.fail("Pods", key.Namespace, err)
			return nil
		})
	}
	// List PVCs without a selector. A PVC has the StatefulSet's selector labels only if the StatefulSet controller created the PVC, and
	// etcd-druid used another selector before v0.23.
	for namespace, keys := range r.claims {
		g.Go(func() error {
			objects, problems, err := listOf[claimObject](ctx, r.Server, namespace, "persistentvolumeclaims", "", nil)
			if isNoResponse(err) {
				return fmt.Errorf("can't list PersistentVolumeClaims%s: %w", namespaceSuffix(namespace), err)
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			s.claims, s.Problems = append(s.claims, objects...), append(s.Problems, problems...)
			for _, key := range keys {
				s.claimsRead[key] = err == nil
			}
			r.fail("PersistentVolumeClaims", namespace, err)
			return nil
		})
	}
	return g.Wait()
}

func (r *podReading) fail(what, namespace string, err error) {
	if err == nil {
		return
	}
	if r.failed[what] == nil {
		r.failed[what] = map[string]error{}
	}
	r.failed[what][namespace] = err
}

// addProblems reports the lists that failed. Failures in many namespaces are combined into one problem.
func (r *podReading) addProblems() {
	for _, kind := range []struct{ what, unknown string }{
		{"Pods", "the state of members without a published status is"}, {"PersistentVolumeClaims", "the volumes of members are"},
	} {
		failed := r.failed[kind.what]
		namespaces := slices.Sorted(maps.Keys(failed))
		const few = 3
		for i, namespace := range namespaces {
			subject := kind.what + namespaceSuffix(namespace)
			if len(namespaces) > few {
				subject = fmt.Sprintf("%s, and in %d other namespaces", subject, len(namespaces)-1)
			}
			r.set.problem(subject, fmt.Errorf("can't be listed, so %s unknown: %w", kind.unknown, failed[namespaces[i]]))
			if len(namespaces) > few {
				break
			}
		}
	}
}

// listOf reads a list, and keeps only the selected objects.
func listOf[T any](ctx context.Context, c *Server, namespace, resource, selector string, wanted func(*T) bool) ([]T, []model.Problem, error) {
	part := &Set{}
	var kept []T
	l := c.list(ctx, apiCore, namespace, resource, selector)
	for raw := range l.items {
		add(part, &kept, raw, l.name)
		if n := len(kept); n > 0 && wanted != nil && !wanted(&kept[n-1]) {
			kept = kept[:n-1]
		}
	}
	return kept, part.Problems, l.err
}

// readVolumes reads the PersistentVolumes of the PVCs individually. Volumes are cluster-scoped, and a user who can read some volumes might
// not be allowed to list all of them. If a volume cannot be read, only details such as the reclaim policy and the handle are unknown.
func (c *Server) readVolumes(ctx context.Context, s *Set, o ReadOptions) error {
	var mu sync.Mutex
	var g errgroup.Group
	g.SetLimit(parallelReads)
	told := s.Problems // Discard new problems, which the final call to Clusters reports again.
	used := map[string]bool{}
	for _, c := range s.Clusters(o.StatefulSets...) {
		for _, m := range c.Members {
			used[m.Claim.Value.Volume] = true
			for _, other := range m.OtherClaims {
				used[other.Volume] = true
			}
		}
		for _, claim := range c.LooseClaims {
			used[claim.Volume] = true
		}
	}
	s.Problems = told
	for name := range used {
		if name == "" {
			continue
		}
		g.Go(func() error {
			result := c.client.Get().AbsPath("/" + apiCore).Resource("persistentvolumes").Name(name).Do(ctx)
			raw, err := result.Raw()
			if err := result.Error(); err != nil && !errors.As(err, new(apierrors.APIStatus)) {
				return fmt.Errorf("can't read PersistentVolume %s: %w", name, err)
			}
			var v volumeObject
			if err != nil || json.Unmarshal(raw, &v) != nil {
				return nil
			}
			c.keep(raw)
			mu.Lock()
			defer mu.Unlock()
			s.volumes = append(s.volumes, v)
			return nil
		})
	}
	return g.Wait()
}

// needPods returns the clusters whose pods must be read, with the selectors that find them.
func (s *Set) needPods(o ReadOptions) map[model.Key]string {
	s.deduplicate()
	b := &builder{Set: s, clusters: map[model.Key]*cluster{}, readAt: s.at}
	b.index()
	published := map[model.Key]int{}
	need := map[model.Key]bool{}
	told := s.Problems // Discard new problems, which the final call to Clusters reports again.
	heartbeats := s.heartbeats()
	s.Problems = told
	for i := range s.members {
		m := &s.members[i]
		key := b.resolve(clusterKey(m))
		beat := heartbeats[key.Namespace+"/"+v1alpha1.HeartbeatLeaseName(m.Metadata.Name.Value)]
		if m.Status.Value.PublishedAt.OK && s.at.Sub(beat.Value) <= model.SupersededAfter {
			published[key]++
		} else {
			need[key] = true
		}
		need[key] = need[key] || o.Pods
	}
	for i := range s.etcds {
		e := &s.etcds[i]
		key := model.Key{Namespace: e.Metadata.Namespace.Value, Kind: model.KindEtcd, Name: e.Metadata.Name.Value}
		need[key] = need[key] || o.Pods || published[key] < max(1, int(e.Spec.Value.Replicas.Value))
	}
	for _, key := range b.expand(o.StatefulSets) {
		if set := b.sets[key.Namespace+"/"+key.Name]; set != nil && b.etcdOf(set.Metadata.key()) == nil {
			need[key] = need[key] || published[key] == 0
		}
	}
	selectors := map[model.Key]string{}
	for key, needed := range need {
		set := b.sets[key.Namespace+"/"+key.Name]
		if set != nil {
			replicas, _ := set.replicas()
			needed = needed || (set.Status.Value.ObservedGeneration.OK && int(set.Status.Value.ReadyReplicas.Value) < replicas)
		}
		if selector := b.podSelector(key, set); needed && selector != "" {
			selectors[key] = selector
		}
	}
	return selectors
}

// podSelector selects a cluster's pods.
func (b *builder) podSelector(key model.Key, set *statefulSetObject) string {
	if set != nil && len(set.selector()) > 0 {
		return labels.SelectorFromSet(set.selector()).String()
	}
	if key.Kind != model.KindEtcd {
		return ""
	}
	if e := b.etcdsByName[key.Namespace+"/"+key.Name]; e != nil && e.Status.Value.Selector.Value != "" {
		return e.Status.Value.Selector.Value
	}
	return labels.SelectorFromSet(labels.Set{v1alpha1.LabelManagedBy: managedByDruid, v1alpha1.LabelPartOf: key.Name}).String()
}
