package cli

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

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

func newDefragType() *taskType {
	minimum, compact, after, disarm := "", false, 5*time.Minute, false
	size, afterGiven := "", false
	return &taskType{
		typ: task.Defragment, schedule: &defragSchedule{},
		short: "Defragment databases, one member at a time, leader last",
		long: `Defragment the members' databases, one at a time. The leader is last, after leadership has moved to another voter.

A member does not serve requests while it is defragmented, which takes a few seconds per gigabyte in use. Members with less free space
than --minimum-free or than 4 MiB are skipped, unless --disarm needs that space. A database that does not shrink is not tried again.

A full cluster refuses writes by the alarm NOSPACE. To free it, add --compact and --disarm: the task compacts to the current revision
at once, defragments, disarms NOSPACE once every member has room below its
quota, and proves that the cluster accepts writes. It ends with an error if current keys fill the database: only deleting objects or a
higher quota helps then.

With --schedule the command creates no task, but annotates the Etcd or StatefulSet. The controller then creates a task at each time of the
schedule at which a member is above both thresholds. With --schedule and --endpoints it prints a CronJob for control-plane nodes.`,
		example: `  # All members with at least 10% free space
  kubectl etcdmember defrag main

  # Free a full cluster and disarm NOSPACE
  kubectl etcdmember defrag main --compact --disarm

  # The same for Kubernetes' own etcd, as root on a control-plane node
  kubectl etcdmember defrag --endpoints https://127.0.0.1:2379 --compact --disarm --free-space 8Gi

  # All members with any free space worth defragmenting
  kubectl etcdmember defrag sts/main --minimum-free 0

  # Each night, the members that are worth it
  kubectl etcdmember defrag main --schedule '0 3 * * *' --minimum-free 45% --minimum-size 100Mi`,
		planSample: "kubectl etcdmember plan defrag main",
		staticPods: "run 'defrag' for this cluster alone",
		local:      true,
		adjust: func(c *model.Cluster, t *v1alpha1.EtcdMemberTask) {
			// Each second of waiting would be one of an outage.
			if compact && !afterGiven && planner.Full(c) {
				t.Spec.Config.Defragment = t.Spec.Config.Defragment.DeepCopy()
				t.Spec.Config.Defragment.CompactAfter.Duration = 0
			}
		},
		add: func(cmd *cobra.Command, _ *Factory) {
			cmd.Flags().StringVar(&minimum, "minimum-free", strconv.Itoa(v1alpha1.DefaultMinimumFreePercent)+"%",
				"part of a database that must be free for the member to be defragmented")
			cmd.Flags().StringVar(&size, "minimum-size", "", "size that a database must have for the member to be defragmented, for example 100Mi")
			cmd.Flags().BoolVar(&compact, "compact", false, "compact the cluster first")
			cmd.Flags().DurationVar(&after, "compact-after", after, "with --compact, how long clients may still read older revisions; under NOSPACE the default is 0s")
			cmd.Flags().BoolVar(&disarm, "disarm", false, "disarm the alarm NOSPACE at the end, and prove that the cluster accepts writes")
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
		config: func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			d := &v1alpha1.Defragment{}
			if fs.Changed("minimum-free") {
				n, err := strconv.ParseInt(strings.TrimSuffix(minimum, "%"), 10, 32)
				if err != nil || n < 0 || n > 100 {
					return v1alpha1.TaskConfig{}, fmt.Errorf("invalid --minimum-free %q: use a percentage from 0 to 100", minimum)
				}
				percent := int32(n)
				d.MinimumFreePercent = &percent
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
