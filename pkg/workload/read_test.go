package workload

import (
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestReadTemplates(t *testing.T) {
	for _, c := range []struct {
		name   string
		change map[string]string
		want   model.Workload
	}{
		{name: "an agent runs etcd, whose claims are its data's and that of its log", want: model.Workload{
			ReadinessProbe: true, Keeper: model.KeeperAgent,
			ClaimTemplates: []model.ClaimTemplate{{Name: "db", StorageClass: "slow", Size: 3 << 30}, {Name: "wal", StorageClass: "slow", Size: 2 << 30}},
		}},
		{name: "an agent beside etcd keeps nobody", change: map[string]string{"etcdmember-agent, run": "etcdmember-agent, sidecar"}, want: model.Workload{
			ReadinessProbe: true,
			ClaimTemplates: []model.ClaimTemplate{{Name: "db", StorageClass: "slow", Size: 3 << 30}, {Name: "wal", StorageClass: "slow", Size: 2 << 30}},
		}},
		{name: "the agent runs in another container", change: map[string]string{
			"[/agent/etcdmember-agent, run, --, ": "[", "image: helper": "image: helper\n        command: [etcdmember-agent, run]"}, want: model.Workload{
			ReadinessProbe: true,
			ClaimTemplates: []model.ClaimTemplate{{Name: "db", StorageClass: "slow", Size: 3 << 30}, {Name: "wal", StorageClass: "slow", Size: 2 << 30}},
		}},
		{name: "a probe that learners pass", change: map[string]string{"{path: /readyz, port: 1}": "{path: '/health?serializable=true', port: 1}"}, want: model.Workload{
			ReadinessProbe: true, LearnersReady: true, Keeper: model.KeeperAgent,
			ClaimTemplates: []model.ClaimTemplate{{Name: "db", StorageClass: "slow", Size: 3 << 30}, {Name: "wal", StorageClass: "slow", Size: 2 << 30}},
		}},
		{name: "druid's sidecar, no probe, no class, an attributes class", change: map[string]string{
			"name: helper": "name: backup-restore", "[/agent/etcdmember-agent, run, --, ": "[", "readinessProbe: {": "livenessProbe: {",
			"[ReadWriteOncePod], storageClassName: slow": "[ReadWriteOncePod], volumeAttributesClassName: gold"}, want: model.Workload{
			LivenessPatience: 31 * time.Second,
			Keeper:           model.KeeperBackupSidecar,
			ClaimTemplates:   []model.ClaimTemplate{{Name: "db", AttributesClass: "gold", Size: 3 << 30}, {Name: "wal", StorageClass: "slow", Size: 2 << 30}},
		}},
		{name: "a liveness probe that depends on the agent alone", change: map[string]string{"readinessProbe: {httpGet: {path: /readyz": "livenessProbe: {httpGet: {path: /healthz"}, want: model.Workload{
			Keeper:         model.KeeperAgent,
			ClaimTemplates: []model.ClaimTemplate{{Name: "db", StorageClass: "slow", Size: 3 << 30}, {Name: "wal", StorageClass: "slow", Size: 2 << 30}},
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := anEtcdSet
			for from, to := range c.change {
				if !strings.Contains(text, from) {
					t.Fatalf("there is no %q to replace", from)
				}
				text = strings.ReplaceAll(text, from, to)
			}
			var w model.Workload
			readTemplates(&w, &aManifest(t, text).set)
			if d := cmp.Diff(c.want, w); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
		})
	}
}

func TestSameSet(t *testing.T) {
	m := aManifest(t, anEtcdSet)
	of := func(uid string) *model.Cluster {
		return &model.Cluster{Set: model.Known(model.StatefulSet{UID: uid}, model.SourceWorkload, metav1.Now().Time)}
	}
	for _, c := range []struct {
		name    string
		cluster *model.Cluster
		set     *manifest
		ok      bool
	}{
		{"the same", of("set-uid"), m, true},
		{"another", of("other"), m, false},
		{"gone since", of("set-uid"), nil, false},
		{"made since", &model.Cluster{NoSet: true}, m, false},
		{"none", &model.Cluster{NoSet: true}, nil, true},
		{"not told", &model.Cluster{}, m, true},
	} {
		if err := sameSet(c.cluster, c.set); (err == nil) != c.ok {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}

func TestBudget(t *testing.T) {
	value := func(s string) *intstr.IntOrString {
		v := intstr.Parse(s)
		return &v
	}
	for _, c := range []struct {
		name         string
		spec         policyv1.PodDisruptionBudgetSpec
		expected     int32
		wanted, want int
	}{
		{"maxUnavailable", policyv1.PodDisruptionBudgetSpec{MaxUnavailable: value("1")}, 3, 3, 1},
		{"maxUnavailable of more than there are", policyv1.PodDisruptionBudgetSpec{MaxUnavailable: value("9")}, 3, 3, 3},
		{"maxUnavailable in per cent is rounded up", policyv1.PodDisruptionBudgetSpec{MaxUnavailable: value("34%")}, 3, 3, 2},
		{"minAvailable", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("2")}, 3, 3, 1},
		{"minAvailable in per cent is rounded up", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("50%")}, 5, 5, 2},
		{"minAvailable of more than there are", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("4")}, 3, 3, 0},
		{"minAvailable that others fulfil", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("2")}, 8, 3, 6},
		{"minAvailable before anybody has counted", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("2")}, 0, 3, 1},
		{"neither", policyv1.PodDisruptionBudgetSpec{}, 3, 3, 3},
	} {
		b := &policyv1.PodDisruptionBudget{Spec: c.spec, Status: policyv1.PodDisruptionBudgetStatus{ExpectedPods: c.expected, DisruptionsAllowed: 1}}
		got, err := budget(b, c.wanted, 0)
		if err != nil || got.Spare != c.want || got.Allowed != 1 {
			t.Errorf("%s: %+v %v; want spare %d", c.name, got, err, c.want)
		}
		b.Generation = 2 // its controller has not seen this spec
		if got, _ := budget(b, c.wanted, 0); got.Allowed != 0 {
			t.Errorf("%s: allows %d by a status of another spec", c.name, got.Allowed)
		}
	}
	b := &policyv1.PodDisruptionBudget{Spec: policyv1.PodDisruptionBudgetSpec{MinAvailable: value("2")}, Status: policyv1.PodDisruptionBudgetStatus{ExpectedPods: 5}}
	if got, err := budget(b, 3, 2); err != nil || got.Spare != 1 {
		t.Errorf("with 2 finished pods it lets %d go: %v", got.Spare, err)
	}
	if _, err := budget(&policyv1.PodDisruptionBudget{Spec: policyv1.PodDisruptionBudgetSpec{MinAvailable: value("many")}}, 3, 0); err == nil {
		t.Error("a budget that can't be understood is no error")
	}
}

