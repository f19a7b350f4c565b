package etcd

import (
	"context"
	"errors"
	"fmt"
)

// ErrNoRaftSnapshot says that a member is not known to have written a snapshot of its raft log.
var ErrNoRaftSnapshot = errors.New("cannot verify that a snapshot of the raft log was taken")

// ForceRaftSnapshots adds batches of entries to the log until each member's metrics show a new snapshot on disk. The required number of
// entries depends on --snapshot-count, which a file or a script may set. The argument most limits the number of added entries.
func ForceRaftSnapshots(ctx context.Context, members map[string]*Client, batch, most int) error {
	before := map[string]int64{}
	for added := 0; ; added += batch {
		behind := ""
		for name, client := range members {
			m, err := client.Metrics(ctx)
			if err != nil {
				return fmt.Errorf("%w for %s: %w", ErrNoRaftSnapshot, name, err)
			}
			if added == 0 {
				before[name] = m.Snapshots
			}
			if m.Snapshots <= before[name] {
				behind = name
			}
		}
		switch {
		case behind == "":
			return nil
		case added >= most:
			return fmt.Errorf("%w for %s after %d entries. Lower the member's --snapshot-count to 10000, and roll the pods", ErrNoRaftSnapshot, behind, added)
		}
		if err := members[behind].GrowLog(ctx, batch); err != nil {
			return fmt.Errorf("adding %d entries to the log: %w", batch, err)
		}
	}
}
