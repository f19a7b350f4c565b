apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-25T04:21:03Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd}
    name: etcd
    namespace: default
    uid: 69410c30-53a4-4283-8868-603e14990446
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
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
          - {name: ETCD_DISASTER_RECOVERY, value: 'yes'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ETCD_LOG_LEVEL, value: info}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2379,http://etcd.default.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.default.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'etcd-0=http://etcd-0.etcd-headless.default.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.default.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.default.svc.cluster.local:2380'}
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
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-c38cbd92f, observedGeneration: 1, readyReplicas: 3, replicas: 3,
    updateRevision: etcd-c38cbd92f, updatedReplicas: 3}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-25T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    name: data-etcd-0
    namespace: default
    uid: dcc31053-b445-4e70-b512-cd7e13e0c0fb
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-dcc31053-b445-4e70-b512-cd7e13e0c0fb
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
    uid: f6c723ba-bb11-4977-844b-1f6cb251b95f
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
    creationTimestamp: '2026-12-25T04:21:03Z'
    generateName: etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-0}
    name: etcd-0
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 69410c30-53a4-4283-8868-603e14990446}
    uid: 9adc7ada-fd5a-4137-b768-dbb66fea6901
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
      - {name: ETCD_DISASTER_RECOVERY, value: 'yes'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2379,http://etcd.default.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.default.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'etcd-0=http://etcd-0.etcd-headless.default.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.default.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.default.svc.cluster.local:2380'}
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
    - {lastTransitionTime: '2026-12-25T04:21:05Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-25T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-25T04:22:08Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-25T04:22:08Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-25T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-25T04:21:07Z'}
    phase: Running
    startTime: '2026-12-25T04:21:03Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-25T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    name: data-etcd-1
    namespace: default
    uid: 2eb91b20-9daa-46bc-b4ee-6e0451c59507
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-2eb91b20-9daa-46bc-b4ee-6e0451c59507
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
    uid: d6f026ad-470f-4c67-b841-b78ba06505a6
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
    creationTimestamp: '2026-12-25T04:21:03Z'
    generateName: etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1',
      controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-1}
    name: etcd-1
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 69410c30-53a4-4283-8868-603e14990446}
    uid: 43edb684-95b9-4f6b-9bf1-5dcc2b90e50b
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
      - {name: ETCD_DISASTER_RECOVERY, value: 'yes'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2379,http://etcd.default.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.default.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'etcd-0=http://etcd-0.etcd-headless.default.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.default.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.default.svc.cluster.local:2380'}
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
    hostname: etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-25T04:21:05Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-25T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-25T04:22:08Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-25T04:22:08Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-25T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-25T04:21:07Z'}
    phase: Running
    startTime: '2026-12-25T04:21:03Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-25T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    name: data-etcd-2
    namespace: default
    uid: 7d6a05e4-baf2-4680-902a-5315dade46cd
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-7d6a05e4-baf2-4680-902a-5315dade46cd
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
    uid: ca8f34f6-c1ed-4e00-b361-4b84d6103b49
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
    creationTimestamp: '2026-12-25T04:21:03Z'
    generateName: etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2',
      controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-2}
    name: etcd-2
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: 69410c30-53a4-4283-8868-603e14990446}
    uid: 48609808-145d-4b6c-966c-7d53345368f8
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
      - {name: ETCD_DISASTER_RECOVERY, value: 'yes'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2379,http://etcd.default.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).etcd-headless.default.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.default.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'etcd-0=http://etcd-0.etcd-headless.default.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.default.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.default.svc.cluster.local:2380'}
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
    hostname: etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-25T04:21:05Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-25T04:21:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-25T04:22:08Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-25T04:22:08Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-25T04:21:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-25T04:21:07Z'}
    phase: Running
    startTime: '2026-12-25T04:21:03Z'
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-25T04:21:03Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    name: etcd
    namespace: default
    uid: 9a5e3973-f472-4443-b22e-6ebce7cfc815
  spec:
    minAvailable: 51%
    selector:
      matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
  status: {currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1, expectedPods: 3, observedGeneration: 1}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-25T04:21:03Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    name: etcd-snapshotter
    namespace: default
    uid: e6e48b2c-ddea-4a0a-969d-5b99e30e74ac
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: nfs
    volumeMode: Filesystem
    volumeName: pvc-e6e48b2c-ddea-4a0a-969d-5b99e30e74ac
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: batch/v1
  kind: CronJob
  metadata:
    creationTimestamp: '2026-12-25T04:21:03Z'
    labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
    name: etcd-snapshotter
    namespace: default
    uid: bfd96445-2afd-464e-8cda-9f9ec4384c24
  spec:
    concurrencyPolicy: Forbid
    jobTemplate:
      spec:
        template:
          metadata:
            labels: {app.kubernetes.io/component: snapshotter, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
          spec:
            containers:
            - command: [/opt/bitnami/scripts/etcd/snapshot.sh]
              env:
              - {name: ETCD_ON_K8S, value: 'yes'}
              - {name: MY_STS_NAME, value: etcd}
              - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.default.svc.cluster.local}
              - {name: ETCD_SNAPSHOTS_DIR, value: /snapshots}
              image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
              name: etcd-snapshotter
              volumeMounts:
              - {mountPath: /snapshots, name: snapshot-volume}
            restartPolicy: OnFailure
            terminationGracePeriodSeconds: 30
            volumes:
            - name: snapshot-volume
              persistentVolumeClaim: {claimName: etcd-snapshotter}
    schedule: '*/10 * * * *'
    suspend: false
  status: {lastScheduleTime: '2026-12-27T04:16:03Z'}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T04:16:03Z'
    labels: {app.kubernetes.io/component: snapshotter, app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd, job-name: etcd-snapshotter-29972410}
    name: etcd-snapshotter-29972410-wxwlf
    namespace: default
    ownerReferences:
    - {apiVersion: batch/v1, controller: true, kind: Job, name: etcd-snapshotter-29972410, uid: 57272581-ca2c-4e0e-9944-4f221ef0e1f1}
    uid: 777cc734-075c-4491-ae40-42f58995c079
  spec:
    containers:
    - command: [/opt/bitnami/scripts/etcd/snapshot.sh]
      env:
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: MY_STS_NAME, value: etcd}
      - {name: ETCD_CLUSTER_DOMAIN, value: etcd-headless.default.svc.cluster.local}
      - {name: ETCD_SNAPSHOTS_DIR, value: /snapshots}
      image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      name: etcd-snapshotter
      volumeMounts:
      - {mountPath: /snapshots, name: snapshot-volume}
    nodeName: worker-1
    restartPolicy: OnFailure
    terminationGracePeriodSeconds: 30
    volumes:
    - name: snapshot-volume
      persistentVolumeClaim: {claimName: etcd-snapshotter}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T04:16:05Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T04:16:03Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T04:16:03Z', message: 'containers with unready status: [etcd-snapshotter]', reason: ContainersNotReady, status: 'False',
      type: Ready}
    - {lastTransitionTime: '2026-12-27T04:16:03Z', message: 'containers with unready status: [etcd-snapshotter]', reason: ContainersNotReady, status: 'False',
      type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T04:16:03Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      lastState:
        terminated: {exitCode: 5, finishedAt: '2026-12-27T04:19:23Z', reason: Error, startedAt: '2026-12-27T04:19:22Z'}
      name: etcd-snapshotter
      ready: false
      restartCount: 5
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd-snapshotter pod=etcd-snapshotter-29972410-wxwlf_default(777cc734-075c-4491-ae40-42f58995c079),
          reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-27T04:16:03Z'
- apiVersion: v1
  count: 70
  firstTimestamp: '2026-12-27T04:16:13Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd-snapshotter}', kind: Pod, name: etcd-snapshotter-29972410-wxwlf, namespace: default,
    uid: 777cc734-075c-4491-ae40-42f58995c079}
  kind: Event
  lastTimestamp: '2026-12-27T04:20:33Z'
  message: Back-off restarting failed container etcd-snapshotter in pod etcd-snapshotter-29972410-wxwlf_default(777cc734-075c-4491-ae40-42f58995c079)
  metadata: {creationTimestamp: '2026-12-27T03:56:03Z', name: etcd-snapshotter-29972410-wxwlf.1854270dbf8c8a48, namespace: default, uid: 649ca842-99a2-4005-a9c6-27038a05497d}
  reason: BackOff
  type: Warning
kind: List
