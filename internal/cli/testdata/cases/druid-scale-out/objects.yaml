apiVersion: v1
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    finalizers:
    - druid.gardener.cloud/etcd-druid
    generation: 2
    labels:
      gardener.cloud/role: controlplane
      role: main
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "8393"
    uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
  spec:
    backup:
      compression:
        enabled: true
        policy: gzip
      deltaSnapshotPeriod: 60s
      fullSnapshotSchedule: 0 4 * * *
      garbageCollectionPeriod: 12h
      garbageCollectionPolicy: Exponential
      leaderElection:
        etcdConnectionTimeout: 5s
        reelectionPeriod: 5s
      port: 8080
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
      store:
        container: bucket
        prefix: etcd-main
        provider: Local
        secretRef:
          name: backup
      tls:
        clientTLSSecretRef:
          name: client
        serverTLSSecretRef:
          name: server
        tlsCASecretRef:
          dataKey: bundle.crt
          name: ca
    etcd:
      clientUrlTls:
        clientTLSSecretRef:
          name: client
        serverTLSSecretRef:
          name: server
        tlsCASecretRef:
          dataKey: bundle.crt
          name: ca
      defragmentationSchedule: 0 3 * * *
      metrics: basic
      peerUrlTls:
        serverTLSSecretRef:
          name: peer
        tlsCASecretRef:
          dataKey: bundle.crt
          name: peerca
      quota: 128Mi
      resources:
        requests:
          cpu: 20m
          memory: 32Mi
    labels:
      app: etcd-statefulset
      role: main
    replicas: 3
    schedulingConstraints:
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: etcd-statefulset
            role: main
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
    sharedConfig:
      autoCompactionMode: periodic
      autoCompactionRetention: 30m
    storageCapacity: 512Mi
    storageClass: lab-standard
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T22:37:00Z"
      lastUpdateTime: "2027-01-01T22:39:59Z"
      message: At least one member is not ready
      reason: NotAllMembersReady
      status: "False"
      type: AllMembersReady
    - lastTransitionTime: "2027-01-01T22:39:14Z"
      lastUpdateTime: "2027-01-01T22:39:59Z"
      message: At least one member is not yet updated
      reason: NotAllMembersUpdated
      status: "False"
      type: AllMembersUpdated
    - lastTransitionTime: "2027-01-01T22:33:13Z"
      lastUpdateTime: "2027-01-01T22:39:59Z"
      message: Snapshot backup succeeded
      reason: BackupSucceeded
      status: "True"
      type: BackupReady
    - lastTransitionTime: "2027-01-01T22:37:00Z"
      lastUpdateTime: "2027-01-01T22:39:59Z"
      message: 'Unable to parse Lease etcd-main-1 holder identity: lease holder identity
        is nil'
      reason: UnableToParseLeaseHolderIdentity
      status: Unknown
      type: ClusterIDMismatch
    - lastTransitionTime: "2027-01-01T22:31:47Z"
      lastUpdateTime: "2027-01-01T22:39:59Z"
      message: No warning events found for PVCs used by StatefulSet shoot--dr--b/etcd-main
      reason: NoWarningsFoundForDataVolumes
      status: "True"
      type: DataVolumesReady
    - lastTransitionTime: "2027-01-01T22:32:28Z"
      lastUpdateTime: "2027-01-01T22:39:59Z"
      message: The majority of ETCD members is ready
      reason: Quorate
      status: "True"
      type: Ready
    currentReplicas: 1
    etcd:
      apiVersion: apps/v1
      kind: StatefulSet
      name: etcd-main
    lastOperation:
      description: Etcd cluster has been successfully reconciled
      lastUpdateTime: "2027-01-01T22:39:14Z"
      runID: d5ac18be-6418-4598-a966-96516e899fd7
      state: Succeeded
      type: Reconcile
    members:
    - id: 8e9e05c52164694d
      lastTransitionTime: "2027-01-01T22:32:28Z"
      name: etcd-main-0
      reason: LeaseSucceeded
      role: Leader
      status: Ready
    observedGeneration: 2
    ready: false
    readyReplicas: 1
    replicas: 1
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    generation: 2
    labels:
      app.kubernetes.io/component: etcd-statefulset
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "7617"
    uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app.kubernetes.io/managed-by: etcd-druid
        app.kubernetes.io/part-of: etcd-main
    serviceName: etcd-main-peer
    template:
      metadata:
        annotations:
          checksum/etcd-configmap: c5cdd8d26372c5e7351278538d2e7781c137ee490b3198bf1ce5c72171cda9c1
        labels:
          app: etcd-statefulset
          app.kubernetes.io/component: etcd-statefulset
          app.kubernetes.io/managed-by: etcd-druid
          app.kubernetes.io/name: etcd-main
          app.kubernetes.io/part-of: etcd-main
          role: main
      spec:
        containers:
        - args:
          - start-etcd
          - --backup-restore-host-port=etcd-main-local:8080
          - --etcd-server-name=etcd-main-local
          - --backup-restore-tls-enabled=true
          - --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt
          - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
          - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
          - --etcd-client-port=2379
          - --etcd-wrapper-port=9095
          image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
          imagePullPolicy: IfNotPresent
          name: etcd
          ports:
          - containerPort: 2380
            name: server
            protocol: TCP
          - containerPort: 2379
            name: client
            protocol: TCP
          readinessProbe:
            failureThreshold: 5
            httpGet:
              path: /readyz
              port: 9095
              scheme: HTTPS
            initialDelaySeconds: 15
            periodSeconds: 5
            successThreshold: 1
            timeoutSeconds: 1
          resources:
            requests:
              cpu: 20m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /var/etcd/data
            name: main-etcd
          - mountPath: /var/etcd/ssl/ca
            name: etcd-ca
          - mountPath: /var/etcd/ssl/server
            name: etcd-server-tls
          - mountPath: /var/etcd/ssl/client
            name: etcd-client-tls
          - mountPath: /var/etcd/ssl/peer/ca
            name: etcd-peer-ca
          - mountPath: /var/etcd/ssl/peer/server
            name: etcd-peer-server-tls
          - mountPath: /var/etcdbr/ssl/ca
            name: backup-restore-ca
        - args:
          - server
          - --server-port=8080
          - --enable-snapshot-lease-renewal=true
          - --full-snapshot-lease-name=etcd-main-full-snap
          - --delta-snapshot-lease-name=etcd-main-delta-snap
          - --storage-provider=Local
          - --store-prefix=etcd-main
          - --schedule=0 4 * * *
          - --delta-snapshot-period=1m0s
          - --delta-snapshot-memory-limit=104857600
          - --garbage-collection-policy=Exponential
          - --garbage-collection-period=12h0m0s
          - --compress-snapshots=true
          - --compression-policy=gzip
          - --etcd-snapshot-timeout=15m
          - --defragmentation-schedule=0 3 * * *
          - --etcd-defrag-timeout=15m
          - --auto-compaction-mode=periodic
          - --auto-compaction-retention=30m
          - --cacert=/var/etcd/ssl/ca/bundle.crt
          - --cert=/var/etcd/ssl/client/tls.crt
          - --key=/var/etcd/ssl/client/tls.key
          - --insecure-transport=false
          - --insecure-skip-tls-verify=false
          - --endpoints=https://etcd-main-local:2379
          - --service-endpoints=https://etcd-main-client:2379
          - --server-cert=/var/etcdbr/ssl/server/tls.crt
          - --server-key=/var/etcdbr/ssl/server/tls.key
          - --data-dir=/var/etcd/data/new.etcd
          - --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp
          - --snapstore-temp-directory=/var/etcd/data/temp
          - --etcd-connection-timeout=5m
          - --use-etcd-wrapper=true
          - --enable-member-lease-renewal=true
          - --k8s-heartbeat-duration=10s
          - --embedded-etcd-quota-bytes=134217728
          - --etcd-connection-timeout-leader-election=5s
          - --reelection-period=5s
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: metadata.name
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
          - name: STORAGE_CONTAINER
            value: bucket
          image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
          imagePullPolicy: IfNotPresent
          name: backup-restore
          ports:
          - containerPort: 8080
            name: server
            protocol: TCP
          resources:
            requests:
              cpu: 10m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /var/etcd/data
            name: main-etcd
          - mountPath: /var/etcd/config/
            name: etcd-config-file
          - mountPath: /var/etcdbr/ssl/server
            name: backup-restore-server-tls
          - mountPath: /var/etcd/ssl/ca
            name: etcd-ca
          - mountPath: /var/etcd/ssl/client
            name: etcd-client-tls
          - mountPath: /home/nonroot/bucket
            name: local-backup
        dnsPolicy: ClusterFirst
        hostAliases:
        - hostnames:
          - etcd-main-local
          ip: 127.0.0.1
        initContainers:
        - command:
          - chown
          - -R
          - 65532:65532
          - /home/nonroot/bucket
          image: registry.example/gardener-project/public/3rd/alpine:3.21.3
          imagePullPolicy: IfNotPresent
          name: change-backup-bucket-permissions
          resources: {}
          securityContext:
            allowPrivilegeEscalation: false
            runAsGroup: 0
            runAsNonRoot: false
            runAsUser: 0
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /home/nonroot/bucket
            name: local-backup
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext:
          fsGroup: 65532
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 65532
          runAsNonRoot: true
          runAsUser: 65532
        serviceAccount: etcd-main
        serviceAccountName: etcd-main
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 30
        topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app: etcd-statefulset
              role: main
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        volumes:
        - configMap:
            defaultMode: 416
            items:
            - key: etcd.conf.yaml
              path: etcd.conf.yaml
            name: etcd-main-config
          name: etcd-config-file
        - name: etcd-ca
          secret:
            defaultMode: 416
            secretName: ca
        - name: etcd-server-tls
          secret:
            defaultMode: 416
            secretName: server
        - name: etcd-client-tls
          secret:
            defaultMode: 416
            secretName: client
        - name: etcd-peer-ca
          secret:
            defaultMode: 416
            secretName: peerca
        - name: etcd-peer-server-tls
          secret:
            defaultMode: 416
            secretName: peer
        - name: backup-restore-ca
          secret:
            defaultMode: 416
            secretName: ca
        - name: backup-restore-server-tls
          secret:
            defaultMode: 416
            secretName: server
        - name: backup-restore-client-tls
          secret:
            defaultMode: 416
            secretName: client
        - hostPath:
            path: /var/druid-trial/shoot--dr--b/bucket
            type: DirectoryOrCreate
          name: local-backup
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: main-etcd
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 512Mi
        storageClassName: lab-standard
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: etcd-main-7499c6d4b6
    observedGeneration: 2
    readyReplicas: 1
    replicas: 3
    updateRevision: etcd-main-64bbbf9c9
    updatedReplicas: 2
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      checksum/etcd-configmap: b88c80dfbf2089c84ccf754552534e86b4bdcae5610640955544c21e6d200426
    creationTimestamp: "2026-12-01T22:36:02Z"
    generateName: etcd-main-
    generation: 1
    labels:
      app: etcd-statefulset
      app.kubernetes.io/component: etcd-statefulset
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: etcd-main-7499c6d4b6
      role: main
      statefulset.kubernetes.io/pod-name: etcd-main-0
      topology.kubernetes.io/zone: b
    name: etcd-main-0
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd-main
      uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
    resourceVersion: "5365"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  spec:
    containers:
    - args:
      - start-etcd
      - --backup-restore-host-port=etcd-main-local:8080
      - --etcd-server-name=etcd-main-local
      - --backup-restore-tls-enabled=true
      - --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt
      - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
      - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
      - --etcd-client-port=2379
      - --etcd-wrapper-port=9095
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - containerPort: 2380
        name: server
        protocol: TCP
      - containerPort: 2379
        name: client
        protocol: TCP
      readinessProbe:
        failureThreshold: 5
        httpGet:
          path: /readyz
          port: 9095
          scheme: HTTPS
        initialDelaySeconds: 15
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        requests:
          cpu: 20m
          memory: 32Mi
      securityContext:
        allowPrivilegeEscalation: false
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/server
        name: etcd-server-tls
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /var/etcd/ssl/peer/ca
        name: etcd-peer-ca
      - mountPath: /var/etcd/ssl/peer/server
        name: etcd-peer-server-tls
      - mountPath: /var/etcdbr/ssl/ca
        name: backup-restore-ca
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8zwk5
        readOnly: true
    - args:
      - server
      - --server-port=8080
      - --enable-snapshot-lease-renewal=true
      - --full-snapshot-lease-name=etcd-main-full-snap
      - --delta-snapshot-lease-name=etcd-main-delta-snap
      - --storage-provider=Local
      - --store-prefix=etcd-main
      - --schedule=0 4 * * *
      - --delta-snapshot-period=1m0s
      - --delta-snapshot-memory-limit=104857600
      - --garbage-collection-policy=Exponential
      - --garbage-collection-period=12h0m0s
      - --compress-snapshots=true
      - --compression-policy=gzip
      - --etcd-snapshot-timeout=15m
      - --defragmentation-schedule=0 3 * * *
      - --etcd-defrag-timeout=15m
      - --auto-compaction-mode=periodic
      - --auto-compaction-retention=30m
      - --cacert=/var/etcd/ssl/ca/bundle.crt
      - --cert=/var/etcd/ssl/client/tls.crt
      - --key=/var/etcd/ssl/client/tls.key
      - --insecure-transport=false
      - --insecure-skip-tls-verify=false
      - --endpoints=https://etcd-main-local:2379
      - --service-endpoints=https://etcd-main-client:2379
      - --server-cert=/var/etcdbr/ssl/server/tls.crt
      - --server-key=/var/etcdbr/ssl/server/tls.key
      - --data-dir=/var/etcd/data/new.etcd
      - --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp
      - --snapstore-temp-directory=/var/etcd/data/temp
      - --etcd-connection-timeout=5m
      - --use-etcd-wrapper=true
      - --enable-member-lease-renewal=true
      - --k8s-heartbeat-duration=10s
      - --embedded-etcd-quota-bytes=134217728
      - --etcd-connection-timeout-leader-election=5s
      - --reelection-period=5s
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.namespace
      - name: STORAGE_CONTAINER
        value: bucket
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - containerPort: 8080
        name: server
        protocol: TCP
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
      securityContext:
        allowPrivilegeEscalation: false
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/config/
        name: etcd-config-file
      - mountPath: /var/etcdbr/ssl/server
        name: backup-restore-server-tls
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8zwk5
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames:
      - etcd-main-local
      ip: 127.0.0.1
    hostname: etcd-main-0
    initContainers:
    - command:
      - chown
      - -R
      - 65532:65532
      - /home/nonroot/bucket
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext:
        allowPrivilegeEscalation: false
        runAsGroup: 0
        runAsNonRoot: false
        runAsUser: 0
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8zwk5
        readOnly: true
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext:
      fsGroup: 65532
      fsGroupChangePolicy: OnRootMismatch
      runAsGroup: 65532
      runAsNonRoot: true
      runAsUser: 65532
    serviceAccount: etcd-main
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: etcd-statefulset
          role: main
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: main-etcd
      persistentVolumeClaim:
        claimName: main-etcd-etcd-main-0
    - configMap:
        defaultMode: 416
        items:
        - key: etcd.conf.yaml
          path: etcd.conf.yaml
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret:
        defaultMode: 416
        secretName: ca
    - name: etcd-server-tls
      secret:
        defaultMode: 416
        secretName: server
    - name: etcd-client-tls
      secret:
        defaultMode: 416
        secretName: client
    - name: etcd-peer-ca
      secret:
        defaultMode: 416
        secretName: peerca
    - name: etcd-peer-server-tls
      secret:
        defaultMode: 416
        secretName: peer
    - name: backup-restore-ca
      secret:
        defaultMode: 416
        secretName: ca
    - name: backup-restore-server-tls
      secret:
        defaultMode: 416
        secretName: server
    - name: backup-restore-client-tls
      secret:
        defaultMode: 416
        secretName: client
    - hostPath:
        path: /var/druid-trial/shoot--dr--b/bucket
        type: DirectoryOrCreate
      name: local-backup
    - name: kube-api-access-8zwk5
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    allocatedResources:
      cpu: 30m
      memory: 64Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:36:05Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:36:06Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:36:24Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:36:24Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:36:03Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 10m
        memory: 32Mi
      containerID: containerd://b1263f572a5e8650bee77264f716e20adb66457d49e414e814f05e31ccc78cf2
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:0d12d845d82f5ab20c23bc3aa16e68841186d1f7e0e05e817a113501f896e14c
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-01T22:36:07Z"
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/config/
        name: etcd-config-file
      - mountPath: /var/etcdbr/ssl/server
        name: backup-restore-server-tls
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8zwk5
        readOnly: true
        recursiveReadOnly: Disabled
    - allocatedResources:
        cpu: 20m
        memory: 32Mi
      containerID: containerd://131330967c4b62f9babe77de81c01114a9f00a88858da0cb5bf3d1f3132e0263
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:b0c33cff02b8a5976ce244b1270b1e45b436d22087d490eb0e48436b45ffb29c
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests:
          cpu: 20m
          memory: 32Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-01T22:36:06Z"
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/server
        name: etcd-server-tls
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /var/etcd/ssl/peer/ca
        name: etcd-peer-ca
      - mountPath: /var/etcd/ssl/peer/server
        name: etcd-peer-server-tls
      - mountPath: /var/etcdbr/ssl/ca
        name: backup-restore-ca
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8zwk5
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.12
    hostIPs:
    - ip: 10.78.0.12
    initContainerStatuses:
    - containerID: containerd://f75ee62935cf1c17c8aa77782940c9e508695be16b3d87e033f1fe3dbad010c9
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:2d036337d5225144ad46147e497ca11c29478ab17c74da54dc022d537fae933d
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://f75ee62935cf1c17c8aa77782940c9e508695be16b3d87e033f1fe3dbad010c9
          exitCode: 0
          finishedAt: "2027-01-01T22:36:06Z"
          reason: Completed
          startedAt: "2027-01-01T22:36:05Z"
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-8zwk5
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.81
    podIPs:
    - ip: 10.77.0.81
    qosClass: Burstable
    resources:
      limits:
        memory: 9007199254740988Ki
      requests:
        cpu: 30m
        memory: 64Mi
    startTime: "2027-01-01T22:36:03Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      checksum/etcd-configmap: c5cdd8d26372c5e7351278538d2e7781c137ee490b3198bf1ce5c72171cda9c1
    creationTimestamp: "2027-01-01T22:39:14Z"
    generateName: etcd-main-
    generation: 1
    labels:
      app: etcd-statefulset
      app.kubernetes.io/component: etcd-statefulset
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
      apps.kubernetes.io/pod-index: "1"
      controller-revision-hash: etcd-main-64bbbf9c9
      role: main
      statefulset.kubernetes.io/pod-name: etcd-main-1
      topology.kubernetes.io/zone: c
    name: etcd-main-1
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd-main
      uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
    resourceVersion: "7903"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  spec:
    containers:
    - args:
      - start-etcd
      - --backup-restore-host-port=etcd-main-local:8080
      - --etcd-server-name=etcd-main-local
      - --backup-restore-tls-enabled=true
      - --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt
      - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
      - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
      - --etcd-client-port=2379
      - --etcd-wrapper-port=9095
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - containerPort: 2380
        name: server
        protocol: TCP
      - containerPort: 2379
        name: client
        protocol: TCP
      readinessProbe:
        failureThreshold: 5
        httpGet:
          path: /readyz
          port: 9095
          scheme: HTTPS
        initialDelaySeconds: 15
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        requests:
          cpu: 20m
          memory: 32Mi
      securityContext:
        allowPrivilegeEscalation: false
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/server
        name: etcd-server-tls
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /var/etcd/ssl/peer/ca
        name: etcd-peer-ca
      - mountPath: /var/etcd/ssl/peer/server
        name: etcd-peer-server-tls
      - mountPath: /var/etcdbr/ssl/ca
        name: backup-restore-ca
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wrvxv
        readOnly: true
    - args:
      - server
      - --server-port=8080
      - --enable-snapshot-lease-renewal=true
      - --full-snapshot-lease-name=etcd-main-full-snap
      - --delta-snapshot-lease-name=etcd-main-delta-snap
      - --storage-provider=Local
      - --store-prefix=etcd-main
      - --schedule=0 4 * * *
      - --delta-snapshot-period=1m0s
      - --delta-snapshot-memory-limit=104857600
      - --garbage-collection-policy=Exponential
      - --garbage-collection-period=12h0m0s
      - --compress-snapshots=true
      - --compression-policy=gzip
      - --etcd-snapshot-timeout=15m
      - --defragmentation-schedule=0 3 * * *
      - --etcd-defrag-timeout=15m
      - --auto-compaction-mode=periodic
      - --auto-compaction-retention=30m
      - --cacert=/var/etcd/ssl/ca/bundle.crt
      - --cert=/var/etcd/ssl/client/tls.crt
      - --key=/var/etcd/ssl/client/tls.key
      - --insecure-transport=false
      - --insecure-skip-tls-verify=false
      - --endpoints=https://etcd-main-local:2379
      - --service-endpoints=https://etcd-main-client:2379
      - --server-cert=/var/etcdbr/ssl/server/tls.crt
      - --server-key=/var/etcdbr/ssl/server/tls.key
      - --data-dir=/var/etcd/data/new.etcd
      - --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp
      - --snapstore-temp-directory=/var/etcd/data/temp
      - --etcd-connection-timeout=5m
      - --use-etcd-wrapper=true
      - --enable-member-lease-renewal=true
      - --k8s-heartbeat-duration=10s
      - --embedded-etcd-quota-bytes=134217728
      - --etcd-connection-timeout-leader-election=5s
      - --reelection-period=5s
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.namespace
      - name: STORAGE_CONTAINER
        value: bucket
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - containerPort: 8080
        name: server
        protocol: TCP
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
      securityContext:
        allowPrivilegeEscalation: false
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/config/
        name: etcd-config-file
      - mountPath: /var/etcdbr/ssl/server
        name: backup-restore-server-tls
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wrvxv
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames:
      - etcd-main-local
      ip: 127.0.0.1
    hostname: etcd-main-1
    initContainers:
    - command:
      - chown
      - -R
      - 65532:65532
      - /home/nonroot/bucket
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext:
        allowPrivilegeEscalation: false
        runAsGroup: 0
        runAsNonRoot: false
        runAsUser: 0
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wrvxv
        readOnly: true
    nodeName: node3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext:
      fsGroup: 65532
      fsGroupChangePolicy: OnRootMismatch
      runAsGroup: 65532
      runAsNonRoot: true
      runAsUser: 65532
    serviceAccount: etcd-main
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: etcd-statefulset
          role: main
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: main-etcd
      persistentVolumeClaim:
        claimName: main-etcd-etcd-main-1
    - configMap:
        defaultMode: 416
        items:
        - key: etcd.conf.yaml
          path: etcd.conf.yaml
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret:
        defaultMode: 416
        secretName: ca
    - name: etcd-server-tls
      secret:
        defaultMode: 416
        secretName: server
    - name: etcd-client-tls
      secret:
        defaultMode: 416
        secretName: client
    - name: etcd-peer-ca
      secret:
        defaultMode: 416
        secretName: peerca
    - name: etcd-peer-server-tls
      secret:
        defaultMode: 416
        secretName: peer
    - name: backup-restore-ca
      secret:
        defaultMode: 416
        secretName: ca
    - name: backup-restore-server-tls
      secret:
        defaultMode: 416
        secretName: server
    - name: backup-restore-client-tls
      secret:
        defaultMode: 416
        secretName: client
    - hostPath:
        path: /var/druid-trial/shoot--dr--b/bucket
        type: DirectoryOrCreate
      name: local-backup
    - name: kube-api-access-wrvxv
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    allocatedResources:
      cpu: 30m
      memory: 64Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:16Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:18Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:15Z"
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:15Z"
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:15Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 10m
        memory: 32Mi
      containerID: containerd://8c59a3842326dfa895bff69fa8c2a7262d2365526276c13b20147c1c4b727691
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:0d12d845d82f5ab20c23bc3aa16e68841186d1f7e0e05e817a113501f896e14c
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-01T22:39:19Z"
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/config/
        name: etcd-config-file
      - mountPath: /var/etcdbr/ssl/server
        name: backup-restore-server-tls
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wrvxv
        readOnly: true
        recursiveReadOnly: Disabled
    - allocatedResources:
        cpu: 20m
        memory: 32Mi
      containerID: containerd://85cdd1ec023b9bd56b7bd60679c69dd1053d9c60b18f0c0577265ed043913916
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:b0c33cff02b8a5976ce244b1270b1e45b436d22087d490eb0e48436b45ffb29c
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests:
          cpu: 20m
          memory: 32Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-01T22:39:18Z"
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/server
        name: etcd-server-tls
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /var/etcd/ssl/peer/ca
        name: etcd-peer-ca
      - mountPath: /var/etcd/ssl/peer/server
        name: etcd-peer-server-tls
      - mountPath: /var/etcdbr/ssl/ca
        name: backup-restore-ca
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wrvxv
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.13
    hostIPs:
    - ip: 10.78.0.13
    initContainerStatuses:
    - containerID: containerd://9df7c0233a3afcc46e91034a4dc60bb17d6929a568f6bd0368fa5b597fa7dcb1
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:2d036337d5225144ad46147e497ca11c29478ab17c74da54dc022d537fae933d
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://9df7c0233a3afcc46e91034a4dc60bb17d6929a568f6bd0368fa5b597fa7dcb1
          exitCode: 0
          finishedAt: "2027-01-01T22:39:17Z"
          reason: Completed
          startedAt: "2027-01-01T22:39:17Z"
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wrvxv
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.121
    podIPs:
    - ip: 10.77.0.121
    qosClass: Burstable
    resources:
      limits:
        memory: 9007199254740988Ki
      requests:
        cpu: 30m
        memory: 64Mi
    startTime: "2027-01-01T22:39:15Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      checksum/etcd-configmap: c5cdd8d26372c5e7351278538d2e7781c137ee490b3198bf1ce5c72171cda9c1
    creationTimestamp: "2027-01-01T22:39:14Z"
    generateName: etcd-main-
    generation: 1
    labels:
      app: etcd-statefulset
      app.kubernetes.io/component: etcd-statefulset
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
      apps.kubernetes.io/pod-index: "2"
      controller-revision-hash: etcd-main-64bbbf9c9
      role: main
      statefulset.kubernetes.io/pod-name: etcd-main-2
      topology.kubernetes.io/zone: a
    name: etcd-main-2
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd-main
      uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
    resourceVersion: "7972"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  spec:
    containers:
    - args:
      - start-etcd
      - --backup-restore-host-port=etcd-main-local:8080
      - --etcd-server-name=etcd-main-local
      - --backup-restore-tls-enabled=true
      - --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt
      - --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt
      - --etcd-client-key-path=/var/etcd/ssl/client/tls.key
      - --etcd-client-port=2379
      - --etcd-wrapper-port=9095
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - containerPort: 2380
        name: server
        protocol: TCP
      - containerPort: 2379
        name: client
        protocol: TCP
      readinessProbe:
        failureThreshold: 5
        httpGet:
          path: /readyz
          port: 9095
          scheme: HTTPS
        initialDelaySeconds: 15
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        requests:
          cpu: 20m
          memory: 32Mi
      securityContext:
        allowPrivilegeEscalation: false
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/server
        name: etcd-server-tls
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /var/etcd/ssl/peer/ca
        name: etcd-peer-ca
      - mountPath: /var/etcd/ssl/peer/server
        name: etcd-peer-server-tls
      - mountPath: /var/etcdbr/ssl/ca
        name: backup-restore-ca
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-f5sl7
        readOnly: true
    - args:
      - server
      - --server-port=8080
      - --enable-snapshot-lease-renewal=true
      - --full-snapshot-lease-name=etcd-main-full-snap
      - --delta-snapshot-lease-name=etcd-main-delta-snap
      - --storage-provider=Local
      - --store-prefix=etcd-main
      - --schedule=0 4 * * *
      - --delta-snapshot-period=1m0s
      - --delta-snapshot-memory-limit=104857600
      - --garbage-collection-policy=Exponential
      - --garbage-collection-period=12h0m0s
      - --compress-snapshots=true
      - --compression-policy=gzip
      - --etcd-snapshot-timeout=15m
      - --defragmentation-schedule=0 3 * * *
      - --etcd-defrag-timeout=15m
      - --auto-compaction-mode=periodic
      - --auto-compaction-retention=30m
      - --cacert=/var/etcd/ssl/ca/bundle.crt
      - --cert=/var/etcd/ssl/client/tls.crt
      - --key=/var/etcd/ssl/client/tls.key
      - --insecure-transport=false
      - --insecure-skip-tls-verify=false
      - --endpoints=https://etcd-main-local:2379
      - --service-endpoints=https://etcd-main-client:2379
      - --server-cert=/var/etcdbr/ssl/server/tls.crt
      - --server-key=/var/etcdbr/ssl/server/tls.key
      - --data-dir=/var/etcd/data/new.etcd
      - --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp
      - --snapstore-temp-directory=/var/etcd/data/temp
      - --etcd-connection-timeout=5m
      - --use-etcd-wrapper=true
      - --enable-member-lease-renewal=true
      - --k8s-heartbeat-duration=10s
      - --embedded-etcd-quota-bytes=134217728
      - --etcd-connection-timeout-leader-election=5s
      - --reelection-period=5s
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.namespace
      - name: STORAGE_CONTAINER
        value: bucket
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - containerPort: 8080
        name: server
        protocol: TCP
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
      securityContext:
        allowPrivilegeEscalation: false
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/config/
        name: etcd-config-file
      - mountPath: /var/etcdbr/ssl/server
        name: backup-restore-server-tls
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-f5sl7
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames:
      - etcd-main-local
      ip: 127.0.0.1
    hostname: etcd-main-2
    initContainers:
    - command:
      - chown
      - -R
      - 65532:65532
      - /home/nonroot/bucket
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext:
        allowPrivilegeEscalation: false
        runAsGroup: 0
        runAsNonRoot: false
        runAsUser: 0
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-f5sl7
        readOnly: true
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext:
      fsGroup: 65532
      fsGroupChangePolicy: OnRootMismatch
      runAsGroup: 65532
      runAsNonRoot: true
      runAsUser: 65532
    serviceAccount: etcd-main
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app: etcd-statefulset
          role: main
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: main-etcd
      persistentVolumeClaim:
        claimName: main-etcd-etcd-main-2
    - configMap:
        defaultMode: 416
        items:
        - key: etcd.conf.yaml
          path: etcd.conf.yaml
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret:
        defaultMode: 416
        secretName: ca
    - name: etcd-server-tls
      secret:
        defaultMode: 416
        secretName: server
    - name: etcd-client-tls
      secret:
        defaultMode: 416
        secretName: client
    - name: etcd-peer-ca
      secret:
        defaultMode: 416
        secretName: peerca
    - name: etcd-peer-server-tls
      secret:
        defaultMode: 416
        secretName: peer
    - name: backup-restore-ca
      secret:
        defaultMode: 416
        secretName: ca
    - name: backup-restore-server-tls
      secret:
        defaultMode: 416
        secretName: server
    - name: backup-restore-client-tls
      secret:
        defaultMode: 416
        secretName: client
    - hostPath:
        path: /var/druid-trial/shoot--dr--b/bucket
        type: DirectoryOrCreate
      name: local-backup
    - name: kube-api-access-f5sl7
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    allocatedResources:
      cpu: 30m
      memory: 64Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:17Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:18Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:15Z"
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:15Z"
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:15Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 10m
        memory: 32Mi
      containerID: containerd://daf93ddb1891a42eeaa7b41f508d3a0124398edce1bdffbbfbb904f6730a27b7
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:0d12d845d82f5ab20c23bc3aa16e68841186d1f7e0e05e817a113501f896e14c
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-01T22:39:19Z"
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/config/
        name: etcd-config-file
      - mountPath: /var/etcdbr/ssl/server
        name: backup-restore-server-tls
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-f5sl7
        readOnly: true
        recursiveReadOnly: Disabled
    - allocatedResources:
        cpu: 20m
        memory: 32Mi
      containerID: containerd://fa8cccfc1f747cf44cfa9654d32e623398a518a75b07f517d5ca4e1bbc96fdfa
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:b0c33cff02b8a5976ce244b1270b1e45b436d22087d490eb0e48436b45ffb29c
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests:
          cpu: 20m
          memory: 32Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-01T22:39:19Z"
      volumeMounts:
      - mountPath: /var/etcd/data
        name: main-etcd
      - mountPath: /var/etcd/ssl/ca
        name: etcd-ca
      - mountPath: /var/etcd/ssl/server
        name: etcd-server-tls
      - mountPath: /var/etcd/ssl/client
        name: etcd-client-tls
      - mountPath: /var/etcd/ssl/peer/ca
        name: etcd-peer-ca
      - mountPath: /var/etcd/ssl/peer/server
        name: etcd-peer-server-tls
      - mountPath: /var/etcdbr/ssl/ca
        name: backup-restore-ca
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-f5sl7
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    hostIPs:
    - ip: 10.78.0.11
    initContainerStatuses:
    - containerID: containerd://cbb4353bd82ba2a039297ca37aa710e9670390275a1fc5a5f1ba81c252fe0f1d
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:2d036337d5225144ad46147e497ca11c29478ab17c74da54dc022d537fae933d
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://cbb4353bd82ba2a039297ca37aa710e9670390275a1fc5a5f1ba81c252fe0f1d
          exitCode: 0
          finishedAt: "2027-01-01T22:39:18Z"
          reason: Completed
          startedAt: "2027-01-01T22:39:18Z"
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-f5sl7
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.122
    podIPs:
    - ip: 10.77.0.122
    qosClass: Burstable
    resources:
      limits:
        memory: 9007199254740988Ki
      requests:
        cpu: 30m
        memory: 64Mi
    startTime: "2027-01-01T22:39:15Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-01T22:31:52Z"
    generation: 1
    labels:
      topology.kubernetes.io/zone: a
    name: writer
    namespace: shoot--dr--b
    resourceVersion: "3318"
    uid: 42ffd1c5-703b-4963-bf52-12949e0340ed
  spec:
    containers:
    - args:
      - write
      env:
      - name: NS
        value: shoot--dr--b
      image: registry.example/druid-writer:dev
      imagePullPolicy: IfNotPresent
      name: w
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /c
        name: c
      - mountPath: /ca
        name: ca
      - mountPath: /d
        name: d
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-6pc26
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: c
      secret:
        defaultMode: 420
        secretName: client
    - name: ca
      secret:
        defaultMode: 420
        secretName: ca
    - emptyDir: {}
      name: d
    - name: kube-api-access-6pc26
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:31:53Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:31:52Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:31:53Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:31:53Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:31:52Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://e30759961718c4026a9aef0038a36642c9c2b71784e3593d69925c5ad4262090
      image: registry.example/druid-writer:dev
      imageID: sha256:4db35758c3d6e8ffea36a1aac249c3b54be9c46522e48f86ee1eb8bfdce62692
      lastState: {}
      name: w
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2027-01-01T22:31:53Z"
      volumeMounts:
      - mountPath: /c
        name: c
      - mountPath: /ca
        name: ca
      - mountPath: /d
        name: d
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-6pc26
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    hostIPs:
    - ip: 10.78.0.11
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.46
    podIPs:
    - ip: 10.77.0.46
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2027-01-01T22:31:52Z"
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node2
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: "2026-12-01T22:36:02Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/part-of: etcd-main
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5166"
    uid: b5037542-6199-40f6-bb96-82bcff1c83da
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 512Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-b5037542-6199-40f6-bb96-82bcff1c83da
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:36:03Z"
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: "False"
      type: Unused
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node3
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: "2027-01-01T22:39:14Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/part-of: etcd-main
    name: main-etcd-etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7631"
    uid: dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 512Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:14Z"
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: "False"
      type: Unused
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node1
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: "2027-01-01T22:39:14Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/part-of: etcd-main
    name: main-etcd-etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7634"
    uid: 6b61c295-10cd-4e26-95ea-5946c2292de6
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 512Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-6b61c295-10cd-4e26-95ea-5946c2292de6
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-01T22:39:14Z"
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: "False"
      type: Unused
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      member.etcd.gardener.cloud/tls-enabled: "true"
    creationTimestamp: "2026-12-01T22:31:47Z"
    labels:
      app.kubernetes.io/component: etcd-member-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-0
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-0
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "8487"
    uid: eea6e881-0eee-4e92-8443-eddf59d46b1e
  spec:
    holderIdentity: 8e9e05c52164694d:cdf818194e3a8c32:Leader
    renewTime: "2027-01-01T22:40:02.653971Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T22:37:00Z"
    labels:
      app.kubernetes.io/component: etcd-member-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-1
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-1
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "5772"
    uid: 78fbd9cc-3c78-4009-9db0-4c7fa41c4aae
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2027-01-01T22:37:00Z"
    labels:
      app.kubernetes.io/component: etcd-member-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-2
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-2
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "5771"
    uid: 556b536d-2090-4308-9bf2-5d3481707276
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    labels:
      app.kubernetes.io/component: etcd-snapshot-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-delta-snap
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-delta-snap
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "7807"
    uid: be72c732-2845-4ecf-9804-8b3c1ede9a11
  spec:
    holderIdentity: "680"
    renewTime: "2027-01-01T22:39:25.274212Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    labels:
      app.kubernetes.io/component: etcd-snapshot-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-full-snap
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-full-snap
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "5961"
    uid: 7c4d58cd-1ee4-447c-85d4-2f49a0daffdb
  spec:
    holderIdentity: "2"
    renewTime: "2027-01-01T22:32:08.000000Z"
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      etcdmember.github.io/pod-name: etcd-main-0
    creationTimestamp: "2026-12-01T22:31:47Z"
    labels:
      app.kubernetes.io/component: etcd-member-heartbeat
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcdmember-etcd-main-0
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "3077"
    uid: 1f3f38af-0cc9-4fd8-8194-2e2edfd8f437
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      etcdmember.github.io/pod-name: etcd-main-1
    creationTimestamp: "2027-01-01T22:36:58Z"
    labels:
      app.kubernetes.io/component: etcd-member-heartbeat
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcdmember-etcd-main-1
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "5744"
    uid: b23d1b16-fa14-4afc-9cb5-112c3f0fd465
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      etcdmember.github.io/pod-name: etcd-main-2
    creationTimestamp: "2027-01-01T22:36:58Z"
    labels:
      app.kubernetes.io/component: etcd-member-heartbeat
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcdmember-etcd-main-2
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "5752"
    uid: 621eee04-91a8-4df8-82db-a32668269369
  spec: {}
