package agent

import (
	"context"
	"time"

	"github.com/go-logr/logr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// membersEvery is how often the member list of an idle member is read. It is also read when ID, role or version change.
	membersEvery = 30 * time.Second
	// quotaEvery is how often the metrics of a member before 3.6 are read for the quota.
	quotaEvery = 5 * time.Minute
	// fileSystemEvery is how often the file system is read.
	fileSystemEvery = 10 * time.Second
)

// memberClient is the part of etcd.Client that the observer uses.
type memberClient interface {
	Status(ctx context.Context) (*etcd.Status, error)
	MemberList(ctx context.Context, consistency etcd.Consistency) (etcd.Header, []etcd.Member, error)
	LinearizableRead(ctx context.Context) (etcd.Header, error)
	MetricsQuota(ctx context.Context) (int64, error)
}

// observer polls the member.
type observer struct {
	core     *core
	etcd     memberClient
	metrics  *metrics
	log      logr.Logger
	interval time.Duration
	// fileSystem reads the data volume's file system. It may be nil.
	fileSystem func() (*fileSystem, error)
	// defragmentations and certificates may be nil.
	defragmentations *defragmentationWatcher
	certificates     *certificateWatcher
	// wake is signalled after each poll.
	wake chan<- struct{}
	// promoted triggers an immediate poll, because the PodDisruptionBudget delays a roll until the pod is ready.
	promoted <-chan struct{}

	// These fields cache the values that only some polls request, and the times of those requests.
	membersAt, quotaAt, fileSystemAt time.Time
	id                               etcd.ID
	was                              stage
	version                          string
	quota                            int64
	applied                          uint64
	fsError                          string
	reported                         verdict
}

// run polls until the context ends. Polls never overlap, so a slow poll delays the next one.
func (o *observer) run(ctx context.Context) {
	ticker := time.NewTicker(o.interval)
	defer ticker.Stop()
	for {
		seen := o.poll(ctx)
		if ctx.Err() != nil {
			return
		}
		o.core.observe(seen)
		o.report()
		o.metrics.polled(seen)
		signal(o.wake)
		o.watchDefragmentations(ctx, seen)
		if o.certificates != nil {
			current := o.certificates.poll(ctx, seen)
			o.core.amend(time.Now(), func(s *v1alpha1.EtcdMemberStatus) { s.Certificates = current })
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		case <-o.promoted:
			ticker.Reset(o.interval)
		}
	}
}

// watchDefragmentations runs after the observation is recorded, so that slow metrics do not delay the member's readiness.
func (o *observer) watchDefragmentations(ctx context.Context, seen *observation) {
	if o.defragmentations == nil {
		return
	}
	if d := o.defragmentations.poll(ctx, seen); d != nil {
		o.core.amend(time.Now(), func(s *v1alpha1.EtcdMemberStatus) { s.LastDefragmentation = d })
	}
}

// poll queries the member, one call after the other, each with the client's timeout.
func (o *observer) poll(ctx context.Context) *observation {
	seen := &observation{}
	defer func() { seen.at = time.Now() }()
	if o.fileSystem != nil && due(&o.fileSystemAt, fileSystemEvery) {
		fs, err := o.fileSystem()
		seen.volume = fs
		if err != nil {
			o.fileSystemAt = time.Time{} // retry at the next poll, because etcd's first start may create the directory
		}
		o.reportFileSystem(err)
	}
	if seen.status, seen.statusErr = o.etcd.Status(ctx); seen.statusErr != nil {
		return seen
	}
	s := seen.status
	if !s.Learner && s.Leader != 0 {
		_, seen.readErr = o.etcd.LinearizableRead(ctx)
	}
	changed := s.MemberID != o.id || seen.stage() != o.was || s.Version != o.version
	o.id, o.was, o.version = s.MemberID, seen.stage(), s.Version
	if changed {
		o.membersAt, o.quotaAt, o.quota = time.Time{}, time.Time{}, 0
	}
	if s.RaftAppliedIndex != o.applied { // Any new entry may have changed the member list.
		o.applied, o.membersAt = s.RaftAppliedIndex, time.Time{}
	}
	// A learner returns no list.
	if !s.Learner && due(&o.membersAt, membersEvery) {
		o.readMemberList(ctx, seen)
	}
	if s.DBSizeQuota == 0 && due(&o.quotaAt, quotaEvery) {
		quota, err := o.etcd.MetricsQuota(ctx)
		if err != nil {
			o.log.V(1).Info("The quota is not known", "why", err.Error())
		}
		o.quota = quota
	}
	seen.quota = o.quota
	return seen
}

// readMemberList adds the voters to an observation, and whether all peer URLs in the member's own entry use TLS.
func (o *observer) readMemberList(ctx context.Context, seen *observation) {
	_, members, err := o.etcd.MemberList(ctx, etcd.Serializable)
	if err != nil {
		o.log.V(1).Info("The member list is not known", "why", err.Error())
		return
	}
	var list []model.Listed
	for _, m := range members {
		list = append(list, model.Listed{ID: m.ID.String(), Name: m.Name, Learner: m.Learner})
		if enabled, known := m.PeerTLS(); m.ID == seen.status.MemberID && known {
			seen.peerTLS = &enabled
		}
	}
	seen.voters = lifecycle.Voters(list)
}

// due reports whether the interval has passed since last, and if so, sets last to the current time.
func due(last *time.Time, every time.Duration) bool {
	if !last.IsZero() && time.Since(*last) < every {
		return false
	}
	*last = time.Now()
	return true
}

// report logs a change of condition Ready, once.
func (o *observer) report() {
	v, at := o.core.verdict()
	if v.reason == "" || v.same(o.reported) {
		return
	}
	o.reported = v
	o.log.Info("The member is "+at.String(), "ready", v.status, "reason", v.reason, "message", v.message)
}

func (o *observer) reportFileSystem(err error) {
	text := ""
	if err != nil {
		text = err.Error()
	}
	if text != o.fsError && text != "" {
		o.log.Info("The data volume's sizes are not known", "why", text)
	}
	o.fsError = text
}
