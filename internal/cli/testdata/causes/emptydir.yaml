apiVersion: apps/v1
kind: StatefulSet
metadata: {name: catalog-etcd, namespace: catalog, uid: e5edba5c-4263-43c4-a897-8d6824bd2a73, creationTimestamp: '2026-09-08T09:30:00Z', generation: 1}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 0}
    type: RollingUpdate
  selector:
    matchLabels: {app.kubernetes.io/instance: catalog-etcd, app.kubernetes.io/name: etcd}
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
      volumes:
      - emptyDir: {}
        name: data
status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, currentRevision: catalog-etcd-7c9f6b6d5c, updateRevision: catalog-etcd-7c9f6b6d5c}
---
apiVersion: v1
kind: Pod
metadata:
  name: catalog-etcd-0
  namespace: catalog
  uid: db8d590b-84b1-45fd-a78a-a515eeaa923b
  creationTimestamp: '2026-09-08T09:30:00Z'
  labels: {controller-revision-hash: catalog-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: catalog-etcd, uid: e5edba5c-4263-43c4-a897-8d6824bd2a73, controller: true}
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
  - emptyDir: {}
    name: data
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-09-08T09:30:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-09-08T09:30:00Z', status: 'True', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-09-08T09:30:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: catalog-etcd-1
  namespace: catalog
  uid: 8b15a831-a510-4b5d-af9d-ac4e58622278
  creationTimestamp: '2026-09-08T09:30:00Z'
  labels: {controller-revision-hash: catalog-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: catalog-etcd, uid: e5edba5c-4263-43c4-a897-8d6824bd2a73, controller: true}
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
  - emptyDir: {}
    name: data
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-09-08T09:30:00Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-09-08T09:30:00Z', status: 'True', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-09-08T09:30:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: catalog-etcd-2
  namespace: catalog
  uid: cc414c54-fe02-4895-a482-03182bc6a9f1
  creationTimestamp: '2026-12-14T09:23:50Z'
  labels: {controller-revision-hash: catalog-etcd-7c9f6b6d5c}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: catalog-etcd, uid: e5edba5c-4263-43c4-a897-8d6824bd2a73, controller: true}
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
  - emptyDir: {}
    name: data
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-14T09:23:50Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
  - {lastTransitionTime: '2026-12-14T09:23:50Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
  containerStatuses:
  - name: etcd
    ready: false
    restartCount: 5
    state:
      waiting: {message: back-off 2m40s restarting failed container=etcd pod=catalog-etcd-2_catalog(cc414c54-fe02-4895-a482-03182bc6a9f1), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-14T09:28:41Z', message: '{"level":"fatal","ts":"2026-12-14T09:28:41.018Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"member 5d1c3f0a77e2b946 has already been bootstrapped"}

          ', reason: Error, startedAt: '2026-12-14T09:28:39Z'}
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
metadata: {name: catalog-etcd-2.00000e761989eb31, namespace: catalog, uid: 661fce86-efcc-4a26-aadf-d63564dc3b72, creationTimestamp: '2026-12-14T09:24:20Z'}
involvedObject: {kind: Pod, name: catalog-etcd-2, namespace: catalog, uid: cc414c54-fe02-4895-a482-03182bc6a9f1}
type: Warning
reason: BackOff
message: Back-off restarting failed container etcd in pod catalog-etcd-2_catalog(cc414c54-fe02-4895-a482-03182bc6a9f1)
firstTimestamp: '2026-12-14T09:24:20Z'
lastTimestamp: '2026-12-14T09:29:45Z'
