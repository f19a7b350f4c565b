apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-07T04:49:04Z'
    generateName: etcd-
    labels: {app: etcd, apps.kubernetes.io/pod-index: '0', controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-0}
    name: etcd-0
    namespace: store
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: e3df7f4d-20a3-4d36-b98d-c7d13931c39e}
    uid: 7a43f301-4be2-49bc-a5fb-1f10b910e55d
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).etcd.store.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd.store.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd.store.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.store.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.store.svc.cluster.local:2380']
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-0
    nodeName: worker-1
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-0}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-07T04:49:06Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T01:49:04Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T01:49:04Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState:
        terminated: {exitCode: 2, finishedAt: '2026-12-27T04:47:24Z', reason: Error, startedAt: '2026-12-27T04:47:23Z'}
      name: etcd
      ready: false
      restartCount: 30
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=etcd-0_store(7a43f301-4be2-49bc-a5fb-1f10b910e55d), reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-07T04:49:04Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-07T04:49:04Z'
    generateName: etcd-
    labels: {app: etcd, apps.kubernetes.io/pod-index: '1', controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-1}
    name: etcd-1
    namespace: store
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: e3df7f4d-20a3-4d36-b98d-c7d13931c39e}
    uid: 314b86f0-a6fe-4140-8682-ab319cbe3df0
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).etcd.store.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd.store.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd.store.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.store.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.store.svc.cluster.local:2380']
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-1
    nodeName: worker-2
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-1}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-07T04:49:06Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T01:49:04Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T01:49:04Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState:
        terminated: {exitCode: 2, finishedAt: '2026-12-27T04:47:24Z', reason: Error, startedAt: '2026-12-27T04:47:23Z'}
      name: etcd
      ready: false
      restartCount: 30
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=etcd-1_store(314b86f0-a6fe-4140-8682-ab319cbe3df0), reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-07T04:49:04Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-07T04:49:04Z'
    generateName: etcd-
    labels: {app: etcd, apps.kubernetes.io/pod-index: '2', controller-revision-hash: etcd-c38cbd92f, statefulset.kubernetes.io/pod-name: etcd-2}
    name: etcd-2
    namespace: store
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: etcd, uid: e3df7f4d-20a3-4d36-b98d-c7d13931c39e}
    uid: 331b7931-88b8-46ac-a326-39416d0de6ba
  spec:
    containers:
    - command: [etcd, --name=$(POD_NAME), --data-dir=/var/run/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381', '--advertise-client-urls=http://$(POD_NAME).etcd.store.svc.cluster.local:2379', '--initial-advertise-peer-urls=http://$(POD_NAME).etcd.store.svc.cluster.local:2380',
        --initial-cluster-state=new, '--initial-cluster=etcd-0=http://etcd-0.etcd.store.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.store.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.store.svc.cluster.local:2380']
      env:
      - name: POD_NAME
        valueFrom:
          fieldRef: {apiVersion: v1, fieldPath: metadata.name}
      image: quay.io/coreos/etcd:v3.5.21
      name: etcd
      ports:
      - {containerPort: 2379, name: client}
      - {containerPort: 2380, name: peer}
      readinessProbe:
        failureThreshold: 5
        httpGet: {path: /health, port: 2381, scheme: HTTP}
        periodSeconds: 10
        timeoutSeconds: 5
      volumeMounts:
      - {mountPath: /var/run/etcd, name: data}
    hostname: etcd-2
    nodeName: worker-3
    restartPolicy: Always
    subdomain: etcd
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-etcd-2}
  status:
    conditions:
    - {lastTransitionTime: '2026-12-07T04:49:06Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T01:49:04Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T01:49:04Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-07T04:49:04Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.5.21
      lastState:
        terminated: {exitCode: 2, finishedAt: '2026-12-27T04:47:24Z', reason: Error, startedAt: '2026-12-27T04:47:23Z'}
      name: etcd
      ready: false
      restartCount: 30
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=etcd-2_store(331b7931-88b8-46ac-a326-39416d0de6ba), reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-07T04:49:04Z'
- apiVersion: v1
  count: 420
  firstTimestamp: '2026-12-27T04:24:04Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-0, namespace: store, uid: 7a43f301-4be2-49bc-a5fb-1f10b910e55d}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: Back-off restarting failed container etcd in pod etcd-0_store(7a43f301-4be2-49bc-a5fb-1f10b910e55d)
  metadata: {creationTimestamp: '2026-12-27T04:24:04Z', name: etcd-0.18866d35ba3c1bf9, namespace: store, uid: 92ca6f96-b17f-4dfe-a1b7-4268e783ce36}
  reason: BackOff
  type: Warning
- apiVersion: v1
  count: 420
  firstTimestamp: '2026-12-27T04:24:04Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-1, namespace: store, uid: 314b86f0-a6fe-4140-8682-ab319cbe3df0}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: Back-off restarting failed container etcd in pod etcd-1_store(314b86f0-a6fe-4140-8682-ab319cbe3df0)
  metadata: {creationTimestamp: '2026-12-27T04:24:04Z', name: etcd-1.186cd9eb4f34bd56, namespace: store, uid: a6b0d8bb-fecd-4120-a128-8a5e17ea5d10}
  reason: BackOff
  type: Warning
- apiVersion: v1
  count: 420
  firstTimestamp: '2026-12-27T04:24:04Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: etcd-2, namespace: store, uid: 331b7931-88b8-46ac-a326-39416d0de6ba}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: Back-off restarting failed container etcd in pod etcd-2_store(331b7931-88b8-46ac-a326-39416d0de6ba)
  metadata: {creationTimestamp: '2026-12-27T04:24:04Z', name: etcd-2.186d505e90a8534f, namespace: store, uid: 3759afbf-45b6-4099-b987-843370c1fd38}
  reason: BackOff
  type: Warning
kind: List
