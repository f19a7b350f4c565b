//go:build soak

package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestSnapshotsFollowComparisons records results of comparisons on the EtcdMembers, and takes snapshots in each way.
func TestSnapshotsFollowComparisons(t *testing.T) {
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	r.snapshotsOnClaim(t)
	record := func(result v1alpha1.ComparisonResult, members ...string) {
		for _, name := range members {
			id := e2e.MustGet[*v1alpha1.EtcdMember](t)(r.get(t.Context(), name)).Status.ID
			// The time is in the future, so that the controller does not repeat the comparison during the test.
			patch := fmt.Appendf(nil, `{"status":{"lastComparison":{"result":%q,"memberID":%q,"comparedAt":%q}}}`,
				result, id, time.Now().Add(time.Hour).UTC().Format(time.RFC3339))
			_, err := r.dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(r.namespace()).
				Patch(t.Context(), name, types.MergePatchType, patch, metav1.PatchOptions{}, "status")
			e2e.NoError(t, err)
		}
	}
	wantInCronJob := func(result v1alpha1.ComparisonResult, want int) {
		e2e.WaitFor(t, e2e.Settled, fmt.Sprintf("the CronJob has %d members with %s", want, result), func(ctx context.Context) error {
			job, err := r.lab.Client().BatchV1().CronJobs(r.namespace()).Get(ctx, "main-snapshots", metav1.GetOptions{})
			if err != nil {
				return err
			}
			if env := fmt.Sprint(job.Spec.JobTemplate.Spec.Template.Spec.Containers[0].Env); strings.Count(env, "="+string(result)) != want {
				return fmt.Errorf("the variables are %s", env)
			}
			return nil
		})
	}
	save := []string{"snapshot", "main", "--to", "pvc/" + snapshotClaim, "--keep", "1", "--agent-image", lab.AgentImage}
	verify := []string{"backup", "verify", "main", "--agent-image", lab.AgentImage}

	record(v1alpha1.ComparisonDiffers, r.followers(t)...)
	wantInCronJob(v1alpha1.ComparisonDiffers, 2)
	r.plugin(t, "snapshot", "main", "--to", filepath.Join(t.TempDir(), "main.db")).Contains(t, 0, " of "+r.etcd.Leader(t))

	record(v1alpha1.ComparisonDisputed, r.etcd.Pods()...)
	wantInCronJob(v1alpha1.ComparisonDisputed, 3)
	file := filepath.Join(t.TempDir(), "main.db")
	r.plugin(t, "snapshot", "main", "--to", file).Contains(t, 0, "may have wrong data")
	r.plugin(t, "backup", "verify", "--from", file).Contains(t, 1, "main.db.disputed")
	r.plugin(t, save...).Contains(t, 0, "may have wrong data", "is kept until you delete it")
	r.plugin(t, verify...).Contains(t, 1, "The last snapshot from before")

	record(v1alpha1.ComparisonEqual, r.etcd.Pods()...)
	wantInCronJob(v1alpha1.ComparisonDisputed, 0)
	r.plugin(t, save...).Contains(t, 0, "deleted")
	r.plugin(t, verify...).Contains(t, 0, "Sound")

	// A role that cannot read the controller's Deployment gets the agent's image from the CronJob.
	kubectl := func(args ...string) { r.lab.Kubectl(t, append(args, "-n", r.namespace())...) }
	kubectl("create", "serviceaccount", "runner")
	kubectl("create", "rolebinding", "runner", "--clusterrole=edit", "--serviceaccount="+r.namespace()+":runner")
	r.plugin(t, "backup", "verify", "main", "--as", "system:serviceaccount:"+r.namespace()+":runner").Contains(t, 0, "Sound")
}
