package controller

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/pkg/controller/internal/core"
	"github.com/etcdmember/kubectl-etcdmember/pkg/version"
)

type commandOptions struct {
	manager    ManagerOptions
	reconciler Options
	kubeconfig string
	qps        float32
	burst      int
	onlyCheck  bool
}

// NewCommand returns the command etcdmember-controller.
func NewCommand() *cobra.Command {
	o := &commandOptions{}
	command := &cobra.Command{
		Use:   "etcdmember-controller",
		Short: "Keeps EtcdMembers, observes members that have no agent, and carries out EtcdMemberTasks",
		Long: `Keeps one EtcdMember for each replica of etcd-druid's Etcds and of StatefulSets with the label
etcdmember.github.io/cluster: "true", writes the cluster's health to each, publishes the status of members that have no
agent, and carries out EtcdMemberTasks. See docs/look-up/controller.md.

For high availability run several with --leader-elect: one is active.`,
		Args:          cobra.NoArgs,
		SilenceErrors: true,
		SilenceUsage:  true,
		Version:       version.String(),
		RunE: func(command *cobra.Command, _ []string) error {
			log.SetLogger(klog.Background())
			cfg, err := o.config()
			if err != nil {
				return err
			}
			if o.onlyCheck {
				return checkUninstall(command.Context(), cfg, o.manager.Namespaces)
			}
			mgr, err := NewManager(cfg, o.manager)
			if err != nil {
				return err
			}
			if err := core.Register(mgr, o.reconciler.core(), o.reconciler.parts); err != nil {
				return err
			}
			if err := start(command.Context(), mgr); err != nil {
				return fmt.Errorf("the controller ended: %w", err)
			}
			return nil
		},
	}
	command.CompletionOptions.DisableDefaultCmd = true
	f := command.Flags()
	f.BoolVar(&o.manager.LeaderElection, "leader-elect", false, "be active only while holding Lease "+LeaderElectionID+", so that several controllers can run")
	f.StringVar(&o.manager.LeaderElectionNamespace, "leader-elect-namespace", "", "namespace of that Lease; default: the pod's own")
	f.StringVar(&o.manager.MetricsAddress, "metrics-bind-address", ":8080", "where to serve /metrics over HTTP; 0: nowhere")
	f.StringVar(&o.manager.ProbeAddress, "health-probe-bind-address", ":8081", "where to serve /healthz and /readyz; 0: nowhere")
	f.StringSliceVar(&o.manager.Namespaces, "namespaces", nil, "namespaces to watch, separated by commas; default: all")
	f.DurationVar(&o.reconciler.SamplingInterval, "sampling-interval", DefaultSamplingInterval, "time between two queries of members that have no agent, 1s to 5m")
	f.StringVar(&o.reconciler.AgentPullSecret, "agent-pull-secret", "", "Secret in a cluster's namespace with which short-lived pods pull --agent-image")
	f.StringVar(&o.reconciler.AgentImage, "agent-image", "", "image of etcdmember-agent, for pods that restore a cluster; default: the one that the cluster's pods have")
	f.IntVar(&o.reconciler.MaxDisruptedClusters, "max-disrupted-clusters", DefaultMaxDisruptedClusters,
		"how many clusters tasks may disrupt at once; further ones wait in a queue, except for restore and replace; -1: any number")
	f.StringVar(&o.kubeconfig, "kubeconfig", "", "file with access to the API server, outside of a pod; default: the pod's ServiceAccount")
	f.Float32Var(&o.qps, "kube-api-qps", 50, "sustained requests per second to the API server")
	f.IntVar(&o.burst, "kube-api-burst", 100, "burst of requests to the API server")
	f.BoolVar(&o.onlyCheck, "check-uninstall", false, "only check that no task needs the controller, as the Helm chart does before it is uninstalled")
	logging := flag.NewFlagSet("klog", flag.ContinueOnError)
	klog.InitFlags(logging)
	f.AddGoFlag(logging.Lookup("v"))
	return command
}

// start runs a manager until the context ends.
func start(ctx context.Context, mgr manager.Manager) error {
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	// Until the caches have synced, a manager ignores the cancellation of its context
	// (https://github.com/kubernetes-sigs/controller-runtime/pull/3440). At that point, nothing is running that needs a graceful shutdown.
	if filled(context.Background(), mgr.GetCache()) != nil {
		return nil
	}
	return <-ended
}

// config validates the flags, and returns the client configuration for the API server.
func (o *commandOptions) config() (*rest.Config, error) {
	if s := o.reconciler.SamplingInterval; s < time.Second || s > 5*time.Minute {
		return nil, fmt.Errorf("--sampling-interval=%s: want 1s to 5m", s)
	}
	if o.reconciler.MaxDisruptedClusters == 0 {
		return nil, errors.New("--max-disrupted-clusters=0: want at least 1, or -1 for no limit")
	}
	if o.qps <= 0 || o.burst <= 0 {
		return nil, fmt.Errorf("--kube-api-qps=%v --kube-api-burst=%d: want more than 0", o.qps, o.burst)
	}
	cfg, err := restConfig(o.kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("access to the API server: %w", err)
	}
	cfg.UserAgent = "etcdmember-controller/" + version.Version
	cfg.QPS, cfg.Burst = o.qps, o.burst
	return cfg, nil
}

func restConfig(kubeconfig string) (*rest.Config, error) {
	if kubeconfig == "" {
		return rest.InClusterConfig()
	}
	return clientcmd.BuildConfigFromFlags("", kubeconfig)
}
