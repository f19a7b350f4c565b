apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: d4774722-e54d-4410-b2ad-58a2c168a187
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.21, type: InternalIP}
    - {address: worker-1, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-1, namespace: kube-node-lease, uid: 90093425-2f3b-4662-a44c-d5bd38dba547}
  spec: {holderIdentity: worker-1, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: c8f2ed49-2525-4739-bba3-b19a4160129e
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.22, type: InternalIP}
    - {address: worker-2, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-2, namespace: kube-node-lease, uid: e0eb5540-0ce1-476e-851c-20955b5a8183}
  spec: {holderIdentity: worker-2, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: 4d98c919-f1d1-49a1-a459-2f286d604d61
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.23, type: InternalIP}
    - {address: worker-3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-3, namespace: kube-node-lease, uid: 60880bf7-3540-4f6d-b30a-2ffefda14463}
  spec: {holderIdentity: worker-3, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    generation: 1
    labels: {app: etcd}
    name: etcd
    namespace: locks
    uid: 50edac39-f4f4-4524-b04d-2e26a4eb22aa
  spec:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app: etcd}
    serviceName: etcd-headless
    template:
      metadata:
        labels: {app: etcd}
      spec:
        containers:
        - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(NAME).etcd-headless.locks.svc.cluster.local:2379', '--listen-peer-urls=http://0.0.0.0:2380',
            '--initial-advertise-peer-urls=http://$(NAME).etcd-headless.locks.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.locks.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.locks.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.locks.svc.cluster.local:2380']
          env:
          - name: NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: registry.k8s.io/etcd:3.5.21-0
          livenessProbe:
            failureThreshold: 8
            httpGet: {path: /livez, port: 2381, scheme: HTTP}
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 15
          name: etcd
          ports:
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          readinessProbe:
            failureThreshold: 3
            httpGet: {path: /readyz, port: 2381, scheme: HTTP}
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 15
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/lib/etcd, name: data}
        terminationGracePeriodSeconds: 30
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: standard
        volumeMode: Filesystem
  status: {availableReplicas: 0, currentReplicas: 3, currentRevision: etcd-c38cbd92fc, observedGeneration: 1, readyReplicas: 0, replicas: 3, updateRevision: etcd-c38cbd92fc, updatedReplicas: 3}
