package bench

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
)

// BenchmarkFleet has a real API server with simulated clusters, two in a namespace: a StatefulSet with three bound claims each. No pod runs, so
// they are hibernated, and a plan asks no member.
//
// Targets: 'clusters -A' takes 1.0 of the time of 'kubectl get' of the kinds that it reads; the time to plan grows no faster than the count; a
// task that waits costs one request a second.
func BenchmarkFleet(b *testing.B) {
	dir := b.TempDir()
	plugin, kubectl := buildBoth(b, dir)
	s, measure := apiserver.Start(b), here(b, dir)
	config := "--kubeconfig=" + s.Kubeconfig
	run(b, plugin, "crd", "install", config)
	for _, class := range []string{"slow", "fast"} {
		text := `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ` + class + `}, provisioner: csi}`
		if _, err := createObject(b, s, "storageclasses", text, ""); err != nil {
			b.Fatal(err)
		}
	}
	existing := 0
	for _, count := range []int{200, 2000} {
		populateFleet(b, s, existing, count)
		existing = count
		b.Run(fmt.Sprint("Plan/", count), func(b *testing.B) {
			for b.Loop() {
				t := measure(b, []string{plugin, "plan", "roll-volumes", "-A", "--storage-class=fast", config})[0]
				if t.ExitCode != 0 || !strings.Contains(t.Standard, fmt.Sprintf("Change   %-8d", count)) {
					b.Fatalf("not all clusters change: %s", t)
				}
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(t.Seconds, "s")
				b.ReportMetric(1000*t.Seconds/float64(count), "ms/cluster")
				b.ReportMetric(t.MiB, "MiB")
			}
		})
	}
	b.Run("Clusters", func(b *testing.B) {
		all := func(t turn) error {
			if !strings.Contains(t.Standard, "Total: 2000 clusters") {
				return errors.New("not all are listed")
			}
			return nil
		}
		const kinds = "etcdmembers.druid.gardener.cloud,etcdmembertasks,leases,statefulsets,cronjobs,pods,persistentvolumeclaims"
		compare(b, measure, contender{name: "plugin", command: []string{plugin, "clusters", "-A", config}, check: all},
			contender{name: "kubectl", command: []string{kubectl, "get", kinds, "-A", config}}, func() {})
	})
	b.Run("Waiting", func(b *testing.B) { waitingTasks(b, s, dir, plugin) })
}

// waitingTasks counts the requests for 100 tasks. Ten have started and wait for copies that never end, and the others are queued.
func waitingTasks(b *testing.B, s *apiserver.Server, dir, plugin string) {
	const started, all, settle, watched = 10, 100, 3 * time.Minute, 2 * time.Minute
	program := build(b, "../..", "./cmd/etcdmember-controller", filepath.Join(dir, "etcdmember-controller"))
	address := apiserver.FreePort(b)
	apiserver.StartProgram(b, program, "controller", "--kubeconfig="+s.Kubeconfig, "--metrics-bind-address="+address, "--health-probe-bind-address=0",
		"--agent-image=agent", fmt.Sprint("--max-disrupted-clusters=", started))
	for i := range all {
		run(b, plugin, "roll-volumes", "sts/main", "-n", fleetNamespace(2*i), "--storage-class=fast", "--yes", "--wait=false", "--kubeconfig="+s.Kubeconfig)
	}
	runPods(b, s, started)
	time.Sleep(settle)
	metrics := &controllerMetrics{url: "http://" + address + "/metrics"}
	for b.Loop() {
		before := metrics.read(b)
		time.Sleep(watched)
		perSecond := (metrics.read(b).requests - before.requests) / watched.Seconds()
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(perSecond/all, "requests/s/task")
		b.ReportMetric(perSecond/started, "requests/s/started-task")
	}
	tasks, err := s.Dynamic.Resource(v1alpha1.EtcdMemberTaskResource).List(b.Context(), metav1.ListOptions{})
	if err != nil {
		b.Fatal(err)
	}
	phases := map[any]int{}
	for _, t := range tasks.Items {
		phase, _, _ := unstructured.NestedString(t.Object, "status", "phase")
		phases[phase]++
	}
	if phases["Waiting"] != started || phases["Pending"] != all-started {
		b.Fatalf("the tasks did not wait as meant: %v", phases)
	}
}

