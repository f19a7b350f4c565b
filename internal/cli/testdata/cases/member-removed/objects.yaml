apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-07-25T10:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
    name: gateway-etcd
    namespace: gateway
    uid: cd8f79bb-6e18-47c2-9321-9ce0f8fc7950
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/name: etcd}
    serviceName: gateway-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: MY_STS_NAME, value: gateway-etcd}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).gateway-etcd-headless.gateway.svc.cluster.local:2379,http://gateway-etcd.gateway.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).gateway-etcd-headless.gateway.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: gateway-etcd-headless.gateway.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'gateway-etcd-0=http://gateway-etcd-0.gateway-etcd-headless.gateway.svc.cluster.local:2380,gateway-etcd-1=http://gateway-etcd-1.gateway-etcd-headless.gateway.svc.cluster.local:2380,gateway-etcd-2=http://gateway-etcd-2.gateway-etcd-headless.gateway.svc.cluster.local:2380'}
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
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 3, currentRevision: gateway-etcd-524b98c3f8, observedGeneration: 1, readyReplicas: 2, replicas: 3,
    updateRevision: gateway-etcd-524b98c3f8, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T05:00:00Z'
    labels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: gateway-etcd-524b98c3f8,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: gateway-etcd-0}
    name: gateway-etcd-0
    namespace: gateway
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: gateway-etcd, uid: cd8f79bb-6e18-47c2-9321-9ce0f8fc7950}
    uid: 680e8298-ad14-4e17-ada9-cde7dd899d6a
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: gateway-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).gateway-etcd-headless.gateway.svc.cluster.local:2379,http://gateway-etcd.gateway.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).gateway-etcd-headless.gateway.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: gateway-etcd-headless.gateway.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'gateway-etcd-0=http://gateway-etcd-0.gateway-etcd-headless.gateway.svc.cluster.local:2380,gateway-etcd-1=http://gateway-etcd-1.gateway-etcd-headless.gateway.svc.cluster.local:2380,gateway-etcd-2=http://gateway-etcd-2.gateway-etcd-headless.gateway.svc.cluster.local:2380'}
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
    hostname: gateway-etcd-0
    nodeName: worker-1
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: gateway-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-gateway-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-22T05:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-22T05:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-22T05:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-22T05:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-22T05:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState:
        terminated: {exitCode: 0, finishedAt: '2026-12-22T09:58:10Z', reason: Completed, startedAt: '2026-12-22T09:58:06Z'}
      name: etcd
      ready: false
      restartCount: 62
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=gateway-etcd-0_gateway(680e8298-ad14-4e17-ada9-cde7dd899d6a), reason: CrashLoopBackOff}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.50.168
    startTime: '2026-12-22T05:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-22T10:00:00Z'
    labels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: gateway-etcd-524b98c3f8,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: gateway-etcd-1}
    name: gateway-etcd-1
    namespace: gateway
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: gateway-etcd, uid: cd8f79bb-6e18-47c2-9321-9ce0f8fc7950}
    uid: 3460778e-bc19-442f-b9fb-8dff7d57e183
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: gateway-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).gateway-etcd-headless.gateway.svc.cluster.local:2379,http://gateway-etcd.gateway.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).gateway-etcd-headless.gateway.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: gateway-etcd-headless.gateway.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'gateway-etcd-0=http://gateway-etcd-0.gateway-etcd-headless.gateway.svc.cluster.local:2380,gateway-etcd-1=http://gateway-etcd-1.gateway-etcd-headless.gateway.svc.cluster.local:2380,gateway-etcd-2=http://gateway-etcd-2.gateway-etcd-headless.gateway.svc.cluster.local:2380'}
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
    hostname: gateway-etcd-1
    nodeName: worker-2
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: gateway-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-gateway-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-22T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-22T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-22T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-22T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-22T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-22T10:00:06Z'}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.141.78
    startTime: '2026-11-22T10:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-11-22T10:00:00Z'
    labels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: gateway-etcd-524b98c3f8,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: gateway-etcd-2}
    name: gateway-etcd-2
    namespace: gateway
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: gateway-etcd, uid: cd8f79bb-6e18-47c2-9321-9ce0f8fc7950}
    uid: 5e0724e3-e104-4a7b-ba76-d161996dae2e
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: gateway-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).gateway-etcd-headless.gateway.svc.cluster.local:2379,http://gateway-etcd.gateway.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).gateway-etcd-headless.gateway.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: gateway-etcd-headless.gateway.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'gateway-etcd-0=http://gateway-etcd-0.gateway-etcd-headless.gateway.svc.cluster.local:2380,gateway-etcd-1=http://gateway-etcd-1.gateway-etcd-headless.gateway.svc.cluster.local:2380,gateway-etcd-2=http://gateway-etcd-2.gateway-etcd-headless.gateway.svc.cluster.local:2380'}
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
    hostname: gateway-etcd-2
    nodeName: worker-3
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    subdomain: gateway-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-gateway-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-11-22T10:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-11-22T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-22T10:01:10Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-22T10:01:10Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-11-22T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.10-debian-11-r2
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-11-22T10:00:06Z'}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.199.65
    startTime: '2026-11-22T10:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/name: etcd}
    name: data-gateway-etcd-0
    namespace: gateway
    uid: 416c1880-f160-4b6c-8013-6c1e11d0951f
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-416c1880-f160-4b6c-8013-6c1e11d0951f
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
    labels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/name: etcd}
    name: data-gateway-etcd-1
    namespace: gateway
    uid: 15aa29dc-657c-413f-86de-1c896349b747
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-15aa29dc-657c-413f-86de-1c896349b747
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
    labels: {app.kubernetes.io/instance: gateway, app.kubernetes.io/name: etcd}
    name: data-gateway-etcd-2
    namespace: gateway
    uid: f099423a-fa1b-49a5-9b7c-796b47461fe5
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-f099423a-fa1b-49a5-9b7c-796b47461fe5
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
  count: 1285
  firstTimestamp: '2026-12-22T05:00:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: gateway-etcd-0, namespace: gateway, uid: 680e8298-ad14-4e17-ada9-cde7dd899d6a}
  kind: Event
  lastTimestamp: '2026-12-22T09:59:40Z'
  message: Back-off restarting failed container etcd in pod gateway-etcd-0_gateway(680e8298-ad14-4e17-ada9-cde7dd899d6a)
  metadata: {creationTimestamp: '2026-12-22T09:01:40Z', name: gateway-etcd-0.f76e762a38965679, namespace: gateway, uid: 5940c44b-ec93-4751-b427-fecabf205b80}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet}
  type: Warning
