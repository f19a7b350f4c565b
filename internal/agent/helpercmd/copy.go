package helpercmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/volumecopy"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// copyOptions are the flags of the command that copies a member's volumes.
type copyOptions struct {
	id, request, lastPass, result string
	mibPerSecond                  int64
	running, crashed, early       bool
}

// newCopyCommand returns the command that runs in the pods of "kubectl etcdmember roll-volumes --method copy". Package volumecopy describes its channels.
func newCopyCommand() *cobra.Command {
	o := &copyOptions{}
	command := &cobra.Command{
		Use:    "copy SOURCE=TARGET...",
		Short:  "Copy the volumes of a running member, and complete the copy on request. The controller starts these pods",
		Hidden: true,
		Args:   cobra.MinimumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			result, err := o.run(c.Context(), args, c.OutOrStdout())
			if err != nil {
				result = volumecopy.Failure(err)
				result.DeniedRead = volumecopy.DeniedRead(err, sourcesOf(args)...)
				result.Err = result.Err[:min(len(result.Err), helperpod.MaxResult/4)]
			}
			return errors.Join(err, helperpod.WriteResult(o.result, result))
		},
	}
	f := command.Flags()
	f.StringVar(&o.id, "id", "", "ID of the copy. A target must be empty or have been written with the same ID")
	f.StringVar(&o.request, "request", "", "file to watch for a turn to read, or for a token, which requests the last pass")
	f.StringVar(&o.lastPass, "last-pass", "", "make only the last pass, with this token")
	f.Int64Var(&o.mibPerSecond, "rate", volumecopy.DefaultRate>>20, "write limit in MiB per second before the last pass. Reads from the source's disk are limited to half of "+
		"this rate. 0 means no limit")
	f.BoolVar(&o.running, "running", false, "the member runs, so its etcd must have locked a database in one of the sources")
	f.BoolVar(&o.crashed, "crashed", false, "the member's etcd is not ready, so a database in one of the sources need not be locked")
	f.BoolVar(&o.early, "early", false, "read only what is in the page cache, until a request gives this copier its turn")
	f.StringVar(&o.result, "result", helperpod.ResultFile, "file for the result, as JSON")
	return command
}

// sourcesOf returns the source directory of each argument SOURCE=TARGET.
func sourcesOf(args []string) (sources []string) {
	for _, arg := range args {
		source, _, _ := strings.Cut(arg, "=")
		sources = append(sources, source)
	}
	return sources
}

func (o *copyOptions) run(ctx context.Context, args []string, log io.Writer) (model.CopyResult, error) {
	var pairs []volumecopy.Pair
	for _, arg := range args {
		source, target, _ := strings.Cut(arg, "=")
		if source == "" || target == "" {
			return model.CopyResult{}, fmt.Errorf("%q: want SOURCE=TARGET, two directories", arg)
		}
		pairs = append(pairs, volumecopy.Pair{Source: source, Target: target})
	}
	copier, err := volumecopy.Open(o.id, pairs)
	if err != nil {
		return model.CopyResult{}, err
	}
	defer copier.Close()
	copier.NeedsDatabase = o.running || o.crashed
	if stopped := o.token() != ""; copier.NeedsDatabase && !stopped {
		if err := copier.CheckDatabase(); err != nil {
			return model.CopyResult{}, err
		}
	}
	if o.running {
		if err := copier.CheckInUse(ctx, o.token); err != nil {
			return model.CopyResult{}, err
		}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	announce := sync.OnceValue(func() error { return helperpod.Announce(ctx) })
	lines, stop := helperpod.NewLog(ctx, log)
	defer stop()
	report := func(p model.CopyProgress) {
		_ = lines.Print(p) // the copy does not depend on the log
		if p.InSync && announce() != nil {
			cancel(announce())
		}
	}
	result, err := copier.Run(ctx, volumecopy.Options{BytesPerSecond: o.mibPerSecond << 20, Request: o.token, Turn: o.turn, Report: report, Finish: forgetVolume})
	if errors.Is(err, context.Canceled) {
		err = context.Cause(ctx)
	}
	if err == nil {
		_ = lines.Print(result)
	}
	return result, err
}

// token returns the token that requests the last pass. An unreadable file counts as no request.
func (o *copyOptions) token() string {
	if o.lastPass != "" {
		return o.lastPass
	}
	if request := helperpod.Inbox(o.request).Text(); !model.ReadTurn(request).IsValid() {
		return request
	}
	return ""
}

// turn returns what the copier may read before the last pass.
func (o *copyOptions) turn() model.ReadTurn {
	switch turn := model.ReadTurn(helperpod.Inbox(o.request).Text()); {
	case turn.IsValid():
		return turn
	case o.early:
		return model.TurnCache
	}
	return model.TurnDisk
}

// forgetVolume removes the old volume's ID from the markers in a copy. The agent then writes the ID of the volume that it starts on, and still checks
// the member and cluster.
func forgetVolume(root string) error {
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case entry != nil && entry.IsDir() && entry.Name() == "lost+found":
			return fs.SkipDir
		case err != nil || !entry.IsDir() || entry.Name() != volumerecord.Dir:
			return err
		}
		file := &volumerecord.File{Dir: path}
		r, err := file.Read()
		if errors.Is(err, volumerecord.ErrBroken) || (err == nil && r.Marker == nil) {
			return fs.SkipDir // the agent handles the record as on the old volume
		}
		if err != nil {
			return err
		}
		r.Marker.VolumeID = ""
		if err := file.Write(r); err != nil {
			return err
		}
		return fs.SkipDir
	})
}
