apiVersion: apps/v1
kind: StatefulSet
metadata: {name: orders-etcd, namespace: orders, uid: 3c73af2d-eb41-4a42-a91d-b58bb13ea2e7, creationTimestamp: '2026-05-16T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: orders-etcd, app.kubernetes.io/name: etcd}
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
status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, currentRevision: orders-etcd-7c9f6b6d5c, updateRevision: orders-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-etcd-0
  namespace: orders
  uid: 0be64668-bf91-462a-a565-0543ee1ae035
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: orders-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: orders-etcd, uid: 3c73af2d-eb41-4a42-a91d-b58bb13ea2e7, controller: true}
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
    persistentVolumeClaim: {claimName: data-orders-etcd-0}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-etcd-1
  namespace: orders
  uid: 92bc1ff1-ffa6-41d2-a241-723f4f02a1f4
  creationTimestamp: '2026-11-03T09:30:00Z'
  deletionTimestamp: '2026-12-14T04:23:30Z'
  labels: {controller-revision-hash: orders-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: orders-etcd, uid: 3c73af2d-eb41-4a42-a91d-b58bb13ea2e7, controller: true}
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
    persistentVolumeClaim: {claimName: data-orders-etcd-1}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T04:18:00Z', status: 'False', type: Ready}
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-etcd-2
  namespace: orders
  uid: 84012457-71ed-4184-ad4e-c48f6035fe35
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: orders-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: orders-etcd, uid: 3c73af2d-eb41-4a42-a91d-b58bb13ea2e7, controller: true}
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
    persistentVolumeClaim: {claimName: data-orders-etcd-2}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-orders-etcd-0, namespace: orders, uid: 19789363-adc3-4469-a578-48b1e4ce15e4, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-19789363-adc3-4469-a578-48b1e4ce15e4
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-19789363-adc3-4469-a578-48b1e4ce15e4, uid: 118c2401-21b8-418b-a316-67f938023a87, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-orders-etcd-1, namespace: orders, uid: e775c713-7e0d-4b0d-af10-cbd03b5eb26c, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-e775c713-7e0d-4b0d-af10-cbd03b5eb26c
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-e775c713-7e0d-4b0d-af10-cbd03b5eb26c, uid: e0829d41-a730-464d-a4d7-086780934238, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-orders-etcd-2, namespace: orders, uid: 486ce9e5-955a-4e78-a4bf-f50c10c1a1b8, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-486ce9e5-955a-4e78-a4bf-f50c10c1a1b8
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-486ce9e5-955a-4e78-a4bf-f50c10c1a1b8, uid: 79d2dbb8-0b8e-4157-a21b-93500a21314b, creationTimestamp: '2026-05-16T09:30:00Z'}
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
spec:
  taints:
  - {effect: NoSchedule, key: node.kubernetes.io/unreachable, timeAdded: '2026-12-14T04:18:00Z'}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, timeAdded: '2026-12-14T04:18:00Z'}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T04:17:20Z', lastTransitionTime: '2026-12-14T04:18:00Z', status: Unknown, type: Ready}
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
metadata: {name: orders-etcd-1.000005f15379b342, namespace: orders, uid: 8ed9c3b9-116d-4efc-a6b7-c24e4aed196e, creationTimestamp: '2026-12-14T04:23:00Z'}
involvedObject: {kind: Pod, name: orders-etcd-1, namespace: orders, uid: 92bc1ff1-ffa6-41d2-a241-723f4f02a1f4}
type: Normal
reason: TaintManagerEviction
message: Marking for deletion Pod orders/orders-etcd-1
firstTimestamp: '2026-12-14T04:23:00Z'
lastTimestamp: '2026-12-14T04:23:00Z'
---
apiVersion: v1
kind: Event
metadata: {name: worker-a1.000019a988d38323, namespace: default, uid: 29fa3785-f2ff-414f-a2fc-37460e4ec6af, creationTimestamp: '2026-12-14T09:29:40Z'}
involvedObject: {kind: Node, name: worker-a1, uid: fb76ddb1-3470-4960-a203-8f3b25d8a5d4}
type: Normal
reason: Starting
message: Updated Node Allocatable limit across pods
firstTimestamp: '2026-12-14T09:29:40Z'
lastTimestamp: '2026-12-14T09:29:40Z'
