package agent

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	ossignal "os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/helpercmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
)

// options are the flags that both modes have.
type options struct {
	endpoint, caCert, cert, key, serverName, metricsURL string
	pollInterval, timeout                               time.Duration
	dataDir, memberName, healthAddress, kubeconfig      string
	controllerLease, user, passwordFile                 string
}

// NewCommand returns the command etcdmember-agent.
func NewCommand() *cobra.Command {
	root := &cobra.Command{
		Use:           "etcdmember-agent",
		Short:         "Run or observe an etcd member, and publish its state as the status of its EtcdMember",
		SilenceErrors: true,
		SilenceUsage:  true,
		Version:       version.String(),
	}
	logging := flag.NewFlagSet("klog", flag.ContinueOnError)
	klog.InitFlags(logging)
	root.PersistentFlags().AddGoFlag(logging.Lookup("v"))
	root.AddCommand(newRunCommand(), newSidecarCommand())
	root.AddCommand(helpercmd.Commands()...)
	root.CompletionOptions.DisableDefaultCmd = true
	return root
}

func newSidecarCommand() *cobra.Command {
	o := &options{}
	command := &cobra.Command{
		Use:   "sidecar",
		Short: "Observe an etcd that another program starts, and publish its state",
		Long: `Observe an etcd that another program starts, and publish its state as the status of this pod's EtcdMember.

The agent does not create the EtcdMember, but waits until "kubectl etcdmember adopt" has created one.
Set the environment variables POD_NAME, POD_NAMESPACE and POD_UID from the downward API. Only POD_UID is optional.`,
		Args: cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			config, err := o.config(os.Getenv)
			if err != nil {
				return err
			}
			return Run(command.Context(), config, klog.Background())
		},
	}
	f := command.Flags()
	o.addTo(f)
	f.StringVar(&o.endpoint, "endpoint", "https://127.0.0.1:2379", "the member's client URL, http or https")
	f.StringVar(&o.dataDir, "data-dir", "/var/lib/etcd/data", "etcd's data directory as mounted in this container. If empty, nothing is published about the volume")
	return command
}

func newRunCommand() *cobra.Command {
	o := &options{}
	run := &RunConfig{}
	memberURLs := ""
	command := &cobra.Command{
		Use:   "run [flags] -- ETCD [etcd's flags]",
		Short: "Run etcd, decide how the member starts, and publish the member's state",
		Long: `Run etcd as a child process, decide how the member enters the cluster, and publish the member's state as the status of this pod's EtcdMember.

Set etcd's flags as usual, with two exceptions. The agent sets --initial-cluster-state. You need --initial-cluster only if
the members' peer URLs cannot be derived from their names.

Existing data is validated before etcd starts. Unusable data is moved aside on the same volume. A member without data
bootstraps a cluster only with a permit from "kubectl etcdmember adopt --bootstrap". Otherwise the member joins the cluster
as a learner, and is promoted after catching up.

The agent passes signals on to etcd, and exits with etcd's exit code. Use the agent's /readyz as the pod's readiness probe.
Set the environment variables POD_NAME, POD_NAMESPACE and POD_UID from the downward API. Only POD_UID is optional.`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(command *cobra.Command, args []string) error {
			config, err := o.config(os.Getenv)
			if err != nil {
				return err
			}
			if run.MaxAside < 0 || run.MaxAside > 100 {
				return fmt.Errorf("--keep-aside=%d: want 0 to 100", run.MaxAside)
			}
			if memberURLs != "" {
				if run.MemberURLs, err = etcdproc.ParseMemberURLs(memberURLs); err != nil {
					return fmt.Errorf("--member-urls=%s: %w", memberURLs, err)
				}
			}
			signals := make(chan os.Signal, 16)
			ossignal.Notify(signals, syscall.SIGTERM, syscall.SIGINT, syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGUSR1, syscall.SIGUSR2)
			defer ossignal.Stop(signals)
			run.Command, run.Signals = args, signals
			config.Keep = run
			// The agent stops on signals and ignores the context, because etcd must exit first.
			return Run(context.WithoutCancel(command.Context()), config, klog.Background())
		},
	}
	f := command.Flags()
	o.addTo(f)
	f.StringVar(&o.endpoint, "endpoint", "", "the member's client URL, http or https. By default, the URL is derived from etcd's --listen-client-urls")
	f.StringVar(&memberURLs, "member-urls", "", "client URLs of the members, as NAME=URL,NAME=URL. Needed only if they cannot be derived from etcd's "+
		"--advertise-client-urls and the members' names")
	f.IntVar(&run.MaxAside, "keep-aside", 3, "maximum number of copies of unusable data on the volume. If another copy is needed, the member waits until you remove one")
	return command
}

