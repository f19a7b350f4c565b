package reading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots/snapshotsource"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var ErrDamaged = errors.New("the snapshot is damaged, so the member's database is probably damaged too")

// checkPages reads every page and every key of a snapshot. A valid checksum is not enough, because etcd computes the checksum over whatever
// is on disk.
func checkPages(ctx context.Context, file string) error {
	if _, err := source.FileUsage(ctx, file, 1, func(*model.Usage) {}); err != nil {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return nil
}

// SaveSnapshot saves a snapshot of a cluster to a file, or to standard output if to is "-". A summary is printed to result. If member is
// empty, a member is chosen automatically.
func (o *Reader) SaveSnapshot(ctx context.Context, c *model.Cluster, member, to string, result io.Writer) (snapshots.Snapshot, error) {
	var size int64
	m, err := o.SaveFromIntactMember(ctx, c, member, func(m *model.Member, client *etcd.Client) (err error) {
		isDisputed := snapshotsource.IsDisputed(c, m)
		if isDisputed {
			o.Warn("%s", snapshots.DisputeWarning)
		}
		if to == "-" {
			size, err = client.Snapshot(ctx, screen.Raw(o.Out))
			return err
		}
		if err := snapshots.CheckFreeSpace(ctx, client, filepath.Dir(to)); err != nil {
			return err
		}
		return disk.CreateFile(to, func(w io.Writer) error {
			if size, err = client.Snapshot(ctx, w); err != nil {
				return err
			}
			if err := checkPages(ctx, w.(*os.File).Name()); err != nil {
				return err
			}
			return snapshots.MarkFile(ctx, to, isDisputed)
		})
	})
	if err == nil {
		fmt.Fprintln(result, screen.Sanitize(fmt.Sprintf("saved %d bytes of %s, revision %d or later, to %s", size, m.Name, m.Revision.Value, to)))
		return snapshots.Snapshot{Name: filepath.Base(to), Location: to, Revision: m.Revision.Value, Size: size}, nil
	}
	if call := (*etcd.CallError)(nil); size > 0 && errors.As(err, &call) {
		err = fmt.Errorf("%w. The transfer ended after %s, so the member may have restarted. Run the command again", err, printer.Bytes(size))
	}
	return snapshots.Snapshot{}, err
}

// SaveFromIntactMember calls save for the best member, and tries the next member whenever save returns ErrDamaged. The result is the member
// whose snapshot was saved.
func (o *Reader) SaveFromIntactMember(ctx context.Context, c *model.Cluster, member string, save func(*model.Member, *etcd.Client) error) (*model.Member, error) {
	see := advice.Plugin("doctor", c.Key.Argument()).With("--live").In(c.Key.Namespace)
	if o.Flags.Changed("endpoints") {
		see = advice.Plugin("doctor").ToMembers(o.Route())
	}
	m, err := snapshotsource.ChooseMember(c, member, see.String())
	if err != nil {
		return nil, err
	}
	client, err := o.MemberClient(ctx, c, m)
	if err == nil {
		defer client.Close()
		stop := o.ReportActivity("saving the snapshot of " + m.Name)
		err = save(m, client.Client)
		stop()
	}
	if errors.Is(err, ErrDamaged) && ctx.Err() == nil {
		rest := *c
		rest.Members = slices.DeleteFunc(slices.Clone(c.Members), func(other model.Member) bool { return other.Name == m.Name })
		// Fall back only to a serving member, because a member without quorum may have older data.
		if next, none := snapshotsource.ChooseMember(&rest, member, see.String()); none == nil && next.Live.Value.Serves {
			o.Warn("%s: %v; trying %s", m.Name, err, next.Name)
			return o.SaveFromIntactMember(ctx, &rest, member, save)
		}
		err = fmt.Errorf("%w. Choose another member with --member, or save the damaged snapshot with --to -", err)
	}
	if err != nil {
		return nil, fmt.Errorf("can't save a snapshot of %s: %w", m.Name, cmp.Or(ctx.Err(), err))
	}
	if !m.Live.Value.Serves {
		o.Warn("%s has no quorum: the last writes may be missing in the snapshot", c.Key.Argument())
	}
	return m, nil
}
