apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-07-25T10:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: docs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
    name: docs-etcd
    namespace: docs
    uid: 27cd9f7b-abc8-4796-8750-9c8128067c55
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: docs, app.kubernetes.io/name: etcd}
    serviceName: docs-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: docs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: MY_STS_NAME, value: docs-etcd}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).docs-etcd-headless.docs.svc.cluster.local:2379,http://docs-etcd.docs.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).docs-etcd-headless.docs.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: docs-etcd-headless.docs.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'docs-etcd-0=http://docs-etcd-0.docs-etcd-headless.docs.svc.cluster.local:2380,docs-etcd-1=http://docs-etcd-1.docs-etcd-headless.docs.svc.cluster.local:2380,docs-etcd-2=http://docs-etcd-2.docs-etcd-headless.docs.svc.cluster.local:2380'}
          image: docker.io/milvusdb/etcd:3.5.18-r1
          livenessProbe:
            failureThreshold: 5
            httpGet: {path: /livez, port: 2379, scheme: HTTP}
            initialDelaySeconds: 60
            periodSeconds: 30
            timeoutSeconds: 5
          name: etcd
          ports:
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          readinessProbe:
            exec:
              command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
            failureThreshold: 5
            initialDelaySeconds: 60
            periodSeconds: 10
            timeoutSeconds: 5
          resources: {}
          securityContext: {runAsNonRoot: true, runAsUser: 1001}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /bitnami/etcd, name: data}
        restartPolicy: Always
        securityContext: {fsGroup: 1001}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate: {partition: 0}
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: standard
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: docs-etcd-937fb332b8, observedGeneration: 1, replicas: 3, updateRevision: docs-etcd-937fb332b8,
    updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-02T10:00:00Z'
    labels: {app.kubernetes.io/instance: docs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: docs-etcd-937fb332b8,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: docs-etcd-0}
    name: docs-etcd-0
    namespace: docs
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: docs-etcd, uid: 27cd9f7b-abc8-4796-8750-9c8128067c55}
    uid: a422688c-e5bb-4b61-9c89-93a18ab05c57
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: docs-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).docs-etcd-headless.docs.svc.cluster.local:2379,http://docs-etcd.docs.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).docs-etcd-headless.docs.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: docs-etcd-headless.docs.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'docs-etcd-0=http://docs-etcd-0.docs-etcd-headless.docs.svc.cluster.local:2380,docs-etcd-1=http://docs-etcd-1.docs-etcd-headless.docs.svc.cluster.local:2380,docs-etcd-2=http://docs-etcd-2.docs-etcd-headless.docs.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.18-r1
      livenessProbe:
        failureThreshold: 5
        httpGet: {path: /livez, port: 2379, scheme: HTTP}
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: docs-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: docs-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-docs-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-02T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-02T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:15:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:15:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-02T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/milvusdb/etcd:3.5.18-r1
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-02T10:00:06Z'}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.125.181
    startTime: '2026-12-02T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-02T10:00:00Z'
    labels: {app.kubernetes.io/instance: docs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: docs-etcd-937fb332b8,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: docs-etcd-1}
    name: docs-etcd-1
    namespace: docs
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: docs-etcd, uid: 27cd9f7b-abc8-4796-8750-9c8128067c55}
    uid: 730a8f69-6edb-4fe0-b472-f9062fca5b9a
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: docs-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).docs-etcd-headless.docs.svc.cluster.local:2379,http://docs-etcd.docs.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).docs-etcd-headless.docs.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: docs-etcd-headless.docs.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'docs-etcd-0=http://docs-etcd-0.docs-etcd-headless.docs.svc.cluster.local:2380,docs-etcd-1=http://docs-etcd-1.docs-etcd-headless.docs.svc.cluster.local:2380,docs-etcd-2=http://docs-etcd-2.docs-etcd-headless.docs.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.18-r1
      livenessProbe:
        failureThreshold: 5
        httpGet: {path: /livez, port: 2379, scheme: HTTP}
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: docs-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: docs-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-docs-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-02T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-02T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:15:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:15:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-02T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/milvusdb/etcd:3.5.18-r1
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-02T10:00:06Z'}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.47.249
    startTime: '2026-12-02T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-02T10:00:00Z'
    labels: {app.kubernetes.io/instance: docs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: docs-etcd-937fb332b8,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: docs-etcd-2}
    name: docs-etcd-2
    namespace: docs
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: docs-etcd, uid: 27cd9f7b-abc8-4796-8750-9c8128067c55}
    uid: 4828e5f0-0134-480c-bcf9-a22d44251190
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: docs-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).docs-etcd-headless.docs.svc.cluster.local:2379,http://docs-etcd.docs.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).docs-etcd-headless.docs.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: docs-etcd-headless.docs.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'docs-etcd-0=http://docs-etcd-0.docs-etcd-headless.docs.svc.cluster.local:2380,docs-etcd-1=http://docs-etcd-1.docs-etcd-headless.docs.svc.cluster.local:2380,docs-etcd-2=http://docs-etcd-2.docs-etcd-headless.docs.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.18-r1
      livenessProbe:
        failureThreshold: 5
        httpGet: {path: /livez, port: 2379, scheme: HTTP}
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: docs-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: docs-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-docs-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-02T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-02T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:15:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:15:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-02T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/milvusdb/etcd:3.5.18-r1
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-02T10:00:06Z'}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.243.104
    startTime: '2026-12-02T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: docs, app.kubernetes.io/name: etcd}
    name: data-docs-etcd-0
    namespace: docs
    uid: 17354bc2-0d0c-4bb2-9d1c-442e9378656d
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-17354bc2-0d0c-4bb2-9d1c-442e9378656d
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: docs, app.kubernetes.io/name: etcd}
    name: data-docs-etcd-1
    namespace: docs
    uid: 1fe5ea4b-0c8c-4c10-99fd-b25b09a91c90
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-1fe5ea4b-0c8c-4c10-99fd-b25b09a91c90
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: docs, app.kubernetes.io/name: etcd}
    name: data-docs-etcd-2
    namespace: docs
    uid: 1fe67d6e-9f3b-45ba-9767-a4e9eb50c697
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-1fe67d6e-9f3b-45ba-9767-a4e9eb50c697
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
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
  count: 270
  firstTimestamp: '2026-12-22T09:14:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: docs-etcd-0, namespace: docs, uid: a422688c-e5bb-4b61-9c89-93a18ab05c57}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:52Z'
  message: "Readiness probe failed: docs-etcd-0.docs-etcd-headless.docs.svc.cluster.local:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \n\
    Error: unhealthy cluster\netcd 09:59:52.41 ERROR ==> Unhealthy endpoint!\n"
  metadata: {creationTimestamp: '2026-12-22T09:14:00Z', name: docs-etcd-0.e40b51fb2b153a2e, namespace: docs, uid: db4f0533-9d35-4c87-b2c0-1f5c311ced43}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 270
  firstTimestamp: '2026-12-22T09:14:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: docs-etcd-1, namespace: docs, uid: 730a8f69-6edb-4fe0-b472-f9062fca5b9a}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:52Z'
  message: "Readiness probe failed: docs-etcd-1.docs-etcd-headless.docs.svc.cluster.local:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \n\
    Error: unhealthy cluster\netcd 09:59:52.41 ERROR ==> Unhealthy endpoint!\n"
  metadata: {creationTimestamp: '2026-12-22T09:14:00Z', name: docs-etcd-1.1ffadeb5efdffd3b, namespace: docs, uid: eac4c451-9505-407c-bb4a-f99bc1cfdd8e}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 270
  firstTimestamp: '2026-12-22T09:14:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: docs-etcd-2, namespace: docs, uid: 4828e5f0-0134-480c-bcf9-a22d44251190}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:52Z'
  message: "Readiness probe failed: docs-etcd-2.docs-etcd-headless.docs.svc.cluster.local:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \n\
    Error: unhealthy cluster\netcd 09:59:52.41 ERROR ==> Unhealthy endpoint!\n"
  metadata: {creationTimestamp: '2026-12-22T09:14:00Z', name: docs-etcd-2.8967a3647dfa9e08, namespace: docs, uid: 9643bda4-7d02-43fa-8893-40cda5621fa7}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
