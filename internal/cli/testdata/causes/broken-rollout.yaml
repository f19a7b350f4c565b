apiVersion: apps/v1
kind: StatefulSet
metadata: {name: payments-etcd, namespace: payments, uid: fffe9456-14ae-4e3c-aa8b-599f93aecb97, creationTimestamp: '2026-05-16T09:30:00Z', generation: 7}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: payments-etcd, app.kubernetes.io/name: etcd}
  template:
    spec:
      containers:
      - name: etcd
        image: registry.example.com/infra/etcd:3.6.4-hardened
        command: [etcd]
        args: [--data-dir=/var/lib/etcd/data]
        resources:
          limits: {memory: 1Gi}
        volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
  volumeClaimTemplates:
  - metadata: {name: data}
status: {observedGeneration: 7, replicas: 3, readyReplicas: 2, currentRevision: payments-etcd-6d5f8c7b94, updateRevision: payments-etcd-85c9d74f6b}
---
apiVersion: v1
kind: Pod
metadata:
  name: payments-etcd-0
  namespace: payments
  uid: 1415910b-88f6-49a2-aa3a-f93c016deb46
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: payments-etcd-6d5f8c7b94}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: payments-etcd, uid: fffe9456-14ae-4e3c-aa8b-599f93aecb97, controller: true}
spec:
  nodeName: worker-a1
  containers:
  - name: etcd
    image: registry.example.com/infra/etcd:3.5.21
    command: [etcd]
    args: [--data-dir=/var/lib/etcd/data]
    resources:
      limits: {memory: 1Gi}
    volumeMounts:
    - {name: data, mountPath: /var/lib/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-payments-etcd-0}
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
  name: payments-etcd-1
  namespace: payments
  uid: 5c837de1-8f16-42f6-a5b9-45b6cca4c2d8
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: payments-etcd-6d5f8c7b94}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: payments-etcd, uid: fffe9456-14ae-4e3c-aa8b-599f93aecb97, controller: true}
spec:
  nodeName: worker-b1
  containers:
  - name: etcd
    image: registry.example.com/infra/etcd:3.5.21
    command: [etcd]
    args: [--data-dir=/var/lib/etcd/data]
    resources:
      limits: {memory: 1Gi}
    volumeMounts:
    - {name: data, mountPath: /var/lib/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-payments-etcd-1}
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
  name: payments-etcd-2
  namespace: payments
  uid: b6b61650-2afe-4d99-a5f3-988e32ec85c6
  creationTimestamp: '2026-12-14T09:25:40Z'
  labels: {controller-revision-hash: payments-etcd-85c9d74f6b}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: payments-etcd, uid: fffe9456-14ae-4e3c-aa8b-599f93aecb97, controller: true}
spec:
  nodeName: worker-c1
  containers:
  - name: etcd
    image: registry.example.com/infra/etcd:3.6.4-hardened
    command: [etcd]
    args: [--data-dir=/var/lib/etcd/data]
    resources:
      limits: {memory: 1Gi}
    volumeMounts:
    - {name: data, mountPath: /var/lib/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-payments-etcd-2}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T09:29:39Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T09:29:39Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 4
    state:
      waiting: {message: back-off 1m20s restarting failed container=etcd pod=payments-etcd-2_payments(b6b61650-2afe-4d99-a5f3-988e32ec85c6), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 2, finishedAt: '2026-12-14T09:29:39Z', message: 'flag provided but not defined: -enable-v2

          ', reason: Error, startedAt: '2026-12-14T09:29:39Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-payments-etcd-0, namespace: payments, uid: 99a24176-1774-4c4e-a8ea-7214dac68b73, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-99a24176-1774-4c4e-a8ea-7214dac68b73
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-99a24176-1774-4c4e-a8ea-7214dac68b73, uid: d45baa89-73e6-40ee-a2dc-c0523a7cd8eb, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-payments-etcd-1, namespace: payments, uid: 9d821000-8d95-4e07-a375-e749044fe2f6, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-9d821000-8d95-4e07-a375-e749044fe2f6
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-9d821000-8d95-4e07-a375-e749044fe2f6, uid: cd18ca0d-748b-44d1-a81e-9b9e7a53ca49, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-payments-etcd-2, namespace: payments, uid: ba4506e9-ec61-4aac-ad82-93c455302d52, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-ba4506e9-ec61-4aac-ad82-93c455302d52
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-ba4506e9-ec61-4aac-ad82-93c455302d52, uid: 9398d458-b515-4154-aeac-f50226ca4d46, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: payments-etcd-2.0000176ae87e9539, namespace: payments, uid: 48fbe62b-118f-4c32-ada9-7bbb41cb96a3, creationTimestamp: '2026-12-14T09:26:00Z'}
involvedObject: {kind: Pod, name: payments-etcd-2, namespace: payments, uid: b6b61650-2afe-4d99-a5f3-988e32ec85c6}
type: Warning
reason: BackOff
message: Back-off restarting failed container etcd in pod payments-etcd-2_payments(b6b61650-2afe-4d99-a5f3-988e32ec85c6)
firstTimestamp: '2026-12-14T09:26:00Z'
lastTimestamp: '2026-12-14T09:29:54Z'
---
apiVersion: v1
kind: Event
metadata: {name: payments-etcd.00006b3d27974387, namespace: payments, uid: b29e1789-0b97-405f-a4ec-c36122887cd6, creationTimestamp: '2026-12-14T09:25:10Z'}
involvedObject: {kind: StatefulSet, name: payments-etcd, namespace: payments, uid: fffe9456-14ae-4e3c-aa8b-599f93aecb97}
type: Normal
reason: SuccessfulDelete
message: delete Pod payments-etcd-2 in StatefulSet payments-etcd successful
firstTimestamp: '2026-12-14T09:25:10Z'
lastTimestamp: '2026-12-14T09:25:10Z'
