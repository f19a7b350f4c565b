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
  spec: {holderIdentity: node1, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:17:14.960520Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node2
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node2, uid: 46501cec-82c6-463d-adc1-6b06483c828b}
    uid: 9c968f54-1473-4547-8d54-7baf373e38a8
  spec: {holderIdentity: node2, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:17:07.498213Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node3
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node3, uid: f8c4d1ab-11d8-4aa5-8259-0b91a83db161}
    uid: 43879be7-cff6-4f5a-9bd4-e6d38d019550
  spec: {holderIdentity: node3, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:17:06.932584Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {druid.gardener.cloud/etcd-member-task: etcd-main-roll-volumes-q7vcl/fd785d25-eeb0-47ca-9a61-81dbed062f27}
    creationTimestamp: '2026-12-26T15:12:57Z'
    labels: {app.kubernetes.io/component: etcd-member-task-lock, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main}
    name: edmt-etcd-etcd-main
    namespace: shoot--ha
    uid: f8d9d571-63a3-4184-b31c-16ca01d9e3ba
  spec: {acquireTime: '2026-12-26T15:12:57.894263Z', holderIdentity: etcdmember-controller-54d6d4f796-zz46r_946eb910-4290-4c16-b886-55fd834a2db5, leaseDurationSeconds: 30,
    renewTime: '2026-12-26T15:17:11.541032Z'}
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
  spec: {holderIdentity: 'bb96eb6fa6152ced:424ffc64748a7391:Leader', renewTime: '2026-12-26T15:17:12.899792Z'}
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
  spec: {holderIdentity: '631474ee33760d10:424ffc64748a7391:Member', renewTime: '2026-12-26T15:17:09.108261Z'}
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
  spec: {holderIdentity: 'c1ba0cc7c72a5957:424ffc64748a7391:Member', renewTime: '2026-12-26T15:17:14.231779Z'}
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
  spec: {holderIdentity: '7e1e4d1981b81aef:874505643c89ba9:Leader', renewTime: '2026-12-26T15:17:11.721094Z'}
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
  spec: {holderIdentity: '22a3bde8fc4694b:874505643c89ba9:Member', renewTime: '2026-12-26T15:17:15.244881Z'}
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
  spec: {holderIdentity: '63cda5afb7fd09b:874505643c89ba9:Leader', renewTime: '2026-12-26T15:16:36.157816Z'}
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
  spec: {holderIdentity: '1734', renewTime: '2026-12-26T15:17:11.433138Z'}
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
    creationTimestamp: '2026-12-26T15:13:07Z'
    generation: 2
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 4c164485-c44e-4773-ba68-e1cc342f7279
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
          requests: {storage: 2Gi}
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-events-6d9c69fc5b, observedGeneration: 2, readyReplicas: 3, replicas: 3,
    updateRevision: etcd-events-6d9c69fc5b, updatedReplicas: 3}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-26T15:14:12Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, controller: true, kind: Etcd, name: etcd-main, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
    uid: 478aacab-f749-4e6b-b11b-3f344195d889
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
    updateStrategy: {type: OnDelete}
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: main-etcd}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
        storageClassName: gardener.cloud-fast
        volumeMode: Filesystem
      status: {phase: Pending}
  status: {availableReplicas: 2, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-main-7969c57d77, observedGeneration: 1, readyReplicas: 2, replicas: 3,
    updateRevision: etcd-main-7969c57d77, updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:13:10Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events,
      app.kubernetes.io/part-of: etcd-events, apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane,
      networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: events, statefulset.kubernetes.io/pod-name: etcd-events-0, topology.kubernetes.io/zone: a}
    name: etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-events, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
    uid: 9bd895c9-f2f7-4a1f-bddd-c19d6c979420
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fshtb, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fshtb, readOnly: true}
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
    - name: kube-api-access-fshtb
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
    - {lastTransitionTime: '2026-12-26T15:13:11Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:13:11Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:13:47Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:13:47Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:13:11Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:13:12Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fshtb, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:13:12Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fshtb, readOnly: true}
    hostIP: 10.78.0.11
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.33
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:13:11Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:15:35Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events,
      app.kubernetes.io/part-of: etcd-events, apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane,
      networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: events, statefulset.kubernetes.io/pod-name: etcd-events-1, topology.kubernetes.io/zone: c}
    name: etcd-events-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-events, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
    uid: ec5cea5a-290a-4e57-95cc-9fc6b7f8d2d8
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dxvng, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dxvng, readOnly: true}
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
    - name: kube-api-access-dxvng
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
    - {lastTransitionTime: '2026-12-26T15:15:38Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:15:36Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:16:15Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:16:15Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:15:36Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:15:38Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dxvng, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:15:38Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dxvng, readOnly: true}
    hostIP: 10.78.0.13
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.48
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:15:36Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:14:20Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events,
      app.kubernetes.io/part-of: etcd-events, apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane,
      networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: events, statefulset.kubernetes.io/pod-name: etcd-events-2, topology.kubernetes.io/zone: b}
    name: etcd-events-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-events, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
    uid: 74957730-d225-4a77-8c50-7fc3245539df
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zr4xm, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zr4xm, readOnly: true}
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
    - name: kube-api-access-zr4xm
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
    - {lastTransitionTime: '2026-12-26T15:14:22Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:14:22Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:15:00Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:15:00Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:14:22Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:14:22Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zr4xm, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:14:22Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zr4xm, readOnly: true}
    hostIP: 10.78.0.12
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.40
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:14:22Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 5ffc88106f149b35e351e26d2f173d4cf5f496f72621ce8fcfc8d5b4ad688024, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-26T15:14:16Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-main-7969c57d77, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed,
      networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: main, statefulset.kubernetes.io/pod-name: etcd-main-0, topology.kubernetes.io/zone: a}
    name: etcd-main-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 478aacab-f749-4e6b-b11b-3f344195d889}
    uid: c51c9b95-e73b-43ca-8cb4-ec607a8a58d4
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-tfb57, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-tfb57, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-tfb57, readOnly: true}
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
    - name: kube-api-access-tfb57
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
    - {lastTransitionTime: '2026-12-26T15:14:18Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:14:19Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:14:56Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:14:56Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:14:18Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:14:20Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-tfb57, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:14:20Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-tfb57, readOnly: true}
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
        terminated: {exitCode: 0, finishedAt: '2026-12-26T15:14:18Z', reason: Completed, startedAt: '2026-12-26T15:14:18Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-tfb57, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.39
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:14:18Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 5ffc88106f149b35e351e26d2f173d4cf5f496f72621ce8fcfc8d5b4ad688024, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-26T15:15:30Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-main-7969c57d77, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed,
      networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: main, statefulset.kubernetes.io/pod-name: etcd-main-1, topology.kubernetes.io/zone: b}
    name: etcd-main-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 478aacab-f749-4e6b-b11b-3f344195d889}
    uid: 97dbd777-e66b-4ed9-aebd-6a8564ed106a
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dhcpj, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dhcpj, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dhcpj, readOnly: true}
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
    - name: kube-api-access-dhcpj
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
    - {lastTransitionTime: '2026-12-26T15:15:33Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:15:34Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:16:14Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:16:14Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:15:31Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:15:35Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dhcpj, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:15:34Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dhcpj, readOnly: true}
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
        terminated: {exitCode: 0, finishedAt: '2026-12-26T15:15:34Z', reason: Completed, startedAt: '2026-12-26T15:15:34Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-dhcpj, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.47
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:15:31Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: 5ffc88106f149b35e351e26d2f173d4cf5f496f72621ce8fcfc8d5b4ad688024, cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}
    creationTimestamp: '2026-12-26T15:16:44Z'
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-main, app.kubernetes.io/part-of: etcd-main,
      apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-main-7969c57d77, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed,
      networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
      role: main, statefulset.kubernetes.io/pod-name: etcd-main-2, topology.kubernetes.io/zone: c}
    name: etcd-main-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd-main, uid: 478aacab-f749-4e6b-b11b-3f344195d889}
    uid: 7d6acb16-33ac-4ced-a22b-471148e0eef9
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4pwlx, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4pwlx, readOnly: true}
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
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4pwlx, readOnly: true}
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
    - name: kube-api-access-4pwlx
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
    - {lastTransitionTime: '2026-12-26T15:16:45Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-26T15:16:46Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-26T15:16:45Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False',
      type: Ready}
    - {lastTransitionTime: '2026-12-26T15:16:45Z', message: 'containers with unready status: [etcd]', observedGeneration: 1, reason: ContainersNotReady, status: 'False',
      type: ContainersReady}
    - {lastTransitionTime: '2026-12-26T15:16:45Z', observedGeneration: 1, status: 'True', type: PodScheduled}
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
        running: {startedAt: '2026-12-26T15:16:47Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4pwlx, readOnly: true}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: false
      resources:
        requests: {cpu: 20m, memory: 60M}
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:16:47Z'}
      volumeMounts:
      - {mountPath: /var/etcd/data, name: main-etcd}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4pwlx, readOnly: true}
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
        terminated: {exitCode: 0, finishedAt: '2026-12-26T15:16:46Z', reason: Completed, startedAt: '2026-12-26T15:16:46Z'}
      volumeMounts:
      - {mountPath: /home/nonroot/bucket, name: local-backup}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4pwlx, readOnly: true}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.49
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:16:45Z'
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
    creationTimestamp: '2026-12-26T15:13:10Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-etcd-events-0
    namespace: shoot--ha
    uid: 74573892-9c06-4339-8d49-6f621d264465
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-74573892-9c06-4339-8d49-6f621d264465
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:13:10Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node3, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:15:35Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-etcd-events-1
    namespace: shoot--ha
    uid: b11eb05a-8397-4446-9a5a-a2744e5065c7
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:15:36Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node2, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:14:20Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-etcd-events-2
    namespace: shoot--ha
    uid: 5d19f637-fa5a-4863-8f17-f5f3224bc1f9
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-5d19f637-fa5a-4863-8f17-f5f3224bc1f9
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:14:21Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node1, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:14:16Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-0
    namespace: shoot--ha
    uid: bab97710-0168-4d44-bda9-4a840642edc0
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pvc-bab97710-0168-4d44-bda9-4a840642edc0
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:14:17Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node2, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:15:30Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-1
    namespace: shoot--ha
    uid: c1018b7b-711c-4d5d-b99d-7befacfce809
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pvc-c1018b7b-711c-4d5d-b99d-7befacfce809
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:15:31Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop,
      volume.kubernetes.io/selected-node: node3, volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:16:44Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-main}
    name: main-etcd-etcd-main-2
    namespace: shoot--ha
    uid: 1839a189-2370-4ee9-a0bd-5f73de6d8d80
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
    volumeName: pvc-1839a189-2370-4ee9-a0bd-5f73de6d8d80
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastTransitionTime: '2026-12-26T15:16:44Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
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
    persistentVolumeReclaimPolicy: Retain
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:15:30Z', phase: Released}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:16:44Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-1839a189-2370-4ee9-a0bd-5f73de6d8d80
    uid: 12e75d7b-e9d4-4bc2-8e8f-0bfe46cc8d26
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-2, namespace: shoot--ha, uid: 1839a189-2370-4ee9-a0bd-5f73de6d8d80}
    local: {path: /var/lib/volumes/pvc-1839a189-2370-4ee9-a0bd-5f73de6d8d80}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:16:44Z', phase: Bound}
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
    persistentVolumeReclaimPolicy: Retain
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:14:16Z', phase: Released}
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
    persistentVolumeReclaimPolicy: Retain
    storageClassName: gardener.cloud-fast
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:16:44Z', phase: Released}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {etcdmember.github.io/archive: '{"cluster":{"kind":"Etcd","name":"etcd-events"},"member":"etcd-events-2","clusterID":"424ffc64748a7391","memberID":"7ba3a07e59329b9f","revision":888,"task":"etcd-events-roll-volumes-b4d8f","time":"2026-12-26T15:14:17Z"}',
      pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:20Z'
    finalizers: [kubernetes.io/pv-protection]
    labels: {etcdmember.github.io/archive-member: etcd-events-2, etcdmember.github.io/archive-of: etcd-events}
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
    persistentVolumeReclaimPolicy: Retain
    storageClassName: lab-standard
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:14:20Z', phase: Released}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:14:21Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-5d19f637-fa5a-4863-8f17-f5f3224bc1f9
    uid: b515732b-f40d-4558-a698-46e8587729ce
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-2, namespace: shoot--ha, uid: 5d19f637-fa5a-4863-8f17-f5f3224bc1f9}
    local: {path: /var/lib/volumes/pvc-5d19f637-fa5a-4863-8f17-f5f3224bc1f9}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:14:21Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:13:10Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-74573892-9c06-4339-8d49-6f621d264465
    uid: a8d3467d-a953-4029-bba4-c6d7af6dff7a
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-0, namespace: shoot--ha, uid: 74573892-9c06-4339-8d49-6f621d264465}
    local: {path: /var/lib/volumes/pvc-74573892-9c06-4339-8d49-6f621d264465}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:13:10Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:15:35Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7
    uid: e412f126-96aa-4f99-ac48-f251bf4338fc
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-1, namespace: shoot--ha, uid: b11eb05a-8397-4446-9a5a-a2744e5065c7}
    local: {path: /var/lib/volumes/pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:15:35Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {etcdmember.github.io/archive: '{"cluster":{"kind":"Etcd","name":"etcd-events"},"member":"etcd-events-1","clusterID":"424ffc64748a7391","memberID":"311bdae565f37ebf","revision":1231,"task":"etcd-events-roll-volumes-b4d8f","time":"2026-12-26T15:15:30Z"}',
      pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:20Z'
    finalizers: [kubernetes.io/pv-protection]
    labels: {etcdmember.github.io/archive-member: etcd-events-1, etcdmember.github.io/archive-of: etcd-events}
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
    persistentVolumeReclaimPolicy: Retain
    storageClassName: lab-standard
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:15:35Z', phase: Released}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:14:17Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-bab97710-0168-4d44-bda9-4a840642edc0
    uid: f3fc3d74-0b5e-497c-ae2b-c5b172e3aa34
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-0, namespace: shoot--ha, uid: bab97710-0168-4d44-bda9-4a840642edc0}
    local: {path: /var/lib/volumes/pvc-bab97710-0168-4d44-bda9-4a840642edc0}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:14:17Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:15:31Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-c1018b7b-711c-4d5d-b99d-7befacfce809
    uid: 1c0d6ff6-1f2a-4e2e-97a6-ce9b92fc945a
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: main-etcd-etcd-main-1, namespace: shoot--ha, uid: c1018b7b-711c-4d5d-b99d-7befacfce809}
    local: {path: /var/lib/volumes/pvc-c1018b7b-711c-4d5d-b99d-7befacfce809}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:15:31Z', phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations: {etcdmember.github.io/archive: '{"cluster":{"kind":"Etcd","name":"etcd-events"},"member":"etcd-events-0","clusterID":"424ffc64748a7391","memberID":"9ca754258051621c","revision":547,"task":"etcd-events-roll-volumes-b4d8f","time":"2026-12-26T15:13:07Z"}',
      pv.kubernetes.io/provisioned-by: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:09:19Z'
    finalizers: [kubernetes.io/pv-protection]
    labels: {etcdmember.github.io/archive-member: etcd-events-0, etcdmember.github.io/archive-of: etcd-events}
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
    persistentVolumeReclaimPolicy: Retain
    storageClassName: lab-standard
    volumeMode: Filesystem
  status: {lastPhaseTransitionTime: '2026-12-26T15:13:10Z', phase: Released}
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
    - {lastTransitionTime: '2026-12-26T15:16:15Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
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
    - {lastTransitionTime: '2026-12-26T15:16:42Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
    currentHealthy: 2
    desiredHealthy: 2
    disruptionsAllowed: 0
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
    - {lastHeartbeatTime: '2026-12-26T15:16:02Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:16:02Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:16:02Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:16:02Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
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
    - {lastHeartbeatTime: '2026-12-26T15:15:21Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:15:21Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:15:21Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:15:21Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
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
    - {lastHeartbeatTime: '2026-12-26T15:12:28Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:12:28Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:12:28Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:12:28Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True',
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
  count: 4
  firstTimestamp: '2026-12-26T15:13:29Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-0, namespace: shoot--ha, uid: 9bd895c9-f2f7-4a1f-bddd-c19d6c979420}
  kind: Event
  lastTimestamp: '2026-12-26T15:13:42Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:13:29Z', name: etcd-events-0.18f4d682fca5a092, namespace: shoot--ha, uid: 60071c75-0f37-4e19-8cb1-8c756ff87cbf}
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
  count: 5
  firstTimestamp: '2026-12-26T15:15:53Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-1, namespace: shoot--ha, uid: ec5cea5a-290a-4e57-95cc-9fc6b7f8d2d8}
  kind: Event
  lastTimestamp: '2026-12-26T15:16:10Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:15:53Z', name: etcd-events-1.18f4d6a4899fbed4, namespace: shoot--ha, uid: bfd0d4d8-d758-4f5e-bda7-62115979d9da}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 23
  firstTimestamp: '2026-12-26T15:09:37Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-2, namespace: shoot--ha, uid: 83c53842-6501-4cf8-9992-2f5102625ce7}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:19Z'
  message: 'Readiness probe failed: Get "https://10.77.0.23:9095/readyz": dial tcp 10.77.0.23:9095: connect: connection refused'
  metadata: {creationTimestamp: '2026-12-26T15:09:37Z', name: etcd-events-2.18f4d64d017176ae, namespace: shoot--ha, uid: 5a24439c-5c21-4b2e-9986-577382f1e12e}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: v1
  count: 5
  firstTimestamp: '2026-12-26T15:14:39Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-2, namespace: shoot--ha, uid: 74957730-d225-4a77-8c50-7fc3245539df}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:57Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:14:39Z', name: etcd-events-2.18f4d69352f1e954, namespace: shoot--ha, uid: d3e4462a-964e-4705-b662-53a0769d5414}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:13:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-canary-36f45477a6, namespace: shoot--ha, uid: 49fe1ad3-e974-4b93-92e6-be52f1af2a1f}
  kind: Event
  lastTimestamp: '2026-12-26T15:13:00Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process:
    exec: "/etcdmember-storage-proof": stat /etcdmember-storage-proof: no such file or directory: unknown'
  metadata: {creationTimestamp: '2026-12-26T15:13:00Z', name: etcd-events-canary-36f45477a6.18f4d67c4cb9ca6a, namespace: shoot--ha, uid: 12a1c47c-b4d4-4583-84fc-8d0f708c6ce0}
  reason: Failed
  reportingComponent: kubelet
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:13:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-canary-96ca3cb239, namespace: shoot--ha, uid: ceec30ae-112c-4f3c-b001-50ac9cdf180b}
  kind: Event
  lastTimestamp: '2026-12-26T15:13:00Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process:
    exec: "/etcdmember-storage-proof": stat /etcdmember-storage-proof: no such file or directory: unknown'
  metadata: {creationTimestamp: '2026-12-26T15:13:00Z', name: etcd-events-canary-96ca3cb239.18f4d67c4cef9134, namespace: shoot--ha, uid: 7cd19863-b3cb-497f-800f-7d0ac51f767f}
  reason: Failed
  reportingComponent: kubelet
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:13:00Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-canary-cef95a0c2f, namespace: shoot--ha, uid: be1cca1d-9a57-4db7-a1f1-a3d63ea51524}
  kind: Event
  lastTimestamp: '2026-12-26T15:13:00Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process:
    exec: "/etcdmember-storage-proof": stat /etcdmember-storage-proof: no such file or directory: unknown'
  metadata: {creationTimestamp: '2026-12-26T15:13:00Z', name: etcd-events-canary-cef95a0c2f.18f4d67c4bd336d3, namespace: shoot--ha, uid: 5b07d081-5f72-4068-a654-e5f6890b0b55}
  reason: Failed
  reportingComponent: kubelet
  source: {component: kubelet, host: node1}
  type: Warning
