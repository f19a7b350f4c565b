package agent

import (
	"context"
	"errors"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// waitForAPI is how long a starting agent waits to learn from the API whether the member is held and which volume is mounted. After
	// that time a member with data starts anyway, because etcd must not depend on the API server.
	waitForAPI = 10 * time.Second
	// recheckInterval is how often a waiting member checks again.
	recheckInterval = 2 * time.Second
)

// memberAPI has the reads from the API server that run mode needs.
type memberAPI interface {
	ListMembers(ctx context.Context) ([]v1alpha1.EtcdMember, error)
	GetMember(ctx context.Context, name string) (*v1alpha1.EtcdMember, string, error)
	GetConfigMap(ctx context.Context, name string) (*corev1.ConfigMap, error)
	GetPod(ctx context.Context, name string) (*corev1.Pod, error)
}

// localMember has the dependencies that the components of run mode share.
type localMember struct {
	core    *core
	api     memberAPI
	command *etcdproc.Command
	record  *recordStore
	finder  *finder
	metrics *metrics
	log     logr.Logger
	// pod and namespace are the agent's own.
	pod, namespace string
}

func newLocalMember(c *core, api memberAPI, command *etcdproc.Command, f *finder, m *metrics, log logr.Logger, pod, namespace string) *localMember {
	return &localMember{core: c, api: api, command: command, finder: f, metrics: m, log: log, pod: pod, namespace: namespace,
		record: &recordStore{file: volumerecord.NewFile(command.DataDir), core: c, log: log, dataDir: command.DataDir, owner: volumerecord.Marker{Namespace: namespace, Member: command.Name}}}
}

// fingerprint returns the current fingerprint of the member's data.
func (m *localMember) fingerprint() (*volumerecord.Fingerprint, error) {
	return volumerecord.FingerprintOf(m.command.DataDir, m.command.WALDir)
}

// supervisor runs etcd as the agent's child process. It brings the member up one step at a time, and does so again after a hold. Each job
// is delegated to a separate type.
type supervisor struct {
	*localMember
	actor        *actor
	hold         *holder
	volume       *volumeGuard
	peers        *peers
	data         *dataChecker
	joiner       *joiner
	bootstrap    *bootstrapper
	memberSyncer *memberSyncer

	// wake is signalled when the EtcdMember or what is known of the volume has changed.
	wake    <-chan struct{}
	signals *signals

	// state is what bring-up has found out since etcd last ran.
	state startupState
	// waiting is the last reason to wait, which is logged once.
	waiting string
}

func newSupervisor(m *localMember, client *etcd.Client, a *actor, config *RunConfig, version etcdproc.Version, wake <-chan struct{}) *supervisor {
	s := &supervisor{localMember: m, actor: a, wake: wake, signals: &signals{received: config.Signals}}
	s.hold = &holder{localMember: m, actor: a}
	s.volume = &volumeGuard{localMember: m}
	s.peers = &peers{localMember: m}
	s.data = &dataChecker{localMember: m, version: version, maxAside: config.MaxAside}
	s.joiner = &joiner{localMember: m}
	s.bootstrap = &bootstrapper{localMember: m, peers: s.peers, publish: a.publish, wake: wake}
	s.memberSyncer = &memberSyncer{localMember: m, etcd: client, volume: s.volume, peers: s.peers}
	return s
}

// run keeps the member up until etcd exits or the agent must stop. It returns etcd's exit code, or 0 if etcd was not running.
func (s *supervisor) run(ctx context.Context) int {
	for {
		p := s.bringUp(ctx)
		if p == nil {
			return 0
		}
		if again := s.supervise(ctx, p); !again {
			return p.ExitCode()
		}
	}
}

