apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-a}
    name: node-a
    uid: 04417140-9cac-455a-b392-d249f30010a5
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.11, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-a, namespace: kube-node-lease, uid: 5cc6fbb2-2015-4e14-adcc-9a39870627fd}
  spec: {holderIdentity: node-a, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-b}
    name: node-b
    uid: 29cdb60b-032f-47c7-9bb5-d7a354934328
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.12, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-b, namespace: kube-node-lease, uid: ba11bcd6-29c5-4a30-93b1-3a5e9e84879d}
  spec: {holderIdentity: node-b, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-11T14:00:00Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: node-c}
    name: node-c
    uid: 2bd37696-9b1d-43ae-87c2-8bcd44a62096
  spec: {}
  status:
    addresses:
    - {address: 10.60.1.13, type: InternalIP}
    conditions:
    - {lastHeartbeatTime: '2026-12-28T13:59:20Z', lastTransitionTime: '2026-11-28T14:00:00Z', reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: node-c, namespace: kube-node-lease, uid: c3c24e58-723b-4930-a4df-594bb59d7d1e}
  spec: {holderIdentity: node-c, leaseDurationSeconds: 40, renewTime: '2026-12-28T13:59:59.500000Z'}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations: {meta.helm.sh/release-name: kv, meta.helm.sh/release-namespace: tel}
    creationTimestamp: '2026-09-29T14:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-8.11.4}
    name: kv-etcd
    namespace: tel
    uid: 555f4213-1e42-4a1c-adf0-e952cb766b89
  spec:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/name: etcd}
    serviceName: kv-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-8.11.4}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {fieldPath: metadata.name}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).kv-etcd-headless.tel.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).kv-etcd-headless.tel.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'kv-etcd-0=http://kv-etcd-0.kv-etcd-headless.tel.svc.cluster.local:2380,kv-etcd-1=http://kv-etcd-1.kv-etcd-headless.tel.svc.cluster.local:2380,kv-etcd-2=http://kv-etcd-2.kv-etcd-headless.tel.svc.cluster.local:2380'}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_CLUSTER_DOMAIN, value: kv-etcd-headless.tel.svc.cluster.local}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          image: registry.example/bitnami/etcd:3.5.9-debian-12-r1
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
          securityContext: {runAsNonRoot: true, runAsUser: 1001}
          volumeMounts:
          - {mountPath: /bitnami/etcd, name: data}
        securityContext: {fsGroup: 1001}
        terminationGracePeriodSeconds: 30
        volumes: []
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
        storageClassName: standard
        volumeMode: Filesystem
  status: {availableReplicas: 0, currentReplicas: 3, currentRevision: kv-etcd-6c9d7f5b84, observedGeneration: 1, readyReplicas: 0, replicas: 3, updateRevision: kv-etcd-6c9d7f5b84, updatedReplicas: 3}
