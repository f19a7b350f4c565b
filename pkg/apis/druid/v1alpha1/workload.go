package v1alpha1

// Keys, annotations and labels that a task leaves on other objects while it runs.
const (
	// ManifestKeyPrefix and the task's UID are the key, in the cluster's bootstrap record, under which the task keeps the
	// StatefulSet's manifest. The manifest is JSON and can be created again as it is.
	ManifestKeyPrefix = "manifest-"
	// AnnotationSetUID, in a kept manifest, is the UID of the original StatefulSet.
	AnnotationSetUID = "etcdmember.github.io/set-uid"

	// AnnotationClaims, on an Etcd or a StatefulSet, says what its claims are meant to be if that differs from its claim templates. The
	// value is JSON with the optional strings storageClassName, volumeAttributesClassName and size. It outlives the task.
	AnnotationClaims = "etcdmember.github.io/claims"

	// AnnotationSuspendedBy, on an Etcd, is the UID of the task that has suspended etcd-druid's reconciliation.
	AnnotationSuspendedBy = "etcdmember.github.io/suspended-by"
	// AnnotationSuspendedWith, on an Etcd, lists the etcd-druid annotations that the task has added, separated by commas. The
	// task removes these and no others.
	AnnotationSuspendedWith = "etcdmember.github.io/suspended-with"
	// AnnotationDruidSuspend is etcd-druid's: while it is set, etcd-druid does not reconcile the Etcd's spec.
	AnnotationDruidSuspend = "druid.gardener.cloud/suspend-etcd-spec-reconcile"
	// AnnotationDruidUnprotected is etcd-druid's: while it is set, others may change the objects that etcd-druid manages.
	AnnotationDruidUnprotected = "druid.gardener.cloud/disable-etcd-component-protection"
	// AnnotationDruidOperation with value "reconcile" is etcd-druid's: it requests one reconciliation of the spec.
	AnnotationDruidOperation = "druid.gardener.cloud/operation"

	// ComponentProof is the value of LabelComponent on the claims and pods with which a task tests that new volumes can be
	// created and mounted. These objects have none of the cluster's other labels, so that no selector of the cluster's pods or
	// claims matches them.
	ComponentProof = "etcd-storage-proof"
	// LabelProofOf, on them, is the UID of the task.
	LabelProofOf = "etcdmember.github.io/proof-of"
	// LabelProofPod, on them, is the name of the pod that mounts the claim.
	LabelProofPod = "etcdmember.github.io/proof-pod"
	// AnnotationProofPods, on them, is the number of test pods.
	AnnotationProofPods = "etcdmember.github.io/proof-pods"
	// AnnotationProofPlace, on them, describes where the pod shall run.
	AnnotationProofPlace = "etcdmember.github.io/proof-place"
)

// Labels and annotations of the pods, claims and Secrets with which a task restores a cluster. The task owns them.
const (
	// ComponentRestore is the value of LabelComponent on them.
	ComponentRestore = "etcd-restore"
	// LabelRestoreOf is the UID of the task.
	LabelRestoreOf = "etcdmember.github.io/restore-of"
	// LabelRestoreRole is what a pod does: survey, backup, source or target.
	LabelRestoreRole = "etcdmember.github.io/restore-role"
	// LabelRestoreMember is the member that a pod or claim is for.
	LabelRestoreMember = "etcdmember.github.io/restore-member"
	// AnnotationRestoredBy is the name of the task, on the claims that have got a volume with restored data.
	AnnotationRestoredBy = "etcdmember.github.io/restored-by"
	// RestoreGate is the scheduling gate that a StatefulSet's pods have while the cluster is restored.
	RestoreGate = "etcdmember.github.io/restore"
)

// Labels and annotations of the Jobs and CronJobs that save snapshots on a claim.
const (
	// ComponentSnapshot is the value of LabelComponent on them.
	ComponentSnapshot = "etcd-snapshot"
	// AnnotationSnapshotOf is the cluster, such as sts/main or etcd/main.
	AnnotationSnapshotOf = "etcdmember.github.io/snapshot-of"
)

// AnnotationDefragSchedule, on an Etcd or a StatefulSet, has the controller defragment its members by a schedule. The value is JSON with
// schedule (cron, in UTC) and the optional minimumFreePercent, minimumSize, allowDowntime and besideSidecar.
const AnnotationDefragSchedule = "etcdmember.github.io/defrag-schedule"
