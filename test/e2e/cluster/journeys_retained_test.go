package cluster

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// put writes a key through the given pods, or through any pod.
func (j *journey) put(key string, pods ...string) {
	j.t.Helper()
	client := j.Client(j.t, pods...)
	e2e.WaitFor(j.t, e2e.Settled, "key "+key+" is written", func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		_, err := client.Put(ctx, key, "value")
		return err
	})
}

func (j *journey) wantKey(key string) {
	j.t.Helper()
	j.WaitRestored(j.t)
	if got, err := j.Client(j.t).Get(j.t.Context(), key); err != nil || len(got.Kvs) != 1 {
		j.t.Errorf("key %s is missing: %v", key, err)
	}
}

// loseClaims stops the cluster, and deletes its PVCs and everything that the product has stored in the namespace. The volumes are retained as if
// by their StorageClass. It returns the names of the volumes.
func (j *journey) loseClaims() []string {
	j.t.Helper()
	j.Hibernate(j.t)
	volumes := strings.Fields(j.kubectl("get", "pvc", "-o", "jsonpath={.items[*].spec.volumeName}"))
	j.kubectl(slices.Concat([]string{"patch", "pv", "-p", `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`}, volumes)...)
	j.kubectl("delete", "pvc,etcdmembertasks,etcdmembers", "--all")
	j.kubectl(slices.Concat([]string{"wait", "pv", "--for=jsonpath={.status.phase}=Released"}, volumes)...)
	return volumes
}

// TestJourneyFromRetainedVolumes reinstalls a cluster that was never adopted. The user stops the new, empty cluster, and follows the advice of restore.
func TestJourneyFromRetainedVolumes(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakShapes)
	t.Parallel()
	forKinds(t, func(j *journey) {
		j.put("kept")
		volumes := j.loseClaims()
		j.Wake(j.t)
		if doctor := j.Plugin(j.t, "doctor", j.Ref); !strings.Contains(doctor.Stdout, "etcdmember restore "+j.Ref) {
			j.t.Errorf("doctor does not lead from the empty cluster to its retained volumes:\n%s", doctor.Stdout)
		}
		j.Hibernate(j.t)
		j.run("archive list "+j.Ref, 0, slices.Clone(volumes)...)

		command := j.advised(j.run("restore "+j.Ref+" --yes --timeout=10m", 3, "is newer than the data of"), "restore")
		j.run(command+" --yes --timeout=10m", 0, "the cluster is restored")
		j.Wake(j.t)
		j.wantKey("kept")
		j.run("archive list "+j.Ref, 0, slices.Clone(volumes)...)
		for _, volume := range volumes {
			j.run("archive delete "+volume+" --yes", 3, "no label and no task shows")
		}
	}, shapes.Plain, shapes.Odd, shapes.Chart)
}
