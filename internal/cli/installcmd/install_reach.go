package installcmd

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// reachTimeout is how long a new controller may need to become the leader and to query each member twice. reachInterval is the polling
	// interval.
	reachTimeout, reachInterval = 45 * time.Second, 3 * time.Second
	// maxUnreachableListed is the maximum number of unreachable clusters to list. On a Gardener seed, hundreds of clusters can have the same
	// problem.
	maxUnreachableListed = 10
)

// unreachableCluster is a cluster whose members the controller can't query.
type unreachableCluster struct {
	cluster model.Key
	why     string
	// secret is true if the controller lacks permission to read a Secret. Waiting does not help in that case.
	secret bool
}

// reportUnreached prints which clusters the controller cannot reach. Only the controller can test that, so the function waits for the
// controller to publish the members' status. The result does not affect the success of the installation.
func (o *installOptions) reportUnreached(ctx context.Context) {
	found, err := o.awaitReach(ctx)
	if err != nil {
		o.Report.Printf("warning: can't check which clusters the controller reaches: %v", err)
	}
	if len(found) == 0 {
		return
	}
	o.Report.Printf("warning: the controller can't reach %s, so it can neither observe their members nor carry out tasks:", plural.Of(len(found), "cluster"))
	for _, u := range found[:min(len(found), maxUnreachableListed)] {
		o.Report.Printf("  %s in namespace %s: %s", u.cluster.Argument(), u.cluster.Namespace, u.why)
	}
	if more := len(found) - maxUnreachableListed; more > 0 {
		o.Report.Printf("  and %d more: see '%s'", more, advice.Plugin("doctor -A"))
	}
	if slices.ContainsFunc(found, func(u unreachableCluster) bool { return u.secret }) {
		o.Report.Printf("The command that creates a cluster's first task offers to grant access to the cluster's Secrets. " +
			"To grant access to all Secrets, install again with --read-secrets.")
	}
	if slices.ContainsFunc(found, func(u unreachableCluster) bool { return !u.secret }) {
		o.Report.Printf("If NetworkPolicies require labels of the controller's pod, set them with --pod-labels.")
	}
	if o.profile == "" && slices.ContainsFunc(found, func(u unreachableCluster) bool { return u.cluster.Kind == model.KindEtcd }) {
		o.Report.Printf("On a Gardener seed, uninstall the controller, and install again with --profile %s.", manifests.ProfileGardener)
	}
}

func (o *installOptions) awaitReach(ctx context.Context) ([]unreachableCluster, error) {
	cfg, err := o.factory.RESTConfig()
	if err != nil {
		return nil, err
	}
	server, err := source.NewServer(cfg)
	if err != nil {
		return nil, err
	}
	denied, limit := map[model.Key]string{}, reachTimeout
	if o.Timeout > 0 {
		limit = min(limit, o.Timeout)
	}
	for began := time.Now(); ; {
		set, err := server.Read(ctx, source.ReadOptions{Pods: true, Now: time.Now})
		if err != nil {
			return nil, err
		}
		var found []unreachableCluster
		for _, c := range set.Clusters() {
			if !o.Covers(c.Key.Namespace) || !slices.ContainsFunc(c.Members, hasReadyPod) {
				continue
			}
			if _, asked := denied[c.Key]; !asked {
				denied[c.Key] = o.deniedSecret(ctx, &c)
			}
			if name := denied[c.Key]; name != "" {
				found = append(found, unreachableCluster{c.Key, "the controller lacks permission to read Secret " + name, true})
			} else if why := whyUnreached(&c); why != "" {
				found = append(found, unreachableCluster{c.Key, why, false})
			}
		}
		if time.Since(began) > limit || !slices.ContainsFunc(found, func(u unreachableCluster) bool { return !u.secret }) {
			return found, nil
		}
		if !sleep.For(ctx, reachInterval) {
			return nil, ctx.Err()
		}
	}
}

// hasReadyPod reports whether the pod of a member is ready.
func hasReadyPod(m model.Member) bool { return m.PodState.Value.Ready == "True" }

// deniedSecret returns the name of one of the cluster's Secrets that the controller may not read. The name is empty if there is no such
// Secret, or if the user lacks permission to check.
func (o *installOptions) deniedSecret(ctx context.Context, c *model.Cluster) string {
	controller := install.Controller{Namespace: o.Namespace, ServiceAccount: manifests.ControllerName}
	for _, name := range c.Access.Secrets() {
		if o.ReadSecrets {
			continue
		}
		if allowed, err := controller.MayReadSecret(ctx, o.Client, c.Key.Namespace, name); err == nil && !allowed {
			return name
		}
	}
	return ""
}

// whyUnreached returns why the controller cannot reach the members whose pods are ready. The result is empty if the controller has reached
// any member. The result is also empty if a member has an agent, because the controller publishes nothing about such members.
func whyUnreached(c *model.Cluster) (why string) {
	for _, m := range c.Members {
		switch ready := m.Ready.Value; {
		case !hasReadyPod(m):
		case !m.Published.Known():
			if why == "" && (m.HasEtcdMember || c.Key.Kind == model.KindEtcd) {
				why = "the controller has not published any status yet"
			}
		case m.Published.Source != model.SourceObserver,
			ready.Reason != v1alpha1.ReadyReasonNotAnswering && ready.Reason != v1alpha1.ReadyReasonPermissionDenied:
			return ""
		default:
			why = fmt.Sprintf("%s: %s", m.Name, ready.Message)
		}
	}
	return why
}
