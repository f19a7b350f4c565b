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

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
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
		Short: "Maintain EtcdMembers, observe members that have no agent, and run EtcdMemberTasks",
		Long: `Maintain one EtcdMember for each replica of etcd-druid's Etcds, and of StatefulSets with the label
etcdmember.github.io/cluster: "true". The controller writes the cluster's health to each EtcdMember, publishes the status
of members that have no agent, and runs EtcdMemberTasks. See docs/reference/controller.md.

For high availability, run several replicas with --leader-elect. Only one replica is active at a time.`,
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
			if err := setupBindingHold(mgr, o.manager.Namespaces); err != nil {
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
	f.BoolVar(&o.manager.LeaderElection, "leader-elect", false, "Enable leader election, so that several replicas can run. Only the replica that holds Lease "+LeaderElectionID+" is active.")
	f.StringVar(&o.manager.LeaderElectionNamespace, "leader-elect-namespace", "", "The namespace of the Lease for leader election. Defaults to the pod's namespace.")
	f.StringVar(&o.manager.MetricsAddress, "metrics-bind-address", ":8080", "The address on which to serve /metrics over HTTP. Use 0 to disable the endpoint.")
	f.StringVar(&o.manager.ProbeAddress, "health-probe-bind-address", ":8081", "The address on which to serve /healthz and /readyz. Use 0 to disable the endpoints.")
	f.StringSliceVar(&o.manager.Namespaces, "namespaces", nil, "A comma-separated list of namespaces to watch. Defaults to all namespaces.")
	f.DurationVar(&o.reconciler.SamplingInterval, "sampling-interval", DefaultSamplingInterval, "How often to query members that have no agent. "+
		"Must be between 1s and 5m.")
	f.StringVar(&o.reconciler.AgentPullSecret, "agent-pull-secret", "", "The Secret that short-lived pods use to pull --agent-image. "+
		"The Secret must be in the etcd cluster's namespace.")
	f.StringVar(&o.reconciler.AgentImage, "agent-image", "", "The image of etcdmember-agent for the short-lived pods of tasks. "+
		"Defaults to the agent image in the etcd cluster's pods.")
	f.IntVar(&o.reconciler.MaxDisruptedClusters, "max-disrupted-clusters", DefaultMaxDisruptedClusters,
		"The maximum number of clusters that tasks may disrupt at once. Further tasks wait in a queue, except for restore and replace. Use -1 for no limit.")
	f.StringVar(&o.kubeconfig, "kubeconfig", "", "The path of a kubeconfig file, for running outside a pod. By default, the pod's ServiceAccount is used.")
	f.Float32Var(&o.qps, "kube-api-qps", 200, "The maximum sustained number of requests per second to the API server.")
	f.IntVar(&o.burst, "kube-api-burst", 400, "The maximum burst of requests to the API server.")
	f.BoolVar(&o.onlyCheck, "check-uninstall", false, "Check that no task needs the controller, and exit. The Helm chart runs this check before uninstalling.")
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
	if checkCacheSynced(context.Background(), mgr.GetCache()) != nil {
		return nil
	}
	return <-ended
}

// config validates the flags, and returns the client configuration for the API server.
func (o *commandOptions) config() (*rest.Config, error) {
	if s := o.reconciler.SamplingInterval; s < time.Second || s > 5*time.Minute {
		return nil, fmt.Errorf("--sampling-interval=%s: must be between 1s and 5m", s)
	}
	if o.reconciler.MaxDisruptedClusters == 0 {
		return nil, errors.New("--max-disrupted-clusters=0: must be at least 1, or -1 for no limit")
	}
	if o.qps <= 0 || o.burst <= 0 {
		return nil, fmt.Errorf("--kube-api-qps=%v --kube-api-burst=%d: both must be greater than 0", o.qps, o.burst)
	}
	cfg, err := restConfig(o.kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("cannot configure access to the API server: %w", err)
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
