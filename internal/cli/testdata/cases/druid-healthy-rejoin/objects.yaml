apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--lab--b
  uid: 1e445d56-34d1-4e25-b229-18f14b4effd8
  generation: 1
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
  storageCapacity: 1Gi
  storageClass: dir
status:
  conditions:
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:37:07Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:37:07Z', lastUpdateTime: '2026-12-01T03:37:07Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:54Z', lastUpdateTime: '2026-12-01T03:37:07Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:37:07Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:37Z'
    lastUpdateTime: '2026-12-01T03:37:07Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--b/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:37:07Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:37:07Z', runID: b949bc53-9757-4e5b-aa15-4514af57868c, state: Succeeded, type: Reconcile}
  members:
  - {id: 5c7157131e2b0ce1, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 27d063c7b338a8bd, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 5aac315267cd8839, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
  observedGeneration: 1
  ready: false
  readyReplicas: 2
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--b
  uid: 66ccace4-5cdf-4485-aa4b-90082c68b60a
  generation: 1
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8, controller: true}]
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
        ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
        volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
      - {name: backup-restore, image: 'europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2', ports: [{name: server, containerPort: 8080}], volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]}
status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, currentReplicas: 3, updatedReplicas: 3, currentRevision: etcd-main-69bb64d7c8, updateRevision: etcd-main-69bb64d7c8, collisionCount: 0, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--b
  uid: ce7dc85b-52e8-47a4-9917-633a13586009
  generation: 1
  creationTimestamp: '2026-12-01T03:37:03Z'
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 66ccace4-5cdf-4485-aa4b-90082c68b60a, controller: true}]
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
  startTime: '2026-12-01T03:37:05Z'
  podIP: 10.76.0.26
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:37:06Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:37:07Z'}
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-01T03:37:05Z', reason: ContainersNotReady, message: 'containers with unready status: [etcd]'}
  - {type: ContainersReady, status: 'False', lastTransitionTime: '2026-12-01T03:37:05Z', reason: ContainersNotReady, message: 'containers with unready status: [etcd]'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:37:04Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:37:09Z'}}}
  - {name: etcd, ready: false, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:37:08Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--lab--b
  uid: e3d84fd0-9136-4030-9640-b494d84a98a3
  generation: 1
  creationTimestamp: '2026-12-01T03:22:37Z'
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 66ccace4-5cdf-4485-aa4b-90082c68b60a, controller: true}]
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
  startTime: '2026-12-01T03:22:38Z'
  podIP: 10.76.0.7
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:22:39Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:22:41Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:24:34Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:24:34Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:22:38Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:42Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:41Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--lab--b
  uid: d46d52d7-1867-4316-9136-d8a2901568ca
  generation: 1
  creationTimestamp: '2026-12-01T03:22:37Z'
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 66ccace4-5cdf-4485-aa4b-90082c68b60a, controller: true}]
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
  startTime: '2026-12-01T03:22:38Z'
  podIP: 10.76.0.9
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:22:39Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:22:41Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:24:34Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:24:34Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:22:38Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:42Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:41Z'}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--b
  uid: f3e66480-b88b-448a-9987-4ce6b739d3da
  creationTimestamp: '2026-12-01T03:37:03Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-f3e66480-b88b-448a-9987-4ce6b739d3da, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-1
  namespace: shoot--lab--b
  uid: 8edfb98f-da07-45cd-9d4b-6b9a1e10cda3
  creationTimestamp: '2026-12-01T03:22:37Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-8edfb98f-da07-45cd-9d4b-6b9a1e10cda3, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-2
  namespace: shoot--lab--b
  uid: 5eb784d0-f1b8-4a6d-93f6-24736bcd07bb
  creationTimestamp: '2026-12-01T03:22:37Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-5eb784d0-f1b8-4a6d-93f6-24736bcd07bb, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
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
spec: {holderIdentity: '5c7157131e2b0ce1:1f83ed336f6c7ef5:Member', renewTime: '2026-12-01T03:36:25.926287Z'}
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
spec: {holderIdentity: '27d063c7b338a8bd:1f83ed336f6c7ef5:Member', renewTime: '2026-12-01T03:37:08.944490Z'}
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
spec: {holderIdentity: '5aac315267cd8839:1f83ed336f6c7ef5:Leader', renewTime: '2026-12-01T03:37:09.965170Z'}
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
spec: {holderIdentity: '16', renewTime: '2026-12-01T03:36:40.587847Z'}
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
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:24:40.005238Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-5eb784d0-f1b8-4a6d-93f6-24736bcd07bb, uid: b8bf193c-9d60-466e-a298-f32df39ab29c, creationTimestamp: '2026-12-01T03:22:37Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-5eb784d0-f1b8-4a6d-93f6-24736bcd07bb}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--b, name: etcd-main-etcd-main-2, uid: 5eb784d0-f1b8-4a6d-93f6-24736bcd07bb, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:22:37Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-8edfb98f-da07-45cd-9d4b-6b9a1e10cda3, uid: c85b3713-d93b-4b76-8c41-ef791990b0b6, creationTimestamp: '2026-12-01T03:22:37Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-8edfb98f-da07-45cd-9d4b-6b9a1e10cda3}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--b, name: etcd-main-etcd-main-1, uid: 8edfb98f-da07-45cd-9d4b-6b9a1e10cda3, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:22:37Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-f3e66480-b88b-448a-9987-4ce6b739d3da, uid: 1ab981d5-7eba-42d7-8084-d6a4421437cf, creationTimestamp: '2026-12-01T03:37:04Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-f3e66480-b88b-448a-9987-4ce6b739d3da}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--b, name: etcd-main-etcd-main-0, uid: f3e66480-b88b-448a-9987-4ce6b739d3da, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:37:04Z'}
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
  - {type: MemoryPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:15Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:15Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:15Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: 'True', lastHeartbeatTime: '2026-12-01T03:37:15Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletReady, message: kubelet is posting ready status}
---
apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata: {name: roll, namespace: shoot--lab--b, creationTimestamp: '2026-12-01T03:33:00Z'}
spec:
  clusterRef: {kind: Etcd, name: etcd-main}
  config: {rollVolumes: {method: Rejoin}}
  members: [{name: etcd-main-0}, {name: etcd-main-1}, {name: etcd-main-2}]
status:
  phase: Waiting
  step: EvictPod etcd-main-0
  reason: Rejoining
  message: etcd-main-0 is starting, and does not serve yet
  members: [{name: etcd-main-0, phase: InProgress}, {name: etcd-main-1, phase: Done}, {name: etcd-main-2, phase: Pending}]
  evidence: {lastSampleAt: '2026-12-01T03:37:05Z'}
