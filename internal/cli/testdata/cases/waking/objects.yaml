apiVersion: v1
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations:
      etcdmember.github.io/claims: '{"storageClassName":"lab-expandable"}'
      gardener.cloud/timestamp: '2026-12-28T05:14:44Z'
    creationTimestamp: '2026-12-28T04:51:30Z'
    finalizers:
    - druid.gardener.cloud/etcd-druid
    generation: 3
    labels:
      gardener.cloud/role: controlplane
      role: main
    name: etcd-main
    namespace: shoot--d--hib
    resourceVersion: '15769'
    uid: ec5f372e-6a6e-4e2a-841f-54599744c651
  spec:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'
    backup:
      compression:
        enabled: true
        policy: gzip
      deltaSnapshotMemoryLimit: 100Mi
      deltaSnapshotPeriod: 30s
      fullSnapshotSchedule: 23 4 * * *
      garbageCollectionPeriod: 12h0m0s
      garbageCollectionPolicy: Exponential
      port: 8080
      resources:
        requests:
          cpu: 10m
          memory: 40Mi
      store:
        container: bucket
        prefix: shoot--d--hib--uid/etcd-main
        provider: Local
        secretRef:
          name: etcd-backup
      tls:
        clientTLSSecretRef:
          name: etcd-client-3c4d
          namespace: shoot--d--hib
        serverTLSSecretRef:
          name: etcd-server-main
          namespace: shoot--d--hib
        tlsCASecretRef:
          dataKey: bundle.crt
          name: ca-etcd-bundle-1a2b
          namespace: shoot--d--hib
    etcd:
      clientPort: 2379
      clientUrlTls:
        clientTLSSecretRef:
          name: etcd-client-3c4d
          namespace: shoot--d--hib
        serverTLSSecretRef:
          name: etcd-server-main
          namespace: shoot--d--hib
        tlsCASecretRef:
          dataKey: bundle.crt
          name: ca-etcd-bundle-1a2b
          namespace: shoot--d--hib
      defragmentationSchedule: 17 3 */3 * *
      metrics: extensive
      peerUrlTls:
        serverTLSSecretRef:
          name: etcd-peer-server-main
          namespace: shoot--d--hib
        tlsCASecretRef:
          dataKey: bundle.crt
          name: ca-etcd-peer-bundle
          namespace: shoot--d--hib
      quota: 32Mi
      resources:
        requests:
          cpu: 20m
          memory: 60M
      serverPort: 2380
      wrapperPort: 9095
    labels:
      app: etcd-statefulset
      gardener.cloud/role: controlplane
      networking.gardener.cloud/to-dns: allowed
      networking.gardener.cloud/to-private-networks: allowed
      networking.gardener.cloud/to-public-networks: allowed
      networking.gardener.cloud/to-runtime-apiserver: allowed
      role: main
    priorityClassName: shoot--d-500
    replicas: 3
    schedulingConstraints:
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: etcd-statefulset
            gardener.cloud/role: controlplane
            role: main
        maxSkew: 1
        minDomains: 3
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app: etcd-statefulset
            gardener.cloud/role: controlplane
            role: main
        maxSkew: 1
        minDomains: 3
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
    storageCapacity: 1Gi
    storageClass: lab-standard
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - lastTransitionTime: '2026-12-28T05:14:56Z'
      lastUpdateTime: '2026-12-28T05:15:39Z'
      message: At least one member is not ready
      reason: NotAllMembersReady
      status: 'False'
      type: AllMembersReady
    - lastTransitionTime: '2026-12-28T05:14:56Z'
      lastUpdateTime: '2026-12-28T05:15:39Z'
      message: At least one member is not yet updated
      reason: NotAllMembersUpdated
      status: 'False'
      type: AllMembersUpdated
    - lastTransitionTime: '2026-12-28T05:15:02Z'
      lastUpdateTime: '2026-12-28T05:15:39Z'
      message: Stale snapshot leases. Not renewed in a long time
      reason: BackupFailed
      status: 'False'
      type: BackupReady
    - lastTransitionTime: '2026-12-28T05:14:38Z'
      lastUpdateTime: '2026-12-28T05:15:39Z'
      message: No cluster ID mismatch detected among ETCD members
      reason: NoClusterIDMismatchDetected
      status: 'False'
      type: ClusterIDMismatch
    - lastTransitionTime: '2026-12-28T04:51:54Z'
      lastUpdateTime: '2026-12-28T05:15:39Z'
      message: No warning events found for PVCs used by StatefulSet shoot--d--hib/etcd-main
      reason: NoWarningsFoundForDataVolumes
      status: 'True'
      type: DataVolumesReady
    - lastTransitionTime: '2026-12-28T05:14:56Z'
      lastUpdateTime: '2026-12-28T05:15:39Z'
      message: The majority of ETCD members is not ready
      reason: QuorumLost
      status: 'False'
      type: Ready
    etcd:
      apiVersion: apps/v1
      kind: StatefulSet
      name: etcd-main
    lastOperation:
      description: Etcd cluster has been successfully reconciled
      lastUpdateTime: '2026-12-28T05:15:01Z'
      runID: b5321d3d-c37f-460f-9f67-6e859064c1f6
      state: Succeeded
      type: Reconcile
    members:
    - id: 8561646caa3c99b
      lastTransitionTime: '2026-12-28T05:14:56Z'
      name: etcd-main-0
      reason: UnknownGracePeriodExceeded
      role: Member
      status: NotReady
    - id: 9044b5f3cab2ba36
      lastTransitionTime: '2026-12-28T05:14:56Z'
      name: etcd-main-1
      reason: UnknownGracePeriodExceeded
      role: Leader
      status: NotReady
    - id: 79afcd42d273567
      lastTransitionTime: '2026-12-28T05:14:56Z'
      name: etcd-main-2
      reason: UnknownGracePeriodExceeded
      role: Member
      status: NotReady
    observedGeneration: 3
    ready: false
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-28T04:51:52Z'
    generation: 3
    labels:
      app.kubernetes.io/component: etcd-statefulset
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '15299'
    uid: c37ed088-932a-4018-b9a7-326e6b364d34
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
          checksum/etcd-configmap: e9dfe630aa7c040f683127b872748341ce2524edab2f24d693b4903cec21f290
          cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'
        labels:
          app: etcd-statefulset
          app.kubernetes.io/component: etcd-statefulset
          app.kubernetes.io/managed-by: etcd-druid
          app.kubernetes.io/name: etcd-main
          app.kubernetes.io/part-of: etcd-main
          gardener.cloud/role: controlplane
          networking.gardener.cloud/to-dns: allowed
          networking.gardener.cloud/to-private-networks: allowed
          networking.gardener.cloud/to-public-networks: allowed
          networking.gardener.cloud/to-runtime-apiserver: allowed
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
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
              memory: 60M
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
          - --store-prefix=shoot--d--hib--uid/etcd-main
          - --schedule=23 4 * * *
          - --delta-snapshot-period=30s
          - --delta-snapshot-memory-limit=104857600
          - --garbage-collection-policy=Exponential
          - --garbage-collection-period=12h0m0s
          - --compress-snapshots=true
          - --compression-policy=gzip
          - --etcd-snapshot-timeout=15m
          - --defragmentation-schedule=17 3 */3 * *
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
          - --embedded-etcd-quota-bytes=33554432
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
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
          imagePullPolicy: IfNotPresent
          name: backup-restore
          ports:
          - containerPort: 8080
            name: server
            protocol: TCP
          resources:
            requests:
              cpu: 10m
              memory: 40Mi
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
          image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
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
        priorityClassName: shoot--d-500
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
              gardener.cloud/role: controlplane
              role: main
          maxSkew: 1
          minDomains: 3
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app: etcd-statefulset
              gardener.cloud/role: controlplane
              role: main
          maxSkew: 1
          minDomains: 3
          topologyKey: topology.kubernetes.io/zone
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
            secretName: ca-etcd-bundle-1a2b
        - name: etcd-server-tls
          secret:
            defaultMode: 416
            secretName: etcd-server-main
        - name: etcd-client-tls
          secret:
            defaultMode: 416
            secretName: etcd-client-3c4d
        - name: etcd-peer-ca
          secret:
            defaultMode: 416
            secretName: ca-etcd-peer-bundle
        - name: etcd-peer-server-tls
          secret:
            defaultMode: 416
            secretName: etcd-peer-server-main
        - name: backup-restore-ca
          secret:
            defaultMode: 416
            secretName: ca-etcd-bundle-1a2b
        - name: backup-restore-server-tls
          secret:
            defaultMode: 416
            secretName: etcd-server-main
        - name: backup-restore-client-tls
          secret:
            defaultMode: 416
            secretName: etcd-client-3c4d
        - hostPath:
            path: /var/shoot--d-backups/hib/bucket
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
            storage: 1Gi
        storageClassName: lab-standard
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 0
    collisionCount: 0
    currentRevision: etcd-main-76b59b8c69
    observedGeneration: 3
    replicas: 3
    updateRevision: etcd-main-6cb5867885
    updatedReplicas: 3
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      checksum/etcd-configmap: e9dfe630aa7c040f683127b872748341ce2524edab2f24d693b4903cec21f290
      cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'
    creationTimestamp: '2026-12-28T05:14:58Z'
    generateName: etcd-main-
    generation: 1
    labels:
      app: etcd-statefulset
      app.kubernetes.io/component: etcd-statefulset
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
      apps.kubernetes.io/pod-index: '0'
      controller-revision-hash: etcd-main-6cb5867885
      gardener.cloud/role: controlplane
      networking.gardener.cloud/to-dns: allowed
      networking.gardener.cloud/to-private-networks: allowed
      networking.gardener.cloud/to-public-networks: allowed
      networking.gardener.cloud/to-runtime-apiserver: allowed
      role: main
      statefulset.kubernetes.io/pod-name: etcd-main-0
      topology.kubernetes.io/zone: c
    name: etcd-main-0
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd-main
      uid: c37ed088-932a-4018-b9a7-326e6b364d34
    resourceVersion: '15652'
    uid: cbf22e43-2e0f-4492-82d6-ffca9ae9c9ab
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
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
          memory: 60M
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
        name: kube-api-access-7smvj
        readOnly: true
    - args:
      - server
      - --server-port=8080
      - --enable-snapshot-lease-renewal=true
      - --full-snapshot-lease-name=etcd-main-full-snap
      - --delta-snapshot-lease-name=etcd-main-delta-snap
      - --storage-provider=Local
      - --store-prefix=shoot--d--hib--uid/etcd-main
      - --schedule=23 4 * * *
      - --delta-snapshot-period=30s
      - --delta-snapshot-memory-limit=104857600
      - --garbage-collection-policy=Exponential
      - --garbage-collection-period=12h0m0s
      - --compress-snapshots=true
      - --compression-policy=gzip
      - --etcd-snapshot-timeout=15m
      - --defragmentation-schedule=17 3 */3 * *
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
      - --embedded-etcd-quota-bytes=33554432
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
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - containerPort: 8080
        name: server
        protocol: TCP
      resources:
        requests:
          cpu: 10m
          memory: 40Mi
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
        name: kube-api-access-7smvj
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
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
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
        name: kube-api-access-7smvj
        readOnly: true
    nodeName: node3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    priorityClassName: shoot--d-500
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
          gardener.cloud/role: controlplane
          role: main
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels:
          app: etcd-statefulset
          gardener.cloud/role: controlplane
          role: main
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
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
        secretName: ca-etcd-bundle-1a2b
    - name: etcd-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-server-main
    - name: etcd-client-tls
      secret:
        defaultMode: 416
        secretName: etcd-client-3c4d
    - name: etcd-peer-ca
      secret:
        defaultMode: 416
        secretName: ca-etcd-peer-bundle
    - name: etcd-peer-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-peer-server-main
    - name: backup-restore-ca
      secret:
        defaultMode: 416
        secretName: ca-etcd-bundle-1a2b
    - name: backup-restore-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-server-main
    - name: backup-restore-client-tls
      secret:
        defaultMode: 416
        secretName: etcd-client-3c4d
    - hostPath:
        path: /var/shoot--d-backups/hib/bucket
        type: DirectoryOrCreate
      name: local-backup
    - name: kube-api-access-7smvj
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
      memory: '101943040'
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:03Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:06Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:14:58Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:14:58Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:14:58Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 10m
        memory: 40Mi
      containerID: containerd://0fbf7cd8e76c323b714c035a51396c8b374034e07e02dc83ad7e3f183347c821
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:7f40f5bb68f0046cb6f0b1903180267d27c447f3b1d3ce78be4d23e05786ada7
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests:
          cpu: 10m
          memory: 40Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:15:09Z'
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
        name: kube-api-access-7smvj
        readOnly: true
        recursiveReadOnly: Disabled
    - allocatedResources:
        cpu: 20m
        memory: 60M
      containerID: containerd://2ff2e526a66615834080d308f085e3e166fd067c37b12f8ba608a5a4b95f36e3
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:fd62d0902020b60cd9f136333e75cdbf05c38e7ae90673563fdef208c4ccedc2
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests:
          cpu: 20m
          memory: 60M
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:15:07Z'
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
        name: kube-api-access-7smvj
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.13
    hostIPs:
    - ip: 10.78.0.13
    initContainerStatuses:
    - containerID: containerd://dd7000c866fd00972e4453349dd5b7928bc920a6edcc3de7304fa514bdda3f8c
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:025ad350109cf8146d60de84b0dedddf86f59fd733384f6b1518cbac00366363
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://dd7000c866fd00972e4453349dd5b7928bc920a6edcc3de7304fa514bdda3f8c
          exitCode: 0
          finishedAt: '2026-12-28T05:15:04Z'
          reason: Completed
          startedAt: '2026-12-28T05:15:04Z'
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7smvj
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.162
    podIPs:
    - ip: 10.77.0.162
    qosClass: Burstable
    resources:
      limits:
        memory: 9007199254740988Ki
      requests:
        cpu: 30m
        memory: '101943040'
    startTime: '2026-12-28T05:14:58Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      checksum/etcd-configmap: e9dfe630aa7c040f683127b872748341ce2524edab2f24d693b4903cec21f290
      cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'
    creationTimestamp: '2026-12-28T05:14:58Z'
    generateName: etcd-main-
    generation: 1
    labels:
      app: etcd-statefulset
      app.kubernetes.io/component: etcd-statefulset
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
      apps.kubernetes.io/pod-index: '1'
      controller-revision-hash: etcd-main-6cb5867885
      gardener.cloud/role: controlplane
      networking.gardener.cloud/to-dns: allowed
      networking.gardener.cloud/to-private-networks: allowed
      networking.gardener.cloud/to-public-networks: allowed
      networking.gardener.cloud/to-runtime-apiserver: allowed
      role: main
      statefulset.kubernetes.io/pod-name: etcd-main-1
      topology.kubernetes.io/zone: b
    name: etcd-main-1
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd-main
      uid: c37ed088-932a-4018-b9a7-326e6b364d34
    resourceVersion: '15755'
    uid: f9e11b26-49f2-4281-9d46-023d72048638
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
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
          memory: 60M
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
        name: kube-api-access-fgwbp
        readOnly: true
    - args:
      - server
      - --server-port=8080
      - --enable-snapshot-lease-renewal=true
      - --full-snapshot-lease-name=etcd-main-full-snap
      - --delta-snapshot-lease-name=etcd-main-delta-snap
      - --storage-provider=Local
      - --store-prefix=shoot--d--hib--uid/etcd-main
      - --schedule=23 4 * * *
      - --delta-snapshot-period=30s
      - --delta-snapshot-memory-limit=104857600
      - --garbage-collection-policy=Exponential
      - --garbage-collection-period=12h0m0s
      - --compress-snapshots=true
      - --compression-policy=gzip
      - --etcd-snapshot-timeout=15m
      - --defragmentation-schedule=17 3 */3 * *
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
      - --embedded-etcd-quota-bytes=33554432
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
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - containerPort: 8080
        name: server
        protocol: TCP
      resources:
        requests:
          cpu: 10m
          memory: 40Mi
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
        name: kube-api-access-fgwbp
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
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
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
        name: kube-api-access-fgwbp
        readOnly: true
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    priorityClassName: shoot--d-500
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
          gardener.cloud/role: controlplane
          role: main
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels:
          app: etcd-statefulset
          gardener.cloud/role: controlplane
          role: main
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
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
        secretName: ca-etcd-bundle-1a2b
    - name: etcd-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-server-main
    - name: etcd-client-tls
      secret:
        defaultMode: 416
        secretName: etcd-client-3c4d
    - name: etcd-peer-ca
      secret:
        defaultMode: 416
        secretName: ca-etcd-peer-bundle
    - name: etcd-peer-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-peer-server-main
    - name: backup-restore-ca
      secret:
        defaultMode: 416
        secretName: ca-etcd-bundle-1a2b
    - name: backup-restore-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-server-main
    - name: backup-restore-client-tls
      secret:
        defaultMode: 416
        secretName: etcd-client-3c4d
    - hostPath:
        path: /var/shoot--d-backups/hib/bucket
        type: DirectoryOrCreate
      name: local-backup
    - name: kube-api-access-fgwbp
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
      memory: '101943040'
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:15Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:19Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:00Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:00Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:14:59Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 10m
        memory: 40Mi
      containerID: containerd://b4a05c67b96c72556070504e8152cadf48de666d3170e8b12e792064519ba454
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:7f40f5bb68f0046cb6f0b1903180267d27c447f3b1d3ce78be4d23e05786ada7
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests:
          cpu: 10m
          memory: 40Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:15:23Z'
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
        name: kube-api-access-fgwbp
        readOnly: true
        recursiveReadOnly: Disabled
    - allocatedResources:
        cpu: 20m
        memory: 60M
      containerID: containerd://8e3deee32dcaff21b79a36f5f552bc6b825f365712c3bc39db7572a94616507d
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:fd62d0902020b60cd9f136333e75cdbf05c38e7ae90673563fdef208c4ccedc2
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests:
          cpu: 20m
          memory: 60M
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:15:20Z'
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
        name: kube-api-access-fgwbp
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.12
    hostIPs:
    - ip: 10.78.0.12
    initContainerStatuses:
    - containerID: containerd://52dc9cb2a8799668615a852f814a5a56acd7b29ce30b00005393f132bd76fb91
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:025ad350109cf8146d60de84b0dedddf86f59fd733384f6b1518cbac00366363
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://52dc9cb2a8799668615a852f814a5a56acd7b29ce30b00005393f132bd76fb91
          exitCode: 0
          finishedAt: '2026-12-28T05:15:17Z'
          reason: Completed
          startedAt: '2026-12-28T05:15:17Z'
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-fgwbp
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.166
    podIPs:
    - ip: 10.77.0.166
    qosClass: Burstable
    resources:
      limits:
        memory: 9007199254740988Ki
      requests:
        cpu: 30m
        memory: '101943040'
    startTime: '2026-12-28T05:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      checksum/etcd-configmap: e9dfe630aa7c040f683127b872748341ce2524edab2f24d693b4903cec21f290
      cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'
    creationTimestamp: '2026-12-28T05:14:58Z'
    generateName: etcd-main-
    generation: 1
    labels:
      app: etcd-statefulset
      app.kubernetes.io/component: etcd-statefulset
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
      apps.kubernetes.io/pod-index: '2'
      controller-revision-hash: etcd-main-6cb5867885
      gardener.cloud/role: controlplane
      networking.gardener.cloud/to-dns: allowed
      networking.gardener.cloud/to-private-networks: allowed
      networking.gardener.cloud/to-public-networks: allowed
      networking.gardener.cloud/to-runtime-apiserver: allowed
      role: main
      statefulset.kubernetes.io/pod-name: etcd-main-2
      topology.kubernetes.io/zone: a
    name: etcd-main-2
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd-main
      uid: c37ed088-932a-4018-b9a7-326e6b364d34
    resourceVersion: '15589'
    uid: 3beff0c7-e52b-4fde-a3f6-8ac5aa801220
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
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
          memory: 60M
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
        name: kube-api-access-b9hsv
        readOnly: true
    - args:
      - server
      - --server-port=8080
      - --enable-snapshot-lease-renewal=true
      - --full-snapshot-lease-name=etcd-main-full-snap
      - --delta-snapshot-lease-name=etcd-main-delta-snap
      - --storage-provider=Local
      - --store-prefix=shoot--d--hib--uid/etcd-main
      - --schedule=23 4 * * *
      - --delta-snapshot-period=30s
      - --delta-snapshot-memory-limit=104857600
      - --garbage-collection-policy=Exponential
      - --garbage-collection-period=12h0m0s
      - --compress-snapshots=true
      - --compression-policy=gzip
      - --etcd-snapshot-timeout=15m
      - --defragmentation-schedule=17 3 */3 * *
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
      - --embedded-etcd-quota-bytes=33554432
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
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - containerPort: 8080
        name: server
        protocol: TCP
      resources:
        requests:
          cpu: 10m
          memory: 40Mi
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
        name: kube-api-access-b9hsv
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
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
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
        name: kube-api-access-b9hsv
        readOnly: true
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    priorityClassName: shoot--d-500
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
          gardener.cloud/role: controlplane
          role: main
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels:
          app: etcd-statefulset
          gardener.cloud/role: controlplane
          role: main
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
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
        secretName: ca-etcd-bundle-1a2b
    - name: etcd-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-server-main
    - name: etcd-client-tls
      secret:
        defaultMode: 416
        secretName: etcd-client-3c4d
    - name: etcd-peer-ca
      secret:
        defaultMode: 416
        secretName: ca-etcd-peer-bundle
    - name: etcd-peer-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-peer-server-main
    - name: backup-restore-ca
      secret:
        defaultMode: 416
        secretName: ca-etcd-bundle-1a2b
    - name: backup-restore-server-tls
      secret:
        defaultMode: 416
        secretName: etcd-server-main
    - name: backup-restore-client-tls
      secret:
        defaultMode: 416
        secretName: etcd-client-3c4d
    - hostPath:
        path: /var/shoot--d-backups/hib/bucket
        type: DirectoryOrCreate
      name: local-backup
    - name: kube-api-access-b9hsv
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
      memory: '101943040'
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:03Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:06Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:00Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:00Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:14:59Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 10m
        memory: 40Mi
      containerID: containerd://c2e243ea46b611df5639ba15d7a329c22394cb0523610ccc6f2b2abd68f08c49
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:7f40f5bb68f0046cb6f0b1903180267d27c447f3b1d3ce78be4d23e05786ada7
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests:
          cpu: 10m
          memory: 40Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:15:10Z'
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
        name: kube-api-access-b9hsv
        readOnly: true
        recursiveReadOnly: Disabled
    - allocatedResources:
        cpu: 20m
        memory: 60M
      containerID: containerd://2e5befc3793e081abd090dacbc7ad6e9b2a17e588ed3df5f54b45060f14ae056
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:fd62d0902020b60cd9f136333e75cdbf05c38e7ae90673563fdef208c4ccedc2
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests:
          cpu: 20m
          memory: 60M
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:15:08Z'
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
        name: kube-api-access-b9hsv
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    hostIPs:
    - ip: 10.78.0.11
    initContainerStatuses:
    - containerID: containerd://ad66f30b7cd011727a07cd33a4f8f82e6dbfb1c04fabe79e8783489e37b7b566
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:025ad350109cf8146d60de84b0dedddf86f59fd733384f6b1518cbac00366363
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://ad66f30b7cd011727a07cd33a4f8f82e6dbfb1c04fabe79e8783489e37b7b566
          exitCode: 0
          finishedAt: '2026-12-28T05:15:05Z'
          reason: Completed
          startedAt: '2026-12-28T05:15:05Z'
      volumeMounts:
      - mountPath: /home/nonroot/bucket
        name: local-backup
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-b9hsv
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.163
    podIPs:
    - ip: 10.77.0.163
    qosClass: Burstable
    resources:
      limits:
        memory: 9007199254740988Ki
      requests:
        cpu: 30m
        memory: '101943040'
    startTime: '2026-12-28T05:15:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T04:51:35Z'
    generation: 1
    labels:
      topology.kubernetes.io/zone: b
    name: writer
    namespace: shoot--d--hib
    resourceVersion: '4579'
    uid: de6b6688-eb9a-4c55-9237-8965af65dd1e
  spec:
    containers:
    - command:
      - tool
      - write
      - https://etcd-main-client:2379
      image: etcdmember.local/d/etcd:v3.5.27
      imagePullPolicy: Never
      name: w
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /c
        name: c
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-sxjfb
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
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
        secretName: writer
    - name: kube-api-access-sxjfb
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
      lastTransitionTime: '2026-12-28T04:51:42Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:36Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:45Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:45Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:36Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://a6850a92faaae3fac79c54272d608db49cb51e8d8f8ccf1c7945a515ae0c8d32
      image: etcdmember.local/d/etcd:v3.5.27
      imageID: sha256:51595925c8e91cd951bc7c7f68ff1c1841ce4d91f0b7f8b415ed9e777ccc599d
      lastState: {}
      name: w
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T04:51:45Z'
      volumeMounts:
      - mountPath: /c
        name: c
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-sxjfb
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.12
    hostIPs:
    - ip: 10.78.0.12
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.45
    podIPs:
    - ip: 10.77.0.45
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: '2026-12-28T04:51:36Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
    creationTimestamp: '2026-12-28T05:02:08Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/part-of: etcd-main
    name: main-etcd-etcd-main-0
    namespace: shoot--d--hib
    resourceVersion: '15261'
    uid: 81c6f01e-0e32-41a8-85c9-12e025b4bf8b
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-cdffac70-e914-4f98-ba4e-6e46b1f13fee
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:14:58Z'
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: 'False'
      type: Unused
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
    creationTimestamp: '2026-12-28T05:05:33Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/part-of: etcd-main
    name: main-etcd-etcd-main-1
    namespace: shoot--d--hib
    resourceVersion: '15282'
    uid: 6aa894ca-f4ed-4c6a-a58f-5396ff5be026
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-e579fb96-2a83-4a1a-a5c8-fe6089485f41
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:14:59Z'
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: 'False'
      type: Unused
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
    creationTimestamp: '2026-12-28T05:07:54Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/part-of: etcd-main
    name: main-etcd-etcd-main-2
    namespace: shoot--d--hib
    resourceVersion: '15298'
    uid: d01f9326-5971-4c03-a961-f2899c5320d8
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-10f9db96-01ec-45ce-8f5f-a27a4785a3fa
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:15:00Z'
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: 'False'
      type: Unused
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      member.etcd.gardener.cloud/tls-enabled: 'true'
    creationTimestamp: '2026-12-28T04:51:40Z'
    labels:
      app.kubernetes.io/component: etcd-member-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-0
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-0
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '7840'
    uid: d64e7fe9-5917-4f53-8316-f77dd5640fb8
  spec:
    holderIdentity: 8561646caa3c99b:4e352f012ca27bb:Member
    renewTime: '2026-12-28T05:00:25.978614Z'
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      member.etcd.gardener.cloud/tls-enabled: 'true'
    creationTimestamp: '2026-12-28T04:51:41Z'
    labels:
      app.kubernetes.io/component: etcd-member-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-1
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-1
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '7844'
    uid: 479f4e3f-3de8-4dab-a580-f5f6ea56f2e7
  spec:
    holderIdentity: 9044b5f3cab2ba36:4e352f012ca27bb:Leader
    renewTime: '2026-12-28T05:00:26.541525Z'
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      member.etcd.gardener.cloud/tls-enabled: 'true'
    creationTimestamp: '2026-12-28T04:51:41Z'
    labels:
      app.kubernetes.io/component: etcd-member-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-2
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-2
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '7730'
    uid: 608fab91-f306-4940-939c-32d8e5b8cbf3
  spec:
    holderIdentity: 79afcd42d273567:4e352f012ca27bb:Member
    renewTime: '2026-12-28T05:00:17.317383Z'
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-28T04:51:42Z'
    labels:
      app.kubernetes.io/component: etcd-snapshot-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-delta-snap
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-delta-snap
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '7737'
    uid: 571c2d02-0a9b-44f3-8eb1-98694fd94dee
  spec:
    holderIdentity: '594'
    renewTime: '2026-12-28T05:00:17.721532Z'
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-28T04:51:42Z'
    labels:
      app.kubernetes.io/component: etcd-snapshot-lease
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main-full-snap
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-full-snap
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '7731'
    uid: 14ebe4f5-2ca0-4818-ba2e-83ced6635548
  spec:
    holderIdentity: '593'
    renewTime: '2026-12-28T05:00:15.743904Z'
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      etcdmember.github.io/pod-name: etcd-main-0
    creationTimestamp: '2026-12-28T05:14:50Z'
    labels:
      app.kubernetes.io/component: etcd-member-heartbeat
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcdmember-etcd-main-0
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '15189'
    uid: 4e67dec8-ca78-4dae-926a-d7899b344887
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      etcdmember.github.io/pod-name: etcd-main-1
    creationTimestamp: '2026-12-28T05:14:54Z'
    labels:
      app.kubernetes.io/component: etcd-member-heartbeat
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcdmember-etcd-main-1
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '15225'
    uid: 4817219f-7056-4327-bfdb-f424ceb5b545
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      etcdmember.github.io/pod-name: etcd-main-2
    creationTimestamp: '2026-12-28T05:14:57Z'
    labels:
      app.kubernetes.io/component: etcd-member-heartbeat
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcdmember-etcd-main-2
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '15251'
    uid: ef3bc781-b0e1-4123-a41a-32785c8b0e74
  spec: {}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-28T04:51:46Z'
    generation: 3
    labels:
      app.kubernetes.io/component: etcd-pdb
      app.kubernetes.io/managed-by: etcd-druid
      app.kubernetes.io/name: etcd-main
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '15289'
    uid: 43e73b52-3a2c-4b45-b6ef-86d787e58972
  spec:
    minAvailable: 2
    selector:
      matchLabels:
        app.kubernetes.io/managed-by: etcd-druid
        app.kubernetes.io/part-of: etcd-main
  status:
    conditions:
    - lastTransitionTime: '2026-12-28T05:00:33Z'
      message: ''
      observedGeneration: 3
      reason: InsufficientPods
      status: 'False'
      type: DisruptionAllowed
    currentHealthy: 0
    desiredHealthy: 2
    disruptionsAllowed: 0
    expectedPods: 3
    observedGeneration: 3
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-28T05:14:48Z'
    generation: 1
    labels:
      app.kubernetes.io/component: etcd-member
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcd-main-0
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '15466'
    uid: 1d610355-66f5-4c0f-aa7b-22756c0d85f7
  spec:
    clusterRef:
      kind: Etcd
      name: etcd-main
    podName: etcd-main-0
  status:
    clusterID: 4e352f012ca27bb
    conditions:
    - lastTransitionTime: '2026-12-28T05:14:49Z'
      message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NeverPublished), etcd-main-1 (NeverPublished), etcd-main-2 (NeverPublished)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterReady
    - lastTransitionTime: '2026-12-28T05:14:49Z'
      message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NeverPublished), etcd-main-1 (NeverPublished), etcd-main-2 (NeverPublished)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterAllMembersReady
    - lastTransitionTime: '2026-12-28T05:15:12Z'
      message: 'the controller can''t reach the member, so its published status may be out of date: asking etcd at https://etcd-main-0.etcd-main-peer.shoot--d--hib.svc:2379 for its status: dial tcp 10.77.0.162:2379:
        connect: connection refused'
      reason: NotAnswering
      status: Unknown
      type: Ready
    - lastTransitionTime: '2026-12-28T05:15:10Z'
      message: the log of the backup sidecar has no result of its last validation
      reason: NotObserved
      status: Unknown
      type: DataCorrupt
    id: 8561646caa3c99b
    observation:
      logReadUntil: '2026-12-28T05:15:12.260860Z'
    publishedAt: '2026-12-28T05:15:12.198087Z'
    publishedBy:
      samplingInterval: 15s
      schemaVersion: 2
      type: Observer
      version: dev
    state: Initializing
    subState: DBValidationSanity
    transitions:
    - reason: DetectedPreviousCleanExit
      reconstructed: true
      state: Initializing
      subState: DBValidationSanity
      transitionTime: '2026-12-28T05:15:10.256645Z'
    volume:
      capacity: 1Gi
      claim: main-etcd-etcd-main-0
      claimUID: 81c6f01e-0e32-41a8-85c9-12e025b4bf8b
      storageClass: lab-expandable
      volume: pvc-cdffac70-e914-4f98-ba4e-6e46b1f13fee
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-28T05:14:53Z'
    generation: 1
    labels:
      app.kubernetes.io/component: etcd-member
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcd-main-1
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '15649'
    uid: 1519f3fb-6d10-478e-ac0f-4fb8b17fe202
  spec:
    clusterRef:
      kind: Etcd
      name: etcd-main
    podName: etcd-main-1
  status:
    clusterID: 4e352f012ca27bb
    conditions:
    - lastTransitionTime: '2026-12-28T05:14:54Z'
      message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NeverPublished), etcd-main-1 (NeverPublished), etcd-main-2 (NeverPublished)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterReady
    - lastTransitionTime: '2026-12-28T05:14:54Z'
      message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NeverPublished), etcd-main-1 (NeverPublished), etcd-main-2 (NeverPublished)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterAllMembersReady
    - lastTransitionTime: '2026-12-28T05:15:28Z'
      message: 'the controller can''t reach the member, so its published status may be out of date: asking etcd at https://etcd-main-1.etcd-main-peer.shoot--d--hib.svc:2379 for its status: dial tcp 10.77.0.166:2379:
        connect: connection refused'
      reason: NotAnswering
      status: Unknown
      type: Ready
    - lastTransitionTime: '2026-12-28T05:15:23Z'
      message: the log of the backup sidecar has no result of its last validation
      reason: NotObserved
      status: Unknown
      type: DataCorrupt
    id: 9044b5f3cab2ba36
    observation:
      logReadUntil: '2026-12-28T05:15:28.915968Z'
    publishedAt: '2026-12-28T05:15:28.755688Z'
    publishedBy:
      samplingInterval: 15s
      schemaVersion: 2
      type: Observer
      version: dev
    state: Initializing
    subState: DBValidationSanity
    transitions:
    - reason: DetectedPreviousCleanExit
      reconstructed: true
      state: Initializing
      subState: DBValidationSanity
      transitionTime: '2026-12-28T05:15:23.501460Z'
    volume:
      capacity: 1Gi
      claim: main-etcd-etcd-main-1
      claimUID: 6aa894ca-f4ed-4c6a-a58f-5396ff5be026
      storageClass: lab-expandable
      volume: pvc-e579fb96-2a83-4a1a-a5c8-fe6089485f41
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-28T05:14:56Z'
    generation: 1
    labels:
      app.kubernetes.io/component: etcd-member
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
      gardener.cloud/owned-by: etcd-main
    name: etcd-main-2
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '15656'
    uid: 920ca980-4618-4eac-9ddf-cc96eaae4a2b
  spec:
    clusterRef:
      kind: Etcd
      name: etcd-main
    podName: etcd-main-2
  status:
    clusterID: 4e352f012ca27bb
    conditions:
    - lastTransitionTime: '2026-12-28T05:14:56Z'
      message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NeverPublished), etcd-main-1 (NeverPublished), etcd-main-2 (NeverPublished)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterReady
    - lastTransitionTime: '2026-12-28T05:14:56Z'
      message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NeverPublished), etcd-main-1 (NeverPublished), etcd-main-2 (NeverPublished)'
      reason: MembersUnknown
      status: Unknown
      type: ClusterAllMembersReady
    - lastTransitionTime: '2026-12-28T05:15:28Z'
      message: 'the controller can''t reach the member, so its published status may be out of date: asking etcd at https://etcd-main-2.etcd-main-peer.shoot--d--hib.svc:2379 for its status: dial tcp 10.77.0.163:2379:
        connect: connection refused'
      reason: NotAnswering
      status: Unknown
      type: Ready
    - lastTransitionTime: '2026-12-28T05:15:11Z'
      message: the log of the backup sidecar has no result of its last validation
      reason: NotObserved
      status: Unknown
      type: DataCorrupt
    id: 79afcd42d273567
    observation:
      logReadUntil: '2026-12-28T05:15:29.328418Z'
    publishedAt: '2026-12-28T05:15:28.755691Z'
    publishedBy:
      samplingInterval: 15s
      schemaVersion: 2
      type: Observer
      version: dev
    state: Initializing
    subState: DBValidationSanity
    transitions:
    - reason: DetectedPreviousCleanExit
      reconstructed: true
      state: Initializing
      subState: DBValidationSanity
      transitionTime: '2026-12-28T05:15:11.089733Z'
    volume:
      capacity: 1Gi
      claim: main-etcd-etcd-main-2
      claimUID: d01f9326-5971-4c03-a961-f2899c5320d8
      storageClass: lab-expandable
      volume: pvc-10f9db96-01ec-45ce-8f5f-a27a4785a3fa
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-28T05:10:53Z'
    generateName: etcd-main-restore-
    generation: 1
    labels:
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-restore-ltrf7
    namespace: shoot--d--hib
    resourceVersion: '13940'
    uid: 12ab900c-ccd8-4b41-acf0-81738e476fbf
  spec:
    clusterRef:
      kind: Etcd
      name: etcd-main
    config:
      restore:
        archive:
          mode: RetainVolume
        compareBackup: true
        image: etcdmember.local/d/etcd:v3.5.27
        source: Survivor
    desired: Run
    members:
    - name: etcd-main-0
      uid: 81c6f01e-0e32-41a8-85c9-12e025b4bf8b
    - name: etcd-main-1
      uid: 6aa894ca-f4ed-4c6a-a58f-5396ff5be026
    - name: etcd-main-2
      uid: d01f9326-5971-4c03-a961-f2899c5320d8
    notAfter: '2026-12-28T05:20:51Z'
    progressDeadline: 30m0s
    ttlAfterFinished: 168h
  status:
    conditions:
    - lastTransitionTime: '2026-12-28T05:11:41Z'
      message: ''
      observedGeneration: 1
      reason: Rejected
      status: 'False'
      type: Ready
    - lastTransitionTime: '2026-12-28T05:12:43Z'
      message: ''
      observedGeneration: 1
      reason: Rejected
      status: 'False'
      type: Reconciling
    - lastTransitionTime: '2026-12-28T05:11:41Z'
      message: ''
      observedGeneration: 1
      reason: Progressing
      status: 'False'
      type: Stalled
    finishedAt: '2026-12-28T05:12:43Z'
    members:
    - name: etcd-main-0
      phase: Pending
    - name: etcd-main-1
      phase: Pending
    - name: etcd-main-2
      phase: Pending
    message: 'etcd-main-0, etcd-main-1, etcd-main-2 have sound data, which is a quorum: wake the cluster up instead, so that nothing is lost (safety rule 8)'
    observedGeneration: 1
    phase: Rejected
    reason: QuorumPossible
    restore:
      data:
      - clusterID: 4e352f012ca27bb
        dataPath: main-etcd/new.etcd
        dbSize: 100Ki
        index: 627
        member: etcd-main-0
        memberID: 8561646caa3c99b
        node: node3
        origin: ec419fdac7423738
        revision: 618
        state: Sound
        term: 2
        voters:
        - id: 79afcd42d273567
          name: etcd-main-2
          peerURLs:
          - https://etcd-main-2.etcd-main-peer.shoot--d--hib.svc:2380
        - id: 8561646caa3c99b
          name: etcd-main-0
          peerURLs:
          - https://etcd-main-0.etcd-main-peer.shoot--d--hib.svc:2380
        - id: 9044b5f3cab2ba36
          name: etcd-main-1
          peerURLs:
          - https://etcd-main-1.etcd-main-peer.shoot--d--hib.svc:2380
        writtenAt: '2026-12-28T05:00:28Z'
      - clusterID: 4e352f012ca27bb
        dataPath: main-etcd/new.etcd
        dbSize: 100Ki
        index: 627
        member: etcd-main-1
        memberID: 9044b5f3cab2ba36
        node: node2
        origin: ec419fdac7423738
        revision: 618
        state: Sound
        term: 2
        voters:
        - id: 79afcd42d273567
          name: etcd-main-2
          peerURLs:
          - https://etcd-main-2.etcd-main-peer.shoot--d--hib.svc:2380
        - id: 8561646caa3c99b
          name: etcd-main-0
          peerURLs:
          - https://etcd-main-0.etcd-main-peer.shoot--d--hib.svc:2380
        - id: 9044b5f3cab2ba36
          name: etcd-main-1
          peerURLs:
          - https://etcd-main-1.etcd-main-peer.shoot--d--hib.svc:2380
        writtenAt: '2026-12-28T05:00:29Z'
      - clusterID: 4e352f012ca27bb
        dataPath: main-etcd/new.etcd
        dbSize: 104Ki
        index: 625
        member: etcd-main-2
        memberID: 79afcd42d273567
        node: node1
        origin: ec419fdac7423738
        revision: 616
        state: Sound
        term: 2
        voters:
        - id: 79afcd42d273567
          name: etcd-main-2
          peerURLs:
          - https://etcd-main-2.etcd-main-peer.shoot--d--hib.svc:2380
        - id: 8561646caa3c99b
          name: etcd-main-0
          peerURLs:
          - https://etcd-main-0.etcd-main-peer.shoot--d--hib.svc:2380
        - id: 9044b5f3cab2ba36
          name: etcd-main-1
          peerURLs:
          - https://etcd-main-1.etcd-main-peer.shoot--d--hib.svc:2380
        writtenAt: '2026-12-28T05:00:27Z'
      refusal:
        message: 'etcd-main-0, etcd-main-1, etcd-main-2 have sound data, which is a quorum: wake the cluster up instead, so that nothing is lost'
        reason: QuorumPossible
        rule: 8
      version: '3.5'
    startedAt: '2026-12-28T05:11:41Z'
    workload:
      etcdUID: ec5f372e-6a6e-4e2a-841f-54599744c651
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-28T04:56:48Z'
    generateName: etcd-main-roll-volumes-
    generation: 1
    labels:
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/part-of: etcd-main
    name: etcd-main-roll-volumes-j52m2
    namespace: shoot--d--hib
    resourceVersion: '11566'
    uid: f34d055c-6e90-4075-87b7-e301beccef2a
  spec:
    clusterRef:
      kind: Etcd
      name: etcd-main
    config:
      rollVolumes:
        method: Copy
        soak: 30s
        storageClassName: lab-expandable
    desired: Run
    members:
    - name: etcd-main-0
      uid: 6488647d-8721-475f-8f21-ab356f69899b
    - name: etcd-main-1
      uid: 94d3dc40-8177-4273-ac49-db5a1ffb4d3d
    - name: etcd-main-2
      uid: c1bd2c98-e8e0-4521-9603-b31a30ad088e
    notAfter: '2026-12-28T05:06:48Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    archives:
    - createdAt: '2026-12-28T05:01:32Z'
      location: pvc-0ad7bf39-012f-4951-8429-2265e92761db
      member: etcd-main-0
      mode: RetainVolume
      name: pvc-0ad7bf39-012f-4951-8429-2265e92761db
      revision: 614
      size: 1Gi
      verifiedAt: '2026-12-28T05:01:32Z'
    - createdAt: '2026-12-28T05:04:57Z'
      location: pvc-46a63db7-02e3-4016-a3a1-31edcbcea666
      member: etcd-main-1
      mode: RetainVolume
      name: pvc-46a63db7-02e3-4016-a3a1-31edcbcea666
      size: 1Gi
      verifiedAt: '2026-12-28T05:04:57Z'
    - createdAt: '2026-12-28T05:07:45Z'
      location: pvc-8180ddf7-92da-4465-a2a3-ee8b2e2509a4
      member: etcd-main-2
      mode: RetainVolume
      name: pvc-8180ddf7-92da-4465-a2a3-ee8b2e2509a4
      size: 1Gi
      verifiedAt: '2026-12-28T05:07:45Z'
    clusterID: 4e352f012ca27bb
    conditions:
    - lastTransitionTime: '2026-12-28T05:08:16Z'
      message: ''
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-28T05:08:16Z'
      message: ''
      observedGeneration: 1
      reason: Succeeded
      status: 'False'
      type: Reconciling
    - lastTransitionTime: '2026-12-28T04:57:07Z'
      message: ''
      observedGeneration: 1
      reason: Progressing
      status: 'False'
      type: Stalled
    - lastTransitionTime: '2026-12-28T05:08:15Z'
      message: each copy was compared with its old volume; no member was asked for its ID, revision or hash
      observedGeneration: 1
      reason: Hibernated
      status: 'False'
      type: Verified
    evidence:
      failures: 0
      lastSampleAt: '2026-12-28T04:58:40.918174Z'
      leaderChanges: 0
      longestGap: 409ms
      minimumVoters: 3
      quorum: 2
      samples: 373
    finishedAt: '2026-12-28T05:08:16Z'
    members:
    - claims:
      - name: main-etcd-etcd-main-0
        newReclaimPolicy: Delete
        newUID: 81c6f01e-0e32-41a8-85c9-12e025b4bf8b
        newVolume: pvc-cdffac70-e914-4f98-ba4e-6e46b1f13fee
        oldReclaimPolicy: Delete
        oldUID: 0ad7bf39-012f-4951-8429-2265e92761db
        oldVolume: pvc-0ad7bf39-012f-4951-8429-2265e92761db
      copy:
        copied: '144801805'
        progressAt: '2026-12-28T04:58:01Z'
        releasedAt: '2026-12-28T05:02:21.500629Z'
        revision: 614
        total: '144801805'
      finishedAt: '2026-12-28T05:02:52Z'
      name: etcd-main-0
      oldID: 8561646caa3c99b
      oldPodUID: a6e32199-ed57-485d-abaa-7d8d8c97d10d
      oldRevision: 246
      phase: Done
      startedAt: '2026-12-28T04:57:16Z'
    - claims:
      - name: main-etcd-etcd-main-1
        newReclaimPolicy: Delete
        newUID: 6aa894ca-f4ed-4c6a-a58f-5396ff5be026
        newVolume: pvc-e579fb96-2a83-4a1a-a5c8-fe6089485f41
        oldReclaimPolicy: Delete
        oldUID: 46a63db7-02e3-4016-a3a1-31edcbcea666
        oldVolume: pvc-46a63db7-02e3-4016-a3a1-31edcbcea666
      copy:
        copied: '80801815'
        progressAt: '2026-12-28T05:03:48Z'
        releasedAt: '2026-12-28T05:05:46.845391Z'
        total: '80801815'
      finishedAt: '2026-12-28T05:06:40Z'
      name: etcd-main-1
      phase: Done
      startedAt: '2026-12-28T05:03:09Z'
    - claims:
      - name: main-etcd-etcd-main-2
        newReclaimPolicy: Delete
        newUID: d01f9326-5971-4c03-a961-f2899c5320d8
        newVolume: pvc-10f9db96-01ec-45ce-8f5f-a27a4785a3fa
        oldReclaimPolicy: Delete
        oldUID: 8180ddf7-92da-4465-a2a3-ee8b2e2509a4
        oldVolume: pvc-8180ddf7-92da-4465-a2a3-ee8b2e2509a4
      copy:
        copied: '80801815'
        progressAt: '2026-12-28T05:07:16Z'
        releasedAt: '2026-12-28T05:07:58.254579Z'
        total: '80801815'
      finishedAt: '2026-12-28T05:08:07Z'
      name: etcd-main-2
      phase: Done
      startedAt: '2026-12-28T05:06:42Z'
    message: all volumes are as requested; the cluster is hibernated, so no member was asked
    observedGeneration: 1
    phase: Succeeded
    reason: Succeeded
    startedAt: '2026-12-28T04:57:07Z'
    workload:
      etcdUID: ec5f372e-6a6e-4e2a-841f-54599744c651
      keepTemplate: true
      method: Copy
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdOpsTask
  metadata:
    creationTimestamp: '2026-12-28T05:00:09Z'
    finalizers:
    - druid.gardener.cloud/etcd-ops-task
    generation: 1
    name: presync-snapshot-hibernation-0
    namespace: shoot--d--hib
    ownerReferences:
    - apiVersion: druid.gardener.cloud/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: Etcd
      name: etcd-main
      uid: ec5f372e-6a6e-4e2a-841f-54599744c651
    resourceVersion: '7725'
    uid: 2b1ac103-fd6b-407e-b290-5c9930dc756f
  spec:
    config:
      onDemandSnapshot:
        timeoutSecondsDelta: 60
        timeoutSecondsFull: 900
        type: full
    etcdName: etcd-main
    ttlSecondsAfterFinished: 3600
  status:
    lastOperation:
      description: Snapshot created successfully
      lastUpdateTime: '2026-12-28T05:00:15Z'
      runID: 4e106a77-2387-4c0a-8351-b6be117d3110
      state: Completed
      type: Execution
    lastTransitionTime: '2026-12-28T05:00:15Z'
    startedAt: '2026-12-28T05:00:12Z'
    state: Succeeded
kind: List
