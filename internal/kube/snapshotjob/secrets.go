package snapshotjob

import (
	"context"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// RenewSnapshotSecrets updates a cluster's snapshot CronJob to use the cluster's current Secrets. access is called only if such a CronJob
// exists. RenewSnapshotSecrets does nothing without permission to read CronJobs, which the roles of earlier releases lack.
func (c *Client) RenewSnapshotSecrets(ctx context.Context, cluster model.Key, access func() (model.Access, error)) (changed bool, err error) {
	jobs, name := c.api.Dynamic.Resource(batchv1.SchemeGroupVersion.WithResource("cronjobs")).Namespace(cluster.Namespace), CronJobName(cluster)
	object, err := jobs.Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return false, nil
	}
	job := &batchv1.CronJob{}
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, job)
	}
	if err != nil {
		return false, fmt.Errorf("reading CronJob %s/%s: %w", cluster.Namespace, name, err)
	}
	volumes := job.Spec.JobTemplate.Spec.Template.Spec.Volumes
	i := slices.IndexFunc(volumes, func(v corev1.Volume) bool { return v.Name == credentialVolume && v.Projected != nil })
	if i < 0 || job.Annotations[v1alpha1.AnnotationSnapshotOf] != cluster.Argument() {
		return false, nil
	}
	s := &Snapshots{}
	if s.Access, err = access(); err != nil {
		return false, err
	}
	want, _ := s.credentials()
	if want == nil || equality.Semantic.DeepEqual(want.Projected.Sources, volumes[i].Projected.Sources) {
		return false, nil
	}
	patch := kubeclient.JSONPatch(kubeclient.Op("test", "/metadata/resourceVersion", job.ResourceVersion),
		kubeclient.Op("replace", fmt.Sprintf("/spec/jobTemplate/spec/template/spec/volumes/%d/projected/sources", i), want.Projected.Sources))
	if _, err := jobs.Patch(ctx, name, types.JSONPatchType, patch, kubeclient.PatchOptions()); err != nil {
		return false, fmt.Errorf("updating CronJob %s/%s to use the Secrets of %s: %w", cluster.Namespace, name, cluster.Resource(), err)
	}
	return true, nil
}
