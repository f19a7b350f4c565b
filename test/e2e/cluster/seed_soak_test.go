//go:build soak

package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestSeed works on a seed of Gardener after nothing but 'install --profile gardener'. Its controller sees all namespaces, so it runs alone.
func TestSeed(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	shapes.StartSeed(t)
	l := lab.Get(t)
	l.LoadImages(t, "agent", "controller")
	e2e.NoError(t, druid.Install(t.Context(), l.RESTConfig()))
	plugin := e2e.Invocation{Kubeconfig: l.Kubeconfig()}
	install := func(t *testing.T, args ...string) e2e.Result {
		t.Cleanup(func() {
			var said strings.Builder
			if plugin.RunTo(context.Background(), &said, &said, "uninstall", "--yes", "--abort-tasks") != 0 {
				t.Error(&said)
			}
		})
		return plugin.Run(t, append([]string{"install", "--image", lab.ControllerImage, "--agent-image", lab.AgentImage, "--force-conflicts"}, args...)...)
	}

	t.Run("without the profile", func(t *testing.T) {
		c := startShoot(t, shapes.Options{Members: 1})
		unreached := "  " + c.Ref + " in namespace " + c.Namespace + ": "
		install(t).Contains(t, 0, unreached+"the controller lacks permission to read Secret etcd-main-ca", "--read-secrets", "--profile gardener")
		install(t, "--read-secrets").Contains(t, 0, unreached+"etcd-main-0: the controller can't reach the member", "--pod-labels")
	})
	t.Run("with it", func(t *testing.T) {
		install(t, "--profile", "gardener").Contains(t, 0, "The controller runs in namespace garden")
		for name, test := range map[string]func(*testing.T){
			"tasks": testSeedTasks, "single": testSeedSingle, "writers": testSeedWriters, "restore": testSeedRestore,
			"empty configuration": testSeedEmptyConfiguration,
		} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				test(t)
			})
		}
	})
}

func startShoot(t *testing.T, o shapes.Options) *shapeRun {
	o.Kind, o.Shoot = shapes.Druid, true
	s := &shapeRun{Cluster: shapes.Start(t, o), test: t}
	t.Cleanup(func() { e2e.DiscardVolumes(context.Background(), t, s.Lab, s.Namespace) })
	return s
}

// wantObserved waits until the controller has published that all members are healthy.
func (s *shapeRun) wantObserved(t *testing.T) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the controller has queried the members", func(ctx context.Context) error {
		ready, err := s.Lab.TryKubectl(ctx, "get", "etcdmembers", "-n", s.Namespace, "-o", `jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}`)
		if strings.Count(ready, "True") != s.Members {
			return errors.Join(err, fmt.Errorf("they are ready: %s", ready))
		}
		return nil
	})
	s.Plugin(t, "status", s.Ref).Contains(t, 0, fmt.Sprintf("%d of %[1]d voters healthy", s.Members))
}

// during starts the cluster's first task, and returns functions that wait until it has taken a step, and until it has ended.
func (s *shapeRun) during(t *testing.T, args ...string) (after func(step string), end func() e2e.Result) {
	t.Helper()
	s.Plugin(t, slices.Concat(args, []string{"--yes", "--wait=false", e2e.Patiently})...).Contains(t, 0)
	tasks := dynamic.NewForConfigOrDie(s.Lab.RESTConfig()).Resource(v1alpha1.EtcdMemberTaskResource).Namespace(s.Namespace)
	after = func(step string) {
		t.Helper()
		e2e.WaitFor(t, 2*e2e.Settled, "the task has taken step "+step, func(ctx context.Context) error {
			list, err := tasks.List(ctx, metav1.ListOptions{})
			if err != nil || len(list.Items) != 1 {
				return errors.Join(err, e2e.ErrNotYet)
			}
			var task v1alpha1.EtcdMemberTask
			e2e.Convert(t, &list.Items[0], &task)
			if !slices.ContainsFunc(task.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == step }) {
				return fmt.Errorf("it is %s: %s", task.Status.Phase, task.Status.Message)
			}
			return nil
		})
	}
	return after, func() e2e.Result { return s.Plugin(t, "rollout", "status", s.Ref, "--timeout=10m") }
}

