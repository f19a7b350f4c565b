package v1alpha1

import (
	"strings"
	"time"
)

// Labels of EtcdMembers and of related objects. The first three follow etcd-druid's conventions
// (api/core/v1alpha1/constants.go there).
const (
	// LabelPartOf is the name of the cluster's Etcd or StatefulSet.
	LabelPartOf = "app.kubernetes.io/part-of"
	// LabelManagedBy is the name of the program that created the object.
	LabelManagedBy = "app.kubernetes.io/managed-by"
	// LabelComponent is the purpose of the object within the cluster.
	LabelComponent = "app.kubernetes.io/component"
	// LabelOwnedBy is the name of the cluster too. DEP-04 requires this label.
	LabelOwnedBy = "gardener.cloud/owned-by"

	// ManagedBy is the value of LabelManagedBy on the objects that this project creates.
	ManagedBy = "kubectl-etcdmember"
	// ComponentMember is the value of LabelComponent on an EtcdMember.
	ComponentMember = "etcd-member"
	// ComponentHeartbeat is the value of LabelComponent on an EtcdMember's heartbeat Lease.
	ComponentHeartbeat = "etcd-member-heartbeat"
	// ComponentTaskLock is the value of LabelComponent on a cluster's task Lease: see TaskLockName.
	ComponentTaskLock = "etcd-member-task-lock"
)

// MinSchemaVersion is the lowest SchemaVersion of a controller for which the plugin creates tasks, and of an agent whose member takes actions
// that run a task.
const MinSchemaVersion = 9

// SchemaVersion is the schema version of both CustomResourceDefinitions. The version increases with each release that changes the schema.
// The CustomResourceDefinitions and the controller's Deployment record the version in AnnotationSchemaVersion.
const (
	SchemaVersion           = 12
	AnnotationSchemaVersion = "etcdmember.github.io/schema-version"
)

// Field managers for server-side apply. Each writer uses a separate field manager, so that the writer's fields can be identified and
// released.
const (
	// FieldManagerCLI is the plugin's default. The flag --field-manager changes it. The name must not start with "kubectl", because
	// Flux removes the fields of such managers.
	FieldManagerCLI = "etcdmember-cli"
	// FieldManagerAgent is the agent's field manager.
	FieldManagerAgent = "etcdmember-agent"
	// FieldManagerController is the controller's field manager for all fields that the following field managers do not cover.
	FieldManagerController = "etcdmember-controller"
	// FieldManagerConditions is the controller's field manager for the conditions ClusterReady and ClusterAllMembersReady.
	FieldManagerConditions = "etcdmember-controller-conditions"
	// FieldManagerMembers is the controller's field manager for the conditions Reconciling and Stalled.
	FieldManagerMembers = "etcdmember-controller-members"
	// FieldManagerObserver is the controller's field manager for the status of members without an agent.
	FieldManagerObserver = "etcdmember-observer"
	// FieldManagerResults is the controller's field manager for the results of tasks, such as status.lastComparison.
	FieldManagerResults = "etcdmember-controller-results"
	// FieldManagerActions is the controller's field manager for status.actionPolicy and status.finishedRolls, and for status.action if it carries out
	// the action.
	FieldManagerActions = "etcdmember-controller-actions"
)

