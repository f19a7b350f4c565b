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
    - {lastTransitionTime: '2026-12-29T06:45:26Z', lastUpdateTime: '2026-12-29T06:46:43Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
    - {lastTransitionTime: '2026-12-29T06:46:12Z', lastUpdateTime: '2026-12-29T06:46:43Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-29T06:36:19Z', lastUpdateTime: '2026-12-29T06:46:43Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
    - {lastTransitionTime: '2026-12-29T06:35:49Z', lastUpdateTime: '2026-12-29T06:46:43Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False',
      type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-29T06:32:54Z', lastUpdateTime: '2026-12-29T06:46:43Z', message: No warning events found for PVCs used by StatefulSet a/etcd-main, reason: NoWarningsFoundForDataVolumes,
      status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-29T06:35:49Z', lastUpdateTime: '2026-12-29T06:46:43Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-29T06:45:42Z', runID: c6f0d083-0b52-40fd-a1ce-318a69c85384, state: Succeeded, type: Reconcile}
    members:
    - {id: 7b13d52be61c8192, lastTransitionTime: '2026-12-29T06:35:49Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    - {id: 418792106db625aa, lastTransitionTime: '2026-12-29T06:45:26Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: 9a413d9e4c4fc8ca, lastTransitionTime: '2026-12-29T06:35:49Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
    observedGeneration: 2
    ready: false
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-29T06:32:53Z'
    generation: 4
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
  status: {availableReplicas: 0, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-7f79c748cb, observedGeneration: 4, replicas: 3, updateRevision: etcd-main-7f79c748cb, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b78ed0a03a74afdefb486ddd071bec2738681646f00ff8ad3c6a2b52b855ec16}
    creationTimestamp: '2026-12-29T06:39:26Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: etcd-main-7f79c748cb, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-0, topology.kubernetes.io/zone: b}
    name: etcd-main-0
    namespace: a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6ba016b0-ee8a-44a4-a76f-ef4454842ca7}
    uid: 1105cd66-22f1-4ce7-96d5-583151ee7a32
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-v9k6s, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-v9k6s, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-v9k6s, readOnly: true}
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
    - name: kube-api-access-v9k6s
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:39:30Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:39:35Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:22Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:22Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:39:26Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:39:38Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:39:36Z'}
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
        terminated: {containerID: 'containerd://32d757b05c57c1e4a46fee4b5ca59d356dfbeaa836ee47d1bf1e175c724139a2', exitCode: 0, finishedAt: '2026-12-29T06:39:32Z', reason: Completed, startedAt: '2026-12-29T06:39:32Z'}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.13
    podIPs:
    - {ip: 10.77.0.13}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 120m, memory: 100Mi}
    startTime: '2026-12-29T06:39:26Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b78ed0a03a74afdefb486ddd071bec2738681646f00ff8ad3c6a2b52b855ec16}
    creationTimestamp: '2026-12-29T06:45:57Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '1',
      controller-revision-hash: etcd-main-7f79c748cb, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-1, topology.kubernetes.io/zone: c}
    name: etcd-main-1
    namespace: a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6ba016b0-ee8a-44a4-a76f-ef4454842ca7}
    uid: 37bc9eb6-f13e-4950-8452-7ba351c52946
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nnd2d, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nnd2d, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nnd2d, readOnly: true}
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
    - name: kube-api-access-nnd2d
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:01Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:03Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:45:58Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:45:58Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:45:58Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:46:05Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:46:05Z'}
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
        terminated: {containerID: 'containerd://6f8bdc1253f3d295cabb51b8f5bc1468a13c53450e578129f747242a474884ae', exitCode: 0, finishedAt: '2026-12-29T06:46:02Z', reason: Completed, startedAt: '2026-12-29T06:46:02Z'}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.21
    podIPs:
    - {ip: 10.77.0.21}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 120m, memory: 100Mi}
    startTime: '2026-12-29T06:45:58Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b78ed0a03a74afdefb486ddd071bec2738681646f00ff8ad3c6a2b52b855ec16}
    creationTimestamp: '2026-12-29T06:45:59Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '2',
      controller-revision-hash: etcd-main-7f79c748cb, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-2, topology.kubernetes.io/zone: a}
    name: etcd-main-2
    namespace: a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 6ba016b0-ee8a-44a4-a76f-ef4454842ca7}
    uid: 9838d0fe-9667-41f3-b23c-7ff6c2f0b273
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-kkkhg, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-kkkhg, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-kkkhg, readOnly: true}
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
    - name: kube-api-access-kkkhg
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:03Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:05Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:01Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:01Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:01Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:46:07Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: false
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-29T06:46:06Z'}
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
        terminated: {containerID: 'containerd://671a2b8591342097a3c6435996a3cb21a7c9727045b983974ffa1230a034b54e', exitCode: 0, finishedAt: '2026-12-29T06:46:04Z', reason: Completed, startedAt: '2026-12-29T06:46:04Z'}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.22
    podIPs:
    - {ip: 10.77.0.22}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 120m, memory: 100Mi}
    startTime: '2026-12-29T06:46:01Z'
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
    annotations: {etcdmember.github.io/filled: '{"volume":"pvc-74b449a2-fd1f-44a7-ba66-76a8cdd1c4ec","task":"etcd-main-roll-volumes-cv4tw","since":"2026-12-29T06:32:54Z"}', pv.kubernetes.io/bind-completed: 'yes',
      volume.kubernetes.io/selected-node: node2}
    creationTimestamp: '2026-12-29T06:36:56Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: a
    uid: 2fc61d6a-40f3-4d0d-9422-4f38be2ec776
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 500Mi}
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-74b449a2-fd1f-44a7-ba66-76a8cdd1c4ec
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 500Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:39:26Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node3,
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T06:45:57Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-1
    namespace: a
    uid: 3e26522a-9b28-4d01-9bda-37e296b45471
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-3e26522a-9b28-4d01-9bda-37e296b45471
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:45:58Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node1,
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T06:45:59Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-2
    namespace: a
    uid: 132102c5-f678-44ff-a261-c60edcf26bf5
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-132102c5-f678-44ff-a261-c60edcf26bf5
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-29T06:46:00Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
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
  spec: {holderIdentity: '7b13d52be61c8192:a8eb5eb675fdecfc:Leader', renewTime: '2026-12-29T06:45:50.754191Z'}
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
  spec: {holderIdentity: '418792106db625aa:a8eb5eb675fdecfc:Member', renewTime: '2026-12-29T06:45:51.116524Z'}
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
  spec: {holderIdentity: '9a413d9e4c4fc8ca:a8eb5eb675fdecfc:Member', renewTime: '2026-12-29T06:45:44.649192Z'}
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
  spec: {holderIdentity: '1208', renewTime: '2026-12-29T06:45:59.240706Z'}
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
  spec: {holderIdentity: '769', renewTime: '2026-12-29T06:42:10.000000Z'}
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
    - {lastTransitionTime: '2026-12-29T06:45:52Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
    currentHealthy: 0
    desiredHealthy: 2
    disruptionsAllowed: 0
    expectedPods: 3
    observedGeneration: 1
- apiVersion: v1
  count: 11
  eventTime: null
  firstTimestamp: '2026-12-29T06:46:02Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-0, namespace: a, resourceVersion: '2743', uid: 1105cd66-22f1-4ce7-96d5-583151ee7a32}
  kind: Event
  lastTimestamp: '2026-12-29T06:46:46Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-29T06:46:02Z', name: etcd-main-0.18f5a68fb207a9e0, namespace: a, uid: 5c52b0d0-6435-4f1f-bb8d-7e9dffe9fde3}
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node2
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: v1
  count: 7
  eventTime: null
  firstTimestamp: '2026-12-29T06:46:24Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-1, namespace: a, resourceVersion: '3995', uid: 37bc9eb6-f13e-4950-8452-7ba351c52946}
  kind: Event
  lastTimestamp: '2026-12-29T06:46:47Z'
  message: 'Readiness probe failed: Get "https://10.77.0.21:9095/readyz": dial tcp 10.77.0.21:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-29T06:46:24Z', name: etcd-main-1.18f5a694e3a6beae, namespace: a, uid: e47b01bf-61d5-4035-95d7-b5e90b6f9bee}
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node3
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 6
  eventTime: null
  firstTimestamp: '2026-12-29T06:46:25Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-2, namespace: a, resourceVersion: '4033', uid: 9838d0fe-9667-41f3-b23c-7ff6c2f0b273}
  kind: Event
  lastTimestamp: '2026-12-29T06:46:45Z'
  message: 'Readiness probe failed: Get "https://10.77.0.22:9095/readyz": dial tcp 10.77.0.22:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-29T06:46:25Z', name: etcd-main-2.18f5a695035ccc05, namespace: a, uid: b7a17817-787a-402c-b42a-44df74b8f04b}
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
    clusterID: a8eb5eb675fdecfc
    conditions:
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DetectedPreviousUncleanExit), etcd-main-2
        (DetectedPreviousUncleanExit)', reason: QuorumLost, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DetectedPreviousUncleanExit), etcd-main-2
        (DetectedPreviousUncleanExit)', reason: NotAllMembersReady, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: 'the member answers but knows no leader: its cluster may have lost its quorum', reason: NoLeader, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-29T06:39:38Z', message: 'the backup sidecar found the data valid at 2026-12-29T06:39:38Z', reason: DBValidationSucceeded, status: 'False', type: DataCorrupt}
    dbSize: 168Ki
    dbSizeInUse: 144Ki
    dbSizeQuota: 32Mi
    id: 7b13d52be61c8192
    observation: {answeredAt: '2026-12-29T06:46:18Z', clusterID: a8eb5eb675fdecfc, etcdStartedAt: '2026-12-29T06:39:36Z', id: 7b13d52be61c8192, logReadUntil: '2026-12-29T06:39:42.423582Z', sidecarReadAt: '2026-12-29T06:46:18Z',
      sidecarStartedAt: '2026-12-29T06:39:37Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-29T06:46:18.051911Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 3, type: Observer, version: dev}
    raft: {appliedIndex: 1211, index: 1211, term: 6}
    revision: 1208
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
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-0, claimUID: 2fc61d6a-40f3-4d0d-9422-4f38be2ec776, storageClass: lab-expandable, volume: pvc-74b449a2-fd1f-44a7-ba66-76a8cdd1c4ec}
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
    clusterID: a8eb5eb675fdecfc
    conditions:
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DetectedPreviousUncleanExit), etcd-main-2
        (DetectedPreviousUncleanExit)', reason: QuorumLost, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DetectedPreviousUncleanExit), etcd-main-2
        (DetectedPreviousUncleanExit)', reason: NotAllMembersReady, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: 'the controller can''t reach the member, so its published status may be out of date: asking etcd at https://etcd-main-1.etcd-main-peer.a.svc:2379
        for its status: dial tcp 10.77.0.21:2379: connect: connection refused', reason: NotAnswering, status: Unknown, type: Ready}
    - {lastTransitionTime: '2026-12-29T06:46:06Z', message: the log of the backup sidecar has no result of its last validation, reason: NotObserved, status: Unknown, type: DataCorrupt}
    dbSize: 160Ki
    dbSizeInUse: 140Ki
    dbSizeQuota: 32Mi
    id: 418792106db625aa
    lastRestoration: {endTime: '2026-12-29T06:45:15Z', message: 'the member has copied the leader''s data as a learner, and votes again', reason: DataUnusable, reconstructed: true, startTime: '2026-12-29T06:44:35Z',
      status: Succeeded, type: FromLeader}
    observation: {answeredAt: '2026-12-29T06:45:29Z', clusterID: a8eb5eb675fdecfc, etcdStartedAt: '2026-12-29T06:44:31Z', id: 418792106db625aa, logReadUntil: '2026-12-29T06:46:17.274860Z', restorations: 1,
      sidecarReadAt: '2026-12-29T06:44:56Z', sidecarStartedAt: '2026-12-29T06:44:34Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-29T06:46:18.051922Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 3, type: Observer, version: dev}
    raft: {appliedIndex: 1184, index: 1184, term: 6}
    revision: 1160
    state: Initializing
    subState: DBValidationFull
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
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-1, claimUID: 7e9bc85d-21a2-4959-8734-136ba64c569b, storageClass: lab-expandable, volume: pvc-100db02d-3362-4b50-827d-c3776f01fcea}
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
    clusterID: a8eb5eb675fdecfc
    conditions:
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DetectedPreviousUncleanExit), etcd-main-2
        (DetectedPreviousUncleanExit)', reason: QuorumLost, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (NoLeader), etcd-main-1 (DetectedPreviousUncleanExit), etcd-main-2
        (DetectedPreviousUncleanExit)', reason: NotAllMembersReady, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-29T06:46:18Z', message: 'the controller can''t reach the member, so its published status may be out of date: asking etcd at https://etcd-main-2.etcd-main-peer.a.svc:2379
        for its status: dial tcp 10.77.0.22:2379: connect: connection refused', reason: NotAnswering, status: Unknown, type: Ready}
    - {lastTransitionTime: '2026-12-29T06:46:07Z', message: the log of the backup sidecar has no result of its last validation, reason: NotObserved, status: Unknown, type: DataCorrupt}
    dbSize: 156Ki
    dbSizeInUse: 140Ki
    dbSizeQuota: 32Mi
    id: 9a413d9e4c4fc8ca
    observation: {answeredAt: '2026-12-29T06:45:29Z', clusterID: a8eb5eb675fdecfc, etcdStartedAt: '2026-12-29T06:42:55Z', id: 9a413d9e4c4fc8ca, logReadUntil: '2026-12-29T06:46:17.804931Z', sidecarReadAt: '2026-12-29T06:43:07Z',
      sidecarStartedAt: '2026-12-29T06:42:56Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-29T06:46:18.051925Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 3, type: Observer, version: dev}
    raft: {appliedIndex: 1184, index: 1184, term: 6}
    revision: 1160
    state: Initializing
    subState: DBValidationFull
    transitions:
    - {message: initial member of a new cluster, reason: ClusterScaledUp, reconstructed: true, state: New, transitionTime: '2026-12-29T06:33:43.946953Z'}
    - {reason: ClusterFounded, state: Started, subState: Leader, transitionTime: '2026-12-29T06:35:41.840382Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-29T06:38:20.453840Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:38:30.863733Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-29T06:39:20.342385Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-29T06:42:58.062473Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2026-12-29T06:43:07.621726Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-29T06:46:07.747917Z'}
    version: 3.5.27
    volume: {capacity: 500Mi, claim: main-etcd-etcd-main-2, claimUID: 4542de9c-4a0d-4bf2-b431-96c210954bdf, storageClass: lab-expandable, volume: pvc-980def2b-57a9-4c7b-986e-9463f5fac5ab}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T06:46:00Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-132102c5-f678-44ff-a261-c60edcf26bf5
    uid: 829891d2-64bc-4a50-ae53-06ac7be1794c
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-2, namespace: a, resourceVersion: '4019', uid: 132102c5-f678-44ff-a261-c60edcf26bf5}
    local: {path: /lab/run/volumes/pvc-132102c5-f678-44ff-a261-c60edcf26bf5}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node1]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: lab-standard
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-29T06:46:00Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T06:45:58Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-3e26522a-9b28-4d01-9bda-37e296b45471
    uid: 11225453-7119-4000-9063-096ee1918987
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-1, namespace: a, resourceVersion: '3977', uid: 3e26522a-9b28-4d01-9bda-37e296b45471}
    local: {path: /lab/run/volumes/pvc-3e26522a-9b28-4d01-9bda-37e296b45471}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node3]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: lab-standard
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-29T06:45:58Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-29T06:36:11Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-74b449a2-fd1f-44a7-ba66-76a8cdd1c4ec
    uid: b76a539c-ac4b-4149-b129-fa508ea166c1
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 500Mi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-0, namespace: a, resourceVersion: '2307', uid: 2fc61d6a-40f3-4d0d-9422-4f38be2ec776}
    local: {path: /lab/run/volumes/pvc-74b449a2-fd1f-44a7-ba66-76a8cdd1c4ec}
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
  status: {lastPhaseTransitionTime: '2026-12-29T06:36:56Z', phase: Bound}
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
    - {lastHeartbeatTime: '2026-12-29T06:44:36Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T06:44:36Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T06:44:36Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T06:44:36Z', lastTransitionTime: '2026-12-29T06:12:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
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
    - {lastHeartbeatTime: '2026-12-29T06:43:33Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T06:43:33Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T06:43:33Z', lastTransitionTime: '2026-12-29T06:12:17Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T06:43:33Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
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
    - {lastHeartbeatTime: '2026-12-29T06:44:58Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-29T06:44:58Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-29T06:44:58Z', lastTransitionTime: '2026-12-29T06:12:18Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-29T06:44:58Z', lastTransitionTime: '2026-12-29T06:12:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    daemonEndpoints:
      kubeletEndpoint: {Port: 10250}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
kind: List
