package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/node"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// completeEndpoints checks the flags for --endpoints, without reading a kubeconfig.
func (o *readOptions) completeEndpoints() error {
	for _, name := range []string{"filename", "in-cluster", "all-namespaces", "selector"} {
		if logs := name == "filename" && o.withNode; o.flags.Changed(name) && !logs {
			return fmt.Errorf("--%s cannot be used with --endpoints, which queries the members of one cluster without Kubernetes", name)
		}
	}
	switch {
	case len(o.live.Endpoints) == 0:
		return errors.New("--endpoints is empty")
	case o.At != "" && len(o.Files) > 0:
		return errors.New("--now cannot be used with --endpoints, which queries the current state of the members")
	case len(o.clusters) > 0:
		return fmt.Errorf("%s cannot be used with --endpoints, which already selects the cluster. Remove the argument", o.clusters[0].name)
	case o.live.MemberTimeout <= 0:
		return fmt.Errorf("--member-timeout must be greater than 0: %s", o.live.MemberTimeout)
	}
	if o.flags.Changed("user") {
		o.warn("--user names a user of the kubeconfig, which --endpoints does not read; give etcd's user with --etcd-user")
	}
	defaults := o.live.CACert == "" && o.live.Cert == "" && o.live.Key == ""
	if defaults {
		o.live.CACert, o.live.Cert, o.live.Key = o.PKI.files()
	}
	for _, typed := range o.live.Endpoints {
		endpoint, err := etcd.ParseEndpoint(typed, o.live.CACert != "" || o.live.Cert != "")
		if err != nil {
			return err
		}
		if !slices.Contains(o.live.urls, endpoint) {
			o.live.urls = append(o.live.urls, endpoint)
		}
	}
	if defaults && !slices.ContainsFunc(o.live.urls, func(u string) bool { return strings.HasPrefix(u, "https:") }) {
		o.live.CACert, o.live.Cert, o.live.Key = "", "", "" // The files are not needed, and may be unreadable.
	}
	given, err := o.live.readTLS()
	if errors.Is(err, os.ErrPermission) && defaults {
		return explainNeedsRoot(err)
	}
	if err != nil {
		return err
	}
	user, err := o.live.user.read(o.Factory)
	if err != nil {
		return err
	}
	o.memberRoute = o.routeToMembers()
	o.live.disks = node.Disks{}
	o.live.direct = live.NewEndpoints(live.Options{
		Timeout: o.live.MemberTimeout, TimeoutFlag: "--member-timeout", TLS: given, User: user, Details: o.live.details, AsksTwice: true,
		Hash: o.live.Hash, HasherFor: newHashers(o.Factory), HashProgress: hashProgress(o.ErrOut),
	})
	return nil
}

// observeEndpoints queries the members at --endpoints.
func (o *readOptions) observeEndpoints(ctx context.Context) ([]model.Cluster, health.Options, error) {
	cluster, err := o.live.direct.Cluster(ctx, o.live.urls)
	if err != nil {
		return nil, health.Options{}, fmt.Errorf("can't connect to the members: %w", err)
	}
	o.live.disks.Measure(&cluster, o.Now())
	if o.withNode {
		if err := o.addNode(ctx, &cluster); err != nil {
			return nil, health.Options{}, err
		}
	}
	o.found, o.members, o.listError = []foundCluster{newFound(&cluster)}, map[string]model.Key{}, func(model.Kind) error { return nil }
	return []model.Cluster{cluster}, health.Options{Now: o.Now()}, nil
}

// addNode adds facts that a stopped member cannot report. They come from the log files of -f, and from the certificates and the disk of
// this machine.
func (o *readOptions) addNode(ctx context.Context, c *model.Cluster) error {
	if len(o.Files) > 0 {
		if err := source.AddLogFiles(ctx, c, o.Files, interruptible(ctx, o.In)); err != nil {
			return err
		}
	}
	node.AddClientCertificates(c, o.live.CACert, o.live.Cert)
	m := node.Member(c)
	if m == nil {
		return nil
	}
	dataDir := m.PodState.Value.Host.DataDir
	if ca, _, _ := o.PKI.files(); ca != "" && ca == o.live.CACert { // With another CA, the queried etcd is not this node's etcd.
		node.AddOwnCertificates(m, filepath.Dir(ca))
		if d := distribution.ByPath(ca); d != nil {
			dataDir = cmp.Or(dataDir, d.DataDir)
		}
	}
	node.MeasureStopped(m, dataDir, o.Now())
	return nil
}