// testSeedTasks: three members with a name prefix, whose size and class are pinned.
func testSeedTasks(t *testing.T) {
	s := startShoot(t, shapes.Options{Prefix: "seed"})
	s.makeGarbage(t)
	s.writes = s.Record(t)
	s.wantObserved(t)
	for _, task := range shapeTasks {
		if task.name != "roll-pods" {
			t.Run(task.name, func(t *testing.T) {
				args, check := task.prepare(s, t)
				s.run(t, append([]string{task.name}, args...), "works", check)
			})
		}
	}
	s.writes.Check(t)
}

// testSeedSingle: scheduled snapshots and the controller's access survive a rotation, and a copy goes on when the cluster is hibernated.
func testSeedSingle(t *testing.T) {
	s := startShoot(t, shapes.Options{Members: 1})
	keys := startLedger(t, s.Cluster).grown(t)
	claim := &corev1.PersistentVolumeClaim{Name: snapshotClaim, Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("256Mi")}},
	}}
	_, err := s.Lab.Client().CoreV1().PersistentVolumeClaims(s.Namespace).Create(t.Context(), claim, metav1.CreateOptions{})
	e2e.NoError(t, err)
	save := []string{"snapshot", s.Ref, "--to", "pvc/" + snapshotClaim, e2e.Patiently}
	s.Plugin(t, save...).Contains(t, 0, "to pvc/"+snapshotClaim+"/etcd-main-")
	s.Plugin(t, append(save, "--schedule", "0 0 1 1 *")...).Contains(t, 0, "created")

	s.RotateSecrets(t)
	s.Lab.Kubectl(t, "create", "job", "-n", s.Namespace, "scheduled", "--from=cronjob/etcd-main-etcd-snapshots")
	s.Lab.Kubectl(t, "wait", "-n", s.Namespace, "job/scheduled", "--for=condition=Complete", "--timeout=2m")

	after, end := s.during(t, "roll-volumes", s.Ref, "--size", "320Mi", "--allow-downtime")
	after("StartCopy")
	s.PatchEtcd(t, map[string]any{"replicas": 0})
	end().Contains(t, 0)
	s.WaitReady(t)
	if got := s.storageOf(t, s.Claims(s.Pods()[0])[0]); got.Size != "320Mi" {
		t.Errorf("the claim has %v", got)
	}
	s.Wake(t)
	wantKeys(t, s.Cluster, keys)
}

// testSeedWriters: while a member rejoins, the Etcd loses its annotations, gets its old size back, and is hibernated.
func testSeedWriters(t *testing.T) {
	s := startShoot(t, shapes.Options{Unpinned: true})
	writes := startLedger(t, s.Cluster)
	s.wantObserved(t)
	roll := []string{"roll-volumes", s.Ref, "--size", "320Mi", "--soak=1s"}
	rejoin := append(slices.Clone(roll), "--method=rejoin")
	s.Plugin(t, append([]string{"plan", e2e.Patiently}, rejoin...)...).Contains(t, 0, "protection of the cluster's objects is off", "A shoot's reconciliation waits")
	after, end := s.during(t, rejoin...)
	after("DeleteClaim")
	s.ReplaceAnnotations(t)
	// testSeedEmptyConfiguration covers a hibernation before the annotations are back.
	e2e.WaitFor(t, e2e.Settled, "etcd-druid is suspended again", s.hasText(s.Ref, "{.metadata.annotations}", v1alpha1.AnnotationDruidSuspend))
	s.PatchEtcd(t, map[string]any{"storageCapacity": s.Storage.Size, "replicas": 0})
	end().Contains(t, 1, "the cluster is being hibernated")
	s.WaitReady(t)
	e2e.NoError(t, s.Reconcile(t, s.Storage))

	s.Plugin(t, append(roll, "--keep-template", "--yes", "--timeout=5m")...).Contains(t, 0)
	s.Wake(t)
	for _, pod := range s.Pods() {
		if got := s.storageOf(t, s.Claims(pod)[0]); got.Size != "320Mi" {
			t.Errorf("the claim of %s has %v", pod, got)
		}
	}
	wantKeys(t, s.Cluster, writes.grown(t))
}

