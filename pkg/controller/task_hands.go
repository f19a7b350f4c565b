package controller

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/workload"
)

const (
	// moveTimeout is for a change of leader: etcd waits for it up to its election timeout.
	moveTimeout = 10 * time.Second
	// defragmentTimeout is how long to wait for the answer to a defragmentation. etcd continues after that, and answers nothing
	// meanwhile. The member's next status shows the result.
	defragmentTimeout = 15 * time.Second
	// compareTimeout is for reading whole databases.
	compareTimeout = 2 * time.Minute
)

// clusterHands are the hands that change a real cluster.
type clusterHands struct {
	*workload.Clients
	server *source.Server
	live   *source.Live
	hashes *source.Live
	// byAddress asks members at their IP addresses, which their certificates need not name.
	byAddress *source.Live
}

func newHands(cfg *rest.Config, dialer etcd.Dialer) (*clusterHands, error) {
	h := &clusterHands{}
	var err error
	if h.Clients, err = workload.NewClients(cfg); err != nil {
		return nil, err
	}
	if h.server, err = source.NewServer(cfg); err != nil {
		return nil, err
	}
	if h.live, err = source.NewLive(cfg, source.LiveOptions{InCluster: true, Dialer: dialer, KeepTLS: keepTLS}); err != nil {
		return nil, err
	}
	if h.byAddress, err = source.NewLive(cfg, source.LiveOptions{Dialer: dialer}); err != nil {
		return nil, err
	}
	h.hashes, err = source.NewLive(cfg, source.LiveOptions{InCluster: true, Dialer: dialer, Hash: true, Timeout: compareTimeout})
	return h, err
}

func (h *clusterHands) observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error) {
	c, err := h.cluster(ctx, keyOf(t.Namespace, t.Spec.ClusterRef))
	if err != nil {
		return nil, nil, err
	}
	// Objects first, members after them: a member that answers now was not removed before.
	var w *model.Workload
	if t.Spec.Config.Restore == nil { // a restore reads its own objects
		if w, err = h.Read(ctx, c, t); err != nil {
			return nil, nil, err
		}
	}
	return c, w, h.live.Ask(ctx, []*model.Cluster{c})
}

