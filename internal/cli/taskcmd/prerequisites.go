package taskcmd

import (
	"context"
	"fmt"
	"io"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// CreateMembers creates the missing EtcdMembers of a planned task, and stores their UIDs in the task. The EtcdMembers are reported to w. A
// server-side dry run only checks that the EtcdMembers can be created.
func (o *Command) CreateMembers(ctx context.Context, t *v1alpha1.EtcdMemberTask, dryRun kubeapi.DryRun, w io.Writer) error {
	pending := planner.Pending(t)
	if len(pending) == 0 || dryRun == kubeapi.DryRunClient {
		return nil
	}
	var created strings.Builder
	report := printing.NewResults(&created, o.ErrOut)
	report.Suffix = dryRun.Suffix()
	a := &adopt.Adopter{Client: o.Client, Namespace: t.Namespace, FieldManager: o.FieldManager, DryRun: dryRun, Report: report}
	uids, err := a.CreateMissing(ctx, task.Key(t))
	if isRoutine := err == nil && dryRun == kubeapi.DryRunNone; isRoutine && !o.Wide && screen.IsTerminal(w) {
		o.PrintMessage(w, "created the missing EtcdMembers of "+task.Key(t).Argument())
	} else {
		fmt.Fprint(w, created.String())
	}
	missing := &task.NoEtcdMemberError{Cluster: task.Key(t), Members: pending}
	if apierrors.IsForbidden(err) {
		if o.Server.Lacks(ctx, v1alpha1.EtcdMemberResource.Resource) {
			return o.withRoles(ctx, failure.Refusef("the controller is not installed: %w", err), t)
		}
		return o.withRoles(ctx, failure.Refusef("%w, which needs the role etcdmember-admin: %w", missing, err), t)
	}
	if err != nil || dryRun != kubeapi.DryRunNone {
		return err
	}
	planner.SetUIDs(t, uids)
	if missing.Members = planner.Pending(t); len(missing.Members) > 0 { // The cluster was scaled in after planning.
		return failure.Refusef("%w", missing)
	}
	return nil
}

// CheckController refuses a task that the controller would never start, before the command asks or changes anything.
func (o *Command) CheckController(ctx context.Context, namespace string, config v1alpha1.TaskConfig) error {
	if err := CheckControllerCanMove(ctx, o.Factory, config); err != nil {
		return err
	}
	if err := o.CheckInstalledController(ctx); err != nil || o.dryRun == kubeapi.DryRunClient {
		return err
	}
	return o.Tasks().CheckNamespace(ctx, namespace, config)
}

// CheckInstalledController refuses a task for a controller that is too old, or that runs inside another operator and would never start
// the task. A controller that is only down is no reason to refuse, because it may come back.
func (o *Command) CheckInstalledController(ctx context.Context) error {
	switch c := o.FindController(ctx); {
	case c == nil:
	case c.SchemaVersion < v1alpha1.MinSchemaVersion:
		return failure.Refusef("no task was created, because the controller has schema version %d, and this plugin needs at least %d. %s",
			c.SchemaVersion, v1alpha1.MinSchemaVersion, c.HowToUpgrade())
	case c.Host == "":
	case c.MembersOnly:
		return failure.Refusef("no task was created, because %s. To enable tasks, %s", c.Down, c.Cure)
	case o.Server.Lacks(ctx, v1alpha1.EtcdMemberTaskResource.Resource):
		return failure.Refusef("no task was created, because the CustomResourceDefinition of EtcdMemberTask is not installed. The controller runs inside %s, so run '%s'",
			c.Host, advice.Plugin("install --without=controller"))
	}
	return nil
}

// AgentImageDefault ends the description of --agent-image. The installed image is preferred, because the agent in etcd's pods may be too
// old.
const AgentImageDefault = "Defaults to the agent image that was installed with the controller, then to the agent image in the cluster's pods, " +
	"and then to the image of this release."
