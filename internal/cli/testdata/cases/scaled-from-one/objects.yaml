apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-a}
    name: node-a
    uid: 59f13637-357f-4787-a67d-133397ecae5b
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.11, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-a, namespace: kube-node-lease, uid: 859681ef-c667-45b8-904c-6736afa2520a}
  spec: {holderIdentity: node-a, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-b}
    name: node-b
    uid: f1fe27a0-720d-429f-b90f-fc3d2e6edf72
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.12, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-b, namespace: kube-node-lease, uid: dd1fb135-c8b2-45ea-92c9-0f9a7dec0cf0}
  spec: {holderIdentity: node-b, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-c}
    name: node-c
    uid: dd90f105-29b7-4b96-b2a0-1cfc71d7d491
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.13, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-c, namespace: kube-node-lease, uid: 77f13913-e2d1-419e-9d6b-be637b9390b2}
  spec: {holderIdentity: node-c, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations: {}
    creationTimestamp: '2026-09-29T14:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd}
    name: kv
    namespace: conf
    uid: 52a69a55-7646-4d95-baff-538f126c9d53
  spec:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd}
    serviceName: kv-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd}
      spec:
        containers:
        - command: [etcd, --name=$(MY_POD_NAME), --data-dir=/var/lib/etcd/data, '--advertise-client-urls=http://$(MY_POD_NAME).kv-headless.conf.svc.cluster.local:2379', '--listen-client-urls=http://0.0.0.0:2379',
            '--initial-advertise-peer-urls=http://$(MY_POD_NAME).kv-headless.conf.svc.cluster.local:2380', '--listen-peer-urls=http://0.0.0.0:2380', --initial-cluster-state=new, '--initial-cluster=kv-0=http://kv-0.kv-headless.conf.svc.cluster.local:2380']
          env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {fieldPath: metadata.name}
          image: registry.example/etcd:v3.6.5
          name: etcd
          ports:
          - {containerPort: 2379, name: client}
          - {containerPort: 2380, name: peer}
          readinessProbe:
            failureThreshold: 3
            httpGet: {path: /readyz, port: 2379}
            periodSeconds: 10
          volumeMounts:
          - {mountPath: /var/lib/etcd, name: data}
        terminationGracePeriodSeconds: 30
        volumes: []
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: standard
        volumeMode: Filesystem
  status: {availableReplicas: 1, currentReplicas: 3, currentRevision: kv-6c9d7f5b84, observedGeneration: 1, readyReplicas: 1, replicas: 3, updateRevision: kv-6c9d7f5b84, updatedReplicas: 3}
