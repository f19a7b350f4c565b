package druid

import "time"

// AnnotationStartLast, on a member's Lease, makes the member's sidecar wait until the other members serve. That imitates a late pod.
const AnnotationStartLast = "druid-standin.etcdmember.local/start-last"

// Options configure the fake. [OnLab] sets the images.
type Options struct {
	// AutoReconcile applies spec changes immediately, and recreates missing objects on every synchronization. If false, which is druid's
	// default, both wait for the annotation druid.gardener.cloud/operation=reconcile. A new Etcd is reconciled in either mode.
	AutoReconcile bool
	// Timing defaults to [Real].
	Timing Timing
	// EtcdImage must contain /usr/local/bin/etcd. BackupRestoreImage is the image of cmd/backup-restore-standin.
	EtcdImage, BackupRestoreImage string
	// Restricted makes the pods meet the Pod Security level `restricted`. Etcds with backups still violate that level, because their store
	// is a hostPath volume.
	Restricted bool
	// Confined limits the fake to permissions like druid's, so that admission policies do not exempt the fake as an administrator.
	Confined bool
	// Logf receives the fake's log. If Logf is nil, the log is discarded.
	Logf func(format string, args ...any)
}

// Timing says how long things take.
type Timing struct {
	// StatusSync is the interval between status updates, and so the time by which the status can lag.
	StatusSync time.Duration
	// Retry is the delay after a StatefulSet was recreated, or before a step is repeated.
	Retry time.Duration
	// UnknownThreshold is the Lease age at which a member becomes Unknown, or NotReady if the pod is not ready.
	UnknownThreshold time.Duration
	// NotReadyThreshold is the additional Lease age at which an Unknown member becomes NotReady.
	NotReadyThreshold time.Duration
	// LearnerDelay is how long a learner's sidecar waits before starting to renew the Lease. Promotion begins 5 s later.
	LearnerDelay time.Duration
	// ProbeInitialDelaySeconds and ProbePeriodSeconds configure etcd's readiness probe.
	ProbeInitialDelaySeconds, ProbePeriodSeconds int32
}

// Real returns the timing that was observed with a real druid.
func Real() Timing {
	return Timing{
		StatusSync: 15 * time.Second, Retry: 10 * time.Second, UnknownThreshold: time.Minute, NotReadyThreshold: 5 * time.Minute,
		LearnerDelay: 27 * time.Second, ProbeInitialDelaySeconds: 15, ProbePeriodSeconds: 5,
	}
}

// Fast returns [Real] with shorter waits. The thresholds and the sidecar's heartbeat of 10 s are unchanged.
func Fast() Timing {
	t := Real()
	t.StatusSync, t.Retry, t.LearnerDelay, t.ProbeInitialDelaySeconds, t.ProbePeriodSeconds = 2*time.Second, 2*time.Second, 5*time.Second, 0, 1
	return t
}