- apiVersion: v1
  data:
    etcd.conf.yaml: |
      advertise-client-urls:
        etcd-main-0:
        - https://etcd-main-0.etcd-main-peer.shoot--dr--b.svc:2379
        etcd-main-1:
        - https://etcd-main-1.etcd-main-peer.shoot--dr--b.svc:2379
        etcd-main-2:
        - https://etcd-main-2.etcd-main-peer.shoot--dr--b.svc:2379
      auto-compaction-mode: periodic
      auto-compaction-retention: 30m
      backend-bbolt-freelist-type: array
      client-transport-security:
        auto-tls: false
        cert-file: /var/etcd/ssl/server/tls.crt
        client-cert-auth: true
        key-file: /var/etcd/ssl/server/tls.key
        trusted-ca-file: /var/etcd/ssl/ca/bundle.crt
      data-dir: /var/etcd/data/new.etcd
      enable-grpc-gateway: false
      initial-advertise-peer-urls:
        etcd-main-0:
        - https://etcd-main-0.etcd-main-peer.shoot--dr--b.svc:2380
        etcd-main-1:
        - https://etcd-main-1.etcd-main-peer.shoot--dr--b.svc:2380
        etcd-main-2:
        - https://etcd-main-2.etcd-main-peer.shoot--dr--b.svc:2380
      initial-cluster: etcd-main-0=https://etcd-main-0.etcd-main-peer.shoot--dr--b.svc:2380,etcd-main-1=https://etcd-main-1.etcd-main-peer.shoot--dr--b.svc:2380,etcd-main-2=https://etcd-main-2.etcd-main-peer.shoot--dr--b.svc:2380
      initial-cluster-state: new
      initial-cluster-token: etcd-cluster
      listen-client-urls: https://0.0.0.0:2379
      listen-peer-urls: https://0.0.0.0:2380
      metrics: basic
      name: etcd-config
      next-cluster-version-compatible: true
      peer-transport-security:
        auto-tls: false
        cert-file: /var/etcd/ssl/peer/server/tls.crt
        client-cert-auth: true
        key-file: /var/etcd/ssl/peer/server/tls.key
        trusted-ca-file: /var/etcd/ssl/peer/ca/bundle.crt
      quota-backend-bytes: 134217728
      snapshot-count: 10000
  kind: ConfigMap
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    labels:
      app.kubernetes.io/component: etcd-configmap
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-config
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-config
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "5775"
    uid: 4efaea76-f7dd-4c6c-850d-25f5ee47bc4a
