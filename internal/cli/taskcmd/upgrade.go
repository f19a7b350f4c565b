package taskcmd

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func NewUpgradeType() *Type {
	u, finish, soak := v1alpha1.Upgrade{}, false, &soakFlag{}
	return &Type{
		Task:  task.Upgrade,
		Short: "Upgrade etcd by one minor version or to another patch release, one member at a time, leader last",
		Long: `Change the etcd image of a StatefulSet, and optionally etcd's flags, one member at a time. The leader goes last, after leadership
has moved to another voter.

You cannot skip a minor version or go back to an earlier one. Before the last member is upgraded to the next minor version, the
task waits for 'kubectl etcdmember rollout finish'. Until then, 'rollout abort' returns all members to the old image. After the
last member is upgraded, the old image no longer starts. To confirm in advance, use --finish. A change to another patch release
does not need this confirmation.

Save a snapshot before you upgrade. The plan lists the other prerequisites that cannot be checked.`,
		Example: `  # Upgrade to the next minor version, and wait for confirmation before the last member
  kubectl etcdmember upgrade main --image registry.k8s.io/etcd:3.6.12-0

  # Upgrade without confirmations, and replace a flag that has another name in the new version
  kubectl etcdmember upgrade sts/main --image registry/etcd:v3.7.3 --finish --yes \
    --remove-flag experimental-compact-hash-check-enabled --set-flag feature-gates=CompactHashCheck=true`,
		PlanSample: "kubectl etcdmember plan upgrade main --image registry/etcd:v3.7.3",
		StaticPods: "upgrade the members together with the control plane, for example with 'kubeadm upgrade'",
		Add: func(cmd *cobra.Command, _ *invocation.Factory) {
			fs := cmd.Flags()
			fs.StringVar(&u.Image, "image", "", "New image of the container that runs etcd. Required.")
			fs.StringVar(&u.Version, "version", "", "Version of etcd in the image. Defaults to the version in the image's tag.")
			fs.StringArrayVar(&u.SetFlags, "set-flag", nil, "An etcd flag to set or replace, as NAME=VALUE without leading dashes. Can be repeated.")
			fs.StringArrayVar(&u.RemoveFlags, "remove-flag", nil, "An etcd flag to remove, without leading dashes. Can be repeated.")
			fs.BoolVar(&finish, "finish", false, "Upgrade the last member without waiting for confirmation. After that, the upgrade cannot be undone.")
			soak.add(fs)
		},
		Config: func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			c := u
			c.Version, c.Soak = strings.TrimPrefix(u.Version, "v"), soak.value(fs)
			switch {
			case u.Image == "":
				return v1alpha1.TaskConfig{}, errors.New("--image is required")
			case u.Version == "" && safety.VersionOfImage(u.Image) == "":
				return v1alpha1.TaskConfig{}, fmt.Errorf("the tag of --image %s has no version of etcd: add --version", u.Image)
			}
			return v1alpha1.TaskConfig{Upgrade: &c}, nil
		},
		Adjust: func(_ *model.Cluster, t *v1alpha1.EtcdMemberTask) {
			if finish {
				t.Spec.Finish = &finish
			}
		},
	}
}
