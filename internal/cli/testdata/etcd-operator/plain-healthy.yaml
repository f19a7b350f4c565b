apiVersion: v1
items:
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"operator.etcd.io/v1alpha1","kind":"EtcdCluster","metadata":{"annotations":{},"name":"main","namespace":"op-plain"},"spec":{"imageRegistry":"op.local/etcd","size":3,"storageSpec":{"storageClassName":"lab-standard","volumeSizeRequest":"512Mi"},"version":"v3.7.3"}}

        '
    creationTimestamp: '2027-01-10T05:23:07Z'
    finalizers:
    - operator.etcd.io/cluster-cleanup
    generation: 2
    name: main
    namespace: op-plain
    resourceVersion: '38849'
    uid: d01b0e7c-048b-4699-9504-7407a65c0aa4
  spec:
    imageRegistry: op.local/etcd
    size: 3
    storageSpec:
      storageClassName: lab-standard
      volumeSizeLimit: '0'
      volumeSizeRequest: 512Mi
    version: v3.7.3
  status:
    conditions:
    - lastTransitionTime: '2027-01-10T05:24:30Z'
      message: Etcd cluster has 3/3 healthy members with quorum
      observedGeneration: 2
      reason: ClusterAvailable
      status: 'True'
      type: Available
    - lastTransitionTime: '2027-01-10T05:25:09Z'
      message: Etcd cluster is stable
      observedGeneration: 2
      reason: ClusterStable
      status: 'False'
      type: Progressing
    - lastTransitionTime: '2027-01-10T05:23:07Z'
      message: All etcd members are healthy
      observedGeneration: 2
      reason: ClusterHealthy
      status: 'False'
      type: Degraded
    currentReplicas: 3
    currentVersion: 3.7.3
    leaderID: e85216dbc6859e8e
    memberCount: 3
    members:
    - id: 2d1bac136ef92ef2
      isHealthy: true
      name: main-2
      version: 3.7.3
    - id: 36f5de4dde339222
      isHealthy: true
      name: main-0
      version: 3.7.3
    - id: e85216dbc6859e8e
      isHealthy: true
      isLeader: true
      name: main-1
      version: 3.7.3
    observedGeneration: 2
    readyReplicas: 3
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:23:07Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-0
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: main
      uid: d01b0e7c-048b-4699-9504-7407a65c0aa4
    resourceVersion: '36504'
    uid: 0f0c032c-f133-4370-949b-8ce11c1a218b
  spec:
    clusterName: main
    ordinal: 0
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    isLeader: true
    memberID: 36f5de4dde339222
    memberName: main-0
    phase: Ready
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:23:36Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-1
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: main
      uid: d01b0e7c-048b-4699-9504-7407a65c0aa4
    resourceVersion: '37684'
    uid: c41d1be9-a8f8-481d-8efd-8b9d39cabed9
  spec:
    clusterName: main
    ordinal: 1
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    memberID: e85216dbc6859e8e
    memberName: main-1
    phase: Ready
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:24:29Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-2
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: main
      uid: d01b0e7c-048b-4699-9504-7407a65c0aa4
    resourceVersion: '38809'
    uid: 8dcfefc9-dba9-4884-aeb5-bb8f9a4fef61
  spec:
    clusterName: main
    ordinal: 2
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    memberID: 2d1bac136ef92ef2
    memberName: main-2
    phase: Ready
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      operator.etcd.io/spec-hash: 5041b9cba174
    creationTimestamp: '2027-01-10T05:23:18Z'
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-0
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-0
      uid: 0f0c032c-f133-4370-949b-8ce11c1a218b
    resourceVersion: '36082'
    uid: 1323ae32-b898-4601-98c5-6fb94896fb80
  spec:
    containers:
    - args:
      - --name=$(POD_NAME)
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --initial-advertise-peer-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2380
      - --advertise-client-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2379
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
        value: new
      - name: ETCD_INITIAL_CLUSTER
        value: main-0=http://main-0.main.op-plain.svc:2380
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
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-nvj9h
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: main-0
    nodeName: node3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: main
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
        claimName: etcd-data-main-0
    - name: kube-api-access-nvj9h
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
      lastTransitionTime: '2027-01-10T05:23:26Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:23:23Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:23:26Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:23:26Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:23:23Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d1d9bfc127c8f7a43bee74a0cc0eaf33a18aa4bf2f0d1a232a47f04aa42efd10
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
          startedAt: '2027-01-10T05:23:25Z'
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-nvj9h
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.13
    hostIPs:
    - ip: 10.78.0.13
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.61
    podIPs:
    - ip: 10.77.2.61
    qosClass: BestEffort
    startTime: '2027-01-10T05:23:23Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      operator.etcd.io/spec-hash: 5041b9cba174
    creationTimestamp: '2027-01-10T05:24:17Z'
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-1
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-1
      uid: c41d1be9-a8f8-481d-8efd-8b9d39cabed9
    resourceVersion: '37572'
    uid: bbb9f8df-b0ab-4c4a-8b4b-5fd74191d4cb
  spec:
    containers:
    - args:
      - --name=$(POD_NAME)
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --initial-advertise-peer-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2380
      - --advertise-client-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2379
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
        value: main-0=http://main-0.main.op-plain.svc:2380,main-1=http://main-1.main.op-plain.svc:2380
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
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-n2nc9
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: main-1
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: main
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
        claimName: etcd-data-main-1
    - name: kube-api-access-n2nc9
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
      lastTransitionTime: '2027-01-10T05:24:23Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:18Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:23Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:23Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:18Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://60ef32b7ee4d1bfb4688161cb59b14e52d59fd94a7fe1f42e297b5cff343fe60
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
          startedAt: '2027-01-10T05:24:22Z'
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-n2nc9
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    hostIPs:
    - ip: 10.78.0.11
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.87
    podIPs:
    - ip: 10.77.2.87
    qosClass: BestEffort
    startTime: '2027-01-10T05:24:18Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      operator.etcd.io/spec-hash: 5041b9cba174
    creationTimestamp: '2027-01-10T05:24:54Z'
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-2
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-2
      uid: 8dcfefc9-dba9-4884-aeb5-bb8f9a4fef61
    resourceVersion: '38673'
    uid: 8253643a-d1cd-4ffd-b734-94d37e1dc953
  spec:
    containers:
    - args:
      - --name=$(POD_NAME)
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --initial-advertise-peer-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2380
      - --advertise-client-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2379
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
        value: main-0=http://main-0.main.op-plain.svc:2380,main-1=http://main-1.main.op-plain.svc:2380,main-2=http://main-2.main.op-plain.svc:2380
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
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wnssw
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: main-2
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: main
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
        claimName: etcd-data-main-2
    - name: kube-api-access-wnssw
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
      lastTransitionTime: '2027-01-10T05:25:03Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:58Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:03Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:03Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:58Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://322c28051dba773cb5ee466bbd0b0b97d7257f97278b2cc08df66b647d421bf9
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
          startedAt: '2027-01-10T05:25:02Z'
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wnssw
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.12
    hostIPs:
    - ip: 10.78.0.12
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.103
    podIPs:
    - ip: 10.77.2.103
    qosClass: BestEffort
    startTime: '2027-01-10T05:24:58Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node3
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: '2027-01-10T05:23:18Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: main
    name: etcd-data-main-0
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-0
      uid: 0f0c032c-f133-4370-949b-8ce11c1a218b
    resourceVersion: '35992'
    uid: 3cb420bd-0c56-42d3-a560-85dc42a77705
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
    volumeName: pvc-3cb420bd-0c56-42d3-a560-85dc42a77705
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
    creationTimestamp: '2027-01-10T05:23:54Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: main
    name: etcd-data-main-1
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-1
      uid: c41d1be9-a8f8-481d-8efd-8b9d39cabed9
    resourceVersion: '37466'
    uid: d9793551-20ef-4a82-9479-f16d09a426bc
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
    volumeName: pvc-d9793551-20ef-4a82-9479-f16d09a426bc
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
    creationTimestamp: '2027-01-10T05:24:43Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: main
    name: etcd-data-main-2
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-2
      uid: 8dcfefc9-dba9-4884-aeb5-bb8f9a4fef61
    resourceVersion: '38555'
    uid: 1c7e4ffc-a3e9-45b4-9cf1-61a3840fbca9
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
    volumeName: pvc-1c7e4ffc-a3e9-45b4-9cf1-61a3840fbca9
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    phase: Bound
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: '2027-01-10T05:23:07Z'
    labels:
      operator.etcd.io/cluster: main
    name: main
    namespace: op-plain
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: main
      uid: d01b0e7c-048b-4699-9504-7407a65c0aa4
    resourceVersion: '35636'
    uid: 04d1c996-5761-47cd-af6c-0d951a92b668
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
      operator.etcd.io/cluster: main
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  count: 21
  eventTime: null
  firstTimestamp: '2027-01-10T05:18:33Z'
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: main-0
    namespace: op-plain
    resourceVersion: '29283'
    uid: 9f9aa53d-29c0-4398-b10b-b2c1f3a38513
  kind: Event
  lastTimestamp: '2027-01-10T05:22:53Z'
  message: Back-off restarting failed container etcd in pod main-0_op-plain(9f9aa53d-29c0-4398-b10b-b2c1f3a38513)
  metadata:
    creationTimestamp: '2027-01-10T05:18:33Z'
    name: main-0.18f950c07d98640a
    namespace: op-plain
    resourceVersion: '35256'
    uid: 558a5b92-3c53-477a-b655-adb644626d4d
  reason: BackOff
  reportingComponent: kubelet
  reportingInstance: node3
  source:
    component: kubelet
    host: node3
  type: Warning
