apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-events
  namespace: shoot--lab--a
  uid: 995c2379-ba97-4070-a777-2e4cba7b9d66
  generation: 1
  creationTimestamp: '2026-12-01T03:21:57Z'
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
  - {lastTransitionTime: '2026-12-01T03:23:02Z', lastUpdateTime: '2026-12-01T03:36:58Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:22:17Z', lastUpdateTime: '2026-12-01T03:36:58Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:24:03Z', lastUpdateTime: '2026-12-01T03:36:58Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:23:02Z', lastUpdateTime: '2026-12-01T03:36:58Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:01Z'
    lastUpdateTime: '2026-12-01T03:36:58Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--a/etcd-events
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:23:02Z', lastUpdateTime: '2026-12-01T03:36:58Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 1
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:36:58Z', runID: b5189c44-7f89-4951-b199-623192057c7d, state: Succeeded, type: Reconcile}
  members: [{id: ba6093a3dac91c63, lastTransitionTime: '2026-12-01T03:23:02Z', name: etcd-events-0, reason: LeaseSucceeded, role: Leader, status: Ready}]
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
  uid: 4028d587-04e8-4954-9a33-3391dc748a33
  generation: 1
  creationTimestamp: '2026-12-01T03:21:56Z'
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
  - {lastTransitionTime: '2026-12-01T03:24:49Z', lastUpdateTime: '2026-12-01T03:37:02Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:22:17Z', lastUpdateTime: '2026-12-01T03:37:02Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:50Z', lastUpdateTime: '2026-12-01T03:37:02Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:24:49Z', lastUpdateTime: '2026-12-01T03:37:02Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:01Z'
    lastUpdateTime: '2026-12-01T03:37:02Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--a/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:39Z', lastUpdateTime: '2026-12-01T03:37:02Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:37:02Z', runID: 9aff0817-6bcf-42ab-8bbd-0ec48b539b74, state: Succeeded, type: Reconcile}
  members:
  - {id: f7f5d9529d3cd56e, lastTransitionTime: '2026-12-01T03:24:49Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: b57a2823929bcfb4, lastTransitionTime: '2026-12-01T03:24:39Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: ba2121d74bfe9fbf, lastTransitionTime: '2026-12-01T03:24:39Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
  observedGeneration: 1
  ready: true
  readyReplicas: 3
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdOpsTask
metadata: {name: snap-delta-dup, namespace: shoot--lab--a, uid: 78a96466-6e2e-4117-b3b8-65c43e9aeff4, generation: 1, creationTimestamp: '2026-12-01T03:36:24Z', finalizers: [druid.gardener.cloud/etcd-ops-task]}
spec: {config: {onDemandSnapshot: {timeoutSecondsDelta: 60, timeoutSecondsFull: 900, type: delta}}, etcdName: etcd-main, ttlSecondsAfterFinished: 3600}
status:
  lastErrors:
  - code: ERR_DUPLICATE_TASK
    description: '[Operation: Admit, Code: ERR_DUPLICATE_TASK] message: duplicate task found, cause: an EtcdOpsTask for etcd shoot--lab--a/etcd-main is already present (task: snap-full-1)'
    observedAt: '2026-12-01T03:36:24Z'
  lastOperation: {description: EtcdOpsTask for the same etcd is already in progress, lastUpdateTime: '2026-12-01T03:36:24Z', runID: 95d0eda6-0cfc-422d-abe3-058490d29101, state: Failed, type: Admit}
  lastTransitionTime: '2026-12-01T03:36:24Z'
  state: Rejected
---
apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdOpsTask
metadata: {name: snap-full-1, namespace: shoot--lab--a, uid: f90501d2-d696-482c-9b8f-75c45253bed5, generation: 1, creationTimestamp: '2026-12-01T03:36:21Z', finalizers: [druid.gardener.cloud/etcd-ops-task]}
spec: {config: {onDemandSnapshot: {timeoutSecondsDelta: 60, timeoutSecondsFull: 900, type: full}}, etcdName: etcd-main, ttlSecondsAfterFinished: 3600}
status:
  lastOperation: {description: Snapshot created successfully, lastUpdateTime: '2026-12-01T03:36:27Z', runID: d399e9a8-e0d2-4c4c-8d3a-d3859250b5b9, state: Completed, type: Execution}
  lastTransitionTime: '2026-12-01T03:36:27Z'
  startedAt: '2026-12-01T03:36:21Z'
  state: Succeeded
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-events
  namespace: shoot--lab--a
  uid: 72aa3ab9-5dde-4c44-97ac-dbcb21753166
  generation: 1
  creationTimestamp: '2026-12-01T03:22:01Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, uid: 995c2379-ba97-4070-a777-2e4cba7b9d66, controller: true}]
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
  uid: f68cb7e3-2975-4fd5-b17d-b13a4555db71
  generation: 1
  creationTimestamp: '2026-12-01T03:22:01Z'
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33, controller: true}]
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
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, currentReplicas: 3, updatedReplicas: 3, currentRevision: etcd-main-5c887d78fc, updateRevision: etcd-main-5c887d78fc, collisionCount: 0, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-events-0
  namespace: shoot--lab--a
  uid: 9fbe4296-806f-4744-9d80-808abab3e932
  generation: 1
  creationTimestamp: '2026-12-01T03:22:01Z'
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-events, uid: 72aa3ab9-5dde-4c44-97ac-dbcb21753166, controller: true}]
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
  startTime: '2026-12-01T03:22:33Z'
  podIP: 10.76.0.3
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:22:34Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:22:36Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:22:54Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:22:54Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:22:33Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:37Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:36Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--lab--a
  uid: 95b67050-2924-4fa3-9125-c53f0f4d6d72
  generation: 1
  creationTimestamp: '2026-12-01T03:22:01Z'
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: f68cb7e3-2975-4fd5-b17d-b13a4555db71, controller: true}]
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
  startTime: '2026-12-01T03:22:33Z'
  podIP: 10.76.0.4
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:22:34Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:22:36Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:24:30Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:24:30Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:22:33Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:37Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:37Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--lab--a
  uid: fc6c932e-750a-4175-ae49-cddfd57ef59c
  generation: 1
  creationTimestamp: '2026-12-01T03:22:01Z'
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
    topology.kubernetes.io/region: lab
    topology.kubernetes.io/zone: zone-a
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: f68cb7e3-2975-4fd5-b17d-b13a4555db71, controller: true}]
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
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}}]
status:
  phase: Running
  startTime: '2026-12-01T03:22:33Z'
  podIP: 10.76.0.6
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:22:35Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:22:37Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:24:31Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:24:31Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:22:33Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:38Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:38Z'}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--lab--a
  uid: d8fee6f9-b385-48ec-9feb-8ed5ba7e9d68
  generation: 1
  creationTimestamp: '2026-12-01T03:22:01Z'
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
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: f68cb7e3-2975-4fd5-b17d-b13a4555db71, controller: true}]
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
  startTime: '2026-12-01T03:22:33Z'
  podIP: 10.76.0.5
  conditions:
  - {type: PodReadyToStartContainers, status: 'True', lastTransitionTime: '2026-12-01T03:22:35Z'}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-12-01T03:22:37Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T03:24:32Z'}
  - {type: ContainersReady, status: 'True', lastTransitionTime: '2026-12-01T03:24:32Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T03:22:33Z'}
  containerStatuses:
  - {name: backup-restore, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:39Z'}}}
  - {name: etcd, ready: true, started: true, restartCount: 0, state: {running: {startedAt: '2026-12-01T03:22:38Z'}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-events-etcd-events-0
  namespace: shoot--lab--a
  uid: a244a759-2d27-4dc2-a52b-50469b5f4118
  creationTimestamp: '2026-12-01T03:22:01Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-a244a759-2d27-4dc2-a52b-50469b5f4118, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-0
  namespace: shoot--lab--a
  uid: 9e80bfce-f73e-44de-bb52-a63344efb5c9
  creationTimestamp: '2026-12-01T03:22:01Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-9e80bfce-f73e-44de-bb52-a63344efb5c9, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-1
  namespace: shoot--lab--a
  uid: e113136a-bb5e-4e9f-9408-ff33215c080c
  creationTimestamp: '2026-12-01T03:22:01Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-e113136a-bb5e-4e9f-9408-ff33215c080c, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-main-etcd-main-2
  namespace: shoot--lab--a
  uid: f14234c9-c7b3-47c0-ac63-746c2bdb24f5
  creationTimestamp: '2026-12-01T03:22:01Z'
  labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-f14234c9-c7b3-47c0-ac63-746c2bdb24f5, storageClassName: dir, volumeMode: Filesystem}
status: {phase: Bound, capacity: {storage: 1Gi}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-0
  namespace: shoot--lab--a
  uid: 79f7c397-b953-42c5-8571-896152f0f314
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-0, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, uid: 995c2379-ba97-4070-a777-2e4cba7b9d66, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: 'ba6093a3dac91c63:ce5b5aa66a64b55f:Leader', renewTime: '2026-12-01T03:36:59.936505Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-delta-snap
  namespace: shoot--lab--a
  uid: 63a18f87-0b9d-4035-b93e-2126e88c25cc
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-delta-snap, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, uid: 995c2379-ba97-4070-a777-2e4cba7b9d66, controller: true}]
spec: {holderIdentity: '0', renewTime: '2026-12-01T03:36:55.171079Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-full-snap
  namespace: shoot--lab--a
  uid: d8ebad62-0b4b-43c9-82f2-3220fa71bcf9
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-full-snap, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, uid: 995c2379-ba97-4070-a777-2e4cba7b9d66, controller: true}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:22:55.015208Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--lab--a
  uid: 91c51d64-90c0-4a1d-9abe-13677e232342
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'f7f5d9529d3cd56e:5b06ae484af45933:Member', renewTime: '2026-12-01T03:37:01.177828Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--a
  uid: 1d094588-4d8d-4f3c-a0e8-ac25446e1779
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'b57a2823929bcfb4:5b06ae484af45933:Member', renewTime: '2026-12-01T03:37:00.835871Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--a
  uid: 4ef8f11c-bf07-436c-a2d3-1fde11645527
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33, controller: true}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'ba2121d74bfe9fbf:5b06ae484af45933:Leader', renewTime: '2026-12-01T03:37:00.201767Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--a
  uid: c173687e-a5b3-4ee3-8c95-e23a588d7cd2
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33, controller: true}]
spec: {holderIdentity: '31', renewTime: '2026-12-01T03:36:13.622235Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--a
  uid: 3a31183b-5822-424e-875d-33c265d9c666
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33, controller: true}]
spec: {holderIdentity: '31', renewTime: '2026-12-01T03:36:27.132258Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-9e80bfce-f73e-44de-bb52-a63344efb5c9, uid: 5707e96a-25a6-4d6f-a412-8174f0edb75e, creationTimestamp: '2026-12-01T03:22:32Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-9e80bfce-f73e-44de-bb52-a63344efb5c9}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--a, name: etcd-main-etcd-main-0, uid: 9e80bfce-f73e-44de-bb52-a63344efb5c9, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:22:33Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-a244a759-2d27-4dc2-a52b-50469b5f4118, uid: 5d98fa96-74d5-453e-9fb3-644d7d55d6ed, creationTimestamp: '2026-12-01T03:22:32Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-a244a759-2d27-4dc2-a52b-50469b5f4118}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--a, name: etcd-events-etcd-events-0, uid: a244a759-2d27-4dc2-a52b-50469b5f4118, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:22:33Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-e113136a-bb5e-4e9f-9408-ff33215c080c, uid: 7f743ff5-529e-435d-9105-84d6ad150bb3, creationTimestamp: '2026-12-01T03:22:32Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-e113136a-bb5e-4e9f-9408-ff33215c080c}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--a, name: etcd-main-etcd-main-1, uid: e113136a-bb5e-4e9f-9408-ff33215c080c, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:22:33Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-f14234c9-c7b3-47c0-ac63-746c2bdb24f5, uid: 73329b8f-4865-4403-bbd0-0314c5c5e398, creationTimestamp: '2026-12-01T03:22:32Z'}
spec:
  capacity: {storage: 1Gi}
  local: {path: /srv/lab/pv/pvc-f14234c9-c7b3-47c0-ac63-746c2bdb24f5}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shoot--lab--a, name: etcd-main-etcd-main-2, uid: f14234c9-c7b3-47c0-ac63-746c2bdb24f5, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-01T03:22:32Z'}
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
  - {type: MemoryPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:06Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientMemory, message: kubelet has sufficient memory available}
  - {type: DiskPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:06Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasNoDiskPressure, message: kubelet has no disk pressure}
  - {type: PIDPressure, status: 'False', lastHeartbeatTime: '2026-12-01T03:37:06Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletHasSufficientPID, message: kubelet has sufficient PID available}
  - {type: Ready, status: 'True', lastHeartbeatTime: '2026-12-01T03:37:06Z', lastTransitionTime: '2026-12-01T03:07:56Z', reason: KubeletReady, message: kubelet is posting ready status}