- apiVersion: v1
  kind: Service
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: kv-etcd-headless, namespace: tel, uid: 7603e85f-3a71-4e61-aa3c-e3497221ea95}
  spec:
    clusterIP: None
    ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    publishNotReadyAddresses: true
    selector: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/name: etcd}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-09-29T14:00:00Z'
    labels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/name: etcd}
    name: data-kv-etcd-0
    namespace: tel
    uid: 0c65dd42-7101-4584-abe9-2d0b6f24bfc7
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-0c65dd42-7101-4584-abe9-2d0b6f24bfc7
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: pvc-0c65dd42-7101-4584-abe9-2d0b6f24bfc7, uid: 792aca2c-8858-4c94-a91c-33c8efb11cd5}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-kv-etcd-0, namespace: tel, uid: 0c65dd42-7101-4584-abe9-2d0b6f24bfc7}
    csi: {driver: disk.csi.example, volumeHandle: pvc-0c65dd42-7101-4584-abe9-2d0b6f24bfc7}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, controller-revision-hash: kv-etcd-6c9d7f5b84, helm.sh/chart: etcd-8.11.4, statefulset.kubernetes.io/pod-name: kv-etcd-0}
    name: kv-etcd-0
    namespace: tel
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: kv-etcd, uid: 555f4213-1e42-4a1c-adf0-e952cb766b89}
    uid: 207b235b-1a83-4bb1-8069-d402989478f8
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).kv-etcd-headless.tel.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).kv-etcd-headless.tel.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'kv-etcd-0=http://kv-etcd-0.kv-etcd-headless.tel.svc.cluster.local:2380,kv-etcd-1=http://kv-etcd-1.kv-etcd-headless.tel.svc.cluster.local:2380,kv-etcd-2=http://kv-etcd-2.kv-etcd-headless.tel.svc.cluster.local:2380'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_CLUSTER_DOMAIN, value: kv-etcd-headless.tel.svc.cluster.local}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      image: registry.example/bitnami/etcd:3.5.9-debian-12-r1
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
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: kv-etcd-0
    nodeName: node-a
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: kv-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-kv-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-28T09:00:00Z', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-28T09:00:00Z', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/bitnami/etcd:3.5.9-debian-12-r1
      imageID: ''
      lastState:
        terminated: {exitCode: 0, finishedAt: '2026-12-28T13:58:23Z', reason: Completed, startedAt: '2026-12-28T13:54:53Z'}
      name: etcd
      ready: false
      restartCount: 36
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd, reason: CrashLoopBackOff}
    phase: Running
    podIP: 10.244.1.17
    startTime: '2026-12-08T14:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-09-29T14:00:00Z'
    labels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/name: etcd}
    name: data-kv-etcd-1
    namespace: tel
    uid: fa5edc9b-3522-49ab-8d64-45d9af7ccef6
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-fa5edc9b-3522-49ab-8d64-45d9af7ccef6
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: pvc-fa5edc9b-3522-49ab-8d64-45d9af7ccef6, uid: 3c5f0380-93b5-4a43-a8b2-5ed7086a3561}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-kv-etcd-1, namespace: tel, uid: fa5edc9b-3522-49ab-8d64-45d9af7ccef6}
    csi: {driver: disk.csi.example, volumeHandle: pvc-fa5edc9b-3522-49ab-8d64-45d9af7ccef6}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, controller-revision-hash: kv-etcd-6c9d7f5b84, helm.sh/chart: etcd-8.11.4, statefulset.kubernetes.io/pod-name: kv-etcd-1}
    name: kv-etcd-1
    namespace: tel
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: kv-etcd, uid: 555f4213-1e42-4a1c-adf0-e952cb766b89}
    uid: 64892834-5ab2-49d2-a1bc-efc7b47e99fd
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).kv-etcd-headless.tel.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).kv-etcd-headless.tel.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'kv-etcd-0=http://kv-etcd-0.kv-etcd-headless.tel.svc.cluster.local:2380,kv-etcd-1=http://kv-etcd-1.kv-etcd-headless.tel.svc.cluster.local:2380,kv-etcd-2=http://kv-etcd-2.kv-etcd-headless.tel.svc.cluster.local:2380'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_CLUSTER_DOMAIN, value: kv-etcd-headless.tel.svc.cluster.local}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      image: registry.example/bitnami/etcd:3.5.9-debian-12-r1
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
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: kv-etcd-1
    nodeName: node-b
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: kv-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-kv-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-28T09:00:00Z', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-28T09:00:00Z', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/bitnami/etcd:3.5.9-debian-12-r1
      imageID: ''
      lastState:
        terminated: {exitCode: 0, finishedAt: '2026-12-28T13:58:23Z', reason: Completed, startedAt: '2026-12-28T13:54:53Z'}
      name: etcd
      ready: false
      restartCount: 36
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd, reason: CrashLoopBackOff}
    phase: Running
    podIP: 10.244.2.17
    startTime: '2026-12-08T14:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: '2026-09-29T14:00:00Z'
    labels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/name: etcd}
    name: data-kv-etcd-2
    namespace: tel
    uid: d25b636f-46ec-472e-b38a-27a03732dbdf
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-d25b636f-46ec-472e-b38a-27a03732dbdf
  status:
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata: {creationTimestamp: '2026-09-29T14:00:00Z', name: pvc-d25b636f-46ec-472e-b38a-27a03732dbdf, uid: 5b63a599-840d-4f21-8ffb-941f4da0411b}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {name: data-kv-etcd-2, namespace: tel, uid: d25b636f-46ec-472e-b38a-27a03732dbdf}
    csi: {driver: disk.csi.example, volumeHandle: pvc-d25b636f-46ec-472e-b38a-27a03732dbdf}
    persistentVolumeReclaimPolicy: Delete
    storageClassName: standard
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-08T14:00:00Z'
    labels: {app.kubernetes.io/instance: kv-etcd, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, controller-revision-hash: kv-etcd-6c9d7f5b84, helm.sh/chart: etcd-8.11.4, statefulset.kubernetes.io/pod-name: kv-etcd-2}
    name: kv-etcd-2
    namespace: tel
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: kv-etcd, uid: 555f4213-1e42-4a1c-adf0-e952cb766b89}
    uid: 5a0da832-5ddc-4373-bdd6-c275c905c4e4
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).kv-etcd-headless.tel.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).kv-etcd-headless.tel.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'kv-etcd-0=http://kv-etcd-0.kv-etcd-headless.tel.svc.cluster.local:2380,kv-etcd-1=http://kv-etcd-1.kv-etcd-headless.tel.svc.cluster.local:2380,kv-etcd-2=http://kv-etcd-2.kv-etcd-headless.tel.svc.cluster.local:2380'}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_CLUSTER_DOMAIN, value: kv-etcd-headless.tel.svc.cluster.local}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      image: registry.example/bitnami/etcd:3.5.9-debian-12-r1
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
      securityContext: {runAsNonRoot: true, runAsUser: 1001}
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    hostname: kv-etcd-2
    nodeName: node-c
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: kv-etcd-headless
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-kv-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-28T09:00:00Z', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-28T09:00:00Z', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-08T14:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example/bitnami/etcd:3.5.9-debian-12-r1
      imageID: ''
      lastState:
        terminated: {exitCode: 0, finishedAt: '2026-12-28T13:58:23Z', reason: Completed, startedAt: '2026-12-28T13:54:53Z'}
      name: etcd
      ready: false
      restartCount: 36
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd, reason: CrashLoopBackOff}
    phase: Running
    podIP: 10.244.3.17
    startTime: '2026-12-08T14:00:00Z'
