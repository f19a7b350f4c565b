apiVersion: v1
items:
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdCluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"operator.etcd.io/v1alpha1","kind":"EtcdCluster","metadata":{"annotations":{},"name":"main","namespace":"op-break"},"spec":{"etcdOptions":["--quota-backend-bytes=8388608"],"imageRegistry":"op.local/etcd","podTemplate":{"metadata":{"labels":{"app":"etcd"}}},"size":3,"storageSpec":{"storageClassName":"lab-standard","volumeSizeRequest":"512Mi"},"version":"v3.7.3"}}

        '
    creationTimestamp: '2027-01-10T05:23:12Z'
    finalizers:
    - operator.etcd.io/cluster-cleanup
    generation: 2
    name: main
    namespace: op-break
    resourceVersion: '39061'
    uid: 02c1bb93-8593-4ae7-90c7-7b1faead5667
  spec:
    etcdOptions:
    - --quota-backend-bytes=8388608
    imageRegistry: op.local/etcd
    podTemplate:
      metadata:
        labels:
          app: etcd
    size: 3
    storageSpec:
      storageClassName: lab-standard
      volumeSizeLimit: '0'
      volumeSizeRequest: 512Mi
    version: v3.7.3
  status:
    conditions:
    - lastTransitionTime: '2027-01-10T05:24:37Z'
      message: Etcd cluster has 3/3 healthy members with quorum
      observedGeneration: 2
      reason: ClusterAvailable
      status: 'True'
      type: Available
    - lastTransitionTime: '2027-01-10T05:25:19Z'
      message: Etcd cluster is stable
      observedGeneration: 2
      reason: ClusterStable
      status: 'False'
      type: Progressing
    - lastTransitionTime: '2027-01-10T05:23:13Z'
      message: All etcd members are healthy
      observedGeneration: 2
      reason: ClusterHealthy
      status: 'False'
      type: Degraded
    currentReplicas: 3
    currentVersion: 3.7.3
    leaderID: 6b764744c0b362af
    memberCount: 3
    members:
    - id: 6b764744c0b362af
      isHealthy: true
      isLeader: true
      name: main-0
      version: 3.7.3
    - id: 8ab9fb0e08172d14
      isHealthy: true
      name: main-1
      version: 3.7.3
    - id: 8f31617066a13890
      isHealthy: true
      name: main-2
      version: 3.7.3
    observedGeneration: 2
    readyReplicas: 3
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:23:13Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-0
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: main
      uid: 02c1bb93-8593-4ae7-90c7-7b1faead5667
    resourceVersion: '36897'
    uid: b0452a4d-de75-4692-bf5d-a385bd8c1832
  spec:
    clusterName: main
    ordinal: 0
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    isLeader: true
    memberID: 6b764744c0b362af
    memberName: main-0
    phase: Ready
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:23:55Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-1
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: main
      uid: 02c1bb93-8593-4ae7-90c7-7b1faead5667
    resourceVersion: '37868'
    uid: b4510f54-dba2-409a-8996-a2ca759f26bf
  spec:
    clusterName: main
    ordinal: 1
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    memberID: 8ab9fb0e08172d14
    memberName: main-1
    phase: Ready