- apiVersion: v1
  data:
    ca.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBcTCCARigAwIBAgIQdFvyZyE/Go7T3iX05UaqeDAKBggqhkjOPQQDAjAZMRcw
      FQYDVQQDEw5ldGNkbWVtYmVyLWxhYjAeFw0yNzAxMDEyMTI1NTVaFw0yODAxMDEy
      MjI1NTVaMBkxFzAVBgNVBAMTDmV0Y2RtZW1iZXItbGFiMFkwEwYHKoZIzj0CAQYI
      KoZIzj0DAQcDQgAEgJTIw0q8WGK8ScC4EYEM5qrEp8V8DNVeFMH02ZUpkDIcV+tO
      OufDrcKFAwVCLCKrzLN/q7T5PGwIqB578ygPB6NCMEAwDgYDVR0PAQH/BAQDAgKE
      MA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFHqmi9lh2oBcfNR7Ia8yTCIyArze
      MAoGCCqGSM49BAMCA0cAMEQCIFw9tcez1V3zSYf0wWyFIOoDSUMHPsGbyhhmy9cZ
      Q+QRAiAIiLVMjkJUxfWee12K7I1RE2vLo0nuL4GpAeNuIX6HWw==
      -----END CERTIFICATE-----
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2026-12-01T22:31:41Z"
    name: kube-root-ca.crt
    namespace: shoot--dr--b
    resourceVersion: "2979"
    uid: a143a1ec-c370-4a8c-8ce6-a386931b3b97
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    generation: 1
    labels:
      app.kubernetes.io/component: etcd-member
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcd-main-0
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "7915"
    uid: 0c138e14-668f-474a-b528-0a03155c7194
  spec:
    clusterRef:
      kind: Etcd
      name: etcd-main
    podName: etcd-main-0
  status:
    actionPolicy:
      confirmedAt: "2027-01-01T22:31:47Z"
    clusterID: cdf818194e3a8c32
    conditions:
    - lastTransitionTime: "2027-01-01T22:36:58Z"
      message: '1 of 3 desired members are healthy voters, quorum is 2; the others:
        etcd-main-1 (Learner), etcd-main-2 (NotAnswering)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterReady
    - lastTransitionTime: "2027-01-01T22:39:32Z"
      message: '1 of 3 desired members are healthy voters, quorum is 2; the others:
        etcd-main-1 (Learner), etcd-main-2 (NotAnswering)'
      reason: NotAllMembersReady
      status: "False"
      type: ClusterAllMembersReady
    - lastTransitionTime: "2027-01-01T22:32:47Z"
      message: the member votes and serves linearizable reads
      reason: Serving
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T22:36:10Z"
      message: the backup sidecar replaced the data at 2027-01-01T22:36:10Z
      reason: DataReplaced
      status: "False"
      type: DataCorrupt
    dbSize: 108Ki
    dbSizeInUse: 84Ki
    dbSizeQuota: 128Mi
    id: 8e9e05c52164694d
    lastRestoration:
      endTime: "2027-01-01T22:36:10Z"
      message: 'the backup sidecar restored the latest backup, which ends at revision
        341: the member had revision 422 at 2027-01-01T22:35:51Z, so the writes of
        at least 81 revisions are lost'
      reason: DataUnusable
      reconstructed: true
      revision: 341
      startTime: "2027-01-01T22:36:08Z"
      status: Succeeded
      type: FromSnapshot
      writesLost: true
      writesMayBeLost: true
    observation:
      answeredAt: "2027-01-01T22:39:31Z"
      clusterID: cdf818194e3a8c32
      etcdStartedAt: "2027-01-01T22:36:06Z"
      highestRevision: 688
      highestRevisionAt: "2027-01-01T22:39:31Z"
      id: 8e9e05c52164694d
      logReadUntil: "2027-01-01T22:36:20.030107Z"
      restorations: 1
      sidecarReadAt: "2027-01-01T22:39:31Z"
      sidecarStartedAt: "2027-01-01T22:36:06Z"
    peerTLSEnabled: true
    publishedAt: "2027-01-01T22:39:31.503282Z"
    publishedBy:
      samplingInterval: 15s
      schemaVersion: 5
      type: Observer
      version: v0.1.0-dev
    raft:
      appliedIndex: 697
      index: 698
      term: 3
    revision: 688
    snapshots:
      lastDelta:
        endRevision: 680
        name: Incr-00000565-00000680-1798843165.gz
        startRevision: 565
        timestamp: "2027-01-01T22:39:25Z"
      lastFull:
        endRevision: 2
        name: Full-00000000-00000002-1798842728.gz
        startRevision: 0
        timestamp: "2027-01-01T22:32:08Z"
    state: Started
    subState: Leader
    transitions:
    - message: initial member of a new cluster
      reason: NewSingleNodeClusterCreated
      reconstructed: true
      state: New
      transitionTime: "2027-01-01T22:31:52.521859Z"
    - reason: ClusterFounded
      state: Started
      subState: Leader
      transitionTime: "2027-01-01T22:32:47.874004Z"
    - reason: DetectedPreviousUncleanExit
      reconstructed: true
      state: Initializing
      subState: DBValidationFull
      transitionTime: "2027-01-01T22:36:08.687619Z"
    - message: the data is missing or unusable
      reason: DBValidationFailed
      reconstructed: true
      state: Initializing
      subState: Restoration
      transitionTime: "2027-01-01T22:36:08.705762Z"
    - message: 'the backup sidecar restored the latest backup, which ends at revision
        341: the member had revision 422 at 2027-01-01T22:35:51Z, so the writes of
        at least 81 revisions are lost'
      reason: RestorationSucceeded
      state: Started
      subState: Leader
      transitionTime: "2027-01-01T22:36:21.959008Z"
    version: 3.5.27
    volume:
      capacity: 512Mi
      claim: main-etcd-etcd-main-0
      claimUID: b5037542-6199-40f6-bb96-82bcff1c83da
      storageClass: lab-standard
      volume: pvc-b5037542-6199-40f6-bb96-82bcff1c83da
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    annotations:
      druid.gardener.cloud/create-as-learner: "true"
    creationTimestamp: "2027-01-01T22:36:58Z"
    generation: 1
    labels:
      app.kubernetes.io/component: etcd-member
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcd-main-1
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "7920"
    uid: 88412b5e-a6b7-44a8-99c8-f92b9e3f5183
  spec:
    clusterRef:
      kind: Etcd
      name: etcd-main
    podName: etcd-main-1
  status:
    actionPolicy:
      confirmedAt: "2027-01-01T22:36:58Z"
    clusterID: cdf818194e3a8c32
    conditions:
    - lastTransitionTime: "2027-01-01T22:36:58Z"
      message: '1 of 3 desired members are healthy voters, quorum is 2; the others:
        etcd-main-1 (Learner), etcd-main-2 (NotAnswering)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterReady
    - lastTransitionTime: "2027-01-01T22:39:32Z"
      message: '1 of 3 desired members are healthy voters, quorum is 2; the others:
        etcd-main-1 (Learner), etcd-main-2 (NotAnswering)'
      reason: NotAllMembersReady
      status: "False"
      type: ClusterAllMembersReady
    - lastTransitionTime: "2027-01-01T22:39:31Z"
      message: the member is a learner and has no vote yet
      reason: Learner
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T22:39:20Z"
      message: the backup sidecar replaced the data at 2027-01-01T22:39:20Z
      reason: DataReplaced
      status: "False"
      type: DataCorrupt
    dbSize: 108Ki
    dbSizeInUse: 76Ki
    dbSizeQuota: 128Mi
    id: a9d5db1ad99012d4
    observation:
      answeredAt: "2027-01-01T22:39:31Z"
      clusterID: cdf818194e3a8c32
      etcdStartedAt: "2027-01-01T22:39:18Z"
      highestRevision: 690
      highestRevisionAt: "2027-01-01T22:39:31Z"
      id: a9d5db1ad99012d4
      logReadUntil: "2027-01-01T22:39:31.886454Z"
      sidecarReadAt: "2027-01-01T22:39:31Z"
      sidecarStartedAt: "2027-01-01T22:39:18Z"
    publishedAt: "2027-01-01T22:39:31.503292Z"
    publishedBy:
      samplingInterval: 15s
      schemaVersion: 5
      type: Observer
      version: v0.1.0-dev
    raft:
      term: 3
    revision: 690
    state: Starting
    subState: Learner
    transitions:
    - reason: ClusterScaledUp
      reconstructed: true
      state: New
      transitionTime: "2027-01-01T22:39:19.951667Z"
    - reason: WaitingToJoinAsLearner
      reconstructed: true
      state: Starting
      subState: PendingLearner
      transitionTime: "2027-01-01T22:39:20.068454Z"
    - message: the member's new ID is a9d5db1ad99012d4
      reason: JoinedAsLearner
      reconstructed: true
      state: Starting
      subState: Learner
      transitionTime: "2027-01-01T22:39:20.085455Z"
    version: 3.5.27
    volume:
      capacity: 512Mi
      claim: main-etcd-etcd-main-1
      claimUID: dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
      storageClass: lab-standard
      volume: pvc-dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    annotations:
      druid.gardener.cloud/create-as-learner: "true"
    creationTimestamp: "2027-01-01T22:36:58Z"
    generation: 1
    labels:
      app.kubernetes.io/component: etcd-member
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcd-main-2
    namespace: shoot--dr--b
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
    resourceVersion: "7924"
    uid: ee9a4560-4203-4d59-b0c7-f39962c935e2
  spec:
    clusterRef:
      kind: Etcd
      name: etcd-main
    podName: etcd-main-2
  status:
    actionPolicy:
      confirmedAt: "2027-01-01T22:36:58Z"
    conditions:
    - lastTransitionTime: "2027-01-01T22:36:58Z"
      message: '1 of 3 desired members are healthy voters, quorum is 2; the others:
        etcd-main-1 (Learner), etcd-main-2 (NotAnswering)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterReady
    - lastTransitionTime: "2027-01-01T22:39:32Z"
      message: '1 of 3 desired members are healthy voters, quorum is 2; the others:
        etcd-main-1 (Learner), etcd-main-2 (NotAnswering)'
      reason: NotAllMembersReady
      status: "False"
      type: ClusterAllMembersReady
    - lastTransitionTime: "2027-01-01T22:38:14Z"
      message: 'the controller can''t reach the member, so its published status may
        be out of date: dial tcp: lookup etcd-main-2.etcd-main-peer.shoot--dr--b.svc
        on 10.96.0.10:53: server misbehaving: the name resolves only inside the cluster,
        and only if the Service publishes pods that are not ready'
      reason: NotAnswering
      status: Unknown
      type: Ready
    - lastTransitionTime: "2027-01-01T22:38:14Z"
      message: 'the log of the backup sidecar can''t be read: pods "etcd-main-2" not
        found'
      reason: NotObserved
      status: Unknown
      type: DataCorrupt
    observation:
      unread: 'the member''s PVC: persistentvolumeclaims "main-etcd-etcd-main-2" not
        found'
    publishedAt: "2027-01-01T22:38:14.512401Z"
    publishedBy:
      samplingInterval: 15s
      schemaVersion: 5
      type: Observer
      version: v0.1.0-dev
