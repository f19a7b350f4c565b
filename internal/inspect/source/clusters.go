package source

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Clusters returns the etcd clusters in the set, sorted by key. The result includes the clusters of all EtcdMembers and Etcds, and the
// given StatefulSets. If the set was read from files or with ReadOptions.Discover, the result also includes discovered clusters.
func (s *Set) Clusters(statefulSets ...model.Key) []model.Cluster {
	if s.bare != nil {
		return []model.Cluster{*s.bare}
	}
	s.deduplicate()
	b := &builder{Set: s, clusters: map[model.Key]*cluster{}, readAt: s.at}
	if b.readAt.IsZero() {
		b.readAt, _ = s.Now()
	}
	b.index()
	b.etcdMembers()
	for i := range b.etcds {
		b.etcd(&b.etcds[i])
	}
	for _, key := range b.expand(statefulSets) {
		b.addStatefulSet(key)
	}
	if b.discover {
		b.addDiscovered()
	}
	for _, c := range b.clusters {
		b.workload(c)
		b.podsAndClaims(c)
		b.surroundings(c)
	}
	b.unfinishedTasks()
	b.failedTasks()
	b.automaticTasks()
	b.filledClaims()
	b.taskComparisons()
	b.schedules()
	b.snapshotDamage()
	keys := slices.SortedFunc(maps.Keys(b.clusters), model.Key.Compare)
	clusters := make([]model.Cluster, 0, len(keys))
	for _, k := range keys {
		c := b.clusters[k]
		delete(b.clusters, k) // Free memory early, so that only one cluster at a time exists twice.
		c.Members = slices.Grow(c.Members, len(c.members))
		for _, m := range c.members {
			c.Members = append(c.Members, *m)
		}
		model.SortMembers(c.Members)
		clusters = append(clusters, c.Cluster)
	}
	return s.withSavedLists(s.withLogs(s.withReported(clusters)))
}

// builder assembles clusters from the objects of a set.
type builder struct {
	*Set
	clusters map[model.Key]*cluster
	// readAt is the time of facts whose objects have no time of their own.
	readAt time.Time

	// The following indexes are keyed by namespace/name, or by name for cluster-scoped objects.
	sets        map[string]*statefulSetObject
	etcdsByName map[string]*etcdObject
	// prefixed holds the Etcds that have a member name prefix. The key is namespace/PREFIX-NAME, because member names begin with
	// PREFIX-NAME.
	prefixed       map[string]*etcdObject
	claimsByName   map[string]*claimObject
	snapshotLeases map[string]*leaseObject
	volumesByName  map[string]*volumeObject
	nodesByName    map[string]*nodeObject
	// zones is the set of the nodes' zones.
	zones map[string]bool
	// clocks holds how far each node's clock is ahead.
	clocks map[string]time.Duration
	// eventsOf are the events by KIND/NAMESPACE/NAME of their object.
	eventsOf map[string][]*eventObject
	// The following indexes are keyed by the cluster's namespace/name.
	memberLeases map[string][]*leaseObject
	podsOf       map[string][]*podObject
	tasksOf      map[string][]*taskObject
	// claimsOf is keyed by namespace.
	claimsOf map[string][]*claimObject
	// mounted is the set of PVCs that a pod uses, keyed by namespace/name.
	mounted map[string]bool
	// refusalsIn is set by eventRefusals.
	refusalsIn map[string][]refusedUpdate
}

// cluster is a cluster that is being assembled.
type cluster struct {
	model.Cluster
	members []*model.Member
	byPod   map[string]*model.Member
	etcd    *etcdObject
	set     *statefulSetObject
	// pods holds the pods of an Unmanaged cluster.
	pods []*podObject
	// ownedClaims has the PVCs that an operator's EtcdMembers own, by the name of the member's pod.
	ownedClaims map[string]string
}

func (b *builder) cluster(key model.Key) *cluster {
	c := b.clusters[key]
	if c == nil {
		c = &cluster{Key: key, byPod: map[string]*model.Member{}}
		if key.Kind == model.KindEtcd {
			c.etcd = b.etcdsByName[key.Namespace+"/"+key.Name]
		}
		if c.etcd != nil {
			c.MemberPrefix = c.etcd.Spec.Value.MemberNamePrefix.Value
		}
		b.clusters[key] = c
	}
	return c
}

// member returns the member of a pod, adding a new member if necessary.
func (c *cluster) member(pod string) *model.Member {
	m := c.byPod[pod]
	if m == nil {
		m = &model.Member{Name: c.memberName(pod), Pod: pod}
		c.add(m)
	}
	return m
}

func (c *cluster) add(m *model.Member) {
	c.members = append(c.members, m)
	c.byPod[m.Pod] = m
}

// memberName returns the name of the member in a pod. The name is the pod's name, prefixed with the Etcd's spec.memberNamePrefix.
func (c *cluster) memberName(pod string) string { return model.MemberName(c.MemberPrefix, pod) }

// podName is the reverse of memberName.
func (c *cluster) podName(member string) string {
	if c.MemberPrefix != "" {
		return strings.TrimPrefix(member, c.MemberPrefix+"-")
	}
	return member
}

