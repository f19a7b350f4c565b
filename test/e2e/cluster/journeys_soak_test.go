//go:build soak

package cluster

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// sampleManifest returns config/samples/plain.yaml for a StatefulSet named main, after replacing pairs of texts.
func sampleManifest(t *testing.T, image string, pairs ...string) string {
	text := string(e2e.MustGet[[]byte](t)(os.ReadFile(e2e.RepoPath("config/samples/plain.yaml"))))
	text = regexp.MustCompile(`image: .*`).ReplaceAllString(text, "image: "+lab.Get(t).Image(t, image))
	return strings.NewReplacer(pairs...).Replace(strings.NewReplacer("plain", "main", "2Gi", "400Mi").Replace(text))
}

const newestEtcd = "etcd:" + lab.Etcd37

// beginSampleJourney applies a manifest, and writes a key.
func beginSampleJourney(t *testing.T, members int, manifest string, secrets ...string) *journey {
	l := lab.Get(t)
	j := beginJourney(t, &shapes.Cluster{Members: members, Lab: l, Namespace: l.Namespace(t), Name: "main", Ref: "sts/main", Secrets: secrets})
	j.apply(manifest)
	j.kubectl("wait", "sts/main", fmt.Sprint("--for=jsonpath={.status.readyReplicas}=", members), "--timeout=3m")
	j.kubectl("exec", "main-0", "--", "etcdctl", "put", "kept", "value")
	return j
}

func (j *journey) apply(manifest string) {
	file := filepath.Join(j.t.TempDir(), "manifest.yaml")
	e2e.NoError(j.t, os.WriteFile(file, []byte(manifest), 0o600))
	j.kubectl("apply", "-f", file)
}

func (j *journey) wantSampleIntact(flags ...string) {
	j.t.Helper()
	j.awaitDoctor(fmt.Sprintf("%d of %[1]d voters healthy", j.Members))
	for _, pod := range j.Pods() {
		if got := j.kubectl(append([]string{"exec", pod, "--", "etcdctl", "get", "kept", "--print-value-only"}, flags...)...); got != "value" {
			j.t.Errorf("%s has the value %q", pod, got)
		}
	}
}

// TestJourneyAbortedMove aborts a move before and after a member's point of no return, and then moves members whose rolling update is stuck.
func TestJourneyAbortedMove(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	writes, roll := startLedger(t, j.Cluster), "roll-volumes "+j.Ref+" --method rejoin --renew --soak=1s"
	checkZone := j.selectZone("a", "OnDelete")
	for _, at := range []struct {
		step   string
		member int
	}{{"LocateData", 2}, {"RemoveMember", 3}} {
		j.run(roll+" --wait=false --yes "+e2e.Patiently, 0)
		j.awaitTask(`.status.steps[?(@.name=="`+at.step+`")].name`, strings.TrimSpace(strings.Repeat(at.step+" ", at.member)))
		j.run("rollout abort "+j.Ref+" --yes", 0)
		j.awaitTask(".status.phase", "Aborted")
		j.WaitReady(t)
		wantKeys(t, j.Cluster, writes.grown(t))
	}
	checkZone()

	checkZone = j.selectZone("b", "RollingUpdate")
	j.awaitDoctor("where the pod cannot run")
	j.run(roll+" "+j.Pods()[2]+taskFlags, 0, "updateStrategy stays OnDelete")
	j.WaitReady(t)
	j.selectZone("b", "RollingUpdate")
	j.awaitDoctor("where the pod cannot run")
	j.run(roll+" --size 400Mi"+taskFlags, 0)
	checkZone()
	wantKeys(t, j.Cluster, writes.grown(t))
	if got := j.kubectl("get", "sts", j.Name, "-o", "jsonpath={.spec.updateStrategy.type}"); got != "RollingUpdate" {
		t.Errorf("the update strategy is %s", got)
	}
}

// TestJourneyUnconfirmedRestore stops a working cluster, does not confirm the restore, and follows the advice to start the members again.
func TestJourneyUnconfirmedRestore(t *testing.T) {
	t.Parallel()
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain}))
	writes := startLedger(t, j.Cluster)
	held := writes.grown(t)
	j.stop()
	out := j.run("restore "+j.Ref+" --timeout=10m", 2, "was aborted, because the restore was not confirmed", "still has zero replicas", "confirm with --yes")
	if strings.Contains(out, "rollout finish") {
		t.Error("the output advises confirming a task that is aborted")
	}
	j.kubectl("scale", j.Ref, "--replicas=3")
	j.WaitReady(t)
	wantKeys(t, j.Cluster, held)
}

