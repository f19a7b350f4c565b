apiVersion: v1
kind: List
items:
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node1
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node1, uid: 60ed25f5-4f3e-4974-aa31-5e0737989500}
    uid: bcc06f12-19c9-4df9-a731-369dd244e0ce
  spec: {holderIdentity: node1, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:36:08.750217Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node2
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node2, uid: 46501cec-82c6-463d-adc1-6b06483c828b}
    uid: 9c968f54-1473-4547-8d54-7baf373e38a8
  spec: {holderIdentity: node2, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:36:13.444392Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node3
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node3, uid: f8c4d1ab-11d8-4aa5-8259-0b91a83db161}
    uid: 43879be7-cff6-4f5a-9bd4-e6d38d019550
  spec: {holderIdentity: node3, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:36:12.780275Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
    creationTimestamp: '2026-12-26T15:13:50Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-0, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-0
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 5da842c8-a7ee-4c1a-b9b3-b2a606181dd8}
    uid: 0ec0e18f-4ff4-4169-a5a6-a2a1aa5962a3
  spec: {holderIdentity: '2c2963dee8ab820b:3bb9b6cecf63d5b2:Leader', renewTime: '2026-12-26T15:36:10.631742Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'false'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 5f02ea54-abef-40b5-9286-a35c259e9290}
    uid: 039bc6c6-fb3d-4501-88c1-de63b53a183e
  spec: {holderIdentity: '8e9e05c52164694d:cdf818194e3a8c32:Leader', renewTime: '2026-12-26T15:36:07.771979Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 5f02ea54-abef-40b5-9286-a35c259e9290}
    uid: e1a95379-43f4-4edb-8446-240e60e25e74
  spec: {holderIdentity: '7530', renewTime: '2026-12-26T15:36:02.597854Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 5f02ea54-abef-40b5-9286-a35c259e9290}
    uid: 241114f1-e092-4997-8e79-c6ce9c404eb1
  spec: {holderIdentity: '12', renewTime: '2026-12-26T15:09:40.000000Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-events-0}
    creationTimestamp: '2026-12-26T15:13:50Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcdmember-etcd-events-0
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 5da842c8-a7ee-4c1a-b9b3-b2a606181dd8}
    uid: dfcb344a-9284-402b-ad51-74178efd944b
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-0}
    creationTimestamp: '2026-12-26T15:09:32Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-0
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 5f02ea54-abef-40b5-9286-a35c259e9290}
    uid: 525a18e7-eabc-4e26-983f-6f4ad6b4777f
  spec: {}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-26T15:15:37Z'
    generation: 2
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 5da842c8-a7ee-4c1a-b9b3-b2a606181dd8}
    uid: 7159eb6a-8ac3-4665-aaf5-8973ba47be29
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    serviceName: etcd-events-peer
    template:
      metadata:
        annotations: {checksum/etcd-configmap: ba5ae81bc4c1edfbb3570503377daf6b95411d2533ae128975e19ecc16360971}
        labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events,
          app.kubernetes.io/part-of: etcd-events, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
          networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: events}
      spec:
        containers:
        - args: [start-etcd, '--backup-restore-host-port=etcd-events-local:8080', --etcd-server-name=etcd-events-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
            --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
            requests: {cpu: 20m, memory: 60M}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: etcd-events}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
        - args: [server, --server-port=8080, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
            --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false,
            '--endpoints=https://etcd-events-local:2379', '--service-endpoints=https://etcd-events-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key,
            --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp,
            --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
          name: backup-restore
          ports:
          - {containerPort: 8080, name: server, protocol: TCP}
          resources:
            requests: {cpu: 10m, memory: 40Mi}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: etcd-events}
          - {mountPath: /var/etcd/config/, name: etcd-config-file}
          - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
        hostAliases:
        - hostnames: [etcd-events-local]
          ip: 127.0.0.1
        priorityClassName: gardener-system-500
        restartPolicy: Always
        securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
        serviceAccountName: etcd-events
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 416
            items:
            - {key: etcd.conf.yaml, path: etcd.conf.yaml}
            name: etcd-events-config
          name: etcd-config-file
        - name: etcd-ca
          secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
        - name: etcd-server-tls
          secret: {defaultMode: 416, secretName: etcd-server-events}
        - name: etcd-client-tls
          secret: {defaultMode: 416, secretName: etcd-client-3c4d}
        - name: backup-restore-ca
          secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
        - name: backup-restore-server-tls
          secret: {defaultMode: 416, secretName: etcd-server-events}
        - name: backup-restore-client-tls
          secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    updateStrategy: {type: RollingUpdate}
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: etcd-events}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
        storageClassName: lab-expandable
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 1, currentRevision: etcd-events-8594b8c5f7, observedGeneration: 2, readyReplicas: 1, replicas: 1,
    updateRevision: etcd-events-8594b8c5f7, updatedReplicas: 1}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 5f02ea54-abef-40b5-9286-a35c259e9290}
    uid: 78098e51-5064-4dee-8b36-e0c50e1f735a
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    serviceName: etcd-main-peer
    template:
      metadata:
        annotations: {checksum/etcd-configmap: 87f317d6a7c92b4a13b60892f9b17767aacbcd48845535faf470db7101952a52, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
        labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main,
          app.kubernetes.io/part-of: etcd-main, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
          networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: main}
      spec:
        containers:
        - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
            --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
            requests: {cpu: 20m, memory: 60M}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: main-etcd}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
        - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
            --storage-provider=Local, --store-prefix=shoot--one--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600,
            --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s, --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m,
            --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
            --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
            '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd,
            --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true,
            --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
          - {name: STORAGE_CONTAINER, value: bucket}
          image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
          name: backup-restore
          ports:
          - {containerPort: 8080, name: server, protocol: TCP}
          resources:
            requests: {cpu: 10m, memory: 40Mi}
          securityContext: {allowPrivilegeEscalation: false}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /var/etcd/data, name: main-etcd}
          - {mountPath: /var/etcd/config/, name: etcd-config-file}
          - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /home/nonroot/bucket, name: local-backup}
        hostAliases:
        - hostnames: [etcd-main-local]
          ip: 127.0.0.1
        initContainers:
        - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
          image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
          name: change-backup-bucket-permissions
          resources: {}
          securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
          terminationMessagePolicy: File
          volumeMounts:
          - {mountPath: /home/nonroot/bucket, name: local-backup}
        priorityClassName: gardener-system-500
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
          secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
        - name: etcd-server-tls
          secret: {defaultMode: 416, secretName: etcd-server-main}
        - name: etcd-client-tls
          secret: {defaultMode: 416, secretName: etcd-client-3c4d}
        - name: backup-restore-ca
          secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
        - name: backup-restore-server-tls
          secret: {defaultMode: 416, secretName: etcd-server-main}
        - name: backup-restore-client-tls
          secret: {defaultMode: 416, secretName: etcd-client-3c4d}
        - hostPath: {path: /var/local-backupbuckets/bucket, type: DirectoryOrCreate}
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
        storageClassName: gardener.cloud-fast
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 1, currentRevision: etcd-main-5f8fff685f, observedGeneration: 1, readyReplicas: 1, replicas: 1,
    updateRevision: etcd-main-5f8fff685f, updatedReplicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ba5ae81bc4c1edfbb3570503377daf6b95411d2533ae128975e19ecc16360971}
    creationTimestamp: '2026-12-26T15:13:50Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events,
      app.kubernetes.io/part-of: etcd-events, apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-events-8594b8c5f7, gardener.cloud/role: controlplane,
      networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: events, statefulset.kubernetes.io/pod-name: etcd-events-0, topology.kubernetes.io/zone: a}
    name: etcd-events-0
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-events, uid: 7159eb6a-8ac3-4665-aaf5-8973ba47be29}
    uid: 23b05381-5815-46a3-93cc-422ac41fe92f
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-events-local:8080', --etcd-server-name=etcd-events-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
        requests: {cpu: 20m, memory: 60M}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-spk6b, readOnly: true}
    - args: [server, --server-port=8080, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m,
        --cacert=/var/etcd/ssl/ca/bundle.crt, --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false,
        '--endpoints=https://etcd-events-local:2379', '--service-endpoints=https://etcd-events-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key,
        --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m,
        --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-spk6b, readOnly: true}
    hostAliases:
    - hostnames: [etcd-events-local]
      ip: 127.0.0.1
    hostname: etcd-events-0
    nodeName: node1
    priorityClassName: gardener-system-500
    restartPolicy: Always
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccountName: etcd-events
    shareProcessNamespace: true
    subdomain: etcd-events-peer
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: etcd-events
      persistentVolumeClaim: {claimName: etcd-events-etcd-events-0}
    - configMap:
        defaultMode: 416
        items:
        - {key: etcd.conf.yaml, path: etcd.conf.yaml}
        name: etcd-events-config
      name: etcd-config-file
    - name: etcd-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: etcd-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-events}
    - name: etcd-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-events}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - name: kube-api-access-spk6b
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
    - {lastTransitionTime: '2026-12-26T15:13:52Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:13:52Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:14:09Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:14:09Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:13:52Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:13:52Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-spk6b, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:13:52Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-spk6b, readOnly: true}
    hostIP: 10.78.0.11
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.35
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:13:52Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 87f317d6a7c92b4a13b60892f9b17767aacbcd48845535faf470db7101952a52, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-26T15:34:11Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-main-5f8fff685f, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed,
      networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: main, statefulset.kubernetes.io/pod-name: etcd-main-0, topology.kubernetes.io/zone: b}
    name: etcd-main-0
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 78098e51-5064-4dee-8b36-e0c50e1f735a}
    uid: 25b45af1-d680-427e-b372-170756a97aab
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-main-local:8080', --etcd-server-name=etcd-main-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
        --etcd-client-cert-path=/var/etcd/ssl/client/tls.crt, --etcd-client-key-path=/var/etcd/ssl/client/tls.key, --etcd-client-port=2379, --etcd-wrapper-port=9095]
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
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
        requests: {cpu: 20m, memory: 60M}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-mvtt8, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
        --storage-provider=Local, --store-prefix=shoot--one--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600,
        --garbage-collection-policy=Exponential, --garbage-collection-period=12h0m0s, --compress-snapshots=true, --compression-policy=gzip, --etcd-snapshot-timeout=15m,
        --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
        --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-main-local:2379',
        '--service-endpoints=https://etcd-main-client:2379', --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd,
        --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true,
        --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
      - {name: STORAGE_CONTAINER, value: bucket}
      image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      name: backup-restore
      ports:
      - {containerPort: 8080, name: server, protocol: TCP}
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      securityContext: {allowPrivilegeEscalation: false}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-mvtt8, readOnly: true}
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-0
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-mvtt8, readOnly: true}
    nodeName: node2
    priorityClassName: gardener-system-500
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
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-main}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - hostPath: {path: /var/local-backupbuckets/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-mvtt8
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
    - {lastTransitionTime: '2026-12-26T15:34:12Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:34:14Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:34:29Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:34:29Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:34:12Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      lastState: {}
      name: backup-restore
      ready: true
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:34:14Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-mvtt8, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:34:14Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-mvtt8, readOnly: true}
    hostIP: 10.78.0.12
    initContainerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-12-26T15:34:13Z', reason: Completed, startedAt: '2026-12-26T15:34:13Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-mvtt8, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.98
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:34:12Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"writer-events","namespace":"shoot--one"},"spec":{"containers":[{"env":[{"name":"GOMAXPROCS","value":"1"},{"name":"EP","value":"https://etcd-events-client:2379"}],"image":"local.test/writer:1","imagePullPolicy":"Never","name":"w","volumeMounts":[{"mountPath":"/ca","name":"ca"},{"mountPath":"/client","name":"c"}]}],"terminationGracePeriodSeconds":0,"volumes":[{"name":"ca","secret":{"secretName":"ca-etcd-bundle-1a2b"}},{"name":"c","secret":{"secretName":"etcd-client-3c4d"}}]}}

        '}
    creationTimestamp: '2026-12-26T15:13:50Z'
    generation: 1
    labels: {topology.kubernetes.io/zone: b}
    name: writer-events
    namespace: shoot--one
    uid: e4f55106-27c6-4832-b69f-8a469025ee22
  spec:
    containers:
    - env:
      - {name: GOMAXPROCS, value: '1'}
      - {name: EP, value: 'https://etcd-events-client:2379'}
      image: local.test/writer:1
      name: w
      resources: {}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /ca, name: ca}
      - {mountPath: /client, name: c}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-rbtk2, readOnly: true}
    nodeName: node2
    restartPolicy: Always
    securityContext: {}
    serviceAccountName: default
    terminationGracePeriodSeconds: 0
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: ca
      secret: {defaultMode: 420, secretName: ca-etcd-bundle-1a2b}
    - name: c
      secret: {defaultMode: 420, secretName: etcd-client-3c4d}
    - name: kube-api-access-rbtk2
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
    - {lastTransitionTime: '2026-12-26T15:13:51Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:13:50Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:13:51Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:13:51Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:13:50Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: local.test/writer:1
      lastState: {}
      name: w
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:13:51Z'}
      volumeMounts:
      - {mountPath: /ca, name: ca}
      - {mountPath: /client, name: c}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-rbtk2, readOnly: true}
    hostIP: 10.78.0.12
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.34
    resources:
      limits: {memory: 9007199254740988Ki}
    startTime: '2026-12-26T15:13:50Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"writer-main","namespace":"shoot--one"},"spec":{"containers":[{"env":[{"name":"GOMAXPROCS","value":"1"},{"name":"EP","value":"https://etcd-main-client:2379"}],"image":"local.test/writer:1","imagePullPolicy":"Never","name":"w","volumeMounts":[{"mountPath":"/ca","name":"ca"},{"mountPath":"/client","name":"c"}]}],"terminationGracePeriodSeconds":0,"volumes":[{"name":"ca","secret":{"secretName":"ca-etcd-bundle-1a2b"}},{"name":"c","secret":{"secretName":"etcd-client-3c4d"}}]}}

        '}
    creationTimestamp: '2026-12-26T15:09:18Z'
    generation: 1
    labels: {topology.kubernetes.io/zone: c}
    name: writer-main
    namespace: shoot--one
    uid: 07080f87-e26b-4d1a-bca4-a8f000dc11d9
  spec:
    containers:
    - env:
      - {name: GOMAXPROCS, value: '1'}
      - {name: EP, value: 'https://etcd-main-client:2379'}
      image: local.test/writer:1
      name: w
      resources: {}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /ca, name: ca}
      - {mountPath: /client, name: c}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-2s2pf, readOnly: true}
    nodeName: node3
    restartPolicy: Always
    securityContext: {}
    serviceAccountName: default
    terminationGracePeriodSeconds: 0
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
    volumes:
    - name: ca
      secret: {defaultMode: 420, secretName: ca-etcd-bundle-1a2b}
    - name: c
      secret: {defaultMode: 420, secretName: etcd-client-3c4d}
    - name: kube-api-access-2s2pf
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
    - {lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:09:18Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:09:18Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: local.test/writer:1
      lastState: {}
      name: w
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:19Z'}
      volumeMounts:
      - {mountPath: /ca, name: ca}
      - {mountPath: /client, name: c}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-2s2pf, readOnly: true}
    hostIP: 10.78.0.13
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.17
    resources:
      limits: {memory: 9007199254740988Ki}
    startTime: '2026-12-26T15:09:18Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node1, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:13:50Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-etcd-events-0
    namespace: shoot--one
    uid: 02deb376-3013-41d3-9d3c-e449ab4153ab
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: lab-expandable
    volumeMode: Filesystem
    volumeName: pvc-02deb376-3013-41d3-9d3c-e449ab4153ab
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:15:40Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node2, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:34:11Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: shoot--one
    uid: 0aa3b1e1-8ea7-425a-aa26-78b9a07c4e3f
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pvc-0aa3b1e1-8ea7-425a-aa26-78b9a07c4e3f
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:34:11Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:13:51Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-02deb376-3013-41d3-9d3c-e449ab4153ab
    uid: 80bb3444-6fb7-4e0e-bfed-7fd99aac9d30
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-0, namespace: shoot--one, uid: 02deb376-3013-41d3-9d3c-e449ab4153ab}
    local: {path: /var/lib/volumes/pvc-02deb376-3013-41d3-9d3c-e449ab4153ab}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:13:51Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:34:11Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-0aa3b1e1-8ea7-425a-aa26-78b9a07c4e3f
    uid: 29a9db26-610e-429c-9a86-a105ae68bde4
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-0, namespace: shoot--one, uid: 0aa3b1e1-8ea7-425a-aa26-78b9a07c4e3f}
    local: {path: /var/lib/volumes/pvc-0aa3b1e1-8ea7-425a-aa26-78b9a07c4e3f}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node2]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:34:11Z', phase: Bound}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-26T15:13:50Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 5da842c8-a7ee-4c1a-b9b3-b2a606181dd8}
    uid: d645c579-5d02-413b-b5e4-4891cebe17f7
  spec:
    minAvailable: 0
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:14:09Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
    currentHealthy: 1
    desiredHealthy: 0
    disruptionsAllowed: 1
    expectedPods: 1
    observedGeneration: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 5f02ea54-abef-40b5-9286-a35c259e9290}
    uid: 495fedfa-d109-4357-bd2e-7f9cc328a81b
  spec:
    minAvailable: 0
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:34:29Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
    currentHealthy: 1
    desiredHealthy: 0
    disruptionsAllowed: 1
    expectedPods: 1
    observedGeneration: 1
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0'}
    creationTimestamp: '2026-12-26T14:56:19Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node1, kubernetes.io/os: linux, topology.kubernetes.io/zone: a}
    name: node1
    uid: 60ed25f5-4f3e-4974-aa31-5e0737989500
  spec: {}
  status:
    addresses:
    - {address: 10.78.0.11, type: InternalIP}
    - {address: node1, type: Hostname}
    capacity: {cpu: '2', ephemeral-storage: '270553174016', hugepages-1Gi: '0', hugepages-2Mi: '0', memory: 24683716Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-26T15:31:21Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:31:21Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:31:21Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:31:21Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0'}
    creationTimestamp: '2026-12-26T14:56:19Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node2, kubernetes.io/os: linux, topology.kubernetes.io/zone: b}
    name: node2
    uid: 46501cec-82c6-463d-adc1-6b06483c828b
  spec: {}
  status:
    addresses:
    - {address: 10.78.0.12, type: InternalIP}
    - {address: node2, type: Hostname}
    capacity: {cpu: '2', ephemeral-storage: '270553174016', hugepages-1Gi: '0', hugepages-2Mi: '0', memory: 24683716Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-26T15:35:47Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:35:47Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:35:47Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:35:47Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
- apiVersion: v1
  kind: Node
  metadata:
    annotations: {node.alpha.kubernetes.io/ttl: '0'}
    creationTimestamp: '2026-12-26T14:56:19Z'
    labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: node3, kubernetes.io/os: linux, topology.kubernetes.io/zone: c}
    name: node3
    uid: f8c4d1ab-11d8-4aa5-8259-0b91a83db161
  spec: {}
  status:
    addresses:
    - {address: 10.78.0.13, type: InternalIP}
    - {address: node3, type: Hostname}
    capacity: {cpu: '2', ephemeral-storage: '270553174016', hugepages-1Gi: '0', hugepages-2Mi: '0', memory: 24683716Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-26T15:32:52Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:32:52Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:32:52Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:32:52Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:15:36Z'
  involvedObject: {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, namespace: shoot--one, uid: 5da842c8-a7ee-4c1a-b9b3-b2a606181dd8}
  kind: Event
  lastTimestamp: '2026-12-26T15:15:36Z'
  message: spec reconciliation of shoot--one/etcd-events is skipped by etcd-druid due to the presence of annotation druid.gardener.cloud/suspend-etcd-spec-reconcile
    on the etcd resource
  metadata: {creationTimestamp: '2026-12-26T15:15:36Z', name: etcd-events.18f4d6a0afef430d, namespace: shoot--one, uid: 8ea0950a-c8b6-4b91-9391-8c6683e0d74b}
  reason: SpecReconciliationSkipped
  reportingComponent: etcd-controller
  source: {component: etcd-controller}
  type: Warning
- apiVersion: v1
  count: 2
  firstTimestamp: '2026-12-26T15:34:11Z'
  involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, namespace: shoot--one, uid: 78098e51-5064-4dee-8b36-e0c50e1f735a}
  kind: Event
  lastTimestamp: '2026-12-26T15:34:11Z'
  message: 'Create Pod etcd-main-0 in StatefulSet etcd-main failed error: pvc main-etcd-etcd-main-0 is being deleted'
  metadata: {creationTimestamp: '2026-12-26T15:34:11Z', name: etcd-main.18f4d7a428f8b091, namespace: shoot--one, uid: e22be1c8-a909-41dd-b829-78b909825b42}
  reason: FailedCreate
  reportingComponent: statefulset-controller
  source: {component: statefulset-controller}
  type: Warning
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {gardener.cloud/timestamp: '2026-12-26T15:13:50.421283Z'}
    creationTimestamp: '2026-12-26T15:13:50Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 2
    labels: {gardener.cloud/role: controlplane, role: events}
    name: etcd-events
    namespace: shoot--one
    uid: 5da842c8-a7ee-4c1a-b9b3-b2a606181dd8
  spec:
    backup:
      compression: {enabled: true, policy: gzip}
      garbageCollectionPeriod: 12h0m0s
      garbageCollectionPolicy: Exponential
      port: 8080
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      tls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--one}
        serverTLSSecretRef: {name: etcd-server-events, namespace: shoot--one}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--one}
    etcd:
      clientPort: 2379
      clientUrlTls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--one}
        serverTLSSecretRef: {name: etcd-server-events, namespace: shoot--one}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--one}
      defragmentationSchedule: 17 3 */3 * *
      metrics: basic
      quota: 256Mi
      resources:
        requests: {cpu: 20m, memory: 60M}
      serverPort: 2380
      wrapperPort: 9095
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
      networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: events}
    priorityClassName: gardener-system-500
    replicas: 1
    storageCapacity: 2Gi
    storageClass: lab-expandable
    volumeClaimTemplate: etcd-events
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:14:21Z', lastUpdateTime: '2026-12-26T15:36:14Z', message: All members are ready, reason: AllMembersReady, status: 'True',
      type: AllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:14:06Z', lastUpdateTime: '2026-12-26T15:36:14Z', message: All members reflect latest desired spec, reason: AllMembersUpdated,
      status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-26T15:14:21Z', lastUpdateTime: '2026-12-26T15:36:14Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected,
      status: 'False', type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-26T15:13:50Z', lastUpdateTime: '2026-12-26T15:36:14Z', message: No warning events found for PVCs used by StatefulSet shoot--one/etcd-events,
      reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-26T15:14:21Z', lastUpdateTime: '2026-12-26T15:36:14Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True',
      type: Ready}
    currentReplicas: 1
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-26T15:15:41Z', runID: 3129b132-3418-48bf-a729-087b9e683528,
      state: Succeeded, type: Reconcile}
    members:
    - {id: 2c2963dee8ab820b, lastTransitionTime: '2026-12-26T15:14:21Z', name: etcd-events-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    observedGeneration: 2
    ready: true
    readyReplicas: 1
    replicas: 1
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-events
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {gardener.cloud/timestamp: '2026-12-26T15:09:15.985203Z'}
    creationTimestamp: '2026-12-26T15:09:16Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 1
    labels: {gardener.cloud/role: controlplane, role: main}
    name: etcd-main
    namespace: shoot--one
    uid: 5f02ea54-abef-40b5-9286-a35c259e9290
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
        prefix: shoot--one--uid/etcd-main
        provider: Local
        secretRef: {name: etcd-backup}
      tls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--one}
        serverTLSSecretRef: {name: etcd-server-main, namespace: shoot--one}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--one}
    etcd:
      clientPort: 2379
      clientUrlTls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--one}
        serverTLSSecretRef: {name: etcd-server-main, namespace: shoot--one}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--one}
      defragmentationSchedule: 17 3 */3 * *
      metrics: extensive
      quota: 256Mi
      resources:
        requests: {cpu: 20m, memory: 60M}
      serverPort: 2380
      wrapperPort: 9095
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
      networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: main}
    priorityClassName: gardener-system-500
    replicas: 1
    storageCapacity: 1Gi
    storageClass: gardener.cloud-fast
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:50Z', lastUpdateTime: '2026-12-26T15:36:09Z', message: All members are ready, reason: AllMembersReady, status: 'True',
      type: AllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', lastUpdateTime: '2026-12-26T15:36:09Z', message: All members reflect latest desired spec, reason: AllMembersUpdated,
      status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-26T15:10:20Z', lastUpdateTime: '2026-12-26T15:36:09Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True',
      type: BackupReady}
    - {lastTransitionTime: '2026-12-26T15:09:50Z', lastUpdateTime: '2026-12-26T15:36:09Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected,
      status: 'False', type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-26T15:09:19Z', lastUpdateTime: '2026-12-26T15:36:09Z', message: No warning events found for PVCs used by StatefulSet shoot--one/etcd-main,
      reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-26T15:09:50Z', lastUpdateTime: '2026-12-26T15:36:09Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True',
      type: Ready}
    currentReplicas: 1
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-26T15:09:20Z', runID: 394e99f9-e30e-4f7a-857f-1ad5b4619114,
      state: Succeeded, type: Reconcile}
    members:
    - {id: 8e9e05c52164694d, lastTransitionTime: '2026-12-26T15:09:50Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    observedGeneration: 1
    ready: true
    readyReplicas: 1
    replicas: 1
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdOpsTask
  metadata:
    creationTimestamp: '2026-12-26T15:14:52Z'
    finalizers: [druid.gardener.cloud/etcd-ops-task]
    generation: 1
    name: etcd-events-snapshot-n5562
    namespace: shoot--one
    uid: bd663ab5-6d60-43d1-a313-9f26b9e84641
  spec:
    config:
      onDemandSnapshot: {timeoutSecondsDelta: 60, timeoutSecondsFull: 900, type: full}
    etcdName: etcd-events
    ttlSecondsAfterFinished: 3600
  status:
    lastErrors:
    - {code: ERR_BACKUP_NOT_ENABLED, description: '[Operation: Admit, Code: ERR_BACKUP_NOT_ENABLED] message: backup is not enabled for etcd, cause: backup is not
        enabled for etcd', observedAt: '2026-12-26T15:14:52Z'}
    lastOperation: {description: Backup is not enabled for etcd, lastUpdateTime: '2026-12-26T15:14:52Z', runID: 735d019c-df05-4d17-a372-11eb3cce1186, state: Failed,
      type: Admit}
    lastTransitionTime: '2026-12-26T15:14:52Z'
    state: Rejected
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:13:50Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcd-events-0
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: 5da842c8-a7ee-4c1a-b9b3-b2a606181dd8}
    uid: f8292bc3-bc55-44b7-a9e1-8892c3d74769
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    podName: etcd-events-0
  status:
    clusterID: 3bb9b6cecf63d5b2
    conditions:
    - {lastTransitionTime: '2026-12-26T15:14:05Z', message: '1 of 1 desired members are healthy voters, quorum is 1', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:14:05Z', message: '1 of 1 desired members are healthy voters, quorum is 1', reason: AllMembersReady, status: 'True', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:14:05Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    dbSize: 2132Ki
    dbSizeInUse: 2108Ki
    dbSizeQuota: 256Mi
    id: 2c2963dee8ab820b
    peerTLSEnabled: false
    publishedAt: '2026-12-26T15:35:08.886803Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 6173, index: 6100, term: 2}
    revision: 6170
    state: Started
    subState: Leader
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-0
    namespace: shoot--one
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: 5f02ea54-abef-40b5-9286-a35c259e9290}
    uid: f2e8d203-1695-494b-afda-b4febb9c8278
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    clusterID: cdf818194e3a8c32
    conditions:
    - {lastTransitionTime: '2026-12-26T15:12:17Z', message: '1 of 1 desired members are healthy voters, quorum is 1', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:12:17Z', message: '1 of 1 desired members are healthy voters, quorum is 1', reason: AllMembersReady, status: 'True', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:12:17Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    dbSize: 2448Ki
    dbSizeInUse: 2444Ki
    dbSizeQuota: 256Mi
    id: 8e9e05c52164694d
    peerTLSEnabled: false
    publishedAt: '2026-12-26T15:34:36.973739Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 7109, term: 3}
    revision: 7110
    state: Started
    subState: Leader
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-26T15:15:34Z'
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-roll-volumes-9hx7v
    namespace: shoot--one
    uid: e5464431-50e4-479c-b0a8-fb562e301ba6
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    config:
      rollVolumes: {size: 2Gi, soak: 30s}
    desired: Run
    members:
    - {name: etcd-events-0, uid: f8292bc3-bc55-44b7-a9e1-8892c3d74769}
    notAfter: '2026-12-26T15:25:34Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    clusterID: 3bb9b6cecf63d5b2
    conditions:
    - {lastTransitionTime: '2026-12-26T15:15:41Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:15:41Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'False', type: Reconciling}
    - {lastTransitionTime: '2026-12-26T15:15:34Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    evidence: {failures: 0, lastSampleAt: '2026-12-26T15:15:41.343331Z', leaderChanges: 0, longestGap: 297ms, minimumVoters: 1, quorum: 1, samples: 28}
    finishedAt: '2026-12-26T15:15:41Z'
    members:
    - claims:
      - {name: etcd-events-etcd-events-0, newUID: 02deb376-3013-41d3-9d3c-e449ab4153ab, newVolume: pvc-02deb376-3013-41d3-9d3c-e449ab4153ab, oldUID: 02deb376-3013-41d3-9d3c-e449ab4153ab,
        oldVolume: pvc-02deb376-3013-41d3-9d3c-e449ab4153ab}
      finishedAt: '2026-12-26T15:15:40Z'
      name: etcd-events-0
      newID: 2c2963dee8ab820b
      newPodUID: 23b05381-5815-46a3-93cc-422ac41fe92f
      oldID: 2c2963dee8ab820b
      oldPodUID: 23b05381-5815-46a3-93cc-422ac41fe92f
      phase: Done
      startedAt: '2026-12-26T15:15:39Z'
    message: every member is as requested
    observedGeneration: 1
    phase: Succeeded
    reason: Succeeded
    startedAt: '2026-12-26T15:15:34Z'
    steps:
    - {doneAt: '2026-12-26T15:15:35.051708Z', message: suspend etcd-druid's reconciliation of the cluster, name: SuspendDruid, number: 1, recordedAt: '2026-12-26T15:15:34.568975Z'}
    - {doneAt: '2026-12-26T15:15:36.211027Z', message: set spec.storageCapacity of the Etcd, name: SetCapacity, number: 2, recordedAt: '2026-12-26T15:15:35.051708Z'}
    - {doneAt: '2026-12-26T15:15:37.265866Z', message: 'delete the StatefulSet but not its pods, to recreate it with new claim templates (claim template etcd-events
        requests 1Gi, not 2Gi)', name: OrphanSet, number: 3, object: 00d64c63-6033-40aa-b0e5-15e6e5448492, recordedAt: '2026-12-26T15:15:36.752095Z'}
    - {doneAt: '2026-12-26T15:15:38.352362Z', message: recreate the StatefulSet with the new claim templates; it adopts the running pods, name: CreateSet, number: 4,
      recordedAt: '2026-12-26T15:15:37.265867Z'}
    - {doneAt: '2026-12-26T15:15:40.113769Z', member: etcd-events-0, message: expand claim etcd-events-etcd-events-0 of etcd-events-0, name: GrowClaim, number: 5,
      object: 02deb376-3013-41d3-9d3c-e449ab4153ab, recordedAt: '2026-12-26T15:15:39.921867Z'}
    - {doneAt: '2026-12-26T15:15:40.651244Z', message: restore the StatefulSet's update strategy, name: RestoreStrategy, number: 6, object: 7159eb6a-8ac3-4665-aaf5-8973ba47be29,
      recordedAt: '2026-12-26T15:15:40.307758Z'}
    - {doneAt: '2026-12-26T15:15:41.281377Z', message: resume etcd-druid's reconciliation of the cluster, name: ReleaseDruid, number: 7, recordedAt: '2026-12-26T15:15:40.651245Z'}
    workload: {etcdUID: 5da842c8-a7ee-4c1a-b9b3-b2a606181dd8, manifest: etcdmember-etcd-etcd-events/manifest-e5464431-50e4-479c-b0a8-fb562e301ba6, method: Expand,
      oldSetUID: 00d64c63-6033-40aa-b0e5-15e6e5448492, updateStrategy: RollingUpdate}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-26T15:14:40Z'
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-restore-cx5xp
    namespace: shoot--one
    uid: 3f0bbef6-044f-4f90-9869-bef100ffe2a1
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    config:
      restore:
        archive: {mode: RetainVolume}
        source: Backup
        verifyOnly: true
    desired: Run
    members:
    - {name: etcd-main-0, uid: f2e8d203-1695-494b-afda-b4febb9c8278}
    notAfter: '2026-12-26T15:24:39Z'
    progressDeadline: 30m0s
    ttlAfterFinished: 168h
  status:
    clusterID: 25636c126cf8d44a
    conditions:
    - {lastTransitionTime: '2026-12-26T15:14:50Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:14:50Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'False', type: Reconciling}
    - {lastTransitionTime: '2026-12-26T15:14:40Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    finishedAt: '2026-12-26T15:14:50Z'
    members:
    - {name: etcd-main-0, phase: Pending}
    message: 'the backup can be restored: revision 1487, 1486 keys, with all writes until 2026-12-26 15:14:10 UTC'
    observedGeneration: 1
    phase: Succeeded
    reason: Succeeded
    restore:
      backup: {dbSize: 556Ki, keys: 1486, revision: 1487, state: Sound, takenAt: '2026-12-26T15:14:10Z'}
      version: '3.5'
    startedAt: '2026-12-26T15:14:40Z'
    steps:
    - {doneAt: '2026-12-26T15:14:40.861205Z', message: 'restore the latest backup to a temporary volume, to check it', name: ReadBackup, number: 1, recordedAt: '2026-12-26T15:14:40.370873Z'}
    - {doneAt: '2026-12-26T15:14:49.262596Z', message: record the state of the backup, name: RecordBackup, number: 2, recordedAt: '2026-12-26T15:14:48.638706Z'}
    - {doneAt: '2026-12-26T15:14:49.813851Z', message: delete the pod that has read the backup, name: RemoveWorkers, number: 3, recordedAt: '2026-12-26T15:14:49.262597Z'}
    - {doneAt: '2026-12-26T15:14:50.593668Z', message: delete what the task has created for itself, name: CleanUp, number: 4, recordedAt: '2026-12-26T15:14:49.813852Z'}
    workload: {etcdUID: 5f02ea54-abef-40b5-9286-a35c259e9290}
