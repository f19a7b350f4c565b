# A new Etcd of a real etcd-druid (master of July 2026), whose backup sidecar has an image that can't be pulled.
apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: main
  namespace: shop
  uid: 4c326c1a-80d0-4e31-ba60-13e21bd59c81
  resourceVersion: '37205'
  creationTimestamp: '2026-12-21T15:22:09Z'
  generation: 1
spec:
  replicas: 3
  storageCapacity: 512Mi
  storageClass: standard
  etcd:
    clientPort: 2379
  backup:
    port: 8080
status:
  conditions:
  - lastTransitionTime: '2026-12-21T15:22:11Z'
    lastUpdateTime: '2026-12-21T15:23:12Z'
    message: Cannot determine readiness since status has no members
    reason: NoMembersInStatus
    status: Unknown
    type: AllMembersReady
  - lastTransitionTime: '2026-12-21T15:22:26Z'
    lastUpdateTime: '2026-12-21T15:23:12Z'
    message: All members reflect latest desired spec
    reason: AllMembersUpdated
    status: 'True'
    type: AllMembersUpdated
  - lastTransitionTime: '2026-12-21T15:22:11Z'
    lastUpdateTime: '2026-12-21T15:23:12Z'
    message: Cannot determine etcd backup status
    reason: Unknown
    status: Unknown
    type: BackupReady
  - lastTransitionTime: '2026-12-21T15:22:11Z'
    lastUpdateTime: '2026-12-21T15:23:12Z'
    message: 'Unable to parse Lease main-0 holder identity: lease holder identity is nil'
    reason: UnableToParseLeaseHolderIdentity
    status: Unknown
    type: ClusterIDMismatch
  - lastTransitionTime: '2026-12-21T15:22:11Z'
    lastUpdateTime: '2026-12-21T15:23:12Z'
    message: No warning events found for PVCs used by StatefulSet shop/main
    reason: NoWarningsFoundForDataVolumes
    status: 'True'
    type: DataVolumesReady
  - lastTransitionTime: '2026-12-21T15:22:11Z'
    lastUpdateTime: '2026-12-21T15:23:12Z'
    message: Cannot determine readiness since status has no members
    reason: NoMembersInStatus
    status: Unknown
    type: Ready
  currentReplicas: 3
  etcd:
    apiVersion: apps/v1
    kind: StatefulSet
    name: main
  lastOperation:
    description: Etcd cluster has been successfully reconciled
    lastUpdateTime: '2026-12-21T15:23:12Z'
    runID: b8c5fdc0-aa21-4de6-a51c-293969eeb95f
    state: Succeeded
    type: Reconcile
  observedGeneration: 1
  ready: false
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=main
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: main-0
  namespace: shop
  uid: 0a9e6c3b-dfb6-49ad-a105-bdfd1a1ad0a2
  resourceVersion: '36647'
  creationTimestamp: '2026-12-21T15:22:10Z'
  labels:
    app.kubernetes.io/component: etcd-member-lease
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main-0
    app.kubernetes.io/part-of: main
  ownerReferences:
  - apiVersion: druid.gardener.cloud/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Etcd
    name: main
    uid: 4c326c1a-80d0-4e31-ba60-13e21bd59c81
spec: {}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: main-1
  namespace: shop
  uid: bf941e39-d68e-48fd-bca1-fd7b8267143a
  resourceVersion: '36646'
  creationTimestamp: '2026-12-21T15:22:10Z'
  labels:
    app.kubernetes.io/component: etcd-member-lease
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main-1
    app.kubernetes.io/part-of: main
  ownerReferences:
  - apiVersion: druid.gardener.cloud/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Etcd
    name: main
    uid: 4c326c1a-80d0-4e31-ba60-13e21bd59c81
spec: {}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: main-2
  namespace: shop
  uid: c61a080d-002f-4362-a22c-cb4e11c74b2d
  resourceVersion: '36645'
  creationTimestamp: '2026-12-21T15:22:10Z'
  labels:
    app.kubernetes.io/component: etcd-member-lease
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main-2
    app.kubernetes.io/part-of: main
  ownerReferences:
  - apiVersion: druid.gardener.cloud/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Etcd
    name: main
    uid: 4c326c1a-80d0-4e31-ba60-13e21bd59c81
spec: {}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: main-delta-snap
  namespace: shop
  uid: 641ba4f6-a42e-43ca-ae48-d198f650542c
  resourceVersion: '36649'
  creationTimestamp: '2026-12-21T15:22:10Z'
  labels:
    app.kubernetes.io/component: etcd-snapshot-lease
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main-delta-snap
    app.kubernetes.io/part-of: main
  ownerReferences:
  - apiVersion: druid.gardener.cloud/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Etcd
    name: main
    uid: 4c326c1a-80d0-4e31-ba60-13e21bd59c81