// beginJourney returns a journey on three members with agents, whose controller already runs.
func (r *rollingCluster) beginJourney(t *testing.T) *journey {
	t.Helper()
	r.lab.LoadImages(t, "agent")
	return &journey{Cluster: &shapes.Cluster{Members: 3, Lab: r.lab, Namespace: r.namespace(), Name: "main", Ref: "sts/main"}, t: t}
}

// TestJourneyWithAgents moves members that have a keeper, with PVCs from the claim templates and then with PVCs that differ from them.
func TestJourneyWithAgents(t *testing.T) {
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{Version: lab.Etcd37})
	j := r.beginJourney(t)
	checkZone := j.selectZone("a", "OnDelete")
	j.run("roll-volumes main --renew --soak=1s"+taskFlags, 0, "Method: rejoin", "has to leave its node")
	checkZone()
	checkZone = j.selectZone("b", "OnDelete")
	refusal := j.run("roll-volumes main --keep-template --storage-class "+lab.ClassExpandable+taskFlags, 3)
	j.run(j.advised(refusal, "roll-volumes")+" --soak=1s"+taskFlags, 0, "equal on all members")
	checkZone()
}

// TestJourneyTwoOfFive repairs two members that have lost their volumes.
func TestJourneyTwoOfFive(t *testing.T) {
	t.Parallel()
	for name, image := range map[string]string{"new": newestEtcd, "old": "old-patch-etcd"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			j := beginSampleJourney(t, 5, sampleManifest(t, image, "replicas: 3", "replicas: 5",
				"--initial-cluster=", "--initial-cluster=main-3=http://main-3.main:2380,main-4=http://main-4.main:2380,"))
			time.Sleep(15 * time.Second) // Younger PVCs look like those of the first start.
			j.kubectl("delete", "pvc", "data-main-1", "data-main-3", "--wait=false")
			j.kubectl("delete", "pod", "main-1", "main-3")
			j.awaitDoctor("replace sts/main main-1")
			if name == "old" {
				remove := j.advised(j.run("replace main-1"+taskFlags, 3), "remove-member")
				j.run(remove+" --yes --snapshot "+filepath.Join(t.TempDir(), "before.db"), 0)
			}
			j.run("replace main-1 --soak=1s"+taskFlags, 0)
			j.awaitDoctor("replace sts/main main-3")
			j.run("replace main-3 --soak=1s"+taskFlags, 0)
			j.wantSampleIntact()
		})
	}
}

// TestJourneyUpgradeUnderOwner reverts an upgrade's changes as Argo CD does with an administrator's permissions.
func TestJourneyUpgradeUnderOwner(t *testing.T) {
	t.Parallel()
	j := beginSampleJourney(t, 3, sampleManifest(t, "etcd:"+lab.Etcd36))
	j.kubectl("annotate", "sts/main", "argocd.argoproj.io/tracking-id=etcd:apps/StatefulSet:ns/main")
	pods := func() string {
		return j.kubectl("get", "pods", "-l", "app=main", "-o", "jsonpath={.items[*].metadata.uid}")
	}
	image, before := j.Lab.Image(t, newestEtcd), pods()
	upgrade := "upgrade main --soak=1s --wait=false --yes --image " + image + " " + e2e.Patiently
	old := j.kubectl("get", "sts/main", "-o", "jsonpath={.spec.template.spec.containers[0].image}")

	j.run(upgrade, 0)
	j.kubectl("wait", "sts/main", "--for=jsonpath={.spec.template.spec.containers[0].image}="+image, "--timeout=3m")
	j.kubectl("set", "image", "sts/main", "etcd="+old)
	j.awaitTask(".status.message", "argocd app set etcd --sync-policy none")
	j.run("rollout abort main --yes", 0)
	j.awaitTask(".status.phase", "Aborted")
	if pods() != before {
		t.Error("a pod was replaced, although the owner had reverted the image")
	}

	j.run(upgrade, 0)
	j.awaitTask(".status.reason", v1alpha1.TaskReasonFinishNotConfirmed)
	before = pods()
	revert := []string{"patch", "sts/main", "-p", `{"spec":{"updateStrategy":{"type":"RollingUpdate"}}}`}
	j.kubectl("create", "rolebinding", "argo", "--clusterrole=cluster-admin", "--serviceaccount=argocd:controller")
	if out, err := j.Lab.TryKubectl(t.Context(), append(revert, "-n", j.Namespace, "--as=system:serviceaccount:argocd:controller")...); !strings.Contains(fmt.Sprint(out, err), "must stay OnDelete") {
		t.Errorf("the policy lets a ServiceAccount revert the strategy: %s %v", out, err)
	}
	j.kubectl(revert...)
	j.awaitTask(".status.reason", v1alpha1.TaskReasonOwnerNotPaused)
	j.kubectl("wait", "sts/main", "--for=jsonpath={.spec.updateStrategy.type}=OnDelete")
	j.wantSampleIntact()
	if pods() != before {
		t.Error("Kubernetes has replaced the last member")
	}
	j.kubectl("annotate", "sts/main", v1alpha1.AnnotationOwnerPaused+"="+j.kubectl("get", "sts/main", "-o", "jsonpath={.metadata.uid}"))
	j.awaitTask(".status.reason", v1alpha1.TaskReasonFinishNotConfirmed)
	j.run("rollout finish main", 0)
	j.awaitTask(".status.phase", "Succeeded")
	j.wantSampleIntact()
}

