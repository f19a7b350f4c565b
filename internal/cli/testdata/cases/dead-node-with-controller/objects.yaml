apiVersion: v1
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {etcdmember.github.io/claims: '{"storageClassName":"lab-expandable","size":"500Mi"}'}
    creationTimestamp: '2026-12-29T06:32:47Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 2
    labels: {gardener.cloud/role: controlplane, role: main}
    name: etcd-main
    namespace: a
    uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303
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
        container: bucket-a
        prefix: a/etcd-main
        provider: Local
        secretRef: {name: etcd-backup}
      tls:
        clientTLSSecretRef: {name: etcd-client2}
        serverTLSSecretRef: {name: etcd-srv}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd}
    etcd:
      clientUrlTls:
        clientTLSSecretRef: {name: etcd-client2}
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
    replicas: 3
    schedulingConstraints:
      topologySpreadConstraints:
      - labelSelector:
          matchLabels: {role: main}
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
    sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
    storageCapacity: 1Gi
    storageClass: lab-standard
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - {lastTransitionTime: '2026-12-29T06:53:04Z', lastUpdateTime: '2026-12-29T06:53:04Z', message: At least one member is not ready, reason: NotAllMembersReady, status: 'False', type: AllMembersReady}
    - {lastTransitionTime: '2026-12-29T06:50:17Z', lastUpdateTime: '2026-12-29T06:53:04Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-29T06:50:48Z', lastUpdateTime: '2026-12-29T06:53:04Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
    - {lastTransitionTime: '2026-12-29T06:35:49Z', lastUpdateTime: '2026-12-29T06:53:04Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False',
      type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-29T06:32:54Z', lastUpdateTime: '2026-12-29T06:53:04Z', message: No warning events found for PVCs used by StatefulSet a/etcd-main, reason: NoWarningsFoundForDataVolumes,
      status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-29T06:50:17Z', lastUpdateTime: '2026-12-29T06:53:04Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-29T06:50:17Z', runID: da54d06c-2310-43a3-8f4b-dd36804249be, state: Succeeded, type: Reconcile}
    members:
    - {id: 96dc11d71005c11d, lastTransitionTime: '2026-12-29T06:50:17Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: 420159cda1aa95c0, lastTransitionTime: '2026-12-29T06:53:04Z', name: etcd-main-1, reason: LeaseExpired, role: Leader, status: Unknown}
    - {id: 42c49194ed0f7c8b, lastTransitionTime: '2026-12-29T06:50:17Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
    observedGeneration: 2
    ready: false
    readyReplicas: 2
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-29T06:32:53Z'
    generation: 6
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: 6ba016b0-ee8a-44a4-a76f-ef4454842ca7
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
        annotations: {checksum/etcd-configmap: b78ed0a03a74afdefb486ddd071bec2738681646f00ff8ad3c6a2b52b855ec16}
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
            --store-prefix=a/etcd-main, --schedule=0 2 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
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
          - {name: STORAGE_CONTAINER, value: bucket-a}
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
          - {mountPath: /home/nonroot/bucket-a, name: local-backup}
        dnsPolicy: ClusterFirst
        hostAliases:
        - hostnames: [etcd-main-local]
          ip: 127.0.0.1
        initContainers:
        - command: [chown, -R, '65532:65532', /home/nonroot/bucket-a]
          image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
          imagePullPolicy: IfNotPresent
          name: change-backup-bucket-permissions
          resources: {}
          securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /home/nonroot/bucket-a, name: local-backup}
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
          secret: {defaultMode: 416, secretName: etcd-client2}
        - name: etcd-peer-ca
          secret: {defaultMode: 416, secretName: ca-peer}
        - name: etcd-peer-server-tls
          secret: {defaultMode: 416, secretName: etcd-peer}
        - name: backup-restore-ca
          secret: {defaultMode: 416, secretName: ca-etcd}
        - name: backup-restore-server-tls
          secret: {defaultMode: 416, secretName: etcd-srv}
        - name: backup-restore-client-tls
          secret: {defaultMode: 416, secretName: etcd-client2}
        - hostPath: {path: /var/druid-backups/bucket-a, type: DirectoryOrCreate}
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
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-7f79c748cb, observedGeneration: 6, readyReplicas: 2, replicas: 3, updateRevision: etcd-main-7f79c748cb,
    updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b78ed0a03a74afdefb486ddd071bec2738681646f00ff8ad3c6a2b52b855ec16}
    creationTimestamp: '2026-12-29T06:48:35Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: etcd-main-7f79c748cb, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-0, topology.kubernetes.io/zone: b}
    name: etcd-main-0
    namespace: a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6ba016b0-ee8a-44a4-a76f-ef4454842ca7}
    uid: 0335e37a-091b-4277-91bd-9e9dbb5879d1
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-9lqr2, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=a/etcd-main, --schedule=0 2 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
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
      - {name: STORAGE_CONTAINER, value: bucket-a}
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
      - {mountPath: /home/nonroot/bucket-a, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-9lqr2, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-0
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket-a]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket-a, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-9lqr2, readOnly: true}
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
      secret: {defaultMode: 416, secretName: etcd-client2}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-peer}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-srv}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client2}
    - hostPath: {path: /var/druid-backups/bucket-a, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-9lqr2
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:38Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:42Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:50:01Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:50:01Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:35Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:48:45Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:48:43Z'}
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
        terminated: {containerID: 'containerd://10e2e7fa8c52dcc67abdb3d68926fb75294e410cc2f3a72ce4f08586e9e6ccb1', exitCode: 0, finishedAt: '2026-12-29T06:48:40Z', reason: Completed, startedAt: '2026-12-29T06:48:40Z'}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.37
    podIPs:
    - {ip: 10.77.0.37}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 120m, memory: 100Mi}
    startTime: '2026-12-29T06:48:35Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b78ed0a03a74afdefb486ddd071bec2738681646f00ff8ad3c6a2b52b855ec16}
    creationTimestamp: '2026-12-29T06:48:35Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '1',
      controller-revision-hash: etcd-main-7f79c748cb, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-1, topology.kubernetes.io/zone: c}
    name: etcd-main-1
    namespace: a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6ba016b0-ee8a-44a4-a76f-ef4454842ca7}
    uid: 11a5435a-1423-4803-b7bb-871009777d90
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-jc6mn, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=a/etcd-main, --schedule=0 2 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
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
      - {name: STORAGE_CONTAINER, value: bucket-a}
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
      - {mountPath: /home/nonroot/bucket-a, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-jc6mn, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-1
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket-a]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket-a, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-jc6mn, readOnly: true}
    nodeName: node3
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
      persistentVolumeClaim: {claimName: main-etcd-etcd-main-1}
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
      secret: {defaultMode: 416, secretName: etcd-client2}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-peer}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-srv}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client2}
    - hostPath: {path: /var/druid-backups/bucket-a, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-jc6mn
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:39Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:43Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:52:55Z', observedGeneration: 1, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:50:02Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:36Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:48:46Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:48:44Z'}
    hostIP: 10.78.0.13
    hostIPs:
    - {ip: 10.78.0.13}
    initContainerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://7eff98bda281c2ed876a30dee6605db005a49c2c0573645054ecff1c1a79b17c', exitCode: 0, finishedAt: '2026-12-29T06:48:41Z', reason: Completed, startedAt: '2026-12-29T06:48:41Z'}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.36
    podIPs:
    - {ip: 10.77.0.36}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 120m, memory: 100Mi}
    startTime: '2026-12-29T06:48:36Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b78ed0a03a74afdefb486ddd071bec2738681646f00ff8ad3c6a2b52b855ec16}
    creationTimestamp: '2026-12-29T06:48:35Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '2',
      controller-revision-hash: etcd-main-7f79c748cb, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-2, topology.kubernetes.io/zone: a}
    name: etcd-main-2
    namespace: a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6ba016b0-ee8a-44a4-a76f-ef4454842ca7}
    uid: 5e509db5-6dbb-4fd4-9edd-a0fe234d6556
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-7z22z, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=a/etcd-main, --schedule=0 2 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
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
      - {name: STORAGE_CONTAINER, value: bucket-a}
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
      - {mountPath: /home/nonroot/bucket-a, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-7z22z, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-2
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket-a]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket-a, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-7z22z, readOnly: true}
    nodeName: node1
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
      persistentVolumeClaim: {claimName: main-etcd-etcd-main-2}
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
      secret: {defaultMode: 416, secretName: etcd-client2}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-peer}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-srv}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client2}
    - hostPath: {path: /var/druid-backups/bucket-a, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-7z22z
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:38Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:41Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:50:05Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:50:05Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:35Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:48:44Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:48:42Z'}
    hostIP: 10.78.0.11
    hostIPs:
    - {ip: 10.78.0.11}
    initContainerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://735c18312b9dc29307df6a26248e0ff22a14b6fbbfbefb4e38f7371207d9b5aa', exitCode: 0, finishedAt: '2026-12-29T06:48:39Z', reason: Completed, startedAt: '2026-12-29T06:48:39Z'}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.35
    podIPs:
    - {ip: 10.77.0.35}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 120m, memory: 100Mi}
    startTime: '2026-12-29T06:48:35Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {}
    creationTimestamp: '2026-12-29T06:32:48Z'
    generation: 1
    labels: {topology.kubernetes.io/zone: a}
    name: writer
    namespace: a
    uid: 3404cd8a-91e1-41b4-863f-6edfa6dabbf2
  spec:
    automountServiceAccountToken: false
    containers:
    - env:
      - {name: EP, value: 'https://etcd-main-client.a.svc:2379'}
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:33:00Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:32:49Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:33:13Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:33:13Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:32:49Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: etcdmember.local/writer:dev
      lastState: {}
      name: w
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:33:13Z'}
    hostIP: 10.78.0.11
    hostIPs:
    - {ip: 10.78.0.11}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.3
    podIPs:
    - {ip: 10.77.0.3}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 50m}
    startTime: '2026-12-29T06:32:49Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/restored-by: etcd-main-restore-dvzjw, pv.kubernetes.io/bind-completed: 'yes', volume.kubernetes.io/selected-node: node2}
    creationTimestamp: '2026-12-29T06:48:33Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: a
    uid: ee5baa5a-5b32-4dff-b932-5238d93308fd
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 500Mi}
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-9661f1af-2902-4853-8638-bd77a1c14126
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 500Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:35Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/restored-by: etcd-main-restore-dvzjw, pv.kubernetes.io/bind-completed: 'yes', volume.kubernetes.io/selected-node: node3}
    creationTimestamp: '2026-12-29T06:48:33Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-1
    namespace: a
    uid: 6e267e79-ffd3-466d-92e2-57866fa10230
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 500Mi}
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-de22b0b6-3fee-4ae3-bdec-2c6ec0a9e219
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 500Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:36Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/restored-by: etcd-main-restore-dvzjw, pv.kubernetes.io/bind-completed: 'yes', volume.kubernetes.io/selected-node: node1}
    creationTimestamp: '2026-12-29T06:48:34Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-2
    namespace: a
    uid: c7735919-ee0b-4d31-a889-64fe74b22fd0
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 500Mi}
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-cfaa8b1c-17e7-4f10-b01d-e6e638d0ed4b
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 500Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:48:35Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-29T06:32:52Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: 18e1ddbb-515c-4615-b122-49d487d9f98d
  spec: {holderIdentity: '96dc11d71005c11d:feaba35c24ba8ebe:Member', renewTime: '2026-12-29T06:53:02.785065Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-29T06:32:52Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-1
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: 2e2a1b51-7506-4832-9e2d-322fe764100a
  spec: {holderIdentity: '420159cda1aa95c0:feaba35c24ba8ebe:Leader', renewTime: '2026-12-29T06:52:03.341610Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-29T06:32:52Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-2
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: c5566445-048c-4a9e-980e-e98c285b3eec
  spec: {holderIdentity: '42c49194ed0f7c8b:feaba35c24ba8ebe:Leader', renewTime: '2026-12-29T06:52:55.959428Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-29T06:32:52Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: c8e29da9-adee-470c-a537-52fa763e8c39
  spec: {holderIdentity: '1000001462', renewTime: '2026-12-29T06:52:45.351062Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-29T06:32:52Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: f2662fbd-86c9-46a7-84fa-54752698a4bd
  spec: {holderIdentity: '1000001217', renewTime: '2026-12-29T06:50:06.765847Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-0}
    creationTimestamp: '2026-12-29T06:32:49Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-0
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: eada87ca-91ea-4007-8116-3f8512d2564f
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-1}
    creationTimestamp: '2026-12-29T06:32:50Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-1
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: 78212cc6-fee3-4bed-9c98-bfc9879659a8
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-2}
    creationTimestamp: '2026-12-29T06:32:51Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-2
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: 01e8aab5-dd68-499a-ae99-723d58c1a0b8
  spec: {}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-29T06:32:52Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: 7b5ae0c4-87b6-49d5-9c1a-f3b1a7e4003d
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-29T06:52:55Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
    currentHealthy: 2
    desiredHealthy: 2
    disruptionsAllowed: 0
    expectedPods: 3
    observedGeneration: 1
- apiVersion: v1
  count: 14
  eventTime: null
  firstTimestamp: '2026-12-29T06:48:58Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-0, namespace: a, resourceVersion: '4882', uid: 0335e37a-091b-4277-91bd-9e9dbb5879d1}
  kind: Event
  lastTimestamp: '2026-12-29T06:49:56Z'
  message: 'Readiness probe failed: Get "https://10.77.0.37:9095/readyz": dial tcp 10.77.0.37:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-29T06:48:58Z', name: etcd-main-0.18f5a6b8aa82ae86, namespace: a, uid: 5251e234-e31a-4fe8-bc64-c0e094b68264}
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node2
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: v1
  count: 13
  eventTime: null
  firstTimestamp: '2026-12-29T06:49:02Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-1, namespace: a, resourceVersion: '4894', uid: 11a5435a-1423-4803-b7bb-871009777d90}
  kind: Event
  lastTimestamp: '2026-12-29T06:49:57Z'
  message: 'Readiness probe failed: Get "https://10.77.0.36:9095/readyz": dial tcp 10.77.0.36:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-29T06:49:02Z', name: etcd-main-1.18f5a6b9ade43ece, namespace: a, uid: 0ce0b3fa-16be-4873-8cf4-fcb7e9891367}
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node3
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: '2026-12-29T06:52:55Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: etcd-main-1, namespace: a, resourceVersion: '5150', uid: 11a5435a-1423-4803-b7bb-871009777d90}
  kind: Event
  lastTimestamp: '2026-12-29T06:52:55Z'
  message: Node is not ready
  metadata: {creationTimestamp: '2026-12-29T06:52:55Z', name: etcd-main-1.18f5a6efef58b984, namespace: a, uid: 3f85e033-01a8-4304-b9a1-b9337896d77c}
  reason: NodeNotReady
  reportingComponent: node-controller
  reportingInstance: ''
  source: {component: node-controller}
  type: Warning
- apiVersion: v1
  count: 16
  eventTime: null
  firstTimestamp: '2026-12-29T06:49:01Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-2, namespace: a, resourceVersion: '4887', uid: 5e509db5-6dbb-4fd4-9edd-a0fe234d6556}
  kind: Event
  lastTimestamp: '2026-12-29T06:50:00Z'
  message: 'Readiness probe failed: Get "https://10.77.0.35:9095/readyz": dial tcp 10.77.0.35:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-29T06:49:01Z', name: etcd-main-2.18f5a6b95808be60, namespace: a, uid: 9818d680-dcdc-4ac5-9103-cf99b1cbad09}
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node1
  source: {component: kubelet, host: node1}
  type: Warning
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-29T06:32:48Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-0
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: fa9603cc-3659-43ac-8add-1cdacedcdc9a
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    clusterID: feaba35c24ba8ebe
    conditions:
    - {lastTransitionTime: '2026-12-29T06:50:04Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-29T06:52:40Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-29T06:50:03Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-29T06:49:20Z', message: 'the backup sidecar found the data valid at 2026-12-29T06:49:20Z', reason: DBValidationSucceeded, status: 'False', type: DataCorrupt}
    dbSize: 1152Ki
    dbSizeInUse: 652Ki
    dbSizeQuota: 32Mi
    id: 96dc11d71005c11d
    lastDefragmentation: {endTime: '2026-12-29T06:51:48Z', finalDBSize: 1152Ki, initialDBSize: 31004Ki, message: it took 21ms, reconstructed: true, startTime: '2026-12-29T06:51:48Z', status: Succeeded}
    lastRestoration: {endTime: '2026-12-29T06:50:03Z', message: 'EtcdMemberTask etcd-main-restore-dvzjw restored the data of etcd-main-0: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-29T06:47:04Z', status: Succeeded, type: FromSnapshot, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-29T06:51:48Z', clusterID: feaba35c24ba8ebe, defragmentationMilliseconds: 20, defragmentations: 1, etcdStartedAt: '2026-12-29T06:48:43Z', id: 96dc11d71005c11d, logReadUntil: '2026-12-29T06:50:01.547927Z',
      sidecarReadAt: '2026-12-29T06:51:48Z', sidecarStartedAt: '2026-12-29T06:48:44Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-29T06:51:48.953162Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 3, type: Observer, version: dev}
    raft: {appliedIndex: 311, index: 311, term: 3}
    revision: 1000001355
    state: Started
    subState: Follower
    transitions:
    - {message: initial member of a new cluster, reason: ClusterScaledUp, reconstructed: true, state: New, transitionTime: '2026-12-29T06:33:44.825524Z'}
    - {reason: ClusterFounded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:35:41.840360Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-29T06:37:17.473137Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:37:35.906442Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-29T06:38:47.564156Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-29T06:39:38.463979Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:39:53.144454Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-29T06:42:36.280468Z'}
    - {reason: LostClusterLeadership, state: Started, subState: Follower, transitionTime: '2026-12-29T06:46:18.051911Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-29T06:48:45.963812Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-29T06:48:45.963813Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-dvzjw restored the data of etcd-main-0: writes that it did not have are lost', reason: RestorationSucceeded, state: Started, subState: Leader, transitionTime: '2026-12-29T06:50:03.242332Z'}
    - {reason: LostClusterLeadership, state: Started, subState: Follower, transitionTime: '2026-12-29T06:51:48.953162Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-0, claimUID: ee5baa5a-5b32-4dff-b932-5238d93308fd, storageClass: lab-expandable, volume: pvc-9661f1af-2902-4853-8638-bd77a1c14126}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-29T06:32:49Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-1
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: 02ddfa9f-4238-49c8-beb9-1bfa96655a4a
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-1
  status:
    clusterID: feaba35c24ba8ebe
    conditions:
    - {lastTransitionTime: '2026-12-29T06:50:04Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-29T06:52:40Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-29T06:52:40Z', message: 'the controller can''t reach the member, so its published status may be out of date: asking etcd at https://etcd-main-1.etcd-main-peer.a.svc:2379
        for its status: no answer in time', reason: NotAnswering, status: Unknown, type: Ready}
    - {lastTransitionTime: '2026-12-29T06:52:40Z', message: 'the log of the backup sidecar can''t be read: Get "https://10.78.0.13:10250/containerLogs/a/etcd-main-1/backup-restore?limitBytes=524288&sinceTime=2026-12-29T06%3A50%3A02Z&timestamps=true":
        dial tcp 10.78.0.13:10250: connect: connection refused', reason: NotObserved, status: Unknown, type: DataCorrupt}
    dbSize: 1140Ki
    dbSizeInUse: 652Ki
    dbSizeQuota: 32Mi
    id: 420159cda1aa95c0
    lastDefragmentation: {endTime: '2026-12-29T06:51:48Z', finalDBSize: 1140Ki, initialDBSize: 32472Ki, message: it took 12ms, reconstructed: true, startTime: '2026-12-29T06:51:48Z', status: Succeeded}
    lastRestoration: {endTime: '2026-12-29T06:50:03Z', message: 'EtcdMemberTask etcd-main-restore-dvzjw restored the data of etcd-main-0: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-29T06:47:04Z', status: Succeeded, type: FromSnapshot, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-29T06:51:48Z', clusterID: feaba35c24ba8ebe, defragmentationMilliseconds: 12, defragmentations: 1, etcdStartedAt: '2026-12-29T06:48:44Z', id: 420159cda1aa95c0, logReadUntil: '2026-12-29T06:50:02.285370Z',
      sidecarReadAt: '2026-12-29T06:51:48Z', sidecarStartedAt: '2026-12-29T06:48:45Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-29T06:52:40.879405Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 3, type: Observer, version: dev}
    raft: {appliedIndex: 311, index: 311, term: 3}
    revision: 1000001355
    snapshots:
      lastDelta: {endRevision: 1000001348, name: Incr-1000001347-1000001348-1798527107.gz, startRevision: 1000001347, timestamp: '2026-12-29T06:51:47Z'}
      lastFull: {endRevision: 1000001217, name: Full-00000000-1000001217-1798527006.gz, startRevision: 0, timestamp: '2026-12-29T06:50:06Z'}
    state: Started
    subState: Leader
    transitions:
    - {message: initial member of a new cluster, reason: ClusterScaledUp, reconstructed: true, state: New, transitionTime: '2026-12-29T06:33:47.278456Z'}
    - {reason: ClusterFounded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:35:41.840379Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-29T06:37:35.906460Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-29T06:39:05.636637Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:39:20.342382Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-29T06:41:40.810176Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:41:49.053715Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-29T06:44:35.752777Z'}
    - {message: EtcdMemberTask etcd-main-replace-6jp89 has given it an empty volume, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-29T06:44:35.930969Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2026-12-29T06:44:36.250948Z'}
    - {message: its new ID is 418792106db625aa, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2026-12-29T06:44:36.250949Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2026-12-29T06:45:15.901234Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-29T06:46:06.204555Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-29T06:46:41.647877Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-29T06:48:46.604532Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-29T06:48:46.604533Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-dvzjw restored the data of etcd-main-0: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-29T06:50:03.242347Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-29T06:51:48.953170Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-1, claimUID: 6e267e79-ffd3-466d-92e2-57866fa10230, storageClass: lab-expandable, volume: pvc-de22b0b6-3fee-4ae3-bdec-2c6ec0a9e219}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-29T06:32:51Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-2
    namespace: a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 5b2d4c8e-76e3-4802-9281-a2a7bc776303}
    uid: 49ec4544-781a-49e5-b35d-1a705d939cc9
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-2
  status:
    clusterID: feaba35c24ba8ebe
    conditions:
    - {lastTransitionTime: '2026-12-29T06:50:04Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-29T06:52:40Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-29T06:51:48Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-29T06:49:19Z', message: 'the backup sidecar found the data valid at 2026-12-29T06:49:19Z', reason: DBValidationSucceeded, status: 'False', type: DataCorrupt}
    dbSize: 1152Ki
    dbSizeInUse: 668Ki
    dbSizeQuota: 32Mi
    id: 42c49194ed0f7c8b
    lastDefragmentation: {endTime: '2026-12-29T06:51:48Z', finalDBSize: 1152Ki, initialDBSize: 32968Ki, message: it took 21ms, reconstructed: true, startTime: '2026-12-29T06:51:48Z', status: Succeeded}
    lastRestoration: {endTime: '2026-12-29T06:50:19Z', message: 'EtcdMemberTask etcd-main-restore-dvzjw restored the data of etcd-main-0: writes that it did not have are lost', reason: RestoredByTask, reconstructed: true,
      startTime: '2026-12-29T06:47:04Z', status: Succeeded, type: FromSnapshot, writesMayBeLost: true}
    observation: {answeredAt: '2026-12-29T06:52:23Z', clusterID: feaba35c24ba8ebe, defragmentationMilliseconds: 20, defragmentations: 1, etcdStartedAt: '2026-12-29T06:48:41Z', id: 42c49194ed0f7c8b, logReadUntil: '2026-12-29T06:50:04.481409Z',
      sidecarReadAt: '2026-12-29T06:52:23Z', sidecarStartedAt: '2026-12-29T06:48:43Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-29T06:52:23.569609Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 3, type: Observer, version: dev}
    raft: {appliedIndex: 372, index: 372, term: 4}
    revision: 1000001415
    snapshots:
      lastDelta: {endRevision: 1000001402, name: Incr-1000001349-1000001402-1798527135.gz, startRevision: 1000001349, timestamp: '2026-12-29T06:52:15Z'}
      lastFull: {endRevision: 1000001217, name: Full-00000000-1000001217-1798527006.gz, startRevision: 0, timestamp: '2026-12-29T06:50:06Z'}
    state: Started
    subState: Leader
    transitions:
    - {message: initial member of a new cluster, reason: ClusterScaledUp, reconstructed: true, state: New, transitionTime: '2026-12-29T06:33:43.946953Z'}
    - {reason: ClusterFounded, state: Started, subState: Leader, transitionTime: '2026-12-29T06:35:41.840382Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-29T06:38:20.453840Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:38:30.863733Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-29T06:39:20.342385Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-29T06:42:58.062473Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:43:07.621726Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-29T06:46:07.747917Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-29T06:46:42.862960Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-29T06:48:44.750504Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-29T06:48:44.750505Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-dvzjw restored the data of etcd-main-0: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-29T06:50:19.055979Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-29T06:52:23.569609Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-2, claimUID: c7735919-ee0b-4d31-a889-64fe74b22fd0, storageClass: lab-expandable, volume: pvc-cfaa8b1c-17e7-4f10-b01d-e6e638d0ed4b}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T06:47:18Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-9661f1af-2902-4853-8638-bd77a1c14126
    uid: a3cd3f40-fe26-464c-8169-e1c737079379
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 500Mi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-0, namespace: a, resourceVersion: '4834', uid: ee5baa5a-5b32-4dff-b932-5238d93308fd}
    local: {path: /lab/run/volumes/pvc-9661f1af-2902-4853-8638-bd77a1c14126}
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
  status: {lastPhaseTransitionTime: '2026-12-29T06:48:33Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T06:47:31Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-cfaa8b1c-17e7-4f10-b01d-e6e638d0ed4b
    uid: 46256574-d8d1-45d5-bce5-ac0ca83261c8
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 500Mi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-2, namespace: a, resourceVersion: '4869', uid: c7735919-ee0b-4d31-a889-64fe74b22fd0}
    local: {path: /lab/run/volumes/pvc-cfaa8b1c-17e7-4f10-b01d-e6e638d0ed4b}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node1]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: lab-expandable
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-29T06:48:35Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T06:47:31Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-de22b0b6-3fee-4ae3-bdec-2c6ec0a9e219
    uid: cecef64a-e9fc-45c2-bc38-3bc2e593dfe6
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 500Mi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-1, namespace: a, resourceVersion: '4852', uid: 6e267e79-ffd3-466d-92e2-57866fa10230}
    local: {path: /lab/run/volumes/pvc-de22b0b6-3fee-4ae3-bdec-2c6ec0a9e219}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node3]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: lab-expandable
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-29T06:48:33Z', phase: Bound}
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
    - {lastHeartbeatTime: '2026-12-29T06:49:42Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T06:49:42Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T06:49:42Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T06:49:42Z', lastTransitionTime: '2026-12-29T06:12:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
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
    - {lastHeartbeatTime: '2026-12-29T06:48:40Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T06:48:40Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T06:48:40Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T06:48:40Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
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
  spec:
    taints:
    - {effect: NoSchedule, key: node.kubernetes.io/unreachable, timeAdded: '2026-12-29T06:52:55Z'}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, timeAdded: '2026-12-29T06:52:55Z'}
  status:
    addresses:
    - {address: 10.78.0.13, type: InternalIP}
    - {address: node3, type: Hostname}
    conditions:
    - {lastHeartbeatTime: '2026-12-29T06:50:05Z', lastTransitionTime: '2026-12-29T06:52:55Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown, status: Unknown, type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T06:50:05Z', lastTransitionTime: '2026-12-29T06:52:55Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown, status: Unknown, type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T06:50:05Z', lastTransitionTime: '2026-12-29T06:52:55Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown, status: Unknown, type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T06:50:05Z', lastTransitionTime: '2026-12-29T06:52:55Z', message: Kubelet stopped posting node status., reason: NodeStatusUnknown, status: Unknown, type: Ready}
    daemonEndpoints:
      kubeletEndpoint: {Port: 10250}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
kind: List
