apiVersion: v1
kind: List
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    creationTimestamp: '2026-06-09T08:01:10Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 1
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
    name: etcd-main
    namespace: shoot--prod--rowan
    uid: 237ed7de-70aa-4bd7-a102-3fa3d82c2d28
  spec:
    backup:
      compression: {enabled: true, policy: gzip}
      deltaSnapshotPeriod: 60s
      fullSnapshotSchedule: 0 */24 * * *
      garbageCollectionPeriod: 12h
      garbageCollectionPolicy: LimitBased
      leaderElection: {etcdConnectionTimeout: 5s, reelectionPeriod: 5s}
      port: 8080
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      store:
        container: etcd-main-bkt
        prefix: shoot--prod--rowan--etcd-main
        provider: Local
        secretRef: {name: etcd-main-backup}
      tls:
        clientTLSSecretRef: {name: etcd-main-br-client}
        serverTLSSecretRef: {name: etcd-main-br-server}
        tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-br-ca}
    etcd:
      clientPort: 2379
      clientUrlTls:
        clientTLSSecretRef: {name: etcd-main-client}
        serverTLSSecretRef: {name: etcd-main-server}
        tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-ca}
      defragmentationSchedule: 0 */24 * * *
      heartbeatDuration: 10s
      metrics: basic
      peerUrlTls:
        serverTLSSecretRef: {name: etcd-main-peer-server}
        tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-peer-ca}
      quota: 256Mi
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      serverPort: 2380
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane}
    replicas: 3
    sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
    storageCapacity: 1Gi
    storageClass: gardener.cloud-fast
  status:
    conditions:
    - {lastTransitionTime: '2026-06-09T08:04:03Z', lastUpdateTime: '2026-12-16T08:14:59Z', message: All members are ready, reason: AllMembersReady, status: 'True',
      type: AllMembersReady}
    - {lastTransitionTime: '2026-06-09T08:01:31Z', lastUpdateTime: '2026-12-16T08:14:59Z', message: All members reflect latest desired spec, reason: AllMembersUpdated,
      status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-06-09T08:05:04Z', lastUpdateTime: '2026-12-16T08:14:59Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True',
      type: BackupReady}
    - {lastTransitionTime: '2026-06-09T08:04:03Z', lastUpdateTime: '2026-12-16T08:14:59Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected,
      status: 'False', type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-06-09T08:01:15Z', lastUpdateTime: '2026-12-16T08:14:59Z', message: No warning events found for PVCs used by StatefulSet shoot--prod--rowan/etcd-main,
      reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-06-09T08:03:53Z', lastUpdateTime: '2026-12-16T08:14:59Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True',
      type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-16T08:14:59Z', runID: 32ea8b0d-8008-4e30-a163-c5ffa5db5206,
      state: Succeeded, type: Reconcile}
    members:
    - {id: f7c1d9529d3cd5a1, lastTransitionTime: '2026-06-09T08:04:03Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    - {id: b57a2823929bcf0d, lastTransitionTime: '2026-06-09T08:04:03Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: ba2121d74bfe9f33, lastTransitionTime: '2026-06-09T08:04:03Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
    observedGeneration: 1
    ready: true
    readyReplicas: 3
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-06-09T08:01:15Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 237ed7de-70aa-4bd7-a102-3fa3d82c2d28}
    uid: 68c19452-8cbc-4bb7-ae74-a86b17374826
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    serviceName: etcd-main-peer
    template:
      metadata:
        annotations: {checksum/etcd-configmap: 3fb2b52654d9e15f704fc5b8eb1ecf4490de10abb8a994a22dec591db64d647d, role: lab}
        labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main,
          app.kubernetes.io/part-of: etcd-main, gardener.cloud/role: controlplane}
      spec:
        containers:
        - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
            --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
          name: etcd
          ports:
          - {containerPort: 2380, name: server, protocol: TCP}
          - {containerPort: 2379, name: client, protocol: TCP}
          readinessProbe:
            failureThreshold: 5
            httpGet: {path: /readyz, port: 9095, scheme: HTTPS}
            initialDelaySeconds: 15
            periodSeconds: 5
            timeoutSeconds: 1
          resources:
            requests: {cpu: 10m, memory: 32Mi}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: etcd-main}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
          - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
          - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
        - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
            --storage-provider=Local, --store-prefix=shoot--prod--rowan--etcd-main, --schedule=0 */24 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600,
            --garbage-collection-policy=LimitBased, --max-backups=7, --garbage-collection-period=12h0m0s, --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m,
            --defragmentation-schedule=0 */24 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
            --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
            '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd,
            --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true,
            --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456, --etcd-connection-timeout-leader-election=5s,
            --reelection-period=5s]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
          - {name: STORAGE_CONTAINER, value: etcd-main-bkt}
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
          name: backup-restore
          ports:
          - {containerPort: 8080, name: server, protocol: TCP}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: etcd-main}
          - {mountPath: /var/etcd/config/, name: etcd-config-file}
          - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
        hostAliases:
        - hostnames: [etcd-main-local]
          ip: 127.0.0.1
        initContainers:
        - command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
          image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
          name: change-backup-bucket-permissions
          resources: {}
          securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
        restartPolicy: Always
        securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
        serviceAccountName: etcd-main
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 416
            items:
            - {key: etcd.conf.yaml, path: etcd.conf.yaml}
            name: etcd-main-config
          name: etcd-config-file
        - name: etcd-ca
          secret: {defaultMode: 416, secretName: etcd-main-ca}
        - name: etcd-server-tls
          secret: {defaultMode: 416, secretName: etcd-main-server}
        - name: etcd-client-tls
          secret: {defaultMode: 416, secretName: etcd-main-client}
        - name: etcd-peer-ca
          secret: {defaultMode: 416, secretName: etcd-main-peer-ca}
        - name: etcd-peer-server-tls
          secret: {defaultMode: 416, secretName: etcd-main-peer-server}
        - name: backup-restore-ca
          secret: {defaultMode: 416, secretName: etcd-main-br-ca}
        - name: backup-restore-server-tls
          secret: {defaultMode: 416, secretName: etcd-main-br-server}
        - name: backup-restore-client-tls
          secret: {defaultMode: 416, secretName: etcd-main-br-client}
        - hostPath: {path: /var/lib/backup/shoot--prod--rowan/etcd-main-bkt, type: DirectoryOrCreate}
          name: local-backup
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: etcd-main}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
        storageClassName: gardener.cloud-fast
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-5c887d78fc, observedGeneration: 1, readyReplicas: 2, replicas: 3,
    updateRevision: etcd-main-5c887d78fc, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 3fb2b52654d9e15f704fc5b8eb1ecf4490de10abb8a994a22dec591db64d647d, role: lab}
    creationTimestamp: '2026-06-09T08:01:15Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-main-5c887d78fc, gardener.cloud/role: controlplane, statefulset.kubernetes.io/pod-name: etcd-main-0,
      topology.kubernetes.io/region: lab, topology.kubernetes.io/zone: zone-a}
    name: etcd-main-0
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 68c19452-8cbc-4bb7-ae74-a86b17374826}
    uid: 12fd6d5b-bf92-4b69-ad8b-b934f668769d
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      name: etcd
      ports:
      - {containerPort: 2380, name: server, protocol: TCP}
      - {containerPort: 2379, name: client, protocol: TCP}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /readyz, port: 9095, scheme: HTTPS}
        initialDelaySeconds: 15
        periodSeconds: 5
        timeoutSeconds: 1
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
        --storage-provider=Local, --store-prefix=shoot--prod--rowan--etcd-main, --schedule=0 */24 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600,
        --garbage-collection-policy=LimitBased, --max-backups=7, --garbage-collection-period=12h0m0s, --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m,
        --defragmentation-schedule=0 */24 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
        --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd,
        --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true,
        --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456, --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: etcd-main-bkt}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-0
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    nodeName: shoot-worker-a
    restartPolicy: Always
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: etcd-main
      persistentVolumeClaim: {claimName: etcd-main-etcd-main-0}
    - configMap:
        defaultMode: 416
        items:
        - {key: etcd.conf.yaml, path: etcd.conf.yaml}
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret: {defaultMode: 416, secretName: etcd-main-ca}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-server}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-client}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: etcd-main-peer-ca}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-peer-server}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: etcd-main-br-ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-br-server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-br-client}
    - hostPath: {path: /var/lib/backup/shoot--prod--rowan/etcd-main-bkt, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-gzdff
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
    - {lastTransitionTime: '2026-06-09T08:01:48Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-06-09T08:01:50Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-06-09T08:03:44Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-06-09T08:03:44Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-06-09T08:01:47Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-06-09T08:01:51Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-06-09T08:01:51Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    hostIP: 10.78.0.1
    initContainerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-06-09T08:01:49Z', reason: Completed, startedAt: '2026-06-09T08:01:49Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.76.0.4
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 20m, memory: 64Mi}
    startTime: '2026-06-09T08:01:47Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 3fb2b52654d9e15f704fc5b8eb1ecf4490de10abb8a994a22dec591db64d647d, role: lab}
    creationTimestamp: '2026-12-16T07:58:00Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-main-5c887d78fc, gardener.cloud/role: controlplane, statefulset.kubernetes.io/pod-name: etcd-main-1,
      topology.kubernetes.io/region: lab, topology.kubernetes.io/zone: zone-a}
    name: etcd-main-1
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 68c19452-8cbc-4bb7-ae74-a86b17374826}
    uid: cb440fe2-f7ec-40d5-af47-26630cebadb8
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      name: etcd
      ports:
      - {containerPort: 2380, name: server, protocol: TCP}
      - {containerPort: 2379, name: client, protocol: TCP}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /readyz, port: 9095, scheme: HTTPS}
        initialDelaySeconds: 15
        periodSeconds: 5
        timeoutSeconds: 1
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
        --storage-provider=Local, --store-prefix=shoot--prod--rowan--etcd-main, --schedule=0 */24 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600,
        --garbage-collection-policy=LimitBased, --max-backups=7, --garbage-collection-period=12h0m0s, --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m,
        --defragmentation-schedule=0 */24 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
        --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd,
        --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true,
        --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456, --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: etcd-main-bkt}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-1
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    restartPolicy: Always
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: etcd-main
      persistentVolumeClaim: {claimName: etcd-main-etcd-main-1}
    - configMap:
        defaultMode: 416
        items:
        - {key: etcd.conf.yaml, path: etcd.conf.yaml}
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret: {defaultMode: 416, secretName: etcd-main-ca}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-server}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-client}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: etcd-main-peer-ca}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-peer-server}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: etcd-main-br-ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-br-server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-br-client}
    - hostPath: {path: /var/lib/backup/shoot--prod--rowan/etcd-main-bkt, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-gzdff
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
    - {lastTransitionTime: '2026-12-16T07:58:00Z', message: '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }, 2 node(s)
        had volume node affinity conflict. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.', reason: Unschedulable, status: 'False',
      type: PodScheduled}
    phase: Pending
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 3fb2b52654d9e15f704fc5b8eb1ecf4490de10abb8a994a22dec591db64d647d, role: lab}
    creationTimestamp: '2026-06-09T08:01:15Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-main-5c887d78fc, gardener.cloud/role: controlplane, statefulset.kubernetes.io/pod-name: etcd-main-2,
      topology.kubernetes.io/region: lab, topology.kubernetes.io/zone: zone-a}
    name: etcd-main-2
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 68c19452-8cbc-4bb7-ae74-a86b17374826}
    uid: 90420d85-879f-49a7-aed3-b6aaaf4db65b
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      name: etcd
      ports:
      - {containerPort: 2380, name: server, protocol: TCP}
      - {containerPort: 2379, name: client, protocol: TCP}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /readyz, port: 9095, scheme: HTTPS}
        initialDelaySeconds: 15
        periodSeconds: 5
        timeoutSeconds: 1
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
        --storage-provider=Local, --store-prefix=shoot--prod--rowan--etcd-main, --schedule=0 */24 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600,
        --garbage-collection-policy=LimitBased, --max-backups=7, --garbage-collection-period=12h0m0s, --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m,
        --defragmentation-schedule=0 */24 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
        --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd,
        --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true,
        --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456, --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: etcd-main-bkt}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-2
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    nodeName: shoot-worker-c
    restartPolicy: Always
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccountName: etcd-main
    shareProcessNamespace: true
    subdomain: etcd-main-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: etcd-main
      persistentVolumeClaim: {claimName: etcd-main-etcd-main-2}
    - configMap:
        defaultMode: 416
        items:
        - {key: etcd.conf.yaml, path: etcd.conf.yaml}
        name: etcd-main-config
      name: etcd-config-file
    - name: etcd-ca
      secret: {defaultMode: 416, secretName: etcd-main-ca}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-server}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-client}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: etcd-main-peer-ca}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-peer-server}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: etcd-main-br-ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-br-server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-br-client}
    - hostPath: {path: /var/lib/backup/shoot--prod--rowan/etcd-main-bkt, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-gzdff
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
    - {lastTransitionTime: '2026-06-09T08:01:48Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-06-09T08:01:50Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-06-09T08:03:44Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-06-09T08:03:44Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-06-09T08:01:47Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.41.2
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-06-09T08:01:51Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.6.2
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-06-09T08:01:51Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-main}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    hostIP: 10.78.0.1
    initContainerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-06-09T08:01:49Z', reason: Completed, startedAt: '2026-06-09T08:01:49Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gzdff, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.76.0.4
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 20m, memory: 64Mi}
    startTime: '2026-06-09T08:01:47Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: csi.cloud.example.com,
      volume.kubernetes.io/selected-node: shoot-worker-a, volume.kubernetes.io/storage-provisioner: csi.cloud.example.com}
    creationTimestamp: '2026-06-09T08:01:15Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-etcd-main-0
    namespace: shoot--prod--rowan
    uid: 405cf49b-487a-402c-ae3d-e130fd12c98f
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pv--shoot--prod--rowan--405cf49b-487a-402c-ae3d-e130fd12c98f
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: csi.cloud.example.com,
      volume.kubernetes.io/selected-node: shoot-worker-b, volume.kubernetes.io/storage-provisioner: csi.cloud.example.com}
    creationTimestamp: '2026-06-09T08:01:15Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-etcd-main-1
    namespace: shoot--prod--rowan
    uid: 088a7abb-788a-49f1-a495-70bef27cf157
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pv--shoot--prod--rowan--088a7abb-788a-49f1-a495-70bef27cf157
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: csi.cloud.example.com,
      volume.kubernetes.io/selected-node: shoot-worker-c, volume.kubernetes.io/storage-provisioner: csi.cloud.example.com}
    creationTimestamp: '2026-06-09T08:01:15Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-etcd-main-2
    namespace: shoot--prod--rowan
    uid: 93c7c0d0-318b-4d8b-afe1-b2f8ba35ebcb
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pv--shoot--prod--rowan--93c7c0d0-318b-4d8b-afe1-b2f8ba35ebcb
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: csi.cloud.example.com}
    creationTimestamp: '2026-06-09T08:01:15Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pv--shoot--prod--rowan--405cf49b-487a-402c-ae3d-e130fd12c98f
    uid: 878495d3-f9ab-457f-ae9f-0700ba438e0b
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-0, namespace: shoot--prod--rowan, uid: 405cf49b-487a-402c-ae3d-e130fd12c98f}
    csi: {driver: csi.cloud.example.com, fsType: ext4, volumeHandle: vol-02b7e9284cfa94e22}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1a]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: csi.cloud.example.com}
    creationTimestamp: '2026-06-09T08:01:15Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pv--shoot--prod--rowan--088a7abb-788a-49f1-a495-70bef27cf157
    uid: b7a7d960-d39c-49b1-a8f4-c2eeeb5fdcb5
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-1, namespace: shoot--prod--rowan, uid: 088a7abb-788a-49f1-a495-70bef27cf157}
    csi: {driver: csi.cloud.example.com, fsType: ext4, volumeHandle: vol-0a2eae68dfa11433e}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1b]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: csi.cloud.example.com}
    creationTimestamp: '2026-06-09T08:01:15Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pv--shoot--prod--rowan--93c7c0d0-318b-4d8b-afe1-b2f8ba35ebcb
    uid: 246fac38-578c-44b6-adcb-f6ec65782637
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-main-etcd-main-2, namespace: shoot--prod--rowan, uid: 93c7c0d0-318b-4d8b-afe1-b2f8ba35ebcb}
    csi: {driver: csi.cloud.example.com, fsType: ext4, volumeHandle: vol-0d93f45a9ac5c45b3}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [eu-west-1c]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {phase: Bound}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-06-09T08:01:14Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 237ed7de-70aa-4bd7-a102-3fa3d82c2d28}
    uid: cfbc1d49-0d4e-4dd4-a1fb-e5b34b73894d
  spec: {holderIdentity: 'f7c1d9529d3cd5a1:5b06ae484af4590c:Leader', renewTime: '2026-12-16T08:14:58.976829Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-06-09T08:01:14Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-1
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 237ed7de-70aa-4bd7-a102-3fa3d82c2d28}
    uid: 60d005e7-7685-446e-ab6c-657e7587c3d6
  spec: {holderIdentity: 'b57a2823929bcf0d:5b06ae484af4590c:Member', renewTime: '2026-12-16T07:56:56.809115Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-06-09T08:01:14Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-2
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 237ed7de-70aa-4bd7-a102-3fa3d82c2d28}
    uid: 747e6f50-0c4b-453a-ad3a-296f215ec813
  spec: {holderIdentity: 'ba2121d74bfe9f33:5b06ae484af4590c:Member', renewTime: '2026-12-16T08:14:52.914288Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-06-09T08:01:14Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 237ed7de-70aa-4bd7-a102-3fa3d82c2d28}
    uid: d8454b26-8d5a-46a8-a2bb-aec88417e2a1
  spec: {holderIdentity: '1', renewTime: '2026-12-16T02:03:00.073268Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-06-09T08:01:14Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: shoot--prod--rowan
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 237ed7de-70aa-4bd7-a102-3fa3d82c2d28}
    uid: 5e4155e8-9103-41ee-a29c-5460574649a2
  spec: {holderIdentity: '31', renewTime: '2026-12-16T08:14:19.278634Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-05-18T08:15:00Z'
    name: shoot-worker-a
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: shoot-worker-a, uid: 0ae3538c-1260-472f-af6d-f1817a678a84}
    uid: f7ea1210-3074-4dcd-a21f-c8f2a9cd2bad
  spec: {holderIdentity: shoot-worker-a, leaseDurationSeconds: 40, renewTime: '2026-12-16T08:14:59.929304Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-05-18T08:15:00Z'
    name: shoot-worker-b
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: shoot-worker-b, uid: e9d81d28-14b3-4cdd-a71b-bafd2fa99a2e}
    uid: 7984fa8c-2a7f-4ab9-a8fd-a74acccebb99
  spec: {holderIdentity: shoot-worker-b, leaseDurationSeconds: 40, renewTime: '2026-12-16T08:14:57.929354Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-05-18T08:15:00Z'
    name: shoot-worker-c
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: shoot-worker-c, uid: 368758f2-2b53-4f5f-a78c-a08954ff64f2}
    uid: a04f493f-eb3b-4bbc-a068-51f27ed14dee
  spec: {holderIdentity: shoot-worker-c, leaseDurationSeconds: 40, renewTime: '2026-12-16T08:14:55.693830Z'}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: shoot-worker-a, kubernetes.io/os: linux,
      topology.kubernetes.io/region: eu-west-1, topology.kubernetes.io/zone: eu-west-1a}
    name: shoot-worker-a
    uid: 0ae3538c-1260-472f-af6d-f1817a678a84
  spec:
    podCIDR: 10.244.156.0/24
    podCIDRs: [10.244.156.0/24]
  status:
    addresses:
    - {address: 10.20.0.166, type: InternalIP}
    - {address: shoot-worker-a, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T08:12:50Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:50Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:50Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:50Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: shoot-worker-b, kubernetes.io/os: linux,
      topology.kubernetes.io/region: eu-west-1, topology.kubernetes.io/zone: eu-west-1b}
    name: shoot-worker-b
    uid: e9d81d28-14b3-4cdd-a71b-bafd2fa99a2e
  spec:
    podCIDR: 10.244.203.0/24
    podCIDRs: [10.244.203.0/24]
    taints:
    - {effect: NoSchedule, key: node.kubernetes.io/disk-pressure, timeAdded: '2026-12-16T07:57:00Z'}
  status:
    addresses:
    - {address: 10.20.1.163, type: InternalIP}
    - {address: shoot-worker-b, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T08:14:29Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T08:14:29Z', lastTransitionTime: '2026-12-16T07:57:00Z', message: kubelet has disk pressure, reason: KubeletHasDiskPressure,
      status: 'True', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T08:14:29Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T08:14:29Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0', volumes.kubernetes.io/controller-managed-attach-detach: 'true'}
    creationTimestamp: '2026-05-18T08:15:00Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: shoot-worker-c, kubernetes.io/os: linux,
      topology.kubernetes.io/region: eu-west-1, topology.kubernetes.io/zone: eu-west-1c}
    name: shoot-worker-c
    uid: 368758f2-2b53-4f5f-a78c-a08954ff64f2
  spec:
    podCIDR: 10.244.245.0/24
    podCIDRs: [10.244.245.0/24]
  status:
    addresses:
    - {address: 10.20.3.105, type: InternalIP}
    - {address: shoot-worker-c, type: Hostname}
    capacity: {cpu: '8', ephemeral-storage: 101430960Ki, memory: 32654512Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-16T08:12:50Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:50Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:50Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-16T08:12:50Z', lastTransitionTime: '2026-05-18T08:15:00Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-16T07:57:00Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: etcd-main-1, namespace: shoot--prod--rowan, uid: cb440fe2-f7ec-40d5-af47-26630cebadb8}
  kind: Event
  lastTimestamp: '2026-12-16T07:57:00Z'
  message: 'The node had condition: [DiskPressure]. '
  metadata: {creationTimestamp: '2026-12-16T07:57:00Z', name: etcd-main-1.0000a6c45641fd61, namespace: shoot--prod--rowan, uid: 302e2364-52f3-4384-a61f-d319f3a360fd}
  reason: Evicted
  reportingComponent: kubelet
  source: {component: kubelet, host: shoot-worker-b}
  type: Warning
