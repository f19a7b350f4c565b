package taskcmd

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func NewDefragType() *Type {
	minimum, compact, after, disarm := "", false, 5*time.Minute, false
	size, afterGiven := "", false
	return &Type{
		Task: task.Defragment, schedule: &defragSchedule{},
		Short: "Defragment databases, one member at a time, leader last",
		Long: `Defragment the members' databases, one at a time. The leader goes last, after leadership has moved to another voter.

A member does not serve requests during defragmentation, which takes 10 to 60 seconds per GiB in use. A member is skipped if the
free space in the database is below --minimum-free or below 4 MiB, unless a full cluster needs that space. If a database does not
shrink, the task does not try again.

A full cluster raises the NOSPACE alarm and rejects writes. If every database is well below the quota after the defragmentation,
the task disarms the alarm and verifies that the cluster accepts writes. Otherwise, the task fails. Old versions of keys usually
fill the database, so add --compact to discard them immediately. If the current keys alone fill the database, you must delete
objects or raise the quota.

With --schedule, the command annotates the Etcd or StatefulSet instead of creating a task. At each scheduled time, the controller
creates a task if a member exceeds both --minimum-free and --minimum-size, or if NOSPACE is raised. With --schedule and --endpoints,
the command prints a CronJob for control-plane nodes.`,
		Example: `  # Defragment all members whose databases have at least 10% free space
  kubectl etcdmember defrag main

  # Recover a full cluster and disarm the NOSPACE alarm
  kubectl etcdmember defrag main --compact

  # Recover the full etcd of Kubernetes itself, as root on a control-plane node
  kubectl etcdmember defrag --endpoints https://127.0.0.1:2379 --compact --free-space 8Gi

  # Defragment all members whose databases have at least 4 MiB of free space
  kubectl etcdmember defrag sts/main --minimum-free 0

  # Every night, defragment the members that exceed both thresholds
  kubectl etcdmember defrag main --schedule '0 3 * * *' --minimum-free 45% --minimum-size 100Mi`,
		PlanSample: "kubectl etcdmember plan defrag main",
		StaticPods: "run 'defrag' for this cluster alone",
		Local:      true,
		Adjust: func(c *model.Cluster, t *v1alpha1.EtcdMemberTask) {
			// A full cluster rejects writes, so waiting before the compaction would prolong the outage.
			if compact && !afterGiven && planner.Full(c) {
				t.Spec.Config.Defragment = t.Spec.Config.Defragment.DeepCopy()
				t.Spec.Config.Defragment.CompactAfter.Duration = 0
			}
		},
		Add: func(cmd *cobra.Command, _ *invocation.Factory) {
			cmd.Flags().StringVar(&minimum, "minimum-free", strconv.Itoa(v1alpha1.DefaultMinimumFreePercent)+"%",
				"Defragment a member only if at least this percentage of the database is free.")
			cmd.Flags().StringVar(&size, "minimum-size", "", "Defragment a member only if the database has at least this size, for example 100Mi.")
			cmd.Flags().BoolVar(&compact, "compact", false, "Compact the cluster first.")
			cmd.Flags().DurationVar(&after, "compact-after", after, "With --compact, how long clients may still read older revisions. "+
				"Defaults to 0s while the NOSPACE alarm is active.")
			cmd.Flags().BoolVar(&disarm, "disarm", false, "Verify that the cluster accepts writes even without an alarm, and wait instead of failing "+
				"if the NOSPACE alarm cannot be disarmed yet.")
		},
		filter: func(time.Time) (f document.MemberFilter, err error) {
			if size == "" {
				return f, nil
			}
			q, err := resource.ParseQuantity(size)
			if err != nil || q.Sign() < 0 {
				return f, fmt.Errorf("invalid --minimum-size %q: use a size like 100Mi", size)
			}
			return document.MemberFilter{MinimumSize: &q}, nil
		},
		Config: func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			d := &v1alpha1.Defragment{}
			if fs.Changed("minimum-free") {
				n, err := strconv.ParseInt(strings.TrimSuffix(minimum, "%"), 10, 32)
				if err != nil || n < 0 || n > 100 {
					return v1alpha1.TaskConfig{}, fmt.Errorf("invalid --minimum-free %q: use a percentage from 0 to 100", minimum)
				}
				d.MinimumFreePercent = new(int32(n))
			}
			afterGiven = fs.Changed("compact-after")
			switch {
			case afterGiven && !compact:
				return v1alpha1.TaskConfig{}, errors.New("--compact-after needs --compact")
			case after < 0 || after > 24*time.Hour:
				return v1alpha1.TaskConfig{}, fmt.Errorf("invalid --compact-after %s: use a duration from 0s to 24h", after)
			case compact:
				d.CompactAfter = &metav1.Duration{Duration: after}
			}
			if disarm {
				d.Disarm = &disarm
			}
			return v1alpha1.TaskConfig{Defragment: d}, nil
		},
	}
}
