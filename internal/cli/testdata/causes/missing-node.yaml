apiVersion: apps/v1
kind: StatefulSet
metadata: {name: metering-etcd, namespace: metering, uid: 23bf726a-28c9-4bd0-a549-19890f7ba1a0, creationTimestamp: '2026-05-16T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: metering-etcd, app.kubernetes.io/name: etcd}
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
status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, currentRevision: metering-etcd-7c9f6b6d5c, updateRevision: metering-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: metering-etcd-0
  namespace: metering
  uid: e79c7419-84f3-4c5d-acfa-666edfcb6eb9
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: metering-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: metering-etcd, uid: 23bf726a-28c9-4bd0-a549-19890f7ba1a0, controller: true}
spec:
  nodeName: bm-01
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
    persistentVolumeClaim: {claimName: data-metering-etcd-0}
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
  name: metering-etcd-1
  namespace: metering
  uid: 0d024729-3b2d-4ae4-a8a2-770c83930a1d
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: metering-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: metering-etcd, uid: 23bf726a-28c9-4bd0-a549-19890f7ba1a0, controller: true}
spec:
  nodeName: bm-02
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
    persistentVolumeClaim: {claimName: data-metering-etcd-1}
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
  name: metering-etcd-2
  namespace: metering
  uid: dcb2e453-7527-4a81-a556-33b6b04e1239
  creationTimestamp: '2026-12-12T06:30:00Z'
  labels: {controller-revision-hash: metering-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: metering-etcd, uid: 23bf726a-28c9-4bd0-a549-19890f7ba1a0, controller: true}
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
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-metering-etcd-2}
status:
  phase: Pending
  conditions:
  - {lastTransitionTime: '2026-12-12T06:30:00Z', message: '0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 node(s) had volume node affinity conflict. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.', reason: Unschedulable, status: 'False', type: PodScheduled}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-metering-etcd-0, namespace: metering, uid: 08318c68-fdd9-4eb1-ada6-fcd00618a72e, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: local-path
  volumeName: pvc-08318c68-fdd9-4eb1-ada6-fcd00618a72e
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-08318c68-fdd9-4eb1-ada6-fcd00618a72e, uid: 1b0b50bf-3140-453a-af65-46e65eff1117, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values: [bm-01]
  persistentVolumeReclaimPolicy: Delete
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-metering-etcd-1, namespace: metering, uid: ba518292-ef7b-454d-a4be-bcd76405a80d, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: local-path
  volumeName: pvc-ba518292-ef7b-454d-a4be-bcd76405a80d
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-ba518292-ef7b-454d-a4be-bcd76405a80d, uid: fde2abcc-a5f5-4f80-a0e6-67849ef04429, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values: [bm-02]
  persistentVolumeReclaimPolicy: Delete
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-metering-etcd-2, namespace: metering, uid: 0c63266c-09ab-41bb-a78b-3d61c9ec4e85, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: local-path
  volumeName: pvc-0c63266c-09ab-41bb-a78b-3d61c9ec4e85
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-0c63266c-09ab-41bb-a78b-3d61c9ec4e85, uid: 08b9c288-3488-4ad8-a2ab-3a2a1d419ff3, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values: [bm-03]
  persistentVolumeReclaimPolicy: Delete
---
apiVersion: v1
kind: Node
metadata:
  name: cp-01
  uid: 921aa163-599a-476d-a77a-c9b632f04f5e
  creationTimestamp: '2026-05-16T09:30:00Z'
  labels: {kubernetes.io/hostname: cp-01}
spec:
  taints:
  - {effect: NoSchedule, key: node-role.kubernetes.io/control-plane}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:27:50Z', lastTransitionTime: '2026-05-16T09:30:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: bm-01
  uid: 3e3802d5-e62f-4f10-ae34-f4355f21d911
  creationTimestamp: '2026-05-16T09:30:00Z'
  labels: {kubernetes.io/hostname: bm-01}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:29:51Z', lastTransitionTime: '2026-05-16T09:30:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: bm-02
  uid: 6444748a-8e32-4095-a8a7-ef23b3b2d484
  creationTimestamp: '2026-05-16T09:30:00Z'
  labels: {kubernetes.io/hostname: bm-02}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:27:50Z', lastTransitionTime: '2026-05-16T09:30:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: bm-04
  uid: 9fb6c7b0-26ad-416b-aa90-1724a321bf71
  creationTimestamp: '2026-12-12T07:30:00Z'
  labels: {kubernetes.io/hostname: bm-04}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-14T09:27:50Z', lastTransitionTime: '2026-12-12T07:30:00Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Event
metadata: {name: metering-etcd-2.000078df6bce6e7a, namespace: metering, uid: 4e87220f-c755-4f83-ac56-b51566cba74e, creationTimestamp: '2026-12-12T06:30:00Z'}
involvedObject: {kind: Pod, name: metering-etcd-2, namespace: metering, uid: dcb2e453-7527-4a81-a556-33b6b04e1239}
type: Warning
reason: FailedScheduling
message: '0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 node(s) had volume node affinity conflict. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.'
firstTimestamp: '2026-12-12T06:30:00Z'
lastTimestamp: '2026-12-14T09:28:58Z'