spec: {}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: main-full-snap
  namespace: shop
  uid: acd67134-2fb4-40c9-afb3-08c6d327746f
  resourceVersion: '36650'
  creationTimestamp: '2026-12-21T15:22:10Z'
  labels:
    app.kubernetes.io/component: etcd-snapshot-lease
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main-full-snap
    app.kubernetes.io/part-of: main
  ownerReferences:
  - apiVersion: druid.gardener.cloud/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Etcd
    name: main
    uid: 4c326c1a-80d0-4e31-ba60-13e21bd59c81
spec: {}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: main
  namespace: shop
  uid: 36184299-4fc5-4088-aa2c-86c75ffafae0
  resourceVersion: '36699'
  creationTimestamp: '2026-12-21T15:22:11Z'
  generation: 1
  labels:
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main
    app.kubernetes.io/part-of: main
  ownerReferences:
  - apiVersion: druid.gardener.cloud/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Etcd
    name: main
    uid: 4c326c1a-80d0-4e31-ba60-13e21bd59c81
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/part-of: main
  serviceName: main-peer
status:
  availableReplicas: 0
  collisionCount: 0
  currentReplicas: 3
  currentRevision: main-55c74c578
  observedGeneration: 1
  replicas: 3
  updateRevision: main-55c74c578
  updatedReplicas: 3
---
apiVersion: v1
kind: Pod
metadata:
  name: main-0
  namespace: shop
  uid: fe13cfa0-f90d-4fce-be66-f9fbe278afe8
  resourceVersion: '37185'
  creationTimestamp: '2026-12-21T15:22:11Z'
  generation: 1
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main
    app.kubernetes.io/part-of: main
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: main-55c74c578
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: main-0
    topology.kubernetes.io/zone: a
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: main
    uid: 36184299-4fc5-4088-aa2c-86c75ffafae0
spec:
  nodeName: node1
  containers:
  - name: etcd
    image: registry.example/etcd-wrapper:v0.8.0
    args:
    - start-etcd
    - --backup-restore-host-port=main-local:8080
    - --etcd-server-name=main-local
    - --backup-restore-tls-enabled=false
    - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
    - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
    - --etcd-client-port=2379
    - --etcd-wrapper-port=9095
    ports:
    - containerPort: 2380
      name: server
      protocol: TCP
    - containerPort: 2379
      name: client
      protocol: TCP
    readinessProbe:
      failureThreshold: 5
      httpGet:
        path: /readyz
        port: 9095
        scheme: HTTP
      initialDelaySeconds: 15
      periodSeconds: 5
      successThreshold: 1
      timeoutSeconds: 1
    volumeMounts:
    - mountPath: /var/etcd/data
      name: main
  - name: backup-restore
    image: registry.example/etcdbrctl:v0.44.0
  volumes:
  - name: main
    persistentVolumeClaim:
      claimName: main-main-0
