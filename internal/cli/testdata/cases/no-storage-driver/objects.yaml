apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-27T04:22:24Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd}
    name: milvus-etcd
    namespace: default
    uid: e28f9d6b-b435-44fa-a1cd-b836f645234b
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
    serviceName: milvus-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd}
      spec:
        affinity:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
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
          - {name: MY_STS_NAME, value: milvus-etcd}
          - {name: ETCDCTL_API, value: '3'}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ETCD_LOG_LEVEL, value: info}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.default.svc.cluster.local:2379,http://milvus-etcd.default.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.default.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: milvus-etcd-headless.default.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'milvus-etcd-0=http://milvus-etcd-0.milvus-etcd-headless.default.svc.cluster.local:2380,milvus-etcd-1=http://milvus-etcd-1.milvus-etcd-headless.default.svc.cluster.local:2380,milvus-etcd-2=http://milvus-etcd-2.milvus-etcd-headless.default.svc.cluster.local:2380'}
          image: docker.io/milvusdb/etcd:3.5.5-r4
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
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: milvus-etcd-58137814d, observedGeneration: 1, replicas: 3, updateRevision: milvus-etcd-58137814d,
    updatedReplicas: 3}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {volume.kubernetes.io/selected-node: worker-1, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-12-27T04:22:24Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
    name: data-milvus-etcd-0
    namespace: default
    uid: ece6cb3a-1b94-4694-9537-1a3cb582d8d1
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp2
    volumeMode: Filesystem
  status: {phase: Pending}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:49:04Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: 22e7d130-b0cf-4d25-ae8b-d92cd5b65a46
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.21, type: InternalIP}
    - {address: worker-1, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T04:22:24Z'
    generateName: milvus-etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: milvus-etcd-58137814d, statefulset.kubernetes.io/pod-name: milvus-etcd-0}
    name: milvus-etcd-0
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: milvus-etcd, uid: e28f9d6b-b435-44fa-a1cd-b836f645234b}
    uid: 3f592339-8c44-4398-b762-06e4063c4f1e
  spec:
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm:
            labelSelector:
              matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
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
      - {name: MY_STS_NAME, value: milvus-etcd}
      - {name: ETCDCTL_API, value: '3'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.default.svc.cluster.local:2379,http://milvus-etcd.default.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.default.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: milvus-etcd-headless.default.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'milvus-etcd-0=http://milvus-etcd-0.milvus-etcd-headless.default.svc.cluster.local:2380,milvus-etcd-1=http://milvus-etcd-1.milvus-etcd-headless.default.svc.cluster.local:2380,milvus-etcd-2=http://milvus-etcd-2.milvus-etcd-headless.default.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.5-r4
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
    hostname: milvus-etcd-0
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: milvus-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-milvus-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T04:22:24Z', message: 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition',
      reason: SchedulerError, status: 'False', type: PodScheduled}
    phase: Pending
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {volume.kubernetes.io/selected-node: worker-2, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-12-27T04:22:24Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
    name: data-milvus-etcd-1
    namespace: default
    uid: cb86f42f-a246-415b-96d6-72a18b848f6e
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp2
    volumeMode: Filesystem
  status: {phase: Pending}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:49:04Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: e2dcb8f8-bf7a-4d6c-be70-f03f2b3d0dfd
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.22, type: InternalIP}
    - {address: worker-2, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T04:22:24Z'
    generateName: milvus-etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1',
      controller-revision-hash: milvus-etcd-58137814d, statefulset.kubernetes.io/pod-name: milvus-etcd-1}
    name: milvus-etcd-1
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: milvus-etcd, uid: e28f9d6b-b435-44fa-a1cd-b836f645234b}
    uid: f3b4d5ce-3533-4259-9335-b0de9e81537c
  spec:
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm:
            labelSelector:
              matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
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
      - {name: MY_STS_NAME, value: milvus-etcd}
      - {name: ETCDCTL_API, value: '3'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.default.svc.cluster.local:2379,http://milvus-etcd.default.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.default.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: milvus-etcd-headless.default.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'milvus-etcd-0=http://milvus-etcd-0.milvus-etcd-headless.default.svc.cluster.local:2380,milvus-etcd-1=http://milvus-etcd-1.milvus-etcd-headless.default.svc.cluster.local:2380,milvus-etcd-2=http://milvus-etcd-2.milvus-etcd-headless.default.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.5-r4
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
    hostname: milvus-etcd-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: milvus-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-milvus-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T04:22:24Z', message: 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition',
      reason: SchedulerError, status: 'False', type: PodScheduled}
    phase: Pending
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {volume.kubernetes.io/selected-node: worker-3, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-12-27T04:22:24Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
    name: data-milvus-etcd-2
    namespace: default
    uid: 371ec69b-2447-4f43-bd5d-dcefaa86af74
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp2
    volumeMode: Filesystem
  status: {phase: Pending}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:49:04Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: cb2f59a6-685a-44df-86dd-71abc1f70525
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.23, type: InternalIP}
    - {address: worker-3, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T04:22:24Z'
    generateName: milvus-etcd-
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2',
      controller-revision-hash: milvus-etcd-58137814d, statefulset.kubernetes.io/pod-name: milvus-etcd-2}
    name: milvus-etcd-2
    namespace: default
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: milvus-etcd, uid: e28f9d6b-b435-44fa-a1cd-b836f645234b}
    uid: 48d5b898-3618-4edd-9779-c01eed7159d1
  spec:
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm:
            labelSelector:
              matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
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
      - {name: MY_STS_NAME, value: milvus-etcd}
      - {name: ETCDCTL_API, value: '3'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_START_FROM_SNAPSHOT, value: 'no'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LOG_LEVEL, value: info}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.default.svc.cluster.local:2379,http://milvus-etcd.default.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.default.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: milvus-etcd-headless.default.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'milvus-etcd-0=http://milvus-etcd-0.milvus-etcd-headless.default.svc.cluster.local:2380,milvus-etcd-1=http://milvus-etcd-1.milvus-etcd-headless.default.svc.cluster.local:2380,milvus-etcd-2=http://milvus-etcd-2.milvus-etcd-headless.default.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.5-r4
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
    hostname: milvus-etcd-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: milvus-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-milvus-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T04:22:24Z', message: 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition',
      reason: SchedulerError, status: 'False', type: PodScheduled}
    phase: Pending
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-27T04:22:24Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
    name: milvus-etcd
    namespace: default
    uid: 02718f0d-e02e-4325-b6ee-0095c0b979ef
  spec:
    minAvailable: 51%
    selector:
      matchLabels: {app.kubernetes.io/component: etcd, app.kubernetes.io/instance: milvus, app.kubernetes.io/name: etcd}
  status: {currentHealthy: 0, desiredHealthy: 2, disruptionsAllowed: 0, expectedPods: 3, observedGeneration: 1}
