apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-09-28T04:49:04Z'
    generation: 1
    labels: {app: milvus-etcd}
    name: milvus-etcd
    namespace: milvus
    uid: aaf86707-32a5-417b-8312-ceb5db42012c
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app: milvus-etcd}
    serviceName: milvus-etcd
    template:
      metadata:
        labels: {app: milvus-etcd}
      spec:
        containers:
        - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
            '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).milvus-etcd.milvus.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).milvus-etcd.milvus.svc.cluster.local:2380',
            --initial-cluster-state=new, '--initial-cluster=milvus-etcd-0=http://milvus-etcd-0.milvus-etcd.milvus.svc.cluster.local:2380,milvus-etcd-1=http://milvus-etcd-1.milvus-etcd.milvus.svc.cluster.local:2380,milvus-etcd-2=http://milvus-etcd-2.milvus-etcd.milvus.svc.cluster.local:2380',
            --quota-backend-bytes=4294967296]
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
            httpGet: {path: /readyz, port: 2381, scheme: HTTP}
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
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: milvus-etcd-58137814d, observedGeneration: 1, readyReplicas: 3,
    replicas: 3, updateRevision: milvus-etcd-58137814d, updatedReplicas: 3}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-09-28T04:49:04Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: milvus-etcd}
    name: data-milvus-etcd-0
    namespace: milvus
    uid: 774eac7b-9358-4e04-aca7-7e49c2037732
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-774eac7b-9358-4e04-aca7-7e49c2037732
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:49:04Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: 8ce5a296-04f0-4944-8341-e38fb5f73894
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.21, type: InternalIP}
    - {address: worker-1, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-07T04:49:04Z'
    generateName: milvus-etcd-
    labels: {app: milvus-etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: milvus-etcd-58137814d, statefulset.kubernetes.io/pod-name: milvus-etcd-0}
    name: milvus-etcd-0
    namespace: milvus
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: milvus-etcd, uid: aaf86707-32a5-417b-8312-ceb5db42012c}
    uid: cfa9816b-5642-479a-ba57-a1d791be8df9
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).milvus-etcd.milvus.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).milvus-etcd.milvus.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=milvus-etcd-0=http://milvus-etcd-0.milvus-etcd.milvus.svc.cluster.local:2380,milvus-etcd-1=http://milvus-etcd-1.milvus-etcd.milvus.svc.cluster.local:2380,milvus-etcd-2=http://milvus-etcd-2.milvus-etcd.milvus.svc.cluster.local:2380',
        --quota-backend-bytes=4294967296]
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
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: milvus-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    subdomain: milvus-etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-milvus-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-07T04:49:06Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-07T04:50:09Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-07T04:50:09Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-07T04:49:08Z'}
    phase: Running
    startTime: '2026-12-07T04:49:04Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-09-28T04:49:04Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: milvus-etcd}
    name: data-milvus-etcd-1
    namespace: milvus
    uid: 1cb39d6d-a897-4d30-a834-c7f1e607f3b7
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-1cb39d6d-a897-4d30-a834-c7f1e607f3b7
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:49:04Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: 2770eae9-3558-448f-b107-23bef15f9d2c
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.22, type: InternalIP}
    - {address: worker-2, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-07T04:49:04Z'
    generateName: milvus-etcd-
    labels: {app: milvus-etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: milvus-etcd-58137814d, statefulset.kubernetes.io/pod-name: milvus-etcd-1}
    name: milvus-etcd-1
    namespace: milvus
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: milvus-etcd, uid: aaf86707-32a5-417b-8312-ceb5db42012c}
    uid: cd3e5b6b-9a89-4e28-ad40-59dda1f4e04b
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).milvus-etcd.milvus.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).milvus-etcd.milvus.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=milvus-etcd-0=http://milvus-etcd-0.milvus-etcd.milvus.svc.cluster.local:2380,milvus-etcd-1=http://milvus-etcd-1.milvus-etcd.milvus.svc.cluster.local:2380,milvus-etcd-2=http://milvus-etcd-2.milvus-etcd.milvus.svc.cluster.local:2380',
        --quota-backend-bytes=4294967296]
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
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: milvus-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    subdomain: milvus-etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-milvus-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-07T04:49:06Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-07T04:50:09Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-07T04:50:09Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-07T04:49:08Z'}
    phase: Running
    startTime: '2026-12-07T04:49:04Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-09-28T04:49:04Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: milvus-etcd}
    name: data-milvus-etcd-2
    namespace: milvus
    uid: 9eb8a035-156a-49c8-9f19-ad9ce7f18ba0
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-9eb8a035-156a-49c8-9f19-ad9ce7f18ba0
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:49:04Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: 528d8248-4a8f-4784-badf-dbaa8a53e1a5
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.23, type: InternalIP}
    - {address: worker-3, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-07T04:49:04Z'
    generateName: milvus-etcd-
    labels: {app: milvus-etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: milvus-etcd-58137814d, statefulset.kubernetes.io/pod-name: milvus-etcd-2}
    name: milvus-etcd-2
    namespace: milvus
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: milvus-etcd, uid: aaf86707-32a5-417b-8312-ceb5db42012c}
    uid: 1c3f812a-bc69-4da7-a8e1-3327f5ef0a53
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).milvus-etcd.milvus.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).milvus-etcd.milvus.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=milvus-etcd-0=http://milvus-etcd-0.milvus-etcd.milvus.svc.cluster.local:2380,milvus-etcd-1=http://milvus-etcd-1.milvus-etcd.milvus.svc.cluster.local:2380,milvus-etcd-2=http://milvus-etcd-2.milvus-etcd.milvus.svc.cluster.local:2380',
        --quota-backend-bytes=4294967296]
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
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: milvus-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    subdomain: milvus-etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-milvus-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-07T04:49:06Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-07T04:50:09Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-07T04:50:09Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-07T04:49:08Z'}
    phase: Running
    startTime: '2026-12-07T04:49:04Z'
kind: List
