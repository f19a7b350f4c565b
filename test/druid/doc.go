// Package druid is a stand-in for etcd-druid: it replays what a real etcd-druid was observed to do around a roll of pods or volumes,
// on a real Kubernetes with real etcd, so that what has to live with druid can be tested where druid can't be had. No code of druid, of
// its backup sidecar or of its etcd wrapper runs. What was observed are the captured objects in pkg/cli/testdata/druid (etcd-druid's
// master of July 2026); names, reasons and messages are theirs.
//
//	l := lab.Get(t)
//	d := druid.OnLab(t, l, l.Namespace(t), druid.Options{AutoReconcile: true, Timing: druid.Fast()})
//	e := d.CreateEtcd(t, druid.EtcdOptions{StorageClass: lab.ClassExpandable})
//	e.WaitReady(t)
//
// # What it replays
//
//   - Its kinds, as its published API module defines them ([CRDs]).
//   - From an Etcd: the StatefulSet, whose claim template is written anew by every reconciliation, so that another storageCapacity is
//     refused by the API server, again and again (ERR_SYNC_STATEFULSET); Services, budget, ConfigMap, account and Leases.
//   - A StatefulSet that has vanished while pods are there is made anew, with the claim template of now and with as many replicas as
//     status.members has, however many are wanted. That is how a Lease without a holder costs a member its pod.
//   - The annotations that suspend and that ask for a reconciliation, and the mode without them.
//   - Members and conditions, from Leases and pods' readiness alone, by druid's thresholds, as late as druid is: they are all well while a
//     member is a learner, and have its old ID until long after that.
//   - EtcdOpsTasks for snapshots, one at a time.
//   - Full and delta snapshots in a store of provider Local, in the sidecar's own format, and the subcommand that restores them.
//   - A leader that starts saves the writes since the last snapshot, or a full snapshot if these are compacted.
//   - In a cluster of one, data that is older than the latest snapshot is not started.
//   - A member whose database can't be opened is removed and joins again. While no cluster answers, that is tried without end.
//   - Component protection ([Protect]), as a policy instead of a webhook.
//   - Pods with druid's two containers: `etcd` starts etcd when `backup-restore` has made its data directory ready, and is ready by a
//     linearizable read every two seconds. Where the directory is empty and the member is listed, the latter removes it, adds it as a
//     learner, and promotes it half a minute later, when its Lease begins to be renewed.
//
// # What it does not
//
//   - The sidecar restores a backup only by its subcommand `restore`: a cluster of one that loses its volume is empty then. Old snapshots are
//     never deleted, and there are no compaction jobs.
//   - While no cluster answers, the real sidecar asks for one for more than a minute before it lets etcd start.
//   - Damaged pages of a database, a volume of another cluster, and how the process before ended are not looked at.
//   - Peer TLS is what the Etcd had when it was created: turning it on takes druid several rounds, which are not replayed. The sidecar and
//     the wrapper serve without TLS, whatever the Etcd says. The real wrapper serves https as soon as there is spec.etcd.clientUrlTls, and the
//     probe that druid writes uses http unless there is spec.backup.tls: with only the former, no pod is ever ready.
//   - Scaling to fewer members, scaling to zero with a snapshot before it, upgrades of etcd, selectors of older versions.
//   - The webhook denies in words of its own; the policy denies in the API server's, see [Protect].
//   - Several druids, leader election, metrics. Reads are never stale, as druid's, from a cache, may be for a moment.
package druid
