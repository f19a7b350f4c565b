apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: state
  namespace: tenant-7
  uid: f41de59c-a953-45b9-afbe-e7c721816d21
  creationTimestamp: '2026-05-16T09:30:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, name: state, uid: 4efc7c35-1e68-4a67-a22f-177a5b89c0ad, controller: true}
spec:
  replicas: 3
  podManagementPolicy: OrderedReady
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app: state, controller: state}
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
        - {name: etcd-data, mountPath: /var/lib/etcd}
  volumeClaimTemplates:
  - metadata: {name: etcd-data}
status: {observedGeneration: 1, replicas: 1, currentRevision: state-7c9f6b6d5c, updateRevision: state-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: state-0
  namespace: tenant-7
  uid: e2be0f6a-0f30-47b1-aa0d-89c2a42b3974
  creationTimestamp: '2026-12-14T07:56:00Z'
  labels: {controller-revision-hash: state-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: state, uid: f41de59c-a953-45b9-afbe-e7c721816d21, controller: true}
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
    - {name: etcd-data, mountPath: /var/lib/etcd}
  volumes:
  - name: etcd-data
    persistentVolumeClaim: {claimName: etcd-data-state-0}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T07:56:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T07:56:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 0
    state:
      running: {startedAt: '2026-12-14T07:56:00Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: etcd-data-state-0, namespace: tenant-7, uid: f66ebf07-c1ba-4ddd-a737-585cf5060771, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-f66ebf07-c1ba-4ddd-a737-585cf5060771
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-f66ebf07-c1ba-4ddd-a737-585cf5060771, uid: bfefa105-be0f-43b1-af1f-978ac0619c5b, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: etcd-data-state-1, namespace: tenant-7, uid: b793d258-3bd0-41bf-aa09-03591a3ca7a0, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-b793d258-3bd0-41bf-aa09-03591a3ca7a0
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-b793d258-3bd0-41bf-aa09-03591a3ca7a0, uid: bb04bdea-358c-461a-afb2-12738b755711, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: etcd-data-state-2, namespace: tenant-7, uid: 0833f50c-b051-4d4b-a65a-b2f5343985b1, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-0833f50c-b051-4d4b-a65a-b2f5343985b1
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-0833f50c-b051-4d4b-a65a-b2f5343985b1, uid: 2c85ca53-adf4-4ed2-aec9-ca561b158fcd, creationTimestamp: '2026-05-16T09:30:00Z'}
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
  creationTimestamp: '2026-12-14T07:49:00Z'
  labels: {kubernetes.io/hostname: worker-a1}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:27:50Z', lastTransitionTime: '2026-12-14T07:49:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-b1
  uid: cff17385-92d3-4947-a975-78a67e4eb469
  creationTimestamp: '2026-12-14T07:49:00Z'
  labels: {kubernetes.io/hostname: worker-b1}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:26:16Z', lastTransitionTime: '2026-12-14T07:49:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-c1
  uid: fc084cb6-7437-48f9-a630-ee72c769c26c
  creationTimestamp: '2026-12-14T07:49:00Z'
  labels: {kubernetes.io/hostname: worker-c1}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:29:52Z', lastTransitionTime: '2026-12-14T07:49:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Event
metadata: {name: state-0.0000d9229b574bba, namespace: tenant-7, uid: 1e1e45d6-7fc8-4048-a48c-48f7d1ffb0f6, creationTimestamp: '2026-12-14T07:56:00Z'}
involvedObject: {kind: Pod, name: state-0, namespace: tenant-7, uid: e2be0f6a-0f30-47b1-aa0d-89c2a42b3974}
type: Warning
reason: Unhealthy
message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
firstTimestamp: '2026-12-14T07:56:00Z'
lastTimestamp: '2026-12-14T09:29:57Z'
---
apiVersion: v1
kind: Event
metadata: {name: state.00004f29f1cc6634, namespace: tenant-7, uid: 2d8c3013-dfa8-4acf-ac5c-73d4bc5dd5f8, creationTimestamp: '2026-12-14T07:56:00Z'}
involvedObject: {kind: StatefulSet, name: state, namespace: tenant-7, uid: f41de59c-a953-45b9-afbe-e7c721816d21}
type: Normal
reason: SuccessfulCreate
message: create Pod state-0 in StatefulSet state successful
firstTimestamp: '2026-12-14T07:56:00Z'
lastTimestamp: '2026-12-14T07:56:00Z'
