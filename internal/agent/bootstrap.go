package agent

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// bootstrapper starts a new cluster with this member as an initial member. Each permit is used at most once, because the use is published
// and read back before etcd first starts.
type bootstrapper struct {
	*localMember
	peers *peers
	// publish is signalled when there is something to publish.
	publish chan<- struct{}
	// wake is signalled when the EtcdMember has changed.
	wake <-chan struct{}
}

var (
	// errInvalidPermit means that a permit is not valid for bootstrapping a cluster.
	errInvalidPermit = errors.New("the permit can't be used")
	// errGone means that the EtcdMember with the permit has been deleted.
	errGone = errors.New("bootstrapping a cluster: the EtcdMember is gone")
	// errHadData explains why a member that has lost its data does not bootstrap a cluster, even if no cluster ID was ever published.
	errHadData = errors.New("bootstrapping a cluster: this member has had data, so there was a cluster, and a second one is never bootstrapped. " +
		"To discard the old cluster and all its data permanently, delete the EtcdMembers, the PVCs and the bootstrap record (ConfigMap), and " +
		"run 'adopt --bootstrap' again")
)

// usePermit records the use of the permit on the volume and in the API. It returns early if the permit is invalid or the EtcdMember starts
// to request something else. The next step is then decided again.
func (b *bootstrapper) usePermit(ctx context.Context, s *startupState, todo step) error {
	reason, message := v1alpha1.ReasonClusterScaledUp, "initial member of a new cluster"
	if len(todo.members) == 1 {
		reason, message = v1alpha1.ReasonNewSingleNodeClusterCreated, ""
	}
	if b.core.stage() == lifecycle.Unknown {
		b.core.enter(lifecycle.New, reason, message, time.Now())
	}
	if err := b.checkPermit(ctx, todo.permit); err != nil {
		if errors.Is(err, errInvalidPermit) {
			s.invalidPermit, s.whyPermitInvalid = todo.permit, err.Error()
			return nil
		}
		return err
	}
	if c := s.cluster; c == nil || !c.confirmed { // Otherwise the other initial members are already serving.
		if err := b.awaitMembers(ctx); err != nil {
			return err
		}
	}
	if err := b.record.change(func(r *volumerecord.Record) {
		r.Bootstrap = &volumerecord.Bootstrap{Permit: todo.permit, InitialCluster: todo.members}
	}); err != nil {
		return err
	}
	b.core.setDown("bootstrapping a cluster: waiting until the use of the permit is recorded", time.Now())
	b.core.amend(time.Now(), func(s *v1alpha1.EtcdMemberStatus) { s.BootstrapPermitUsed = todo.permit })
	published, err := b.publishUse(ctx, todo.permit)
	if err == nil && !published {
		s.cluster = nil
	}
	return err
}

// publishUse publishes the use of the permit until a read from the API server confirms the write. It returns false if the EtcdMember starts
// to request something else.
func (b *bootstrapper) publishUse(ctx context.Context, permit v1alpha1.UID) (bool, error) {
	for {
		signal(b.publish)
		name := b.core.member()
		if name == "" {
			return false, errGone
		}
		call, cancel := context.WithTimeout(ctx, callTimeout)
		object, _, err := b.api.GetMember(call, name)
		cancel()
		switch {
		case ctx.Err() != nil:
			return false, ctx.Err()
		case err != nil:
			return false, fmt.Errorf("bootstrapping a cluster: reading back that the permit is used: %w", err)
		case object == nil:
			return false, errGone
		case object.Status.BootstrapPermitUsed == permit:
			b.core.setObject(object, time.Now())
			return true, nil
		case object.Spec.Bootstrap == nil || object.Spec.Bootstrap.Permit != permit,
			object.Spec.Action != nil && object.Spec.Action.Type == v1alpha1.MemberActionHold:
			b.core.setObject(object, time.Now())
			return false, nil
		}
		if !sleep.Until(ctx, b.wake, time.Now().Add(500*time.Millisecond)) {
			return false, ctx.Err()
		}
	}
}

// checkPermit reads the cluster's bootstrap record, and returns an error unless the permit is valid.
func (b *bootstrapper) checkPermit(ctx context.Context, permit v1alpha1.UID) error {
	object, _ := b.core.seen()
	if object == nil {
		return errGone
	}
	name := v1alpha1.BootstrapRecordName(object.Spec.ClusterRef)
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	record, err := b.api.GetConfigMap(ctx, name)
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("%w: permit %s has no bootstrap record, ConfigMap %s. Create permits with: %s",
			errInvalidPermit, permit, name, adoptCommand(b.namespace).With("--bootstrap"))
	}
	if err != nil {
		return fmt.Errorf("bootstrapping a cluster: reading the bootstrap record of permit %s, ConfigMap %s: %w", permit, name, err)
	}
	return validatePermit(permit, object, name, record)
}

