package reading

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/node"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// liveOptions configure direct connections to the members.
type liveOptions struct {
	Live, InCluster, Hash bool
	CACert, Cert, Key     string
	MemberTimeout         time.Duration
	Endpoints             []string

	user userOptions
	// isDefault is true for the reports that query a cluster without a current published status, unless --live=false is given.
	isDefault bool
	// ChecksPublished is true if the command by default also queries the clusters that have a current published status.
	ChecksPublished bool
	// IsWatched is true if the clusters are read again and again.
	IsWatched bool
	// Details is true if the members' metrics and peer certificates are also read.
	Details bool
	// NoElection is true if a member without a leader gets no time for an election, because a task queries the members again.
	NoElection bool
	// Members lists the names of the members to show. If the list is nil, all members are shown.
	Members []string
	Querier *live.Querier
	// compared has the responses with hashes that settleDoubts has collected.
	compared map[doubt]model.Cluster
	// Direct queries the members at urls, which come from --endpoints. The field is nil without that flag.
	Direct *live.Endpoints
	URLs   []string
	disks  node.Disks
}

var (
	credentialFlags = []string{"cacert", "cert", "key", "etcd-user", "etcd-password-file"}
	// liveFlags are the flags that work only with a connection to the members.
	liveFlags = append(slices.Clone(credentialFlags), "member-timeout")
)

const (
	// unrequestedQueryInterval is how often a watch repeats a query that nobody has requested, while the pods do not change.
	unrequestedQueryInterval = 15 * time.Second
	// watchKeepsTLS is how long such a watch keeps the certificates from Secrets.
	watchKeepsTLS = 10 * time.Minute
)

func (o *liveOptions) AddFlags(fs *pflag.FlagSet) {
	o.AddLiveFlag(fs)
	fs.BoolVar(&o.Hash, "hash", false, "Compare the members' data. Each member sends its whole database, and keeps serving clients meanwhile. Implies --live.")
	fs.StringSliceVar(&o.Endpoints, "endpoints", nil,
		"Query the members at these client URLs, for example https://10.0.0.1:2379. No API server or kubeconfig is needed.")
	requires := " Requires --live or --endpoints."
	if o.isDefault {
		requires = ""
	}
	o.AddConnectionFlags(fs, requires, " Implies --live.")
}

func (o *liveOptions) AddLiveFlag(fs *pflag.FlagSet) {
	usage := "Query the members through port-forwards, and use their responses instead of the published status."
	if o.ChecksPublished {
		usage = "Require the members' own responses, and log in if necessary. By default, a current published status counts for a member " +
			"that cannot be queried, and with -A such clusters are not queried. With --live=false, no member is queried."
	} else if o.isDefault {
		usage = "Query the members of all clusters, and log in if necessary. By default, only clusters without a current published status " +
			"are queried. With --live=false, none are."
	}
	fs.BoolVar(&o.Live, "live", false, usage)
}

// AddConnectionFlags adds the flags for the connection. implies is appended to the description of --in-cluster, and requires to the other
// descriptions.
func (o *liveOptions) AddConnectionFlags(fs *pflag.FlagSet, requires, implies string) {
	fs.BoolVar(&o.InCluster, "in-cluster", false, "Connect to the pods by their DNS names, from inside the Kubernetes cluster."+implies)
	fs.StringVar(&o.CACert, "cacert", "", "Path to the CA of the members' certificates. By default, the CA is taken from the members' workload."+requires)
	fs.StringVar(&o.Cert, "cert", "", "Path to the client certificate for etcd. By default, the certificate is taken from the members' workload."+requires)
	fs.StringVar(&o.Key, "key", "", "Path to the private key for --cert."+requires)
	o.user.addFlags(fs, requires)
	fs.DurationVar(&o.MemberTimeout, "member-timeout", etcd.DefaultTimeout, "Timeout for all requests to one member."+requires)
}

// IsRequested reports whether the user has asked to connect to the members.
func (o *liveOptions) IsRequested() bool { return o.Live || o.InCluster || o.Hash }

// MaxQueryDuration returns how long the requests to the members can take.
func (o *liveOptions) MaxQueryDuration() time.Duration {
	switch {
	case o.Hash:
		return time.Hour // The transfer has limits of its own, which depend on the size of the databases.
	case o.Direct != nil:
		return 4 * o.MemberTimeout // The members at --endpoints are queried before the other members, and each may be queried twice.
	case o.Querier == nil:
		return 0
	default:
		return 2 * live.RouteTimeouts * o.MemberTimeout // The first cluster of a namespace is queried before the others.
	}
}

// isQueryDeclined reports whether the user has passed --live=false.
func (o *Reader) isQueryDeclined() bool { return o.Flags.Changed("live") && !o.Live.Live }

