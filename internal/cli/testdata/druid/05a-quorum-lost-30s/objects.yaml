apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--lab--c
  uid: 0c6907b6-4252-4adb-bd7f-5eba45c66e9e
  generation: 1
  creationTimestamp: '2026-12-01T03:22:42Z'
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
    store: {container: etcd-main-bkt, prefix: shoot--lab--c--etcd-main, provider: Local, secretRef: {name: etcd-main-backup}}
  etcd: {clientPort: 2379, defragmentationSchedule: 0 */24 * * *, heartbeatDuration: 10s, metrics: basic, quota: 256Mi, resources: {requests: {cpu: 10m, memory: 32Mi}}, serverPort: 2380}
  labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
  replicas: 3
  sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
  storageCapacity: 1Gi
  storageClass: dir
status:
  conditions:
  - {lastTransitionTime: '2026-12-01T03:24:59Z', lastUpdateTime: '2026-12-01T03:36:08Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:22:58Z', lastUpdateTime: '2026-12-01T03:36:08Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:45Z', lastUpdateTime: '2026-12-01T03:36:08Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:24:59Z', lastUpdateTime: '2026-12-01T03:36:08Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:42Z'
    lastUpdateTime: '2026-12-01T03:36:08Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--c/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:59Z', lastUpdateTime: '2026-12-01T03:36:08Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:36:08Z', runID: 652e1261-c2af-4795-96bb-42529031eaed, state: Succeeded, type: Reconcile}
  members:
  - {id: 1129ec0123f17d64, lastTransitionTime: '2026-12-01T03:24:59Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
  - {id: 83f111f8cc9cd29d, lastTransitionTime: '2026-12-01T03:24:59Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 19748c96e29fdbd4, lastTransitionTime: '2026-12-01T03:24:59Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
  observedGeneration: 1
  ready: false
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--c
  uid: a1001875-2793-49f8-8bb4-1d08423b4ef4
  generation: 1
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 0c6907b6-4252-4adb-bd7f-5eba45c66e9e}]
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
status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-fd46c945, observedGeneration: 1, replicas: 3, updateRevision: etcd-main-fd46c945, updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--c
  uid: bc7ab633-3ed0-4021-8218-1b370d5c9aa2
  generation: 1
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: etcd-main-fd46c945
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-0
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: a1001875-2793-49f8-8bb4-1d08423b4ef4}]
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
  startTime: '2026-12-01T03:22:43Z'
  podIP: 10.76.0.10
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:44Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:45Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:35:55Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:35:55Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:43Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:46Z'}}}
  - {name: etcd, ready: false, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:45Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--lab--c
  uid: 0cc1fb42-c6fa-4953-b52d-6f2ae07c3532
  generation: 1
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: etcd-main-fd46c945
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-1
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: a1001875-2793-49f8-8bb4-1d08423b4ef4}]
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
  startTime: '2026-12-01T03:22:43Z'
  podIP: 10.76.0.11
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:44Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:45Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:35:58Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:35:58Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:43Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:46Z'}}}
  - {name: etcd, ready: false, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:45Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--lab--c
  uid: 89e6b502-01bb-461c-ba55-c3672670ba0d
  generation: 1
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: etcd-main-fd46c945
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-2
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: a1001875-2793-49f8-8bb4-1d08423b4ef4}]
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
  startTime: '2026-12-01T03:22:43Z'
  podIP: 10.76.0.12
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:44Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:46Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:35:50Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:35:50Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:43Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:46Z'}}}
  - {name: etcd, ready: false, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:46Z'}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--c
  uid: 4dfc2e99-feae-4649-a3f4-049006cc3898
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-4dfc2e99-feae-4649-a3f4-049006cc3898}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-1
  namespace: shoot--lab--c
  uid: 565c4621-b654-4d21-b108-572f41317298
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-565c4621-b654-4d21-b108-572f41317298}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-2
  namespace: shoot--lab--c
  uid: 6c6cb6c1-1c4a-4957-97b2-254848c13d6c
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-6c6cb6c1-1c4a-4957-97b2-254848c13d6c}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--c
  uid: 0acf6563-c177-4473-b341-b968e995b3ec
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 0c6907b6-4252-4adb-bd7f-5eba45c66e9e}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '1129ec0123f17d64:746025bb8ae7d70b:Leader', renewTime: '2026-12-01T03:35:30.847173Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--c
  uid: c0d574c0-4d14-45f6-844a-a189fb983512
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 0c6907b6-4252-4adb-bd7f-5eba45c66e9e}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '83f111f8cc9cd29d:746025bb8ae7d70b:Member', renewTime: '2026-12-01T03:35:30.837989Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--c
  uid: 6aed3c64-09ec-44cd-819b-5516a6ad4dfa
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 0c6907b6-4252-4adb-bd7f-5eba45c66e9e}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '19748c96e29fdbd4:746025bb8ae7d70b:Leader', renewTime: '2026-12-01T03:35:21.322408Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--c
  uid: 8cc4063c-2733-42cb-b475-e1e263a644bf
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 0c6907b6-4252-4adb-bd7f-5eba45c66e9e}]
spec: {holderIdentity: '0', renewTime: '2026-12-01T03:34:44.234177Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--c
  uid: 4b5da6c1-89b5-45b5-a23c-d58369d24b2b
  creationTimestamp: '2026-12-01T03:22:42Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 0c6907b6-4252-4adb-bd7f-5eba45c66e9e}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:24:44.128820Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-4dfc2e99-feae-4649-a3f4-049006cc3898, uid: 601fb5e5-118e-4e95-aaa0-bdd869dc91c6, creationTimestamp: '2026-12-01T03:22:42Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-0, namespace: shoot--lab--c, uid: 4dfc2e99-feae-4649-a3f4-049006cc3898}
  local: {path: /srv/lab/pv/pvc-4dfc2e99-feae-4649-a3f4-049006cc3898}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:42Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-565c4621-b654-4d21-b108-572f41317298, uid: 9f4de76e-cb7c-402a-8a84-5bd8b954ae33, creationTimestamp: '2026-12-01T03:22:43Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-1, namespace: shoot--lab--c, uid: 565c4621-b654-4d21-b108-572f41317298}
  local: {path: /srv/lab/pv/pvc-565c4621-b654-4d21-b108-572f41317298}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:43Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-6c6cb6c1-1c4a-4957-97b2-254848c13d6c, uid: 1b39735d-4fca-43cf-ab91-496a8fee24b0, creationTimestamp: '2026-12-01T03:22:43Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-2, namespace: shoot--lab--c, uid: 6c6cb6c1-1c4a-4957-97b2-254848c13d6c}
  local: {path: /srv/lab/pv/pvc-6c6cb6c1-1c4a-4957-97b2-254848c13d6c}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:43Z', phase: Bound}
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
