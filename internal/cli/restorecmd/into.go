package restorecmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/clone"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// intoOptions are the options of 'restore --into'. The task works on the new cluster, and the plugin reads the old cluster.
type intoOptions struct {
	// name is the StatefulSet of the new cluster. If name is empty, the cluster is restored in place.
	name string
	// sourceArg is the argument that names the old cluster, and sourceName is the name without the kind.
	sourceArg, sourceName string
	// snapshot is true if a snapshot of the old cluster must be taken. member optionally selects the source member, and temporary is the
	// directory for the file.
	snapshot        bool
	member, tempDir string
}

// configInto adapts the configuration of a restore for restoring into a new cluster.
func (r *RestoreFlags) configInto(flags v1alpha1.Restore) (v1alpha1.TaskConfig, error) {
	if len(r.fenced) > 0 {
		return v1alpha1.TaskConfig{}, errors.New("--fenced does not work with --into, which restores only clusters that have never had data")
	}
	flags.NewCluster, flags.OldCluster = new(true), r.target.sourceName
	switch flags.Source {
	case v1alpha1.RestoreFromSurvivor:
		r.target.snapshot, r.target.member = true, flags.Member
		flags.Source, flags.Member, flags.CompareBackup = v1alpha1.RestoreFromFile, "", nil
	case v1alpha1.RestoreFromBackup:
		flags.BackupOf = r.target.sourceName
	case v1alpha1.RestoreFromClaim:
		if path.Ext(flags.Path) != ".db" {
			flags.Path = path.Join(flags.Path, r.target.sourceName) // Select the old cluster's newest snapshot in that directory.
		}
	case v1alpha1.RestoreFromArchive, v1alpha1.RestoreFromFile:
	}
	return v1alpha1.TaskConfig{Restore: &flags}, nil
}

// Complete reads the flags and the arguments. With --into the task is for the new cluster.
func (o *restoreOptions) Complete(ctx context.Context, args []string) error {
	into := &o.restore.target
	if into.name == "" || len(args) != 1 {
		return o.Command.Complete(ctx, args)
	}
	kind, name, err := sharedflags.ParseClusterArg(into.name)
	if err != nil {
		return fmt.Errorf("--into: %w", err)
	}
	if kind == model.KindEtcd {
		return errors.New("--into takes a StatefulSet, because etcd-druid starts the members of a new Etcd automatically")
	}
	into.name, into.sourceArg = name, args[0]
	if _, into.sourceName, err = sharedflags.ParseClusterArg(args[0]); err != nil {
		return err
	}
	if into.name == into.sourceName {
		return failure.Refusef("--into %s names the cluster itself, which would lose its data: name a new StatefulSet", into.name)
	}
	return o.Command.Complete(ctx, []string{"sts/" + name})
}

// prepareInto checks that the target cluster has never had data, and creates the target's EtcdMembers. If a snapshot of the old cluster is
// needed, the snapshot is saved to a temporary file.
func (o *restoreOptions) prepareInto(ctx context.Context) (err error) {
	into := &o.restore.target
	a := &adopt.Adopter{Client: o.Client, Namespace: o.InNamespace, FieldManager: o.FieldManager, Report: printing.NewResults(o.ErrOut, o.ErrOut)}
	if err := clone.Prepare(ctx, a, into.name, into.sourceName); err != nil {
		return o.withUnfinishedTask(ctx, err)
	}
	if !into.snapshot {
		return nil
	}
	if into.tempDir, err = os.MkdirTemp("", "etcdmember-restore-"); err != nil {
		return fmt.Errorf("making a directory for the snapshot: %w", err)
	}
	o.restore.file = filepath.Join(into.tempDir, into.sourceName+".db")
	old := reading.NewReader(o.Factory)
	old.Flags, old.Live = o.Flags, o.Live
	if err := old.Complete([]string{into.sourceArg}); err != nil {
		return err
	}
	c, err := old.OnlyCluster(ctx)
	if err != nil {
		return err
	}
	_, err = old.SaveSnapshot(ctx, c, into.member, o.restore.file, o.ErrOut)
	return err
}

// withUnfinishedTask replaces the refusal of a target that has data, if a task is still working on the target. The data then comes from an
// earlier run of this command. Other errors are returned unchanged.
func (o *restoreOptions) withUnfinishedTask(ctx context.Context, err error) error {
	if !failure.IsRefused(err) {
		return err
	}
	all, _ := o.Tasks().List(ctx, o.InNamespace, func(error) {}) // Without the list, the refusal is still true.
	if t := task.Holder(task.On(all, model.KindStatefulSet, o.restore.target.name)); t != nil {
		return printing.CausedBy(t.Name).Refusef("task/%s is not finished on sts/%s. To follow that task, run %s",
			t.Name, o.restore.target.name, advice.Plugin("rollout status").ForTask(t.Namespace, t.Name).Quoted())
	}
	return err
}
