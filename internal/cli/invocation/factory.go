// Package invocation holds what all commands share during one run of the plugin: the streams, the connection to a cluster, the clock,
// the questions to the user, and the exit code.
package invocation

import (
	"fmt"
	"io"
	"os"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Factory holds what all commands share: the standard streams, the connection to a cluster, and the clock.
type Factory struct {
	genericiooptions.IOStreams
	// Config holds kubectl's flags for the connection to a cluster.
	Config *genericclioptions.ConfigFlags
	// Now is the clock.
	Now func() time.Time
	// PKI locates etcd's certificates on this machine, if the machine is a control-plane node.
	PKI NodePKI

	clock serverClock
	// DefaultKubeconfig is the default kubeconfig that the program has set. Printed commands do not need --kubeconfig for this file.
	DefaultKubeconfig string
	// MemberRoute has the flags that printed commands need to reach the members. The field is set after these flags are validated.
	MemberRoute advice.Route
	// ManyClusters lifts the client's rate limit. Commands for many clusters limit how many they read at once instead.
	ManyClusters bool
	// Missing is shared with the factories of other contexts. It is nil unless Main runs the command.
	Missing *MissingPermissions
	// Guide answers mistakes on the command line. It is nil unless Main runs the command.
	Guide func() suggest.Guide
}

// Quiet returns a factory for a side question. Its warnings and its missing permissions are not reported.
func (f *Factory) Quiet() *Factory {
	quiet := &Factory{IOStreams: f.IOStreams, Config: f.Config, Now: f.Now, PKI: f.PKI, DefaultKubeconfig: f.DefaultKubeconfig}
	quiet.ErrOut = io.Discard
	return quiet
}

// RESTConfig returns the configuration for reaching the cluster.
func (f *Factory) RESTConfig() (*rest.Config, error) {
	cfg, err := f.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("can't read the connection to a cluster from the kubeconfig: %w; set --kubeconfig or --context, or read files with -f", err)
	}
	// The API server derives the field manager from the user agent if a request names no manager.
	cfg.UserAgent = v1alpha1.FieldManagerCLI + "/" + version.Version
	// The client does not throttle a user's few requests. The API server has priority and fairness for that.
	cfg.QPS, cfg.Burst = 50, 300
	if f.ManyClusters {
		cfg.QPS = -1
	}
	cfg.WarningHandler = rest.NewWarningWriter(f.ErrOut, rest.WarningWriterOptions{Deduplicate: true, Color: screen.Color(f.ErrOut)})
	cfg.Wrap(f.watchClock)
	return cfg, nil
}

// Dynamic returns a client for any kind of object.
func (f *Factory) Dynamic() (dynamic.Interface, error) {
	cfg, err := f.RESTConfig()
	if err != nil {
		return nil, err
	}
	c, err := dynamic.NewForConfig(cfg)
	if err != nil {
		return nil, fmt.Errorf("can't create a client for %s: %w", cfg.Host, err)
	}
	return c, nil
}

// Namespace returns the namespace of --namespace, or of the kubeconfig's context.
func (f *Factory) Namespace() (string, error) {
	ns, _, err := f.Config.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("can't read the namespace from the kubeconfig: %w; set --namespace", err)
	}
	return ns, nil
}

// NewFactory returns the Factory of a process that runs on standard streams.
func NewFactory() *Factory {
	return &Factory{
		In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr,
		Config: genericclioptions.NewConfigFlags(true).WithDiscoveryBurst(300).WithDiscoveryQPS(50),
		Now:    time.Now,
	}
}

// ReadTimeout is how long status -w waits for the API server before marking the output as not current.
const ReadTimeout = 5 * time.Second
