package druid

import "time"

// Options of a stand-in. Images are set by [OnLab].
type Options struct {
	// AutoReconcile applies each change of an Etcd's spec at once, and makes anew what has vanished with every synchronization. Without it,
	// as is druid's default, both wait for the annotation druid.gardener.cloud/operation=reconcile, but for a new Etcd's first time.
	AutoReconcile bool
	// Timing is the real one unless given.
	Timing Timing
	// EtcdImage has /usr/local/bin/etcd, and BackupRestoreImage is that of cmd/backup-restore-standin.
	EtcdImage, BackupRestoreImage string
	// Restricted adds to the pods what Pod Security `restricted` demands. Etcds with backups still violate it: their store is on the node.
	Restricted bool
	// Confined gives it only rights such as druid has, so that admission policies which exempt administrators apply to it.
	Confined bool
	// Logf is told what is done, as druid's log would be. nil: nobody is.
	Logf func(format string, args ...any)
}

// Timing says how long things take.
type Timing struct {
	// StatusSync is the time between two looks at a cluster, by which all that druid says is late.
	StatusSync time.Duration
	// Retry is how long is waited when a StatefulSet was made anew, or when a step has to be taken again.
	Retry time.Duration
	// UnknownThreshold is the age of a Lease from which on its member is Unknown, or NotReady if its pod is not ready.
	UnknownThreshold time.Duration
	// NotReadyThreshold is how much older it may get.
	NotReadyThreshold time.Duration
	// LearnerDelay is for how long a learner's sidecar is busy with something else before it renews its Lease and begins to promote it,
	// 5 s later.
	LearnerDelay time.Duration
	// ProbeInitialDelaySeconds and ProbePeriodSeconds are those of etcd's readiness probe.
	ProbeInitialDelaySeconds, ProbePeriodSeconds int32
}

// Real is what was observed of druid.
func Real() Timing {
	return Timing{
		StatusSync: 15 * time.Second, Retry: 10 * time.Second, UnknownThreshold: time.Minute, NotReadyThreshold: 5 * time.Minute,
		LearnerDelay: 27 * time.Second, ProbeInitialDelaySeconds: 15, ProbePeriodSeconds: 5,
	}
}

// Fast is the same with less waiting. Thresholds stay, and so does the sidecar's heartbeat of 10 s.
func Fast() Timing {
	t := Real()
	t.StatusSync, t.Retry, t.LearnerDelay, t.ProbeInitialDelaySeconds, t.ProbePeriodSeconds = 2*time.Second, 2*time.Second, 5*time.Second, 0, 1
	return t
}
