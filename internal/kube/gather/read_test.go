package gather

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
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
			text := kubetest.EtcdSet
			for from, to := range c.change {
				if !strings.Contains(text, from) {
					t.Fatalf("there is no %q to replace", from)
				}
				text = strings.ReplaceAll(text, from, to)
			}
			var w model.Workload
			readTemplates(&w, kubetest.ParseSet(t, text))
			if d := cmp.Diff(c.want, w); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
		})
	}
}

func TestSameSet(t *testing.T) {
	m := aManifest(t, kubetest.EtcdSet)
	of := func(uid string) *model.Cluster {
		return &model.Cluster{Set: model.Known(model.StatefulSet{UID: uid}, model.SourceWorkload, metav1.Now().Time)}
	}
	for _, c := range []struct {
		name    string
		cluster *model.Cluster
		set     *statefulset.Manifest
		ok      bool
	}{
		{"the same", of("set-uid"), m, true},
		{"another", of("other"), m, false},
		{"gone since", of("set-uid"), nil, false},
		{"made since", &model.Cluster{NoSet: true}, m, false},
		{"none", &model.Cluster{NoSet: true}, nil, true},
		{"not told", &model.Cluster{}, m, true},
	} {
		if err := checkSameSet(c.cluster, c.set); (err == nil) != c.ok {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}

// Probes that a learner passes.
func TestLearnerProbes(t *testing.T) {
	for path, passes := range map[string]bool{"/health": true, "/livez": true, "/version": true, "/metrics": true, "/readyz": false, "/healthz": false} {
		p := &corev1.Probe{HTTPGet: &corev1.HTTPGetAction{Path: path, Port: intstr.FromInt32(2381)}}
		if got := canLearnerPass(p); got != passes {
			t.Errorf("%s passes: %v", path, got)
		}
	}
}

// TestClaimUsers: whatever was scheduled with a member's claim keeps it in use, but for the member's own pod.
func TestClaimUsers(t *testing.T) {
	uses := func(name, node, claim string, phase corev1.PodPhase) corev1.Pod {
		return corev1.Pod{Name: name, Status: corev1.PodStatus{Phase: phase}, Spec: corev1.PodSpec{
			NodeName: node, Volumes: []corev1.Volume{{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}}},
		}}
	}
	c := &model.Cluster{Members: []model.Member{
		{Pod: "main-0", Claim: model.Known(model.Claim{Name: "data-main-0"}, model.SourceClaim, metav1.Now().Time), OtherClaims: []model.Claim{{Name: "wal-main-0"}}},
		{Pod: "main-1", Claim: model.Known(model.Claim{Name: "data-main-1"}, model.SourceClaim, metav1.Now().Time)},
	}}
	users := claimUsers(c, []corev1.Pod{
		uses("main-0", "n1", "data-main-0", corev1.PodRunning),
		uses("copy", "n1", "wal-main-0", corev1.PodSucceeded),
		uses("waits", "", "data-main-1", corev1.PodPending),
		uses("other", "n1", "data-other-0", corev1.PodRunning),
	})
	if len(users) != 1 || users["wal-main-0"] != "pod copy (Succeeded)" {
		t.Errorf("the claims' users are %v", users)
	}
}
