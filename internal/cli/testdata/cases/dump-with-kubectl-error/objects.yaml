ops@jump:~$ kubectl get sts,pods,pvc,nodes -A -o yaml
apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-17T10:00:00Z'
    labels:
      kubernetes.io/hostname: node-a
    name: node-a
    uid: 038d4f8e-9277-53ad-8ae7-7ed18f8c026d
  spec: {}
  status:
    conditions:
    - lastHeartbeatTime: '2027-01-03T09:59:40Z'
      lastTransitionTime: '2026-12-04T10:00:00Z'
      reason: KubeletReady
      status: 'True'
      type: Ready
    nodeInfo:
      kubeletVersion: v1.32.6
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-06-17T10:00:00Z'
    name: node-a
    namespace: kube-node-lease
    uid: 3a0025ee-3833-5ad0-a940-3ddcae473aed
  spec:
    holderIdentity: node-a
    leaseDurationSeconds: 40
    renewTime: '2027-01-03T09:59:59.000000Z'
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-17T10:00:00Z'
    labels:
      kubernetes.io/hostname: node-b
    name: node-b
    uid: 175d9bff-d305-5da7-b01d-e3c95379b128
  spec: {}
  status:
    conditions:
    - lastHeartbeatTime: '2027-01-03T09:59:40Z'
      lastTransitionTime: '2026-12-04T10:00:00Z'
      reason: KubeletReady
      status: 'True'
      type: Ready
    nodeInfo:
      kubeletVersion: v1.32.6
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-06-17T10:00:00Z'
    name: node-b
    namespace: kube-node-lease
    uid: 90286432-0237-5338-9594-832a5952d9b6
  spec:
    holderIdentity: node-b
    leaseDurationSeconds: 40
    renewTime: '2027-01-03T09:59:59.000000Z'
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-17T10:00:00Z'
    labels:
      kubernetes.io/hostname: node-c
    name: node-c
    uid: 9c40d1ed-f102-5b40-a363-1fafa8de1676
  spec: {}
  status:
    conditions:
    - lastHeartbeatTime: '2027-01-03T09:59:40Z'
      lastTransitionTime: '2026-12-04T10:00:00Z'
      reason: KubeletReady
      status: 'True'
      type: Ready
    nodeInfo:
      kubeletVersion: v1.32.6
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-06-17T10:00:00Z'
    name: node-c
    namespace: kube-node-lease
    uid: 63905a5e-e09f-5e14-8a34-6665f3633864
  spec:
    holderIdentity: node-c
    leaseDurationSeconds: 40
    renewTime: '2027-01-03T09:59:59.000000Z'
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-06-17T10:00:00Z'
    name: standard
    uid: 5d5a2cc1-0631-5eed-a9c5-594b8858ae1b
  provisioner: disk.csi.example
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      meta.helm.sh/release-name: apisix
      meta.helm.sh/release-namespace: gateway
    creationTimestamp: '2025-11-29T10:00:00Z'
    generation: 1
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
      helm.sh/chart: etcd-8.7.7
    name: apisix-etcd
    namespace: gateway
    uid: b80917aa-5f3b-5b11-b7fa-4bb72bfcbed0
  spec:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/component: etcd
        app.kubernetes.io/instance: apisix
        app.kubernetes.io/name: etcd
    serviceName: apisix-etcd-headless
    template:
      metadata:
        labels:
          app.kubernetes.io/component: etcd
          app.kubernetes.io/instance: apisix
          app.kubernetes.io/managed-by: Helm
          app.kubernetes.io/name: etcd
          helm.sh/chart: etcd-8.7.7
      spec:
        containers:
        - env:
          - name: MY_POD_IP
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: status.podIP
          - name: MY_POD_NAME
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: metadata.name
          - name: BITNAMI_DEBUG
            value: 'false'
          - name: MY_STS_NAME
            value: apisix-etcd
          - name: ETCDCTL_API
            value: '3'
          - name: ETCD_ON_K8S
            value: 'yes'
          - name: ETCD_START_FROM_SNAPSHOT
            value: 'no'
          - name: ETCD_DISASTER_RECOVERY
            value: 'no'
          - name: ETCD_NAME
            value: $(MY_POD_NAME)
          - name: ETCD_DATA_DIR
            value: /bitnami/etcd/data
          - name: ETCD_LOG_LEVEL
            value: info
          - name: ALLOW_NONE_AUTHENTICATION
            value: 'yes'
          - name: ETCD_ADVERTISE_CLIENT_URLS
            value: http://$(MY_POD_NAME).apisix-etcd-headless.gateway.svc.cluster.local:2379,http://apisix-etcd.gateway.svc.cluster.local:2379
          - name: ETCD_LISTEN_CLIENT_URLS
            value: http://0.0.0.0:2379
          - name: ETCD_INITIAL_ADVERTISE_PEER_URLS
            value: http://$(MY_POD_NAME).apisix-etcd-headless.gateway.svc.cluster.local:2380
          - name: ETCD_LISTEN_PEER_URLS
            value: http://0.0.0.0:2380
          - name: ETCD_INITIAL_CLUSTER_TOKEN
            value: etcd-cluster-k8s
          - name: ETCD_INITIAL_CLUSTER
            value: apisix-etcd-0=http://apisix-etcd-0.apisix-etcd-headless.gateway.svc.cluster.local:2380,apisix-etcd-1=http://apisix-etcd-1.apisix-etcd-headless.gateway.svc.cluster.local:2380,apisix-etcd-2=http://apisix-etcd-2.apisix-etcd-headless.gateway.svc.cluster.local:2380
          - name: ETCD_CLUSTER_DOMAIN
            value: apisix-etcd-headless.gateway.svc.cluster.local
          - name: ETCD_INITIAL_CLUSTER_STATE
            value: existing
          image: docker.io/bitnami/etcd:3.5.7-debian-11-r14
          lifecycle:
            preStop:
              exec:
                command:
                - /opt/bitnami/scripts/etcd/prestop.sh
          livenessProbe:
            exec:
              command:
              - /opt/bitnami/scripts/etcd/healthcheck.sh
            failureThreshold: 5
            initialDelaySeconds: 60
            periodSeconds: 30
            timeoutSeconds: 5
          name: etcd
          ports:
          - containerPort: 2379
            name: client
          - containerPort: 2380
            name: peer
          readinessProbe:
            exec:
              command:
              - /opt/bitnami/scripts/etcd/healthcheck.sh
            failureThreshold: 5
            initialDelaySeconds: 60
            periodSeconds: 10
            timeoutSeconds: 5
          securityContext:
            runAsNonRoot: true
            runAsUser: 1001
          volumeMounts:
          - mountPath: /bitnami/etcd
            name: data
        securityContext:
          fsGroup: 1001
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 8Gi
        storageClassName: standard
        volumeMode: Filesystem
  status:
    availableReplicas: 2
    currentReplicas: 3
    currentRevision: apisix-etcd-7c9d5f6b48
    observedGeneration: 1
    readyReplicas: 2
    replicas: 3
    updateRevision: apisix-etcd-7c9d5f6b48
    updatedReplicas: 3
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: '2025-11-29T10:00:00Z'
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
      helm.sh/chart: etcd-8.7.7
    name: apisix-etcd-headless
    namespace: gateway
    uid: f0e5ad7e-ba3f-5a86-b652-0a6f44fcb36d
  spec:
    clusterIP: None
    ports:
    - name: client
      port: 2379
    - name: peer
      port: 2380
    publishNotReadyAddresses: true
    selector:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/name: etcd
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2025-11-29T10:00:00Z'
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
      helm.sh/chart: etcd-8.7.7
    name: apisix-etcd
    namespace: gateway
    uid: 89d1b146-9ebb-5cfd-9740-da458c029b2a
  spec:
    minAvailable: 51%
    selector:
      matchLabels:
        app.kubernetes.io/component: etcd
        app.kubernetes.io/instance: apisix
        app.kubernetes.io/name: etcd
  status:
    currentHealthy: 2
    desiredHealthy: 2
    disruptionsAllowed: 0
    expectedPods: 3
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2025-11-29T10:00:00Z'
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/name: etcd
    name: data-apisix-etcd-0
    namespace: gateway
    uid: f75d6e81-c9ca-5d92-b61c-1c97c7e854da
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 8Gi
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-f75d6e81-c9ca-5d92-b61c-1c97c7e854da
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    creationTimestamp: '2025-11-29T10:00:00Z'
    name: pvc-f75d6e81-c9ca-5d92-b61c-1c97c7e854da
    uid: 521941a5-b6ae-5393-8e42-df6b68d9d88f
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    claimRef:
      name: data-apisix-etcd-0
      namespace: gateway
      uid: f75d6e81-c9ca-5d92-b61c-1c97c7e854da
    csi:
      driver: disk.csi.example
      volumeHandle: pvc-f75d6e81-c9ca-5d92-b61c-1c97c7e854da
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status:
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-04T10:00:00Z'
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
      controller-revision-hash: apisix-etcd-7c9d5f6b48
      helm.sh/chart: etcd-8.7.7
      statefulset.kubernetes.io/pod-name: apisix-etcd-0
    name: apisix-etcd-0
    namespace: gateway
    ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: apisix-etcd
      uid: b80917aa-5f3b-5b11-b7fa-4bb72bfcbed0
    uid: 3b134b51-8c51-56c6-a961-02421fff35c6
  spec:
    containers:
    - env:
      - name: MY_POD_IP
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: status.podIP
      - name: MY_POD_NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      - name: BITNAMI_DEBUG
        value: 'false'
      - name: MY_STS_NAME
        value: apisix-etcd
      - name: ETCDCTL_API
        value: '3'
      - name: ETCD_ON_K8S
        value: 'yes'
      - name: ETCD_START_FROM_SNAPSHOT
        value: 'no'
      - name: ETCD_DISASTER_RECOVERY
        value: 'no'
      - name: ETCD_NAME
        value: $(MY_POD_NAME)
      - name: ETCD_DATA_DIR
        value: /bitnami/etcd/data
      - name: ETCD_LOG_LEVEL
        value: info
      - name: ALLOW_NONE_AUTHENTICATION
        value: 'yes'
      - name: ETCD_ADVERTISE_CLIENT_URLS
        value: http://$(MY_POD_NAME).apisix-etcd-headless.gateway.svc.cluster.local:2379,http://apisix-etcd.gateway.svc.cluster.local:2379
      - name: ETCD_LISTEN_CLIENT_URLS
        value: http://0.0.0.0:2379
      - name: ETCD_INITIAL_ADVERTISE_PEER_URLS
        value: http://$(MY_POD_NAME).apisix-etcd-headless.gateway.svc.cluster.local:2380
      - name: ETCD_LISTEN_PEER_URLS
        value: http://0.0.0.0:2380
      - name: ETCD_INITIAL_CLUSTER_TOKEN
        value: etcd-cluster-k8s
      - name: ETCD_INITIAL_CLUSTER
        value: apisix-etcd-0=http://apisix-etcd-0.apisix-etcd-headless.gateway.svc.cluster.local:2380,apisix-etcd-1=http://apisix-etcd-1.apisix-etcd-headless.gateway.svc.cluster.local:2380,apisix-etcd-2=http://apisix-etcd-2.apisix-etcd-headless.gateway.svc.cluster.local:2380
      - name: ETCD_CLUSTER_DOMAIN
        value: apisix-etcd-headless.gateway.svc.cluster.local
      - name: ETCD_INITIAL_CLUSTER_STATE
        value: existing
      image: docker.io/bitnami/etcd:3.5.7-debian-11-r14
      lifecycle:
        preStop:
          exec:
            command:
            - /opt/bitnami/scripts/etcd/prestop.sh
      livenessProbe:
        exec:
          command:
          - /opt/bitnami/scripts/etcd/healthcheck.sh
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - containerPort: 2379
        name: client
      - containerPort: 2380
        name: peer
      readinessProbe:
        exec:
          command:
          - /opt/bitnami/scripts/etcd/healthcheck.sh
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
      volumeMounts:
      - mountPath: /bitnami/etcd
        name: data
    hostname: apisix-etcd-0
    nodeName: node-a
    securityContext:
      fsGroup: 1001
    subdomain: apisix-etcd-headless
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-apisix-etcd-0
  status:
    conditions:
    - lastTransitionTime: '2026-11-04T10:00:00Z'
      status: 'True'
      type: PodScheduled
    - lastTransitionTime: '2026-11-04T10:00:00Z'
      status: 'True'
      type: Initialized
    - lastTransitionTime: '2026-11-04T10:01:10Z'
      status: 'True'
      type: ContainersReady
    - lastTransitionTime: '2026-11-04T10:01:10Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.7-debian-11-r14
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-11-04T10:00:05Z'
    phase: Running
    podIP: 10.244.1.17
    startTime: '2026-11-04T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2025-11-29T10:00:00Z'
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/name: etcd
    name: data-apisix-etcd-1
    namespace: gateway
    uid: 93bb597d-2181-5221-8dd9-cd129f8c8950
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 8Gi
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-93bb597d-2181-5221-8dd9-cd129f8c8950
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    creationTimestamp: '2025-11-29T10:00:00Z'
    name: pvc-93bb597d-2181-5221-8dd9-cd129f8c8950
    uid: c04a6a1f-ddba-524a-8fa3-ac3b4e1792ae
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    claimRef:
      name: data-apisix-etcd-1
      namespace: gateway
      uid: 93bb597d-2181-5221-8dd9-cd129f8c8950
    csi:
      driver: disk.csi.example
      volumeHandle: pvc-93bb597d-2181-5221-8dd9-cd129f8c8950
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status:
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2027-01-03T09:35:00Z'
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
      controller-revision-hash: apisix-etcd-7c9d5f6b48
      helm.sh/chart: etcd-8.7.7
      statefulset.kubernetes.io/pod-name: apisix-etcd-1
    name: apisix-etcd-1
    namespace: gateway
    ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: apisix-etcd
      uid: b80917aa-5f3b-5b11-b7fa-4bb72bfcbed0
    uid: 552fe10e-a0a9-51e3-b101-ecb54be89379
  spec:
    containers:
    - env:
      - name: MY_POD_IP
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: status.podIP
      - name: MY_POD_NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      - name: BITNAMI_DEBUG
        value: 'false'
      - name: MY_STS_NAME
        value: apisix-etcd
      - name: ETCDCTL_API
        value: '3'
      - name: ETCD_ON_K8S
        value: 'yes'
      - name: ETCD_START_FROM_SNAPSHOT
        value: 'no'
      - name: ETCD_DISASTER_RECOVERY
        value: 'no'
      - name: ETCD_NAME
        value: $(MY_POD_NAME)
      - name: ETCD_DATA_DIR
        value: /bitnami/etcd/data
      - name: ETCD_LOG_LEVEL
        value: info
      - name: ALLOW_NONE_AUTHENTICATION
        value: 'yes'
      - name: ETCD_ADVERTISE_CLIENT_URLS
        value: http://$(MY_POD_NAME).apisix-etcd-headless.gateway.svc.cluster.local:2379,http://apisix-etcd.gateway.svc.cluster.local:2379
      - name: ETCD_LISTEN_CLIENT_URLS
        value: http://0.0.0.0:2379
      - name: ETCD_INITIAL_ADVERTISE_PEER_URLS
        value: http://$(MY_POD_NAME).apisix-etcd-headless.gateway.svc.cluster.local:2380
      - name: ETCD_LISTEN_PEER_URLS
        value: http://0.0.0.0:2380
      - name: ETCD_INITIAL_CLUSTER_TOKEN
        value: etcd-cluster-k8s
      - name: ETCD_INITIAL_CLUSTER
        value: apisix-etcd-0=http://apisix-etcd-0.apisix-etcd-headless.gateway.svc.cluster.local:2380,apisix-etcd-1=http://apisix-etcd-1.apisix-etcd-headless.gateway.svc.cluster.local:2380,apisix-etcd-2=http://apisix-etcd-2.apisix-etcd-headless.gateway.svc.cluster.local:2380
      - name: ETCD_CLUSTER_DOMAIN
        value: apisix-etcd-headless.gateway.svc.cluster.local
      - name: ETCD_INITIAL_CLUSTER_STATE
        value: existing
      image: docker.io/bitnami/etcd:3.5.7-debian-11-r14
      lifecycle:
        preStop:
          exec:
            command:
            - /opt/bitnami/scripts/etcd/prestop.sh
      livenessProbe:
        exec:
          command:
          - /opt/bitnami/scripts/etcd/healthcheck.sh
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - containerPort: 2379
        name: client
      - containerPort: 2380
        name: peer
      readinessProbe:
        exec:
          command:
          - /opt/bitnami/scripts/etcd/healthcheck.sh
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
      volumeMounts:
      - mountPath: /bitnami/etcd
        name: data
    hostname: apisix-etcd-1
    nodeName: node-b
    securityContext:
      fsGroup: 1001
    subdomain: apisix-etcd-headless
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-apisix-etcd-1
  status:
    conditions:
    - lastTransitionTime: '2027-01-03T09:35:00Z'
      status: 'True'
      type: PodScheduled
    - lastTransitionTime: '2027-01-03T09:35:00Z'
      status: 'True'
      type: Initialized
    - lastTransitionTime: '2027-01-03T09:35:00Z'
      status: 'False'
      type: ContainersReady
    - lastTransitionTime: '2027-01-03T09:35:00Z'
      status: 'False'
      type: Ready
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.7-debian-11-r14
      name: etcd
      ready: false
      restartCount: 0
      started: false
      state:
        waiting:
          message: Back-off pulling image "docker.io/bitnami/etcd:3.5.7-debian-11-r14"
          reason: ImagePullBackOff
    phase: Pending
    podIP: 10.244.2.17
    startTime: '2027-01-03T09:35:00Z'
