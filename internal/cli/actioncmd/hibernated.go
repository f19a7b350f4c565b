package actioncmd

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// explainEtcdWithoutMembers returns the error for a name without EtcdMembers, if the name refers to an Etcd or to a member of that
// Etcd, and adopt would not help. The result is nil for any other name, and if the Etcd cannot be read.
func (o *actOptions) explainEtcdWithoutMembers(ctx context.Context, name string) error {
	key, isHibernated := o.findEtcd(ctx, name)
	switch {
	case isHibernated:
		return o.explainHibernated(key)
	case key.Name != name:
		return nil // A wrong ordinal does not show that the Etcd lacks EtcdMembers.
	}
	c := o.Controller(ctx)
	if c == nil || c.Host == "" {
		return nil
	}
	return fmt.Errorf("%s in namespace %s has no EtcdMembers, because the controller inside %s has not created them. "+
		"The operator's log names any missing role. To find the pod, run %s", key.Argument(), key.Namespace, c.Host, c.Pods.Quoted())
}

func (o *actOptions) explainHibernated(key model.Key) error {
	cause := fmt.Sprintf("%s in namespace %s is hibernated, so it has no EtcdMembers to take an action", key.Argument(), key.Namespace)
	if !o.kind.task.Has(task.WhileStopped) {
		return fmt.Errorf("%s. Run the command again when the cluster is no longer hibernated", cause)
	}
	command := advice.Plugin(o.kind.task.Command(), key.Argument())
	for _, n := range o.selection.Names {
		// The task must not get more members than the user has named.
		if n.Name != key.Name && podspec.TrimOrdinal(n.Name) == key.Name {
			command = command.With("", n.Name)
		}
	}
	command = command.In(key.Namespace)
	if mode := o.flags.Lookup("mode"); mode != nil && strings.EqualFold(mode.Value.String(), string(v1alpha1.MemberArchiveVolumeSnapshot)) {
		command = command.With("--volume-snapshot-class NAME") // Without a class, the task retains the volumes of stopped members.
	}
	return fmt.Errorf("%s. Run %s instead", cause, o.withRollFlags(command).Quoted())
}

// findEtcd looks for an Etcd that has the name, or whose member would have it. The key is zero if there is none.
func (o *actOptions) findEtcd(ctx context.Context, name string) (_ model.Key, isHibernated bool) {
	for _, candidate := range []string{name, podspec.TrimOrdinal(name)} {
		etcd, err := o.client.Dynamic.Resource(adopt.EtcdResource).Namespace(o.client.Namespace).Get(ctx, candidate, metav1.GetOptions{})
		if err == nil {
			replicas, _, _ := unstructured.NestedInt64(etcd.Object, "spec", "replicas")
			return model.Key{Namespace: o.client.Namespace, Kind: model.KindEtcd, Name: candidate}, replicas == 0
		}
	}
	return model.Key{}, false
}

// withRollFlags adds the settings of a roll that the user has given, and --dry-run.
func (o *actOptions) withRollFlags(command advice.Command) advice.Command {
	roll := &cobra.Command{}
	taskcmd.NewRollVolumesType().Add(roll, o.Factory)
	o.flags.Visit(func(f *pflag.Flag) {
		if roll.Flags().Lookup(f.Name) != nil || f.Name == "dry-run" {
			command = command.With("", "--"+f.Name+"="+f.Value.String())
		}
	})
	return command
}
