apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--dev--apple
  uid: a99fe454-b264-49c5-aac2-068999173361
  creationTimestamp: '2026-06-08T13:48:40Z'
  finalizers: [druid.gardener.cloud/etcd-druid]
  generation: 4
spec:
  replicas: 3
  storageCapacity: 1Gi
  storageClass: gardener.cloud-fast
  backup:
    store:
      container: etcd-main-bkt
      prefix: shoot--dev--apple--etcd-main
      provider: Local
      secretRef: {name: etcd-main-backup}
    fullSnapshotSchedule: 0 */24 * * *
    deltaSnapshotPeriod: 60s
  etcd:
    quota: 8Gi
    clientUrlTls:
      clientTLSSecretRef: {name: etcd-main-client}
      serverTLSSecretRef: {name: etcd-main-server}
      tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-ca}
    peerUrlTls:
      serverTLSSecretRef: {name: etcd-main-peer-server}
      tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-peer-ca}
status:
  conditions:
  - {lastTransitionTime: '2026-06-08T13:51:33Z', lastUpdateTime: '2026-12-15T09:59:30Z', reason: AllMembersReady, status: 'True', type: AllMembersReady}
  - {lastTransitionTime: '2026-06-08T13:49:01Z', lastUpdateTime: '2026-12-15T09:59:30Z', reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
  - {lastTransitionTime: '2026-06-08T13:52:34Z', lastUpdateTime: '2026-12-15T09:59:30Z', reason: BackupSucceeded, status: 'True', type: BackupReady}
  - {lastTransitionTime: '2026-06-08T13:51:33Z', lastUpdateTime: '2026-12-15T09:59:30Z', reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - {lastTransitionTime: '2026-06-08T13:48:45Z', lastUpdateTime: '2026-12-15T09:59:30Z', reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
  - {lastTransitionTime: '2026-06-08T13:51:23Z', lastUpdateTime: '2026-12-15T09:59:30Z', reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 3
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-15T09:59:30Z', runID: 32ea8b0d-8008-4e30-a163-c5ffa5db5206, state: Succeeded, type: Reconcile}
  members:
  - {id: f7c1d9529d3cd5a1, lastTransitionTime: '2026-06-08T13:51:33Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
  - {id: b57a2823929bcf0d, lastTransitionTime: '2026-06-08T13:51:33Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
  - {id: ba2121d74bfe9f33, lastTransitionTime: '2026-06-08T13:51:33Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
  observedGeneration: 3
  ready: true
  readyReplicas: 3
  replicas: 3
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--dev--apple
  uid: 343097fa-02d8-47e2-ac6d-469dd286bc9d
  creationTimestamp: '2026-06-08T13:48:45Z'
  generation: 1
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a99fe454-b264-49c5-aac2-068999173361, controller: true}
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
  namespace: shoot--dev--apple
  uid: be9b17df-10bf-4cde-a847-c60add358403
  creationTimestamp: '2026-06-08T13:48:45Z'
  generation: 1
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main, controller-revision-hash: etcd-main-5c887d78fc}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 343097fa-02d8-47e2-ac6d-469dd286bc9d, controller: true}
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
  namespace: shoot--dev--apple
  uid: f5b0181b-99c1-4d16-a67e-537402c84cec
  creationTimestamp: '2026-06-08T13:48:45Z'
  generation: 1
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main, controller-revision-hash: etcd-main-5c887d78fc}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 343097fa-02d8-47e2-ac6d-469dd286bc9d, controller: true}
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
  name: etcd-main-2
  namespace: shoot--dev--apple
  uid: 8f4aaaac-84c9-47e8-a677-cb902c308f6d
  creationTimestamp: '2026-06-08T13:48:45Z'
  generation: 1
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main, controller-revision-hash: etcd-main-5c887d78fc}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 343097fa-02d8-47e2-ac6d-469dd286bc9d, controller: true}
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
metadata: {name: etcd-main-etcd-main-0, namespace: shoot--dev--apple, uid: 8fb57d13-f73e-4c23-ab84-f628104ecc16, creationTimestamp: '2026-06-08T13:48:45Z'}
spec:
  storageClassName: gardener.cloud-fast
  volumeName: pv--shoot--dev--apple--8fb57d13-f73e-4c23-ab84-f628104ecc16
  resources:
    requests: {storage: 1Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: etcd-main-etcd-main-1, namespace: shoot--dev--apple, uid: 2b64cd46-61ad-45f5-a248-d75281bd15ec, creationTimestamp: '2026-06-08T13:48:45Z'}
spec:
  storageClassName: gardener.cloud-fast
  volumeName: pv--shoot--dev--apple--2b64cd46-61ad-45f5-a248-d75281bd15ec
  resources:
    requests: {storage: 1Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: etcd-main-etcd-main-2, namespace: shoot--dev--apple, uid: 0fe3f3eb-1741-4617-af53-098d79a71d84, creationTimestamp: '2026-06-08T13:48:45Z'}
spec:
  storageClassName: gardener.cloud-fast
  volumeName: pv--shoot--dev--apple--0fe3f3eb-1741-4617-af53-098d79a71d84
  resources:
    requests: {storage: 1Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv--shoot--dev--apple--8fb57d13-f73e-4c23-ab84-f628104ecc16, uid: f0b406b1-6c95-47c7-a133-270b05421a5b, creationTimestamp: '2026-06-08T13:48:45Z'}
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
metadata: {name: pv--shoot--dev--apple--2b64cd46-61ad-45f5-a248-d75281bd15ec, uid: 0af011bb-e6ea-4f8a-a029-427c8a8f507b, creationTimestamp: '2026-06-08T13:48:45Z'}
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
metadata: {name: pv--shoot--dev--apple--0fe3f3eb-1741-4617-af53-098d79a71d84, uid: 551d2b66-7075-4012-a566-b9a629611141, creationTimestamp: '2026-06-08T13:48:45Z'}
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
  namespace: shoot--dev--apple
  uid: 2e83b7ec-a109-4a8b-a9b4-41c16acc3335
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a99fe454-b264-49c5-aac2-068999173361, controller: true}
spec: {holderIdentity: 'f7c1d9529d3cd5a1:5b06ae484af4590c:Leader', renewTime: '2026-12-15T14:02:28.976829Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-1
  namespace: shoot--dev--apple
  uid: b8c248ca-6e3d-4c7d-abdc-422cdf70e8cb
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a99fe454-b264-49c5-aac2-068999173361, controller: true}
spec: {holderIdentity: 'b57a2823929bcf0d:5b06ae484af4590c:Member', renewTime: '2026-12-15T14:02:25.693830Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-2
  namespace: shoot--dev--apple
  uid: f32b5ff4-94e8-42f6-afd7-9f464dcc93d6
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a99fe454-b264-49c5-aac2-068999173361, controller: true}
spec: {holderIdentity: 'ba2121d74bfe9f33:5b06ae484af4590c:Member', renewTime: '2026-12-15T14:02:22.914288Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-full-snap
  namespace: shoot--dev--apple
  uid: cc265212-521e-47ff-a4cb-1fbbcd263c16
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a99fe454-b264-49c5-aac2-068999173361, controller: true}
spec: {holderIdentity: '1', renewTime: '2026-12-15T07:50:30.073268Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-delta-snap
  namespace: shoot--dev--apple
  uid: 1d79301a-1c4f-4d59-ae9c-a5eaf76834f8
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: a99fe454-b264-49c5-aac2-068999173361, controller: true}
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
