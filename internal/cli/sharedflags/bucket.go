package sharedflags

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// OptionalRequestTimeout is the timeout for optional requests, which a command can do without.
const OptionalRequestTimeout = 10 * time.Second

// S3Flags configure the connection to a bucket. Flags take precedence over the Secret, and the Secret over local environment variables.
type S3Flags struct {
	location.S3
	caFile string
	Flags  *pflag.FlagSet
}

func (s *S3Flags) Add(fs *pflag.FlagSet) {
	s.Flags = fs
	s.AddFlags(fs)
	fs.StringVar(&s.Secret, "s3-secret", "", "`NAME` of a Secret in the namespace with the keys "+location.EnvKeyID+" and "+location.EnvSecretKey+
		", and optionally "+location.EnvEndpoint+", "+location.EnvRegion+" and ca.crt. By default, the environment variables with these names are used.")
	fs.StringVar(&s.caFile, "s3-cacert", "", "`FILE` with the CA of the S3 server. Defaults to the system's CAs and AWS_CA_BUNDLE.")
}

// Complete checks the flags for a location.
func (s *S3Flags) Complete(at location.Location) (err error) {
	if s.Flags == nil {
		return nil
	}
	s.Flags.Visit(func(f *pflag.Flag) {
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

// Inherit fills in missing settings from the cluster's CronJob, if the CronJob saves to the same bucket.
func (s *S3Flags) Inherit(f *invocation.Factory, schedule snapshotjob.Schedule, at location.Location) {
	if schedule.To.Kind != location.Bucket || schedule.To.Name != at.Name {
		return
	}
	if before := s.S3; before.Or(schedule.S3) != before {
		s.S3 = before.Or(schedule.S3)
		fmt.Fprintln(f.ErrOut, screen.Sanitize("using the S3 settings of CronJob "+schedule.CronJob))
	}
}

// Variables returns a function that looks up S3 variables in the Secret. Without a Secret, the function reads the local environment.
func (s *S3Flags) Variables(ctx context.Context, f *invocation.Factory) (func(string) string, error) {
	if s.Secret == "" {
		return os.Getenv, nil
	}
	api, namespace, err := f.Clients()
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

// Open returns a client that accesses the bucket from this machine.
func (s *S3Flags) Open(ctx context.Context, f *invocation.Factory, dir location.Location) (*bucket.Bucket, error) {
	getenv, err := s.Variables(ctx, f)
	if own := s.Instance || os.Getenv(location.EnvKeyID) != ""; err != nil && own && !s.Flags.Changed("s3-secret") {
		fmt.Fprintln(f.ErrOut, screen.Sanitize("using this machine's credentials, because the CronJob's Secret "+s.Secret+" can't be read"))
		if s.Or(location.FromVariables(os.Getenv)).Endpoint == "" {
			f.Warn("the CronJob does not record its endpoint, so Amazon S3 is assumed. For another server, set --s3-endpoint")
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
	return bucket.Open(dir, settings, getenv, f.ServiceDialer(settings))
}

// ScheduleOf returns where a cluster's CronJob saves snapshots. The result is the zero value if the CronJob cannot be read, because the
// namespace or the whole Kubernetes cluster may be gone. denied is the API server's error if the user may not read the CronJob.
func ScheduleOf(ctx context.Context, f *invocation.Factory, cluster ClusterArg) (_ snapshotjob.Schedule, denied error) {
	api, namespace, err := f.Clients()
	if err != nil || cluster.Name == "" {
		return snapshotjob.Schedule{}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, OptionalRequestTimeout)
	defer cancel()
	for _, kind := range []model.Kind{model.KindStatefulSet, model.KindEtcd, ""} { // An operator's own pods have no kind.
		if cmp.Or(cluster.Kind, kind) != kind {
			continue
		}
		s, err := snapshotjob.New(api).ScheduleOf(ctx, model.Key{Namespace: namespace, Kind: kind, Name: cluster.Name})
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
