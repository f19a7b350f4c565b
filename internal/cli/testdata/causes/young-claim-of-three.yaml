apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--dev--pear
  uid: c529d109-6a5e-4d4e-a7a9-b10fd1841eef
  creationTimestamp: '2026-06-08T13:48:40Z'
  finalizers: [druid.gardener.cloud/etcd-druid]
  generation: 1
spec:
  replicas: 3
  storageCapacity: 1Gi
  storageClass: gardener.cloud-fast
  backup:
    store:
      container: etcd-main-bkt
      prefix: shoot--dev--pear--etcd-main
      provider: Local
      secretRef: {name: etcd-main-backup}
    fullSnapshotSchedule: 0 */24 * * *
    deltaSnapshotPeriod: 60s
  etcd:
    quota: 256Mi
    clientUrlTls:
      clientTLSSecretRef: {name: etcd-main-client}
      serverTLSSecretRef: {name: etcd-main-server}
      tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-ca}
    peerUrlTls:
      serverTLSSecretRef: {name: etcd-main-peer-server}
      tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-peer-ca}
status:
  conditions:
  - {lastTransitionTime: '2026-06-08T13:51:33Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-06-08T13:49:01Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-06-08T13:52:34Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-06-08T13:51:33Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - {lastTransitionTime: '2026-06-08T13:48:45Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
  - {lastTransitionTime: '2026-06-08T13:51:23Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-15T14:02:29Z', runID: 32ea8b0d-8008-4e30-a163-c5ffa5db5206, state: Succeeded, type: Reconcile}
  members:
  - {id: f7c1d9529d3cd5a1, lastTransitionTime: '2026-06-08T13:51:33Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: 3e90c4d7a15b2f68, lastTransitionTime: '2026-12-15T13:27:30Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: ba2121d74bfe9f33, lastTransitionTime: '2026-06-08T13:51:33Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
  observedGeneration: 1
  ready: true
  readyReplicas: 3
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--dev--pear
  uid: 4f426650-4597-4887-ae81-6560d3c7196d
  creationTimestamp: '2026-06-08T13:48:45Z'
  generation: 1
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: c529d109-6a5e-4d4e-a7a9-b10fd1841eef, controller: true}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  template:
    spec:
      initContainers:
      - name: change-backup-bucket-permissions
        image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
        command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
        volumeMounts:
        - {name: local-backup, mountPath: /home/nonroot/etcd-main-bkt}
      containers:
      - name: etcd
        image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
        args: [start-etcd]
        readinessProbe:
          httpGet: {path: /readyz, port: 9095}
        volumeMounts:
        - {name: etcd-main, mountPath: /var/etcd/data}
      - name: backup-restore
        image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
        args: [server, --data-dir=/var/etcd/data/new.etcd]
        volumeMounts:
        - {name: etcd-main, mountPath: /var/etcd/data}
        - {name: etcd-config-file, mountPath: /var/etcd/config/}
        - {name: local-backup, mountPath: /home/nonroot/etcd-main-bkt}
  volumeClaimTemplates:
  - metadata: {name: etcd-main}
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, currentRevision: etcd-main-5c887d78fc, updateRevision: etcd-main-5c887d78fc}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--dev--pear
  uid: c5155551-514b-47bb-a160-629fb0db3394
  creationTimestamp: '2026-06-08T13:48:45Z'
  generation: 1
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main, controller-revision-hash: etcd-main-5c887d78fc}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 4f426650-4597-4887-ae81-6560d3c7196d, controller: true}
spec:
  nodeName: shoot-worker-a
  initContainers:
  - name: change-backup-bucket-permissions
    image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
    command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
    volumeMounts:
    - {name: local-backup, mountPath: /home/nonroot/etcd-main-bkt}
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd]
    readinessProbe:
      httpGet: {path: /readyz, port: 9095}
    volumeMounts:
    - {name: etcd-main, mountPath: /var/etcd/data}
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --data-dir=/var/etcd/data/new.etcd]
    volumeMounts:
    - {name: etcd-main, mountPath: /var/etcd/data}
    - {name: etcd-config-file, mountPath: /var/etcd/config/}
    - {name: local-backup, mountPath: /home/nonroot/etcd-main-bkt}
  volumes:
  - name: etcd-main
    persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-06-08T13:51:14Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-06-08T13:51:14Z', status: 'True', type: ContainersReady}
  initContainerStatuses:
  - name: change-backup-bucket-permissions
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-06-08T13:49:19Z', reason: Completed, startedAt: '2026-06-08T13:49:19Z'}
  containerStatuses:
  - name: backup-restore
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-06-08T13:49:21Z'}
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-06-08T13:49:21Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-1
  namespace: shoot--dev--pear
  uid: 4459fc70-38f1-43a2-ae56-096ac7945ad5
  creationTimestamp: '2026-12-15T13:26:30Z'
  generation: 1
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main, controller-revision-hash: etcd-main-5c887d78fc}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 4f426650-4597-4887-ae81-6560d3c7196d, controller: true}
spec:
  nodeName: shoot-worker-b
  initContainers:
  - name: change-backup-bucket-permissions
    image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
    command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
    volumeMounts:
    - {name: local-backup, mountPath: /home/nonroot/etcd-main-bkt}
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd]
    readinessProbe:
      httpGet: {path: /readyz, port: 9095}
    volumeMounts:
    - {name: etcd-main, mountPath: /var/etcd/data}
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --data-dir=/var/etcd/data/new.etcd]
    volumeMounts:
    - {name: etcd-main, mountPath: /var/etcd/data}
    - {name: etcd-config-file, mountPath: /var/etcd/config/}
    - {name: local-backup, mountPath: /home/nonroot/etcd-main-bkt}
  volumes:
  - name: etcd-main
    persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-12-15T13:26:30Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-15T13:26:30Z', status: 'True', type: ContainersReady}
  initContainerStatuses:
  - name: change-backup-bucket-permissions
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-15T13:26:30Z', reason: Completed, startedAt: '2026-12-15T13:26:30Z'}
  containerStatuses:
  - name: backup-restore
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-15T13:26:30Z'}
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-15T13:26:30Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-2
  namespace: shoot--dev--pear
  uid: 409e0418-d1c4-4f09-a500-28847483c6cb
  creationTimestamp: '2026-06-08T13:48:45Z'
  generation: 1
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main, controller-revision-hash: etcd-main-5c887d78fc}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 4f426650-4597-4887-ae81-6560d3c7196d, controller: true}
spec:
  nodeName: shoot-worker-c
  initContainers:
  - name: change-backup-bucket-permissions
    image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
    command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
    volumeMounts:
    - {name: local-backup, mountPath: /home/nonroot/etcd-main-bkt}
  containers:
  - name: etcd
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
    args: [start-etcd]
    readinessProbe:
      httpGet: {path: /readyz, port: 9095}
    volumeMounts:
    - {name: etcd-main, mountPath: /var/etcd/data}
  - name: backup-restore
    image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
    args: [server, --data-dir=/var/etcd/data/new.etcd]
    volumeMounts:
    - {name: etcd-main, mountPath: /var/etcd/data}
    - {name: etcd-config-file, mountPath: /var/etcd/config/}
    - {name: local-backup, mountPath: /home/nonroot/etcd-main-bkt}
  volumes:
  - name: etcd-main
    persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}