- apiVersion: v1
  count: 9
  firstTimestamp: '2027-01-03T09:35:10Z'
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: apisix-etcd-1
    namespace: gateway
    uid: 552fe10e-a0a9-51e3-b101-ecb54be89379
  kind: Event
  lastTimestamp: '2027-01-03T09:56:40Z'
  message: 'Failed to pull image "docker.io/bitnami/etcd:3.5.7-debian-11-r14": rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/bitnami/etcd:3.5.7-debian-11-r14": failed to resolve
    reference "docker.io/bitnami/etcd:3.5.7-debian-11-r14": docker.io/bitnami/etcd:3.5.7-debian-11-r14: not found'
  metadata:
    creationTimestamp: '2027-01-03T09:35:10Z'
    name: apisix-etcd-1.4532c2e3
    namespace: gateway
  reason: Failed
  source:
    component: kubelet
  type: Warning
- apiVersion: v1
  count: 40
  firstTimestamp: '2027-01-03T09:35:20Z'
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: apisix-etcd-1
    namespace: gateway
    uid: 552fe10e-a0a9-51e3-b101-ecb54be89379
  kind: Event
  lastTimestamp: '2027-01-03T09:59:45Z'
  message: Back-off pulling image "docker.io/bitnami/etcd:3.5.7-debian-11-r14"
  metadata:
    creationTimestamp: '2027-01-03T09:35:20Z'
    name: apisix-etcd-1.e8f6ae13
    namespace: gateway
  reason: BackOff
  source:
    component: kubelet
  type: Normal
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2025-11-29T10:00:00Z'
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/name: etcd
    name: data-apisix-etcd-2
    namespace: gateway
    uid: 9867c5f7-86d9-5c1b-9c6f-1ca2f872ee72
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 8Gi
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-9867c5f7-86d9-5c1b-9c6f-1ca2f872ee72
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    creationTimestamp: '2025-11-29T10:00:00Z'
    name: pvc-9867c5f7-86d9-5c1b-9c6f-1ca2f872ee72
    uid: d93226b2-5438-5a02-81c5-efc2497ddde9
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    claimRef:
      name: data-apisix-etcd-2
      namespace: gateway
      uid: 9867c5f7-86d9-5c1b-9c6f-1ca2f872ee72
    csi:
      driver: disk.csi.example
      volumeHandle: pvc-9867c5f7-86d9-5c1b-9c6f-1ca2f872ee72
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status:
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-04T10:00:00Z'
    labels:
      app.kubernetes.io/component: etcd
      app.kubernetes.io/instance: apisix
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: etcd
      controller-revision-hash: apisix-etcd-7c9d5f6b48
      helm.sh/chart: etcd-8.7.7
      statefulset.kubernetes.io/pod-name: apisix-etcd-2
    name: apisix-etcd-2
    namespace: gateway
    ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: apisix-etcd
      uid: b80917aa-5f3b-5b11-b7fa-4bb72bfcbed0
    uid: 85041eab-75ca-5bd9-bd29-140b6709f46a
  spec:
    containers:
    - env:
      - name: MY_POD_IP
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: status.podIP
      - name: MY_POD_NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      - name: BITNAMI_DEBUG
        value: 'false'
      - name: MY_STS_NAME
        value: apisix-etcd
      - name: ETCDCTL_API
        value: '3'
      - name: ETCD_ON_K8S
        value: 'yes'
      - name: ETCD_START_FROM_SNAPSHOT
        value: 'no'
      - name: ETCD_DISASTER_RECOVERY
        value: 'no'
      - name: ETCD_NAME
        value: $(MY_POD_NAME)
      - name: ETCD_DATA_DIR
        value: /bitnami/etcd/data
      - name: ETCD_LOG_LEVEL
        value: info
      - name: ALLOW_NONE_AUTHENTICATION
        value: 'yes'
      - name: ETCD_ADVERTISE_CLIENT_URLS
        value: http://$(MY_POD_NAME).apisix-etcd-headless.gateway.svc.cluster.local:2379,http://apisix-etcd.gateway.svc.cluster.local:2379
      - name: ETCD_LISTEN_CLIENT_URLS
        value: http://0.0.0.0:2379
      - name: ETCD_INITIAL_ADVERTISE_PEER_URLS
        value: http://$(MY_POD_NAME).apisix-etcd-headless.gateway.svc.cluster.local:2380
      - name: ETCD_LISTEN_PEER_URLS
        value: http://0.0.0.0:2380
      - name: ETCD_INITIAL_CLUSTER_TOKEN
        value: etcd-cluster-k8s
      - name: ETCD_INITIAL_CLUSTER
        value: apisix-etcd-0=http://apisix-etcd-0.apisix-etcd-headless.gateway.svc.cluster.local:2380,apisix-etcd-1=http://apisix-etcd-1.apisix-etcd-headless.gateway.svc.cluster.local:2380,apisix-etcd-2=http://apisix-etcd-2.apisix-etcd-headless.gateway.svc.cluster.local:2380
      - name: ETCD_CLUSTER_DOMAIN
        value: apisix-etcd-headless.gateway.svc.cluster.local
      - name: ETCD_INITIAL_CLUSTER_STATE
        value: existing
      image: docker.io/bitnami/etcd:3.5.7-debian-11-r14
      lifecycle:
        preStop:
          exec:
            command:
            - /opt/bitnami/scripts/etcd/prestop.sh
      livenessProbe:
        exec:
          command:
          - /opt/bitnami/scripts/etcd/healthcheck.sh
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 30
        timeoutSeconds: 5
      name: etcd
      ports:
      - containerPort: 2379
        name: client
      - containerPort: 2380
        name: peer
      readinessProbe:
        exec:
          command:
          - /opt/bitnami/scripts/etcd/healthcheck.sh
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
      volumeMounts:
      - mountPath: /bitnami/etcd
        name: data
    hostname: apisix-etcd-2
    nodeName: node-c
    securityContext:
      fsGroup: 1001
    subdomain: apisix-etcd-headless
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-apisix-etcd-2
  status:
    conditions:
    - lastTransitionTime: '2026-11-04T10:00:00Z'
      status: 'True'
      type: PodScheduled
    - lastTransitionTime: '2026-11-04T10:00:00Z'
      status: 'True'
      type: Initialized
    - lastTransitionTime: '2026-11-04T10:01:10Z'
      status: 'True'
      type: ContainersReady
    - lastTransitionTime: '2026-11-04T10:01:10Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.7-debian-11-r14
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-11-04T10:00:05Z'
    phase: Running
    podIP: 10.244.3.17
    startTime: '2026-11-04T10:00:00Z'
kind: List
Error from server (Forbidden): nodes is forbidden: User "ops" cannot list resource "nodes" in API group "" at the cluster scope
