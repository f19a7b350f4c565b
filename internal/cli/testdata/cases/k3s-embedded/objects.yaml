apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {etcd.k3s.cattle.io/node-address: 10.30.0.127, etcd.k3s.cattle.io/node-name: k3s-a-90fdbd46}
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: k3s-a, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true', node.kubernetes.io/instance-type: k3s}
    name: k3s-a
    uid: 6cc486e6-3f96-470c-82a7-94608628bd54
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.127, type: InternalIP}
    - {address: k3s-a, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:20Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: Node is a voting member of the etcd cluster, reason: MemberNotLearner,
      status: 'True', type: EtcdIsVoter}
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: k3s-a, namespace: kube-node-lease, uid: a967e1cf-7efb-48ad-90fa-2ca489b087e8}
  spec: {holderIdentity: k3s-a, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {etcd.k3s.cattle.io/node-address: 10.30.0.180, etcd.k3s.cattle.io/node-name: k3s-b-aa32ef2b}
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: k3s-b, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true', node.kubernetes.io/instance-type: k3s}
    name: k3s-b
    uid: 33d81315-0c2d-4e7d-8228-c48c4790e4dd
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.180, type: InternalIP}
    - {address: k3s-b, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:20Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: Node is a voting member of the etcd cluster, reason: MemberNotLearner,
      status: 'True', type: EtcdIsVoter}
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: k3s-b, namespace: kube-node-lease, uid: 77cc22da-2578-4ec3-970a-bc5b58a99d65}
  spec: {holderIdentity: k3s-b, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {etcd.k3s.cattle.io/node-address: 10.30.0.84, etcd.k3s.cattle.io/node-name: k3s-c-e14a0d6e}
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: k3s-c, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: 'true', node-role.kubernetes.io/etcd: 'true', node.kubernetes.io/instance-type: k3s}
    name: k3s-c
    uid: 91f9fbde-7b0d-4f32-96dc-42c4b22179c8
  spec:
    taints:
    - {effect: NoSchedule, key: node.kubernetes.io/unreachable, timeAdded: '2026-12-22T07:00:00Z'}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, timeAdded: '2026-12-22T07:00:00Z'}
  status:
    addresses:
    - {address: 10.30.0.84, type: InternalIP}
    - {address: k3s-c, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:20Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: Node is a voting member of the etcd cluster, reason: MemberNotLearner,
      status: 'True', type: EtcdIsVoter}
    - {lastHeartbeatTime: '2026-12-22T06:59:15Z', lastTransitionTime: '2026-12-22T07:00:00Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown,
      status: Unknown, type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: k3s-c, namespace: kube-node-lease, uid: 31686da2-61f0-4ac1-b25c-026810e0067b}
  spec: {holderIdentity: k3s-c, leaseDurationSeconds: 40, renewTime: '2026-12-22T06:59:15.315200Z'}