- action: Binding
  apiVersion: v1
  eventTime: "2027-01-01T22:31:49.005107Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3104"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: null
  message: Successfully assigned shoot--dr--b/etcd-main-0 to node2
  metadata:
    creationTimestamp: "2026-12-01T22:31:49Z"
    name: etcd-main-0.18f6c5e9c50d398f
    namespace: shoot--dr--b
    resourceVersion: "3146"
    uid: 5311da23-5f02-4d68-96c8-c734a1ac5606
  reason: Scheduled
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-etcdmember-lab
  source: {}
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:49Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:49Z"
  message: Container image "registry.example/gardener-project/public/3rd/alpine:3.21.3"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2026-12-01T22:31:49Z"
    name: etcd-main-0.18f6c5e9ec5549ac
    namespace: shoot--dr--b
    resourceVersion: "3156"
    uid: 192c63ee-04c5-4073-9b37-778d167664a4
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:49Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:49Z"
  message: Container created
  metadata:
    creationTimestamp: "2026-12-01T22:31:49Z"
    name: etcd-main-0.18f6c5e9ee2b66e1
    namespace: shoot--dr--b
    resourceVersion: "3158"
    uid: 9de784f3-f2d1-4f6c-9c87-7f344b888f0f
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:49Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:49Z"
  message: Container started
  metadata:
    creationTimestamp: "2026-12-01T22:31:49Z"
    name: etcd-main-0.18f6c5e9fd89a7de
    namespace: shoot--dr--b
    resourceVersion: "3160"
    uid: 780ace60-5a30-4cd1-b6e1-7c1ea25e1ebb
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:50Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:50Z"
  message: Container image "registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2026-12-01T22:31:50Z"
    name: etcd-main-0.18f6c5ea0bddc976
    namespace: shoot--dr--b
    resourceVersion: "3169"
    uid: 3ca5c42b-82eb-415b-a614-10a7ce5eb415
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:50Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:50Z"
  message: Container created
  metadata:
    creationTimestamp: "2026-12-01T22:31:50Z"
    name: etcd-main-0.18f6c5ea0ee27761
    namespace: shoot--dr--b
    resourceVersion: "3171"
    uid: 3cdb892a-041d-41c5-962f-49f04c68db06
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:50Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:50Z"
  message: Container started
  metadata:
    creationTimestamp: "2026-12-01T22:31:50Z"
    name: etcd-main-0.18f6c5ea17025d9a
    namespace: shoot--dr--b
    resourceVersion: "3172"
    uid: 5778ec40-f7d5-412c-9d47-1f48166cbc01
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:50Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:50Z"
  message: Container image "registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2026-12-01T22:31:50Z"
    name: etcd-main-0.18f6c5ea171e566e
    namespace: shoot--dr--b
    resourceVersion: "3173"
    uid: c7c5eab7-9d0f-4442-8e73-6adfb937c378
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:50Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:50Z"
  message: Container created
  metadata:
    creationTimestamp: "2026-12-01T22:31:50Z"
    name: etcd-main-0.18f6c5ea191ac357
    namespace: shoot--dr--b
    resourceVersion: "3174"
    uid: 2af9cc18-88ef-4300-8268-8439de2d5a3e
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:51Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:31:51Z"
  message: Container started
  metadata:
    creationTimestamp: "2026-12-01T22:31:51Z"
    name: etcd-main-0.18f6c5ea442f7f94
    namespace: shoot--dr--b
    resourceVersion: "3180"
    uid: 83a7e6d8-ed5b-4e2e-a464-605d0f8fb0d1
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:35:59Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:35:59Z"
  message: Stopping container etcd
  metadata:
    creationTimestamp: "2026-12-01T22:35:59Z"
    name: etcd-main-0.18f6c624079abfae
    namespace: shoot--dr--b
    resourceVersion: "5057"
    uid: 464c0d3c-e1e4-4aad-8bb6-507689492e14
  reason: Killing
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:35:59Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3145"
    uid: 1365a860-1f69-47b0-8227-5bfd633cea77
  kind: Event
  lastTimestamp: "2027-01-01T22:35:59Z"
  message: Stopping container backup-restore
  metadata:
    creationTimestamp: "2026-12-01T22:35:59Z"
    name: etcd-main-0.18f6c62407a0f3d6
    namespace: shoot--dr--b
    resourceVersion: "5059"
    uid: 9a435dbb-74c5-4b72-88d4-2edcaef8072e
  reason: Killing
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- action: Binding
  apiVersion: v1
  eventTime: "2027-01-01T22:36:03.786823Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5143"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: null
  message: Successfully assigned shoot--dr--b/etcd-main-0 to node2
  metadata:
    creationTimestamp: "2026-12-01T22:36:03Z"
    name: etcd-main-0.18f6c6251739bf59
    namespace: shoot--dr--b
    resourceVersion: "5170"
    uid: 052abea5-33d1-4eca-8d87-626bb32e73d4
  reason: Scheduled
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-etcdmember-lab
  source: {}
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:05Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:05Z"
  message: Container image "registry.example/gardener-project/public/3rd/alpine:3.21.3"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2026-12-01T22:36:05Z"
    name: etcd-main-0.18f6c62577296ce0
    namespace: shoot--dr--b
    resourceVersion: "5189"
    uid: 1730a65f-58f0-4ff6-b208-2507a33eab36
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:05Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:05Z"
  message: Container created
  metadata:
    creationTimestamp: "2026-12-01T22:36:05Z"
    name: etcd-main-0.18f6c625807ede69
    namespace: shoot--dr--b
    resourceVersion: "5192"
    uid: dff11ca1-b9fe-423e-b442-cd5d522f67a7
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:05Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:05Z"
  message: Container started
  metadata:
    creationTimestamp: "2026-12-01T22:36:05Z"
    name: etcd-main-0.18f6c625986d6d27
    namespace: shoot--dr--b
    resourceVersion: "5197"
    uid: 0a859b32-4662-4bf3-92ac-9d4918c9479c
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:06Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:06Z"
  message: Container image "registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2026-12-01T22:36:06Z"
    name: etcd-main-0.18f6c625c037fa97
    namespace: shoot--dr--b
    resourceVersion: "5207"
    uid: de2b48c7-81c7-4163-a476-99db0cde39f3
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:06Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:06Z"
  message: Container created
  metadata:
    creationTimestamp: "2026-12-01T22:36:06Z"
    name: etcd-main-0.18f6c625c4c04b6d
    namespace: shoot--dr--b
    resourceVersion: "5209"
    uid: 5232fe57-c1c0-4ecb-81d7-f85a8fd35d84
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:06Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:06Z"
  message: Container started
  metadata:
    creationTimestamp: "2026-12-01T22:36:06Z"
    name: etcd-main-0.18f6c625d19e78df
    namespace: shoot--dr--b
    resourceVersion: "5212"
    uid: 932c3f11-695d-4f60-96fe-13df754158f1
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:06Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:06Z"
  message: Container image "registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2026-12-01T22:36:06Z"
    name: etcd-main-0.18f6c625d1e784f1
    namespace: shoot--dr--b
    resourceVersion: "5214"
    uid: d035dadf-0fe1-45ed-bb60-e06c5a2f180c
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:06Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:06Z"
  message: Container created
  metadata:
    creationTimestamp: "2026-12-01T22:36:07Z"
    name: etcd-main-0.18f6c625d67b3e40
    namespace: shoot--dr--b
    resourceVersion: "5215"
    uid: a7ffc1f8-78b1-4b69-be6e-b00d7b49c8d7
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:07Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5169"
    uid: 969fc249-7042-4875-8312-ba93a11b2280
  kind: Event
  lastTimestamp: "2027-01-01T22:36:07Z"
  message: Container started
  metadata:
    creationTimestamp: "2026-12-01T22:36:07Z"
    name: etcd-main-0.18f6c625f53eb75f
    namespace: shoot--dr--b
    resourceVersion: "5217"
    uid: 0bda55c4-7d4c-4e2d-b1c9-fe711424f282
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Normal
- action: Observe
  apiVersion: v1
  eventTime: "2027-01-01T22:36:23.310277Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: druid.gardener.cloud/v1alpha1
    kind: EtcdMember
    name: etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "4988"
    uid: 0c138e14-668f-474a-b528-0a03155c7194
  kind: Event
  lastTimestamp: null
  message: 'The data was replaced at about 2027-01-01T22:36:08Z: the backup sidecar
    restored the latest backup, which ends at revision 341: the member had revision
    422 at 2027-01-01T22:35:51Z, so the writes of at least 81 revisions are lost'
  metadata:
    creationTimestamp: "2026-12-01T22:36:23Z"
    name: etcd-main-0.18f6c629a2e9ef0e
    namespace: shoot--dr--b
    resourceVersion: "5355"
    uid: f28be95a-e7db-4f89-9146-2f93012a1afb
  reason: WritesMayBeLost
  reportingComponent: etcdmember-controller
  reportingInstance: etcdmember-controller-etcdmember-controller-8d9bff465-cs7hq
  source: {}
  type: Warning