- apiVersion: v1
  count: 25
  firstTimestamp: '2026-12-26T15:13:05Z'
  involvedObject: {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-events, namespace: shoot--ha, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
  kind: Event
  lastTimestamp: '2026-12-26T15:16:21Z'
  message: spec reconciliation of shoot--ha/etcd-events is skipped by etcd-druid due to the presence of annotation druid.gardener.cloud/suspend-etcd-spec-reconcile
    on the etcd resource
  metadata: {creationTimestamp: '2026-12-26T15:13:05Z', name: etcd-events.18f4d67d6201af34, namespace: shoot--ha, uid: 8fe9f48d-39bb-43fc-8934-fd670c5fe447}
  reason: SpecReconciliationSkipped
  reportingComponent: etcd-controller
  source: {component: etcd-controller}
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:13:10Z'
  involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events, namespace: shoot--ha, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
  kind: Event
  lastTimestamp: '2026-12-26T15:13:10Z'
  message: 'Create Pod etcd-events-0 in StatefulSet etcd-events failed error: pvc etcd-events-etcd-events-0 is being deleted'
  metadata: {creationTimestamp: '2026-12-26T15:13:10Z', name: etcd-events.18f4d67e967f0ab6, namespace: shoot--ha, uid: 3ccbbaf1-9f38-4fa2-b612-5213e5e5e184}
  reason: FailedCreate
  reportingComponent: statefulset-controller
  source: {component: statefulset-controller}
  type: Warning
- apiVersion: v1
  count: 2
  firstTimestamp: '2026-12-26T15:14:20Z'
  involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events, namespace: shoot--ha, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:20Z'
  message: 'Create Pod etcd-events-2 in StatefulSet etcd-events failed error: pvc etcd-events-etcd-events-2 is being deleted'
  metadata: {creationTimestamp: '2026-12-26T15:14:20Z', name: etcd-events.18f4d68ede2f8969, namespace: shoot--ha, uid: 854f18f6-736e-4691-9b9c-a0902ad4a12a}
  reason: FailedCreate
  reportingComponent: statefulset-controller
  source: {component: statefulset-controller}
  type: Warning
- apiVersion: v1
  count: 4
  firstTimestamp: '2026-12-26T15:15:35Z'
  involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events, namespace: shoot--ha, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
  kind: Event
  lastTimestamp: '2026-12-26T15:15:35Z'
  message: 'Create Pod etcd-events-1 in StatefulSet etcd-events failed error: pvc etcd-events-etcd-events-1 is being deleted'
  metadata: {creationTimestamp: '2026-12-26T15:15:35Z', name: etcd-events.18f4d6a047beb83c, namespace: shoot--ha, uid: 4252e444-ab45-49fd-a24d-90eb05ff5b36}
  reason: FailedCreate
  reportingComponent: statefulset-controller
  source: {component: statefulset-controller}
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
  count: 4
  firstTimestamp: '2026-12-26T15:14:38Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-0, namespace: shoot--ha, uid: c51c9b95-e73b-43ca-8cb4-ec607a8a58d4}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:51Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:14:38Z', name: etcd-main-0.18f4d6930d921d66, namespace: shoot--ha, uid: 881d4ffb-4434-493b-99a6-c83d81e49560}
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
  count: 5
  firstTimestamp: '2026-12-26T15:15:52Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-1, namespace: shoot--ha, uid: 97dbd777-e66b-4ed9-aebd-6a8564ed106a}
  kind: Event
  lastTimestamp: '2026-12-26T15:16:09Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:15:52Z', name: etcd-main-1.18f4d6a455883432, namespace: shoot--ha, uid: 91b420f6-2e7b-44dc-9c0c-fe1270ac4b45}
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
- apiVersion: v1
  count: 5
  firstTimestamp: '2026-12-26T15:17:02Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-2, namespace: shoot--ha, uid: 7d6acb16-33ac-4ced-a22b-471148e0eef9}
  kind: Event
  lastTimestamp: '2026-12-26T15:17:15Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:17:02Z', name: etcd-main-2.18f4d6b4b81d5fcb, namespace: shoot--ha, uid: 7a633177-e02b-4d30-b190-b124924b7821}
  reason: Unhealthy
  reportingComponent: kubelet
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:14:04Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-canary-5c449f3ced, namespace: shoot--ha, uid: 1736b0fd-ef8e-47ba-bae6-d7a6e8d810e9}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:04Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process:
    exec: "/etcdmember-storage-proof": stat /etcdmember-storage-proof: no such file or directory: unknown'
  metadata: {creationTimestamp: '2026-12-26T15:14:04Z', name: etcd-main-canary-5c449f3ced.18f4d68b34aba495, namespace: shoot--ha, uid: d38b8a2b-ef7f-444b-9c71-e791dcd995b4}
  reason: Failed
  reportingComponent: kubelet
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:14:04Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-canary-7c0a541c6f, namespace: shoot--ha, uid: ef91fb34-6d6e-4d00-a797-2361db340c3a}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:04Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process:
    exec: "/etcdmember-storage-proof": stat /etcdmember-storage-proof: no such file or directory: unknown'
  metadata: {creationTimestamp: '2026-12-26T15:14:04Z', name: etcd-main-canary-7c0a541c6f.18f4d68b355e20f9, namespace: shoot--ha, uid: b77809d4-5326-449f-a3e1-3b9e689da5d4}
  reason: Failed
  reportingComponent: kubelet
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: v1
  count: 1
  firstTimestamp: '2026-12-26T15:14:04Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-main-canary-cdf1cdc221, namespace: shoot--ha, uid: c21071a6-fd01-4a6c-876a-d4e8f25beaee}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:04Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process:
    exec: "/etcdmember-storage-proof": stat /etcdmember-storage-proof: no such file or directory: unknown'
  metadata: {creationTimestamp: '2026-12-26T15:14:04Z', name: etcd-main-canary-cdf1cdc221.18f4d68b225195eb, namespace: shoot--ha, uid: 956ad9a5-f04b-40cd-9f46-83cd57ea43a0}
  reason: Failed
  reportingComponent: kubelet
  source: {component: kubelet, host: node1}
  type: Warning
