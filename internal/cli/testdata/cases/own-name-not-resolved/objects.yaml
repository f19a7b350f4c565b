apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-27T03:37:43Z'
    generation: 1
    labels: {app: etcd}
    name: etcd
    namespace: default
    uid: a9138b97-c319-443e-93ea-52ca010c31f4
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app: etcd}
    serviceName: etcd
    template:
      metadata:
        labels: {app: etcd}
      spec:
        containers:
        - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
            '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).etcd.default.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd.default.svc.cluster.local:2380',
            --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd.default.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.default.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.default.svc.cluster.local:2380']
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: quay.io/coreos/etcd:v3.5.21
          name: etcd
          ports:
          - {containerPort: 2379, name: client}
          - {containerPort: 2380, name: peer}
          readinessProbe:
            failureThreshold: 5
            httpGet: {path: /health, port: 2381, scheme: HTTP}
            periodSeconds: 10
            timeoutSeconds: 5
          volumeMounts:
          - {mountPath: /var/run/etcd, name: data}
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
    updateStrategy: {type: RollingUpdate}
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
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-c38cbd92f, observedGeneration: 1, replicas: 3, updateRevision: etcd-c38cbd92f,
    updatedReplicas: 3}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-27T03:37:43Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-0
    namespace: default
    uid: 8c53cf23-727f-4c15-a806-ddb2bd7e52ec
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-8c53cf23-727f-4c15-a806-ddb2bd7e52ec
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: 880e796b-ae44-4b23-9f99-5cc38bd151ac
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.21, type: InternalIP}
    - {address: worker-1, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T03:37:43Z'
    generateName: etcd-
    labels: {app: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-0}
    name: etcd-0
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: a9138b97-c319-443e-93ea-52ca010c31f4}
    uid: 141088ad-1b44-4db8-9772-18f705155218
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).etcd.default.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd.default.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd.default.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.default.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.default.svc.cluster.local:2380']
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-0
    nodeName: worker-1
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T03:37:45Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-27T04:19:23Z', reason: Error, startedAt: '2026-12-27T04:18:53Z'}
      name: etcd
      ready: false
      restartCount: 12
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=etcd-0_default(141088ad-1b44-4db8-9772-18f705155218), reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-27T03:37:43Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-27T03:37:43Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-1
    namespace: default
    uid: 25930854-2846-48f0-8706-50c225abee31
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-25930854-2846-48f0-8706-50c225abee31
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: b6fb24c5-0376-4213-b24c-7450f35d2827
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.22, type: InternalIP}
    - {address: worker-2, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T03:37:43Z'
    generateName: etcd-
    labels: {app: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-1}
    name: etcd-1
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: a9138b97-c319-443e-93ea-52ca010c31f4}
    uid: 18634d68-5e20-4b37-9ffe-18c2e71ee105
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).etcd.default.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd.default.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd.default.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.default.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.default.svc.cluster.local:2380']
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-1
    nodeName: worker-2
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T03:37:45Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-27T04:19:23Z', reason: Error, startedAt: '2026-12-27T04:18:53Z'}
      name: etcd
      ready: false
      restartCount: 12
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=etcd-1_default(18634d68-5e20-4b37-9ffe-18c2e71ee105), reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-27T03:37:43Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-27T03:37:43Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-2
    namespace: default
    uid: 3f043a0a-b3c8-4742-ad6e-179906737868
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-3f043a0a-b3c8-4742-ad6e-179906737868
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: 95c1c1c0-6bdd-42b7-845c-4dfbc62e2464
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.23, type: InternalIP}
    - {address: worker-3, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T03:37:43Z'
    generateName: etcd-
    labels: {app: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-2}
    name: etcd-2
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: a9138b97-c319-443e-93ea-52ca010c31f4}
    uid: 76f8701b-9e09-4a3a-9c39-2aa5fa28eca3
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).etcd.default.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd.default.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd.default.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.default.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.default.svc.cluster.local:2380']
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-2
    nodeName: worker-3
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T03:37:45Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T03:37:43Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-27T04:19:23Z', reason: Error, startedAt: '2026-12-27T04:18:53Z'}
      name: etcd
      ready: false
      restartCount: 12
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=etcd-2_default(76f8701b-9e09-4a3a-9c39-2aa5fa28eca3), reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-27T03:37:43Z'
- apiVersion: v1
  count: 168
  firstTimestamp: '2026-12-27T03:56:03Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-0, namespace: default, uid: 141088ad-1b44-4db8-9772-18f705155218}
  kind: Event
  lastTimestamp: '2026-12-27T04:20:33Z'
  message: Back-off restarting failed container etcd in pod etcd-0_default(141088ad-1b44-4db8-9772-18f705155218)
  metadata: {creationTimestamp: '2026-12-27T03:56:03Z', name: etcd-0.18739955780f1469, namespace: default, uid: b8f25438-0cea-4852-bdab-d482fead1a74}
  reason: BackOff
  type: Warning
- apiVersion: v1
  count: 168
  firstTimestamp: '2026-12-27T03:56:03Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-1, namespace: default, uid: 18634d68-5e20-4b37-9ffe-18c2e71ee105}
  kind: Event
  lastTimestamp: '2026-12-27T04:20:33Z'
  message: Back-off restarting failed container etcd in pod etcd-1_default(18634d68-5e20-4b37-9ffe-18c2e71ee105)
  metadata: {creationTimestamp: '2026-12-27T03:56:03Z', name: etcd-1.1855537d567d464b, namespace: default, uid: 8a14b364-d82a-4c69-bbc8-37d02ce851f8}
  reason: BackOff
  type: Warning
- apiVersion: v1
  count: 168
  firstTimestamp: '2026-12-27T03:56:03Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-2, namespace: default, uid: 76f8701b-9e09-4a3a-9c39-2aa5fa28eca3}
  kind: Event
  lastTimestamp: '2026-12-27T04:20:33Z'
  message: Back-off restarting failed container etcd in pod etcd-2_default(76f8701b-9e09-4a3a-9c39-2aa5fa28eca3)
  metadata: {creationTimestamp: '2026-12-27T03:56:03Z', name: etcd-2.18eb9e4ed343c404, namespace: default, uid: c43f0bbc-156d-45ef-9d04-6fdfc04425fe}
  reason: BackOff
  type: Warning
kind: List
