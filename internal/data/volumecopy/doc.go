// Package volumecopy copies a member's volumes while etcd runs, and completes the copy in a short last pass when the member has stopped.
//
// A pass reads the source, and writes each block of 4 KiB whose hash differs from the hash of the target's block. The hashes are kept only
// in memory, so a restarted copier computes them again from the target. Blocks of zeros become holes. Each written block is synced, read
// back and compared. Finished WAL segments are read only once. Sockets, pipes, devices and extended attributes are not copied, and hard
// links become separate files.
//
// The last pass takes a shared lock on each etcd database. So the pass cannot begin while etcd runs, and etcd cannot start during the pass.
// The last pass also copies modes, times and, where permitted, owners, and then compares both trees. The whole database must be read,
// because bbolt reuses pages without versioning them. An unchanged branch page may point to a changed leaf.
//
// The other passes are rate-limited, so that etcd keeps most of the disk's throughput. A copier that is in sync pauses between passes.
// The copiers of a task take turns to read from the members' disks (model.ReadTurn).
//
// The copier's pod has no service account token, and the controller may be unable to reach the pod. So all communication goes through the
// kubelet.
//
// The request for the last pass is an annotation of the pod, which a downward API volume turns into a file. The annotation's value is a
// turn until then, and then a token. The pod becomes ready when the copy is in sync, which means that a last pass would be short. Each line of the log is a
// model.CopyProgress. When the copy is in sync, each line predicts the duration of the last pass.
//
// The result is a model.CopyResult with the token, in the termination message. The result is also the last line of the log, which is
// readable up to a second before the kubelet notices the exit. The targets are sealed with the token first, so that a restarted container
// does not write to them.
package volumecopy
