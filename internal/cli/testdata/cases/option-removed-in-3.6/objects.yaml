apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-07-25T10:00:00Z'
    generation: 2
    labels: {app: locks-etcd}
    name: locks-etcd
    namespace: locks
    uid: 89601d80-7706-4fcd-8450-012833ed7fa7
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app: locks-etcd}
    serviceName: locks-etcd-headless
    template:
      metadata:
        labels: {app: locks-etcd}
      spec:
        containers:
        - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
            '--advertise-client-urls=http://$(POD_NAME).locks-etcd-headless.locks.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).locks-etcd-headless.locks.svc:2380',
            '--initial-cluster=locks-etcd-0=http://locks-etcd-0.locks-etcd-headless.locks.svc:2380,locks-etcd-1=http://locks-etcd-1.locks-etcd-headless.locks.svc:2380,locks-etcd-2=http://locks-etcd-2.locks-etcd-headless.locks.svc:2380',
            --initial-cluster-state=new, --enable-v2=true]
          command: [etcd]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: quay.io/coreos/etcd:v3.6.4
          livenessProbe:
            failureThreshold: 8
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
          terminationMessagePolicy: FallbackToLogsOnError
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
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 2, currentRevision: locks-etcd-87775e2bcb, observedGeneration: 2, readyReplicas: 2, replicas: 3,
    updateRevision: locks-etcd-47c4b3be32, updatedReplicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-22T10:00:00Z'
    labels: {app: locks-etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: locks-etcd-87775e2bcb, statefulset.kubernetes.io/pod-name: locks-etcd-0}
    name: locks-etcd-0
    namespace: locks
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: locks-etcd, uid: 89601d80-7706-4fcd-8450-012833ed7fa7}
    uid: 7a739e1f-1d86-43ce-ab01-16a51945b5ec
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).locks-etcd-headless.locks.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).locks-etcd-headless.locks.svc:2380',
        '--initial-cluster=locks-etcd-0=http://locks-etcd-0.locks-etcd-headless.locks.svc:2380,locks-etcd-1=http://locks-etcd-1.locks-etcd-headless.locks.svc:2380,locks-etcd-2=http://locks-etcd-2.locks-etcd-headless.locks.svc:2380',
        --initial-cluster-state=new, --enable-v2=true]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      livenessProbe:
        failureThreshold: 8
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
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: locks-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {}
    subdomain: locks-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-locks-etcd-0}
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
    podIP: 10.244.45.230
    startTime: '2026-11-22T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-22T10:00:00Z'
    labels: {app: locks-etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: locks-etcd-87775e2bcb, statefulset.kubernetes.io/pod-name: locks-etcd-1}
    name: locks-etcd-1
    namespace: locks
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: locks-etcd, uid: 89601d80-7706-4fcd-8450-012833ed7fa7}
    uid: a34f7730-e095-4fad-8c98-3772ddb39a29
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).locks-etcd-headless.locks.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).locks-etcd-headless.locks.svc:2380',
        '--initial-cluster=locks-etcd-0=http://locks-etcd-0.locks-etcd-headless.locks.svc:2380,locks-etcd-1=http://locks-etcd-1.locks-etcd-headless.locks.svc:2380,locks-etcd-2=http://locks-etcd-2.locks-etcd-headless.locks.svc:2380',
        --initial-cluster-state=new, --enable-v2=true]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      livenessProbe:
        failureThreshold: 8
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
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: locks-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {}
    subdomain: locks-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-locks-etcd-1}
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
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.33.239
    startTime: '2026-11-22T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T09:25:00Z'
    labels: {app: locks-etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: locks-etcd-47c4b3be32, statefulset.kubernetes.io/pod-name: locks-etcd-2}
    name: locks-etcd-2
    namespace: locks
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: locks-etcd, uid: 89601d80-7706-4fcd-8450-012833ed7fa7}
    uid: 75512402-ef1c-41f4-a76e-83bc7dbef4ac
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).locks-etcd-headless.locks.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).locks-etcd-headless.locks.svc:2380',
        '--initial-cluster=locks-etcd-0=http://locks-etcd-0.locks-etcd-headless.locks.svc:2380,locks-etcd-1=http://locks-etcd-1.locks-etcd-headless.locks.svc:2380,locks-etcd-2=http://locks-etcd-2.locks-etcd-headless.locks.svc:2380',
        --initial-cluster-state=new, --enable-v2=true]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.6.4
      livenessProbe:
        failureThreshold: 8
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
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: locks-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {}
    subdomain: locks-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-locks-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:25:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T09:25:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:25:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:25:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T09:25:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.6.4
      lastState:
        terminated: {exitCode: 2, finishedAt: '2026-12-22T09:58:00Z', message: "flag provided but not defined: -enable-v2\nUsage:\n\n  etcd [flags]\n    Start an\
            \ etcd server.\n\n  etcd --version\n    Show the version of etcd.\n\n  etcd -h | --help\n    Show the help information about etcd.\n\n  etcd --config-file\n\
            \    Path to the server configuration file. Note that if a configuration file is provided, other command line flags and environment variables will be\
            \ ignored.\n\n  etcd gateway\n    Run the stateless pass-through etcd TCP connection forwarding proxy.\n\n  etcd grpc-proxy\n    Run the stateless etcd\
            \ v3 gRPC L7 reverse proxy.\n\n", reason: Error, startedAt: '2026-12-22T09:58:00Z'}
      name: etcd
      ready: false
      restartCount: 11
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=locks-etcd-2_locks(75512402-ef1c-41f4-a76e-83bc7dbef4ac), reason: CrashLoopBackOff}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.210.162
    startTime: '2026-12-22T09:25:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: locks-etcd}
    name: data-locks-etcd-0
    namespace: locks
    uid: 8d73d3d3-54f0-48e4-b3d0-ebb32604ff0c
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-8d73d3d3-54f0-48e4-b3d0-ebb32604ff0c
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
    labels: {app: locks-etcd}
    name: data-locks-etcd-1
    namespace: locks
    uid: e926a747-4f15-4584-b773-891b55ff0c71
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-e926a747-4f15-4584-b773-891b55ff0c71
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
    labels: {app: locks-etcd}
    name: data-locks-etcd-2
    namespace: locks
    uid: e87c77a7-47ef-4d79-afc8-90fdfc09cf83
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-e87c77a7-47ef-4d79-afc8-90fdfc09cf83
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
  count: 145
  firstTimestamp: '2026-12-22T09:26:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: locks-etcd-2, namespace: locks, uid: 75512402-ef1c-41f4-a76e-83bc7dbef4ac}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container etcd in pod locks-etcd-2_locks(75512402-ef1c-41f4-a76e-83bc7dbef4ac)
  metadata: {creationTimestamp: '2026-12-22T09:26:00Z', name: locks-etcd-2.7858002cc450ae17, namespace: locks, uid: 9ab5481f-5cd8-496d-9d0b-f2f9a277058f}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
