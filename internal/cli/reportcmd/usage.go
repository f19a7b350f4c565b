package reportcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// usageOptions are the flags of 'status --usage', which shows how much space the keys of one cluster use.
type usageOptions struct {
	Usage    bool
	Snapshot string
	Depth    int
}

func (u *usageOptions) addFlags(fs *pflag.FlagSet) {
	fs.BoolVar(&u.Usage, "usage",
		false, "Show the largest key prefixes of one cluster. The keys are read slowly from one member, page by page. Implies --live.")
	fs.StringVar(&u.Snapshot, "snapshot", "",
		"Show the largest key prefixes in this file, which is a snapshot saved by etcdctl or the database of a stopped member. Implies --usage.")
	fs.IntVar(&u.Depth, "depth",
		0, "With --usage, the number of path segments in a prefix. "+
			"By default, Kubernetes keys are grouped by RESOURCE or GROUP/RESOURCE, and other keys by their first 2 segments.")
}

// notWithUsage lists the flags of status that cannot be used with --usage. notWithSnapshot lists the connection flags that --snapshot also
// excludes.
var (
	notWithUsage    = []string{"watch", "exit-code", "hash", "selector", "filename", "now"}
	notWithSnapshot = []string{"live", "endpoints", "in-cluster", "cacert", "cert", "key", "etcd-user", "etcd-password-file", "member-timeout", "all-namespaces"}
)

// completeUsage checks the flags for --usage.
func (o *statusOptions) completeUsage(args []string) error {
	fs := o.Flags
	snapshot := fs.Changed("snapshot")
	if !o.usage.Usage && !snapshot {
		if fs.Changed("depth") {
			return errors.New("--depth works only with --usage")
		}
		return nil
	}
	o.usage.Usage = true
	for _, name := range notWithUsage {
		if fs.Changed(name) {
			return fmt.Errorf("--%s can't be used with --usage or --snapshot, which read the keys of one cluster", name)
		}
	}
	switch {
	case fs.Changed("depth") && o.usage.Depth < 1:
		return fmt.Errorf("--depth must be greater than 0: %d", o.usage.Depth)
	case o.output.Is("name"):
		return errors.New("-o name can't be used with --usage")
	case !snapshot:
		o.Live.Live = !fs.Changed("endpoints")
		return nil
	case o.usage.Snapshot == "":
		return errors.New("--snapshot is empty")
	case len(args) > 0:
		return fmt.Errorf("%s can't be used with --snapshot, which reads a file: leave it out", args[0])
	}
	for _, name := range notWithSnapshot {
		if fs.Changed(name) {
			return fmt.Errorf("--%s can't be used with --snapshot, which reads a file", name)
		}
	}
	return nil
}

// runUsage reads the keys and prints how much space they use. If reading stops early, the partial result is printed.
func (o *statusOptions) runUsage(ctx context.Context) error {
	if o.usage.Snapshot != "" {
		progress := startUsageProgress(o.Factory)
		u, err := source.FileUsage(ctx, o.usage.Snapshot, o.usage.Depth, progress.show)
		progress.stop()
		return o.printUsage(u, err, func(d *printer.KeyUsage) { d.Snapshot = o.usage.Snapshot })
	}
	clusters, _, err := o.Observe(ctx)
	if err != nil {
		return err
	}
	switch {
	case len(clusters) > 1:
		var names []string
		for _, c := range clusters {
			names = append(names, c.Key.Argument()+" -n "+c.Key.Namespace)
		}
		return fmt.Errorf("--usage reads the keys of one cluster: name one of %s", strings.Join(names, ", "))
	case len(clusters) == 0:
		if err := o.CheckClustersFound(); err != nil {
			return err
		}
		o.PrintEmpty(o.NoResourcesMessage())
		return nil
	}
	c := &clusters[0]
	m, err := usageMember(c)
	if err != nil {
		return err
	}
	client, err := o.MemberClient(ctx, c, m)
	if err != nil {
		return err
	}
	defer client.Close()
	progress := startUsageProgress(o.Factory)
	u, err := client.Usage(ctx, o.usage.Depth, progress.show)
	progress.stop()
	u.DBSize, u.DBSizeInUse = m.DBSize.Or(0), m.DBSizeInUse.Or(0)
	return o.printUsage(u, err, func(d *printer.KeyUsage) {
		d.Metadata = &printer.Metadata{Name: c.Key.Name, Namespace: c.Key.Namespace}
		d.ClusterRef = &printer.ClusterRef{Kind: string(c.Key.Kind), Name: c.Key.Name}
		d.Member = m.Name
	})
}

// printUsage prints the result, and returns the error that stopped the reading early, if any.
func (o *statusOptions) printUsage(u *model.Usage, stopped error, complete func(*printer.KeyUsage)) error {
	if stopped != nil && (u == nil || u.Keys == 0) {
		return stopped
	}
	why := stopped
	if errors.Is(stopped, context.Canceled) {
		why = errors.New("interrupted")
	}
	d := printer.NewKeyUsage(u, why)
	complete(&d)
	if o.printer != nil {
		object, err := printer.Object(d)
		if err != nil {
			return err
		}
		return cmp.Or(printing.PrintDocument(o.printer, object, o.Out), stopped)
	}
	if err := printer.WriteKeyUsage(o.Out, d, o.tableOptions()); err != nil {
		return err
	}
	if stopped == nil && u.DBSize > 2*u.Bytes { // A smaller difference needs no explanation.
		fmt.Fprintln(o.ErrOut, "note: The database is larger than the current keys. Old versions of keys use space until compaction, "+
			"and free pages use space until defragmentation.")
	}
	return stopped
}

// usageMember chooses the member on which reading all keys causes the least disruption. Followers are preferred over the leader. Learners
// come last, because they may not have all keys yet.
func usageMember(c *model.Cluster) (*model.Member, error) {
	rank := func(m *model.Member) int {
		switch live := m.Live.Value; {
		case live.Learner:
			return 3
		case m.SubState.Value == string(v1alpha1.SubStateLeader):
			return 2
		case !live.Serves:
			return 1
		default:
			return 0
		}
	}
	var answering []*model.Member
	var failures []string
	for i := range c.Members {
		m := &c.Members[i]
		if live, asked := m.Live.Get(); asked && (live.Err == "" || live.Refused) { // After a denial, the read either works or names the missing permission.
			answering = append(answering, m)
		} else {
			failures = append(failures, m.Name+": "+cmp.Or(live.Err, "not queried"))
		}
	}
	if len(answering) == 0 {
		return nil, fmt.Errorf("cannot read the keys from any member of %s: %s", c.Key.Argument(), cmp.Or(strings.Join(failures, "; "), "the cluster has no members"))
	}
	return slices.MinFunc(answering, func(a, b *model.Member) int { return cmp.Compare(rank(a), rank(b)) }), nil
}
