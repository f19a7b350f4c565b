apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-07-25T10:00:00Z'
    generation: 1
    labels: {app: catalog-etcd}
    name: catalog-etcd
    namespace: catalog
    uid: d1cf4c80-94b5-4cb2-8ad7-78480babfef2
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app: catalog-etcd}
    serviceName: catalog-etcd-headless
    template:
      metadata:
        labels: {app: catalog-etcd}
      spec:
        containers:
        - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
            '--advertise-client-urls=http://$(POD_NAME).catalog-etcd-headless.catalog.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).catalog-etcd-headless.catalog.svc:2380',
            '--initial-cluster=catalog-etcd-0=http://catalog-etcd-0.catalog-etcd-headless.catalog.svc:2380,catalog-etcd-1=http://catalog-etcd-1.catalog-etcd-headless.catalog.svc:2380,catalog-etcd-2=http://catalog-etcd-2.catalog-etcd-headless.catalog.svc:2380',
            --initial-cluster-state=new]
          command: [etcd]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: quay.io/coreos/etcd:v3.5.21
          livenessProbe:
            failureThreshold: 3
            httpGet: {path: /livez, port: 2381, scheme: HTTP}
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 5
          name: etcd
          ports:
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          readinessProbe:
            failureThreshold: 3
            httpGet: {path: /readyz, port: 2381, scheme: HTTP}
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            limits: {memory: 4Gi}
            requests: {memory: 1Gi}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/run/etcd, name: data}
        restartPolicy: Always
        securityContext: {}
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
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 3, currentRevision: catalog-etcd-021f4bdf42, observedGeneration: 1, readyReplicas: 2, replicas: 3,
    updateRevision: catalog-etcd-021f4bdf42, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-22T10:00:00Z'
    labels: {app: catalog-etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: catalog-etcd-021f4bdf42, statefulset.kubernetes.io/pod-name: catalog-etcd-0}
    name: catalog-etcd-0
    namespace: catalog
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: catalog-etcd, uid: d1cf4c80-94b5-4cb2-8ad7-78480babfef2}
    uid: c60c668e-f6bb-4b37-b770-f7a55ded9410
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).catalog-etcd-headless.catalog.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).catalog-etcd-headless.catalog.svc:2380',
        '--initial-cluster=catalog-etcd-0=http://catalog-etcd-0.catalog-etcd-headless.catalog.svc:2380,catalog-etcd-1=http://catalog-etcd-1.catalog-etcd-headless.catalog.svc:2380,catalog-etcd-2=http://catalog-etcd-2.catalog-etcd-headless.catalog.svc:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      livenessProbe:
        failureThreshold: 3
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      resources:
        limits: {memory: 4Gi}
        requests: {memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: catalog-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {}
    subdomain: catalog-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-catalog-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-22T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-22T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-22T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-22T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-22T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-22T10:00:06Z'}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.141.7
    startTime: '2026-11-22T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T08:40:00Z'
    labels: {app: catalog-etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: catalog-etcd-021f4bdf42, statefulset.kubernetes.io/pod-name: catalog-etcd-1}
    name: catalog-etcd-1
    namespace: catalog
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: catalog-etcd, uid: d1cf4c80-94b5-4cb2-8ad7-78480babfef2}
    uid: 50392ddb-3a1e-4d1f-a08b-4bd81fbfaa10
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).catalog-etcd-headless.catalog.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).catalog-etcd-headless.catalog.svc:2380',
        '--initial-cluster=catalog-etcd-0=http://catalog-etcd-0.catalog-etcd-headless.catalog.svc:2380,catalog-etcd-1=http://catalog-etcd-1.catalog-etcd-headless.catalog.svc:2380,catalog-etcd-2=http://catalog-etcd-2.catalog-etcd-headless.catalog.svc:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      livenessProbe:
        failureThreshold: 3
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      resources:
        limits: {memory: 4Gi}
        requests: {memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: catalog-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {}
    subdomain: catalog-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-catalog-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T08:40:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T08:40:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T08:40:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T08:40:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T08:40:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState:
        terminated: {exitCode: 137, finishedAt: '2026-12-22T09:58:45Z', reason: Error, startedAt: '2026-12-22T09:57:35Z'}
      name: etcd
      ready: false
      restartCount: 19
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=catalog-etcd-1_catalog(50392ddb-3a1e-4d1f-a08b-4bd81fbfaa10), reason: CrashLoopBackOff}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.161.131
    startTime: '2026-12-22T08:40:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-22T10:00:00Z'
    labels: {app: catalog-etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: catalog-etcd-021f4bdf42, statefulset.kubernetes.io/pod-name: catalog-etcd-2}
    name: catalog-etcd-2
    namespace: catalog
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: catalog-etcd, uid: d1cf4c80-94b5-4cb2-8ad7-78480babfef2}
    uid: a2cfb514-0546-4a11-ac85-6c74b501460a
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).catalog-etcd-headless.catalog.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).catalog-etcd-headless.catalog.svc:2380',
        '--initial-cluster=catalog-etcd-0=http://catalog-etcd-0.catalog-etcd-headless.catalog.svc:2380,catalog-etcd-1=http://catalog-etcd-1.catalog-etcd-headless.catalog.svc:2380,catalog-etcd-2=http://catalog-etcd-2.catalog-etcd-headless.catalog.svc:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      livenessProbe:
        failureThreshold: 3
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      resources:
        limits: {memory: 4Gi}
        requests: {memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: catalog-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {}
    subdomain: catalog-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-catalog-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-22T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-22T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-22T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-22T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-22T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-22T10:00:06Z'}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.198.156
    startTime: '2026-11-22T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: catalog-etcd}
    name: data-catalog-etcd-0
    namespace: catalog
    uid: 0929d6c2-3569-4421-8afe-d88596aead53
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-0929d6c2-3569-4421-8afe-d88596aead53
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
    labels: {app: catalog-etcd}
    name: data-catalog-etcd-1
    namespace: catalog
    uid: f41a95e9-56ff-47f4-9717-17b4cca65bf6
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-f41a95e9-56ff-47f4-9717-17b4cca65bf6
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
    labels: {app: catalog-etcd}
    name: data-catalog-etcd-2
    namespace: catalog
    uid: 5b50c538-ca23-408b-9af4-6a63d530524f
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-5b50c538-ca23-408b-9af4-6a63d530524f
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
  count: 57
  firstTimestamp: '2026-12-22T08:41:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: catalog-etcd-1, namespace: catalog, uid: 50392ddb-3a1e-4d1f-a08b-4bd81fbfaa10}
  kind: Event
  lastTimestamp: '2026-12-22T09:58:12Z'
  message: 'Liveness probe failed: Get "http://10.244.161.131:2381/livez": dial tcp 10.244.161.131:2381: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-22T09:01:40Z', name: catalog-etcd-1.52bd65956bed7f28, namespace: catalog, uid: dda6fe3e-3e03-414d-a4a5-023140f2b02a}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 19
  firstTimestamp: '2026-12-22T08:41:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: catalog-etcd-1, namespace: catalog, uid: 50392ddb-3a1e-4d1f-a08b-4bd81fbfaa10}
  kind: Event
  lastTimestamp: '2026-12-22T09:58:15Z'
  message: Container etcd failed liveness probe, will be restarted
  metadata: {creationTimestamp: '2026-12-22T09:01:40Z', name: catalog-etcd-1.82537e57856a81df, namespace: catalog, uid: ade70399-6e67-4d1d-8b94-68c3d860097b}
  reason: Killing
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Normal
- apiVersion: v1
  count: 300
  firstTimestamp: '2026-12-22T08:50:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: catalog-etcd-1, namespace: catalog, uid: 50392ddb-3a1e-4d1f-a08b-4bd81fbfaa10}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container etcd in pod catalog-etcd-1_catalog(50392ddb-3a1e-4d1f-a08b-4bd81fbfaa10)
  metadata: {creationTimestamp: '2026-12-22T09:01:40Z', name: catalog-etcd-1.e019b02435a0efaf, namespace: catalog, uid: c7b2b191-4e08-4f2c-b9cc-383703e97865}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
