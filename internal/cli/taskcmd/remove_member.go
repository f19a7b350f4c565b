package taskcmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/local"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/removal"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func NewRemoveMemberType() *Type {
	return &Type{
		Task: removal.Type, Local: true,
		Short: "Remove a dead member from etcd's member list",
		Long: `Save a snapshot, and then remove a permanently failed member from etcd's member list. MEMBER is the name or the ID of the member.

The command refuses if the member responds, or if the leader is in contact with the member. The command also refuses unless a
quorum of the other voters responds to a linearizable read.

If the member is a desired replica of a StatefulSet, use 'replace' instead. If a Kubernetes distribution manages the members,
prefer the distribution's own procedure, which the plan shows.`,
		Example: `  # Remove a member, as root on a working control-plane node
  kubectl etcdmember remove-member cp-3 --endpoints https://127.0.0.1:2379

  # Remove a member by ID, because a member that has never started has no name
  kubectl etcdmember remove-member sts/main 8e9e05c52164694d --snapshot before.db`,
		PlanSample: "kubectl etcdmember plan remove-member cp-3 --endpoints https://127.0.0.1:2379",
		Add:        func(*cobra.Command, *invocation.Factory) {},
		Config:     func(*pflag.FlagSet) (v1alpha1.TaskConfig, error) { return v1alpha1.TaskConfig{}, nil },
	}
}

// planRemoval plans the removal of the member with that name or ID.
func (o *Options) planRemoval(ctx context.Context, c *model.Cluster, member string) (document.TaskPlan, error) {
	t, err := removal.NewTask(c, member)
	if err != nil {
		return document.TaskPlan{}, err
	}
	t.Spec.ProgressDeadline = o.Request().ProgressDeadline
	file := cmp.Or(o.local.snapshot, c.Key.Name+"-"+o.Now().UTC().Format("20060102-150405")+".db")
	o.runner.Removal = &local.Removal{Snapshot: file, Save: func(ctx context.Context, c *model.Cluster) error {
		serving := *c // A member that is not serving may lack the most recent writes.
		serving.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m model.Member) bool { return !m.Live.Value.Serves })
		_, err := o.SaveSnapshot(ctx, &serving, "", file, io.Discard)
		return err
	}}
	p, err := o.runner.PlanRemoval(ctx, t)
	if err != nil || p.Nothing() {
		return p, err
	}
	if _, err := os.Stat(file); err == nil {
		return p, fmt.Errorf("%s exists: name another file with --snapshot", file)
	}
	if _, err := os.Stat(filepath.Dir(file)); err != nil {
		return p, fmt.Errorf("invalid --snapshot: %w", err)
	}
	// Do not suggest another tool as a way around a failed precondition. The exception is a state that cannot be observed from here,
	// because the other tool may know more.
	objects := planner.Refusal(p) != nil && p.End.Reason != v1alpha1.TaskReasonNotObserved
	if note := o.distributionRemovalAdvice(c); note != "" && !objects {
		p.Notes = append(p.Notes, note)
	}
	return p, nil
}

// distributionRemovalAdvice describes the Kubernetes distribution's own procedure for removing a member. If the distribution is unknown, all known
// procedures are listed.
func (o *Options) distributionRemovalAdvice(c *model.Cluster) string {
	if c.Unmanaged == "" {
		return ""
	}
	if d := cmp.Or(distribution.Of(c), distribution.ByPath(o.Live.CACert)); d != nil && d.Remove != "" {
		return d.Name + " has its own procedure for removing a member: " + d.Remove
	}
	var ways []string
	for _, d := range distribution.All {
		if d.Remove != "" {
			ways = append(ways, d.Name+": "+d.Remove)
		}
	}
	return "if a Kubernetes distribution manages the members, prefer the distribution's procedure. " + strings.Join(ways, ". ")
}