- apiVersion: v1
  count: 13
  firstTimestamp: '2026-12-26T15:14:15Z'
  involvedObject: {apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: etcd-main, namespace: shoot--ha, uid: fb4708dc-c704-4a79-803d-4b9dc209a1ad}
  kind: Event
  lastTimestamp: '2026-12-26T15:17:16Z'
  message: spec reconciliation of shoot--ha/etcd-main is skipped by etcd-druid due to the presence of annotation druid.gardener.cloud/suspend-etcd-spec-reconcile
    on the etcd resource
  metadata: {creationTimestamp: '2026-12-26T15:14:15Z', name: etcd-main.18f4d68dd0043f1f, namespace: shoot--ha, uid: 5732583c-53f2-46d3-9233-4c81943b741a}
  reason: SpecReconciliationSkipped
  reportingComponent: etcd-controller
  source: {component: etcd-controller}
  type: Warning
- apiVersion: v1
  count: 3
  firstTimestamp: '2026-12-26T15:14:16Z'
  involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, namespace: shoot--ha, uid: 478aacab-f749-4e6b-b11b-3f344195d889}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:16Z'
  message: 'Create Pod etcd-main-0 in StatefulSet etcd-main failed error: pvc main-etcd-etcd-main-0 is being deleted'
  metadata: {creationTimestamp: '2026-12-26T15:14:16Z', name: etcd-main.18f4d68e0c50dfe2, namespace: shoot--ha, uid: 4116f815-d366-405a-ad93-b4990a0560c2}
  reason: FailedCreate
  reportingComponent: statefulset-controller
  source: {component: statefulset-controller}
  type: Warning
