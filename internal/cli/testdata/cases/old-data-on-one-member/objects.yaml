apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-a}
    name: node-a
    uid: 04a012e8-677f-4139-984a-1d3a5b8e8fb2
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.11, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-a, namespace: kube-node-lease, uid: 60597bdc-5dbe-4409-ab38-4309c9a937a6}
  spec: {holderIdentity: node-a, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-b}
    name: node-b
    uid: 0bf64ef7-73ec-48d0-8252-f615d75b1e24
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.12, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-b, namespace: kube-node-lease, uid: f453324e-f486-4b73-9fab-a8272e50bd4e}
  spec: {holderIdentity: node-b, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-c}
    name: node-c
    uid: edfde416-3eff-4b3f-8177-f1131e782196
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.13, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-c, namespace: kube-node-lease, uid: e488b6c8-5ad3-4a32-8332-f05a58296818}
  spec: {holderIdentity: node-c, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations: {meta.helm.sh/release-name: meta, meta.helm.sh/release-namespace: store}
    creationTimestamp: '2026-09-29T14:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-8.6.0}
    name: meta-etcd
    namespace: store
    uid: 1ba95a54-767d-4274-868d-eb5d403a960a
  spec:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/name: etcd}
    serviceName: meta-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-8.6.0}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {fieldPath: metadata.name}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.store.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.store.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'meta-etcd-0=http://meta-etcd-0.meta-etcd-headless.store.svc.cluster.local:2380,meta-etcd-1=http://meta-etcd-1.meta-etcd-headless.store.svc.cluster.local:2380,meta-etcd-2=http://meta-etcd-2.meta-etcd-headless.store.svc.cluster.local:2380'}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_CLUSTER_DOMAIN, value: meta-etcd-headless.store.svc.cluster.local}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          image: registry.example/bitnami/etcd:3.5.6-debian-12-r1
          livenessProbe:
            exec:
              command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
            failureThreshold: 5
            initialDelaySeconds: 60
            periodSeconds: 30
            timeoutSeconds: 5
          name: etcd
          ports:
          - {containerPort: 2379, name: client}
          - {containerPort: 2380, name: peer}
          readinessProbe:
            exec:
              command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
            failureThreshold: 5
            initialDelaySeconds: 60
            periodSeconds: 10
            timeoutSeconds: 5
          securityContext: {runAsNonRoot: true, runAsUser: 1001}
          volumeMounts:
          - {mountPath: /bitnami/etcd, name: data}
        securityContext: {fsGroup: 1001}
        terminationGracePeriodSeconds: 30
        volumes: []
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: standard
        volumeMode: Filesystem
  status: {availableReplicas: 2, currentReplicas: 3, currentRevision: meta-etcd-6c9d7f5b84, observedGeneration: 1, readyReplicas: 2, replicas: 3, updateRevision: meta-etcd-6c9d7f5b84, updatedReplicas: 3}
