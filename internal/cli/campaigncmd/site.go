package campaigncmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/campaign"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// campaignSite plans and creates a campaign's tasks in one context, in the same way as the command for a single cluster.
type campaignSite struct {
	taskclient.Client
	command *taskcmd.Command
}

// newCampaignSites connects to each context. o provides the type of task and the flags for connecting to members.
func newCampaignSites(o taskcmd.Options, contexts []string, grant bool) (map[string]campaign.Site, error) {
	sites := map[string]campaign.Site{}
	for name, factory := range o.ForContexts(contexts) {
		c := &taskcmd.Command{Options: o, FieldManager: v1alpha1.FieldManagerCLI, Results: printing.NewResults(o.ErrOut, o.ErrOut)}
		c.Grant = grant
		c.Factory, c.AllNamespaces, c.Selector, c.DeferWarnings, c.Planner.Predict = factory, true, "", true, true
		err := c.CompleteClusters(nil)
		if err == nil {
			c.Client, err = c.Dynamic()
		}
		if err != nil && name != "" {
			return nil, fmt.Errorf("context %s: %w", name, err)
		} else if err != nil {
			return nil, err
		}
		c.Check = nil
		sites[name] = &campaignSite{c.Tasks(), c}
	}
	return sites, nil
}

func (s *campaignSite) Now() time.Time { return s.command.ServerNow() }

func (s *campaignSite) Tasks(ctx context.Context, namespace, selector string) ([]v1alpha1.EtcdMemberTask, error) {
	var skipped error
	tasks, err := s.Select(ctx, namespace, selector, func(err error) { skipped = err })
	if err = errors.Join(err, skipped); err != nil {
		s.command.NoteDenial(err)
		return tasks, s.command.WithRoute(err)
	}
	return tasks, nil
}

// read observes a cluster without planning a task. The returned cluster is nil if the cluster is gone or cannot be read.
func (s *campaignSite) read(ctx context.Context, key model.Key) (*model.Cluster, campaign.Observation) {
	o := s.command.Reader // Copy the options, because several clusters are read concurrently.
	o.Server, o.InNamespace, o.Clusters, o.Candidates = new(*o.Server), key.Namespace, []sharedflags.ClusterArg{{Kind: key.Kind, Name: key.Name}}, nil
	clusters, judgement, err := o.Observe(ctx)
	if errors.As(err, new(*source.MissingCRDError)) {
		return nil, campaign.Observation{}
	} else if err != nil {
		return nil, campaign.Observation{Err: err}
	}
	i := slices.IndexFunc(clusters, func(c model.Cluster) bool { return c.Key == key })
	if i < 0 || clusters[i].NoEtcd {
		return nil, campaign.Observation{Err: o.ListError(key.Kind)}
	}
	return &clusters[i], campaign.Observation{Report: new(health.Judge(clusters[i], judgement)), Denied: findDeniedRead(&clusters[i], o.Problems)}
}

// findDeniedRead returns the denial of a read without which no task can be planned. It returns nil if there was no such denial.
func findDeniedRead(c *model.Cluster, problems []model.Problem) error {
	for _, p := range problems {
		if denied, _ := advice.FindDenied(p.Err.Error()); slices.Contains([]string{"pods", "persistentvolumeclaims", "statefulsets"}, denied.Resource) {
			return p.Err
		}
	}
	for _, m := range c.Members {
		if l := m.Live.Value; l.Forbidden {
			return fmt.Errorf("can't query %s: %s", m.Name, l.Err)
		}
	}
	return nil
}

func (s *campaignSite) Observe(ctx context.Context, key model.Key, r planner.Request) campaign.Observation {
	c, found := s.read(ctx, key)
	if c == nil {
		return found
	}
	kind := s.command.Kind
	if found.Err = planner.Changeable(c, kind.Task, kind.StaticPods); found.Err != nil {
		return found
	}
	found.Plan, found.Err = s.command.Planner.Plan(ctx, c, r)
	if found.Err == nil && !found.Plan.Nothing() {
		found.Err = s.CheckNamespace(ctx, key.Namespace, found.Plan.Task.Spec.Config)
		found.Denied = cmp.Or(found.Err, found.Denied)
	}
	found.Denied = cmp.Or(found.Denied, taskcmd.FindBudgetDenial(ctx, s.command.Factory, found.Plan))
	s.command.NoteDenial(cmp.Or(found.Denied, found.Err))
	return found
}

func (s *campaignSite) Create(ctx context.Context, t *v1alpha1.EtcdMemberTask) (_ *v1alpha1.EtcdMemberTask, err error) {
	defer func() { s.command.NoteDenial(err) }()
	if err := s.command.CheckInstalledController(ctx); err != nil {
		return nil, err
	}
	if s.command.Grant {
		c, found := s.read(ctx, task.Key(t))
		if c == nil {
			return nil, cmp.Or(found.Err, errors.New("the cluster is gone"))
		}
		if err := s.command.Granter().ApplyGrants(ctx, s.command.FindMissingGrants(ctx, c)); err != nil {
			return nil, err
		}
	}
	if err := s.command.CreateMembers(ctx, t, kubeapi.DryRunNone, io.Discard); err != nil {
		return nil, err
	}
	created, err := s.command.Create(ctx, t)
	if err != nil {
		return nil, err
	}
	return taskclient.Typed(created)
}

func (s *campaignSite) SetDesired(ctx context.Context, t *v1alpha1.EtcdMemberTask, desired v1alpha1.TaskDesired) error {
	if _, err := s.Client.SetDesired(ctx, t, desired); !errors.As(err, new(*taskclient.EndedError)) {
		return err
	}
	return nil
}
