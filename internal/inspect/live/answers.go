package live

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// query holds the connection to one member and the results of querying that member.
type query struct {
	*model.Member
	route route
	// routeCost is the time that the route adds to the member's timeout.
	routeCost time.Duration
	// config has created client.
	config etcd.Config
	client *etcd.Client
	status *etcd.Status
	live   model.Live
	// at is the time at which the status request completed or failed.
	at time.Time
	// hasTimedOut is true if the member has not sent its status in time, or has not served a read in time although it knows a leader.
	hasTimedOut bool
	// hasAuthFailure is true if TLS or authentication failed with the current credentials.
	hasAuthFailure bool
	// isHashDenied is true if etcd's user may read the member's status, but not its database.
	isHashDenied bool
	// mayUseTLS is true if the member closed a plaintext connection, and the workload does not specify whether clients use TLS.
	mayUseTLS bool
	// lacksTLS is true if no client was made, because the certificates could not be read or used.
	lacksTLS bool
	// isPortClosed is true if nothing listens on the client port at the pod's loopback address.
	isPortClosed bool
	// followsLeader is true if the member's metrics say that the member knows a leader. The metrics do not name that leader.
	followsLeader bool
	// forwardDenial is the error of a port-forward that the API server has denied, or nil.
	forwardDenial error
	// isUnresolved is true if the DNS lookup of the endpoint failed.
	isUnresolved bool
	// isBoundToIDs is true if the client must be bound to the member and cluster IDs that were already observed. The field is false for queries
	// that discover the IDs.
	isBoundToIDs bool
	// usesSecret is true if a login sends the password of the cluster's Secret.
	usesSecret bool
}

// open makes the client.
func (m *query) open(config etcd.Config) (err error) {
	if m.isBoundToIDs {
		if config.MemberID, err = etcd.ParseID(m.ID.Value); err != nil {
			config.MemberID = unknownID
		}
		config.ClusterID, _ = etcd.ParseID(m.ClusterID.Value) // a member known only from the member list has no cluster ID
	}
	m.config = config
	m.client, err = etcd.New(config)
	return err
}

// unknownID matches no member. A member that has not reported an ID can therefore be read, but not changed (rule 24).
const unknownID = ^etcd.ID(0)

// ask sends all requests concurrently, so that an unresponsive member costs only one timeout.
func (m *query) ask(ctx context.Context, credentials *credentials, o Options) {
	details, answered := o.Details, make(chan struct{})
	var wg sync.WaitGroup
	var statusErr, listErr, readErr error
	var list []etcd.Member
	var header etcd.Header
	var metrics etcd.Metrics
	var peer *x509.Certificate
	wg.Go(func() {
		m.status, statusErr = m.client.Status(ctx)
		m.at = time.Now()
		close(answered)
		if statusErr == nil && m.status.DBSizeQuota == 0 && !details {
			// Before etcd 3.6, only the metrics contain the quota. The quota stays unknown if the metrics cannot be read.
			m.status.DBSizeQuota, _ = m.client.MetricsQuota(ctx)
		}
	})
	wg.Go(func() {
		header, list, listErr = m.client.MemberList(ctx, etcd.Serializable)
		if details && listErr == nil {
			peer = m.peerCertificate(ctx, header.MemberID, list)
		}
	})
	if details {
		wg.Go(func() { metrics, _ = m.client.Metrics(ctx) })
	}
	wg.Go(func() {
		if o.ReadAfterStatus || o.NoElection {
			<-answered
		}
		if o.NoElection && statusErr == nil && m.status.Leader == 0 {
			readErr = errors.New("the member knows no leader")
			return
		}
		_, readErr = m.client.LinearizableRead(ctx)
		if etcd.IsNoLeader(readErr) {
			// The leader has just changed, or is lost. A second request shows which.
			_, readErr = m.client.LinearizableRead(ctx)
		}
	})
	wg.Wait()

	m.live.Reached = statusErr == nil || m.route.Reached()
	m.hasTimedOut = etcd.IsTimeout(statusErr) || (statusErr == nil && m.status.Leader != 0 && etcd.IsTimeout(readErr))
	m.live.NeedsLogin = m.client.NeedsLogin()
	switch {
	case !m.usesSecret:
	case m.client.IsLoggedIn():
		m.live.Login = model.LoginAccepted
	case etcd.IsLoginRejected(statusErr), etcd.IsLoginRejected(listErr):
		m.live.Login = model.LoginRejected
	}
	m.hasAuthFailure = slices.ContainsFunc([]error{statusErr, listErr, readErr}, etcd.IsPermissionDenied)
	m.live.Fsync, m.live.Commit = model.Latency(metrics.Fsync), model.Latency(metrics.Commit)
	m.certificates(peer)
	if statusErr == nil {
		m.status.DBSizeQuota = cmp.Or(m.status.DBSizeQuota, metrics.Quota)
		m.takeStatus()
		m.live.Idle = (details || o.Hash) && readErr == nil && m.isIdle(ctx)
	} else {
		m.failed(ctx, statusErr, credentials)
		if (details || o.ForReport) && m.live.Denied {
			m.askAlarm(ctx)
		}
		if o.TimeoutFlag != "" && etcd.IsTimeout(statusErr) && m.live.Err == statusErr.Error() {
			m.live.Err += " (" + o.TimeoutFlag + " is " + o.Timeout.String() + ")"
		}
	}
	switch {
	case listErr == nil:
		m.takeList(header, list)
	case !etcd.IsNotSupportedForLearner(listErr):
		m.live.ListErr = listErr.Error()
	}
	switch {
	case readErr == nil:
		m.live.Serves = true
	case !etcd.IsNotSupportedForLearner(readErr):
		m.live.ServeErr = readErr.Error()
	case m.live.Denied:
		m.live.Learner = true // only a learner rejects the read in this way
	}
}

