// Package estimate predicts how long the work of a task takes. Every time that the product announces comes from this package, so that a plan, its
// notes, --max-downtime and the progress of a task agree. It also scales the timeouts that depend on the size of the data. It does no I/O.
//
// The figures assume a disk of 125 MB/s, which is the default of most clouds. docs/contribute/benchmarks.md has the measurements behind them.
package estimate

import (
	"time"

	"k8s.io/apimachinery/pkg/util/duration"
)

// Rates, in bytes per second.
const (
	// diskRate is for reading or writing a whole file at full speed.
	diskRate = 125_000_000
	// cacheRate is for reading a file that is in the page cache.
	cacheRate = 500 << 20
	// backgroundRate is for work that shares the disk or the processors with running members, such as the first pass of a copy.
	backgroundRate = 50 << 20
	// rewriteRate is for etcd writing a new database from one that is in the page cache.
	rewriteRate = 110 << 20
	// snapshotRate is for streaming and hashing the snapshot of a member. etcd's TLS and checksum limit that rate more often than the disk does.
	snapshotRate = 40_000_000
	// pageFaultRate is for etcd reading a database that is not in the page cache. etcd turns read-ahead off, so each page is one request to the disk.
	pageFaultRate = 17 << 20
	// slowestRate is the rate below which a disk counts as broken.
	slowestRate = 10 << 20
)

const (
	// Step is the time for a step that only changes an object.
	Step = 200 * time.Millisecond
	// HelperPod is the time for creating a short-lived pod and for seeing its result.
	HelperPod = 3 * time.Second
	// RecreateSet is the time for deleting a StatefulSet without its pods, and for the new StatefulSet to adopt them.
	RecreateSet = 3 * time.Second
)

// timeFor returns the time for a number of bytes at a rate. A negative size means unknown, and counts as empty.
func timeFor(bytes, rate int64) time.Duration {
	return time.Duration(float64(max(bytes, 0)) / float64(rate) * float64(time.Second))
}

// Comparison returns the time for comparing the data of members with databases of these sizes. The members are read one after the other.
func Comparison(databases ...int64) time.Duration {
	var total time.Duration
	for _, size := range databases {
		total += Step + timeFor(size, snapshotRate)
	}
	return total
}

// LargestStreamedDatabase is the size up to which a task always streams the databases to compare them. Buffers could take in the whole snapshot
// of such a database, which would then no longer protect its pages.
const LargestStreamedDatabase = 128 << 20

// ComparisonWithPods is Comparison for a task whose pods can read the members' files from the page cache.
func ComparisonWithPods(databases ...int64) time.Duration {
	total := HelperPod
	for _, size := range databases {
		if size <= LargestStreamedDatabase {
			return Comparison(databases...)
		}
		total += timeFor(size, cacheRate)
	}
	return total
}

// ExceedsMemory reports whether the limit of etcd's container keeps a database out of the page cache, which counts towards that limit.
// A limit of 0 means that there is none.
func ExceedsMemory(database, memoryLimit int64) bool {
	return memoryLimit > 0 && memoryLimit < database
}

// Defragmentation returns how long a member does not respond while it rewrites a database of which so many bytes are in use.
func Defragmentation(inUse, memoryLimit int64) time.Duration {
	if ExceedsMemory(inUse, memoryLimit) {
		return ColdDefragmentation(inUse)
	}
	return timeFor(inUse, rewriteRate)
}

// SlowDefragmentation is Defragmentation on a busy node. A liveness probe must wait that long, because a restart would waste the work.
func SlowDefragmentation(inUse, memoryLimit int64) time.Duration {
	return max(Defragmentation(inUse, memoryLimit), timeFor(inUse, backgroundRate))
}

// ColdDefragmentation is Defragmentation for a database that is not in the page cache.
func ColdDefragmentation(inUse int64) time.Duration { return timeFor(inUse, pageFaultRate) }

// Restore returns the time from the confirmation of a restore until clients can use the members. The data is read again, and is copied to all new
// volumes at once.
func Restore(database int64, readyTakes time.Duration, hasSidecar bool) time.Duration {
	return 2*HelperPod + timeFor(database, diskRate) + Return(database, readyTakes, hasSidecar)
}

// Return is Restore for data that was built before the confirmation. The volumes are switched in the time of a helper pod. A Service sends no
// request to a pod before the pod is ready. The sidecars of etcd-druid wait before they start etcd.
func Return(database int64, readyTakes time.Duration, hasSidecar bool) time.Duration {
	total := HelperPod + Member{Database: database, ReadyTakes: readyTakes}.Restart()
	if hasSidecar {
		total += 80 * time.Second
	}
	return total
}

// IsLongProbeDelay reports whether the probes of a pod take longer than Kubernetes' default period, so that an announced
// downtime names them as a cause.
func IsLongProbeDelay(readyTakes time.Duration) bool { return readyTakes > 10*time.Second }

// Compaction returns the time for removing old revisions from a database. All members do that at the same time.
func Compaction(database int64) time.Duration { return timeFor(database, backgroundRate) }

// Timeout extends a timeout for work that reads or writes so many bytes, so that only a broken disk exceeds it.
func Timeout(base time.Duration, bytes int64) time.Duration {
	return base + timeFor(bytes, slowestRate).Round(time.Second)
}

// StartTimeout extends a timeout that includes the start of a member with a database of that size.
func StartTimeout(base time.Duration, database int64) time.Duration {
	// A validation reads the database, etcd reads it again, and the WAL can be as large. The fourth read is the margin.
	const reads = 4
	return base + timeFor(reads*database, diskRate).Truncate(time.Second)
}

// UsualStart returns how long a healthy member with a database of that size may need until it responds. DNS caches take up to 30 seconds.
func UsualStart(database int64) time.Duration { return StartTimeout(45*time.Second, database) }

// Format returns an estimate as text. The longer the estimate is, the more it is rounded, so that the text claims no false precision.
func Format(d time.Duration) string {
	unit := time.Second
	switch {
	case d > 3*time.Minute:
		unit = 30 * time.Second
	case d > 30*time.Second:
		unit = 5 * time.Second
	}
	return duration.HumanDuration(max(d.Round(unit), time.Second))
}
