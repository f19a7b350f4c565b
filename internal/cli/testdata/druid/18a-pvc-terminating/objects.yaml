apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--lab--b
  uid: 1e445d56-34d1-4e25-b229-18f14b4effd8
  generation: 3
  creationTimestamp: '2026-12-01T03:22:36Z'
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
    store: {container: etcd-main-bkt, prefix: shoot--lab--b--etcd-main, provider: Local, secretRef: {name: etcd-main-backup}}
  etcd: {clientPort: 2379, defragmentationSchedule: 0 */24 * * *, heartbeatDuration: 10s, metrics: basic, quota: 256Mi, resources: {requests: {cpu: 10m, memory: 32Mi}}, serverPort: 2380}
  labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
  replicas: 3
  sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
  storageCapacity: 3Gi
  storageClass: dir
status:
  conditions:
  - {lastTransitionTime: '2026-12-01T03:37:52Z', lastUpdateTime: '2026-12-01T03:50:21Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:43:15Z', lastUpdateTime: '2026-12-01T03:50:21Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:54Z', lastUpdateTime: '2026-12-01T03:50:21Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:50:21Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:37Z'
    lastUpdateTime: '2026-12-01T03:50:21Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--b/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:50:21Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:50:21Z', runID: 98fae8c6-e5e3-4e6b-bf63-9d72063991da, state: Succeeded, type: Reconcile}
  members:
  - {id: 761d9b4e541d771, lastTransitionTime: '2026-12-01T03:37:52Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: c5eddd6569786aa1, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-1, reason: LeaseSucceeded, role: Leader, status: Ready}
  - {id: 5b9f24380ee74364, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
  observedGeneration: 3
  ready: true
  readyReplicas: 3
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--b
  uid: 6359cfb2-410c-4c7d-ae56-2a0f73794b92
  generation: 1
  creationTimestamp: '2026-12-01T03:43:05Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8, controller: true}]
spec:
  replicas: 3
  selector: {matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}}
  serviceName: etcd-main-peer
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  volumeClaimTemplates: [{metadata: {name: etcd-main}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}, storageClassName: dir, volumeMode: Filesystem}}]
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
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, currentReplicas: 3, updatedReplicas: 3, currentRevision: etcd-main-69bb64d7c8, updateRevision: etcd-main-69bb64d7c8, collisionCount: 0, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--b
  uid: aea5c0a3-c098-431f-a532-5f5b91c21b13
  generation: 1
  creationTimestamp: '2026-12-01T03:45:29Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: etcd-main-69bb64d7c8
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-0
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 6359cfb2-410c-4c7d-ae56-2a0f73794b92, controller: true}]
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
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}}]
status:
  phase: Running
  startTime: '2026-12-01T03:45:30Z'
  podIP: 10.76.0.37
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:45:31Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:45:32Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:46:10Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:46:10Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:45:30Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:45:32Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:45:32Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--lab--b
  uid: 928303da-b625-4c35-b255-2dff49062a05
  generation: 1
  creationTimestamp: '2026-12-01T03:43:25Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: etcd-main-69bb64d7c8
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-1
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 6359cfb2-410c-4c7d-ae56-2a0f73794b92, controller: true}]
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
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}}]
status:
  phase: Running
  startTime: '2026-12-01T03:43:26Z'
  podIP: 10.76.0.35
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:43:26Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:43:28Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:44:04Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:44:04Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:43:26Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:43:28Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:43:28Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--lab--b
  uid: 7eb3e49d-92b8-46db-a8a5-bcf46b16b552
  generation: 1
  creationTimestamp: '2026-12-01T03:44:22Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: etcd-main-69bb64d7c8
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-2
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 6359cfb2-410c-4c7d-ae56-2a0f73794b92, controller: true}]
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
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}}]
status:
  phase: Running
  startTime: '2026-12-01T03:44:23Z'
  podIP: 10.76.0.36
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:44:24Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:44:25Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:45:05Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:45:05Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:44:23Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:44:26Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:44:25Z'}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--b
  uid: 394ea327-4535-4794-83e8-cd7fee3d06b8
  creationTimestamp: '2026-12-01T03:45:29Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}, volumeName: pvc-394ea327-4535-4794-83e8-cd7fee3d06b8, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 3Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-1
  namespace: shoot--lab--b
  uid: 83504c07-0bb2-42af-9448-7275d71094cd
  creationTimestamp: '2026-12-01T03:43:25Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}, volumeName: pvc-83504c07-0bb2-42af-9448-7275d71094cd, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 3Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-2
  namespace: shoot--lab--b
  uid: 4d6dbe12-0a2a-4de9-9cb6-f1f7d3512129
  creationTimestamp: '2026-12-01T03:44:22Z'
  deletionTimestamp: '2026-12-01T03:50:27Z'
  deletionGracePeriodSeconds: 0
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}, volumeName: pvc-4d6dbe12-0a2a-4de9-9cb6-f1f7d3512129, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 3Gi}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--b
  uid: cdeb76cf-0189-443f-9e62-8e6f0f5904ad
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '761d9b4e541d771:1f83ed336f6c7ef5:Member', renewTime: '2026-12-01T03:50:25.546747Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--b
  uid: 96c986ac-b0e2-4794-abf1-1eed4a3b08d8
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: 'c5eddd6569786aa1:1f83ed336f6c7ef5:Leader', renewTime: '2026-12-01T03:50:30.036211Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--b
  uid: 2f0296b2-46d1-4022-9be2-78b3dca86889
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '5b9f24380ee74364:1f83ed336f6c7ef5:Member', renewTime: '2026-12-01T03:50:28.294143Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--b
  uid: 1f92f45d-9a61-4e10-a18b-b7f2ef96ba9a
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8, controller: true}]
spec: {holderIdentity: '1617', renewTime: '2026-12-01T03:50:29.139669Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--b
  uid: c6303a66-c773-4baa-91c9-d195fac971e4
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8, controller: true}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:24:40.000000Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-394ea327-4535-4794-83e8-cd7fee3d06b8, uid: bb406580-f232-453d-80ac-2b945782be31, creationTimestamp: '2026-12-01T03:45:29Z'}
spec:
  capacity: {storage: 3Gi}
  local: {path: /srv/lab/pv/pvc-394ea327-4535-4794-83e8-cd7fee3d06b8}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--b, name: etcd-main-etcd-main-0, uid: 394ea327-4535-4794-83e8-cd7fee3d06b8, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:45:29Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-4d6dbe12-0a2a-4de9-9cb6-f1f7d3512129, uid: 1f46f0ef-e8c7-4fa2-a10f-33826271ddcf, creationTimestamp: '2026-12-01T03:44:22Z'}
spec:
  capacity: {storage: 3Gi}
  local: {path: /srv/lab/pv/pvc-4d6dbe12-0a2a-4de9-9cb6-f1f7d3512129}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--b, name: etcd-main-etcd-main-2, uid: 4d6dbe12-0a2a-4de9-9cb6-f1f7d3512129, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:44:22Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-83504c07-0bb2-42af-9448-7275d71094cd, uid: 81697e4c-ad76-4bd5-b36a-c7c9f3df8fe7, creationTimestamp: '2026-12-01T03:43:25Z'}
spec:
  capacity: {storage: 3Gi}
  local: {path: /srv/lab/pv/pvc-83504c07-0bb2-42af-9448-7275d71094cd}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--b, name: etcd-main-etcd-main-1, uid: 83504c07-0bb2-42af-9448-7275d71094cd, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:43:25Z'}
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
  - {type: MemoryPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:50:27Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:50:27Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:50:27Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: 'True', lastHeartbeatTime: '2026-12-01T03:50:27Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletReady, message: kubelet is posting ready status}
