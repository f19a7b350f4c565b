package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/node"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// liveOptions configure direct connections to the members.
type liveOptions struct {
	Live, InCluster, Hash bool
	CACert, Cert, Key     string
	MemberTimeout         time.Duration
	Endpoints             []string

	user userOptions
	// details is true if the members' metrics and peer certificates are also read.
	details bool
	// members lists the names of the members to show. If the list is nil, all members are shown.
	members []string
	querier *live.Querier
	// direct queries the members at urls, which come from --endpoints. The field is nil without that flag.
	direct *live.Endpoints
	urls   []string
	disks  node.Disks
}

// liveFlags are the flags that work only with a connection to the members.
var liveFlags = []string{"cacert", "cert", "key", "etcd-user", "etcd-password-file", "member-timeout"}

func (o *liveOptions) addFlags(fs *pflag.FlagSet) {
	fs.BoolVar(&o.Live, "live", false, "Query the members through port-forwards, and use their responses instead of the published status.")
	fs.BoolVar(&o.Hash, "hash", false, "Compare the members' data. Each member sends its whole database, and keeps serving clients meanwhile. Implies --live.")
	fs.StringSliceVar(&o.Endpoints, "endpoints", nil,
		"Query the members at these client URLs, for example https://10.0.0.1:2379. No API server or kubeconfig is needed.")
	o.addConnectionFlags(fs, " Requires --live or --endpoints.", " Implies --live.")
}

// addConnectionFlags adds the flags for the connection. implies is appended to the description of --in-cluster, and requires to the other
// descriptions.
func (o *liveOptions) addConnectionFlags(fs *pflag.FlagSet, requires, implies string) {
	fs.BoolVar(&o.InCluster, "in-cluster", false, "Connect to the pods by their DNS names, from inside the Kubernetes cluster."+implies)
	fs.StringVar(&o.CACert, "cacert", "", "Path to the CA of the members' certificates. By default, the CA is taken from the members' workload."+requires)
	fs.StringVar(&o.Cert, "cert", "", "Path to the client certificate for etcd. By default, the certificate is taken from the members' workload."+requires)
	fs.StringVar(&o.Key, "key", "", "Path to the private key for --cert."+requires)
	o.user.addFlags(fs, requires)
	fs.DurationVar(&o.MemberTimeout, "member-timeout", etcd.DefaultTimeout, "Timeout for all requests to one member."+requires)
}

// isRequested reports whether to connect to the members.
func (o *liveOptions) isRequested() bool { return o.Live || o.InCluster || o.Hash }

// maxQueryDuration returns how long the requests to the members can take.
func (o *liveOptions) maxQueryDuration() time.Duration {
	switch {
	case o.Hash:
		return time.Hour // The transfer has limits of its own, which depend on the size of the databases.
	case o.direct != nil:
		return 2 * o.MemberTimeout // The members at --endpoints are queried before the other members.
	case !o.isRequested():
		return 0
	default:
		return o.MemberTimeout
	}
}

// completeLive checks the flags, and creates the client for the members.
func (o *readOptions) completeLive() error {
	if !o.live.isRequested() {
		for _, name := range liveFlags {
			if o.flags.Changed(name) {
				return fmt.Errorf("--%s works only with --live or --endpoints", name)
			}
		}
		return nil
	}
	if o.flags.Changed("filename") {
		return errors.New("--live, --in-cluster and --hash can't be used with -f, which reads files only")
	}
	if o.live.MemberTimeout <= 0 {
		return fmt.Errorf("--member-timeout must be greater than 0: %s", o.live.MemberTimeout)
	}
	given, err := o.live.readTLS()
	if err != nil {
		return err
	}
	user, err := o.live.user.read(o.Factory)
	if err != nil {
		return err
	}
	cfg, err := o.RESTConfig()
	if err != nil {
		return err
	}
	o.memberRoute = o.routeToMembers()
	o.live.querier, err = live.New(cfg, live.Options{
		Timeout: o.live.MemberTimeout, TimeoutFlag: "--member-timeout", Suggest: true,
		TLS: given, User: user, IsUserFor: o.isNamedByUser, Hash: o.live.Hash, HasherFor: o.newHashers(), HashProgress: hashProgress(o.ErrOut),
		Details: o.live.details, InCluster: o.live.InCluster, NodeTLS: o.PKI.read,
	})
	return err
}

// readTLS reads and checks the files before any connection is made.
func (o *liveOptions) readTLS() (etcd.TLSPEM, error) {
	var given etcd.TLSPEM
	if (o.Cert == "") != (o.Key == "") {
		return given, errors.New("--cert and --key must be used together")
	}
	for _, f := range []struct {
		flag, path string
		to         *[]byte
	}{{"cacert", o.CACert, &given.CA}, {"cert", o.Cert, &given.Cert}, {"key", o.Key, &given.Key}} {
		if f.path == "" {
			continue
		}
		content, err := textfile.Read(f.path)
		if err != nil {
			return given, fmt.Errorf("can't read --%s: %w", f.flag, err)
		}
		if len(content) == 0 {
			return given, fmt.Errorf("--%s: %s is empty", f.flag, f.path)
		}
		*f.to = content
	}
	if _, err := given.TLSConfig(); err != nil {
		return given, fmt.Errorf("invalid --cacert, --cert or --key: %w", err)
	}
	return given, nil
}

// queryMembers queries the members of the clusters that are shown, and then updates the time at which health is evaluated.
func (o *readOptions) queryMembers(ctx context.Context, clusters []model.Cluster, j *health.Options) error {
	if o.live.querier == nil {
		return nil
	}
	var ask []*model.Cluster
	for i := range clusters {
		if slices.ContainsFunc(clusters[i].Members, o.isMemberShown) {
			ask = append(ask, &clusters[i])
		}
	}
	if err := o.live.querier.Ask(ctx, ask); err != nil {
		return fmt.Errorf("can't connect to the members: %w", err)
	}
	j.Now = o.serverNow()
	return nil
}

// isMemberShown reports whether a member is shown.
func (o *readOptions) isMemberShown(m model.Member) bool {
	return o.selector.Matches(labels.Set(m.Labels)) && (o.live.members == nil || slices.Contains(o.live.members, m.Name))
}
