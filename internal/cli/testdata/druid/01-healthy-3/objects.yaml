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
  - {lastTransitionTime: '2026-12-01T03:23:02Z', lastUpdateTime: '2026-12-01T03:35:41Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:22:17Z', lastUpdateTime: '2026-12-01T03:35:41Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:24:03Z', lastUpdateTime: '2026-12-01T03:35:41Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:23:02Z', lastUpdateTime: '2026-12-01T03:35:41Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:01Z'
    lastUpdateTime: '2026-12-01T03:35:41Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--a/etcd-events
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:23:02Z', lastUpdateTime: '2026-12-01T03:35:41Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 1
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:35:41Z', runID: a90f9380-6172-40a7-a06b-0ae1ea758016, state: Succeeded, type: Reconcile}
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
  - {lastTransitionTime: '2026-12-01T03:24:49Z', lastUpdateTime: '2026-12-01T03:35:45Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-12-01T03:22:17Z', lastUpdateTime: '2026-12-01T03:35:45Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-12-01T03:25:50Z', lastUpdateTime: '2026-12-01T03:35:45Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-12-01T03:24:49Z', lastUpdateTime: '2026-12-01T03:35:45Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - lastTransitionTime: '2026-12-01T03:22:01Z'
    lastUpdateTime: '2026-12-01T03:35:45Z'
    message: No warning events found for PVCs used by StatefulSet shoot--lab--a/etcd-main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - {lastTransitionTime: '2026-12-01T03:24:39Z', lastUpdateTime: '2026-12-01T03:35:45Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-01T03:35:45Z', runID: 32ea8b0d-8008-4e30-a163-c5ffa5db5206, state: Succeeded, type: Reconcile}
  members:
  - {id: f7f5d9529d3cd56e, lastTransitionTime: '2026-12-01T03:24:49Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
  - {id: b57a2823929bcfb4, lastTransitionTime: '2026-12-01T03:24:39Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: ba2121d74bfe9fbf, lastTransitionTime: '2026-12-01T03:24:39Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
  observedGeneration: 1
  ready: true
  readyReplicas: 3
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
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
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 995c2379-ba97-4070-a777-2e4cba7b9d66}]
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
        ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
        volumeMounts: [{mountPath: /var/etcd/data, name: etcd-events}]
      - {name: backup-restore, image: 'europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2', ports: [{containerPort: 8080, name: server}], volumeMounts: [{mountPath: /var/etcd/data, name: etcd-events}]}
status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 1, currentRevision: etcd-events-7c964d5c6f, observedGeneration: 1, readyReplicas: 1, replicas: 1, updateRevision: etcd-events-7c964d5c6f, updatedReplicas: 1}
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
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33}]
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
status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-5c887d78fc, observedGeneration: 1, readyReplicas: 3, replicas: 3, updateRevision: etcd-main-5c887d78fc, updatedReplicas: 3}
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
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-events, uid: 72aa3ab9-5dde-4c44-97ac-dbcb21753166}]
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
    ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-events}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=false, '--endpoints=https://etcd-events-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-events}]
  volumes: [{name: etcd-events, persistentVolumeClaim: {claimName: etcd-events-etcd-events-0}}]
status:
  phase: Running
  startTime: '2026-12-01T03:22:33Z'
  podIP: 10.76.0.3
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:34Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:36Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:22:54Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:22:54Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:33Z', status: 'True', type: PodScheduled}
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
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: f68cb7e3-2975-4fd5-b17d-b13a4555db71}]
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
    ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=false, '--endpoints=https://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}}]
status:
  phase: Running
  startTime: '2026-12-01T03:22:33Z'
  podIP: 10.76.0.4
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:34Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:36Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:24:30Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:24:30Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:33Z', status: 'True', type: PodScheduled}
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
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: f68cb7e3-2975-4fd5-b17d-b13a4555db71}]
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
    ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=false, '--endpoints=https://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}}]
status:
  phase: Running
  startTime: '2026-12-01T03:22:33Z'
  podIP: 10.76.0.6
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:35Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:37Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:24:31Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:24:31Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:33Z', status: 'True', type: PodScheduled}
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
  ownerReferences: [{apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: f68cb7e3-2975-4fd5-b17d-b13a4555db71}]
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
    ports: [{containerPort: 2380, name: server}, {containerPort: 2379, name: client}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --server-port=8080, --insecure-transport=false, '--endpoints=https://etcd-main-local:2379', --data-dir=/var/etcd/data/new.etcd, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
    ports: [{containerPort: 8080, name: server}]
    volumeMounts: [{mountPath: /var/etcd/data, name: etcd-main}]
  volumes: [{name: etcd-main, persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}}]
status:
  phase: Running
  startTime: '2026-12-01T03:22:33Z'
  podIP: 10.76.0.5
  conditions:
  - {lastTransitionTime: '2026-12-01T03:22:35Z', status: 'True', type: PodReadyToStartContainers}
  - {lastTransitionTime: '2026-12-01T03:22:37Z', status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-01T03:24:32Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-01T03:24:32Z', status: 'True', type: ContainersReady}
  - {lastTransitionTime: '2026-12-01T03:22:33Z', status: 'True', type: PodScheduled}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-a244a759-2d27-4dc2-a52b-50469b5f4118}
