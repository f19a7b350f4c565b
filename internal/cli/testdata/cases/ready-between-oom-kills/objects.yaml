apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-07-25T10:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: meta, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
    name: meta-etcd
    namespace: meta
    uid: ac36bc3c-8bed-449e-aea1-22c41584eea4
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: meta, app.kubernetes.io/name: etcd}
    serviceName: meta-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: meta, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: MY_STS_NAME, value: meta-etcd}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.meta.svc.cluster.local:2379,http://meta-etcd.meta.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.meta.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: meta-etcd-headless.meta.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'meta-etcd-0=http://meta-etcd-0.meta-etcd-headless.meta.svc.cluster.local:2380,meta-etcd-1=http://meta-etcd-1.meta-etcd-headless.meta.svc.cluster.local:2380,meta-etcd-2=http://meta-etcd-2.meta-etcd-headless.meta.svc.cluster.local:2380'}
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
          resources:
            limits: {memory: 2Gi}
            requests: {cpu: 500m, memory: 2Gi}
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
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: meta-etcd-8a77244887, observedGeneration: 1, readyReplicas: 3, replicas: 3,
    updateRevision: meta-etcd-8a77244887, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-16T10:00:00Z'
    labels: {app.kubernetes.io/instance: meta, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: meta-etcd-8a77244887,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: meta-etcd-0}
    name: meta-etcd-0
    namespace: meta
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: meta-etcd, uid: ac36bc3c-8bed-449e-aea1-22c41584eea4}
    uid: 164002d5-4697-428a-94f9-2d612474cc3f
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: meta-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.meta.svc.cluster.local:2379,http://meta-etcd.meta.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.meta.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: meta-etcd-headless.meta.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'meta-etcd-0=http://meta-etcd-0.meta-etcd-headless.meta.svc.cluster.local:2380,meta-etcd-1=http://meta-etcd-1.meta-etcd-headless.meta.svc.cluster.local:2380,meta-etcd-2=http://meta-etcd-2.meta-etcd-headless.meta.svc.cluster.local:2380'}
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
      resources:
        limits: {memory: 2Gi}
        requests: {cpu: 500m, memory: 2Gi}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: meta-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: meta-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-meta-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-16T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-16T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:57:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:57:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-16T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/milvusdb/etcd:3.5.18-r1
      lastState:
        terminated: {exitCode: 137, finishedAt: '2026-12-22T09:55:58Z', reason: OOMKilled, startedAt: '2026-12-22T09:42:58Z'}
      name: etcd
      ready: true
      restartCount: 41
      started: true
      state:
        running: {startedAt: '2026-12-22T09:56:00Z'}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.223.180
    startTime: '2026-12-16T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-16T10:00:00Z'
    labels: {app.kubernetes.io/instance: meta, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: meta-etcd-8a77244887,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: meta-etcd-1}
    name: meta-etcd-1
    namespace: meta
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: meta-etcd, uid: ac36bc3c-8bed-449e-aea1-22c41584eea4}
    uid: 2a0aa0ed-be13-4160-8807-a4641c1dd5b4
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: meta-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.meta.svc.cluster.local:2379,http://meta-etcd.meta.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.meta.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: meta-etcd-headless.meta.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'meta-etcd-0=http://meta-etcd-0.meta-etcd-headless.meta.svc.cluster.local:2380,meta-etcd-1=http://meta-etcd-1.meta-etcd-headless.meta.svc.cluster.local:2380,meta-etcd-2=http://meta-etcd-2.meta-etcd-headless.meta.svc.cluster.local:2380'}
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
      resources:
        limits: {memory: 2Gi}
        requests: {cpu: 500m, memory: 2Gi}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: meta-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: meta-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-meta-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-16T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-16T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:52:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:52:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-16T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/milvusdb/etcd:3.5.18-r1
      lastState:
        terminated: {exitCode: 137, finishedAt: '2026-12-22T09:50:58Z', reason: OOMKilled, startedAt: '2026-12-22T09:35:58Z'}
      name: etcd
      ready: true
      restartCount: 37
      started: true
      state:
        running: {startedAt: '2026-12-22T09:51:00Z'}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.140.110
    startTime: '2026-12-16T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-16T10:00:00Z'
    labels: {app.kubernetes.io/instance: meta, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: meta-etcd-8a77244887,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: meta-etcd-2}
    name: meta-etcd-2
    namespace: meta
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: meta-etcd, uid: ac36bc3c-8bed-449e-aea1-22c41584eea4}
    uid: 3a0ebbfd-aac4-4751-b6be-4e9eea399c8e
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: meta-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.meta.svc.cluster.local:2379,http://meta-etcd.meta.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).meta-etcd-headless.meta.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: meta-etcd-headless.meta.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'meta-etcd-0=http://meta-etcd-0.meta-etcd-headless.meta.svc.cluster.local:2380,meta-etcd-1=http://meta-etcd-1.meta-etcd-headless.meta.svc.cluster.local:2380,meta-etcd-2=http://meta-etcd-2.meta-etcd-headless.meta.svc.cluster.local:2380'}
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
      resources:
        limits: {memory: 2Gi}
        requests: {cpu: 500m, memory: 2Gi}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: meta-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: meta-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-meta-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-16T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-16T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:58:40Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:58:40Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-16T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/milvusdb/etcd:3.5.18-r1
      lastState:
        terminated: {exitCode: 137, finishedAt: '2026-12-22T09:57:28Z', reason: OOMKilled, startedAt: '2026-12-22T09:45:28Z'}
      name: etcd
      ready: true
      restartCount: 44
      started: true
      state:
        running: {startedAt: '2026-12-22T09:57:30Z'}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.158.135
    startTime: '2026-12-16T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: meta, app.kubernetes.io/name: etcd}
    name: data-meta-etcd-0
    namespace: meta
    uid: 24f91ed3-753b-49e7-b630-3f488bbf89bb
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-24f91ed3-753b-49e7-b630-3f488bbf89bb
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
    labels: {app.kubernetes.io/instance: meta, app.kubernetes.io/name: etcd}
    name: data-meta-etcd-1
    namespace: meta
    uid: 7a13b698-5a65-4c92-a598-4227438249a3
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-7a13b698-5a65-4c92-a598-4227438249a3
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
    labels: {app.kubernetes.io/instance: meta, app.kubernetes.io/name: etcd}
    name: data-meta-etcd-2
    namespace: meta
    uid: 254d5b5f-5b46-408c-9999-6a79065992cd
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-254d5b5f-5b46-408c-9999-6a79065992cd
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
