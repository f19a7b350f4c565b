apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--lab--d
  uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc
  generation: 3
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
  storageCapacity: 2Gi
  storageClass: dir
status:
  conditions:
  - {lastTransitionTime: '2026-12-01T03:37:05Z', lastUpdateTime: '2026-12-01T03:38:31Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:37:36Z', lastUpdateTime: '2026-12-01T03:38:31Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:29Z', lastUpdateTime: '2026-12-01T03:38:31Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:37:05Z', lastUpdateTime: '2026-12-01T03:38:31Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:23:58Z'
    lastUpdateTime: '2026-12-01T03:38:31Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--d/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:28Z', lastUpdateTime: '2026-12-01T03:38:31Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastErrors:
  - code: ERR_SYNC_STATEFULSET
    description: '[Operation: Sync, Code: ERR_SYNC_STATEFULSET] message: Error creating or patching [StatefulSet: shoot--lab--d/etcd-main, Replicas: 3] for etcd: shoot--lab--d/etcd-main, cause: StatefulSet.apps "etcd-main" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'', ''updateStrategy'', ''revisionHistoryLimit'', ''persistentVolumeClaimRetentionPolicy'' and ''minReadySeconds'' are forbidden'
    observedAt: '2026-12-01T03:38:31Z'
  lastOperation: {description: ' Operation will be retried.', lastUpdateTime: '2026-12-01T03:38:31Z', runID: d5103572-8612-4501-98c2-d4dacd411d72, state: Error, type: Reconcile}
  members:
  - {id: ff504a174ee0bf59, lastTransitionTime: '2026-12-01T03:24:28Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 779c94cc0e3a3a20, lastTransitionTime: '2026-12-01T03:37:05Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 2449fffdfd25ccd4, lastTransitionTime: '2026-12-01T03:36:19Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
  observedGeneration: 2
  ready: true
  readyReplicas: 3
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--d
  uid: 449285ff-1681-4500-8dea-857e709b9354
  generation: 1
  creationTimestamp: '2026-12-01T03:37:03Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: etcd-main-757857989
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-0
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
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
  startTime: '2026-12-01T03:37:04Z'
  podIP: 10.76.0.25
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:37:05Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:37:06Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:37:24Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:37:24Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:37:03Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:37:08Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:37:07Z'}}}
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
  startTime: '2026-12-01T03:35:17Z'
  podIP: 10.76.0.21
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:35:19Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:35:21Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:37:00Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:37:00Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:35:17Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:23Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:22Z'}}}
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
  startTime: '2026-12-01T03:35:17Z'
  podIP: 10.76.0.22
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:35:19Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:35:21Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:36:12Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:36:12Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:35:17Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:23Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:22Z'}}}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-c6136083-725d-4497-9254-b79033d0c600, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-a6d8cd64-975b-49d9-8866-44a23d19dde9, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-0f01094c-b598-4ccb-a5e4-975309139fed, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--d
  uid: d2fed6bc-1bcb-4c69-a3a0-39bf4141eac6
  creationTimestamp: '2026-12-01T03:23:57Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: 'ff504a174ee0bf59:a90caa53e1ee66f0:Member', renewTime: '2026-12-01T03:38:32.621795Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--d
  uid: c4281885-0f73-45f1-8782-2dd5b57a7cdc
  creationTimestamp: '2026-12-01T03:35:15Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '779c94cc0e3a3a20:a90caa53e1ee66f0:Member', renewTime: '2026-12-01T03:38:25.602967Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--d
  uid: a2e32d71-f4d3-4905-a3d0-1c412418d659
  creationTimestamp: '2026-12-01T03:35:15Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: '2449fffdfd25ccd4:a90caa53e1ee66f0:Leader', renewTime: '2026-12-01T03:38:29.341422Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--d
  uid: bede8be2-c862-4004-b8b0-539b6d25bcec
  creationTimestamp: '2026-12-01T03:23:57Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc, controller: true}]
spec: {holderIdentity: '21', renewTime: '2026-12-01T03:38:04.817073Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--d
  uid: 3a1367d3-751c-44f5-bedc-46b694559664
  creationTimestamp: '2026-12-01T03:23:57Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 972e1d66-1f00-4940-ac14-a6c02dae1ecc, controller: true}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:24:20.000000Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-0f01094c-b598-4ccb-a5e4-975309139fed, uid: 16e1fbd9-096b-4981-a660-f395ab84da2a, creationTimestamp: '2026-12-01T03:35:16Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-0f01094c-b598-4ccb-a5e4-975309139fed}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--d, name: etcd-main-etcd-main-2, uid: 0f01094c-b598-4ccb-a5e4-975309139fed, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:35:16Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-a6d8cd64-975b-49d9-8866-44a23d19dde9, uid: 19c7db15-7f9b-44f5-b30e-486b8d6fcc85, creationTimestamp: '2026-12-01T03:35:16Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-a6d8cd64-975b-49d9-8866-44a23d19dde9}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--d, name: etcd-main-etcd-main-1, uid: a6d8cd64-975b-49d9-8866-44a23d19dde9, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:35:16Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-c6136083-725d-4497-9254-b79033d0c600, uid: 241183bd-7606-4d51-895d-821ed059907c, creationTimestamp: '2026-12-01T03:23:58Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-c6136083-725d-4497-9254-b79033d0c600}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--d, name: etcd-main-etcd-main-0, uid: c6136083-725d-4497-9254-b79033d0c600, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:23:58Z'}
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
  - {type: MemoryPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:38:33Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:38:33Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:38:33Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: 'True', lastHeartbeatTime: '2026-12-01T03:38:33Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletReady, message: kubelet is posting ready status}