// Labels and annotations of a StatefulSet that the controller reads.
const (
	// LabelCluster with the value "true" makes the controller manage the EtcdMembers and the etcd membership of a StatefulSet that has no
	// Etcd resource. Without the label, 'kubectl etcdmember adopt' creates the EtcdMembers.
	LabelCluster = "etcdmember.github.io/cluster"
	// LabelClusterTrue is the value of LabelCluster.
	LabelClusterTrue = "true"
	// AnnotationBootstrap with the value "true" permits the members of a StatefulSet with LabelCluster to bootstrap a cluster once. The
	// annotation has no effect if there is any evidence that a cluster with that name has existed, so you can leave the annotation in
	// place.
	AnnotationBootstrap = "etcdmember.github.io/bootstrap"
	// AnnotationClientTLSSecret names the Secret, in the StatefulSet's namespace, for client connections to the members. The key ca.crt
	// holds the CA of the server certificates. The keys tls.crt and tls.key hold the client certificate. A program that connects to the
	// members needs permission to read the Secret.
	//
	// The form NAME/CERT,KEY names other keys for the client certificate, and takes the CA from the pods' settings. Without the annotation,
	// the CA, certificate and key that the pods mount are used.
	AnnotationClientTLSSecret = "etcdmember.github.io/client-tls-secret"
	// AnnotationCASecret names another Secret with the CA, as NAME or NAME/KEY. The key is ca.crt by default.
	AnnotationCASecret = "etcdmember.github.io/ca-secret"
	// AnnotationCAConfigMap names a ConfigMap with the CA in the same way.
	AnnotationCAConfigMap = "etcdmember.github.io/ca-configmap"
	// AnnotationPasswordSecret, on a StatefulSet or an Etcd, names the Secret with the password of an etcd user, as NAME or NAME/KEY. The
	// default key is "password". The user name is read from the key "username", and defaults to root.
	AnnotationPasswordSecret = "etcdmember.github.io/password-secret"

	// AnnotationHarmlessPreStop with the value "true" declares that the preStop hooks of a StatefulSet's pods neither remove a member nor
	// delete data. Without the annotation, a task does not stop a pod whose hook the task cannot interpret.
	AnnotationHarmlessPreStop = "etcdmember.github.io/harmless-prestop"
	// AnnotationPodReturns, on a pod, declares with the value "true" that the pod is recreated on its data after a deletion.
	AnnotationPodReturns = "etcdmember.github.io/pod-returns"

	// AnnotationOwnerPaused declares that the operator or GitOps tool that reconciles a StatefulSet is paused. The value is the
	// StatefulSet's UID, so the declaration expires when a task recreates the StatefulSet.
	AnnotationOwnerPaused = "etcdmember.github.io/owner-paused"
	// AnnotationOriginalStrategy has the StatefulSet's own update strategy as JSON, after a task has ended and left OnDelete in place. A later task
	// restores that strategy, and removes the annotation.
	AnnotationOriginalStrategy = "etcdmember.github.io/original-update-strategy"
	// AnnotationEtcdFlags, on a StatefulSet, declares flags that etcd gets in a way that tasks can't read, such as from a script in the image.
	// Tasks use --data-dir, --wal-dir and --initial-advertise-peer-urls. $(HOSTNAME) and the container's variables are replaced.
	AnnotationEtcdFlags = "etcdmember.github.io/etcd-flags"
)

// Annotations and finalizers of an EtcdMember.
const (
	// AnnotationCreateAsLearner makes a new member join as a learner on scale-out (DEP-04). It is removed on promotion.
	AnnotationCreateAsLearner = "druid.gardener.cloud/create-as-learner"
	// AnnotationAcceptVolume lets the member use a volume whose marker names another member, for example because the volume was cloned,
	// restored from a snapshot, or renamed. The value is the volume's ID from status.volumeMismatches[].volumeID, and only that volume is
	// accepted. The agent then writes a new marker.
	AnnotationAcceptVolume = "druid.gardener.cloud/accept-volume"
	// FinalizerTask keeps the EtcdMember while it is part of an unfinished EtcdMemberTask.
	FinalizerTask = "druid.gardener.cloud/etcd-member-task"
)

// HeartbeatLeasePrefix is the prefix of the names of heartbeat Leases.
const HeartbeatLeasePrefix = "etcdmember-"

// AnnotationPodName names the pod whose agent renews a heartbeat Lease. The admission policies see only the Lease, and use this annotation
// to deny renewals with any other pod's token.
const AnnotationPodName = "etcdmember.github.io/pod-name"

// HeartbeatLeaseName returns the name of the Lease that the member's agent renews.
func HeartbeatLeaseName(member string) string { return HeartbeatLeasePrefix + member }

// Defaults of an EtcdMemberTask's fields. The schema has the same values.
const (
	// DefaultSoak is the longest soak that a task chooses if its spec has none. Earlier releases stored this value in such a spec.
	DefaultSoak = 30 * time.Second
	// DefaultProgressDeadline is how long a task may go without progress before it gets condition Stalled.
	DefaultProgressDeadline = 30 * time.Minute
	// DefaultTTLAfterFinished is how long a finished task is kept.
	DefaultTTLAfterFinished = 168 * time.Hour
	// DefaultMinimumFreePercent is the percentage of a database that must be free before the database is defragmented.
	DefaultMinimumFreePercent = 10
)

// AnnotationTask on a cluster's task Lease names the task that holds it, as NAME/UID.
const AnnotationTask = "druid.gardener.cloud/etcd-member-task"

// TaskLockName returns the name of the cluster's task Lease. An executor, which is the controller of this project or another
// operator, must hold the Lease while it carries out a task on the cluster. AnnotationTask names the task.
func TaskLockName(ref ClusterReference) string {
	return "edmt-" + strings.ToLower(string(ref.Kind)) + "-" + ref.Name
}
