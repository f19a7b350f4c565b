package v1alpha1

import "strings"

// A bootstrap record is a ConfigMap that is created before the initial members of a new cluster get their permits. The permit is the
// ConfigMap's UID. The record outlives the workload, the members and hibernation. While the record exists, no other cluster with the same
// name is bootstrapped.
const (
	// ComponentBootstrapRecord is the value of LabelComponent on a bootstrap record.
	ComponentBootstrapRecord = "etcd-member-founding"
	// AnnotationComplete is set on a bootstrap record when every initial member has a permit. If the annotation is missing, the bootstrap
	// was interrupted, and permits may still be issued.
	AnnotationComplete = "etcdmember.github.io/complete"

	// BootstrapKeyClusterRef is the key of the cluster, as KIND/NAME.
	BootstrapKeyClusterRef = "clusterRef"
	// BootstrapKeyMembers is the key of the names of the initial members' EtcdMembers, separated by commas.
	BootstrapKeyMembers = "members"
	// BootstrapKeyMemberUIDs is the key for the UIDs of the initial EtcdMembers, as NAME=UID, separated by commas. The key is written
	// before the first permit is issued. A permit on an EtcdMember with another UID is invalid, because that object was restored or
	// recreated.
	BootstrapKeyMemberUIDs = "memberUIDs"
	// BootstrapKeyClusterID is the key for the new cluster's ID, in the format of EtcdMember.status.clusterID. The key is absent until the
	// cluster ID is known. Once the key is set, the permit cannot be used again, even if the initial members no longer exist.
	BootstrapKeyClusterID = "clusterID"
	// BootstrapKeyCreatedAt is the key of the time at which the record was created, in RFC 3339, by its creator's clock.
	BootstrapKeyCreatedAt = "createdAt"
	// BootstrapKeyCreatedBy is the key of the user who created the record. It is absent if the API server did not report the
	// user.
	BootstrapKeyCreatedBy = "createdBy"
)

// MaxInitialMembers is the highest number of members that can bootstrap a cluster: see BootstrapPermit.InitialCluster.
const MaxInitialMembers = 15

// BootstrapRecordName returns the name of the cluster's bootstrap record. It is a valid ConfigMap name for every valid
// ClusterReference.
func BootstrapRecordName(ref ClusterReference) string {
	return "etcdmember-" + strings.ToLower(string(ref.Kind)) + "-" + ref.Name
}