// validatePermit checks that the permit belongs to the bootstrap record, that it was issued to this EtcdMember's UID, and that the record has no
// cluster ID yet. An EtcdMember that is restored from a backup or a repository has the old permit, but not the status that marks the permit
// as used. Such an EtcdMember must not bootstrap a cluster.
func validatePermit(permit v1alpha1.UID, object *v1alpha1.EtcdMember, name string, record *corev1.ConfigMap) error {
	switch {
	case v1alpha1.UID(record.UID) != permit:
		return fmt.Errorf("%w: permit %s belongs to another bootstrap record than ConfigMap %s, whose UID is %s", errInvalidPermit, permit, name, record.UID)
	case !slices.Contains(strings.Split(record.Data[v1alpha1.BootstrapKeyMemberUIDs], ","), object.Name+"="+string(object.UID)):
		return fmt.Errorf("%w: permit %s was given to another EtcdMember %s. ConfigMap %s lists %s, but the UID of this EtcdMember is %s", errInvalidPermit, permit, object.Name, name, record.Data[v1alpha1.BootstrapKeyMemberUIDs], object.UID)
	case record.Data[v1alpha1.BootstrapKeyClusterID] != "":
		return fmt.Errorf("%w: according to ConfigMap %s, the permit has bootstrapped cluster %s already", errInvalidPermit, name, record.Data[v1alpha1.BootstrapKeyClusterID])
	}
	return nil
}

// awaitMembers returns an error unless all other initial members have published that they have no data. The members usually start together,
// so the check is retried briefly.
func (b *bootstrapper) awaitMembers(ctx context.Context) error {
	object, _ := b.core.seen()
	if object == nil || object.Spec.Bootstrap == nil {
		return errors.New("bootstrapping a cluster: the EtcdMember no longer has a permit")
	}
	if len(object.Spec.Bootstrap.InitialCluster) == 1 {
		return nil
	}
	// The other members wait for the same report from this member, whose last transition may be a hold.
	if !hasAlwaysBeenEmpty(b.core.transitions()) {
		b.core.enter(lifecycle.New, v1alpha1.ReasonNoPermit, "the data directory is empty, and the bootstrap permit has not been used yet", time.Now())
		if !hasAlwaysBeenEmpty(b.core.transitions()) {
			return errHadData
		}
	}
	signal(b.publish)
	for until := time.Now().Add(recheckInterval); ; {
		why, err := b.whyOthersMayHaveData(ctx, object)
		if err != nil || why == "" {
			return err
		}
		if !time.Now().Before(until) || !sleep.For(ctx, 300*time.Millisecond) {
			return fmt.Errorf("bootstrapping a cluster: %s", why)
		}
	}
}

// whyOthersMayHaveData returns the reason why another initial member may have data, or an empty string if none has data.
func (b *bootstrapper) whyOthersMayHaveData(ctx context.Context, object *v1alpha1.EtcdMember) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	for _, name := range object.Spec.Bootstrap.InitialCluster {
		if name == object.Name {
			continue
		}
		other, _, err := b.api.GetMember(ctx, name)
		if err != nil {
			return "", fmt.Errorf("bootstrapping a cluster: checking whether %s has data: %w", name, err)
		}
		if why := whyNotEmpty(name, object.Spec.Bootstrap.Permit, other); why != "" {
			return why, nil
		}
	}
	return "", nil
}

// entry returns the ID that etcd will compute as an initial member, and the settings to start etcd with.
func (b *bootstrapper) entry(todo step) (etcd.ID, etcdproc.Entry, error) {
	e := etcdproc.Entry{Bootstrap: true, Permit: todo.permit, Cluster: map[string][]string{}}
	for _, name := range todo.members {
		if name == b.command.Name {
			e.Cluster[name] = b.command.AdvertisePeers
			continue
		}
		if e.Cluster[name] = b.peers.peerURLs(name); e.Cluster[name] == nil {
			return 0, etcdproc.Entry{}, fmt.Errorf("bootstrapping a cluster: cannot derive the peer URLs of member %s from etcd's "+
				"--initial-advertise-peer-urls. Set --initial-cluster", name)
		}
	}
	id, err := b.command.InitialID(todo.permit)
	if err != nil {
		return 0, etcdproc.Entry{}, err
	}
	b.log.Info("Bootstrapping a cluster", "members", todo.members, "permit", todo.permit, "member", id)
	return id, e, nil
}
