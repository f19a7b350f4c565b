apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-05-18T08:15:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd}
    name: vc-etcd
    namespace: vc-team-red
    uid: 0119c733-bfac-45a5-a502-370fb0ab32c1
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd}
    serviceName: vc-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd}
      spec:
        containers:
        - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).vc-etcd-headless.vc-team-red.svc.cluster.local:2379',
            '--initial-advertise-peer-urls=http://$(POD_NAME).vc-etcd-headless.vc-team-red.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=vc-etcd-0=http://vc-etcd-0.vc-etcd-headless.vc-team-red.svc.cluster.local:2380,vc-etcd-1=http://vc-etcd-1.vc-etcd-headless.vc-team-red.svc.cluster.local:2380,vc-etcd-2=http://vc-etcd-2.vc-etcd-headless.vc-team-red.svc.cluster.local:2380',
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
        storageClassName: hcloud-volumes
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 3, currentRevision: vc-etcd-7c9f6b6d5c, observedGeneration: 1, readyReplicas: 2, replicas: 3,
    updateRevision: vc-etcd-7c9f6b6d5c, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: vc-etcd-7c9f6b6d5c, statefulset.kubernetes.io/pod-name: vc-etcd-0}
    name: vc-etcd-0
    namespace: vc-team-red
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: vc-etcd, uid: 0119c733-bfac-45a5-a502-370fb0ab32c1}
    uid: 29ccb2b0-31ab-44a2-a31c-9ef27f812ed5
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).vc-etcd-headless.vc-team-red.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).vc-etcd-headless.vc-team-red.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=vc-etcd-0=http://vc-etcd-0.vc-etcd-headless.vc-team-red.svc.cluster.local:2380,vc-etcd-1=http://vc-etcd-1.vc-etcd-headless.vc-team-red.svc.cluster.local:2380,vc-etcd-2=http://vc-etcd-2.vc-etcd-headless.vc-team-red.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-a6c73, readOnly: true}
    hostname: vc-etcd-0
    nodeName: rack2-n4
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: vc-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vc-etcd-0}
    - name: kube-api-access-a6c73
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
    hostIP: 10.20.1.55
    phase: Running
    podIP: 10.244.195.220
    startTime: '2026-11-05T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: vc-etcd-7c9f6b6d5c, statefulset.kubernetes.io/pod-name: vc-etcd-1}
    name: vc-etcd-1
    namespace: vc-team-red
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: vc-etcd, uid: 0119c733-bfac-45a5-a502-370fb0ab32c1}
    uid: f26d09c6-583c-4992-ab7f-739350f95cdf
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).vc-etcd-headless.vc-team-red.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).vc-etcd-headless.vc-team-red.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=vc-etcd-0=http://vc-etcd-0.vc-etcd-headless.vc-team-red.svc.cluster.local:2380,vc-etcd-1=http://vc-etcd-1.vc-etcd-headless.vc-team-red.svc.cluster.local:2380,vc-etcd-2=http://vc-etcd-2.vc-etcd-headless.vc-team-red.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-85018, readOnly: true}
    hostname: vc-etcd-1
    nodeName: rack2-n5
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: vc-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vc-etcd-1}
    - name: kube-api-access-85018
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
    hostIP: 10.20.3.169
    phase: Running
    podIP: 10.244.9.91
    startTime: '2026-11-05T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-16T07:26:00Z'
    labels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: vc-etcd-7c9f6b6d5c, statefulset.kubernetes.io/pod-name: vc-etcd-2}
    name: vc-etcd-2
    namespace: vc-team-red
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: vc-etcd, uid: 0119c733-bfac-45a5-a502-370fb0ab32c1}
    uid: 688f4499-d79e-4445-a6e5-8036c8b56a43
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).vc-etcd-headless.vc-team-red.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).vc-etcd-headless.vc-team-red.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=vc-etcd-0=http://vc-etcd-0.vc-etcd-headless.vc-team-red.svc.cluster.local:2380,vc-etcd-1=http://vc-etcd-1.vc-etcd-headless.vc-team-red.svc.cluster.local:2380,vc-etcd-2=http://vc-etcd-2.vc-etcd-headless.vc-team-red.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-57bcd, readOnly: true}
    hostname: vc-etcd-2
    nodeName: rack2-n4
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: vc-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vc-etcd-2}
    - name: kube-api-access-57bcd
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
    - {lastTransitionTime: '2026-12-16T07:26:00Z', status: 'False', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-16T07:26:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-16T07:26:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-16T07:26:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-16T07:26:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: false
      state:
        waiting: {reason: ContainerCreating}
    hostIP: 10.20.1.55
    phase: Pending
    startTime: '2026-12-16T07:26:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: rack2-n4, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd}
    name: data-vc-etcd-0
    namespace: vc-team-red
    uid: 439b2c4f-c17b-4a5d-ad83-2b9ccc2bad68
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: hcloud-volumes
    volumeMode: Filesystem
    volumeName: pvc-439b2c4f-c17b-4a5d-ad83-2b9ccc2bad68
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: csi.hetzner.cloud}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-439b2c4f-c17b-4a5d-ad83-2b9ccc2bad68
    uid: c4fc2410-bb6b-45f9-a75a-bc673271b3e3
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-vc-etcd-0, namespace: vc-team-red, uid: 439b2c4f-c17b-4a5d-ad83-2b9ccc2bad68}
    csi: {driver: csi.hetzner.cloud, fsType: ext4, volumeHandle: vol-0368144ccacdd4695}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1a]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: hcloud-volumes
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: rack2-n5, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd}
    name: data-vc-etcd-1
    namespace: vc-team-red
    uid: 00d6a925-cefb-4a43-a1b8-fe8356fbe51e
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: hcloud-volumes
    volumeMode: Filesystem
    volumeName: pvc-00d6a925-cefb-4a43-a1b8-fe8356fbe51e
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: csi.hetzner.cloud}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-00d6a925-cefb-4a43-a1b8-fe8356fbe51e
    uid: 5483abda-9638-4258-a324-0e214cbc930a
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-vc-etcd-1, namespace: vc-team-red, uid: 00d6a925-cefb-4a43-a1b8-fe8356fbe51e}
    csi: {driver: csi.hetzner.cloud, fsType: ext4, volumeHandle: vol-067130f7bf9bc41b6}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1b]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: hcloud-volumes
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: rack3-n1, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: vc-etcd, app.kubernetes.io/name: etcd}
    name: data-vc-etcd-2
    namespace: vc-team-red
    uid: 85b9e606-e049-4396-ab6a-234f5eb225b5
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: hcloud-volumes
    volumeMode: Filesystem
    volumeName: pvc-85b9e606-e049-4396-ab6a-234f5eb225b5
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: csi.hetzner.cloud}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-85b9e606-e049-4396-ab6a-234f5eb225b5
    uid: 78034e3d-4f3b-454c-ae07-3bd618eff046
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-vc-etcd-2, namespace: vc-team-red, uid: 85b9e606-e049-4396-ab6a-234f5eb225b5}
    csi: {driver: csi.hetzner.cloud, fsType: ext4, volumeHandle: vol-04d813b1e370b4d2f}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1c]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: hcloud-volumes
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: rack2-n4, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1a}
    name: rack2-n4
    uid: 4ba765ab-dac3-42b5-ad73-f9c8d2b8ce81
  spec:
    podCIDR: 10.244.195.0/24
    podCIDRs: [10.244.195.0/24]
  status:
    addresses:
    - {address: 10.20.1.55, type: InternalIP}
    - {address: rack2-n4, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: rack2-n5, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1b}
    name: rack2-n5
    uid: 10fa6fe8-d3b4-46ee-a86c-d4dcc1df158b
  spec:
    podCIDR: 10.244.9.0/24
    podCIDRs: [10.244.9.0/24]
  status:
    addresses:
    - {address: 10.20.3.169, type: InternalIP}
    - {address: rack2-n5, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: rack3-n1, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1c}
    name: rack3-n1
    uid: 0978b87d-5812-4781-a5f0-77df6b9f8648
  spec:
    podCIDR: 10.244.124.0/24
    podCIDRs: [10.244.124.0/24]
    taints:
    - {effect: NoSchedule, key: node.kubernetes.io/unreachable, timeAdded: '2026-12-16T07:13:00Z'}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, timeAdded: '2026-12-16T07:13:00Z'}
  status:
    addresses:
    - {address: 10.20.2.84, type: InternalIP}
    - {address: rack3-n1, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T07:12:00Z', lastTransitionTime: '2026-12-16T07:13:00Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown,
      status: Unknown, type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T07:12:00Z', lastTransitionTime: '2026-12-16T07:13:00Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown,
      status: Unknown, type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T07:12:00Z', lastTransitionTime: '2026-12-16T07:13:00Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown,
      status: Unknown, type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T07:12:00Z', lastTransitionTime: '2026-12-16T07:13:00Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown,
      status: Unknown, type: Ready}
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-16T07:26:00Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: vc-etcd-2, namespace: vc-team-red, uid: 688f4499-d79e-4445-a6e5-8036c8b56a43}
  kind: Event
  lastTimestamp: '2026-12-16T07:26:00Z'
  message: Multi-Attach error for volume "pvc-85b9e606-e049-4396-ab6a-234f5eb225b5" Volume is already exclusively attached to one node and can't be attached to another
  metadata: {creationTimestamp: '2026-12-16T07:26:00Z', name: vc-etcd-2.000057f2a91d9371, namespace: vc-team-red, uid: 0a3223ac-b638-40d7-a28f-09fe5d50daa0}
  reason: FailedAttachVolume
  reportingComponent: attachdetach-controller
  source: {component: attachdetach-controller}
  type: Warning
