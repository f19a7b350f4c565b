package workload

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/preflight"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Clients reads and changes workloads. It uses no cache.
type Clients struct {
	api *kubeclient.Clients
	// AgentImage is the agent image for short-lived pods, if the cluster's own pods do not contain the agent.
	AgentImage string
}

// NewClients returns Clients for an API server.
func NewClients(cfg *rest.Config) (*Clients, error) {
	api, err := kubeclient.New(cfg)
	if err != nil {
		return nil, err
	}
	return &Clients{api: api}, nil
}

// ErrNoAgentImage means that a short-lived pod cannot be built because no agent image is known.
var ErrNoAgentImage = kubeclient.ErrNoAgentImage

// EvictionRefusedError means that a PodDisruptionBudget currently does not allow an eviction.
type EvictionRefusedError = memberpods.EvictionRefusedError

// Move is the move of one member to new volumes by copying.
type Move = mover.Move

// ClaimMove is the move of one PVC.
type ClaimMove = mover.ClaimMove

// Volumes selects which volumes a member should use.
type Volumes = mover.Volumes

// The volumes of a move.
const (
	OldVolumes = mover.OldVolumes
	NewVolumes = mover.NewVolumes
	AnyVolumes = mover.AnyVolumes
)

// Join configures a Move to use empty volumes instead of a copy.
type Join = mover.Join

// Needs are the kinds of changes that a task is going to make.
type Needs = preflight.Needs

// Snapshots configures how a cluster's snapshots are saved.
type Snapshots = snapshotjob.Snapshots

// Outcome is how a short-lived pod has ended.
type Outcome = worker.Outcome

// IsDenied reports whether an admission webhook or policy has refused a change, for example etcd-druid's component protection.
func IsDenied(err error) bool {
	return kubeclient.IsDenied(err)
}

// IsRefusal reports whether a request will keep failing until a person changes a permission, a quota, a policy or the agent image.
func IsRefusal(err error) bool {
	return kubeclient.IsRefusal(err)
}

// IsEvictionRefused reports whether an error is, or wraps, an EvictionRefusedError.
func IsEvictionRefused(err error) bool {
	return memberpods.IsEvictionRefused(err)
}

// SameStore says whether the backup sidecars of two StatefulSets save their snapshots in the same place.
func SameStore(a, b *appsv1.StatefulSet) bool {
	return restorepods.SameStore(a, b)
}

// CronJobName returns the name of a cluster's snapshot CronJob.
func CronJobName(cluster model.Key) string {
	return snapshotjob.CronJobName(cluster)
}

// Wanted returns the StatefulSet that a task requests, based on the current StatefulSet or the saved manifest.
func Wanted(old *unstructured.Unstructured, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*unstructured.Unstructured, error) {
	return statefulset.Wanted(old, cluster, t)
}

// InitialMembers returns the number of members in etcd's --initial-cluster in a StatefulSet's pod template.
func InitialMembers(set *appsv1.StatefulSet) int {
	return statefulset.InitialMembers(set)
}

// OutcomeOf returns the outcome of a pod whose containers are not restarted.
func OutcomeOf(pod *corev1.Pod) Outcome {
	return worker.OutcomeOf(pod)
}

// CannotStart explains why the main container of a short-lived pod will not start without manual intervention.
func CannotStart(pod *corev1.Pod, now time.Time) string {
	return worker.CannotStart(pod, now)
}