- apiVersion: v1
  count: 5
  firstTimestamp: '2026-12-26T15:15:30Z'
  involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, namespace: shoot--ha, uid: 478aacab-f749-4e6b-b11b-3f344195d889}
  kind: Event
  lastTimestamp: '2026-12-26T15:15:30Z'
  message: 'Create Pod etcd-main-1 in StatefulSet etcd-main failed error: pvc main-etcd-etcd-main-1 is being deleted'
  metadata: {creationTimestamp: '2026-12-26T15:15:30Z', name: etcd-main.18f4d69f350b2c27, namespace: shoot--ha, uid: 61dd226e-0717-4e23-8adc-74b89d5deb8e}
  reason: FailedCreate
  reportingComponent: statefulset-controller
  source: {component: statefulset-controller}
  type: Warning
- apiVersion: v1
  count: 4
  firstTimestamp: '2026-12-26T15:16:44Z'
  involvedObject: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main, namespace: shoot--ha, uid: 478aacab-f749-4e6b-b11b-3f344195d889}
  kind: Event
  lastTimestamp: '2026-12-26T15:16:44Z'
  message: 'Create Pod etcd-main-2 in StatefulSet etcd-main failed error: pvc main-etcd-etcd-main-2 is being deleted'
  metadata: {creationTimestamp: '2026-12-26T15:16:44Z', name: etcd-main.18f4d6b052eb6566, namespace: shoot--ha, uid: 1222a7b8-0a50-499c-bcc8-1d631ad7dcae}
  reason: FailedCreate
  reportingComponent: statefulset-controller
  source: {component: statefulset-controller}
  type: Warning
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {druid.gardener.cloud/operation: reconcile, gardener.cloud/operation: reconcile, gardener.cloud/timestamp: '2026-12-26T15:13:49.830639Z'}
    creationTimestamp: '2026-12-26T15:09:15Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 3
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
    - {lastTransitionTime: '2026-12-26T15:11:35Z', lastUpdateTime: '2026-12-26T15:17:07Z', message: All members are ready, reason: AllMembersReady, status: 'True',
      type: AllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:14:35Z', lastUpdateTime: '2026-12-26T15:17:07Z', message: All members reflect latest desired spec, reason: AllMembersUpdated,
      status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-26T15:11:35Z', lastUpdateTime: '2026-12-26T15:17:07Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected,
      status: 'False', type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-26T15:13:20Z', lastUpdateTime: '2026-12-26T15:17:07Z', message: No warning events found for PVCs used by StatefulSet shoot--ha/etcd-events,
      reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-26T15:11:35Z', lastUpdateTime: '2026-12-26T15:17:07Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True',
      type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events}
    lastErrors:
    - {code: ERR_SYNC_STATEFULSET, description: '[Operation: Sync, Code: ERR_SYNC_STATEFULSET] message: Error creating or patching [StatefulSet: shoot--ha/etcd-events,
        Replicas: 3] for etcd: shoot--ha/etcd-events, cause: StatefulSet.apps "etcd-events" is invalid: spec.volumeClaimTemplates: Invalid value: [{"name":"etcd-events","Spec":{"AccessModes":["ReadWriteOnce"],"Selector":null,"Resources":{"Limits":null,"Requests":{"storage":"1Gi"}},"VolumeName":"","StorageClassName":null,"VolumeMode":"Filesystem","DataSource":null,"DataSourceRef":null,"VolumeAttributesClassName":null},"Status":{"Phase":"Pending","AccessModes":null,"Capacity":null,"Conditions":null,"AllocatedResources":null,"AllocatedResourceStatuses":null,"CurrentVolumeAttributesClassName":null,"ModifyVolumeStatus":null,"HealthStatus":null}}]:
        field is immutable', observedAt: '2026-12-26T15:17:07Z'}
    lastOperation: {description: ' Operation will be retried.', lastUpdateTime: '2026-12-26T15:17:07Z', runID: eee1b396-a455-4030-9c10-f13d998eee99, state: Error,
      type: Reconcile}
    members:
    - {id: bb96eb6fa6152ced, lastTransitionTime: '2026-12-26T15:11:35Z', name: etcd-events-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    - {id: 631474ee33760d10, lastTransitionTime: '2026-12-26T15:11:35Z', name: etcd-events-1, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: c1ba0cc7c72a5957, lastTransitionTime: '2026-12-26T15:11:35Z', name: etcd-events-2, reason: LeaseSucceeded, role: Member, status: Ready}
    observedGeneration: 1
    ready: true
    readyReplicas: 3
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-events
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {druid.gardener.cloud/disable-etcd-component-protection: 'true', druid.gardener.cloud/suspend-etcd-spec-reconcile: 'true', etcdmember.github.io/suspended-by: fd785d25-eeb0-47ca-9a61-81dbed062f27,
      etcdmember.github.io/suspended-with: 'druid.gardener.cloud/suspend-etcd-spec-reconcile,druid.gardener.cloud/disable-etcd-component-protection', gardener.cloud/timestamp: '2026-12-26T15:13:49.563791Z'}
    creationTimestamp: '2026-12-26T15:09:15Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 2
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
    storageCapacity: 2Gi
    storageClass: gardener.cloud-fast
    volumeClaimTemplate: main-etcd
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:11:30Z', lastUpdateTime: '2026-12-26T15:17:16Z', message: All members are ready, reason: AllMembersReady, status: 'True',
      type: AllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:14:30Z', lastUpdateTime: '2026-12-26T15:17:16Z', message: All members reflect latest desired spec, reason: AllMembersUpdated,
      status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-26T15:12:00Z', lastUpdateTime: '2026-12-26T15:17:16Z', message: Snapshot backup succeeded, reason: BackupSucceeded, status: 'True',
      type: BackupReady}
    - {lastTransitionTime: '2026-12-26T15:11:30Z', lastUpdateTime: '2026-12-26T15:17:16Z', message: No cluster ID mismatch detected among ETCD members, reason: NoClusterIDMismatchDetected,
      status: 'False', type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-26T15:09:19Z', lastUpdateTime: '2026-12-26T15:17:16Z', message: No warning events found for PVCs used by StatefulSet shoot--ha/etcd-main,
      reason: NoWarningsFoundForDataVolumes, status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-26T15:11:30Z', lastUpdateTime: '2026-12-26T15:17:16Z', message: The majority of ETCD members is ready, reason: Quorate, status: 'True',
      type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-main}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-26T15:14:00Z', runID: 5fc161c8-7335-4d71-87c3-5c9723a737ec,
      state: Succeeded, type: Reconcile}
    members:
    - {id: 7e1e4d1981b81aef, lastTransitionTime: '2026-12-26T15:11:30Z', name: etcd-main-0, reason: LeaseSucceeded, role: Leader, status: Ready}
    - {id: 22a3bde8fc4694b, lastTransitionTime: '2026-12-26T15:11:30Z', name: etcd-main-1, reason: LeaseSucceeded, role: Member, status: Ready}
    - {id: 63cda5afb7fd09b, lastTransitionTime: '2026-12-26T15:11:30Z', name: etcd-main-2, reason: LeaseSucceeded, role: Leader, status: Ready}
    observedGeneration: 1
    ready: false
    readyReplicas: 2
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
    - {lastTransitionTime: '2026-12-26T15:12:18Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:16:20Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: AllMembersReady, status: 'True', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:13:48Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    dbSize: 456Ki
    dbSizeInUse: 456Ki
    dbSizeQuota: 256Mi
    id: bb96eb6fa6152ced
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:15:34.774221Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 1268, index: 1195, term: 3}
    revision: 1251
    state: Started
    subState: Leader
    version: 3.5.27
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
    - {lastTransitionTime: '2026-12-26T15:12:18Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:16:20Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: AllMembersReady, status: 'True', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:16:20Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    dbSize: 544Ki
    dbSizeInUse: 520Ki
    dbSizeQuota: 256Mi
    id: 631474ee33760d10
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:16:20.337636Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 1491, index: 1418, term: 3}
    revision: 1470
    state: Started
    subState: Follower
    version: 3.5.27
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
    - {lastTransitionTime: '2026-12-26T15:12:18Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: Quorate, status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:16:20Z', message: '3 of 3 desired members are healthy voters, quorum is 2', reason: AllMembersReady, status: 'True', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:15:04Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    dbSize: 416Ki
    dbSizeInUse: 396Ki
    dbSizeQuota: 256Mi
    id: c1ba0cc7c72a5957
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:15:04.335182Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 1122, index: 1049, term: 2}
    revision: 1106
    state: Started
    subState: Follower
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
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
    - {lastTransitionTime: '2026-12-26T15:12:18Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-2 (Learner)', reason: Quorate,
      status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:16:50Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-2 (Learner)', reason: NotAllMembersReady,
      status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:15:04Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    dbSize: 616Ki
    dbSizeInUse: 616Ki
    dbSizeQuota: 256Mi
    id: 7e1e4d1981b81aef
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:16:50.504541Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 1651, index: 1574, term: 3}
    revision: 1632
    state: Started
    subState: Leader
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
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
    - {lastTransitionTime: '2026-12-26T15:12:18Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-2 (Learner)', reason: Quorate,
      status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:16:50Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-2 (Learner)', reason: NotAllMembersReady,
      status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:16:20Z', message: the member votes and answers linearizable reads, reason: Serving, status: 'True', type: Ready}
    dbSize: 552Ki
    dbSizeInUse: 552Ki
    dbSizeQuota: 256Mi
    id: 22a3bde8fc4694b
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:16:20.342827Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 1500, index: 1426, term: 2}
    revision: 1485
    state: Started
    subState: Follower
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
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
    - {lastTransitionTime: '2026-12-26T15:12:18Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-2 (Learner)', reason: Quorate,
      status: 'True', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:16:50Z', message: '2 of 3 desired members are healthy voters, quorum is 2; the others: etcd-main-2 (Learner)', reason: NotAllMembersReady,
      status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:16:50Z', message: the member is a learner and has no vote yet, reason: Learner, status: 'False', type: Ready}
    dbSize: 588Ki
    dbSizeInUse: 584Ki
    dbSizeQuota: 256Mi
    id: 59b09069f8f8974
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:16:50.515763Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 1651, term: 3}
    revision: 1632
    state: Starting
    subState: Learner
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-26T15:12:58Z'
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-roll-volumes-b4d8f
    namespace: shoot--ha
    uid: 7c888c6a-6982-42a9-a642-b3c811bf3c80
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    config:
      rollVolumes: {size: 2Gi, soak: 30s}
    desired: Run
    members:
    - {name: etcd-events-0, uid: 4a2e5539-865f-4825-8278-b7d28c752747}
    - {name: etcd-events-1, uid: 87d1ba01-d106-4217-b8a5-9511e6786f31}
    - {name: etcd-events-2, uid: 912f052b-6be6-4a9b-aa4b-7ce06cc1f118}
    notAfter: '2026-12-26T15:22:58Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    archives:
    - {createdAt: '2026-12-26T15:13:07Z', location: pvc-ecb5af89-e64a-41e9-a9d1-bd194a2e0345, member: etcd-events-0, mode: RetainVolume, name: pvc-ecb5af89-e64a-41e9-a9d1-bd194a2e0345,
      revision: 547, size: 1Gi, verifiedAt: '2026-12-26T15:13:07Z'}
    - {createdAt: '2026-12-26T15:14:17Z', location: pvc-3ae65a68-1955-4076-afc4-121000888f10, member: etcd-events-2, mode: RetainVolume, name: pvc-3ae65a68-1955-4076-afc4-121000888f10,
      revision: 888, size: 1Gi, verifiedAt: '2026-12-26T15:14:17Z'}
    - {createdAt: '2026-12-26T15:15:30Z', location: pvc-b64816f1-6c13-4f0a-8330-36e0ee1b7552, member: etcd-events-1, mode: RetainVolume, name: pvc-b64816f1-6c13-4f0a-8330-36e0ee1b7552,
      revision: 1231, size: 1Gi, verifiedAt: '2026-12-26T15:15:30Z'}
    clusterID: 424ffc64748a7391
    conditions:
    - {lastTransitionTime: '2026-12-26T15:16:46Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'True', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:16:46Z', message: '', observedGeneration: 1, reason: Succeeded, status: 'False', type: Reconciling}
    - {lastTransitionTime: '2026-12-26T15:12:58Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    evidence: {failures: 0, hash: 0800ed1a, hashRevision: 1590, lastSampleAt: '2026-12-26T15:16:46.387333Z', leaderChanges: 1, longestGap: 453ms, minimumVoters: 2,
      quorum: 2, samples: 913}
    finishedAt: '2026-12-26T15:16:46Z'
    members:
    - claims:
      - {name: etcd-events-etcd-events-0, newUID: 74573892-9c06-4339-8d49-6f621d264465, newVolume: pvc-74573892-9c06-4339-8d49-6f621d264465, oldUID: ecb5af89-e64a-41e9-a9d1-bd194a2e0345,
        oldVolume: pvc-ecb5af89-e64a-41e9-a9d1-bd194a2e0345}
      finishedAt: '2026-12-26T15:14:17Z'
      name: etcd-events-0
      newID: bb96eb6fa6152ced
      newPodUID: 9bd895c9-f2f7-4a1f-bddd-c19d6c979420
      oldID: 9ca754258051621c
      oldPodUID: a3c590c3-bfe1-45c1-89dc-b4628581c034
      phase: Done
      startedAt: '2026-12-26T15:13:07Z'
      votingSince: '2026-12-26T15:13:47Z'
    - claims:
      - {name: etcd-events-etcd-events-1, newUID: b11eb05a-8397-4446-9a5a-a2744e5065c7, newVolume: pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7, oldUID: b64816f1-6c13-4f0a-8330-36e0ee1b7552,
        oldVolume: pvc-b64816f1-6c13-4f0a-8330-36e0ee1b7552}
      finishedAt: '2026-12-26T15:16:44Z'
      name: etcd-events-1
      newID: 631474ee33760d10
      newPodUID: ec5cea5a-290a-4e57-95cc-9fc6b7f8d2d8
      oldID: 311bdae565f37ebf
      oldPodUID: f3b44c12-c3da-4007-a212-334dec09af02
      phase: Done
      startedAt: '2026-12-26T15:15:29Z'
      votingSince: '2026-12-26T15:16:14Z'
    - claims:
      - {name: etcd-events-etcd-events-2, newUID: 5d19f637-fa5a-4863-8f17-f5f3224bc1f9, newVolume: pvc-5d19f637-fa5a-4863-8f17-f5f3224bc1f9, oldUID: 3ae65a68-1955-4076-afc4-121000888f10,
        oldVolume: pvc-3ae65a68-1955-4076-afc4-121000888f10}
      finishedAt: '2026-12-26T15:15:29Z'
      name: etcd-events-2
      newID: c1ba0cc7c72a5957
      newPodUID: 74957730-d225-4a77-8c50-7fc3245539df
      oldID: 7ba3a07e59329b9f
      oldPodUID: 83c53842-6501-4cf8-9992-2f5102625ce7
      phase: Done
      startedAt: '2026-12-26T15:14:17Z'
      votingSince: '2026-12-26T15:14:58Z'
    message: every member is as requested
    observedGeneration: 1
    phase: Succeeded
    reason: Succeeded
    startedAt: '2026-12-26T15:12:58Z'
    steps:
    - {doneAt: '2026-12-26T15:12:58.688584Z', message: suspend etcd-druid's reconciliation of the cluster, name: SuspendDruid, number: 1, recordedAt: '2026-12-26T15:12:58.382739Z'}
    - {doneAt: '2026-12-26T15:12:59.033451Z', message: create and mount a test volume in each zone, name: ProveStorage, number: 2, recordedAt: '2026-12-26T15:12:58.688585Z'}
    - {doneAt: '2026-12-26T15:13:03.170908Z', message: delete the test volumes and their pods, name: RemoveProof, number: 3, recordedAt: '2026-12-26T15:13:02.795162Z'}
    - {doneAt: '2026-12-26T15:13:03.374247Z', message: set spec.storageCapacity of the Etcd, name: SetCapacity, number: 4, recordedAt: '2026-12-26T15:13:03.170909Z'}
    - {doneAt: '2026-12-26T15:13:07.099709Z', message: 'delete the StatefulSet but not its pods, to recreate it with new claim templates (claim template etcd-events
        requests 1Gi, not 2Gi)', name: OrphanSet, number: 5, object: 843336e1-1c0f-4608-8265-b51e1a4b92bf, recordedAt: '2026-12-26T15:13:03.616442Z'}
    - {doneAt: '2026-12-26T15:13:07.330277Z', message: recreate the StatefulSet with the new claim templates; it adopts the running pods, name: CreateSet, number: 6,
      recordedAt: '2026-12-26T15:13:07.099710Z'}
    - {doneAt: '2026-12-26T15:13:07.695373Z', member: etcd-events-0, message: 'set volume pvc-ecb5af89-e64a-41e9-a9d1-bd194a2e0345 of etcd-events-0 to Retain, so
        that it outlives its claim', name: RetainVolume, number: 7, object: ecb5af89-e64a-41e9-a9d1-bd194a2e0345, recordedAt: '2026-12-26T15:13:07.462565Z'}
    - {doneAt: '2026-12-26T15:13:08.104532Z', member: etcd-events-0, message: delete claim etcd-events-etcd-events-0 of etcd-events-0; its volume pvc-ecb5af89-e64a-41e9-a9d1-bd194a2e0345
        is retained, name: DeleteClaim, number: 8, object: ecb5af89-e64a-41e9-a9d1-bd194a2e0345, recordedAt: '2026-12-26T15:13:07.695373Z'}
    - {doneAt: '2026-12-26T15:13:08.379713Z', member: etcd-events-0, message: evict the pod of etcd-events-0, name: EvictPod, number: 9, object: a3c590c3-bfe1-45c1-89dc-b4628581c034,
      recordedAt: '2026-12-26T15:13:08.104532Z'}
    - {doneAt: '2026-12-26T15:14:17.831129Z', member: etcd-events-2, message: 'set volume pvc-3ae65a68-1955-4076-afc4-121000888f10 of etcd-events-2 to Retain, so
        that it outlives its claim', name: RetainVolume, number: 10, object: 3ae65a68-1955-4076-afc4-121000888f10, recordedAt: '2026-12-26T15:14:17.630707Z'}
    - {doneAt: '2026-12-26T15:14:18.312550Z', member: etcd-events-2, message: delete claim etcd-events-etcd-events-2 of etcd-events-2; its volume pvc-3ae65a68-1955-4076-afc4-121000888f10
        is retained, name: DeleteClaim, number: 11, object: 3ae65a68-1955-4076-afc4-121000888f10, recordedAt: '2026-12-26T15:14:17.831130Z'}
    - {doneAt: '2026-12-26T15:14:18.787813Z', member: etcd-events-2, message: evict the pod of etcd-events-2, name: EvictPod, number: 12, object: 83c53842-6501-4cf8-9992-2f5102625ce7,
      recordedAt: '2026-12-26T15:14:18.312551Z'}
    - {doneAt: '2026-12-26T15:15:29.827952Z', member: etcd-events-1, message: 'set volume pvc-b64816f1-6c13-4f0a-8330-36e0ee1b7552 of etcd-events-1 to Retain, so
        that it outlives its claim', name: RetainVolume, number: 13, object: b64816f1-6c13-4f0a-8330-36e0ee1b7552, recordedAt: '2026-12-26T15:15:29.588689Z'}
    - {doneAt: '2026-12-26T15:15:30.443095Z', member: etcd-events-1, message: transfer leadership from etcd-events-1 to etcd-events-0, name: TransferLeader, number: 14,
      object: etcd-events-0, recordedAt: '2026-12-26T15:15:29.827953Z'}
    - {doneAt: '2026-12-26T15:15:31.491752Z', member: etcd-events-1, message: delete claim etcd-events-etcd-events-1 of etcd-events-1; its volume pvc-b64816f1-6c13-4f0a-8330-36e0ee1b7552
        is retained, name: DeleteClaim, number: 15, object: b64816f1-6c13-4f0a-8330-36e0ee1b7552, recordedAt: '2026-12-26T15:15:30.443096Z'}
    - {doneAt: '2026-12-26T15:15:33.640906Z', member: etcd-events-1, message: evict the pod of etcd-events-1, name: EvictPod, number: 16, object: f3b44c12-c3da-4007-a212-334dec09af02,
      recordedAt: '2026-12-26T15:15:31.491752Z'}
    - {doneAt: '2026-12-26T15:16:45.294469Z', message: compare the members' data hashes at one revision, name: CompareHashes, number: 17, recordedAt: '2026-12-26T15:16:44.927684Z'}
    - {doneAt: '2026-12-26T15:16:45.661715Z', message: restore the StatefulSet's update strategy, name: RestoreStrategy, number: 18, object: 4c164485-c44e-4773-ba68-e1cc342f7279,
      recordedAt: '2026-12-26T15:16:45.294470Z'}
    - {doneAt: '2026-12-26T15:16:46.231062Z', message: resume etcd-druid's reconciliation of the cluster, name: ReleaseDruid, number: 19, recordedAt: '2026-12-26T15:16:45.661715Z'}
    workload: {etcdUID: e137ed35-a3df-44f1-ac4c-c3f70c5957a8, manifest: etcdmember-etcd-etcd-events/manifest-7c888c6a-6982-42a9-a642-b3c811bf3c80, method: Replace,
      oldSetUID: 843336e1-1c0f-4608-8265-b51e1a4b92bf, updateStrategy: RollingUpdate}
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-26T15:12:57Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-main}
    name: etcd-main-roll-volumes-q7vcl
    namespace: shoot--ha
    uid: fd785d25-eeb0-47ca-9a61-81dbed062f27
  spec:
    clusterRef: {kind: Etcd, name: etcd-main}
    config:
      rollVolumes: {size: 2Gi, soak: 30s}
    desired: Run
    members:
    - {name: etcd-main-0, uid: c233e8b8-649b-40bd-a545-60c0bacc1d4d}
    - {name: etcd-main-1, uid: 804d1980-7f53-4b73-8798-e411a0ae004c}
    - {name: etcd-main-2, uid: c54fdc96-11df-436e-9065-efa953c4a553}
    notAfter: '2026-12-26T15:22:57Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    archives:
    - {createdAt: '2026-12-26T15:14:14Z', location: pvc-2120fcf9-9f8d-42b4-bcf4-5cc7bd384340, member: etcd-main-0, mode: RetainVolume, name: pvc-2120fcf9-9f8d-42b4-bcf4-5cc7bd384340,
      revision: 879, size: 1Gi, verifiedAt: '2026-12-26T15:14:14Z'}
    - {createdAt: '2026-12-26T15:15:28Z', location: pvc-105cb11f-5ee1-43f7-8b5a-98b3365286b4, member: etcd-main-1, mode: RetainVolume, name: pvc-105cb11f-5ee1-43f7-8b5a-98b3365286b4,
      revision: 1234, size: 1Gi, verifiedAt: '2026-12-26T15:15:28Z'}
    - {createdAt: '2026-12-26T15:16:41Z', location: pvc-2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad, member: etcd-main-2, mode: RetainVolume, name: pvc-2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad,
      revision: 1587, size: 1Gi, verifiedAt: '2026-12-26T15:16:41Z'}
    clusterID: 874505643c89ba9
    conditions:
    - {lastTransitionTime: '2026-12-26T15:12:58Z', message: '', observedGeneration: 1, reason: Waiting, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:12:58Z', message: '', observedGeneration: 1, reason: Waiting, status: 'True', type: Reconciling}
    - {lastTransitionTime: '2026-12-26T15:12:58Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    evidence: {failures: 0, lastSampleAt: '2026-12-26T15:17:06.929328Z', leaderChanges: 1, longestGap: 359ms, minimumVoters: 2, quorum: 2, samples: 741}
    members:
    - claims:
      - {name: main-etcd-etcd-main-0, newUID: bab97710-0168-4d44-bda9-4a840642edc0, newVolume: pvc-bab97710-0168-4d44-bda9-4a840642edc0, oldUID: 2120fcf9-9f8d-42b4-bcf4-5cc7bd384340,
        oldVolume: pvc-2120fcf9-9f8d-42b4-bcf4-5cc7bd384340}
      finishedAt: '2026-12-26T15:15:26Z'
      name: etcd-main-0
      newID: 7e1e4d1981b81aef
      newPodUID: c51c9b95-e73b-43ca-8cb4-ec607a8a58d4
      oldID: ac759da763bdee9a
      oldPodUID: 9cdb4575-95fe-4bc6-b612-8ac4cecf7a99
      phase: Done
      startedAt: '2026-12-26T15:14:13Z'
      votingSince: '2026-12-26T15:14:56Z'
    - claims:
      - {name: main-etcd-etcd-main-1, newUID: c1018b7b-711c-4d5d-b99d-7befacfce809, newVolume: pvc-c1018b7b-711c-4d5d-b99d-7befacfce809, oldUID: 105cb11f-5ee1-43f7-8b5a-98b3365286b4,
        oldVolume: pvc-105cb11f-5ee1-43f7-8b5a-98b3365286b4}
      finishedAt: '2026-12-26T15:16:40Z'
      name: etcd-main-1
      newID: 22a3bde8fc4694b
      newPodUID: 97dbd777-e66b-4ed9-aebd-6a8564ed106a
      oldID: 730256f288f36136
      oldPodUID: 98970436-cc85-4ac0-b0cf-74279dd4cad6
      phase: Done
      startedAt: '2026-12-26T15:15:27Z'
      votingSince: '2026-12-26T15:16:10Z'
    - claims:
      - {name: main-etcd-etcd-main-2, oldUID: 2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad, oldVolume: pvc-2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad}
      name: etcd-main-2
      oldID: 63cda5afb7fd09b
      oldPodUID: f3a9f42d-4bd6-4ec1-a7fc-01f496c8a23c
      phase: InProgress
      startedAt: '2026-12-26T15:16:40Z'
    message: etcd-main-2 is a learner
    observedGeneration: 1
    phase: Waiting
    reason: Rejoining
    startedAt: '2026-12-26T15:14:01Z'
    step: EvictPod etcd-main-2
    steps:
    - {doneAt: '2026-12-26T15:14:02.216350Z', message: suspend etcd-druid's reconciliation of the cluster, name: SuspendDruid, number: 1, recordedAt: '2026-12-26T15:14:01.921238Z'}
    - {doneAt: '2026-12-26T15:14:02.876007Z', message: create and mount a test volume in each zone, name: ProveStorage, number: 2, recordedAt: '2026-12-26T15:14:02.216351Z'}
    - {doneAt: '2026-12-26T15:14:06.471321Z', message: delete the test volumes and their pods, name: RemoveProof, number: 3, recordedAt: '2026-12-26T15:14:05.515969Z'}
    - {doneAt: '2026-12-26T15:14:07.998956Z', message: set spec.storageCapacity of the Etcd, name: SetCapacity, number: 4, recordedAt: '2026-12-26T15:14:07.692729Z'}
    - {doneAt: '2026-12-26T15:14:12.293191Z', message: 'delete the StatefulSet but not its pods, to recreate it with new claim templates (claim template main-etcd
        requests 1Gi, not 2Gi)', name: OrphanSet, number: 5, object: 6afc7242-549f-45de-a9b5-2b643c4566eb, recordedAt: '2026-12-26T15:14:08.221081Z'}
    - {doneAt: '2026-12-26T15:14:12.789303Z', message: recreate the StatefulSet with the new claim templates; it adopts the running pods, name: CreateSet, number: 6,
      recordedAt: '2026-12-26T15:14:12.293192Z'}
    - {doneAt: '2026-12-26T15:14:14.316562Z', member: etcd-main-0, message: 'set volume pvc-2120fcf9-9f8d-42b4-bcf4-5cc7bd384340 of etcd-main-0 to Retain, so that
        it outlives its claim', name: RetainVolume, number: 7, object: 2120fcf9-9f8d-42b4-bcf4-5cc7bd384340, recordedAt: '2026-12-26T15:14:14.068183Z'}
    - {doneAt: '2026-12-26T15:14:14.739525Z', member: etcd-main-0, message: delete claim main-etcd-etcd-main-0 of etcd-main-0; its volume pvc-2120fcf9-9f8d-42b4-bcf4-5cc7bd384340
        is retained, name: DeleteClaim, number: 8, object: 2120fcf9-9f8d-42b4-bcf4-5cc7bd384340, recordedAt: '2026-12-26T15:14:14.316563Z'}
    - {doneAt: '2026-12-26T15:14:15.156463Z', member: etcd-main-0, message: evict the pod of etcd-main-0, name: EvictPod, number: 9, object: 9cdb4575-95fe-4bc6-b612-8ac4cecf7a99,
      recordedAt: '2026-12-26T15:14:14.739526Z'}
    - {doneAt: '2026-12-26T15:15:28.103689Z', member: etcd-main-1, message: 'set volume pvc-105cb11f-5ee1-43f7-8b5a-98b3365286b4 of etcd-main-1 to Retain, so that
        it outlives its claim', name: RetainVolume, number: 10, object: 105cb11f-5ee1-43f7-8b5a-98b3365286b4, recordedAt: '2026-12-26T15:15:27.687502Z'}
    - {doneAt: '2026-12-26T15:15:28.501744Z', member: etcd-main-1, message: delete claim main-etcd-etcd-main-1 of etcd-main-1; its volume pvc-105cb11f-5ee1-43f7-8b5a-98b3365286b4
        is retained, name: DeleteClaim, number: 11, object: 105cb11f-5ee1-43f7-8b5a-98b3365286b4, recordedAt: '2026-12-26T15:15:28.103690Z'}
    - {doneAt: '2026-12-26T15:15:29.263524Z', member: etcd-main-1, message: evict the pod of etcd-main-1, name: EvictPod, number: 12, object: 98970436-cc85-4ac0-b0cf-74279dd4cad6,
      recordedAt: '2026-12-26T15:15:28.501745Z'}
    - {doneAt: '2026-12-26T15:16:40.877022Z', member: etcd-main-2, message: 'set volume pvc-2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad of etcd-main-2 to Retain, so that
        it outlives its claim', name: RetainVolume, number: 13, object: 2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad, recordedAt: '2026-12-26T15:16:40.549192Z'}
    - {doneAt: '2026-12-26T15:16:41.267414Z', member: etcd-main-2, message: transfer leadership from etcd-main-2 to etcd-main-0, name: TransferLeader, number: 14,
      object: etcd-main-0, recordedAt: '2026-12-26T15:16:40.877023Z'}
    - {doneAt: '2026-12-26T15:16:41.824709Z', member: etcd-main-2, message: delete claim main-etcd-etcd-main-2 of etcd-main-2; its volume pvc-2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad
        is retained, name: DeleteClaim, number: 15, object: 2c3c3c47-0f5e-4ac3-931d-46c6f9c888ad, recordedAt: '2026-12-26T15:16:41.267414Z'}
    - {doneAt: '2026-12-26T15:16:42.397581Z', member: etcd-main-2, message: evict the pod of etcd-main-2, name: EvictPod, number: 16, object: f3a9f42d-4bd6-4ec1-a7fc-01f496c8a23c,
      recordedAt: '2026-12-26T15:16:41.824710Z'}
    workload:
      etcdUID: fb4708dc-c704-4a79-803d-4b9dc209a1ad
      manifest: etcdmember-etcd-etcd-main/manifest-fd785d25-eeb0-47ca-9a61-81dbed062f27
      method: Replace
      oldSetUID: 6afc7242-549f-45de-a9b5-2b643c4566eb
      suspended: [druid.gardener.cloud/suspend-etcd-spec-reconcile, druid.gardener.cloud/disable-etcd-component-protection]
      updateStrategy: RollingUpdate