// testSeedEmptyConfiguration tries the way out that docs/reference/seeds.md gives. etcd-druid removes all members from etcd's configuration
// during a rejoin, because the Etcd requests a hibernation and loses its annotations.
func testSeedEmptyConfiguration(t *testing.T) {
	s := startShoot(t, shapes.Options{Unpinned: true})
	writes := startLedger(t, s.Cluster)
	s.wantObserved(t)
	s.Storage.Size = "320Mi" // The owner requests the new size when the cluster wakes up.
	after, _ := s.during(t, "roll-volumes", s.Ref, "--size", s.Storage.Size, "--method=rejoin")
	after("DeleteClaim")
	s.PatchEtcd(t, map[string]any{"replicas": 0})
	e2e.WaitFor(t, e2e.Settled, "the configuration lists no member", func(ctx context.Context) error {
		err := s.hasText("configmap/"+s.Name+"-config", "{.data.*}", `initial-cluster: ""`)(ctx)
		if err != nil {
			s.ReplaceAnnotations(t)
		}
		return err
	})
	after("EvictPod")
	s.Plugin(t, "rollout", "status", s.Ref, "--timeout=30s").Contains(t, 124, "The task ends after", "because the cluster is being hibernated", "rollout abort --force")

	s.Plugin(t, "rollout", "abort", s.Ref, "--force", "--timeout=3m").Contains(t, 0, "aborted by force")
	s.WaitReady(t)
	s.Wake(t)
	wantKeys(t, s.Cluster, writes.grown(t))
}

// hasText returns a check that a field of an object contains a text.
func (s *shapeRun) hasText(object, jsonPath, want string) func(context.Context) error {
	return func(ctx context.Context) error {
		got, err := s.Lab.TryKubectl(ctx, "get", object, "-n", s.Namespace, "-o", "jsonpath="+jsonPath)
		if !strings.Contains(got, want) {
			return errors.Join(err, fmt.Errorf("%s has %q, want %q", object, got, want))
		}
		return nil
	}
}

// testSeedRestore: two of three members with a name prefix have lost their data, and the Etcd loses its annotations while all are stopped.
func testSeedRestore(t *testing.T) {
	s := startShoot(t, shapes.Options{Prefix: "seed"})
	writes := startLedger(t, s.Cluster)
	s.wantObserved(t)
	keys := writes.grown(t)
	wantKeys(t, s.Cluster, keys)
	leader := s.Leader(t)
	others := slices.DeleteFunc(s.Pods(), func(pod string) bool { return pod == leader })
	for _, pod := range others {
		s.Lab.Crash(t, s.Namespace, pod, s.Container)
	}
	s.Erase(t, others[0])
	s.Damage(t, others[1])
	var once sync.Once
	restore := e2e.Invocation{Kubeconfig: s.Lab.Kubeconfig(), OnStderr: func(text string) {
		if strings.Contains(text, "preparing the data to restore") {
			once.Do(func() { s.ReplaceAnnotations(t) })
		}
	}}.Run(t, "restore", s.Ref, "-n", s.Namespace, "--yes", "--timeout=10m", e2e.Patiently)
	t.Log(restore.Stderr)
	restore.Contains(t, 0, "will not protect the cluster's objects")
	e2e.NoError(t, s.hasText(e2e.TasksCRD, "{.items[*].status.steps[*].message}", "suspend etcd-druid again")(t.Context()))
	s.WaitReady(t)
	e2e.NoError(t, s.Reconcile(t, s.Storage))
	wantKeys(t, s.Cluster, keys)
	if left := s.Lab.Kubectl(t, "get", "networkpolicies", "-n", s.Namespace, "-l", v1alpha1.LabelRestoreOf, "-o", "name"); left != "" {
		t.Errorf("the task has left a policy: %s", left)
	}
}
