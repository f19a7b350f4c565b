apiVersion: v1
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
  spec: {holderIdentity: node1, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:29:09.284610Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node2
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node2, uid: 46501cec-82c6-463d-adc1-6b06483c828b}
    uid: 9c968f54-1473-4547-8d54-7baf373e38a8
  spec: {holderIdentity: node2, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:29:14.698262Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T14:56:29Z'
    name: node3
    namespace: kube-node-lease
    ownerReferences:
    - {apiVersion: v1, kind: Node, name: node3, uid: f8c4d1ab-11d8-4aa5-8259-0b91a83db161}
    uid: 43879be7-cff6-4f5a-9bd4-e6d38d019550
  spec: {holderIdentity: node3, leaseDurationSeconds: 40, renewTime: '2026-12-26T15:29:13.882532Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {druid.gardener.cloud/etcd-member-task: etcd-events-roll-volumes-t5ljx/1d2b50ff-4c05-442c-94ad-f1ec038cb703}
    creationTimestamp: '2026-12-26T15:18:51Z'
    labels: {app.kubernetes.io/component: etcd-member-task-lock, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events}
    name: edmt-etcd-etcd-events
    namespace: shoot--ha
    uid: f223a285-7d51-4ee7-8f9d-ed2a32e8bf80
  spec: {acquireTime: '2026-12-26T15:18:51.359392Z', holderIdentity: etcdmember-controller-54d6d4f796-zz46r_946eb910-4290-4c16-b886-55fd834a2db5, leaseDurationSeconds: 30, renewTime: '2026-12-26T15:29:09.303325Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-0, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 62fcd05a-eda8-4974-92d0-77498c0ef282
  spec: {holderIdentity: 'bb96eb6fa6152ced:424ffc64748a7391:Leader', renewTime: '2026-12-26T15:29:16.623067Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-1, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 46a87cd5-dd74-4370-9077-eb9caa9ea714
  spec: {holderIdentity: '51fefd13a8e079a0:424ffc64748a7391:Member', renewTime: '2026-12-26T15:29:10.055842Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {member.etcd.gardener.cloud/tls-enabled: 'true'}
    creationTimestamp: '2026-12-26T15:09:19Z'
    labels: {app.kubernetes.io/component: etcd-member-lease, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events-2, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: df758878-eff8-43ca-97fe-7b285df4cca6
  spec: {holderIdentity: 'c1ba0cc7c72a5957:424ffc64748a7391:Member', renewTime: '2026-12-26T15:29:17.757860Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations: {etcdmember.github.io/pod-name: etcd-events-0}
    creationTimestamp: '2026-12-26T15:09:32Z'
    labels: {app.kubernetes.io/component: etcd-member-heartbeat, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcdmember-etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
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
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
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
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: ce0d1a87-766b-42e1-a87d-063f574a2a2c
  spec: {}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-26T15:13:07Z'
    generation: 3
    labels: {app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 4c164485-c44e-4773-ba68-e1cc342f7279
  spec:
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    podManagementPolicy: Parallel
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    serviceName: etcd-events-peer
    template:
      metadata:
        annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
        labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events,
          gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed,
          role: events}
      spec:
        containers:
        - args: [start-etcd, '--backup-restore-host-port=etcd-events-local:8080', --etcd-server-name=etcd-events-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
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
          - {mountPath: /var/etcd/data, name: etcd-events}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
          - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
          - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
          - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
        - args: [server, --server-port=8080, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
            --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-events-local:2379', '--service-endpoints=https://etcd-events-client:2379',
            --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp,
            --snapstore-temp-directory=/var/etcd/data/temp, --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.name}
          - name: POD_NAMESPACE
            valueFrom:
              fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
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
          - {mountPath: /var/etcd/data, name: etcd-events}
          - {mountPath: /var/etcd/config/, name: etcd-config-file}
          - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
          - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
          - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
        dnsPolicy: ClusterFirst
        hostAliases:
        - hostnames: [etcd-events-local]
          ip: 127.0.0.1
        priorityClassName: gardener-system-500
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
        serviceAccount: etcd-events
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
    updateStrategy: {type: OnDelete}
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
  status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-events-6d9c69fc5b, observedGeneration: 3, readyReplicas: 3, replicas: 3, updateRevision: etcd-events-6d9c69fc5b,
    updatedReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:13:10Z'
    generateName: etcd-events-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events,
      apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
      networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: events, statefulset.kubernetes.io/pod-name: etcd-events-0, topology.kubernetes.io/zone: a}
    name: etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-events, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
    uid: 9bd895c9-f2f7-4a1f-bddd-c19d6c979420
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-events-local:8080', --etcd-server-name=etcd-events-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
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
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fshtb, readOnly: true}
    - args: [server, --server-port=8080, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
        --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-events-local:2379', '--service-endpoints=https://etcd-events-client:2379',
        --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp,
        --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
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
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-fshtb, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-events-local]
      ip: 127.0.0.1
    hostname: etcd-events-0
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 999998500
    priorityClassName: gardener-system-500
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccount: etcd-events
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
    allocatedResources: {cpu: 30m, memory: '101943040'}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:13:11Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:13:11Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:13:47Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:13:47Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:13:11Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:13:12Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:13:12Z'}
    hostIP: 10.78.0.11
    hostIPs:
    - {ip: 10.78.0.11}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.33
    podIPs:
    - {ip: 10.77.0.33}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:13:11Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:19:04Z'
    generateName: etcd-events-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events,
      apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
      networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: events, statefulset.kubernetes.io/pod-name: etcd-events-1, topology.kubernetes.io/zone: c}
    name: etcd-events-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-events, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
    uid: 3182414f-0228-44a7-be36-d7135c880efa
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-events-local:8080', --etcd-server-name=etcd-events-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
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
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-h7jj5, readOnly: true}
    - args: [server, --server-port=8080, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
        --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-events-local:2379', '--service-endpoints=https://etcd-events-client:2379',
        --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp,
        --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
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
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-h7jj5, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-events-local]
      ip: 127.0.0.1
    hostname: etcd-events-1
    nodeName: node3
    preemptionPolicy: PreemptLowerPriority
    priority: 999998500
    priorityClassName: gardener-system-500
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccount: etcd-events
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
    - name: kube-api-access-h7jj5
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:19:07Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:19:06Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:19:44Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:19:44Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:19:05Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:19:07Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:19:07Z'}
    hostIP: 10.78.0.13
    hostIPs:
    - {ip: 10.78.0.13}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.59
    podIPs:
    - {ip: 10.77.0.59}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:19:06Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {checksum/etcd-configmap: ed05971a38fc3ede2ccaef35a06001e8ad04ce1bfc9994de403dfcca5296ef93}
    creationTimestamp: '2026-12-26T15:14:20Z'
    generateName: etcd-events-
    generation: 1
    labels: {app: etcd-statefulset, app.kubernetes.io/component: etcd-statefulset, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events,
      apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-events-6d9c69fc5b, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed,
      networking.gardener.cloud/to-public-networks: allowed, networking.gardener.cloud/to-runtime-apiserver: allowed, role: events, statefulset.kubernetes.io/pod-name: etcd-events-2, topology.kubernetes.io/zone: b}
    name: etcd-events-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd-events, uid: 4c164485-c44e-4773-ba68-e1cc342f7279}
    uid: 74957730-d225-4a77-8c50-7fc3245539df
  spec:
    containers:
    - args: [start-etcd, '--backup-restore-host-port=etcd-events-local:8080', --etcd-server-name=etcd-events-local, --backup-restore-tls-enabled=true, --backup-restore-ca-cert-bundle-path=/var/etcdbr/ssl/ca/bundle.crt,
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
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/server, name: etcd-server-tls}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/etcd/ssl/peer/ca, name: etcd-peer-ca}
      - {mountPath: /var/etcd/ssl/peer/server, name: etcd-peer-server-tls}
      - {mountPath: /var/etcdbr/ssl/ca, name: backup-restore-ca}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zr4xm, readOnly: true}
    - args: [server, --server-port=8080, --defragmentation-schedule=17 3 */3 * *, --etcd-defrag-timeout=15m, --auto-compaction-mode=periodic, --auto-compaction-retention=30m, --cacert=/var/etcd/ssl/ca/bundle.crt,
        --cert=/var/etcd/ssl/client/tls.crt, --key=/var/etcd/ssl/client/tls.key, --insecure-transport=false, --insecure-skip-tls-verify=false, '--endpoints=https://etcd-events-local:2379', '--service-endpoints=https://etcd-events-client:2379',
        --server-cert=/var/etcdbr/ssl/server/tls.crt, --server-key=/var/etcdbr/ssl/server/tls.key, --data-dir=/var/etcd/data/new.etcd, --restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp, --snapstore-temp-directory=/var/etcd/data/temp,
        --etcd-connection-timeout=5m, --use-etcd-wrapper=true, --enable-member-lease-renewal=true, --k8s-heartbeat-duration=10s, --embedded-etcd-quota-bytes=268435456]
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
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
      - {mountPath: /var/etcd/data, name: etcd-events}
      - {mountPath: /var/etcd/config/, name: etcd-config-file}
      - {mountPath: /var/etcdbr/ssl/server, name: backup-restore-server-tls}
      - {mountPath: /var/etcd/ssl/ca, name: etcd-ca}
      - {mountPath: /var/etcd/ssl/client, name: etcd-client-tls}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zr4xm, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostAliases:
    - hostnames: [etcd-events-local]
      ip: 127.0.0.1
    hostname: etcd-events-2
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 999998500
    priorityClassName: gardener-system-500
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532}
    serviceAccount: etcd-events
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
    allocatedResources: {cpu: 30m, memory: '101943040'}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:14:22Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:14:22Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:15:00Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:15:00Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:14:22Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcdbrctl:v0.43.0
      lastState: {}
      name: backup-restore
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:14:22Z'}
    - image: europe-docker.pkg.dev/gardener-project/public/gardener/etcd-wrapper:v0.8.0
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:14:22Z'}
    hostIP: 10.78.0.12
    hostIPs:
    - {ip: 10.78.0.12}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.40
    podIPs:
    - {ip: 10.77.0.40}
    qosClass: Burstable
    resources:
      limits: {memory: 9007199254740988Ki}
      requests: {cpu: 30m, memory: '101943040'}
    startTime: '2026-12-26T15:14:22Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {}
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
      imagePullPolicy: Never
      name: w
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /ca, name: ca}
      - {mountPath: /client, name: c}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-n8tgg, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:18Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:18Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: local.test/writer:1
      lastState: {}
      name: w
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:19Z'}
    hostIP: 10.78.0.12
    hostIPs:
    - {ip: 10.78.0.12}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.16
    podIPs:
    - {ip: 10.77.0.16}
    qosClass: BestEffort
    resources:
      limits: {memory: 9007199254740988Ki}
    startTime: '2026-12-26T15:09:18Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations: {}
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
      imagePullPolicy: Never
      name: w
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - {mountPath: /ca, name: ca}
      - {mountPath: /client, name: c}
      - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-bj8d4, readOnly: true}
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: PodReadyToStartContainers}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:18Z', observedGeneration: 1, status: 'True', type: Initialized}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: Ready}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:19Z', observedGeneration: 1, status: 'True', type: ContainersReady}
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:09:18Z', observedGeneration: 1, status: 'True', type: PodScheduled}
    containerStatuses:
    - image: local.test/writer:1
      lastState: {}
      name: w
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-26T15:09:19Z'}
    hostIP: 10.78.0.13
    hostIPs:
    - {ip: 10.78.0.13}
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.15
    podIPs:
    - {ip: 10.77.0.15}
    qosClass: BestEffort
    resources:
      limits: {memory: 9007199254740988Ki}
    startTime: '2026-12-26T15:09:18Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node1,
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:13:10Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node3,
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
    creationTimestamp: '2026-12-26T15:19:04Z'
    finalizers: [kubernetes.io/pvc-protection]
    labels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-etcd-events-1
    namespace: shoot--ha
    uid: f0006808-6aed-4fef-bb52-6c8b25f490f7
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 2Gi}
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-f0006808-6aed-4fef-bb52-6c8b25f490f7
  status:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    conditions:
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:19:05Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes', volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop, volume.kubernetes.io/selected-node: node2,
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop}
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
    - {lastProbeTime: null, lastTransitionTime: '2026-12-26T15:14:21Z', message: A pod is currently referencing this PVC, reason: PodUsingPVC, status: 'False', type: Unused}
    phase: Bound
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
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-2, namespace: shoot--ha, resourceVersion: '4262', uid: 5d19f637-fa5a-4863-8f17-f5f3224bc1f9}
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
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-0, namespace: shoot--ha, resourceVersion: '3664', uid: 74573892-9c06-4339-8d49-6f621d264465}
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
    creationTimestamp: '2026-12-26T15:19:05Z'
    finalizers: [kubernetes.io/pv-protection]
    name: pvc-f0006808-6aed-4fef-bb52-6c8b25f490f7
    uid: 1a35abc4-2a63-4ecd-9378-8495e207d1ab
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 2Gi}
    claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, name: etcd-events-etcd-events-1, namespace: shoot--ha, resourceVersion: '6686', uid: f0006808-6aed-4fef-bb52-6c8b25f490f7}
    local: {path: /var/lib/volumes/pvc-f0006808-6aed-4fef-bb52-6c8b25f490f7}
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
  status: {lastPhaseTransitionTime: '2026-12-26T15:19:05Z', phase: Bound}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: '2026-12-26T15:09:19Z'
    generation: 1
    labels: {app.kubernetes.io/component: etcd-pdb, app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/name: etcd-events, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: e8ce3ef6-d7ee-474d-ab72-41e07c99799a
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app.kubernetes.io/managed-by: etcd-druid, app.kubernetes.io/part-of: etcd-events}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:19:44Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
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
    conditions:
    - {lastHeartbeatTime: '2026-12-26T15:26:14Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:26:14Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:26:14Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:26:14Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    daemonEndpoints:
      kubeletEndpoint: {Port: 10250}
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
    conditions:
    - {lastHeartbeatTime: '2026-12-26T15:25:34Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:25:34Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:25:34Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:25:34Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    daemonEndpoints:
      kubeletEndpoint: {Port: 10250}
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
    conditions:
    - {lastHeartbeatTime: '2026-12-26T15:27:46Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory, status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-26T15:27:46Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure, status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-26T15:27:46Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID, status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-26T15:27:46Z', lastTransitionTime: '2026-12-26T14:56:19Z', message: kubelet is posting ready status, reason: KubeletReady, status: 'True', type: Ready}
    daemonEndpoints:
      kubeletEndpoint: {Port: 10250}
    declaredFeatures: [ExtendWebSocketsToKubelet, InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers, RestartAllContainersOnContainerExits]
- apiVersion: v1
  count: 4
  eventTime: null
  firstTimestamp: '2026-12-26T15:13:29Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-0, namespace: shoot--ha, resourceVersion: '3678', uid: 9bd895c9-f2f7-4a1f-bddd-c19d6c979420}
  kind: Event
  lastTimestamp: '2026-12-26T15:13:42Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:13:29Z', name: etcd-events-0.18f4d682fca5a092, namespace: shoot--ha, uid: 60071c75-0f37-4e19-8cb1-8c756ff87cbf}
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node1
  source: {component: kubelet, host: node1}
  type: Warning
- apiVersion: v1
  count: 4
  eventTime: null
  firstTimestamp: '2026-12-26T15:19:26Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-1, namespace: shoot--ha, resourceVersion: '6716', uid: 3182414f-0228-44a7-be36-d7135c880efa}
  kind: Event
  lastTimestamp: '2026-12-26T15:19:39Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:19:26Z', name: etcd-events-1.18f4d6d620fe014b, namespace: shoot--ha, uid: 0d9d668e-a211-4144-b7e8-e4174aec461c}
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node3
  source: {component: kubelet, host: node3}
  type: Warning
