apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: cp-a, node-role.kubernetes.io/control-plane: ''}
    name: cp-a
    uid: e07f62db-0ed0-4c3b-9573-80ff9afa64c0
  spec: {}
  status:
    addresses:
    - {address: 10.60.0.21, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: cp-a, namespace: kube-node-lease, uid: 4b525050-6b89-4940-861f-bb6c2200d1c4}
  spec: {holderIdentity: cp-a, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://10.60.0.21:2379', kubernetes.io/config.hash: 7cfa02ae5ed4490d506a50fac5e9be06, kubernetes.io/config.mirror: 7cfa02ae5ed4490d506a50fac5e9be06,
      kubernetes.io/config.source: file}
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-cp-a
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: cp-a, uid: e07f62db-0ed0-4c3b-9573-80ff9afa64c0}
    uid: c1cc77f2-31d6-47b0-a7b2-77ec4a3323d3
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
    uid: f1932015-7ccb-4af4-8044-8b4d0867735a
  spec: {}
  status:
    addresses:
    - {address: 10.60.0.22, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: cp-b, namespace: kube-node-lease, uid: 6ae02676-da62-4d15-b6ac-f80c4ffc568a}
  spec: {holderIdentity: cp-b, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://10.60.0.22:2379', kubernetes.io/config.hash: 75dd080c4838a7776b38ca05d25dc3a1, kubernetes.io/config.mirror: 75dd080c4838a7776b38ca05d25dc3a1,
      kubernetes.io/config.source: file}
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-cp-b
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: cp-b, uid: f1932015-7ccb-4af4-8044-8b4d0867735a}
    uid: 5700157f-7600-4a87-acff-af9797699e70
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
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: cp-c, node-role.kubernetes.io/control-plane: ''}
    name: cp-c
    uid: b628d59d-53ed-4ffa-8151-b42686333ee3
  spec: {}
  status:
    addresses:
    - {address: 10.60.0.23, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: cp-c, namespace: kube-node-lease, uid: 03a32edc-cbc7-406a-8a00-f5eb9d47bfb6}
  spec: {holderIdentity: cp-c, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://10.60.0.23:2379', kubernetes.io/config.hash: 7f4d179293b132444027ad64a6e706ca, kubernetes.io/config.mirror: 7f4d179293b132444027ad64a6e706ca,
      kubernetes.io/config.source: file}
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-cp-c
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: cp-c, uid: b628d59d-53ed-4ffa-8151-b42686333ee3}
    uid: c5816e2d-7b95-4038-8a72-af8289fd9e54
  spec:
    containers:
    - command: [etcd, '--advertise-client-urls=https://10.60.0.23:2379', --cert-file=/etc/kubernetes/pki/etcd/server.crt, --client-cert-auth=true, --data-dir=/var/lib/etcd, '--initial-advertise-peer-urls=https://10.60.0.23:2380',
        '--initial-cluster=cp-a=https://10.60.0.21:2380,cp-b=https://10.60.0.22:2380,cp-c=https://10.60.0.23:2380', --initial-cluster-state=existing, --key-file=/etc/kubernetes/pki/etcd/server.key, '--listen-client-urls=https://127.0.0.1:2379,https://10.60.0.23:2379',
        '--listen-metrics-urls=http://127.0.0.1:2381', '--listen-peer-urls=https://10.60.0.23:2380', --name=cp-c, --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt, --peer-client-cert-auth=true, --peer-key-file=/etc/kubernetes/pki/etcd/peer.key,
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
    nodeName: cp-c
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
    podIP: 10.60.0.23
    startTime: '2026-12-08T14:00:00Z'
kind: List
