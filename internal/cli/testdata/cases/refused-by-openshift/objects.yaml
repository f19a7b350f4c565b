apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-27T03:54:23Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd}
    name: etcd
    namespace: demo
    uid: 903a0720-0460-4dd9-8129-6be7312e45e5
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    serviceName: etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd}
      spec:
        affinity:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
                topologyKey: kubernetes.io/hostname
              weight: 1
        containers:
        - env:
          - {name: BITNAMI_DEBUG, value: 'false'}
          - name: MY_POD_IP
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: status.podIP}
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: MY_STS_NAME, value: etcd}
          - {name: ETCDCTL_API, value: '3'}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ETCD_LOG_LEVEL, value: info}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.demo.svc.cluster.local:2379,http://etcd.demo.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.demo.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.demo.svc.cluster.local}
          image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
          livenessProbe:
            exec:
              command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
            failureThreshold: 5
            initialDelaySeconds: 60
            periodSeconds: 30
            timeoutSeconds: 5
          name: etcd
          ports:
          - {containerPort: 2379, name: client}
          - {containerPort: 2380, name: peer}
          readinessProbe:
            exec:
              command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
            failureThreshold: 5
            initialDelaySeconds: 60
            periodSeconds: 10
            timeoutSeconds: 5
          securityContext: {allowPrivilegeEscalation: false, runAsNonRoot: true, runAsUser: 1001}
          volumeMounts:
          - {mountPath: /bitnami/etcd, name: data}
        restartPolicy: Always
        securityContext: {fsGroup: 1001}
        terminationGracePeriodSeconds: 30
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: standard
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentRevision: etcd-c38cbd92f, observedGeneration: 1, replicas: 0, updateRevision: etcd-c38cbd92f}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: bb83eec7-61ec-46f9-b9e4-e6b4815a1a00
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.21, type: InternalIP}
    - {address: worker-1, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:20:23Z', lastTransitionTime: '2026-09-18T04:21:03Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-27T03:54:23Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    name: data-etcd-0
    namespace: demo
    uid: ae244407-f715-45c8-a7de-ba8ce3adbd40
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-ae244407-f715-45c8-a7de-ba8ce3adbd40
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  count: 20
  firstTimestamp: '2026-12-27T03:56:03Z'
  involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: etcd, namespace: demo, uid: 903a0720-0460-4dd9-8129-6be7312e45e5}
  kind: Event
  lastTimestamp: '2026-12-27T04:17:43Z'
  message: 'create Pod etcd-0 in StatefulSet etcd failed error: pods "etcd-0" is forbidden: unable to validate against any security context constraint:
    [provider restricted: .spec.securityContext.fsGroup: Invalid value: []int64{1001}: 1001 is not an allowed group spec.containers[0].securityContext.runAsUser:
    Invalid value: 1001: must be in the ranges: [1000600000, 1000609999]]'
  metadata: {creationTimestamp: '2026-12-27T03:56:03Z', name: etcd.18939d25f3d1ea73, namespace: demo, uid: d8d902ed-6541-4084-a112-1d74f7603415}
  reason: FailedCreate
  type: Warning
kind: List