- apiVersion: operator.etcd.io/v1alpha1
  kind: EtcdMember
  metadata:
    creationTimestamp: '2027-01-10T05:24:38Z'
    finalizers:
    - operator.etcd.io/member-cleanup
    generation: 1
    labels:
      operator.etcd.io/cluster: main
    name: main-2
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: main
      uid: 02c1bb93-8593-4ae7-90c7-7b1faead5667
    resourceVersion: '39029'
    uid: 919bcf7b-0f22-414d-a482-7f09143c0bbf
  spec:
    clusterName: main
    ordinal: 2
    version: v3.7.3
  status:
    currentVersion: 3.7.3
    isHealthy: true
    memberID: 8f31617066a13890
    memberName: main-2
    phase: Ready
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      operator.etcd.io/spec-hash: 1250aa945c98
    creationTimestamp: '2027-01-10T05:23:25Z'
    generation: 1
    labels:
      app: etcd
      operator.etcd.io/cluster: main
    name: main-0
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-0
      uid: b0452a4d-de75-4692-bf5d-a385bd8c1832
    resourceVersion: '36676'
    uid: 925914c7-82ec-4384-a518-7b5ba50715af
  spec:
    containers:
    - args:
      - --name=$(POD_NAME)
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --initial-advertise-peer-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2380
      - --advertise-client-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2379
      - --quota-backend-bytes=8388608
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
        value: main-0=http://main-0.main.op-break.svc:2380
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
        name: kube-api-access-jc4ll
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
    - name: kube-api-access-jc4ll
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
      lastTransitionTime: '2027-01-10T05:23:38Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:23:29Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:23:38Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:23:38Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:23:29Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://aeadbd206a5d1ad9f6a417fd2c97973177182e4c5e15eb425811de6ce4ae71ce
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
          startedAt: '2027-01-10T05:23:37Z'
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-jc4ll
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.13
    hostIPs:
    - ip: 10.78.0.13
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.64
    podIPs:
    - ip: 10.77.2.64
    qosClass: BestEffort
    startTime: '2027-01-10T05:23:29Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      operator.etcd.io/spec-hash: 1250aa945c98
    creationTimestamp: '2027-01-10T05:24:28Z'
    generation: 1
    labels:
      app: etcd
      operator.etcd.io/cluster: main
    name: main-1
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-1
      uid: b4510f54-dba2-409a-8996-a2ca759f26bf
    resourceVersion: '48860'
    uid: f4e6eff0-0fff-4f78-8972-3dfe939eef5c
  spec:
    containers:
    - args:
      - --name=$(POD_NAME)
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --initial-advertise-peer-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2380
      - --advertise-client-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2379
      - --quota-backend-bytes=8388608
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
        value: main-0=http://main-0.main.op-break.svc:2380,main-1=http://main-1.main.op-break.svc:2380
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
        name: kube-api-access-s7pjv
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: main-1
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
        claimName: etcd-data-main-1
    - name: kube-api-access-s7pjv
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
      lastTransitionTime: '2027-01-10T05:24:32Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:30Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:35:48Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:35:48Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:24:30Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://bfd28dd0d6a579ff7e3ebe2a3ffd5957a24e309e2fa54d0c531e176250079cd1
      image: op.local/etcd:v3.7.3
      imageID: sha256:0175a28c281b533c5c1d26f36353042ff993684b63fcac740720d324315a05c8
      lastState:
        terminated:
          containerID: containerd://bfd28dd0d6a579ff7e3ebe2a3ffd5957a24e309e2fa54d0c531e176250079cd1
          exitCode: 137
          finishedAt: '2027-01-10T05:35:46Z'
          reason: Error
          startedAt: '2027-01-10T05:32:10Z'
      name: etcd
      ready: false
      resources: {}
      restartCount: 4
      started: false
      state:
        waiting:
          message: back-off 1m20s restarting failed container=etcd pod=main-1_op-break(f4e6eff0-0fff-4f78-8972-3dfe939eef5c)
          reason: CrashLoopBackOff
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-s7pjv
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.12
    hostIPs:
    - ip: 10.78.0.12
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.89
    podIPs:
    - ip: 10.77.2.89
    qosClass: BestEffort
    startTime: '2027-01-10T05:24:30Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      operator.etcd.io/spec-hash: 1250aa945c98
    creationTimestamp: '2027-01-10T05:25:06Z'
    generation: 1
    labels:
      app: etcd
      operator.etcd.io/cluster: main
    name: main-2
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-2
      uid: 919bcf7b-0f22-414d-a482-7f09143c0bbf
    resourceVersion: '49238'
    uid: e1cd42bb-4065-4d21-a805-0ba17dd4b844
  spec:
    containers:
    - args:
      - --name=$(POD_NAME)
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --initial-advertise-peer-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2380
      - --advertise-client-urls=http://$(POD_NAME).main.$(POD_NAMESPACE).svc:2379
      - --quota-backend-bytes=8388608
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
        value: main-0=http://main-0.main.op-break.svc:2380,main-1=http://main-1.main.op-break.svc:2380,main-2=http://main-2.main.op-break.svc:2380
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
        name: kube-api-access-vq6gl
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: main-2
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
        claimName: etcd-data-main-2
    - name: kube-api-access-vq6gl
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
      lastTransitionTime: '2027-01-10T05:25:11Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:08Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:35:48Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:35:48Z'
      message: 'containers with unready status: [etcd]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2027-01-10T05:25:07Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://00a0a9f45a626a626bfb131f66d4849e1632a025bfdd103c12d487ed7e750945
      image: op.local/etcd:v3.7.3
      imageID: sha256:0175a28c281b533c5c1d26f36353042ff993684b63fcac740720d324315a05c8
      lastState:
        terminated:
          containerID: containerd://00a0a9f45a626a626bfb131f66d4849e1632a025bfdd103c12d487ed7e750945
          exitCode: 137
          finishedAt: '2027-01-10T05:36:02Z'
          reason: Error
          startedAt: '2027-01-10T05:36:02Z'
      name: etcd
      ready: false
      resources: {}
      restartCount: 2
      started: false
      state:
        waiting:
          message: back-off 20s restarting failed container=etcd pod=main-2_op-break(e1cd42bb-4065-4d21-a805-0ba17dd4b844)
          reason: CrashLoopBackOff
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-vq6gl
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    hostIPs:
    - ip: 10.78.0.11
    observedGeneration: 1
    phase: Running
    podIP: 10.77.2.106
    podIPs:
    - ip: 10.77.2.106
    qosClass: BestEffort
    startTime: '2027-01-10T05:25:08Z'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node3
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: '2027-01-10T05:23:24Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: main
    name: etcd-data-main-0
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-0
      uid: b0452a4d-de75-4692-bf5d-a385bd8c1832
    resourceVersion: '36114'
    uid: 84fca091-09b6-4716-aa6f-48b65b6823e9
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
    volumeName: pvc-84fca091-09b6-4716-aa6f-48b65b6823e9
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
    creationTimestamp: '2027-01-10T05:24:17Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: main
    name: etcd-data-main-1
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-1
      uid: b4510f54-dba2-409a-8996-a2ca759f26bf
    resourceVersion: '37718'
    uid: ab70d6c5-0f60-4b54-bbdf-bebccecac199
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
    volumeName: pvc-ab70d6c5-0f60-4b54-bbdf-bebccecac199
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
    creationTimestamp: '2027-01-10T05:24:52Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      operator.etcd.io/cluster: main
    name: etcd-data-main-2
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdMember
      name: main-2
      uid: 919bcf7b-0f22-414d-a482-7f09143c0bbf
    resourceVersion: '38804'
    uid: 93235fe8-b3f2-4af2-9f18-fee50d33d84a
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
    volumeName: pvc-93235fe8-b3f2-4af2-9f18-fee50d33d84a
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 512Mi
    phase: Bound
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: '2027-01-10T05:23:13Z'
    labels:
      operator.etcd.io/cluster: main
    name: main
    namespace: op-break
    ownerReferences:
    - apiVersion: operator.etcd.io/v1alpha1
      blockOwnerDeletion: true
      controller: true
      kind: EtcdCluster
      name: main
      uid: 02c1bb93-8593-4ae7-90c7-7b1faead5667
    resourceVersion: '35776'
    uid: 0a08dfdf-ddd8-4d88-a0f1-b993d2e7aa20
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
    namespace: op-break
    resourceVersion: '29289'
    uid: 79b6ba6e-7cf5-40d5-97c5-b9580f9278c4
  kind: Event
  lastTimestamp: '2027-01-10T05:23:00Z'
  message: Back-off restarting failed container etcd in pod main-0_op-break(79b6ba6e-7cf5-40d5-97c5-b9580f9278c4)
  metadata:
    creationTimestamp: '2027-01-10T05:18:33Z'
    name: main-0.18f950c06b3751f0
    namespace: op-break
    resourceVersion: '35458'
    uid: 666e42d3-a282-460f-aca0-13f704b3f24e
  reason: BackOff
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Warning
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: '2027-01-10T05:29:12Z'
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: main-1
    namespace: op-break
    resourceVersion: '37728'
    uid: f4e6eff0-0fff-4f78-8972-3dfe939eef5c
  kind: Event
  lastTimestamp: '2027-01-10T05:29:12Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: waiting for init preliminary setup: read
    init-p: connection reset by peer: unknown'
  metadata:
    creationTimestamp: '2027-01-10T05:29:15Z'
    name: main-1.18f951552e4f9818
    namespace: op-break
    resourceVersion: '43105'
    uid: 1e5f4a2b-b5ff-4219-ab1e-7c1c01602724
  reason: Failed
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Warning
- apiVersion: v1
  count: 9
  eventTime: null
  firstTimestamp: '2027-01-10T05:29:13Z'
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: main-1
    namespace: op-break
    resourceVersion: '37728'
    uid: f4e6eff0-0fff-4f78-8972-3dfe939eef5c
  kind: Event
  lastTimestamp: '2027-01-10T05:36:11Z'
  message: Back-off restarting failed container etcd in pod main-1_op-break(f4e6eff0-0fff-4f78-8972-3dfe939eef5c)
  metadata:
    creationTimestamp: '2027-01-10T05:29:15Z'
    name: main-1.18f95155606ca88e
    namespace: op-break
    resourceVersion: '49072'
    uid: 5807ab67-5f98-46c7-a2d4-90a4150f6b92
  reason: BackOff
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Warning
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: '2027-01-10T05:29:26Z'
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: main-1
    namespace: op-break
    resourceVersion: '37728'
    uid: f4e6eff0-0fff-4f78-8972-3dfe939eef5c
  kind: Event
  lastTimestamp: '2027-01-10T05:29:26Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: can''t get final child''s PID from pipe:
    read init-p: connection reset by peer: unknown'
  metadata:
    creationTimestamp: '2027-01-10T05:29:28Z'
    name: main-1.18f951586a7ab9ca
    namespace: op-break
    resourceVersion: '43248'
    uid: 356076d0-724d-40ac-b6be-d76dc0b4ebdd
  reason: Failed
  reportingComponent: kubelet
  reportingInstance: node2
  source:
    component: kubelet
    host: node2
  type: Warning
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: '2027-01-10T05:35:49Z'
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: main-2
    namespace: op-break
    resourceVersion: '38817'
    uid: e1cd42bb-4065-4d21-a805-0ba17dd4b844
  kind: Event
  lastTimestamp: '2027-01-10T05:35:49Z'
  message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: waiting for init preliminary setup: read
    init-p: connection reset by peer: unknown'
  metadata:
    creationTimestamp: '2027-01-10T05:35:49Z'
    name: main-2.18f951b197db8813
    namespace: op-break
    resourceVersion: '48621'
    uid: d4d28ac6-0919-4b55-9303-e91b1b1cf4ef
  reason: Failed
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Warning
- apiVersion: v1
  count: 3
  eventTime: null
  firstTimestamp: '2027-01-10T05:35:49Z'
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: main-2
    namespace: op-break
    resourceVersion: '38817'
    uid: e1cd42bb-4065-4d21-a805-0ba17dd4b844
  kind: Event
  lastTimestamp: '2027-01-10T05:36:17Z'
  message: Back-off restarting failed container etcd in pod main-2_op-break(e1cd42bb-4065-4d21-a805-0ba17dd4b844)
  metadata:
    creationTimestamp: '2027-01-10T05:35:49Z'
    name: main-2.18f951b1a3e37e76
    namespace: op-break
    resourceVersion: '49234'
    uid: 1a3790a0-5562-485e-88c8-e5646474a540
  reason: BackOff
  reportingComponent: kubelet
  reportingInstance: node1
  source:
    component: kubelet
    host: node1
  type: Warning
