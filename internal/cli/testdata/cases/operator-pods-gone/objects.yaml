apiVersion: v1
items:
- apiVersion: etcd.database.coreos.com/v1beta2
  kind: EtcdCluster
  metadata: {creationTimestamp: '2026-12-26T04:21:03Z', name: example-etcd-cluster, namespace: default, uid: 0018126a-7a9b-42b1-83d7-86cfcf6e1d85}
  spec: {repository: quay.io/coreos/etcd, size: 3, version: 3.2.13}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T04:21:03Z', reason: Cluster available, status: 'True', type: Available}
    currentVersion: 3.2.13
    members:
      ready: [example-etcd-cluster-bsz7gv9lsl, example-etcd-cluster-ckqpltrc2p, example-etcd-cluster-fzgs4jw6kx]
    phase: Running
    size: 3
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: 2b67fdab-c226-48a5-a947-67c91cdb85c5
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
    creationTimestamp: '2026-12-26T04:21:03Z'
    labels: {app: etcd, etcd_cluster: example-etcd-cluster, etcd_node: example-etcd-cluster-fzgs4jw6kx}
    name: example-etcd-cluster-fzgs4jw6kx
    namespace: default
    ownerReferences:
    - {apiVersion: etcd.database.coreos.com/v1beta2, controller: true, kind: EtcdCluster, name: example-etcd-cluster, uid: 0018126a-7a9b-42b1-83d7-86cfcf6e1d85}
    uid: 71ed0de0-532f-4e9f-869f-a8aea7b7dfeb
  spec:
    containers:
    - command: [/usr/local/bin/etcd, --data-dir=/var/etcd/data, --name=example-etcd-cluster-fzgs4jw6kx, '--initial-advertise-peer-urls=http://example-etcd-cluster-fzgs4jw6kx.example-etcd-cluster.default.svc:2380',
        '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://example-etcd-cluster-fzgs4jw6kx.example-etcd-cluster.default.svc:2379',
        '--initial-cluster=example-etcd-cluster-bsz7gv9lsl=http://example-etcd-cluster-bsz7gv9lsl.example-etcd-cluster.default.svc:2380,example-etcd-cluster-ckqpltrc2p=http://example-etcd-cluster-ckqpltrc2p.example-etcd-cluster.default.svc:2380,example-etcd-cluster-fzgs4jw6kx=http://example-etcd-cluster-fzgs4jw6kx.example-etcd-cluster.default.svc:2380',
        --initial-cluster-state=existing]
      image: quay.io/coreos/etcd:v3.2.13
      livenessProbe:
        exec:
          command: [/bin/sh, -ec, ETCDCTL_API=3 etcdctl get foo]
        failureThreshold: 5
        periodSeconds: 10
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      volumeMounts:
      - {mountPath: /var/etcd, name: etcd-data}
    hostname: example-etcd-cluster-fzgs4jw6kx
    nodeName: worker-1
    restartPolicy: Never
    subdomain: example-etcd-cluster
    terminationGracePeriodSeconds: 30
    volumes:
    - emptyDir: {}
      name: etcd-data
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T04:06:03Z', status: 'False', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T04:06:03Z', reason: PodCompleted, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T04:06:03Z', reason: PodCompleted, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.2.13
      name: etcd
      ready: false
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-12-27T04:06:03Z', reason: Completed, startedAt: '2026-12-26T04:21:07Z'}
    phase: Succeeded
    startTime: '2026-12-26T04:21:03Z'
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: d31c9382-ba9a-44cf-8b13-e96254ad6c53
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
  count: 3
  firstTimestamp: '2026-12-27T04:03:53Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: example-etcd-cluster-fzgs4jw6kx, namespace: default, uid: 71ed0de0-532f-4e9f-869f-a8aea7b7dfeb}
  kind: Event
  lastTimestamp: '2026-12-27T04:05:58Z'
  message: 'Liveness probe failed: Error: context deadline exceeded'
  metadata: {creationTimestamp: '2026-12-27T04:03:53Z', name: example-etcd-cluster-fzgs4jw6kx.184313f56b6ee0ed, namespace: default, uid: 69a563e4-540b-4071-a1d7-649f76d8700f}
  reason: Unhealthy
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-27T04:06:01Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: example-etcd-cluster-fzgs4jw6kx, namespace: default, uid: 71ed0de0-532f-4e9f-869f-a8aea7b7dfeb}
  kind: Event
  lastTimestamp: '2026-12-27T04:06:01Z'
  message: Container etcd failed liveness probe
  metadata: {creationTimestamp: '2026-12-27T04:06:01Z', name: example-etcd-cluster-fzgs4jw6kx.18f9bd8b51c8aeb4, namespace: default, uid: bbc11833-743c-413c-be88-0797e0aeeeb6}
  reason: Killing
  type: Normal
kind: List
