package etcd

import (
	"fmt"
	"strings"
)

// LeaseHolder is the holder of a member Lease. ClusterID is empty if the sidecar is too old to write it.
type LeaseHolder struct{ ID, ClusterID, Role string }

// ParseLeaseHolder parses the holderIdentity of a member Lease: ID:CLUSTERID:ROLE, or ID:ROLE from sidecars up to v0.39.0.
// IDs are hexadecimal without padding (etcd-backup-restore, pkg/health/heartbeat). Unknown roles are kept.
func ParseLeaseHolder(s string) (LeaseHolder, error) {
	parts := strings.Split(s, ":")
	if len(parts) < 2 || len(parts) > 3 || parts[len(parts)-1] == "" {
		return LeaseHolder{}, fmt.Errorf("holderIdentity %.80q is neither ID:CLUSTERID:ROLE nor ID:ROLE", s)
	}
	h := LeaseHolder{Role: parts[len(parts)-1]}
	id, err := ParseID(parts[0])
	if err != nil {
		return LeaseHolder{}, fmt.Errorf("holderIdentity %.80q: %w", s, err)
	}
	h.ID = id.String()
	if len(parts) == 3 {
		cluster, err := ParseID(parts[1])
		if err != nil {
			return LeaseHolder{}, fmt.Errorf("holderIdentity %.80q: %w", s, err)
		}
		h.ClusterID = cluster.String()
	}
	return h, nil
}
