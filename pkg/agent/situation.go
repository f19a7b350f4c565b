package agent

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/agent/internal/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/datadir"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// Bring-up repeats one question: which is the next step in this situation? nextStep answers it without I/O, and the supervisor does the
// step. Only the volume, the API and the membership keep facts between two steps, so that after a crash bring-up continues where it was.

// situation is what the next step depends on. Fields that are nil are not known yet.
type situation struct {
	// name is the member's name as etcd has it, and peerURLs are those that it advertises.
	name     string
	peerURLs []string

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
	// trouble is why the membership is not confirmed.
	trouble string
}

// look brings the situation up to date with what is known without any request.
func (s *supervisor) look() *situation {
	sit := &s.sit
	sit.name, sit.peerURLs, sit.version = s.command.Name, s.command.AdvertisePeers, s.data.version
	sit.record = s.record.get()
	sit.readOnly, sit.available = s.core.space()
	object, answered := s.core.seen()
	switch {
	case object != nil:
		s.lookAt(object)
	case answered:
		sit.api, sit.permit, sit.permitUsed = apiNone, nil, ""
	default:
		sit.api, sit.permit = apiAway, nil
	}
	var permit v1alpha1.UID
	if sit.record.Bootstrap != nil {
		permit = sit.record.Bootstrap.Permit
	} else if sit.permit != nil {
		permit = sit.permit.Permit
	}
	sit.initialID, _ = s.command.InitialID(permit) // The bootstrap itself returns the error.
	sit.heldBy = s.hold.by(object)
	sit.heldForAnother = object != nil && object.Spec.Action == nil
	sit.mismatch = s.volume.mismatch(object)
	sit.alone = sit.api == apiKnown && s.peers.none(sit.check)
	return sit
}

// lookAt takes over what the EtcdMember says. Only what the API server has returned counts: what is not published yet is not recorded.
func (s *supervisor) lookAt(object *v1alpha1.EtcdMember) {
	sit := &s.sit
	sit.api = apiKnown
	sit.permit = permitOf(object, s.pod, s.command.Name)
	sit.permitUsed, sit.clusterID = object.Status.BootstrapPermitUsed, s.core.facts().ClusterID
	sit.promised, sit.promisedBy = 0, object.Status.ID
	if raft := object.Status.Raft; raft != nil && raft.Index > 0 {
		sit.promised = uint64(raft.Index)
	}
	accepted := object.Annotations[v1alpha1.AnnotationAcceptVolume]
	sit.volume = cmp.Or(s.volume.expected(object).VolumeID, unnamedVolume)
	sit.accepted = accepted == sit.volume && sit.record.Spent != accepted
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
