- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata: {creationTimestamp: '2026-12-31T11:05:09Z', name: etcd-main-0}
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    clusterID: 374ab5c56a1bbfd0
    dbSize: 316Ki
    dbSizeInUse: 292Ki
    dbSizeQuota: 128Mi
    id: d5a2962ccb1c80f5
    lastRestoration: {endTime: '2026-12-31T11:11:16Z', message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-31T11:08:46Z', status: Succeeded, type: FromSnapshot, writesLost: false, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-31T11:11:33Z', clusterID: 374ab5c56a1bbfd0, etcdStartedAt: '2026-12-31T11:09:50Z', highestRevision: 4000003084, highestRevisionAt: '2026-12-31T11:11:33Z', id: d5a2962ccb1c80f5,
      logReadUntil: '2026-12-31T11:11:15.880107Z', sidecarReadAt: '2026-12-31T11:11:16Z', sidecarStartedAt: '2026-12-31T11:09:50Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:11:33.219946Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 59, index: 59, term: 2}
    revision: 4000003084
    state: Started
    subState: Follower
    transitions:
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-31T11:05:12.782449Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:05:12.782450Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:06:39.743636Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:07:27.551226Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:08:02.584635Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:09:52.545405Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:09:52.545406Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:11:16.716499Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-0, claimUID: 05e1f327-0705-4da1-a34e-e4da466444b9, storageClass: lab-expandable, volume: pvc-dad1d1eb-8e7b-466b-90b3-af7710693b13}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata: {creationTimestamp: '2026-12-31T11:05:09Z', name: etcd-main-1}
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-1
  status:
    clusterID: 374ab5c56a1bbfd0
    dbSize: 312Ki
    dbSizeInUse: 292Ki
    dbSizeQuota: 128Mi
    id: 81f3e5a01677b479
    lastRestoration: {endTime: '2026-12-31T11:11:16Z', message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-31T11:08:46Z', status: Succeeded, type: FromSnapshot, writesLost: false, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-31T11:11:33Z', clusterID: 374ab5c56a1bbfd0, etcdStartedAt: '2026-12-31T11:09:51Z', highestRevision: 4000003084, highestRevisionAt: '2026-12-31T11:11:33Z', id: 81f3e5a01677b479,
      logReadUntil: '2026-12-31T11:11:09.033269Z', sidecarReadAt: '2026-12-31T11:11:16Z', sidecarStartedAt: '2026-12-31T11:09:52Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:11:33.219958Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 59, index: 59, term: 2}
    revision: 4000003084
    state: Started
    subState: Follower
    transitions:
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-31T11:05:12.212275Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:05:12.212276Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: RestorationSucceeded, state: Started, subState: Leader, transitionTime: '2026-12-31T11:06:39.743648Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:07:28.487328Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:08:02.662385Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:09:53.828640Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:09:53.828641Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:11:16.716508Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-1, claimUID: b279d728-8f40-4a45-931c-bcd2c4824d91, storageClass: lab-expandable, volume: pvc-0d46aa90-5f44-405d-a410-cd408333f1b5}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata: {creationTimestamp: '2026-12-31T11:05:09Z', name: etcd-main-2}
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-2
  status:
    clusterID: 374ab5c56a1bbfd0
    dbSize: 316Ki
    dbSizeInUse: 316Ki
    dbSizeQuota: 128Mi
    id: 45d57dad2739a6e1
    lastRestoration: {endTime: '2026-12-31T11:11:16Z', message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-31T11:08:46Z', status: Succeeded, type: FromSnapshot, writesLost: false, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-31T11:11:33Z', clusterID: 374ab5c56a1bbfd0, etcdStartedAt: '2026-12-31T11:09:51Z', highestRevision: 4000003084, highestRevisionAt: '2026-12-31T11:11:33Z', id: 45d57dad2739a6e1,
      logReadUntil: '2026-12-31T11:11:13.593095Z', sidecarReadAt: '2026-12-31T11:11:16Z', sidecarStartedAt: '2026-12-31T11:09:51Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:11:33.219962Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 59, index: 59, term: 2}
    revision: 4000003084
    state: Started
    subState: Leader
    transitions:
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-31T11:05:13.087287Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:05:13.087288Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:06:39.743653Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:07:28.094524Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:08:03.194446Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:09:53.235893Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:09:53.235894Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: RestorationSucceeded, state: Started, subState: Leader, transitionTime: '2026-12-31T11:11:16.716510Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-2, claimUID: b683da1d-cd25-4579-8c1f-d1ba27fca9fc, storageClass: lab-expandable, volume: pvc-a3de8298-a303-45c5-9a99-01c4ae1046f6}