status:
  phase: Running
  conditions:
  - {lastTransitionTime: '2026-06-08T13:51:14Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-06-08T13:51:14Z', status: 'True', type: ContainersReady}
  initContainerStatuses:
  - name: change-backup-bucket-permissions
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-06-08T13:49:19Z', reason: Completed, startedAt: '2026-06-08T13:49:19Z'}
  containerStatuses:
  - name: backup-restore
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-06-08T13:49:21Z'}
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-06-08T13:49:21Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: etcd-main-etcd-main-0, namespace: shoot--dev--pear, uid: 2f212ebc-e855-4064-a956-3200dd9da6e3, creationTimestamp: '2026-06-08T13:48:45Z'}
spec:
  storageClassName: gardener.cloud-fast
  volumeName: pv--shoot--dev--pear--2f212ebc-e855-4064-a956-3200dd9da6e3
  resources:
    requests: {storage: 1Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: etcd-main-etcd-main-1, namespace: shoot--dev--pear, uid: 5b747acb-2e9e-47e0-a112-ede7021f054d, creationTimestamp: '2026-12-15T13:25:30Z'}
spec:
  storageClassName: gardener.cloud-fast
  volumeName: pv--shoot--dev--pear--5b747acb-2e9e-47e0-a112-ede7021f054d
  resources:
    requests: {storage: 1Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: etcd-main-etcd-main-2, namespace: shoot--dev--pear, uid: 883ba6f1-2ba0-4745-a3ec-34f2b8a0e1ca, creationTimestamp: '2026-06-08T13:48:45Z'}
