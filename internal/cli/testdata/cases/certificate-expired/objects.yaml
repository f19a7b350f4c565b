apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2025-12-15T08:15:00Z'
    generation: 1
    labels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd}
    name: gw-etcd
    namespace: gateway
    uid: bcb6e661-7bd0-4b53-a30c-329c21f89c7e
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd}
    serviceName: gw-etcd-headless
    template:
      metadata:
        labels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd}
      spec:
        containers:
        - env:
          - name: MY_POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - {name: ETCD_NAME, value: $(MY_POD_NAME)}
          - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
          - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
          - {name: ETCD_INITIAL_CLUSTER, value: 'gw-etcd-0=http://gw-etcd-0.gw-etcd-headless.gateway.svc.cluster.local:2380,gw-etcd-1=http://gw-etcd-1.gw-etcd-headless.gateway.svc.cluster.local:2380,gw-etcd-2=http://gw-etcd-2.gw-etcd-headless.gateway.svc.cluster.local:2380'}
          - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
          - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
          - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).gw-etcd-headless.gateway.svc.cluster.local:2379'}
          - {name: ETCD_CERT_FILE, value: /opt/bitnami/etcd/certs/client/cert.pem}
          image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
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
          resources:
            limits: {memory: 512Mi}
            requests: {cpu: 250m, memory: 512Mi}
          securityContext: {allowPrivilegeEscalation: false, runAsNonRoot: true, runAsUser: 1001}
          terminationMessagePolicy: FallbackToLogsOnError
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
        storageClassName: gp3
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: gw-etcd-7c9f6b6d5c, observedGeneration: 1, replicas: 3, updateRevision: gw-etcd-7c9f6b6d5c,
    updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-09-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: gw-etcd-7c9f6b6d5c, statefulset.kubernetes.io/pod-name: gw-etcd-0}
    name: gw-etcd-0
    namespace: gateway
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: gw-etcd, uid: bcb6e661-7bd0-4b53-a30c-329c21f89c7e}
    uid: babb557d-3601-4ecc-a6c5-bc4da1182dd9
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'gw-etcd-0=http://gw-etcd-0.gw-etcd-headless.gateway.svc.cluster.local:2380,gw-etcd-1=http://gw-etcd-1.gw-etcd-headless.gateway.svc.cluster.local:2380,gw-etcd-2=http://gw-etcd-2.gw-etcd-headless.gateway.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).gw-etcd-headless.gateway.svc.cluster.local:2379'}
      - {name: ETCD_CERT_FILE, value: /opt/bitnami/etcd/certs/client/cert.pem}
      image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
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
      resources:
        limits: {memory: 512Mi}
        requests: {cpu: 250m, memory: 512Mi}
      securityContext: {allowPrivilegeEscalation: false, runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-527f4, readOnly: true}
    hostname: gw-etcd-0
    nodeName: gw-a
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: gw-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-gw-etcd-0}
    - name: kube-api-access-527f4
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
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-16T04:01:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-16T04:01:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-16T08:13:51Z', message: '{"level":"warn","ts":"2026-12-16T08:12:50.113Z","logger":"client","msg":"retrying
            of unary invoker failed","error":"rpc error: code = Unavailable desc = connection error: desc = \"transport: authentication handshake failed: tls: failed
            to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-12-16T08:12:50Z is after 2026-12-16T04:00:00Z\""}

            Error: unhealthy cluster

            ', reason: Error, startedAt: '2026-12-16T08:13:20Z'}
      name: etcd
      ready: false
      restartCount: 38
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=gw-etcd-0_gateway(babb557d-3601-4ecc-a6c5-bc4da1182dd9), reason: CrashLoopBackOff}
    hostIP: 10.20.1.67
    phase: Running
    podIP: 10.244.207.217
    startTime: '2026-09-05T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-09-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: gw-etcd-7c9f6b6d5c, statefulset.kubernetes.io/pod-name: gw-etcd-1}
    name: gw-etcd-1
    namespace: gateway
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: gw-etcd, uid: bcb6e661-7bd0-4b53-a30c-329c21f89c7e}
    uid: cdcf81b4-4d45-4843-a4ee-241ff5269c62
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'gw-etcd-0=http://gw-etcd-0.gw-etcd-headless.gateway.svc.cluster.local:2380,gw-etcd-1=http://gw-etcd-1.gw-etcd-headless.gateway.svc.cluster.local:2380,gw-etcd-2=http://gw-etcd-2.gw-etcd-headless.gateway.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).gw-etcd-headless.gateway.svc.cluster.local:2379'}
      - {name: ETCD_CERT_FILE, value: /opt/bitnami/etcd/certs/client/cert.pem}
      image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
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
      resources:
        limits: {memory: 512Mi}
        requests: {cpu: 250m, memory: 512Mi}
      securityContext: {allowPrivilegeEscalation: false, runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-83891, readOnly: true}
    hostname: gw-etcd-1
    nodeName: gw-b
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: gw-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-gw-etcd-1}
    - name: kube-api-access-83891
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
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-16T04:01:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-16T04:01:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-16T08:12:51Z', message: '{"level":"warn","ts":"2026-12-16T08:12:50.113Z","logger":"client","msg":"retrying
            of unary invoker failed","error":"rpc error: code = Unavailable desc = connection error: desc = \"transport: authentication handshake failed: tls: failed
            to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-12-16T08:12:50Z is after 2026-12-16T04:00:00Z\""}

            Error: unhealthy cluster

            ', reason: Error, startedAt: '2026-12-16T08:12:20Z'}
      name: etcd
      ready: false
      restartCount: 39
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=gw-etcd-1_gateway(cdcf81b4-4d45-4843-a4ee-241ff5269c62), reason: CrashLoopBackOff}
    hostIP: 10.20.2.36
    phase: Running
    podIP: 10.244.176.175
    startTime: '2026-09-05T08:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-09-05T08:15:00Z'
    labels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: gw-etcd-7c9f6b6d5c, statefulset.kubernetes.io/pod-name: gw-etcd-2}
    name: gw-etcd-2
    namespace: gateway
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: gw-etcd, uid: bcb6e661-7bd0-4b53-a30c-329c21f89c7e}
    uid: edba1bee-2ffa-484e-a364-627585641f61
  spec:
    containers:
    - env:
      - name: MY_POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - {name: ETCD_NAME, value: $(MY_POD_NAME)}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
      - {name: ETCD_INITIAL_CLUSTER, value: 'gw-etcd-0=http://gw-etcd-0.gw-etcd-headless.gateway.svc.cluster.local:2380,gw-etcd-1=http://gw-etcd-1.gw-etcd-headless.gateway.svc.cluster.local:2380,gw-etcd-2=http://gw-etcd-2.gw-etcd-headless.gateway.svc.cluster.local:2380'}
      - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379'}
      - {name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380'}
      - {name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(MY_POD_NAME).gw-etcd-headless.gateway.svc.cluster.local:2379'}
      - {name: ETCD_CERT_FILE, value: /opt/bitnami/etcd/certs/client/cert.pem}
      image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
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
      resources:
        limits: {memory: 512Mi}
        requests: {cpu: 250m, memory: 512Mi}
      securityContext: {allowPrivilegeEscalation: false, runAsNonRoot: true, runAsUser: 1001}
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
      - {mountPath: /bitnami/etcd, name: data}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-df373, readOnly: true}
    hostname: gw-etcd-2
    nodeName: gw-c
    restartPolicy: Always
    securityContext: {fsGroup: 1001}
    serviceAccountName: default
    subdomain: gw-etcd-headless
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-gw-etcd-2}
    - name: kube-api-access-df373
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
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-16T04:01:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-16T04:01:00Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-09-05T08:15:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: docker.io/bitnami/etcd:3.5.21-debian-12-r5
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-16T08:11:51Z', message: '{"level":"warn","ts":"2026-12-16T08:12:50.113Z","logger":"client","msg":"retrying
            of unary invoker failed","error":"rpc error: code = Unavailable desc = connection error: desc = \"transport: authentication handshake failed: tls: failed
            to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-12-16T08:12:50Z is after 2026-12-16T04:00:00Z\""}

            Error: unhealthy cluster

            ', reason: Error, startedAt: '2026-12-16T08:11:20Z'}
      name: etcd
      ready: false
      restartCount: 40
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=gw-etcd-2_gateway(edba1bee-2ffa-484e-a364-627585641f61), reason: CrashLoopBackOff}
    hostIP: 10.20.2.204
    phase: Running
    podIP: 10.244.144.9
    startTime: '2026-09-05T08:15:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: ebs.csi.aws.com,
      volume.kubernetes.io/selected-node: gw-a, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd}
    name: data-gw-etcd-0
    namespace: gateway
    uid: 36bf45c6-fe3e-420c-a679-19ac27983dc0
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-36bf45c6-fe3e-420c-a679-19ac27983dc0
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
    name: pvc-36bf45c6-fe3e-420c-a679-19ac27983dc0
    uid: 9dce1e27-3c60-4afd-a700-a955ade2869d
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-gw-etcd-0, namespace: gateway, uid: 36bf45c6-fe3e-420c-a679-19ac27983dc0}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-0647b30747e544d69}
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
      volume.kubernetes.io/selected-node: gw-b, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd}
    name: data-gw-etcd-1
    namespace: gateway
    uid: 4bb390f9-59fc-4fbe-a2f5-3383596cf61c
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-4bb390f9-59fc-4fbe-a2f5-3383596cf61c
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
    name: pvc-4bb390f9-59fc-4fbe-a2f5-3383596cf61c
    uid: cf33e3cf-b114-4de6-a2ee-d7ff43ec6a61
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-gw-etcd-1, namespace: gateway, uid: 4bb390f9-59fc-4fbe-a2f5-3383596cf61c}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-0992f0b0378214aa9}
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
      volume.kubernetes.io/selected-node: gw-c, volume.kubernetes.io/storage-provisioner: ebs.csi.aws.com}
    creationTimestamp: '2026-05-18T08:15:00Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/instance: gw-etcd, app.kubernetes.io/name: etcd}
    name: data-gw-etcd-2
    namespace: gateway
    uid: 1ab0127c-9453-48b8-a9b2-17a520bcf153
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 8Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-1ab0127c-9453-48b8-a9b2-17a520bcf153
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
    name: pvc-1ab0127c-9453-48b8-a9b2-17a520bcf153
    uid: 1f7cc9f1-2f66-4178-ace6-3352816125f9
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 8Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: data-gw-etcd-2, namespace: gateway, uid: 1ab0127c-9453-48b8-a9b2-17a520bcf153}
    csi: {driver: ebs.csi.aws.com, fsType: ext4, volumeHandle: vol-0bb0c257dad824d64}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: gw-a, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1a}
    name: gw-a
    uid: 0d740b66-fc00-42f4-a801-8f1264745d56
  spec:
    podCIDR: 10.244.207.0/24
    podCIDRs: [10.244.207.0/24]
  status:
    addresses:
    - {address: 10.20.1.67, type: InternalIP}
    - {address: gw-a, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: gw-b, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1b}
    name: gw-b
    uid: 889a5f0f-f36d-448a-a535-fcf80fc2695f
  spec:
    podCIDR: 10.244.176.0/24
    podCIDRs: [10.244.176.0/24]
  status:
    addresses:
    - {address: 10.20.2.36, type: InternalIP}
    - {address: gw-b, type: Hostname}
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
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: gw-c, kubernetes.io/os: linux, topology.kubernetes.io/region: eu-west-1,
      topology.kubernetes.io/zone: eu-west-1c}
    name: gw-c
    uid: 1c72a566-be48-4696-ad38-af1856670826
  spec:
    podCIDR: 10.244.144.0/24
    podCIDRs: [10.244.144.0/24]
  status:
    addresses:
    - {address: 10.20.2.204, type: InternalIP}
    - {address: gw-c, type: Hostname}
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
  count: 1100
  firstTimestamp: '2026-12-16T04:02:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: gw-etcd-0, namespace: gateway, uid: babb557d-3601-4ecc-a6c5-bc4da1182dd9}
  kind: Event
  lastTimestamp: '2026-12-16T08:14:54Z'
  message: Back-off restarting failed container etcd in pod gw-etcd-0_gateway(babb557d-3601-4ecc-a6c5-bc4da1182dd9)
  metadata: {creationTimestamp: '2026-12-16T04:02:00Z', name: gw-etcd-0.0000edd010f68873, namespace: gateway, uid: 07ef71b7-82d0-454d-a607-15c706f9ac03}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet, host: gw-a}
  type: Warning