- apiVersion: v1
  count: 6
  firstTimestamp: '2026-12-27T04:24:04Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: milvus-etcd-0, namespace: default, uid: 3f592339-8c44-4398-b762-06e4063c4f1e}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition'
  metadata: {creationTimestamp: '2026-12-27T04:24:04Z', name: milvus-etcd-0.1812a6f6fbdb651f, namespace: default, uid: 52678d30-a9d7-470d-8f9e-a8a260712e73}
  reason: FailedScheduling
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-27T04:22:24Z'
  involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-milvus-etcd-0, namespace: default, uid: ece6cb3a-1b94-4694-9537-1a3cb582d8d1}
  kind: Event
  lastTimestamp: '2026-12-27T04:22:24Z'
  message: waiting for first consumer to be created before binding
  metadata: {creationTimestamp: '2026-12-27T04:22:24Z', name: data-milvus-etcd-0.18b9e1836d1d4942, namespace: default, uid: c1216bf3-88c7-4323-b265-0b73e3aca3b7}
  reason: WaitForFirstConsumer
  type: Normal
- apiVersion: v1
  count: 105
  firstTimestamp: '2026-12-27T04:22:26Z'
  involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-milvus-etcd-0, namespace: default, uid: ece6cb3a-1b94-4694-9537-1a3cb582d8d1}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or manually created by system administrator
  metadata: {creationTimestamp: '2026-12-27T04:22:26Z', name: data-milvus-etcd-0.18710b5b6e231cfb, namespace: default, uid: 9774dfd0-584a-42e7-a2af-5bc9f9a341c5}
  reason: ExternalProvisioning
  type: Normal
