package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// trialCommand returns the command for the pods that test the transfer. Each pod starts listening, and so becomes ready, after reaching its
// peer. The pods run until they are deleted, because the scheduler keeps only running pods apart.
func (r *restorer) trialCommand() *cobra.Command {
	var peer string
	var within time.Duration
	cmd := &cobra.Command{Use: "trial", Short: "Connect to another pod, and accept connections", Args: cobra.NoArgs, RunE: func(c *cobra.Command, _ []string) error {
		config, err := transfer.Config(r.pod.Certificate)
		if err != nil {
			return r.fail(err)
		}
		if peer != "" {
			ctx, cancel := context.WithTimeout(c.Context(), within)
			defer cancel()
			if err := transfer.Try(ctx, peer, config); err != nil {
				advice := fmt.Sprintf("%v: allow this port between pods with the label %s=%s", err, v1alpha1.LabelComponent, v1alpha1.ComponentRestore)
				return errors.Join(err, r.write(restore.Made{Err: advice, Final: c.Context().Err() == nil}))
			}
		}
		listener, err := net.Listen("tcp", r.address)
		if err == nil {
			err = transfer.Serve(c.Context(), listener, config, os.DevNull)
		}
		return r.fail(cmp.Or(err, context.Cause(c.Context())))
	}}
	cmd.Flags().StringVar(&peer, "peer", "", "address of the pod to connect to")
	cmd.Flags().DurationVar(&within, "within", 20*time.Second, "how long to try to connect to --peer")
	return cmd
}
