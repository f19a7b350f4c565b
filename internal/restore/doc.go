// Package restore decides the next step of restoring a cluster that has lost its quorum for good. It does no I/O. The types that the pods of a
// restore and the controller exchange are here, too.
//
// How a restore goes:
//
//  1. Survey. A pod reads each claim of the StatefulSet, also those above its replicas, unless its member answers. Nothing is stopped or changed.
//  2. Choose. If a quorum of members has sound data, nothing needs to be restored. Else the source is the newest log or backup, or what the task names.
//     One statement says what is restored, to how many voters, and what is lost.
//  3. Check. Pods try the new volumes, etcd's programs, and the transfer. Then a person confirms the choice (spec.finish).
//  4. Stop. The StatefulSet is scaled to zero, and its template gets a scheduling gate, so that scaling it up starts no member. Members
//     without data stop first.
//  5. Rebuild. A pod beside the source's volume makes a database with every write of its log, and each member gets a new volume with the data of a new
//     cluster. The old volumes are only read.
//  6. Place. One member after the other gets its new volume under the name of its old claim. The old volume is kept.
//  7. Start all members, and verify their cluster ID, revision, keys and hashes, and a write.
//
// All members start with the same data and the full membership, so that none has to be added or to join. Until a quorum of them has
// its new volume, no new cluster can serve; and as the old cluster has no quorum either, two clusters never serve at the same time.
package restore
