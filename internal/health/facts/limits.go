package facts

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These limits decide when a finding is made.
const (
	// StaleAfter is how old a heartbeat may be. Agents renew the heartbeat every 20 s, so three renewals have then been missed.
	StaleAfter = model.SupersededAfter
	// ObserverRefresh is how often the controller publishes an unchanged status. The controller has no other heartbeat.
	ObserverRefresh = model.ObserverRefresh
	// SkewTolerated is how far in the future a heartbeat may be without a finding.
	SkewTolerated = 10 * time.Second
	// QuotaWarning is the fraction of the quota that a database may fill. At 100%, etcd raises NOSPACE and refuses writes.
	QuotaWarning = model.QuotaWarning
	// VolumeWarning is the fraction of a volume that must be free.
	VolumeWarning = 0.1
)

// These limits apply to pods, and to the Leases of etcd-druid's backup sidecar.
const (
	// LeaseStaleAfter is how old a member's Lease may be. The sidecar renews the Lease every 10 s while there is a leader.
	LeaseStaleAfter = 30 * time.Second
	// StartGrace is how long a new container can be unready although etcd serves. etcd-druid's readiness probe starts after 15 s, and runs
	// every 5 s.
	StartGrace = 60 * time.Second
)

// FormingTime is how long a new cluster may take until its members are ready.
const FormingTime = 3 * time.Minute

// TerminationOverdue is how long a pod on a working node can remain after the grace period.
const TerminationOverdue = 2 * time.Minute

const (
	// RestartReportedFor is how long a restart is reported. Repeated restarts and OOM kills are reported for a week.
	RestartReportedFor = 24 * time.Hour
	// ManyRestarts is the number of restarts that counts as a pattern.
	ManyRestarts = 3
	// SettlingTime is how long a new pod may keep restarting while the peers and their DNS names appear.
	SettlingTime = 10 * time.Minute
)