status: {capacity: {storage: 1Gi}, phase: Bound}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-9e80bfce-f73e-44de-bb52-a63344efb5c9}
status: {capacity: {storage: 1Gi}, phase: Bound}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-e113136a-bb5e-4e9f-9408-ff33215c080c}
status: {capacity: {storage: 1Gi}, phase: Bound}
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
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: dir, volumeMode: Filesystem, volumeName: pvc-f14234c9-c7b3-47c0-ac63-746c2bdb24f5}
status: {capacity: {storage: 1Gi}, phase: Bound}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-0
  namespace: shoot--lab--a
  uid: 79f7c397-b953-42c5-8571-896152f0f314
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-0, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 995c2379-ba97-4070-a777-2e4cba7b9d66}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
spec: {holderIdentity: 'ba6093a3dac91c63:ce5b5aa66a64b55f:Leader', renewTime: '2026-12-01T03:35:46.791184Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-delta-snap
  namespace: shoot--lab--a
  uid: 63a18f87-0b9d-4035-b93e-2126e88c25cc
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-delta-snap, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 995c2379-ba97-4070-a777-2e4cba7b9d66}]
spec: {holderIdentity: '0', renewTime: '2026-12-01T03:34:55.120523Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-events-full-snap
  namespace: shoot--lab--a
  uid: d8ebad62-0b4b-43c9-82f2-3220fa71bcf9
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-full-snap, app.kubernetes.io/part-of: etcd-events}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 995c2379-ba97-4070-a777-2e4cba7b9d66}]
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
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'f7f5d9529d3cd56e:5b06ae484af45933:Leader', renewTime: '2026-12-01T03:35:35.572668Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--lab--a
  uid: 1d094588-4d8d-4f3c-a0e8-ac25446e1779
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'b57a2823929bcfb4:5b06ae484af45933:Member', renewTime: '2026-12-01T03:35:36.109920Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--lab--a
  uid: 4ef8f11c-bf07-436c-a2d3-1fde11645527
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33}]
  annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
spec: {holderIdentity: 'ba2121d74bfe9fbf:5b06ae484af45933:Member', renewTime: '2026-12-01T03:35:35.528383Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--lab--a
  uid: c173687e-a5b3-4ee3-8c95-e23a588d7cd2
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33}]
spec: {holderIdentity: '31', renewTime: '2026-12-01T03:35:36.560982Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--lab--a
  uid: 3a31183b-5822-424e-875d-33c265d9c666
  creationTimestamp: '2026-12-01T03:22:00Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
  ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 4028d587-04e8-4954-9a33-3391dc748a33}]
spec: {holderIdentity: '1', renewTime: '2026-12-01T03:24:35.727729Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-9e80bfce-f73e-44de-bb52-a63344efb5c9, uid: 5707e96a-25a6-4d6f-a412-8174f0edb75e, creationTimestamp: '2026-12-01T03:22:32Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-0, namespace: shoot--lab--a, uid: 9e80bfce-f73e-44de-bb52-a63344efb5c9}
  local: {path: /srv/lab/pv/pvc-9e80bfce-f73e-44de-bb52-a63344efb5c9}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:33Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-a244a759-2d27-4dc2-a52b-50469b5f4118, uid: 5d98fa96-74d5-453e-9fb3-644d7d55d6ed, creationTimestamp: '2026-12-01T03:22:32Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-0, namespace: shoot--lab--a, uid: a244a759-2d27-4dc2-a52b-50469b5f4118}
  local: {path: /srv/lab/pv/pvc-a244a759-2d27-4dc2-a52b-50469b5f4118}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:33Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-e113136a-bb5e-4e9f-9408-ff33215c080c, uid: 7f743ff5-529e-435d-9105-84d6ad150bb3, creationTimestamp: '2026-12-01T03:22:32Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-1, namespace: shoot--lab--a, uid: e113136a-bb5e-4e9f-9408-ff33215c080c}
  local: {path: /srv/lab/pv/pvc-e113136a-bb5e-4e9f-9408-ff33215c080c}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:33Z', phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-f14234c9-c7b3-47c0-ac63-746c2bdb24f5, uid: 73329b8f-4865-4403-bbd0-0314c5c5e398, creationTimestamp: '2026-12-01T03:22:32Z'}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-2, namespace: shoot--lab--a, uid: f14234c9-c7b3-47c0-ac63-746c2bdb24f5}
  local: {path: /srv/lab/pv/pvc-f14234c9-c7b3-47c0-ac63-746c2bdb24f5}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: dir
  volumeMode: Filesystem
status: {lastPhaseTransitionTime: '2026-12-01T03:22:32Z', phase: Bound}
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
  - {lastHeartbeatTime: '2026-12-01T03:35:47Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
  - {lastHeartbeatTime: '2026-12-01T03:35:47Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
  - {lastHeartbeatTime: '2026-12-01T03:35:47Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
  - {lastHeartbeatTime: '2026-12-01T03:35:47Z', lastTransitionTime: '2026-12-01T03:07:56Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
