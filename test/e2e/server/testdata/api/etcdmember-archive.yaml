# Every field of an EtcdMember but those that exclude one another.
apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMember
metadata:
  name: main-0
spec:
  clusterRef:
    kind: Etcd
    name: main
  podName: main-0
  bootstrap:
    permit: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f10
    initialCluster: [main-0, main-1, main-2]
  action:
    id: 4d1f.archive-1
    type: Archive
    notAfter: "2026-12-02T00:00:00Z"
    archive:
      mode: Store
      storeName: backups
status:
  observedGeneration: 1
  id: 8211f1d0f64f3269
  clusterID: ef37ad9dc622a7c4
  state: Started
  subState: Leader
  peerTLSEnabled: true
  certificates:
  - type: Server
    notBefore: "2026-11-01T00:00:00Z"
    notAfter: "2027-02-01T00:00:00Z"
  dbSize: 25Mi
  dbSizeInUse: 12Mi
  dbSizeQuota: 8Gi
  revision: 4711
  raft:
    term: 3
    index: 5000
    appliedIndex: 5000
  version: 3.7.3
  alarms: [NOSPACE]
  otherAlarms:
  - type: NOSPACE
    memberID: b7
  voters:
  - id: a1
    name: main-0
  - id: b8
  snapshots:
    lastFull:
      timestamp: "2026-12-01T00:00:00Z"
      name: Full-00000000-00004000-1764547200
      size: 20Mi
      startRevision: 0
      endRevision: 4000
    lastDelta:
      timestamp: "2026-12-01T00:05:00Z"
      name: Incr-00004001-00004700-1764547500
      size: 1Mi
      startRevision: 4001
      endRevision: 4700
    accumulatedDeltaSize: 1Mi
  lastRestoration:
    type: FromLeader
    status: Succeeded
    reason: RestorationSucceeded
    message: copied from main-1
    startTime: "2026-11-30T00:00:00Z"
    endTime: "2026-11-30T00:01:00Z"
    revision: 4000
    writesMayBeLost: false
    writesLost: false
    reconstructed: true
  lastComparison:
    result: Differs
    comparedAt: "2026-12-01T00:01:00Z"
    revision: 4690
    memberID: a2
    task: main-replace-1
  lastVerification:
    result: Damaged
    verifiedAt: "2026-12-01T00:02:00Z"
    memberID: a2
    message: page 16 is in use, but is malformed
  lastDefragmentation:
    status: Failed
    reason: TimedOut
    message: cancelled by a change of leadership
    startTime: "2026-11-30T01:00:00Z"
    endTime: "2026-11-30T01:01:00Z"
    initialDBSize: 30Mi
    finalDBSize: 25Mi
    reconstructed: true
  volume:
    claim: main-etcd-main-0
    claimUID: 2ad1c2f6-6c3b-4d22-9a3a-0d5f6a1c2b3d
    volume: pvc-2ad1c2f6
    volumeHandle: vol-0abc
    storageClass: fast
    capacity: 25Gi
    available: 24Gi
    readOnly: false
  volumeMismatches:
  - volumeID: vol-0def
    identifiedAt: "2026-11-29T00:00:00Z"
    fixedAt: "2026-11-29T00:10:00Z"
    numRestarts: 2
  transitions:
  - state: Started
    subState: Leader
    reason: GainedClusterLeadership
    transitionTime: "2026-12-01T00:00:00.000000Z"
    message: won an election
    reconstructed: true
  bootstrapPermitUsed: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f10
  actionPolicy:
    confirmedAt: "2026-12-01T00:00:00Z"
    additionalTypes: [RollVolume]
    uncheckedAction: 4d1f.archive-0
  finishedRolls:
  - id: to-fast-1
    settingsHash: 5f0c1e2d3b4a6978
    state: Succeeded
    reason: Rolled
    location: pvc-0a1b
    finishedAt: "2026-11-30T00:00:00Z"
  action:
    id: 4d1f.archive-1
    type: Archive
    state: Succeeded
    reason: Archived
    message: copied and verified
    startedAt: "2026-12-01T00:00:00Z"
    finishedAt: "2026-12-01T00:01:00Z"
    task: main-archive-x7k2p
    progress: {phase: Running, reason: Copying, message: copying the data, turn: InProgress}
    location: main/main-0/2026-12-01
    hash: 5f3a
    revision: 4711
    compactRevision: 4000
  observation:
    id: 8211f1d0f64f3269
    clusterID: ef37ad9dc622a7c4
    answeredAt: "2026-12-01T00:06:00Z"
    highestRevision: 98765
    highestRevisionAt: "2026-12-01T00:06:00Z"
    etcdStartedAt: "2026-11-30T00:00:00Z"
    defragmentations: 1
    defragmentationMilliseconds: 250
    sidecarStartedAt: "2026-11-30T00:00:00Z"
    sidecarReadAt: "2026-12-01T00:06:00Z"
    restorations: 1
    logReadUntil: "2026-11-30T00:01:00.000000Z"
    stateUnconfirmed: true
    unread: "its claim: forbidden"
  publishedAt: "2026-12-01T00:06:00.000000Z"
  publishedBy:
    type: Observer
    version: v0.1.0
    schemaVersion: 5
    samplingInterval: 10s
  conditions:
  - type: Ready
    status: "True"
    reason: Serving
    message: votes and answers
    lastTransitionTime: "2026-12-01T00:00:00Z"
    observedGeneration: 1