- apiVersion: v1
  count: 20
  firstTimestamp: '2026-12-28T09:00:20Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-0, namespace: tel, uid: 207b235b-1a83-4bb1-8069-d402989478f8}
  kind: Event
  lastTimestamp: '2026-12-28T13:59:45Z'
  message: Back-off restarting failed container etcd in pod kv-etcd-0
  metadata: {creationTimestamp: '2026-12-28T09:00:20Z', name: kv-etcd-0.7dbff53bd071784b, namespace: tel, uid: d98ebb9b-e88e-4e07-9717-ff34a9c36a37}
  reason: BackOff
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 180
  firstTimestamp: '2026-12-28T09:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-0, namespace: tel, uid: 207b235b-1a83-4bb1-8069-d402989478f8}
  kind: Event
  lastTimestamp: '2026-12-28T13:58:20Z'
  message: "Liveness probe failed: kv-etcd-0.kv-etcd-headless.tel.svc.cluster.local:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \nError: unhealthy cluster"
  metadata: {creationTimestamp: '2026-12-28T09:00:00Z', name: kv-etcd-0.7f47bac59e3f5a84, namespace: tel, uid: 24904142-249f-4275-9963-6f39669e96c1}
  reason: Unhealthy
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 36
  firstTimestamp: '2026-12-28T09:02:30Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-0, namespace: tel, uid: 207b235b-1a83-4bb1-8069-d402989478f8}
  kind: Event
  lastTimestamp: '2026-12-28T13:58:21Z'
  message: Container etcd failed liveness probe, will be restarted
  metadata: {creationTimestamp: '2026-12-28T09:02:30Z', name: kv-etcd-0.70d761a27d780bce, namespace: tel, uid: 65a136e7-2b68-469c-9801-42e409a99777}
  reason: Killing
  source: {component: kubelet}
  type: Normal