// askAlarm checks for an alarm without authenticating. Reads succeed during an alarm, so the member would otherwise count as healthy.
func (m *query) askAlarm(ctx context.Context) {
	if alarm, err := m.client.HealthAlarm(ctx); err == nil {
		set(&m.Alarms, strings.Fields(alarm), m.at)
	}
}

// isIdle reports whether the member had applied all entries and has received no more since. A second status is needed, because etcd does not
// read the numbers in one status atomically.
func (m *query) isIdle(ctx context.Context) bool {
	again, err := m.client.Status(ctx)
	return err == nil && again.RaftIndex == m.status.RaftAppliedIndex && again.Revision == m.status.Revision
}

// takeStatus records the facts from the status response.
func (m *query) takeStatus() {
	s := m.status
	set(&m.ID, s.MemberID.String(), m.at)
	set(&m.ClusterID, s.ClusterID.String(), m.at)
	m.takeRole(s.Learner, s.IsLeader())
	set(&m.DBSize, s.DBSize, m.at)
	set(&m.DBSizeInUse, s.DBSizeInUse, m.at)
	if s.DBSizeQuota > 0 {
		set(&m.DBSizeQuota, s.DBSizeQuota, m.at)
	}
	set(&m.Revision, s.Revision, m.at)
	set(&m.RaftTerm, int64(s.RaftTerm), m.at)
	set(&m.RaftIndex, int64(s.RaftIndex), m.at)
	set(&m.RaftAppliedIndex, int64(s.RaftAppliedIndex), m.at)
	set(&m.Version, s.Version, m.at)
	set(&m.Alarms, etcd.OwnAlarms(s.Alarms, s.MemberID), m.at)

	m.live.StorageVersion, m.live.Downgrade = s.StorageVersion, s.Downgrade
	m.live.Leader = idOrNone(s.Leader)
	m.live.Complaints = s.Errors
	for _, a := range s.Alarms {
		m.live.Alarms = append(m.live.Alarms, model.Alarm{MemberID: idOrNone(a.Member), Type: a.Type})
	}
}

// takeRole records the member's state.
func (m *query) takeRole(isLearner, isLeader bool) {
	state, subState := v1alpha1.StateStarted, v1alpha1.SubStateFollower
	switch {
	case isLearner:
		state, subState = v1alpha1.StateStarting, v1alpha1.SubStateLearner
	case isLeader:
		subState = v1alpha1.SubStateLeader
	}
	set(&m.State, string(state), m.at)
	set(&m.SubState, string(subState), m.at)
	m.live.Learner = isLearner
}

// takeList records the facts from a member list. With authentication enabled, a member may return the list but deny the status request.
func (m *query) takeList(h etcd.Header, list []etcd.Member) {
	m.live.List = make([]model.Listed, 0, len(list))
	for _, e := range list {
		m.live.List = append(m.live.List, model.Listed{
			ID: e.ID.String(), Name: e.Name, PeerURLs: e.PeerURLs, ClientURLs: e.ClientURLs, Learner: e.Learner,
		})
		if peerTLS, known := e.PeerTLS(); known && e.ID == h.MemberID {
			set(&m.PeerTLS, peerTLS, m.at)
		}
	}
	if m.status == nil && h.MemberID != 0 {
		set(&m.ID, h.MemberID.String(), m.at)
		set(&m.ClusterID, h.ClusterID.String(), m.at)
	}
}

func (m *query) notAsked(err error) {
	m.at = time.Now()
	m.live.Err, m.live.NotAsked, m.live.Forbidden = err.Error(), true, apierrors.IsForbidden(err)
}

func (m *query) close() {
	if m.client != nil {
		_ = m.client.Close()
	}
	if m.route != nil {
		m.route.Close()
	}
}

// set sets a fact that the member itself has reported.
func set[T any](f *model.Fact[T], v T, at time.Time) { *f = model.Known(v, model.SourceLive, at) }

func idOrNone(id etcd.ID) string {
	if id == 0 {
		return ""
	}
	return id.String()
}
