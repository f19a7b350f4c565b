// Package actioncmd implements act, which requests an action in the spec of EtcdMembers.
package actioncmd

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// actionType defines the subcommand of act for a type of action.
type actionType struct {
	typ                        v1alpha1.MemberActionType
	name, short, long, example string
	// does describes the action, in a phrase that the names of members complete.
	does string
	// task is the type of the task that carries out the action. It is empty if there is no task.
	task task.Type
	// add adds the flags, and configure copies them into the action. Both may be nil.
	add       func(*cobra.Command, *actOptions)
	configure func(*pflag.FlagSet, *v1alpha1.MemberAction) error
}

func NewCommand(f *invocation.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "act",
		Short: "Request an action in the spec of EtcdMembers, and wait for the result",
		Long: `Set spec.action of EtcdMembers, wait until the members' agents or the controller have carried out the action, and print each
member's result.

Use act to verify or hold a member, or if you have no access to etcd and want each result recorded in the member's EtcdMember. Use
the task commands, such as roll-volumes and defrag, if you want to save a plan, or must allow downtime for a task.

` + actHelp,
		Example: `  # Hash the data of all members of a cluster
  kubectl etcdmember act verify main

  # Move all members to another storage class, one at a time
  kubectl etcdmember act roll-volume main --storage-class fast`,
		Args: sharedflags.KnownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	for _, kind := range []*actionType{newVerifyAction(), newStepDownAction(), newHoldAction(), newArchiveAction(), newDefragmentAction(), newRollVolumeAction()} {
		cmd.AddCommand(newActTypeCommand(f, kind))
	}
	cmd.AddCommand(newActClearCommand(f))
	return cmd
}

const actHelp = `Name members or clusters, or select members with -l. A finished action is replaced. An unfinished action with the same members and
settings is followed. The command refuses to replace any other unfinished action, and replaces a Hold only with --overwrite. Except
for verify, the command asks you to type the name of the cluster. Without a terminal, --yes is required. With -o, the EtcdMembers
are printed instead of the results.

Exit codes:
  0    All actions succeeded.
  1    An action failed, or its task was aborted.
  2    An error occurred.
  3    The command, the agent or the controller refused the action.
  124  --timeout expired. The actions continue.
  130  The command was interrupted. The actions continue.`

func newActTypeCommand(f *invocation.Factory, kind *actionType) *cobra.Command {
	o := newActOptions(f, kind)
	cmd := &cobra.Command{
		Use: kind.name + " (MEMBER... | CLUSTER | -l SELECTOR)", Short: kind.short, Long: kind.long + "\n\n" + actHelp, Example: kind.example,
		RunE: func(cmd *cobra.Command, args []string) error {
			asked, err := o.newAction()
			if err != nil {
				return err
			}
			if err := o.complete(cmd, args); err != nil {
				return err
			}
			return o.run(cmd.Context(), asked)
		},
	}
	o.addFlags(cmd)
	cmd.Flags().Lookup("output").Usage += following.WideUsage
	if kind.typ != v1alpha1.MemberActionHold {
		cmd.Flags().BoolVar(&o.overwrite, "overwrite", false, "Replace a Hold with this action. The member stays stopped until you run 'act clear'.")
	}
	if kind.add != nil {
		kind.add(cmd, o)
	}
	return cmd
}

func newVerifyAction() *actionType {
	return &actionType{
		typ: v1alpha1.MemberActionVerify, name: "verify", does: "verify", short: "Hash the keys of members, or validate the files of held members",
		long: `Compute a hash of each member's keys, while the member keeps serving. If the member is held, its agent also validates the files. To
compare the members' data at one revision, use 'kubectl etcdmember status --hash' instead.`,
		example: `  kubectl etcdmember act verify main-1`,
	}
}

func newStepDownAction() *actionType {
	var to string
	return &actionType{
		typ: v1alpha1.MemberActionStepDown, name: "step-down", does: "move leadership away from", short: "Move leadership away from a member",
		long: `Move leadership to a voter that has caught up. Nothing changes if the member is not the leader. If you select several members, the
leader gets the action after the others have finished. Followers that are down are skipped.`,
		example: `  kubectl etcdmember act step-down main-0 --to main-2`,
		add: func(cmd *cobra.Command, o *actOptions) {
			cmd.Flags().StringVar(&to, "to", "", "Name of the new leader. Defaults to the most caught-up voter.")
			sharedflags.MustComplete(cmd, "to", reading.ValidMemberArgs(o.Factory))
		},
		configure: func(_ *pflag.FlagSet, a *v1alpha1.MemberAction) error {
			if to != "" {
				a.StepDown = &v1alpha1.MemberStepDown{To: to}
			}
			return nil
		},
	}
}

