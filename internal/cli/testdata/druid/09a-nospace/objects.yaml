apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--lab--f
  uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21
  generation: 1
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
  finalizers: [druid.gardener.cloud/etcd-druid]
spec:
  annotations: {role: lab}
  backup:
    compression: {enabled: true, policy: gzip}
    deltaSnapshotPeriod: 60s
    fullSnapshotSchedule: 0 */24 * * *
    garbageCollectionPeriod: 12h
    garbageCollectionPolicy: LimitBased
    leaderElection: {etcdConnectionTimeout: 5s, reelectionPeriod: 5s}
    port: 8080
    resources: {requests: {cpu: 10m, memory: 32Mi}}
    store: {container: etcd-main-bkt, prefix: shoot--lab--f--etcd-main, provider: Local, secretRef: {name: etcd-main-backup}}
  etcd: {clientPort: 2379, defragmentationSchedule: 0 */24 * * *, heartbeatDuration: 10s, metrics: basic, quota: 16Mi, resources: {requests: {cpu: 10m, memory: 32Mi}}, serverPort: 2380}
  labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
  replicas: 3
  sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
  storageCapacity: 1Gi
  storageClass: dir
status:
  conditions:
  - {lastTransitionTime: '2026-12-01T03:26:21Z', lastUpdateTime: '2026-12-01T03:36:17Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:24:20Z', lastUpdateTime: '2026-12-01T03:36:17Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:27:07Z', lastUpdateTime: '2026-12-01T03:36:17Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:26:21Z', lastUpdateTime: '2026-12-01T03:36:17Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:24:04Z'
    lastUpdateTime: '2026-12-01T03:36:17Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--f/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:26:21Z', lastUpdateTime: '2026-12-01T03:36:17Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:36:17Z', runID: adf4ccc2-6bf1-49d4-89d0-7117ff3d4c26, state: Succeeded, type: Reconcile}
  members:
  - {id: 74bc23913734348, lastTransitionTime: '2026-12-01T03:26:21Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 5c8dcabd80cdfdaa, lastTransitionTime: '2026-12-01T03:26:21Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: a7e94e15d8596e9c, lastTransitionTime: '2026-12-01T03:26:21Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
  observedGeneration: 1
  ready: true
  readyReplicas: 3
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--f
  uid: 96a8b335-fa50-466c-b7b9-5164b0775331
  generation: 1
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21}]
spec:
  replicas: 3
  selector: {matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}}
  serviceName: etcd-main-peer
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  volumeClaimTemplates: [{metadata: {name: etcd-main}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem}}]
  template:
    metadata:
      labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, gardener.cloud/role: controlplane}
    spec:
      containers:
      - name: etcd
        image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
        ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
        volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
      - {name: backup-restore, image: 'europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2', ports: [{containerPort: 8080, name: server}], volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]}
status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-6bdb6d956d, observedGeneration: 1, readyReplicas: 3, replicas: 3, updateRevision: etcd-main-6bdb6d956d, updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--f
  uid: 505e4bb7-5bab-4189-ae29-7ad9fc1277c5
  generation: 1
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: etcd-main-6bdb6d956d
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-0
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 96a8b335-fa50-466c-b7b9-5164b0775331}]
spec:
  nodeName: node1
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=false, --etcd-client-port=2379, --etcd-wrapper-port=9095]
    ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=16777216]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}}]
status:
  phase: Running
  startTime: '2026-12-01T03:24:05Z'
  podIP: 10.76.0.17
  conditions:
  - {lastTransitionTime: '2026-12-01T03:24:07Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:24:08Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:26:03Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:26:03Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:24:05Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:24:09Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:24:08Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--lab--f
  uid: f82d7190-03a2-424f-8b2e-83d5699ebfaf
  generation: 1
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: etcd-main-6bdb6d956d
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-1
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 96a8b335-fa50-466c-b7b9-5164b0775331}]
spec:
  nodeName: node1
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=false, --etcd-client-port=2379, --etcd-wrapper-port=9095]
    ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=16777216]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}}]