// TestJourneyOwnTemplate upgrades after the user has changed the template, as docs/reference/etcd-versions.md advises for a shell command.
func TestJourneyOwnTemplate(t *testing.T) {
	t.Parallel()
	j := beginSampleJourney(t, 3, sampleManifest(t, "etcd:"+lab.Etcd36))
	j.apply(sampleManifest(t, newestEtcd, "  replicas: 3\n", "  replicas: 3\n  updateStrategy: {type: OnDelete, rollingUpdate: null}\n",
		"        env:\n", "        - --snapshot-count=20000\n        env:\n"))
	j.run("upgrade main --soak=1s --wait=false --yes --image "+j.Lab.Image(t, newestEtcd)+" "+e2e.Patiently, 0)
	j.awaitTask(".status.reason", v1alpha1.TaskReasonFinishNotConfirmed)
	j.run("rollout finish main", 0)
	j.awaitTask(".status.phase", "Succeeded")
	j.wantSampleIntact()
}

// TestJourneyOtherPassword restores a snapshot into a cluster whose Secret has a new password, and whose quota is too small.
func TestJourneyOtherPassword(t *testing.T) {
	t.Parallel()
	j := beginSampleJourney(t, 3, "{apiVersion: v1, kind: Secret, metadata: {name: root}, stringData: {password: old}}\n---\n"+
		sampleManifest(t, newestEtcd, "        env:\n", "        env:\n        - {name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: root, key: password}}}\n"), "root")
	for _, command := range []string{"user add root:old", "user grant-role root root", "auth enable"} {
		j.kubectl(strings.Fields("exec main-0 -- etcdctl " + command)...)
	}
	file := filepath.Join(t.TempDir(), "old.db")
	j.run("snapshot main --to "+file+" "+e2e.Patiently, 0)
	restore := "restore main --allow-data-loss --yes --from " + file
	j.run(restore, 3, "--from "+file, "kubectl scale statefulset main")
	j.kubectl("patch", "secret", "root", "-p", `{"stringData":{"password":"new"}}`)
	j.kubectl("create", "quota", "claims", "--hard=persistentvolumeclaims=4")
	j.kubectl("scale", "sts/main", "--replicas=0")
	j.kubectl("wait", "pods", "-l", "app=main", "--for=delete", "--timeout=2m")
	j.run(restore, 3, "raise its limits to persistentvolumeclaims=6")
	j.kubectl("patch", "quota", "claims", "-p", `{"spec":{"hard":{"persistentvolumeclaims":6}}}`)

	ended := make(chan e2e.Result, 1)
	go func() { ended <- j.Plugin(t, strings.Fields(restore+" --timeout=10m")...) }()
	const cure = "Put the password of that time into Secret root"
	j.awaitTask(".status.message", cure)
	time.Sleep(3 * time.Second) // The command polls the task.
	j.kubectl("patch", "secret", "root", "-p", `{"stringData":{"password":"old"}}`)
	if r := <-ended; r.Code != 0 || !strings.Contains(r.Stderr, cure) {
		t.Errorf("the restore ends with exit code %d, or does not print the fix", r.Code)
	}
	j.wantSampleIntact("--user=root:old")
}

