package cli

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/service"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// optionalRequestTimeout is the timeout for optional requests, which a command can do without.
const optionalRequestTimeout = 10 * time.Second

// s3Flags configure the connection to a bucket. Flags take precedence over the Secret, and the Secret over local environment variables.
type s3Flags struct {
	location.S3
	caFile string
	flags  *pflag.FlagSet
}

func (s *s3Flags) add(fs *pflag.FlagSet) {
	s.flags = fs
	s.AddFlags(fs)
	fs.StringVar(&s.Secret, "s3-secret", "", "`NAME` of a Secret in the namespace with the keys "+location.EnvKeyID+" and "+location.EnvSecretKey+
		", and optionally "+location.EnvEndpoint+", "+location.EnvRegion+" and ca.crt. By default, the environment variables with these names are used.")
	fs.StringVar(&s.caFile, "s3-cacert", "", "`FILE` with the CA of the S3 server. Defaults to the system's CAs and AWS_CA_BUNDLE.")
}

// complete checks the flags for a location.
func (s *s3Flags) complete(at location.Location) (err error) {
	if s.flags == nil {
		return nil
	}
	s.flags.Visit(func(f *pflag.Flag) {
		switch {
		case !strings.HasPrefix(f.Name, "s3-"):
		case at.Kind != location.Bucket:
			err = fmt.Errorf("--%s works only with %s", f.Name, location.Bucket)
		case f.Value.String() == "": // An unset variable in a script must not select another server.
			err = fmt.Errorf("--%s is empty", f.Name)
		}
	})
	if err != nil {
		return err
	}
	if s.caFile != "" {
		ca, err := textfile.Read(s.caFile)
		if err != nil {
			return fmt.Errorf("--s3-cacert: %w", err)
		}
		if s.CA = string(ca); strings.Contains(s.CA, "PRIVATE KEY") {
			return fmt.Errorf("--s3-cacert: %s contains a private key, which would be visible in a Job. Use a file that contains only certificates", s.caFile)
		}
	}
	_, err = s.Server()
	return err
}

// inherit fills in missing settings from the cluster's CronJob, if the CronJob saves to the same bucket.
func (s *s3Flags) inherit(f *Factory, schedule snapshotjob.Schedule, at location.Location) {
	if schedule.To.Kind != location.Bucket || schedule.To.Name != at.Name {
		return
	}
	if before := s.S3; before.Or(schedule.S3) != before {
		s.S3 = before.Or(schedule.S3)
		fmt.Fprintln(f.ErrOut, screen.Sanitize("using the S3 settings of CronJob "+schedule.CronJob))
	}
}

// variables returns a function that looks up S3 variables in the Secret. Without a Secret, the function reads the local environment.
func (s *s3Flags) variables(ctx context.Context, f *Factory) (func(string) string, error) {
	if s.Secret == "" {
		return os.Getenv, nil
	}
	api, namespace, err := f.clients()
	if err != nil {
		return nil, err
	}
	secret, err := api.Core.Secrets(namespace).Get(ctx, s.Secret, metav1.GetOptions{})
	if err != nil {
		return nil, kubeapi.Explain(err, "read Secret %s in namespace %s, with the bucket's credentials", s.Secret, namespace)
	}
	return func(name string) string {
		if key, is := location.SecretKeys[name]; is {
			return string(secret.Data[key])
		}
		return os.Getenv(name)
	}, nil
}

// open returns a client that accesses the bucket from this machine.
func (s *s3Flags) open(ctx context.Context, f *Factory, dir location.Location) (*bucket.Bucket, error) {
	getenv, err := s.variables(ctx, f)
	if own := s.Instance || os.Getenv(location.EnvKeyID) != ""; err != nil && own && !s.flags.Changed("s3-secret") {
		fmt.Fprintln(f.ErrOut, screen.Sanitize("using this machine's credentials, because the CronJob's Secret "+s.Secret+" can't be read"))
		if s.Or(location.FromVariables(os.Getenv)).Endpoint == "" {
			f.warn("the CronJob does not record its endpoint, so Amazon S3 is assumed. For another server, set --s3-endpoint")
		}
		getenv, err = os.Getenv, nil
	}
	if err != nil {
		return nil, err
	}
	settings := s.Or(location.FromVariables(getenv)).Or(location.FromVariables(os.Getenv))
	if file := os.Getenv("AWS_CA_BUNDLE"); file != "" && settings.CA == "" {
		ca, err := textfile.Read(file)
		if err != nil {
			return nil, fmt.Errorf("AWS_CA_BUNDLE: %w", err)
		}
		settings.CA = string(ca)
	}
	return bucket.Open(dir, settings, getenv, f.serviceDialer(settings))
}

// serviceDialer returns a dialer that reaches a Service's host name from outside the Kubernetes cluster, through a port-forward. It
// returns nil if the server should be dialled directly.
func (f *Factory) serviceDialer(settings location.S3) bucket.Dial {
	server, err := settings.Server()
	if err != nil || os.Getenv("KUBERNETES_SERVICE_HOST") != "" {
		return nil
	}
	port, _ := strconv.Atoi(server.Port())
	s, is := service.At(server.Hostname(), cmp.Or(port, map[string]int{"http": 80, "https": 443}[server.Scheme]))
	if !is {
		return nil
	}
	cfg, err := f.RESTConfig()
	var api *kubeclient.Clients
	if err == nil {
		api, err = kubeclient.New(cfg)
	}
	return func(ctx context.Context, _, _ string) (net.Conn, error) {
		if err != nil {
			return nil, err
		}
		pod, port, err := s.Pod(ctx, api.Core)
		if err != nil {
			return nil, err
		}
		return live.DialPod(context.WithoutCancel(ctx), cfg, s.Namespace, pod, port) // The connection outlives the first request.
	}
}

// clients returns the clients for the API server, and the namespace.
func (f *Factory) clients() (*kubeclient.Clients, string, error) {
	cfg, err := f.RESTConfig()
	if err != nil {
		return nil, "", err
	}
	namespace, err := f.Namespace()
	if err != nil {
		return nil, "", err
	}
	api, err := kubeclient.New(cfg)
	return api, namespace, err
}

// scheduleOf returns where a cluster's CronJob saves snapshots. The result is the zero value if the CronJob cannot be read, because the
// namespace or the whole Kubernetes cluster may be gone. denied is the API server's error if the user may not read the CronJob.
func scheduleOf(ctx context.Context, f *Factory, cluster clusterArg) (_ snapshotjob.Schedule, denied error) {
	api, namespace, err := f.clients()
	if err != nil || cluster.name == "" {
		return snapshotjob.Schedule{}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, optionalRequestTimeout)
	defer cancel()
	for _, kind := range []model.Kind{model.KindStatefulSet, model.KindEtcd} {
		if cmp.Or(cluster.kind, kind) != kind {
			continue
		}
		s, err := snapshotjob.New(api).ScheduleOf(ctx, model.Key{Namespace: namespace, Kind: kind, Name: cluster.name})
		if s.To.Kind != "" {
			return s, nil
		}
		if denied == nil && apierrors.IsForbidden(err) {
			denied = err
		}
		klog.V(2).InfoS("No schedule of snapshots", "err", err)
	}
	return snapshotjob.Schedule{}, denied
}
