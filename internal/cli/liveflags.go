package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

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
	// checksPublished is true if the command by default also queries the clusters that have a current published status.
	checksPublished bool
	// isWatched is true if the clusters are read again and again.
	isWatched bool
	// details is true if the members' metrics and peer certificates are also read.
	details bool
	// noElection is true if a member without a leader gets no time for an election, because a task queries the members again.
	noElection bool
	// members lists the names of the members to show. If the list is nil, all members are shown.
	members []string
	querier *live.Querier
	// compared has the responses with hashes that settleDoubts has collected.
	compared map[doubt]model.Cluster
	// direct queries the members at urls, which come from --endpoints. The field is nil without that flag.
	direct *live.Endpoints
	urls   []string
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

func (o *liveOptions) addFlags(fs *pflag.FlagSet) {
	o.addLiveFlag(fs)
	fs.BoolVar(&o.Hash, "hash", false, "Compare the members' data. Each member sends its whole database, and keeps serving clients meanwhile. Implies --live.")
	fs.StringSliceVar(&o.Endpoints, "endpoints", nil,
		"Query the members at these client URLs, for example https://10.0.0.1:2379. No API server or kubeconfig is needed.")
	requires := " Requires --live or --endpoints."
	if o.isDefault {
		requires = ""
	}
	o.addConnectionFlags(fs, requires, " Implies --live.")
}

func (o *liveOptions) addLiveFlag(fs *pflag.FlagSet) {
	usage := "Query the members through port-forwards, and use their responses instead of the published status."
	if o.checksPublished {
		usage = "Require the members' own responses, and log in if necessary. By default, a current published status counts for a member " +
			"that cannot be queried, and with -A such clusters are not queried. With --live=false, no member is queried."
	} else if o.isDefault {
		usage = "Query the members of all clusters, and log in if necessary. By default, only clusters without a current published status " +
			"are queried. With --live=false, none are."
	}
	fs.BoolVar(&o.Live, "live", false, usage)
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

// isRequested reports whether the user has asked to connect to the members.
func (o *liveOptions) isRequested() bool { return o.Live || o.InCluster || o.Hash }

// maxQueryDuration returns how long the requests to the members can take.
func (o *liveOptions) maxQueryDuration() time.Duration {
	switch {
	case o.Hash:
		return time.Hour // The transfer has limits of its own, which depend on the size of the databases.
	case o.direct != nil:
		return 4 * o.MemberTimeout // The members at --endpoints are queried before the other members, and each may be queried twice.
	case o.querier == nil:
		return 0
	default:
		return 2 * live.RouteTimeouts * o.MemberTimeout // The first cluster of a namespace is queried before the others.
	}
}

// completeLive checks the flags, and creates the client for the members.
func (o *readOptions) completeLive() error {
	isDeclined := o.flags.Changed("live") && !o.live.Live
	isAutomatic := o.live.isDefault && !isDeclined && !o.flags.Changed("filename")
	if o.drain != "" && !o.flags.Changed("filename") {
		o.live.Live = true
	}
	// A user who passes credentials wants them to be used.
	if isAutomatic && slices.ContainsFunc(credentialFlags, o.flags.Changed) {
		o.live.Live = true
	}
	if !o.live.isRequested() && !isAutomatic {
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
	options := live.Options{
		Timeout: o.live.MemberTimeout, TimeoutFlag: "--member-timeout", Suggest: o.live.isRequested(), Unrequested: !o.live.isRequested(),
		TLS: given, IsUserFor: o.isNamedByUser, Hash: o.live.Hash, HasherFor: newHashers(o.Factory), HashProgress: hashProgress(o.ErrOut),
		Details: o.live.details, InCluster: o.live.InCluster, NodeTLS: func() (etcd.TLSPEM, error) { return readNodePKI(o.PKI) }, ForReport: o.live.isDefault,
		NoElection: o.live.noElection, AsksTwice: !o.live.noElection,
	}
	switch {
	case o.live.isRequested():
		if options.User, err = o.live.user.read(o.Factory); err != nil {
			return err
		}
	case o.live.isWatched:
		options.KeepAnswers, options.KeepTLS = unrequestedQueryInterval, watchKeepsTLS
	}
	cfg, err := o.RESTConfig()
	if err != nil {
		return err
	}
	o.memberRoute, o.live.compared = o.routeToMembers(), map[doubt]model.Cluster{}
	o.live.querier, err = live.New(cfg, options)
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
	j.NeedsAnswer, j.ChecksPublished = o.live.isDefault, o.live.checksPublished && !o.live.isRequested()
	var ask []*model.Cluster
	for i := range clusters {
		if o.shouldQuery(&clusters[i], *j) {
			ask = append(ask, &clusters[i])
		}
	}
	err := o.live.querier.Ask(ctx, ask)
	if err == nil && o.live.isDefault && !o.live.Hash {
		err = o.settleDoubts(ctx, clusters, *j)
	}
	if err != nil {
		return fmt.Errorf("can't connect to the members: %w", err)
	}
	j.Now = o.serverNow()
	return nil
}

// shouldQuery reports whether the command's result depends on the responses of a cluster's members.
func (o *readOptions) shouldQuery(c *model.Cluster, j health.Options) bool {
	return o.isShown(c) && (o.live.isRequested() || health.NeedsQuery(*c, j))
}

// isShown reports whether a cluster is part of the command's result.
func (o *readOptions) isShown(c *model.Cluster) bool {
	if o.drain != "" {
		return slices.ContainsFunc(c.Members, func(m model.Member) bool {
			return m.PodState.Value.Node == o.drain || m.Claim.Value.Node == o.drain
		})
	}
	return slices.ContainsFunc(c.Members, o.isMemberShown) && o.clusterSelector.Matches(labels.Set(c.Labels))
}

// isMemberShown reports whether a member is shown.
func (o *readOptions) isMemberShown(m model.Member) bool {
	return o.selector.Matches(labels.Set(m.Labels)) && (o.live.members == nil || slices.Contains(o.live.members, m.Name))
}
