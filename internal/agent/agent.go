package agent

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
)

// Config configures an agent.
type Config struct {
	// Etcd says how to reach the member beside the agent. Its Session also logs in to the other members.
	Etcd etcd.Config
	// PollInterval is how often the member is observed.
	PollInterval time.Duration
	// DataDir is etcd's data directory as mounted in the agent's container. If it is empty, the agent does not inspect the file system.
	DataDir string
	// MemberName is the EtcdMember's name. If it is empty, the agent uses the EtcdMember whose spec.podName is PodName.
	MemberName string
	// PodName, PodNamespace and PodUID are the agent's own pod.
	PodName, PodNamespace, PodUID string
	// HealthAddress is where /healthz, /readyz and /metrics are served, for example :9980.
	HealthAddress string
	// ControllerLease is the controller's Lease for leader election. If it is empty, the agent does not check whether the controller is
	// gone.
	ControllerLease types.NamespacedName
	// Kubernetes configures access to the API server.
	Kubernetes *rest.Config
	// Keep configures how the agent runs etcd (run mode). If it is nil, another program runs etcd and the agent only observes (sidecar
	// mode).
	Keep *RunConfig
}

// RunConfig is what an agent needs to run etcd itself.
type RunConfig struct {
	// Command is etcd's command line: its binary and flags.
	Command []string
	// MemberURLs maps member names to client URLs. It is needed only for URLs that cannot be derived from this member's URLs.
	MemberURLs map[string][]string
	// MaxAside is the maximum number of copies of unusable data on the volume. If another copy is needed, the member waits until a user
	// removes one.
	MaxAside int
	// Signals delivers the signals to forward to etcd. SIGTERM and SIGINT also stop the agent.
	Signals <-chan os.Signal
}

// ExitError reports that the etcd process started by the agent has exited. Code is the exit code, or 128 plus the number of the fatal
// signal.
type ExitError struct{ Code int }

func (e *ExitError) Error() string { return fmt.Sprintf("etcd has exited with code %d", e.Code) }

// Run runs an agent until the context ends, which is not an error. If Keep is set, Run also returns when etcd exits, with an *ExitError
// unless the exit code is 0. Any other error concerns the configuration or the health address. The agent keeps running while etcd or the
// API server is unreachable.
func Run(ctx context.Context, config Config, log logr.Logger) error {
	var command *etcdproc.Command
	var etcdVersion etcdproc.Version
	mode := "sidecar"
	if config.Keep != nil {
		var err error
		if command, etcdVersion, err = config.readCommand(ctx); err != nil {
			return err
		}
		mode = "run"
	}
	others := &finder{tls: othersTLS(config.Etcd.TLS), session: config.Etcd.Session, log: log.WithName("cluster")}
	config.Etcd.Others = others.lastVoters
	client, err := etcd.New(config.Etcd)
	if err != nil {
		return err
	}
	defer client.Close()
	api, err := newKube(config.Kubernetes, config.PodNamespace)
	if err != nil {
		return err
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", config.HealthAddress)
	if err != nil {
		return fmt.Errorf("serving health and metrics at %s: %w", config.HealthAddress, err)
	}
	defer listener.Close()
	log.Info("Starting", "mode", mode, "version", version.String(), "etcd", config.Etcd.Endpoint, "pod", config.PodNamespace+"/"+config.PodName)

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	p := newParts(config, client, others, api, log)
	ended := make(chan error, 1)
	if command == nil {
		p.add(func(ctx context.Context) {
			for sleep.Until(ctx, p.act, time.Time{}) {
				p.actor.whileRunning(ctx)
			}
		})
	} else {
		s := p.newSupervisor(config, command, etcdVersion)
		go func() {
			var err error
			if code := s.run(ctx); code != 0 {
				err = &ExitError{Code: code}
			}
			p.core.publishBy(ctx, lastPublishWithin, p.news)
			ended <- err
			cancel()
		}()
	}
	var running sync.WaitGroup
	for _, loop := range p.loops {
		running.Go(func() { loop(ctx) })
	}
	err = serve(ctx, listener, newHandler(p.core, p.metrics, command != nil))
	cancel()
	running.Wait()
	if command != nil {
		err = errors.Join(err, <-ended)
	}
	log.Info("Stopped")
	return err
}

// readCommand parses etcd's command line, and derives the data directory and the default endpoint.
func (c *Config) readCommand(ctx context.Context) (*etcdproc.Command, etcdproc.Version, error) {
	command, err := etcdproc.Parse(c.Keep.Command, os.Getenv)
	if err != nil {
		return nil, etcdproc.Version{}, err
	}
	command.MemberURLs = c.Keep.MemberURLs
	version, err := etcdproc.VersionOf(ctx, command.Binary)
	if err != nil {
		return nil, etcdproc.Version{}, err
	}
	c.DataDir = command.DataDir
	if c.Etcd.Endpoint == "" {
		c.Etcd.Endpoint, err = command.Endpoint()
	}
	return command, version, err
}

// lastPublishWithin is how long a terminating agent tries to publish that etcd has exited.
const lastPublishWithin = 2 * time.Second

// publishBy waits until all significant changes are published or the timeout expires.
func (c *core) publishBy(ctx context.Context, within time.Duration, news chan<- struct{}) {
	for deadline := time.Now().Add(within); time.Now().Before(deadline) && !c.isUpToDate(time.Now()); {
		signal(news)
		if !sleep.For(ctx, 50*time.Millisecond) {
			return
		}
	}
}

// othersTLS returns the TLS settings for the other members. The server name is cleared, because each host has a different name.
func othersTLS(own etcd.TLSSource) etcd.TLSSource {
	if files, ok := own.(etcd.TLSFiles); ok {
		files.ServerName = ""
		return files
	}
	return own
}
