apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--lab--e
  uid: 17cd07fa-d366-489b-a48c-d78a0ffef71d
  generation: 2
  creationTimestamp: '2026-12-01T03:24:00Z'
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
    store: {container: etcd-main-bkt, prefix: shoot--lab--e--etcd-main, provider: Local, secretRef: {name: etcd-main-backup}}
  etcd:
    clientPort: 2379
    defragmentationSchedule: 0 */24 * * *
    heartbeatDuration: 10s
    metrics: basic
    peerUrlTls: {serverTLSSecretRef: {name: etcd-main-peer-server}, tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-peer-ca}}
    quota: 256Mi
    resources: {requests: {cpu: 10m, memory: 32Mi}}
    serverPort: 2380
  labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
  replicas: 3
  sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
  storageCapacity: 1Gi
  storageClass: dir
status:
  conditions:
  - {lastTransitionTime: '2026-12-01T03:26:17Z', lastUpdateTime: '2026-12-01T03:37:00Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:37:00Z', lastUpdateTime: '2026-12-01T03:37:00Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:27:03Z', lastUpdateTime: '2026-12-01T03:37:00Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:26:17Z', lastUpdateTime: '2026-12-01T03:37:00Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:24:01Z'
    lastUpdateTime: '2026-12-01T03:37:00Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--e/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:26:17Z', lastUpdateTime: '2026-12-01T03:37:00Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:37:00Z', runID: e0102943-a105-4325-bcca-e904b91e8c14, state: Succeeded, type: Reconcile}
  members:
  - {id: 28bd1e8ae09ae08f, lastTransitionTime: '2026-12-01T03:26:17Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 1e306483def976f8, lastTransitionTime: '2026-12-01T03:26:17Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: dff9e678a3990fa2, lastTransitionTime: '2026-12-01T03:26:17Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
  observedGeneration: 2
  ready: true
  readyReplicas: 3
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--e
  uid: 172a4079-7d17-4d08-a4e9-3ddb56874ee8
  generation: 2
  creationTimestamp: '2026-12-01T03:24:00Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 17cd07fa-d366-489b-a48c-d78a0ffef71d, controller: true}]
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
status: {observedGeneration: 2, replicas: 3, readyReplicas: 3, currentReplicas: 3, updatedReplicas: 3, currentRevision: etcd-main-7c8798cd84, updateRevision: etcd-main-7c8798cd84, collisionCount: 0, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--e
  uid: 9e0edd14-a2cb-4880-ac45-68a521474f96
  generation: 1
  creationTimestamp: '2026-12-01T03:36:30Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: etcd-main-7c8798cd84
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-0
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 172a4079-7d17-4d08-a4e9-3ddb56874ee8, controller: true}]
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
  startTime: '2026-12-01T03:36:30Z'
  podIP: 10.76.0.24
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:36:31Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:36:33Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:36:58Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:36:58Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:36:30Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:36:33Z'}}}
  - name: etcd
    ready: true
    started: true
    restartCount: 1
    state: {running: {startedAt: '2026-12-01T03:36:43Z'}}
    lastState: {terminated: {exitCode: 0, reason: Completed, startedAt: '2026-12-01T03:36:33Z', finishedAt: '2026-12-01T03:36:42Z'}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--lab--e
  uid: 18731b11-cf1d-4eff-b2ff-a0c1f1ac1227
  generation: 1
  creationTimestamp: '2026-12-01T03:35:46Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: etcd-main-7c8798cd84
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-1
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 172a4079-7d17-4d08-a4e9-3ddb56874ee8, controller: true}]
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
  startTime: '2026-12-01T03:35:46Z'
  podIP: 10.76.0.23
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:35:51Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:35:53Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:36:27Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:36:27Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:35:46Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:55Z'}}}
  - name: etcd
    ready: true
    started: true
    restartCount: 1
    state: {running: {startedAt: '2026-12-01T03:36:05Z'}}
    lastState: {terminated: {exitCode: 0, reason: Completed, startedAt: '2026-12-01T03:35:54Z', finishedAt: '2026-12-01T03:36:00Z'}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--lab--e
  uid: 0a80735e-3818-4ba8-9588-3e7dfe6f72a1
  generation: 1
  creationTimestamp: '2026-12-01T03:35:14Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: etcd-main-7c8798cd84
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-2
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 172a4079-7d17-4d08-a4e9-3ddb56874ee8, controller: true}]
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
  startTime: '2026-12-01T03:35:14Z'
  podIP: 10.76.0.20
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:35:16Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:35:17Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:35:42Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:35:42Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:35:14Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:35:19Z'}}}
  - name: etcd
    ready: true
    started: true
    restartCount: 1
    state: {running: {startedAt: '2026-12-01T03:35:25Z'}}
    lastState: {terminated: {exitCode: 0, reason: Completed, startedAt: '2026-12-01T03:35:18Z', finishedAt: '2026-12-01T03:35:25Z'}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--e
  uid: 45c64999-d69c-4dba-8350-3934787749c5
  creationTimestamp: '2026-12-01T03:24:01Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-45c64999-d69c-4dba-8350-3934787749c5, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-1
  namespace: shoot--lab--e
  uid: ef725b92-a458-440c-a74f-adb8107d43ac
  creationTimestamp: '2026-12-01T03:24:01Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-ef725b92-a458-440c-a74f-adb8107d43ac, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-2
  namespace: shoot--lab--e
  uid: d782db3a-5d2a-4ed7-a050-5556303c5a73
  creationTimestamp: '2026-12-01T03:24:01Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-d782db3a-5d2a-4ed7-a050-5556303c5a73, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--e
  uid: 0e1134fa-1ea7-494b-8508-4f188bcb7e47
  creationTimestamp: '2026-12-01T03:24:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 17cd07fa-d366-489b-a48c-d78a0ffef71d, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: '28bd1e8ae09ae08f:88de35a59f0bd11a:Member', renewTime: '2026-12-01T03:37:02.643220Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--e
  uid: 9e8eccd9-8bf1-42e4-b422-28311375a48e
  creationTimestamp: '2026-12-01T03:24:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 17cd07fa-d366-489b-a48c-d78a0ffef71d, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: '1e306483def976f8:88de35a59f0bd11a:Member', renewTime: '2026-12-01T03:37:00.304012Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--e
  uid: cf89cee3-d8a2-414c-8fcf-d484209c9b23
  creationTimestamp: '2026-12-01T03:24:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 17cd07fa-d366-489b-a48c-d78a0ffef71d, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'dff9e678a3990fa2:88de35a59f0bd11a:Leader', renewTime: '2026-12-01T03:36:58.796330Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--e
  uid: f0a8af0b-cd87-40c0-b97c-6a1f217ebb90
  creationTimestamp: '2026-12-01T03:24:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 17cd07fa-d366-489b-a48c-d78a0ffef71d, controller: true}]
spec: {holderIdentity: '2', renewTime: '2026-12-01T03:36:29.795615Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--e
  uid: 1f35343f-e8f1-40ef-8244-5ecb0923fcc1
  creationTimestamp: '2026-12-01T03:24:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 17cd07fa-d366-489b-a48c-d78a0ffef71d, controller: true}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:26:00.594388Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-45c64999-d69c-4dba-8350-3934787749c5, uid: 6b1f0405-c899-452e-b135-6db2fb158e42, creationTimestamp: '2026-12-01T03:24:01Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-45c64999-d69c-4dba-8350-3934787749c5}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--e, name: etcd-main-etcd-main-0, uid: 45c64999-d69c-4dba-8350-3934787749c5, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:24:01Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-d782db3a-5d2a-4ed7-a050-5556303c5a73, uid: b1cec8fb-d35e-4352-8e43-68e04f8d5cb2, creationTimestamp: '2026-12-01T03:24:01Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-d782db3a-5d2a-4ed7-a050-5556303c5a73}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--e, name: etcd-main-etcd-main-2, uid: d782db3a-5d2a-4ed7-a050-5556303c5a73, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:24:01Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-ef725b92-a458-440c-a74f-adb8107d43ac, uid: 42d2a27c-9140-45bc-a6fb-3d789ae82a8b, creationTimestamp: '2026-12-01T03:24:01Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-ef725b92-a458-440c-a74f-adb8107d43ac}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--e, name: etcd-main-etcd-main-1, uid: ef725b92-a458-440c-a74f-adb8107d43ac, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:24:01Z'}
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
  - {type: MemoryPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:02Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:02Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:02Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: 'True', lastHeartbeatTime: '2026-12-01T03:37:02Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletReady, message: kubelet is posting ready status}
