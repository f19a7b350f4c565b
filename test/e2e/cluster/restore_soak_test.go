//go:build soak

package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// askRestore creates a confirmed task that restores the newest member's data.
func (r *rollingCluster) askRestore(t *testing.T, fenced ...string) *v1alpha1.EtcdMemberTask {
	t.Helper()
	r.lab.LoadImages(t, "agent")
	return r.ask(t, `{"restore": {"source": "Survivor", "archive": {"mode": "RetainVolume"}}}`, func(task *v1alpha1.EtcdMemberTask) {
		task.Spec.Finish, task.Spec.Config.Restore.Fenced = new(true), fenced
		task.Spec.Config.Restore.AllowDataLoss = new(len(fenced) > 0) // their volumes can't be read
	})
}

// oneInEachZone has the members run in different zones.
func oneInEachZone(set *appsv1.StatefulSet) {
	set.Spec.Template.Spec.Affinity = nil
	set.Spec.Template.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{
		MaxSkew: 1, TopologyKey: corev1.LabelTopologyZone, WhenUnsatisfiable: corev1.DoNotSchedule, LabelSelector: set.Spec.Selector,
	}}
}

// TestRestoreKilled restores the data of member 2 while the controller is killed after every step. No old file changes, and the members are spread as before.
func TestRestoreKilled(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd35, oneInEachZone)
	if r.etcd.Leader(t) != "main-2" { // the leader has every acknowledged write
		r.follow(t, r.ask(t, `{"moveLeader": {"to": "main-2"}}`).Name, rollWithin, nil)
	}
	w := r.write(t)
	time.Sleep(2 * time.Second)
	r.corrupt(t, lab.DBPath, "main-0", "main-1")
	r.lab.Kill(t, r.namespace(), "main-2", lab.EtcdContainer, syscall.SIGKILL)
	w.Stop()
	var volumes []string
	for _, claim := range r.claims(t) {
		volumes = append(volumes, claim.Spec.VolumeName)
	}
	r.etcd.Scale(t, 0) // or etcd itself would change its files
	r.lab.Kubectl(t, "wait", "-n", r.namespace(), "--for=delete", "--timeout=2m", "pod/main-0", "pod/main-1", "pod/main-2")
	r.etcd.Replicas = 3
	unchanged, task, seen, kills := r.unchanged(t, volumes...), r.askRestore(t), 0, 0
	for end := time.Now().Add(2 * rollWithin); !task.Status.Phase.Finished() && time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if task = r.lastTask(t); len(task.Status.Steps) > seen {
			r.killController(t)
			seen, kills = len(task.Status.Steps), kills+1
		}
	}
	t.Logf("the controller was killed %d times in %d steps", kills, seen)
	if task.Status.Phase != v1alpha1.TaskSucceeded || task.Status.Restore.Source != "main-2" {
		t.Fatalf("%+v", task.Status)
	}
	if kills < seen*3/4 { // two steps can follow each other faster than a kill
		t.Error("the controller was not killed after most steps")
	}
	unchanged()
	r.etcd.WaitReady(t)
	r.finish(t, w)
	r.wantEqual(t)
}

// TestRestoreMounts restores a cluster whose claims only one pod can use, and whose class provisions at once, by now on another node.
func TestRestoreMounts(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	classes := lab.Get(t).Client().StorageV1().StorageClasses()
	standard := e2e.MustGet[*storagev1.StorageClass](t)(classes.Get(t.Context(), lab.ClassStandard, metav1.GetOptions{}))
	name := fmt.Sprint("immediate-", time.Now().Unix())
	provisionOn := func(node string) {
		standard.Parameters["node"] = node
		_, err := classes.Create(t.Context(), &storagev1.StorageClass{
			Name: name, Provisioner: standard.Provisioner, Parameters: standard.Parameters,
		}, metav1.CreateOptions{})
		e2e.NoError(t, err)
	}
	remove := func() { e2e.NoError(t, classes.Delete(context.Background(), name, metav1.DeleteOptions{})) }
	provisionOn("node1")
	t.Cleanup(remove)
	r := startRollingPlain(t, lab.Etcd37, func(set *appsv1.StatefulSet) {
		claim := &set.Spec.VolumeClaimTemplates[0].Spec
		claim.StorageClassName, claim.AccessModes = &name, []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOncePod}
	})
	remove()
	provisionOn("node2")
	id, w := r.identity(t), r.write(t)
	time.Sleep(2 * time.Second)
	survivor := r.etcd.Leader(t)
	r.corrupt(t, lab.DBPath, r.followers(t)...)
	w.Stop()
	r.lab.LoadImages(t, "agent")
	r.refused(t, "To let the task read the data first, scale the StatefulSet to zero") // no second pod can mount these claims
	r.restore(t, survivor, id, "--allow-data-loss")
	r.finish(t, w)
}

