package agent

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/go-logr/logr"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// controllerLostAfter is how long the controller's Lease must stay unchanged before the controller counts as gone. A new controller
	// takes over within 20 s.
	controllerLostAfter = 60 * time.Second
	// watchControllerEvery is how often the agent checks, while its member is not ready.
	watchControllerEvery = 20 * time.Second
)

// parseControllerLease parses NAMESPACE/NAME. An empty value means that there is no Lease to check.
func parseControllerLease(value string) (types.NamespacedName, error) {
	if value == "" {
		return types.NamespacedName{}, nil
	}
	namespace, name, ok := strings.Cut(value, "/")
	if !ok || namespace == "" || name == "" || strings.Contains(name, "/") {
		return types.NamespacedName{}, fmt.Errorf("--controller-lease=%s: want NAMESPACE/NAME, or nothing", value)
	}
	return types.NamespacedName{Namespace: namespace, Name: name}, nil
}

// clusterConditionsAPI is what the conditionsGuard needs of the API server.
type clusterConditionsAPI interface {
	GetLease(ctx context.Context, namespace, name string) (*coordinationv1.Lease, error)
	ReplaceConditions(ctx context.Context, member *v1alpha1.EtcdMember, conditions []metav1.Condition) error
}

// conditionsGuard sets the cluster's conditions on the EtcdMember to Unknown when the controller, which writes them, is gone. Otherwise
// they would stay True after the cluster has lost quorum. A serving member proves that there is quorum, so the agent checks only while the
// member is not serving.
type conditionsGuard struct {
	core  *core
	api   clusterConditionsAPI
	lease types.NamespacedName
	log   logr.Logger

	// version is the Lease's last resource version, and since is when it was first seen. Two clocks are never compared.
	version string
	since   time.Time
}

// run checks until the context ends.
func (g *conditionsGuard) run(ctx context.Context) {
	for sleep.For(ctx, jitter(watchControllerEvery)) {
		if err := g.check(ctx, time.Now()); err != nil {
			// If the agent lacks permission or the controller runs elsewhere, the conditions stay unchanged.
			g.log.V(1).Info("Cannot check whether the controller is gone", "because", err.Error())
		}
	}
}

func (g *conditionsGuard) check(ctx context.Context, now time.Time) error {
	object, _ := g.core.seen()
	withdrawn := unconfirmedConditions(object)
	if len(withdrawn) == 0 {
		g.version = ""
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	lease, err := g.api.GetLease(ctx, g.lease.Namespace, g.lease.Name)
	if err != nil {
		g.version = ""
		return fmt.Errorf("reading the controller's Lease %s/%s: %w", g.lease.Namespace, g.lease.Name, err)
	}
	if g.version != lease.ResourceVersion {
		g.version, g.since = lease.ResourceVersion, now
	}
	if now.Sub(g.since) < controllerLostAfter {
		return nil
	}
	message := fmt.Sprintf("the controller, which reports this condition, has not renewed its Lease %s/%s for over a minute, and this member is not ready", g.lease.Namespace, g.lease.Name)
	for i := range withdrawn {
		withdrawn[i] = metav1.Condition{Type: withdrawn[i].Type, Status: metav1.ConditionUnknown, Reason: v1alpha1.ClusterReasonControllerLost,
			Message: message, LastTransitionTime: metav1.NewTime(now.UTC().Truncate(time.Second))}
	}
	if err := g.api.ReplaceConditions(ctx, object, withdrawn); err != nil {
		return fmt.Errorf("withdrawing the cluster's conditions from EtcdMember %s: %w", object.Name, err)
	}
	g.log.Info("The controller is gone: the cluster's conditions are Unknown until it returns", "member", object.Name)
	return nil
}

// unconfirmedConditions returns the cluster's conditions that are True, unless the member is ready, which shows that there is a quorum.
func unconfirmedConditions(m *v1alpha1.EtcdMember) []metav1.Condition {
	if m == nil || meta.IsStatusConditionTrue(m.Status.Conditions, v1alpha1.ConditionReady) {
		return nil
	}
	var found []metav1.Condition
	for _, c := range m.Status.Conditions {
		if (c.Type == v1alpha1.ConditionClusterReady || c.Type == v1alpha1.ConditionClusterAllMembersReady) && c.Status == metav1.ConditionTrue {
			found = append(found, c)
		}
	}
	return found
}
