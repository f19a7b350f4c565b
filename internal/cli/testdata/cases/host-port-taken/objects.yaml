apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-27T04:22:24Z'
    labels: {app: stateless-etcd, pod-template-hash: 5b7f955c7c}
    name: stateless-etcd-5b7f955c7c-f6nhv
    namespace: kube-system
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: ReplicaSet, name: stateless-etcd-5b7f955c7c, uid: 6c4308e0-9f72-4818-ad98-c4c1fc1af300}
    uid: 7472f2e1-f02f-45c5-ae1a-ad07641fdd26
  spec:
    containers:
    - args: ['--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://0.0.0.0:2379']
      command: [/usr/local/bin/etcd]
      image: quay.io/coreos/etcd:v3.4.7
      name: etcd
    hostNetwork: true
    nodeName: k8s1
    restartPolicy: Always
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - {lastTransitionTime: '2026-12-27T04:22:26Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-12-27T04:22:24Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-12-27T04:22:24Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: Ready}
    - {lastTransitionTime: '2026-12-27T04:22:24Z', message: 'containers with unready status: [etcd]', reason: ContainersNotReady, status: 'False', type: ContainersReady}
    - {lastTransitionTime: '2026-12-27T04:22:24Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.4.7
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-12-27T04:47:24Z', reason: Error, startedAt: '2026-12-27T04:47:23Z'}
      name: etcd
      ready: false
      restartCount: 9
      started: false
      state:
        waiting: {message: back-off 5m0s restarting failed container=etcd pod=stateless-etcd-5b7f955c7c-f6nhv_kube-system(7472f2e1-f02f-45c5-ae1a-ad07641fdd26),
          reason: CrashLoopBackOff}
    phase: Running
    startTime: '2026-12-27T04:22:24Z'
- apiVersion: v1
  count: 126
  firstTimestamp: '2026-12-27T04:24:04Z'
  involvedObject: {apiVersion: v1, fieldPath: 'spec.containers{etcd}', kind: Pod, name: stateless-etcd-5b7f955c7c-f6nhv, namespace: kube-system, uid: 7472f2e1-f02f-45c5-ae1a-ad07641fdd26}
  kind: Event
  lastTimestamp: '2026-12-27T04:48:34Z'
  message: Back-off restarting failed container etcd in pod stateless-etcd-5b7f955c7c-f6nhv_kube-system(7472f2e1-f02f-45c5-ae1a-ad07641fdd26)
  metadata: {creationTimestamp: '2026-12-27T04:24:04Z', name: stateless-etcd-5b7f955c7c-f6nhv.18b9ac575c0dbd2a, namespace: kube-system, uid: fce3a529-1406-480a-b529-3aac589a7ab4}
  reason: BackOff
  type: Warning
kind: List
