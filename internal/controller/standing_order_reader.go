package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/gather"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// orderReadTimeout keeps one cluster from delaying the orders of all others.
const orderReadTimeout = time.Minute

// orderReader reads a cluster as doctor does, without the cache, and plans the replacement that the report allows.
type orderReader struct {
	server  *source.Server
	querier core.MemberQuerier
	planner planner.Planner
}

func newOrderReader(cfg *rest.Config, querier core.MemberQuerier) (*orderReader, error) {
	api, err := kubeclient.New(cfg)
	if err != nil {
		return nil, err
	}
	r := &orderReader{querier: querier}
	r.planner = planner.Planner{Now: time.Now, Workloads: gather.New(api), ReadLimits: volumes.New(api).ReadLimits}
	r.server, err = source.NewServer(cfg)
	return r, err
}

// propose returns the automatic task that is due. Without a task, the error says why. The error is nil if there is nothing to report.
func (r *orderReader) propose(ctx context.Context, key model.Key) (*v1alpha1.EtcdMemberTask, error) {
	ctx, cancel := context.WithTimeout(ctx, orderReadTimeout)
	defer cancel()
	c, err := r.read(ctx, key)
	if err != nil {
		return nil, err
	}
	options := health.Options{Now: time.Now(), NeedsAnswer: true}
	replacement := health.Judge(*c, options).Replacement
	if replacement.IsDue(options.Now) {
		// Archives can show that the other members have lost data. Listing all volumes is expensive, so that comes last.
		var problems []model.Problem
		if c.Archives, problems, err = r.server.Archives(ctx, key.Namespace, []model.Cluster{*c}); err != nil {
			return nil, err
		} else if !source.AreVolumesListed(problems) {
			return nil, errors.New("the controller cannot list PersistentVolumes. Bind the role etcdmember-controller-volumes")
		}
		replacement = health.Judge(*c, options).Replacement
	}
	if replacement.Obstacle != "" {
		return nil, errors.New(replacement.Obstacle)
	} else if !replacement.IsDue(options.Now) {
		return nil, nil
	}
	plan, err := r.planner.Plan(ctx, c, planner.AutomaticRequest(replacement))
	if err == nil {
		err = planner.Refusal(plan)
	}
	if err != nil {
		return nil, err
	}
	return plan.Task, nil
}

// read returns a cluster with its pods, volumes, nodes, logs and the members' responses.
func (r *orderReader) read(ctx context.Context, key model.Key) (*model.Cluster, error) {
	set, err := r.server.Read(ctx, source.ReadOptions{
		Namespace: key.Namespace, Pods: true, Volumes: true, Causes: true, Logs: true, Now: time.Now,
	})
	if err != nil {
		return nil, err
	}
	r.server.ReadSurroundings(ctx, set, key.Namespace)
	clusters := slices.DeleteFunc(set.Clusters(), func(c model.Cluster) bool { return c.Key != key })
	if len(set.Problems) > 0 {
		return nil, fmt.Errorf("%s: %w", set.Problems[0].Subject, set.Problems[0].Err)
	}
	if len(clusters) == 0 {
		return nil, fmt.Errorf("%s in namespace %s was not found", key.Resource(), key.Namespace)
	}
	r.server.ReadReady(ctx, clusters)
	return &clusters[0], r.querier.Ask(ctx, []*model.Cluster{&clusters[0]})
}
