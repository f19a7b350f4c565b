apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: d4774722-e54d-4410-b2ad-58a2c168a187
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.21, type: InternalIP}
    - {address: worker-1, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-1, namespace: kube-node-lease, uid: 90093425-2f3b-4662-a44c-d5bd38dba547}
  spec: {holderIdentity: worker-1, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}
    name: worker-2
    uid: c8f2ed49-2525-4739-bba3-b19a4160129e
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.22, type: InternalIP}
    - {address: worker-2, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-2, namespace: kube-node-lease, uid: e0eb5540-0ce1-476e-851c-20955b5a8183}
  spec: {holderIdentity: worker-2, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2025-11-22T10:00:00Z'
    labels: {kubernetes.io/hostname: worker-3, kubernetes.io/os: linux}
    name: worker-3
    uid: 4d98c919-f1d1-49a1-a459-2f286d604d61
  spec: {}
  status:
    addresses:
    - {address: 10.40.1.23, type: InternalIP}
    - {address: worker-3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T09:59:10Z', lastTransitionTime: '2026-11-17T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.32.6}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2025-11-22T10:00:00Z', name: worker-3, namespace: kube-node-lease, uid: 60880bf7-3540-4f6d-b30a-2ffefda14463}
  spec: {holderIdentity: worker-3, leaseDurationSeconds: 40, renewTime: '2026-12-27T09:59:59.200000Z'}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations: {meta.helm.sh/release-name: rt, meta.helm.sh/release-namespace: routes}
    creationTimestamp: '2026-06-10T10:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
    name: rt-etcd
    namespace: routes
    uid: eba489fb-947c-4118-bfb8-b6993f4df3a1
  spec:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: rt, app.kubernetes.io/name: etcd}
    serviceName: rt-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: MY_STS_NAME, value: rt-etcd}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).rt-etcd-headless.routes.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).rt-etcd-headless.routes.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: rt-etcd-headless.routes.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'rt-etcd-0=http://rt-etcd-0.rt-etcd-headless.routes.svc.cluster.local:2380,rt-etcd-1=http://rt-etcd-1.rt-etcd-headless.routes.svc.cluster.local:2380,rt-etcd-2=http://rt-etcd-2.rt-etcd-headless.routes.svc.cluster.local:2380'}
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
            successThreshold: 1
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
            successThreshold: 1
            timeoutSeconds: 5
          resources: {}
          securityContext: {runAsNonRoot: true, runAsUser: 1001}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /bitnami/etcd, name: data}
        terminationGracePeriodSeconds: 30
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: standard
        volumeMode: Filesystem
  status: {availableReplicas: 3, currentReplicas: 3, currentRevision: rt-etcd-079c459272, observedGeneration: 1, readyReplicas: 3, replicas: 3, updateRevision: rt-etcd-079c459272, updatedReplicas: 3}
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
    name: rt-etcd-headless
    namespace: routes
    uid: 1a44af17-ed96-4241-8102-630757c56599
  spec:
    clusterIP: None
    ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    publishNotReadyAddresses: true
    selector: {app.kubernetes.io/instance: rt, app.kubernetes.io/name: etcd}
    type: ClusterIP
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T05:00:00Z'
    labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: rt-etcd-079c459272, helm.sh/chart: etcd-9.7.3,
      statefulset.kubernetes.io/pod-name: rt-etcd-0}
    name: rt-etcd-0
    namespace: routes
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: rt-etcd, uid: eba489fb-947c-4118-bfb8-b6993f4df3a1}
    uid: 5f8c4b88-2b6d-485c-8a02-d9591163ccae
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: rt-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).rt-etcd-headless.routes.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).rt-etcd-headless.routes.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: rt-etcd-headless.routes.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'rt-etcd-0=http://rt-etcd-0.rt-etcd-headless.routes.svc.cluster.local:2380,rt-etcd-1=http://rt-etcd-1.rt-etcd-headless.routes.svc.cluster.local:2380,rt-etcd-2=http://rt-etcd-2.rt-etcd-headless.routes.svc.cluster.local:2380'}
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
        successThreshold: 1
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
        successThreshold: 1
        timeoutSeconds: 5
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: rt-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    subdomain: rt-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-rt-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T05:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T05:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-27T05:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T05:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://155515ed0f69e9b7beb0d5d7ece542b1a31ad0be225b62564e8f2ff96ec94bbb
      image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      imageID: ''
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-27T05:00:04Z'}
    hostIP: 10.40.1.21
    phase: Running
    podIP: 10.244.1.17
    startTime: '2026-12-27T05:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-12-27T05:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/name: etcd}
    name: data-rt-etcd-0
    namespace: routes
    uid: dfe120ad-69c6-4853-bacc-448f9e721863
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-c01a950f-fe89-425b-b9e3-513c21d8e486
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-27T10:00:00Z'
    labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: rt-etcd-079c459272, helm.sh/chart: etcd-9.7.3,
      statefulset.kubernetes.io/pod-name: rt-etcd-1}
    name: rt-etcd-1
    namespace: routes
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: rt-etcd, uid: eba489fb-947c-4118-bfb8-b6993f4df3a1}
    uid: f744d7bb-3c31-4427-93ce-07a67259723c
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: rt-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).rt-etcd-headless.routes.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).rt-etcd-headless.routes.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: rt-etcd-headless.routes.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'rt-etcd-0=http://rt-etcd-0.rt-etcd-headless.routes.svc.cluster.local:2380,rt-etcd-1=http://rt-etcd-1.rt-etcd-headless.routes.svc.cluster.local:2380,rt-etcd-2=http://rt-etcd-2.rt-etcd-headless.routes.svc.cluster.local:2380'}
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
        successThreshold: 1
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
        successThreshold: 1
        timeoutSeconds: 5
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: rt-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    subdomain: rt-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-rt-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-27T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-27T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://d81b40e2d7a243987931151ad77af22b40718231af85f98daadd5691799a5df1
      image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      imageID: ''
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-27T10:00:04Z'}
    hostIP: 10.40.1.22
    phase: Running
    podIP: 10.244.2.17
    startTime: '2026-11-27T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/name: etcd}
    name: data-rt-etcd-1
    namespace: routes
    uid: d8392267-f28a-4a84-af14-1a337a850787
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-d1790928-a5d1-464d-9988-2a12e244da7d
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-27T10:00:00Z'
    labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: rt-etcd-079c459272, helm.sh/chart: etcd-9.7.3,
      statefulset.kubernetes.io/pod-name: rt-etcd-2}
    name: rt-etcd-2
    namespace: routes
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: rt-etcd, uid: eba489fb-947c-4118-bfb8-b6993f4df3a1}
    uid: f7ced58d-d8e6-4693-933c-bbfa7caac8fd
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: rt-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).rt-etcd-headless.routes.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).rt-etcd-headless.routes.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: rt-etcd-headless.routes.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'rt-etcd-0=http://rt-etcd-0.rt-etcd-headless.routes.svc.cluster.local:2380,rt-etcd-1=http://rt-etcd-1.rt-etcd-headless.routes.svc.cluster.local:2380,rt-etcd-2=http://rt-etcd-2.rt-etcd-headless.routes.svc.cluster.local:2380'}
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
        successThreshold: 1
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
        successThreshold: 1
        timeoutSeconds: 5
      resources: {}
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: rt-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    subdomain: rt-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-rt-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-27T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-27T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-27T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://43a18a4e09f4c31a3abc2ff7d03ad707794bfe0605b6376398736dc1781e6fc1
      image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      imageID: ''
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-27T10:00:04Z'}
    hostIP: 10.40.1.23
    phase: Running
    podIP: 10.244.3.17
    startTime: '2026-11-27T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-06-10T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: rt, app.kubernetes.io/name: etcd}
    name: data-rt-etcd-2
    namespace: routes
    uid: 168ee25c-c35d-4737-aa4d-03e668af6e82
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-ebcf8f3e-1748-47b1-bf44-06de60db5c63
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
kind: List
