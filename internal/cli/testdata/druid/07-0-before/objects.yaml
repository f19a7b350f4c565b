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
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:35:49Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:22:52Z', lastUpdateTime: '2026-12-01T03:35:49Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:54Z', lastUpdateTime: '2026-12-01T03:35:49Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:35:49Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:37Z'
    lastUpdateTime: '2026-12-01T03:35:49Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--b/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:53Z', lastUpdateTime: '2026-12-01T03:35:49Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:35:48Z', runID: aa8554f7-8b15-4e44-90db-109bbddfd40f, state: Succeeded, type: Reconcile}
  members:
  - {id: 5c7157131e2b0ce1, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 27d063c7b338a8bd, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 5aac315267cd8839, lastTransitionTime: '2026-12-01T03:24:53Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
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
  namespace: shoot--lab--b
  uid: 66ccace4-5cdf-4485-aa4b-90082c68b60a
  generation: 1
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8}]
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
status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-69bb64d7c8, observedGeneration: 1, readyReplicas: 3, replicas: 3, updateRevision: etcd-main-69bb64d7c8, updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--b
  uid: 56cfe499-15a3-4aee-87f3-8cfce96a672a
  generation: 1
  creationTimestamp: '2026-12-01T03:22:36Z'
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
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 66ccace4-5cdf-4485-aa4b-90082c68b60a}]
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
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}}]
status:
  phase: Running
  startTime: '2026-12-01T03:22:38Z'
  podIP: 10.76.0.8
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:40Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:41Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:24:40Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:24:40Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:38Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:42Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:41Z'}}}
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
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 66ccace4-5cdf-4485-aa4b-90082c68b60a}]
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
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}}]
status:
  phase: Running
  startTime: '2026-12-01T03:22:38Z'
  podIP: 10.76.0.7
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:39Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:41Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:24:34Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:24:34Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:38Z', status: 'True', type: PodScheduled}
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
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 66ccace4-5cdf-4485-aa4b-90082c68b60a}]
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
    args: [server, --server-port=8080, --insecure-transport=true, '--endpoints=http://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}}]
status:
  phase: Running
  startTime: '2026-12-01T03:22:38Z'
  podIP: 10.76.0.9
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:39Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:41Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:24:34Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:24:34Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:38Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:42Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:41Z'}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--b
  uid: b1e593f7-a5f0-4267-9e97-814eba83aa51
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-b1e593f7-a5f0-4267-9e97-814eba83aa51}
status: {capacity: {storage: 1Gi}, phase: Bound}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-8edfb98f-da07-45cd-9d4b-6b9a1e10cda3}
status: {capacity: {storage: 1Gi}, phase: Bound}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-5eb784d0-f1b8-4a6d-93f6-24736bcd07bb}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--b
  uid: cdeb76cf-0189-443f-9e62-8e6f0f5904ad
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '5c7157131e2b0ce1:1f83ed336f6c7ef5:Member', renewTime: '2026-12-01T03:36:01.688541Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--b
  uid: 96c986ac-b0e2-4794-abf1-1eed4a3b08d8
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '27d063c7b338a8bd:1f83ed336f6c7ef5:Member', renewTime: '2026-12-01T03:35:59.845219Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--b
  uid: 2f0296b2-46d1-4022-9be2-78b3dca86889
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '5aac315267cd8839:1f83ed336f6c7ef5:Leader', renewTime: '2026-12-01T03:35:59.642079Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--b
  uid: 1f92f45d-9a61-4e10-a18b-b7f2ef96ba9a
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8}]
spec: {holderIdentity: '0', renewTime: '2026-12-01T03:35:40.106799Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--b
  uid: c6303a66-c773-4baa-91c9-d195fac971e4
  creationTimestamp: '2026-12-01T03:22:36Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 1e445d56-34d1-4e25-b229-18f14b4effd8}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:24:40.005238Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-5eb784d0-f1b8-4a6d-93f6-24736bcd07bb, uid: b8bf193c-9d60-466e-a298-f32df39ab29c, creationTimestamp: '2026-12-01T03:22:37Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-2, namespace: shoot--lab--b, uid: 5eb784d0-f1b8-4a6d-93f6-24736bcd07bb}
  local: {path: /srv/lab/pv/pvc-5eb784d0-f1b8-4a6d-93f6-24736bcd07bb}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:37Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-8edfb98f-da07-45cd-9d4b-6b9a1e10cda3, uid: c85b3713-d93b-4b76-8c41-ef791990b0b6, creationTimestamp: '2026-12-01T03:22:37Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-1, namespace: shoot--lab--b, uid: 8edfb98f-da07-45cd-9d4b-6b9a1e10cda3}
  local: {path: /srv/lab/pv/pvc-8edfb98f-da07-45cd-9d4b-6b9a1e10cda3}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:37Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-b1e593f7-a5f0-4267-9e97-814eba83aa51, uid: e056ebc4-5759-442b-88d6-da808026ddd3, creationTimestamp: '2026-12-01T03:22:37Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-0, namespace: shoot--lab--b, uid: b1e593f7-a5f0-4267-9e97-814eba83aa51}
  local: {path: /srv/lab/pv/pvc-b1e593f7-a5f0-4267-9e97-814eba83aa51}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:37Z', phase: Bound}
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
  - {lastHeartbeatTime: '2026-12-01T03:36:08Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
  - {lastHeartbeatTime: '2026-12-01T03:36:08Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
  - {lastHeartbeatTime: '2026-12-01T03:36:08Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
  - {lastHeartbeatTime: '2026-12-01T03:36:08Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
