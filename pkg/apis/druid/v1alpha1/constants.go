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

// SchemaVersion is the version of the schema of both CustomResourceDefinitions, which they have in AnnotationSchemaVersion. It rises with each
// release that changes the schema. The controller's Deployment has the annotation too.
const (
	SchemaVersion           = 5
	AnnotationSchemaVersion = "etcdmember.github.io/schema-version"
)

// Field managers of server-side apply. Each writer has its own, so that its fields can be identified and released.
const (
	// FieldManagerCLI is the plugin's default. The flag --field-manager changes it. The name must not start with "kubectl", because
	// Flux removes the fields of such managers.
	FieldManagerCLI = "etcdmember-cli"
	// FieldManagerAgent is the agent's.
	FieldManagerAgent = "etcdmember-agent"
	// FieldManagerController is the controller's for everything that has no field manager below.
	FieldManagerController = "etcdmember-controller"
	// FieldManagerConditions is the controller's for the conditions ClusterReady and ClusterAllMembersReady.
	FieldManagerConditions = "etcdmember-controller-conditions"
	// FieldManagerMembers is the controller's for the conditions Reconciling and Stalled.
	FieldManagerMembers = "etcdmember-controller-members"
	// FieldManagerObserver is the controller's for the status of members without an agent.
	FieldManagerObserver = "etcdmember-observer"
	// FieldManagerResults is the controller's for what tasks have established about a member, such as status.lastComparison.
	FieldManagerResults = "etcdmember-controller-results"
	// FieldManagerActions is the controller's for status.action, if the controller carries out the action, and for status.actionPolicy.
	FieldManagerActions = "etcdmember-controller-actions"
)

// Labels and annotations of a StatefulSet that the controller reads.
const (
	// LabelCluster with value "true", on a StatefulSet without an Etcd, makes the controller manage its EtcdMembers and its
	// membership. Without the label, 'kubectl etcdmember adopt' creates the EtcdMembers.
	LabelCluster = "etcdmember.github.io/cluster"
	// LabelClusterTrue is the value of LabelCluster.
	LabelClusterTrue = "true"
	// AnnotationBootstrap with value "true", on such a StatefulSet, permits its members to bootstrap a cluster once. It has no
	// effect if anything shows that a cluster of that name has existed, so it may stay.
	AnnotationBootstrap = "etcdmember.github.io/bootstrap"
	// AnnotationClientTLSSecret is the name of the Secret, in the StatefulSet's namespace, for client connections to the
	// members: ca.crt is the CA of the server certificates, tls.crt and tls.key are the client certificate. A program that
	// connects to the members needs the right to read the Secret. NAME/CERT,KEY names other keys, and leaves the CA to the pods' own
	// settings. Without the annotation, all three are those that the pods mount.
	AnnotationClientTLSSecret = "etcdmember.github.io/client-tls-secret"
	// AnnotationCASecret names another Secret with the CA, as NAME or NAME/KEY. The key is ca.crt by default.
	AnnotationCASecret = "etcdmember.github.io/ca-secret"
	// AnnotationCAConfigMap names a ConfigMap with the CA in the same way.
	AnnotationCAConfigMap = "etcdmember.github.io/ca-configmap"
	// AnnotationPasswordSecret, on a StatefulSet or an Etcd, names the Secret with the password of a user of etcd, as NAME or NAME/KEY. The key is
	// password by default. The user is the one in its key username, or else root.
	AnnotationPasswordSecret = "etcdmember.github.io/password-secret"

	// AnnotationHarmlessPreStop with value "true", on a StatefulSet, declares that the preStop hooks of its pods neither remove a member nor
	// delete data. Without it, tasks stop no pod whose hook they can't read.
	AnnotationHarmlessPreStop = "etcdmember.github.io/harmless-prestop"

	// AnnotationOwnerPaused, on a StatefulSet, declares that the operator or GitOps tool that reconciles it is paused. Its value is the
	// StatefulSet's UID, so that it expires when a task has created the StatefulSet again.
	AnnotationOwnerPaused = "etcdmember.github.io/owner-paused"
	// AnnotationEtcdFlags, on a StatefulSet, declares flags that etcd gets in a way that tasks can't read, such as from a script in the image.
	// Tasks use --data-dir, --wal-dir and --initial-advertise-peer-urls. $(HOSTNAME) and the container's variables are replaced.
	AnnotationEtcdFlags = "etcdmember.github.io/etcd-flags"
)

// Annotations and finalizers of an EtcdMember.
const (
	// AnnotationCreateAsLearner makes a new member join as a learner on scale-out (DEP-04). It is removed on promotion.
	AnnotationCreateAsLearner = "druid.gardener.cloud/create-as-learner"
	// AnnotationAcceptVolume is the ID of a volume (status.volumeMismatches[].volumeID) that the member shall use although
	// the volume's marker names another member, for example because it was cloned, restored from a snapshot, or renamed. The
	// agent writes a new marker. The annotation accepts only that volume.
	AnnotationAcceptVolume = "druid.gardener.cloud/accept-volume"
	// FinalizerTask keeps the EtcdMember while it is part of an unfinished EtcdMemberTask.
	FinalizerTask = "druid.gardener.cloud/etcd-member-task"
)

// HeartbeatLeasePrefix is the prefix of the names of heartbeat Leases.
const HeartbeatLeasePrefix = "etcdmember-"

// AnnotationPodName on a heartbeat Lease names the pod whose agent renews it. The admission policies need it, since they see
// only the Lease: they let no other pod's token renew it.
const AnnotationPodName = "etcdmember.github.io/pod-name"

// HeartbeatLeaseName returns the name of the Lease that the member's agent renews.
func HeartbeatLeaseName(member string) string { return HeartbeatLeasePrefix + member }

// Defaults of an EtcdMemberTask's fields. The schema has the same values.
const (
	// DefaultSoak is how long a member must be a healthy voter before the next one is disrupted.
	DefaultSoak = 30 * time.Second
	// DefaultProgressDeadline is how long a task may go without progress before it gets condition Stalled.
	DefaultProgressDeadline = 30 * time.Minute
	// DefaultTTLAfterFinished is how long a finished task is kept.
	DefaultTTLAfterFinished = 168 * time.Hour
	// DefaultMinimumFreePercent is the part of a database that must be free for it to be defragmented.
	DefaultMinimumFreePercent = 10
)

// AnnotationTask on a cluster's task Lease names the task that holds it, as NAME/UID.
const AnnotationTask = "druid.gardener.cloud/etcd-member-task"

// TaskLockName returns the name of the cluster's task Lease. An executor, which is the controller of this project or another
// operator, must hold the Lease while it carries out a task on the cluster. AnnotationTask names the task.
func TaskLockName(ref ClusterReference) string {
	return "edmt-" + strings.ToLower(string(ref.Kind)) + "-" + ref.Name
}
