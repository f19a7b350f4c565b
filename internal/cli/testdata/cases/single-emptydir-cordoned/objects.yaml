apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-09-19T08:15:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: milvus-etcd, app.kubernetes.io/name: etcd}
    name: milvus-etcd
    namespace: vectors
    uid: e5ec65a1-0805-40a8-a49f-1230b5c70945
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels: {app.kubernetes.io/instance: milvus-etcd, app.kubernetes.io/name: etcd}
    serviceName: milvus-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: milvus-etcd, app.kubernetes.io/name: etcd}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'milvus-etcd-0=http://milvus-etcd-0.milvus-etcd-headless.vectors.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.vectors.svc.cluster.local:2379'}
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
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          readinessProbe:
            exec:
              command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
            failureThreshold: 5
            initialDelaySeconds: 60
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            limits: {memory: 512Mi}
            requests: {cpu: 250m, memory: 512Mi}
          securityContext: {allowPrivilegeEscalation: false, runAsNonRoot: true, runAsUser: 1001}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /bitnami/etcd, name: data}
        restartPolicy: Always
        securityContext: {fsGroup: 1001}
        terminationGracePeriodSeconds: 30
        volumes:
        - emptyDir: {}
          name: data
    updateStrategy:
      rollingUpdate: {partition: 0}
      type: RollingUpdate
  status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 1, currentRevision: milvus-etcd-7c9f6b6d5c, observedGeneration: 1, readyReplicas: 1, replicas: 1,
    updateRevision: milvus-etcd-7c9f6b6d5c, updatedReplicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-09-19T08:15:00Z'
    labels: {app.kubernetes.io/instance: milvus-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: milvus-etcd-7c9f6b6d5c,
      statefulset.kubernetes.io/pod-name: milvus-etcd-0}
    name: milvus-etcd-0
    namespace: vectors
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: milvus-etcd, uid: e5ec65a1-0805-40a8-a49f-1230b5c70945}
    uid: 5b7c9e00-ce37-4f51-ae0e-828c92ae1553
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'milvus-etcd-0=http://milvus-etcd-0.milvus-etcd-headless.vectors.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).milvus-etcd-headless.vectors.svc.cluster.local:2379'}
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
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        exec:
          command: [/opt/bitnami/scripts/etcd/healthcheck.sh]
        failureThreshold: 5
        initialDelaySeconds: 60
        periodSeconds: 10
        timeoutSeconds: 5
      resources:
        limits: {memory: 512Mi}
        requests: {cpu: 250m, memory: 512Mi}
      securityContext: {allowPrivilegeEscalation: false, runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-42cf7, readOnly: true}
    hostname: milvus-etcd-0
    nodeName: pool-a-7x2k
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: milvus-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - emptyDir: {}
      name: data
    - name: kube-api-access-42cf7
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken: {expirationSeconds: 3607, path: token}
        - configMap:
            items:
            - {key: ca.crt, path: ca.crt}
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
              path: namespace
  status:
    conditions:
    - {lastTransitionTime: '2026-09-19T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-09-19T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-09-19T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-09-19T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-09-19T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      lastState:
        terminated: {exitCode: 137, finishedAt: '2026-12-04T08:15:00Z', reason: Error, startedAt: '2026-11-06T08:15:00Z'}
      name: etcd
      ready: true
      restartCount: 3
      started: true
      state:
        running: {startedAt: '2026-09-19T08:15:00Z'}
    hostIP: 10.20.1.199
    phase: Running
    podIP: 10.244.139.99
    startTime: '2026-09-19T08:15:00Z'
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: pool-a-7x2k, kubernetes.io/os: linux,
      topology.kubernetes.io/region: eu-west-1, topology.kubernetes.io/zone: eu-west-1a}
    name: pool-a-7x2k
    uid: f5d08385-7c26-4e5a-a943-e34ea5ac31a3
  spec:
    podCIDR: 10.244.139.0/24
    podCIDRs: [10.244.139.0/24]
    taints:
    - {effect: NoSchedule, key: node.kubernetes.io/unschedulable, timeAdded: '2026-12-16T08:11:00Z'}
    unschedulable: true
  status:
    addresses:
    - {address: 10.20.1.199, type: InternalIP}
    - {address: pool-a-7x2k, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T08:14:53Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T08:14:53Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T08:14:53Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T08:14:53Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: pool-a-9qd4, kubernetes.io/os: linux,
      topology.kubernetes.io/region: eu-west-1, topology.kubernetes.io/zone: eu-west-1b}
    name: pool-a-9qd4
    uid: cd083df2-1029-48c6-aaea-c0bade0d7072
  spec:
    podCIDR: 10.244.241.0/24
    podCIDRs: [10.244.241.0/24]
  status:
    addresses:
    - {address: 10.20.3.201, type: InternalIP}
    - {address: pool-a-9qd4, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T08:12:20Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:20Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:20Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:20Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