- apiVersion: v1
  count: 20
  firstTimestamp: '2026-12-28T09:00:20Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-1, namespace: tel, uid: 64892834-5ab2-49d2-a1bc-efc7b47e99fd}
  kind: Event
  lastTimestamp: '2026-12-28T13:59:45Z'
  message: Back-off restarting failed container etcd in pod kv-etcd-1
  metadata: {creationTimestamp: '2026-12-28T09:00:20Z', name: kv-etcd-1.5bdd52f7c0ec7f3c, namespace: tel, uid: 3306709c-ebbe-48df-a672-4e9b480cf6f1}
  reason: BackOff
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 180
  firstTimestamp: '2026-12-28T09:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-1, namespace: tel, uid: 64892834-5ab2-49d2-a1bc-efc7b47e99fd}
  kind: Event
  lastTimestamp: '2026-12-28T13:58:20Z'
  message: "Liveness probe failed: kv-etcd-1.kv-etcd-headless.tel.svc.cluster.local:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \nError: unhealthy cluster"
  metadata: {creationTimestamp: '2026-12-28T09:00:00Z', name: kv-etcd-1.7d13438d52f5a0d3, namespace: tel, uid: 88a4d8b9-dcf5-4441-b85b-7eacaed2c451}
  reason: Unhealthy
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 36
  firstTimestamp: '2026-12-28T09:02:30Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-1, namespace: tel, uid: 64892834-5ab2-49d2-a1bc-efc7b47e99fd}
  kind: Event
  lastTimestamp: '2026-12-28T13:58:21Z'
  message: Container etcd failed liveness probe, will be restarted
  metadata: {creationTimestamp: '2026-12-28T09:02:30Z', name: kv-etcd-1.66728bb01752b2ec, namespace: tel, uid: 0294be10-b04c-4530-a05e-111c32f079c5}
  reason: Killing
  source: {component: kubelet}
  type: Normal
- apiVersion: v1
  count: 20
  firstTimestamp: '2026-12-28T09:00:20Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-2, namespace: tel, uid: 5a0da832-5ddc-4373-bdd6-c275c905c4e4}
  kind: Event
  lastTimestamp: '2026-12-28T13:59:45Z'
  message: Back-off restarting failed container etcd in pod kv-etcd-2
  metadata: {creationTimestamp: '2026-12-28T09:00:20Z', name: kv-etcd-2.4d7b85b58301a34d, namespace: tel, uid: d031f745-2f4b-478b-9ef6-1c99963072a7}
  reason: BackOff
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 180
  firstTimestamp: '2026-12-28T09:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-2, namespace: tel, uid: 5a0da832-5ddc-4373-bdd6-c275c905c4e4}
  kind: Event
  lastTimestamp: '2026-12-28T13:58:20Z'
  message: "Liveness probe failed: kv-etcd-2.kv-etcd-headless.tel.svc.cluster.local:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \nError: unhealthy cluster"
  metadata: {creationTimestamp: '2026-12-28T09:00:00Z', name: kv-etcd-2.689b75fc05b00be4, namespace: tel, uid: 4fe44d35-9c38-443e-86ec-b42ead8cc873}
  reason: Unhealthy
  source: {component: kubelet}
  type: Warning
- apiVersion: v1
  count: 36
  firstTimestamp: '2026-12-28T09:02:30Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: kv-etcd-2, namespace: tel, uid: 5a0da832-5ddc-4373-bdd6-c275c905c4e4}
  kind: Event
  lastTimestamp: '2026-12-28T13:58:21Z'
  message: Container etcd failed liveness probe, will be restarted
  metadata: {creationTimestamp: '2026-12-28T09:02:30Z', name: kv-etcd-2.4026dc356201972e, namespace: tel, uid: b0cbd8f5-b40e-4be1-8bb0-0bef79e1db20}
  reason: Killing
  source: {component: kubelet}
  type: Normal
kind: List
