package safety

// LargeDatabase is the size in bytes above which a comparison takes too long to precede routine work (RuleCompareData).
const LargeDatabase = 128 << 20

// catchUpEntries is etcd's default for --snapshot-catchup-entries. A leader keeps at least that many log entries for a member that lags.
const catchUpEntries = 5000

// MayHaveReceivedDatabase reports whether a restarted member may have replaced its database with the leader's. The arguments are the member's
// raft indexes before the stop and after the return. An index of 0 is unknown.
func MayHaveReceivedDatabase(before, after int64) bool {
	return before <= 0 || after < before || after-before > catchUpEntries
}