// cluster reads a cluster's objects.
func (h *clusterHands) cluster(ctx context.Context, key model.Key) (*model.Cluster, error) {
	var named []model.Key
	if key.Kind == model.KindStatefulSet {
		named = append(named, key)
	}
	set, err := h.server.Read(ctx, source.ReadOptions{Namespace: key.Namespace, StatefulSets: named, Pods: true, Volumes: true, Now: time.Now})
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

func (h *clusterHands) retain(ctx context.Context, namespace, claim, uid string) (string, resource.Quantity, error) {
	return h.Retain(ctx, namespace, claim, uid)
}

func (h *clusterHands) deleteClaim(ctx context.Context, namespace, name, uid string) error {
	return h.DeleteClaim(ctx, namespace, name, uid)
}

func (h *clusterHands) evict(ctx context.Context, namespace, pod, uid string, dryRun bool) error {
	return h.Evict(ctx, namespace, pod, uid, dryRun)
}

func (h *clusterHands) deletePod(ctx context.Context, namespace, pod, uid string) error {
	return h.DeletePod(ctx, namespace, pod, uid)
}

func (h *clusterHands) forceDeletePod(ctx context.Context, namespace, pod, uid string) error {
	return h.ForceDeletePod(ctx, namespace, pod, uid)
}

func (h *clusterHands) snapshotClaim(ctx context.Context, t *v1alpha1.EtcdMemberTask, claim, uid string, r v1alpha1.ArchiveRecord) (string, error) {
	return h.SnapshotClaim(ctx, t, claim, uid, r)
}

func (h *clusterHands) labelArchive(ctx context.Context, namespace, volume string, r v1alpha1.ArchiveRecord) error {
	return h.LabelArchive(ctx, namespace, volume, r)
}

func (h *clusterHands) growClaim(ctx context.Context, namespace, name, uid string, size *resource.Quantity, class string) error {
	return h.GrowClaim(ctx, namespace, name, uid, size, class)
}

func (h *clusterHands) keepManifest(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) (*v1alpha1.TaskWorkload, error) {
	return h.KeepManifest(ctx, c, t, setUID)
}

func (h *clusterHands) orphanSet(ctx context.Context, name, uid string, t *v1alpha1.EtcdMemberTask) error {
	return h.OrphanSet(ctx, name, uid, t)
}

func (h *clusterHands) createSet(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return h.CreateSet(ctx, c, t)
}

func (h *clusterHands) holdStrategy(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error {
	return h.HoldStrategy(ctx, c, t, setUID)
}

func (h *clusterHands) restoreStrategy(ctx context.Context, namespace, name, uid, strategy string, t *v1alpha1.EtcdMemberTask) error {
	return h.RestoreStrategy(ctx, namespace, name, uid, strategy, t)
}

func (h *clusterHands) forgetManifest(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return h.ForgetManifest(ctx, c, t)
}

func (h *clusterHands) proveStorage(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return h.ProveStorage(ctx, c, t)
}

func (h *clusterHands) removeProof(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return h.RemoveProof(ctx, c, t)
}

func (h *clusterHands) suspend(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) ([]string, error) {
	return h.Suspend(ctx, c, t)
}

func (h *clusterHands) release(ctx context.Context, c *model.Cluster, annotations []string, t *v1alpha1.EtcdMemberTask) error {
	return h.Release(ctx, c, annotations, t)
}

func (h *clusterHands) setCapacity(ctx context.Context, c *model.Cluster, size resource.Quantity) error {
	return h.SetCapacity(ctx, c, size)
}

func (h *clusterHands) takeBackCapacity(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return h.TakeBackCapacity(ctx, c, t)
}

// member finds a member of a cluster.
func (h *clusterHands) member(c *model.Cluster, name string) (*model.Member, error) {
	if m := memberOf(c, name); m != nil {
		return m, nil
	}
	return nil, fmt.Errorf("%s has no member %s", c.Key.Argument(), name)
}

func (h *clusterHands) moveLeader(ctx context.Context, c *model.Cluster, from, to string) error {
	leader, err := h.member(c, from)
	if err != nil {
		return err
	}
	heir, err := h.member(c, to)
	if err != nil {
		return err
	}
	id, err := etcd.ParseID(heir.ID.Or(""))
	if err != nil {
		return fmt.Errorf("moving the leader to %s: %w", to, err)
	}
	ctx, cancel := context.WithTimeout(ctx, moveTimeout)
	defer cancel()
	client, err := h.live.Client(ctx, c, leader)
	if err != nil {
		return err
	}
	defer client.Close()
	if err := client.MoveLeader(ctx, id); err != nil && !etcd.IsNotLeader(err) { // the next pass sees who leads
		return err
	}
	return nil
}

func (h *clusterHands) defragment(ctx context.Context, c *model.Cluster, name, id string) error {
	m, err := h.member(c, name)
	if err != nil {
		return err
	}
	if m.ID.Or("") != id {
		return fmt.Errorf("member %s has ID %s now, and not %s", name, m.ID.Or("another"), id)
	}
	client, err := h.live.Client(ctx, c, m)
	if err != nil {
		return err
	}
	defer client.Close()
	if err := client.Defragment(ctx, defragmentTimeout); err != nil && !etcd.IsNotAnswering(err) {
		return err
	}
	return nil
}

func (h *clusterHands) compare(ctx context.Context, c *model.Cluster) (hash string, revision int64, difference string, err error) {
	for i := range c.Members {
		// Without this check the others would read their whole databases in vain, again and again.
		if m := &c.Members[i]; !m.NoPod && !m.Live.Value.Serves {
			return "", 0, "", fmt.Errorf("comparing the members' data: %s does not serve: %s", m.Name, cmp.Or(m.Live.Value.Err, m.Live.Value.ServeErr, "it is a learner"))
		}
	}
	fresh, err := h.cluster(ctx, c.Key)
	if err != nil {
		return "", 0, "", err
	}
	ctx, cancel := context.WithTimeout(ctx, 2*compareTimeout)
	defer cancel()
	if err := h.hashes.Ask(ctx, []*model.Cluster{fresh}); err != nil {
		return "", 0, "", err
	}
	return compareHashes(fresh)
}

// compareHashes compares the hashes that a cluster's members have reported.
func compareHashes(c *model.Cluster) (hash string, revision int64, difference string, err error) {
	var first *model.Hash
	var of string
	for i := range c.Members {
		m := &c.Members[i]
		live := m.Live.Value
		if m.NoPod {
			continue
		}
		h := live.Hash
		if h == nil {
			why := live.HashErr
			if why == "" {
				why = live.Err
			}
			return "", 0, "", fmt.Errorf("comparing the members' data: %s reports no hash: %s", m.Name, why)
		}
		if first == nil {
			first, of = h, m.Name
			continue
		}
		switch {
		case h.Revision != first.Revision || h.CompactRevision != first.CompactRevision:
			return "", 0, "", fmt.Errorf("comparing the members' data: %s has hashed revision %d compacted at %d, and %s revision %d compacted at %d: a compaction is in progress",
				of, first.Revision, first.CompactRevision, m.Name, h.Revision, h.CompactRevision)
		case h.Hash != first.Hash:
			return "", first.Revision, fmt.Sprintf("at revision %d %s has hash %08x and %s has %08x: their data differ", first.Revision, of, first.Hash, m.Name, h.Hash), nil
		}
	}
	if first == nil {
		return "", 0, "", fmt.Errorf("comparing the members' data: no member reports a hash")
	}
	return fmt.Sprintf("%08x", first.Hash), first.Revision, "", nil
}
