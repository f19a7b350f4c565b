apiVersion: apps/v1
kind: StatefulSet
metadata: {name: iot-etcd, namespace: iot, uid: 35ce3511-0b4c-4bf3-ad31-0af9d9a92792, creationTimestamp: '2026-05-16T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: iot-etcd, app.kubernetes.io/name: etcd}
  template:
    spec:
      initContainers:
      - name: volume-permissions
        image: docker.io/bitnami/os-shell:12-debian-12-r43
        command: [/bin/bash, -ec, 'chown -R 1001:1001 /bitnami/etcd']
        volumeMounts:
        - {name: data, mountPath: /bitnami/etcd}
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
status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, currentRevision: iot-etcd-7c9f6b6d5c, updateRevision: iot-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: iot-etcd-0
  namespace: iot
  uid: c280f1eb-ed68-486f-adc8-ef12cffc0f0a
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: iot-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: iot-etcd, uid: 35ce3511-0b4c-4bf3-ad31-0af9d9a92792, controller: true}
spec:
  nodeName: worker-a1
  initContainers:
  - name: volume-permissions
    image: docker.io/bitnami/os-shell:12-debian-12-r43
    command: [/bin/bash, -ec, 'chown -R 1001:1001 /bitnami/etcd']
    volumeMounts:
    - {name: data, mountPath: /bitnami/etcd}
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
    persistentVolumeClaim: {claimName: data-iot-etcd-0}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: ContainersReady}
  initContainerStatuses:
  - name: volume-permissions
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-11-03T09:30:00Z', reason: Completed, startedAt: '2026-11-03T09:30:00Z'}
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
  name: iot-etcd-1
  namespace: iot
  uid: 5e4be589-189c-4e15-a3b6-d7364ddcfacc
  creationTimestamp: '2026-12-14T09:04:00Z'
  labels: {controller-revision-hash: iot-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: iot-etcd, uid: 35ce3511-0b4c-4bf3-ad31-0af9d9a92792, controller: true}
spec:
  nodeName: worker-b1
  initContainers:
  - name: volume-permissions
    image: docker.io/bitnami/os-shell:12-debian-12-r43
    command: [/bin/bash, -ec, 'chown -R 1001:1001 /bitnami/etcd']
    volumeMounts:
    - {name: data, mountPath: /bitnami/etcd}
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
    persistentVolumeClaim: {claimName: data-iot-etcd-1}
status:
  phase: Pending
  conditions:
  - {lastTransitionTime: '2026-12-14T09:04:00Z', message: 'containers with incomplete status: [volume-permissions]', reason: ContainersNotInitialized, status: 'False', type: Initialized}
  - {lastTransitionTime: '2026-12-14T09:04:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T09:04:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  initContainerStatuses:
  - name: volume-permissions
    ready: false
    restartCount: 9
    state:
      waiting: {message: back-off 5m0s restarting failed container=volume-permissions pod=iot-etcd-1_iot(5e4be589-189c-4e15-a3b6-d7364ddcfacc), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-14T09:28:21Z', message: 'chown: changing ownership of ''/bitnami/etcd/data'': Operation not permitted

          ', reason: Error, startedAt: '2026-12-14T09:28:20Z'}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 0
    state:
      waiting: {reason: PodInitializing}
---
apiVersion: v1
kind: Pod
metadata:
  name: iot-etcd-2
  namespace: iot
  uid: ac07b82e-4edf-47f8-a9b6-f0c111197403
  creationTimestamp: '2026-11-03T09:30:00Z'
  labels: {controller-revision-hash: iot-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: iot-etcd, uid: 35ce3511-0b4c-4bf3-ad31-0af9d9a92792, controller: true}
spec:
  nodeName: worker-c1
  initContainers:
  - name: volume-permissions
    image: docker.io/bitnami/os-shell:12-debian-12-r43
    command: [/bin/bash, -ec, 'chown -R 1001:1001 /bitnami/etcd']
    volumeMounts:
    - {name: data, mountPath: /bitnami/etcd}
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
    persistentVolumeClaim: {claimName: data-iot-etcd-2}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-11-03T09:30:00Z', status: 'True', type: ContainersReady}
  initContainerStatuses:
  - name: volume-permissions
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-11-03T09:30:00Z', reason: Completed, startedAt: '2026-11-03T09:30:00Z'}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-11-03T09:30:00Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-iot-etcd-0, namespace: iot, uid: 3714f34c-d387-4acb-a7aa-b609430a55f9, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: nfs-client
  volumeName: pvc-3714f34c-d387-4acb-a7aa-b609430a55f9
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-iot-etcd-1, namespace: iot, uid: 521eed92-0f47-4639-a710-e51b77a87934, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: nfs-client
  volumeName: pvc-521eed92-0f47-4639-a710-e51b77a87934
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-iot-etcd-2, namespace: iot, uid: b9169710-530e-4a99-a142-7fa97fcf05a9, creationTimestamp: '2026-05-16T09:30:00Z'}
spec:
  storageClassName: nfs-client
  volumeName: pvc-b9169710-530e-4a99-a142-7fa97fcf05a9
  resources:
    requests: {storage: 8Gi}
status: {phase: Bound}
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
metadata: {name: iot-etcd-1.0000c454f5f75a16, namespace: iot, uid: 7143d2f4-d1e5-4a63-a2a3-4ea1ca55ae44, creationTimestamp: '2026-12-14T09:05:00Z'}
involvedObject: {kind: Pod, name: iot-etcd-1, namespace: iot, uid: 5e4be589-189c-4e15-a3b6-d7364ddcfacc}
type: Warning
reason: BackOff
message: Back-off restarting failed container volume-permissions in pod iot-etcd-1_iot(5e4be589-189c-4e15-a3b6-d7364ddcfacc)
firstTimestamp: '2026-12-14T09:05:00Z'
lastTimestamp: '2026-12-14T09:29:51Z'