- action: Binding
  apiVersion: v1
  eventTime: "2027-01-01T22:39:15.404235Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7597"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: null
  message: Successfully assigned shoot--dr--b/etcd-main-1 to node3
  metadata:
    creationTimestamp: "2027-01-01T22:39:15Z"
    name: etcd-main-1.18f6c651b4835537
    namespace: shoot--dr--b
    resourceVersion: "7653"
    uid: 2ee02e8f-b73e-4bb7-a5b1-973b625552e6
  reason: Scheduled
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-etcdmember-lab
  source: {}
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:16Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:16Z"
  message: Container image "registry.example/gardener-project/public/3rd/alpine:3.21.3"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2027-01-01T22:39:17Z"
    name: etcd-main-1.18f6c65212e18f6d
    namespace: shoot--dr--b
    resourceVersion: "7680"
    uid: 87167c1b-20eb-4fd5-92f8-775b4dfc3608
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:17Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:17Z"
  message: Container created
  metadata:
    creationTimestamp: "2027-01-01T22:39:17Z"
    name: etcd-main-1.18f6c6521a80d81d
    namespace: shoot--dr--b
    resourceVersion: "7685"
    uid: b281913b-9583-4d8c-899a-a940f7af65d3
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:17Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:17Z"
  message: Container started
  metadata:
    creationTimestamp: "2027-01-01T22:39:17Z"
    name: etcd-main-1.18f6c65238500576
    namespace: shoot--dr--b
    resourceVersion: "7689"
    uid: 15d86daf-3dab-4077-bb34-1697c53b83f2
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:18Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:18Z"
  message: Container image "registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2027-01-01T22:39:18Z"
    name: etcd-main-1.18f6c6526d095471
    namespace: shoot--dr--b
    resourceVersion: "7711"
    uid: 86e719f0-0d98-4b86-80f7-3275f8eea067
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:18Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:18Z"
  message: Container created
  metadata:
    creationTimestamp: "2027-01-01T22:39:18Z"
    name: etcd-main-1.18f6c6526f988d54
    namespace: shoot--dr--b
    resourceVersion: "7714"
    uid: ab1e2e82-c5a7-4466-b790-53283ab63bd1
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:18Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:18Z"
  message: Container started
  metadata:
    creationTimestamp: "2027-01-01T22:39:18Z"
    name: etcd-main-1.18f6c65282412fd9
    namespace: shoot--dr--b
    resourceVersion: "7717"
    uid: e24b4c05-cba1-43cc-89dc-6e22f35b102c
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:18Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:18Z"
  message: Container image "registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2027-01-01T22:39:18Z"
    name: etcd-main-1.18f6c652826290e9
    namespace: shoot--dr--b
    resourceVersion: "7718"
    uid: b5088cbc-4bba-43ac-ad2a-95c0e982f7f5
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:18Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:18Z"
  message: Container created
  metadata:
    creationTimestamp: "2027-01-01T22:39:18Z"
    name: etcd-main-1.18f6c652857031b3
    namespace: shoot--dr--b
    resourceVersion: "7720"
    uid: 25857f80-a356-4334-860c-98229ba944d1
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:19Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:19Z"
  message: Container started
  metadata:
    creationTimestamp: "2027-01-01T22:39:19Z"
    name: etcd-main-1.18f6c652987bcfef
    namespace: shoot--dr--b
    resourceVersion: "7731"
    uid: 62800a22-0c34-4834-90c1-cbb758b9fd62
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Normal
- apiVersion: v1
  count: 6
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:36Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7652"
    uid: 08af66e3-14fb-4b75-9c5c-88f94ba8ad52
  kind: Event
  lastTimestamp: "2027-01-01T22:39:58Z"
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata:
    creationTimestamp: "2027-01-01T22:39:36Z"
    name: etcd-main-1.18f6c6569b3534ab
    namespace: shoot--dr--b
    resourceVersion: "8364"
    uid: 891b1a1b-330e-4e57-8438-132fef3fd1a3
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Warning
- action: Binding
  apiVersion: v1
  eventTime: "2027-01-01T22:39:15.591008Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7600"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: null
  message: Successfully assigned shoot--dr--b/etcd-main-2 to node1
  metadata:
    creationTimestamp: "2027-01-01T22:39:15Z"
    name: etcd-main-2.18f6c651bfa53e4a
    namespace: shoot--dr--b
    resourceVersion: "7656"
    uid: c0a4d93b-8d9d-4eb5-99da-5cbfeb67dab0
  reason: Scheduled
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-etcdmember-lab
  source: {}
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:17Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:17Z"
  message: Container image "registry.example/gardener-project/public/3rd/alpine:3.21.3"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2027-01-01T22:39:17Z"
    name: etcd-main-2.18f6c652423e9598
    namespace: shoot--dr--b
    resourceVersion: "7691"
    uid: 62d6cd86-96e1-41d0-8564-1eeb5961440a
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:17Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:17Z"
  message: Container created
  metadata:
    creationTimestamp: "2027-01-01T22:39:17Z"
    name: etcd-main-2.18f6c65246f0c366
    namespace: shoot--dr--b
    resourceVersion: "7701"
    uid: f6f26219-a0b5-405e-8902-d0a59eb147e7
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:18Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.initContainers{change-backup-bucket-permissions}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:18Z"
  message: Container started
  metadata:
    creationTimestamp: "2027-01-01T22:39:18Z"
    name: etcd-main-2.18f6c6525a27d3e5
    namespace: shoot--dr--b
    resourceVersion: "7703"
    uid: 82f3dfd9-7721-42d9-9804-3b0f1bbd2fa7
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:18Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:18Z"
  message: Container image "registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2027-01-01T22:39:19Z"
    name: etcd-main-2.18f6c6528ab7fa8a
    namespace: shoot--dr--b
    resourceVersion: "7724"
    uid: 1a150525-cb2e-4d5c-af37-0b2cc72b6892
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:19Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:19Z"
  message: Container created
  metadata:
    creationTimestamp: "2027-01-01T22:39:19Z"
    name: etcd-main-2.18f6c65290426370
    namespace: shoot--dr--b
    resourceVersion: "7728"
    uid: 3b061dd7-b41d-4329-9798-002230088bcc
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:19Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:19Z"
  message: Container started
  metadata:
    creationTimestamp: "2027-01-01T22:39:19Z"
    name: etcd-main-2.18f6c6529e85bf1e
    namespace: shoot--dr--b
    resourceVersion: "7732"
    uid: b3ca1dce-2692-4483-9fe8-6b15848fbc69
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:19Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:19Z"
  message: Container image "registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0"
    already present on machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2027-01-01T22:39:19Z"
    name: etcd-main-2.18f6c6529ea3add9
    namespace: shoot--dr--b
    resourceVersion: "7734"
    uid: f95c67bf-c2d3-4c1b-9063-84007dd84689
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:19Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:19Z"
  message: Container created
  metadata:
    creationTimestamp: "2027-01-01T22:39:19Z"
    name: etcd-main-2.18f6c652a0d13e9c
    namespace: shoot--dr--b
    resourceVersion: "7735"
    uid: 995c0adf-6f2e-40ba-b63b-4aa54a982a2a
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:19Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{backup-restore}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:39:19Z"
  message: Container started
  metadata:
    creationTimestamp: "2027-01-01T22:39:19Z"
    name: etcd-main-2.18f6c652aac0b157
    namespace: shoot--dr--b
    resourceVersion: "7737"
    uid: a610d1e2-5a11-446b-bc1e-42a74c4adfbe
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 7
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:34Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7654"
    uid: 9f57440f-f7ce-4e47-ba95-5008cf4bfad7
  kind: Event
  lastTimestamp: "2027-01-01T22:40:02Z"
  message: 'Readiness probe failed: Get "https://10.77.0.122:9095/readyz": dial tcp
    10.77.0.122:9095: connect: connection refused'
  metadata:
    creationTimestamp: "2027-01-01T22:39:34Z"
    name: etcd-main-2.18f6c656204bfa4f
    namespace: shoot--dr--b
    resourceVersion: "8486"
    uid: 9d5c4e69-4578-4855-9415-6c83f25b9d53
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Warning
- action: Create
  apiVersion: v1
  eventTime: "2027-01-01T22:31:47.524275Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: druid.gardener.cloud/v1alpha1
    kind: Etcd
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "3066"
    uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
  kind: Event
  lastTimestamp: null
  message: Created EtcdMember etcd-main-0
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    name: etcd-main.18f6c5e96cc97cc9
    namespace: shoot--dr--b
    resourceVersion: "3076"
    uid: 31ef182c-d629-45f7-8860-f7b4a4bfa589
  reason: MemberCreated
  reportingComponent: etcdmember-controller
  reportingInstance: etcdmember-controller-etcdmember-controller-8d9bff465-cs7hq
  source: {}
  type: Normal
