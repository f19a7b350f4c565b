package reportcmd

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

type describeOptions struct {
	reading.Reader

	names []string
}

func NewDescribeCommand(f *invocation.Factory) *cobra.Command {
	o := &describeOptions{Reader: reading.NewVerdictReader(f)}
	cmd := &cobra.Command{
		Use:   "describe MEMBER...",
		Short: "Show details of members",
		Long: `Show everything that is known about members. This includes their state, the source and age of that information, their findings,
and their recent state changes.

MEMBER is the name of an EtcdMember, of a member of an Etcd, or of a pod of any other StatefulSet that runs etcd.`,
		Example:           `  kubectl etcdmember describe main-0`,
		ValidArgsFunction: reading.ValidMemberArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	o.AddFlags(cmd.Flags())
	o.Live.AddFlags(cmd.Flags())
	return cmd
}

func (o *describeOptions) complete(names []string) error {
	if len(names) == 0 {
		return failure.Missingf(failure.Member, "name a member")
	}
	o.Live.Details = true
	o.WithLogs = true
	if err := o.Reader.Complete(nil); err != nil {
		return err
	}
	o.AllPods = true
	o.names, o.Live.Members = names, names
	for _, name := range names {
		o.AddCandidates(name, true, true)
	}
	return nil
}

func (o *describeOptions) run(ctx context.Context) error {
	reports, err := o.Read(ctx)
	if err != nil {
		return err
	}
	o.WarnUnreadable(reports)
	for i, name := range o.names {
		r, m, err := o.FindMember(reports, name)
		if err != nil {
			return err
		}
		if i > 0 {
			fmt.Fprintln(o.Out)
		}
		if err := printer.WriteMember(o.Out, r, m, o.PrinterOptions()); err != nil {
			return err
		}
	}
	return nil
}
