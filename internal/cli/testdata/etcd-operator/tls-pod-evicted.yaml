apiVersion: v1
items:
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"operator.etcd.io/v1alpha1","kind":"EtcdCluster","metadata":{"annotations":{},"name":"secure","namespace":"op-tls"},"spec":{"imageRegistry":"op.local/etcd","size":3,"storageSpec":{"storageClassName":"lab-standard","volumeSizeRequest":"512Mi"},"tls":{"provider":"auto"},"version":"v3.7.3"}}

        '
      poke: '1'
    creationTimestamp: '2027-01-10T05:23:08Z'
    finalizers:
    - operator.etcd.io/cluster-cleanup
    generation: 2
    name: secure
    namespace: op-tls
    resourceVersion: '44770'
    uid: 1deb298e-86ab-48c4-bf82-3d89ac74bdfe
  spec:
    imageRegistry: op.local/etcd
    size: 3
    storageSpec:
      storageClassName: lab-standard
      volumeSizeLimit: '0'
      volumeSizeRequest: 512Mi
    tls:
      provider: auto
      providerCfg: {}
    version: v3.7.3
  status:
    conditions:
    - lastTransitionTime: '2027-01-10T05:24:35Z'
      message: Etcd cluster has 2/3 healthy members with quorum
      observedGeneration: 2
      reason: ClusterAvailable
      status: 'True'
      type: Available
    - lastTransitionTime: '2027-01-10T05:31:26Z'
      message: Scaling from 2 to 3 pods
      observedGeneration: 2
      reason: ScalingInProgress
      status: 'True'
      type: Progressing
    - lastTransitionTime: '2027-01-10T05:23:12Z'
      message: All etcd members are healthy
      observedGeneration: 2
      reason: ClusterHealthy
      status: 'False'
      type: Degraded
    currentReplicas: 2
    currentVersion: 3.7.3
    leaderID: 5284d0c45dd968f1
    memberCount: 3
    members:
    - id: 5284d0c45dd968f1
      isHealthy: true
      isLeader: true
      name: secure-1
      version: 3.7.3
    - id: a0634fa436c264c9
      isHealthy: true
      name: secure-2
      version: 3.7.3
    - id: b1162a4f3baa71fd
      isHealthy: false
      name: secure-0
    observedGeneration: 2
    readyReplicas: 2
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:23:11Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: secure
    name: secure-0
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: secure
      uid: 1deb298e-86ab-48c4-bf82-3d89ac74bdfe
    resourceVersion: '36683'
    uid: 34484d2c-2838-41c3-81f8-bd78de0ca8d4
  spec:
    clusterName: secure
    ordinal: 0
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    isLeader: true
    memberID: b1162a4f3baa71fd
    memberName: secure-0
    phase: Ready
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:23:43Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: secure
    name: secure-1
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: secure
      uid: 1deb298e-86ab-48c4-bf82-3d89ac74bdfe
    resourceVersion: '37830'
    uid: 51d9fb1e-5b67-4168-88c3-f4be17850a14
  spec:
    clusterName: secure
    ordinal: 1
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    memberID: 5284d0c45dd968f1
    memberName: secure-1
    phase: Ready
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:24:38Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: secure
    name: secure-2
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: secure
      uid: 1deb298e-86ab-48c4-bf82-3d89ac74bdfe
    resourceVersion: '39389'
    uid: 47a01c53-a210-4ed5-93ec-9d6a1376acac
  spec:
    clusterName: secure
    ordinal: 2
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    memberID: a0634fa436c264c9
    memberName: secure-2
    phase: Ready
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      operator.etcd.io/spec-hash: 355159fcefc6
    creationTimestamp: '2027-01-10T05:24:22Z'
    generation: 1
    labels:
      app: etcd
      operator.etcd.io/cluster: secure
    name: secure-1
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: secure-1
      uid: 51d9fb1e-5b67-4168-88c3-f4be17850a14
    resourceVersion: '39922'
    uid: 73533cfe-dd6e-4430-b2cf-154502fece8d
  spec:
    containers:
    - args:
      - --name=$(POD_NAME)
      - --listen-peer-urls=https://0.0.0.0:2380
      - --listen-client-urls=https://0.0.0.0:2379
      - --initial-advertise-peer-urls=https://$(POD_NAME).secure.$(POD_NAMESPACE).svc:2380
      - --advertise-client-urls=https://$(POD_NAME).secure.$(POD_NAMESPACE).svc:2379
      - --cert-file=/etc/etcd-certs/server/tls.crt
      - --key-file=/etc/etcd-certs/server/tls.key
      - --trusted-ca-file=/etc/etcd-certs/server/ca.crt
      - --client-cert-auth=true
      - --peer-cert-file=/etc/etcd-certs/peer/tls.crt
      - --peer-key-file=/etc/etcd-certs/peer/tls.key
      - --peer-trusted-ca-file=/etc/etcd-certs/peer/ca.crt
      - --peer-client-cert-auth=true
      command:
      - /usr/local/bin/etcd
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.namespace
      - name: ETCD_INITIAL_CLUSTER_STATE
        value: existing
      - name: ETCD_INITIAL_CLUSTER
        value: secure-0=https://secure-0.secure.op-tls.svc:2380,secure-1=https://secure-1.secure.op-tls.svc:2380
      - name: ETCD_DATA_DIR
        value: /var/lib/etcd
      image: op.local/etcd:v3.7.3
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - containerPort: 2379
        name: client
        protocol: TCP
      - containerPort: 2380
        name: peer
        protocol: TCP
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /etc/etcd-certs/server
        name: server-secret
        readOnly: true
      - mountPath: /etc/etcd-certs/peer
        name: peer-secret
        readOnly: true
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-n8fjw
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: secure-1
    nodeName: node3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: secure
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: etcd-data
      persistentVolumeClaim:
        claimName: etcd-data-secure-1
    - name: server-secret
      secret:
        defaultMode: 420
        secretName: secure-server-tls
    - name: peer-secret
      secret:
        defaultMode: 420
        secretName: secure-peer-tls
    - name: kube-api-access-n8fjw
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:27Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:23Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:27Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:27Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:23Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://36ebc51706382e68c1796b599c5b1031752ad8360f78db5e36f9f75fd72e55e8
      image: op.local/etcd:v3.7.3
      imageID: sha256:0175a28c281b533c5c1d26f36353042ff993684b63fcac740720d324315a05c8
      lastState: {}
      name: etcd
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2027-01-10T05:24:27Z'
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /etc/etcd-certs/server
        name: server-secret
        readOnly: true
        recursiveReadOnly: Disabled
      - mountPath: /etc/etcd-certs/peer
        name: peer-secret
        readOnly: true
        recursiveReadOnly: Disabled
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-n8fjw
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.13
    hostIPs:
    - ip: 10.78.0.13
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.88
    podIPs:
    - ip: 10.77.2.88
    qosClass: BestEffort
    startTime: '2027-01-10T05:24:23Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      operator.etcd.io/spec-hash: 355159fcefc6
    creationTimestamp: '2027-01-10T05:25:18Z'
    generation: 1
    labels:
      app: etcd
      operator.etcd.io/cluster: secure
    name: secure-2
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: secure-2
      uid: 47a01c53-a210-4ed5-93ec-9d6a1376acac
    resourceVersion: '39933'
    uid: e9cda14c-b28d-4810-9e6e-6104f92c1d86
  spec:
    containers:
    - args:
      - --name=$(POD_NAME)
      - --listen-peer-urls=https://0.0.0.0:2380
      - --listen-client-urls=https://0.0.0.0:2379
      - --initial-advertise-peer-urls=https://$(POD_NAME).secure.$(POD_NAMESPACE).svc:2380
      - --advertise-client-urls=https://$(POD_NAME).secure.$(POD_NAMESPACE).svc:2379
      - --cert-file=/etc/etcd-certs/server/tls.crt
      - --key-file=/etc/etcd-certs/server/tls.key
      - --trusted-ca-file=/etc/etcd-certs/server/ca.crt
      - --client-cert-auth=true
      - --peer-cert-file=/etc/etcd-certs/peer/tls.crt
      - --peer-key-file=/etc/etcd-certs/peer/tls.key
      - --peer-trusted-ca-file=/etc/etcd-certs/peer/ca.crt
      - --peer-client-cert-auth=true
      command:
      - /usr/local/bin/etcd
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.namespace
      - name: ETCD_INITIAL_CLUSTER_STATE
        value: existing
      - name: ETCD_INITIAL_CLUSTER
        value: secure-0=https://secure-0.secure.op-tls.svc:2380,secure-1=https://secure-1.secure.op-tls.svc:2380,secure-2=https://secure-2.secure.op-tls.svc:2380
      - name: ETCD_DATA_DIR
        value: /var/lib/etcd
      image: op.local/etcd:v3.7.3
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - containerPort: 2379
        name: client
        protocol: TCP
      - containerPort: 2380
        name: peer
        protocol: TCP
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /etc/etcd-certs/server
        name: server-secret
        readOnly: true
      - mountPath: /etc/etcd-certs/peer
        name: peer-secret
        readOnly: true
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-z98bq
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: secure-2
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: secure
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: etcd-data
      persistentVolumeClaim:
        claimName: etcd-data-secure-2
    - name: server-secret
      secret:
        defaultMode: 420
        secretName: secure-server-tls
    - name: peer-secret
      secret:
        defaultMode: 420
        secretName: secure-peer-tls
    - name: kube-api-access-z98bq
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:23Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:20Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:26Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:26Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:19Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d273dd3303f90fa0292d2a8ee955d7396c4a312b98a2c9dfbed6f34db4f0c7fa
      image: op.local/etcd:v3.7.3
      imageID: sha256:0175a28c281b533c5c1d26f36353042ff993684b63fcac740720d324315a05c8
      lastState:
        terminated:
          containerID: containerd://8e9df34d0004df60d6ecd627e952b024de33e90ffce9d81b08df90ff65907bb8
          exitCode: 1
          finishedAt: '2027-01-10T05:25:23Z'
          reason: Error
          startedAt: '2027-01-10T05:25:22Z'
      name: etcd
      ready: true
      resources: {}
      restartCount: 1
      started: true
      state:
        running:
          startedAt: '2027-01-10T05:25:25Z'
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /etc/etcd-certs/server
        name: server-secret
        readOnly: true
        recursiveReadOnly: Disabled
      - mountPath: /etc/etcd-certs/peer
        name: peer-secret
        readOnly: true
        recursiveReadOnly: Disabled
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-z98bq
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    hostIPs:
    - ip: 10.78.0.11
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.110
    podIPs:
    - ip: 10.77.2.110
    qosClass: BestEffort
    startTime: '2027-01-10T05:25:20Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'
      karpenter.sh/do-not-disrupt: 'true'
      kubectl.kubernetes.io/default-container: snapshot
    creationTimestamp: '2027-01-10T05:27:10Z'
    generateName: secure-snapshot-xd9b4-
    generation: 1
    labels:
      app.kubernetes.io/component: etcd-snapshot
      app.kubernetes.io/managed-by: kubectl-etcdmember
      app.kubernetes.io/name: etcdmember-worker
      batch.kubernetes.io/controller-uid: 8eb95ed1-f671-4536-b82b-23a0a74cbb5a
      batch.kubernetes.io/job-name: secure-snapshot-xd9b4
      controller-uid: 8eb95ed1-f671-4536-b82b-23a0a74cbb5a
      job-name: secure-snapshot-xd9b4
    name: secure-snapshot-xd9b4-j6889
    namespace: op-tls
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: secure-snapshot-xd9b4
      uid: 8eb95ed1-f671-4536-b82b-23a0a74cbb5a
    resourceVersion: '41490'
    uid: 61f1b917-25a9-4b35-b9ef-f1a0e48c4943
  spec:
    automountServiceAccountToken: false
    containers:
    - args:
      - snapshot
      - --cluster=secure
      - --to=/snapshots
      - --keep=0
      - --endpoints=https://secure-0.secure.op-tls.svc:2379,https://secure-1.secure.op-tls.svc:2379,https://secure-2.secure.op-tls.svc:2379
      - --cacert=/credentials/ca.crt
      - --cert=/credentials/tls.crt
      - --key=/credentials/tls.key
      image: etcdmember.local/agent:9d3ecffb7549
      imagePullPolicy: IfNotPresent
      name: snapshot
      resources:
        requests:
          cpu: 10m
          ephemeral-storage: 128Mi
          memory: 16Mi
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
        readOnlyRootFilesystem: true
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
      - mountPath: /snapshots
        name: snapshots
      - mountPath: /credentials
        name: credentials
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: false
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext:
      fsGroup: 65532
      fsGroupChangePolicy: OnRootMismatch
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 10
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: snapshots
      persistentVolumeClaim:
        claimName: backups
    - name: credentials
      projected:
        defaultMode: 292
        sources:
        - secret:
            items:
            - key: ca.crt
              path: ca.crt
            name: secure-server-tls
        - secret:
            items:
            - key: tls.crt
              path: tls.crt
            - key: tls.key
              path: tls.key
            name: secure-server-tls
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:27:26Z'
      observedGeneration: 1
      status: 'False'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:27:13Z'
      observedGeneration: 1
      reason: PodCompleted
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:27:24Z'
      observedGeneration: 1
      reason: PodCompleted
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:27:24Z'
      observedGeneration: 1
      reason: PodCompleted
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:27:13Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 10m
        ephemeral-storage: 128Mi
        memory: 16Mi
      containerID: containerd://a07b7d6897e18f59cf80f6b668dba5e02f5ef46f261d7671a33bf88487002325
      image: etcdmember.local/agent:9d3ecffb7549
      imageID: sha256:a898c94b90153a525b37fa4852e231679541e78acc26e18b8faf67b51d7b9a24
      lastState: {}
      name: snapshot
      ready: false
      resources:
        requests:
          cpu: 10m
          ephemeral-storage: 128Mi
          memory: 16Mi
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://a07b7d6897e18f59cf80f6b668dba5e02f5ef46f261d7671a33bf88487002325
          exitCode: 0
          finishedAt: '2027-01-10T05:27:23Z'
          message: '{"file":"/snapshots/secure-20270110T052723Z-r1.db","endpoint":"https://secure-1.secure.op-tls.svc:2379","revision":1,"size":24608}'
          reason: Completed
          startedAt: '2027-01-10T05:27:17Z'
      volumeMounts:
      - mountPath: /snapshots
        name: snapshots
      - mountPath: /credentials
        name: credentials
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    hostIPs:
    - ip: 10.78.0.11
    observedGeneration: 1
    phase: Succeeded
    podIP: 10.77.2.138
    podIPs:
    - ip: 10.77.2.138
    qosClass: Burstable
    startTime: '2027-01-10T05:27:13Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"annotations":{},"name":"backups","namespace":"op-tls"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"512Mi"}},"storageClassName":"lab-standard"}}

        '
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node1
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: '2027-01-10T05:26:15Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: backups
    namespace: op-tls
    resourceVersion: '41211'
    uid: 3813b127-b519-4cf8-822e-7be9ee16df9b
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 512Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-3813b127-b519-4cf8-822e-7be9ee16df9b
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node2
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: '2027-01-10T05:23:24Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: secure
    name: etcd-data-secure-0
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: secure-0
      uid: 34484d2c-2838-41c3-81f8-bd78de0ca8d4
    resourceVersion: '36087'
    uid: becd306f-5045-4162-9077-64874b2f787a
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      limits:
        storage: 512Mi
      requests:
        storage: 512Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-becd306f-5045-4162-9077-64874b2f787a
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node3
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: '2027-01-10T05:24:07Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: secure
    name: etcd-data-secure-1
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: secure-1
      uid: 51d9fb1e-5b67-4168-88c3-f4be17850a14
    resourceVersion: '37562'
    uid: cc1e7ff5-df12-48ba-86fe-935788f543af
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      limits:
        storage: 512Mi
      requests:
        storage: 512Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-cc1e7ff5-df12-48ba-86fe-935788f543af
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node1
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: '2027-01-10T05:24:59Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: secure
    name: etcd-data-secure-2
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: secure-2
      uid: 47a01c53-a210-4ed5-93ec-9d6a1376acac
    resourceVersion: '39055'
    uid: 4c217646-b334-4326-bb53-97cefd9b0fd1
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      limits:
        storage: 512Mi
      requests:
        storage: 512Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-4c217646-b334-4326-bb53-97cefd9b0fd1
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    phase: Bound
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: '2027-01-10T05:23:11Z'
    labels:
      operator.etcd.io/cluster: secure
    name: secure
    namespace: op-tls
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: secure
      uid: 1deb298e-86ab-48c4-bf82-3d89ac74bdfe
    resourceVersion: '35730'
    uid: ba57c15f-1635-4ee3-9ed9-5203a6a955d2
  spec:
    clusterIP: None
    clusterIPs:
    - None
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    publishNotReadyAddresses: true
    selector:
      operator.etcd.io/cluster: secure
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  count: 19
  eventTime: null
  firstTimestamp: '2027-01-10T05:18:37Z'
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: secure-0
    namespace: op-tls
    resourceVersion: '29389'
    uid: 9fe4210b-ae0b-478b-b704-cd2106576fa5
  kind: Event
  lastTimestamp: '2027-01-10T05:22:23Z'
  message: Back-off restarting failed container etcd in pod secure-0_op-tls(9fe4210b-ae0b-478b-b704-cd2106576fa5)
  metadata:
    creationTimestamp: '2027-01-10T05:18:38Z'
    name: secure-0.18f950c1783b343d
    namespace: op-tls
    resourceVersion: '34390'
    uid: 94b6fca8-dd00-40db-b0f0-869eca7f9386
  reason: BackOff
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Warning
- action: RecoverCluster
  apiVersion: v1
  eventTime: '2027-01-10T05:19:10.935141Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    name: secure
    namespace: op-tls
    resourceVersion: '29014'
    uid: 55d47b2b-36fd-4f1d-b067-3d204559944c
  kind: Event
  lastTimestamp: null
  message: The cluster is not healthy. If it lost quorum, set the operator.etcd.io/recover-cluster-from annotation to the ordinal of the member to recover from
  metadata:
    creationTimestamp: '2027-01-10T05:19:11Z'
    name: secure.18f950c92413c839
    namespace: op-tls
    resourceVersion: '30231'
    uid: 483f9b0f-f4cf-4ea7-83f0-e6e5157c8510
  reason: ClusterUnhealthy
  reportingComponent: etcdcluster-controller
  reportingInstance: etcdcluster-controller-operator
  source: {}
  type: Warning
- action: RecoverCluster
  apiVersion: v1
  eventTime: '2027-01-10T05:19:41.704892Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    name: secure
    namespace: op-tls
    resourceVersion: '30227'
    uid: 55d47b2b-36fd-4f1d-b067-3d204559944c
  kind: Event
  lastTimestamp: null
  message: The cluster is not healthy. If it lost quorum, set the operator.etcd.io/recover-cluster-from annotation to the ordinal of the member to recover from
  metadata:
    creationTimestamp: '2027-01-10T05:19:41Z'
    name: secure.18f950d04e18ec15
    namespace: op-tls
    resourceVersion: '44561'
    uid: 6e9fe49b-aa4d-4278-9290-ae76c4b555fa
  reason: ClusterUnhealthy
  reportingComponent: etcdcluster-controller
  reportingInstance: etcdcluster-controller-operator
  series:
    count: 5
    lastObservedTime: '2027-01-10T05:22:26.817581Z'
  source: {}
  type: Warning
kind: List
metadata:
  resourceVersion: ''
