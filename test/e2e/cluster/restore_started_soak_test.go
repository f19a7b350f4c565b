//go:build soak

package cluster

import (
	"context"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// returnWithTemplate returns a cluster to a snapshot. Only the restored members get the patched pod template.
func returnWithTemplate(t *testing.T, patch string) (*rollingCluster, e2e.Result) {
	t.Helper()
	r := startRollingPlain(t, lab.Etcd37, func(set *appsv1.StatefulSet) {
		set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	})
	from, w := r.saveEarlierData(t)
	w.Stop()
	r.kubectlHere(t, "patch", "sts", "main", "-p", `{"spec":{"template":{"spec":`+patch+`}}}`)
	run := r.plugin(t, "restore", "main", "--yes", "--from", from, "--allow-downtime", "--allow-data-loss")
	t.Logf("restore:\n%s%s", run.Stderr, run.Stdout)
	return r, run
}

func wantWords(t *testing.T, run e2e.Result, code int, words ...string) {
	t.Helper()
	output := strings.Join(strings.Fields(run.Stderr+run.Stdout), " ")
	if run.Code != code || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(output, w) }) {
		t.Errorf("the exit code is %d, want %d and %q", run.Code, code, words)
	}
}

// TestRestoreWithLateProbe has the readiness delay of Bitnami's chart.
func TestRestoreWithLateProbe(t *testing.T) {
	t.Parallel()
	r, run := returnWithTemplate(t, `{"containers":[{"name":"etcd","readinessProbe":{"initialDelaySeconds":60}}]}`)
	ready := r.kubectlHere(t, "get", "pods", "main-0", "main-1", "main-2", "-o", "jsonpath={.items[*].status.containerStatuses[*].ready}")
	if !strings.Contains(ready, "true") {
		t.Errorf("the command has ended, and no pod is ready: %s", ready)
	}
	wantWords(t, run, 0, "Restart all clients")
	r.wantKeys(t, false)
}

// TestRestoreWithBrokenProbe has a readiness probe that never passes.
func TestRestoreWithBrokenProbe(t *testing.T) {
	t.Parallel()
	r, run := returnWithTemplate(t, `{"containers":[{"name":"etcd","readinessProbe":{"httpGet":{"path":"/typo"}}}]}`)
	wantWords(t, run, 1, "container etcd of pod main-0", "Do not restore again, because the cluster is restored")
	r.wantNothingLeft(t, r.lastTask(t))
	for name, claim := range r.claims(t) {
		policy := r.kubectlHere(t, "get", "pv", claim.Spec.VolumeName, "-o", "jsonpath={.spec.persistentVolumeReclaimPolicy}")
		if policy != string(corev1.PersistentVolumeReclaimDelete) {
			t.Errorf("the new volume of %s has policy %s, not that of its class", name, policy)
		}
	}
}

// TestRestoreWithCorrectedTemplate follows the advice to correct the template while main-0 crashes, and the other two
// members serve. The update strategy has no rollingUpdate block, as in many charts.
func TestRestoreWithCorrectedTemplate(t *testing.T) {
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37, func(set *appsv1.StatefulSet) {
		set.Spec.UpdateStrategy.Type = appsv1.RollingUpdateStatefulSetStrategyType
		// etcd reads its key only when it starts.
		pod, container := &set.Spec.Template.Spec, &set.Spec.Template.Spec.Containers[0]
		container.Command = slices.Insert(container.Command, 1, "--auth-token=jwt,sign-method=HS256,priv-key=/keys/$(POD_NAME)")
		container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{Name: "keys", MountPath: "/keys"})
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: "keys", ConfigMap: &corev1.ConfigMapVolumeSource{Name: "keys"}})
		lab.Get(t).Kubectl(t, "create", "configmap", "keys", "-n", set.Namespace,
			"--from-literal=main-0=k", "--from-literal=main-1=k", "--from-literal=main-2=k")
	})
	readStrategy := func() string { return r.kubectlHere(t, "get", "sts", "main", "-o", "jsonpath={.spec.updateStrategy}") }
	strategy := readStrategy()
	r.snapshotsOnClaim(t)
	r.kubectlHere(t, "patch", "configmap", "keys", "--type=json", "-p", `[{"op":"remove","path":"/data/main-0"}]`)
	name := r.askReturn(t).Name
	r.kubectlHere(t, "patch", "etcdmembertask", name, "--type=merge", "-p", `{"spec":{"finish":true}}`)
	r.reaches(t, name, "the advice", func(task *v1alpha1.EtcdMemberTask) bool {
		return strings.Contains(task.Status.Message, "for example in the pod template")
	})
	r.kubectlHere(t, "wait", "--for=condition=Ready", "--timeout=2m", "pod/main-1", "pod/main-2")

	w := r.write(t)
	w.WriteFor(t, 0)
	r.kubectlHere(t, "patch", "sts", "main", "--type=json", "-p", `[{"op":"replace",
		"path":"/spec/template/spec/containers/0/command/1","value":"--auth-token=jwt,sign-method=HS256,priv-key=/keys/main-1"}]`)
	e2e.WaitFor(t, rollWithin, "main-0 has the corrected template", func(context.Context) error {
		revisions := strings.Fields(r.kubectlHere(t, "get", "pods", "main-0", "main-1", "main-2", "--ignore-not-found", "-o",
			"jsonpath={.items[*].metadata.labels.controller-revision-hash}"))
		want := r.kubectlHere(t, "get", "sts", "main", "-o", "jsonpath={.status.updateRevision}")
		if i := slices.Index(revisions, want); i > 0 {
			t.Fatalf("a member that served was replaced before main-0: %v", revisions)
		} else if i < 0 {
			return e2e.ErrNotYet
		}
		return nil
	})
	task := r.follow(t, name, rollWithin, nil)
	if task.Status.Phase != v1alpha1.TaskSucceeded {
		t.Fatalf("the task is %s: %s", task.Status.Phase, task.Status.Message)
	}
	r.kubectlHere(t, "rollout", "status", "sts/main", "--timeout=3m")
	r.etcd.WaitReady(t)
	w.Want(t, "writes after the correction", quorumGap)
	set := r.kubectlHere(t, "get", "sts", "main", "-o", "yaml", "--show-managed-fields")
	if now := readStrategy(); now != strategy || strings.Contains(set, "added-partition") {
		t.Errorf("the update strategy was %s, and the StatefulSet is now:\n%s", strategy, set)
	}
}