- apiVersion: v1
  kind: Service
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: meta-etcd-headless, namespace: store, uid: 5e0730b3-cc17-4c31-87ee-c61bbf9703c0}
  spec:
    clusterIP: None
    ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    publishNotReadyAddresses: true
    selector: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/name: etcd}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-09-29T14:00:00Z'
    labels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/name: etcd}
    name: data-meta-etcd-0
    namespace: store
    uid: fa749692-f21f-45eb-aed7-8f5d0960afe9
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-fa749692-f21f-45eb-aed7-8f5d0960afe9
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: pvc-fa749692-f21f-45eb-aed7-8f5d0960afe9, uid: 9c5f319e-834c-4b69-973a-c59a355f2af4}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-meta-etcd-0, namespace: store, uid: fa749692-f21f-45eb-aed7-8f5d0960afe9}
    csi: {driver: disk.csi.example, volumeHandle: pvc-fa749692-f21f-45eb-aed7-8f5d0960afe9}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T13:35:00Z'
    labels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, controller-revision-hash: meta-etcd-6c9d7f5b84, helm.sh/chart: etcd-8.6.0, statefulset.kubernetes.io/pod-name: meta-etcd-0}
    name: meta-etcd-0
    namespace: store
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: meta-etcd, uid: 1ba95a54-767d-4274-868d-eb5d403a960a}
    uid: 4692ba03-5707-4670-a5f0-2628eb07c30d
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.store.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.store.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'meta-etcd-0=http://meta-etcd-0.meta-etcd-headless.store.svc.cluster.local:2380,meta-etcd-1=http://meta-etcd-1.meta-etcd-headless.store.svc.cluster.local:2380,meta-etcd-2=http://meta-etcd-2.meta-etcd-headless.store.svc.cluster.local:2380'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_CLUSTER_DOMAIN, value: meta-etcd-headless.store.svc.cluster.local}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      image: registry.example/bitnami/etcd:3.5.6-debian-12-r1
      livenessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: meta-etcd-0
    nodeName: node-a
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: meta-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-meta-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-28T13:35:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/bitnami/etcd:3.5.6-debian-12-r1
      imageID: ''
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-28T13:58:23Z', reason: Error, startedAt: '2026-12-28T13:58:20Z'}
      name: etcd
      ready: false
      restartCount: 9
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd, reason: CrashLoopBackOff}
    phase: Running
    podIP: 10.244.1.17
    startTime: '2026-12-28T13:35:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-12-28T13:31:40Z'
    labels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/name: etcd}
    name: data-meta-etcd-1
    namespace: store
    uid: af9b74f8-4ffc-4f42-9792-1e6c8b8e8f4e
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-af9b74f8-4ffc-4f42-9792-1e6c8b8e8f4e
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-12-28T13:31:40Z', name: pvc-af9b74f8-4ffc-4f42-9792-1e6c8b8e8f4e, uid: 1404ab1e-cc7c-4d81-ad6f-2efc4e613a36}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-meta-etcd-1, namespace: store, uid: af9b74f8-4ffc-4f42-9792-1e6c8b8e8f4e}
    csi: {driver: disk.csi.example, volumeHandle: pvc-af9b74f8-4ffc-4f42-9792-1e6c8b8e8f4e}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T13:31:40Z'
    labels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, controller-revision-hash: meta-etcd-6c9d7f5b84, helm.sh/chart: etcd-8.6.0, statefulset.kubernetes.io/pod-name: meta-etcd-1}
    name: meta-etcd-1
    namespace: store
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: meta-etcd, uid: 1ba95a54-767d-4274-868d-eb5d403a960a}
    uid: 4f2e84fc-b06d-4ee0-b89c-4e56261c374b
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.store.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.store.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'meta-etcd-0=http://meta-etcd-0.meta-etcd-headless.store.svc.cluster.local:2380,meta-etcd-1=http://meta-etcd-1.meta-etcd-headless.store.svc.cluster.local:2380,meta-etcd-2=http://meta-etcd-2.meta-etcd-headless.store.svc.cluster.local:2380'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_CLUSTER_DOMAIN, value: meta-etcd-headless.store.svc.cluster.local}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      image: registry.example/bitnami/etcd:3.5.6-debian-12-r1
      livenessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: meta-etcd-1
    nodeName: node-b
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: meta-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-meta-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-28T13:31:40Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-28T13:32:45Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-28T13:32:45Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-28T13:31:40Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/bitnami/etcd:3.5.6-debian-12-r1
      imageID: ''
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T13:31:43Z'}
    phase: Running
    podIP: 10.244.2.17
    startTime: '2026-12-28T13:31:40Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-12-28T13:31:40Z'
    labels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/name: etcd}
    name: data-meta-etcd-2
    namespace: store
    uid: 14b9adb5-0c6d-4a3d-b85a-5cd22959fea3
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-14b9adb5-0c6d-4a3d-b85a-5cd22959fea3
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-12-28T13:31:40Z', name: pvc-14b9adb5-0c6d-4a3d-b85a-5cd22959fea3, uid: 0825c7cc-67e8-4707-ac71-7f158895787f}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-meta-etcd-2, namespace: store, uid: 14b9adb5-0c6d-4a3d-b85a-5cd22959fea3}
    csi: {driver: disk.csi.example, volumeHandle: pvc-14b9adb5-0c6d-4a3d-b85a-5cd22959fea3}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T13:31:40Z'
    labels: {app.kubernetes.io/instance: meta-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, controller-revision-hash: meta-etcd-6c9d7f5b84, helm.sh/chart: etcd-8.6.0, statefulset.kubernetes.io/pod-name: meta-etcd-2}
    name: meta-etcd-2
    namespace: store
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: meta-etcd, uid: 1ba95a54-767d-4274-868d-eb5d403a960a}
    uid: d3881a50-5805-4ed0-980d-c6ffbd953dc2
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.store.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.store.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'meta-etcd-0=http://meta-etcd-0.meta-etcd-headless.store.svc.cluster.local:2380,meta-etcd-1=http://meta-etcd-1.meta-etcd-headless.store.svc.cluster.local:2380,meta-etcd-2=http://meta-etcd-2.meta-etcd-headless.store.svc.cluster.local:2380'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_CLUSTER_DOMAIN, value: meta-etcd-headless.store.svc.cluster.local}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      image: registry.example/bitnami/etcd:3.5.6-debian-12-r1
      livenessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: meta-etcd-2
    nodeName: node-c
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: meta-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-meta-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-28T13:31:40Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-28T13:32:45Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-28T13:32:45Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-28T13:31:40Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/bitnami/etcd:3.5.6-debian-12-r1
      imageID: ''
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T13:31:43Z'}
    phase: Running
    podIP: 10.244.3.17
    startTime: '2026-12-28T13:31:40Z'
- apiVersion: v1
  count: 20
  firstTimestamp: '2026-12-28T13:35:20Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: meta-etcd-0, namespace: store, uid: 4692ba03-5707-4670-a5f0-2628eb07c30d}
  kind: Event
  lastTimestamp: '2026-12-28T13:59:45Z'
  message: Back-off restarting failed container etcd in pod meta-etcd-0
  metadata: {creationTimestamp: '2026-12-28T13:35:20Z', name: meta-etcd-0.5352de4c74a677c6, namespace: store, uid: faa30fac-0e42-443c-a547-f19c6bf84914}
  reason: BackOff
  source: {component: kubelet}
  type: Warning
kind: List