- apiVersion: v1
  count: 6
  firstTimestamp: '2026-12-27T04:24:04Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: milvus-etcd-1, namespace: default, uid: f3b4d5ce-3533-4259-9335-b0de9e81537c}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition'
  metadata: {creationTimestamp: '2026-12-27T04:24:04Z', name: milvus-etcd-1.1812a6f6fbdb651f, namespace: default, uid: ff762030-507d-461b-8369-ac714dc29999}
  reason: FailedScheduling
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-27T04:22:24Z'
  involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-milvus-etcd-1, namespace: default, uid: cb86f42f-a246-415b-96d6-72a18b848f6e}
  kind: Event
  lastTimestamp: '2026-12-27T04:22:24Z'
  message: waiting for first consumer to be created before binding
  metadata: {creationTimestamp: '2026-12-27T04:22:24Z', name: data-milvus-etcd-1.18b9e1836d1d4942, namespace: default, uid: 2fc4fdd1-f1bf-49d6-ada0-f976d2ad3339}
  reason: WaitForFirstConsumer
  type: Normal
- apiVersion: v1
  count: 105
  firstTimestamp: '2026-12-27T04:22:26Z'
  involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-milvus-etcd-1, namespace: default, uid: cb86f42f-a246-415b-96d6-72a18b848f6e}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or manually created by system administrator
  metadata: {creationTimestamp: '2026-12-27T04:22:26Z', name: data-milvus-etcd-1.18710b5b6e231cfb, namespace: default, uid: 3238afac-e9aa-4c58-a973-dc77a68000a1}
  reason: ExternalProvisioning
  type: Normal
- apiVersion: v1
  count: 6
  firstTimestamp: '2026-12-27T04:24:04Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: milvus-etcd-2, namespace: default, uid: 48d5b898-3618-4edd-9779-c01eed7159d1}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition'
  metadata: {creationTimestamp: '2026-12-27T04:24:04Z', name: milvus-etcd-2.1812a6f6fbdb651f, namespace: default, uid: 5da4e8a6-8550-4bce-8c2a-5cf7bf99cbee}
  reason: FailedScheduling
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-27T04:22:24Z'
  involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-milvus-etcd-2, namespace: default, uid: 371ec69b-2447-4f43-bd5d-dcefaa86af74}
  kind: Event
  lastTimestamp: '2026-12-27T04:22:24Z'
  message: waiting for first consumer to be created before binding
  metadata: {creationTimestamp: '2026-12-27T04:22:24Z', name: data-milvus-etcd-2.18b9e1836d1d4942, namespace: default, uid: 2de592a8-9700-4064-b45b-f922ca4cfc14}
  reason: WaitForFirstConsumer
  type: Normal
- apiVersion: v1
  count: 105
  firstTimestamp: '2026-12-27T04:22:26Z'
  involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-milvus-etcd-2, namespace: default, uid: 371ec69b-2447-4f43-bd5d-dcefaa86af74}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or manually created by system administrator
  metadata: {creationTimestamp: '2026-12-27T04:22:26Z', name: data-milvus-etcd-2.18710b5b6e231cfb, namespace: default, uid: f29d21b6-cc9e-4fc1-a26a-93cc5bf96578}
  reason: ExternalProvisioning
  type: Normal
kind: List
