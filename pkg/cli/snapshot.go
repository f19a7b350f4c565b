package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
)

// snapshotOptions are the options of snapshot.
type snapshotOptions struct {
	readOptions
	to, member string
	claim      claimTarget
	timeout    time.Duration
}

func newSnapshotCommand(f *Factory) *cobra.Command {
	o := &snapshotOptions{readOptions: newReadOptions(f)}
	cmd := &cobra.Command{
		Use:     "snapshot CLUSTER --to FILE|pvc/NAME|backup",
		GroupID: groupOperate,
		Short:   "Save a snapshot of a cluster's data to a file, a claim or its backup store",
		Long: `Save a consistent snapshot of a cluster's data to a file, as 'etcdctl snapshot save' does, from one member: a follower that is up to date, if there
is one. The file has a checksum, which is verified. It is complete or does not exist. It contains all keys, also Secrets: keep it safe.

Without a quorum the snapshot is taken all the same, and may lack the last writes.

With --to pvc/NAME a Job saves it on a PersistentVolumeClaim in the cluster's namespace; --schedule makes a CronJob of that. Each snapshot is read
back. Only then those beyond --keep are deleted. This requires a quorum, and for you the right to create Jobs or CronJobs. 'restore --from pvc/NAME'
restores the newest.

With --to backup etcd-druid's sidecar saves a full snapshot in the cluster's store. The command creates an EtcdOpsTask, and follows it to its end.

Exit codes: 0 saved, or the CronJob is as requested; 2 an error; 3 refused, for example by etcd-druid; 124 --timeout expired; 130 interrupted.`,
		Example: `  # Save the etcd of StatefulSet main
  kubectl etcdmember snapshot sts/main --to main-$(date +%F).db

  # Every 6 hours on claim backups, and keep the last 28
  kubectl etcdmember snapshot sts/main --to pvc/backups --schedule '0 */6 * * *' --keep 28

  # Have etcd-druid take a full backup now
  kubectl etcdmember snapshot etcd/main --to backup

  # On a control-plane node whose API server is down
  kubectl etcdmember snapshot --endpoints https://127.0.0.1:2379 --to etcd.db`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			if o.to == toBackup {
				return o.runBackup(cmd.Context(), args[0])
			}
			return o.run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	o.flags = fs
	fs.StringVar(&o.to, "to", "", "file to write, which must not exist; '-' writes to standard output; pvc/NAME or pvc/NAME/DIRECTORY saves it on a claim, and 'backup' in the store of etcd-druid")
	fs.DurationVar(&o.timeout, "timeout", 20*time.Minute, "with --to backup, how long to follow the EtcdOpsTask, which continues afterwards; 0 follows it without a limit")
	o.claim.addFlags(cmd, f)
	fs.StringVar(&o.member, "member", "", "member to take the snapshot from")
	fs.StringSliceVar(&o.live.Endpoints, "endpoints", nil, "ask the members at these client URLs, without an API server or a kubeconfig")
	o.live.addWayFlags(fs, "", "")
	cmd.ValidArgsFunction = validTaskArgs(f, true)
	return cmd
}

func (o *snapshotOptions) complete(args []string) error {
	switch {
	case o.to == "":
		return errors.New("--to is empty: name a file")
	case len(args) == 0 && !o.flags.Changed("endpoints"):
		return errors.New("name a cluster; see 'kubectl etcdmember snapshot --help'")
	case len(args) > 1:
		return fmt.Errorf("snapshot takes one cluster, not %d arguments", len(args))
	case o.to == toBackup:
		return o.completeBackup()
	case o.flags.Changed("timeout"):
		return errors.New("--timeout works only with --to " + toBackup)
	}
	onClaim, err := o.claim.complete(o.to, o.flags)
	if err != nil {
		return err
	}
	if _, err := os.Stat(o.to); !onClaim && o.to != "-" && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s exists: name another file", o.to)
	}
	o.live.Live = !o.flags.Changed("endpoints")
	return o.readOptions.complete(args)
}

