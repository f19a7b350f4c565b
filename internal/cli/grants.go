package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/dynamic"
	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots/snapshotsource"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const grantUsage = "Grant the controller any missing access to this cluster: permission to read the cluster's Secrets, " +
	"and a copy of the pull secret for the agent's image."

// missingGrant is a permission or a pull secret that the controller needs for a cluster, but does not have.
type missingGrant struct {
	*install.Grant
	// fatal is true if the controller would reject the task without this grant.
	fatal bool
}

// checkCredentials refuses a task if the cluster's own credentials are insufficient, and there is a known command that configures other
// credentials.
func (o *taskOptions) checkCredentials(ctx context.Context, c *model.Cluster) error {
	if o.live.querier == nil || o.kind.typ == task.Archive {
		return nil
	}
	querier, who := o.live.querier, ""
	if bare := querier.WithoutGivenTLS(); bare != nil {
		querier, who, c = bare, "the controller does not get --cacert, --cert and --key, and ", new(*c)
		c.Members = slices.Clone(c.Members)
		if err := querier.Ask(ctx, []*model.Cluster{c}); err != nil {
			return err
		}
	}
	for _, m := range c.Members {
		l := m.Live.Value
		if noCA := who != "" && l.NoCredentials && c.Access.CAKey == ""; l.Cure != "" || noCA {
			return failure.Refusef("%scan't query the members of %s: %s", who, c.Key.Argument(), strings.TrimSuffix(l.Err+"; "+l.Cure, "; "))
		}
	}
	return checkRoot(ctx, querier, c)
}

// checkRoot refuses if the certificate that was found in the pods lacks etcd's role root.
func checkRoot(ctx context.Context, querier *live.Querier, c *model.Cluster) error {
	if cure := querier.RootCure(ctx, c); cure != "" {
		return failure.Refusef("this command needs etcd's role root, but the certificate that the pods of %s mount does not have that role. "+
			"Name a certificate that has the role: %s",
			c.Key.Argument(), cure)
	}
	return nil
}

// findMissingGrants returns the grants that the controller is missing for a task on a cluster. A grant that the user has no permission to check is
// assumed to exist, because the controller checks again. If --grant is set or the EtcdMembers show a denial, such a grant causes a warning.
func (o *taskOptions) findMissingGrants(ctx context.Context, c *model.Cluster) (lacks []missingGrant) {
	if err := snapshotsource.PodsCanLogIn(c); err != nil {
		o.warn("the controller can't log in: %v", err)
	}
	client, err := o.Dynamic()
	if err != nil {
		return nil
	}
	controller, err := install.FindController(ctx, client)
	// A user who is restricted to one namespace cannot see the controller. Assume that the controller is in the default namespace of
	// 'install', unless the controller already reaches the members and so needs no grant.
	reached := func(m model.Member) bool {
		return m.Published.Source == model.SourceObserver && m.Ready.Value.Status == "True"
	}
	denied := func(m model.Member) bool {
		return m.Published.Source == model.SourceObserver && m.Ready.Value.Reason == v1alpha1.ReadyReasonPermissionDenied
	}
	assumed := apierrors.IsForbidden(err) && !slices.ContainsFunc(c.Members, reached) && !o.server.Lacks(ctx, v1alpha1.EtcdMemberTaskResource.Resource)
	if assumed {
		controller = &install.Controller{Namespace: manifests.DefaultNamespace, ServiceAccount: manifests.ControllerName}
	}
	if controller == nil {
		return nil
	}
	add := func(g *install.Grant, err error, fatal bool) {
		if err != nil {
			klog.V(2).InfoS("Can't check what the controller lacks", "err", err)
		} else if g != nil {
			if g.Warning != "" {
				o.warn("%s", g.Warning)
			}
			if assumed {
				g.Lack = "if the controller runs in namespace " + controller.Namespace + ", " + g.Lack
			}
			lacks = append(lacks, missingGrant{g, fatal && (!assumed || slices.ContainsFunc(c.Members, denied))})
		}
	}
	typ := o.kind.typ
	asksMembers := typ != task.Archive && typ != task.Restore && c.Wanted.Or(1) > 0
	needsLogin := slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Live.Value.NeedsLogin })
	for _, name := range c.Access.Secrets() {
		g, err := controller.AccessGrant(ctx, client, c, name)
		used := c.Access.TLS
		if name == c.Access.LoginSecret {
			used = needsLogin
		}
		if apierrors.IsForbidden(err) && used && (o.grant || slices.ContainsFunc(c.Members, denied)) {
			if better := advice.PreferClientCertificate(c, name); better != "" {
				o.warn("%s", better)
			}
			warnOfUncheckedGrant(o.Factory, controller, c.Key.Namespace, name)
		}
		add(g, err, asksMembers && used)
	}
	if typ.Has(task.ReplacesVolumes) || typ == task.Defragment { // Only these tasks run the agent in pods.
		g, err := controller.PullSecretGrant(ctx, client, c.Key.Namespace)
		add(g, err, false)
	}
	return lacks
}

// warnOfUncheckedGrant tells a user who may not manage permissions how the controller gets access to a Secret.
func warnOfUncheckedGrant(f *Factory, controller *install.Controller, namespace, secret string) {
	f.warn("the controller needs permission to read Secret %s. You cannot check or grant that permission, even with --grant, "+
		"because that needs the role admin in namespace %s. The advice below is for a controller in namespace %s", secret, namespace, controller.Namespace)
	account := "system:serviceaccount:" + controller.Namespace + ":" + controller.ServiceAccount
	f.notePermission(advice.Permission{User: account, Verb: "get", Resource: "secrets", Name: secret, Namespace: namespace})
}

