apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: cp-a, node-role.kubernetes.io/control-plane: ''}
    name: cp-a
    uid: c24e11fa-1f3c-4039-b2dd-56bd08502556
  spec: {}
  status:
    addresses:
    - {address: 10.60.0.21, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: cp-a, namespace: kube-node-lease, uid: 4fd18925-b18b-44a1-bbfa-82831bd110b0}
  spec: {holderIdentity: cp-a, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://10.60.0.21:2379', kubernetes.io/config.hash: 73114cd43f69aa275132b30910b89bd5, kubernetes.io/config.mirror: 73114cd43f69aa275132b30910b89bd5,
      kubernetes.io/config.source: file}
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-cp-a
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: cp-a, uid: c24e11fa-1f3c-4039-b2dd-56bd08502556}
    uid: e52ec52a-fece-4da3-85af-74ce1c2137df
  spec:
    containers:
    - command: [etcd, '--advertise-client-urls=https://10.60.0.21:2379', --cert-file=/etc/kubernetes/pki/etcd/server.crt, --client-cert-auth=true, --data-dir=/var/lib/etcd, '--initial-advertise-peer-urls=https://10.60.0.21:2380',
        '--initial-cluster=cp-a=https://10.60.0.21:2380', --key-file=/etc/kubernetes/pki/etcd/server.key, '--listen-client-urls=https://127.0.0.1:2379,https://10.60.0.21:2379', '--listen-metrics-urls=http://127.0.0.1:2381',
        '--listen-peer-urls=https://10.60.0.21:2380', --name=cp-a, --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt, --peer-client-cert-auth=true, --peer-key-file=/etc/kubernetes/pki/etcd/peer.key, --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt,
        --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt]
      image: registry.example/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {host: 127.0.0.1, path: /livez, port: 2381}
        periodSeconds: 10
        timeoutSeconds: 15
      name: etcd
      readinessProbe:
        failureThreshold: 3
        httpGet: {host: 127.0.0.1, path: /readyz, port: 2381}
        periodSeconds: 1
        timeoutSeconds: 15
      startupProbe:
        failureThreshold: 24
        httpGet: {host: 127.0.0.1, path: /readyz, port: 2381}
        periodSeconds: 10
        timeoutSeconds: 15
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: etcd-data}
      - {mountPath: /etc/kubernetes/pki/etcd, name: etcd-certs}
    hostNetwork: true
    nodeName: cp-a
    restartPolicy: Always
    volumes:
    - hostPath: {path: /var/lib/etcd}
      name: etcd-data
    - hostPath: {path: /etc/kubernetes/pki/etcd}
      name: etcd-certs
  status:
    conditions:
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-08T14:01:05Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-08T14:01:05Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/etcd:3.5.21-0
      imageID: ''
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-08T14:00:03Z'}
    phase: Running
    podIP: 10.60.0.21
    startTime: '2026-12-08T14:00:00Z'
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: cp-b, node-role.kubernetes.io/control-plane: ''}
    name: cp-b
    uid: d5eff490-ebfb-4e5f-ab9b-b8d195a046a6
  spec: {}
  status:
    addresses:
    - {address: 10.60.0.22, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: cp-b, namespace: kube-node-lease, uid: 692a92e8-4147-446f-9651-cd1ec85b93ff}
  spec: {holderIdentity: cp-b, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://10.60.0.22:2379', kubernetes.io/config.hash: 628e031ec6ebee7f485ff3e24e66cc57, kubernetes.io/config.mirror: 628e031ec6ebee7f485ff3e24e66cc57,
      kubernetes.io/config.source: file}
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-cp-b
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: cp-b, uid: d5eff490-ebfb-4e5f-ab9b-b8d195a046a6}
    uid: b84a6e56-3db4-4f25-ace9-a85b642c2ca7
  spec:
    containers:
    - command: [etcd, '--advertise-client-urls=https://10.60.0.22:2379', --cert-file=/etc/kubernetes/pki/etcd/server.crt, --client-cert-auth=true, --data-dir=/var/lib/etcd, '--initial-advertise-peer-urls=https://10.60.0.22:2380',
        '--initial-cluster=cp-a=https://10.60.0.21:2380,cp-b=https://10.60.0.22:2380', --initial-cluster-state=existing, --key-file=/etc/kubernetes/pki/etcd/server.key, '--listen-client-urls=https://127.0.0.1:2379,https://10.60.0.22:2379',
        '--listen-metrics-urls=http://127.0.0.1:2381', '--listen-peer-urls=https://10.60.0.22:2380', --name=cp-b, --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt, --peer-client-cert-auth=true, --peer-key-file=/etc/kubernetes/pki/etcd/peer.key,
        --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt, --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt]
      image: registry.example/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {host: 127.0.0.1, path: /livez, port: 2381}
        periodSeconds: 10
        timeoutSeconds: 15
      name: etcd
      readinessProbe:
        failureThreshold: 3
        httpGet: {host: 127.0.0.1, path: /readyz, port: 2381}
        periodSeconds: 1
        timeoutSeconds: 15
      startupProbe:
        failureThreshold: 24
        httpGet: {host: 127.0.0.1, path: /readyz, port: 2381}
        periodSeconds: 10
        timeoutSeconds: 15
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: etcd-data}
      - {mountPath: /etc/kubernetes/pki/etcd, name: etcd-certs}
    hostNetwork: true
    nodeName: cp-b
    restartPolicy: Always
    volumes:
    - hostPath: {path: /var/lib/etcd}
      name: etcd-data
    - hostPath: {path: /etc/kubernetes/pki/etcd}
      name: etcd-certs
  status:
    conditions:
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-08T14:01:05Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-08T14:01:05Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/etcd:3.5.21-0
      imageID: ''
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-08T14:00:03Z'}
    phase: Running
    podIP: 10.60.0.22
    startTime: '2026-12-08T14:00:00Z'
kind: List
