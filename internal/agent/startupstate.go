package agent

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Bring-up is a loop. nextStep chooses a step from the current state without I/O, and the supervisor performs the step. Progress is stored
// only on the volume, in the API and in the member list, so bring-up can resume after a crash.

// startupState is what the next step depends on. Fields that are nil are not known yet.
type startupState struct {
	// name is the member's name in etcd, and peerURLs are the advertised peer URLs.
	name     string
	peerURLs []string
	// namespace is the pod's namespace.
	namespace string

	// version is the version of the etcd binary.
	version etcdproc.Version

	// heldBy is the ID of the action that holds the member. It is empty if the member is not held.
	heldBy string
	// heldForAnother is true if the EtcdMember has no spec.action. Any hold was then requested by a deleted EtcdMember with the same name.
	heldForAnother bool
	// hasTask is true if the EtcdMember is part of an unfinished task.
	hasTask bool
	// readOnly says that the data volume's file system can't be written to.
	readOnly bool
	// available is the free space on the data volume in bytes. A negative value means unknown.
	available int64
	// mismatch explains why the volume does not belong to the member. It is empty if the volume matches.
	mismatch string

	api apiKnowledge
	// permit is the EtcdMember's spec.bootstrap. permitUsed and clusterID come from the status.
	permit     *v1alpha1.BootstrapPermit
	permitUsed v1alpha1.UID
	clusterID  v1alpha1.EtcdID
	// invalidPermit is a permit that was found invalid, and whyPermitInvalid is the reason. void is empty if no such permit is known.
	invalidPermit    v1alpha1.UID
	whyPermitInvalid string
	// initialID is the ID that etcd gives this member when bootstrapping a cluster with the permit.
	initialID etcd.ID
	// publishedIndex is the last committed log index that was published for the member, or zero if unknown. publishedID is the member's ID at that
	// time.
	publishedIndex uint64
	publishedID    v1alpha1.EtcdID
	// volume is the annotation value that would accept the volume. accepted is true if a user has set that value and the value is not
	// spent.
	volume   string
	accepted bool

	// record is the record on the volume.
	record volumerecord.Record
	// changed names a file that has changed since etcd exited cleanly, and is empty if none has. It is meaningful only if record.Clean is
	// not nil.
	changed string

	contents *datadir.Contents
	// inspectedFiles is the fingerprint of the files when contents was determined.
	inspectedFiles *volumerecord.Fingerprint
	check          *check
	// alone says that no other member is known to exist.
	alone   bool
	cluster *cluster
	// compared is the outcome of a comparison of the keys with the other members'.
	compared *comparison
	// updated says that an update of the membership's peer URLs was tried.
	updated bool
}

// apiKnowledge is what is known of the member's EtcdMember.
type apiKnowledge int

const (
	// apiUnreachable means that the API server has not been reached.
	apiUnreachable apiKnowledge = iota
	// apiNone means that this member has no EtcdMember.
	apiNone
	// apiKnown means that the EtcdMember has been read.
	apiKnown
)

// comparison is the outcome of comparing the keys with the other members'.
type comparison struct {
	// against describes the difference if a majority of the voters agrees on keys that differ from this member's keys. Otherwise it is
	// empty.
	against string
}

// check is the outcome of a validation of the data.
type check struct {
	survey *datadir.Survey
	// corrupt describes proven damage to the data. It is empty if none was found.
	corrupt string
	// err is why the data could not be read.
	err error
}

// cluster summarizes the responses of the other members.
type cluster struct {
	// asked are the names of the members that were queried.
	asked []string
	// confirmed says that a quorum has confirmed members and clusterID just now.
	confirmed bool
	clusterID etcd.ID
	members   []etcd.Member
	// dbSize is the size in bytes of the largest database among the members that confirmed the list.
	dbSize int64
	// via are the client URLs of the members that confirmed the list, starting with the leader.
	via []string
	// whyUnconfirmed is why the membership is not confirmed.
	whyUnconfirmed string
}

// refreshState updates the state from what the agent already knows, without sending requests.
func (s *supervisor) refreshState() *startupState {
	state := &s.state
	state.namespace = s.namespace
	state.name, state.peerURLs, state.version = s.command.Name, s.command.AdvertisePeers, s.data.version
	state.record = s.record.get()
	state.readOnly, state.available = s.core.space()
	object, answered := s.core.seen()
	switch {
	case object != nil:
		s.takeFromObject(object)
	case answered:
		state.api, state.permit, state.permitUsed = apiNone, nil, ""
	default:
		state.api, state.permit = apiUnreachable, nil
	}
	var permit v1alpha1.UID
	if state.record.Bootstrap != nil {
		permit = state.record.Bootstrap.Permit
	} else if state.permit != nil {
		permit = state.permit.Permit
	}
	state.initialID, _ = s.command.InitialID(permit) // The bootstrap itself returns the error.
	state.heldBy = s.hold.syncHold(object)
	state.heldForAnother = object != nil && object.Spec.Action == nil
	state.hasTask = object != nil && slices.Contains(object.Finalizers, v1alpha1.FinalizerTask)
	state.mismatch = s.volume.mismatch(object)
	state.alone = state.api == apiKnown && s.peers.isOnlyMember(state.check)
	return state
}

// takeFromObject copies the relevant fields of the EtcdMember. Only values that the API server has returned count, because an unpublished
// value is not recorded yet.
func (s *supervisor) takeFromObject(object *v1alpha1.EtcdMember) {
	state := &s.state
	state.api = apiKnown
	state.permit = permitOf(object, s.pod, s.command.Name)
	state.permitUsed, state.clusterID = object.Status.BootstrapPermitUsed, s.core.facts().ClusterID
	state.publishedIndex, state.publishedID = 0, object.Status.ID
	if raft := object.Status.Raft; raft != nil && raft.Index > 0 {
		state.publishedIndex = uint64(raft.Index)
	}
	accepted := object.Annotations[v1alpha1.AnnotationAcceptVolume]
	state.volume = cmp.Or(s.volume.expected(object).VolumeID, lifecycle.UnnamedVolume)
	state.accepted = accepted == state.volume && state.record.Spent != accepted
}

// permitOf returns the permit with the member names that etcd uses. If etcd's --name is the pod's name, the prefix of the EtcdMembers'
// names is removed.
func permitOf(object *v1alpha1.EtcdMember, pod, etcdName string) *v1alpha1.BootstrapPermit {
	if object.Spec.Bootstrap == nil {
		return nil
	}
	p := object.Spec.Bootstrap.DeepCopy()
	if etcdName != pod {
		return p
	}
	prefix := strings.TrimSuffix(object.Name, pod)
	for i, name := range p.InitialCluster {
		p.InitialCluster[i] = strings.TrimPrefix(name, prefix)
	}
	return p
}
