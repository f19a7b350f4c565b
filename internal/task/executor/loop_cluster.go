package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/budgets"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/canary"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/druid"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/gather"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/measure"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/nextpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// clusterActuator works on a real cluster. The packages below internal/kube change its objects.
type clusterActuator struct {
	etcdActuator
	api        *kubeclient.Clients
	agentImage string
	dynamic    dynamic.Interface
	server     *source.Server
	live       *live.Querier
	// quick queries members without waiting for a leader election.
	quick *live.Querier
	// byAddress queries members at their IP addresses, which may be missing from their certificates.
	byAddress *live.Querier
	elections elections
}

func newActuator(o Options) (*clusterActuator, error) {
	h, cfg := &clusterActuator{agentImage: o.AgentImage}, o.Config
	var err error
	if h.api, err = kubeclient.New(cfg); err != nil {
		return nil, err
	}
	h.api.AgentPullSecret = o.AgentPullSecret
	if h.dynamic, err = dynamic.NewForConfig(cfg); err != nil {
		return nil, err
	}
	if h.server, err = source.NewServer(cfg); err != nil {
		return nil, err
	}
	if h.live, err = live.New(cfg, live.Options{InCluster: true, Dialer: o.Dialer, KeepTLS: o.KeepTLS}); err != nil {
		return nil, err
	}
	h.connect = h.live.Client
	if h.quick, err = live.New(cfg, live.Options{InCluster: true, Dialer: o.Dialer, NoElection: true}); err != nil {
		return nil, err
	}
	h.byAddress, err = live.New(cfg, live.Options{Dialer: o.Dialer})
	return h, err
}

func (h *clusterActuator) parts() actuators {
	claims, moves := volumes.New(h.api), mover.New(h.api, h.agentImage)
	return actuators{
		reader: h, comparer: &h.etcdActuator, guard: h, databases: &h.etcdActuator, membership: &h.etcdActuator,
		pods: memberpods.New(h.api), sets: statefulset.New(h.api), budgets: budgets.New(h.api), druid: druid.New(h.api),
		storage: canary.New(h.api), measurer: measure.New(h.api, h.agentImage), claims: claims, archivist: claims, copier: moves, joiner: moves,
		images: nextpod.NewImageTester(h.api), copyTester: h,
	}
}

// restorer returns the restorer for a real cluster.
func (h *clusterActuator) restorer() restorer {
	return clusterRestorer{restorepods.New(h.api, h.agentImage), h}
}

// clusterRestorer combines the changes that a restore makes in Kubernetes with the queries to the members.
type clusterRestorer struct {
	*restorepods.Client
	*clusterActuator
}

func (h *clusterActuator) observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error) {
	c, w, err := h.observeOnce(ctx, t)
	if errors.Is(err, gather.ErrSetReplaced) {
		// The task's own deletion of the StatefulSet often completes between two reads. That is no error to show to the user.
		return h.observeOnce(ctx, t)
	}
	return c, w, err
}

func (h *clusterActuator) observeOnce(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error) {
	typ, _ := task.TypeOf(t.Spec.Config)
	c, err := h.readCluster(ctx, task.Key(t), typ.Has(task.WhileStopped))
	orphaned := slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(step.OrphanSet) })
	if errors.Is(err, errNoCluster) && orphaned && t.Spec.ClusterRef.Kind != v1alpha1.ClusterKind(model.KindEtcd) {
		// While the task recreates the StatefulSet, a hibernated cluster without EtcdMembers consists only of PVCs.
		c, err = &model.Cluster{Key: task.Key(t), NoSet: true}, nil
	}
	if err != nil {
		return nil, nil, err
	}
	// Read the objects before querying the members. A member that responds afterwards had not been removed when the objects were read.
	w, err := gather.New(h.api).Read(ctx, c, t)
	if err != nil {
		return nil, nil, err
	}
	moves := mover.New(h.api, h.agentImage)
	if mayHaveEarlyCopies(t) {
		if w.EarlyCopies, err = moves.ReadEarlyCopies(ctx, t, podBeingMoved(t)); err != nil {
			return nil, nil, err
		}
	}
	if m := memberBeingMoved(t); m != nil {
		if w.Copy, err = moves.ReadCopy(ctx, t, moveOf(m, podOf(c, m.Name))); err != nil {
			return nil, nil, err
		}
		if m.Join != nil {
			if m.Join.DataDir == "" {
				w.Locators, err = moves.ReadLocators(ctx, t)
			}
			if pod := w.Copy.Pod; isHeldDown(w.Copy) && !pod.Ended {
				return c, w, cmp.Or(err, h.queryWithout(ctx, c, m.Name))
			}
			return c, w, cmp.Or(err, h.query(ctx, c)) // While the member is down, the next step depends on the member list.
		}
	}
	if isHeldDown(w.Copy) {
		return c, w, nil // Waiting for a stopped member to respond would only extend the downtime.
	}
	err = h.query(ctx, c)
	if slices.ContainsFunc(t.Status.Members, func(m memberStatus) bool { return isSoakingOrLeading(c, m) }) {
		h.live.AskActivePeers(ctx, c)
	}
	return c, w, err
}

// isSoakingOrLeading reports whether a member in progress is soaking or is the leader. In both cases, the next step depends on the connections
// between the members.
func isSoakingOrLeading(c *model.Cluster, m memberStatus) bool {
	now := c.Member(m.Name)
	leads := now != nil && now.Live.Value.Serves && now.Live.Value.Leader == now.ID.Value
	return m.Phase == v1alpha1.TaskMemberInProgress && (m.VotingSince != nil || leads)
}

func (h *clusterActuator) query(ctx context.Context, c *model.Cluster) error {
	err := h.live.Ask(ctx, []*model.Cluster{c})
	h.advanceLogForSilentMember(ctx, c)
	return err
}

// queryWithout leaves out a member that is stopping. A request to that member would only end with its timeout, and delay the next step.
func (h *clusterActuator) queryWithout(ctx context.Context, c *model.Cluster, stopping string) error {
	others := *c
	others.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m model.Member) bool { return m.Name == stopping })
	err := h.query(ctx, &others)
	for _, m := range others.Members {
		*c.Member(m.Name) = m
	}
	return err
}

func (h *clusterActuator) queryQuickly(ctx context.Context, c *model.Cluster) error {
	return h.quick.Ask(ctx, []*model.Cluster{c})
}

// cluster reads a cluster's objects.
func (h *clusterActuator) cluster(ctx context.Context, key model.Key) (*model.Cluster, error) {
	return h.readCluster(ctx, key, false)
}

func (h *clusterActuator) readCluster(ctx context.Context, key model.Key, hibernated bool) (*model.Cluster, error) {
	var named []model.Key
	if key.Kind == model.KindStatefulSet {
		named = append(named, key)
	}
	set, err := h.server.Read(ctx, source.ReadOptions{
		Namespace: key.Namespace, StatefulSets: named, Pods: true, Volumes: true, Causes: true, Hibernated: hibernated, Now: time.Now,
	})
	if err != nil {
		return nil, fmt.Errorf("reading %s %s/%s: %w", key.Kind, key.Namespace, key.Name, err)
	}
	clusters := set.Clusters(named...)
	i := slices.IndexFunc(clusters, func(c model.Cluster) bool { return c.Key == key })
	if i < 0 {
		return nil, fmt.Errorf("reading %s %s/%s: %w", key.Kind, key.Namespace, key.Name, errNoCluster)
	}
	return &clusters[i], nil
}
