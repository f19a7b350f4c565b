apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-events
  namespace: shoot--lab--a
  uid: 23680ee6-553b-470d-aa28-c75cc8f343fb
  generation: 1
  creationTimestamp: '2026-12-01T04:00:04Z'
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
    store: {container: etcd-events-bkt, prefix: shoot--lab--a--etcd-events, provider: Local, secretRef: {name: etcd-events-backup}}
    tls: {clientTLSSecretRef: {name: etcd-events-br-client}, serverTLSSecretRef: {name: etcd-events-br-server}, tlsCASecretRef: {dataKey: bundle.crt, name: etcd-events-br-ca}}
  etcd:
    clientPort: 2379
    clientUrlTls: {clientTLSSecretRef: {name: etcd-events-client}, serverTLSSecretRef: {name: etcd-events-server}, tlsCASecretRef: {dataKey: bundle.crt, name: etcd-events-ca}}
    defragmentationSchedule: 0 */24 * * *
    heartbeatDuration: 10s
    metrics: basic
    quota: 256Mi
    resources: {requests: {cpu: 10m, memory: 32Mi}}
    serverPort: 2380
  labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
  replicas: 1
  sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
  storageCapacity: 1Gi
  storageClass: dir
status:
  conditions:
  - {lastTransitionTime: '2026-12-01T04:00:41Z', lastUpdateTime: '2026-12-01T04:03:13Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T04:00:26Z', lastUpdateTime: '2026-12-01T04:03:13Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T04:01:42Z', lastUpdateTime: '2026-12-01T04:03:13Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T04:00:41Z', lastUpdateTime: '2026-12-01T04:03:13Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T04:00:11Z'
    lastUpdateTime: '2026-12-01T04:03:13Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--a/etcd-events
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T04:00:41Z', lastUpdateTime: '2026-12-01T04:03:13Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 1
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T04:03:12Z', runID: 2dc4e207-3c17-48a6-9a69-6e66b39b69c0, state: Succeeded, type: Reconcile}
  members: [{id: ba6093a3dac91c63, lastTransitionTime: '2026-12-01T04:00:41Z', name: etcd-events-0, reason: LeaseSucceeded, role: Leader, status: Ready}]
  observedGeneration: 1
  ready: true
  readyReplicas: 1
  replicas: 1
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-events
---
apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--lab--a
  uid: 29289795-5a80-4c88-933e-e5ffd5ba519a
  generation: 1
  creationTimestamp: '2026-12-01T04:00:03Z'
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
    store: {container: etcd-main-bkt, prefix: shoot--lab--a--etcd-main, provider: Local, secretRef: {name: etcd-main-backup}}
    tls: {clientTLSSecretRef: {name: etcd-main-br-client}, serverTLSSecretRef: {name: etcd-main-br-server}, tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-br-ca}}
  etcd:
    clientPort: 2379
    clientUrlTls: {clientTLSSecretRef: {name: etcd-main-client}, serverTLSSecretRef: {name: etcd-main-server}, tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-ca}}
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
  - {lastTransitionTime: '2026-12-01T04:02:17Z', lastUpdateTime: '2026-12-01T04:03:02Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T04:00:26Z', lastUpdateTime: '2026-12-01T04:03:02Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T04:00:11Z', lastUpdateTime: '2026-12-01T04:03:02Z', message: Cannot determine etcd backup status, reason: Unknown, status: Unknown, type: BackupReady}
  - {lastTransitionTime: '2026-12-01T04:02:17Z', lastUpdateTime: '2026-12-01T04:03:02Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T04:02:47Z'
    lastUpdateTime: '2026-12-01T04:03:02Z'
    message: "Warning for PVC shoot--lab--a/etcd-main-etcd-main-1: -> Events:\n* persistentvolume-controller reported 6s ago (x3 over 18s): storageclass.storage.k8s.io \"dir\" not found"
    reason: FoundWarningsForDataVolumes
    status: 'False'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T04:02:17Z', lastUpdateTime: '2026-12-01T04:03:02Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T04:03:02Z', runID: 7eb47aff-977d-452b-8769-a02e80a1ca41, state: Succeeded, type: Reconcile}
  members:
  - {id: f7f5d9529d3cd56e, lastTransitionTime: '2026-12-01T04:02:17Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
  - {id: b57a2823929bcfb4, lastTransitionTime: '2026-12-01T04:02:17Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: ba2121d74bfe9fbf, lastTransitionTime: '2026-12-01T04:02:17Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
  observedGeneration: 1
  ready: false
  readyReplicas: 2
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-events
  namespace: shoot--lab--a
  uid: 2fa0cad1-59f6-4f23-9104-1f9c589c7e27
  generation: 1
  creationTimestamp: '2026-12-01T04:00:11Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, uid: 23680ee6-553b-470d-aa28-c75cc8f343fb, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}}
  serviceName: etcd-events-peer
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  volumeClaimTemplates: [{metadata: {name: etcd-events}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem}}]
  template:
    metadata:
      labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events, gardener.cloud/role: controlplane}
    spec:
      containers:
      - name: etcd
        image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
        ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
        volumeMounts: [{name: etcd-events, mountPath: /var/etcd/data}]
      - {name: backup-restore, image: 'europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2', ports: [{name: server, containerPort: 8080}], volumeMounts: [{name: etcd-events, mountPath: /var/etcd/data}]}
status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, currentReplicas: 1, updatedReplicas: 1, currentRevision: etcd-events-7c964d5c6f, updateRevision: etcd-events-7c964d5c6f, collisionCount: 0, availableReplicas: 1}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--lab--a
  uid: b7e9a0ae-3d84-4771-8770-63d57163baad
  generation: 1
  creationTimestamp: '2026-12-01T04:00:11Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 29289795-5a80-4c88-933e-e5ffd5ba519a, controller: true}]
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
status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, currentReplicas: 3, updatedReplicas: 3, currentRevision: etcd-main-5c887d78fc, updateRevision: etcd-main-5c887d78fc, collisionCount: 0, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-events-0
  namespace: shoot--lab--a
  uid: 5c34c4b2-bedf-40e9-b11a-1f02553dfa13
  generation: 1
  creationTimestamp: '2026-12-01T04:00:11Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-events
    app.kubernetes.io/part-of: etcd-events
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: etcd-events-7c964d5c6f
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-events-0
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-events, uid: 2fa0cad1-59f6-4f23-9104-1f9c589c7e27, controller: true}]
spec:
  nodeName: node1
  subdomain: etcd-events-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args:
    - start-etcd
    - --backup-restore-host-port=etcd-events-local:8080
    - --etcd-server-name=etcd-events-local
    - --backup-restore-tls-enabled=true
    - --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt
    - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
    - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
    - --etcd-client-port=2379
    - --etcd-wrapper-port=9095
    ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
    volumeMounts: [{name: etcd-events, mountPath: /var/etcd/data}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=false, '--endpoints=https://etcd-events-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-events, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-events, persistentVolumeClaim: {claimName: etcd-events-etcd-events-0}}]
status:
  phase: Running
  startTime: '2026-12-01T04:00:12Z'
  podIP: 10.76.0.2
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T04:00:12Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T04:00:14Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T04:00:31Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T04:00:31Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T04:00:12Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T04:00:15Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T04:00:15Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--a
  uid: 37b3b303-1d8d-4e50-a2a6-bd55321508b0
  generation: 1
  creationTimestamp: '2026-12-01T04:00:11Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: etcd-main-5c887d78fc
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-0
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: b7e9a0ae-3d84-4771-8770-63d57163baad, controller: true}]
spec:
  nodeName: node1
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args:
    - start-etcd
    - --backup-restore-host-port=etcd-main-local:8080
    - --etcd-server-name=etcd-main-local
    - --backup-restore-tls-enabled=true
    - --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt
    - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
    - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
    - --etcd-client-port=2379
    - --etcd-wrapper-port=9095
    ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=false, '--endpoints=https://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}}]