// warnOfMissingGrants prints each missing grant, with instructions for adding the grant.
func warnOfMissingGrants(f *Factory, lacks []missingGrant) {
	for _, l := range lacks {
		how := "To copy the pull secret, add --grant to a command that creates a task, or to 'snapshot'"
		if len(l.Commands) > 0 {
			how = "To grant this permission, add --grant to a command that creates a task. Or have an administrator run:\n  " + strings.Join(l.Commands, "\n  ")
		}
		fmt.Fprintf(f.ErrOut, "warning: %s. %s\n", screen.Sanitize(l.Lack), screen.SanitizeMultiline(f.route().Message(how)))
	}
}

// granter applies missing grants if the user agrees, either with --grant or at a prompt. With --yes there is no prompt, so only --grant
// counts.
type granter struct {
	*readOptions
	client     dynamic.Interface
	results    *results
	dryRun     kubeapi.DryRun
	grant, yes bool
}

func (o *taskCommand) granter() granter {
	return granter{readOptions: &o.readOptions, client: o.client, results: o.results, dryRun: o.dryRun, grant: o.grant, yes: o.yes}
}

// confirmGrants returns the grants that the user agrees to, without applying them. It returns an error if the task cannot work without a grant that
// will not be applied.
func (g granter) confirmGrants(ctx context.Context, lacks []missingGrant) ([]missingGrant, error) {
	if len(lacks) == 0 {
		return nil, nil
	}
	agreed, asks := g.grant, !g.grant && !g.yes && isInteractive(g.Factory) && g.dryRun == kubeapi.DryRunNone
	var offers []string
	for _, l := range lacks {
		offers = append(offers, l.Offer)
		if g.dryRun == kubeapi.DryRunClient || (!g.grant && !asks) {
			continue
		}
		if err := l.Give(ctx, g.client, kubeapi.DryRunServer); err != nil {
			g.warn("%v", err)
			agreed, asks = false, false
		}
	}
	if asks {
		answer, err := ask(ctx, g.Factory, "Additional access is needed for this cluster:\n  - "+strings.Join(offers, "\n  - ")+"\nGrant that? [y/N] ")
		if err != nil {
			return nil, err
		}
		agreed = strings.EqualFold(answer, "y") || strings.EqualFold(answer, "yes")
	}
	if agreed {
		return lacks, nil
	}
	warnOfMissingGrants(g.Factory, lacks)
	if g.dryRun == kubeapi.DryRunNone && slices.ContainsFunc(lacks, func(l missingGrant) bool { return l.fatal }) {
		return nil, refuseWithoutGrant()
	}
	return nil, nil
}

// applyGrants applies the grants that the user has agreed to.
func (g granter) applyGrants(ctx context.Context, grants []missingGrant) error {
	for _, l := range grants {
		if g.dryRun == kubeapi.DryRunNone {
			if err := l.Give(ctx, g.client, g.dryRun); err != nil {
				return err
			}
		}
		g.results.Printf("granted%s: %s", g.dryRun.Suffix(), l.Offer)
	}
	return nil
}

// offer combines agree and give, for commands that have no plan to confirm in between. No grant is treated as required, because these
// commands can at least start without the grants.
func (g granter) offer(ctx context.Context, lacks []missingGrant) error {
	for i := range lacks {
		lacks[i].fatal = false
	}
	grants, err := g.confirmGrants(ctx, lacks)
	if err != nil {
		return err
	}
	return g.applyGrants(ctx, grants)
}

// checkPermissions reports everything that the user and the controller lack, before the plan is printed and any object is created. If the plan is
// refused, missing permissions are only warnings, so that the user learns all obstacles from one run.
func (o *taskCommand) checkPermissions(ctx context.Context, p document.TaskPlan) error {
	isRefused := planner.Refusal(p) != nil
	if o.runner != nil || o.dryRun != kubeapi.DryRunNone || (p.Nothing() && !isRefused) {
		return nil
	}
	err := o.createMembers(ctx, p.Task, kubeapi.DryRunServer, io.Discard)
	if err == nil {
		err = o.checkRoles(ctx, p.Task)
	}
	mayAsk := !o.yes && isInteractive(o.Factory)
	lacksGrant := !o.grant && !mayAsk && slices.ContainsFunc(o.missingGrants, func(l missingGrant) bool { return l.fatal })
	if !o.grant && (isRefused || err != nil || lacksGrant) {
		warnOfMissingGrants(o.Factory, o.missingGrants)
	}
	switch {
	case isRefused && err != nil:
		o.warn("%v", err)
	case err != nil:
		return err
	case lacksGrant && !isRefused:
		return refuseWithoutGrant()
	}
	return nil
}

// checkRoles returns the API server's denial if the user is known to lack a role for the task.
func (o *taskCommand) checkRoles(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	if access, failed := newAccessReviewer(o.Factory); failed == nil && len(missingRoles(ctx, access, t)) > 0 {
		trial := o.tasks()
		trial.DryRun = kubeapi.DryRunServer
		if _, err := trial.Create(ctx, t.DeepCopy()); apierrors.IsForbidden(err) {
			return o.withRoles(ctx, err, t)
		}
	}
	return nil
}

func refuseWithoutGrant() error {
	return failure.Refusef("no task was created, because the controller lacks a permission and would reject the task. Grant the permission first")
}