// addTo adds the flags that both modes have.
func (o *options) addTo(f *pflag.FlagSet) {
	f.StringVar(&o.caCert, "cacert", "", "PEM file with the CA that signs the member's server certificate. Defaults to the system's CAs")
	f.StringVar(&o.cert, "cert", "", "file with the agent's client certificate, PEM")
	f.StringVar(&o.key, "key", "", "file with the key of --cert, PEM")
	f.StringVar(&o.user, "etcd-user", "", "user to log in as if etcd's authentication denies a request. Defaults to $"+etcd.EnvUser+", or root")
	f.StringVar(&o.passwordFile, "etcd-password-file", "",
		"file with the password of --etcd-user. Defaults to $"+etcd.EnvPassword+", or for root $"+etcd.EnvRootPasswordFile+" or $"+etcd.EnvRootPassword)
	f.StringVar(&o.serverName, "server-name", "", "expected name in the member's server certificate. Defaults to the host of --endpoint")
	f.StringVar(&o.metricsURL, "metrics-url", "", "URL of the member's metrics, used to read the quota of etcd before 3.6. Defaults to --endpoint plus /metrics")
	f.StringVar(&o.memberName, "member-name", "", "name of the EtcdMember. Defaults to the EtcdMember whose spec.podName is $POD_NAME")
	f.StringVar(&o.controllerLease, "controller-lease", "etcdmember-system/etcdmember-controller", "the controller's Lease for leader election, as "+
		"NAMESPACE/NAME. If the Lease expires, a member that is not ready sets the cluster's conditions to Unknown. An empty value disables the check")
	f.StringVar(&o.healthAddress, "health-addr", ":9980", "address of /healthz, /readyz and /metrics")
	f.DurationVar(&o.pollInterval, "poll-interval", 2*time.Second, "how often to query the member, 500ms to 30s")
	f.DurationVar(&o.timeout, "timeout", etcd.DefaultTimeout, "timeout of one request to the member, 100ms to 30s")
	f.StringVar(&o.kubeconfig, "kubeconfig", "", "kubeconfig for running outside a pod. By default, the pod's ServiceAccount is used")
}

// config checks the flags and the environment.
func (o *options) config(env func(string) string) (Config, error) {
	var problems []error
	bounded := func(name string, value, least, most time.Duration) {
		if value < least || value > most {
			problems = append(problems, fmt.Errorf("--%s=%s: want %s to %s", name, value, least, most))
		}
	}
	bounded("poll-interval", o.pollInterval, 500*time.Millisecond, 30*time.Second)
	bounded("timeout", o.timeout, 100*time.Millisecond, 30*time.Second)
	required := func(name string) string {
		value := env(name)
		if value == "" {
			problems = append(problems, fmt.Errorf("environment variable %s is not set: set it from the downward API", name))
		}
		return value
	}
	lease, err := parseControllerLease(o.controllerLease)
	if err != nil {
		problems = append(problems, err)
	}
	if _, err := etcd.ReadUser(o.user, o.passwordFile, env); err != nil && !errors.Is(err, etcd.ErrNoPassword) {
		problems = append(problems, err)
	}
	c := Config{
		Etcd: etcd.Config{
			Endpoint:   o.endpoint,
			TLS:        etcd.TLSFiles{CA: o.caCert, Cert: o.cert, Key: o.key, ServerName: o.serverName},
			Timeout:    o.timeout,
			MetricsURL: o.metricsURL,
			Session:    etcd.NewSession(etcd.UserFromAgent(o.user, o.passwordFile, env)),
		},
		PollInterval:  o.pollInterval,
		DataDir:       o.dataDir,
		MemberName:    o.memberName,
		PodName:       required("POD_NAME"),
		PodNamespace:  required("POD_NAMESPACE"),
		PodUID:        env("POD_UID"),
		HealthAddress: o.healthAddress,

		ControllerLease: lease,
	}
	if len(problems) > 0 {
		return Config{}, errors.Join(problems...)
	}
	kubernetes, err := restConfig(o.kubeconfig)
	if err != nil {
		return Config{}, fmt.Errorf("access to the API server: %w", err)
	}
	kubernetes.UserAgent = "etcdmember-agent/" + version.Version
	// The publisher has its own, far lower limits.
	kubernetes.QPS, kubernetes.Burst = 10, 20
	c.Kubernetes = kubernetes
	return c, nil
}

func restConfig(kubeconfig string) (*rest.Config, error) {
	if kubeconfig == "" {
		return rest.InClusterConfig()
	}
	return clientcmd.BuildConfigFromFlags("", kubeconfig)
}
