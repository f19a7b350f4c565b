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
    creationTimestamp: '2026-06-10T10:00:00Z'
    generation: 1
    labels: {app: etcd}
    name: dcs
    namespace: pg
    uid: 22f2898a-6acf-4b00-af04-c445f8473691
  spec:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app: etcd}
    serviceName: dcs-headless
    template:
      metadata:
        labels: {app: etcd}
      spec:
        containers:
        - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(NAME).dcs-headless.pg.svc.cluster.local:2379', '--listen-peer-urls=http://0.0.0.0:2380',
            '--initial-advertise-peer-urls=http://$(NAME).dcs-headless.pg.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new, '--initial-cluster=dcs-0=http://dcs-0.dcs-headless.pg.svc.cluster.local:2380,dcs-1=http://dcs-1.dcs-headless.pg.svc.cluster.local:2380,dcs-2=http://dcs-2.dcs-headless.pg.svc.cluster.local:2380']
          env:
          - name: NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: registry.k8s.io/etcd:3.5.21-0
          livenessProbe:
            failureThreshold: 8
            httpGet: {path: /livez, port: 2381, scheme: HTTP}
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 15
          name: etcd
          ports:
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          readinessProbe:
            failureThreshold: 3
            httpGet: {path: /readyz, port: 2381, scheme: HTTP}
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 15
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/lib/etcd, name: data}
        terminationGracePeriodSeconds: 30
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: longhorn
        volumeMode: Filesystem
  status: {availableReplicas: 2, currentReplicas: 3, currentRevision: dcs-ae0305a942, observedGeneration: 1, readyReplicas: 2, replicas: 3, updateRevision: dcs-ae0305a942, updatedReplicas: 3}
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    labels: {app: etcd}
    name: dcs-headless
    namespace: pg
    uid: 7b5dedf0-453f-47d8-8eb8-7dfa1cb9023b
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
    labels: {app: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: dcs-ae0305a942, statefulset.kubernetes.io/pod-name: dcs-0}
    name: dcs-0
    namespace: pg
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: dcs, uid: 22f2898a-6acf-4b00-af04-c445f8473691}
    uid: 4af91c1e-a335-4089-835f-680d7fb36be4
  spec:
    containers:
    - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(NAME).dcs-headless.pg.svc.cluster.local:2379', '--listen-peer-urls=http://0.0.0.0:2380',
        '--initial-advertise-peer-urls=http://$(NAME).dcs-headless.pg.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new, '--initial-cluster=dcs-0=http://dcs-0.dcs-headless.pg.svc.cluster.local:2380,dcs-1=http://dcs-1.dcs-headless.pg.svc.cluster.local:2380,dcs-2=http://dcs-2.dcs-headless.pg.svc.cluster.local:2380']
      env:
      - name: NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: registry.k8s.io/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: dcs-0
    nodeName: worker-1
    restartPolicy: Always
    subdomain: dcs-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-dcs-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-27T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-27T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://67641c205f0e1eaec6877d48a7af16469b3c33605d9f18741b537c78412210d5
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: ''
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-27T10:00:04Z'}
    hostIP: 10.40.1.21
    phase: Running
    podIP: 10.244.1.17
    startTime: '2026-11-27T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-dcs-0
    namespace: pg
    uid: 840543ed-5b46-4bbc-9d6f-df97664f272b
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: longhorn
    volumeMode: Filesystem
    volumeName: pvc-165082cb-3c96-4f62-877e-e803960236fa
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-27T10:00:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: dcs-ae0305a942, statefulset.kubernetes.io/pod-name: dcs-1}
    name: dcs-1
    namespace: pg
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: dcs, uid: 22f2898a-6acf-4b00-af04-c445f8473691}
    uid: fd334cc5-b776-45da-839d-fd889fcc14ba
  spec:
    containers:
    - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(NAME).dcs-headless.pg.svc.cluster.local:2379', '--listen-peer-urls=http://0.0.0.0:2380',
        '--initial-advertise-peer-urls=http://$(NAME).dcs-headless.pg.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new, '--initial-cluster=dcs-0=http://dcs-0.dcs-headless.pg.svc.cluster.local:2380,dcs-1=http://dcs-1.dcs-headless.pg.svc.cluster.local:2380,dcs-2=http://dcs-2.dcs-headless.pg.svc.cluster.local:2380']
      env:
      - name: NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: registry.k8s.io/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: dcs-1
    nodeName: worker-2
    restartPolicy: Always
    subdomain: dcs-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-dcs-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T06:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T06:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://31aef9c92a1b1c630f0ac718e022490abcee8ddce82a6fa6e8ee2754bba9cc4d
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: ''
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-27T09:58:20Z', reason: Error, startedAt: '2026-12-27T09:58:18Z'}
      name: etcd
      ready: false
      restartCount: 51
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=dcs-1_pg(fd334cc5-b776-45da-839d-fd889fcc14ba), reason: CrashLoopBackOff}
    hostIP: 10.40.1.22
    phase: Running
    podIP: 10.244.2.17
    startTime: '2026-11-27T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-dcs-1
    namespace: pg
    uid: f7a0d6b4-6cc4-4346-91bb-731a2b3522db
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: longhorn
    volumeMode: Filesystem
    volumeName: pvc-48ffa40d-bb14-4453-9735-c7b1a9c1eb41
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-27T10:00:00Z'
    labels: {app: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: dcs-ae0305a942, statefulset.kubernetes.io/pod-name: dcs-2}
    name: dcs-2
    namespace: pg
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: dcs, uid: 22f2898a-6acf-4b00-af04-c445f8473691}
    uid: 0362ad19-82bf-4231-8d3d-64dd636b0fad
  spec:
    containers:
    - command: [etcd, --name=$(NAME), --data-dir=/var/lib/etcd, '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(NAME).dcs-headless.pg.svc.cluster.local:2379', '--listen-peer-urls=http://0.0.0.0:2380',
        '--initial-advertise-peer-urls=http://$(NAME).dcs-headless.pg.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', --initial-cluster-state=new, '--initial-cluster=dcs-0=http://dcs-0.dcs-headless.pg.svc.cluster.local:2380,dcs-1=http://dcs-1.dcs-headless.pg.svc.cluster.local:2380,dcs-2=http://dcs-2.dcs-headless.pg.svc.cluster.local:2380']
      env:
      - name: NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: registry.k8s.io/etcd:3.5.21-0
      livenessProbe:
        failureThreshold: 8
        httpGet: {path: /livez, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2381, scheme: HTTP}
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: dcs-2
    nodeName: worker-3
    restartPolicy: Always
    subdomain: dcs-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-dcs-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-27T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-27T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://44592bcaaac5d53c3a879b6027a1eada2971e66c454bf47876dca0f95024967c
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: ''
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-27T10:00:04Z'}
    hostIP: 10.40.1.23
    phase: Running
    podIP: 10.244.3.17
    startTime: '2026-11-27T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: etcd}
    name: data-dcs-2
    namespace: pg
    uid: 03163fb3-4e94-4e42-bf53-521f0347c307
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: longhorn
    volumeMode: Filesystem
    volumeName: pvc-ae09f4a3-1ab3-47c5-959d-0508970ded67
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  count: 1020
  firstTimestamp: '2026-12-27T06:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: dcs-1, namespace: pg, uid: fd334cc5-b776-45da-839d-fd889fcc14ba}
  kind: Event
  lastTimestamp: '2026-12-27T09:59:45Z'
  message: Back-off restarting failed container etcd in pod dcs-1_pg(fd334cc5-b776-45da-839d-fd889fcc14ba)
  metadata: {creationTimestamp: '2026-12-27T06:00:00Z', name: dcs-1.9ffeed4202c80590, namespace: pg, uid: a3571ac2-99e3-48ce-9195-ae21c15790c0}
  reason: BackOff
  source: {component: kubelet}
  type: Warning
kind: List