- apiVersion: v1
  count: 19
  firstTimestamp: '2026-12-16T07:58:00Z'
  involvedObject: {apiVersion: v1, kind: Pod, name: etcd-main-1, namespace: shoot--prod--rowan, uid: cb440fe2-f7ec-40d5-af47-26630cebadb8}
  kind: Event
  lastTimestamp: '2026-12-16T08:14:35Z'
  message: '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }, 2 node(s) had volume node affinity conflict. preemption:
    0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  metadata: {creationTimestamp: '2026-12-16T07:58:00Z', name: etcd-main-1.00000dc6310d70cd, namespace: shoot--prod--rowan, uid: 91143ff4-766f-4f1a-af37-c83edb329fe0}
  reason: FailedScheduling
  reportingComponent: default-scheduler
  source: {component: default-scheduler}
  type: Warning
- apiVersion: v1
  count: 88
  firstTimestamp: '2026-12-16T07:57:00Z'
  involvedObject: {apiVersion: v1, kind: Node, name: shoot-worker-b, uid: e9d81d28-14b3-4cdd-a71b-bafd2fa99a2e}
  kind: Event
  lastTimestamp: '2026-12-16T08:14:29Z'
  message: Attempting to reclaim ephemeral-storage
  metadata: {creationTimestamp: '2026-12-16T07:57:00Z', name: shoot-worker-b.0000da377283a821, namespace: default, uid: 376e172f-3ef3-45fb-a550-9998c53490f9}
  reason: EvictionThresholdMet
  reportingComponent: kubelet
  source: {component: kubelet, host: shoot-worker-b}
  type: Warning