- apiVersion: v1
  count: 4
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:47Z"
  involvedObject:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "3087"
    uid: a9a57db3-4c13-4dd2-8186-2e0f4d120ad3
  kind: Event
  lastTimestamp: "2027-01-01T22:36:01Z"
  message: No matching pods found
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    name: etcd-main.18f6c5e97bf78f5e
    namespace: shoot--dr--b
    resourceVersion: "5117"
    uid: 2cf50570-ad12-4526-ac43-989f7287ad11
  reason: NoPods
  reportingComponent: controllermanager
  reportingInstance: ""
  source:
    component: controllermanager
  type: Normal
- apiVersion: v1
  count: 2
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:47Z"
  involvedObject:
    apiVersion: apps/v1
    kind: StatefulSet
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "3099"
    uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
  kind: Event
  lastTimestamp: "2027-01-01T22:36:02Z"
  message: Create Claim main-etcd-etcd-main-0 Pod etcd-main-0 in StatefulSet etcd-main
    success
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    name: etcd-main.18f6c5e982f246c8
    namespace: shoot--dr--b
    resourceVersion: "5147"
    uid: 4286de8a-392d-47b5-93dd-a186b3201c61
  reason: SuccessfulCreate
  reportingComponent: statefulset-controller
  reportingInstance: ""
  source:
    component: statefulset-controller
  type: Normal
