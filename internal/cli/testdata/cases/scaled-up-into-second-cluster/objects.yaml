apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-09-28T04:21:03Z'
    generation: 2
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd}
    name: openebs-etcd
    namespace: openebs
    uid: 489c9034-c1c7-44e6-a3f9-00d95c2a97b9
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
    serviceName: openebs-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd}
      spec:
        affinity:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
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
          - {name: MY_STS_NAME, value: openebs-etcd}
          - {name: ETCDCTL_API, value: '3'}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ETCD_LOG_LEVEL, value: info}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).openebs-etcd-headless.openebs.svc.cluster.local:2379,http://openebs-etcd.openebs.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).openebs-etcd-headless.openebs.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: openebs-etcd-headless.openebs.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'openebs-etcd-0=http://openebs-etcd-0.openebs-etcd-headless.openebs.svc.cluster.local:2380,openebs-etcd-1=http://openebs-etcd-1.openebs-etcd-headless.openebs.svc.cluster.local:2380,openebs-etcd-2=http://openebs-etcd-2.openebs-etcd-headless.openebs.svc.cluster.local:2380'}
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
        storageClassName: mayastor-etcd-localpv
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 3, currentRevision: openebs-etcd-48f40fc50, observedGeneration: 2, readyReplicas: 2,
    replicas: 3, updateRevision: openebs-etcd-48f40fc50, updatedReplicas: 3}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', volume.kubernetes.io/selected-node: worker-1}
    creationTimestamp: '2026-09-28T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
    name: data-openebs-etcd-0
    namespace: openebs
    uid: 963ccd57-3f29-494a-9f6e-4070acea9961
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: mayastor-etcd-localpv
    volumeMode: Filesystem
    volumeName: pvc-963ccd57-3f29-494a-9f6e-4070acea9961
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
    uid: 7111999c-d820-4ca6-bd84-ce5f43d86574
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
    creationTimestamp: '2026-12-27T04:01:03Z'
    generateName: openebs-etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: openebs-etcd-48f40fc50, statefulset.kubernetes.io/pod-name: openebs-etcd-0}
    name: openebs-etcd-0
    namespace: openebs
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: openebs-etcd, uid: 489c9034-c1c7-44e6-a3f9-00d95c2a97b9}
    uid: 7dee8fb4-77c1-44fc-a3a4-c3393bf55189
  spec:
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm:
            labelSelector:
              matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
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
      - {name: MY_STS_NAME, value: openebs-etcd}
      - {name: ETCDCTL_API, value: '3'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).openebs-etcd-headless.openebs.svc.cluster.local:2379,http://openebs-etcd.openebs.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).openebs-etcd-headless.openebs.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: openebs-etcd-headless.openebs.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'openebs-etcd-0=http://openebs-etcd-0.openebs-etcd-headless.openebs.svc.cluster.local:2380,openebs-etcd-1=http://openebs-etcd-1.openebs-etcd-headless.openebs.svc.cluster.local:2380,openebs-etcd-2=http://openebs-etcd-2.openebs-etcd-headless.openebs.svc.cluster.local:2380'}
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
    hostname: openebs-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: openebs-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-openebs-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T04:01:05Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T04:01:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T04:01:03Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T04:01:03Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T04:01:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-27T04:19:23Z', reason: Error, startedAt: '2026-12-27T04:19:22Z'}
      name: etcd
      ready: false
      restartCount: 8
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=openebs-etcd-0_openebs(7dee8fb4-77c1-44fc-a3a4-c3393bf55189), reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-27T04:01:03Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', volume.kubernetes.io/selected-node: worker-2}
    creationTimestamp: '2026-12-27T03:57:43Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
    name: data-openebs-etcd-1
    namespace: openebs
    uid: 5108d886-c481-47da-8e20-e8237dbff2f5
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: mayastor-etcd-localpv
    volumeMode: Filesystem
    volumeName: pvc-5108d886-c481-47da-8e20-e8237dbff2f5
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: 9ddc52aa-056b-4005-b191-72d38c383915
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.22, type: InternalIP}
    - {address: worker-2, type: Hostname}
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
    creationTimestamp: '2026-12-27T03:57:43Z'
    generateName: openebs-etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1',
      controller-revision-hash: openebs-etcd-48f40fc50, statefulset.kubernetes.io/pod-name: openebs-etcd-1}
    name: openebs-etcd-1
    namespace: openebs
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: openebs-etcd, uid: 489c9034-c1c7-44e6-a3f9-00d95c2a97b9}
    uid: 89ac3ff6-df5d-4fdf-a32b-0e5087e88c05
  spec:
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm:
            labelSelector:
              matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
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
      - {name: MY_STS_NAME, value: openebs-etcd}
      - {name: ETCDCTL_API, value: '3'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).openebs-etcd-headless.openebs.svc.cluster.local:2379,http://openebs-etcd.openebs.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).openebs-etcd-headless.openebs.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: openebs-etcd-headless.openebs.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'openebs-etcd-0=http://openebs-etcd-0.openebs-etcd-headless.openebs.svc.cluster.local:2380,openebs-etcd-1=http://openebs-etcd-1.openebs-etcd-headless.openebs.svc.cluster.local:2380,openebs-etcd-2=http://openebs-etcd-2.openebs-etcd-headless.openebs.svc.cluster.local:2380'}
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
    hostname: openebs-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: openebs-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-openebs-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T03:57:45Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T03:57:43Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T03:58:48Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-27T03:58:48Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T03:57:43Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-27T03:57:47Z'}
    phase: Running
    startTime: '2026-12-27T03:57:43Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', volume.kubernetes.io/selected-node: worker-3}
    creationTimestamp: '2026-12-27T03:57:43Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
    name: data-openebs-etcd-2
    namespace: openebs
    uid: de277439-a067-4ad6-9c1f-530038f396c6
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: mayastor-etcd-localpv
    volumeMode: Filesystem
    volumeName: pvc-de277439-a067-4ad6-9c1f-530038f396c6
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:21:03Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: f849e407-dac5-4ca1-a601-89e0189659a5
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.23, type: InternalIP}
    - {address: worker-3, type: Hostname}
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
    creationTimestamp: '2026-12-27T03:57:43Z'
    generateName: openebs-etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2',
      controller-revision-hash: openebs-etcd-48f40fc50, statefulset.kubernetes.io/pod-name: openebs-etcd-2}
    name: openebs-etcd-2
    namespace: openebs
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: openebs-etcd, uid: 489c9034-c1c7-44e6-a3f9-00d95c2a97b9}
    uid: 2a997c6e-1070-4454-82b2-46d52e304e84
  spec:
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm:
            labelSelector:
              matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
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
      - {name: MY_STS_NAME, value: openebs-etcd}
      - {name: ETCDCTL_API, value: '3'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).openebs-etcd-headless.openebs.svc.cluster.local:2379,http://openebs-etcd.openebs.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).openebs-etcd-headless.openebs.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: openebs-etcd-headless.openebs.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'openebs-etcd-0=http://openebs-etcd-0.openebs-etcd-headless.openebs.svc.cluster.local:2380,openebs-etcd-1=http://openebs-etcd-1.openebs-etcd-headless.openebs.svc.cluster.local:2380,openebs-etcd-2=http://openebs-etcd-2.openebs-etcd-headless.openebs.svc.cluster.local:2380'}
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
    hostname: openebs-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: openebs-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-openebs-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T03:57:45Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T03:57:43Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T03:58:48Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-27T03:58:48Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T03:57:43Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-27T03:57:47Z'}
    phase: Running
    startTime: '2026-12-27T03:57:43Z'
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-09-28T04:21:03Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
    name: openebs-etcd
    namespace: openebs
    uid: 2af787b0-0df5-4cfd-a318-9292aacea40d
  spec:
    minAvailable: 51%
    selector:
      matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: openebs, app.kubernetes.io/name: etcd}
  status: {currentHealthy: 2, desiredHealthy: 2, disruptionsAllowed: 0, expectedPods: 3, observedGeneration: 1}
- apiVersion: v1
  count: 112
  firstTimestamp: '2026-12-27T03:56:03Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: openebs-etcd-0, namespace: openebs, uid: 7dee8fb4-77c1-44fc-a3a4-c3393bf55189}
  kind: Event
  lastTimestamp: '2026-12-27T04:20:33Z'
  message: Back-off restarting failed container etcd in pod openebs-etcd-0_openebs(7dee8fb4-77c1-44fc-a3a4-c3393bf55189)
  metadata: {creationTimestamp: '2026-12-27T03:56:03Z', name: openebs-etcd-0.18038d5cb7a6c675, namespace: openebs, uid: cdac76c1-e8ee-4c18-a36e-4bda9983fa05}
  reason: BackOff
  type: Warning
kind: List
