package agent

import (
	"context"
	"time"

	"github.com/go-logr/logr"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// parts are the agent's components. They run concurrently and share the core.
type parts struct {
	core    *core
	api     *kube
	etcd    *etcd.Client
	metrics *metrics
	actor   *actor
	log     logr.Logger
	// loops run until the agent ends.
	loops []func(context.Context)
	// news is signalled when the core has changed for any reason other than an observation. The signal wakes the publisher, and is
	// forwarded through act to the components that act on the EtcdMember.
	news, act chan struct{}
	// history is signalled when the member's transitions have changed.
	history chan struct{}
	// promoted is signalled when the agent has made its member a voter.
	promoted chan struct{}
}

func (p *parts) add(loops ...func(context.Context)) { p.loops = append(p.loops, loops...) }

// newParts creates the components that both modes use.
func newParts(config Config, client *etcd.Client, others *finder, api *kube, log logr.Logger) *parts {
	p := &parts{api: api, etcd: client, metrics: newMetrics(), log: log,
		news: make(chan struct{}, 1), act: make(chan struct{}, 1), history: make(chan struct{}, 1), promoted: make(chan struct{}, 1)}
	p.core = newCore(config.DataDir != "", p.history)
	p.core.namespace = config.PodNamespace
	p.actor = &actor{core: p.core, etcd: client, log: log.WithName("action"), publish: p.news, finder: others}

	wake, lost := make(chan struct{}, 1), make(chan struct{}, 1)
	o := &observer{core: p.core, etcd: client, metrics: p.metrics, log: log.WithName("observer"), interval: config.PollInterval, wake: wake, promoted: p.promoted}
	o.defragmentations = &defragmentationWatcher{readMetrics: client.Metrics}
	o.certificates = newCertificateWatcher(config.Etcd)
	f := &follower{core: p.core, api: api, log: log.WithName("follower"), pod: config.PodName, name: config.MemberName, wake: p.news, lost: lost}
	w := &publisher{core: p.core, api: api, metrics: p.metrics, log: log.WithName("publisher"), wake: wake, gone: func() { signal(lost) }}
	h := &heartbeat{core: p.core, api: api, metrics: p.metrics, log: log.WithName("heartbeat"), holder: config.PodName + "_" + config.PodUID}
	p.add(o.run, f.run, w.run, h.run, func(ctx context.Context) {
		for sleep.Until(ctx, p.news, time.Time{}) {
			signal(wake)
			signal(p.act)
		}
	})
	if config.ControllerLease.Name != "" {
		p.add((&conditionsGuard{core: p.core, api: api, lease: config.ControllerLease, log: log.WithName("conditions")}).run)
	}
	if config.DataDir != "" {
		o.fileSystem = (&fileSystemReader{dir: config.DataDir}).read
		i := &identifier{core: p.core, api: api, log: log.WithName("volume"), pod: config.PodName, dataDir: config.DataDir, wake: p.news}
		p.add(i.run)
	}
	return p
}

// newSupervisor creates the components for run mode, and reads the volume's record.
func (p *parts) newSupervisor(config Config, command *etcdproc.Command, version etcdproc.Version) *supervisor {
	m := newLocalMember(p.core, p.api, command, p.actor.finder, p.metrics, p.log.WithName("supervisor"), config.PodName, config.PodNamespace)
	p.actor.paths, p.actor.remember = new(command.Paths()), func(s *v1alpha1.MemberActionStatus) error {
		return m.record.change(func(r *volumerecord.Record) { r.Action = s })
	}
	m.record.load()
	p.add(func(ctx context.Context) { m.record.saveTransitions(ctx, p.history) })
	s := newSupervisor(m, p.etcd, p.actor, config.Keep, version, p.act)
	s.memberSyncer.promoted = p.promoted
	return s
}