// TestJourneyPastObstacles removes the obstacles that a plan names, and then gives the templates a class that only the PVCs had.
func TestJourneyPastObstacles(t *testing.T) {
	t.Parallel()
	j := beginSampleJourney(t, 3, sampleManifest(t, newestEtcd, "  replicas: 3\n", "  replicas: 3\n  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}\n")+`---
{apiVersion: v1, kind: LimitRange, metadata: {name: sizes}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 450Mi}}]}}
`)
	j.kubectl("create", "quota", "storage", "--hard=requests.storage=1300Mi")
	j.kubectl("wait", "quota/storage", `--for=jsonpath={.status.used.requests\.storage}=1200Mi`)
	roll := "roll-volumes main --soak=1s --size 500Mi --storage-class " + lab.ClassExpandable
	j.run("plan "+roll+" "+e2e.Patiently, 3, "whenDeleted", "LimitRange sizes allows PVCs of at most 450Mi", "needs 700Mi more. Raise that limit to at least 1900Mi")
	j.kubectl("delete", "limitrange", "sizes")
	j.kubectl("patch", "quota", "storage", "-p", `{"spec":{"hard":{"requests.storage":"1900Mi"}}}`)
	j.run(roll+" --keep-template"+taskFlags, 0)

	j.kubectl("patch", "sts/main", "-p", `{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain"}}}`)
	j.kubectl("annotate", "sts/main", "meta.helm.sh/release-name=main")
	j.run("roll-volumes main --soak=1s --size 600Mi --keep-template=false"+taskFlags, 0, "storageClassName: "+lab.ClassExpandable, "helm rollback")
	if got := j.kubectl("get", "sts/main", "-o", "jsonpath={.spec.volumeClaimTemplates[0].spec.storageClassName}"); got != lab.ClassExpandable {
		t.Errorf("the claim template has the class %q", got)
	}
	j.wantSampleIntact()
}

func (j *journey) followRunbook(name string, names map[string]string) {
	bin := j.t.TempDir()
	e2e.BuildCommand(j.t, bin, "kubectl-etcdmember")
	b := newRunbook(j.t, runbooks+name, j.Namespace, j.Lab.Kubeconfig(), "main")
	maps.Copy(b.names, names)
	b.useDocumentedRoles(j.Lab)
	b.run(bin)
	j.wantSampleIntact()
}

func TestRunbookOtherNodes(t *testing.T) {
	t.Parallel()
	manifest := sampleManifest(t, newestEtcd, "      containers:\n", "      nodeSelector: {topology.kubernetes.io/zone: a}\n      containers:\n")
	j := beginSampleJourney(t, 3, manifest)
	j.run("adopt main", 0)
	j.followRunbook("other-nodes", map[string]string{"--renew": "--renew --soak=1s"})
}

func TestRunbookEmptyDir(t *testing.T) {
	t.Parallel()
	withoutClaims, _, _ := strings.Cut(sampleManifest(t, newestEtcd), "  volumeClaimTemplates:")
	file := filepath.Join(t.TempDir(), "new.yaml")
	e2e.NoError(t, os.WriteFile(file, []byte(sampleManifest(t, newestEtcd, "replicas: 3", "replicas: 0")), 0o600))
	beginSampleJourney(t, 3, withoutClaims+"      volumes: [{name: data, emptyDir: {}}]\n").followRunbook("emptydir", map[string]string{"with-volumes.yaml": file})
}

// TestJourneyFromVolumeSnapshot loses all volumes after 'archive' has taken VolumeSnapshots. The lab has no CSI driver, so SNAPSHOT_STORAGE_CLASS
// must name the class of a driver that you have added, together with external-snapshotter and a default VolumeSnapshotClass.
func TestJourneyFromVolumeSnapshot(t *testing.T) {
	class := os.Getenv("SNAPSHOT_STORAGE_CLASS")
	if class == "" {
		t.Skip("SNAPSHOT_STORAGE_CLASS is not set")
	}
	t.Parallel()
	j := beginSampleJourney(t, 3, sampleManifest(t, newestEtcd, "      accessModes:", "      storageClassName: "+class+"\n      accessModes:"))
	j.run("archive main"+taskFlags, 0)
	name := j.kubectl("get", "volumesnapshots", "-o", "jsonpath={.items[0].metadata.name}")
	j.run("archive verify "+name+" --agent-image "+j.Lab.Image(t, "agent"), 0, "--from archive="+name)
	j.kubectl("scale", "sts/main", "--replicas=0")
	j.kubectl("delete", "pvc", "--all")

	j.run(j.advised(j.run("plan restore main --timeout=5m", 3, "at least revision 2"), "restore")+" --allow-data-loss --yes --timeout=10m", 0)
	j.wantSampleIntact()
	if claims := strings.Fields(j.kubectl("get", "pvc", "-o", "name")); len(claims) != 3 {
		t.Errorf("the PVCs are %q, want only those of the members", claims)
	}
}
