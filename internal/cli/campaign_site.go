package cli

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
	command *taskCommand
}

// newCampaignSites connects to each context. o provides the type of task and the flags for connecting to members.
func newCampaignSites(o taskOptions, contexts []string, grant bool) (map[string]campaign.Site, error) {
	sites := map[string]campaign.Site{}
	for name, factory := range o.forContexts(contexts) {
		c := &taskCommand{taskOptions: o, fieldManager: v1alpha1.FieldManagerCLI, results: newResults(o.ErrOut, o.ErrOut)}
		c.grant = grant
		c.Factory, c.AllNamespaces, c.Selector, c.deferWarnings, c.planner.Predict = factory, true, "", true, true
		err := c.completeClusters(nil)
		if err == nil {
			c.client, err = c.Dynamic()
		}
		if err != nil && name != "" {
			return nil, fmt.Errorf("context %s: %w", name, err)
		} else if err != nil {
			return nil, err
		}
		c.check = nil
		sites[name] = &campaignSite{c.tasks(), c}
	}
	return sites, nil
}

func (s *campaignSite) Now() time.Time { return s.command.serverNow() }

func (s *campaignSite) Tasks(ctx context.Context, namespace, selector string) ([]v1alpha1.EtcdMemberTask, error) {
	var skipped error
	tasks, err := s.Select(ctx, namespace, selector, func(err error) { skipped = err })
	if err = errors.Join(err, skipped); err != nil {
		s.command.noteDenial(err)
		return tasks, routedError{err, s.command.route()}
	}
	return tasks, nil
}

// read observes a cluster without planning a task. The returned cluster is nil if the cluster is gone or cannot be read.
func (s *campaignSite) read(ctx context.Context, key model.Key) (*model.Cluster, campaign.Observation) {
	o := s.command.readOptions // Copy the options, because several clusters are read concurrently.
	o.server, o.namespace, o.clusters, o.candidates = new(*o.server), key.Namespace, []clusterArg{{key.Kind, key.Name}}, nil
	clusters, judgement, err := o.observe(ctx)
	if errors.As(err, new(*source.MissingCRDError)) {
		return nil, campaign.Observation{}
	} else if err != nil {
		return nil, campaign.Observation{Err: err}
	}
	i := slices.IndexFunc(clusters, func(c model.Cluster) bool { return c.Key == key })
	if i < 0 || clusters[i].NoEtcd {
		return nil, campaign.Observation{Err: o.listError(key.Kind)}
	}
	return &clusters[i], campaign.Observation{Report: new(health.Judge(clusters[i], judgement)), Denied: findDeniedRead(&clusters[i], o.problems)}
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
	kind := s.command.kind
	if found.Err = planner.Changeable(c, kind.typ, kind.staticPods); found.Err != nil {
		return found
	}
	found.Plan, found.Err = s.command.planner.Plan(ctx, c, r)
	if found.Err == nil && !found.Plan.Nothing() {
		found.Err = s.CheckNamespace(ctx, key.Namespace, found.Plan.Task.Spec.Config)
		found.Denied = cmp.Or(found.Err, found.Denied)
	}
	found.Denied = cmp.Or(found.Denied, findBudgetDenial(ctx, s.command.Factory, found.Plan))
	s.command.noteDenial(cmp.Or(found.Denied, found.Err))
	return found
}

func (s *campaignSite) Create(ctx context.Context, t *v1alpha1.EtcdMemberTask) (_ *v1alpha1.EtcdMemberTask, err error) {
	defer func() { s.command.noteDenial(err) }()
	if err := s.command.checkInstalledController(ctx); err != nil {
		return nil, err
	}
	if s.command.grant {
		c, found := s.read(ctx, task.Key(t))
		if c == nil {
			return nil, cmp.Or(found.Err, errors.New("the cluster is gone"))
		}
		if err := s.command.granter().applyGrants(ctx, s.command.findMissingGrants(ctx, c)); err != nil {
			return nil, err
		}
	}
	if err := s.command.createMembers(ctx, t, kubeapi.DryRunNone, io.Discard); err != nil {
		return nil, err
	}
	created, err := s.command.create(ctx, t)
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
