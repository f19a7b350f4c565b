apiVersion: apps/v1
kind: StatefulSet
metadata: {name: logistics-etcd, namespace: logistics, uid: 16b327d5-498d-42e5-aee2-ff3e108e84c3, creationTimestamp: '2026-05-16T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: logistics-etcd, app.kubernetes.io/name: etcd}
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
      - name: backup
        image: registry.example.com/infra/etcd-snapshotter:1.8.2
        args: [snapshot]
        resources:
          limits: {memory: 128Mi}
  volumeClaimTemplates:
  - metadata: {name: data}
status: {observedGeneration: 1, replicas: 3, currentRevision: logistics-etcd-7c9f6b6d5c, updateRevision: logistics-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: logistics-etcd-0
  namespace: logistics
  uid: 92180747-e32c-4566-a490-d5fdf5fc2b58
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: logistics-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: logistics-etcd, uid: 16b327d5-498d-42e5-aee2-ff3e108e84c3, controller: true}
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
  - name: backup
    image: registry.example.com/infra/etcd-snapshotter:1.8.2
    args: [snapshot]
    resources:
      limits: {memory: 128Mi}
    volumeMounts: []
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-logistics-etcd-0}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T09:07:57Z', message: 'containers with unready status: [backup]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T09:07:57Z', message: 'containers with unready status: [backup]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
  - name: backup
    ready: false
    restartCount: 8
    state:
      waiting: {message: back-off 5m0s restarting failed container=backup pod=logistics-etcd-0_logistics(92180747-e32c-4566-a490-d5fdf5fc2b58), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-14T09:28:50Z', message: 'fatal: upload s3://logistics-etcd-backup: AccessDenied: The security token included in the request is expired

          ', reason: Error, startedAt: '2026-12-14T09:28:48Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: logistics-etcd-1
  namespace: logistics
  uid: e35da8fe-7fca-408f-a5a3-4886a5166233
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: logistics-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: logistics-etcd, uid: 16b327d5-498d-42e5-aee2-ff3e108e84c3, controller: true}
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
  - name: backup
    image: registry.example.com/infra/etcd-snapshotter:1.8.2
    args: [snapshot]
    resources:
      limits: {memory: 128Mi}
    volumeMounts: []
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-logistics-etcd-1}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T09:07:50Z', message: 'containers with unready status: [backup]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T09:07:50Z', message: 'containers with unready status: [backup]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
  - name: backup
    ready: false
    restartCount: 9
    state:
      waiting: {message: back-off 5m0s restarting failed container=backup pod=logistics-etcd-1_logistics(e35da8fe-7fca-408f-a5a3-4886a5166233), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-14T09:27:50Z', message: 'fatal: upload s3://logistics-etcd-backup: AccessDenied: The security token included in the request is expired

          ', reason: Error, startedAt: '2026-12-14T09:27:48Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: logistics-etcd-2
  namespace: logistics
  uid: 4c2ba76c-bc86-4720-a99f-7b5446cd1b2d
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: logistics-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: logistics-etcd, uid: 16b327d5-498d-42e5-aee2-ff3e108e84c3, controller: true}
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
  - name: backup
    image: registry.example.com/infra/etcd-snapshotter:1.8.2
    args: [snapshot]
    resources:
      limits: {memory: 128Mi}
    volumeMounts: []
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-logistics-etcd-2}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T09:07:43Z', message: 'containers with unready status: [backup]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T09:07:43Z', message: 'containers with unready status: [backup]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
  - name: backup
    ready: false
    restartCount: 10
    state:
      waiting: {message: back-off 5m0s restarting failed container=backup pod=logistics-etcd-2_logistics(4c2ba76c-bc86-4720-a99f-7b5446cd1b2d), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-14T09:26:50Z', message: 'fatal: upload s3://logistics-etcd-backup: AccessDenied: The security token included in the request is expired

          ', reason: Error, startedAt: '2026-12-14T09:26:48Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-logistics-etcd-0, namespace: logistics, uid: b8187379-36d2-418a-a47f-005c341ed327, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-b8187379-36d2-418a-a47f-005c341ed327
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-b8187379-36d2-418a-a47f-005c341ed327, uid: b3fbe09c-2450-4f5a-a7f8-aedc755570ed, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-logistics-etcd-1, namespace: logistics, uid: 86f7c6fe-7562-4315-aa35-66b163ac673b, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-86f7c6fe-7562-4315-aa35-66b163ac673b
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-86f7c6fe-7562-4315-aa35-66b163ac673b, uid: 67f6d008-e43c-4dd1-ac00-206abb713673, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-logistics-etcd-2, namespace: logistics, uid: 6d5b79c3-52be-445d-a3d7-6fa620952c1e, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-6d5b79c3-52be-445d-a3d7-6fa620952c1e
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-6d5b79c3-52be-445d-a3d7-6fa620952c1e, uid: 839c966a-6150-41ea-a059-1547f54a5dc7, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: logistics-etcd-0.00004e4b09c30d3e, namespace: logistics, uid: 9b4b6997-ec4a-4414-aa6a-066fd02f0dbf, creationTimestamp: '2026-12-14T09:08:00Z'}
involvedObject: {kind: Pod, name: logistics-etcd-0, namespace: logistics, uid: 92180747-e32c-4566-a490-d5fdf5fc2b58}
type: Warning
reason: BackOff
message: Back-off restarting failed container backup in pod logistics-etcd-0_logistics(92180747-e32c-4566-a490-d5fdf5fc2b58)
firstTimestamp: '2026-12-14T09:08:00Z'
lastTimestamp: '2026-12-14T09:29:55Z'
---
apiVersion: v1
kind: Event
metadata: {name: logistics-etcd-1.0000b6c391873e1b, namespace: logistics, uid: 71627f30-c8db-4292-a5a2-e6257ecaefd4, creationTimestamp: '2026-12-14T09:08:00Z'}
involvedObject: {kind: Pod, name: logistics-etcd-1, namespace: logistics, uid: e35da8fe-7fca-408f-a5a3-4886a5166233}
type: Warning
reason: BackOff
message: Back-off restarting failed container backup in pod logistics-etcd-1_logistics(e35da8fe-7fca-408f-a5a3-4886a5166233)
firstTimestamp: '2026-12-14T09:08:00Z'
lastTimestamp: '2026-12-14T09:29:54Z'
---
apiVersion: v1
kind: Event
metadata: {name: logistics-etcd-2.000091a576af1702, namespace: logistics, uid: 2912e7df-60de-4f1d-a5f4-cb587ce56715, creationTimestamp: '2026-12-14T09:08:00Z'}
involvedObject: {kind: Pod, name: logistics-etcd-2, namespace: logistics, uid: 4c2ba76c-bc86-4720-a99f-7b5446cd1b2d}
type: Warning
reason: BackOff
message: Back-off restarting failed container backup in pod logistics-etcd-2_logistics(4c2ba76c-bc86-4720-a99f-7b5446cd1b2d)
firstTimestamp: '2026-12-14T09:08:00Z'
lastTimestamp: '2026-12-14T09:29:53Z'
