apiVersion: v1
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    creationTimestamp: '2026-12-24T04:49:04Z'
    generation: 1
    labels: {app: catalog-apiserver}
    name: catalog-apiserver
    namespace: catalog
    uid: a59c10c3-e8cb-42f6-a9f4-26c08b5cc0f0
  spec:
    replicas: 1
    selector:
      matchLabels: {app: catalog-apiserver}
    strategy: {type: RollingUpdate}
    template:
      metadata:
        labels: {app: catalog-apiserver}
      spec:
        containers:
        - args: [apiserver, --etcd-servers, 'http://localhost:2379']
          image: quay.io/kubernetes-service-catalog/service-catalog:v0.2.2
          name: apiserver
        - command: [/usr/local/bin/etcd, --listen-client-urls, 'http://0.0.0.0:2379', --advertise-client-urls, 'http://localhost:2379']
          env:
          - {name: ETCD_DATA_DIR, value: /etcd-data-dir}
          image: quay.io/coreos/etcd:latest
          name: etcd
          readinessProbe:
            failureThreshold: 5
            httpGet: {path: /health, port: 2379, scheme: HTTP}
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            limits: {cpu: 100m, memory: 40Mi}
            requests: {cpu: 100m, memory: 30Mi}
          volumeMounts:
          - {mountPath: /etcd-data-dir, name: etcd-data-dir}
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
        volumes:
        - emptyDir: {}
          name: etcd-data-dir
  status: {observedGeneration: 1, replicas: 1, unavailableReplicas: 1, updatedReplicas: 1}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    creationTimestamp: '2026-12-24T04:49:04Z'
    labels: {app: catalog-apiserver, pod-template-hash: 5b7f955c7c}
    name: catalog-apiserver-5b7f955c7c
    namespace: catalog
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: Deployment, name: catalog-apiserver, uid: a59c10c3-e8cb-42f6-a9f4-26c08b5cc0f0}
    uid: 483e50a3-d7dc-4bad-a693-110589fef2c1
  spec:
    replicas: 1
    selector:
      matchLabels: {app: catalog-apiserver, pod-template-hash: 5b7f955c7c}
    template:
      metadata:
        labels: {app: catalog-apiserver, pod-template-hash: 5b7f955c7c}
      spec:
        containers:
        - args: [apiserver, --etcd-servers, 'http://localhost:2379']
          image: quay.io/kubernetes-service-catalog/service-catalog:v0.2.2
          name: apiserver
        - command: [/usr/local/bin/etcd, --listen-client-urls, 'http://0.0.0.0:2379', --advertise-client-urls, 'http://localhost:2379']
          env:
          - {name: ETCD_DATA_DIR, value: /etcd-data-dir}
          image: quay.io/coreos/etcd:latest
          name: etcd
          readinessProbe:
            failureThreshold: 5
            httpGet: {path: /health, port: 2379, scheme: HTTP}
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            limits: {cpu: 100m, memory: 40Mi}
            requests: {cpu: 100m, memory: 30Mi}
          volumeMounts:
          - {mountPath: /etcd-data-dir, name: etcd-data-dir}
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
        volumes:
        - emptyDir: {}
          name: etcd-data-dir
  status: {replicas: 1}
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-06-10T04:49:04Z'
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: worker-1, kubernetes.io/os: linux}
    name: worker-1
    uid: 115a8a8c-eb51-480a-b81d-42ecfe957c8e
  spec: {}
  status:
    addresses:
    - {address: 10.0.1.21, type: InternalIP}
    - {address: worker-1, type: Hostname}
    capacity: {cpu: '8', memory: 32863220Ki, pods: '110'}
    conditions:
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient memory available, reason: KubeletHasSufficientMemory,
      status: 'False', type: MemoryPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has no disk pressure, reason: KubeletHasNoDiskPressure,
      status: 'False', type: DiskPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet has sufficient PID available, reason: KubeletHasSufficientPID,
      status: 'False', type: PIDPressure}
    - {lastHeartbeatTime: '2026-12-27T04:48:24Z', lastTransitionTime: '2026-09-18T04:49:04Z', message: kubelet is posting ready status, reason: KubeletReady,
      status: 'True', type: Ready}
    nodeInfo: {architecture: amd64, containerRuntimeVersion: 'containerd://1.7.27', kubeletVersion: v1.32.4, operatingSystem: linux}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-24T04:49:04Z'
    labels: {app: catalog-apiserver, pod-template-hash: 5b7f955c7c}
    name: catalog-apiserver-5b7f955c7c-f6nhv
    namespace: catalog
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: ReplicaSet, name: catalog-apiserver-5b7f955c7c, uid: 483e50a3-d7dc-4bad-a693-110589fef2c1}
    uid: 4731996a-1c94-4115-9908-1562c191ca3d
  spec:
    containers:
    - args: [apiserver, --etcd-servers, 'http://localhost:2379']
      image: quay.io/kubernetes-service-catalog/service-catalog:v0.2.2
      name: apiserver
    - command: [/usr/local/bin/etcd, --listen-client-urls, 'http://0.0.0.0:2379', --advertise-client-urls, 'http://localhost:2379']
      env:
      - {name: ETCD_DATA_DIR, value: /etcd-data-dir}
      image: quay.io/coreos/etcd:latest
      name: etcd
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /health, port: 2379, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      resources:
        limits: {cpu: 100m, memory: 40Mi}
        requests: {cpu: 100m, memory: 30Mi}
      volumeMounts:
      - {mountPath: /etcd-data-dir, name: etcd-data-dir}
    nodeName: worker-1
    restartPolicy: Always
    terminationGracePeriodSeconds: 30
    volumes:
    - emptyDir: {}
      name: etcd-data-dir
  status:
    conditions:
    - {lastTransitionTime: '2026-12-24T04:49:06Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-24T04:49:04Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T01:49:04Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T01:49:04Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-24T04:49:04Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/kubernetes-service-catalog/service-catalog:v0.2.2
      name: apiserver
      ready: true
      restartCount: 0
      started: true
      state:
        running: {startedAt: '2026-12-24T04:49:08Z'}
    - image: quay.io/coreos/etcd:latest
      lastState:
        terminated: {exitCode: 137, finishedAt: '2026-12-27T04:47:24Z', reason: OOMKilled, startedAt: '2026-12-27T04:47:18Z'}
      name: etcd
      ready: false
      restartCount: 40
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=catalog-apiserver-5b7f955c7c-f6nhv_catalog(4731996a-1c94-4115-9908-1562c191ca3d),
          reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-24T04:49:04Z'
- apiVersion: v1
  count: 560
  firstTimestamp: '2026-12-27T04:24:04Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: catalog-apiserver-5b7f955c7c-f6nhv, namespace: catalog, uid: 4731996a-1c94-4115-9908-1562c191ca3d}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: Back-off restarting failed container etcd in pod catalog-apiserver-5b7f955c7c-f6nhv_catalog(4731996a-1c94-4115-9908-1562c191ca3d)
  metadata: {creationTimestamp: '2026-12-27T04:24:04Z', name: catalog-apiserver-5b7f955c7c-f6nhv.18479e7dddeb5276, namespace: catalog, uid: 5c02cca0-61a0-458d-9948-700c00331d89}
  reason: BackOff
  type: Warning
kind: List