// Probes that a learner passes.
func TestLearnerProbes(t *testing.T) {
	for path, passes := range map[string]bool{"/health": true, "/livez": true, "/version": true, "/metrics": true, "/readyz": false, "/healthz": false} {
		p := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path, Port: intstr.FromInt32(2381)}}}
		if got := passesLearners(p); got != passes {
			t.Errorf("%s passes: %v", path, got)
		}
	}
}

// TestStaticClasses: a class without a provisioner has only those of its volumes to give that are Available.
func TestStaticClasses(t *testing.T) {
	volume := func(class, size string, phase corev1.PersistentVolumePhase) corev1.PersistentVolume {
		return corev1.PersistentVolume{
			Spec:   corev1.PersistentVolumeSpec{StorageClassName: class, Capacity: corev1.ResourceList{corev1.ResourceStorage: *quantity(size)}},
			Status: corev1.PersistentVolumeStatus{Phase: phase},
		}
	}
	volumes := corev1.PersistentVolumeList{Items: []corev1.PersistentVolume{
		volume("local", "1Gi", corev1.VolumeAvailable), volume("local", "3Gi", corev1.VolumeAvailable), volume("local", "2Gi", corev1.VolumeAvailable),
		volume("local", "7Gi", corev1.VolumeBound), volume("used", "8Gi", corev1.VolumeReleased), volume("fast", "9Gi", corev1.VolumeAvailable),
	}}
	const none, unknown = "kubernetes.io/no-provisioner", -1
	for name, c := range map[string]struct {
		class, provisioner string
		volumes            any
		static             bool
		available          int64
	}{
		"the largest that is available": {"local", none, volumes, true, 3 << 30},
		"a Released one binds no claim": {"used", none, volumes, true, 0},
		"no right to list volumes":      {"local", none, metav1.Status{Code: http.StatusForbidden}, true, unknown},
		"a provisioner":                 {"fast", "csi.example.org", volumes, false, unknown},
	} {
		t.Run(name, func(t *testing.T) {
			clients := answering(t, func(r *http.Request) any {
				if path.Base(r.URL.Path) == "persistentvolumes" {
					return c.volumes
				}
				return storagev1.StorageClass{Provisioner: c.provisioner}
			})
			classes, err := clients.readClasses(t.Context(), []string{c.class})
			if err != nil {
				t.Fatal(err)
			}
			got := classes.Value[c.class]
			if got.Static != c.static {
				t.Errorf("static: %v", got.Static)
			}
			if size := got.Available.Or(unknown); size != c.available {
				t.Errorf("%d bytes are available, want %d", size, c.available)
			}
		})
	}
}
