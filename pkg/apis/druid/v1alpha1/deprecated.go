package v1alpha1

// Deprecated aliases of the bootstrap constants.
const (
	// ComponentFounding is ComponentBootstrapRecord.
	//
	// Deprecated: use ComponentBootstrapRecord.
	ComponentFounding = ComponentBootstrapRecord
	// FoundingClusterRef is BootstrapKeyClusterRef.
	//
	// Deprecated: use BootstrapKeyClusterRef.
	FoundingClusterRef = BootstrapKeyClusterRef
	// FoundingMembers is BootstrapKeyMembers.
	//
	// Deprecated: use BootstrapKeyMembers.
	FoundingMembers = BootstrapKeyMembers
	// FoundingMemberUIDs is BootstrapKeyMemberUIDs.
	//
	// Deprecated: use BootstrapKeyMemberUIDs.
	FoundingMemberUIDs = BootstrapKeyMemberUIDs
	// FoundingClusterID is BootstrapKeyClusterID.
	//
	// Deprecated: use BootstrapKeyClusterID.
	FoundingClusterID = BootstrapKeyClusterID
	// FoundingCreatedAt is BootstrapKeyCreatedAt.
	//
	// Deprecated: use BootstrapKeyCreatedAt.
	FoundingCreatedAt = BootstrapKeyCreatedAt
	// FoundingCreatedBy is BootstrapKeyCreatedBy.
	//
	// Deprecated: use BootstrapKeyCreatedBy.
	FoundingCreatedBy = BootstrapKeyCreatedBy
	// MaxFounders is MaxInitialMembers.
	//
	// Deprecated: use MaxInitialMembers.
	MaxFounders = MaxInitialMembers
	// ReasonClusterFounded is ReasonClusterBootstrapped.
	//
	// Deprecated: use ReasonClusterBootstrapped.
	ReasonClusterFounded = ReasonClusterBootstrapped
)

// FoundingName returns BootstrapRecordName(ref).
//
// Deprecated: use BootstrapRecordName.
func FoundingName(ref ClusterReference) string { return BootstrapRecordName(ref) }