func (o *snapshotOptions) run(ctx context.Context) error {
	clusters, _, err := o.observe(ctx)
	if err != nil {
		return err
	}
	if err := o.missing(); err != nil {
		return err
	}
	if len(clusters) != 1 {
		return fmt.Errorf("%d clusters have that name: use etcd/NAME or sts/NAME", len(clusters))
	}
	c := &clusters[0]
	if o.claim.name != "" {
		return o.saveOnClaim(ctx, c)
	}
	m, err := o.choose(c)
	if err != nil {
		return err
	}
	size, err := o.save(ctx, c, m)
	if err != nil {
		return fmt.Errorf("can't save a snapshot of %s: %w", m.Name, err)
	}
	if !m.Live.Value.Serves {
		o.warn("%s has no quorum: the last writes may be missing in the snapshot", c.Key.Argument())
	}
	out := o.Out
	if o.to == "-" {
		out = o.ErrOut
	}
	fmt.Fprintln(out, printer.Sanitize(fmt.Sprintf("saved %d bytes of %s, revision %d or later, to %s", size, m.Name, m.Revision.Value, o.to)))
	return nil
}

// choose returns the member to ask: the named one, or the best.
func (o *snapshotOptions) choose(c *model.Cluster) (*model.Member, error) {
	var all []*model.Member
	for i := range c.Members {
		if m := &c.Members[i]; m.Live.Known() && m.Live.Value.Err == "" && (o.member == "" || m.Name == o.member) {
			all = append(all, m)
		}
	}
	see := "kubectl etcdmember doctor " + c.Key.Argument() + " --live -n " + c.Key.Namespace
	if o.flags.Changed("endpoints") {
		see = "kubectl etcdmember doctor --endpoints " + strings.Join(o.live.Endpoints, ",")
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("no member of %s answers%s: see '%s'", c.Key.Argument(), map[bool]string{true: " by the name " + o.member}[o.member != ""], see)
	}
	if slices.ContainsFunc(all, func(m *model.Member) bool { return m.ClusterID.Value != all[0].ClusterID.Value }) {
		return nil, fmt.Errorf("the members belong to different clusters, so it is unclear whose data to save: name one member or endpoint; see '%s'", see)
	}
	all = slices.DeleteFunc(all, func(m *model.Member) bool { return o.member == "" && corrupt(c, m) })
	if len(all) == 0 {
		return nil, fmt.Errorf("alarm CORRUPT is raised for all members that answer: to save the data of one nevertheless, name it with --member; see '%s'", see)
	}
	rank := func(m *model.Member) int {
		switch live := m.Live.Value; {
		case live.Learner:
			return 3
		case !live.Serves:
			return 2
		case live.Leader == m.ID.Value:
			return 1 // it has enough to do
		default:
			return 0
		}
	}
	return slices.MinFunc(all, func(a, b *model.Member) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(b.Revision.Value, a.Revision.Value))
	}), nil
}

// corrupt reports whether any member has raised alarm CORRUPT for m.
func corrupt(c *model.Cluster, m *model.Member) bool {
	return slices.ContainsFunc(c.Members, func(other model.Member) bool {
		return slices.Contains(other.Live.Value.Alarms, model.Alarm{MemberID: m.ID.Value, Type: etcd.AlarmCorrupt})
	})
}

// save writes the snapshot to a temporary file first, so that a partial one is never taken for a whole one.
func (o *snapshotOptions) save(ctx context.Context, c *model.Cluster, m *model.Member) (size int64, err error) {
	client, err := o.memberClient(ctx, c, m)
	if err != nil {
		return 0, err
	}
	defer client.Close()
	if o.to == "-" {
		return client.Snapshot(ctx, o.Out)
	}
	file, err := os.CreateTemp(filepath.Dir(o.to), filepath.Base(o.to)+".*.part") // only its owner may read it
	if err != nil {
		return 0, err
	}
	defer os.Remove(file.Name())
	size, err = client.Snapshot(ctx, file)
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return size, cmp.Or(ctx.Err(), err)
	}
	return size, publish(file.Name(), o.to)
}

// publish gives a whole file its name, unless another process has created a file of that name meanwhile.
func publish(part, to string) error {
	err := os.Link(part, to)
	if err == nil || errors.Is(err, fs.ErrExist) {
		return err
	}
	// Some file systems have no hard links.
	if _, err := os.Lstat(to); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s exists: name another file", to)
	}
	return os.Rename(part, to)
}
