package backupcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// toBackup is the argument that names the store of etcd-druid's sidecar.
const toBackup = string(location.Backup)

var opsTaskResource = v1alpha1.GroupVersion.WithResource("etcdopstasks")

// completeBackup checks the flags of --to backup.
func (o *snapshotOptions) completeBackup() error {
	for _, name := range []string{"member", "endpoints", "schedule", "keep", "agent-image"} {
		if o.Flags.Changed(name) {
			return fmt.Errorf("--%s does not work with --to %s, because etcd-druid's sidecar takes that snapshot according to the Etcd's spec.backup. "+
				"For a file with that name, use ./%[2]s", name, toBackup)
		}
	}
	if o.timeout < 0 {
		return fmt.Errorf("--timeout must not be negative: %s", o.timeout)
	}
	o.job.results.Suffix = o.job.dryRun.Suffix()
	return o.job.results.Validate()
}

// runBackup requests a full snapshot from etcd-druid. No member is queried, so the user does not need access to the data.
func (o *snapshotOptions) runBackup(ctx context.Context, cluster string) error {
	kind, name, err := sharedflags.ParseClusterArg(cluster)
	if err != nil {
		return err
	}
	namespace, err := o.Namespace()
	if err != nil {
		return err
	}
	client, err := o.Dynamic()
	if err != nil {
		return err
	}
	c, _, err := adopt.Resolve(ctx, client, model.Key{Namespace: namespace, Kind: kind, Name: name})
	if err != nil {
		return err
	}
	if c.Key.Kind != model.KindEtcd {
		return failure.Refusef("%s in namespace %s is not run by etcd-druid, and has no backup store: use --to pvc/NAME or s3://BUCKET, or --to ./%s for a file",
			c, namespace, toBackup)
	}
	return o.saveInStore(ctx, client.Resource(opsTaskResource).Namespace(namespace), namespace, c.Key.Name)
}

// saveInStore creates the EtcdOpsTask for an Etcd, and waits for the task to end.
func (o *snapshotOptions) saveInStore(ctx context.Context, tasks dynamic.ResourceInterface, namespace, name string) (err error) {
	t := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": v1alpha1.GroupVersion.String(), "kind": "EtcdOpsTask",
		"metadata": map[string]any{"generateName": name + "-snapshot-", "namespace": namespace},
		"spec":     map[string]any{"etcdName": name, "config": map[string]any{"onDemandSnapshot": map[string]any{"type": "full"}}},
	}}
	verb := "created"
	if same := o.findSameOpsTask(ctx, tasks, t); same != nil {
		t, verb = same, "already takes the same snapshot, so this command follows that task"
	} else if o.job.dryRun != kubeapi.DryRunClient {
		t, err = tasks.Create(ctx, t, metav1.CreateOptions{FieldManager: v1alpha1.FieldManagerCLI, DryRun: o.job.dryRun.Options()})
		if apierrors.IsNotFound(err) {
			return errors.New("the API server does not know EtcdOpsTasks: upgrade etcd-druid, or use --to pvc/NAME or a file")
		}
		if err != nil {
			return kubeapi.Explain(err, "create an EtcdOpsTask in namespace %s", namespace)
		}
	}
	if o.job.dryRun == kubeapi.DryRunNone {
		fmt.Fprintf(o.ErrOut, "%s %s\n", screen.Sanitize(kubeapi.ObjectName(t)), verb)
		t, err = o.followOpsTask(ctx, tasks, t)
	}
	if o.job.dryRun != kubeapi.DryRunNone || *o.job.results.Flags.OutputFormat != "" {
		return errors.Join(err, o.job.results.Changed(t, "created"), o.job.results.Flush())
	}
	if err == nil {
		fmt.Fprintln(o.Out, screen.Sanitize("saved a full snapshot of etcd/"+name+" in its backup store"))
	}
	return err
}

// findSameOpsTask returns an unfinished task that takes a full snapshot of the same Etcd, or nil. etcd-druid would reject a second task.
func (o *snapshotOptions) findSameOpsTask(ctx context.Context, tasks dynamic.ResourceInterface, t *unstructured.Unstructured) *unstructured.Unstructured {
	if o.job.dryRun != kubeapi.DryRunNone {
		return nil
	}
	request := func(t *unstructured.Unstructured) [2]string {
		etcd, _, _ := unstructured.NestedString(t.Object, "spec", "etcdName")
		kind, _, _ := unstructured.NestedString(t.Object, "spec", "config", "onDemandSnapshot", "type")
		return [2]string{etcd, kind}
	}
	all, _ := kubeapi.ListAll(ctx, tasks, "") // The request for a new task reports any error.
	for i := range all {
		state, _ := opsTaskState(&all[i])
		isOpen := all[i].GetDeletionTimestamp() == nil && !slices.Contains([]string{"Succeeded", "Rejected", "Failed"}, state)
		if isOpen && request(&all[i]) == request(t) {
			return &all[i]
		}
	}
	return nil
}

// followOpsTask waits for the task to end, and returns the most recently read state. The error is nil only if the task succeeded.
func (o *snapshotOptions) followOpsTask(ctx context.Context, tasks dynamic.ResourceInterface,
	t *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	limited := ctx
	if o.timeout > 0 {
		var cancel context.CancelFunc
		limited, cancel = context.WithTimeout(ctx, o.timeout)
		defer cancel()
	}
	subject, warned := "EtcdOpsTask "+t.GetName()+" in namespace "+t.GetNamespace(), ""
	defer o.ReportActivity("waiting for " + subject)()
	for {
		now, err := tasks.Get(limited, t.GetName(), metav1.GetOptions{})
		if err == nil {
			t = now
		}
		state, why := opsTaskState(t)
		switch {
		case state == "Succeeded":
			return t, nil
		case state == "Rejected":
			return t, failure.Refusef("etcd-druid has rejected %s: %s. The cluster must have a backup store and quorum, and must not have another EtcdOpsTask. "+
				"To follow the other tasks, run %s", subject, why, advice.Kubectl("get etcdopstasks --watch").In(t.GetNamespace()).Quoted())
		case state == "Failed":
			return t, fmt.Errorf("%s has failed: %s; read the log of container backup-restore in the leader's pod", subject, why)
		case ctx.Err() != nil:
			fmt.Fprintln(o.ErrOut, screen.Sanitize("interrupted; "+subject+" continues"))
			return t, ctx.Err()
		case limited.Err() != nil:
			return t, failure.Timeoutf("%s is %s after %s, and continues: check that etcd-druid runs and reaches the sidecar",
				subject, cmp.Or(state, "not begun"), o.timeout)
		case apierrors.IsNotFound(err), apierrors.IsForbidden(err), apierrors.IsUnauthorized(err):
			return t, kubeapi.Explain(err, "follow %s", subject)
		case err != nil:
			why = err.Error()
		}
		if why != "" && why != warned {
			o.Warn("%s: %s; waiting", subject, why)
			warned = why
		}
		sleep.For(limited, following.Interval)
	}
}

// opsTaskState returns the state of an EtcdOpsTask and the cause of the last error, without etcd-druid's error codes.
func opsTaskState(t *unstructured.Unstructured) (state, why string) {
	state, _, _ = unstructured.NestedString(t.Object, "status", "state")
	if all, _, _ := unstructured.NestedSlice(t.Object, "status", "lastErrors"); len(all) > 0 {
		last, _ := all[len(all)-1].(map[string]any)
		why, _ = last["description"].(string)
	}
	if _, cause, has := strings.Cut(why, ", cause: "); has {
		why = cause
	}
	return state, why
}