- apiVersion: v1
  kind: Service
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: kv-headless, namespace: conf, uid: 9b773c4d-d64e-421a-9c2d-157beca19db0}
  spec:
    clusterIP: None
    ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    publishNotReadyAddresses: true
    selector: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-09-29T14:00:00Z'
    labels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd}
    name: data-kv-0
    namespace: conf
    uid: 47924300-83f4-4209-92c5-9b213e7b0288
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-47924300-83f4-4209-92c5-9b213e7b0288
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: pvc-47924300-83f4-4209-92c5-9b213e7b0288, uid: 4e8249d7-e89b-4c8f-9f04-ba23a7da7843}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-kv-0, namespace: conf, uid: 47924300-83f4-4209-92c5-9b213e7b0288}
    csi: {driver: disk.csi.example, volumeHandle: pvc-47924300-83f4-4209-92c5-9b213e7b0288}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd, controller-revision-hash: kv-6c9d7f5b84, statefulset.kubernetes.io/pod-name: kv-0}
    name: kv-0
    namespace: conf
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: kv, uid: 52a69a55-7646-4d95-baff-538f126c9d53}
    uid: 58fe3c7b-be4b-44c1-89fe-337884e22862
  spec:
    containers:
    - command: [etcd, --name=$(MY_POD_NAME), --data-dir=/var/lib/etcd/data, '--advertise-client-urls=http://$(MY_POD_NAME).kv-headless.conf.svc.cluster.local:2379', '--listen-client-urls=http://0.0.0.0:2379',
        '--initial-advertise-peer-urls=http://$(MY_POD_NAME).kv-headless.conf.svc.cluster.local:2380', '--listen-peer-urls=http://0.0.0.0:2380', --initial-cluster-state=new, '--initial-cluster=kv-0=http://kv-0.kv-headless.conf.svc.cluster.local:2380']
      env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      image: registry.example/etcd:v3.6.5
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2379}
        periodSeconds: 10
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: kv-0
    nodeName: node-a
    restartPolicy: Always
    subdomain: kv-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-kv-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-08T14:01:05Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-08T14:01:05Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/etcd:v3.6.5
      imageID: ''
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-08T14:00:03Z'}
    phase: Running
    podIP: 10.244.1.17
    startTime: '2026-12-08T14:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-12-28T13:35:00Z'
    labels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd}
    name: data-kv-1
    namespace: conf
    uid: d99378c3-2bd3-41ee-891a-cc9d5856ccd3
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-d99378c3-2bd3-41ee-891a-cc9d5856ccd3
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-12-28T13:35:00Z', name: pvc-d99378c3-2bd3-41ee-891a-cc9d5856ccd3, uid: 5f700c4a-6932-4c29-8423-1c97618b8112}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-kv-1, namespace: conf, uid: d99378c3-2bd3-41ee-891a-cc9d5856ccd3}
    csi: {driver: disk.csi.example, volumeHandle: pvc-d99378c3-2bd3-41ee-891a-cc9d5856ccd3}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T13:35:00Z'
    labels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd, controller-revision-hash: kv-6c9d7f5b84, statefulset.kubernetes.io/pod-name: kv-1}
    name: kv-1
    namespace: conf
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: kv, uid: 52a69a55-7646-4d95-baff-538f126c9d53}
    uid: d60be515-697c-484e-abc4-ac22445c9c50
  spec:
    containers:
    - command: [etcd, --name=$(MY_POD_NAME), --data-dir=/var/lib/etcd/data, '--advertise-client-urls=http://$(MY_POD_NAME).kv-headless.conf.svc.cluster.local:2379', '--listen-client-urls=http://0.0.0.0:2379',
        '--initial-advertise-peer-urls=http://$(MY_POD_NAME).kv-headless.conf.svc.cluster.local:2380', '--listen-peer-urls=http://0.0.0.0:2380', --initial-cluster-state=new, '--initial-cluster=kv-0=http://kv-0.kv-headless.conf.svc.cluster.local:2380']
      env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      image: registry.example/etcd:v3.6.5
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2379}
        periodSeconds: 10
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: kv-1
    nodeName: node-b
    restartPolicy: Always
    subdomain: kv-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-kv-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-28T13:35:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/etcd:v3.6.5
      imageID: ''
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-28T13:58:23Z', reason: Error, startedAt: '2026-12-28T13:58:20Z'}
      name: etcd
      ready: false
      restartCount: 9
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd, reason: CrashLoopBackOff}
    phase: Running
    podIP: 10.244.2.17
    startTime: '2026-12-28T13:35:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-12-28T13:35:00Z'
    labels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd}
    name: data-kv-2
    namespace: conf
    uid: b6755595-c07a-4f7a-ae35-e9c498c3e56c
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-b6755595-c07a-4f7a-ae35-e9c498c3e56c
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-12-28T13:35:00Z', name: pvc-b6755595-c07a-4f7a-ae35-e9c498c3e56c, uid: 185b904d-0b6a-45e4-a163-918f5783e86a}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-kv-2, namespace: conf, uid: b6755595-c07a-4f7a-ae35-e9c498c3e56c}
    csi: {driver: disk.csi.example, volumeHandle: pvc-b6755595-c07a-4f7a-ae35-e9c498c3e56c}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T13:35:00Z'
    labels: {app.kubernetes.io/instance: kv, app.kubernetes.io/name: etcd, controller-revision-hash: kv-6c9d7f5b84, statefulset.kubernetes.io/pod-name: kv-2}
    name: kv-2
    namespace: conf
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: kv, uid: 52a69a55-7646-4d95-baff-538f126c9d53}
    uid: c0bf63da-6d73-4cea-bd49-0b55e8d7c321
  spec:
    containers:
    - command: [etcd, --name=$(MY_POD_NAME), --data-dir=/var/lib/etcd/data, '--advertise-client-urls=http://$(MY_POD_NAME).kv-headless.conf.svc.cluster.local:2379', '--listen-client-urls=http://0.0.0.0:2379',
        '--initial-advertise-peer-urls=http://$(MY_POD_NAME).kv-headless.conf.svc.cluster.local:2380', '--listen-peer-urls=http://0.0.0.0:2380', --initial-cluster-state=new, '--initial-cluster=kv-0=http://kv-0.kv-headless.conf.svc.cluster.local:2380']
      env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      image: registry.example/etcd:v3.6.5
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /readyz, port: 2379}
        periodSeconds: 10
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
    hostname: kv-2
    nodeName: node-c
    restartPolicy: Always
    subdomain: kv-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-kv-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-28T13:35:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-28T13:35:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/etcd:v3.6.5
      imageID: ''
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-28T13:58:23Z', reason: Error, startedAt: '2026-12-28T13:58:20Z'}
      name: etcd
      ready: false
      restartCount: 9
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd, reason: CrashLoopBackOff}
    phase: Running
    podIP: 10.244.3.17
    startTime: '2026-12-28T13:35:00Z'
- apiVersion: v1
  count: 20
  firstTimestamp: '2026-12-28T13:35:20Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-1, namespace: conf, uid: d60be515-697c-484e-abc4-ac22445c9c50}
  kind: Event
  lastTimestamp: '2026-12-28T13:59:45Z'
  message: Back-off restarting failed container etcd in pod kv-1
  metadata: {creationTimestamp: '2026-12-28T13:35:20Z', name: kv-1.71a48eb89d642ba7, namespace: conf, uid: 1d1c2661-b8de-4eb6-abf8-054e79df8c29}
  reason: BackOff
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 20
  firstTimestamp: '2026-12-28T13:35:20Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-2, namespace: conf, uid: c0bf63da-6d73-4cea-bd49-0b55e8d7c321}
  kind: Event
  lastTimestamp: '2026-12-28T13:59:45Z'
  message: Back-off restarting failed container etcd in pod kv-2
  metadata: {creationTimestamp: '2026-12-28T13:35:20Z', name: kv-2.58e1e01cff8d68fb, namespace: conf, uid: 1cd9b0c3-6529-470d-b82e-d53b5eadb375}
  reason: BackOff
  source: {component: kubelet}
  type: Warning
kind: List
