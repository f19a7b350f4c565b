apiVersion: apps/v1
kind: StatefulSet
metadata: {name: green-etcd, namespace: team-green, uid: 498ba6ad-9c5f-4664-a1a0-31d18c8fba64, creationTimestamp: '2026-05-16T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: green-etcd, app.kubernetes.io/name: etcd}
  template:
    spec:
      containers:
      - name: etcd
        image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
        readinessProbe:
          exec:
            command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        resources:
          limits: {memory: 2Gi}
        volumeMounts:
        - {name: data, mountPath: /bitnami/etcd}
  volumeClaimTemplates:
  - metadata: {name: data}
status: {observedGeneration: 1, replicas: 2, readyReplicas: 2, currentRevision: green-etcd-7c9f6b6d5c, updateRevision: green-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: green-etcd-0
  namespace: team-green
  uid: b32fb185-4bd5-45cc-acac-9de735ef3ee4
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: green-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: green-etcd, uid: 498ba6ad-9c5f-4664-a1a0-31d18c8fba64, controller: true}
spec:
  nodeName: worker-a1
  containers:
  - name: etcd
    image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
    readinessProbe:
      exec:
        command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
    resources:
      limits: {memory: 2Gi}
    volumeMounts:
    - {name: data, mountPath: /bitnami/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-green-etcd-0}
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
  name: green-etcd-1
  namespace: team-green
  uid: 18839b4c-79c6-458e-a56b-5ca6163ee412
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: green-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: green-etcd, uid: 498ba6ad-9c5f-4664-a1a0-31d18c8fba64, controller: true}
spec:
  nodeName: worker-b1
  containers:
  - name: etcd
    image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
    readinessProbe:
      exec:
        command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
    resources:
      limits: {memory: 2Gi}
    volumeMounts:
    - {name: data, mountPath: /bitnami/etcd}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-green-etcd-1}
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
metadata: {name: data-green-etcd-0, namespace: team-green, uid: 01057f1a-6bc7-4038-a4d1-3ddd338a4f32, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-01057f1a-6bc7-4038-a4d1-3ddd338a4f32
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-01057f1a-6bc7-4038-a4d1-3ddd338a4f32, uid: 07d54133-eb03-4189-a12d-e81b72297ad5, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-green-etcd-1, namespace: team-green, uid: 15ba1ff9-915f-4b11-a917-d5dc6764f727, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-15ba1ff9-915f-4b11-a917-d5dc6764f727
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-15ba1ff9-915f-4b11-a917-d5dc6764f727, uid: bd380f28-a3df-43d2-aefb-dc9c99fa9a7a, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: data-green-etcd-2, namespace: team-green, uid: eafe51b5-c1eb-45c3-a9bc-f40a3757a0ea, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: gp3
  volumeName: pvc-eafe51b5-c1eb-45c3-a9bc-f40a3757a0ea
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-eafe51b5-c1eb-45c3-a9bc-f40a3757a0ea, uid: f81d4176-b627-4aa4-a184-eed76a201c66, creationTimestamp: '2026-05-16T09:30:00Z'}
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
metadata: {name: green-etcd.00000255490588a4, namespace: team-green, uid: b60d4a23-b819-4f2f-a9fe-4d2cf04d131f, creationTimestamp: '2026-12-14T06:26:00Z'}
involvedObject: {kind: StatefulSet, name: green-etcd, namespace: team-green, uid: 498ba6ad-9c5f-4664-a1a0-31d18c8fba64}
type: Warning
reason: FailedCreate
message: 'create Pod green-etcd-2 in StatefulSet green-etcd failed error: pods "green-etcd-2" is forbidden: exceeded quota: team-green-compute, requested: limits.memory=2Gi, used: limits.memory=15Gi, limited: limits.memory=16Gi'
firstTimestamp: '2026-12-14T06:26:00Z'
lastTimestamp: '2026-12-14T09:27:49Z'
---
apiVersion: v1
kind: Event
metadata: {name: green-etcd-0.00006280f6c04298, namespace: team-green, uid: 9fe053cc-5324-4f02-afb7-ffa44d5090f3, creationTimestamp: '2026-12-14T09:29:45Z'}
involvedObject: {kind: Pod, name: green-etcd-0, namespace: team-green, uid: b32fb185-4bd5-45cc-acac-9de735ef3ee4}
type: Normal
reason: Pulled
message: Container image already present on machine
firstTimestamp: '2026-12-14T09:29:45Z'
lastTimestamp: '2026-12-14T09:29:45Z'