- apiVersion: v1
  count: 2
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:47Z"
  involvedObject:
    apiVersion: apps/v1
    kind: StatefulSet
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "3099"
    uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
  kind: Event
  lastTimestamp: "2027-01-01T22:36:02Z"
  message: Create Pod etcd-main-0 in StatefulSet etcd-main successful
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    name: etcd-main.18f6c5e98506c5a5
    namespace: shoot--dr--b
    resourceVersion: "5152"
    uid: d67d6722-0895-4f43-b920-6e75cb50586d
  reason: SuccessfulCreate
  reportingComponent: statefulset-controller
  reportingInstance: ""
  source:
    component: statefulset-controller
  type: Normal
- apiVersion: v1
  count: 7
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:01Z"
  involvedObject:
    apiVersion: apps/v1
    kind: StatefulSet
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "5085"
    uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
  kind: Event
  lastTimestamp: "2027-01-01T22:36:01Z"
  message: 'Create Pod etcd-main-0 in StatefulSet etcd-main failed error: pvc main-etcd-etcd-main-0
    is being deleted'
  metadata:
    creationTimestamp: "2026-12-01T22:36:01Z"
    name: etcd-main.18f6c6248de9e25e
    namespace: shoot--dr--b
    resourceVersion: "5131"
    uid: fb2e32c2-f99a-4c8a-972e-898bd6cc0f76
  reason: FailedCreate
  reportingComponent: statefulset-controller
  reportingInstance: ""
  source:
    component: statefulset-controller
  type: Warning
- action: Create
  apiVersion: v1
  eventTime: "2027-01-01T22:36:58.321068Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: druid.gardener.cloud/v1alpha1
    kind: Etcd
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "5737"
    uid: 4bd58c7d-c720-494d-854f-aaae8360ee89
  kind: Event
  lastTimestamp: null
  message: Created EtcdMember etcd-main-1
  metadata:
    creationTimestamp: "2027-01-01T22:36:58Z"
    name: etcd-main.18f6c631c9b822e7
    namespace: shoot--dr--b
    resourceVersion: "5753"
    uid: dc68b4c9-2222-4816-bf13-9cda5744b8ac
  reason: MemberCreated
  reportingComponent: etcdmember-controller
  reportingInstance: etcdmember-controller-etcdmember-controller-8d9bff465-cs7hq
  series:
    count: 2
    lastObservedTime: "2027-01-01T22:36:58.490919Z"
  source: {}
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: apps/v1
    kind: StatefulSet
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "7592"
    uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: Create Claim main-etcd-etcd-main-2 Pod etcd-main-2 in StatefulSet etcd-main
    success
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: etcd-main.18f6c651717f1b4d
    namespace: shoot--dr--b
    resourceVersion: "7599"
    uid: 05461934-da2c-46ab-aa2a-ffe3c136441b
  reason: SuccessfulCreate
  reportingComponent: statefulset-controller
  reportingInstance: ""
  source:
    component: statefulset-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: apps/v1
    kind: StatefulSet
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "7592"
    uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: Create Claim main-etcd-etcd-main-1 Pod etcd-main-1 in StatefulSet etcd-main
    success
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: etcd-main.18f6c651718699eb
    namespace: shoot--dr--b
    resourceVersion: "7605"
    uid: 04559292-6c93-4b7a-8641-aeca637261bb
  reason: SuccessfulCreate
  reportingComponent: statefulset-controller
  reportingInstance: ""
  source:
    component: statefulset-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: apps/v1
    kind: StatefulSet
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "7592"
    uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: Create Pod etcd-main-1 in StatefulSet etcd-main successful
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: etcd-main.18f6c651739d4121
    namespace: shoot--dr--b
    resourceVersion: "7612"
    uid: a34df0fa-5c2c-4bf0-905a-67219927f8d3
  reason: SuccessfulCreate
  reportingComponent: statefulset-controller
  reportingInstance: ""
  source:
    component: statefulset-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: apps/v1
    kind: StatefulSet
    name: etcd-main
    namespace: shoot--dr--b
    resourceVersion: "7592"
    uid: 74962b85-2dad-4fc5-aeb6-2fc8906e3573
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: Create Pod etcd-main-2 in StatefulSet etcd-main successful
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: etcd-main.18f6c651766c8f9f
    namespace: shoot--dr--b
    resourceVersion: "7619"
    uid: dc480469-3c7a-477d-9382-8225c1000838
  reason: SuccessfulCreate
  reportingComponent: statefulset-controller
  reportingInstance: ""
  source:
    component: statefulset-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:47Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3101"
    uid: b641bf3e-93d3-42af-be0f-4fe8e43ccaae
  kind: Event
  lastTimestamp: "2027-01-01T22:31:47Z"
  message: waiting for first consumer to be created before binding
  metadata:
    creationTimestamp: "2026-12-01T22:31:47Z"
    name: main-etcd-etcd-main-0.18f6c5e983303ac2
    namespace: shoot--dr--b
    resourceVersion: "3105"
    uid: 99dc8289-94c7-48bf-b206-66f7be65d974
  reason: WaitForFirstConsumer
  reportingComponent: persistentvolume-controller
  reportingInstance: ""
  source:
    component: persistentvolume-controller
  type: Normal