- apiVersion: v1
  count: 5
  eventTime: null
  firstTimestamp: '2026-12-26T15:14:39Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-events-2, namespace: shoot--ha, resourceVersion: '4278', uid: 74957730-d225-4a77-8c50-7fc3245539df}
  kind: Event
  lastTimestamp: '2026-12-26T15:14:57Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata: {creationTimestamp: '2026-12-26T15:14:39Z', name: etcd-events-2.18f4d69352f1e954, namespace: shoot--ha, uid: d3e4462a-964e-4705-b662-53a0769d5414}
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: node2
  source: {component: kubelet, host: node2}
  type: Warning
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: Etcd
  metadata:
    annotations: {druid.gardener.cloud/disable-etcd-component-protection: 'true', druid.gardener.cloud/suspend-etcd-spec-reconcile: 'true', etcdmember.github.io/suspended-by: 1d2b50ff-4c05-442c-94ad-f1ec038cb703,
      etcdmember.github.io/suspended-with: 'druid.gardener.cloud/suspend-etcd-spec-reconcile,druid.gardener.cloud/disable-etcd-component-protection', gardener.cloud/operation: reconcile, gardener.cloud/timestamp: '2026-12-26T15:19:27.563971Z'}
    creationTimestamp: '2026-12-26T15:09:15Z'
    finalizers: [druid.gardener.cloud/etcd-druid]
    generation: 5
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
    labels: {app: etcd-statefulset, gardener.cloud/role: controlplane, networking.gardener.cloud/to-dns: allowed, networking.gardener.cloud/to-private-networks: allowed, networking.gardener.cloud/to-public-networks: allowed,
      networking.gardener.cloud/to-runtime-apiserver: allowed, role: events}
    priorityClassName: gardener-system-500
    replicas: 0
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
    storageCapacity: 2Gi
    volumeClaimTemplate: etcd-events
  status:
    conditions:
    - {lastTransitionTime: '2026-12-26T15:29:15Z', lastUpdateTime: '2026-12-26T15:29:15Z', message: etcd cluster has been scaled down, reason: NotChecked, status: 'True', type: AllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:14:35Z', lastUpdateTime: '2026-12-26T15:29:15Z', message: etcd cluster has been scaled down, reason: NotChecked, status: 'True', type: AllMembersUpdated}
    - {lastTransitionTime: '2026-12-26T15:29:15Z', lastUpdateTime: '2026-12-26T15:29:15Z', message: etcd cluster has been scaled down, reason: NotChecked, status: 'False', type: ClusterIDMismatch}
    - {lastTransitionTime: '2026-12-26T15:13:20Z', lastUpdateTime: '2026-12-26T15:29:15Z', message: etcd cluster has been scaled down, reason: NotChecked, status: 'True', type: DataVolumesReady}
    - {lastTransitionTime: '2026-12-26T15:29:15Z', lastUpdateTime: '2026-12-26T15:29:15Z', message: etcd cluster has been scaled down, reason: NotChecked, status: 'True', type: Ready}
    currentReplicas: 3
    etcd: {apiVersion: apps/v1, kind: StatefulSet, name: etcd-events}
    lastOperation: {description: Etcd cluster has been successfully reconciled, lastUpdateTime: '2026-12-26T15:18:17Z', runID: eb3a952d-63e2-4210-a48f-75dcdccb1da1, state: Succeeded, type: Reconcile}
    observedGeneration: 4
    ready: true
    readyReplicas: 3
    replicas: 3
    selector: app.kubernetes.io/managed-by=etcd-druid,app.kubernetes.io/part-of=etcd-events
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcd-events-0
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 4a2e5539-865f-4825-8278-b7d28c752747
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    podName: etcd-events-0
  status:
    clusterID: 424ffc64748a7391
    conditions:
    - {lastTransitionTime: '2026-12-26T15:19:27Z', message: the desired number of members is 0, reason: Hibernated, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:19:21Z', message: the desired number of members is 0, reason: Hibernated, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:19:51Z', message: 'the controller can''t reach the member, so its published status may be out of date: etcd.druid.gardener.cloud/etcd-events requests no pods',
      reason: NotAnswering, status: Unknown, type: Ready}
    dbSize: 772Ki
    dbSizeInUse: 752Ki
    dbSizeQuota: 256Mi
    id: bb96eb6fa6152ced
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:28:51.645682Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 2150, index: 2077, term: 3}
    revision: 2129
    state: Started
    subState: Leader
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcd-events-1
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 87d1ba01-d106-4217-b8a5-9511e6786f31
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    podName: etcd-events-1
  status:
    clusterID: 424ffc64748a7391
    conditions:
    - {lastTransitionTime: '2026-12-26T15:19:27Z', message: the desired number of members is 0, reason: Hibernated, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:19:21Z', message: the desired number of members is 0, reason: Hibernated, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:19:51Z', message: 'the controller can''t reach the member, so its published status may be out of date: etcd.druid.gardener.cloud/etcd-events requests no pods',
      reason: NotAnswering, status: Unknown, type: Ready}
    dbSize: 848Ki
    dbSizeInUse: 840Ki
    dbSizeQuota: 256Mi
    id: 51fefd13a8e079a0
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:28:51.673488Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 2373, term: 3}
    revision: 2349
    state: Starting
    subState: Learner
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2026-12-26T15:09:32Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generation: 1
    labels: {app.kubernetes.io/component: etcd-member, app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events, gardener.cloud/owned-by: etcd-events}
    name: etcd-events-2
    namespace: shoot--ha
    ownerReferences:
    - {apiVersion: druid.gardener.cloud/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Etcd, name: etcd-events, uid: e137ed35-a3df-44f1-ac4c-c3f70c5957a8}
    uid: 912f052b-6be6-4a9b-aa4b-7ce06cc1f118
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    podName: etcd-events-2
  status:
    clusterID: 424ffc64748a7391
    conditions:
    - {lastTransitionTime: '2026-12-26T15:19:27Z', message: the desired number of members is 0, reason: Hibernated, status: 'False', type: ClusterReady}
    - {lastTransitionTime: '2026-12-26T15:19:21Z', message: the desired number of members is 0, reason: Hibernated, status: 'False', type: ClusterAllMembersReady}
    - {lastTransitionTime: '2026-12-26T15:19:51Z', message: 'the controller can''t reach the member, so its published status may be out of date: etcd.druid.gardener.cloud/etcd-events requests no pods',
      reason: NotAnswering, status: Unknown, type: Ready}
    dbSize: 732Ki
    dbSizeInUse: 700Ki
    dbSizeQuota: 256Mi
    id: c1ba0cc7c72a5957
    peerTLSEnabled: true
    publishedAt: '2026-12-26T15:28:51.687668Z'
    publishedBy: {samplingInterval: 15s, type: Observer, version: dev}
    raft: {appliedIndex: 2003, index: 1930, term: 3}
    revision: 1982
    state: Started
    subState: Follower
    version: 3.5.27
