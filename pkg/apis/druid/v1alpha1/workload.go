package v1alpha1

// Keys, annotations and labels that a task leaves on other objects while it runs.
const (
	// ManifestKeyPrefix, followed by the task's UID, is the key under which a task saves the StatefulSet's manifest in the cluster's
	// bootstrap record. The manifest is JSON, and can be used unchanged to recreate the StatefulSet.
	ManifestKeyPrefix = "manifest-"
	// AnnotationSetUID, in a kept manifest, is the UID of the original StatefulSet.
	AnnotationSetUID = "etcdmember.github.io/set-uid"

	// AnnotationClaims, on an Etcd or a StatefulSet, records the intended PVC settings if they differ from the volume claim templates. The
	// value is JSON with the optional strings storageClassName, volumeAttributesClassName and size. The annotation outlives the task.
	AnnotationClaims = "etcdmember.github.io/claims"

	// AnnotationSuspendedBy, on an Etcd, is the UID of the task that has suspended etcd-druid's reconciliation.
	AnnotationSuspendedBy = "etcdmember.github.io/suspended-by"
	// AnnotationSuspendedWith, on an Etcd, lists the etcd-druid annotations that the task has added, separated by commas. The
	// task removes these and no others.
	AnnotationSuspendedWith = "etcdmember.github.io/suspended-with"
	// AnnotationDruidSuspend is the etcd-druid annotation that suspends the reconciliation of an Etcd's spec.
	AnnotationDruidSuspend = "druid.gardener.cloud/suspend-etcd-spec-reconcile"
	// AnnotationDruidUnprotected is the etcd-druid annotation that lets other clients change the objects that etcd-druid manages.
	AnnotationDruidUnprotected = "druid.gardener.cloud/disable-etcd-component-protection"
	// AnnotationDruidOperation is the etcd-druid annotation whose value "reconcile" requests one reconciliation of the spec.
	AnnotationDruidOperation = "druid.gardener.cloud/operation"

	// ComponentProof is the value of LabelComponent on the PVCs and pods with which a task tests that new volumes can be created and
	// mounted. These test objects have none of the cluster's other labels, so that the selectors for the cluster's pods and PVCs do not
	// match them.
	ComponentProof = "etcd-storage-proof"
	// LabelProofOf, on the test objects, is the UID of the task.
	LabelProofOf = "etcdmember.github.io/proof-of"
	// LabelProofPod, on the test objects, is the name of the pod that mounts the PVC.
	LabelProofPod = "etcdmember.github.io/proof-pod"
	// AnnotationProofPods, on the test objects, is the number of test pods.
	AnnotationProofPods = "etcdmember.github.io/proof-pods"
	// AnnotationProofPlace, on the test objects, describes where the pod must run.
	AnnotationProofPlace = "etcdmember.github.io/proof-place"
)

// Labels and annotations of the pods, PVCs and Secrets with which a task restores a cluster. The task owns these objects.
const (
	// ComponentRestore is the value of LabelComponent on the objects of a restore.
	ComponentRestore = "etcd-restore"
	// LabelRestoreOf is the UID of the task.
	LabelRestoreOf = "etcdmember.github.io/restore-of"
	// LabelRestoreRole is what a pod does: survey, backup, source or target.
	LabelRestoreRole = "etcdmember.github.io/restore-role"
	// LabelRestoreMember is the member that a pod or PVC belongs to.
	LabelRestoreMember = "etcdmember.github.io/restore-member"
	// AnnotationRestoredBy is the name of the task, on PVCs that received a volume with restored data.
	AnnotationRestoredBy = "etcdmember.github.io/restored-by"
	// AnnotationUnfinishedRestore is the name of the task, on a StatefulSet whose members a restore has left stopped or with wrong data. A
	// successful restore removes the annotation.
	AnnotationUnfinishedRestore = "etcdmember.github.io/unfinished-restore"
	// RestoreGate is the scheduling gate that a StatefulSet's pods have while the cluster is restored.
	RestoreGate = "etcdmember.github.io/restore"
)

// Labels and annotations of the Jobs and CronJobs that save snapshots on a PVC.
const (
	// ComponentSnapshot is the value of LabelComponent on the Jobs and CronJobs.
	ComponentSnapshot = "etcd-snapshot"
	// AnnotationSnapshotOf is the cluster, such as sts/main or etcd/main.
	AnnotationSnapshotOf = "etcdmember.github.io/snapshot-of"
	// AnnotationNewestSnapshot, on a CronJob, is the controller's copy of the report of the newest successful Job. The value is JSON.
	AnnotationNewestSnapshot = "etcdmember.github.io/newest-snapshot"
)

// AnnotationDefragSchedule, on an Etcd or a StatefulSet, makes the controller defragment the members on a schedule. The value is JSON with
// the field schedule (cron format, in UTC), and the optional fields minimumFreePercent, minimumSize, allowDowntime and besideSidecar.
const AnnotationDefragSchedule = "etcdmember.github.io/defrag-schedule"