status:
  phase: Running
  startTime: '2026-12-01T04:00:12Z'
  podIP: 10.76.0.3
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T04:00:13Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T04:00:14Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T04:02:07Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T04:02:07Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T04:00:12Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T04:00:15Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T04:00:15Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--lab--a
  uid: 9baf7bb3-910c-4075-9649-1b403875980a
  generation: 1
  creationTimestamp: '2026-12-01T04:02:44Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: etcd-main-5c887d78fc
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-1
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: b7e9a0ae-3d84-4771-8770-63d57163baad, controller: true}]
spec:
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args:
    - start-etcd
    - --backup-restore-host-port=etcd-main-local:8080
    - --etcd-server-name=etcd-main-local
    - --backup-restore-tls-enabled=true
    - --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt
    - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
    - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
    - --etcd-client-port=2379
    - --etcd-wrapper-port=9095
    ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=false, '--endpoints=https://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}}]
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: 'False', lastTransitionTime: '2026-12-01T04:02:44Z', reason: Unschedulable, message: '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found'}]
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--lab--a
  uid: 1bff5afe-59ff-4cd2-b61a-c5aeb43f79b3
  generation: 1
  creationTimestamp: '2026-12-01T04:00:11Z'
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: etcd-main
    app.kubernetes.io/part-of: etcd-main
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: etcd-main-5c887d78fc
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: etcd-main-2
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: b7e9a0ae-3d84-4771-8770-63d57163baad, controller: true}]
spec:
  nodeName: node1
  subdomain: etcd-main-peer
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args:
    - start-etcd
    - --backup-restore-host-port=etcd-main-local:8080
    - --etcd-server-name=etcd-main-local
    - --backup-restore-tls-enabled=true
    - --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt
    - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
    - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
    - --etcd-client-port=2379
    - --etcd-wrapper-port=9095
    ports: [{name: server, containerPort: 2380}, {name: client, containerPort: 2379}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=false, '--endpoints=https://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{name: server, containerPort: 8080}]
    volumeMounts: [{name: etcd-main, mountPath: /var/etcd/data}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}}]
