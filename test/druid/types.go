package druid

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// The labels that druid sets on all objects of an Etcd.
const (
	labelManagedBy = "app.kubernetes.io/managed-by"
	labelPartOf    = "app.kubernetes.io/part-of"
	labelComponent = "app.kubernetes.io/component"
	labelName      = "app.kubernetes.io/name"
	managedBy      = "etcd-druid"
)

// Annotations and finalizers of druid's.
const (
	AnnotationOperation  = "druid.gardener.cloud/operation"
	annotationOperation0 = "gardener.cloud/operation" // deprecated
	operationReconcile   = "reconcile"
	// AnnotationSuspend suspends reconciliation of the spec. The value is ignored.
	AnnotationSuspend = "druid.gardener.cloud/suspend-etcd-spec-reconcile"
	// AnnotationUnprotected disables component protection. The value is ignored.
	AnnotationUnprotected = "druid.gardener.cloud/disable-etcd-component-protection"

	etcdFinalizer    = "druid.gardener.cloud/etcd-druid"
	opsTaskFinalizer = "druid.gardener.cloud/etcd-ops-task"
)

// etcd has the fields of druid's Etcd that the fake uses.
type etcd struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              etcdSpec   `json:"spec"`
	Status            etcdStatus `json:"status"`
}

type etcdSpec struct {
	Replicas              int32              `json:"replicas"`
	Labels                map[string]string  `json:"labels,omitempty"`
	Annotations           map[string]string  `json:"annotations,omitempty"`
	StorageCapacity       *resource.Quantity `json:"storageCapacity,omitempty"`
	StorageClass          *string            `json:"storageClass,omitempty"`
	VolumeClaimTemplate   *string            `json:"volumeClaimTemplate,omitempty"`
	MemberNamePrefix      *string            `json:"memberNamePrefix,omitempty"`
	SchedulingConstraints struct {
		Affinity                  *corev1.Affinity                  `json:"affinity,omitempty"`
		TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`
	} `json:"schedulingConstraints"`
	Etcd struct {
		ClientURLTLS      *tlsConfig         `json:"clientUrlTls,omitempty"`
		PeerURLTLS        *tlsConfig         `json:"peerUrlTls,omitempty"`
		Quota             *resource.Quantity `json:"quota,omitempty"`
		HeartbeatDuration *metav1.Duration   `json:"heartbeatDuration,omitempty"`
	} `json:"etcd"`
	Backup struct {
		Store               *store           `json:"store,omitempty"`
		DeltaSnapshotPeriod *metav1.Duration `json:"deltaSnapshotPeriod,omitempty"`
		Compression         struct {
			Enabled bool `json:"enabled,omitempty"`
		} `json:"compression,omitzero"`
	} `json:"backup"`
}

// store is where backups are: a directory of the nodes, which all nodes of the lab have in common.
type store struct {
	Container string `json:"container"`
	Prefix    string `json:"prefix"`
	Provider  string `json:"provider"`
}

type tlsConfig struct {
	CA     secretRef `json:"tlsCASecretRef"`
	Server secretRef `json:"serverTLSSecretRef"`
	Client secretRef `json:"clientTLSSecretRef"`
}

type secretRef struct {
	Name    string  `json:"name"`
	DataKey *string `json:"dataKey,omitempty"`
}

// key is the key of the CA's bundle in its Secret.
func (r secretRef) key() string {
	if r.DataKey != nil {
		return *r.DataKey
	}
	return "ca.crt"
}

type etcdStatus struct {
	ObservedGeneration *int64         `json:"observedGeneration,omitempty"`
	LastOperation      *lastOperation `json:"lastOperation,omitempty"`
	LastErrors         []lastError    `json:"lastErrors,omitempty"`
	Members            []member       `json:"members,omitempty"`
	Conditions         []condition    `json:"conditions,omitempty"`
	CurrentReplicas    int32          `json:"currentReplicas,omitempty"`
	ReadyReplicas      int32          `json:"readyReplicas,omitempty"`
	Replicas           int32          `json:"replicas,omitempty"`
	Ready              *bool          `json:"ready,omitempty"`
	Selector           string         `json:"selector,omitempty"`
	Etcd               *reference     `json:"etcd,omitempty"`
}

type reference struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Name       string `json:"name"`
}

type lastOperation struct {
	Type           string      `json:"type"`
	State          string      `json:"state"`
	Description    string      `json:"description"`
	RunID          string      `json:"runID"`
	LastUpdateTime metav1.Time `json:"lastUpdateTime"`
}

type lastError struct {
	Code        string      `json:"code"`
	Description string      `json:"description"`
	ObservedAt  metav1.Time `json:"observedAt"`
}

type member struct {
	Name               string      `json:"name"`
	ID                 string      `json:"id,omitempty"`
	Role               string      `json:"role,omitempty"`
	Status             string      `json:"status"`
	Reason             string      `json:"reason"`
	LastTransitionTime metav1.Time `json:"lastTransitionTime"`
}

type condition struct {
	Type               string      `json:"type"`
	Status             string      `json:"status"`
	Reason             string      `json:"reason"`
	Message            string      `json:"message"`
	LastTransitionTime metav1.Time `json:"lastTransitionTime"`
	LastUpdateTime     metav1.Time `json:"lastUpdateTime"`
}

// parseEtcd converts an Etcd, which may have invalid content.
func parseEtcd(o *unstructured.Unstructured) (*etcd, error) {
	e := &etcd{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, e); err != nil {
		return nil, fmt.Errorf("reading Etcd %s/%s: %w", o.GetNamespace(), o.GetName(), err)
	}
	return e, nil
}

func (e *etcd) has(annotation string) bool {
	_, ok := e.Annotations[annotation]
	return ok
}

// reconcileAsked says whether somebody has asked for a reconciliation of the spec.
func (e *etcd) reconcileAsked() bool {
	return e.Annotations[AnnotationOperation] == operationReconcile || e.Annotations[annotationOperation0] == operationReconcile
}

// pods returns the pod name of each desired replica.
func (e *etcd) pods() []string {
	names := make([]string, e.Spec.Replicas)
	for i := range names {
		names[i] = fmt.Sprintf("%s-%d", e.Name, i)
	}
	return names
}

// memberName is what the member in a pod is called.
func (e *etcd) memberName(pod string) string {
	if p := e.Spec.MemberNamePrefix; p != nil && *p != "" {
		return *p + "-" + pod
	}
	return pod
}

func (e *etcd) claimTemplate() string {
	if t := e.Spec.VolumeClaimTemplate; t != nil && *t != "" {
		return *t
	}
	return e.Name
}

// selector matches all objects of the Etcd, including the pods.
func (e *etcd) selector() map[string]string {
	return map[string]string{labelManagedBy: managedBy, labelPartOf: e.Name}
}

func (e *etcd) heartbeat() time.Duration {
	if d := e.Spec.Etcd.HeartbeatDuration; d != nil {
		return d.Duration
	}
	return 10 * time.Second
}

// deltaPeriod returns the interval between delta snapshots. The default is 5 minutes.
func (e *etcd) deltaPeriod() time.Duration {
	if d := e.Spec.Backup.DeltaSnapshotPeriod; d != nil {
		return d.Duration
	}
	return 5 * time.Minute
}
