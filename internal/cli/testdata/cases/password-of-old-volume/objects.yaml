apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-27T03:51:03Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd}
    name: etcd
    namespace: default
    uid: bc2cb0f2-1ab2-462e-9cba-563303c00dd3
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
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'no'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2379,http://etcd.default.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.default.svc.cluster.local}
          - name: ETCD_ROOT_PASSWORD
            valueFrom:
              secretKeyRef: {key: etcd-root-password, name: etcd}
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
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 1, currentRevision: etcd-c38cbd92f, observedGeneration: 1, replicas: 1, updateRevision: etcd-c38cbd92f,
    updatedReplicas: 1}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-20T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    name: data-etcd-0
    namespace: default
    uid: a14ebd67-bab3-43d0-be3c-a8e6c637209e
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-a14ebd67-bab3-43d0-be3c-a8e6c637209e
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: 20b14a5f-3e35-4f7b-b1d5-df1cf8bedd44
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
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T03:51:03Z'
    generateName: etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-0}
    name: etcd-0
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: bc2cb0f2-1ab2-462e-9cba-563303c00dd3}
    uid: 6f6018c6-278a-4f09-b914-9d3c3a6b2eb2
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
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'no'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2379,http://etcd.default.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.default.svc.cluster.local}
      - name: ETCD_ROOT_PASSWORD
        valueFrom:
          secretKeyRef: {key: etcd-root-password, name: etcd}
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
    hostname: etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T03:51:05Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T03:51:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T03:51:03Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T03:51:03Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T03:51:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      lastState:
        terminated: {exitCode: 0, finishedAt: '2026-12-27T04:19:12Z', reason: Completed, startedAt: '2026-12-27T04:15:43Z'}
      name: etcd
      ready: false
      restartCount: 8
      started: true
      state:
        running: {startedAt: '2026-12-27T04:19:13Z'}
    phase: Running
    startTime: '2026-12-27T03:51:03Z'
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-27T03:52:43Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-0, namespace: default, uid: 6f6018c6-278a-4f09-b914-9d3c3a6b2eb2}
  kind: Event
  lastTimestamp: '2026-12-27T03:52:43Z'
  message: 'Readiness probe failed: {"level":"warn","ts":"2026-12-27T03:52:43.332395Z","caller":"v3@v3.5.21/retry_interceptor.go:63","msg":"retrying of
    unary invoker failed","attempt":0,"error":"rpc error: code = InvalidArgument desc = etcdserver: authentication failed, invalid user ID or password"}

    Error: etcdserver: authentication failed, invalid user ID or password

    etcd 03:52:43.41 ERROR ==> Unhealthy endpoint!

    '
  metadata: {creationTimestamp: '2026-12-27T03:52:43Z', name: etcd-0.18a90c9fbff5b4a6, namespace: default, uid: d31a0eeb-6665-4651-b98b-d4a08fa91c63}
  reason: Unhealthy
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-27T03:52:43Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-0, namespace: default, uid: 6f6018c6-278a-4f09-b914-9d3c3a6b2eb2}
  kind: Event
  lastTimestamp: '2026-12-27T03:52:43Z'
  message: 'Liveness probe failed: {"level":"warn","ts":"2026-12-27T03:52:43.332395Z","caller":"v3@v3.5.21/retry_interceptor.go:63","msg":"retrying of unary
    invoker failed","attempt":0,"error":"rpc error: code = InvalidArgument desc = etcdserver: authentication failed, invalid user ID or password"}

    Error: etcdserver: authentication failed, invalid user ID or password

    etcd 03:52:43.41 ERROR ==> Unhealthy endpoint!

    '
  metadata: {creationTimestamp: '2026-12-27T03:52:43Z', name: etcd-0.18b7093361fc7984, namespace: default, uid: c395dd3e-d7e2-4249-b600-1096e39b5b6e}
  reason: Unhealthy
  type: Warning
- apiVersion: v1
  count: 8
  firstTimestamp: '2026-12-27T03:54:23Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-0, namespace: default, uid: 6f6018c6-278a-4f09-b914-9d3c3a6b2eb2}
  kind: Event
  lastTimestamp: '2026-12-27T04:19:11Z'
  message: Container etcd failed liveness probe, will be restarted
  metadata: {creationTimestamp: '2026-12-27T03:54:23Z', name: etcd-0.18ab59ce9b7ffc59, namespace: default, uid: 5270679a-53de-4e8f-bb43-a59373bf9292}
  reason: Killing
  type: Normal
kind: List
