package source

import (
	"cmp"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Set is a set of objects with facts about clusters.
type Set struct {
	members      []memberObject
	leases       []leaseObject
	statefulSets []statefulSetObject
	etcds        []etcdObject
	etcdClusters []etcdClusterObject
	tasks        []taskObject
	memberTasks  []memberTaskObject
	pods         []podObject
	claims       []claimObject
	volumes      []volumeObject
	nodes        []nodeObject
	events       []eventObject
	budgets      []budgetObject
	cronJobs     []cronJobObject
	snapshotPods []podObject
	services     services
	// loggedRefusals are the refused updates of StatefulSets that saved logs report.
	loggedRefusals []refusedUpdate
	// jobPods are the pods of Jobs. They are read only if a snapshot is late.
	jobPods []podObject
	// savedJobs has the log of the last Job that is known only from a file's name. The key is NAMESPACE/CRONJOB.
	savedJobs map[string]savedJob
	// logs is keyed by NAMESPACE/POD.
	logs map[string][]model.Log

	// Problems lists the read failures that concern the whole set.
	Problems []model.Problem
	// workloadsRead and leasesRead are true if the lists are complete, so that an object that is missing from the set does not exist.
	// podsRead and claimsRead record the same for each cluster's pods and PVCs. Files never prove that a list is complete.
	workloadsRead, leasesRead bool
	podsRead, claimsRead      map[model.Key]bool
	// setsRead and discoveredAll are true if discovery could list the StatefulSets, and the pods without a StatefulSet.
	setsRead, discoveredAll bool
	// budgetsRead is true if the set has all PodDisruptionBudgets.
	budgetsRead bool
	// podsOnNode are the pods on the node to drain. podsOnNodeErr says why they could not be read.
	podsOnNode    []podObject
	podsOnNodeErr error
	// discover is true if Clusters also finds clusters by inspecting containers.
	discover bool
	// hibernated is true if the members of a cluster that is scaled to zero are derived from the PVCs.
	hibernated bool
	// missingNodes are the names and selectors for which the server has no node.
	missingNodes map[string]bool
	// at is when the set was read from a server, or zero if the set was read from files.
	at time.Time
	// reports holds the facts from saved reports.
	reports []report.Facts
	// savedLists has the output of 'etcdctl member list' that was found beside the objects, by cluster.
	savedLists map[model.Key][]model.Listed
	// bare is a cluster that is known only from logs and etcdctl output, or nil if there is none. bareAt is the time at which the logs end.
	bare   *model.Cluster
	bareAt time.Time
	// namespace is the default for objects in files that have no namespace, such as manifests.
	namespace string
	// bundle is true if the files come from a tool that saves the same object in several places.
	bundle bool
	// keep is given each object that is read from files. It may be nil.
	keep ObjectSink
	// unlisted are the lists that could not be read, and that could have clusters.
	unlisted []unlisted
}

// unlisted is a list that could not be read.
type unlisted struct {
	kind string
	err  error
}

func (s *Set) unlist(kind string, err error) { s.unlisted = append(s.unlisted, unlisted{kind, err}) }

// ListError returns the error of a failed list that could contain clusters of the given kind. An empty kind matches any kind. If the result
// is not nil, a cluster can exist although it is missing from the set.
func (s *Set) ListError(kind model.Kind) error {
	for _, l := range s.unlisted {
		if kind == "" || l.kind == kindEtcdMember || l.kind == string(kind) {
			return l.err
		}
	}
	return nil
}

// WithoutObjects returns a copy that supports only ListError and HasNode, so that the remaining objects can be freed.
func (s *Set) WithoutObjects() *Set {
	return &Set{nodes: s.nodes, missingNodes: s.missingNodes, unlisted: s.unlisted, at: s.at}
}

func (s *Set) problem(subject string, err error) {
	s.Problems = append(s.Problems, model.Problem{Subject: subject, Err: err})
}

// clockTolerance is how far an independent timestamp in the files can lag behind the members' newest publication, and still show when the
// files were created. Kubelets renew node Leases every 10 s, and etcd-druid updates the status every 15 s.
const clockTolerance = 30 * time.Second

// Now returns the newest timestamp in the Set, which is the reference for ages if the Set was read from files. known is false if only the
// members have recent timestamps, because members cannot prove that their own status is current.
func (s *Set) Now() (now time.Time, known bool) {
	if s.bare != nil {
		return s.bareAt, !s.bareAt.IsZero()
	}
	var own, others time.Time
	// A node whose clock is ahead writes timestamps that are in the future.
	var limit time.Time
	most, clocks := s.nodeClocks()
	for _, ahead := range clocks {
		if ahead > 0 {
			limit = most.Add(clockTolerance)
		}
	}
	newest := func(of *time.Time, t time.Time) {
		if t.After(*of) && (limit.IsZero() || t.Before(limit)) {
			*of = t
		}
	}
	for _, m := range s.members {
		if m.Status.Value.PublishedAt.OK {
			newest(&own, time.Time(m.Status.Value.PublishedAt.Value))
		}
	}
	for _, l := range s.leases {
		if !l.Spec.Value.RenewTime.OK {
			continue
		}
		if l.Metadata.Name.Value == report.TimeLease {
			return time.Time(l.Spec.Value.RenewTime.Value), true
		}
		if l.isForeign() {
			newest(&others, time.Time(l.Spec.Value.RenewTime.Value))
		} else {
			newest(&own, time.Time(l.Spec.Value.RenewTime.Value))
		}
	}
	for i := range s.events {
		newest(&others, s.events[i].event().Last)
	}
	// One cluster's timestamps could confirm the time for another cluster, but the result would differ between clusters. Timestamps from
	// nodes and operators apply to all clusters.
	for _, cs := range s.conditionLists() {
		for _, t := range times(cs) {
			newest(&others, t)
		}
	}
	now = own
	newest(&now, others)
	return now, !others.IsZero() && own.Sub(others) <= clockTolerance
}

func (s *Set) conditionLists() []lax[[]lax[condition]] {
	var all []lax[[]lax[condition]]
	for _, n := range s.nodes {
		all = append(all, n.Status.Value.Conditions)
	}
	for i := range s.etcds {
		all = append(all, s.etcds[i].Status.Value.Conditions)
	}
	for i := range s.statefulSets {
		all = append(all, s.statefulSets[i].Status.Value.Conditions)
	}
	return all
}

// heartbeats returns the renewal times of the agents' Leases by namespace/name. A Lease that was never renewed has a known zero time.
func (s *Set) heartbeats() map[string]model.Fact[time.Time] {
	hs := make(map[string]model.Fact[time.Time], len(s.leases))
	for _, l := range s.leases {
		if !strings.HasPrefix(l.Metadata.Name.Value, v1alpha1.HeartbeatLeasePrefix) {
			continue
		}
		t, err := l.renewed()
		if err != nil {
			s.problem(l.subject(), err)
		}
		hs[l.Metadata.key()] = model.Known(t, model.SourceHeartbeat, t)
	}
	return hs
}

// clusterKey finds the cluster of an EtcdMember. The sources, in order of precedence, are the spec, the owner, the labels (DEP-04) and the
// name.
func clusterKey(o *memberObject) model.Key {
	key := model.Key{Namespace: o.Metadata.Namespace.Value}
	if ref := o.Spec.Value.ClusterRef.Value; ref.Name.OK {
		key.Kind, key.Name = model.Kind(ref.Kind.Value), ref.Name.Value
		for _, kind := range []model.Kind{model.KindEtcd, model.KindStatefulSet} {
			if strings.EqualFold(ref.Kind.Value, string(kind)) {
				key.Kind = kind // Users often write kinds in lower case, as kubectl allows.
			}
		}
		return key
	}
	for _, owner := range o.Metadata.OwnerReferences.Value {
		if owner.Kind == string(model.KindEtcd) && strings.HasPrefix(owner.APIVersion, groupDruid+"/") {
			key.Kind, key.Name = model.KindEtcd, owner.Name
			return key
		}
	}
	labels := o.Metadata.Labels.Value
	key.Name = cmp.Or(labels[v1alpha1.LabelPartOf], labels[v1alpha1.LabelOwnedBy], podspec.TrimOrdinal(o.Metadata.Name.Value))
	return key
}