// bringUp chooses and performs steps until etcd has been started. It returns nil if the agent is stopping.
func (s *supervisor) bringUp(ctx context.Context) *etcdproc.Process {
	s.state = startupState{}
	s.core.setDown("etcd has not been started yet", time.Now())
	s.core.setUndecided(true, time.Now())
	s.awaitAPI(ctx)
	for {
		if s.signals.end() != nil || ctx.Err() != nil {
			return nil
		}
		if s.record.problem() != nil {
			s.record.load()
		}
		// Record the hold on the volume before reporting success, so that the hold survives a restart.
		s.hold.syncHold(s.object())
		stopped, cancel := s.signals.interrupt(ctx)
		s.actor.whileStopped(stopped)
		cancel()
		state := s.refreshState()
		todo := nextStep(state)
		if todo.at != lifecycle.Unknown {
			s.core.enter(todo.at, todo.reason, todo.message, time.Now())
			s.metrics.at(todo.at)
		}
		if todo.do != doInspect {
			s.core.setUndecided(false, time.Now())
		}
		if todo.corrupt != "" {
			s.core.setCorrupt(todo.corrupt, time.Now())
		}
		p, err := s.do(ctx, state, todo)
		if p != nil {
			return p
		}
		// A step that was interrupted by the context or a signal has not failed. The start of the loop handles both cases.
		if err != nil && ctx.Err() == nil && !errors.Is(err, context.Canceled) {
			s.waitAndForget(ctx, state, err.Error())
		}
	}
}

// do performs a step. It returns the process if the step has started etcd.
func (s *supervisor) do(ctx context.Context, state *startupState, todo step) (*etcdproc.Process, error) {
	ctx, cancel := s.signals.interrupt(ctx)
	defer cancel()
	switch todo.do {
	case doWait:
		s.waitAndForget(ctx, state, todo.message)
		// The outcome of a comparison of the keys is valid for as long as the data is the same.
		state.updated, state.invalidPermit = false, ""
	case doInspect:
		return nil, s.data.inspect(state)
	case doValidate:
		return nil, s.data.validate(ctx, state, todo.full, s.waiting)
	case doCompare:
		return nil, s.data.compare(ctx, state)
	case doSetAside:
		return nil, s.data.setAside(state, todo)
	case doFindCluster:
		state.cluster = s.peers.find(ctx, state.check)
	case doUsePermit:
		return nil, s.bootstrap.usePermit(ctx, state, todo)
	case doBootstrap:
		id, e, err := s.bootstrap.entry(todo)
		if err != nil {
			return nil, err
		}
		return s.launch(id, e)
	case doRemove:
		return nil, s.joiner.remove(ctx, state, todo.id, s.waiting)
	case doAdd:
		return nil, s.joiner.add(ctx, state, s.waiting)
	case doForgetJoining:
		return nil, s.record.change(func(r *volumerecord.Record) { r.Joining = "" })
	case doUpdate:
		state.updated = true
		return nil, s.joiner.update(ctx, state, todo.id, s.waiting)
	case doStart:
		return s.start(state)
	}
	return nil, nil
}

// awaitAPI waits up to waitForAPI for the API server to respond.
func (s *supervisor) awaitAPI(ctx context.Context) {
	deadline := time.Now().Add(waitForAPI)
	for time.Now().Before(deadline) && ctx.Err() == nil && !s.signals.hasPending() {
		_, answered := s.core.seen()
		_, identified := s.core.mounted()
		if answered && identified {
			return
		}
		sleep.Until(ctx, s.wake, time.Now().Add(200*time.Millisecond))
	}
	s.log.Info("Continuing without the API server. The agent cannot check whether a hold is requested or which volume is mounted", "waited", waitForAPI.String())
}

// wait publishes what the member waits for, and waits for a while or until something changes.
func (s *supervisor) wait(ctx context.Context, why string) {
	if s.waiting != why {
		s.waiting = why
		s.log.Info("Waiting", "why", why)
	}
	s.core.setDown(why, time.Now())
	ctx, cancel := s.signals.interrupt(ctx)
	defer cancel()
	// The minimum delay keeps frequent changes from flooding the other members with queries.
	if sleep.For(ctx, 200*time.Millisecond) {
		sleep.Until(ctx, s.wake, time.Now().Add(jitter(recheckInterval)))
	}
}

// waitAndForget waits, and then discards the facts that may be outdated, so that no step relies on them. These are the other members' responses
// and the state of the data, which a user may have repaired or removed.
func (s *supervisor) waitAndForget(ctx context.Context, state *startupState, why string) {
	s.wait(ctx, why)
	state.cluster = nil
	if state.alone {
		// There is no other member to query, so only a new list can reveal EtcdMembers that were created later.
		s.peers.refresh(ctx)
	}
	s.data.dropIfChanged(state)
}

// object is the EtcdMember as last seen, or nil.
func (s *supervisor) object() *v1alpha1.EtcdMember {
	object, _ := s.core.seen()
	return object
}
