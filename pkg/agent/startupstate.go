package agent

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/agent/internal/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/datadir"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// Bring-up repeats one question: which is the next step in this state? nextStep answers it without I/O, and the supervisor does the
// step. Only the volume, the API and the membership keep facts between two steps, so that after a crash bring-up continues where it was.

// startupState is what the next step depends on. Fields that are nil are not known yet.
type startupState struct {
	// name is the member's name as etcd has it, and peerURLs are those that it advertises.
	name     string
	peerURLs []string
	// namespace is the pod's.
	namespace string

	// version is that of the etcd binary.
	version etcdproc.Version

	// heldBy is the action that holds the member. Empty: none.
	heldBy string
	// heldForAnother says that the EtcdMember has no spec.action: a deleted one of the same name has requested the hold.
	heldForAnother bool
	// readOnly says that the data volume's file system can't be written to.
	readOnly bool
	// available is what is left on the data volume, in bytes. Negative: it is not known.
	available int64
	// mismatch says why the volume is not the member's. Empty: it is.
	mismatch string

	api apiKnowledge
	// permit is the EtcdMember's spec.bootstrap, permitUsed and clusterID are its status' fields.
	permit     *v1alpha1.BootstrapPermit
	permitUsed v1alpha1.UID
	clusterID  v1alpha1.EtcdID
	// void is a permit that can't be used, and whyVoid says why. Empty: none is known.
	void    v1alpha1.UID
	whyVoid string
	// initialID is the ID that etcd gives this member if it bootstraps a cluster by its permit.
	initialID etcd.ID
	// promised is the last committed log entry that was published of the member, and promisedBy the member's ID then. Zero: not known.
	promised   uint64
	promisedBy v1alpha1.EtcdID
	// volume is the value of the annotation that accepts the volume, and accepted says that a person has set it.
	volume   string
	accepted bool

	// record is the one on the volume.
	record record
	// changed names a file that has changed since etcd exited cleanly. Empty: none has. It counts only if record.Clean is not nil.
	changed string

	contents *datadir.Contents
	// looked is the fingerprint of the files when contents was determined.
	looked *fingerprint
	check  *check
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
	// apiAway: the API server has not been reached.
	apiAway apiKnowledge = iota
	// apiNone: there is no EtcdMember of this member.
	apiNone
	// apiKnown: there is one.
	apiKnown
)

// comparison is the outcome of comparing the keys with the other members'.
type comparison struct {
	// against says that a majority of the voters agrees on other keys than this member has. Empty: no majority does.
	against string
}

// check is the outcome of a validation of the data.
type check struct {
	survey *datadir.Survey
	// corrupt is what is proven to be wrong with the data. Empty: nothing.
	corrupt string
	// err is why the data could not be read.
	err error
}

// cluster is what the other members have answered.
type cluster struct {
	// asked are the names of the members that were asked.
	asked []string
	// confirmed says that a quorum has confirmed members and clusterID just now.
	confirmed bool
	clusterID etcd.ID
	members   []etcd.Member
	// dbSize is the size of the largest database among those that have confirmed it, in bytes.
	dbSize int64
	// via are client URLs of members that have confirmed it, the leader's first.
	via []string
	// whyUnconfirmed is why the membership is not confirmed.
	whyUnconfirmed string
}

// refreshState brings the state up to date with what is known without any request.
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
		state.api, state.permit = apiAway, nil
	}
	var permit v1alpha1.UID
	if state.record.Bootstrap != nil {
		permit = state.record.Bootstrap.Permit
	} else if state.permit != nil {
		permit = state.permit.Permit
	}
	state.initialID, _ = s.command.InitialID(permit) // The bootstrap itself returns the error.
	state.heldBy = s.hold.by(object)
	state.heldForAnother = object != nil && object.Spec.Action == nil
	state.mismatch = s.volume.mismatch(object)
	state.alone = state.api == apiKnown && s.peers.none(state.check)
	return state
}

// takeFromObject takes over what the EtcdMember says. Only what the API server has returned counts: what is not published yet is not recorded.
func (s *supervisor) takeFromObject(object *v1alpha1.EtcdMember) {
	state := &s.state
	state.api = apiKnown
	state.permit = permitOf(object, s.pod, s.command.Name)
	state.permitUsed, state.clusterID = object.Status.BootstrapPermitUsed, s.core.facts().ClusterID
	state.promised, state.promisedBy = 0, object.Status.ID
	if raft := object.Status.Raft; raft != nil && raft.Index > 0 {
		state.promised = uint64(raft.Index)
	}
	accepted := object.Annotations[v1alpha1.AnnotationAcceptVolume]
	state.volume = cmp.Or(s.volume.expected(object).VolumeID, unnamedVolume)
	state.accepted = accepted == state.volume && state.record.Spent != accepted
}

// permitOf is the permit with the names of members as etcd has them: if etcd's --name is the pod's, without the prefix that EtcdMembers have.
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