- action: RecoverCluster
  apiVersion: v1
  eventTime: '2027-01-10T05:19:06.384188Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    name: main
    namespace: op-plain
    resourceVersion: '28994'
    uid: 74505b2d-454c-4d47-9c98-54d4f20bf4ba
  kind: Event
  lastTimestamp: null
  message: The cluster is not healthy. If it lost quorum, set the operator.etcd.io/recover-cluster-from annotation to the ordinal of the member to recover from
  metadata:
    creationTimestamp: '2027-01-10T05:19:06Z'
    name: main.18f950c814d1ac1c
    namespace: op-plain
    resourceVersion: '30163'
    uid: 38cd25b2-c2ba-4250-959b-dc931f0830c5
  reason: ClusterUnhealthy
  reportingComponent: etcdcluster-controller
  reportingInstance: etcdcluster-controller-operator
  source: {}
  type: Warning
- action: RecoverCluster
  apiVersion: v1
  eventTime: '2027-01-10T05:19:37.193666Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    name: main
    namespace: op-plain
    resourceVersion: '30170'
    uid: 74505b2d-454c-4d47-9c98-54d4f20bf4ba
  kind: Event
  lastTimestamp: null
  message: The cluster is not healthy. If it lost quorum, set the operator.etcd.io/recover-cluster-from annotation to the ordinal of the member to recover from
  metadata:
    creationTimestamp: '2027-01-10T05:19:37Z'
    name: main.18f950cf41351c74
    namespace: op-plain
    resourceVersion: '31298'
    uid: 67af2259-e6c1-4477-9e4b-2b540a85c599
  reason: ClusterUnhealthy
  reportingComponent: etcdcluster-controller
  reportingInstance: etcdcluster-controller-operator
  series:
    count: 2
    lastObservedTime: '2027-01-10T05:20:17.355300Z'
  source: {}
  type: Warning
kind: List
metadata:
  resourceVersion: ''
