apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-22T09:38:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: routes, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
    name: routes-etcd
    namespace: routes
    uid: 5b2b20b2-fb7c-4482-9a32-56b6db74be07
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: routes, app.kubernetes.io/name: etcd}
    serviceName: routes-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: routes, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: MY_STS_NAME, value: routes-etcd}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).routes-etcd-headless.routes.svc.cluster.local:2379,http://routes-etcd.routes.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).routes-etcd-headless.routes.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: routes-etcd-headless.routes.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'routes-etcd-0=http://routes-etcd-0.routes-etcd-headless.routes.svc.cluster.local:2380,routes-etcd-1=http://routes-etcd-1.routes-etcd-headless.routes.svc.cluster.local:2380,routes-etcd-2=http://routes-etcd-2.routes-etcd-headless.routes.svc.cluster.local:2380'}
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
        storageClassName: nfs-client
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: routes-etcd-e3913bad7f, observedGeneration: 1, replicas: 3, updateRevision: routes-etcd-e3913bad7f,
    updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T09:38:00Z'
    labels: {app.kubernetes.io/instance: routes, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: routes-etcd-e3913bad7f,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: routes-etcd-0}
    name: routes-etcd-0
    namespace: routes
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: routes-etcd, uid: 5b2b20b2-fb7c-4482-9a32-56b6db74be07}
    uid: 16af31cd-9b45-4eac-ba12-5aa59fd8019f
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: routes-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).routes-etcd-headless.routes.svc.cluster.local:2379,http://routes-etcd.routes.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).routes-etcd-headless.routes.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: routes-etcd-headless.routes.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'routes-etcd-0=http://routes-etcd-0.routes-etcd-headless.routes.svc.cluster.local:2380,routes-etcd-1=http://routes-etcd-1.routes-etcd-headless.routes.svc.cluster.local:2380,routes-etcd-2=http://routes-etcd-2.routes-etcd-headless.routes.svc.cluster.local:2380'}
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
    hostname: routes-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: routes-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-routes-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:38:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-22T09:59:00Z', reason: Error, startedAt: '2026-12-22T09:58:59Z'}
      name: etcd
      ready: false
      restartCount: 9
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=routes-etcd-0_routes(16af31cd-9b45-4eac-ba12-5aa59fd8019f), reason: CrashLoopBackOff}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.18.69
    startTime: '2026-12-22T09:38:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T09:38:00Z'
    labels: {app.kubernetes.io/instance: routes, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: routes-etcd-e3913bad7f,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: routes-etcd-1}
    name: routes-etcd-1
    namespace: routes
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: routes-etcd, uid: 5b2b20b2-fb7c-4482-9a32-56b6db74be07}
    uid: ca5e7664-a5fa-4997-a236-11125795b956
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: routes-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).routes-etcd-headless.routes.svc.cluster.local:2379,http://routes-etcd.routes.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).routes-etcd-headless.routes.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: routes-etcd-headless.routes.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'routes-etcd-0=http://routes-etcd-0.routes-etcd-headless.routes.svc.cluster.local:2380,routes-etcd-1=http://routes-etcd-1.routes-etcd-headless.routes.svc.cluster.local:2380,routes-etcd-2=http://routes-etcd-2.routes-etcd-headless.routes.svc.cluster.local:2380'}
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
    hostname: routes-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: routes-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-routes-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:38:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-22T09:58:40Z', reason: Error, startedAt: '2026-12-22T09:58:39Z'}
      name: etcd
      ready: false
      restartCount: 9
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=routes-etcd-1_routes(ca5e7664-a5fa-4997-a236-11125795b956), reason: CrashLoopBackOff}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.50.133
    startTime: '2026-12-22T09:38:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T09:38:00Z'
    labels: {app.kubernetes.io/instance: routes, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: routes-etcd-e3913bad7f,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: routes-etcd-2}
    name: routes-etcd-2
    namespace: routes
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: routes-etcd, uid: 5b2b20b2-fb7c-4482-9a32-56b6db74be07}
    uid: 8eea952c-4733-423e-a8d1-1cf250c31b7b
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: routes-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).routes-etcd-headless.routes.svc.cluster.local:2379,http://routes-etcd.routes.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).routes-etcd-headless.routes.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: routes-etcd-headless.routes.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'routes-etcd-0=http://routes-etcd-0.routes-etcd-headless.routes.svc.cluster.local:2380,routes-etcd-1=http://routes-etcd-1.routes-etcd-headless.routes.svc.cluster.local:2380,routes-etcd-2=http://routes-etcd-2.routes-etcd-headless.routes.svc.cluster.local:2380'}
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
    hostname: routes-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: routes-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-routes-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T09:38:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T09:38:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-22T09:58:20Z', reason: Error, startedAt: '2026-12-22T09:58:19Z'}
      name: etcd
      ready: false
      restartCount: 9
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=routes-etcd-2_routes(8eea952c-4733-423e-a8d1-1cf250c31b7b), reason: CrashLoopBackOff}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.62.29
    startTime: '2026-12-22T09:38:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T09:38:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: routes, app.kubernetes.io/name: etcd}
    name: data-routes-etcd-0
    namespace: routes
    uid: 9bba0ace-2b90-491d-bd99-e86f1f815382
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: nfs-client
    volumeMode: Filesystem
    volumeName: pvc-9bba0ace-2b90-491d-bd99-e86f1f815382
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T09:38:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: routes, app.kubernetes.io/name: etcd}
    name: data-routes-etcd-1
    namespace: routes
    uid: e5491f93-da35-4c0b-8e6b-475c0d068cee
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: nfs-client
    volumeMode: Filesystem
    volumeName: pvc-e5491f93-da35-4c0b-8e6b-475c0d068cee
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-22T09:38:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: routes, app.kubernetes.io/name: etcd}
    name: data-routes-etcd-2
    namespace: routes
    uid: a502319e-60b8-4ab0-a08c-a8fec998dfb6
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: nfs-client
    volumeMode: Filesystem
    volumeName: pvc-a502319e-60b8-4ab0-a08c-a8fec998dfb6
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
  count: 90
  firstTimestamp: '2026-12-22T09:39:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: routes-etcd-0, namespace: routes, uid: 16af31cd-9b45-4eac-ba12-5aa59fd8019f}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container etcd in pod routes-etcd-0_routes(16af31cd-9b45-4eac-ba12-5aa59fd8019f)
  metadata: {creationTimestamp: '2026-12-22T09:39:00Z', name: routes-etcd-0.5afb72a09fd5c1ab, namespace: routes, uid: 74236dd1-868c-410a-a4d0-eda6f590c026}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 90
  firstTimestamp: '2026-12-22T09:39:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: routes-etcd-1, namespace: routes, uid: ca5e7664-a5fa-4997-a236-11125795b956}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container etcd in pod routes-etcd-1_routes(ca5e7664-a5fa-4997-a236-11125795b956)
  metadata: {creationTimestamp: '2026-12-22T09:39:00Z', name: routes-etcd-1.9a268e9ae5939b9a, namespace: routes, uid: 40d984d1-3207-4692-b851-d01c13dd5e6b}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 90
  firstTimestamp: '2026-12-22T09:39:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: routes-etcd-2, namespace: routes, uid: 8eea952c-4733-423e-a8d1-1cf250c31b7b}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container etcd in pod routes-etcd-2_routes(8eea952c-4733-423e-a8d1-1cf250c31b7b)
  metadata: {creationTimestamp: '2026-12-22T09:39:00Z', name: routes-etcd-2.5d482a547ea87820, namespace: routes, uid: 813f1f29-ffdd-48c4-95f1-8a81e8fdce9f}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