- apiVersion: v1
  count: 1100
  firstTimestamp: '2026-12-16T04:02:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: gw-etcd-1, namespace: gateway, uid: cdcf81b4-4d45-4843-a4ee-241ff5269c62}
  kind: Event
  lastTimestamp: '2026-12-16T08:14:54Z'
  message: Back-off restarting failed container etcd in pod gw-etcd-1_gateway(cdcf81b4-4d45-4843-a4ee-241ff5269c62)
  metadata: {creationTimestamp: '2026-12-16T04:02:00Z', name: gw-etcd-1.0000b7c60159de54, namespace: gateway, uid: 94597a0e-9812-40b2-af28-39cb7c5b803c}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet, host: gw-b}
  type: Warning
- apiVersion: v1
  count: 1100
  firstTimestamp: '2026-12-16T04:02:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: gw-etcd-2, namespace: gateway, uid: edba1bee-2ffa-484e-a364-627585641f61}
  kind: Event
  lastTimestamp: '2026-12-16T08:14:54Z'
  message: Back-off restarting failed container etcd in pod gw-etcd-2_gateway(edba1bee-2ffa-484e-a364-627585641f61)
  metadata: {creationTimestamp: '2026-12-16T04:02:00Z', name: gw-etcd-2.000049408d26846b, namespace: gateway, uid: 09935c9e-e0f3-47a6-ad2d-49d9c9d42b1c}
  reason: BackOff
  reportingComponent: kubelet
  source: {component: kubelet, host: gw-c}
  type: Warning
