package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

type describeOptions struct {
	readOptions

	names []string
}

func newDescribeCommand(f *Factory) *cobra.Command {
	o := &describeOptions{readOptions: newVerdictOptions(f)}
	cmd := &cobra.Command{
		Use:   "describe MEMBER...",
		Short: "Show details of members",
		Long: `Show everything that is known about members. This includes their state, the source and age of that information, their findings,
and their recent state changes.

MEMBER is the name of an EtcdMember, of a member of an Etcd, or of a pod of any other StatefulSet that runs etcd.`,
		Example:           `  kubectl etcdmember describe main-0`,
		ValidArgsFunction: validMemberArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	o.addFlags(cmd.Flags())
	o.live.addFlags(cmd.Flags())
	return cmd
}

func (o *describeOptions) complete(names []string) error {
	if len(names) == 0 {
		return failure.Missingf(failure.Member, "name a member")
	}
	o.live.details = true
	o.withLogs = true
	if err := o.readOptions.complete(nil); err != nil {
		return err
	}
	o.allPods = true
	o.names, o.live.members = names, names
	for _, name := range names {
		o.addCandidates(name, true, true)
	}
	return nil
}

func (o *describeOptions) run(ctx context.Context) error {
	reports, err := o.read(ctx)
	if err != nil {
		return err
	}
	o.warnUnreadable(reports)
	for i, name := range o.names {
		r, m, err := o.findMember(reports, name)
		if err != nil {
			return err
		}
		if i > 0 {
			fmt.Fprintln(o.Out)
		}
		if err := printer.WriteMember(o.Out, r, m, o.printerOptions()); err != nil {
			return err
		}
	}
	return nil
}
