apiVersion: v1
items:
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {}
    creationTimestamp: '2027-01-03T00:56:20Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 3
    labels: {gardener.cloud/role: controlplane, role: main}
    name: etcd-main
    namespace: dr-a
    resourceVersion: '48424'
    uid: 8c17d7af-5db9-4770-90b6-c0ea97080936
  spec:
    backup:
      compression: {enabled: true, policy: gzip}
      deltaSnapshotPeriod: 60s
      fullSnapshotSchedule: 0 4 * * *
      garbageCollectionPeriod: 12h
      garbageCollectionPolicy: Exponential
      leaderElection: {etcdConnectionTimeout: 5s, reelectionPeriod: 5s}
      port: 8080
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      store:
        container: bucket
        prefix: etcd-main
        provider: Local
        secretRef: {name: backup}
      tls:
        clientTLSSecretRef: {name: client}
        serverTLSSecretRef: {name: server}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca}
    etcd:
      clientUrlTls:
        clientTLSSecretRef: {name: client}
        serverTLSSecretRef: {name: server}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca}
      defragmentationSchedule: 0 3 * * *
      metrics: basic
      peerUrlTls:
        serverTLSSecretRef: {name: peer}
        tlsCASecretRef: {dataKey: bundle.crt, name: peerca}
      quota: 200Mi
      resources:
        requests: {cpu: 20m, memory: 32Mi}
    labels: {app: etcd-statefulset, role: main}
    replicas: 3
    schedulingConstraints:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/hostname
                operator: NotIn
                values: [node2]
      topologySpreadConstraints:
      - labelSelector:
          matchLabels: {app: etcd-statefulset, role: main}
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
    sharedConfig: {autoCompactionMode: periodic, autoCompactionRetention: 30m}
    storageCapacity: 1Gi
    storageClass: lab-standard
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - {lastTransitionTime: '2027-01-03T01:27:54Z', lastUpdateTime: '2027-01-03T01:37:31Z', message: All members are ready, reason: AllMembersReady, status: 'True', type: AllMembersReady}
    - {lastTransitionTime: '2027-01-03T01:36:45Z', lastUpdateTime: '2027-01-03T01:37:31Z', message: At least one member is not yet updated, reason: NotAllMembersUpdated, status: 'False', type: AllMembersUpdated}
    - {lastTransitionTime: '2027-01-03T01:28:55Z', lastUpdateTime: '2027-01-03T01:37:31Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True', type: BackupReady}
    - {lastTransitionTime: '2027-01-03T01:19:05Z', lastUpdateTime: '2027-01-03T01:37:31Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected, status: 'False',
      type: ClusterIDMismatch}
    - {lastTransitionTime: '2027-01-03T00:56:24Z', lastUpdateTime: '2027-01-03T01:37:31Z', message: No warning events found for PVCs used by StatefulSet dr-a/etcd-main, reason: NoWarningsFoundForDataVolumes,
      status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2027-01-03T01:27:54Z', lastUpdateTime: '2027-01-03T01:37:31Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True', type: Ready}
    currentReplicas: 1
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2027-01-03T01:36:44Z', runID: c62358dd-aa05-427b-8243-10227411e7db, state: Succeeded, type: Reconcile}
    members:
    - {id: 8d5c08020886131b, lastTransitionTime: '2027-01-03T01:27:54Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    - {id: 714a92b47a50698, lastTransitionTime: '2027-01-03T01:27:54Z', name: etcd-main-1, reason: LeaseSucceeded, role: Leader, status: Ready}
    - {id: ca682873e3df4aa5, lastTransitionTime: '2027-01-03T01:27:54Z', name: etcd-main-2, reason: LeaseSucceeded, role: Member, status: Ready}
    observedGeneration: 3
    ready: false
    readyReplicas: 2
    replicas: 1
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2027-01-03T00:56:24Z'
    generation: 13
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '48017'
    uid: 45c108db-102d-484b-8972-9cb182de23d7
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
        annotations: {checksum/etcd-configmap: b259102d4171503f9b08dd8f270b9d28ad5e4c12880d227cb242b2bb58ba0d55}
        labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
          role: main}
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions:
                - key: kubernetes.io/hostname
                  operator: NotIn
                  values: [node2]
        containers:
        - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
            --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
          image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
            requests: {cpu: 20m, memory: 32Mi}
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
            --store-prefix=etcd-main, --schedule=0 4 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
            --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 3 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
            --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
            '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
            --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=209715200,
            --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
          - {name: STORAGE_CONTAINER, value: bucket}
          image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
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
          - {mountPath: /home/nonroot/bucket, name: local-backup}
        dnsPolicy: ClusterFirst
        hostAliases:
        - hostnames: [etcd-main-local]
          ip: 127.0.0.1
        initContainers:
        - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
          image: registry.example/gardener-project/public/3rd/alpine:3.21.3
          imagePullPolicy: IfNotPresent
          name: change-backup-bucket-permissions
          resources: {}
          securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /home/nonroot/bucket, name: local-backup}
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
          secret: {defaultMode: 416, secretName: ca}
        - name: etcd-server-tls
          secret: {defaultMode: 416, secretName: server}
        - name: etcd-client-tls
          secret: {defaultMode: 416, secretName: client}
        - name: etcd-peer-ca
          secret: {defaultMode: 416, secretName: peerca}
        - name: etcd-peer-server-tls
          secret: {defaultMode: 416, secretName: peer}
        - name: backup-restore-ca
          secret: {defaultMode: 416, secretName: ca}
        - name: backup-restore-server-tls
          secret: {defaultMode: 416, secretName: server}
        - name: backup-restore-client-tls
          secret: {defaultMode: 416, secretName: client}
        - hostPath: {path: /backup/dr-a/bucket, type: DirectoryOrCreate}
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
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 1, currentRevision: etcd-main-6d9b7c9c96, observedGeneration: 13, readyReplicas: 2, replicas: 3, updateRevision: etcd-main-57b478d84b,
    updatedReplicas: 2}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b259102d4171503f9b08dd8f270b9d28ad5e4c12880d227cb242b2bb58ba0d55}
    creationTimestamp: '2027-01-03T01:34:54Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '0',
      controller-revision-hash: etcd-main-6d9b7c9c96, role: main, statefulset.kubernetes.io/pod-name: etcd-main-0}
    name: etcd-main-0
    namespace: dr-a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 45c108db-102d-484b-8972-9cb182de23d7}
    resourceVersion: '46291'
    uid: b422cec6-7386-4c6a-b68e-a5892123cc3e
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
        requests: {cpu: 20m, memory: 32Mi}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-b9ntz, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=etcd-main, --schedule=0 4 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 3 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=209715200,
        --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: bucket}
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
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
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-b9ntz, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-0
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-b9ntz, readOnly: true}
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
      secret: {defaultMode: 416, secretName: ca}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: server}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: client}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: peerca}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: peer}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: client}
    - hostPath: {path: /backup/dr-a/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-b9ntz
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
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:34:57Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:34:58Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:35:54Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:35:54Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:34:55Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - allocatedResources: {cpu: 10m, memory: 32Mi}
      containerID: containerd://c049d46600ed86dd9058fba20dda9da38b017091678c1b25961246bb4a5b7737
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:a24beb6db432dd3c87db4a6a42509e9fa1082a44f83d88485163ea899771a12f
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2027-01-03T01:34:59Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-b9ntz, readOnly: true, recursiveReadOnly: Disabled}
    - allocatedResources: {cpu: 20m, memory: 32Mi}
      containerID: containerd://492811114b5e2bca60a64616f5d691e880ccfb5b4d200d2ff70da59b3cc8a779
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:7e60597955e63b9024c87a6d579638683cf81c73975835d4fe59e1e2740bf285
      lastState:
        terminated: {containerID: 'containerd://b63b3a581a732d352043c840210bf24100d47e0baec3fe6ff76398ec0d31a7ac', exitCode: 1, finishedAt: '2027-01-03T01:35:07Z', reason: Error, startedAt: '2027-01-03T01:34:59Z'}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 32Mi}
      restartCount: 1
      started: true
      state:
        running: {startedAt: '2027-01-03T01:35:09Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-b9ntz, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.13
    hostIPs:
    - {ip: 10.78.0.13}
    initContainerStatuses:
    - containerID: containerd://1dc97f843dbaf0dcfde1601188c5964808965031bfe38c0e1fed1c2752fd9e71
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:fb28da4956cd0f25e2fab524367f11af4b60a4c5acd2971a501bfee61857bfaa
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://1dc97f843dbaf0dcfde1601188c5964808965031bfe38c0e1fed1c2752fd9e71', exitCode: 0, finishedAt: '2027-01-03T01:34:57Z', reason: Completed, startedAt: '2027-01-03T01:34:57Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-b9ntz, readOnly: true, recursiveReadOnly: Disabled}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.240
    podIPs:
    - {ip: 10.77.2.240}
    qosClass: Burstable
    startTime: '2027-01-03T01:34:55Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b259102d4171503f9b08dd8f270b9d28ad5e4c12880d227cb242b2bb58ba0d55}
    creationTimestamp: '2027-01-03T01:37:08Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '1',
      controller-revision-hash: etcd-main-57b478d84b, role: main, statefulset.kubernetes.io/pod-name: etcd-main-1}
    name: etcd-main-1
    namespace: dr-a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 45c108db-102d-484b-8972-9cb182de23d7}
    resourceVersion: '48011'
    uid: d93db74c-b30b-4b97-a880-7262f0beefc4
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - key: kubernetes.io/hostname
              operator: NotIn
              values: [node2]
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
        requests: {cpu: 20m, memory: 32Mi}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-qr9mh, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=etcd-main, --schedule=0 4 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 3 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=209715200,
        --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: bucket}
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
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
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-qr9mh, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-1
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-qr9mh, readOnly: true}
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
      secret: {defaultMode: 416, secretName: ca}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: server}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: client}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: peerca}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: peer}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: client}
    - hostPath: {path: /backup/dr-a/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-qr9mh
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
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:37:08Z', message: '0/3 nodes are available: 1 node(s) didn''t match Pod''s node affinity/selector, 2 node(s) didn''t match PersistentVolume''s
        node affinity. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.', observedGeneration: 1, reason: Unschedulable, status: 'False', type: PodScheduled}
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: b259102d4171503f9b08dd8f270b9d28ad5e4c12880d227cb242b2bb58ba0d55}
    creationTimestamp: '2027-01-03T01:36:47Z'
    generateName: etcd-main-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main, apps.kubernetes.io/pod-index: '2',
      controller-revision-hash: etcd-main-57b478d84b, role: main, statefulset.kubernetes.io/pod-name: etcd-main-2}
    name: etcd-main-2
    namespace: dr-a
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-main, uid: 45c108db-102d-484b-8972-9cb182de23d7}
    resourceVersion: '47946'
    uid: 92d41db6-1f87-4a11-acd5-a8c2d6aeeb39
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - key: kubernetes.io/hostname
              operator: NotIn
              values: [node2]
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
        requests: {cpu: 20m, memory: 32Mi}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-s92d6, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap, --storage-provider=Local,
        --store-prefix=etcd-main, --schedule=0 4 * * *, --delta-snapshot-period=1m0s, --delta-snapshot-memory-limit=104857600, --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s,
        --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m, --defragmentation-schedule=0 3 * * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
        --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=209715200,
        --etcd-connection-timeout-leader-election=5s, --reelection-period=5s]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: bucket}
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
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
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-s92d6, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-2
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imagePullPolicy: IfNotPresent
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-s92d6, readOnly: true}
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
      secret: {defaultMode: 416, secretName: ca}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: server}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: client}
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: peerca}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: peer}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: server}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: client}
    - hostPath: {path: /backup/dr-a/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-s92d6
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
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:36:49Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:36:49Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:37:05Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:37:05Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2027-01-03T01:36:47Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - allocatedResources: {cpu: 10m, memory: 32Mi}
      containerID: containerd://4cb360b822ab4dedd9ec0a4c3dc3475d7692fd43f6d5e37982c43ab7f0b3486c
      image: registry.example/gardener-project/public/gardener/etcdbrctl:v0.43.0
      imageID: sha256:a24beb6db432dd3c87db4a6a42509e9fa1082a44f83d88485163ea899771a12f
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2027-01-03T01:36:50Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-s92d6, readOnly: true, recursiveReadOnly: Disabled}
    - allocatedResources: {cpu: 20m, memory: 32Mi}
      containerID: containerd://6593ee08f87636e5bb51790caf43ff2770526bc9def5c7fa7eae3e8221ada515
      image: registry.example/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      imageID: sha256:7e60597955e63b9024c87a6d579638683cf81c73975835d4fe59e1e2740bf285
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 32Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2027-01-03T01:36:49Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-s92d6, readOnly: true, recursiveReadOnly: Disabled}
    hostIP: 10.78.0.11
    hostIPs:
    - {ip: 10.78.0.11}
    initContainerStatuses:
    - containerID: containerd://64f20ae407161024e224a5fc5443ab20d94edead52fff5287d100849c6db4da2
      image: registry.example/gardener-project/public/3rd/alpine:3.21.3
      imageID: sha256:fb28da4956cd0f25e2fab524367f11af4b60a4c5acd2971a501bfee61857bfaa
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {containerID: 'containerd://64f20ae407161024e224a5fc5443ab20d94edead52fff5287d100849c6db4da2', exitCode: 0, finishedAt: '2027-01-03T01:36:48Z', reason: Completed, startedAt: '2027-01-03T01:36:48Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-s92d6, readOnly: true, recursiveReadOnly: Disabled}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.253
    podIPs:
    - {ip: 10.77.2.253}
    qosClass: Burstable
    startTime: '2027-01-03T01:36:47Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/filled: '{"volume":"pvc-d1277d14-84e5-4541-9cc3-621c2ab6835b","task":"etcd-main-roll-volumes-krr2d"}', pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes',
      volume.beta.kubernetes.io/storage-provisioner: lab.registry.example/loop, volume.kubernetes.io/selected-node: node3, volume.kubernetes.io/storage-provisioner: lab.registry.example/loop}
    creationTimestamp: '2027-01-03T01:34:54Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: dr-a
    resourceVersion: '47259'
    uid: d1277d14-84e5-4541-9cc3-621c2ab6835b
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-d1277d14-84e5-4541-9cc3-621c2ab6835b
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/filled: '{"volume":"pvc-02b421b9-7687-4aac-a33d-532d7e3f4a29","task":"etcd-main-roll-volumes-krr2d"}', pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes',
      volume.beta.kubernetes.io/storage-provisioner: lab.registry.example/loop, volume.kubernetes.io/selected-node: node2, volume.kubernetes.io/storage-provisioner: lab.registry.example/loop}
    creationTimestamp: '2027-01-03T01:31:47Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-1
    namespace: dr-a
    resourceVersion: '47265'
    uid: 02b421b9-7687-4aac-a33d-532d7e3f4a29
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-02b421b9-7687-4aac-a33d-532d7e3f4a29
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {etcdmember.github.io/filled: '{"volume":"pvc-2957c06c-9bb7-4fa3-b36d-e07683d14b3c","task":"etcd-main-roll-volumes-krr2d"}', pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes',
      volume.beta.kubernetes.io/storage-provisioner: lab.registry.example/loop, volume.kubernetes.io/selected-node: node1, volume.kubernetes.io/storage-provisioner: lab.registry.example/loop}
    creationTimestamp: '2027-01-03T01:33:24Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-2
    namespace: dr-a
    resourceVersion: '47271'
    uid: 2957c06c-9bb7-4fa3-b36d-e07683d14b3c
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-2957c06c-9bb7-4fa3-b36d-e07683d14b3c
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    phase: Bound
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2027-01-03T00:56:24Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '48524'
    uid: 5e473579-ea14-4206-95fd-220fe11bd67e
  spec: {holderIdentity: '8d5c08020886131b:f625eb57fb7dfcdd:Leader', renewTime: '2027-01-03T01:37:38.424975Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2027-01-03T00:56:24Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-1
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '47941'
    uid: 7cee7187-089f-4e05-9060-d8d2b64fe318
  spec: {holderIdentity: '714a92b47a50698:f625eb57fb7dfcdd:Leader', renewTime: '2027-01-03T01:37:05.151335Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2027-01-03T00:56:24Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-2
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '48467'
    uid: 48dc7bbe-6084-4ebb-a0a7-53cbeb4245f5
  spec: {holderIdentity: 'ca682873e3df4aa5:f625eb57fb7dfcdd:Member', renewTime: '2027-01-03T01:37:35.128977Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2027-01-03T00:56:24Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '48005'
    uid: c8772e5c-6173-4d7e-ad0a-f2c799509c64
  spec: {holderIdentity: '2000024561', renewTime: '2027-01-03T01:37:08.451259Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2027-01-03T00:56:24Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '46274'
    uid: 91fec64f-7ed3-4bb1-869f-ed23601eda20
  spec: {holderIdentity: '2000012925', renewTime: '2027-01-03T01:27:46.000000Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-0}
    creationTimestamp: '2027-01-03T00:56:21Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-0
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '13282'
    uid: a27059e0-f558-4e2e-8516-ad53efb35fb1
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-1}
    creationTimestamp: '2027-01-03T00:56:21Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-1
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '13284'
    uid: 4247b3ea-7c88-49db-9e33-e9278b162096
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-2}
    creationTimestamp: '2027-01-03T00:56:21Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-2
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '13286'
    uid: 169efff0-6f9f-4e4b-ad19-72f5492a7059
  spec: {}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-03T00:56:20Z'
    generation: 5
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-0
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '48377'
    uid: 6214cca6-081d-4a1a-88ed-b3ae71133901
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    action: {finishedAt: '2027-01-03T01:20:35Z', id: keep-2, location: pvc-5b1fdbca-c9cb-4068-af06-0343130a1778, message: 'Volume pvc-5b1fdbca-c9cb-4068-af06-0343130a1778 of etcd-main-0 now outlives its
        PVC. This is not a copy, so the data keeps changing until the PVC is deleted. After that, ''kubectl etcdmember archive list -n dr-a'' shows the volume as Kept, and you can restore from it.', reason: Archived,
      startedAt: '2027-01-03T01:20:31Z', state: Succeeded, task: etcd-main-archive-orcvw, type: Archive}
    actionPolicy: {confirmedAt: '2027-01-03T00:56:21Z'}
    clusterID: f625eb57fb7dfcdd
    conditions:
    - {lastTransitionTime: '2027-01-03T01:27:54Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2027-01-03T01:37:28Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2027-01-03T01:35:55Z', message: the member votes and serves linearizable reads, reason: Serving, status: 'True', type: Ready}
    - {lastTransitionTime: '2027-01-03T01:35:09Z', message: the log of the backup sidecar has no result of its last validation, reason: NotObserved, status: Unknown, type: DataCorrupt}
    dbSize: 4540Ki
    dbSizeInUse: 4528Ki
    dbSizeQuota: 200Mi
    id: 8d5c08020886131b
    lastComparison: {comparedAt: '2027-01-03T01:36:25Z', memberID: 8d5c08020886131b, result: Equal, revision: 2000024512, task: etcd-main-roll-volumes-krr2d}
    lastRestoration: {endTime: '2027-01-03T01:35:52Z', message: 'the member has copied the leader''s data as a learner, and votes again', reason: ReplacedByTask, reconstructed: true, startTime: '2027-01-03T01:35:00Z',
      status: Succeeded, type: FromLeader}
    observation: {answeredAt: '2027-01-03T01:37:12Z', clusterID: f625eb57fb7dfcdd, etcdStartedAt: '2027-01-03T01:35:08Z', highestRevision: 2000024569, highestRevisionAt: '2027-01-03T01:37:12Z', id: 8d5c08020886131b,
      logReadUntil: '2027-01-03T01:35:52.431606Z', restorations: 1, sidecarReadAt: '2027-01-03T01:37:12Z', sidecarStartedAt: '2027-01-03T01:34:59Z'}
    peerTLSEnabled: true
    publishedAt: '2027-01-03T01:37:12.727338Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 6, type: Observer, version: v0.1.0-dev}
    raft: {appliedIndex: 11790, index: 11790, term: 4}
    revision: 2000024569
    snapshots:
      lastDelta: {endRevision: 2000024561, name: Incr-2000024522-2000024561-1798940228.gz, startRevision: 2000024522, timestamp: '2027-01-03T01:37:08Z'}
      lastFull: {endRevision: 2000012925, name: Full-00000000-2000012925-1798939666.gz, startRevision: 0, timestamp: '2027-01-03T01:27:46Z'}
    state: Started
    subState: Leader
    transitions:
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2027-01-03T01:10:48.689205Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:14:11.059587Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2027-01-03T01:14:46.040509Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:16:47.685356Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2027-01-03T01:17:30.186741Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-9wqwv restored an archive: no acknowledged write is lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2027-01-03T01:18:56.942611Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:20:50.655965Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2027-01-03T01:21:25.608535Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:23:27.531811Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2027-01-03T01:24:02.181636Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2027-01-03T01:25:47.981441Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-lzf8p restored an archive: no acknowledged write is lost', reason: RestorationSucceeded, state: Started, subState: Leader, transitionTime: '2027-01-03T01:27:53.966747Z'}
    - {message: EtcdMemberTask etcd-main-roll-volumes-krr2d has given the member an empty volume, reason: ReplacedByTask, reconstructed: true, state: New, transitionTime: '2027-01-03T01:35:00.446410Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2027-01-03T01:35:00.516184Z'}
    - {message: the member's new ID is 8d5c08020886131b, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2027-01-03T01:35:00.516185Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:35:09.438578Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2027-01-03T01:35:09.710637Z'}
    - {reason: JoinedAsLearner, state: Starting, subState: Learner, transitionTime: '2027-01-03T01:35:25.146369Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2027-01-03T01:35:52.431153Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2027-01-03T01:37:12.727338Z'}
    version: 3.5.27
    volume: {capacity: 1Gi, claim: main-etcd-etcd-main-0, claimUID: d1277d14-84e5-4541-9cc3-621c2ab6835b, storageClass: lab-standard, volume: pvc-d1277d14-84e5-4541-9cc3-621c2ab6835b}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-03T00:56:21Z'
    generation: 5
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-1
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '48380'
    uid: 6a58a85d-d7f9-4505-98bf-2b0b4d66a2c6
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-1
  status:
    action: {finishedAt: '2027-01-03T01:20:37Z', id: keep-2, location: pvc-50421093-27ce-4f2f-a467-e8ec5057ac80, message: 'Volume pvc-50421093-27ce-4f2f-a467-e8ec5057ac80 of etcd-main-1 now outlives its
        PVC. This is not a copy, so the data keeps changing until the PVC is deleted. After that, ''kubectl etcdmember archive list -n dr-a'' shows the volume as Kept, and you can restore from it.', reason: Archived,
      startedAt: '2027-01-03T01:20:31Z', state: Succeeded, task: etcd-main-archive-3uzrl, type: Archive}
    actionPolicy: {confirmedAt: '2027-01-03T00:56:21Z'}
    clusterID: f625eb57fb7dfcdd
    conditions:
    - {lastTransitionTime: '2027-01-03T01:27:54Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2027-01-03T01:37:28Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2027-01-03T01:37:28Z', message: 'the controller can''t reach the member, so its published status may be out of date: dial tcp: lookup etcd-main-1.etcd-main-peer.dr-a.svc on 10.96.0.10:53:
        server misbehaving: the name resolves only inside the cluster, and only if the Service publishes pods that are not ready', reason: NotAnswering, status: Unknown, type: Ready}
    - {lastTransitionTime: '2027-01-03T01:31:52Z', message: 'the backup sidecar replaced the data at 2027-01-03T01:31:52Z', reason: DataReplaced, status: 'False', type: DataCorrupt}
    dbSize: 4524Ki
    dbSizeInUse: 4496Ki
    dbSizeQuota: 200Mi
    id: 714a92b47a50698
    lastComparison: {comparedAt: '2027-01-03T01:36:25Z', memberID: 714a92b47a50698, result: Equal, revision: 2000024512, task: etcd-main-roll-volumes-krr2d}
    lastRestoration: {endTime: '2027-01-03T01:32:27Z', message: 'the member has copied the leader''s data as a learner, and votes again', reason: ReplacedByTask, reconstructed: true, startTime: '2027-01-03T01:31:52Z',
      status: Succeeded, type: FromLeader}
    observation: {answeredAt: '2027-01-03T01:36:30Z', clusterID: f625eb57fb7dfcdd, etcdStartedAt: '2027-01-03T01:31:50Z', highestRevision: 2000024538, highestRevisionAt: '2027-01-03T01:36:57Z', id: 714a92b47a50698,
      logReadUntil: '2027-01-03T01:32:27.082098Z', restorations: 1, sidecarReadAt: '2027-01-03T01:34:54Z', sidecarStartedAt: '2027-01-03T01:31:50Z'}
    peerTLSEnabled: true
    publishedAt: '2027-01-03T01:37:28.736606Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 6, type: Observer, version: v0.1.0-dev}
    raft: {appliedIndex: 11731, index: 11731, term: 3}
    revision: 2000024512
    snapshots:
      lastDelta: {endRevision: 2000024512, name: Incr-2000012926-2000024512-1798939727.gz, startRevision: 2000012926, timestamp: '2027-01-03T01:28:47Z'}
      lastFull: {endRevision: 2000012925, name: Full-00000000-2000012925-1798939666.gz, startRevision: 0, timestamp: '2027-01-03T01:27:46Z'}
    state: Started
    subState: Leader
    transitions:
    - {message: 'EtcdMemberTask etcd-main-restore-9wqwv restored an archive: no acknowledged write is lost', reason: RestorationSucceeded, state: Started, subState: Leader, transitionTime: '2027-01-03T01:18:56.942623Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:20:51.759569Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2027-01-03T01:21:26.550492Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:23:28.168626Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2027-01-03T01:24:02.451367Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2027-01-03T01:25:48.009214Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-lzf8p restored an archive: no acknowledged write is lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2027-01-03T01:27:53.966758Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:28:38.246903Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2027-01-03T01:28:38.321927Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2027-01-03T01:28:38.635390Z'}
    - {message: the member's new ID is 98b563a244e529cf, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2027-01-03T01:28:38.635391Z'}
    - {message: EtcdMemberTask etcd-main-replace-mgx4h has given the member an empty volume, reason: ReplacedByTask, reconstructed: true, state: New, transitionTime: '2027-01-03T01:29:33.137596Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2027-01-03T01:29:33.295828Z'}
    - {message: the member's new ID is 8aa5852725d28d5b, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2027-01-03T01:29:33.295829Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2027-01-03T01:30:16.312184Z'}
    - {message: EtcdMemberTask etcd-main-roll-volumes-krr2d has given the member an empty volume, reason: ReplacedByTask, reconstructed: true, state: New, transitionTime: '2027-01-03T01:31:52.236605Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2027-01-03T01:31:52.305565Z'}
    - {message: the member's new ID is 714a92b47a50698, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2027-01-03T01:31:52.305566Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2027-01-03T01:32:27.082077Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2027-01-03T01:34:54.138563Z'}
    version: 3.5.27
    volume: {capacity: 1Gi, claim: main-etcd-etcd-main-1, claimUID: 02b421b9-7687-4aac-a33d-532d7e3f4a29, storageClass: lab-standard, volume: pvc-02b421b9-7687-4aac-a33d-532d7e3f4a29}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-03T00:56:21Z'
    generation: 5
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-2
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '48381'
    uid: aa21f8b9-9f4a-4ebe-abc8-4c5c1a95a4fe
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-2
  status:
    action: {finishedAt: '2027-01-03T01:20:39Z', id: keep-2, location: pvc-de308a6a-3488-4cd5-9e15-7e5f8cdcba5a, message: 'Volume pvc-de308a6a-3488-4cd5-9e15-7e5f8cdcba5a of etcd-main-2 now outlives its
        PVC. This is not a copy, so the data keeps changing until the PVC is deleted. After that, ''kubectl etcdmember archive list -n dr-a'' shows the volume as Kept, and you can restore from it.', reason: Archived,
      startedAt: '2027-01-03T01:20:31Z', state: Succeeded, task: etcd-main-archive-shn3i, type: Archive}
    actionPolicy: {confirmedAt: '2027-01-03T00:56:21Z'}
    clusterID: f625eb57fb7dfcdd
    conditions:
    - {lastTransitionTime: '2027-01-03T01:27:54Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2027-01-03T01:37:28Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-1 (NotAnswering)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2027-01-03T01:34:07Z', message: the member votes and serves linearizable reads, reason: Serving, status: 'True', type: Ready}
    - {lastTransitionTime: '2027-01-03T01:36:50Z', message: 'the backup sidecar found the data valid at 2027-01-03T01:36:50Z', reason: DBValidationSucceeded, status: 'False', type: DataCorrupt}
    dbSize: 4540Ki
    dbSizeInUse: 4512Ki
    dbSizeQuota: 200Mi
    id: ca682873e3df4aa5
    lastComparison: {comparedAt: '2027-01-03T01:36:25Z', memberID: ca682873e3df4aa5, result: Equal, revision: 2000024512, task: etcd-main-roll-volumes-krr2d}
    lastRestoration: {endTime: '2027-01-03T01:34:04Z', message: 'the member has copied the leader''s data as a learner, and votes again', reason: ReplacedByTask, reconstructed: true, startTime: '2027-01-03T01:33:29Z',
      status: Succeeded, type: FromLeader}
    observation: {answeredAt: '2027-01-03T01:37:12Z', clusterID: f625eb57fb7dfcdd, etcdStartedAt: '2027-01-03T01:36:49Z', highestRevision: 2000024569, highestRevisionAt: '2027-01-03T01:37:12Z', id: ca682873e3df4aa5,
      logReadUntil: '2027-01-03T01:36:54.767869Z', sidecarReadAt: '2027-01-03T01:37:12Z', sidecarStartedAt: '2027-01-03T01:36:50Z'}
    peerTLSEnabled: true
    publishedAt: '2027-01-03T01:37:12.727373Z'
    publishedBy: {samplingInterval: 15s, schemaVersion: 6, type: Observer, version: v0.1.0-dev}
    raft: {appliedIndex: 11790, index: 11790, term: 4}
    revision: 2000024569
    state: Started
    subState: Follower
    transitions:
    - {reason: MemberObserved, state: Started, subState: Leader, transitionTime: '2027-01-03T01:04:09.636386Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2027-01-03T01:05:07.809809Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2027-01-03T01:05:13.079870Z'}
    - {reason: GainedClusterLeadership, state: Started, subState: Leader, transitionTime: '2027-01-03T01:06:03.254145Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2027-01-03T01:10:58.762663Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2027-01-03T01:11:05.005052Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2027-01-03T01:17:30.661118Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-9wqwv restored an archive: no acknowledged write is lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2027-01-03T01:18:56.942629Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:20:52.100520Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2027-01-03T01:21:27.185731Z'}
    - {reason: DetectedPreviousUncleanExit, reconstructed: true, state: Initializing, subState: DBValidationFull, transitionTime: '2027-01-03T01:23:29.183621Z'}
    - {message: the data is missing or unusable, reason: DBValidationFailed, reconstructed: true, state: New, transitionTime: '2027-01-03T01:24:04.177781Z'}
    - {reason: RestoredByTask, reconstructed: true, state: Initializing, subState: Restoration, transitionTime: '2027-01-03T01:25:47.780474Z'}
    - {message: 'EtcdMemberTask etcd-main-restore-lzf8p restored an archive: no acknowledged write is lost', reason: MemberObserved, state: Started, subState: Follower, transitionTime: '2027-01-03T01:27:53.966761Z'}
    - {message: EtcdMemberTask etcd-main-roll-volumes-krr2d has given the member an empty volume, reason: ReplacedByTask, reconstructed: true, state: New, transitionTime: '2027-01-03T01:33:29.862811Z'}
    - {reason: WaitingToJoinAsLearner, reconstructed: true, state: Starting, subState: PendingLearner, transitionTime: '2027-01-03T01:33:29.955371Z'}
    - {message: the member's new ID is ca682873e3df4aa5, reason: JoinedAsLearner, reconstructed: true, state: Starting, subState: Learner, transitionTime: '2027-01-03T01:33:29.955372Z'}
    - {reason: PromotedAsVotingMember, reconstructed: true, state: Started, subState: Follower, transitionTime: '2027-01-03T01:34:04.539193Z'}
    - {reason: DetectedPreviousCleanExit, reconstructed: true, state: Initializing, subState: DBValidationSanity, transitionTime: '2027-01-03T01:36:50.835484Z'}
    - {reason: DBValidationSucceeded, state: Started, subState: Follower, transitionTime: '2027-01-03T01:37:12.727373Z'}
    version: 3.5.27
    volume: {capacity: 1Gi, claim: main-etcd-etcd-main-2, claimUID: 2957c06c-9bb7-4fa3-b36d-e07683d14b3c, storageClass: lab-standard, volume: pvc-2957c06c-9bb7-4fa3-b36d-e07683d14b3c}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2027-01-03T00:56:24Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: dr-a
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-main, uid: 8c17d7af-5db9-4770-90b6-c0ea97080936}
    resourceVersion: '48010'
    uid: f4f7d6ff-8994-46df-a745-077cceef4e70
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  status:
    conditions:
    - {lastTransitionTime: '2027-01-03T01:37:06Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
    currentHealthy: 2
    desiredHealthy: 2
    disruptionsAllowed: 0
    expectedPods: 3
    observedGeneration: 1
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    annotations: {etcdmember.github.io/afterwards: leave the manifest as it is}
    creationTimestamp: '2027-01-03T01:37:43Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generateName: etcd-main-roll-volumes-
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-roll-volumes-l4qfb
    namespace: dr-a
    resourceVersion: '48625'
    uid: de83f136-9c8c-4dca-aca9-7624841f0f43
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    config:
      rollVolumes: {method: Rejoin, renew: true, soak: 30s}
    desired: Run
    members:
    - {name: etcd-main-0, uid: 6214cca6-081d-4a1a-88ed-b3ae71133901}
    - {name: etcd-main-1, uid: 6a58a85d-d7f9-4505-98bf-2b0b4d66a2c6}
    - {name: etcd-main-2, uid: aa21f8b9-9f4a-4ebe-abc8-4c5c1a95a4fe}
    notAfter: '2027-01-03T01:47:43Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    conditions:
    - {lastTransitionTime: '2027-01-03T01:37:44Z', message: '', observedGeneration: 1, reason: Pending, status: 'False', type: Ready}
    - {lastTransitionTime: '2027-01-03T01:37:44Z', message: '', observedGeneration: 1, reason: Pending, status: 'True', type: Reconciling}
    - {lastTransitionTime: '2027-01-03T01:37:44Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    message: the StatefulSet's controller is replacing pods, because its template was changed. The task continues automatically when that operation has finished. If the wait does not end, run 'kubectl etcdmember
      doctor etcd/etcd-main -n dr-a --live' (safety rule 2)
    observedGeneration: 1
    phase: Pending
    reason: OtherOperation
kind: List
