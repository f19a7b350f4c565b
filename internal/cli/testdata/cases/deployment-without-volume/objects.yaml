apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-08T10:00:00Z'
    labels: {app: etcd, pod-template-hash: 6c9d7b5f48}
    name: etcd-6c9d7b5f48-k2x7p
    namespace: serving
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: ReplicaSet, name: etcd-6c9d7b5f48, uid: 8488514f-eba2-4bea-8fd3-46257592078c}
    uid: 28bc80dd-403f-442a-8dd6-3ffa06928de4
  spec:
    containers:
    - command: [etcd, --listen-client-urls, 'http://0.0.0.0:2379', --advertise-client-urls, 'http://0.0.0.0:2379', --data-dir, /tmp/etcd.data]
      image: quay.io/coreos/etcd:v3.5.4
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /health, port: 2379, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      resources: {}
      terminationMessagePolicy: File
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {}
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-08T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-08T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-08T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-08T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-08T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.4
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-08T10:00:06Z'}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.94.226
    startTime: '2026-11-08T10:00:00Z'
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
