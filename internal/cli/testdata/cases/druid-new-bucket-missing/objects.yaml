apiVersion: v1
kind: List
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    creationTimestamp: '2026-12-22T09:12:57Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 1
    labels: {app: etcd-statefulset}
    name: virtual-etcd-main
    namespace: garden
    uid: 1a29615e-3320-4a39-b82c-2649fd83bdb2
  spec:
    backup:
      deltaSnapshotPeriod: 5m0s
      fullSnapshotSchedule: 0 3 * * *
      port: 8080
      store:
        container: backups-23eeb6
        prefix: garden/virtual-etcd-main
        provider: aws
        secretRef: {name: etcd-backup}
    etcd: {clientPort: 2379, quota: 8Gi, serverPort: 2380}
    labels: {app: etcd-statefulset}
    replicas: 3
    storageCapacity: 25Gi
    storageClass: fast
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:13:00Z', lastUpdateTime: '2026-12-22T09:59:54Z', message: Cannot determine readiness since status has no members, reason: NoMembersInStatus,
      status: Unknown, type: AllMembersReady}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', lastUpdateTime: '2026-12-22T09:59:54Z', message: Cannot determine etcd backup status, reason: Unknown, status: Unknown,
      type: BackupReady}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', lastUpdateTime: '2026-12-22T09:59:54Z', message: Cannot determine readiness since status has no members, reason: NoMembersInStatus,
      status: Unknown, type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: virtual-etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-22T09:13:02Z', runID: ec293958-f443-4160-a6a7-e1d032901746,
      state: Succeeded, type: Reconcile}
    observedGeneration: 1
    ready: false
    readyReplicas: 0
    replicas: 3
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-22T09:13:00Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main
    namespace: garden
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: virtual-etcd-main, uid: 1a29615e-3320-4a39-b82c-2649fd83bdb2}
    uid: 5b63ccb0-c8d5-42ec-86a2-52b673686afe
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: virtual-etcd-main}
    serviceName: virtual-etcd-main-peer
    template:
      metadata:
        labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main, app.kubernetes.io/part-of: virtual-etcd-main}
      spec:
        containers:
        - args: [start-etcd, '--backup-restore-host-port=virtual-etcd-main-local:8080', --etcd-server-name=virtual-etcd-main-local]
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
          - {mountPath: /var/etcd/data, name: virtual-etcd-main}
        - args: [server, --data-dir=/var/etcd/data/new.etcd, '--endpoints=http://virtual-etcd-main-local:2379', --enable-member-lease-renewal=true, --use-etcd-wrapper=true,
            --storage-provider=S3, --store-prefix=garden/virtual-etcd-main, --schedule=0 3 * * *, --delta-snapshot-period=5m0s, --enable-snapshot-lease-renewal=true]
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
          - {mountPath: /var/etcd/data, name: virtual-etcd-main}
        restartPolicy: Always
        securityContext: {}
        serviceAccountName: virtual-etcd-main
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate: {partition: 0}
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: virtual-etcd-main}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 25Gi}
        storageClassName: fast
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: virtual-etcd-main-f477e2b502, observedGeneration: 1, replicas: 3, updateRevision: virtual-etcd-main-f477e2b502,
    updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T09:13:00Z'
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main, app.kubernetes.io/part-of: virtual-etcd-main,
      apps.kubernetes.io/pod-index: '0', controller-revision-hash: virtual-etcd-main-f477e2b502, statefulset.kubernetes.io/pod-name: virtual-etcd-main-0}
    name: virtual-etcd-main-0
    namespace: garden
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: virtual-etcd-main, uid: 5b63ccb0-c8d5-42ec-86a2-52b673686afe}
    uid: 08ff9cda-a7bb-4669-8c4c-82a66b84eb5e
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=virtual-etcd-main-local:8080', --etcd-server-name=virtual-etcd-main-local]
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
      - {mountPath: /var/etcd/data, name: virtual-etcd-main}
    - args: [server, --data-dir=/var/etcd/data/new.etcd, '--endpoints=http://virtual-etcd-main-local:2379', --enable-member-lease-renewal=true, --use-etcd-wrapper=true,
        --storage-provider=S3, --store-prefix=garden/virtual-etcd-main, --schedule=0 3 * * *, --delta-snapshot-period=5m0s, --enable-snapshot-lease-renewal=true]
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
      - {mountPath: /var/etcd/data, name: virtual-etcd-main}
    hostname: virtual-etcd-main-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {}
    serviceAccountName: virtual-etcd-main
    shareProcessNamespace: true
    subdomain: virtual-etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: virtual-etcd-main
      persistentVolumeClaim: {claimName: virtual-etcd-main-virtual-etcd-main-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:13:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T09:13:06Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T09:13:06Z'}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.46.221
    startTime: '2026-12-22T09:13:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T09:13:00Z'
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main, app.kubernetes.io/part-of: virtual-etcd-main,
      apps.kubernetes.io/pod-index: '1', controller-revision-hash: virtual-etcd-main-f477e2b502, statefulset.kubernetes.io/pod-name: virtual-etcd-main-1}
    name: virtual-etcd-main-1
    namespace: garden
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: virtual-etcd-main, uid: 5b63ccb0-c8d5-42ec-86a2-52b673686afe}
    uid: bf0385de-267d-495a-b1aa-6414080f3c60
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=virtual-etcd-main-local:8080', --etcd-server-name=virtual-etcd-main-local]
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
      - {mountPath: /var/etcd/data, name: virtual-etcd-main}
    - args: [server, --data-dir=/var/etcd/data/new.etcd, '--endpoints=http://virtual-etcd-main-local:2379', --enable-member-lease-renewal=true, --use-etcd-wrapper=true,
        --storage-provider=S3, --store-prefix=garden/virtual-etcd-main, --schedule=0 3 * * *, --delta-snapshot-period=5m0s, --enable-snapshot-lease-renewal=true]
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
      - {mountPath: /var/etcd/data, name: virtual-etcd-main}
    hostname: virtual-etcd-main-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {}
    serviceAccountName: virtual-etcd-main
    shareProcessNamespace: true
    subdomain: virtual-etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: virtual-etcd-main
      persistentVolumeClaim: {claimName: virtual-etcd-main-virtual-etcd-main-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:13:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T09:13:06Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T09:13:06Z'}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.246.142
    startTime: '2026-12-22T09:13:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T09:13:00Z'
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main, app.kubernetes.io/part-of: virtual-etcd-main,
      apps.kubernetes.io/pod-index: '2', controller-revision-hash: virtual-etcd-main-f477e2b502, statefulset.kubernetes.io/pod-name: virtual-etcd-main-2}
    name: virtual-etcd-main-2
    namespace: garden
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: virtual-etcd-main, uid: 5b63ccb0-c8d5-42ec-86a2-52b673686afe}
    uid: 40c97aa3-26bc-4b1e-a38b-98b510aaf118
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=virtual-etcd-main-local:8080', --etcd-server-name=virtual-etcd-main-local]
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
      - {mountPath: /var/etcd/data, name: virtual-etcd-main}
    - args: [server, --data-dir=/var/etcd/data/new.etcd, '--endpoints=http://virtual-etcd-main-local:2379', --enable-member-lease-renewal=true, --use-etcd-wrapper=true,
        --storage-provider=S3, --store-prefix=garden/virtual-etcd-main, --schedule=0 3 * * *, --delta-snapshot-period=5m0s, --enable-snapshot-lease-renewal=true]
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
      - {mountPath: /var/etcd/data, name: virtual-etcd-main}
    hostname: virtual-etcd-main-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {}
    serviceAccountName: virtual-etcd-main
    shareProcessNamespace: true
    subdomain: virtual-etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: virtual-etcd-main
      persistentVolumeClaim: {claimName: virtual-etcd-main-virtual-etcd-main-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:13:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T09:13:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T09:13:06Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T09:13:06Z'}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.20.13
    startTime: '2026-12-22T09:13:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T09:13:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main-virtual-etcd-main-0
    namespace: garden
    uid: f7b2ae28-1615-4860-87c3-5be771631fea
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 25Gi}
    storageClassName: fast
    volumeMode: Filesystem
    volumeName: pvc-f7b2ae28-1615-4860-87c3-5be771631fea
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 25Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T09:13:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main-virtual-etcd-main-1
    namespace: garden
    uid: c34a251f-b071-48e0-b705-8d09f94b17e9
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 25Gi}
    storageClassName: fast
    volumeMode: Filesystem
    volumeName: pvc-c34a251f-b071-48e0-b705-8d09f94b17e9
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 25Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T09:13:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main-virtual-etcd-main-2
    namespace: garden
    uid: bd7e48c2-9132-418c-898c-21f95eaf0a9c
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 25Gi}
    storageClassName: fast
    volumeMode: Filesystem
    volumeName: pvc-bd7e48c2-9132-418c-898c-21f95eaf0a9c
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 25Gi}
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-22T09:12:59Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main-0, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main-0
    namespace: garden
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: virtual-etcd-main, uid: 1a29615e-3320-4a39-b82c-2649fd83bdb2}
    uid: c02e501d-5a7d-45e7-9506-6f9ad6fc8dcc
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-22T09:12:59Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main-1, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main-1
    namespace: garden
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: virtual-etcd-main, uid: 1a29615e-3320-4a39-b82c-2649fd83bdb2}
    uid: 0dc5236e-72c6-46a9-bb7f-3484e18d5739
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-22T09:12:59Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main-2, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main-2
    namespace: garden
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: virtual-etcd-main, uid: 1a29615e-3320-4a39-b82c-2649fd83bdb2}
    uid: 296f93e2-c31a-4bbe-87a0-dbbffa7c8b0e
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-22T09:12:59Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main-full-snap, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main-full-snap
    namespace: garden
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: virtual-etcd-main, uid: 1a29615e-3320-4a39-b82c-2649fd83bdb2}
    uid: f3554bef-8c1c-467a-a54b-f147f748a2bf
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-22T09:12:59Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: virtual-etcd-main-delta-snap, app.kubernetes.io/part-of: virtual-etcd-main}
    name: virtual-etcd-main-delta-snap
    namespace: garden
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: virtual-etcd-main, uid: 1a29615e-3320-4a39-b82c-2649fd83bdb2}
    uid: 21c8cc2b-7b50-44fc-a252-3310af4be82f
  spec: {}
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
  kind: Node
  metadata:
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: 2037447b-22ee-4b68-a799-9f98753ded79
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.11, type: InternalIP}
    - {address: worker-2, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-2, namespace: kube-node-lease, uid: fc910d51-a271-481f-8c18-99df2b6f41dc}
  spec: {holderIdentity: worker-2, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: 58f6a26a-caca-4119-8229-085ec0dc86d7
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.75, type: InternalIP}
    - {address: worker-3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-3, namespace: kube-node-lease, uid: e353d268-25d3-4717-bc8e-545deaf930c5}
  spec: {holderIdentity: worker-3, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  count: 560
  firstTimestamp: '2026-12-22T09:14:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: virtual-etcd-main-0, namespace: garden, uid: 08ff9cda-a7bb-4669-8c4c-82a66b84eb5e}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:56Z'
  message: 'Readiness probe failed: Get "http://10.244.46.221:9095/readyz": dial tcp 10.244.46.221:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-22T09:14:00Z', name: virtual-etcd-main-0.9d125856aa526afb, namespace: garden, uid: b38b0499-fe1e-4b9b-a87b-0af44357c2b3}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 560
  firstTimestamp: '2026-12-22T09:14:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: virtual-etcd-main-1, namespace: garden, uid: bf0385de-267d-495a-b1aa-6414080f3c60}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:56Z'
  message: 'Readiness probe failed: Get "http://10.244.246.142:9095/readyz": dial tcp 10.244.246.142:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-22T09:14:00Z', name: virtual-etcd-main-1.9137573a645388b7, namespace: garden, uid: 25e59234-89e6-46b9-8780-8ddd2d67c864}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 560
  firstTimestamp: '2026-12-22T09:14:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: virtual-etcd-main-2, namespace: garden, uid: 40c97aa3-26bc-4b1e-a38b-98b510aaf118}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:56Z'
  message: 'Readiness probe failed: Get "http://10.244.20.13:9095/readyz": dial tcp 10.244.20.13:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-22T09:14:00Z', name: virtual-etcd-main-2.148beefddfb2cac2, namespace: garden, uid: 09c927fb-0c5d-425b-b3ea-58771d17b36c}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
