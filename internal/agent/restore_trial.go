package agent

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/helperprobe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// trialCommand returns the command for the pods that test the transfer. Each pod starts listening, and so becomes ready, after reaching its
// peer. The pod then waits for the request to build its member's data.
func (r *restorer) trialCommand() *cobra.Command {
	var peer string
	var within time.Duration
	cmd := &cobra.Command{Use: "trial", Short: "Connect to another pod, and accept connections", Args: cobra.NoArgs, RunE: func(c *cobra.Command, _ []string) error {
		// A restarted container finds its request at once. The peer may be gone by then.
		if readTargetRequest() == nil {
			if err := r.tryAndListen(c.Context(), peer, within); err != nil {
				return err
			}
		}
		request := readTargetRequest()
		if request == nil {
			return r.fail(cmp.Or(context.Cause(c.Context()), errors.New("the request to build the data has disappeared")))
		}
		r.pod.Job = request.Job
		return r.buildTarget(c.Context(), request.Address)
	}}
	cmd.Flags().StringVar(&peer, "peer", "", "address of the pod to connect to")
	cmd.Flags().DurationVar(&within, "within", 20*time.Second, "how long to try to connect to --peer")
	return cmd
}

// tryAndListen connects to the peer, if there is one, and then accepts connections until a request arrives or ctx ends.
func (r *restorer) tryAndListen(ctx context.Context, peer string, within time.Duration) error {
	if err := cmp.Or(r.read(), r.pod.CheckNewVolumes()); err != nil {
		return r.fail(err)
	}
	config, err := transfer.Config(r.pod.Certificate)
	if err != nil {
		return r.fail(err)
	}
	if peer != "" {
		trying, cancel := context.WithTimeout(ctx, within)
		defer cancel()
		if err := transfer.Try(trying, peer, config); err != nil {
			advice := fmt.Sprintf("%v: allow this port between pods with the label %s=%s", err, v1alpha1.LabelComponent, v1alpha1.ComponentRestore)
			return errors.Join(err, r.write(restore.Made{Err: advice, Final: ctx.Err() == nil}))
		}
	}
	listener, err := net.Listen("tcp", r.address)
	if err != nil {
		return r.fail(err)
	}
	listening, stop := context.WithCancel(ctx)
	defer stop()
	if err := helperprobe.Announce(listening); err != nil {
		return r.fail(err)
	}
	go func() {
		defer stop()
		for listening.Err() == nil && readTargetRequest() == nil {
			time.Sleep(100 * time.Millisecond)
		}
	}()
	return r.fail(transfer.Serve(listening, listener, config, os.DevNull))
}

// readTargetRequest returns the controller's request, or nil if there is none yet.
func readTargetRequest() *restore.TargetRequest {
	var request restore.TargetRequest
	if text, err := os.ReadFile(os.Getenv(restore.RequestVariable)); err != nil || json.Unmarshal(text, &request) != nil {
		return nil
	}
	return &request
}