func (c *cluster) problem(subject string, err error) {
	c.Problems = append(c.Problems, model.Problem{Subject: subject, Err: err})
}

// etcdMembers adds the facts from EtcdMembers.
func (b *builder) etcdMembers() {
	heartbeats := b.heartbeats()
	for i := range b.members {
		o := &b.members[i]
		if !o.Metadata.Name.OK {
			b.problem("an EtcdMember", fmt.Errorf("the object has no name"))
			continue
		}
		c := b.cluster(b.resolve(clusterKey(o)))
		if b.isAgentRemoved(c, o) {
			o = &memberObject{Metadata: o.Metadata, Spec: o.Spec}
		}
		m, problems := member(o)
		if o.Spec.Value.PodName.Value == "" {
			m.Pod = c.podName(m.Name)
		}
		c.Problems = append(c.Problems, problems...)
		lease, ok := heartbeats[c.Key.Namespace+"/"+v1alpha1.HeartbeatLeaseName(m.Name)]
		switch {
		case o.isForeign():
			c.HasForeignMembers = true
			completeForeign(&m)
		case m.Published.Source == model.SourceObserver:
			m.Heartbeat = m.Published // an observer renews no Lease
		case ok:
			m.Heartbeat = lease
		case b.leasesRead:
			m.NoHeartbeat = true
		}
		c.add(&m)
	}
}

// isAgentRemoved reports whether a member's status was published by an agent that the current pod no longer has. The result is false for an
// unready pod, because the old status may be the only record of the member's data.
func (b *builder) isAgentRemoved(c *cluster, o *memberObject) bool {
	st := o.Status.Value
	return publisher(st) == model.SourceAgent && slices.ContainsFunc(b.podsOf[c.Key.Namespace+"/"+c.Key.Name], func(p *podObject) bool {
		newer := time.Time(p.Metadata.CreationTimestamp.Value).After(time.Time(st.PublishedAt.Value))
		return newer && p.Metadata.Name.Value == o.Spec.Value.PodName.Value && p.pod().NoAgent && p.pod().Etcd.Ready
	})
}

// workload adds the facts from the Etcd and the StatefulSet.
func (b *builder) workload(c *cluster) {
	if c.Unmanaged != "" {
		c.unmanagedWorkload()
		return
	}
	key := c.Key.Namespace + "/" + c.Key.Name
	c.set = b.sets[key]
	if c.set != nil {
		set := c.set.set()
		set.Trouble = b.lastWarning("StatefulSet", c.Key.Namespace, c.Key.Name, set.UID, "FailedCreate")
		set.UpdateTrouble = b.lastWarning("StatefulSet", c.Key.Namespace, c.Key.Name, set.UID, "FailedUpdate")
		if set.UpdateTrouble.Reason == "" {
			set.UpdateTrouble = b.lastRefusedUpdate(c.Key, set)
		}
		c.Set = model.Known(set, model.SourceWorkload, b.readAt)
		c.FirstOrdinal = int(ptr.Deref(c.set.Spec.Value.Ordinals, appsv1.StatefulSetOrdinals{}).Start)
	} else {
		c.NoSet = b.workloadsRead && c.Key.Kind != "" && len(c.External) == 0
	}
	c.NoEtcd = c.Key.Kind == model.KindEtcd && c.etcd == nil && b.workloadsRead
	quota := model.Fact[int64]{}
	switch {
	case c.Key.Kind == model.KindEtcd && c.etcd != nil:
		if r := c.etcd.Spec.Value.Replicas; r.OK {
			c.Wanted = model.Known(int(r.Value), model.SourceWorkload, time.Time{})
		}
		quota, c.Labels = c.etcd.quota(), c.etcd.Metadata.Labels.Value
		c.intent(c.etcd.Metadata.Annotations.Value)
		c.Order = StandingOrder(c.etcd.Metadata.Annotations.Value)
	case c.Key.Kind == model.KindStatefulSet && c.set != nil:
		if n, ok := c.set.replicas(); ok {
			c.Wanted = model.Known(n, model.SourceWorkload, time.Time{})
		}
		c.Access, c.PeerTLSWanted = c.set.access(), c.set.peerTLS()
		quota, c.Labels = c.set.quota(), c.set.Metadata.Labels.Value
		c.intent(c.set.Metadata.Annotations.Value)
		c.Order = StandingOrder(c.set.Metadata.Annotations.Value)
	case b.workloadsRead && c.Key.Kind != "":
		c.problem(fmt.Sprintf("%s %s", c.Key.Kind, key), fmt.Errorf("the object does not exist, so the desired number of members is unknown"))
	}
	c.Access.PublishesUnready = slices.Contains(b.services.publishing, c.Key.Namespace+"/"+c.Access.Service)
	c.quota(quota)
}

func (c *cluster) quota(q model.Fact[int64]) {
	for _, m := range c.members {
		if m.SourceCluster {
			continue // The member belongs to another workload.
		}
		m.DBSizeQuota = model.Merge(m.DBSizeQuota, q)
	}
}