- apiVersion: v1
  count: 3
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:48Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3114"
    uid: b641bf3e-93d3-42af-be0f-4fe8e43ccaae
  kind: Event
  lastTimestamp: "2027-01-01T22:31:48Z"
  message: Waiting for a volume to be created either by the external provisioner 'lab.etcdmember.local/loop'
    or manually by the system administrator. If volume creation is delayed, please
    verify that the provisioner is running and correctly registered.
  metadata:
    creationTimestamp: "2026-12-01T22:31:48Z"
    name: main-etcd-etcd-main-0.18f6c5e98b75455f
    namespace: shoot--dr--b
    resourceVersion: "3122"
    uid: 9c3d7911-f75e-481b-8ac9-3be7c6fb25cb
  reason: ExternalProvisioning
  reportingComponent: persistentvolume-controller
  reportingInstance: ""
  source:
    component: persistentvolume-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:48Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3114"
    uid: b641bf3e-93d3-42af-be0f-4fe8e43ccaae
  kind: Event
  lastTimestamp: "2027-01-01T22:31:48Z"
  message: External provisioner is provisioning volume for claim "shoot--dr--b/main-etcd-etcd-main-0"
  metadata:
    creationTimestamp: "2026-12-01T22:31:48Z"
    name: main-etcd-etcd-main-0.18f6c5e98b8d47e3
    namespace: shoot--dr--b
    resourceVersion: "3116"
    uid: 0b8cc984-6575-4eed-be09-8bcb5fffa448
  reason: Provisioning
  reportingComponent: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  reportingInstance: ""
  source:
    component: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:48Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "3114"
    uid: b641bf3e-93d3-42af-be0f-4fe8e43ccaae
  kind: Event
  lastTimestamp: "2027-01-01T22:31:48Z"
  message: Successfully provisioned volume pvc-b641bf3e-93d3-42af-be0f-4fe8e43ccaae
  metadata:
    creationTimestamp: "2026-12-01T22:31:48Z"
    name: main-etcd-etcd-main-0.18f6c5e993f00308
    namespace: shoot--dr--b
    resourceVersion: "3123"
    uid: e3e143dc-be2c-4734-8d97-3001464fbf0b
  reason: ProvisioningSucceeded
  reportingComponent: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  reportingInstance: ""
  source:
    component: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:02Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5141"
    uid: b5037542-6199-40f6-bb96-82bcff1c83da
  kind: Event
  lastTimestamp: "2027-01-01T22:36:02Z"
  message: waiting for first consumer to be created before binding
  metadata:
    creationTimestamp: "2026-12-01T22:36:02Z"
    name: main-etcd-etcd-main-0.18f6c624c5c78857
    namespace: shoot--dr--b
    resourceVersion: "5144"
    uid: 1a092e1f-ccd5-44b6-87ad-5371b98f16e6
  reason: WaitForFirstConsumer
  reportingComponent: persistentvolume-controller
  reportingInstance: ""
  source:
    component: persistentvolume-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:02Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5154"
    uid: b5037542-6199-40f6-bb96-82bcff1c83da
  kind: Event
  lastTimestamp: "2027-01-01T22:36:02Z"
  message: External provisioner is provisioning volume for claim "shoot--dr--b/main-etcd-etcd-main-0"
  metadata:
    creationTimestamp: "2026-12-01T22:36:02Z"
    name: main-etcd-etcd-main-0.18f6c624d8f4c649
    namespace: shoot--dr--b
    resourceVersion: "5157"
    uid: e9c83cd0-ccdb-408d-8364-2db195735459
  reason: Provisioning
  reportingComponent: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  reportingInstance: ""
  source:
    component: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:02Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5154"
    uid: b5037542-6199-40f6-bb96-82bcff1c83da
  kind: Event
  lastTimestamp: "2027-01-01T22:36:02Z"
  message: Waiting for a volume to be created either by the external provisioner 'lab.etcdmember.local/loop'
    or manually by the system administrator. If volume creation is delayed, please
    verify that the provisioner is running and correctly registered.
  metadata:
    creationTimestamp: "2026-12-01T22:36:02Z"
    name: main-etcd-etcd-main-0.18f6c624d9f5f02c
    namespace: shoot--dr--b
    resourceVersion: "5158"
    uid: e70f4794-bb13-4e0e-9d46-f6bb83180255
  reason: ExternalProvisioning
  reportingComponent: persistentvolume-controller
  reportingInstance: ""
  source:
    component: persistentvolume-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:36:02Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-0
    namespace: shoot--dr--b
    resourceVersion: "5154"
    uid: b5037542-6199-40f6-bb96-82bcff1c83da
  kind: Event
  lastTimestamp: "2027-01-01T22:36:02Z"
  message: Successfully provisioned volume pvc-b5037542-6199-40f6-bb96-82bcff1c83da
  metadata:
    creationTimestamp: "2026-12-01T22:36:02Z"
    name: main-etcd-etcd-main-0.18f6c624e1d53712
    namespace: shoot--dr--b
    resourceVersion: "5162"
    uid: fe488a2a-26f7-4c30-acc6-5613e351d6ca
  reason: ProvisioningSucceeded
  reportingComponent: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  reportingInstance: ""
  source:
    component: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7595"
    uid: dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: waiting for first consumer to be created before binding
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: main-etcd-etcd-main-1.18f6c65171a718b4
    namespace: shoot--dr--b
    resourceVersion: "7601"
    uid: dfe545c6-d2ed-4f5e-8f63-2600cf3c549f
  reason: WaitForFirstConsumer
  reportingComponent: persistentvolume-controller
  reportingInstance: ""
  source:
    component: persistentvolume-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7608"
    uid: dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: External provisioner is provisioning volume for claim "shoot--dr--b/main-etcd-etcd-main-1"
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: main-etcd-etcd-main-1.18f6c6517b28d6a1
    namespace: shoot--dr--b
    resourceVersion: "7614"
    uid: 58862117-981c-437e-acfc-d34bc982232c
  reason: Provisioning
  reportingComponent: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  reportingInstance: ""
  source:
    component: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  type: Normal
- apiVersion: v1
  count: 2
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7608"
    uid: dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: Waiting for a volume to be created either by the external provisioner 'lab.etcdmember.local/loop'
    or manually by the system administrator. If volume creation is delayed, please
    verify that the provisioner is running and correctly registered.
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: main-etcd-etcd-main-1.18f6c6517b56a224
    namespace: shoot--dr--b
    resourceVersion: "7620"
    uid: 0405653b-3256-498e-96fd-b495e37f0271
  reason: ExternalProvisioning
  reportingComponent: persistentvolume-controller
  reportingInstance: ""
  source:
    component: persistentvolume-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-1
    namespace: shoot--dr--b
    resourceVersion: "7608"
    uid: dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: Successfully provisioned volume pvc-dabafa54-5a9a-4ff2-bd41-5d2fbed2f279
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: main-etcd-etcd-main-1.18f6c65189c5d2b0
    namespace: shoot--dr--b
    resourceVersion: "7624"
    uid: ae9eb396-949a-4597-bc01-131590e7ebcb
  reason: ProvisioningSucceeded
  reportingComponent: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  reportingInstance: ""
  source:
    component: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7596"
    uid: 6b61c295-10cd-4e26-95ea-5946c2292de6
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: waiting for first consumer to be created before binding
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: main-etcd-etcd-main-2.18f6c65171bf4e3e
    namespace: shoot--dr--b
    resourceVersion: "7606"
    uid: 699e7906-789e-4cb0-ba7f-2b099929d73f
  reason: WaitForFirstConsumer
  reportingComponent: persistentvolume-controller
  reportingInstance: ""
  source:
    component: persistentvolume-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7618"
    uid: 6b61c295-10cd-4e26-95ea-5946c2292de6
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: External provisioner is provisioning volume for claim "shoot--dr--b/main-etcd-etcd-main-2"
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: main-etcd-etcd-main-2.18f6c651827f4993
    namespace: shoot--dr--b
    resourceVersion: "7621"
    uid: d5c94b63-5e34-40d5-8f1e-8ff8313f66ff
  reason: Provisioning
  reportingComponent: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  reportingInstance: ""
  source:
    component: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7618"
    uid: 6b61c295-10cd-4e26-95ea-5946c2292de6
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: Waiting for a volume to be created either by the external provisioner 'lab.etcdmember.local/loop'
    or manually by the system administrator. If volume creation is delayed, please
    verify that the provisioner is running and correctly registered.
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: main-etcd-etcd-main-2.18f6c65185520570
    namespace: shoot--dr--b
    resourceVersion: "7622"
    uid: ddeba889-f2b7-4d75-b007-c2bc4e4e10b8
  reason: ExternalProvisioning
  reportingComponent: persistentvolume-controller
  reportingInstance: ""
  source:
    component: persistentvolume-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:39:14Z"
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: main-etcd-etcd-main-2
    namespace: shoot--dr--b
    resourceVersion: "7618"
    uid: 6b61c295-10cd-4e26-95ea-5946c2292de6
  kind: Event
  lastTimestamp: "2027-01-01T22:39:14Z"
  message: Successfully provisioned volume pvc-6b61c295-10cd-4e26-95ea-5946c2292de6
  metadata:
    creationTimestamp: "2027-01-01T22:39:14Z"
    name: main-etcd-etcd-main-2.18f6c6518afac945
    namespace: shoot--dr--b
    resourceVersion: "7628"
    uid: 64645a2f-b7f6-470b-b5a0-048f0957ca4c
  reason: ProvisioningSucceeded
  reportingComponent: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  reportingInstance: ""
  source:
    component: lab.etcdmember.local/loop_etcdmember-lab_d5361482-fb6d-43b0-95e1-3e60a7ae6d05
  type: Normal
- action: Binding
  apiVersion: v1
  eventTime: "2027-01-01T22:31:52.106851Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: writer
    namespace: shoot--dr--b
    resourceVersion: "3192"
    uid: 42ffd1c5-703b-4963-bf52-12949e0340ed
  kind: Event
  lastTimestamp: null
  message: Successfully assigned shoot--dr--b/writer to node1
  metadata:
    creationTimestamp: "2026-12-01T22:31:52Z"
    name: writer.18f6c5ea7dedf476
    namespace: shoot--dr--b
    resourceVersion: "3194"
    uid: fecf7c06-81de-4718-a694-1524e9d66a22
  reason: Scheduled
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-etcdmember-lab
  source: {}
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:53Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{w}
    kind: Pod
    name: writer
    namespace: shoot--dr--b
    resourceVersion: "3193"
    uid: 42ffd1c5-703b-4963-bf52-12949e0340ed
  kind: Event
  lastTimestamp: "2027-01-01T22:31:53Z"
  message: Container image "registry.example/druid-writer:dev" already present on
    machine and can be accessed by the pod
  metadata:
    creationTimestamp: "2026-12-01T22:31:53Z"
    name: writer.18f6c5eabb2e2883
    namespace: shoot--dr--b
    resourceVersion: "3199"
    uid: 0e4d0b73-8fb2-48fc-a159-3988adfcb024
  reason: Pulled
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:53Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{w}
    kind: Pod
    name: writer
    namespace: shoot--dr--b
    resourceVersion: "3193"
    uid: 42ffd1c5-703b-4963-bf52-12949e0340ed
  kind: Event
  lastTimestamp: "2027-01-01T22:31:53Z"
  message: Container created
  metadata:
    creationTimestamp: "2026-12-01T22:31:53Z"
    name: writer.18f6c5eabee484cb
    namespace: shoot--dr--b
    resourceVersion: "3201"
    uid: 33880741-7f7d-428c-9791-ae679a0e9529
  reason: Created
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:31:53Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{w}
    kind: Pod
    name: writer
    namespace: shoot--dr--b
    resourceVersion: "3193"
    uid: 42ffd1c5-703b-4963-bf52-12949e0340ed
  kind: Event
  lastTimestamp: "2027-01-01T22:31:53Z"
  message: Container started
  metadata:
    creationTimestamp: "2026-12-01T22:31:53Z"
    name: writer.18f6c5eacb6c875e
    namespace: shoot--dr--b
    resourceVersion: "3203"
    uid: 72e25bbb-396c-427c-b083-013f909c47e1
  reason: Started
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Normal
kind: List
metadata:
  resourceVersion: ""
