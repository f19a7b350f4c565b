apiVersion: apps/v1
kind: StatefulSet
metadata: {name: billing-etcd, namespace: billing, uid: bcf85f7f-5685-41e4-a972-1c897c298d3c, creationTimestamp: '2026-05-16T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: billing-etcd, app.kubernetes.io/name: etcd}
  template:
    spec:
      containers:
      - name: etcd
        image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
        readinessProbe:
          exec:
            command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        resources:
          limits: {memory: 512Mi}
        volumeMounts:
        - {name: data, mountPath: /bitnami/etcd}
  volumeClaimTemplates:
  - metadata: {name: data}
status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, currentRevision: billing-etcd-7c9f6b6d5c, updateRevision: billing-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: billing-etcd-0
  namespace: billing
  uid: d2d0e67b-e3ab-48b5-a2da-f0e40888876c
  creationTimestamp: '2026-11-14T09:30:00Z'
  labels: {controller-revision-hash: billing-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: billing-etcd, uid: bcf85f7f-5685-41e4-a972-1c897c298d3c, controller: true}
spec:
  nodeName: worker-a1
  containers:
  - name: etcd
    image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
    readinessProbe:
      exec:
        command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
    resources:
      limits: {memory: 512Mi}
    volumeMounts:
    - {name: data, mountPath: /bitnami/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-billing-etcd-0}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T09:26:55Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T09:26:55Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 0
    state:
      running: {startedAt: '2026-11-14T09:30:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: billing-etcd-1
  namespace: billing
  uid: b14e3442-6feb-47c1-a794-595e89a68678
  creationTimestamp: '2026-11-14T09:30:00Z'
  labels: {controller-revision-hash: billing-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: billing-etcd, uid: bcf85f7f-5685-41e4-a972-1c897c298d3c, controller: true}
spec:
  nodeName: worker-b1
  containers:
  - name: etcd
    image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
    readinessProbe:
      exec:
        command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
    resources:
      limits: {memory: 512Mi}
    volumeMounts:
    - {name: data, mountPath: /bitnami/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-billing-etcd-1}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-11-14T09:30:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-11-14T09:30:00Z', status: 'True', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-14T09:30:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: billing-etcd-2
  namespace: billing
  uid: 0ba38de4-4775-4013-a5a9-7aeb36d54215
  creationTimestamp: '2026-11-14T09:30:00Z'
  labels: {controller-revision-hash: billing-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: billing-etcd, uid: bcf85f7f-5685-41e4-a972-1c897c298d3c, controller: true}
spec:
  nodeName: worker-c1
  containers:
  - name: etcd
    image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
    readinessProbe:
      exec:
        command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
    resources:
      limits: {memory: 512Mi}
    volumeMounts:
    - {name: data, mountPath: /bitnami/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-billing-etcd-2}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-11-14T09:30:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-11-14T09:30:00Z', status: 'True', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-14T09:30:00Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-billing-etcd-0, namespace: billing, uid: 424a4573-edc0-431e-ae89-881f4a12267f, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-424a4573-edc0-431e-ae89-881f4a12267f
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-424a4573-edc0-431e-ae89-881f4a12267f, uid: 368d6b93-a8d0-4104-a4cf-f631d7219b06, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-billing-etcd-1, namespace: billing, uid: 919279e9-8627-4ca1-aeee-14e628cc2e1a, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-919279e9-8627-4ca1-aeee-14e628cc2e1a
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-919279e9-8627-4ca1-aeee-14e628cc2e1a, uid: cdc2ef01-1c47-481b-ab5f-77f24aa588ef, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-billing-etcd-2, namespace: billing, uid: 7d2b2b30-ca9a-42e0-a2b6-cff11ca66464, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-7d2b2b30-ca9a-42e0-a2b6-cff11ca66464
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-7d2b2b30-ca9a-42e0-a2b6-cff11ca66464, uid: edb3b687-e148-4bd8-a437-650a8890e223, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: billing-etcd-0.000042be64d4adf2, namespace: billing, uid: c29f659f-f935-42a9-a253-d0b8bc9131c0, creationTimestamp: '2026-12-14T09:25:55Z'}
involvedObject: {kind: Pod, name: billing-etcd-0, namespace: billing, uid: d2d0e67b-e3ab-48b5-a2da-f0e40888876c}
type: Warning
reason: Unhealthy
message: 'Readiness probe failed: command timed out: "/opt/bitnami/scripts/etcd/healthcheck.sh" timed out after 5s'
firstTimestamp: '2026-12-14T09:25:55Z'
lastTimestamp: '2026-12-14T09:29:55Z'
