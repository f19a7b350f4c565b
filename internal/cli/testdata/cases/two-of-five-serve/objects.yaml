apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-07-25T10:00:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
    name: vectors-etcd
    namespace: vectors
    uid: f36ea4e1-2715-43c3-8919-4d0c3001361f
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 5
    revisionHistoryLimit: 10
    selector:
      matchLabels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/name: etcd}
    serviceName: vectors-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, helm.sh/chart: etcd-9.7.3}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: MY_STS_NAME, value: vectors-etcd}
          - {name: ETCD_ON_K8S, value: 'yes'}
          - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2379,http://vectors-etcd.vectors.svc.cluster.local:2379'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_CLUSTER_DOMAIN, value: vectors-etcd-headless.vectors.svc.cluster.local}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'vectors-etcd-0=http://vectors-etcd-0.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-1=http://vectors-etcd-1.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-2=http://vectors-etcd-2.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-3=http://vectors-etcd-3.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-4=http://vectors-etcd-4.vectors-etcd-headless.vectors.svc.cluster.local:2380'}
          image: docker.io/milvusdb/etcd:3.5.18-r1
          imagePullPolicy: IfNotPresent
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
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /bitnami/etcd, name: data}
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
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
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 5, currentRevision: vectors-etcd-152803cf99, observedGeneration: 1, readyReplicas: 2, replicas: 5, updateRevision: vectors-etcd-152803cf99,
    updatedReplicas: 5}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T07:00:00Z'
    generateName: vectors-etcd-
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: vectors-etcd-152803cf99,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: vectors-etcd-0}
    name: vectors-etcd-0
    namespace: vectors
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: vectors-etcd, uid: f36ea4e1-2715-43c3-8919-4d0c3001361f}
    uid: 3a53bfcc-1ba8-4a84-ade6-19ffede7adc5
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: vectors-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2379,http://vectors-etcd.vectors.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: vectors-etcd-headless.vectors.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'vectors-etcd-0=http://vectors-etcd-0.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-1=http://vectors-etcd-1.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-2=http://vectors-etcd-2.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-3=http://vectors-etcd-3.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-4=http://vectors-etcd-4.vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imagePullPolicy: IfNotPresent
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
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: vectors-etcd-0
    nodeName: worker-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 1001}
    subdomain: vectors-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vectors-etcd-0}
  status:
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://80948f4b50c31236a9ac6513093cc1a9206528ddebac8686f9c0ff92e99bb722
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imageID: docker.io/milvusdb/etcd@sha256:5f93eb6dd3cd5b260dfc139319b24228a6e95c61e39842926a62552ce74999c8
      lastState:
        terminated: {containerID: 'containerd://80948f4b50c31236a9ac6513093cc1a9206528ddebac8686f9c0ff92e99bb722', exitCode: 128, finishedAt: '2026-12-22T09:58:30Z', reason: Error, startedAt: '2026-12-22T09:58:18Z'}
      name: etcd
      ready: false
      restartCount: 38
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=vectors-etcd-0_vectors(3a53bfcc-1ba8-4a84-ade6-19ffede7adc5), reason: CrashLoopBackOff}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.122.157
    podIPs:
    - {ip: 10.244.122.157}
    qosClass: Burstable
    startTime: '2026-12-22T07:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T07:00:00Z'
    generateName: vectors-etcd-
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: vectors-etcd-152803cf99,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: vectors-etcd-1}
    name: vectors-etcd-1
    namespace: vectors
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: vectors-etcd, uid: f36ea4e1-2715-43c3-8919-4d0c3001361f}
    uid: 2f89ba18-b40a-4184-9036-47b71e90deb5
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: vectors-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2379,http://vectors-etcd.vectors.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: vectors-etcd-headless.vectors.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'vectors-etcd-0=http://vectors-etcd-0.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-1=http://vectors-etcd-1.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-2=http://vectors-etcd-2.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-3=http://vectors-etcd-3.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-4=http://vectors-etcd-4.vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imagePullPolicy: IfNotPresent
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
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: vectors-etcd-1
    nodeName: worker-2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 1001}
    subdomain: vectors-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vectors-etcd-1}
  status:
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:01:10Z', status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:01:10Z', status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://28e591dd1ed98ae43755e7e99c42321c45cdb6210356aa3c1fdc042e2e67fd5c
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imageID: docker.io/milvusdb/etcd@sha256:5f93eb6dd3cd5b260dfc139319b24228a6e95c61e39842926a62552ce74999c8
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T07:00:06Z'}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.230.194
    podIPs:
    - {ip: 10.244.230.194}
    qosClass: Burstable
    startTime: '2026-12-22T07:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T07:00:00Z'
    generateName: vectors-etcd-
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: vectors-etcd-152803cf99,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: vectors-etcd-2}
    name: vectors-etcd-2
    namespace: vectors
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: vectors-etcd, uid: f36ea4e1-2715-43c3-8919-4d0c3001361f}
    uid: 6c28cc1b-6e4f-4133-b8a4-ea5376b4fec2
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: vectors-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2379,http://vectors-etcd.vectors.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: vectors-etcd-headless.vectors.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'vectors-etcd-0=http://vectors-etcd-0.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-1=http://vectors-etcd-1.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-2=http://vectors-etcd-2.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-3=http://vectors-etcd-3.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-4=http://vectors-etcd-4.vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imagePullPolicy: IfNotPresent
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
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: vectors-etcd-2
    nodeName: worker-3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 1001}
    subdomain: vectors-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vectors-etcd-2}
  status:
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://09a1c44433397b9345fc2ffd8a78bcc228e38ff5dbff85df6e6e120275bb7e19
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imageID: docker.io/milvusdb/etcd@sha256:5f93eb6dd3cd5b260dfc139319b24228a6e95c61e39842926a62552ce74999c8
      lastState:
        terminated: {containerID: 'containerd://09a1c44433397b9345fc2ffd8a78bcc228e38ff5dbff85df6e6e120275bb7e19', exitCode: 128, finishedAt: '2026-12-22T09:57:30Z', reason: Error, startedAt: '2026-12-22T09:57:18Z'}
      name: etcd
      ready: false
      restartCount: 38
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=vectors-etcd-2_vectors(6c28cc1b-6e4f-4133-b8a4-ea5376b4fec2), reason: CrashLoopBackOff}
    hostIP: 10.30.0.75
    phase: Running
    podIP: 10.244.54.216
    podIPs:
    - {ip: 10.244.54.216}
    qosClass: Burstable
    startTime: '2026-12-22T07:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T07:00:00Z'
    generateName: vectors-etcd-
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '3', controller-revision-hash: vectors-etcd-152803cf99,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: vectors-etcd-3}
    name: vectors-etcd-3
    namespace: vectors
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: vectors-etcd, uid: f36ea4e1-2715-43c3-8919-4d0c3001361f}
    uid: a01ad450-e737-403c-8564-87308bb7d363
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: vectors-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2379,http://vectors-etcd.vectors.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: vectors-etcd-headless.vectors.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'vectors-etcd-0=http://vectors-etcd-0.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-1=http://vectors-etcd-1.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-2=http://vectors-etcd-2.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-3=http://vectors-etcd-3.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-4=http://vectors-etcd-4.vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imagePullPolicy: IfNotPresent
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
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: vectors-etcd-3
    nodeName: worker-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 1001}
    subdomain: vectors-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vectors-etcd-3}
  status:
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:01:10Z', status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:01:10Z', status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://eaa9d84dfca13f399a40638922ecae6e264ca92f535601ea4c8b8adaae855239
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imageID: docker.io/milvusdb/etcd@sha256:5f93eb6dd3cd5b260dfc139319b24228a6e95c61e39842926a62552ce74999c8
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-22T07:00:06Z'}
    hostIP: 10.30.0.76
    phase: Running
    podIP: 10.244.120.90
    podIPs:
    - {ip: 10.244.120.90}
    qosClass: Burstable
    startTime: '2026-12-22T07:00:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-22T07:00:00Z'
    generateName: vectors-etcd-
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '4', controller-revision-hash: vectors-etcd-152803cf99,
      helm.sh/chart: etcd-9.7.3, statefulset.kubernetes.io/pod-name: vectors-etcd-4}
    name: vectors-etcd-4
    namespace: vectors
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: vectors-etcd, uid: f36ea4e1-2715-43c3-8919-4d0c3001361f}
    uid: f538caea-8106-4010-be13-a34befde099a
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: MY_STS_NAME, value: vectors-etcd}
      - {name: ETCD_ON_K8S, value: 'yes'}
      - {name: ETCD_DISASTER_RECOVERY, value: 'no'}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ALLOW_NONE_AUTHENTICATION, value: 'yes'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2379,http://vectors-etcd.vectors.svc.cluster.local:2379'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(MY_POD_NAME).vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_CLUSTER_DOMAIN, value: vectors-etcd-headless.vectors.svc.cluster.local}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'vectors-etcd-0=http://vectors-etcd-0.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-1=http://vectors-etcd-1.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-2=http://vectors-etcd-2.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-3=http://vectors-etcd-3.vectors-etcd-headless.vectors.svc.cluster.local:2380,vectors-etcd-4=http://vectors-etcd-4.vectors-etcd-headless.vectors.svc.cluster.local:2380'}
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imagePullPolicy: IfNotPresent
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
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: vectors-etcd-4
    nodeName: worker-2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 1001}
    subdomain: vectors-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-vectors-etcd-4}
  status:
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:03Z', status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-22T07:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://13150569be712832b3d26a922d278eb8c80011ee1eae16d990cb7750360d3b24
      image: docker.io/milvusdb/etcd:3.5.18-r1
      imageID: docker.io/milvusdb/etcd@sha256:5f93eb6dd3cd5b260dfc139319b24228a6e95c61e39842926a62552ce74999c8
      lastState:
        terminated: {containerID: 'containerd://13150569be712832b3d26a922d278eb8c80011ee1eae16d990cb7750360d3b24', exitCode: 128, finishedAt: '2026-12-22T09:56:30Z', reason: Error, startedAt: '2026-12-22T09:56:18Z'}
      name: etcd
      ready: false
      restartCount: 38
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=vectors-etcd-4_vectors(f538caea-8106-4010-be13-a34befde099a), reason: CrashLoopBackOff}
    hostIP: 10.30.0.11
    phase: Running
    podIP: 10.244.200.35
    podIPs:
    - {ip: 10.244.200.35}
    qosClass: Burstable
    startTime: '2026-12-22T07:00:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-07-25T10:00:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/name: etcd}
    name: data-vectors-etcd-0
    namespace: vectors
    uid: 43a94f18-0616-4cf9-84d0-beab0d2cbfe8
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-43a94f18-0616-4cf9-84d0-beab0d2cbfe8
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
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/name: etcd}
    name: data-vectors-etcd-1
    namespace: vectors
    uid: 91206a6b-5a77-4b24-9eea-6469e8239876
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-91206a6b-5a77-4b24-9eea-6469e8239876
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
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/name: etcd}
    name: data-vectors-etcd-2
    namespace: vectors
    uid: d29c6685-ce36-4c33-ba22-dc70540616d1
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-d29c6685-ce36-4c33-ba22-dc70540616d1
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
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/name: etcd}
    name: data-vectors-etcd-3
    namespace: vectors
    uid: ea0a2da6-43e6-4db4-8ad5-143a6d2613de
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-ea0a2da6-43e6-4db4-8ad5-143a6d2613de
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
    labels: {app.kubernetes.io/instance: vectors, app.kubernetes.io/name: etcd}
    name: data-vectors-etcd-4
    namespace: vectors
    uid: 1646d955-3e4e-4a3a-9bb5-0692dbabd426
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-1646d955-3e4e-4a3a-9bb5-0692dbabd426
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
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.33.4}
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
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.33.4}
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
    - {lastHeartbeatTime: '2026-12-22T09:58:50Z', lastTransitionTime: '2026-06-05T10:00:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    nodeInfo: {kubeletVersion: v1.33.4}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {creationTimestamp: '2026-06-05T10:00:00Z', name: worker-3, namespace: kube-node-lease, uid: e353d268-25d3-4717-bc8e-545deaf930c5}
  spec: {holderIdentity: worker-3, leaseDurationSeconds: 40, renewTime: '2026-12-22T09:59:59.148485Z'}
kind: List