status:
  phase: Running
  startTime: '2026-12-01T03:24:06Z'
  podIP: 10.76.0.18
  conditions:
  - {lastTransitionTime: '2026-12-01T03:24:07Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:24:08Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:26:01Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:26:01Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:24:05Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:24:09Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:24:08Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--lab--f
  uid: ad0a4b19-a293-4afa-a4f0-efac8e141b4a
  generation: 1
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: etcd-main-6bdb6d956d
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-2
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 96a8b335-fa50-466c-b7b9-5164b0775331}]
spec:
  nodeName: node1
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=false, --etcd-client-port=2379, --etcd-wrapper-port=9095]
    ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=16777216]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}}]
status:
  phase: Running
  startTime: '2026-12-01T03:24:06Z'
  podIP: 10.76.0.19
  conditions:
  - {lastTransitionTime: '2026-12-01T03:24:07Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:24:08Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:26:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:26:00Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:24:05Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:24:09Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:24:08Z'}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--f
  uid: a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-1
  namespace: shoot--lab--f
  uid: f876c889-d3a8-470b-8b96-a9cd19786c52
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-f876c889-d3a8-470b-8b96-a9cd19786c52}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-2
  namespace: shoot--lab--f
  uid: c780cab1-5df6-42b7-95ca-47928640c907
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-c780cab1-5df6-42b7-95ca-47928640c907}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--f
  uid: 617ae8ef-8159-41ef-857d-1dbee3a6dc2e
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '74bc23913734348:a658106267216029:Member', renewTime: '2026-12-01T03:36:02.404401Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--f
  uid: d106ec83-242a-4e84-938d-c17e4b036e4b
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '5c8dcabd80cdfdaa:a658106267216029:Member', renewTime: '2026-12-01T03:36:14.676280Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--f
  uid: facc9313-fb59-4f7d-be36-0fcab18fbdaf
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: 'a7e94e15d8596e9c:a658106267216029:Member', renewTime: '2026-12-01T03:36:13.776407Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--f
  uid: 5c14672a-68ef-4be7-b3d6-e05f7ee44a76
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21}]
spec: {holderIdentity: '132', renewTime: '2026-12-01T03:36:18.553430Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--f
  uid: 43005e2c-9540-4999-b0bf-458e74621628
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:26:03.480481Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f, uid: bed20eb6-50e7-4955-b90d-0f18f2a0cf74, creationTimestamp: '2026-12-01T03:24:04Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-0, namespace: shoot--lab--f, uid: a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f}
  local: {path: /srv/lab/pv/pvc-a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:24:05Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-c780cab1-5df6-42b7-95ca-47928640c907, uid: c565ac75-2dd7-4f74-84e3-3c10bbcd9959, creationTimestamp: '2026-12-01T03:24:05Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-2, namespace: shoot--lab--f, uid: c780cab1-5df6-42b7-95ca-47928640c907}
  local: {path: /srv/lab/pv/pvc-c780cab1-5df6-42b7-95ca-47928640c907}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:24:05Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-f876c889-d3a8-470b-8b96-a9cd19786c52, uid: a17cf1e9-713a-4097-8d72-d9d47a278a8c, creationTimestamp: '2026-12-01T03:24:05Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-1, namespace: shoot--lab--f, uid: f876c889-d3a8-470b-8b96-a9cd19786c52}
  local: {path: /srv/lab/pv/pvc-f876c889-d3a8-470b-8b96-a9cd19786c52}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:24:05Z', phase: Bound}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: dir, uid: 14c874d4-2aab-49c2-8e55-7dce8316d5cf, creationTimestamp: '2026-12-01T03:07:58Z'}
provisioner: lab.example.com/dir
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: Node
metadata:
  name: node1
  uid: 78568833-8319-4c2a-9f4c-94451a7c7503
  creationTimestamp: '2026-12-01T03:07:56Z'
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node1, kubernetes.io/os: linux, topology.kubernetes.io/region: lab, topology.kubernetes.io/zone: zone-a}
spec: {}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-01T03:36:25Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
  - {lastHeartbeatTime: '2026-12-01T03:36:25Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
  - {lastHeartbeatTime: '2026-12-01T03:36:25Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
  - {lastHeartbeatTime: '2026-12-01T03:36:25Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
