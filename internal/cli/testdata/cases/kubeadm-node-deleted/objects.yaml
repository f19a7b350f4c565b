apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://10.30.0.179:2379', kubernetes.io/config.hash: cd590dae0f692213850deb5d55c9f371, kubernetes.io/config.mirror: cd590dae0f692213850deb5d55c9f371,
      kubernetes.io/config.source: file}
    creationTimestamp: '2026-02-25T10:00:00Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-cp-1
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: cp-1, uid: c4468fc4-883e-46e8-83e1-ad87c2dc48ba}
    uid: ba41f0cb-e0eb-4670-9227-fce7973a2beb
  spec:
    containers:
    - command: [etcd, '--advertise-client-urls=https://10.30.0.179:2379', --cert-file=/etc/kubernetes/pki/etcd/server.crt, --client-cert-auth=true, --data-dir=/var/lib/etcd,
        '--initial-advertise-peer-urls=https://10.30.0.179:2380', '--initial-cluster=cp-1=https://10.30.0.179:2380', --key-file=/etc/kubernetes/pki/etcd/server.key,
        '--listen-client-urls=https://127.0.0.1:2379,https://10.30.0.179:2379', '--listen-metrics-urls=http://127.0.0.1:2381', '--listen-peer-urls=https://10.30.0.179:2380',
        --name=cp-1, --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt, --peer-key-file=/etc/kubernetes/pki/etcd/peer.key, --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt,
        --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt]
      image: registry.k8s.io/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {host: 127.0.0.1, path: /livez, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 15
      name: etcd
      readinessProbe:
        failureThreshold: 3
        httpGet: {host: 127.0.0.1, path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 1
        timeoutSeconds: 15
      resources:
        requests: {cpu: 100m, memory: 100Mi}
      startupProbe:
        failureThreshold: 24
        httpGet: {host: 127.0.0.1, path: /readyz, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 15
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: etcd-data}
      - {mountPath: /etc/kubernetes/pki/etcd, name: etcd-certs}
    hostNetwork: true
    nodeName: cp-1
    priorityClassName: system-node-critical
    restartPolicy: Always
    securityContext: {}
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, operator: Exists}
    volumes:
    - hostPath: {path: /etc/kubernetes/pki/etcd, type: DirectoryOrCreate}
      name: etcd-certs
    - hostPath: {path: /var/lib/etcd, type: DirectoryOrCreate}
      name: etcd-data
  status:
    conditions:
    - {lastTransitionTime: '2026-02-25T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-02-25T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-02-25T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-02-25T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-02-25T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.k8s.io/etcd:3.5.21-0
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-02-25T10:00:06Z'}
    hostIP: 10.30.0.179
    phase: Running
    podIP: 10.30.0.179
    startTime: '2026-02-25T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://10.30.0.39:2379', kubernetes.io/config.hash: 0c9df85202cb2834f7901c309fca316e, kubernetes.io/config.mirror: 0c9df85202cb2834f7901c309fca316e,
      kubernetes.io/config.source: file}
    creationTimestamp: '2026-02-26T10:00:00Z'
    labels: {component: etcd, tier: control-plane}
    name: etcd-cp-3
    namespace: kube-system
    ownerReferences:
    - {apiVersion: v1, controller: true, kind: Node, name: cp-3, uid: 6c93d069-dbd2-4238-9e7e-974191941ea8}
    uid: 572bc2c6-129b-4d3d-86b7-d4a426357d5d
  spec:
    containers:
    - command: [etcd, '--advertise-client-urls=https://10.30.0.39:2379', --cert-file=/etc/kubernetes/pki/etcd/server.crt, --client-cert-auth=true, --data-dir=/var/lib/etcd,
        '--initial-advertise-peer-urls=https://10.30.0.39:2380', '--initial-cluster=cp-1=https://10.30.0.179:2380,cp-2=https://10.30.0.143:2380,cp-3=https://10.30.0.39:2380',
        --initial-cluster-state=existing, --key-file=/etc/kubernetes/pki/etcd/server.key, '--listen-client-urls=https://127.0.0.1:2379,https://10.30.0.39:2379', '--listen-metrics-urls=http://127.0.0.1:2381',
        '--listen-peer-urls=https://10.30.0.39:2380', --name=cp-3, --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt, --peer-key-file=/etc/kubernetes/pki/etcd/peer.key,
        --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt, --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt]
      image: registry.k8s.io/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {host: 127.0.0.1, path: /livez, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 15
      name: etcd
      readinessProbe:
        failureThreshold: 3
        httpGet: {host: 127.0.0.1, path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 1
        timeoutSeconds: 15
      resources:
        requests: {cpu: 100m, memory: 100Mi}
      startupProbe:
        failureThreshold: 24
        httpGet: {host: 127.0.0.1, path: /readyz, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 15
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: etcd-data}
      - {mountPath: /etc/kubernetes/pki/etcd, name: etcd-certs}
    hostNetwork: true
    nodeName: cp-3
    priorityClassName: system-node-critical
    restartPolicy: Always
    securityContext: {}
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, operator: Exists}
    volumes:
    - hostPath: {path: /etc/kubernetes/pki/etcd, type: DirectoryOrCreate}
      name: etcd-certs
    - hostPath: {path: /var/lib/etcd, type: DirectoryOrCreate}
      name: etcd-data
  status:
    conditions:
    - {lastTransitionTime: '2026-02-26T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-02-26T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-02-26T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-02-26T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-02-26T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.k8s.io/etcd:3.5.21-0
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-02-26T10:00:06Z'}
    hostIP: 10.30.0.39
    phase: Running
    podIP: 10.30.0.39
    startTime: '2026-02-26T10:00:00Z'
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-02-25T10:00:00Z'
    labels: {kubernetes.io/hostname: cp-1, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ''}
    name: cp-1
    uid: c4468fc4-883e-46e8-83e1-ad87c2dc48ba
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.179, type: InternalIP}
    - {address: cp-1, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-02-25T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-02-25T10:00:00Z', name: cp-1, namespace: kube-node-lease, uid: ea895e6a-fa24-4eeb-b686-e81f3ece022d}
  spec: {holderIdentity: cp-1, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-02-25T10:00:00Z'
    labels: {kubernetes.io/hostname: cp-3, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ''}
    name: cp-3
    uid: 6c93d069-dbd2-4238-9e7e-974191941ea8
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.39, type: InternalIP}
    - {address: cp-3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-02-25T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-02-25T10:00:00Z', name: cp-3, namespace: kube-node-lease, uid: e491639e-7a1d-4828-9b9e-8e733e9f2235}
  spec: {holderIdentity: cp-3, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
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
