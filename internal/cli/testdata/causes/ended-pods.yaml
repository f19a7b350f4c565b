apiVersion: apps/v1
kind: StatefulSet
metadata: {name: registry-etcd, namespace: platform, uid: d88f2538-80ab-4ce9-a3d0-02cc68dfcc96, creationTimestamp: '2026-05-16T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: OrderedReady
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: registry-etcd, app.kubernetes.io/name: etcd}
  template:
    spec:
      containers:
      - name: etcd
        image: gcr.io/etcd-development/etcd:v3.5.21
        command: [etcd]
        args: [--data-dir=/var/lib/etcd/data]
        readinessProbe:
          httpGet: {path: /health, port: 2381}
        resources:
          limits: {memory: 1Gi}
        volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
  volumeClaimTemplates:
  - metadata: {name: data}
status: {observedGeneration: 1, replicas: 3, currentRevision: registry-etcd-7c9f6b6d5c, updateRevision: registry-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: registry-etcd-0
  namespace: platform
  uid: 70040214-e580-4c69-aa7c-8d0b0d37a84d
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: registry-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: registry-etcd, uid: d88f2538-80ab-4ce9-a3d0-02cc68dfcc96, controller: true}
spec:
  nodeName: worker-a1
  containers:
  - name: etcd
    image: gcr.io/etcd-development/etcd:v3.5.21
    command: [etcd]
    args: [--data-dir=/var/lib/etcd/data]
    readinessProbe:
      httpGet: {path: /health, port: 2381}
    resources:
      limits: {memory: 1Gi}
    volumeMounts:
    - {name: data, mountPath: /var/lib/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-registry-etcd-0}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T08:43:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T08:43:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: registry-etcd-1
  namespace: platform
  uid: d49b7312-84ba-4efa-a21f-3607c4df001d
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: registry-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: registry-etcd, uid: d88f2538-80ab-4ce9-a3d0-02cc68dfcc96, controller: true}
spec:
  nodeName: worker-b1
  containers:
  - name: etcd
    image: gcr.io/etcd-development/etcd:v3.5.21
    command: [etcd]
    args: [--data-dir=/var/lib/etcd/data]
    readinessProbe:
      httpGet: {path: /health, port: 2381}
    resources:
      limits: {memory: 1Gi}
    volumeMounts:
    - {name: data, mountPath: /var/lib/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-registry-etcd-1}
status:
  phase: Succeeded
  reason: Terminated
  message: Pod was terminated in response to imminent node shutdown.
  conditions:
  - {lastTransitionTime: '2026-12-14T08:41:00Z', reason: PodCompleted, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T08:41:00Z', reason: PodCompleted, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-14T08:41:00Z', reason: Completed, startedAt: '2026-11-03T09:30:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: registry-etcd-2
  namespace: platform
  uid: 636ae680-e3e3-44d6-a5c8-27d21ccafa55
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: registry-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: registry-etcd, uid: d88f2538-80ab-4ce9-a3d0-02cc68dfcc96, controller: true}
spec:
  nodeName: worker-c1
  containers:
  - name: etcd
    image: gcr.io/etcd-development/etcd:v3.5.21
    command: [etcd]
    args: [--data-dir=/var/lib/etcd/data]
    readinessProbe:
      httpGet: {path: /health, port: 2381}
    resources:
      limits: {memory: 1Gi}
    volumeMounts:
    - {name: data, mountPath: /var/lib/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-registry-etcd-2}
status:
  phase: Failed
  reason: Evicted
  message: 'The node was low on resource: ephemeral-storage. Threshold quantity: 10143096096, available: 9120412Ki. Container etcd was using 84Ki, request is 0, has larger consumption of ephemeral-storage. '
  conditions:
  - {lastTransitionTime: '2026-12-14T08:43:00Z', reason: PodFailed, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T08:43:00Z', reason: PodFailed, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 0
    state:
      terminated: {exitCode: 137, finishedAt: '2026-12-14T08:43:00Z', reason: Error, startedAt: '2026-11-03T09:30:00Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-registry-etcd-0, namespace: platform, uid: cbfbded1-6915-4006-a30c-08934aceacf5, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-cbfbded1-6915-4006-a30c-08934aceacf5
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-cbfbded1-6915-4006-a30c-08934aceacf5, uid: 37142b66-080d-4b00-a1b4-4d9a59e64e79, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [eu-west-1a]
  persistentVolumeReclaimPolicy: Delete
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-registry-etcd-1, namespace: platform, uid: d220b8db-cbde-451d-a395-f28ab01f61ec, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-d220b8db-cbde-451d-a395-f28ab01f61ec
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-d220b8db-cbde-451d-a395-f28ab01f61ec, uid: 1d54011e-57ac-48a6-a792-973e3037a67a, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [eu-west-1b]
  persistentVolumeReclaimPolicy: Delete
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-registry-etcd-2, namespace: platform, uid: d52e8738-ddd9-4d18-a1da-42ccf4de9f1f, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-d52e8738-ddd9-4d18-a1da-42ccf4de9f1f
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-d52e8738-ddd9-4d18-a1da-42ccf4de9f1f, uid: 40f8aaeb-e1b1-44c7-ab88-a39421332e06, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [eu-west-1c]
  persistentVolumeReclaimPolicy: Delete
---
apiVersion: v1
kind: Node
metadata:
  name: worker-a1
  uid: fb76ddb1-3470-4960-a203-8f3b25d8a5d4
  creationTimestamp: '2026-05-16T09:30:00Z'
  labels: {kubernetes.io/hostname: worker-a1}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:27:50Z', lastTransitionTime: '2026-05-16T09:30:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-b1
  uid: cff17385-92d3-4947-a975-78a67e4eb469
  creationTimestamp: '2026-05-16T09:30:00Z'
  labels: {kubernetes.io/hostname: worker-b1}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:26:16Z', lastTransitionTime: '2026-05-16T09:30:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-c1
  uid: fc084cb6-7437-48f9-a630-ee72c769c26c
  creationTimestamp: '2026-05-16T09:30:00Z'
  labels: {kubernetes.io/hostname: worker-c1}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:29:52Z', lastTransitionTime: '2026-05-16T09:30:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Event
metadata: {name: registry-etcd-2.0000c513f5a964c9, namespace: platform, uid: 40deb494-daf2-4792-a886-d93be17ac85c, creationTimestamp: '2026-12-14T08:43:00Z'}
involvedObject: {kind: Pod, name: registry-etcd-2, namespace: platform, uid: 636ae680-e3e3-44d6-a5c8-27d21ccafa55}
type: Warning
reason: Evicted
message: 'The node was low on resource: ephemeral-storage. Threshold quantity: 10143096096, available: 9120412Ki. Container etcd was using 84Ki, request is 0, has larger consumption of ephemeral-storage. '
firstTimestamp: '2026-12-14T08:43:00Z'
lastTimestamp: '2026-12-14T08:43:00Z'
---
apiVersion: v1
kind: Event
metadata: {name: registry-etcd-0.000008ea11759db9, namespace: platform, uid: c2497bbc-11c1-4340-a2dd-bdf6e6e4bb6e, creationTimestamp: '2026-12-14T08:43:00Z'}
involvedObject: {kind: Pod, name: registry-etcd-0, namespace: platform, uid: 70040214-e580-4c69-aa7c-8d0b0d37a84d}
type: Warning
reason: Unhealthy
message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
firstTimestamp: '2026-12-14T08:43:00Z'
lastTimestamp: '2026-12-14T09:29:56Z'
