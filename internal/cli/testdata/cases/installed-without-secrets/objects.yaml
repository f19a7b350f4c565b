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
  spec: {holderIdentity: node1, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:12:08.452893Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node2
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node2, uid: 46501cec-82c6-463d-adc1-6b06483c828b}
    uid: 9c968f54-1473-4547-8d54-7baf373e38a8
  spec: {holderIdentity: node2, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:12:09.480920Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node3
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node3, uid: f8c4d1ab-11d8-4aa5-8259-0b91a83db161}
    uid: 43879be7-cff6-4f5a-9bd4-e6d38d019550
  spec: {holderIdentity: node3, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:12:09.308472Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-0, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 62fcd05a-eda8-4974-92d0-77498c0ef282
  spec: {holderIdentity: '9ca754258051621c:424ffc64748a7391:Member', renewTime: '2026-12-26T15:12:08.282976Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-1, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 46a87cd5-dd74-4370-9077-eb9caa9ea714
  spec: {holderIdentity: '311bdae565f37ebf:424ffc64748a7391:Leader', renewTime: '2026-12-26T15:12:02.024513Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-2, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: df758878-eff8-43ca-97fe-7b285df4cca6
  spec: {holderIdentity: '7ba3a07e59329b9f:424ffc64748a7391:Member', renewTime: '2026-12-26T15:12:02.053184Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-0, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: 129edb93-cb25-4a7e-a550-c0753f1e0d2e
  spec: {holderIdentity: 'ac759da763bdee9a:874505643c89ba9:Member', renewTime: '2026-12-26T15:12:05.709781Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-1, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: 322012d9-23a2-423b-8c33-50d8036f1b17
  spec: {holderIdentity: '730256f288f36136:874505643c89ba9:Member', renewTime: '2026-12-26T15:12:06.094813Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-2, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: b145d193-3e84-41f3-b5a0-f9aed6214b91
  spec: {holderIdentity: '63cda5afb7fd09b:874505643c89ba9:Leader', renewTime: '2026-12-26T15:12:05.079980Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-delta-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-delta-snap
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: 56dfee28-737b-47d7-b003-36bb605b50ba
  spec: {holderIdentity: '175', renewTime: '2026-12-26T15:11:50.073876Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-snapshot-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main-full-snap, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-full-snap
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: fd6e9166-af67-4c77-b8c1-4dae0e5e2cb4
  spec: {holderIdentity: '28', renewTime: '2026-12-26T15:11:20.010163Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-events-0}
    creationTimestamp: '2026-12-26T15:09:32Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcdmember-etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 5d4326ae-19da-4181-af8b-b59766fe2d23
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-events-1}
    creationTimestamp: '2026-12-26T15:09:32Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcdmember-etcd-events-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 20d38d39-4081-4ba5-942f-4bde0cc7a9c2
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-events-2}
    creationTimestamp: '2026-12-26T15:09:32Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcdmember-etcd-events-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: ce0d1a87-766b-42e1-a87d-063f574a2a2c
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-0}
    creationTimestamp: '2026-12-26T15:09:32Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: 4594b9ba-2f65-4708-a5c5-05d5a6415082
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-1}
    creationTimestamp: '2026-12-26T15:09:32Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: a5d1b654-96fe-4107-9e8d-1483a7750d2e
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-main-2}
    creationTimestamp: '2026-12-26T15:09:32Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcdmember-etcd-main-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: bba8c841-6c2c-442f-8173-203ed9531d67
  spec: {}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 843336e1-1c0f-4608-8265-b51e1a4b92bf
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    serviceName: etcd-events-peer
    template:
      metadata:
        annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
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
          - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
          - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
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
        topologySpreadConstraints:
        - labelSelector:
            matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
          maxSkew: 1
          minDomains: 3
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
          maxSkew: 1
          minDomains: 3
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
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
        - name: etcd-peer-ca
          secret: {defaultMode: 416, secretName: ca-etcd-peer-bundle}
        - name: etcd-peer-server-tls
          secret: {defaultMode: 416, secretName: etcd-peer-server-events}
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
          requests: {storage: 1Gi}
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-events-6d9c69fc5b, observedGeneration: 1, readyReplicas: 3, replicas: 3,
    updateRevision: etcd-events-6d9c69fc5b, updatedReplicas: 3}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: 6afc7242-549f-45de-a9b5-2b643c4566eb
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    serviceName: etcd-main-peer
    template:
      metadata:
        annotations: {checksum/etcd-configmap: 5ffc88106f149b35e351e26d2f173d4cf5f496f72621ce8fcfc8d5b4ad688024, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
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
          - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
          - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
          - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
        - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
            --storage-provider=Local, --store-prefix=shoot--ha--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600,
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
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-7969c57d77, observedGeneration: 1, readyReplicas: 3, replicas: 3,
    updateRevision: etcd-main-7969c57d77, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events,
      app.kubernetes.io/part-of: etcd-events, apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane,
      networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: events, statefulset.kubernetes.io/pod-name: etcd-events-0, topology.kubernetes.io/zone: a}
    name: etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-events, uid: 843336e1-1c0f-4608-8265-b51e1a4b92bf}
    uid: a3c590c3-bfe1-45c1-89dc-b4628581c034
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
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vklfg, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vklfg, readOnly: true}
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
    topologySpreadConstraints:
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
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
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-etcd-peer-bundle}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer-server-events}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-events}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - name: kube-api-access-vklfg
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
    - {lastTransitionTime: '2026-12-26T15:09:21Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:11:19Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:11:19Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:09:21Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vklfg, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:21Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-vklfg, readOnly: true}
    hostIP: 10.78.0.11
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.18
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:09:20Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events,
      app.kubernetes.io/part-of: etcd-events, apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane,
      networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: events, statefulset.kubernetes.io/pod-name: etcd-events-1, topology.kubernetes.io/zone: c}
    name: etcd-events-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-events, uid: 843336e1-1c0f-4608-8265-b51e1a4b92bf}
    uid: f3b44c12-c3da-4007-a212-334dec09af02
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
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-6z6q9, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-6z6q9, readOnly: true}
    hostAliases:
    - hostnames: [etcd-events-local]
      ip: 127.0.0.1
    hostname: etcd-events-1
    nodeName: node3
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
    topologySpreadConstraints:
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: etcd-events
      persistentVolumeClaim: {claimName: etcd-events-etcd-events-1}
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
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-etcd-peer-bundle}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer-server-events}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-events}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - name: kube-api-access-6z6q9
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
    - {lastTransitionTime: '2026-12-26T15:09:21Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:11:16Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:11:16Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:09:22Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-6z6q9, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:21Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-6z6q9, readOnly: true}
    hostIP: 10.78.0.13
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.20
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:09:20Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events,
      app.kubernetes.io/part-of: etcd-events, apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane,
      networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: events, statefulset.kubernetes.io/pod-name: etcd-events-2, topology.kubernetes.io/zone: b}
    name: etcd-events-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-events, uid: 843336e1-1c0f-4608-8265-b51e1a4b92bf}
    uid: 83c53842-6501-4cf8-9992-2f5102625ce7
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
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-kfwcz, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-kfwcz, readOnly: true}
    hostAliases:
    - hostnames: [etcd-events-local]
      ip: 127.0.0.1
    hostname: etcd-events-2
    nodeName: node2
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
    topologySpreadConstraints:
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
      maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
    - labelSelector:
        matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
      maxSkew: 1
      minDomains: 3
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
    volumes:
    - name: etcd-events
      persistentVolumeClaim: {claimName: etcd-events-etcd-events-2}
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
    - name: etcd-peer-ca
      secret: {defaultMode: 416, secretName: ca-etcd-peer-bundle}
    - name: etcd-peer-server-tls
      secret: {defaultMode: 416, secretName: etcd-peer-server-events}
    - name: backup-restore-ca
      secret: {defaultMode: 416, secretName: ca-etcd-bundle-1a2b}
    - name: backup-restore-server-tls
      secret: {defaultMode: 416, secretName: etcd-server-events}
    - name: backup-restore-client-tls
      secret: {defaultMode: 416, secretName: etcd-client-3c4d}
    - name: kube-api-access-kfwcz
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
    - {lastTransitionTime: '2026-12-26T15:09:21Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:11:14Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:11:14Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:09:22Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-kfwcz, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:22Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-kfwcz, readOnly: true}
    hostIP: 10.78.0.12
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.23
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:09:20Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 5ffc88106f149b35e351e26d2f173d4cf5f496f72621ce8fcfc8d5b4ad688024, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-main-7969c57d77, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed,
      networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: main, statefulset.kubernetes.io/pod-name: etcd-main-0, topology.kubernetes.io/zone: a}
    name: etcd-main-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 6afc7242-549f-45de-a9b5-2b643c4566eb}
    uid: 9cdb4575-95fe-4bc6-b612-8ac4cecf7a99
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
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zlbmc, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
        --storage-provider=Local, --store-prefix=shoot--ha--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600,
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zlbmc, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zlbmc, readOnly: true}
    nodeName: node1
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
    - hostPath: {path: /var/local-backupbuckets/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-zlbmc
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
    - {lastTransitionTime: '2026-12-26T15:09:21Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:09:23Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:11:16Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:11:16Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:09:23Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zlbmc, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:23Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zlbmc, readOnly: true}
    hostIP: 10.78.0.11
    initContainerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-12-26T15:09:22Z', reason: Completed, startedAt: '2026-12-26T15:09:22Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zlbmc, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.22
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:09:20Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 5ffc88106f149b35e351e26d2f173d4cf5f496f72621ce8fcfc8d5b4ad688024, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-main-7969c57d77, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed,
      networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: main, statefulset.kubernetes.io/pod-name: etcd-main-1, topology.kubernetes.io/zone: b}
    name: etcd-main-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 6afc7242-549f-45de-a9b5-2b643c4566eb}
    uid: 98970436-cc85-4ac0-b0cf-74279dd4cad6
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
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4mrpm, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
        --storage-provider=Local, --store-prefix=shoot--ha--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600,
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4mrpm, readOnly: true}
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-1
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4mrpm, readOnly: true}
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
    - hostPath: {path: /var/local-backupbuckets/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-4mrpm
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
    - {lastTransitionTime: '2026-12-26T15:09:22Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:09:23Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:11:17Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:11:17Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:09:23Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4mrpm, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:23Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4mrpm, readOnly: true}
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
        terminated: {exitCode: 0, finishedAt: '2026-12-26T15:09:22Z', reason: Completed, startedAt: '2026-12-26T15:09:22Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4mrpm, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.24
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:09:20Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 5ffc88106f149b35e351e26d2f173d4cf5f496f72621ce8fcfc8d5b4ad688024, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-main-7969c57d77, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed,
      networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: main, statefulset.kubernetes.io/pod-name: etcd-main-2, topology.kubernetes.io/zone: c}
    name: etcd-main-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 6afc7242-549f-45de-a9b5-2b643c4566eb}
    uid: f3a9f42d-4bd6-4ec1-a7fc-01f496c8a23c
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
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-pxxdk, readOnly: true}
    - args: [server, --server-port=8080, --enable-snapshot-lease-renewal=true, --full-snapshot-lease-name=etcd-main-full-snap, --delta-snapshot-lease-name=etcd-main-delta-snap,
        --storage-provider=Local, --store-prefix=shoot--ha--uid/etcd-main, --schedule=23 4 * * *, --delta-snapshot-period=30s, --delta-snapshot-memory-limit=104857600,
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-pxxdk, readOnly: true}
    hostAliases:
    - hostnames: [etcd-main-local]
      ip: 127.0.0.1
    hostname: etcd-main-2
    initContainers:
    - command: [chown, -R, '65532:65532', /home/nonroot/bucket]
      image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      name: change-backup-bucket-permissions
      resources: {}
      securityContext: {allowPrivilegeEscalation: false, runAsGroup: 0, runAsNonRoot: false, runAsUser: 0}
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-pxxdk, readOnly: true}
    nodeName: node3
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
    - hostPath: {path: /var/local-backupbuckets/bucket, type: DirectoryOrCreate}
      name: local-backup
    - name: kube-api-access-pxxdk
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
    - {lastTransitionTime: '2026-12-26T15:09:21Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:09:22Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:11:14Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:11:14Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:09:20Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:09:22Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-pxxdk, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:22Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-pxxdk, readOnly: true}
    hostIP: 10.78.0.13
    initContainerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/3rd/alpine:3.21.3
      lastState: {}
      name: change-backup-bucket-permissions
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated: {exitCode: 0, finishedAt: '2026-12-26T15:09:21Z', reason: Completed, startedAt: '2026-12-26T15:09:21Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-pxxdk, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.19
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:09:20Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"writer-events","namespace":"shoot--ha"},"spec":{"containers":[{"env":[{"name":"GOMAXPROCS","value":"1"},{"name":"EP","value":"https://etcd-events-client:2379"}],"image":"local.test/writer:1","imagePullPolicy":"Never","name":"w","volumeMounts":[{"mountPath":"/ca","name":"ca"},{"mountPath":"/client","name":"c"}]}],"terminationGracePeriodSeconds":0,"volumes":[{"name":"ca","secret":{"secretName":"ca-etcd-bundle-1a2b"}},{"name":"c","secret":{"secretName":"etcd-client-3c4d"}}]}}

        '}
    creationTimestamp: '2026-12-26T15:09:18Z'
    generation: 1
    labels: {topology.kubernetes.io/zone: b}
    name: writer-events
    namespace: shoot--ha
    uid: d6177861-a9b2-4a27-9996-2ac9be190282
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-n8tgg, readOnly: true}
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
    - name: kube-api-access-n8tgg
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-n8tgg, readOnly: true}
    hostIP: 10.78.0.12
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.16
    resources:
      limits: {memory: 9007199254740988Ki}
    startTime: '2026-12-26T15:09:18Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"writer-main","namespace":"shoot--ha"},"spec":{"containers":[{"env":[{"name":"GOMAXPROCS","value":"1"},{"name":"EP","value":"https://etcd-main-client:2379"}],"image":"local.test/writer:1","imagePullPolicy":"Never","name":"w","volumeMounts":[{"mountPath":"/ca","name":"ca"},{"mountPath":"/client","name":"c"}]}],"terminationGracePeriodSeconds":0,"volumes":[{"name":"ca","secret":{"secretName":"ca-etcd-bundle-1a2b"}},{"name":"c","secret":{"secretName":"etcd-client-3c4d"}}]}}

        '}
    creationTimestamp: '2026-12-26T15:09:18Z'
    generation: 1
    labels: {topology.kubernetes.io/zone: c}
    name: writer-main
    namespace: shoot--ha
    uid: dfc1cb22-2ba1-4c4c-97b5-d8dc548bcac9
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-bj8d4, readOnly: true}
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
    - name: kube-api-access-bj8d4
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-bj8d4, readOnly: true}
    hostIP: 10.78.0.13
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.15
    resources:
      limits: {memory: 9007199254740988Ki}
    startTime: '2026-12-26T15:09:18Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node1, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-etcd-events-0
    namespace: shoot--ha
    uid: ecb5af89-e64a-41e9-a9d1-bd194a2e0345
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-ecb5af89-e64a-41e9-a9d1-bd194a2e0345
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:19Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node3, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-etcd-events-1
    namespace: shoot--ha
    uid: b64816f1-6c13-4f0a-8330-36e0ee1b7552
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-b64816f1-6c13-4f0a-8330-36e0ee1b7552
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:20Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node2, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-etcd-events-2
    namespace: shoot--ha
    uid: 3ae65a68-1955-4076-afc4-121000888f10
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-3ae65a68-1955-4076-afc4-121000888f10
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:20Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node1, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: shoot--ha
    uid: 2120fcf9-9f8d-42b4-bcf4-5cc7bd384340
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pvc-2120fcf9-9f8d-42b4-bcf4-5cc7bd384340
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:20Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node2, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-1
    namespace: shoot--ha
    uid: 105cb11f-5ee1-43f7-8b5a-98b3365286b4
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pvc-105cb11f-5ee1-43f7-8b5a-98b3365286b4
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:20Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node3, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-2
    namespace: shoot--ha
    uid: 2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pvc-2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:20Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:20Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-105cb11f-5ee1-43f7-8b5a-98b3365286b4
    uid: b36ae341-dcf1-4e79-8f4a-3133154759c7
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-1, namespace: shoot--ha, uid: 105cb11f-5ee1-43f7-8b5a-98b3365286b4}
    local: {path: /var/lib/volumes/pvc-105cb11f-5ee1-43f7-8b5a-98b3365286b4}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:09:20Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-2120fcf9-9f8d-42b4-bcf4-5cc7bd384340
    uid: e2ea5d7a-52b9-46df-a432-f962e31cf63f
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-0, namespace: shoot--ha, uid: 2120fcf9-9f8d-42b4-bcf4-5cc7bd384340}
    local: {path: /var/lib/volumes/pvc-2120fcf9-9f8d-42b4-bcf4-5cc7bd384340}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node1]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:09:19Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad
    uid: cdb13abb-7901-4b0e-a887-1ffed9ca1e23
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-2, namespace: shoot--ha, uid: 2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad}
    local: {path: /var/lib/volumes/pvc-2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node3]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:09:20Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:20Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-3ae65a68-1955-4076-afc4-121000888f10
    uid: f96415b6-eb9a-44bc-848d-508a4d3e18c8
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-2, namespace: shoot--ha, uid: 3ae65a68-1955-4076-afc4-121000888f10}
    local: {path: /var/lib/volumes/pvc-3ae65a68-1955-4076-afc4-121000888f10}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values: [node2]
    persistentVolumeReclaimPolicy: Delete
    storageClassName: lab-standard
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:09:20Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:20Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-b64816f1-6c13-4f0a-8330-36e0ee1b7552
    uid: 149895f0-93df-422e-8e4c-087387a880e6
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-1, namespace: shoot--ha, uid: b64816f1-6c13-4f0a-8330-36e0ee1b7552}
    local: {path: /var/lib/volumes/pvc-b64816f1-6c13-4f0a-8330-36e0ee1b7552}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:09:20Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-ecb5af89-e64a-41e9-a9d1-bd194a2e0345
    uid: 2bc86eed-5c9c-428d-a84f-5d0b74082c15
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-0, namespace: shoot--ha, uid: ecb5af89-e64a-41e9-a9d1-bd194a2e0345}
    local: {path: /var/lib/volumes/pvc-ecb5af89-e64a-41e9-a9d1-bd194a2e0345}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:09:19Z', phase: Bound}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: e8ce3ef6-d7ee-474d-ab72-41e07c99799a
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:11:19Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
    currentHealthy: 3
    desiredHealthy: 2
    disruptionsAllowed: 1
    expectedPods: 3
    observedGeneration: 1
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: 900e4c0f-982e-4ff1-a315-8f04e0f070ed
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:11:17Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
    currentHealthy: 3
    desiredHealthy: 2
    disruptionsAllowed: 1
    expectedPods: 3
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
    - {lastHeartbeatTime: '2026-12-26T15:09:24Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:24Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:24Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:24Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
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
    - {lastHeartbeatTime: '2026-12-26T15:09:25Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:25Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:25Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:25Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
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
    - {lastHeartbeatTime: '2026-12-26T15:09:24Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:24Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:24Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:09:24Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
      type: Ready}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
- apiVersion: v1
  count: 25
  firstTimestamp: '2026-12-26T15:09:37Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-0, namespace: shoot--ha, uid: a3c590c3-bfe1-45c1-89dc-b4628581c034}
  kind: Event
  lastTimestamp: '2026-12-26T15:11:09Z'
  message: 'Readiness probe failed: Get "https://10.77.0.18:9095/readyz": dial tcp 10.77.0.18:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-26T15:09:37Z', name: etcd-events-0.18f4d64cf7a91c4d, namespace: shoot--ha, uid: a5da4149-9cfc-4e5b-b67d-bec4df7a345d}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node1}
  type: Warning
