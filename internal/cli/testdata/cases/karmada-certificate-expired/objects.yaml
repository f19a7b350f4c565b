apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: d4774722-e54d-4410-b2ad-58a2c168a187
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.21, type: InternalIP}
    - {address: worker-1, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-1, namespace: kube-node-lease, uid: 90093425-2f3b-4662-a44c-d5bd38dba547}
  spec: {holderIdentity: worker-1, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: c8f2ed49-2525-4739-bba3-b19a4160129e
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.22, type: InternalIP}
    - {address: worker-2, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-2, namespace: kube-node-lease, uid: e0eb5540-0ce1-476e-851c-20955b5a8183}
  spec: {holderIdentity: worker-2, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: 4d98c919-f1d1-49a1-a459-2f286d604d61
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.23, type: InternalIP}
    - {address: worker-3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-3, namespace: kube-node-lease, uid: 60880bf7-3540-4f6d-b30a-2ffefda14463}
  spec: {holderIdentity: worker-3, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2025-12-25T10:00:00Z'
    generation: 1
    labels: {app: etcd}
    name: etcd
    namespace: karmada-system
    uid: 57179adc-9fa0-4a7c-b1f8-811b9915789b
  spec:
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels: {app: etcd}
    serviceName: etcd-headless
    template:
      metadata:
        labels: {app: etcd}
      spec:
        containers:
        - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=https://0.0.0.0:2379', '--advertise-client-urls=https://$(NAME).etcd-headless.karmada-system.svc.cluster.local:2379',
            '--listen-peer-urls=http://0.0.0.0:2380', '--initial-advertise-peer-urls=http://$(NAME).etcd-headless.karmada-system.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new,
            '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.karmada-system.svc.cluster.local:2380', --client-cert-auth=true, --cert-file=/pki/etcd-server.crt, --key-file=/pki/etcd-server.key, --trusted-ca-file=/pki/etcd-ca.crt]
          env:
          - name: NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: registry.k8s.io/etcd:3.5.9-0
          livenessProbe:
            exec:
              command: [/bin/sh, -ec, 'etcdctl get /registry --prefix --keys-only --endpoints https://127.0.0.1:2379 --cacert /pki/etcd-ca.crt --cert /pki/etcd-server.crt --key /pki/etcd-server.key']
            failureThreshold: 3
            initialDelaySeconds: 600
            periodSeconds: 60
            successThreshold: 1
            timeoutSeconds: 10
          name: etcd
          ports:
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/lib/etcd, name: data}
          - {mountPath: /pki, name: certs}
        terminationGracePeriodSeconds: 30
        volumes:
        - name: certs
          secret: {secretName: karmada-cert}
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: standard
        volumeMode: Filesystem
  status: {availableReplicas: 1, currentReplicas: 1, currentRevision: etcd-c38cbd92fc, observedGeneration: 1, readyReplicas: 1, replicas: 1, updateRevision: etcd-c38cbd92fc, updatedReplicas: 1}
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: '2025-12-25T10:00:00Z'
    labels: {app: etcd}
    name: etcd-headless
    namespace: karmada-system
    uid: 54a5b345-1958-43b0-b5f3-102ffcce59b5
  spec:
    clusterIP: None
    ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    publishNotReadyAddresses: true
    selector: {app: etcd}
    type: ClusterIP
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-27T10:00:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-c38cbd92fc, statefulset.kubernetes.io/pod-name: etcd-0}
    name: etcd-0
    namespace: karmada-system
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 57179adc-9fa0-4a7c-b1f8-811b9915789b}
    uid: 1e36dba9-bf56-49b7-b6d0-9bacaf598ee3
  spec:
    containers:
    - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=https://0.0.0.0:2379', '--advertise-client-urls=https://$(NAME).etcd-headless.karmada-system.svc.cluster.local:2379',
        '--listen-peer-urls=http://0.0.0.0:2380', '--initial-advertise-peer-urls=http://$(NAME).etcd-headless.karmada-system.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new,
        '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.karmada-system.svc.cluster.local:2380', --client-cert-auth=true, --cert-file=/pki/etcd-server.crt, --key-file=/pki/etcd-server.key, --trusted-ca-file=/pki/etcd-ca.crt]
      env:
      - name: NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: registry.k8s.io/etcd:3.5.9-0
      livenessProbe:
        exec:
          command: [/bin/sh, -ec, 'etcdctl get /registry --prefix --keys-only --endpoints https://127.0.0.1:2379 --cacert /pki/etcd-ca.crt --cert /pki/etcd-server.crt --key /pki/etcd-server.key']
        failureThreshold: 3
        initialDelaySeconds: 600
        periodSeconds: 60
        successThreshold: 1
        timeoutSeconds: 10
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
      - {mountPath: /pki, name: certs}
    hostname: etcd-0
    nodeName: worker-1
    restartPolicy: Always
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: certs
      secret: {secretName: karmada-cert}
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T09:53:32Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-27T09:53:32Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://dce0ea81e720a60d04fe8beb50b260bb1bd7ed33f82ccedb6fe4e074ac681ac2
      image: registry.k8s.io/etcd:3.5.9-0
      imageID: ''
      lastState:
        terminated: {exitCode: 0, finishedAt: '2026-12-27T09:53:20Z', reason: Completed, startedAt: '2026-12-27T09:40:20Z'}
      name: etcd
      ready: true
      restartCount: 221
      started: true
      state:
        running: {startedAt: '2026-12-27T09:53:21Z'}
    hostIP: 10.40.1.21
    phase: Running
    podIP: 10.244.1.17
    startTime: '2026-11-27T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2025-12-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-0
    namespace: karmada-system
    uid: 3dbe3dc5-3197-4956-b09a-e45dc14ffb44
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-1251776e-69c5-4bcc-a3ae-5d0df4be8e32
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  count: 221
  firstTimestamp: '2026-12-25T10:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-0, namespace: karmada-system, uid: 1e36dba9-bf56-49b7-b6d0-9bacaf598ee3}
  kind: Event
  lastTimestamp: '2026-12-27T09:53:19Z'
  message: Container etcd failed liveness probe, will be restarted
  metadata: {creationTimestamp: '2026-12-25T10:00:00Z', name: etcd-0.a4a309a2a1678ee3, namespace: karmada-system, uid: 042ba7e2-2439-49b2-8351-cce460f438d1}
  reason: Killing
  source: {component: kubelet}
  type: Normal
- apiVersion: v1
  count: 663
  firstTimestamp: '2026-12-25T10:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-0, namespace: karmada-system, uid: 1e36dba9-bf56-49b7-b6d0-9bacaf598ee3}
  kind: Event
  lastTimestamp: '2026-12-27T09:53:18Z'
  message: '(combined from similar events): Liveness probe failed: {"level":"warn","ts":"2026-12-27T09:53:18.000200Z","caller":"v3@v3.5.9/retry_interceptor.go:62","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc000382000/127.0.0.1:2379","attempt":0,"error":"rpc
    error: code = DeadlineExceeded desc = latest balancer error: last connection error: connection error: desc = \"transport: authentication handshake failed: x509: certificate has expired or is not yet
    valid: current time 2026-12-27T09:53:17Z is after 2026-12-25T10:00:00Z\""}

    Error: context deadline exceeded

    '
  metadata: {creationTimestamp: '2026-12-25T10:00:00Z', name: etcd-0.1ec920b370d18827, namespace: karmada-system, uid: 97ce6eab-9e37-4634-aa6d-156e3330c70e}
  reason: Unhealthy
  source: {component: kubelet}
  type: Warning
kind: List
