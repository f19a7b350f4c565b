apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-07-25T10:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: edge, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
    name: edge-etcd
    namespace: edge
    uid: 0ca78c98-1764-4cc2-8ed8-fc96e38cb8c7
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: edge, app.kubernetes.io/name: etcd}
    serviceName: edge-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: edge, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: MY_STS_NAME, value: edge-etcd}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).edge-etcd-headless.edge.svc.cluster.local:2379,http://edge-etcd.edge.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).edge-etcd-headless.edge.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: edge-etcd-headless.edge.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'edge-etcd-0=http://edge-etcd-0.edge-etcd-headless.edge.svc.cluster.local:2380,edge-etcd-1=http://edge-etcd-1.edge-etcd-headless.edge.svc.cluster.local:2380,edge-etcd-2=http://edge-etcd-2.edge-etcd-headless.edge.svc.cluster.local:2380'}
          image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
          lifecycle:
            preStop:
              exec:
                command: [/opt/bitnami/scripts/etcd/prestop.sh]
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
          resources: {}
          securityContext: {runAsNonRoot: true, runAsUser: 1001}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /bitnami/etcd, name: data}
        restartPolicy: Always
        securityContext: {fsGroup: 1001}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate: {partition: 0}
      type: RollingUpdate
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
  status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 3, currentRevision: edge-etcd-973cb89277, observedGeneration: 1, readyReplicas: 1, replicas: 3,
    updateRevision: edge-etcd-973cb89277, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-12T10:00:00Z'
    labels: {app.kubernetes.io/instance: edge, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: edge-etcd-973cb89277,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: edge-etcd-0}
    name: edge-etcd-0
    namespace: edge
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: edge-etcd, uid: 0ca78c98-1764-4cc2-8ed8-fc96e38cb8c7}
    uid: 2b6e84c4-6a51-4fad-843c-56a34cff5f32
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: edge-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).edge-etcd-headless.edge.svc.cluster.local:2379,http://edge-etcd.edge.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).edge-etcd-headless.edge.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: edge-etcd-headless.edge.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'edge-etcd-0=http://edge-etcd-0.edge-etcd-headless.edge.svc.cluster.local:2380,edge-etcd-1=http://edge-etcd-1.edge-etcd-headless.edge.svc.cluster.local:2380,edge-etcd-2=http://edge-etcd-2.edge-etcd-headless.edge.svc.cluster.local:2380'}
      image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lifecycle:
        preStop:
          exec:
            command: [/opt/bitnami/scripts/etcd/prestop.sh]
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
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: edge-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: edge-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-edge-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-12T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-12T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-12T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-12T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-12T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-12T10:00:06Z'}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.98.248
    startTime: '2026-11-12T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-21T08:00:00Z'
    labels: {app.kubernetes.io/instance: edge, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: edge-etcd-973cb89277,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: edge-etcd-1}
    name: edge-etcd-1
    namespace: edge
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: edge-etcd, uid: 0ca78c98-1764-4cc2-8ed8-fc96e38cb8c7}
    uid: 8686ead1-ff99-4038-8317-e0b6e52a580e
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: edge-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).edge-etcd-headless.edge.svc.cluster.local:2379,http://edge-etcd.edge.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).edge-etcd-headless.edge.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: edge-etcd-headless.edge.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'edge-etcd-0=http://edge-etcd-0.edge-etcd-headless.edge.svc.cluster.local:2380,edge-etcd-1=http://edge-etcd-1.edge-etcd-headless.edge.svc.cluster.local:2380,edge-etcd-2=http://edge-etcd-2.edge-etcd-headless.edge.svc.cluster.local:2380'}
      image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lifecycle:
        preStop:
          exec:
            command: [/opt/bitnami/scripts/etcd/prestop.sh]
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
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: edge-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: edge-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-edge-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-21T08:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-21T08:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-21T08:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-21T08:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-21T08:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState:
        terminated: {exitCode: 0, finishedAt: '2026-12-22T09:58:20Z', reason: Completed, startedAt: '2026-12-22T09:58:16Z'}
      name: etcd
      ready: false
      restartCount: 305
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=edge-etcd-1_edge(8686ead1-ff99-4038-8317-e0b6e52a580e), reason: CrashLoopBackOff}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.213.11
    startTime: '2026-12-21T08:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-21T07:00:00Z'
    labels: {app.kubernetes.io/instance: edge, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: edge-etcd-973cb89277,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: edge-etcd-2}
    name: edge-etcd-2
    namespace: edge
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: edge-etcd, uid: 0ca78c98-1764-4cc2-8ed8-fc96e38cb8c7}
    uid: 371c2cc7-58f0-497e-abf5-267d92ee1edf
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: edge-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).edge-etcd-headless.edge.svc.cluster.local:2379,http://edge-etcd.edge.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).edge-etcd-headless.edge.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: edge-etcd-headless.edge.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'edge-etcd-0=http://edge-etcd-0.edge-etcd-headless.edge.svc.cluster.local:2380,edge-etcd-1=http://edge-etcd-1.edge-etcd-headless.edge.svc.cluster.local:2380,edge-etcd-2=http://edge-etcd-2.edge-etcd-headless.edge.svc.cluster.local:2380'}
      image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lifecycle:
        preStop:
          exec:
            command: [/opt/bitnami/scripts/etcd/prestop.sh]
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
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: edge-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: edge-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-edge-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-21T07:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-21T07:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-21T07:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-21T07:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-21T07:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState:
        terminated: {exitCode: 0, finishedAt: '2026-12-22T09:56:40Z', reason: Completed, startedAt: '2026-12-22T09:56:36Z'}
      name: etcd
      ready: false
      restartCount: 316
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=edge-etcd-2_edge(371c2cc7-58f0-497e-abf5-267d92ee1edf), reason: CrashLoopBackOff}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.65.202
    startTime: '2026-12-21T07:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: edge, app.kubernetes.io/name: etcd}
    name: data-edge-etcd-0
    namespace: edge
    uid: 60d50b95-c0b1-4e34-8d21-72cc6e91f1ce
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-60d50b95-c0b1-4e34-8d21-72cc6e91f1ce
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: edge, app.kubernetes.io/name: etcd}
    name: data-edge-etcd-1
    namespace: edge
    uid: 56c15a61-6de7-419a-a6de-08b79b53a045
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-56c15a61-6de7-419a-a6de-08b79b53a045
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: edge, app.kubernetes.io/name: etcd}
    name: data-edge-etcd-2
    namespace: edge
    uid: b236674e-b08c-449f-8706-7dbf44d1c0b3
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-b236674e-b08c-449f-8706-7dbf44d1c0b3
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: 0f7e3694-2c71-4b25-926a-82041af4a642
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.76, type: InternalIP}
    - {address: worker-1, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-1, namespace: kube-node-lease, uid: 5c5c57bc-af64-4c96-81a6-d32ea649c5c5}
  spec: {holderIdentity: worker-1, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: 2037447b-22ee-4b68-a799-9f98753ded79
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.11, type: InternalIP}
    - {address: worker-2, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-2, namespace: kube-node-lease, uid: fc910d51-a271-481f-8c18-99df2b6f41dc}
  spec: {holderIdentity: worker-2, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-05T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: 58f6a26a-caca-4119-8229-085ec0dc86d7
  spec: {}
  status:
    addresses:
    - {address: 10.30.0.75, type: InternalIP}
    - {address: worker-3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-3, namespace: kube-node-lease, uid: e353d268-25d3-4717-bc8e-545deaf930c5}
  spec: {holderIdentity: worker-3, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
- apiVersion: v1
  count: 6685
  firstTimestamp: '2026-12-21T08:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: edge-etcd-1, namespace: edge, uid: 8686ead1-ff99-4038-8317-e0b6e52a580e}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container etcd in pod edge-etcd-1_edge(8686ead1-ff99-4038-8317-e0b6e52a580e)
  metadata: {creationTimestamp: '2026-12-22T09:01:40Z', name: edge-etcd-1.725df6975afdec50, namespace: edge, uid: 37534f96-83ad-420f-a412-5ce987d5568f}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 6942
  firstTimestamp: '2026-12-21T07:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: edge-etcd-2, namespace: edge, uid: 371c2cc7-58f0-497e-abf5-267d92ee1edf}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container etcd in pod edge-etcd-2_edge(371c2cc7-58f0-497e-abf5-267d92ee1edf)
  metadata: {creationTimestamp: '2026-12-22T09:01:40Z', name: edge-etcd-2.c9eccc7d352d3d05, namespace: edge, uid: 986cb995-9152-455a-ba15-326ca263c64f}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
