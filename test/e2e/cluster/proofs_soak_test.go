//go:build soak

package cluster

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// Clusters that look healthy, and that a task would harm without safety rules 22 and 23. Each test also takes the way out that the refusal names.

const moveClass = "roll-volumes main --storage-class=" + lab.ClassExpandable + " --size=384Mi" + unattended

// TestProofWrongLeader: a value that has changed on the leader's disk does not spread, and prune keeps the volume that differs.
func TestProofWrongLeader(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	// As in an older cluster, a learner gets the leader's database, and not its WAL.
	r := startRolling(t, lab.EtcdOptions{ExtraArgs: []string{"--snapshot-count=20", "--snapshot-catchup-entries=10"}})
	r.fill(t)
	leader := r.etcd.Leader(t)
	r.lab.CorruptDB(t, r.namespace(), leader, lab.Corruption{Kind: lab.CorruptValue, From: []byte(soundValue), To: []byte(anotherValue)})
	r.wantValue(t, leader, anotherValue)
	writer := r.write(t) // only now: a commit could have copied the page while it was changed
	differing, untouched := r.claims(t)[r.etcd.Claim(r.ordinal(leader))].Spec.VolumeName, r.untouched(t)

	advice := "replace " + leader + " -n " + r.namespace()
	r.says(t, moveClass+" --method=rejoin", 3, "DataDiffers", advice)
	r.says(t, "replace "+r.followers(t)[0]+unattended, 3, "DataDiffers", advice)
	r.says(t, moveClass+" --method=copy --compare-first", 3, "DataDiffers")
	untouched()
	r.says(t, advice+unattended, 0, "differed from the majority's data")
	r.says(t, moveClass+" --method=rejoin", 0, "Method: rejoin")
	for _, pod := range r.etcd.Pods() {
		r.wantValue(t, pod, soundValue)
	}
	r.serving(t, "all members serve")
	r.says(t, "archive prune main --older-than=0 --live --yes", 0)
	e2e.WaitFor(t, e2e.Settled, "only the volume that differs is kept", func(context.Context) error {
		if got := strings.Fields(r.plugin(t, "archive", "list", "main", "-o", "name").Stdout); len(got) != 1 || !strings.HasSuffix(got[0], differing) {
			return fmt.Errorf("got %v, want %s", got, differing)
		}
		return nil
	})
	r.finish(t, writer)
}

// TestProofWrongLeaderAndLostVolume: an agent does not make a wrong leader the majority, and the way out works.
func TestProofWrongLeaderAndLostVolume(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	r.fill(t)
	followers := r.followers(t)
	lost, sound := followers[0], followers[1]
	r.lab.CorruptDB(t, r.namespace(), r.etcd.Leader(t), lab.Corruption{Kind: lab.CorruptValue, From: []byte(soundValue), To: []byte(anotherValue)})
	r.kubectlHere(t, "delete", "--wait=false", "pvc/"+r.etcd.Claim(r.ordinal(lost)), "pod/"+lost)
	e2e.WaitFor(t, 2*time.Minute, "the empty member waits", func(context.Context) error {
		if got := r.kubectlHere(t, "get", "etcdmember", lost, "-o", "jsonpath={.status.conditions}"); !strings.Contains(got, "HashesDiffer") {
			return fmt.Errorf("its conditions are %s", got)
		}
		return nil
	})
	r.kubectlHere(t, "scale", "sts/main", "--replicas=0")
	r.life.expectRestored()
	r.says(t, "restore main --yes --allow-data-loss --from member="+sound, 0)
	for _, pod := range r.etcd.Pods() {
		r.wantValue(t, pod, soundValue)
	}
}

// TestProofPendingTemplate: neither --force-new-cluster, nor a missing Secret, nor another minor version is rolled out in passing.
func TestProofPendingTemplate(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	newer := r.lab.Image(t, "etcd:"+lab.Etcd37)
	writer, untouched := r.write(t), r.untouched(t)

	r.says(t, "plan upgrade main --set-flag quota-backend-bytes=8 --image "+newer, 3, "stops all writes")
	r.changeEtcd(t, `"env":[{"name":"ETCD_FORCE_NEW_CLUSTER","value":"true"}]`)
	r.says(t, "roll-pods main"+unattended, 3, "--force-new-cluster")
	if task := r.follow(t, r.ask(t, `{"rollPods": {}}`).Name, time.Minute, nil); task.Status.Reason != v1alpha1.TaskReasonNextPodDiffers {
		t.Errorf("a task without a plan has ended with %s, want NextPodDiffers", task.Status.Reason)
	}
	r.changeEtcd(t, `"env":[{"name":"ETCD_FORCE_NEW_CLUSTER","$patch":"delete"},{"name":"ETCD_MAX_WALS","value":"7"}],"envFrom":[{"secretRef":{"name":"extra"}}]`)
	r.says(t, "roll-pods main"+unattended, 3, "lacks Secret extra")
	untouched()
	r.kubectlHere(t, "create", "secret", "generic", "extra")
	r.kubectlHere(t, "create", "quota", "full", "--hard=pods=4") // the members and the controller
	r.says(t, "roll-pods main"+unattended, 0, "--max-wals (unset) -> 7", "not checked for the replacement pod: Secret extra")
	r.kubectlHere(t, "delete", "quota", "full")
	r.etcd.WaitReady(t)

	untouched = r.untouched(t)
	r.kubectlHere(t, "delete", "secret", "extra")
	r.says(t, moveClass, 3, "lacks Secret extra")
	r.changeEtcd(t, `"envFrom":null,"image":"`+newer+`"`)
	advice := "upgrade sts/main -n " + r.namespace() + " --image " + newer
	for _, command := range []string{moveClass, "roll-pods main" + unattended, "replace main-1" + unattended} {
		r.says(t, command, 3, advice)
	}
	untouched()
	r.says(t, advice+" --finish"+unattended, 0)
	for pod, got := range r.versions(t) {
		if got != lab.Etcd37 {
			t.Errorf("%s runs etcd %s, want %s", pod, got, lab.Etcd37)
		}
	}
	r.finish(t, writer)
}

