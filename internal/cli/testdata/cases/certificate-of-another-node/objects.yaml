apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T05:18:08Z'
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: m1
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: ''
    name: m1
    resourceVersion: '827615'
    uid: ff780dbe-909f-4193-93c4-34b687152642
  spec: {}
  status:
    addresses:
    - address: 10.0.1.21
      type: InternalIP
    - address: m1
      type: Hostname
    allocatable:
      cpu: '8'
      memory: 32863220Ki
      pods: '110'
    capacity:
      cpu: '8'
      memory: 32863220Ki
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    nodeInfo:
      architecture: amd64
      containerRuntimeVersion: containerd://1.7.27
      kubeletVersion: v1.32.4
      operatingSystem: linux
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubeadm.kubernetes.io/etcd.advertise-client-urls: https://10.0.1.21:2379
      kubernetes.io/config.hash: ca0df2c95aa144c1d0ff2ff3c8f967fd
      kubernetes.io/config.mirror: ca0df2c95aa144c1d0ff2ff3c8f967fd
      kubernetes.io/config.source: file
    creationTimestamp: '2026-10-28T05:18:08Z'
    labels:
      component: etcd
      tier: control-plane
    name: etcd-m1
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Node
      name: m1
      uid: ff780dbe-909f-4193-93c4-34b687152642
    resourceVersion: '178014'
    uid: 8a85cd87-a5fb-44c7-bfc5-1e14f00e8445
  spec:
    containers:
    - command:
      - etcd
      - --advertise-client-urls=https://10.0.1.21:2379
      - --cert-file=/etc/kubernetes/pki/etcd/server.crt
      - --client-cert-auth=true
      - --data-dir=/var/lib/etcd
      - --initial-advertise-peer-urls=https://10.0.1.21:2380
      - --initial-cluster=m1=https://10.0.1.21:2380
      - --key-file=/etc/kubernetes/pki/etcd/server.key
      - --listen-client-urls=https://127.0.0.1:2379,https://10.0.1.21:2379
      - --listen-metrics-urls=http://127.0.0.1:2381
      - --listen-peer-urls=https://10.0.1.21:2380
      - --name=m1
      - --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt
      - --peer-client-cert-auth=true
      - --peer-key-file=/etc/kubernetes/pki/etcd/peer.key
      - --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      - --snapshot-count=10000
      - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      image: registry.k8s.io/etcd:3.5.21-0
      imagePullPolicy: IfNotPresent
      livenessProbe:
        failureThreshold: 5
        httpGet:
          host: 127.0.0.1
          path: /livez
          port: 2381
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      readinessProbe:
        failureThreshold: 5
        httpGet:
          host: 127.0.0.1
          path: /readyz
          port: 2381
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      resources:
        requests:
          cpu: 100m
          memory: 100Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /etc/kubernetes/pki/etcd
        name: etcd-certs
    dnsPolicy: ClusterFirst
    hostNetwork: true
    nodeName: m1
    priorityClassName: system-node-critical
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      operator: Exists
    volumes:
    - hostPath:
        path: /etc/kubernetes/pki/etcd
        type: DirectoryOrCreate
      name: etcd-certs
    - hostPath:
        path: /var/lib/etcd
        type: DirectoryOrCreate
      name: etcd-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:10Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:08Z'
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:19:13Z'
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:19:13Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:08Z'
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://e2478d35174fcaeacb343d423e163b57faa967c5a57551d86c161e1ae90fb8b4
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: registry.k8s.io/etcd@sha256:ba5e0687fd9c038436ecb03cfd45e53b516412012c8e32961b70270ed70c5de4
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-10-28T05:18:12Z'
    hostIP: 10.0.1.21
    phase: Running
    podIP: 10.0.1.21
    podIPs:
    - ip: 10.0.1.21
    qosClass: Burstable
    startTime: '2026-10-28T05:18:08Z'
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T05:18:08Z'
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: m2
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: ''
    name: m2
    resourceVersion: '171035'
    uid: efefa1f8-d3e2-4472-ad3a-01b2d8cce0e2
  spec: {}
  status:
    addresses:
    - address: 10.0.1.22
      type: InternalIP
    - address: m2
      type: Hostname
    allocatable:
      cpu: '8'
      memory: 32863220Ki
      pods: '110'
    capacity:
      cpu: '8'
      memory: 32863220Ki
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    nodeInfo:
      architecture: amd64
      containerRuntimeVersion: containerd://1.7.27
      kubeletVersion: v1.32.4
      operatingSystem: linux
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubeadm.kubernetes.io/etcd.advertise-client-urls: https://10.0.1.22:2379
      kubernetes.io/config.hash: 29c1b289e7522195b362e44f54e05470
      kubernetes.io/config.mirror: 29c1b289e7522195b362e44f54e05470
      kubernetes.io/config.source: file
    creationTimestamp: '2026-10-28T05:18:08Z'
    labels:
      component: etcd
      tier: control-plane
    name: etcd-m2
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Node
      name: m2
      uid: efefa1f8-d3e2-4472-ad3a-01b2d8cce0e2
    resourceVersion: '112045'
    uid: 1082f793-0929-4d92-ab94-ccb8190c4252
  spec:
    containers:
    - command:
      - etcd
      - --advertise-client-urls=https://10.0.1.22:2379
      - --cert-file=/etc/kubernetes/pki/etcd/server.crt
      - --client-cert-auth=true
      - --data-dir=/var/lib/etcd
      - --initial-advertise-peer-urls=https://10.0.1.22:2380
      - --initial-cluster=m1=https://10.0.1.21:2380,m2=https://10.0.1.22:2380
      - --initial-cluster-state=existing
      - --key-file=/etc/kubernetes/pki/etcd/server.key
      - --listen-client-urls=https://127.0.0.1:2379,https://10.0.1.22:2379
      - --listen-metrics-urls=http://127.0.0.1:2381
      - --listen-peer-urls=https://10.0.1.22:2380
      - --name=m2
      - --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt
      - --peer-client-cert-auth=true
      - --peer-key-file=/etc/kubernetes/pki/etcd/peer.key
      - --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      - --snapshot-count=10000
      - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      image: registry.k8s.io/etcd:3.5.21-0
      imagePullPolicy: IfNotPresent
      livenessProbe:
        failureThreshold: 5
        httpGet:
          host: 127.0.0.1
          path: /livez
          port: 2381
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      readinessProbe:
        failureThreshold: 5
        httpGet:
          host: 127.0.0.1
          path: /readyz
          port: 2381
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      resources:
        requests:
          cpu: 100m
          memory: 100Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /etc/kubernetes/pki/etcd
        name: etcd-certs
    dnsPolicy: ClusterFirst
    hostNetwork: true
    nodeName: m2
    priorityClassName: system-node-critical
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      operator: Exists
    volumes:
    - hostPath:
        path: /etc/kubernetes/pki/etcd
        type: DirectoryOrCreate
      name: etcd-certs
    - hostPath:
        path: /var/lib/etcd
        type: DirectoryOrCreate
      name: etcd-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:10Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:08Z'
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:19:13Z'
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:19:13Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:08Z'
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://98b14d4d3e0e3fafe9cf1e7a15b5f7047853afeaccecc8b37217d9471bc93ed4
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: registry.k8s.io/etcd@sha256:ba5e0687fd9c038436ecb03cfd45e53b516412012c8e32961b70270ed70c5de4
      lastState: {}
      name: etcd
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-10-28T05:18:12Z'
    hostIP: 10.0.1.22
    phase: Running
    podIP: 10.0.1.22
    podIPs:
    - ip: 10.0.1.22
    qosClass: Burstable
    startTime: '2026-10-28T05:18:08Z'
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T05:18:08Z'
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: m3
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: ''
    name: m3
    resourceVersion: '86913'
    uid: 108b1f99-0482-4e98-99f7-798dacabe5b9
  spec: {}
  status:
    addresses:
    - address: 10.0.1.23
      type: InternalIP
    - address: m3
      type: Hostname
    allocatable:
      cpu: '8'
      memory: 32863220Ki
      pods: '110'
    capacity:
      cpu: '8'
      memory: 32863220Ki
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: 'False'
      type: MemoryPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: 'False'
      type: DiskPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: 'False'
      type: PIDPressure
    - lastHeartbeatTime: '2026-12-27T05:17:28Z'
      lastTransitionTime: '2026-09-18T05:18:08Z'
      message: kubelet is posting ready status
      reason: KubeletReady
      status: 'True'
      type: Ready
    nodeInfo:
      architecture: amd64
      containerRuntimeVersion: containerd://1.7.27
      kubeletVersion: v1.32.4
      operatingSystem: linux
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubeadm.kubernetes.io/etcd.advertise-client-urls: https://10.0.1.23:2379
      kubernetes.io/config.hash: 153812ae5fea0b73a011bf28bd7cea93
      kubernetes.io/config.mirror: 153812ae5fea0b73a011bf28bd7cea93
      kubernetes.io/config.source: file
    creationTimestamp: '2026-10-28T05:18:08Z'
    labels:
      component: etcd
      tier: control-plane
    name: etcd-m3
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Node
      name: m3
      uid: 108b1f99-0482-4e98-99f7-798dacabe5b9
    resourceVersion: '486464'
    uid: 0d6a61f4-a866-4075-a7be-de4ab270a749
  spec:
    containers:
    - command:
      - etcd
      - --advertise-client-urls=https://10.0.1.23:2379
      - --cert-file=/etc/kubernetes/pki/etcd/server.crt
      - --client-cert-auth=true
      - --data-dir=/var/lib/etcd
      - --initial-advertise-peer-urls=https://10.0.1.23:2380
      - --initial-cluster=m1=https://10.0.1.21:2380,m2=https://10.0.1.22:2380,m3=https://10.0.1.23:2380
      - --initial-cluster-state=existing
      - --key-file=/etc/kubernetes/pki/etcd/server.key
      - --listen-client-urls=https://127.0.0.1:2379,https://10.0.1.23:2379
      - --listen-metrics-urls=http://127.0.0.1:2381
      - --listen-peer-urls=https://10.0.1.23:2380
      - --name=m3
      - --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt
      - --peer-client-cert-auth=true
      - --peer-key-file=/etc/kubernetes/pki/etcd/peer.key
      - --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      - --snapshot-count=10000
      - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      image: registry.k8s.io/etcd:3.5.21-0
      imagePullPolicy: IfNotPresent
      livenessProbe:
        failureThreshold: 5
        httpGet:
          host: 127.0.0.1
          path: /livez
          port: 2381
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      name: etcd
      readinessProbe:
        failureThreshold: 5
        httpGet:
          host: 127.0.0.1
          path: /readyz
          port: 2381
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 15
      resources:
        requests:
          cpu: 100m
          memory: 100Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/lib/etcd
        name: etcd-data
      - mountPath: /etc/kubernetes/pki/etcd
        name: etcd-certs
    dnsPolicy: ClusterFirst
    hostNetwork: true
    nodeName: m3
    priorityClassName: system-node-critical
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      operator: Exists
    volumes:
    - hostPath:
        path: /etc/kubernetes/pki/etcd
        type: DirectoryOrCreate
      name: etcd-certs
    - hostPath:
        path: /var/lib/etcd
        type: DirectoryOrCreate
      name: etcd-data
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:10Z'
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:08Z'
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-27T04:44:48Z'
      message: 'containers with unready status: [etcd]'
      reason: ContainersNotReady
      status: 'False'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-27T04:44:48Z'
      message: 'containers with unready status: [etcd]'
      reason: ContainersNotReady
      status: 'False'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-10-28T05:18:08Z'
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://520458b387851b55935350fe31b3c8b78d2ff1adddfaf1231b78215ab5046756
      image: registry.k8s.io/etcd:3.5.21-0
      imageID: registry.k8s.io/etcd@sha256:ba5e0687fd9c038436ecb03cfd45e53b516412012c8e32961b70270ed70c5de4
      lastState:
        terminated:
          exitCode: 2
          finishedAt: '2026-12-27T05:16:27Z'
          reason: Error
          startedAt: '2026-12-27T05:12:18Z'
      name: etcd
      ready: false
      restartCount: 7
      started: true
      state:
        running:
          startedAt: '2026-12-27T05:16:28Z'
    hostIP: 10.0.1.23
    phase: Running
    podIP: 10.0.1.23
    podIPs:
    - ip: 10.0.1.23
    qosClass: Burstable
    startTime: '2026-10-28T05:18:08Z'
- apiVersion: v1
  count: 200
  eventTime: null
  firstTimestamp: '2026-12-27T04:44:48Z'
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{etcd}
    kind: Pod
    name: etcd-m3
    namespace: kube-system
    uid: 0d6a61f4-a866-4075-a7be-de4ab270a749
  kind: Event
  lastTimestamp: '2026-12-27T05:18:03Z'
  message: 'Readiness probe failed: HTTP probe failed with statuscode: 503'
  metadata:
    creationTimestamp: '2026-12-27T04:44:48Z'
    name: etcd-m3.189107f06c899e1e
    namespace: kube-system
    resourceVersion: '753786'
    uid: 6d2e229b-4c65-447d-a658-4740bba8f2e1
  reason: Unhealthy
  reportingComponent: kubelet
  reportingInstance: ''
  source:
    component: kubelet
  type: Warning
kind: List
metadata:
  resourceVersion: ''
