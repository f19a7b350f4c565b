apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--lab--d
  uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc
  generation: 2
  creationTimestamp: '2026-12-01T03:23:57Z'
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
    store: {container: etcd-main-bkt, prefix: shoot--lab--d--etcd-main, provider: Local, secretRef: {name: etcd-main-backup}}
  etcd: {clientPort: 2379, defragmentationSchedule: 0 */24 * * *, heartbeatDuration: 10s, metrics: basic, quota: 256Mi, resources: {requests: {cpu: 10m, memory: 32Mi}}, serverPort: 2380}
  labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
  replicas: 3
  sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
  storageCapacity: 1Gi
  storageClass: dir
status:
  conditions:
  - {lastTransitionTime: '2026-12-01T03:35:16Z', lastUpdateTime: '2026-12-01T03:35:32Z', message: At least one member is not ready, reason: NotAllMembersReady, status: 'False', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:35:16Z', lastUpdateTime: '2026-12-01T03:35:32Z', message: At least one member is not yet updated, reason: NotAllMembersUpdated, status: 'False', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:29Z', lastUpdateTime: '2026-12-01T03:35:32Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - lastTransitionTime: '2026-12-01T03:35:16Z'
    lastUpdateTime: '2026-12-01T03:35:32Z'
    message: 'Unable to parse Lease etcd-main-1 holder identity: lease holder identity is nil'
    reason: UnableToParseLeaseHolderIdentity
    status: Unknown
    type: ClusterIDMismatch
  - lastTransitionTime: '2026-12-01T03:23:58Z'
    lastUpdateTime: '2026-12-01T03:35:32Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--d/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:28Z', lastUpdateTime: '2026-12-01T03:35:32Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 1
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:35:32Z', runID: 2158b394-cf89-429b-98a5-63ae72ecc094, state: Succeeded, type: Reconcile}
  members: [{id: ff504a174ee0bf59, lastTransitionTime: '2026-12-01T03:24:28Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}]
  observedGeneration: 2
  ready: false
  readyReplicas: 1
  replicas: 1
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--d
  uid: b9620ffb-2c74-4bc9-b8e8-8949a41c73bc
  generation: 2
  creationTimestamp: '2026-12-01T03:23:58Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc}]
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
status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 1, currentRevision: etcd-main-6f6f6b4486, observedGeneration: 2, readyReplicas: 1, replicas: 3, updateRevision: etcd-main-757857989, updatedReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--d
  uid: 9d1445f4-92eb-483d-8c5b-d921ccb35c96
  generation: 1
  creationTimestamp: '2026-12-01T03:23:58Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: etcd-main-6f6f6b4486
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-0
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: b9620ffb-2c74-4bc9-b8e8-8949a41c73bc}]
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
  startTime: '2026-12-01T03:23:59Z'
  podIP: 10.76.0.13
  conditions:
  - {lastTransitionTime: '2026-12-01T03:23:59Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:24:01Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:24:21Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:24:21Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:23:59Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:24:02Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:24:02Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--lab--d
  uid: 5702a96f-0a55-497a-92de-c09fd3763f43
  generation: 1
  creationTimestamp: '2026-12-01T03:35:15Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: etcd-main-757857989
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-1
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: b9620ffb-2c74-4bc9-b8e8-8949a41c73bc}]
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
  startTime: '2026-12-01T03:35:17Z'
  podIP: 10.76.0.21
  conditions:
  - {lastTransitionTime: '2026-12-01T03:35:19Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:35:21Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:35:17Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:35:17Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:35:17Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:23Z'}}}
  - {name: etcd, ready: false, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:22Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--lab--d
  uid: 4bcf266e-1b22-46b0-b48a-8da78996b8f0
  generation: 1
  creationTimestamp: '2026-12-01T03:35:15Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: etcd-main-757857989
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-2
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: b9620ffb-2c74-4bc9-b8e8-8949a41c73bc}]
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
  startTime: '2026-12-01T03:35:17Z'
  podIP: 10.76.0.22
  conditions:
  - {lastTransitionTime: '2026-12-01T03:35:19Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:35:21Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:35:17Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:35:17Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:35:17Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:23Z'}}}
  - {name: etcd, ready: false, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:22Z'}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--d
  uid: c6136083-725d-4497-9254-b79033d0c600
  creationTimestamp: '2026-12-01T03:23:58Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-c6136083-725d-4497-9254-b79033d0c600}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-1
  namespace: shoot--lab--d
  uid: a6d8cd64-975b-49d9-8866-44a23d19dde9
  creationTimestamp: '2026-12-01T03:35:15Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-a6d8cd64-975b-49d9-8866-44a23d19dde9}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-2
  namespace: shoot--lab--d
  uid: 0f01094c-b598-4ccb-a5e4-975309139fed
  creationTimestamp: '2026-12-01T03:35:15Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-0f01094c-b598-4ccb-a5e4-975309139fed}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--d
  uid: d2fed6bc-1bcb-4c69-a3a0-39bf4141eac6
  creationTimestamp: '2026-12-01T03:23:57Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: 'ff504a174ee0bf59:a90caa53e1ee66f0:Leader', renewTime: '2026-12-01T03:35:28.129753Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--d
  uid: c4281885-0f73-45f1-8782-2dd5b57a7cdc
  creationTimestamp: '2026-12-01T03:35:15Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc}]
spec: {}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--d
  uid: a2e32d71-f4d3-4905-a3d0-1c412418d659
  creationTimestamp: '2026-12-01T03:35:15Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc}]
spec: {}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--d
  uid: bede8be2-c862-4004-b8b0-539b6d25bcec
  creationTimestamp: '2026-12-01T03:23:57Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc}]
spec: {holderIdentity: '21', renewTime: '2026-12-01T03:35:20.637331Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--d
  uid: 3a1367d3-751c-44f5-bedc-46b694559664
  creationTimestamp: '2026-12-01T03:23:57Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:24:20.299527Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-0f01094c-b598-4ccb-a5e4-975309139fed, uid: 16e1fbd9-096b-4981-a660-f395ab84da2a, creationTimestamp: '2026-12-01T03:35:16Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-2, namespace: shoot--lab--d, uid: 0f01094c-b598-4ccb-a5e4-975309139fed}
  local: {path: /srv/lab/pv/pvc-0f01094c-b598-4ccb-a5e4-975309139fed}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:35:16Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-a6d8cd64-975b-49d9-8866-44a23d19dde9, uid: 19c7db15-7f9b-44f5-b30e-486b8d6fcc85, creationTimestamp: '2026-12-01T03:35:16Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-1, namespace: shoot--lab--d, uid: a6d8cd64-975b-49d9-8866-44a23d19dde9}
  local: {path: /srv/lab/pv/pvc-a6d8cd64-975b-49d9-8866-44a23d19dde9}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:35:16Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-c6136083-725d-4497-9254-b79033d0c600, uid: 241183bd-7606-4d51-895d-821ed059907c, creationTimestamp: '2026-12-01T03:23:58Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-0, namespace: shoot--lab--d, uid: c6136083-725d-4497-9254-b79033d0c600}
  local: {path: /srv/lab/pv/pvc-c6136083-725d-4497-9254-b79033d0c600}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:23:58Z', phase: Bound}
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
  - {lastHeartbeatTime: '2026-12-01T03:35:35Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
  - {lastHeartbeatTime: '2026-12-01T03:35:35Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
  - {lastHeartbeatTime: '2026-12-01T03:35:35Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
  - {lastHeartbeatTime: '2026-12-01T03:35:35Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
