package model

const (
	// DefaultQuota is etcd's default for --quota-backend-bytes.
	DefaultQuota = 2 << 30
	// QuotaWarning is the fraction of the quota that a database may fill. At 100%, etcd raises NOSPACE and refuses writes.
	QuotaWarning = 0.8
)
