apiVersion: v1
items:
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
      volume.kubernetes.io/selected-node: node2
      volume.kubernetes.io/storage-provisioner: lab.etcdmember.local/loop
    creationTimestamp: '2026-12-28T04:49:22Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: etcd
    name: data-etcd-0
    namespace: store
    resourceVersion: '7806'
    uid: 2e133552-7269-4fa4-a8c3-5f8982225e49
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 400Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-2e133552-7269-4fa4-a8c3-5f8982225e49
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 400Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:00:23Z'
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: 'False'
      type: Unused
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
    creationTimestamp: '2026-12-28T04:49:22Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: etcd
    name: data-etcd-1
    namespace: store
    resourceVersion: '7829'
    uid: 800e695e-fc5d-47c7-b1bc-9d8bd73f738c
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 400Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-800e695e-fc5d-47c7-b1bc-9d8bd73f738c
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 400Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:00:24Z'
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: 'False'
      type: Unused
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
    creationTimestamp: '2026-12-28T04:49:22Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: etcd
    name: data-etcd-2
    namespace: store
    resourceVersion: '7818'
    uid: a62df5b5-6886-423b-a60c-b22b7c99f132
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 400Mi
    storageClassName: lab-standard
    volumeMode: Filesystem
    volumeName: pvc-a62df5b5-6886-423b-a60c-b22b7c99f132
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 400Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:00:24Z'
      message: A pod is currently referencing this PVC
      reason: PodUsingPVC
      status: 'False'
      type: Unused
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T05:00:23Z'
    generateName: etcd-
    generation: 1
    labels:
      app: etcd
      apps.kubernetes.io/pod-index: '0'
      controller-revision-hash: etcd-5cf5dcf767
      statefulset.kubernetes.io/pod-name: etcd-0
      topology.kubernetes.io/zone: b
    name: etcd-0
    namespace: store
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd
      uid: 072d90dd-38a1-40b3-9d6c-1d5f614d676f
    resourceVersion: '8131'
    uid: 4c358d9c-5ec5-4d70-9638-dba6dff552b6
  spec:
    containers:
    - command:
      - /data/bin/etcd
      - --name=$(NAME)
      - --data-dir=/data/etcd
      - --quota-backend-bytes=8388608
      - --listen-client-urls=http://0.0.0.0:2379
      - --listen-peer-urls=http://0.0.0.0:2380
      - --advertise-client-urls=http://$(NAME).etcd:2379
      - --initial-advertise-peer-urls=http://$(NAME).etcd:2380
      - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
      env:
      - name: NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - containerPort: 2379
        name: client
        protocol: TCP
      - containerPort: 2380
        name: peer
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /readyz
          port: 2379
          scheme: HTTP
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 5
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-4flkk
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: etcd-0
    initContainers:
    - command:
      - sh
      - -c
      - until [ -f /data/bin/ok ]; do sleep 2; done
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imagePullPolicy: IfNotPresent
      name: wait
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-4flkk
        readOnly: true
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext:
      fsGroup: 1001
    serviceAccount: default
    serviceAccountName: default
    subdomain: etcd
    terminationGracePeriodSeconds: 5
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
    - name: data
      persistentVolumeClaim:
        claimName: data-etcd-0
    - name: kube-api-access-4flkk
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
      lastTransitionTime: '2026-12-28T05:00:29Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:00:59Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:01:15Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:01:15Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:00:23Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://b122d5133d7a213a4eab651fc5f880f5aac60890bc3f215f5fd7fc672aaab81b
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imageID: sha256:674e850aec233408fdeb850e43d73d61c0649c92f65f3364f323da084bba572c
      lastState: {}
      name: etcd
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:01:01Z'
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-4flkk
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.12
    initContainerStatuses:
    - containerID: containerd://d501377b1261927abfcae52193f5f500e0f2777ed87f69155c66c99c61eb99c1
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imageID: sha256:674e850aec233408fdeb850e43d73d61c0649c92f65f3364f323da084bba572c
      lastState: {}
      name: wait
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://d501377b1261927abfcae52193f5f500e0f2777ed87f69155c66c99c61eb99c1
          exitCode: 0
          finishedAt: '2026-12-28T05:00:56Z'
          reason: Completed
          startedAt: '2026-12-28T05:00:34Z'
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-4flkk
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.81
    qosClass: BestEffort
    removed-6f64dfb592:
    - ip: 10.77.0.81
    removed-db6d0816af:
    - ip: 10.78.0.12
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: '2026-12-28T05:00:24Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T05:00:24Z'
    generateName: etcd-
    generation: 1
    labels:
      app: etcd
      apps.kubernetes.io/pod-index: '1'
      controller-revision-hash: etcd-5cf5dcf767
      statefulset.kubernetes.io/pod-name: etcd-1
      topology.kubernetes.io/zone: c
    name: etcd-1
    namespace: store
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd
      uid: 072d90dd-38a1-40b3-9d6c-1d5f614d676f
    resourceVersion: '8205'
    uid: 22de94d8-82e1-4678-bf34-009c13aba79c
  spec:
    containers:
    - command:
      - /data/bin/etcd
      - --name=$(NAME)
      - --data-dir=/data/etcd
      - --quota-backend-bytes=8388608
      - --listen-client-urls=http://0.0.0.0:2379
      - --listen-peer-urls=http://0.0.0.0:2380
      - --advertise-client-urls=http://$(NAME).etcd:2379
      - --initial-advertise-peer-urls=http://$(NAME).etcd:2380
      - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
      env:
      - name: NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - containerPort: 2379
        name: client
        protocol: TCP
      - containerPort: 2380
        name: peer
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /readyz
          port: 2379
          scheme: HTTP
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 5
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-bzp8z
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: etcd-1
    initContainers:
    - command:
      - sh
      - -c
      - until [ -f /data/bin/ok ]; do sleep 2; done
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imagePullPolicy: IfNotPresent
      name: wait
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-bzp8z
        readOnly: true
    nodeName: node3
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext:
      fsGroup: 1001
    serviceAccount: default
    serviceAccountName: default
    subdomain: etcd
    terminationGracePeriodSeconds: 5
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
    - name: data
      persistentVolumeClaim:
        claimName: data-etcd-1
    - name: kube-api-access-bzp8z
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
      lastTransitionTime: '2026-12-28T05:00:59Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:01:12Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:01:15Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:01:15Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:00:25Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://ea4d77e9f1ce03f7793fae10ddf06b3e2cadca7801a79fa29d99f490f56bf849
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imageID: sha256:674e850aec233408fdeb850e43d73d61c0649c92f65f3364f323da084bba572c
      lastState: {}
      name: etcd
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:01:14Z'
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-bzp8z
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.13
    initContainerStatuses:
    - containerID: containerd://d65bd3f31e1d480b319853299627d059bcb6bcd9e84a2a3ec69f60b2ae620189
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imageID: sha256:674e850aec233408fdeb850e43d73d61c0649c92f65f3364f323da084bba572c
      lastState: {}
      name: wait
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://d65bd3f31e1d480b319853299627d059bcb6bcd9e84a2a3ec69f60b2ae620189
          exitCode: 0
          finishedAt: '2026-12-28T05:01:09Z'
          reason: Completed
          startedAt: '2026-12-28T05:01:01Z'
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-bzp8z
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.84
    qosClass: BestEffort
    removed-6f64dfb592:
    - ip: 10.77.0.84
    removed-db6d0816af:
    - ip: 10.78.0.13
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: '2026-12-28T05:00:25Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T05:00:24Z'
    generateName: etcd-
    generation: 1
    labels:
      app: etcd
      apps.kubernetes.io/pod-index: '2'
      controller-revision-hash: etcd-5cf5dcf767
      statefulset.kubernetes.io/pod-name: etcd-2
      topology.kubernetes.io/zone: a
    name: etcd-2
    namespace: store
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: etcd
      uid: 072d90dd-38a1-40b3-9d6c-1d5f614d676f
    resourceVersion: '8257'
    uid: 603fd6e0-ee39-48c6-87c7-136692fbd79d
  spec:
    containers:
    - command:
      - /data/bin/etcd
      - --name=$(NAME)
      - --data-dir=/data/etcd
      - --quota-backend-bytes=8388608
      - --listen-client-urls=http://0.0.0.0:2379
      - --listen-peer-urls=http://0.0.0.0:2380
      - --advertise-client-urls=http://$(NAME).etcd:2379
      - --initial-advertise-peer-urls=http://$(NAME).etcd:2380
      - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
      env:
      - name: NAME
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.name
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imagePullPolicy: IfNotPresent
      name: etcd
      ports:
      - containerPort: 2379
        name: client
        protocol: TCP
      - containerPort: 2380
        name: peer
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /readyz
          port: 2379
          scheme: HTTP
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 5
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-wkxr9
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: etcd-2
    initContainers:
    - command:
      - sh
      - -c
      - until [ -f /data/bin/ok ]; do sleep 2; done
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imagePullPolicy: IfNotPresent
      name: wait
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-wkxr9
        readOnly: true
    nodeName: node1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext:
      fsGroup: 1001
    serviceAccount: default
    serviceAccountName: default
    subdomain: etcd
    terminationGracePeriodSeconds: 5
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
    - name: data
      persistentVolumeClaim:
        claimName: data-etcd-2
    - name: kube-api-access-wkxr9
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
      lastTransitionTime: '2026-12-28T05:00:50Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:01:21Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:01:26Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:01:26Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T05:00:24Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://dc7e4fadbdc067131426f648fbeb836567f614ecdfd90c41bf5f8943831a63dc
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imageID: sha256:674e850aec233408fdeb850e43d73d61c0649c92f65f3364f323da084bba572c
      lastState: {}
      name: etcd
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T05:01:25Z'
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-wkxr9
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    initContainerStatuses:
    - containerID: containerd://75c64f20b7a491735c2e17c769d94c6b68e4a0b322377c463aae2711e1803d9c
      image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
      imageID: sha256:674e850aec233408fdeb850e43d73d61c0649c92f65f3364f323da084bba572c
      lastState: {}
      name: wait
      ready: true
      resources: {}
      restartCount: 0
      started: false
      state:
        terminated:
          containerID: containerd://75c64f20b7a491735c2e17c769d94c6b68e4a0b322377c463aae2711e1803d9c
          exitCode: 0
          finishedAt: '2026-12-28T05:01:20Z'
          reason: Completed
          startedAt: '2026-12-28T05:00:52Z'
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: removed-62141d0769
        name: kube-api-access-wkxr9
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.82
    qosClass: BestEffort
    removed-6f64dfb592:
    - ip: 10.77.0.82
    removed-db6d0816af:
    - ip: 10.78.0.11
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: '2026-12-28T05:00:24Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T04:49:00Z'
    generateName: etcdmember-controller-6c6c85bb96-
    generation: 1
    labels:
      app.kubernetes.io/name: etcdmember-controller
      app.kubernetes.io/part-of: kubectl-etcdmember
      pod-template-hash: 6c6c85bb96
      topology.kubernetes.io/zone: a
    name: etcdmember-controller-6c6c85bb96-m8l94
    namespace: etcdmember-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: etcdmember-controller-6c6c85bb96
      uid: 22e3668f-67ec-4510-b6fa-87e313fee309
    resourceVersion: '7552'
    uid: 351d1c20-d752-49b3-969f-e3ab563a0c14
  spec:
    containers:
    - args:
      - --leader-elect
      - --metrics-bind-address=:8080
      - --health-probe-bind-address=:8081
      - --agent-image=etcdmember.local/agent:dev
      env:
      - name: POD_UID
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.uid
      image: etcdmember.local/controller:dev
      imagePullPolicy: IfNotPresent
      livenessProbe:
        failureThreshold: 3
        httpGet:
          path: /healthz
          port: probes
          scheme: HTTP
        periodSeconds: 20
        successThreshold: 1
        timeoutSeconds: 5
      name: controller
      ports:
      - containerPort: 8080
        name: metrics
        protocol: TCP
      - containerPort: 8081
        name: probes
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /readyz
          port: probes
          scheme: HTTP
        periodSeconds: 5
        successThreshold: 1
        timeoutSeconds: 5
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 100m
          memory: 64Mi
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
        readOnlyRootFilesystem: true
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: removed-62141d0769
        name: kube-api-access-xr4d2
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: false
    nodeName: node1
    nodeSelector:
      kubernetes.io/os: linux
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext:
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    serviceAccount: etcdmember-controller
    serviceAccountName: etcdmember-controller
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
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app.kubernetes.io/name: etcdmember-controller
          app.kubernetes.io/part-of: kubectl-etcdmember
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
    - labelSelector:
        matchLabels:
          app.kubernetes.io/name: etcdmember-controller
          app.kubernetes.io/part-of: kubectl-etcdmember
      maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
    volumes:
    - name: kube-api-access-xr4d2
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
    allocatedResources:
      cpu: 100m
      memory: 64Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:49:00Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:49:00Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:59:46Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:59:46Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:49:00Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 100m
        memory: 64Mi
      containerID: containerd://045c714a2614cc3bf55c5a4c507ac7a56b1c6985011d53e9b38229796b555859
      image: etcdmember.local/controller:dev
      imageID: sha256:24afcea5f152182e0524729cb24e1b9be72271d57094b96b6c3039feedb0bebf
      lastState:
        terminated:
          containerID: containerd://c1f18e8ed9a347c46353b64e14905f43f9a715326025efb66749f4918e3f32c8
          exitCode: 1
          finishedAt: '2026-12-28T04:59:34Z'
          reason: Error
          startedAt: '2026-12-28T04:55:23Z'
      name: controller
      ready: true
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 100m
          memory: 64Mi
      restartCount: 2
      started: true
      state:
        running:
          startedAt: '2026-12-28T04:59:40Z'
      volumeMounts:
      - mountPath: removed-62141d0769
        name: kube-api-access-xr4d2
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.11
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.22
    qosClass: Burstable
    removed-6f64dfb592:
    - ip: 10.77.0.22
    removed-db6d0816af:
    - ip: 10.78.0.11
    resources:
      limits:
        memory: 512Mi
      requests:
        cpu: 100m
        memory: 64Mi
    startTime: '2026-12-28T04:49:00Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T04:51:05Z'
    generateName: etcd-druid-5d99c95df8-
    generation: 1
    labels:
      app.kubernetes.io/name: etcd-druid
      gardener.cloud/role: etcd-druid
      pod-template-hash: 5d99c95df8
      topology.kubernetes.io/zone: b
    name: etcd-druid-5d99c95df8-q6vrk
    namespace: shoot--d--druid
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: etcd-druid-5d99c95df8
      uid: dd736d1f-948d-4521-85f3-382961983363
    resourceVersion: '3948'
    uid: 5201a6be-77dd-42e8-b771-7dfcfbc0de88
  spec:
    containers:
    - args:
      - --config=/etc/etcd-druid/config/config.yaml
      image: etcdmember.local/etcd-druid:d
      imagePullPolicy: IfNotPresent
      name: etcd-druid
      resources:
        limits:
          cpu: '1'
          memory: 512Mi
        requests:
          cpu: 50m
          memory: 128Mi
      securityContext:
        allowPrivilegeEscalation: false
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /etc/webhook-server-tls
        name: tls
        readOnly: true
      - mountPath: /etc/etcd-druid/config
        name: operator-config
        readOnly: true
      - mountPath: removed-62141d0769
        name: kube-api-access-ctvmz
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: etcd-druid
    serviceAccountName: etcd-druid
    shareProcessNamespace: true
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
    - name: tls
      secret:
        defaultMode: 420
        secretName: etcd-druid-server-tls
    - configMap:
        defaultMode: 420
        name: etcd-druid-operator-config
      name: operator-config
    - name: kube-api-access-ctvmz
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
    allocatedResources:
      cpu: 50m
      memory: 128Mi
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:11Z'
      observedGeneration: 1
      status: 'True'
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:07Z'
      observedGeneration: 1
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:15Z'
      observedGeneration: 1
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:15Z'
      observedGeneration: 1
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T04:51:06Z'
      observedGeneration: 1
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - allocatedResources:
        cpu: 50m
        memory: 128Mi
      containerID: containerd://28a28bed69deff1258c40a15450b9b2eacae2971fc1b530744da7418e882ede4
      image: etcdmember.local/etcd-druid:d
      imageID: sha256:6b617ee3e0e74f818efc3ab67a408f1155487233b835ec6f2389e3feb58b3e70
      lastState: {}
      name: etcd-druid
      ready: true
      resources:
        limits:
          cpu: '1'
          memory: 512Mi
        requests:
          cpu: 50m
          memory: 128Mi
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-28T04:51:14Z'
      volumeMounts:
      - mountPath: /etc/webhook-server-tls
        name: tls
        readOnly: true
        recursiveReadOnly: Disabled
      - mountPath: /etc/etcd-druid/config
        name: operator-config
        readOnly: true
        recursiveReadOnly: Disabled
      - mountPath: removed-62141d0769
        name: kube-api-access-ctvmz
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 10.78.0.12
    observedGeneration: 1
    phase: Running
    podIP: 10.77.0.41
    qosClass: Burstable
    removed-6f64dfb592:
    - ip: 10.77.0.41
    removed-db6d0816af:
    - ip: 10.78.0.12
    resources:
      limits:
        cpu: '1'
        memory: 512Mi
      requests:
        cpu: 50m
        memory: 128Mi
    startTime: '2026-12-28T04:51:07Z'
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations: {}
    creationTimestamp: '2026-12-28T04:51:51Z'
    generation: 1
    name: etcd
    namespace: store
    resourceVersion: '8220'
    uid: 072d90dd-38a1-40b3-9d6c-1d5f614d676f
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: etcd
    serviceName: etcd
    template:
      metadata:
        labels:
          app: etcd
      spec:
        containers:
        - command:
          - /data/bin/etcd
          - --name=$(NAME)
          - --data-dir=/data/etcd
          - --quota-backend-bytes=8388608
          - --listen-client-urls=http://0.0.0.0:2379
          - --listen-peer-urls=http://0.0.0.0:2380
          - --advertise-client-urls=http://$(NAME).etcd:2379
          - --initial-advertise-peer-urls=http://$(NAME).etcd:2380
          - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
          env:
          - name: NAME
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: metadata.name
          image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
          imagePullPolicy: IfNotPresent
          name: etcd
          ports:
          - containerPort: 2379
            name: client
            protocol: TCP
          - containerPort: 2380
            name: peer
            protocol: TCP
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz
              port: 2379
              scheme: HTTP
            periodSeconds: 5
            successThreshold: 1
            timeoutSeconds: 5
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        initContainers:
        - command:
          - sh
          - -c
          - until [ -f /data/bin/ok ]; do sleep 2; done
          image: etcdmember.local/scripted/etcd:3.6.16-debian-12-r0
          imagePullPolicy: IfNotPresent
          name: wait
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext:
          fsGroup: 1001
        terminationGracePeriodSeconds: 5
    updateStrategy:
      rollingUpdate:
        maxUnavailable: 1
        partition: 0
      type: RollingUpdate
    volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 400Mi
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 3
    collisionCount: 0
    currentReplicas: 3
    currentRevision: etcd-5cf5dcf767
    observedGeneration: 1
    readyReplicas: 3
    replicas: 3
    updateRevision: etcd-5cf5dcf767
    updatedReplicas: 3
kind: List
