package source

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Set is a set of objects with facts about clusters.
type Set struct {
	members      []memberObject
	leases       []leaseObject
	statefulSets []statefulSetObject
	etcds        []etcdObject
	tasks        []taskObject
	memberTasks  []memberTaskObject
	pods         []podObject
	claims       []claimObject
	volumes      []volumeObject
	nodes        []nodeObject
	events       []eventObject
	budgets      []budgetObject
	cronJobs     []cronJobObject
	// publishing are the Services with publishNotReadyAddresses, as NAMESPACE/NAME.
	publishing []string
	// logs are by NAMESPACE/POD.
	logs map[string][]model.Log

	// Problems say what could not be read of the whole set.
	Problems []model.Problem
	// workloadsRead and leasesRead say whether an object that is not in the set does not exist. podsRead and
	// claimsRead say it for the pods and claims of each cluster. Files never prove that.
	workloadsRead, leasesRead bool
	podsRead, claimsRead      map[model.Key]bool
	// budgetsRead says that the set has all PodDisruptionBudgets.
	budgetsRead bool
	// podsOnNode are the pods on the node to drain. podsOnNodeErr says why they could not be read.
	podsOnNode    []podObject
	podsOnNodeErr error
	// discover says that Clusters also finds clusters by their containers.
	discover bool
	// hibernated says that the claims of a cluster that is scaled to zero stand for its members.
	hibernated bool
	// missingNodes are the names and selectors for which the server has no node.
	missingNodes map[string]bool
	// at is when it was read from a server. Zero: it was read from files.
	at time.Time
	// reports are the facts of clusters that were read before, from reports.
	reports []report.Facts
	// bare is the cluster that only logs and the output of etcdctl show, and bareAt when the logs end. Nil: there is none.
	bare   *model.Cluster
	bareAt time.Time
	// namespace is that of objects in files that name none, as in manifests.
	namespace string
	// bundle says that the files are from a tool that saves objects in several places.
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

// ListError says why a cluster that is not in the set can still exist: the error of a list that could have it. kind is
// that of the cluster, or empty for any. Nil: the set has all clusters.
func (s *Set) ListError(kind model.Kind) error {
	for _, l := range s.unlisted {
		if kind == "" || l.kind == kindEtcdMember || l.kind == string(kind) {
			return l.err
		}
	}
	return nil
}

// WithoutObjects is the set for ListError and HasNode alone, so that the rest can be freed.
func (s *Set) WithoutObjects() *Set {
	return &Set{nodes: s.nodes, missingNodes: s.missingNodes, unlisted: s.unlisted, at: s.at}
}

func (s *Set) problem(subject string, err error) {
	s.Problems = append(s.Problems, model.Problem{Subject: subject, Err: err})
}

// clockTolerance is how much older than the newest publication of members another timestamp in the files may be, and
// still show when the files were made. Kubelets renew their nodes' Leases every 10 s, and etcd-druid updates its
// status every 15 s.
const clockTolerance = 30 * time.Second

// Now is the time to measure ages against if the Set was read from files: the newest time in it. known is false if
// only the members themselves have recent times, since these can't prove that they are current.
func (s *Set) Now() (now time.Time, known bool) {
	if s.bare != nil {
		return s.bareAt, !s.bareAt.IsZero()
	}
	var own, others time.Time
	// A node whose clock is ahead writes times that have not come yet.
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
		if l.foreign() {
			newest(&others, time.Time(l.Spec.Value.RenewTime.Value))
		} else {
			newest(&own, time.Time(l.Spec.Value.RenewTime.Value))
		}
	}
	for i := range s.events {
		newest(&others, s.events[i].event().Last)
	}
	// One cluster could prove the time for another, but which one differs from cluster to cluster. The time of a node
	// or an operator serves all.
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

// heartbeats are the renewal times of the agents' Leases by namespace/name. A Lease that was never renewed has a
// known zero time.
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

var ordinal = regexp.MustCompile(`-\d+$`)

// clusterKey finds the cluster of an EtcdMember: by its spec, else by its owner, its labels (DEP-04) or its name.
func clusterKey(o *memberObject) model.Key {
	key := model.Key{Namespace: o.Metadata.Namespace.Value}
	if ref := o.Spec.Value.ClusterRef.Value; ref.Name.OK {
		key.Kind, key.Name = model.Kind(ref.Kind.Value), ref.Name.Value
		for _, kind := range []model.Kind{model.KindEtcd, model.KindStatefulSet} {
			if strings.EqualFold(ref.Kind.Value, string(kind)) {
				key.Kind = kind // kubectl accepts kinds in lower case, and so people write them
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
	key.Name = cmp.Or(labels[v1alpha1.LabelPartOf], labels[v1alpha1.LabelOwnedBy], ordinal.ReplaceAllString(o.Metadata.Name.Value, ""))
	return key
}