status:
  phase: Running
  startTime: '2026-12-01T04:00:12Z'
  podIP: 10.76.0.5
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T04:00:13Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T04:00:14Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T04:02:07Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T04:02:07Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T04:00:12Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T04:00:15Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T04:00:15Z'}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-events-etcd-events-0
  namespace: shoot--lab--a
  uid: b1809277-2058-4a74-8cc9-3bc4ed87b459
  creationTimestamp: '2026-12-01T04:00:11Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-b1809277-2058-4a74-8cc9-3bc4ed87b459, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--a
  uid: eca4a783-9998-4d2a-a4ba-9c90ab34f944
  creationTimestamp: '2026-12-01T04:00:11Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-eca4a783-9998-4d2a-a4ba-9c90ab34f944, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-1
  namespace: shoot--lab--a
  uid: 62f021c1-4809-4688-b8c2-f65d93ce7d9c
  creationTimestamp: '2026-12-01T04:02:44Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Pending}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-2
  namespace: shoot--lab--a
  uid: 3c7ef98e-e8e4-4c2f-9e4b-34e3673f663e
  creationTimestamp: '2026-12-01T04:00:11Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-3c7ef98e-e8e4-4c2f-9e4b-34e3673f663e, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-0
  namespace: shoot--lab--a
  uid: bb1d13f0-6ead-4395-95f2-c696b0e78aa7
  creationTimestamp: '2026-12-01T04:00:10Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-0, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, uid: 23680ee6-553b-470d-aa28-c75cc8f343fb, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: 'ba6093a3dac91c63:ce5b5aa66a64b55f:Leader', renewTime: '2026-12-01T04:03:08.569615Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-delta-snap
  namespace: shoot--lab--a
  uid: f47cec23-eddf-4132-9e08-9443b23e42f5
  creationTimestamp: '2026-12-01T04:00:10Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-delta-snap, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, uid: 23680ee6-553b-470d-aa28-c75cc8f343fb, controller: true}]
