package helpercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/volumecopy"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A running pod keeps the member's volume on its node, so the pod must end even if the controller is gone.
const hashRequestTimeout, hashTimeout = 2 * time.Minute, time.Hour

// newHashCommand returns the command that runs in the pods that compare the members' data.
func newHashCommand() *cobra.Command {
	return &cobra.Command{
		Use:    "hash-database DIR REQUEST_FILE",
		Short:  "Hash the database of a running member on request, and answer in the log; the controller starts these pods",
		Hidden: true,
		Args:   cobra.ExactArgs(2),
		RunE: func(c *cobra.Command, args []string) error {
			ctx, cancel := context.WithTimeout(c.Context(), hashTimeout)
			defer cancel()
			if os.Getenv(helperpod.EnvHashLater) != "" {
				if _, err := awaitHashRequest(ctx, helperpod.Inbox(args[1]), func(r helperpod.HashRequest) bool { return r.Turn != "" }); err != nil {
					fmt.Fprintln(c.ErrOrStderr(), "the comparison has not begun in time, and will start another pod:", err)
					return nil
				}
			}
			free, err := disk.FreeSpace(args[0])
			if err != nil {
				return err
			}
			log, stop := helperpod.NewLog(ctx, c.OutOrStdout())
			defer stop()
			h := &fileHasher{inbox: helperpod.Inbox(args[1]), free: free, log: log}
			last := helperpod.HashReport{Free: h.free}
			if last.Result, err = h.hash(ctx, args[0]); err != nil {
				last.Err = err.Error()
			}
			last.Read = h.read.Load()
			return h.log.Print(last)
		},
	}
}

// fileHasher hashes one database, whose pages an open snapshot keeps unchanged.
type fileHasher struct {
	inbox helperpod.Inbox
	free  int64
	log   *helperpod.Log
	read  atomic.Int64
}

func (h *fileHasher) hash(ctx context.Context, volume string) (*keyhash.Result, error) {
	path, err := volumecopy.FindDatabaseInUse(volume)
	if path == "" {
		return nil, cmp.Or(err, errors.New("no etcd has locked a database on the volume"))
	}
	// The file is opened before the snapshot. If the path names the same file afterwards, the snapshot is of this file.
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	h.report(ctx)
	request, err := awaitHashRequest(ctx, h.inbox, func(r helperpod.HashRequest) bool { return r.Head != nil })
	if err != nil {
		return nil, err
	}
	data, err := boltfile.AtCommit(volumecopy.NewPacedReader(ctx, file, func() model.ReadTurn { return parseHashRequest(h.inbox.Text()).Turn }), request.Head)
	if err != nil {
		return nil, err
	}
	defer sleep.Repeat(ctx, time.Second, h.report)()
	result, err := keyhash.OfStream(ctx, io.TeeReader(data, h), request.Revision)
	if err != nil {
		return nil, err
	}
	opened, err := file.Stat()
	now, nowErr := os.Stat(path)
	if err := errors.Join(err, nowErr); err != nil {
		return nil, err
	}
	if !os.SameFile(opened, now) {
		return nil, fmt.Errorf("%s was replaced during the comparison", path)
	}
	return &result, nil
}

// Write counts the bytes that have been read.
func (h *fileHasher) Write(data []byte) (int, error) {
	h.read.Add(int64(len(data)))
	return len(data), nil
}

func (h *fileHasher) report(context.Context) {
	_ = h.log.Print(helperpod.HashReport{Free: h.free, Read: h.read.Load()}) // The last line reports an unwritable log.
}

func awaitHashRequest(ctx context.Context, inbox helperpod.Inbox, isWanted func(helperpod.HashRequest) bool) (helperpod.HashRequest, error) {
	ctx, cancel := context.WithTimeout(ctx, hashRequestTimeout)
	defer cancel()
	request, err := helperpod.Await(ctx, inbox, parseHashRequest, isWanted)
	if err != nil {
		return request, fmt.Errorf("waiting for the controller's request: %w", err)
	}
	return request, nil
}

var parseHashRequest = helperpod.Decode[helperpod.HashRequest]
