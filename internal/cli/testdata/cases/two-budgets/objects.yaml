apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-05-18T08:15:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd}
    name: vault-etcd
    namespace: vault
    uid: 8295965c-ff74-43b8-a56c-2be1134e2079
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd}
    serviceName: vault-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd}
      spec:
        containers:
        - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).vault-etcd-headless.vault.svc.cluster.local:2379',
            '--initial-advertise-peer-urls=http://$(POD_NAME).vault-etcd-headless.vault.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=vault-etcd-0=http://vault-etcd-0.vault-etcd-headless.vault.svc.cluster.local:2380,vault-etcd-1=http://vault-etcd-1.vault-etcd-headless.vault.svc.cluster.local:2380,vault-etcd-2=http://vault-etcd-2.vault-etcd-headless.vault.svc.cluster.local:2380',
            --initial-cluster-state=new]
          command: [etcd]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: gcr.io/etcd-development/etcd:v3.5.21
          name: etcd
          ports:
          - {containerPort: 2379, name: client, protocol: TCP}
          - {containerPort: 2380, name: peer, protocol: TCP}
          readinessProbe:
            failureThreshold: 3
            httpGet: {path: /health, port: 2381, scheme: HTTP}
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            limits: {memory: 1Gi}
            requests: {cpu: 100m, memory: 1Gi}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/lib/etcd, name: data}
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
        storageClassName: gp3
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: vault-etcd-7c9f6b6d5c, observedGeneration: 1, readyReplicas: 3, replicas: 3,
    updateRevision: vault-etcd-7c9f6b6d5c, updatedReplicas: 3}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {creationTimestamp: '2026-05-18T08:15:00Z', generation: 1, name: vault-etcd, namespace: vault, uid: ee679bce-6288-42df-a14a-431c8ff2c9d5}
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd}
  status:
    conditions:
    - {lastTransitionTime: '2026-05-18T08:15:00Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
    currentHealthy: 3
    desiredHealthy: 2
    disruptionsAllowed: 1
    expectedPods: 3
    observedGeneration: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {creationTimestamp: '2026-12-07T08:15:00Z', generation: 1, name: baseline-one-down, namespace: vault, uid: 411bf19a-ffd4-4d99-a870-017ce46f7fa2}
  spec:
    maxUnavailable: 1
    selector:
      matchLabels: {app.kubernetes.io/name: etcd}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-07T08:15:00Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
    currentHealthy: 3
    desiredHealthy: 2
    disruptionsAllowed: 1
    expectedPods: 3
    observedGeneration: 1
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: vault-etcd-7c9f6b6d5c,
      statefulset.kubernetes.io/pod-name: vault-etcd-0}
    name: vault-etcd-0
    namespace: vault
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: vault-etcd, uid: 8295965c-ff74-43b8-a56c-2be1134e2079}
    uid: 7e9ff958-949c-42bf-ac66-2cb4563ae881
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).vault-etcd-headless.vault.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).vault-etcd-headless.vault.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=vault-etcd-0=http://vault-etcd-0.vault-etcd-headless.vault.svc.cluster.local:2380,vault-etcd-1=http://vault-etcd-1.vault-etcd-headless.vault.svc.cluster.local:2380,vault-etcd-2=http://vault-etcd-2.vault-etcd-headless.vault.svc.cluster.local:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: gcr.io/etcd-development/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 5
        timeoutSeconds: 3
      resources:
        limits: {memory: 1Gi}
        requests: {cpu: 100m, memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-a6585, readOnly: true}
    hostname: vault-etcd-0
    nodeName: blue-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: vault-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vault-etcd-0}
    - name: kube-api-access-a6585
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
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-05T08:15:00Z'}
    hostIP: 10.20.3.93
    phase: Running
    podIP: 10.244.33.232
    startTime: '2026-11-05T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: vault-etcd-7c9f6b6d5c,
      statefulset.kubernetes.io/pod-name: vault-etcd-1}
    name: vault-etcd-1
    namespace: vault
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: vault-etcd, uid: 8295965c-ff74-43b8-a56c-2be1134e2079}
    uid: 0fda9ea9-c167-4d15-aaf0-ae8dcd5fcc95
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).vault-etcd-headless.vault.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).vault-etcd-headless.vault.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=vault-etcd-0=http://vault-etcd-0.vault-etcd-headless.vault.svc.cluster.local:2380,vault-etcd-1=http://vault-etcd-1.vault-etcd-headless.vault.svc.cluster.local:2380,vault-etcd-2=http://vault-etcd-2.vault-etcd-headless.vault.svc.cluster.local:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: gcr.io/etcd-development/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 5
        timeoutSeconds: 3
      resources:
        limits: {memory: 1Gi}
        requests: {cpu: 100m, memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-af311, readOnly: true}
    hostname: vault-etcd-1
    nodeName: blue-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: vault-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vault-etcd-1}
    - name: kube-api-access-af311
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
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-05T08:15:00Z'}
    hostIP: 10.20.2.52
    phase: Running
    podIP: 10.244.192.74
    startTime: '2026-11-05T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: vault-etcd-7c9f6b6d5c,
      statefulset.kubernetes.io/pod-name: vault-etcd-2}
    name: vault-etcd-2
    namespace: vault
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: vault-etcd, uid: 8295965c-ff74-43b8-a56c-2be1134e2079}
    uid: ae3a9203-6b66-4e8a-a062-155c5f730c72
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).vault-etcd-headless.vault.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).vault-etcd-headless.vault.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=vault-etcd-0=http://vault-etcd-0.vault-etcd-headless.vault.svc.cluster.local:2380,vault-etcd-1=http://vault-etcd-1.vault-etcd-headless.vault.svc.cluster.local:2380,vault-etcd-2=http://vault-etcd-2.vault-etcd-headless.vault.svc.cluster.local:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: gcr.io/etcd-development/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client, protocol: TCP}
      - {containerPort: 2380, name: peer, protocol: TCP}
      readinessProbe:
        failureThreshold: 3
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 5
        timeoutSeconds: 3
      resources:
        limits: {memory: 1Gi}
        requests: {cpu: 100m, memory: 1Gi}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/lib/etcd, name: data}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fff32, readOnly: true}
    hostname: vault-etcd-2
    nodeName: blue-3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: vault-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vault-etcd-2}
    - name: kube-api-access-fff32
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
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-05T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-05T08:15:00Z'}
    hostIP: 10.20.1.87
    phase: Running
    podIP: 10.244.177.134
    startTime: '2026-11-05T08:15:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: blue-1, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd}
    name: data-vault-etcd-0
    namespace: vault
    uid: 00e396a0-61b9-40c1-a2c6-5fc535c3fb00
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-00e396a0-61b9-40c1-a2c6-5fc535c3fb00
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-00e396a0-61b9-40c1-a2c6-5fc535c3fb00
    uid: 22a75128-d932-45c5-a698-a89ace5b260b
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-vault-etcd-0, namespace: vault, uid: 00e396a0-61b9-40c1-a2c6-5fc535c3fb00}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-00e08cef3c900415b}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1a]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gp3
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: blue-2, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd}
    name: data-vault-etcd-1
    namespace: vault
    uid: 12efd723-f17c-4d6b-aa12-2603bd01d2a1
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-12efd723-f17c-4d6b-aa12-2603bd01d2a1
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-12efd723-f17c-4d6b-aa12-2603bd01d2a1
    uid: b0363c0c-ffbc-412c-ac96-7d8e70731a2a
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-vault-etcd-1, namespace: vault, uid: 12efd723-f17c-4d6b-aa12-2603bd01d2a1}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-034139aff388a400c}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1b]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gp3
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: blue-3, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: vault-etcd, app.kubernetes.io/name: etcd}
    name: data-vault-etcd-2
    namespace: vault
    uid: c98a2d5e-a517-4e7b-a16d-886470198598
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-c98a2d5e-a517-4e7b-a16d-886470198598
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-c98a2d5e-a517-4e7b-a16d-886470198598
    uid: 0309c0f9-39a8-4ca5-a302-544fc92f8763
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-vault-etcd-2, namespace: vault, uid: c98a2d5e-a517-4e7b-a16d-886470198598}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-0b03f71808c754349}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1c]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gp3
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: blue-1, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1a}
    name: blue-1
    uid: aeb3fda2-f7d3-4f9b-a4c3-b4095cedb1ba
  spec:
    podCIDR: 10.244.33.0/24
    podCIDRs: [10.244.33.0/24]
  status:
    addresses:
    - {address: 10.20.3.93, type: InternalIP}
    - {address: blue-1, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: blue-2, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1b}
    name: blue-2
    uid: 1bdd499c-f8c1-4018-a042-3bb475bad05d
  spec:
    podCIDR: 10.244.192.0/24
    podCIDRs: [10.244.192.0/24]
    taints:
    - {effect: NoSchedule, key: node.kubernetes.io/unschedulable, timeAdded: '2026-12-16T05:15:00Z'}
    unschedulable: true
  status:
    addresses:
    - {address: 10.20.2.52, type: InternalIP}
    - {address: blue-2, type: Hostname}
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
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: blue-3, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1c}
    name: blue-3
    uid: cdf6072e-679f-49cf-a24c-1e231bb0ded2
  spec:
    podCIDR: 10.244.177.0/24
    podCIDRs: [10.244.177.0/24]
  status:
    addresses:
    - {address: 10.20.1.87, type: InternalIP}
    - {address: blue-3, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T08:10:59Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T08:10:59Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T08:10:59Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T08:10:59Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: v1
  count: 4100
  firstTimestamp: '2026-12-07T08:15:00Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: vault-etcd-1, namespace: vault, uid: 0fda9ea9-c167-4d15-aaf0-ae8dcd5fcc95}
  kind: Event
  lastTimestamp: '2026-12-16T08:14:48Z'
  message: Pod "vault"/"vault-etcd-1" matches multiple PodDisruptionBudgets.  Chose "baseline-one-down" arbitrarily.
  metadata: {creationTimestamp: '2026-12-07T08:15:00Z', name: vault-etcd-1.000091c061277929, namespace: vault, uid: 7a39a13d-e1f5-492b-ab25-ee5194aba470}
  reason: MultiplePodDisruptionBudgets
  reportingComponent: controllermanager
  source: {component: controllermanager}
  type: Warning