- apiVersion: v1
  kind: Service
  metadata:
    annotations: {service.alpha.kubernetes.io/tolerate-unready-endpoints: 'true'}
    creationTimestamp: '2026-06-10T10:00:00Z'
    labels: {app: etcd}
    name: etcd-headless
    namespace: locks
    uid: 0732154a-af73-46d0-aeb4-a80e857c225b
  spec:
    clusterIP: None
    ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    selector: {app: etcd}
    type: ClusterIP
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T09:25:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-c38cbd92fc, statefulset.kubernetes.io/pod-name: etcd-0}
    name: etcd-0
    namespace: locks
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 50edac39-f4f4-4524-b04d-2e26a4eb22aa}
    uid: 69127c51-30eb-4b26-9912-6e66a6a0cc97
  spec:
    containers:
    - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(NAME).etcd-headless.locks.svc.cluster.local:2379', '--listen-peer-urls=http://0.0.0.0:2380',
        '--initial-advertise-peer-urls=http://$(NAME).etcd-headless.locks.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.locks.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.locks.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.locks.svc.cluster.local:2380']
      env:
      - name: NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: registry.k8s.io/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: etcd-0
    nodeName: worker-1
    restartPolicy: Always
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T09:25:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://dce0ea81e720a60d04fe8beb50b260bb1bd7ed33f82ccedb6fe4e074ac681ac2
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: ''
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-27T09:25:04Z'}
    hostIP: 10.40.1.21
    phase: Running
    podIP: 10.244.1.17
    startTime: '2026-12-27T09:25:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-0
    namespace: locks
    uid: 03d92ddb-f0b4-4c3d-bee3-90b54b067cb7
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-1251776e-69c5-4bcc-a3ae-5d0df4be8e32
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T09:25:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-c38cbd92fc, statefulset.kubernetes.io/pod-name: etcd-1}
    name: etcd-1
    namespace: locks
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 50edac39-f4f4-4524-b04d-2e26a4eb22aa}
    uid: 6e54430f-6c53-4f53-bb3e-36181722fde5
  spec:
    containers:
    - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(NAME).etcd-headless.locks.svc.cluster.local:2379', '--listen-peer-urls=http://0.0.0.0:2380',
        '--initial-advertise-peer-urls=http://$(NAME).etcd-headless.locks.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.locks.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.locks.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.locks.svc.cluster.local:2380']
      env:
      - name: NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: registry.k8s.io/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: etcd-1
    nodeName: worker-2
    restartPolicy: Always
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T09:25:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://0c37a2c0720e5da4c38a5e0e80c327a60394dbf2b800c554b7a00ecfe14f2932
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: ''
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-27T09:25:04Z'}
    hostIP: 10.40.1.22
    phase: Running
    podIP: 10.244.2.17
    startTime: '2026-12-27T09:25:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-1
    namespace: locks
    uid: 5826c5c6-8ac7-4e10-9eb5-97bf2cacc49e
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-4453ef7f-b66b-4b02-97aa-1208ad5615ac
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T09:25:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-c38cbd92fc, statefulset.kubernetes.io/pod-name: etcd-2}
    name: etcd-2
    namespace: locks
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 50edac39-f4f4-4524-b04d-2e26a4eb22aa}
    uid: c645f8b6-672c-4ef9-b8c7-368753ff9916
  spec:
    containers:
    - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(NAME).etcd-headless.locks.svc.cluster.local:2379', '--listen-peer-urls=http://0.0.0.0:2380',
        '--initial-advertise-peer-urls=http://$(NAME).etcd-headless.locks.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.locks.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.locks.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.locks.svc.cluster.local:2380']
      env:
      - name: NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: registry.k8s.io/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: etcd-2
    nodeName: worker-3
    restartPolicy: Always
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T09:25:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T09:25:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://3c9723955d411177fe35742ba2de50bc5165d21f17b6a3e541033edc734b49a8
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: ''
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-27T09:25:04Z'}
    hostIP: 10.40.1.23
    phase: Running
    podIP: 10.244.3.17
    startTime: '2026-12-27T09:25:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-2
    namespace: locks
    uid: 0cebe476-6f6b-4404-b5ee-d71a66369fba
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-7e28a05a-e6ac-4a8b-84e8-ed04d43fc787
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  count: 200
  firstTimestamp: '2026-12-27T09:26:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-0, namespace: locks, uid: 69127c51-30eb-4b26-9912-6e66a6a0cc97}
  kind: Event
  lastTimestamp: '2026-12-27T09:59:45Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-27T09:26:00Z', name: etcd-0.773222eaca00610c, namespace: locks, uid: 25ab4f70-7810-43a6-98b6-25060d945be7}
  reason: Unhealthy
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 200
  firstTimestamp: '2026-12-27T09:26:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-1, namespace: locks, uid: 6e54430f-6c53-4f53-bb3e-36181722fde5}
  kind: Event
  lastTimestamp: '2026-12-27T09:59:45Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-27T09:26:00Z', name: etcd-1.773222eaca00610c, namespace: locks, uid: 55cd7b4f-c9ac-44c7-82e8-45e56b15d60e}
  reason: Unhealthy
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 200
  firstTimestamp: '2026-12-27T09:26:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-2, namespace: locks, uid: c645f8b6-672c-4ef9-b8c7-368753ff9916}
  kind: Event
  lastTimestamp: '2026-12-27T09:59:45Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-27T09:26:00Z', name: etcd-2.773222eaca00610c, namespace: locks, uid: 9443f26c-fc9f-4446-b529-41bcc649cb2c}
  reason: Unhealthy
  source: {component: kubelet}
  type: Warning
kind: List