- apiVersion: v1
  count: 21
  firstTimestamp: '2026-12-26T15:09:37Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-1, namespace: shoot--ha, uid: f3b44c12-c3da-4007-a212-334dec09af02}
  kind: Event
  lastTimestamp: '2026-12-26T15:11:08Z'
  message: 'Readiness probe failed: Get "https://10.77.0.20:9095/readyz": dial tcp 10.77.0.20:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-26T15:09:37Z', name: etcd-events-1.18f4d64cfce465cf, namespace: shoot--ha, uid: 0ed107d5-a641-4b8c-a67c-e43e5fd94546}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:11:11Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-1, namespace: shoot--ha, uid: f3b44c12-c3da-4007-a212-334dec09af02}
  kind: Event
  lastTimestamp: '2026-12-26T15:11:11Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:11:11Z', name: etcd-events-1.18f4d662e02f5899, namespace: shoot--ha, uid: b0f6d27a-d730-43f3-9e14-a6894f3ed962}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 22
  firstTimestamp: '2026-12-26T15:09:37Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-2, namespace: shoot--ha, uid: 83c53842-6501-4cf8-9992-2f5102625ce7}
  kind: Event
  lastTimestamp: '2026-12-26T15:11:09Z'
  message: 'Readiness probe failed: Get "https://10.77.0.23:9095/readyz": dial tcp 10.77.0.23:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-26T15:09:37Z', name: etcd-events-2.18f4d64d017176ae, namespace: shoot--ha, uid: 5a24439c-5c21-4b2e-9986-577382f1e12e}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: v1
  count: 23
  firstTimestamp: '2026-12-26T15:09:40Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-0, namespace: shoot--ha, uid: 9cdb4575-95fe-4bc6-b612-8ac4cecf7a99}
  kind: Event
  lastTimestamp: '2026-12-26T15:11:11Z'
  message: 'Readiness probe failed: Get "https://10.77.0.22:9095/readyz": dial tcp 10.77.0.22:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-26T15:09:40Z', name: etcd-main-0.18f4d64dab3e59ad, namespace: shoot--ha, uid: 0e12c4eb-d453-4ad1-b8dd-67ad415e684e}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node1}
  type: Warning