// completeLive checks the flags, and creates the client for the members.
func (o *Reader) completeLive() error {
	isAutomatic := o.Live.isDefault && !o.isQueryDeclined() && !o.Flags.Changed("filename")
	if o.Drain != "" && !o.Flags.Changed("filename") {
		o.Live.Live = true
	}
	// A user who passes credentials wants them to be used.
	if isAutomatic && slices.ContainsFunc(credentialFlags, o.Flags.Changed) {
		o.Live.Live = true
	}
	if !o.Live.IsRequested() && !isAutomatic {
		for _, name := range liveFlags {
			if o.Flags.Changed(name) {
				return fmt.Errorf("--%s works only with --live or --endpoints", name)
			}
		}
		return nil
	}
	if o.Flags.Changed("filename") {
		return errors.New("--live, --in-cluster and --hash can't be used with -f, which reads files only")
	}
	if o.Live.MemberTimeout <= 0 {
		return fmt.Errorf("--member-timeout must be greater than 0: %s", o.Live.MemberTimeout)
	}
	given, err := o.Live.readTLS()
	if err != nil {
		return err
	}
	options := live.Options{
		Timeout: o.Live.MemberTimeout, TimeoutFlag: "--member-timeout", Suggest: o.Live.IsRequested(), Unrequested: !o.Live.IsRequested(),
		TLS: given, IsUserFor: o.isNamedByUser, Hash: o.Live.Hash, HasherFor: newHashers(o.Factory), HashProgress: hashProgress(o.ErrOut),
		Details: o.Live.Details, InCluster: o.Live.InCluster, NodeTLS: func() (etcd.TLSPEM, error) { return readNodePKI(o.PKI) }, ForReport: o.Live.isDefault,
		NoElection: o.Live.NoElection, AsksTwice: !o.Live.NoElection,
	}
	switch {
	case o.Live.IsRequested():
		if options.User, err = o.Live.user.read(o.Factory); err != nil {
			return err
		}
	case o.Live.IsWatched:
		options.KeepAnswers, options.KeepTLS = unrequestedQueryInterval, watchKeepsTLS
	}
	cfg, err := o.RESTConfig()
	if err != nil {
		return err
	}
	o.MemberRoute, o.Live.compared = o.routeToMembers(), map[doubt]model.Cluster{}
	o.Live.Querier, err = live.New(cfg, options)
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

// QueryMembers queries the members of the clusters that are shown, and then updates the time at which health is evaluated.
func (o *Reader) QueryMembers(ctx context.Context, clusters []model.Cluster, j *health.Options) error {
	if o.Live.Querier == nil {
		return nil
	}
	j.NeedsAnswer, j.ChecksPublished = o.Live.isDefault, o.Live.ChecksPublished && !o.Live.IsRequested()
	var ask []*model.Cluster
	for i := range clusters {
		if o.shouldQuery(&clusters[i], *j) {
			ask = append(ask, &clusters[i])
		}
	}
	err := o.Live.Querier.Ask(ctx, ask)
	if err == nil && o.Live.isDefault && !o.Live.Hash {
		err = o.settleDoubts(ctx, clusters, *j)
	}
	if err != nil {
		return fmt.Errorf("can't connect to the members: %w", err)
	}
	j.Now = o.ServerNow()
	return nil
}

// shouldQuery reports whether the command's result depends on the responses of a cluster's members.
func (o *Reader) shouldQuery(c *model.Cluster, j health.Options) bool {
	return o.isShown(c) && (o.Live.IsRequested() || health.NeedsQuery(*c, j))
}

// isShown reports whether a cluster is part of the command's result.
func (o *Reader) isShown(c *model.Cluster) bool {
	if o.Drain != "" {
		return slices.ContainsFunc(c.Members, func(m model.Member) bool {
			return m.PodState.Value.Node == o.Drain || m.Claim.Value.Node == o.Drain
		})
	}
	return slices.ContainsFunc(c.Members, o.isMemberShown) && o.clusterSelector.Matches(labels.Set(c.Labels))
}

// isMemberShown reports whether a member is shown.
func (o *Reader) isMemberShown(m model.Member) bool {
	return o.ParsedSelector.Matches(labels.Set(m.Labels)) && (o.Live.Members == nil || slices.Contains(o.Live.Members, m.Name))
}

// readNodePKI returns the content of the node's certificates.
func readNodePKI(p invocation.NodePKI) (etcd.TLSPEM, error) {
	var o liveOptions
	o.CACert, o.Cert, o.Key = p.Files()
	pem, err := o.readTLS()
	if errors.Is(err, os.ErrPermission) {
		err = explainNeedsRoot(err)
	}
	return pem, err
}

// explainNeedsRoot rewords a permission error from readTLS, because the original error mentions a flag that the user has not set.
func explainNeedsRoot(err error) error {
	return fmt.Errorf("can't read the certificates of this node's etcd: %w; run this as root, or name files with --cacert, --cert and --key", errors.Unwrap(err))
}