func newHoldAction() *actionType {
	return &actionType{
		typ: v1alpha1.MemberActionHold, name: "hold", does: "stop and hold", short: "Stop members, and keep them stopped until 'act clear'",
		long: `Stop the members' etcd, and keep etcd stopped until you run 'kubectl etcdmember act clear'. This action needs the agent in mode run.
The command refuses unless the status of the other members shows that they keep the quorum, or the quorum is already lost.`,
		example: `  # Stop one member
  kubectl etcdmember act hold main-1

  # Stop a whole cluster
  kubectl etcdmember act hold main --allow-downtime`,
		add: func(cmd *cobra.Command, o *actOptions) {
			cmd.Flags().BoolVar(&o.allowDowntime, "allow-downtime", false, "Hold the members even if the cluster loses its quorum, which stops all writes.")
		},
	}
}

func newArchiveAction() *actionType {
	var mode string
	modes := []cobra.Completion{string(v1alpha1.MemberArchiveRetainVolume), string(v1alpha1.MemberArchiveVolumeSnapshot)}
	return &actionType{
		typ: v1alpha1.MemberActionArchive, name: "archive", does: "archive the data of", task: task.Archive,
		short: "Retain the volumes of members, or take VolumeSnapshots",
		long: `Keep each member's data, without stopping the member. By default, the volumes are retained, so that they outlive their PVCs. That is
not a copy, and a running member keeps changing the data. The mode VolumeSnapshot takes a snapshot of each PVC instead.`,
		example: `  kubectl etcdmember act archive main`,
		add: func(cmd *cobra.Command, _ *actOptions) {
			cmd.Flags().StringVar(&mode, "mode", modes[0], "How to keep the data: RetainVolume or VolumeSnapshot.")
			sharedflags.MustComplete(cmd, "mode", cobra.FixedCompletions(modes, cobra.ShellCompDirectiveNoFileComp))
		},
		configure: func(_ *pflag.FlagSet, a *v1alpha1.MemberAction) error {
			for _, known := range modes {
				if strings.EqualFold(mode, known) {
					a.Archive = &v1alpha1.MemberArchive{Mode: v1alpha1.MemberArchiveMode(known)}
					return nil
				}
			}
			return fmt.Errorf("invalid --mode %q: use RetainVolume or VolumeSnapshot", mode)
		},
	}
}

func newDefragmentAction() *actionType {
	return &actionType{
		typ: v1alpha1.MemberActionDefragment, name: "defragment", does: "defragment", task: task.Defragment,
		short: "Defragment the databases of members, one at a time",
		long: `Defragment each member's database, if the other members keep the quorum. The member's clients wait meanwhile. A database with little
free space is skipped.`,
		example: `  kubectl etcdmember act defragment main-1`,
	}
}

// newRollVolumeAction takes its flags from roll-volumes, so that the settings have one definition.
func newRollVolumeAction() *actionType {
	roll := taskcmd.NewRollVolumesType()
	return &actionType{
		typ: v1alpha1.MemberActionRollVolume, name: "roll-volume", does: "change the volumes of", task: task.RollVolumes,
		short: "Change the class or size of members' volumes, one at a time, leader last",
		long: `Do what 'kubectl etcdmember roll-volumes' does for these members. The members of a cluster share one task, which changes one member
at a time, takes the leader last, and compares the data at the end. After a failure, the remaining members are not changed. The old
volumes are kept as archives.

The command first shows the plan, as far as your role can read the cluster.`,
		example: `  kubectl etcdmember act roll-volume main --storage-class fast --size 25Gi`,
		add: func(cmd *cobra.Command, o *actOptions) {
			all := &cobra.Command{}
			roll.Add(all, o.Factory)
			all.Flags().VisitAll(func(f *pflag.Flag) {
				if f.Name != "created-before" && f.Name != "other-provisioner" { // These flags select members for a plan.
					cmd.Flags().AddFlag(f)
				}
			})
		},
		configure: func(fs *pflag.FlagSet, a *v1alpha1.MemberAction) error {
			config, err := roll.Config(fs)
			if err != nil {
				return err
			}
			a.RollVolume = config.RollVolumes
			// Only the settings can make this task invalid.
			example := task.New(model.Key{Kind: model.KindStatefulSet, Name: "any"}, []v1alpha1.TaskMember{{Name: "any", UID: "any"}}, config, task.Options{})
			if err := task.Validate(example); err != nil {
				return errors.Join(errors.New("the task of this action would be invalid"), err)
			}
			return nil
		},
	}
}