spec:
  storageClassName: gardener.cloud-fast
  volumeName: pv--shoot--dev--pear--883ba6f1-2ba0-4745-a3ec-34f2b8a0e1ca
  resources:
    requests: {storage: 1Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv--shoot--dev--pear--2f212ebc-e855-4064-a956-3200dd9da6e3, uid: 17c8c5bd-1379-448c-a1aa-3da35cb7fd3a, creationTimestamp: '2026-06-08T13:48:45Z'}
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
kind: PersistentVolume
metadata: {name: pv--shoot--dev--pear--5b747acb-2e9e-47e0-a112-ede7021f054d, uid: 0c0acb2f-5043-4e67-aef1-a43c8d8c0ee1, creationTimestamp: '2026-12-15T13:25:30Z'}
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
kind: PersistentVolume
metadata: {name: pv--shoot--dev--pear--883ba6f1-2ba0-4745-a3ec-34f2b8a0e1ca, uid: 97d599dd-1781-480a-ab70-9bda8ea7755d, creationTimestamp: '2026-06-08T13:48:45Z'}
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
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--dev--pear
  uid: 84f4973c-5508-4543-aa33-a05e6810445f
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: c529d109-6a5e-4d4e-a7a9-b10fd1841eef, controller: true}
spec: {holderIdentity: 'f7c1d9529d3cd5a1:5b06ae484af4590c:Member', renewTime: '2026-12-15T14:02:28.976829Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--dev--pear
  uid: f5f68dae-0def-4572-ae24-1716e9fc2772
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: c529d109-6a5e-4d4e-a7a9-b10fd1841eef, controller: true}
spec: {holderIdentity: '3e90c4d7a15b2f68:5b06ae484af4590c:Member', renewTime: '2026-12-15T14:02:25.693830Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--dev--pear
  uid: 06768f83-fbf7-47d5-a5e0-51da924c569c
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: c529d109-6a5e-4d4e-a7a9-b10fd1841eef, controller: true}
spec: {holderIdentity: 'ba2121d74bfe9f33:5b06ae484af4590c:Leader', renewTime: '2026-12-15T14:02:22.914288Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--dev--pear
  uid: ae6bf89b-77f6-434d-a011-4073c1f3d086
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: c529d109-6a5e-4d4e-a7a9-b10fd1841eef, controller: true}
spec: {holderIdentity: '1', renewTime: '2026-12-15T07:50:30.073268Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--dev--pear
  uid: 6d7d01bc-f105-40e5-ac02-470678320f85
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: c529d109-6a5e-4d4e-a7a9-b10fd1841eef, controller: true}
spec: {holderIdentity: '31', renewTime: '2026-12-15T14:01:49.278634Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: shoot-worker-a
  namespace: kube-node-lease
  uid: f7ea1210-3074-4dcd-a21f-c8f2a9cd2bad
  creationTimestamp: '2026-05-17T14:02:30Z'
  ownerReferences:
  - {apiVersion: v1, kind: Node, name: shoot-worker-a, uid: 0ae3538c-1260-472f-af6d-f1817a678a84}
spec: {holderIdentity: shoot-worker-a, renewTime: '2026-12-15T14:02:29.929304Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: shoot-worker-b
  namespace: kube-node-lease
  uid: 7984fa8c-2a7f-4ab9-a8fd-a74acccebb99
  creationTimestamp: '2026-05-17T14:02:30Z'
  ownerReferences:
  - {apiVersion: v1, kind: Node, name: shoot-worker-b, uid: e9d81d28-14b3-4cdd-a71b-bafd2fa99a2e}
spec: {holderIdentity: shoot-worker-b, renewTime: '2026-12-15T14:02:27.929354Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: shoot-worker-c
  namespace: kube-node-lease
  uid: a04f493f-eb3b-4bbc-a068-51f27ed14dee
  creationTimestamp: '2026-05-17T14:02:30Z'
  ownerReferences:
  - {apiVersion: v1, kind: Node, name: shoot-worker-c, uid: 368758f2-2b53-4f5f-a78c-a08954ff64f2}
spec: {holderIdentity: shoot-worker-c, renewTime: '2026-12-15T14:02:25.693830Z'}
---
apiVersion: v1
kind: Node
metadata:
  name: shoot-worker-a
  uid: 0ae3538c-1260-472f-af6d-f1817a678a84
  creationTimestamp: '2026-05-17T14:02:30Z'
  labels: {kubernetes.io/hostname: shoot-worker-a}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-15T14:00:20Z', lastTransitionTime: '2026-05-17T14:02:30Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: shoot-worker-b
  uid: e9d81d28-14b3-4cdd-a71b-bafd2fa99a2e
  creationTimestamp: '2026-05-17T14:02:30Z'
  labels: {kubernetes.io/hostname: shoot-worker-b}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-15T14:00:20Z', lastTransitionTime: '2026-05-17T14:02:30Z', status: 'True', type: Ready}
---
apiVersion: v1
kind: Node
metadata:
  name: shoot-worker-c
  uid: 368758f2-2b53-4f5f-a78c-a08954ff64f2
  creationTimestamp: '2026-05-17T14:02:30Z'
  labels: {kubernetes.io/hostname: shoot-worker-c}
status:
  conditions:
  - {lastHeartbeatTime: '2026-12-15T14:00:20Z', lastTransitionTime: '2026-05-17T14:02:30Z', status: 'True', type: Ready}
