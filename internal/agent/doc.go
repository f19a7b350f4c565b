// Package agent runs next to one etcd member and publishes what only that member can know, as the status of its EtcdMember.
//
// In sidecar mode, another program starts etcd and the agent only observes. In run mode, the agent checks the data, decides how the member
// enters the cluster, starts etcd, and carries out spec.action. cmd/etcdmember-agent calls NewCommand. Programs that embed an agent call Run.
// Package helpercmd has the commands of helper pods.
//
//	observer    queries etcd and the file system every poll interval
//	core        stores the known state and decides what to publish, without I/O or a clock
//	follower    finds this member's EtcdMember and watches it
//	publisher   writes the status when core says so
//	identifier  finds out which volume the data is on
//	heartbeat   renews the member's Lease
//	actor       carries out spec.action
//
// and in run mode:
//
//	supervisor    runs etcd (package etcdproc): bring-up, signals, restart after a hold
//	nextStep      decides the next step of bring-up from a startupState; no I/O
//	bootstrapper  starts a new cluster, once for each permit
//	joiner        changes the membership for a member without data
//	dataChecker   validates the data, compares it with the other members', keeps bad data aside
//	volumeGuard   refuses another member's volume
//	holder        keeps etcd stopped while an action holds the member
//	memberSyncer  promotes a learner and keeps records up to date while etcd runs
//
// Rules of the package:
//   - The agent does not create EtcdMembers or Leases, but waits for them.
//   - The agent never blocks etcd. Calls are sent one at a time, have a timeout, and do not write to the raft log. Membership changes and logins
//     are the exceptions.
//   - Facts that etcd no longer reports stay published as they last were, and Ready says since when.
//   - The heartbeat confirms the status. While a change can't be published the Lease is not renewed, so that no reader takes an old status for a
//     current one.
//   - The number of writes is bounded, however often the member's state changes and however long the API server is unreachable.
//
// Time is read from package time. Tests of loops run in bubbles of testing/synctest, where it is virtual.
package agent
