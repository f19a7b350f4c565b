package kubetest

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// EtcdSet is a StatefulSet with all fields that a roll must preserve, including a field that no Kubernetes version knows.
const EtcdSet = `
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: main
  namespace: ns
  uid: set-uid
  resourceVersion: "7"
  generation: 3
  creationTimestamp: "2026-12-01T00:00:00Z"
  managedFields: [{manager: kubectl, operation: Update}]
  labels: {team: a}
  annotations: {note: b}
  finalizers: [example.org/keep, orphan]
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: main, uid: etcd-uid, controller: true}]
spec:
  fieldOfTheFuture: {kept: true}
  replicas: 3
  serviceName: main-peer
  podManagementPolicy: OrderedReady
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2}}
  revisionHistoryLimit: 4
  minReadySeconds: 5
  ordinals: {start: 1}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd, tier: db}}
    spec:
      nodeSelector: {disk: fast}
      tolerations: [{key: dedicated, operator: Exists}]
      securityContext: {runAsUser: 1, fsGroup: 2}
      containers:
      - name: helper
        image: helper
        volumeMounts: [{name: logs, mountPath: /logs}]
      - name: db
        image: etcd:1
        command: [/agent/etcdmember-agent, run, --, /usr/local/bin/etcd, --data-dir=/var/etcd/db/x, --wal-dir=/wal]
        readinessProbe: {httpGet: {path: /readyz, port: 1}}
        resources: {requests: {cpu: "2", memory: 4Gi}, limits: {memory: 8Mi}}
        securityContext: {readOnlyRootFilesystem: true}
        volumeMounts: [{name: wal, mountPath: /wal}, {name: db, mountPath: /var/etcd/db}]
  volumeClaimTemplates:
  - metadata: {name: logs}
    spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 1Gi}}}
    status: {phase: Pending}
  - metadata: {name: wal, labels: {l: wal}}
    spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 2Gi}}}
    status: {phase: Pending}
  - metadata: {name: db}
    spec: {accessModes: [ReadWriteOncePod], storageClassName: slow, resources: {requests: {storage: 3Gi}}}
    status: {phase: Pending}
status: {replicas: 3}
`

// Parse parses an object in YAML.
func Parse(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	raw, err := yaml.YAMLToJSON([]byte(text))
	if err == nil {
		err = o.UnmarshalJSON(raw)
	}
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// ParseSet parses a StatefulSet.
func ParseSet(t *testing.T, text string) *appsv1.StatefulSet {
	t.Helper()
	set := &appsv1.StatefulSet{}
	if err := yaml.Unmarshal([]byte(text), set); err != nil {
		t.Fatal(err)
	}
	return set
}

// RollVolumes is a task for EtcdSet.
func RollVolumes(r v1alpha1.RollVolumes) *v1alpha1.EtcdMemberTask {
	return &v1alpha1.EtcdMemberTask{
		Name: "roll", Namespace: "ns", UID: "task-uid",
		Spec: v1alpha1.EtcdMemberTaskSpec{
			ClusterRef: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"},
			Config:     v1alpha1.TaskConfig{RollVolumes: &r},
		},
	}
}

// Quantity parses a size.
func Quantity(s string) *resource.Quantity {
	q := resource.MustParse(s)
	return &q
}

// WaitingFor returns a worker pod whose init container waits for the given reason.
func WaitingFor(reason string, age time.Duration) *corev1.Pod {
	pod := &corev1.Pod{Name: "worker", CreationTimestamp: metav1.NewTime(time.Now().Add(-age))}
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{
		Name: "install-agent", Image: "agent:typo", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}},
	}}
	return pod
}

// RetainedVolume is a provisioned volume with the policy Retain.
func RetainedVolume(name, claim string, uid types.UID) *corev1.PersistentVolume {
	pv := &corev1.PersistentVolume{Name: name, Annotations: map[string]string{"pv.kubernetes.io/provisioned-by": "test"}}
	pv.Spec.ClaimRef = &corev1.ObjectReference{Namespace: "ns", Name: claim, UID: uid}
	pv.Spec.PersistentVolumeReclaimPolicy, pv.Spec.HostPath = corev1.PersistentVolumeReclaimRetain, &corev1.HostPathVolumeSource{Path: "/" + name}
	return pv
}

// ClaimOfVolume returns the PVC that a volume's claimRef names.
func ClaimOfVolume(pv *corev1.PersistentVolume) *corev1.PersistentVolumeClaim {
	claim := &corev1.PersistentVolumeClaim{Namespace: "ns", Name: pv.Spec.ClaimRef.Name, UID: pv.Spec.ClaimRef.UID}
	claim.Spec.VolumeName, claim.Status.Phase = pv.Name, corev1.ClaimBound
	return claim
}

// InterruptedCopy is a task that has begun to copy a member.
func InterruptedCopy() *v1alpha1.EtcdMemberTask {
	task := &v1alpha1.EtcdMemberTask{Namespace: "ns", Name: "roll", UID: "t"}
	task.Spec.ClusterRef.Name, task.Spec.Members = "main", []v1alpha1.TaskMember{{Name: "main-0"}}
	task.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-0", Phase: v1alpha1.TaskMemberInProgress, Claims: []v1alpha1.TaskClaim{
		{Name: "data-main-0", OldVolume: "old", NewVolume: "new", OldReclaimPolicy: "Delete", NewReclaimPolicy: "Delete"},
	}}}
	return task
}
