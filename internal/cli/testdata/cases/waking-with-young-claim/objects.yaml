apiVersion: v1
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {etcdmember.github.io/claims: '{"storageClassName":"lab-expandable"}'}
    creationTimestamp: '2026-12-29T07:01:00Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 4
    labels: {gardener.cloud/role: controlplane, role: main}
    name: etcd-main
    namespace: b
    uid: e552c3a0-0a19-4d76-9b9a-3d6e816cb332
  spec:
    backup:
      compression: {enabled: true, policy: gzip}
      deltaSnapshotMemoryLimit: 100Mi
      deltaSnapshotPeriod: 30s
      fullSnapshotSchedule: 0 2 * * *
      garbageCollectionPeriod: 12h
      garbageCollectionPolicy: Exponential
      port: 8080
      resources:
        requests: {cpu: 20m, memory: 50Mi}
      snapshotCompaction:
        resources:
          requests: {cpu: 20m, memory: 50Mi}
      store:
        container: bucket-b
        prefix: b/etcd-main
        provider: Local
        secretRef: {name: etcd-backup}
      tls:
        clientTLSSecretRef: {name: etcd-client}
        serverTLSSecretRef: {name: etcd-srv}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd}
    etcd:
      clientUrlTls:
        clientTLSSecretRef: {name: etcd-client}
        serverTLSSecretRef: {name: etcd-srv}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd}
      defragmentationSchedule: 0 3 * * *
      metrics: basic
      peerUrlTls:
        serverTLSSecretRef: {name: etcd-peer}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-peer}
      quota: 32Mi
      resources:
        requests: {cpu: 100m, memory: 50Mi}
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
    replicas: 1
    schedulingConstraints:
      topologySpreadConstraints:
      - labelSelector:
          matchLabels: {role: main}
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
    sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
    storageCapacity: 400Mi
    storageClass: lab-standard
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - {lastTransitionTime: '2026-12-29T07:05:14Z', lastUpdateTime: '2026-12-29T07:05:28Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
    - {lastTransitionTime: '2026-12-29T07:05:27Z', lastUpdateTime: '2026-12-29T07:05:28Z', message: At least one member is not yet updated, reason: NotAllMembersUpdated, status: 'False', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-29T07:05:01Z', lastUpdateTime: '2026-12-29T07:05:28Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
    - {lastTransitionTime: '2026-12-29T07:05:14Z', lastUpdateTime: '2026-12-29T07:05:28Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False',
      type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-29T07:01:01Z', lastUpdateTime: '2026-12-29T07:05:28Z', message: No warning events found for PVCs used by StatefulSet b/etcd-main, reason: NoWarningsFoundForDataVolumes,
      status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-29T07:03:06Z', lastUpdateTime: '2026-12-29T07:03:06Z', message: Compaction job b/etcd-main-compactor completed with state CompletionsReached, reason: None, status: 'True',
      type: LastSnapshotCompactionSucceeded}
    - {lastTransitionTime: '2026-12-29T07:05:14Z', lastUpdateTime: '2026-12-29T07:05:28Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-29T07:05:28Z', runID: 8a3f7904-ccc8-438a-88dc-154220e436a7, state: Succeeded, type: Reconcile}
    members:
    - {id: 8e9e05c52164694d, lastTransitionTime: '2026-12-29T07:05:27Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    observedGeneration: 4
    ready: false
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-29T07:03:00Z'
    generation: 4
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: b
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: e552c3a0-0a19-4d76-9b9a-3d6e816cb332}
    uid: c8840791-b7da-417f-8130-57bb3ed30b64
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    serviceName: etcd-main-peer
    template:
      metadata:
        annotations: {checksum/etcd-configmap: 897fd0997c5150d5bc22327ca628e28f697acaaf7e4cce66ae6f4a15e69b0992}
        labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
          gardener.cloud/role: controlplane, role: main}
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
            requests: {cpu: 100m, memory: 50Mi}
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
            --store-prefix=b/etcd-main, --schedule=0 2 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
            --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 3 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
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
          - {name: STORAGE_CONTAINER, value: bucket-b}
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
          imagePullPolicy: IfNotPresent
          name: backup-restore
          ports:
          - {containerPort: 8080, name: server, protocol: TCP}
          resources:
            requests: {cpu: 20m, memory: 50Mi}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: main-etcd}
          - {mountPath: /var/etcd/config/, name: etcd-config-file}
          - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /home/nonroot/bucket-b, name: local-backup}
        dnsPolicy: ClusterFirst
        hostAliases:
        - hostnames: [etcd-main-local]
          ip: 127.0.0.1
        initContainers:
        - command: [chown, -R, '65532:65532', /home/nonroot/bucket-b]
          image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
          imagePullPolicy: IfNotPresent
          name: change-backup-bucket-permissions
          resources: {}
          securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /home/nonroot/bucket-b, name: local-backup}
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
        serviceAccount: etcd-main
        serviceAccountName: etcd-main
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 30
        topologySpreadConstraints:
        - labelSelector:
            matchLabels: {role: main}
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        volumes:
        - configMap:
            defaultMode: 416
            items:
            - {key: etcd.conf.yaml, path: etcd.conf.yaml}
            name: etcd-main-config
          name: etcd-config-file
        - name: etcd-ca
          secret: {defaultMode: 416, secretName: ca-etcd}
        - name: etcd-server-tls
          secret: {defaultMode: 416, secretName: etcd-srv}
        - name: etcd-client-tls
          secret: {defaultMode: 416, secretName: etcd-client}
        - name: etcd-peer-ca
          secret: {defaultMode: 416, secretName: ca-peer}
        - name: etcd-peer-server-tls
          secret: {defaultMode: 416, secretName: etcd-peer}
        - name: backup-restore-ca
          secret: {defaultMode: 416, secretName: ca-etcd}
        - name: backup-restore-server-tls
          secret: {defaultMode: 416, secretName: etcd-srv}
        - name: backup-restore-client-tls
          secret: {defaultMode: 416, secretName: etcd-client}
        - hostPath: {path: /var/druid-backups/bucket-b, type: DirectoryOrCreate}
          name: local-backup
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: main-etcd}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 400Mi}
        storageClassName: lab-standard
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 0, collisionCount: 0, currentRevision: etcd-main-644dbdd484, observedGeneration: 4, replicas: 1, updateRevision: etcd-main-7b988c8b87, updatedReplicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 897fd0997c5150d5bc22327ca628e28f697acaaf7e4cce66ae6f4a15e69b0992}
    creationTimestamp: '2026-12-29T07:05:27Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: etcd-main-7b988c8b87, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-0, topology.kubernetes.io/zone: b}
    name: etcd-main-0
    namespace: b
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: c8840791-b7da-417f-8130-57bb3ed30b64}
    uid: d844fb61-fc3e-4ddb-bcde-30d0bfad83fa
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
        requests: {cpu: 100m, memory: 50Mi}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-cfwhg, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=b/etcd-main, --schedule=0 2 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 3 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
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
      - {name: STORAGE_CONTAINER, value: bucket-b}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 20m, memory: 50Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket-b, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-cfwhg, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-0
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket-b]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket-b, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-cfwhg, readOnly: true}
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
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
        matchLabels: {role: main}
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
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
      secret: {defaultMode: 416, secretName: ca-etcd}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: etcd-srv}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: etcd-client}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-peer}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-srv}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client}
    - hostPath: {path: /var/druid-backups/bucket-b, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-cfwhg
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
    allocatedResources: {cpu: 120m, memory: 100Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:05:28Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:05:29Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:05:27Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:05:27Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:05:27Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T07:05:29Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T07:05:29Z'}
    hostIP: 10.78.0.12
    hostIPs:
    - {ip: 10.78.0.12}
    initContainerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://e23e15fdff7ef579a813c56e35bff022fb0c59d4aa471df4a66d225f989d58ef', exitCode: 0, finishedAt: '2026-12-29T07:05:28Z', reason: Completed, startedAt: '2026-12-29T07:05:28Z'}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.67
    podIPs:
    - {ip: 10.77.0.67}
    qosClass: Burstable
    resources:
      requests: {cpu: 120m, memory: 100Mi}
    startTime: '2026-12-29T07:05:27Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {}
    creationTimestamp: '2026-12-29T07:01:00Z'
    generation: 1
    labels: {topology.kubernetes.io/zone: a}
    name: writer
    namespace: b
    uid: a43895ed-f839-427e-a1f2-053861d5e272
  spec:
    automountServiceAccountToken: false
    containers:
    - env:
      - {name: EP, value: 'https://etcd-main-client.b.svc:2379'}
      image: etcdmember.local/writer:dev
      imagePullPolicy: IfNotPresent
      name: w
      resources:
        requests: {cpu: 50m}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /tls, name: t}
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
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: t
      secret: {defaultMode: 420, secretName: writer}
  status:
    allocatedResources: {cpu: 50m}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:01:02Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:01:00Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:01:02Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:01:02Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:01:00Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: etcdmember.local/writer:dev
      lastState: {}
      name: w
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T07:01:02Z'}
    hostIP: 10.78.0.11
    hostIPs:
    - {ip: 10.78.0.11}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.57
    podIPs:
    - {ip: 10.77.0.57}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 50m}
    startTime: '2026-12-29T07:01:00Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/filled: '{"volume":"pvc-c4b14cd1-85e8-4308-bea0-2204a9be420b","task":"etcd-main-roll-volumes-zt9rb","since":"2026-12-29T07:03:29Z"}', pv.kubernetes.io/bind-completed: 'yes',
      volume.kubernetes.io/selected-node: node2}
    creationTimestamp: '2026-12-29T07:05:25Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: b
    uid: b57ea285-9d0f-44c6-9784-58a64a6dbeeb
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 400Mi}
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-c4b14cd1-85e8-4308-bea0-2204a9be420b
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 400Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T07:05:27Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-29T07:01:01Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: b
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: e552c3a0-0a19-4d76-9b9a-3d6e816cb332}
    uid: f19cb7cc-c6f1-47d0-89de-ed0e8fbdceaa
  spec: {holderIdentity: '8e9e05c52164694d:cdf818194e3a8c32:Leader', renewTime: '2026-12-29T07:05:11.477979Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-29T07:01:01Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: b
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: e552c3a0-0a19-4d76-9b9a-3d6e816cb332}
    uid: a88b8df6-9b5f-458d-815e-86fffcd12900
  spec: {holderIdentity: '124', renewTime: '2026-12-29T07:04:51.455126Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-29T07:01:01Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: b
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: e552c3a0-0a19-4d76-9b9a-3d6e816cb332}
    uid: 35ad20c5-a407-4379-86d4-63adbf99efff
  spec: {holderIdentity: '149', renewTime: '2026-12-29T07:05:04.258169Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-0}
    creationTimestamp: '2026-12-29T07:05:27Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-0
    namespace: b
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: e552c3a0-0a19-4d76-9b9a-3d6e816cb332}
    uid: a04716e0-a9ef-4807-9bf5-992276a64dc8
  spec: {}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-29T07:01:01Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: b
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: e552c3a0-0a19-4d76-9b9a-3d6e816cb332}
    uid: 558f5b52-1c36-413f-93d2-63405a0e62ba
  spec:
    minAvailable: 0
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-29T07:05:14Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
    currentHealthy: 0
    desiredHealthy: 0
    disruptionsAllowed: 0
    expectedPods: 1
    observedGeneration: 1
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-29T07:05:27Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-0
    namespace: b
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: e552c3a0-0a19-4d76-9b9a-3d6e816cb332}
    uid: dde76218-5e64-4aad-968e-689d18112ddf
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    conditions:
    - {lastTransitionTime: '2026-12-29T07:05:27Z', message: '0 of 1 desired members are healthy voters, quorum is 1; the others: etcd-main-0 (NeverPublished)', reason: MembersUnknown, status: Unknown, type: ClusterReady}
    - {lastTransitionTime: '2026-12-29T07:05:27Z', message: '0 of 1 desired members are healthy voters, quorum is 1; the others: etcd-main-0 (NeverPublished)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T07:05:19Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-c4b14cd1-85e8-4308-bea0-2204a9be420b
    uid: fdebf39b-6dfc-490b-a6b7-c925f3a59936
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 400Mi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-0, namespace: b, resourceVersion: '9638', uid: b57ea285-9d0f-44c6-9784-58a64a6dbeeb}
    local: {path: /lab/run/volumes/pvc-c4b14cd1-85e8-4308-bea0-2204a9be420b}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node2]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: lab-expandable
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-29T07:05:25Z', phase: Bound}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0'}
    creationTimestamp: '2026-12-29T06:12:18Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node1, kubernetes.io/os: linux, topology.kubernetes.io/zone: a}
    name: node1
    uid: e075d018-4192-4637-9c36-1a38f1b26f9f
  spec: {}
  status:
    addresses:
    - {address: 10.78.0.11, type: InternalIP}
    - {address: node1, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-29T07:05:00Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T07:05:00Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T07:05:00Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T07:05:00Z', lastTransitionTime: '2026-12-29T06:12:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    daemonEndpoints:
      kubeletEndpoint: {Port: 10250}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0'}
    creationTimestamp: '2026-12-29T06:12:17Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node2, kubernetes.io/os: linux, topology.kubernetes.io/zone: b}
    name: node2
    uid: 80b3cb9c-412d-42a5-928d-3dc5b03fe258
  spec: {}
  status:
    addresses:
    - {address: 10.78.0.12, type: InternalIP}
    - {address: node2, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-29T07:03:59Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T07:03:59Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T07:03:59Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T07:03:59Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    daemonEndpoints:
      kubeletEndpoint: {Port: 10250}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0'}
    creationTimestamp: '2026-12-29T06:12:18Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node3, kubernetes.io/os: linux, topology.kubernetes.io/zone: c}
    name: node3
    uid: 0105c42b-fd2e-4cab-877e-68f7454c0630
  spec: {}
  status:
    addresses:
    - {address: 10.78.0.13, type: InternalIP}
    - {address: node3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-29T07:05:32Z', lastTransitionTime: '2026-12-29T06:55:20Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T07:05:32Z', lastTransitionTime: '2026-12-29T06:55:20Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T07:05:32Z', lastTransitionTime: '2026-12-29T06:55:20Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T07:05:32Z', lastTransitionTime: '2026-12-29T06:55:20Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    daemonEndpoints:
      kubeletEndpoint: {Port: 10250}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
kind: List
