# Every field of an EtcdMemberTask but the other types of operation.
apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata:
  name: main-roll-volumes
spec:
  clusterRef:
    kind: StatefulSet
    name: main
  members:
  - name: main-0
    uid: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f10
    notAfter: "2026-12-02T00:00:00Z"
  notAfter: "2026-12-02T00:00:00Z"
  config:
    rollVolumes:
      storageClassName: fast
      size: 25Gi
      volumeAttributesClassName: gold
      renew: true
      method: Copy
      keepTemplate: true
      maxDowntime: 45s
      archive:
        mode: VolumeSnapshot
        volumeSnapshotClassName: snapshots
      soak: 30s
  desired: Run
  progressDeadline: 30m
  ttlAfterFinished: 168h
  allowDowntime: true
  compareFirst: true
status:
  warnings: ["the new volumes are smaller"]
  afterwards: leave the manifest as it is
  afterwardsValues: "persistence.size: 25Gi"
  outline: {summary: main-0 is a learner, notes: the copy is verified, instructions: [leave the manifest as it is]}
  observedGeneration: 1
  phase: Running
  step: WaitForVoter
  reason: CatchingUp
  message: main-0 is a learner
  startedAt: "2026-12-01T00:00:00Z"
  finishedAt: "2026-12-01T00:10:00Z"
  clusterID: cdf818194e3a8c32
  baseline: {revision: 98765, voters: [{name: main-0, version: 3.6.5}]}
  members:
  - name: main-0
    comparison: {comparedAt: "2026-12-01T10:00:00Z", revision: 98765, majority: [main-1, main-2], differing: [main-0]}
    phase: InProgress
    oldID: 8211f1d0f64f3269
    newID: 9b07d41409fb93
    oldRevision: 98765
    oldRaftIndex: 99000
    newRaftIndex: 99100
    oldPodUID: p1
    newPodUID: p2
    claims:
    - name: data-main-0
      oldUID: c1
      newUID: c2
      oldVolume: pvc-1
      newVolume: pvc-2
      oldReclaimPolicy: Delete
      newReclaimPolicy: Delete
      oldSettings: {storageClassName: standard, size: 8Gi, volumeAttributesClassName: silver}
      newSettings: {storageClassName: fast, size: 25Gi, volumeAttributesClassName: gold}
    copy:
      copied: 1Gi
      total: 2Gi
      secondsLeft: 10
      progressAt: "2026-12-01T00:00:10Z"
      revision: 4700
      releasedAt: "2026-12-01T00:00:20.000000Z"
      failure: no space left on device
    join:
      idFile: /data/member_id
      peerURLs: ["https://main-0.main.etcd.svc:2380"]
      dataDir: data/etcd
      walDir: data/wal
      user: 1001
      group: 1001
      guardedPods: [main-1, main-2]
    defragmentations: 0
    refusal: {reason: NoVolume, message: main-0 has no volume, rule: 4}
    votingSince: "2026-12-01T00:00:30Z"
    soak: 5s
    startedAt: "2026-12-01T00:00:00Z"
    finishedAt: "2026-12-01T00:01:00Z"
  restartedMembers: [main-2]
  workload:
    partial: false
    etcdUID: e1
    oldSetUID: s1
    manifest: etcdmember-statefulset-main/task-1
    manifestHash: 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    method: Replace
    keepTemplate: true
    updateStrategy: RollingUpdate
    guardedPods: [main-0]
    suspended: [druid.gardener.cloud/suspend-etcd-spec-reconcile]
  steps:
  - number: 1
    name: RetainVolume
    member: main-0
    object: c1
    recordedAt: "2026-12-01T00:00:00.000000Z"
    doneAt: "2026-12-01T00:00:01.000000Z"
    message: pvc-1 is retained
    remark: the reclaim policy was Delete
  archives:
  - name: main-0-pvc-1
    member: main-0
    mode: RetainVolume
    location: pvc-1
    size: 25Gi
    revision: 98765
    sha256: "0000000000000000000000000000000000000000000000000000000000000000"
    createdAt: "2026-12-01T00:00:00Z"
    verifiedAt: "2026-12-01T00:00:01Z"
  evidence:
    samples: 547
    failures: 0
    longestGap: 900ms
    longestUnobserved: 1s
    minimumVoters: 2
    quorum: 2
    leaderChanges: 1
    lastSampleAt: "2026-12-01T00:09:59.000000Z"
    hashRevision: 4711
    hash: 5f3a
    difference: main-2 has another hash
    comparedBefore:
      members: [main-0, main-1, main-2]
      revision: 4690
      comparedAt: "2026-12-01T00:01:00Z"
      results:
      - {name: main-2, id: a2, result: Differs}
      skipped: the transfer took longer than 5m0s
    comparedAtEnd:
      members: [main-0, main-1, main-2]
      revision: 4711
      comparedAt: "2026-12-01T00:09:00Z"
      results:
      - {name: main-2, id: a2, result: Differs}
      skipped: the transfer took longer than 5m0s
  conditions:
  - type: Stalled
    status: "False"
    reason: Progressing
    message: ""
    lastTransitionTime: "2026-12-01T00:00:00Z"
    observedGeneration: 1
