package taskcmd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/local"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
)

// printCronJob prints a CronJob that runs this command on a control-plane node. No connection is made.
func (o *Command) printCronJob(args []string) error {
	s := o.Kind.schedule
	unusable := []string{"plan", "selector", "not-after", "beside-sidecar", "in-cluster", "etcd-user", "etcd-password-file"}
	if i := slices.IndexFunc(unusable, o.Flags.Changed); i >= 0 {
		return fmt.Errorf("--%s can't be used with --schedule and --endpoints", unusable[i])
	}
	if _, err := planner.NextRun(s.Schedule, o.Now()); err != nil {
		return fmt.Errorf("invalid --schedule: %w", err)
	}
	for _, endpoint := range o.Live.Endpoints {
		if _, err := etcd.ParseEndpoint(endpoint, true); err != nil {
			return err
		}
	}
	known := slices.IndexFunc(distribution.All, func(d *distribution.Distribution) bool {
		return d.CA != "" && strings.EqualFold(d.Name, s.distribution)
	})
	switch {
	case len(o.Live.Endpoints) == 0:
		return errors.New("--endpoints is empty")
	case len(args) > 0:
		return errors.New("a schedule is for all members: leave out the arguments")
	case known < 0:
		return fmt.Errorf("invalid --distribution %q: use kubeadm, k3s, rke2 or k0s", s.distribution)
	case s.image == "":
		return errors.New("the CronJob needs --image, an image whose entry point is kubectl-etcdmember")
	case o.local.freeSpace == 0:
		return errors.New("the CronJob cannot measure the members' disks. Set --free-space to the space that is always free on each disk")
	}
	if o.Results.IsLineOutput() {
		*o.Results.Flags.OutputFormat = "yaml"
	}
	if err := cmp.Or(o.CompleteTask(), o.Results.Validate()); err != nil {
		return err
	}
	command := []string{o.Kind.Task.Command(), "--yes", "--endpoints=" + strings.Join(o.Live.Endpoints, ",")}
	obj, err := local.CronJob{
		Schedule: s.Schedule, Image: s.image, Distribution: distribution.All[known], CA: o.Live.CACert, Cert: o.Live.Cert, Key: o.Live.Key,
		Args: append(command, o.GivenFlags("free-space", "quota", "timeout", "member-timeout")...),
	}.Object()
	if err != nil {
		return err
	}
	obj.SetNamespace(cmp.Or(*o.Config.Namespace, obj.GetNamespace()))
	return errors.Join(o.Results.Changed(obj, ""), o.Results.Flush())
}
