package taskcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// defragSchedule has the flags of 'defrag --schedule'.
type defragSchedule struct {
	planner.DefragPolicy
	// image and distribution are used only for a CronJob.
	image, distribution string
}

// noSchedule is the value of --schedule that removes the schedule.
const noSchedule = "none"

func (s *defragSchedule) addFlags(fs *pflag.FlagSet) {
	fs.StringVar(&s.Schedule, "schedule", "", "Let the controller defragment on this cron schedule (in UTC) instead of now. "+
		"'"+noSchedule+"' removes the schedule.")
	fs.BoolVar(&s.BesideSidecar, "beside-sidecar", false, "With --schedule, defragment even if etcd-druid's sidecar has its own defragmentation schedule.")
	fs.StringVar(&s.image, "image", "", "With --schedule and --endpoints, the image of kubectl-etcdmember that the CronJob runs.")
	fs.StringVar(&s.distribution, "distribution", "kubeadm", "With --schedule and --endpoints, the distribution whose certificates the CronJob mounts: "+
		"kubeadm, k3s, rke2 or k0s.")
}

// isScheduleRequested reports whether the flags ask for a schedule instead of a task.
func (o *Command) isScheduleRequested() bool {
	return o.Kind.schedule != nil && (o.Flags.Changed("schedule") || o.Flags.Changed("beside-sidecar"))
}

// validateSchedule checks the flags and arguments of a schedule.
func (o *Command) validateSchedule(args []string) error {
	policy := o.Kind.schedule.DefragPolicy
	once := []string{"compact", "compare-first", "disarm", "plan", "selector", "not-after", "progress-deadline", "timeout", "local", "free-space", "quota"}
	if i := slices.IndexFunc(once, o.Flags.Changed); i >= 0 {
		return fmt.Errorf("--%s can't be used with --schedule", once[i])
	}
	if policy.Schedule == "" || len(args) > 1 {
		return errors.New("a schedule requires a value for --schedule, and applies to all members of a cluster. Do not name members")
	}
	if _, err := planner.NextRun(policy.Schedule, o.Now()); err != nil && policy.Schedule != noSchedule {
		return fmt.Errorf("invalid --schedule: %w", err)
	}
	return nil
}

// scheduleDefrag sets or removes the annotation that tells the controller when to create defragmentation tasks.
func (o *Command) scheduleDefrag(ctx context.Context) error {
	policy := o.Kind.schedule.DefragPolicy
	policy.MinimumFreePercent, policy.MinimumSize, policy.AllowDowntime = o.TaskConfig.Defragment.MinimumFreePercent, o.filter.MinimumSize, o.AllowDowntime
	next, _ := planner.NextRun(policy.Schedule, o.Now()) // validateSchedule has checked the schedule.
	o.Check = func(c *model.Cluster) error {
		return planner.Changeable(c, o.Kind.Task, "for a CronJob, give --endpoints "+distribution.LocalEndpoint+" instead of the cluster")
	}
	o.Live.Querier = nil // The members are queried at the scheduled time instead.
	c, err := o.Cluster(ctx)
	if err != nil {
		return err
	}
	var value *string
	if policy.Schedule != noSchedule {
		if err := o.CheckController(ctx, c.Key.Namespace, o.TaskConfig); err != nil {
			return err
		}
		if value, err = o.prepareSchedule(ctx, c, policy); err != nil {
			return err
		}
	}
	if err := o.annotate(ctx, c.Key, setAnnotation(v1alpha1.AnnotationDefragSchedule, value)); err != nil || value == nil {
		return err
	}
	o.Results.Printf("the controller checks the members next at %s", next.Format(time.RFC3339))
	return nil
}

// prepareSchedule checks a policy and returns the value of the annotation. Missing EtcdMembers are created, because the controller reads
// the database sizes from them.
func (o *Command) prepareSchedule(ctx context.Context, c *model.Cluster, policy planner.DefragPolicy) (*string, error) {
	if err := policy.Check(c); err != nil {
		return nil, err
	}
	if c.Wanted.Or(0) > 0 {
		t, err := planner.Build(c, o.Request())
		if err == nil {
			err = o.CreateMembers(ctx, t, o.dryRun, o.ErrOut)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := o.Granter().Offer(ctx, o.FindMissingGrants(ctx, c)); err != nil {
		return nil, err
	}
	text, err := json.Marshal(policy)
	return new(string(text)), err
}
