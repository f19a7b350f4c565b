apiVersion: v1
kind: List
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    creationTimestamp: '2026-08-24T09:59:57Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 1
    labels: {app: etcd-statefulset}
    name: etcd-main
    namespace: shoot--dev--larch
    uid: e102c738-97e7-4728-b5dd-891d0dd097ef
  spec:
    backup:
      deltaSnapshotPeriod: 5m0s
      fullSnapshotSchedule: 0 3 * * *
      port: 8080
      store:
        container: backups-ebee46
        prefix: shoot--dev--larch/etcd-main
        provider: aws
        secretRef: {name: etcd-backup}
    etcd: {clientPort: 2379, quota: 8Gi, serverPort: 2380}
    labels: {app: etcd-statefulset}
    replicas: 1
    storageCapacity: 25Gi
    storageClass: fast
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:10:00Z', lastUpdateTime: '2026-12-22T09:59:54Z', message: At least one member is not ready, reason: NotAllMembersReady,
      status: 'False', type: AllMembersReady}
    - {lastTransitionTime: '2026-12-22T09:10:00Z', lastUpdateTime: '2026-12-22T09:59:54Z', message: Stale snapshot leases. Not renewed in a long time, reason: BackupFailed,
      status: 'False', type: BackupReady}
    - {lastTransitionTime: '2026-12-22T09:10:00Z', lastUpdateTime: '2026-12-22T09:59:54Z', message: The majority of ETCD members is not ready, reason: QuorumLost,
      status: 'False', type: Ready}
    currentReplicas: 1
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-08-24T10:00:02Z', runID: dda2d9b2-dc0d-471e-b25b-55d0a0059067,
      state: Succeeded, type: Reconcile}
    members:
    - {id: f4ed1d47d0c5d348, lastTransitionTime: '2026-12-22T09:09:00Z', name: etcd-main-0, reason: UnknownGracePeriodExceeded, role: Leader, status: NotReady}
    observedGeneration: 1
    ready: false
    readyReplicas: 0
    replicas: 1
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-08-24T10:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--dev--larch
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: e102c738-97e7-4728-b5dd-891d0dd097ef}
    uid: 3c7e4af4-326d-4cd1-95a3-ac8fd5b8aef6
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    serviceName: etcd-main-peer
    template:
      metadata:
        labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
      spec:
        containers:
        - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local]
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
          name: etcd
          ports:
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          readinessProbe:
            failureThreshold: 5
            httpGet: {path: /readyz, port: 9095, scheme: HTTP}
            initialDelaySeconds: 15
            periodSeconds: 5
            timeoutSeconds: 1
          resources: {}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: etcd-main}
        - args: [server, --data-dir=/var/etcd/data/new.etcd, '--endpoints=http://etcd-main-local:2379', --enable-member-lease-renewal=true, --use-etcd-wrapper=true,
            --storage-provider=S3, --store-prefix=shoot--dev--larch/etcd-main, --schedule=0 3 * * *, --delta-snapshot-period=5m0s, --enable-snapshot-lease-renewal=true]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
          name: backup-restore
          resources:
            limits: {memory: 1Gi}
            requests: {memory: 128Mi}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: etcd-main}
        restartPolicy: Always
        securityContext: {}
        serviceAccountName: etcd-main
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate: {partition: 0}
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: etcd-main}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 25Gi}
        storageClassName: fast
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 1, currentRevision: etcd-main-b643ee3d65, observedGeneration: 1, replicas: 1, updateRevision: etcd-main-b643ee3d65,
    updatedReplicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T09:05:00Z'
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-main-b643ee3d65, statefulset.kubernetes.io/pod-name: etcd-main-0}
    name: etcd-main-0
    namespace: shoot--dev--larch
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 3c7e4af4-326d-4cd1-95a3-ac8fd5b8aef6}
    uid: 49fcc3f8-30cb-4924-b47f-97925f227b2a
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /readyz, port: 9095, scheme: HTTP}
        initialDelaySeconds: 15
        periodSeconds: 5
        timeoutSeconds: 1
      resources: {}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
    - args: [server, --data-dir=/var/etcd/data/new.etcd, '--endpoints=http://etcd-main-local:2379', --enable-member-lease-renewal=true, --use-etcd-wrapper=true, --storage-provider=S3,
        --store-prefix=shoot--dev--larch/etcd-main, --schedule=0 3 * * *, --delta-snapshot-period=5m0s, --enable-snapshot-lease-renewal=true]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      name: backup-restore
      resources:
        limits: {memory: 1Gi}
        requests: {memory: 128Mi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
    hostname: etcd-main-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {}
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: etcd-main
      persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:05:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T09:05:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:05:00Z', message: 'containers with unready status: [backup-restore etcd]', reason: ContainersNotReady, status: 'False',
      type: Ready}
    - {lastTransitionTime: '2026-12-22T09:05:00Z', message: 'containers with unready status: [backup-restore etcd]', reason: ContainersNotReady, status: 'False',
      type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T09:05:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState:
        terminated: {exitCode: 137, finishedAt: '2026-12-22T09:58:50Z', reason: OOMKilled, startedAt: '2026-12-22T09:56:20Z'}
      name: backup-restore
      ready: false
      restartCount: 9
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=backup-restore pod=etcd-main-0_shoot--dev--larch(49fcc3f8-30cb-4924-b47f-97925f227b2a), reason: CrashLoopBackOff}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T09:05:06Z'}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.244.2
    startTime: '2026-12-22T09:05:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T09:05:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-etcd-main-0
    namespace: shoot--dev--larch
    uid: f0ba5d99-e43a-4916-adc3-91f79f346f1b
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 25Gi}
    storageClassName: fast
    volumeMode: Filesystem
    volumeName: pvc-f0ba5d99-e43a-4916-adc3-91f79f346f1b
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 25Gi}
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
    creationTimestamp: '2026-08-24T09:59:59Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: shoot--dev--larch
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: e102c738-97e7-4728-b5dd-891d0dd097ef}
    uid: 2e3c754b-59bd-4ffe-82f1-da1779507e9b
  spec: {holderIdentity: 'f4ed1d47d0c5d348:ebee464f96f711e5:Leader', renewTime: '2026-12-22T09:03:00.430003Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-08-24T09:59:59Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: shoot--dev--larch
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: e102c738-97e7-4728-b5dd-891d0dd097ef}
    uid: e1fb299c-4152-4484-9947-ae1cf6893413
  spec: {holderIdentity: '8974800', renewTime: '2026-12-22T03:00:00.977292Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-08-24T09:59:59Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: shoot--dev--larch
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: e102c738-97e7-4728-b5dd-891d0dd097ef}
    uid: dc3b9789-81c1-4b5b-8d27-4be6e232b382
  spec: {holderIdentity: '8996460', renewTime: '2026-12-22T09:01:00.099977Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: 0f7e3694-2c71-4b25-926a-82041af4a642
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.76, type: InternalIP}
    - {address: worker-1, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-1, namespace: kube-node-lease, uid: 5c5c57bc-af64-4c96-81a6-d32ea649c5c5}
  spec: {holderIdentity: worker-1, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  count: 205
  firstTimestamp: '2026-12-22T09:12:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{backup-restore}', kind: Pod, name: etcd-main-0, namespace: shoot--dev--larch, uid: 49fcc3f8-30cb-4924-b47f-97925f227b2a}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container backup-restore in pod etcd-main-0_shoot--dev--larch(49fcc3f8-30cb-4924-b47f-97925f227b2a)
  metadata: {creationTimestamp: '2026-12-22T09:12:00Z', name: etcd-main-0.26ca718795787503, namespace: shoot--dev--larch, uid: 7d83f2e5-64d4-40fc-8150-6b087f9b15b0}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
