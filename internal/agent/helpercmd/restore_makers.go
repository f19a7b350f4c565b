package helpercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"sync"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// source is the sender's Maker, which accepts connections at once, and runs until the pod is deleted.
func (r *restorer) source(c *cobra.Command, _ []string) error {
	defer r.pod.RemoveDraft()
	config, err := transfer.Config(r.pod.Certificate)
	if err != nil {
		return r.fail(err)
	}
	listener, err := net.Listen("tcp", ":"+r.port)
	if err != nil {
		return r.fail(fmt.Errorf("listening for the other members' pods: %w", err))
	}
	server := &transfer.Server{}
	ctx, stop := context.WithCancelCause(c.Context())
	defer stop(nil)
	go func() { stop(server.Serve(ctx, listener, config)) }()
	announce := sync.OnceValue(func() error { return helperpod.Announce(ctx) })
	log, stopLog := helperpod.NewLog(ctx, c.OutOrStdout())
	defer stopLog()
	_ = log.Print(struct{}{}) // The line answers no request, and shows that the log works.
	err = serveRequests(ctx, func(ctx context.Context, request restore.Request) (isDone bool, err error) {
		if r.pod.Job = request.Job; request.Work == restore.Build {
			err = r.buildSource(ctx, server, request, log)
		} else {
			err = r.pod.Check(ctx)
		}
		if err == nil {
			err = announce()
		}
		if err == nil && request.Draft {
			r.pod.CopyDraft(ctx, server)
		}
		return false, err
	})
	if errors.Is(err, errReported) {
		return err
	}
	return r.fail(err)
}

// buildSource builds the sender's data, and reports the result.
func (r *restorer) buildSource(ctx context.Context, server *transfer.Server, request restore.Request, log *helperpod.Log) error {
	var dataDir string
	made, err := r.pod.BuildSource(ctx, server, func(dir string) error { dataDir = dir; return r.mark(dir) })
	switch {
	case err != nil:
		return err
	case request.ExitsToReport:
		return r.exitToReport(made, dataDir)
	}
	return log.Print(restore.Answer{Pod: os.Getenv(restore.PodUIDVariable), Number: request.Number, Made: made})
}

// errReported makes the source's container exit with an error, so that the kubelet restarts the container.
var errReported = errors.New("this exit is expected. The controller cannot read this log, so the container exits once to report the restored data")

// exitToReport ends every second run of the source with the result, because Kubernetes shows a message only for a terminated container. While the
// next run sends the data, the report is visible as the last termination message.
func (r *restorer) exitToReport(made restore.Made, dir string) error {
	reported, pod := filepath.Join(dir, rebuild.ReportedFile), os.Getenv(restore.PodUIDVariable)
	if by, err := os.ReadFile(reported); err == nil && string(by) == pod {
		return os.Remove(reported)
	}
	return cmp.Or(r.write(made), os.WriteFile(reported, []byte(pod), 0o600), errReported)
}

// target is the Maker of any other member. It ends when the member's data is complete.
func (r *restorer) target(c *cobra.Command, _ []string) error {
	defer r.pod.RemoveDraft()
	announce := sync.OnceValue(func() error { return helperpod.Announce(c.Context()) })
	err := serveRequests(c.Context(), func(ctx context.Context, request restore.Request) (isDone bool, err error) {
		r.pod.Job = request.Job
		sender := net.JoinHostPort(request.Sender, r.port)
		if request.Work == restore.Build {
			return true, r.buildTarget(ctx, sender)
		}
		if err := r.pod.CheckNewVolumes(); err != nil || request.Sender == "" {
			return false, err
		}
		if err = r.connect(ctx, sender); err == nil {
			err = announce()
		}
		if err == nil && request.Draft {
			r.pod.FetchDraft(ctx, sender)
		}
		return false, err
	})
	return r.fail(err)
}

// errBlocked is the advice after a failed trial of the connection.
var errBlocked = errors.New("allow this port between pods with the label " + v1alpha1.LabelComponent + "=" + v1alpha1.ComponentRestore)

// connect tries the connection to the sender's address.
func (r *restorer) connect(ctx context.Context, sender string) error {
	config, err := transfer.Config(r.pod.Certificate)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, r.within)
	defer cancel()
	if err := transfer.Try(ctx, sender, config); err != nil {
		return fmt.Errorf("%w: %w", err, errBlocked)
	}
	return nil
}

// buildTarget builds a member's data from the database at the sender's address.
func (r *restorer) buildTarget(ctx context.Context, sender string) error {
	made, dir, err := r.pod.BuildTarget(ctx, sender)
	if err == nil {
		err = r.mark(dir)
	}
	if err != nil {
		return err
	}
	return r.write(made)
}

// mark records which cluster the data came from. Otherwise an agent in run mode would reject the new volume as another cluster's while the
// EtcdMember still has the old cluster ID.
func (r *restorer) mark(dir string) error {
	return volumerecord.NewFile(dir).Write(&volumerecord.Record{Marker: &volumerecord.Marker{FormerClusterID: v1alpha1.EtcdID(r.pod.Job.Former)}})
}
