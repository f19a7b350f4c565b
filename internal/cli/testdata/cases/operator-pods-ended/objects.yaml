apiVersion: v1
items:
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: etcd-operator, app.kubernetes.io/name: etcd}
    name: data-etcd-7p9fr
    namespace: tenant-portal
    ownerReferences:
    - {apiVersion: etcd-operator.cozystack.io/v1alpha2, controller: true, kind: EtcdMember, name: etcd-7p9fr, uid: 5e1eb319-8f48-4bdd-977c-af2c2803707b}
    uid: effa7b56-a149-4b6f-8aef-2266c803769f
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-effa7b56-a149-4b6f-8aef-2266c803769f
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
    uid: 523f72f3-f5fb-4462-b9b7-b8bbddad1ea3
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
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-12-27T02:24:23Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T04:21:03Z'
    labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: etcd-operator, app.kubernetes.io/name: etcd}
    name: etcd-7p9fr
    namespace: tenant-portal
    ownerReferences:
    - {apiVersion: etcd-operator.cozystack.io/v1alpha2, controller: true, kind: EtcdMember, name: etcd-7p9fr, uid: 5e1eb319-8f48-4bdd-977c-af2c2803707b}
    uid: 0b8a6b17-d4d1-462a-95f7-e9e9bbe40a60
  spec:
    containers:
    - args: [--name=etcd-7p9fr, --data-dir=/var/lib/etcd, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://etcd-7p9fr.etcd.tenant-portal.svc:2379',
        '--initial-advertise-peer-urls=http://etcd-7p9fr.etcd.tenant-portal.svc:2380', '--initial-cluster=etcd-7p9fr=http://etcd-7p9fr.etcd.tenant-portal.svc:2380',
        --initial-cluster-state=new]
      command: [etcd]
      image: quay.io/coreos/etcd:v3.6.4
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: etcd-7p9fr
    nodeName: worker-1
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-7p9fr}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T02:21:03Z', message: Pod was terminated in response to imminent node shutdown., reason: TerminationByKubelet, status: 'True',
      type: DisruptionTarget}
    - {lastTransitionTime: '2026-12-27T02:21:03Z', status: 'False', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T02:21:03Z', reason: PodCompleted, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T02:21:03Z', reason: PodCompleted, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.6.4
      name: etcd
      ready: false
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-12-27T02:21:03Z', reason: Completed, startedAt: '2026-12-22T04:21:07Z'}
    phase: Succeeded
    startTime: '2026-12-22T04:21:03Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: etcd-operator, app.kubernetes.io/name: etcd}
    name: data-etcd-9wm4c
    namespace: tenant-portal
    ownerReferences:
    - {apiVersion: etcd-operator.cozystack.io/v1alpha2, controller: true, kind: EtcdMember, name: etcd-9wm4c, uid: 9707f6a8-41aa-4042-8f7f-14d45009c882}
    uid: 7c43e3a5-b756-47f3-a7dd-023b88664224
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-7c43e3a5-b756-47f3-a7dd-023b88664224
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
    uid: 8e4d9060-6d08-4093-a408-8deed6c7abc1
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
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-12-27T02:29:23Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T04:21:03Z'
    labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: etcd-operator, app.kubernetes.io/name: etcd}
    name: etcd-9wm4c
    namespace: tenant-portal
    ownerReferences:
    - {apiVersion: etcd-operator.cozystack.io/v1alpha2, controller: true, kind: EtcdMember, name: etcd-9wm4c, uid: 9707f6a8-41aa-4042-8f7f-14d45009c882}
    uid: 3d0876ad-123a-4c84-8160-3de7746f49c0
  spec:
    containers:
    - args: [--name=etcd-9wm4c, --data-dir=/var/lib/etcd, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://etcd-9wm4c.etcd.tenant-portal.svc:2379',
        '--initial-advertise-peer-urls=http://etcd-9wm4c.etcd.tenant-portal.svc:2380', '--initial-cluster=etcd-7p9fr=http://etcd-7p9fr.etcd.tenant-portal.svc:2380,etcd-9wm4c=http://etcd-9wm4c.etcd.tenant-portal.svc:2380',
        --initial-cluster-state=existing]
      command: [etcd]
      image: quay.io/coreos/etcd:v3.6.4
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: etcd-9wm4c
    nodeName: worker-2
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-9wm4c}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T02:26:03Z', message: Pod was terminated in response to imminent node shutdown., reason: TerminationByKubelet, status: 'True',
      type: DisruptionTarget}
    - {lastTransitionTime: '2026-12-27T02:26:03Z', status: 'False', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T02:26:03Z', reason: PodCompleted, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T02:26:03Z', reason: PodCompleted, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.6.4
      name: etcd
      ready: false
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-12-27T02:26:03Z', reason: Completed, startedAt: '2026-12-22T04:21:07Z'}
    phase: Succeeded
    startTime: '2026-12-22T04:21:03Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: etcd-operator, app.kubernetes.io/name: etcd}
    name: data-etcd-smx9c
    namespace: tenant-portal
    ownerReferences:
    - {apiVersion: etcd-operator.cozystack.io/v1alpha2, controller: true, kind: EtcdMember, name: etcd-smx9c, uid: 45e13900-ee3b-4958-891c-72a41713efe7}
    uid: 171dbe03-6bc9-48e7-8371-689eccde3f76
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-171dbe03-6bc9-48e7-8371-689eccde3f76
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
    uid: 2b205c88-eae1-4893-9819-e3dd0fa39441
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
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-12-27T02:34:23Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T04:21:03Z'
    labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: etcd-operator, app.kubernetes.io/name: etcd}
    name: etcd-smx9c
    namespace: tenant-portal
    ownerReferences:
    - {apiVersion: etcd-operator.cozystack.io/v1alpha2, controller: true, kind: EtcdMember, name: etcd-smx9c, uid: 45e13900-ee3b-4958-891c-72a41713efe7}
    uid: 0e3b5a4f-68f6-4ede-a5a4-ab0a8fd5d0c0
  spec:
    containers:
    - args: [--name=etcd-smx9c, --data-dir=/var/lib/etcd, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://etcd-smx9c.etcd.tenant-portal.svc:2379',
        '--initial-advertise-peer-urls=http://etcd-smx9c.etcd.tenant-portal.svc:2380', '--initial-cluster=etcd-7p9fr=http://etcd-7p9fr.etcd.tenant-portal.svc:2380,etcd-9wm4c=http://etcd-9wm4c.etcd.tenant-portal.svc:2380,etcd-smx9c=http://etcd-smx9c.etcd.tenant-portal.svc:2380',
        --initial-cluster-state=existing]
      command: [etcd]
      image: quay.io/coreos/etcd:v3.6.4
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: etcd-smx9c
    nodeName: worker-3
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-smx9c}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T02:31:03Z', message: Pod was terminated in response to imminent node shutdown., reason: TerminationByKubelet, status: 'True',
      type: DisruptionTarget}
    - {lastTransitionTime: '2026-12-27T02:31:03Z', status: 'False', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T02:31:03Z', reason: PodCompleted, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T02:31:03Z', reason: PodCompleted, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.6.4
      name: etcd
      ready: false
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-12-27T02:31:03Z', reason: Completed, startedAt: '2026-12-22T04:21:07Z'}
    phase: Succeeded
    startTime: '2026-12-22T04:21:03Z'
kind: List
