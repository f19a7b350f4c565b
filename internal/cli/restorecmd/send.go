package restorecmd

import (
	"context"
	"fmt"
	"net"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// provideFile sends the snapshot file to each pod that waits for the file, and returns the task when no pod waits any more. The task starts another pod
// if a pod is lost, or if the snapshot has more voters than the task assumed.
func (o *restoreOptions) provideFile(ctx context.Context, t *v1alpha1.EtcdMemberTask) (_ *v1alpha1.EtcdMemberTask, err error) {
	began := time.Now()
	for sentTo := ""; err == nil && t.Status.Reason == v1alpha1.TaskReasonAwaitingFile; {
		isSent, failure := o.send(ctx, t)
		if failure != nil {
			return t, failure
		}
		if isSent {
			sentTo = receiverOf(t)
		}
		// The next attempt needs a newer state of the task. After the timeout there is no further attempt, so that following can time out.
		before, isOverdue := t, o.Timeout > 0 && time.Since(began) > o.Timeout
		t, err = o.followUntil(ctx, t, func(t *v1alpha1.EtcdMemberTask) bool {
			return t != before && needsUser(t, sentTo) && !(isOverdue && t.Status.Reason == v1alpha1.TaskReasonAwaitingFile)
		})
	}
	return t, err
}

// receiverOf identifies the task's present pod for the snapshot file, by the step that has created the pod.
func receiverOf(t *v1alpha1.EtcdMemberTask) string {
	var created metav1.MicroTime
	for _, s := range t.Status.Steps {
		if s.Name == string(restore.RebuildSource) {
			created.Time = s.RecordedAt.Time
		}
	}
	return fmt.Sprint(len(t.MemberNames()), created.UnixMicro())
}

// send tries once to upload the snapshot file. isSent is false if the attempt is worth repeating.
func (o *restoreOptions) send(ctx context.Context, t *v1alpha1.EtcdMemberTask) (isSent bool, _ error) {
	cfg, err := o.RESTConfig()
	if err != nil {
		return false, err
	}
	selector := v1alpha1.LabelRestoreOf + "=" + string(t.UID) + "," + v1alpha1.LabelRestoreRole + "=" + restore.RoleSource
	pods, err := o.Client.Resource(corev1.SchemeGroupVersion.WithResource("pods")).Namespace(t.Namespace).List(ctx, metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		return false, kubeapi.Explain(err, "list the pods of task/%s in namespace %s", t.Name, t.Namespace)
	}
	defer o.ReportActivity("sending " + o.restore.file)()
	for _, pod := range pods.Items {
		if phase, _, _ := unstructured.NestedString(pod.Object, "status", "phase"); phase != string(corev1.PodRunning) {
			continue
		}
		fmt.Fprintln(o.ErrOut, screen.Sanitize("sending "+o.restore.file+" to pod "+pod.GetName()))
		err := transfer.Send(ctx, func(ctx context.Context, _, _ string) (net.Conn, error) {
			return live.DialPod(ctx, cfg, t.Namespace, pod.GetName(), transfer.UploadPort)
		}, o.restore.file, o.restore.isFromMemberWithoutCorruptAlarm())
		if err == nil || apierrors.IsForbidden(err) {
			return err == nil, err
		}
		o.Warn("%v; trying again", err)
	}
	return false, ctx.Err()
}
