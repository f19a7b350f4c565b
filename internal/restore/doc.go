// Package restore defines the facts, phases and steps of a restore, which rebuilds a cluster that has lost its quorum permanently. This package also
// defines the messages between the controller and the worker pods. To follow a restore, read phase.go, and then package decide.
//
// A restore stops all members, builds the data of a new cluster on new volumes, and starts the members on those volumes. The old volumes are only
// read, and are kept. All members start with the same data and the full member list, so no member has to join. The new cluster cannot serve before a
// quorum of members has its new volumes. The old cluster is stopped by then, so two clusters never serve at the same time.
//
// # Terms
//
//   - The source is the data that is restored: one member's data, or an external source (a snapshot, a backup or an archived volume).
//   - A return replaces the data of a serving cluster with a snapshot or an archive. It builds all new data before the members stop.
//   - The survey reads the data on each member's volumes, and records the result in the task's status.
//   - A worker is a short-lived pod of the task. The sender is the member whose worker builds the new data and sends it to the other workers.
//   - Reader and Maker are the workers of a member. The Reader surveys the old data, and reports the result as Found.
//   - A Standby starts before the members stop, and waits for the request to become the Reader of the second survey. In a return, a
//     Standby also keeps the new volumes attached.
//   - The Maker runs on the new volumes, and takes a Request at a time. It tries the volumes and the network before any member stops, and later
//     builds the member's new data. The sender's Maker has the role source, and the others have the role target.
//   - A draft is a copy of the source's database from before the stop. The build corrects the blocks that differ.
//   - Made is a Maker's report, which describes the new data or a failure. View.Made is the part of the sender's report that the task has recorded.
//   - The gate is a scheduling gate in the pod template. The gate keeps the members stopped, even if someone scales the StatefulSet up.
//   - A member on an unreachable node is fenced if the node is out of service, or if the user has declared that the member does not run.
//   - The statement tells the user the source, the number of voters and the loss. The user confirms the statement before any member stops.
//
// # Packages
//
// These packages do no I/O. Each package imports only packages that follow it in the list.
//
//	decide        the next step, with one file for each phase
//	restorecheck  what must hold before a step, listed in one file
//	statement     the statement, and other text for the user
//	choice        whether the source needs consent, and which other copies the user can choose
//	restart       whether the members can start with their old data
//	loss          which writes the source lacks, and how many
//	newcluster    the size, peer URLs and directories of the restored cluster
//	datasource    which copies exist, and which copy is restored
//
// Package safety/history has the proofs that the source contains a copy.
// Package restorepods reads the Kubernetes objects and carries out the steps. Package clone checks and adopts the target of a restore into a new StatefulSet.
package restore
