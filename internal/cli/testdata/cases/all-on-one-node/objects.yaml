apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-07-25T10:00:00Z'
    generation: 1
    labels: {app: etcd}
    name: etcd
    namespace: cluster-7fk2
    uid: 845e2aa0-fdd4-4e76-a199-0d8f47b8fd9f
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app: etcd}
    serviceName: etcd-headless
    template:
      metadata:
        labels: {app: etcd}
      spec:
        containers:
        - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
            '--advertise-client-urls=http://$(POD_NAME).etcd-headless.cluster-7fk2.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd-headless.cluster-7fk2.svc:2380',
            '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.cluster-7fk2.svc:2380,etcd-1=http://etcd-1.etcd-headless.cluster-7fk2.svc:2380,etcd-2=http://etcd-2.etcd-headless.cluster-7fk2.svc:2380',
            --initial-cluster-state=new]
          command: [etcd]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: quay.io/coreos/etcd:v3.5.21
          livenessProbe:
            failureThreshold: 8
            httpGet: {path: /livez, port: 2381, scheme: HTTP}
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 5
          name: etcd
          ports:
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          readinessProbe:
            failureThreshold: 3
            httpGet: {path: /readyz, port: 2381, scheme: HTTP}
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            limits: {memory: 4Gi}
            requests: {memory: 1Gi}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/run/etcd, name: data}
        restartPolicy: Always
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate: {partition: 0}
      type: RollingUpdate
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
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-e974cce5d7, observedGeneration: 1, readyReplicas: 3, replicas: 3, updateRevision: etcd-e974cce5d7,
    updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-13T10:00:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-e974cce5d7, statefulset.kubernetes.io/pod-name: etcd-0}
    name: etcd-0
    namespace: cluster-7fk2
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 845e2aa0-fdd4-4e76-a199-0d8f47b8fd9f}
    uid: 5cb48e90-02cc-40a4-9765-462f888fd2ba
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).etcd-headless.cluster-7fk2.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd-headless.cluster-7fk2.svc:2380',
        '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.cluster-7fk2.svc:2380,etcd-1=http://etcd-1.etcd-headless.cluster-7fk2.svc:2380,etcd-2=http://etcd-2.etcd-headless.cluster-7fk2.svc:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      resources:
        limits: {memory: 4Gi}
        requests: {memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-0
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {}
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-13T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-13T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-13T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-13T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-13T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-13T10:00:06Z'}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.18.2
    startTime: '2026-12-13T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-13T10:00:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-e974cce5d7, statefulset.kubernetes.io/pod-name: etcd-1}
    name: etcd-1
    namespace: cluster-7fk2
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 845e2aa0-fdd4-4e76-a199-0d8f47b8fd9f}
    uid: 1e9f8d7e-ad90-4ee0-8e21-861c197286cb
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).etcd-headless.cluster-7fk2.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd-headless.cluster-7fk2.svc:2380',
        '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.cluster-7fk2.svc:2380,etcd-1=http://etcd-1.etcd-headless.cluster-7fk2.svc:2380,etcd-2=http://etcd-2.etcd-headless.cluster-7fk2.svc:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      resources:
        limits: {memory: 4Gi}
        requests: {memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {}
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-13T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-13T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-13T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-13T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-13T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-13T10:00:06Z'}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.68.4
    startTime: '2026-12-13T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-13T10:00:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-e974cce5d7, statefulset.kubernetes.io/pod-name: etcd-2}
    name: etcd-2
    namespace: cluster-7fk2
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 845e2aa0-fdd4-4e76-a199-0d8f47b8fd9f}
    uid: e6631cc7-8579-402b-bf8f-af0f7e24a92f
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/run/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380', '--listen-metrics-urls=http://0.0.0.0:2381',
        '--advertise-client-urls=http://$(POD_NAME).etcd-headless.cluster-7fk2.svc:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd-headless.cluster-7fk2.svc:2380',
        '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.cluster-7fk2.svc:2380,etcd-1=http://etcd-1.etcd-headless.cluster-7fk2.svc:2380,etcd-2=http://etcd-2.etcd-headless.cluster-7fk2.svc:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 5
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      resources:
        limits: {memory: 4Gi}
        requests: {memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-2
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {}
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-13T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-13T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-13T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-13T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-13T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-13T10:00:06Z'}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.126.21
    startTime: '2026-12-13T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-0
    namespace: cluster-7fk2
    uid: 846e7356-3937-4a12-b467-f67bd0e34468
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-846e7356-3937-4a12-b467-f67bd0e34468
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-1
    namespace: cluster-7fk2
    uid: 164d663a-bd9c-4551-bb39-6307b1bc7712
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-164d663a-bd9c-4551-bb39-6307b1bc7712
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-etcd-2
    namespace: cluster-7fk2
    uid: a3c11368-35ff-4761-8f1e-a3fffd454249
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-a3c11368-35ff-4761-8f1e-a3fffd454249
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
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
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: 2037447b-22ee-4b68-a799-9f98753ded79
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.11, type: InternalIP}
    - {address: worker-2, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-2, namespace: kube-node-lease, uid: fc910d51-a271-481f-8c18-99df2b6f41dc}
  spec: {holderIdentity: worker-2, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: 58f6a26a-caca-4119-8229-085ec0dc86d7
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.75, type: InternalIP}
    - {address: worker-3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-3, namespace: kube-node-lease, uid: e353d268-25d3-4717-bc8e-545deaf930c5}
  spec: {holderIdentity: worker-3, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