- apiVersion: druid.gardener.cloud/v1alpha1
  kind: EtcdMemberTask
  metadata:
    creationTimestamp: '2026-12-26T15:18:51Z'
    finalizers: [druid.gardener.cloud/etcd-member-task]
    generateName: etcd-events-roll-volumes-
    generation: 1
    labels: {app.kubernetes.io/managed-by: kubectl-etcdmember, app.kubernetes.io/part-of: etcd-events}
    name: etcd-events-roll-volumes-t5ljx
    namespace: shoot--ha
    uid: 1d2b50ff-4c05-442c-94ad-f1ec038cb703
  spec:
    clusterRef: {kind: Etcd, name: etcd-events}
    config:
      rollVolumes: {renew: true, soak: 30s}
    desired: Run
    members:
    - {name: etcd-events-0, uid: 4a2e5539-865f-4825-8278-b7d28c752747}
    - {name: etcd-events-1, uid: 87d1ba01-d106-4217-b8a5-9511e6786f31}
    - {name: etcd-events-2, uid: 912f052b-6be6-4a9b-aa4b-7ce06cc1f118}
    notAfter: '2026-12-26T15:28:51Z'
    progressDeadline: 30m
    ttlAfterFinished: 168h
  status:
    archives:
    - {createdAt: '2026-12-26T15:19:01Z', location: pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7, member: etcd-events-1, mode: RetainVolume, name: pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7, revision: 2252, size: 2Gi,
      verifiedAt: '2026-12-26T15:19:01Z'}
    clusterID: 424ffc64748a7391
    conditions:
    - {lastTransitionTime: '2026-12-26T15:18:52Z', message: '', observedGeneration: 1, reason: Waiting, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-26T15:18:52Z', message: '', observedGeneration: 1, reason: Waiting, status: 'True', type: Reconciling}
    - {lastTransitionTime: '2026-12-26T15:18:52Z', message: '', observedGeneration: 1, reason: Progressing, status: 'False', type: Stalled}
    evidence: {failures: 0, lastSampleAt: '2026-12-26T15:29:07.048514Z', leaderChanges: 0, longestGap: 352ms, minimumVoters: 2, quorum: 2, samples: 2461}
    members:
    - {name: etcd-events-0, phase: Pending}
    - claims:
      - {name: etcd-events-etcd-events-1, oldUID: b11eb05a-8397-4446-9a5a-a2744e5065c7, oldVolume: pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7}
      name: etcd-events-1
      oldID: 631474ee33760d10
      oldPodUID: ec5cea5a-290a-4e57-95cc-9fc6b7f8d2d8
      phase: InProgress
      startedAt: '2026-12-26T15:19:00Z'
    - {name: etcd-events-2, phase: Pending}
    message: the desired number of members is unknown or zero (safety rule 7)
    observedGeneration: 1
    phase: Waiting
    reason: NotRunning
    startedAt: '2026-12-26T15:18:52Z'
    step: EvictPod etcd-events-1
    steps:
    - {doneAt: '2026-12-26T15:18:52.464578Z', message: suspend etcd-druid's reconciliation of the cluster, name: SuspendDruid, number: 1, recordedAt: '2026-12-26T15:18:52.036836Z'}
    - {doneAt: '2026-12-26T15:18:54.082679Z', message: create and mount a test volume in each zone, name: ProveStorage, number: 2, recordedAt: '2026-12-26T15:18:52.464579Z'}
    - {doneAt: '2026-12-26T15:18:57.611976Z', message: delete the test volumes and their pods, name: RemoveProof, number: 3, recordedAt: '2026-12-26T15:18:57.302187Z'}
    - {doneAt: '2026-12-26T15:19:00.735847Z', message: 'set the StatefulSet''s updateStrategy to OnDelete, so that only the task replaces pods', name: HoldStrategy, number: 4, object: 4c164485-c44e-4773-ba68-e1cc342f7279,
      recordedAt: '2026-12-26T15:19:00.208528Z'}
    - {doneAt: '2026-12-26T15:19:01.377042Z', member: etcd-events-1, message: 'set volume pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7 of etcd-events-1 to Retain, so that it outlives its claim', name: RetainVolume,
      number: 5, object: b11eb05a-8397-4446-9a5a-a2744e5065c7, recordedAt: '2026-12-26T15:19:00.997998Z'}
    - {doneAt: '2026-12-26T15:19:02.393426Z', member: etcd-events-1, message: delete claim etcd-events-etcd-events-1 of etcd-events-1; its volume pvc-b11eb05a-8397-4446-9a5a-a2744e5065c7 is retained, name: DeleteClaim,
      number: 6, object: b11eb05a-8397-4446-9a5a-a2744e5065c7, recordedAt: '2026-12-26T15:19:01.377043Z'}
    - {doneAt: '2026-12-26T15:19:02.905057Z', member: etcd-events-1, message: evict the pod of etcd-events-1, name: EvictPod, number: 7, object: ec5cea5a-290a-4e57-95cc-9fc6b7f8d2d8, recordedAt: '2026-12-26T15:19:02.393427Z'}
    workload:
      etcdUID: e137ed35-a3df-44f1-ac4c-c3f70c5957a8
      method: Replace
      oldSetUID: 4c164485-c44e-4773-ba68-e1cc342f7279
      suspended: [druid.gardener.cloud/suspend-etcd-spec-reconcile, druid.gardener.cloud/disable-etcd-component-protection]
      updateStrategy: RollingUpdate
kind: List
