apiVersion: apps/v1
kind: StatefulSet
metadata: {name: search-etcd, namespace: search, uid: 63b509cd-ce3c-4a7d-a06d-62e7c871263f, creationTimestamp: '2026-05-16T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: search-etcd, app.kubernetes.io/name: etcd}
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
status: {observedGeneration: 1, replicas: 3, currentRevision: search-etcd-7c9f6b6d5c, updateRevision: search-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: search-etcd-0
  namespace: search
  uid: f9bbddaf-07a5-461c-a8e1-564ab57e5e52
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: search-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: search-etcd, uid: 63b509cd-ce3c-4a7d-a06d-62e7c871263f, controller: true}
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
    persistentVolumeClaim: {claimName: data-search-etcd-0}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T08:52:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T08:52:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 11
    state:
      waiting: {message: back-off 5m0s restarting failed container=etcd pod=search-etcd-0_search(f9bbddaf-07a5-461c-a8e1-564ab57e5e52), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 137, finishedAt: '2026-12-14T09:27:48Z', reason: OOMKilled, startedAt: '2026-12-14T09:27:10Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: search-etcd-1
  namespace: search
  uid: d89a3dc2-d8df-4c3c-a16e-538108bc3403
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: search-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: search-etcd, uid: 63b509cd-ce3c-4a7d-a06d-62e7c871263f, controller: true}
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
    persistentVolumeClaim: {claimName: data-search-etcd-1}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T07:38:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T07:38:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 26
    state:
      waiting: {message: back-off 5m0s restarting failed container=etcd pod=search-etcd-1_search(d89a3dc2-d8df-4c3c-a16e-538108bc3403), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-14T09:26:40Z', message: '{"level":"warn","ts":"2026-12-14T09:26:39.702Z","logger":"client","caller":"v3@v3.5.21/retry_interceptor.go:63","msg":"retrying of unary invoker failed","error":"rpc error: code = ResourceExhausted desc = etcdserver: mvcc: database space exceeded"}

          Error: etcdserver: mvcc: database space exceeded

          ', reason: Error, startedAt: '2026-12-14T09:26:29Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: search-etcd-2
  namespace: search
  uid: 025744b4-8dc6-4b58-a586-52af00a21909
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: search-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: search-etcd, uid: 63b509cd-ce3c-4a7d-a06d-62e7c871263f, controller: true}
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
    persistentVolumeClaim: {claimName: data-search-etcd-2}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T08:52:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T08:52:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-search-etcd-0, namespace: search, uid: 2e1e115c-8563-444a-a8fc-ad12c7624bc8, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-2e1e115c-8563-444a-a8fc-ad12c7624bc8
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-2e1e115c-8563-444a-a8fc-ad12c7624bc8, uid: f9a2564e-9bff-4ad4-a520-a2ff2c3867e9, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-search-etcd-1, namespace: search, uid: 0f9c747b-a5fc-4b58-a1f5-26385a4e4942, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-0f9c747b-a5fc-4b58-a1f5-26385a4e4942
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-0f9c747b-a5fc-4b58-a1f5-26385a4e4942, uid: edaa731b-6397-489e-a693-3f43cc7eb6d8, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-search-etcd-2, namespace: search, uid: b458546e-4175-4a23-a294-91cdb98a6ea6, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-b458546e-4175-4a23-a294-91cdb98a6ea6
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-b458546e-4175-4a23-a294-91cdb98a6ea6, uid: 313f643e-e9d5-48dd-a0ff-61b1f9cc2fd0, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: search-etcd-0.00001d3f7a96701f, namespace: search, uid: 00c4208a-ba83-4709-a6c0-2de304dbdda0, creationTimestamp: '2026-12-14T08:53:00Z'}
involvedObject: {kind: Pod, name: search-etcd-0, namespace: search, uid: f9bbddaf-07a5-461c-a8e1-564ab57e5e52}
type: Warning
reason: BackOff
message: Back-off restarting failed container etcd in pod search-etcd-0_search(f9bbddaf-07a5-461c-a8e1-564ab57e5e52)
firstTimestamp: '2026-12-14T08:53:00Z'
lastTimestamp: '2026-12-14T09:29:52Z'
---
apiVersion: v1
kind: Event
metadata: {name: search-etcd-1.0000cdd3a7cccc50, namespace: search, uid: 5e8eb0e2-2cc5-4425-ab2b-9b98b748e29a, creationTimestamp: '2026-12-14T07:39:00Z'}
involvedObject: {kind: Pod, name: search-etcd-1, namespace: search, uid: d89a3dc2-d8df-4c3c-a16e-538108bc3403}
type: Warning
reason: BackOff
message: Back-off restarting failed container etcd in pod search-etcd-1_search(d89a3dc2-d8df-4c3c-a16e-538108bc3403)
firstTimestamp: '2026-12-14T07:39:00Z'
lastTimestamp: '2026-12-14T09:29:49Z'
