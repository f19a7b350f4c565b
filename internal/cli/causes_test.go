package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestCauses runs doctor on objects of clusters in trouble, as people have reported them. Its answer names the cause, the object and since
// when that is so, and gives advice that works. The golden files have the whole answers.
func TestCauses(t *testing.T) {
	const plain, druid = "2026-12-14T09:30:00Z", "2026-12-15T14:02:30Z"
	for _, tc := range []struct {
		file, cluster, now string
		code               int
		// want are parts that any right answer has, and not are parts that would mislead.
		want, not []string
	}{
		{"dead-node", "sts/orders-etcd", plain, 1,
			[]string{"Degraded. 2 of 3", "node worker-b1 has not reported for 5h12m", "Terminating for 5h7m", "kubectl taint node worker-b1 node.kubernetes.io/out-of-service"},
			[]string{"wait until the member is back"}},
		{"emptydir", "sts/catalog-etcd", plain, 1,
			[]string{"CRITICAL DataWithoutClaim: only catalog-etcd-0 and catalog-etcd-1 still have the data, on an emptyDir", "has already been bootstrapped", "kubectl etcdmember snapshot sts/catalog-etcd --member catalog-etcd-0 --to catalog-etcd.db"},
			[]string{"kubectl delete", "restart one member at a time", "roll-pods"}},
		{"ended-pods", "sts/registry-etcd", plain, 1,
			[]string{"Unhealthy.", "quorum has been lost for 47m", "Succeeded (Terminated: Pod was terminated in response to imminent node shutdown.)", "Failed (Evicted: The node was low on resource: ephemeral-storage",
				"kubectl delete pod registry-etcd-1 ", "kubectl delete pod registry-etcd-2 "},
			[]string{"kubectl delete pod registry-etcd-0", "while the other members have quorum"}},
		{"memory-and-space", "sts/search-etcd", plain, 1,
			[]string{"Unhealthy.", "quorum has been lost for 38m", "OOMKilled, the limit is 512Mi", "search-etcd-1: the database has reached its quota", "says: Error: etcdserver: mvcc: database space exceeded", "--limits=memory=1Gi"},
			[]string{"CrashLoopBackOff"}},
		{"init-container", "sts/iot-etcd", plain, 1,
			[]string{"Degraded. 2 of 3", "init container volume-permissions ended 1m39s ago with exit code 1", "says: chown: changing ownership of '/bitnami/etcd/data': Operation not permitted", "root_squash"},
			[]string{"-c etcd"}},
		{"unready", "sts/billing-etcd", plain, 1,
			[]string{"Degraded. 2 of 3", "billing-etcd-0: etcd runs, but has not been ready for 3m5s", "timed out after 5s"},
			[]string{"30d", "720h"}},
		{"ordered-ready", "sts/state", plain, 1,
			[]string{"Unhealthy.", "CRITICAL StatefulSetWaits: the StatefulSet waits until state-0 is ready before it creates state-1 and state-2 (podManagementPolicy OrderedReady)", "does not resolve automatically", "--cascade=orphan"},
			[]string{"delete pod", "delete pvc"}},
		{"broken-rollout", "sts/payments-etcd", plain, 2,
			[]string{"CRITICAL RolloutFails: the rollout is about to replace payments-etcd-1, which will break quorum", "3.6.4-hardened", "flag provided but not defined: -enable-v2", `"type":"OnDelete"`, "kubectl rollout undo"},
			[]string{"do not restart anything else until all pods have revision", "0 of 3"}},
		{"sidecar", "sts/logistics-etcd", plain, 1,
			[]string{"3 of 3 voters ready", "CRITICAL ContainerNotReady: clients are cut off", "container backup has not been ready for 22m", "says: fatal: upload s3://logistics-etcd-backup: AccessDenied", "do not restart etcd"},
			[]string{"quorum is lost", "quorum may be lost"}},
		{"sidecar-image", "etcd/main", "2026-12-21T15:23:21Z", 1,
			[]string{"container backup-restore, which prepares etcd's start, cannot start, because image registry.example/etcdbrctl:v0.44.0 cannot be used", "kubectl describe pod main-0 "},
			[]string{"kubectl logs"}},
		{"druid-silent", "etcd-main", druid, 1,
			[]string{"3 of 3 voters ready", "DruidSilent: druid has not updated the status of the Etcd resource for 4h3m", "Generation 4 of the Etcd resource is pending"},
			[]string{"operation=reconcile", "OperationInProgress"}},
		{"young-claim-of-three", "etcd-main", druid, 0,
			[]string{"Healthy.", "NOTICE ClaimYoung: the PVC of etcd-main-1 was created 37m ago, but the cluster was created 190d ago", "Whether etcd has caught up with the other members is not verified"},
			[]string{"--live"}},
		{"young-claim-of-one", "etcd-main", druid, 1,
			[]string{"CRITICAL ClaimYoung: the PVC of etcd-main-0 was created 22m ago, but the cluster was created 190d ago", "no backup", "Look for the old volume"},
			[]string{"Healthy."}},
		{"quota", "sts/green-etcd", plain, 1,
			[]string{"Degraded. 2 of 3", "green-etcd-2: there is no pod green-etcd-2: the StatefulSet has been unable to create the pod for 3h4m: exceeded quota: team-green-compute, requested: limits.memory=2Gi"}, nil},
		{"missing-node", "sts/metering-etcd", plain, 1,
			[]string{"Degraded. 2 of 3", "can only be used on node bm-03, which does not exist", "Pending for 2d"}, nil},
	} {
		t.Run(tc.file, func(t *testing.T) {
			from := filepath.Join("testdata", "causes", tc.file+".yaml")
			got := here(t, "doctor", tc.cluster, "-f", from, "--now", tc.now)
			if got.code != tc.code {
				t.Errorf("exit code %d, want %d", got.code, tc.code)
			}
			for _, part := range tc.want {
				if !strings.Contains(got.stdout, part) {
					t.Errorf("the answer does not have %q", part)
				}
			}
			for _, part := range tc.not {
				if strings.Contains(got.stdout, part) {
					t.Errorf("the answer has %q", part)
				}
			}
			// Without --now it is the newest time in the file, a few seconds earlier.
			if itself := here(t, "doctor", tc.cluster, "-f", from, "-o", "jsonpath={range .findings[*]}{.severity} {.code} {end}"); itself.code != tc.code || itself.stdout != findingsOf(t, tc.cluster, from, tc.now) {
				t.Errorf("without --now: exit code %d, findings %s", itself.code, itself.stdout)
			}
			golden := strings.TrimSuffix(from, ".yaml") + ".golden"
			if os.Getenv("UPDATE_GOLDEN") != "" {
				if err := os.WriteFile(golden, []byte(got.stdout), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(golden)
			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff(string(want), got.stdout); d != "" {
				t.Errorf("%s (-want +got):\n%s", golden, d)
			}
		})
	}
}

func findingsOf(t *testing.T, cluster, file, now string) string {
	t.Helper()
	return here(t, "doctor", cluster, "-f", file, "--now", now, "-o", "jsonpath={range .findings[*]}{.severity} {.code} {end}").stdout
}
