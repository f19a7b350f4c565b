package v1alpha1

// Labels, annotations and finalizers that a task sets while it copies a member's volumes.
const (
	// ComponentCopy is the value of LabelComponent on the copier pod, on the PVCs of the new volumes, and on the placeholder pod of a
	// member that has no pod. The task owns these objects.
	ComponentCopy = "etcd-volume-copy"
	// LabelCopyOf holds the task's UID on the objects of ComponentCopy.
	LabelCopyOf = "etcdmember.github.io/copy-of"
	// AnnotationLastPass tells the copier pod to make the last pass. The value is the UID of the member's terminated pod.
	AnnotationLastPass = "etcdmember.github.io/last-pass"
	// FinalizerHold keeps a member's deleted pod in the API, so that the StatefulSet controller cannot start the member again.
	FinalizerHold = "etcdmember.github.io/hold"
	// AnnotationHeldClaims, on a task, lists the PVCs of the held members, separated by commas. The admission policy etcdmember-claims
	// denies requests that create these PVCs without a volume name.
	AnnotationHeldClaims = "etcdmember.github.io/held-claims"
	// AnnotationHeldClaimRecords, on a task, stores the information that is needed to recreate the held PVCs, as JSON.
	AnnotationHeldClaimRecords = "etcdmember.github.io/held-claim-records"
)
