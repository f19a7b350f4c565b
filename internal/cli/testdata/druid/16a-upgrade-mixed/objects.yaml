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
  - {lastTransitionTime: '2026-12-01T03:37:52Z', lastUpdateTime: '2026-12-01T03:52:08Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:52:08Z', lastUpdateTime: '2026-12-01T03:52:08Z', message: At least one member is not yet updated, reason: NotAllMembersUpdated, status: 'False', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:54Z', lastUpdateTime: '2026-12-01T03:52:08Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:52:08Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:37Z'
    lastUpdateTime: '2026-12-01T03:52:08Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--b/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:52:08Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 2
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:52:07Z', runID: 1ef024ae-dfc8-4cb5-9618-1351e94280ce, state: Succeeded, type: Reconcile}
  members:
  - {id: 761d9b4e541d771, lastTransitionTime: '2026-12-01T03:37:52Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: c5eddd6569786aa1, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-1, reason: LeaseSucceeded, role: Leader, status: Ready}
  - {id: e3ad8837a02336d0, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
  observedGeneration: 3
  ready: false
  readyReplicas: 3
  replicas: 2
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdOpsTask
metadata:
  name: presync-snapshot-upgrade-0
  namespace: shoot--lab--b
  uid: 8ccb7b4b-0c4c-4ed7-aac9-3126fcb5d7a7
  generation: 1
  creationTimestamp: '2026-12-01T03:51:56Z'
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8}]
  finalizers: [druid.gardener.cloud/etcd-ops-task]
spec: {config: {onDemandSnapshot: {timeoutSecondsDelta: 60, timeoutSecondsFull: 900, type: full}}, etcdName: etcd-main, ttlSecondsAfterFinished: 3600}
status:
  lastOperation: {description: Snapshot created successfully, lastUpdateTime: '2026-12-01T03:51:57Z', runID: 5bd28a3a-da12-4f4d-9631-0356633dfafb, state: Completed, type: Execution}
  lastTransitionTime: '2026-12-01T03:51:57Z'
  startedAt: '2026-12-01T03:51:57Z'
  state: Succeeded
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--b
  uid: 6359cfb2-410c-4c7d-ae56-2a0f73794b92
  generation: 2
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
        image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
        ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
        volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
      - {name: backup-restore, image: 'europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0', ports: [{name: server, containerPort: 8080}], volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]}
status: {observedGeneration: 2, replicas: 3, readyReplicas: 2, currentReplicas: 2, updatedReplicas: 1, currentRevision: etcd-main-69bb64d7c8, updateRevision: etcd-main-65767867cc, collisionCount: 0, availableReplicas: 2}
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
  uid: 1889a68c-c383-4f5d-ad0a-af04f48fd267
  generation: 1
  creationTimestamp: '2026-12-01T03:52:10Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: etcd-main-65767867cc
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
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
    args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=false, --etcd-client-port=2379, --etcd-wrapper-port=9095]
    ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}}]
status:
  phase: Running
  startTime: '2026-12-01T03:52:11Z'
  podIP: 10.76.0.48
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:52:12Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:52:14Z'}
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-01T03:52:11Z', reason: ContainersNotReady, message: 'containers with unready status: [etcd]'}
  - {type: ContainersReady, status: 'False', lastTransitionTime: '2026-12-01T03:52:11Z', reason: ContainersNotReady, message: 'containers with unready status: [etcd]'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:52:11Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:52:15Z'}}}
  - {name: etcd, ready: false, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:52:15Z'}}}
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
  uid: 931ecfc4-8318-43c4-a1d2-e900250daf63
  creationTimestamp: '2026-12-01T03:50:34Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}, volumeName: pvc-931ecfc4-8318-43c4-a1d2-e900250daf63, storageClassName: dir, volumeMode: Filesystem}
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
spec: {holderIdentity: '761d9b4e541d771:1f83ed336f6c7ef5:Member', renewTime: '2026-12-01T03:52:15.984484Z'}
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
spec: {holderIdentity: 'c5eddd6569786aa1:1f83ed336f6c7ef5:Leader', renewTime: '2026-12-01T03:52:21.099240Z'}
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
spec: {holderIdentity: 'e3ad8837a02336d0:1f83ed336f6c7ef5:Member', renewTime: '2026-12-01T03:51:58.368600Z'}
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
spec: {holderIdentity: '1617', renewTime: '2026-12-01T03:51:29.140469Z'}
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
spec: {holderIdentity: '1617', renewTime: '2026-12-01T03:51:57.811401Z'}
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
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-931ecfc4-8318-43c4-a1d2-e900250daf63, uid: 6d3d1f89-07cd-45f8-ad52-7641a6b09b64, creationTimestamp: '2026-12-01T03:50:34Z'}
spec:
  capacity: {storage: 3Gi}
  local: {path: /srv/lab/pv/pvc-931ecfc4-8318-43c4-a1d2-e900250daf63}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--b, name: etcd-main-etcd-main-2, uid: 931ecfc4-8318-43c4-a1d2-e900250daf63, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:50:34Z'}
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
  - {type: MemoryPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:52:18Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:52:18Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:52:18Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: 'True', lastHeartbeatTime: '2026-12-01T03:52:18Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletReady, message: kubelet is posting ready status}
