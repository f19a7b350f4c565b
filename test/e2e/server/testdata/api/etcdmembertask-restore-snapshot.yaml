apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata:
  name: main-restore-snapshot
spec:
  clusterRef:
    kind: Etcd
    name: main
  members:
  - name: main-0
    uid: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f10
  config:
    restore:
      source: Survivor
      member: main-0
      newCluster: true
      oldCluster: old
      readOlderArchives: false
      image: registry.example.com/etcdmember:v1.0.0
      archive:
        mode: VolumeSnapshot
        volumeSnapshotClassName: snapshots
  desired: Aborted
  force: true
status:
  declarations:
  - {kind: StatefulSet, annotation: etcdmember.github.io/ca-secret, value: etcd-client}
  gaveUpAt: "2026-12-01T10:05:00.000000Z"
  needsPerson: true
  stepError: exceeded quota
  otherTask: main-defrag-x7k2p
  refusal: {reason: DataDiffers, message: the database of etcd-1 is damaged, rule: 22}
  left:
  - {name: main-0, message: it has no pod, error: exceeded quota}
  restore:
    snapshotOwner: 65532
    idleChecksum: 0f1e2d3c4b5a69788796a5b4c3d2e1f0
    askedAt: "2026-12-01T10:05:00Z"
    statement: {source: the data of main-0, revision: 98765, identity: Same, voters: 3, formerVoters: 5, loss: AtLeast, lostWrites: 12}
    notes: [the cluster is known to have reached revision 98777]
    made: {clusterID: cdf818194e3a8c33, revision: 1000098765, keys: 12, alarms: [NOSPACE]}
    source: main-0
    replicas: 3
    scaledToZero: true
    confirmedRevision: 98765
    version: "3.6"
    refusal: {reason: NoRoom, message: the new volume is too small, rule: 4}
    setUID: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f11
    data:
    - &data
      idFile: /data/member_id
      otherFiles: settings.env
      checkpoints: "2:1a2b3c4d"
      entries: "4:2:1a2b3c4d"
      beganAt: "2026-11-01T10:00:00Z"
      dataSince: "2026-11-01T09:59:00Z"
      auth: 1a2b3c4d
      authEnabled: true
      compactRevision: 98000
      logStart: 100000
      lastCommitted: 120340
      withoutLog: false
      ends: {indexes: [120000], revisions: [98500], pending: false, entries: "120000:4:1a2b3c4d", checkpoints: "98500:1a2b3c4d"}
      volume: pvc-0
      member: main-0
      state: Sound
      message: all entries are there
      clusterID: cdf818194e3a8c32
      memberID: 8e9e05c52164694d
      node: node-1
      fencedAddress: 192.0.2.7
      dbSize: 2Gi
      term: 4
      index: 120345
      revision: 98765
      unapplied: 12
      neededSize: 20Gi
      writtenAt: "2026-12-01T10:00:00Z"
      stopped: true
      removed: false
      learner: false
      alarmed: false
      recovery: Partial
      inconsistent: true
      superseded: false
      hashes: [{revision: 192, hash: 7c184eec0a1b2c3d}]
      terms: [{term: 2, first: 4, last: 200}]
      knownIDs: [8e9e05c52164694d]
      served: true
      v2Keys: false
      empty: false
      origin: 0123456789abcdef
      dataPath: data/new.etcd
      walPath: wal/new.wal
      voters:
      - name: main-0
        id: 8e9e05c52164694d
        peerURLs: [https://main-0.main-peer:2380]
    archives:
    - {name: pvc-1, companions: [pvc-2], cluster: main, volumeSnapshot: false, final: true, pending: false, data: *data,
      createdAt: "2026-11-01T10:00:00Z", newMemberID: 8e9e05c52164694e, restoredClusterID: cdf818194e3a8c34, givenUpAt: "2026-11-03T10:00:00Z",
      continuedBy: {archivedAt: "2026-11-02T10:00:00Z", volumes: [pvc-0], memberIDs: [8e9e05c52164694e], clusterIDs: [cdf818194e3a8c34],
        restores: [{revision: 1000000192, startedAt: "2026-11-03T10:00:00Z"}]}}
    hasArchives: true
    consent: {source: pv/pvc-0, givenUp: [backup], proven: [pv/pvc-1]}
    emptyArchives: [pvc-3]
    continued: [pv/pvc-1]
    givenUp: [pv/pvc-1]
    bootstrapToken: etcd-cluster
    oldCluster: {reason: the cluster does not serve, claims: [data-old-0]}
    summary: [{label: Kept, text: the old volumes}]
    choices:
    - {source: the data of main-0, state: Sound, revision: 98765, createdAt: "2026-11-01T10:00:00Z", writtenAt: "2026-12-01T10:00:00Z",
      givenUpAt: "2026-11-03T10:00:00Z", requested: true, recommended: false, allowDataLoss: true, leavesOut: archive pvc-1, command: kubectl etcdmember restore main}
