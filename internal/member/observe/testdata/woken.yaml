- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata: {creationTimestamp: '2026-12-31T11:05:09Z', name: etcd-main-0}
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    clusterID: efc5ce8eb5952b58
    dbSize: 312Ki
    dbSizeInUse: 288Ki
    dbSizeQuota: 128Mi
    id: 25ac40d3f6b0a029
    lastRestoration: {endTime: '2026-12-31T10:56:03Z', message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-31T10:53:44Z', status: Succeeded, type: FromSnapshot, writesLost: false, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-31T11:06:39Z', clusterID: efc5ce8eb5952b58, etcdStartedAt: '2026-12-31T11:05:10Z', highestRevision: 3000002974, highestRevisionAt: '2026-12-31T11:06:39Z', id: 25ac40d3f6b0a029,
      logReadUntil: '2026-12-31T11:06:27.896823Z', sidecarReadAt: '2026-12-31T11:06:39Z', sidecarStartedAt: '2026-12-31T11:05:10Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:06:39.743636Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 1121, index: 1121, term: 3}
    revision: 3000002974
    state: Started
    subState: Follower
    transitions:
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-31T11:05:12.782449Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:05:12.782450Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:06:39.743636Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-0, claimUID: 1e58d27d-46be-4acc-8797-afac5c9ed2b8, storageClass: lab-expandable, volume: pvc-9000456d-e180-4523-bd8a-b2aec7836b64}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata: {creationTimestamp: '2026-12-31T11:05:09Z', name: etcd-main-1}
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-1
  status:
    clusterID: efc5ce8eb5952b58
    dbSize: 308Ki
    dbSizeInUse: 288Ki
    dbSizeQuota: 128Mi
    id: 269f11f3a47b6090
    lastRestoration: {endTime: '2026-12-31T10:56:03Z', message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-31T10:53:44Z', status: Succeeded, type: FromSnapshot, writesLost: false, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-31T11:06:39Z', clusterID: efc5ce8eb5952b58, etcdStartedAt: '2026-12-31T11:05:10Z', highestRevision: 3000002974, highestRevisionAt: '2026-12-31T11:06:39Z', id: 269f11f3a47b6090,
      logReadUntil: '2026-12-31T11:06:32.514449Z', sidecarReadAt: '2026-12-31T11:06:39Z', sidecarStartedAt: '2026-12-31T11:05:10Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:06:39.743648Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 1121, index: 1121, term: 3}
    revision: 3000002974
    state: Started
    subState: Leader
    transitions:
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-31T11:05:12.212275Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:05:12.212276Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: RestorationSucceeded, state: Started, subState: Leader, transitionTime: '2026-12-31T11:06:39.743648Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-1, claimUID: c7ac39af-1a03-4618-8d70-9a0f4cba7af1, storageClass: lab-expandable, volume: pvc-63c7e9d1-bb91-4b93-8db4-40873c0b83ed}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata: {creationTimestamp: '2026-12-31T11:05:09Z', name: etcd-main-2}
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-2
  status:
    clusterID: efc5ce8eb5952b58
    dbSize: 308Ki
    dbSizeInUse: 288Ki
    dbSizeQuota: 128Mi
    id: 369c0869127f4727
    lastRestoration: {endTime: '2026-12-31T10:56:03Z', message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-31T10:53:44Z', status: Succeeded, type: FromSnapshot, writesLost: false, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-31T11:06:39Z', clusterID: efc5ce8eb5952b58, etcdStartedAt: '2026-12-31T11:05:11Z', highestRevision: 3000002974, highestRevisionAt: '2026-12-31T11:06:39Z', id: 369c0869127f4727,
      logReadUntil: '2026-12-31T11:06:28.198633Z', sidecarReadAt: '2026-12-31T11:06:39Z', sidecarStartedAt: '2026-12-31T11:05:11Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:06:39.743653Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 1121, index: 1121, term: 3}
    revision: 3000002974
    state: Started
    subState: Follower
    transitions:
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-31T11:05:13.087287Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:05:13.087288Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:06:39.743653Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-2, claimUID: f93399ef-4ea9-4c22-abd4-eea394350c1a, storageClass: lab-expandable, volume: pvc-f14d3993-8a88-4a84-9576-a90bc9db7ab4}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata: {creationTimestamp: '2026-12-31T10:53:44Z', name: etcd-main-restore-b92ch}
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    config:
      restore:
        archive: {mode: RetainVolume}
        compareBackup: true
        source: Survivor
    desired: Run
    finish: true
    members:
    - {name: etcd-main-0, uid: 50b39421-9286-4fe2-ac8f-316f9452e552}
    - {name: etcd-main-1, uid: 694f5243-da77-4ce2-98f5-04678513ffcc}
    - {name: etcd-main-2, uid: 20e44d2d-0550-4d58-90d6-fa70b5cb376c}
    notAfter: '2026-12-31T11:03:43Z'
    progressDeadline: 30m0s
    ttlAfterFinished: 168h
  status:
    clusterID: 8c7773a7fabdec8d
    evidence: {hash: 4d25a1d7, hashRevision: 3000001875}
    finishedAt: '2026-12-31T10:56:03Z'
    members:
    - claims:
      - {name: main-etcd-etcd-main-0, newVolume: pvc-8eb57200-569c-4b2f-84c6-168d81e8d30a, oldUID: f7fc5a89-6602-4bde-a11f-6593a8860a0f, oldVolume: pvc-6af99977-53ea-435e-83d8-0eab99de8295}
      finishedAt: '2026-12-31T10:56:03Z'
      name: etcd-main-0
      newID: d76d1dbe610b8da0
      newPodUID: 884bf77b-e7a8-4998-a103-9934fec631a2
      oldID: bdebc31e20ba8c64
      phase: Done
      startedAt: '2026-12-31T10:54:19Z'
    - claims:
      - {name: main-etcd-etcd-main-1, newVolume: pvc-de19f5f5-b33f-48d5-9f29-9a46c28d7afe, oldUID: dc181a00-e269-4226-b7d2-55f0907e5beb, oldVolume: pvc-dc181a00-e269-4226-b7d2-55f0907e5beb}
      finishedAt: '2026-12-31T10:56:03Z'
      name: etcd-main-1
      newID: 269f11f3a47b6090
      newPodUID: 6d257872-4abf-426b-b615-31f8dd7386d5
      phase: Done
      startedAt: '2026-12-31T10:54:19Z'
    - claims:
      - {name: main-etcd-etcd-main-2, newVolume: pvc-e02c30cb-4d70-470f-92e1-ba04c787e233, oldUID: e6f8819e-6d7e-46d7-b61f-c9edd9d02658, oldVolume: pvc-e6f8819e-6d7e-46d7-b61f-c9edd9d02658}
      finishedAt: '2026-12-31T10:56:03Z'
      name: etcd-main-2
      newID: a696cd064812f601
      newPodUID: e4765096-ccfc-4bcc-9579-2210c08e8b18
      phase: Done
      startedAt: '2026-12-31T10:54:19Z'
    message: the cluster is restored, and has a new full backup; whether later writes are lost is unknown. Restart programs that watch keys or hold leases, such as API servers and controllers. The old volumes
      are kept
    observedGeneration: 2
    phase: Succeeded
    reason: Succeeded
    restore:
      askedAt: '2026-12-31T10:53:58Z'
      confirmedRevision: 2000001873
      made: {clusterID: efc5ce8eb5952b58, keys: 1862, revision: 3000001875}
      publishedRevision: 2000001875
      replicas: 3
      setUID: 4d210e30-617e-4704-8c0e-6c1618b24f8f
      source: etcd-main-0
      statement: {formerVoters: 3, identity: Same, loss: Unknown, revision: 2000001875, source: the data of etcd-main-0, voters: 3}
      version: '3.5'
    startedAt: '2026-12-31T10:53:44Z'
    workload: {etcdUID: 06db5261-f3ba-46d2-95b0-e620a82949d4}
