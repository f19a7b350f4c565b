apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {etcd.rke2.cattle.io/node-address: 10.0.1.21, etcd.rke2.cattle.io/node-name: testserver1-3850725d}
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: testserver1, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true',
      node-role.kubernetes.io/master: 'true'}
    name: testserver1
    uid: 1ef17263-4d67-42d6-929c-990d4d5e267a
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.21, type: InternalIP}
    - {address: testserver1, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-12-26T04:21:03Z', message: Node is a voting member of the etcd cluster, reason: MemberNotLearner,
      status: 'True', type: EtcdIsVoter}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4+rke2r1, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubernetes.io/config.hash: 3850725d2358fbef2aace303b0f89abe, kubernetes.io/config.mirror: 3850725d2358fbef2aace303b0f89abe, kubernetes.io/config.source: file}
    creationTimestamp: '2026-12-26T04:21:03Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-testserver1
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: testserver1, uid: 1ef17263-4d67-42d6-929c-990d4d5e267a}
    uid: a568a98c-e96b-45ac-9cab-b634875abedf
  spec:
    containers:
    - args: [--config-file=/var/lib/rancher/rke2/server/db/etcd/config]
      command: [etcd]
      image: index.docker.io/rancher/hardened-etcd:v3.5.21-k3s1-build20250411
      name: etcd
      volumeMounts:
      - {mountPath: /var/lib/rancher/rke2/server/db/etcd, name: dir0}
    hostNetwork: true
    nodeName: testserver1
    restartPolicy: Always
    terminationGracePeriodSeconds: 30
    volumes:
    - hostPath: {path: /var/lib/rancher/rke2/server/db/etcd, type: DirectoryOrCreate}
      name: dir0
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T04:21:05Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T04:22:08Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T04:22:08Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: index.docker.io/rancher/hardened-etcd:v3.5.21-k3s1-build20250411
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T04:21:07Z'}
    phase: Running
    startTime: '2026-12-26T04:21:03Z'
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {etcd.rke2.cattle.io/node-address: 10.0.1.22, etcd.rke2.cattle.io/node-name: testserver2-c5d6c4c4}
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: testserver2, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true',
      node-role.kubernetes.io/master: 'true'}
    name: testserver2
    uid: 213c3603-ed83-4663-86da-f461585ff6f4
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.22, type: InternalIP}
    - {address: testserver2, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-12-26T04:21:03Z', message: Node is a voting member of the etcd cluster, reason: MemberNotLearner,
      status: 'True', type: EtcdIsVoter}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4+rke2r1, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubernetes.io/config.hash: c5d6c4c42e05e9563365339a2a7d7a17, kubernetes.io/config.mirror: c5d6c4c42e05e9563365339a2a7d7a17, kubernetes.io/config.source: file}
    creationTimestamp: '2026-12-26T04:21:03Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-testserver2
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: testserver2, uid: 213c3603-ed83-4663-86da-f461585ff6f4}
    uid: dde39206-c02c-4cd9-a213-d2148c9c7e2d
  spec:
    containers:
    - args: [--config-file=/var/lib/rancher/rke2/server/db/etcd/config]
      command: [etcd]
      image: index.docker.io/rancher/hardened-etcd:v3.5.21-k3s1-build20250411
      name: etcd
      volumeMounts:
      - {mountPath: /var/lib/rancher/rke2/server/db/etcd, name: dir0}
    hostNetwork: true
    nodeName: testserver2
    restartPolicy: Always
    terminationGracePeriodSeconds: 30
    volumes:
    - hostPath: {path: /var/lib/rancher/rke2/server/db/etcd, type: DirectoryOrCreate}
      name: dir0
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T04:21:05Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T04:22:08Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T04:22:08Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: index.docker.io/rancher/hardened-etcd:v3.5.21-k3s1-build20250411
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T04:21:07Z'}
    phase: Running
    startTime: '2026-12-26T04:21:03Z'
kind: List
