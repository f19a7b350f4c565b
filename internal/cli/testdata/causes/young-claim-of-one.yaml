apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata:
  name: etcd-main
  namespace: shoot--dev--plum
  uid: 3ad72a78-3333-475d-a31e-9d8f5706522f
  creationTimestamp: '2026-06-08T13:48:40Z'
  finalizers: [druid.gardener.cloud/etcd-druid]
  generation: 1
spec:
  replicas: 1
  storageCapacity: 1Gi
  storageClass: gardener.cloud-fast
  backup: {}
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
  - {lastTransitionTime: '2026-06-08T13:51:33Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: NoClusterIDMismatchDetected, status: 'False', type: ClusterIDMismatch}
  - {lastTransitionTime: '2026-06-08T13:48:45Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
  - {lastTransitionTime: '2026-06-08T13:51:23Z', lastUpdateTime: '2026-12-15T14:02:29Z', reason: Quorate, status: 'True', type: Ready}
  currentReplicas: 1
  etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
  lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-15T14:02:29Z', runID: 32ea8b0d-8008-4e30-a163-c5ffa5db5206, state: Succeeded, type: Reconcile}
  members:
  - {id: 8e9e05c52164694d, lastTransitionTime: '2026-12-15T13:42:30Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
  observedGeneration: 1
  ready: true
  readyReplicas: 1
  replicas: 1
  selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-main
  namespace: shoot--dev--plum
  uid: 70c51306-5e6c-4847-a922-5ea3dceaedb8
  creationTimestamp: '2026-06-08T13:48:45Z'
  generation: 1
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 3ad72a78-3333-475d-a31e-9d8f5706522f, controller: true}
spec:
  replicas: 1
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
status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, currentRevision: etcd-main-5c887d78fc, updateRevision: etcd-main-5c887d78fc}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-main-0
  namespace: shoot--dev--plum
  uid: a84923cd-8e46-4761-a7f5-485afb184569
  creationTimestamp: '2026-12-15T13:41:30Z'
  generation: 1
  labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main, controller-revision-hash: etcd-main-5c887d78fc}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, uid: 70c51306-5e6c-4847-a922-5ea3dceaedb8, controller: true}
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
  - {lastTransitionTime: '2026-12-15T13:41:30Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-12-15T13:41:30Z', status: 'True', type: ContainersReady}
  initContainerStatuses:
  - name: change-backup-bucket-permissions
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-15T13:41:30Z', reason: Completed, startedAt: '2026-12-15T13:41:30Z'}
  containerStatuses:
  - name: backup-restore
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-15T13:41:30Z'}
  - name: etcd
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-15T13:41:30Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: etcd-main-etcd-main-0, namespace: shoot--dev--plum, uid: dbf99c74-51e6-4355-a476-e1710a8cf20a, creationTimestamp: '2026-12-15T13:40:30Z'}
spec:
  storageClassName: gardener.cloud-fast
  volumeName: pv--shoot--dev--plum--dbf99c74-51e6-4355-a476-e1710a8cf20a
  resources:
    requests: {storage: 1Gi}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv--shoot--dev--plum--dbf99c74-51e6-4355-a476-e1710a8cf20a, uid: 142df356-f5f7-4a90-aa2a-6b92069155a8, creationTimestamp: '2026-12-15T13:40:30Z'}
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
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-main-0
  namespace: shoot--dev--plum
  uid: 0ce56a50-d9b2-4994-a4af-be2d2687e542
  creationTimestamp: '2026-06-08T13:48:44Z'
  labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  ownerReferences:
  - {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, uid: 3ad72a78-3333-475d-a31e-9d8f5706522f, controller: true}
spec: {holderIdentity: '8e9e05c52164694d:cdf818194e3a8c32:Leader', renewTime: '2026-12-15T14:02:28.976829Z'}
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
