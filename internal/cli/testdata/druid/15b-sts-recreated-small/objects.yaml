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
  - {lastTransitionTime: '2026-12-01T03:40:36Z', lastUpdateTime: '2026-12-01T03:40:51Z', message: At least one member is not ready, reason: NotAllMembersReady, status: 'False', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:40:51Z', lastUpdateTime: '2026-12-01T03:40:51Z', message: At least one member is not yet updated, reason: NotAllMembersUpdated, status: 'False', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:27:07Z', lastUpdateTime: '2026-12-01T03:40:51Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - lastTransitionTime: '2026-12-01T03:40:36Z'
    lastUpdateTime: '2026-12-01T03:40:51Z'
    message: 'Unable to parse Lease etcd-main-2 holder identity: lease holder identity is nil'
    reason: UnableToParseLeaseHolderIdentity
    status: Unknown
    type: ClusterIDMismatch
  - lastTransitionTime: '2026-12-01T03:24:04Z'
    lastUpdateTime: '2026-12-01T03:40:51Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--f/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:26:21Z', lastUpdateTime: '2026-12-01T03:40:51Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: retrying sync of component StatefulSet after 10s Operation will be retried., lastUpdateTime: '2026-12-01T03:40:51Z', runID: a153a885-03aa-43d9-9910-d7be6d66a96a, state: Requeue, type: Reconcile}
  members:
  - {id: 74bc23913734348, lastTransitionTime: '2026-12-01T03:26:21Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
  - {id: 5c8dcabd80cdfdaa, lastTransitionTime: '2026-12-01T03:26:21Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  observedGeneration: 1
  ready: false
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--f
  uid: 90618402-f557-4375-9680-207421d480cc
  generation: 1
  creationTimestamp: '2026-12-01T03:40:51Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21, controller: true}]
spec:
  replicas: 2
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
        ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
        volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
      - {name: backup-restore, image: 'europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2', ports: [{name: server, containerPort: 8080}], volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]}
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, currentReplicas: 2, updatedReplicas: 2, currentRevision: etcd-main-6bdb6d956d, updateRevision: etcd-main-6bdb6d956d, collisionCount: 0, availableReplicas: 3}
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 90618402-f557-4375-9680-207421d480cc, controller: true}]
spec:
  nodeName: node1
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=false, --etcd-client-port=2379, --etcd-wrapper-port=9095]
    ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=16777216]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}}]
status:
  phase: Running
  startTime: '2026-12-01T03:24:05Z'
  podIP: 10.76.0.17
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:24:07Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:24:08Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:26:03Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:26:03Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:24:05Z'}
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 90618402-f557-4375-9680-207421d480cc, controller: true}]
spec:
  nodeName: node1
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=false, --etcd-client-port=2379, --etcd-wrapper-port=9095]
    ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=16777216]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}}]
status:
  phase: Running
  startTime: '2026-12-01T03:24:06Z'
  podIP: 10.76.0.18
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:24:07Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:24:08Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:26:01Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:26:01Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:24:05Z'}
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
  generation: 2
  creationTimestamp: '2026-12-01T03:24:04Z'
  deletionTimestamp: '2026-12-01T03:41:21Z'
  deletionGracePeriodSeconds: 30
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 90618402-f557-4375-9680-207421d480cc, controller: true}]
spec:
  nodeName: node1
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=false, --etcd-client-port=2379, --etcd-wrapper-port=9095]
    ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=16777216]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}}]
status:
  phase: Running
  startTime: '2026-12-01T03:24:06Z'
  podIP: 10.76.0.19
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:24:07Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:24:08Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:26:00Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:26:00Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:24:05Z'}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-f876c889-d3a8-470b-8b96-a9cd19786c52, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-c780cab1-5df6-42b7-95ca-47928640c907, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--f
  uid: 617ae8ef-8159-41ef-857d-1dbee3a6dc2e
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '74bc23913734348:a658106267216029:Leader', renewTime: '2026-12-01T03:40:50.406995Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--f
  uid: d106ec83-242a-4e84-938d-c17e4b036e4b
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '5c8dcabd80cdfdaa:a658106267216029:Member', renewTime: '2026-12-01T03:40:50.870258Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--f
  uid: facc9313-fb59-4f7d-be36-0fcab18fbdaf
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {renewTime: '2026-12-01T03:40:19.111139Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--f
  uid: 5c14672a-68ef-4be7-b3d6-e05f7ee44a76
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21, controller: true}]
spec: {holderIdentity: '234', renewTime: '2026-12-01T03:40:16.686830Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--f
  uid: 43005e2c-9540-4999-b0bf-458e74621628
  creationTimestamp: '2026-12-01T03:24:04Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a1ea730f-3b9b-4a10-9b47-a9faccd46b21, controller: true}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:26:03.000000Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f, uid: bed20eb6-50e7-4955-b90d-0f18f2a0cf74, creationTimestamp: '2026-12-01T03:24:04Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--f, name: etcd-main-etcd-main-0, uid: a2da1a5b-eb4c-4ab7-b544-cb7302ffa48f, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:24:05Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-c780cab1-5df6-42b7-95ca-47928640c907, uid: c565ac75-2dd7-4f74-84e3-3c10bbcd9959, creationTimestamp: '2026-12-01T03:24:05Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-c780cab1-5df6-42b7-95ca-47928640c907}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--f, name: etcd-main-etcd-main-2, uid: c780cab1-5df6-42b7-95ca-47928640c907, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:24:05Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-f876c889-d3a8-470b-8b96-a9cd19786c52, uid: a17cf1e9-713a-4097-8d72-d9d47a278a8c, creationTimestamp: '2026-12-01T03:24:05Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-f876c889-d3a8-470b-8b96-a9cd19786c52}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--f, name: etcd-main-etcd-main-1, uid: f876c889-d3a8-470b-8b96-a9cd19786c52, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:24:05Z'}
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
  - {type: MemoryPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:40:53Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:40:53Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:40:53Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: 'True', lastHeartbeatTime: '2026-12-01T03:40:53Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletReady, message: kubelet is posting ready status}
