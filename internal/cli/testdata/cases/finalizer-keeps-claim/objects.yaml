apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-05-18T08:15:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd}
    name: ledger-etcd
    namespace: ledger
    uid: e3d65d44-c531-4150-aa42-1b0cd118763d
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd}
    serviceName: ledger-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd}
      spec:
        containers:
        - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).ledger-etcd-headless.ledger.svc.cluster.local:2379',
            '--initial-advertise-peer-urls=http://$(POD_NAME).ledger-etcd-headless.ledger.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=ledger-etcd-0=http://ledger-etcd-0.ledger-etcd-headless.ledger.svc.cluster.local:2380,ledger-etcd-1=http://ledger-etcd-1.ledger-etcd-headless.ledger.svc.cluster.local:2380,ledger-etcd-2=http://ledger-etcd-2.ledger-etcd-headless.ledger.svc.cluster.local:2380',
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
        storageClassName: topolvm-provisioner
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 3, currentRevision: ledger-etcd-7c9f6b6d5c, observedGeneration: 1, readyReplicas: 2, replicas: 3,
    updateRevision: ledger-etcd-7c9f6b6d5c, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-16T06:05:00Z'
    labels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: ledger-etcd-7c9f6b6d5c,
      statefulset.kubernetes.io/pod-name: ledger-etcd-0}
    name: ledger-etcd-0
    namespace: ledger
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: ledger-etcd, uid: e3d65d44-c531-4150-aa42-1b0cd118763d}
    uid: 7ebab330-3b7b-4c4e-aaa4-3504b2eeaa69
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).ledger-etcd-headless.ledger.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).ledger-etcd-headless.ledger.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=ledger-etcd-0=http://ledger-etcd-0.ledger-etcd-headless.ledger.svc.cluster.local:2380,ledger-etcd-1=http://ledger-etcd-1.ledger-etcd-headless.ledger.svc.cluster.local:2380,ledger-etcd-2=http://ledger-etcd-2.ledger-etcd-headless.ledger.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-36fdb, readOnly: true}
    hostname: ledger-etcd-0
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: ledger-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-ledger-etcd-0}
    - name: kube-api-access-36fdb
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
    - {lastTransitionTime: '2026-12-16T06:05:00Z', message: '0/3 nodes are available: persistentvolumeclaim "data-ledger-etcd-0" is being deleted. preemption: 0/3
        nodes are available: 3 Preemption is not helpful for scheduling.', reason: Unschedulable, status: 'False', type: PodScheduled}
    phase: Pending
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: ledger-etcd-7c9f6b6d5c,
      statefulset.kubernetes.io/pod-name: ledger-etcd-1}
    name: ledger-etcd-1
    namespace: ledger
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: ledger-etcd, uid: e3d65d44-c531-4150-aa42-1b0cd118763d}
    uid: 53f53607-1672-4226-ad14-7a51e7a92adf
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).ledger-etcd-headless.ledger.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).ledger-etcd-headless.ledger.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=ledger-etcd-0=http://ledger-etcd-0.ledger-etcd-headless.ledger.svc.cluster.local:2380,ledger-etcd-1=http://ledger-etcd-1.ledger-etcd-headless.ledger.svc.cluster.local:2380,ledger-etcd-2=http://ledger-etcd-2.ledger-etcd-headless.ledger.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-d6243, readOnly: true}
    hostname: ledger-etcd-1
    nodeName: edge-12
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: ledger-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-ledger-etcd-1}
    - name: kube-api-access-d6243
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
    hostIP: 10.20.0.138
    phase: Running
    podIP: 10.244.28.206
    startTime: '2026-11-05T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: ledger-etcd-7c9f6b6d5c,
      statefulset.kubernetes.io/pod-name: ledger-etcd-2}
    name: ledger-etcd-2
    namespace: ledger
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: ledger-etcd, uid: e3d65d44-c531-4150-aa42-1b0cd118763d}
    uid: f9a4e3ac-151f-4af8-a11b-be4ac22a852b
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).ledger-etcd-headless.ledger.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).ledger-etcd-headless.ledger.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=ledger-etcd-0=http://ledger-etcd-0.ledger-etcd-headless.ledger.svc.cluster.local:2380,ledger-etcd-1=http://ledger-etcd-1.ledger-etcd-headless.ledger.svc.cluster.local:2380,ledger-etcd-2=http://ledger-etcd-2.ledger-etcd-headless.ledger.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-f218a, readOnly: true}
    hostname: ledger-etcd-2
    nodeName: edge-13
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: ledger-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-ledger-etcd-2}
    - name: kube-api-access-f218a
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
    hostIP: 10.20.2.24
    phase: Running
    podIP: 10.244.164.158
    startTime: '2026-11-05T08:15:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: topolvm.io,
      volume.kubernetes.io/selected-node: edge-11, volume.kubernetes.io/storage-provisioner: topolvm.io}
    creationTimestamp: '2026-05-18T08:15:00Z'
    deletionGracePeriodSeconds: 0
    deletionTimestamp: '2026-12-16T06:04:00Z'
    finalizers: [topolvm.cybozu.com/pvc]
    labels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd}
    name: data-ledger-etcd-0
    namespace: ledger
    uid: 72524716-689b-47bf-a180-cb365bd00052
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: topolvm-provisioner
    volumeMode: Filesystem
    volumeName: pvc-72524716-689b-47bf-a180-cb365bd00052
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: topolvm.io}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-72524716-689b-47bf-a180-cb365bd00052
    uid: faa961cb-b839-4ee3-ae1f-8b4b064ca498
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-ledger-etcd-0, namespace: ledger, uid: 72524716-689b-47bf-a180-cb365bd00052}
    csi: {driver: topolvm.io, fsType: ext4, volumeHandle: vol-00c1c35c3431746be}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.topolvm.io/node
            operator: In
            values: [edge-11]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: topolvm-provisioner
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: topolvm.io,
      volume.kubernetes.io/selected-node: edge-12, volume.kubernetes.io/storage-provisioner: topolvm.io}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection, topolvm.cybozu.com/pvc]
    labels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd}
    name: data-ledger-etcd-1
    namespace: ledger
    uid: 8e58d445-8ecb-44a7-a31f-7c3424eddd51
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: topolvm-provisioner
    volumeMode: Filesystem
    volumeName: pvc-8e58d445-8ecb-44a7-a31f-7c3424eddd51
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: topolvm.io}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-8e58d445-8ecb-44a7-a31f-7c3424eddd51
    uid: 6f1f6c7f-eae7-4b63-a684-d6389cba88ea
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-ledger-etcd-1, namespace: ledger, uid: 8e58d445-8ecb-44a7-a31f-7c3424eddd51}
    csi: {driver: topolvm.io, fsType: ext4, volumeHandle: vol-04fc3b5b775aa447d}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.topolvm.io/node
            operator: In
            values: [edge-12]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: topolvm-provisioner
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: topolvm.io,
      volume.kubernetes.io/selected-node: edge-13, volume.kubernetes.io/storage-provisioner: topolvm.io}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection, topolvm.cybozu.com/pvc]
    labels: {app.kubernetes.io/instance: ledger-etcd, app.kubernetes.io/name: etcd}
    name: data-ledger-etcd-2
    namespace: ledger
    uid: 7e4f7792-022b-470f-abd7-138c4b15d40f
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: topolvm-provisioner
    volumeMode: Filesystem
    volumeName: pvc-7e4f7792-022b-470f-abd7-138c4b15d40f
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: topolvm.io}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-7e4f7792-022b-470f-abd7-138c4b15d40f
    uid: c147790f-83c0-4b56-a9c5-7f895ea47623
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-ledger-etcd-2, namespace: ledger, uid: 7e4f7792-022b-470f-abd7-138c4b15d40f}
    csi: {driver: topolvm.io, fsType: ext4, volumeHandle: vol-07686b5eb2f23430b}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.topolvm.io/node
            operator: In
            values: [edge-13]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: topolvm-provisioner
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: edge-11, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1a}
    name: edge-11
    uid: 15edcbcf-8d1c-4306-a01a-8b526b50b7ba
  spec:
    podCIDR: 10.244.84.0/24
    podCIDRs: [10.244.84.0/24]
  status:
    addresses:
    - {address: 10.20.0.194, type: InternalIP}
    - {address: edge-11, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: edge-12, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1b}
    name: edge-12
    uid: e5eec758-6ba7-4f2c-a7fc-e6ca71540e10
  spec:
    podCIDR: 10.244.28.0/24
    podCIDRs: [10.244.28.0/24]
  status:
    addresses:
    - {address: 10.20.0.138, type: InternalIP}
    - {address: edge-12, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: edge-13, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1c}
    name: edge-13
    uid: b567b50d-ab90-4bb2-a6b1-7c4467bd8581
  spec:
    podCIDR: 10.244.164.0/24
    podCIDRs: [10.244.164.0/24]
  status:
    addresses:
    - {address: 10.20.2.24, type: InternalIP}
    - {address: edge-13, type: Hostname}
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
  count: 27
  firstTimestamp: '2026-12-16T06:05:00Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: ledger-etcd-0, namespace: ledger, uid: 7ebab330-3b7b-4c4e-aaa4-3504b2eeaa69}
  kind: Event
  lastTimestamp: '2026-12-16T08:14:10Z'
  message: '0/3 nodes are available: persistentvolumeclaim "data-ledger-etcd-0" is being deleted. preemption: 0/3 nodes are available: 3 Preemption is not helpful
    for scheduling.'
  metadata: {creationTimestamp: '2026-12-16T06:05:00Z', name: ledger-etcd-0.000049d04b9c8299, namespace: ledger, uid: 256866fd-f9e2-46e4-adff-77f8be42415f}
  reason: FailedScheduling
  reportingComponent: default-scheduler
  source: {component: default-scheduler}
  type: Warning
