package reading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/node"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// completeEndpoints checks the flags for --endpoints, without reading a kubeconfig.
func (o *Reader) completeEndpoints() error {
	for _, name := range []string{"filename", "in-cluster", "all-namespaces", "selector"} {
		if logs := name == "filename" && o.WithNode; o.Flags.Changed(name) && !logs {
			return fmt.Errorf("--%s cannot be used with --endpoints, which queries the members of one cluster without Kubernetes", name)
		}
	}
	switch {
	case len(o.Live.Endpoints) == 0:
		return errors.New("--endpoints is empty")
	case o.At != "" && len(o.Files) > 0:
		return errors.New("--now cannot be used with --endpoints, which queries the current state of the members")
	case len(o.Clusters) > 0:
		return fmt.Errorf("%s cannot be used with --endpoints, which already selects the cluster. Remove the argument", o.Clusters[0].Name)
	case o.Live.MemberTimeout <= 0:
		return fmt.Errorf("--member-timeout must be greater than 0: %s", o.Live.MemberTimeout)
	}
	if o.Flags.Changed("user") {
		o.Warn("--user names a user of the kubeconfig, which --endpoints does not read; give etcd's user with --etcd-user")
	}
	defaults := o.Live.CACert == "" && o.Live.Cert == "" && o.Live.Key == ""
	if defaults {
		o.Live.CACert, o.Live.Cert, o.Live.Key = o.PKI.Files()
	}
	for _, typed := range o.Live.Endpoints {
		endpoint, err := etcd.ParseEndpoint(typed, o.Live.CACert != "" || o.Live.Cert != "")
		if err != nil {
			return err
		}
		if !slices.Contains(o.Live.URLs, endpoint) {
			o.Live.URLs = append(o.Live.URLs, endpoint)
		}
	}
	if defaults && !slices.ContainsFunc(o.Live.URLs, func(u string) bool { return strings.HasPrefix(u, "https:") }) {
		o.Live.CACert, o.Live.Cert, o.Live.Key = "", "", "" // The files are not needed, and may be unreadable.
	}
	given, err := o.Live.readTLS()
	if errors.Is(err, os.ErrPermission) && defaults {
		return explainNeedsRoot(err)
	}
	if err != nil {
		return err
	}
	user, err := o.Live.user.read(o.Factory)
	if err != nil {
		return err
	}
	o.MemberRoute = o.routeToMembers()
	o.Live.disks = node.Disks{}
	o.Live.Direct = live.NewEndpoints(live.Options{
		Timeout: o.Live.MemberTimeout, TimeoutFlag: "--member-timeout", TLS: given, User: user, Details: o.Live.Details, AsksTwice: true,
		Hash: o.Live.Hash, HasherFor: newHashers(o.Factory), HashProgress: hashProgress(o.ErrOut),
	})
	return nil
}

// observeEndpoints queries the members at --endpoints.
func (o *Reader) observeEndpoints(ctx context.Context) ([]model.Cluster, health.Options, error) {
	cluster, err := o.Live.Direct.Cluster(ctx, o.Live.URLs)
	if err != nil {
		return nil, health.Options{}, fmt.Errorf("can't connect to the members: %w", err)
	}
	o.Live.disks.Measure(&cluster, o.Now())
	if o.WithNode {
		if err := o.addNode(ctx, &cluster); err != nil {
			return nil, health.Options{}, err
		}
	}
	o.Found, o.Members, o.ListError = []sharedflags.FoundCluster{sharedflags.NewFound(&cluster)}, map[string]model.Key{}, func(model.Kind) error { return nil }
	return []model.Cluster{cluster}, health.Options{Now: o.Now()}, nil
}

// addNode adds facts that a stopped member cannot report. They come from the log files of -f, and from the certificates and the disk of
// this machine.
func (o *Reader) addNode(ctx context.Context, c *model.Cluster) error {
	if len(o.Files) > 0 {
		if err := source.AddLogFiles(ctx, c, o.Files, Interruptible(ctx, o.In)); err != nil {
			return err
		}
	}
	node.AddClientCertificates(c, o.Live.CACert, o.Live.Cert)
	m := node.Member(c)
	if m == nil {
		return nil
	}
	dataDir := m.PodState.Value.Host.DataDir
	if ca, _, _ := o.PKI.Files(); ca != "" && ca == o.Live.CACert { // With another CA, the queried etcd is not this node's etcd.
		node.AddOwnCertificates(m, filepath.Dir(ca))
		if d := distribution.ByPath(ca); d != nil {
			dataDir = cmp.Or(dataDir, d.DataDir)
		}
	}
	node.MeasureStopped(m, dataDir, o.Now())
	return nil
}