// TestRestoreRefusals: what only a pod can find out is refused before a member is stopped.
func TestRestoreRefusals(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	r.lab.LoadImages(t, "agent")
	other := r.lab.StartEtcd(t, r.lab.Namespace(t), lab.EtcdOptions{Replicas: 1, Version: lab.Etcd36})
	foreign, truncated := filepath.Join(t.TempDir(), "foreign.db"), filepath.Join(t.TempDir(), "truncated.db")
	stream, err := other.Client(t).SnapshotWithVersion(t.Context())
	e2e.NoError(t, err)
	data := e2e.MustGet[[]byte](t)(io.ReadAll(stream.Snapshot))
	e2e.NoError(t, errors.Join(stream.Snapshot.Close(), os.WriteFile(foreign, data, 0o600), os.WriteFile(truncated, data[:len(data)/2], 0o600)))
	survivor := r.etcd.Leader(t)
	r.corrupt(t, lab.DBPath, r.followers(t)...)
	pod := r.etcd.GetPod(t, survivor).UID
	newer, _ := r.lab.EtcdImage(t, lab.Etcd37)
	r.refused(t, "the image has etcd 3.7, but the cluster uses etcd 3.6", "--image", newer)
	r.refused(t, "the image has etcd 3.7", "--image", newer, "--from", "file="+foreign, "--allow-data-loss")
	r.refused(t, "the snapshot belongs to another cluster", "--from", "file="+foreign, "--allow-data-loss")
	r.refused(t, "the snapshot is incomplete", "--from", "file="+truncated, "--allow-data-loss")
	r.refused(t, v1alpha1.TaskReasonNotFenced, "--fenced", survivor)
	r.lab.Kubectl(t, "annotate", "sts/main", "-n", r.namespace(), v1alpha1.AnnotationClaims+`={"size":"100Mi"}`)
	r.refused(t, v1alpha1.TaskReasonNoRoom)
	r.wantNothingLeft(t, r.lastTask(t))
	if r.etcd.GetPod(t, survivor).UID != pod {
		t.Errorf("%s was stopped", survivor)
	}
}

// TestRestoreFenced loses a node, on which a member runs on. It stops a kubelet, so that no other test can run meanwhile.
func TestRestoreFenced(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	r := startRollingPlain(t, lab.Etcd37, func(set *appsv1.StatefulSet) {
		oneInEachZone(set)
		set.Spec.Template.Spec.TopologySpreadConstraints[0].NodeTaintsPolicy = new(corev1.NodeInclusionPolicyHonor)
	})
	id, w := r.identity(t), r.write(t)
	time.Sleep(2 * time.Second)
	survivor, followers := r.etcd.Leader(t), r.followers(t)
	if r.etcd.GetPod(t, followers[0]).Spec.NodeName == r.etcd.GetPod(t, r.controller).Spec.NodeName {
		slices.Reverse(followers)
	}
	lost := r.etcd.GetPod(t, followers[0])
	r.lab.LoadImages(t, "agent")
	frozen := r.lab.Freeze(t, r.namespace(), lost.Name, lab.EtcdContainer)
	r.lab.StopComponent(t, "kubelet-"+lost.Spec.NodeName)
	r.corrupt(t, lab.DBPath, followers[1])
	w.Stop()
	r.lab.Kubectl(t, "wait", "--for=condition=Ready=Unknown", "--timeout=2m", "node/"+lost.Spec.NodeName)
	r.refused(t, v1alpha1.TaskReasonNotFenced)

	before := r.claims(t)
	task := r.follow(t, r.askRestore(t, lost.Name).Name, rollWithin, func(task *v1alpha1.EtcdMemberTask) {
		if frozen != nil && len(steps(task, restore.RebuildSource)) > 0 { // its pod is deleted by now
			frozen.Heal(t)
			frozen = nil
		}
	})
	if task.Status.Phase != v1alpha1.TaskFailed || task.Status.Reason != v1alpha1.TaskReasonNotFenced || !slices.Equal(steps(task, restore.ForgetPod), []string{lost.Name}) {
		t.Fatalf("the fenced member has not stopped the task: %+v", task.Status)
	}
	for name, claim := range r.claims(t) {
		if claim.UID != before[name].UID {
			t.Errorf("claim %s was replaced", name)
		}
	}
	// Now the node is switched off.
	container := strings.TrimPrefix(lost.Status.ContainerStatuses[0].ContainerID, "containerd://")
	r.lab.Exec(t, "ctr", "--address", "/run/"+lost.Spec.NodeName+"/containerd.sock", "-n", "k8s.io", "tasks", "kill", "-s", "KILL", container)
	r.refused(t, v1alpha1.TaskReasonNotFenced) // its pod is gone, which proves nothing
	r.refused(t, "the data of "+lost.Name+" is unknown", "--fenced", lost.Name)
	r.restore(t, survivor, id, "--fenced", lost.Name, "--allow-data-loss")
	r.finish(t, w)
}

// TestRestorePodAffinity restores members that must share a node. The members start only if all new local volumes are on one node.
func TestRestorePodAffinity(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37, func(set *appsv1.StatefulSet) {
		together := []corev1.PodAffinityTerm{{LabelSelector: set.Spec.Selector, TopologyKey: corev1.LabelHostname}}
		set.Spec.Template.Spec.Affinity = &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: together}}
		set.Spec.Template.Spec.TopologySpreadConstraints = nil
	})
	id, w := r.identity(t), r.write(t)
	w.WriteFor(t, 2*time.Second)
	survivor := r.etcd.Leader(t)
	r.corrupt(t, lab.DBPath, r.followers(t)...)
	w.Stop()
	r.restore(t, survivor, id)
	r.finish(t, w)
}
