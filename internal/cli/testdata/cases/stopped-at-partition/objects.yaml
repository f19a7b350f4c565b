apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-05-18T08:15:00Z'
    generation: 9
    labels: {app: cfg, controller: cfg}
    name: cfg
    namespace: config
    uid: 419c4bdb-bcbb-49d6-a4eb-60e1b92f608c
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 5
    selector:
      matchLabels: {app: cfg, controller: cfg}
    serviceName: cfg
    template:
      metadata:
        labels: {app: cfg, controller: cfg}
      spec:
        containers:
        - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2379',
            '--initial-advertise-peer-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=cfg-0=http://cfg-0.cfg.config.svc.cluster.local:2380,cfg-1=http://cfg-1.cfg.config.svc.cluster.local:2380,cfg-2=http://cfg-2.cfg.config.svc.cluster.local:2380,cfg-3=http://cfg-3.cfg.config.svc.cluster.local:2380,cfg-4=http://cfg-4.cfg.config.svc.cluster.local:2380',
            --initial-cluster-state=new]
          command: [etcd]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          image: gcr.io/etcd-development/etcd:v3.6.4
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
      rollingUpdate: {partition: 3}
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
  status: {availableReplicas: 5, collisionCount: 0, currentReplicas: 3, currentRevision: cfg-5b7d9f6c48, observedGeneration: 9, readyReplicas: 5, replicas: 5, updateRevision: cfg-7f4c8d5b66,
    updatedReplicas: 2}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-10-07T08:15:00Z'
    labels: {app: cfg, apps.kubernetes.io/pod-index: '0', controller: cfg, controller-revision-hash: cfg-5b7d9f6c48, statefulset.kubernetes.io/pod-name: cfg-0}
    name: cfg-0
    namespace: config
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: cfg, uid: 419c4bdb-bcbb-49d6-a4eb-60e1b92f608c}
    uid: aca944f5-d7e0-4a5d-a806-57dcee3a9c9a
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=cfg-0=http://cfg-0.cfg.config.svc.cluster.local:2380,cfg-1=http://cfg-1.cfg.config.svc.cluster.local:2380,cfg-2=http://cfg-2.cfg.config.svc.cluster.local:2380,cfg-3=http://cfg-3.cfg.config.svc.cluster.local:2380,cfg-4=http://cfg-4.cfg.config.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-ce779, readOnly: true}
    hostname: cfg-0
    nodeName: n1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: cfg
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-cfg-0}
    - name: kube-api-access-ce779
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
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-10-07T08:15:00Z'}
    hostIP: 10.20.3.145
    phase: Running
    podIP: 10.244.185.137
    startTime: '2026-10-07T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-10-07T08:15:00Z'
    labels: {app: cfg, apps.kubernetes.io/pod-index: '1', controller: cfg, controller-revision-hash: cfg-5b7d9f6c48, statefulset.kubernetes.io/pod-name: cfg-1}
    name: cfg-1
    namespace: config
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: cfg, uid: 419c4bdb-bcbb-49d6-a4eb-60e1b92f608c}
    uid: 91e3eb2b-bf45-490d-ae33-557875c89328
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=cfg-0=http://cfg-0.cfg.config.svc.cluster.local:2380,cfg-1=http://cfg-1.cfg.config.svc.cluster.local:2380,cfg-2=http://cfg-2.cfg.config.svc.cluster.local:2380,cfg-3=http://cfg-3.cfg.config.svc.cluster.local:2380,cfg-4=http://cfg-4.cfg.config.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-bc59f, readOnly: true}
    hostname: cfg-1
    nodeName: n2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: cfg
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-cfg-1}
    - name: kube-api-access-bc59f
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
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-10-07T08:15:00Z'}
    hostIP: 10.20.3.133
    phase: Running
    podIP: 10.244.123.44
    startTime: '2026-10-07T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-10-07T08:15:00Z'
    labels: {app: cfg, apps.kubernetes.io/pod-index: '2', controller: cfg, controller-revision-hash: cfg-5b7d9f6c48, statefulset.kubernetes.io/pod-name: cfg-2}
    name: cfg-2
    namespace: config
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: cfg, uid: 419c4bdb-bcbb-49d6-a4eb-60e1b92f608c}
    uid: 5e265ef9-ee2b-43dc-aab3-fd645e88189d
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=cfg-0=http://cfg-0.cfg.config.svc.cluster.local:2380,cfg-1=http://cfg-1.cfg.config.svc.cluster.local:2380,cfg-2=http://cfg-2.cfg.config.svc.cluster.local:2380,cfg-3=http://cfg-3.cfg.config.svc.cluster.local:2380,cfg-4=http://cfg-4.cfg.config.svc.cluster.local:2380',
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-0c67e, readOnly: true}
    hostname: cfg-2
    nodeName: n3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: cfg
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-cfg-2}
    - name: kube-api-access-0c67e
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
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-10-07T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.5.21
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-10-07T08:15:00Z'}
    hostIP: 10.20.0.42
    phase: Running
    podIP: 10.244.132.240
    startTime: '2026-10-07T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-04T08:15:00Z'
    labels: {app: cfg, apps.kubernetes.io/pod-index: '3', controller: cfg, controller-revision-hash: cfg-7f4c8d5b66, statefulset.kubernetes.io/pod-name: cfg-3}
    name: cfg-3
    namespace: config
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: cfg, uid: 419c4bdb-bcbb-49d6-a4eb-60e1b92f608c}
    uid: 446c0d3b-bcf1-40d5-a068-4c10e3c5de9c
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=cfg-0=http://cfg-0.cfg.config.svc.cluster.local:2380,cfg-1=http://cfg-1.cfg.config.svc.cluster.local:2380,cfg-2=http://cfg-2.cfg.config.svc.cluster.local:2380,cfg-3=http://cfg-3.cfg.config.svc.cluster.local:2380,cfg-4=http://cfg-4.cfg.config.svc.cluster.local:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: gcr.io/etcd-development/etcd:v3.6.4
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-8c682, readOnly: true}
    hostname: cfg-3
    nodeName: n4
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: cfg
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-cfg-3}
    - name: kube-api-access-8c682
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
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.6.4
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-04T08:15:00Z'}
    hostIP: 10.20.0.206
    phase: Running
    podIP: 10.244.96.108
    startTime: '2026-12-04T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-04T08:15:00Z'
    labels: {app: cfg, apps.kubernetes.io/pod-index: '4', controller: cfg, controller-revision-hash: cfg-7f4c8d5b66, statefulset.kubernetes.io/pod-name: cfg-4}
    name: cfg-4
    namespace: config
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: cfg, uid: 419c4bdb-bcbb-49d6-a4eb-60e1b92f608c}
    uid: 4bf9bc75-9319-4a6f-a65d-4a9a2dbe0902
  spec:
    containers:
    - args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2379',
        '--initial-advertise-peer-urls=http://$(POD_NAME).cfg.config.svc.cluster.local:2380', '--listen-metrics-urls=http://0.0.0.0:2381', '--initial-cluster=cfg-0=http://cfg-0.cfg.config.svc.cluster.local:2380,cfg-1=http://cfg-1.cfg.config.svc.cluster.local:2380,cfg-2=http://cfg-2.cfg.config.svc.cluster.local:2380,cfg-3=http://cfg-3.cfg.config.svc.cluster.local:2380,cfg-4=http://cfg-4.cfg.config.svc.cluster.local:2380',
        --initial-cluster-state=new]
      command: [etcd]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: gcr.io/etcd-development/etcd:v3.6.4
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-eac0d, readOnly: true}
    hostname: cfg-4
    nodeName: n5
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: cfg
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-cfg-4}
    - name: kube-api-access-eac0d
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
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-04T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: gcr.io/etcd-development/etcd:v3.6.4
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-04T08:15:00Z'}
    hostIP: 10.20.3.97
    phase: Running
    podIP: 10.244.137.118
    startTime: '2026-12-04T08:15:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: n1, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: cfg, controller: cfg}
    name: data-cfg-0
    namespace: config
    uid: 0afa0639-6bde-48fe-a8f2-8c788b030266
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-0afa0639-6bde-48fe-a8f2-8c788b030266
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
    name: pvc-0afa0639-6bde-48fe-a8f2-8c788b030266
    uid: 7f0b632c-e9e4-4ffa-a2bc-3a7faaa8ed3b
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-cfg-0, namespace: config, uid: 0afa0639-6bde-48fe-a8f2-8c788b030266}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-07819a2c1e9ba42fb}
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
      volume.kubernetes.io/selected-node: n2, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: cfg, controller: cfg}
    name: data-cfg-1
    namespace: config
    uid: 9cb91709-e116-44ac-a07c-ab72b49bc044
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-9cb91709-e116-44ac-a07c-ab72b49bc044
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
    name: pvc-9cb91709-e116-44ac-a07c-ab72b49bc044
    uid: 0dca723e-3a71-4928-a353-9592991c3683
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-cfg-1, namespace: config, uid: 9cb91709-e116-44ac-a07c-ab72b49bc044}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-07316ee07dcb041c9}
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
      volume.kubernetes.io/selected-node: n3, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: cfg, controller: cfg}
    name: data-cfg-2
    namespace: config
    uid: 56757893-0734-48ee-aa3a-9f8fc1093fa6
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-56757893-0734-48ee-aa3a-9f8fc1093fa6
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
    name: pvc-56757893-0734-48ee-aa3a-9f8fc1093fa6
    uid: 389a7f9c-225d-4cd8-aa73-7e68669cdaf9
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-cfg-2, namespace: config, uid: 56757893-0734-48ee-aa3a-9f8fc1093fa6}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-0cad5c16c71f04124}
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
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: n4, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: cfg, controller: cfg}
    name: data-cfg-3
    namespace: config
    uid: 3e949a51-0a37-47c0-a674-2814f677bdb7
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-3e949a51-0a37-47c0-a674-2814f677bdb7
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
    name: pvc-3e949a51-0a37-47c0-a674-2814f677bdb7
    uid: ddbd090d-8f87-4ae1-a487-5011650ea9bf
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-cfg-3, namespace: config, uid: 3e949a51-0a37-47c0-a674-2814f677bdb7}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-0d1d2052b65004958}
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
      volume.kubernetes.io/selected-node: n5, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app: cfg, controller: cfg}
    name: data-cfg-4
    namespace: config
    uid: 995edf97-7bfb-45b1-ae25-dbaecd2452f8
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-995edf97-7bfb-45b1-ae25-dbaecd2452f8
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
    name: pvc-995edf97-7bfb-45b1-ae25-dbaecd2452f8
    uid: 9200a0f6-26db-4a2b-a56d-c0ec70328485
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-cfg-4, namespace: config, uid: 995edf97-7bfb-45b1-ae25-dbaecd2452f8}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-09a33683199774632}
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
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: n1, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1a}
    name: n1
    uid: b5592995-4779-49a2-af02-c479f26f9723
  spec:
    podCIDR: 10.244.185.0/24
    podCIDRs: [10.244.185.0/24]
  status:
    addresses:
    - {address: 10.20.3.145, type: InternalIP}
    - {address: n1, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: n2, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1b}
    name: n2
    uid: a0fd7bb6-dcfe-470c-a824-94342e494ea1
  spec:
    podCIDR: 10.244.123.0/24
    podCIDRs: [10.244.123.0/24]
  status:
    addresses:
    - {address: 10.20.3.133, type: InternalIP}
    - {address: n2, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: n3, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1c}
    name: n3
    uid: 8d7f4003-9d2a-455e-adb7-8d9e899942e1
  spec:
    podCIDR: 10.244.132.0/24
    podCIDRs: [10.244.132.0/24]
  status:
    addresses:
    - {address: 10.20.0.42, type: InternalIP}
    - {address: n3, type: Hostname}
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
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: n4, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1a}
    name: n4
    uid: 01d955f8-bf75-4b61-a74a-996ccafbf5b6
  spec:
    podCIDR: 10.244.96.0/24
    podCIDRs: [10.244.96.0/24]
  status:
    addresses:
    - {address: 10.20.0.206, type: InternalIP}
    - {address: n4, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T08:13:51Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T08:13:51Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T08:13:51Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T08:13:51Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: n5, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1b}
    name: n5
    uid: 5796de0a-b75d-4660-a850-e26f02c7bb6f
  spec:
    podCIDR: 10.244.137.0/24
    podCIDRs: [10.244.137.0/24]
  status:
    addresses:
    - {address: 10.20.3.97, type: InternalIP}
    - {address: n5, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T08:11:57Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T08:11:57Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T08:11:57Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T08:11:57Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
