apiVersion: v1
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {gardener.cloud/timestamp: '2026-12-31T11:09:13.142876964Z'}
    creationTimestamp: '2026-12-31T10:30:43Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 7
    labels: {gardener.cloud/role: controlplane, role: main}
    name: etcd-main
    namespace: shoot--dev--web
    resourceVersion: '15342'
    uid: 06db5261-f3ba-46d2-95b0-e620a82949d4
  spec:
    annotations: {checksum/secret: a}
    backup:
      compression: {enabled: true, policy: gzip}
      deltaSnapshotPeriod: 60s
      fullSnapshotSchedule: 0 */24 * * *
      garbageCollectionPeriod: 12h
      garbageCollectionPolicy: Exponential
      leaderElection: {etcdConnectionTimeout: 5s, reelectionPeriod: 5s}
      port: 8080
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      store:
        container: etcd-main-bkt
        prefix: shoot--dev--web--etcd-main
        provider: Local
        secretRef: {name: etcd-main-backup}
      tls:
        clientTLSSecretRef: {name: etcd-main-client}
        serverTLSSecretRef: {name: etcd-main-server}
        tlsCASecretRef: {dataKey: bundle.crt, name: etcd-main-ca}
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
      quota: 128Mi
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      serverPort: 2380
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: main}
    replicas: 3
    schedulingConstraints:
      topologySpreadConstraints:
      - labelSelector:
          matchLabels: {app: etcd-statefulset, role: main}
        maxSkew: 1
        minDomains: 3
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels: {app: etcd-statefulset, role: main}
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
    sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
    storageCapacity: 2Gi
    storageClass: lab-standard
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - {lastTransitionTime: '2026-12-31T11:23:15Z', lastUpdateTime: '2026-12-31T11:28:46Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
    - {lastTransitionTime: '2026-12-31T11:09:16Z', lastUpdateTime: '2026-12-31T11:28:46Z', message: All members reflect latest desired spec, reason: AllMembersUpdated, status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-31T11:23:15Z', lastUpdateTime: '2026-12-31T11:28:46Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
    - {lastTransitionTime: '2026-12-31T11:23:15Z', lastUpdateTime: '2026-12-31T11:28:46Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False',
      type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-31T11:12:47Z', lastUpdateTime: '2026-12-31T11:28:46Z', message: No warning events found for PVCs used by StatefulSet shoot--dev--web/etcd-main, reason: NoWarningsFoundForDataVolumes,
      status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-31T11:11:17Z', lastUpdateTime: '2026-12-31T11:28:46Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-31T11:11:17Z', runID: 0ac26067-0197-4a87-bfa6-bf66491d7895, state: Succeeded, type: Reconcile}
    members:
    - {id: cdb550b6e39ba613, lastTransitionTime: '2026-12-31T11:23:15Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    - {id: 87b93662112538c2, lastTransitionTime: '2026-12-31T11:23:15Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: 77105d0bf44cd51, lastTransitionTime: '2026-12-31T11:23:15Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
    observedGeneration: 7
    ready: true
    readyReplicas: 3
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-31T10:37:41Z'
    generation: 30
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15232'
    uid: 4d210e30-617e-4704-8c0e-6c1618b24f8f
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
        annotations: {checksum/etcd-configmap: 669987a0c2b4f0ec852900ac0be147e8abf319105a44f1b1665a4f2d8b517c81, checksum/secret: a}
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
            requests: {cpu: 10m, memory: 32Mi}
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
            --store-prefix=shoot--dev--web--etcd-main, --schedule=0 */24 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
            --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 */24 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
            --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
            '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
            --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=134217728,
            --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
          - {name: STORAGE_CONTAINER, value: etcd-main-bkt}
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
          imagePullPolicy: IfNotPresent
          name: backup-restore
          ports:
          - {containerPort: 8080, name: server, protocol: TCP}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: main-etcd}
          - {mountPath: /var/etcd/config/, name: etcd-config-file}
          - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
        dnsPolicy: ClusterFirst
        hostAliases:
        - hostnames: [etcd-main-local]
          ip: 127.0.0.1
        initContainers:
        - command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
          image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
          imagePullPolicy: IfNotPresent
          name: change-backup-bucket-permissions
          resources: {}
          securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
        serviceAccount: etcd-main
        serviceAccountName: etcd-main
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 30
        topologySpreadConstraints:
        - labelSelector:
            matchLabels: {app: etcd-statefulset, role: main}
          maxSkew: 1
          minDomains: 3
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels: {app: etcd-statefulset, role: main}
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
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
          secret: {defaultMode: 416, secretName: etcd-main-ca}
        - name: backup-restore-server-tls
          secret: {defaultMode: 416, secretName: etcd-main-server}
        - name: backup-restore-client-tls
          secret: {defaultMode: 416, secretName: etcd-main-client}
        - hostPath: {path: /var/lib/backups/etcd-main-bkt, type: DirectoryOrCreate}
          name: local-backup
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: main-etcd}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
        storageClassName: lab-standard
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-58bfdf5888, observedGeneration: 30, readyReplicas: 3, replicas: 3, updateRevision: etcd-main-58bfdf5888,
    updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 669987a0c2b4f0ec852900ac0be147e8abf319105a44f1b1665a4f2d8b517c81, checksum/secret: a}
    creationTimestamp: '2026-12-31T11:18:29Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: etcd-main-58bfdf5888, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-0, topology.kubernetes.io/zone: c}
    name: etcd-main-0
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 4d210e30-617e-4704-8c0e-6c1618b24f8f}
    resourceVersion: '13491'
    uid: 7518f8bf-54a6-429e-9968-5b3b12ac24e4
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
        requests: {cpu: 10m, memory: 32Mi}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nbsll, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=shoot--dev--web--etcd-main, --schedule=0 */24 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 */24 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=134217728,
        --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: etcd-main-bkt}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nbsll, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-0
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nbsll, readOnly: true}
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
        matchLabels: {app: etcd-statefulset, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, role: main}
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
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
      secret: {defaultMode: 416, secretName: etcd-main-ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-client}
    - hostPath: {path: /var/lib/backups/etcd-main-bkt, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-nbsll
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
    allocatedResources: {cpu: 20m, memory: 64Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:18:30Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:18:32Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:19:14Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:19:14Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:18:30Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - allocatedResources: {cpu: 10m, memory: 32Mi}
      containerID: containerd://6d4fce73bcc2928cd00bc6fa8e076380b54f6d7f685e989415c23ce3f6626261
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:d0f7068a525e18f586d7db3c5e5b44dbb883960486749289af3c9d3125b3b36f
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-31T11:18:32Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nbsll, readOnly: true, recursiveReadOnly: Disabled}
    - allocatedResources: {cpu: 10m, memory: 32Mi}
      containerID: containerd://ea9ec0254fd0d63ea1b4c856a47feaf5d355154bd6fdc38a14c62233e6d42f85
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:30ca689498419c91c7702c5c8f25346fe1b1ec0184c67f0f304321846441b0f2
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-31T11:18:32Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nbsll, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.13
    hostIPs:
    - {ip: 10.78.0.13}
    initContainerStatuses:
    - containerID: containerd://e9973a348541648bd5066f8a40c22129e0cb3688c0eefeab0d370261ca78d62f
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:af59fc9c51d8c1a2892faff8072eed809055ebfd396236bb6ea5e403acb31316
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://e9973a348541648bd5066f8a40c22129e0cb3688c0eefeab0d370261ca78d62f', exitCode: 0, finishedAt: '2026-12-31T11:18:31Z', reason: Completed, startedAt: '2026-12-31T11:18:31Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-nbsll, readOnly: true, recursiveReadOnly: Disabled}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.122
    podIPs:
    - {ip: 10.77.0.122}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 20m, memory: 64Mi}
    startTime: '2026-12-31T11:18:30Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 669987a0c2b4f0ec852900ac0be147e8abf319105a44f1b1665a4f2d8b517c81, checksum/secret: a}
    creationTimestamp: '2026-12-31T11:26:37Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '1',
      controller-revision-hash: etcd-main-58bfdf5888, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-1, topology.kubernetes.io/zone: a}
    name: etcd-main-1
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 4d210e30-617e-4704-8c0e-6c1618b24f8f}
    resourceVersion: '15163'
    uid: 7eb0e743-31a2-484c-9df7-c079aa071198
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
        requests: {cpu: 10m, memory: 32Mi}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vpwcj, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=shoot--dev--web--etcd-main, --schedule=0 */24 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 */24 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=134217728,
        --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: etcd-main-bkt}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vpwcj, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-1
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vpwcj, readOnly: true}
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
        matchLabels: {app: etcd-statefulset, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, role: main}
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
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
      secret: {defaultMode: 416, secretName: etcd-main-ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-client}
    - hostPath: {path: /var/lib/backups/etcd-main-bkt, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-vpwcj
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
    allocatedResources: {cpu: 20m, memory: 64Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:26:39Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:26:40Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:27:27Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:27:27Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:26:38Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - allocatedResources: {cpu: 10m, memory: 32Mi}
      containerID: containerd://279b46a8ceaafc942a95d13dbe601ec64741905c542eab08f9fddaf682e38406
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:d0f7068a525e18f586d7db3c5e5b44dbb883960486749289af3c9d3125b3b36f
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-31T11:26:40Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vpwcj, readOnly: true, recursiveReadOnly: Disabled}
    - allocatedResources: {cpu: 10m, memory: 32Mi}
      containerID: containerd://a885c1a984fa7e38d53864eb48a252cb8fe0f86bcc976f4d699df2e754d876c6
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:30ca689498419c91c7702c5c8f25346fe1b1ec0184c67f0f304321846441b0f2
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-31T11:26:40Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vpwcj, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.11
    hostIPs:
    - {ip: 10.78.0.11}
    initContainerStatuses:
    - containerID: containerd://3caeb7e9be6e42dddf2dc40d9cbea8fcca1517ae197e0f7ba5d5ea82c9d36db8
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:af59fc9c51d8c1a2892faff8072eed809055ebfd396236bb6ea5e403acb31316
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://3caeb7e9be6e42dddf2dc40d9cbea8fcca1517ae197e0f7ba5d5ea82c9d36db8', exitCode: 0, finishedAt: '2026-12-31T11:26:39Z', reason: Completed, startedAt: '2026-12-31T11:26:39Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vpwcj, readOnly: true, recursiveReadOnly: Disabled}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.134
    podIPs:
    - {ip: 10.77.0.134}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 20m, memory: 64Mi}
    startTime: '2026-12-31T11:26:38Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 669987a0c2b4f0ec852900ac0be147e8abf319105a44f1b1665a4f2d8b517c81, checksum/secret: a}
    creationTimestamp: '2026-12-31T11:24:13Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '2',
      controller-revision-hash: etcd-main-58bfdf5888, gardener.cloud/role: controlplane, role: main, statefulset.kubernetes.io/pod-name: etcd-main-2, topology.kubernetes.io/zone: b}
    name: etcd-main-2
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 4d210e30-617e-4704-8c0e-6c1618b24f8f}
    resourceVersion: '14496'
    uid: a58d961d-641a-4c3f-9528-343097aa33e8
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
        requests: {cpu: 10m, memory: 32Mi}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4hcgv, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=shoot--dev--web--etcd-main, --schedule=0 */24 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 */24 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=134217728,
        --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: etcd-main-bkt}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imagePullPolicy: IfNotPresent
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4hcgv, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-2
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/etcd-main-bkt]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4hcgv, readOnly: true}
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
        matchLabels: {app: etcd-statefulset, role: main}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, role: main}
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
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
      secret: {defaultMode: 416, secretName: etcd-main-ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-main-server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-main-client}
    - hostPath: {path: /var/lib/backups/etcd-main-bkt, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-4hcgv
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
    allocatedResources: {cpu: 20m, memory: 64Mi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:24:14Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:24:15Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:25:02Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:25:02Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:24:14Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - allocatedResources: {cpu: 10m, memory: 32Mi}
      containerID: containerd://4349978160e938ffbf25e2a47168142a3e88690498ee3506cf41e5c7c0d04cee
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:d0f7068a525e18f586d7db3c5e5b44dbb883960486749289af3c9d3125b3b36f
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-31T11:24:16Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4hcgv, readOnly: true, recursiveReadOnly: Disabled}
    - allocatedResources: {cpu: 10m, memory: 32Mi}
      containerID: containerd://0efff81f0847d50217d1b0b388335fd61066069f411f18ed53376520769bb264
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:30ca689498419c91c7702c5c8f25346fe1b1ec0184c67f0f304321846441b0f2
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-31T11:24:16Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4hcgv, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.12
    hostIPs:
    - {ip: 10.78.0.12}
    initContainerStatuses:
    - containerID: containerd://c8203a7254895f34c53a8759c47fbc5afa69114d418283873ce05e9986f1e60e
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:af59fc9c51d8c1a2892faff8072eed809055ebfd396236bb6ea5e403acb31316
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://c8203a7254895f34c53a8759c47fbc5afa69114d418283873ce05e9986f1e60e', exitCode: 0, finishedAt: '2026-12-31T11:24:15Z', reason: Completed, startedAt: '2026-12-31T11:24:14Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/etcd-main-bkt, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4hcgv, readOnly: true, recursiveReadOnly: Disabled}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.130
    podIPs:
    - {ip: 10.77.0.130}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 20m, memory: 64Mi}
    startTime: '2026-12-31T11:24:14Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/filled: '{"volume":"pvc-160b007a-c75c-4339-b196-64cb0d3e0225","task":"etcd-main-roll-volumes-rzmdq"}', pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes',
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node3, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-31T11:18:29Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: shoot--dev--web
    resourceVersion: '14111'
    uid: 160b007a-c75c-4339-b196-64cb0d3e0225
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-160b007a-c75c-4339-b196-64cb0d3e0225
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:18:29Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/filled: '{"volume":"pvc-973e8cbc-58e9-4aa2-a6ff-200b6b564b2c","task":"etcd-main-replace-d4thr"}', pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes',
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node1, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-31T11:26:37Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-1
    namespace: shoot--dev--web
    resourceVersion: '15241'
    uid: 973e8cbc-58e9-4aa2-a6ff-200b6b564b2c
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-973e8cbc-58e9-4aa2-a6ff-200b6b564b2c
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:26:38Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/filled: '{"volume":"pvc-715cdf3b-9aa0-4a52-a654-8517f69d40a0","task":"etcd-main-replace-fc2px"}', pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes',
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node2, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-31T11:24:13Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-2
    namespace: shoot--dev--web
    resourceVersion: '14576'
    uid: 715cdf3b-9aa0-4a52-a654-8517f69d40a0
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-715cdf3b-9aa0-4a52-a654-8517f69d40a0
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-31T11:24:13Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-31T10:30:44Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15348'
    uid: c9659d8b-fdbb-4def-9dff-bbf97deb0829
  spec: {holderIdentity: 'cdb550b6e39ba613:374ab5c56a1bbfd0:Leader', renewTime: '2026-12-31T11:28:50.435633Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-31T10:30:44Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-1
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15346'
    uid: c1edf892-2221-4e3d-9e44-1148c20d9461
  spec: {holderIdentity: '87b93662112538c2:374ab5c56a1bbfd0:Member', renewTime: '2026-12-31T11:28:49.739798Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-31T10:30:44Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-2
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15355'
    uid: 9b346e32-9323-401c-8525-51b2faef116c
  spec: {holderIdentity: '77105d0bf44cd51:374ab5c56a1bbfd0:Member', renewTime: '2026-12-31T11:28:55.631577Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-31T10:30:44Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15277'
    uid: 8199f07e-3be3-449c-a15c-2753ca42e233
  spec: {holderIdentity: '4000005086', renewTime: '2026-12-31T11:28:14.085691Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-31T10:30:44Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '14042'
    uid: 639c2e25-b272-473f-9c71-53a1f09b5fe1
  spec: {holderIdentity: '4000003039', renewTime: '2026-12-31T11:11:13.000000Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-0}
    creationTimestamp: '2026-12-31T11:05:09Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-0
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '9994'
    uid: e0a2a081-7277-495f-8fa7-1bb3f2613f25
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-1}
    creationTimestamp: '2026-12-31T11:05:09Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-1
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '9997'
    uid: cc90c40f-768d-473b-aa79-049f6f270e56
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-2}
    creationTimestamp: '2026-12-31T11:05:09Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-2
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '10000'
    uid: 90b54816-682a-4352-ba25-a3b6382f3fcc
  spec: {}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-31T11:05:09Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-0
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15289'
    uid: e538fe67-1e0e-41df-8dd9-8b10db0983c2
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    clusterID: 374ab5c56a1bbfd0
    conditions:
    - {lastTransitionTime: '2026-12-31T11:11:16Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-31T11:27:34Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: AllMembersReady, status: 'True', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-31T11:19:23Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-31T11:18:33Z', message: 'the backup sidecar replaced the data at 2026-12-31T11:18:33Z', reason: DataReplaced, status: 'False', type: DataCorrupt}
    dbSize: 492Ki
    dbSizeInUse: 468Ki
    dbSizeQuota: 128Mi
    id: cdb550b6e39ba613
    lastRestoration: {endTime: '2026-12-31T11:19:13Z', message: 'the member has copied the leader''s data as a learner, and votes again', reason: DataUnusable, reconstructed: true, startTime: '2026-12-31T11:18:33Z',
      status: Succeeded, type: FromLeader}
    observation: {answeredAt: '2026-12-31T11:28:15Z', clusterID: 374ab5c56a1bbfd0, etcdStartedAt: '2026-12-31T11:18:31Z', highestRevision: 4000005090, highestRevisionAt: '2026-12-31T11:28:15Z', id: cdb550b6e39ba613,
      logReadUntil: '2026-12-31T11:19:13.525921Z', restorations: 1, sidecarReadAt: '2026-12-31T11:26:01Z', sidecarStartedAt: '2026-12-31T11:18:31Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:28:15.992548Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 2100, index: 2100, term: 3}
    revision: 4000005090
    snapshots:
      lastDelta: {endRevision: 4000004726, name: Incr-4000004607-4000004726-1798716314.gz, startRevision: 4000004607, timestamp: '2026-12-31T11:25:14Z'}
      lastFull: {endRevision: 4000003039, name: Full-00000000-4000003039-1798715473.gz, startRevision: 0, timestamp: '2026-12-31T11:11:13Z'}
    state: Started
    subState: Leader
    transitions:
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-31T11:05:12.782449Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:05:12.782450Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:06:39.743636Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:07:27.551226Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:08:02.584635Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:09:52.545405Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:09:52.545406Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:11:16.716499Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:18:33.339248Z'}
    - {message: EtcdMemberTask etcd-main-roll-volumes-rzmdq has given it an empty volume, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:18:33.363582Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2026-12-31T11:18:33.390507Z'}
    - {message: its new ID is cdb550b6e39ba613, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2026-12-31T11:18:33.390508Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2026-12-31T11:19:13.525905Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2026-12-31T11:20:23.989022Z'}
    version: 3.5.27
    volume: {capacity: 2Gi, claim: main-etcd-etcd-main-0, claimUID: 160b007a-c75c-4339-b196-64cb0d3e0225, storageClass: lab-standard, volume: pvc-160b007a-c75c-4339-b196-64cb0d3e0225}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-31T11:05:09Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-1
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15294'
    uid: 8c8c2d9e-1395-4d17-bebf-09f8e374711a
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-1
  status:
    clusterID: 374ab5c56a1bbfd0
    conditions:
    - {lastTransitionTime: '2026-12-31T11:11:16Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-31T11:27:34Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: AllMembersReady, status: 'True', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-31T11:27:34Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-31T11:26:41Z', message: 'the backup sidecar replaced the data at 2026-12-31T11:26:41Z', reason: DataReplaced, status: 'False', type: DataCorrupt}
    dbSize: 492Ki
    dbSizeInUse: 468Ki
    dbSizeQuota: 128Mi
    id: 87b93662112538c2
    lastRestoration: {endTime: '2026-12-31T11:27:24Z', message: 'the member has copied the leader''s data as a learner, and votes again', reason: DataUnusable, reconstructed: true, startTime: '2026-12-31T11:26:41Z',
      status: Succeeded, type: FromLeader}
    observation: {answeredAt: '2026-12-31T11:28:15Z', clusterID: 374ab5c56a1bbfd0, etcdStartedAt: '2026-12-31T11:26:39Z', highestRevision: 4000005090, highestRevisionAt: '2026-12-31T11:28:15Z', id: 87b93662112538c2,
      logReadUntil: '2026-12-31T11:27:24.414664Z', restorations: 1, sidecarReadAt: '2026-12-31T11:27:04Z', sidecarStartedAt: '2026-12-31T11:26:39Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:28:15.992562Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 2100, index: 2100, term: 3}
    revision: 4000005090
    state: Started
    subState: Follower
    transitions:
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:07:28.487328Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:08:02.662385Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:09:53.828640Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:09:53.828641Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:11:16.716508Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:12:48.569755Z'}
    - {message: EtcdMemberTask etcd-main-replace-4h8hd has given it an empty volume, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:12:48.617284Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2026-12-31T11:12:48.718906Z'}
    - {message: its new ID is dd1683aa75623341, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2026-12-31T11:12:48.718907Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2026-12-31T11:13:29.818833Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:19:26.980543Z'}
    - {message: EtcdMemberTask etcd-main-roll-volumes-rzmdq has given it an empty volume, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:19:27.002433Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2026-12-31T11:19:27.025890Z'}
    - {message: its new ID is 3471c631fbd97ec4, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2026-12-31T11:19:27.025891Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2026-12-31T11:20:00.925647Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:26:41.658070Z'}
    - {message: EtcdMemberTask etcd-main-replace-d4thr has given it an empty volume, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:26:41.679647Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2026-12-31T11:26:41.721328Z'}
    - {message: its new ID is 87b93662112538c2, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2026-12-31T11:26:41.721329Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2026-12-31T11:27:24.411939Z'}
    version: 3.5.27
    volume: {capacity: 2Gi, claim: main-etcd-etcd-main-1, claimUID: 973e8cbc-58e9-4aa2-a6ff-200b6b564b2c, storageClass: lab-standard, volume: pvc-973e8cbc-58e9-4aa2-a6ff-200b6b564b2c}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-31T11:05:09Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-2
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15291'
    uid: 9befc62b-4443-483f-8b4c-04335de458fc
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-2
  status:
    clusterID: 374ab5c56a1bbfd0
    conditions:
    - {lastTransitionTime: '2026-12-31T11:11:16Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-31T11:27:34Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: AllMembersReady, status: 'True', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-31T11:25:01Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-31T11:24:17Z', message: 'the backup sidecar replaced the data at 2026-12-31T11:24:17Z', reason: DataReplaced, status: 'False', type: DataCorrupt}
    dbSize: 492Ki
    dbSizeInUse: 468Ki
    dbSizeQuota: 128Mi
    id: 77105d0bf44cd51
    lastRestoration: {endTime: '2026-12-31T11:24:59Z', message: 'the member has copied the leader''s data as a learner, and votes again', reason: DataUnusable, reconstructed: true, startTime: '2026-12-31T11:24:17Z',
      status: Succeeded, type: FromLeader}
    observation: {answeredAt: '2026-12-31T11:28:15Z', clusterID: 374ab5c56a1bbfd0, etcdStartedAt: '2026-12-31T11:24:15Z', highestRevision: 4000005090, highestRevisionAt: '2026-12-31T11:28:15Z', id: 77105d0bf44cd51,
      logReadUntil: '2026-12-31T11:24:59.602962Z', restorations: 1, sidecarReadAt: '2026-12-31T11:24:30Z', sidecarStartedAt: '2026-12-31T11:24:15Z'}
    peerTLSEnabled: true
    publishedAt: '2026-12-31T11:28:15.992564Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 4, type: Observer, version: dev}
    raft: {appliedIndex: 2100, index: 2100, term: 3}
    revision: 4000005090
    state: Started
    subState: Follower
    transitions:
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2026-12-31T11:05:13.087287Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:05:13.087288Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-b92ch restored the data of etcd-main-0: writes that it did not have are lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2026-12-31T11:06:39.743653Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:07:28.094524Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:08:03.194446Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:09:53.235893Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2026-12-31T11:09:53.235894Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-v4mmz restored a backup: writes that it did not have are lost', reason: RestorationSucceeded, state: Started, subState: Leader, transitionTime: '2026-12-31T11:11:16.716510Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:20:17.318076Z'}
    - {message: EtcdMemberTask etcd-main-roll-volumes-rzmdq has given it an empty volume, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:20:17.364333Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2026-12-31T11:20:17.393568Z'}
    - {message: its new ID is 161dcf3c6c0233b3, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2026-12-31T11:20:17.393569Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2026-12-31T11:20:51.648954Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2026-12-31T11:24:17.112905Z'}
    - {message: EtcdMemberTask etcd-main-replace-fc2px has given it an empty volume, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2026-12-31T11:24:17.147839Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2026-12-31T11:24:17.210884Z'}
    - {message: its new ID is 77105d0bf44cd51, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2026-12-31T11:24:17.210885Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2026-12-31T11:24:59.602501Z'}
    version: 3.5.27
    volume: {capacity: 2Gi, claim: main-etcd-etcd-main-2, claimUID: 715cdf3b-9aa0-4a52-a654-8517f69d40a0, storageClass: lab-standard, volume: pvc-715cdf3b-9aa0-4a52-a654-8517f69d40a0}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-31T11:28:15Z'
    generateName: etcd-main-replace-
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-replace-djvlf
    namespace: shoot--dev--web
    resourceVersion: '15295'
    uid: a1bebda6-3dda-4401-82e9-60f93e571053
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    config:
      replace: {soak: 30s}
    desired: Run
    members:
    - {name: etcd-main-1, uid: 8c8c2d9e-1395-4d17-bebf-09f8e374711a}
    notAfter: '2026-12-31T11:38:15Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    baseline:
      revision: 4000005089
      voters:
      - {name: etcd-main-0, version: 3.5.27}
      - {name: etcd-main-1, version: 3.5.27}
      - {name: etcd-main-2, version: 3.5.27}
    clusterID: 374ab5c56a1bbfd0
    conditions:
    - {lastTransitionTime: '2026-12-31T11:28:15Z', message: '', observedGeneration: 1, reason: Rejected, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-31T11:28:16Z', message: '', observedGeneration: 1, reason: Rejected, status: 'False', type: Reconciling}
    - {lastTransitionTime: '2026-12-31T11:28:15Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    evidence: {failures: 0, lastSampleAt: '2026-12-31T11:28:15.958005Z', leaderChanges: 0, longestGap: 269ms, minimumVoters: 3, quorum: 2, samples: 3}
    finishedAt: '2026-12-31T11:28:16Z'
    members:
    - comparison:
        comparedAt: '2026-12-31T11:28:15Z'
        differing: [etcd-main-2]
        majority: [etcd-main-0, etcd-main-1]
        revision: 4000005089
      name: etcd-main-1
      phase: Pending
    message: 'at revision 4000005089 the data of etcd-main-2 differs from that of the majority (etcd-main-0, etcd-main-1), and could spread to etcd-main-1: first run ''kubectl etcdmember replace etcd-main-2
      -n shoot--dev--web'' (safety rule 22)'
    observedGeneration: 1
    phase: Rejected
    reason: DataDiffers
    startedAt: '2026-12-31T11:28:15Z'
    steps:
    - {doneAt: '2026-12-31T11:28:15.653038Z', member: etcd-main-1, message: compare the members' data hashes before etcd-main-1 gives up its data, name: CheckHashes, number: 1, recordedAt: '2026-12-31T11:28:15.431476Z'}
    workload: {etcdUID: 06db5261-f3ba-46d2-95b0-e620a82949d4}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-31T10:30:44Z'
    generation: 3
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--dev--web
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 06db5261-f3ba-46d2-95b0-e620a82949d4}
    resourceVersion: '15164'
    uid: 36765348-64ab-433a-b39f-5e40946222e8
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-31T11:27:27Z', message: '', observedGeneration: 3, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
    currentHealthy: 3
    desiredHealthy: 2
    disruptionsAllowed: 1
    expectedPods: 3
    observedGeneration: 3
kind: List