// TestProofLaterPolicies: the only member runs on while a policy or a quota would keep it from coming back. It has etcd-druid's slow probe.
func TestProofLaterPolicies(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{Replicas: 1, Mutate: func(set *appsv1.StatefulSet) {
		spec := &set.Spec.Template.Spec
		spec.InitContainers[0].SecurityContext = &corev1.SecurityContext{Capabilities: &corev1.Capabilities{Add: []corev1.Capability{"CHOWN"}}}
		spec.Containers[0].ReadinessProbe.InitialDelaySeconds, spec.Containers[0].ReadinessProbe.PeriodSeconds = 15, 5
	}})
	writer, untouched := r.write(t), r.untouched(t)
	const move = moveClass + " --allow-downtime"
	enforce := func(level string) {
		r.lab.Kubectl(t, "label", "--overwrite", "namespace", r.namespace(), "pod-security.kubernetes.io/enforce="+level)
	}
	r.says(t, move+" --max-downtime=10s", 3, "to become ready")
	enforce("restricted")
	r.says(t, move, 3, "violates PodSecurity")
	enforce("privileged")

	// The old claim is below this minimum, and the new one is not.
	limits := &corev1.LimitRange{Name: "later", Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{
		{Type: corev1.LimitTypePersistentVolumeClaim, Min: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("300Mi")}},
	}}}
	e2e.MustGet[*corev1.LimitRange](t)(r.lab.Client().CoreV1().LimitRanges(r.namespace()).Create(t.Context(), limits, metav1.CreateOptions{}))
	r.says(t, strings.Replace(move, "--timeout=5m", "--wait=false", 1), 0)
	name := r.lastTask(t).Name
	await := func(reason string) {
		r.kubectlHere(t, "wait", e2e.TasksCRD+"/"+name, "--for=jsonpath={.status.reason}="+reason, "--timeout=2m")
	}
	await(v1alpha1.TaskReasonCopying)
	r.kubectlHere(t, "create", "quota", "storage", "--hard=requests.storage=200Mi")
	await(v1alpha1.TaskReasonNextPodFails)
	untouched()
	r.kubectlHere(t, "patch", "quota", "storage", "-p", `{"spec":{"hard":{"requests.storage":"384Mi"}}}`) // only the new claim fits
	task := r.follow(t, name, 4*time.Minute, nil)
	if task.Status.Phase != v1alpha1.TaskSucceeded {
		t.Fatalf("the task has ended as %s, want Succeeded", task.Status.Phase)
	}
	r.etcd.WaitReady(t)
	ready := e2e.MustGet[time.Time](t)(time.Parse(time.RFC3339,
		r.kubectlHere(t, "get", "pod/main-0", "-o", `jsonpath={.status.conditions[?(@.type=="Ready")].lastTransitionTime}`)))
	var announced time.Duration
	for _, s := range task.Status.Steps {
		if found := regexp.MustCompile(`down for about (\w+)`).FindStringSubmatch(s.Message); found != nil {
			announced = e2e.MustGet[time.Duration](t)(time.ParseDuration(found[1]))
			t.Logf("a downtime of %s was announced, and the pod was ready after %s", announced, ready.Sub(s.RecordedAt.Time).Round(time.Second))
		}
	}
	if announced < 15*time.Second {
		t.Errorf("a downtime of %s was announced, want at least the probe's delay of 15s", announced)
	}
	r.finish(t, writer)
}

// TestProofRestore: a restore stops no member while the next pods would be denied, or would each found a cluster.
func TestProofRestore(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	writer := r.write(t)
	writer.WriteFor(t, time.Second)
	writer.Stop()
	r.etcd.WaitWritten(t)
	for _, pod := range r.etcd.Pods()[1:] {
		r.lab.CorruptAndKill(t, r.namespace(), pod, lab.Corruption{Kind: lab.CorruptMeta})
	}
	const restore = "restore main --allow-data-loss --yes --timeout=5m"
	untouched := r.untouched(t)
	r.changeEtcd(t, `"env":[{"name":"ETCD_FORCE_NEW_CLUSTER","value":"true"}]`)
	r.says(t, restore, 3, "--force-new-cluster")
	r.changeEtcd(t, `"env":[{"name":"ETCD_FORCE_NEW_CLUSTER","$patch":"delete"}],"envFrom":[{"configMapRef":{"name":"extra"}}]`)
	r.says(t, restore, 3, "lacks ConfigMap extra")
	untouched()
	r.kubectlHere(t, "create", "configmap", "extra", "--from-literal=A=b")
	r.says(t, restore, 0)
	r.finish(t, writer)
}
