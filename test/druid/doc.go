// Package druid is a fake etcd-druid, for tests that cannot run the real one. On a real Kubernetes cluster with real etcd, the fake
// reproduces how etcd-druid was observed to behave during a roll of pods or volumes. No code of druid, the backup sidecar or the etcd
// wrapper runs. Names, reasons and messages come from the captured objects in internal/cli/testdata/druid (etcd-druid's master of July 2026).
//
//	l := lab.Get(t)
//	d := druid.OnLab(t, l, l.Namespace(t), druid.Options{AutoReconcile: true, Timing: druid.Fast()})
//	e := d.CreateEtcd(t, druid.EtcdOptions{StorageClass: lab.ClassExpandable})
//	e.WaitReady(t)
//
// # What the fake reproduces
//
//   - The [CRDs] come from druid's published API module.
//   - An Etcd gets a StatefulSet, Services, a PodDisruptionBudget, a ConfigMap, a ServiceAccount and Leases. Every reconciliation rewrites
//     the PVC template, so the API server keeps rejecting a changed storageCapacity (ERR_SYNC_STATEFULSET).
//   - The pods get spec.schedulingConstraints, and the update strategy is always RollingUpdate. A constraint that excludes the node of a
//     member's volume therefore leaves that member's pod Pending.
//   - If the StatefulSet is deleted while pods exist, it is recreated with the current PVC template and one replica for each entry in
//     status.members, regardless of spec.replicas. A Lease without a holder therefore causes a pod to be deleted.
//   - Annotations suspend or request a reconciliation. The automatic mode needs no annotation.
//   - Members and conditions are computed only from Leases and pod readiness, with druid's thresholds and delays. The status looks healthy
//     while a member is a learner, and shows the old member ID until much later.
//   - EtcdOpsTasks take snapshots, one at a time.
//   - Full and delta snapshots are saved in the sidecar's format, in a store of the provider Local. A subcommand restores them.
//   - A leader that starts saves the writes since the last snapshot, or a full snapshot if the writes are compacted.
//   - A single member does not start on data that is older than the latest snapshot.
//   - A member whose database cannot be opened is removed and rejoins. The removal is retried until the cluster responds.
//   - The sidecar finds its member in the member list only by name. If a voter's entry has no name, the sidecar deletes the data and exits,
//     until someone removes the entry.
//   - Component protection ([Protect]) uses a policy instead of a webhook.
//   - Pods have druid's two containers. `etcd` starts etcd after `backup-restore` has prepared the data directory, and checks readiness with
//     a linearizable read every two seconds. `backup-restore` replaces a listed member that has an empty directory with a learner. Half a
//     minute later, the sidecar promotes the learner and starts to renew the Lease.
//
// # How the fake differs
//
//   - Only the subcommand `restore` restores a backup, so a single member that loses its volume starts empty. Old snapshots are never
//     deleted, and there are no compaction jobs.
//   - If the cluster does not respond, the real sidecar retries for more than a minute before etcd may start.
//   - The fake does not check for damaged database pages, a volume of another cluster, or how the previous process exited.
//   - Peer TLS cannot be enabled after the Etcd is created. The real druid needs several rounds for that change.
//   - The sidecar and the wrapper always serve without TLS. The real wrapper serves HTTPS if spec.etcd.clientUrlTls is set, but druid's
//     probe uses HTTP unless spec.backup.tls is set. With only the first field, no real pod becomes ready.
//   - Scaling down, the snapshot before scaling to zero, etcd upgrades and the selectors of older versions are not implemented.
//   - A denial by the policy is worded differently from a denial by the webhook. See [Protect].
//   - Multiple druids, leader election and metrics are not implemented. Reads are never stale, unlike druid's cached reads.
package druid