- apiVersion: v1
  count: 21
  firstTimestamp: '2026-12-26T15:09:41Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-1, namespace: shoot--ha, uid: 98970436-cc85-4ac0-b0cf-74279dd4cad6}
  kind: Event
  lastTimestamp: '2026-12-26T15:11:12Z'
  message: 'Readiness probe failed: Get "https://10.77.0.24:9095/readyz": dial tcp 10.77.0.24:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-26T15:09:41Z', name: etcd-main-1.18f4d64defa468d8, namespace: shoot--ha, uid: 09dd710b-0d52-4a88-a322-50762f23ff55}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: v1
  count: 22
  firstTimestamp: '2026-12-26T15:09:39Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-2, namespace: shoot--ha, uid: f3a9f42d-4bd6-4ec1-a7fc-01f496c8a23c}
  kind: Event
  lastTimestamp: '2026-12-26T15:11:09Z'
  message: 'Readiness probe failed: Get "https://10.77.0.19:9095/readyz": dial tcp 10.77.0.19:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-26T15:09:39Z', name: etcd-main-2.18f4d64d73ebd802, namespace: shoot--ha, uid: f99647b9-9240-4725-af1f-09b1ce9b62f0}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {gardener.cloud/timestamp: '2026-12-26T15:09:15.822394Z'}
    creationTimestamp: '2026-12-26T15:09:15Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 1
    labels: {gardener.cloud/role: controlplane, role: events}
    name: etcd-events
    namespace: shoot--ha
    uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8
  spec:
    backup:
      compression: {enabled: true, policy: gzip}
      garbageCollectionPeriod: 12h0m0s
      garbageCollectionPolicy: Exponential
      port: 8080
      resources:
        requests: {cpu: 10m, memory: 40Mi}
      tls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--ha}
        serverTLSSecretRef: {name: etcd-server-events, namespace: shoot--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--ha}
    etcd:
      clientPort: 2379
      clientUrlTls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--ha}
        serverTLSSecretRef: {name: etcd-server-events, namespace: shoot--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--ha}
      defragmentationSchedule: 17 3 */3 * *
      metrics: basic
      peerUrlTls:
        serverTLSSecretRef: {name: etcd-peer-server-events, namespace: shoot--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-peer-bundle, namespace: shoot--ha}
      quota: 256Mi
      resources:
        requests: {cpu: 20m, memory: 60M}
      serverPort: 2380
      wrapperPort: 9095
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
      networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: events}
    priorityClassName: gardener-system-500
    replicas: 3
    schedulingConstraints:
      topologySpreadConstraints:
      - labelSelector:
          matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
        maxSkew: 1
        minDomains: 3
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels: {app: etcd-statefulset, gardener.cloud/role: controlplane, role: events}
        maxSkew: 1
        minDomains: 3
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
    storageCapacity: 1Gi
    volumeClaimTemplate: etcd-events
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:11:35Z', lastUpdateTime: '2026-12-26T15:12:05Z', message: All members are ready, reason: AllMembersReady, status: 'True',
      type: AllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:09:34Z', lastUpdateTime: '2026-12-26T15:12:05Z', message: All members reflect latest desired spec, reason: AllMembersUpdated,
      status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-26T15:11:35Z', lastUpdateTime: '2026-12-26T15:12:05Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected,
      status: 'False', type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-26T15:09:19Z', lastUpdateTime: '2026-12-26T15:12:05Z', message: No warning events found for PVCs used by StatefulSet shoot--ha/etcd-events,
      reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-26T15:11:35Z', lastUpdateTime: '2026-12-26T15:12:05Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True',
      type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-26T15:09:19Z', runID: 68578618-e71a-41f3-bb95-a0f9c7f2f6c2,
      state: Succeeded, type: Reconcile}
    members:
    - {id: 9ca754258051621c, lastTransitionTime: '2026-12-26T15:11:35Z', name: etcd-events-0, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: 311bdae565f37ebf, lastTransitionTime: '2026-12-26T15:11:35Z', name: etcd-events-1, reason: LeaseSucceeded, role: Leader, status: Ready}
    - {id: 7ba3a07e59329b9f, lastTransitionTime: '2026-12-26T15:11:35Z', name: etcd-events-2, reason: LeaseSucceeded, role: Member, status: Ready}
    observedGeneration: 1
    ready: true
    readyReplicas: 3
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-events
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {gardener.cloud/timestamp: '2026-12-26T15:09:15.570508Z'}
    creationTimestamp: '2026-12-26T15:09:15Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 1
    labels: {gardener.cloud/role: controlplane, role: main}
    name: etcd-main
    namespace: shoot--ha
    uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad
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
        prefix: shoot--ha--uid/etcd-main
        provider: Local
        secretRef: {name: etcd-backup}
      tls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--ha}
        serverTLSSecretRef: {name: etcd-server-main, namespace: shoot--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--ha}
    etcd:
      clientPort: 2379
      clientUrlTls:
        clientTLSSecretRef: {name: etcd-client-3c4d, namespace: shoot--ha}
        serverTLSSecretRef: {name: etcd-server-main, namespace: shoot--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-bundle-1a2b, namespace: shoot--ha}
      defragmentationSchedule: 17 3 */3 * *
      metrics: extensive
      peerUrlTls:
        serverTLSSecretRef: {name: etcd-peer-server-main, namespace: shoot--ha}
        tlsCASecretRef: {dataKey: bundle.crt, name: ca-etcd-peer-bundle, namespace: shoot--ha}
      quota: 256Mi
      resources:
        requests: {cpu: 20m, memory: 60M}
      serverPort: 2380
      wrapperPort: 9095
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
      networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: main}
    priorityClassName: gardener-system-500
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
    storageClass: gardener.cloud-fast
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:11:30Z', lastUpdateTime: '2026-12-26T15:12:00Z', message: All members are ready, reason: AllMembersReady, status: 'True',
      type: AllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:09:30Z', lastUpdateTime: '2026-12-26T15:12:00Z', message: All members reflect latest desired spec, reason: AllMembersUpdated,
      status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-26T15:12:00Z', lastUpdateTime: '2026-12-26T15:12:00Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True',
      type: BackupReady}
    - {lastTransitionTime: '2026-12-26T15:11:30Z', lastUpdateTime: '2026-12-26T15:12:00Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected,
      status: 'False', type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-26T15:09:19Z', lastUpdateTime: '2026-12-26T15:12:00Z', message: No warning events found for PVCs used by StatefulSet shoot--ha/etcd-main,
      reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-26T15:11:30Z', lastUpdateTime: '2026-12-26T15:12:00Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True',
      type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: retrying sync of component StatefulSet after 10s Operation will be retried., lastUpdateTime: '2026-12-26T15:09:19Z', runID: 8477391a-a826-4578-bafd-066ce2a5f010,
      state: Requeue, type: Reconcile}
    members:
    - {id: ac759da763bdee9a, lastTransitionTime: '2026-12-26T15:11:30Z', name: etcd-main-0, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: 730256f288f36136, lastTransitionTime: '2026-12-26T15:11:30Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: 63cda5afb7fd09b, lastTransitionTime: '2026-12-26T15:11:30Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
    observedGeneration: 1
    ready: true
    readyReplicas: 3
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-main
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 4a2e5539-865f-4825-8278-b7d28c752747
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    podName: etcd-events-0
  status:
    clusterID: 424ffc64748a7391
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-events-0 (PermissionDenied),
        etcd-events-1 (PermissionDenied), etcd-events-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-events-0 (PermissionDenied),
        etcd-events-1 (PermissionDenied), etcd-events-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:10:32Z', message: 'the controller has no access to the member: the members of etcd/etcd-events use TLS: can''t read Secret
        shoot--ha/ca-etcd-bundle-1a2b; allow reading it, or give --cacert on the command line: secrets "ca-etcd-bundle-1a2b" is forbidden: User "system:serviceaccount:etcdmember-system:etcdmember-controller"
        cannot get resource "secrets" in API group "" in the namespace "shoot--ha"', reason: PermissionDenied, status: Unknown, type: Ready}
    id: 9ca754258051621c
    publishedAt: '2026-12-26T15:11:33.115778Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcd-events-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 87d1ba01-d106-4217-b8a5-9511e6786f31
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    podName: etcd-events-1
  status:
    clusterID: 424ffc64748a7391
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-events-0 (PermissionDenied),
        etcd-events-1 (PermissionDenied), etcd-events-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-events-0 (PermissionDenied),
        etcd-events-1 (PermissionDenied), etcd-events-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:10:47Z', message: 'the controller has no access to the member: the members of etcd/etcd-events use TLS: can''t read Secret
        shoot--ha/ca-etcd-bundle-1a2b; allow reading it, or give --cacert on the command line: secrets "ca-etcd-bundle-1a2b" is forbidden: User "system:serviceaccount:etcdmember-system:etcdmember-controller"
        cannot get resource "secrets" in API group "" in the namespace "shoot--ha"', reason: PermissionDenied, status: Unknown, type: Ready}
    id: 311bdae565f37ebf
    publishedAt: '2026-12-26T15:11:33.124352Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcd-events-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 912f052b-6be6-4a9b-aa4b-7ce06cc1f118
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    podName: etcd-events-2
  status:
    clusterID: 424ffc64748a7391
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-events-0 (PermissionDenied),
        etcd-events-1 (PermissionDenied), etcd-events-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-events-0 (PermissionDenied),
        etcd-events-1 (PermissionDenied), etcd-events-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:10:48Z', message: 'the controller has no access to the member: the members of etcd/etcd-events use TLS: can''t read Secret
        shoot--ha/ca-etcd-bundle-1a2b; allow reading it, or give --cacert on the command line: secrets "ca-etcd-bundle-1a2b" is forbidden: User "system:serviceaccount:etcdmember-system:etcdmember-controller"
        cannot get resource "secrets" in API group "" in the namespace "shoot--ha"', reason: PermissionDenied, status: Unknown, type: Ready}
    id: 7ba3a07e59329b9f
    publishedAt: '2026-12-26T15:11:33.162921Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: c233e8b8-649b-40bd-a545-60c0bacc1d4d
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-0
  status:
    clusterID: 874505643c89ba9
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (PermissionDenied), etcd-main-1
        (PermissionDenied), etcd-main-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (PermissionDenied), etcd-main-1
        (PermissionDenied), etcd-main-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:10:32Z', message: 'the controller has no access to the member: the members of etcd/etcd-main use TLS: can''t read Secret
        shoot--ha/ca-etcd-bundle-1a2b; allow reading it, or give --cacert on the command line: secrets "ca-etcd-bundle-1a2b" is forbidden: User "system:serviceaccount:etcdmember-system:etcdmember-controller"
        cannot get resource "secrets" in API group "" in the namespace "shoot--ha"', reason: PermissionDenied, status: Unknown, type: Ready}
    id: ac759da763bdee9a
    publishedAt: '2026-12-26T15:11:33.136448Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: 804d1980-7f53-4b73-8798-e411a0ae004c
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-1
  status:
    clusterID: 874505643c89ba9
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (PermissionDenied), etcd-main-1
        (PermissionDenied), etcd-main-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (PermissionDenied), etcd-main-1
        (PermissionDenied), etcd-main-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:10:48Z', message: 'the controller has no access to the member: the members of etcd/etcd-main use TLS: can''t read Secret
        shoot--ha/ca-etcd-bundle-1a2b; allow reading it, or give --cacert on the command line: secrets "ca-etcd-bundle-1a2b" is forbidden: User "system:serviceaccount:etcdmember-system:etcdmember-controller"
        cannot get resource "secrets" in API group "" in the namespace "shoot--ha"', reason: PermissionDenied, status: Unknown, type: Ready}
    id: 730256f288f36136
    publishedAt: '2026-12-26T15:11:33.163944Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main, gardener.cloud/owned-by: etcd-main}
    name: etcd-main-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: c54fdc96-11df-436e-9065-efa953c4a553
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    podName: etcd-main-2
  status:
    clusterID: 874505643c89ba9
    conditions:
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (PermissionDenied), etcd-main-1
        (PermissionDenied), etcd-main-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:09:32Z', message: '0 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-0 (PermissionDenied), etcd-main-1
        (PermissionDenied), etcd-main-2 (PermissionDenied)', reason: MembersUnknown, status: Unknown, type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:10:48Z', message: 'the controller has no access to the member: the members of etcd/etcd-main use TLS: can''t read Secret
        shoot--ha/ca-etcd-bundle-1a2b; allow reading it, or give --cacert on the command line: secrets "ca-etcd-bundle-1a2b" is forbidden: User "system:serviceaccount:etcdmember-system:etcdmember-controller"
        cannot get resource "secrets" in API group "" in the namespace "shoot--ha"', reason: PermissionDenied, status: Unknown, type: Ready}
    id: 63cda5afb7fd09b
    publishedAt: '2026-12-26T15:11:33.185367Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