- action: RecoverCluster
  apiVersion: v1
  eventTime: '2027-01-10T05:19:06.388322Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    name: main
    namespace: op-break
    resourceVersion: '28993'
    uid: f83d9b76-a96a-4edb-8fdc-dc2a7d94cb1f
  kind: Event
  lastTimestamp: null
  message: The cluster is not healthy. If it lost quorum, set the operator.etcd.io/recover-cluster-from annotation to the ordinal of the member to recover from
  metadata:
    creationTimestamp: '2027-01-10T05:19:06Z'
    name: main.18f950c81510d010
    namespace: op-break
    resourceVersion: '30167'
    uid: 0a89745e-db9f-40f5-846a-a83eb8de3c99
  reason: ClusterUnhealthy
  reportingComponent: etcdcluster-controller
  reportingInstance: etcdcluster-controller-operator
  source: {}
  type: Warning
- action: RecoverCluster
  apiVersion: v1
  eventTime: '2027-01-10T05:19:37.263106Z'
  firstTimestamp: null
  involvedObject:
    apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    name: main
    namespace: op-break
    resourceVersion: '30171'
    uid: f83d9b76-a96a-4edb-8fdc-dc2a7d94cb1f
  kind: Event
  lastTimestamp: null
  message: The cluster is not healthy. If it lost quorum, set the operator.etcd.io/recover-cluster-from annotation to the ordinal of the member to recover from
  metadata:
    creationTimestamp: '2027-01-10T05:19:37Z'
    name: main.18f950cf4558b4cb
    namespace: op-break
    resourceVersion: '44558'
    uid: 5610cccd-02f8-41bd-b404-b7e0672c69bb
  reason: ClusterUnhealthy
  reportingComponent: etcdcluster-controller
  reportingInstance: etcdcluster-controller-operator
  series:
    count: 6
    lastObservedTime: '2027-01-10T05:22:59.362107Z'
  source: {}
  type: Warning
kind: List
metadata:
  resourceVersion: ''