// runPods reports that the copying pods run, as a kubelet would. A task whose pod does not start fails.
func runPods(b *testing.B, s *apiserver.Server, count int) {
	b.Helper()
	client := s.Dynamic.Resource(corev1.SchemeGroupVersion.WithResource("pods"))
	pods, err := client.List(b.Context(), metav1.ListOptions{})
	if err != nil || len(pods.Items) != count {
		b.Fatalf("want %d pods, got %v: %v", count, pods, err)
	}
	for _, pod := range pods.Items {
		containers, _, _ := unstructured.NestedSlice(pod.Object, "spec", "containers")
		container, _ := containers[0].(map[string]any)
		status := fmt.Sprintf(`{"status":{"phase":"Running","containerStatuses":[{"name":%q,"state":{"running":{}}}]}}`, container["name"])
		if _, err := client.Namespace(pod.GetNamespace()).Patch(b.Context(), pod.GetName(), types.MergePatchType, []byte(status), metav1.PatchOptions{}, "status"); err != nil {
			b.Fatal(err)
		}
	}
}

func fleetNamespace(cluster int) string { return fmt.Sprintf("shoot--fleet--%04d", cluster/2) }

func populateFleet(b *testing.B, s *apiserver.Server, from, to int) {
	b.Helper()
	var g errgroup.Group
	g.SetLimit(clustersAtOnce)
	for i := from; i < to; i += 2 {
		g.Go(func() error {
			var errs []error
			create := func(resource, text, status string) string {
				uid, err := createObject(b, s, resource, strings.ReplaceAll(text, "NS", fleetNamespace(i)), status)
				errs = append(errs, err)
				return string(uid)
			}
			create("namespaces", `{apiVersion: v1, kind: Namespace, metadata: {name: NS}}`, "")
			for _, name := range []string{"main", "events"} {
				create("statefulsets", strings.ReplaceAll(fleetSet, "NAME", name), `{"replicas":0,"observedGeneration":1}`)
				for m := range membersEach {
					pod := fmt.Sprint(name, "-", m)
					uid := create("persistentvolumeclaims", strings.ReplaceAll(fleetClaim, "POD", pod), `{"phase":"Bound","capacity":{"storage":"80Gi"}}`)
					create("persistentvolumes", strings.NewReplacer("POD", pod, "UID", uid).Replace(fleetVolume), "")
				}
			}
			return errors.Join(errs...)
		})
	}
	if err := g.Wait(); err != nil {
		b.Fatal(err)
	}
}

const (
	fleetSet = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: NAME, namespace: NS}, spec: {replicas: 0, serviceName: NAME, podManagementPolicy: Parallel,
  selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}}, spec: {containers: [{name: etcd, image: "etcd:3.7.3",
    command: [etcd, --data-dir=/data/etcd, "--listen-client-urls=http://0.0.0.0:2379"], volumeMounts: [{name: data, mountPath: /data}]}]}},
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 80Gi}}}}]}}`
	fleetClaim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-POD, namespace: NS},
  spec: {accessModes: [ReadWriteOnce], storageClassName: slow, volumeName: NS-POD, resources: {requests: {storage: 80Gi}}}}`
	fleetVolume = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: NS-POD}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 80Gi},
  storageClassName: slow, persistentVolumeReclaimPolicy: Delete, csi: {driver: csi, volumeHandle: NS-POD}, claimRef: {namespace: NS, name: data-POD, uid: "UID"}}}`
)

// createObject creates an object, and gives it a status as its controller would.
func createObject(b *testing.B, s *apiserver.Server, resource, text, status string) (types.UID, error) {
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), o); err != nil {
		return "", err
	}
	client := s.Dynamic.Resource(schema.FromAPIVersionAndKind(o.GetAPIVersion(), "").GroupVersion().WithResource(resource)).Namespace(o.GetNamespace())
	created, err := client.Create(b.Context(), o, metav1.CreateOptions{})
	if err != nil {
		return "", err
	}
	if status != "" {
		_, err = client.Patch(b.Context(), o.GetName(), types.MergePatchType, []byte(`{"status":`+status+`}`), metav1.PatchOptions{}, "status")
	}
	return created.GetUID(), err
}
