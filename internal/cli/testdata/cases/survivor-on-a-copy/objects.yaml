apiVersion: v1
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {etcdmember.github.io/claims: '{"storageClassName":"lab-expandable"}'}
    creationTimestamp: '2026-12-28T04:51:10Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 1
    labels: {gardener.cloud/role: controlplane, role: main}
    name: etcd-main
    namespace: shoot--d--ha
    resourceVersion: '20795'
    uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3
  spec:
    annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    backup:
      compression: {enabled: true, policy: gzip}
      deltaSnapshotMemoryLimit: 100Mi
      deltaSnapshotPeriod: 30s
      fullSnapshotSchedule: 23 4 * * *
      garbageCollectionPeriod: 12h0m0s
      garbageCollectionPolicy: Exponential
      port: 8080
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      store:
        container: bucket
        prefix: shoot--d--ha--uid/etcd-main
        provider: Local
        secretRef: {name: etcd-backup}
      tls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--d--ha}
        serverTLSSecretRef: {name: etcd-server-main, namespace: shoot--d--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--d--ha}
    etcd:
      clientPort: 2379
      clientUrlTls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--d--ha}
        serverTLSSecretRef: {name: etcd-server-main, namespace: shoot--d--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--d--ha}
      defragmentationSchedule: 17 3 */3 * *
      metrics: extensive
      peerUrlTls:
        serverTLSSecretRef: {name: etcd-peer-server-main, namespace: shoot--d--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-peer-bundle, namespace: shoot--d--ha}
      quota: 32Mi
      resources:
        requests: {cpu: 20m, memory: 60M}
      serverPort: 2380
      wrapperPort: 9095
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed,
      networking.gardener.cloud/to-runtime-apiserver: allowed, role: main}
    priorityClassName: shoot--d-500
    replicas: 3
    schedulingConstraints:
      topologySpreadConstraints:
      - labelSelector:
          matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
        maxSkew: 1
        minDomains: 3
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
        maxSkew: 1
        minDomains: 3
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
    storageCapacity: 1Gi
    storageClass: lab-standard
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - {lastTransitionTime: '2026-12-28T05:21:26Z', lastUpdateTime: '2026-12-28T05:22:15Z', message: At least one member is not ready, reason: NotAllMembersReady, status: 'False', type: AllMembersReady}
    - {lastTransitionTime: '2026-12-28T05:17:35Z', lastUpdateTime: '2026-12-28T05:22:15Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-28T05:21:41Z', lastUpdateTime: '2026-12-28T05:22:15Z', message: Stale snapshot leases. Not renewed in a long time, reason: BackupFailed, status: 'False', type: BackupReady}
    - {lastTransitionTime: '2026-12-28T04:56:25Z', lastUpdateTime: '2026-12-28T05:22:15Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False',
      type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-28T04:51:47Z', lastUpdateTime: '2026-12-28T05:22:15Z', message: No warning events found for PVCs used by StatefulSet shoot--d--ha/etcd-main, reason: NoWarningsFoundForDataVolumes,
      status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-28T05:21:26Z', lastUpdateTime: '2026-12-28T05:22:15Z', message: The majority of ETCD members is not ready, reason: QuorumLost, status: 'False', type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-28T04:51:43Z', runID: a2840bd7-4e56-4987-91c2-9f07a1421b29, state: Succeeded, type: Reconcile}
    members:
    - {id: 232cc1a5247341ac, lastTransitionTime: '2026-12-28T05:21:26Z', name: etcd-main-0, reason: ContainersNotReady, role: Leader, status: NotReady}
    - {id: bad1bdf82b6de2ad, lastTransitionTime: '2026-12-28T05:21:26Z', name: etcd-main-1, reason: ContainersNotReady, role: Member, status: NotReady}
    - {id: ded97a7fbcb2c51a, lastTransitionTime: '2026-12-28T05:21:26Z', name: etcd-main-2, reason: ContainersNotReady, role: Member, status: NotReady}
    observedGeneration: 1
    ready: false
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-28T04:51:42Z'
    generation: 3
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '19148'
    uid: 6becc70f-e214-48bf-9824-e591a3a2bf66
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    serviceName: etcd-main-peer
    template:
      metadata:
        annotations: {checksum/etcd-configmap: 384d0dba69fca7c7533080acea068b05e409a50803a42297a1c15798d9869540, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
        labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
          gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
          role: main}
      spec:
        containers:
        - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
            --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
          imagePullPolicy: IfNotPresent
          name: etcd
          ports:
          - {containerPort: 2380, name: server, protocol: TCP}
          - {containerPort: 2379, name: client, protocol: TCP}
          readinessProbe:
            failureThreshold: 5
            httpGet: {path: /readyz, port: 9095, scheme: HTTPS}
            initialDelaySeconds: 15
            periodSeconds: 5
            successThreshold: 1
            timeoutSeconds: 1
          resources:
            requests: {cpu: 20m, memory: 60M}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: main-etcd}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
          - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
          - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
        - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
            --store-prefix=shoot--d--ha--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
            --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
            --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
            '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
            --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=33554432]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
          - {name: STORAGE_CONTAINER, value: bucket}
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
          imagePullPolicy: IfNotPresent
          name: backup-restore
          ports:
          - {containerPort: 8080, name: server, protocol: TCP}
          resources:
            requests: {cpu: 10m, memory: 40Mi}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: main-etcd}
          - {mountPath: /var/etcd/config/, name: etcd-config-file}
          - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /home/nonroot/bucket, name: local-backup}
        dnsPolicy: ClusterFirst
        hostAliases:
        - hostnames: [etcd-main-local]
          ip: 127.0.0.1
        initContainers:
        - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
          image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
          imagePullPolicy: IfNotPresent
          name: change-backup-bucket-permissions
          resources: {}
          securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /home/nonroot/bucket, name: local-backup}
        priorityClassName: shoot--d-500
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
        serviceAccount: etcd-main
        serviceAccountName: etcd-main
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 30
        topologySpreadConstraints:
        - labelSelector:
            matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
          maxSkew: 1
          minDomains: 3
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
          maxSkew: 1
          minDomains: 3
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
        volumes:
        - configMap:
            defaultMode: 416
            items:
            - {key: etcd.conf.yaml, path: etcd.conf.yaml}
            name: etcd-main-config
          name: etcd-config-file
        - name: etcd-ca
          secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
        - name: etcd-server-tls
          secret: {defaultMode: 416, secretName: etcd-server-main}
        - name: etcd-client-tls
          secret: {defaultMode: 416, secretName: etcd-client-3c4d}
        - name: etcd-peer-ca
          secret: {defaultMode: 416, secretName: ca-etcd-peer-bundle}
        - name: etcd-peer-server-tls
          secret: {defaultMode: 416, secretName: etcd-peer-server-main}
        - name: backup-restore-ca
          secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
        - name: backup-restore-server-tls
          secret: {defaultMode: 416, secretName: etcd-server-main}
        - name: backup-restore-client-tls
          secret: {defaultMode: 416, secretName: etcd-client-3c4d}
        - hostPath: {path: /var/shoot--d-backups/ha/bucket, type: DirectoryOrCreate}
          name: local-backup
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: main-etcd}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
        storageClassName: lab-standard
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-76fc5c8644, observedGeneration: 3, replicas: 3, updateRevision: etcd-main-76fc5c8644, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 384d0dba69fca7c7533080acea068b05e409a50803a42297a1c15798d9869540, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-28T05:02:37Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: etcd-main-76fc5c8644, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed,
      networking.gardener.cloud/to-runtime-apiserver: allowed, role: main, statefulset.kubernetes.io/pod-name: etcd-main-0, topology.kubernetes.io/zone: c}
    name: etcd-main-0
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6becc70f-e214-48bf-9824-e591a3a2bf66}
    resourceVersion: '19143'
    uid: a6304b65-21d4-40cd-964d-eec674dfd556
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - {containerPort: 2380, name: server, protocol: TCP}
      - {containerPort: 2379, name: client, protocol: TCP}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /readyz, port: 9095, scheme: HTTPS}
        initialDelaySeconds: 15
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        requests: {cpu: 20m, memory: 60M}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dw5wf, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=shoot--d--ha--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=33554432]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: bucket}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dw5wf, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-0
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dw5wf, readOnly: true}
    nodeName: node3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    priorityClassName: shoot--d-500
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccount: etcd-main
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    topologySpreadConstraints:
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: main-etcd
      persistentVolumeClaim: {claimName: main-etcd-etcd-main-0}
    - configMap:
        defaultMode: 416
        items:
        - {key: etcd.conf.yaml, path: etcd.conf.yaml}
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-main}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-etcd-peer-bundle}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer-server-main}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-main}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - hostPath: {path: /var/shoot--d-backups/ha/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-dw5wf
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
    allocatedResources: {cpu: 30m, memory: '101943040'}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:02:44Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:02:51Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:49Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:49Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:02:38Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - allocatedResources: {cpu: 10m, memory: 40Mi}
      containerID: containerd://abbcd5c98d56795e772a7fc852f24ef9d63d7b7f51a41183382fa615ca26e2d2
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:7f40f5bb68f0046cb6f0b1903180267d27c447f3b1d3ce78be4d23e05786ada7
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T05:02:55Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dw5wf, readOnly: true, recursiveReadOnly: Disabled}
    - allocatedResources: {cpu: 20m, memory: 60M}
      containerID: containerd://e9084759ed2436fbffc7b12d80086916d65c2d173e9f72151db91cd3089bdabe
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:fd62d0902020b60cd9f136333e75cdbf05c38e7ae90673563fdef208c4ccedc2
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T05:02:53Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dw5wf, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.13
    hostIPs:
    - {ip: 10.78.0.13}
    initContainerStatuses:
    - containerID: containerd://d994a60f6873bd703c0a995bb73567194925fbce13e44a2063fffba9b37f2c71
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:025ad350109cf8146d60de84b0dedddf86f59fd733384f6b1518cbac00366363
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://d994a60f6873bd703c0a995bb73567194925fbce13e44a2063fffba9b37f2c71', exitCode: 0, finishedAt: '2026-12-28T05:02:47Z', reason: Completed, startedAt: '2026-12-28T05:02:47Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dw5wf, readOnly: true, recursiveReadOnly: Disabled}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.91
    podIPs:
    - {ip: 10.77.0.91}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-28T05:02:38Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 384d0dba69fca7c7533080acea068b05e409a50803a42297a1c15798d9869540, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-28T05:20:23Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '1',
      controller-revision-hash: etcd-main-76fc5c8644, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed,
      networking.gardener.cloud/to-runtime-apiserver: allowed, role: main, statefulset.kubernetes.io/pod-name: etcd-main-1, topology.kubernetes.io/zone: b}
    name: etcd-main-1
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6becc70f-e214-48bf-9824-e591a3a2bf66}
    resourceVersion: '19108'
    uid: 8771e78c-f662-4aee-9213-c5727dcf64d3
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - {containerPort: 2380, name: server, protocol: TCP}
      - {containerPort: 2379, name: client, protocol: TCP}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /readyz, port: 9095, scheme: HTTPS}
        initialDelaySeconds: 15
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        requests: {cpu: 20m, memory: 60M}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fpnwn, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=shoot--d--ha--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=33554432]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: bucket}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fpnwn, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-1
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fpnwn, readOnly: true}
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    priorityClassName: shoot--d-500
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccount: etcd-main
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    topologySpreadConstraints:
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: main-etcd
      persistentVolumeClaim: {claimName: main-etcd-etcd-main-1}
    - configMap:
        defaultMode: 416
        items:
        - {key: etcd.conf.yaml, path: etcd.conf.yaml}
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-main}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-etcd-peer-bundle}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer-server-main}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-main}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - hostPath: {path: /var/shoot--d-backups/ha/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-fpnwn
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
    allocatedResources: {cpu: 30m, memory: '101943040'}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:27Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:30Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:25Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:25Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:25Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - allocatedResources: {cpu: 10m, memory: 40Mi}
      containerID: containerd://a68ab4f4fa3e28b0b515ae0e1eb012eb010d0f52d8bc500bc1b8c24b4922b0f4
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:7f40f5bb68f0046cb6f0b1903180267d27c447f3b1d3ce78be4d23e05786ada7
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T05:20:32Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fpnwn, readOnly: true, recursiveReadOnly: Disabled}
    - allocatedResources: {cpu: 20m, memory: 60M}
      containerID: containerd://4f1f4d5f9796d435fb7f40309b524ec0f6c9de0e5a2d5fa0bdc9a96c8da14d92
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:fd62d0902020b60cd9f136333e75cdbf05c38e7ae90673563fdef208c4ccedc2
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T05:20:31Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fpnwn, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.12
    hostIPs:
    - {ip: 10.78.0.12}
    initContainerStatuses:
    - containerID: containerd://0a885f68582bd52bfc901a5b8c6ced3a2ab2fe8cd503e848345c2a559a3b19ae
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:025ad350109cf8146d60de84b0dedddf86f59fd733384f6b1518cbac00366363
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://0a885f68582bd52bfc901a5b8c6ced3a2ab2fe8cd503e848345c2a559a3b19ae', exitCode: 0, finishedAt: '2026-12-28T05:20:29Z', reason: Completed, startedAt: '2026-12-28T05:20:28Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fpnwn, readOnly: true, recursiveReadOnly: Disabled}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.203
    podIPs:
    - {ip: 10.77.0.203}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-28T05:20:25Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 384d0dba69fca7c7533080acea068b05e409a50803a42297a1c15798d9869540, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-28T05:20:24Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '2',
      controller-revision-hash: etcd-main-76fc5c8644, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed,
      networking.gardener.cloud/to-runtime-apiserver: allowed, role: main, statefulset.kubernetes.io/pod-name: etcd-main-2, topology.kubernetes.io/zone: a}
    name: etcd-main-2
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6becc70f-e214-48bf-9824-e591a3a2bf66}
    resourceVersion: '19155'
    uid: 31fec42e-5c59-4d5a-a78f-4980ba8965bf
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - {containerPort: 2380, name: server, protocol: TCP}
      - {containerPort: 2379, name: client, protocol: TCP}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /readyz, port: 9095, scheme: HTTPS}
        initialDelaySeconds: 15
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        requests: {cpu: 20m, memory: 60M}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-977wx, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=shoot--d--ha--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=33554432]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: bucket}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-977wx, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-2
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-977wx, readOnly: true}
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    priorityClassName: shoot--d-500
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccount: etcd-main
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    topologySpreadConstraints:
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: main-etcd
      persistentVolumeClaim: {claimName: main-etcd-etcd-main-2}
    - configMap:
        defaultMode: 416
        items:
        - {key: etcd.conf.yaml, path: etcd.conf.yaml}
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-main}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-etcd-peer-bundle}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer-server-main}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-main}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - hostPath: {path: /var/shoot--d-backups/ha/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-977wx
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
    allocatedResources: {cpu: 30m, memory: '101943040'}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:29Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:32Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:25Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:25Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:25Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - allocatedResources: {cpu: 10m, memory: 40Mi}
      containerID: containerd://028c4031983bc30f33e9f6bb63ceb4cba09c39aa41e16e74e5f46e638563ba91
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:7f40f5bb68f0046cb6f0b1903180267d27c447f3b1d3ce78be4d23e05786ada7
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T05:20:33Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-977wx, readOnly: true, recursiveReadOnly: Disabled}
    - allocatedResources: {cpu: 20m, memory: 60M}
      containerID: containerd://29fe1260872ddee396bfee0f604638aee972e3535e1b0935870de926da329bc7
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:fd62d0902020b60cd9f136333e75cdbf05c38e7ae90673563fdef208c4ccedc2
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T05:20:32Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-977wx, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.11
    hostIPs:
    - {ip: 10.78.0.11}
    initContainerStatuses:
    - containerID: containerd://7eda7290733785d3adfc4a2b05214d68a9352c6f75f39baa47df250409e05948
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:025ad350109cf8146d60de84b0dedddf86f59fd733384f6b1518cbac00366363
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://7eda7290733785d3adfc4a2b05214d68a9352c6f75f39baa47df250409e05948', exitCode: 0, finishedAt: '2026-12-28T05:20:31Z', reason: Completed, startedAt: '2026-12-28T05:20:31Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-977wx, readOnly: true, recursiveReadOnly: Disabled}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.204
    podIPs:
    - {ip: 10.77.0.204}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-28T05:20:25Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T04:51:14Z'
    generation: 1
    labels: {topology.kubernetes.io/zone: b}
    name: writer
    namespace: shoot--d--ha
    resourceVersion: '4237'
    uid: c19e8988-53dc-42fd-9553-37e8d7718225
  spec:
    containers:
    - command: [tool, write, 'https://etcd-main-client:2379']
      image: etcdmember.local/d/etcd:v3.5.27
      imagePullPolicy: Never
      name: w
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /c, name: c}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-jf8rx, readOnly: true}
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
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: c
      secret: {defaultMode: 420, secretName: writer}
    - name: kube-api-access-jf8rx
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T04:51:18Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T04:51:14Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T04:51:21Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T04:51:21Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T04:51:14Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - containerID: containerd://885df10384215c666528f9550964b4c91f273c53c1a22ab3c085435b6da190d9
      image: etcdmember.local/d/etcd:v3.5.27
      imageID: sha256:51595925c8e91cd951bc7c7f68ff1c1841ce4d91f0b7f8b415ed9e777ccc599d
      lastState: {}
      name: w
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-28T04:51:21Z'}
      volumeMounts:
      - {mountPath: /c, name: c}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-jf8rx, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.12
    hostIPs:
    - {ip: 10.78.0.12}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.43
    podIPs:
    - {ip: 10.77.0.43}
    qosClass: BestEffort
    resources:
      limits: {memory: 9007199254740988Ki}
    startTime: '2026-12-28T04:51:14Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes'}
    creationTimestamp: '2026-12-28T05:02:21Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: shoot--d--ha
    resourceVersion: '8674'
    uid: 9a89da7e-c8ff-47d2-ac97-940c901124a4
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-f3dce7b1-c9b2-4d6e-9d4a-ee1cf50f94c8
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:02:38Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node2,
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-28T05:20:23Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-1
    namespace: shoot--d--ha
    resourceVersion: '18707'
    uid: ac40fa93-382d-4d0e-bc39-919bdbfa5d5a
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-ac40fa93-382d-4d0e-bc39-919bdbfa5d5a
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:24Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node1,
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-28T05:20:24Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-2
    namespace: shoot--d--ha
    resourceVersion: '18711'
    uid: 90b545b4-3577-446c-83e1-3e8ab391f59b
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-90b545b4-3577-446c-83e1-3e8ab391f59b
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-28T05:20:24Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {druid.gardener.cloud/etcd-member-task: etcd-main-restore-l6qjd/fe66e1eb-5589-4df2-b188-203b8274bb6b}
    creationTimestamp: '2026-12-28T05:21:26Z'
    labels: {app.kubernetes.io/component: etcd-member-task-lock, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main}
    name: edmt-etcd-etcd-main
    namespace: shoot--d--ha
    resourceVersion: '20786'
    uid: 7f0c384b-8d8a-48c4-aefc-0a7ef623f40a
  spec: {acquireTime: '2026-12-28T05:21:26.545121Z', holderIdentity: etcdmember-controller-6c6c85bb96-m8l94_351d1c20-d752-49b3-969f-e3ab563a0c14, leaseDurationSeconds: 30, renewTime: '2026-12-28T05:22:15.453891Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-28T04:51:36Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '18553'
    uid: 3dae0b82-5ebc-4df1-b204-92c1468dac27
  spec: {holderIdentity: '232cc1a5247341ac:686797a499ffcd5b:Leader', renewTime: '2026-12-28T05:20:19.828596Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-28T04:51:36Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-1
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '18557'
    uid: c3afe4ae-33b2-4e2d-abd0-6dfc520ab5a9
  spec: {holderIdentity: 'bad1bdf82b6de2ad:686797a499ffcd5b:Member', renewTime: '2026-12-28T05:20:20.065524Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-28T04:51:36Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-2
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '18594'
    uid: 568cb1bc-c664-44e8-be35-3049251c978e
  spec: {holderIdentity: 'ded97a7fbcb2c51a:686797a499ffcd5b:Member', renewTime: '2026-12-28T05:20:20.857813Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-28T04:51:37Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '18353'
    uid: a2e3e5f5-abd9-47d6-9235-36472ec1b5e7
  spec: {holderIdentity: '2838', renewTime: '2026-12-28T05:20:03.140845Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-28T04:51:37Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '12841'
    uid: e2182499-f06b-41a4-acd1-fc9fbb1d555c
  spec: {holderIdentity: '1', renewTime: '2026-12-28T04:55:32.000000Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-0}
    creationTimestamp: '2026-12-28T04:51:12Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-0
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '3873'
    uid: 617122d5-424f-43de-8ca2-7c7df0f1c78f
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-1}
    creationTimestamp: '2026-12-28T04:51:13Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-1
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '3884'
    uid: fb5e22ea-f9d8-4ceb-9f3a-8c17697b8c76
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-2}
    creationTimestamp: '2026-12-28T04:51:14Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-2
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '3902'
    uid: 393f65cf-aec5-42e4-ba15-d8fe725a241b
  spec: {}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-28T04:51:38Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '19146'
    uid: 3d46d1a9-ec42-4ad3-8009-92dd755fd6f4
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-28T05:20:20Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
    currentHealthy: 0
    desiredHealthy: 2
    disruptionsAllowed: 0
    expectedPods: 3
    observedGeneration: 1
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-28T04:51:11Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-0
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '19834'
    uid: b559dc86-992e-4db3-9c2b-030b5d3ede8f
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    clusterID: 686797a499ffcd5b
    conditions:
    - {lastTransitionTime: '2026-12-28T05:20:47Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DBValidationFailed), etcd-main-2 (DBValidationFailed)',
      reason: QuorumLost, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-28T05:20:46Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DBValidationFailed), etcd-main-2 (DBValidationFailed)',
      reason: NotAllMembersReady, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-28T05:20:46Z', message: 'the member answers but knows no leader: its cluster may have lost its quorum', reason: NoLeader, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-28T05:02:56Z', message: 'the backup sidecar found the data valid at 2026-12-28T05:02:56Z', reason: DBValidationSucceeded, status: 'False', type: DataCorrupt}
    dbSize: 288Ki
    dbSizeInUse: 288Ki
    dbSizeQuota: 32Mi
    id: 232cc1a5247341ac
    observation: {answeredAt: '2026-12-28T05:20:46Z', clusterID: 686797a499ffcd5b, etcdStartedAt: '2026-12-28T05:02:52Z', id: 232cc1a5247341ac, logReadUntil: '2026-12-28T05:02:59.387615Z', sidecarReadAt: '2026-12-28T05:20:46Z',
      sidecarStartedAt: '2026-12-28T05:02:54Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-28T05:20:46.689846Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 2, type: Observer, version: dev}
    raft: {appliedIndex: 2873, index: 2873, term: 3}
    revision: 2872
    state: Started
    subState: Follower
    transitions:
    - {reason: ClusterScaledUp, reconstructed: true, state: New, transitionTime: '2026-12-28T04:52:17.428077Z'}
    - {reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-28T04:55:50.593127Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-28T05:02:56.272528Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-28T05:03:08.649404Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-28T05:09:28.986420Z'}
    - {reason: LostClusterLeadership, state: Started, subState: Follower, transitionTime: '2026-12-28T05:20:46.689846Z'}
    version: 3.5.27
    volume: {capacity: 1Gi, claim: main-etcd-etcd-main-0, claimUID: 9a89da7e-c8ff-47d2-ac97-940c901124a4, storageClass: lab-expandable, volume: pvc-f3dce7b1-c9b2-4d6e-9d4a-ee1cf50f94c8}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-28T04:51:12Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-1
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '19848'
    uid: 3f9ff89d-578e-49bf-8af6-20cee22907c6
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-1
  status:
    clusterID: 686797a499ffcd5b
    conditions:
    - {lastTransitionTime: '2026-12-28T05:20:47Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DBValidationFailed), etcd-main-2 (DBValidationFailed)',
      reason: QuorumLost, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-28T05:20:46Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DBValidationFailed), etcd-main-2 (DBValidationFailed)',
      reason: NotAllMembersReady, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-28T05:20:46Z', message: 'the controller can''t reach the member, so its published status may be out of date: asking etcd at https://etcd-main-1.etcd-main-peer.shoot--d--ha.svc:2379
        for its status: dial tcp 10.77.0.203:2379: connect: connection refused', reason: NotAnswering, status: Unknown, type: Ready}
    - {lastTransitionTime: '2026-12-28T05:20:32Z', message: the log of the backup sidecar has no result of its last validation, reason: NotObserved, status: Unknown, type: DataCorrupt}
    dbSize: 268Ki
    dbSizeInUse: 244Ki
    dbSizeQuota: 32Mi
    id: bad1bdf82b6de2ad
    lastRestoration: {message: 'the backup sidecar removes the member, and adds it again as a learner', reason: DataUnusable, reconstructed: true, startTime: '2026-12-28T05:21:07Z', status: InProgress,
      type: FromLeader}
    observation: {answeredAt: '2026-12-28T05:18:09Z', clusterID: 686797a499ffcd5b, etcdStartedAt: '2026-12-28T05:17:30Z', id: bad1bdf82b6de2ad, logReadUntil: '2026-12-28T05:21:22.049507Z', restorations: 1,
      sidecarReadAt: '2026-12-28T05:17:38Z', sidecarStartedAt: '2026-12-28T05:17:31Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-28T05:21:22.037585Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 2, type: Observer, version: dev}
    raft: {appliedIndex: 2633, index: 2633, term: 3}
    revision: 2615
    state: New
    transitions:
    - {reason: ClusterScaledUp, reconstructed: true, state: New, transitionTime: '2026-12-28T04:52:19.551239Z'}
    - {reason: MemberObserved, state: Started, subState: Leader, transitionTime: '2026-12-28T04:55:50.593139Z'}
    - {reason: LostClusterLeadership, state: Started, subState: Follower, transitionTime: '2026-12-28T05:09:28.986435Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-28T05:12:52.681792Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-28T05:13:08.545892Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-28T05:17:32.868521Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-28T05:17:32.971224Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2026-12-28T05:17:33.049442Z'}
    - {message: its new ID is bad1bdf82b6de2ad, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2026-12-28T05:17:33.049443Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2026-12-28T05:18:08.430005Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-28T05:20:32.771288Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-28T05:21:07.787333Z'}
    version: 3.5.27
    volume: {capacity: 1Gi, claim: main-etcd-etcd-main-1, claimUID: 96e0659a-a54f-41cf-9edf-8a3eec25113d, storageClass: lab-expandable, volume: pvc-f5bd238d-f4bf-4de2-bb91-f3b0674d1278}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-28T04:51:14Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-2
    namespace: shoot--d--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3}
    resourceVersion: '19858'
    uid: 6bc792bb-729f-40fa-803e-c9d362191010
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-2
  status:
    clusterID: 686797a499ffcd5b
    conditions:
    - {lastTransitionTime: '2026-12-28T05:20:47Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DBValidationFailed), etcd-main-2 (DBValidationFailed)',
      reason: QuorumLost, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-28T05:20:46Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DBValidationFailed), etcd-main-2 (DBValidationFailed)',
      reason: NotAllMembersReady, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-28T05:20:46Z', message: 'the controller can''t reach the member, so its published status may be out of date: asking etcd at https://etcd-main-2.etcd-main-peer.shoot--d--ha.svc:2379
        for its status: dial tcp 10.77.0.204:2379: connect: connection refused', reason: NotAnswering, status: Unknown, type: Ready}
    - {lastTransitionTime: '2026-12-28T05:20:33Z', message: the log of the backup sidecar has no result of its last validation, reason: NotObserved, status: Unknown, type: DataCorrupt}
    dbSize: 260Ki
    dbSizeInUse: 248Ki
    dbSizeQuota: 32Mi
    id: ded97a7fbcb2c51a
    lastRestoration: {message: 'the backup sidecar removes the member, and adds it again as a learner', reason: DataUnusable, reconstructed: true, startTime: '2026-12-28T05:21:10Z', status: InProgress,
      type: FromLeader}
    observation: {answeredAt: '2026-12-28T05:17:38Z', clusterID: 686797a499ffcd5b, etcdStartedAt: '2026-12-28T05:07:55Z', id: ded97a7fbcb2c51a, logReadUntil: '2026-12-28T05:21:21.315415Z', sidecarReadAt: '2026-12-28T05:08:10Z',
      sidecarStartedAt: '2026-12-28T05:07:56Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-28T05:21:22.037590Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 2, type: Observer, version: dev}
    raft: {appliedIndex: 2571, index: 2571, term: 3}
    revision: 2554
    state: New
    transitions:
    - {reason: ClusterScaledUp, reconstructed: true, state: New, transitionTime: '2026-12-28T04:52:14.925878Z'}
    - {reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-28T04:56:11.671473Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-28T05:07:57.486641Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-28T05:08:10.616655Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-28T05:20:33.969519Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-28T05:21:10.414710Z'}
    version: 3.5.27
    volume: {capacity: 1Gi, claim: main-etcd-etcd-main-2, claimUID: e66785b2-0d34-4daa-83d5-67e370f6a4e2, storageClass: lab-expandable, volume: pvc-969e3d51-ca58-4534-b791-092a6bf04451}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-28T05:15:02Z'
    generateName: etcd-main-replace-
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-replace-k5rvp
    namespace: shoot--d--ha
    resourceVersion: '17874'
    uid: 457ba47a-a2bf-44ee-87bf-6a67d1811b57
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    config:
      replace: {soak: 30s}
    desired: Run
    members:
    - {name: etcd-main-1, uid: 3f9ff89d-578e-49bf-8af6-20cee22907c6}
    notAfter: '2026-12-28T05:25:02Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    archives:
    - {createdAt: '2026-12-28T05:17:06Z', location: pvc-fe723f55-95e5-4d2e-8713-43ed1d98b84b, member: etcd-main-1, mode: RetainVolume, name: pvc-fe723f55-95e5-4d2e-8713-43ed1d98b84b, size: 1Gi, verifiedAt: '2026-12-28T05:17:06Z'}
    clusterID: 686797a499ffcd5b
    conditions:
    - {lastTransitionTime: '2026-12-28T05:18:58Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-28T05:18:58Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'False', type: Reconciling}
    - {lastTransitionTime: '2026-12-28T05:15:21Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    evidence: {failures: 2, hash: 59870db8, hashRevision: 2699, lastSampleAt: '2026-12-28T05:18:58.714191Z', leaderChanges: 0, longestGap: 1.234s, minimumVoters: 2, quorum: 2, samples: 849}
    finishedAt: '2026-12-28T05:18:58Z'
    members:
    - claims:
      - {name: main-etcd-etcd-main-1, newReclaimPolicy: Delete, newUID: 96e0659a-a54f-41cf-9edf-8a3eec25113d, newVolume: pvc-f5bd238d-f4bf-4de2-bb91-f3b0674d1278, oldReclaimPolicy: Delete, oldUID: 91dac60a-efda-4b76-8f63-71572aaf1821,
        oldVolume: pvc-fe723f55-95e5-4d2e-8713-43ed1d98b84b}
      copy: {releasedAt: '2026-12-28T05:17:24.827641Z'}
      finishedAt: '2026-12-28T05:18:44Z'
      join: {}
      name: etcd-main-1
      newID: bad1bdf82b6de2ad
      newPodUID: b0e581c7-9550-40c7-8689-dee6ea430251
      oldID: eceb0c8ed289fca9
      oldPodUID: 82439ac0-11dd-49d9-9f3d-1baa7d2e1866
      oldRevision: 2358
      phase: Done
      startedAt: '2026-12-28T05:15:57Z'
      votingSince: '2026-12-28T05:18:09Z'
    message: every member is as requested
    observedGeneration: 1
    phase: Succeeded
    reason: Succeeded
    startedAt: '2026-12-28T05:15:21Z'
    workload: {etcdUID: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3, oldSetUID: 6becc70f-e214-48bf-9824-e591a3a2bf66, updateStrategy: RollingUpdate}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-28T04:56:58Z'
    generateName: etcd-main-roll-volumes-
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-roll-volumes-tjz78
    namespace: shoot--d--ha
    resourceVersion: '14928'
    uid: c4b29655-f10f-4c39-a7ef-b2d54f6368bd
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    config:
      rollVolumes: {method: Copy, soak: 30s, storageClassName: lab-expandable}
    desired: Run
    members:
    - {name: etcd-main-0, uid: b559dc86-992e-4db3-9c2b-030b5d3ede8f}
    - {name: etcd-main-1, uid: 3f9ff89d-578e-49bf-8af6-20cee22907c6}
    - {name: etcd-main-2, uid: 6bc792bb-729f-40fa-803e-c9d362191010}
    notAfter: '2026-12-28T05:06:57Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    archives:
    - {createdAt: '2026-12-28T05:01:58Z', location: pvc-9e68d613-3b81-4fde-ad1d-bc94193405a4, member: etcd-main-0, mode: RetainVolume, name: pvc-9e68d613-3b81-4fde-ad1d-bc94193405a4, revision: 566, size: 1Gi,
      verifiedAt: '2026-12-28T05:01:58Z'}
    - {createdAt: '2026-12-28T05:07:28Z', location: pvc-99ecccb8-71f5-4df7-a1ac-3c4de31316ce, member: etcd-main-2, mode: RetainVolume, name: pvc-99ecccb8-71f5-4df7-a1ac-3c4de31316ce, revision: 1288, size: 1Gi,
      verifiedAt: '2026-12-28T05:07:28Z'}
    - {createdAt: '2026-12-28T05:12:01Z', location: pvc-ac012334-6d6d-4f7c-8193-84f3a6f7f3df, member: etcd-main-1, mode: RetainVolume, name: pvc-ac012334-6d6d-4f7c-8193-84f3a6f7f3df, revision: 1706, size: 1Gi,
      verifiedAt: '2026-12-28T05:12:01Z'}
    clusterID: 686797a499ffcd5b
    conditions:
    - {lastTransitionTime: '2026-12-28T05:14:25Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-28T05:14:25Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'False', type: Reconciling}
    - {lastTransitionTime: '2026-12-28T04:57:13Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    evidence: {failures: 0, hash: 84e9e4ae, hashRevision: 2141, lastSampleAt: '2026-12-28T05:14:25.368946Z', leaderChanges: 1, longestGap: 1m56.737s, longestUnobserved: 1m55.736s, minimumVoters: 2, quorum: 2,
      samples: 3527}
    finishedAt: '2026-12-28T05:14:25Z'
    members:
    - claims:
      - {name: main-etcd-etcd-main-0, newReclaimPolicy: Delete, newUID: 9a89da7e-c8ff-47d2-ac97-940c901124a4, newVolume: pvc-f3dce7b1-c9b2-4d6e-9d4a-ee1cf50f94c8, oldReclaimPolicy: Delete, oldUID: 9e68d613-3b81-4fde-ad1d-bc94193405a4,
        oldVolume: pvc-9e68d613-3b81-4fde-ad1d-bc94193405a4}
      copy: {copied: '144801804', progressAt: '2026-12-28T04:58:26Z', releasedAt: '2026-12-28T05:02:34.370261Z', revision: 566, total: '144801804'}
      finishedAt: '2026-12-28T05:05:07Z'
      name: etcd-main-0
      newID: 232cc1a5247341ac
      newPodUID: a6304b65-21d4-40cd-964d-eec674dfd556
      oldID: 232cc1a5247341ac
      oldPodUID: 35bde958-849a-4b17-987f-9ddd65aa8a3f
      oldRevision: 187
      phase: Done
      startedAt: '2026-12-28T04:57:22Z'
      votingSince: '2026-12-28T05:04:28Z'
    - claims:
      - {name: main-etcd-etcd-main-1, newReclaimPolicy: Delete, newUID: 91dac60a-efda-4b76-8f63-71572aaf1821, newVolume: pvc-fe723f55-95e5-4d2e-8713-43ed1d98b84b, oldReclaimPolicy: Delete, oldUID: ac012334-6d6d-4f7c-8193-84f3a6f7f3df,
        oldVolume: pvc-ac012334-6d6d-4f7c-8193-84f3a6f7f3df}
      copy: {copied: '144801804', progressAt: '2026-12-28T05:09:17Z', releasedAt: '2026-12-28T05:12:42.281950Z', revision: 1706, total: '144801804'}
      finishedAt: '2026-12-28T05:13:56Z'
      name: etcd-main-1
      newID: eceb0c8ed289fca9
      newPodUID: 82439ac0-11dd-49d9-9f3d-1baa7d2e1866
      oldID: eceb0c8ed289fca9
      oldPodUID: bb93cebc-2ebb-4f02-8cae-54943b48da94
      oldRevision: 1531
      phase: Done
      startedAt: '2026-12-28T05:08:52Z'
      votingSince: '2026-12-28T05:13:16Z'
    - claims:
      - {name: main-etcd-etcd-main-2, newReclaimPolicy: Delete, newUID: e66785b2-0d34-4daa-83d5-67e370f6a4e2, newVolume: pvc-969e3d51-ca58-4534-b791-092a6bf04451, oldReclaimPolicy: Delete, oldUID: 99ecccb8-71f5-4df7-a1ac-3c4de31316ce,
        oldVolume: pvc-99ecccb8-71f5-4df7-a1ac-3c4de31316ce}
      copy: {copied: '144801804', progressAt: '2026-12-28T05:06:41Z', releasedAt: '2026-12-28T05:07:48.631317Z', revision: 1288, total: '144801804'}
      finishedAt: '2026-12-28T05:08:50Z'
      name: etcd-main-2
      newID: ded97a7fbcb2c51a
      newPodUID: 18529ef6-928c-4c41-95e8-b60a3c806975
      oldID: ded97a7fbcb2c51a
      oldPodUID: 8cf8ee1b-e696-4db7-9b04-ec7c3a762bc7
      oldRevision: 1107
      phase: Done
      startedAt: '2026-12-28T05:05:15Z'
      votingSince: '2026-12-28T05:08:17Z'
    message: every member is as requested
    observedGeneration: 1
    phase: Succeeded
    reason: Succeeded
    startedAt: '2026-12-28T04:57:13Z'
    workload: {etcdUID: 6cf3d6aa-7531-4178-9987-3c3acad4c1e3, keepTemplate: true, method: Copy}
kind: List
metadata: {resourceVersion: ''}