spec: {holderIdentity: '0', renewTime: '2026-12-01T04:02:33.094116Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-full-snap
  namespace: shoot--lab--a
  uid: a003e44c-e809-41fc-adc4-092fda29f54a
  creationTimestamp: '2026-12-01T04:00:10Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-full-snap, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, uid: 23680ee6-553b-470d-aa28-c75cc8f343fb, controller: true}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T04:00:33.046611Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--a
  uid: 9d1f1dbf-1342-4b93-b0ab-3438453e3421
  creationTimestamp: '2026-12-01T04:00:10Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 29289795-5a80-4c88-933e-e5ffd5ba519a, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'f7f5d9529d3cd56e:5b06ae484af45933:Leader', renewTime: '2026-12-01T04:03:05.369840Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--a
  uid: 848eb297-25ac-4b1f-8ebd-7839278d0bc6
  creationTimestamp: '2026-12-01T04:00:10Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 29289795-5a80-4c88-933e-e5ffd5ba519a, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'b57a2823929bcfb4:5b06ae484af45933:Member', renewTime: '2026-12-01T04:02:35.345931Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--a
  uid: e7431e38-63a7-41b5-936d-64c5a87e6576
  creationTimestamp: '2026-12-01T04:00:10Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 29289795-5a80-4c88-933e-e5ffd5ba519a, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'ba2121d74bfe9fbf:5b06ae484af45933:Member', renewTime: '2026-12-01T04:03:05.299341Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--a
  uid: 32d83ad8-aa30-4357-a739-fdac3e6f7d82
  creationTimestamp: '2026-12-01T04:00:10Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 29289795-5a80-4c88-933e-e5ffd5ba519a, controller: true}]
spec: {holderIdentity: '0', renewTime: '2026-12-01T04:03:10.299559Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--a
  uid: c793ed28-a846-43f0-819f-a8e8bb43a98b
  creationTimestamp: '2026-12-01T04:00:10Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 29289795-5a80-4c88-933e-e5ffd5ba519a, controller: true}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T04:02:10.239449Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-3c7ef98e-e8e4-4c2f-9e4b-34e3673f663e, uid: 5d92a4f3-6ba1-4d88-96ce-a70cbdd96748, creationTimestamp: '2026-12-01T04:00:11Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-3c7ef98e-e8e4-4c2f-9e4b-34e3673f663e}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--a, name: etcd-main-etcd-main-2, uid: 3c7ef98e-e8e4-4c2f-9e4b-34e3673f663e, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T04:00:11Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-b1809277-2058-4a74-8cc9-3bc4ed87b459, uid: e32f8534-2331-445c-b962-e2e6b9f9ecd1, creationTimestamp: '2026-12-01T04:00:11Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-b1809277-2058-4a74-8cc9-3bc4ed87b459}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--a, name: etcd-events-etcd-events-0, uid: b1809277-2058-4a74-8cc9-3bc4ed87b459, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T04:00:11Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-eca4a783-9998-4d2a-a4ba-9c90ab34f944, uid: 8c2f7e21-0742-4188-8431-50a425f9f782, creationTimestamp: '2026-12-01T04:00:11Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-eca4a783-9998-4d2a-a4ba-9c90ab34f944}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--a, name: etcd-main-etcd-main-0, uid: eca4a783-9998-4d2a-a4ba-9c90ab34f944, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T04:00:11Z'}
---
apiVersion: v1
kind: Node
metadata:
  name: node1
  uid: 68852cf9-93a2-4461-9da2-186ed138a546
  creationTimestamp: '2026-12-01T03:59:57Z'
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node1, kubernetes.io/os: linux, topology.kubernetes.io/region: lab, topology.kubernetes.io/zone: zone-a}
spec: {}
status:
  conditions:
  - {type: MemoryPressure, status: 'False', lastHeartbeatTime: '2026-12-01T04:03:10Z', lastTransitionTime: '2026-12-01T03:59:57Z', reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: 'False', lastHeartbeatTime: '2026-12-01T04:03:10Z', lastTransitionTime: '2026-12-01T03:59:57Z', reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: 'False', lastHeartbeatTime: '2026-12-01T04:03:10Z', lastTransitionTime: '2026-12-01T03:59:57Z', reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: 'True', lastHeartbeatTime: '2026-12-01T04:03:10Z', lastTransitionTime: '2026-12-01T03:59:58Z', reason: KubeletReady, message: kubelet is posting ready status}