status:
  phase: Pending
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:14Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:16Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    message: 'containers with unready status: [etcd backup-restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    message: 'containers with unready status: [etcd backup-restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: registry.example/etcdbrctl:v0.44.0
    lastState: {}
    name: backup-restore
    ready: false
    restartCount: 0
    started: false
    state:
      waiting:
        message: 'failed to pull and unpack image "registry.example/etcdbrctl:v0.44.0": failed to resolve reference "registry.example/etcdbrctl:v0.44.0":
          failed to do request: Head "https://registry.example/v2/etcdbrctl/manifests/v0.44.0": dial tcp: lookup registry.example: Temporary failure
          in name resolution'
        reason: ErrImagePull
  - image: registry.example/etcd-wrapper:v0.8.0
    lastState: {}
    name: etcd
    ready: false
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-21T15:22:17Z'
  startTime: '2026-12-21T15:22:12Z'
---
apiVersion: v1
kind: Pod
metadata:
  name: main-1
  namespace: shop
  uid: fdf5b9cf-9ae8-479d-b64c-27ef6d375cde
  resourceVersion: '37139'
  creationTimestamp: '2026-12-21T15:22:11Z'
  generation: 1
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main
    app.kubernetes.io/part-of: main
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: main-55c74c578
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: main-1
    topology.kubernetes.io/zone: b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: main
    uid: 36184299-4fc5-4088-aa2c-86c75ffafae0
spec:
  nodeName: node2
  containers:
  - name: etcd
    image: registry.example/etcd-wrapper:v0.8.0
    args:
    - start-etcd
    - --backup-restore-host-port=main-local:8080
    - --etcd-server-name=main-local
    - --backup-restore-tls-enabled=false
    - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
    - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
    - --etcd-client-port=2379
    - --etcd-wrapper-port=9095
    ports:
    - containerPort: 2380
      name: server
      protocol: TCP
    - containerPort: 2379
      name: client
      protocol: TCP
    readinessProbe:
      failureThreshold: 5
      httpGet:
        path: /readyz
        port: 9095
        scheme: HTTP
      initialDelaySeconds: 15
      periodSeconds: 5
      successThreshold: 1
      timeoutSeconds: 1
    volumeMounts:
    - mountPath: /var/etcd/data
      name: main
  - name: backup-restore
    image: registry.example/etcdbrctl:v0.44.0
  volumes:
  - name: main
    persistentVolumeClaim:
      claimName: main-main-1
status:
  phase: Pending
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:15Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    message: 'containers with unready status: [etcd backup-restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    message: 'containers with unready status: [etcd backup-restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: registry.example/etcdbrctl:v0.44.0
    lastState: {}
    name: backup-restore
    ready: false
    restartCount: 0
    started: false
    state:
      waiting:
        message: 'Back-off pulling image "registry.example/etcdbrctl:v0.44.0": ErrImagePull: failed to pull and unpack image "registry.example/etcdbrctl:v0.44.0":
          failed to resolve reference "registry.example/etcdbrctl:v0.44.0": failed to do request: Head "https://registry.example/v2/etcdbrctl/manifests/v0.44.0":
          dial tcp: lookup registry.example: Temporary failure in name resolution'
        reason: ImagePullBackOff
  - image: registry.example/etcd-wrapper:v0.8.0
    lastState: {}
    name: etcd
    ready: false
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-21T15:22:18Z'
  startTime: '2026-12-21T15:22:12Z'
---
apiVersion: v1
kind: Pod
metadata:
  name: main-2
  namespace: shop
  uid: 653a9b86-73fb-4e9c-a55b-b635b51769a9
  resourceVersion: '37191'
  creationTimestamp: '2026-12-21T15:22:11Z'
  generation: 1
  labels:
    app: etcd-statefulset
    app.kubernetes.io/component: etcd-statefulset
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/name: main
    app.kubernetes.io/part-of: main
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: main-55c74c578
    gardener.cloud/role: controlplane
    statefulset.kubernetes.io/pod-name: main-2
    topology.kubernetes.io/zone: c
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: main
    uid: 36184299-4fc5-4088-aa2c-86c75ffafae0
spec:
  nodeName: node3
  containers:
  - name: etcd
    image: registry.example/etcd-wrapper:v0.8.0
    args:
    - start-etcd
    - --backup-restore-host-port=main-local:8080
    - --etcd-server-name=main-local
    - --backup-restore-tls-enabled=false
    - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
    - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
    - --etcd-client-port=2379
    - --etcd-wrapper-port=9095
    ports:
    - containerPort: 2380
      name: server
      protocol: TCP
    - containerPort: 2379
      name: client
      protocol: TCP
    readinessProbe:
      failureThreshold: 5
      httpGet:
        path: /readyz
        port: 9095
        scheme: HTTP
      initialDelaySeconds: 15
      periodSeconds: 5
      successThreshold: 1
      timeoutSeconds: 1
    volumeMounts:
    - mountPath: /var/etcd/data
      name: main
  - name: backup-restore
    image: registry.example/etcdbrctl:v0.44.0
  volumes:
  - name: main
    persistentVolumeClaim:
      claimName: main-main-2
status:
  phase: Pending
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:14Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:16Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    message: 'containers with unready status: [etcd backup-restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    message: 'containers with unready status: [etcd backup-restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-21T15:22:12Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: registry.example/etcdbrctl:v0.44.0
    lastState: {}
    name: backup-restore
    ready: false
    restartCount: 0
    started: false
    state:
      waiting:
        message: 'failed to pull and unpack image "registry.example/etcdbrctl:v0.44.0": failed to resolve reference "registry.example/etcdbrctl:v0.44.0":
          failed to do request: Head "https://registry.example/v2/etcdbrctl/manifests/v0.44.0": dial tcp: lookup registry.example: Temporary failure
          in name resolution'
        reason: ErrImagePull
  - image: registry.example/etcd-wrapper:v0.8.0
    lastState: {}
    name: etcd
    ready: false
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-21T15:22:17Z'
  startTime: '2026-12-21T15:22:12Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: main-main-0
  namespace: shop
  uid: 676d7765-09c1-4272-a5d0-2bdb9f09389d
  resourceVersion: '36725'
  creationTimestamp: '2026-12-21T15:22:11Z'
  labels:
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/part-of: main
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 512Mi
  storageClassName: standard
  volumeMode: Filesystem
  volumeName: pvc-676d7765-09c1-4272-a5d0-2bdb9f09389d
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 512Mi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: main-main-1
  namespace: shop
  uid: d7f963db-55da-48b1-abae-d24b65d1e871
  resourceVersion: '36728'
  creationTimestamp: '2026-12-21T15:22:11Z'
  labels:
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/part-of: main
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 512Mi
  storageClassName: standard
  volumeMode: Filesystem
  volumeName: pvc-d7f963db-55da-48b1-abae-d24b65d1e871
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 512Mi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: main-main-2
  namespace: shop
  uid: ba3e6f88-58a4-470c-90cd-429908727fbb
  resourceVersion: '36733'
  creationTimestamp: '2026-12-21T15:22:11Z'
  labels:
    app.kubernetes.io/managed-by: etcd-druid
    app.kubernetes.io/part-of: main
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 512Mi
  storageClassName: standard
  volumeMode: Filesystem
  volumeName: pvc-ba3e6f88-58a4-470c-90cd-429908727fbb
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 512Mi
  phase: Bound
