apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-31T09:40:00Z'
    labels:
      app: etcd
      etcd_cluster: ledger
      etcd_node: ledger-b7xq2
    name: ledger-b7xq2
    namespace: logs
    ownerReferences:
    - apiVersion: etcd.database.coreos.com/v1beta2
      controller: true
      kind: EtcdCluster
      name: ledger
      uid: 7c1e0000-0000-4000-8000-000000000001
    uid: 03b96f09-e021-4cf6-a7b1-fd927bbcffad
  spec:
    containers:
    - command:
      - /usr/local/bin/etcd
      - --data-dir=/var/etcd/data
      - --name=ledger-b7xq2
      - --initial-advertise-peer-urls=http://ledger-b7xq2.ledger.logs.svc:2380
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://ledger-b7xq2.ledger.logs.svc:2379
      - --initial-cluster=ledger-b7xq2=http://ledger-b7xq2.ledger.logs.svc:2380
      - --initial-cluster-state=new
      image: quay.io/coreos/etcd:v3.3.13
      name: etcd
      volumeMounts:
      - mountPath: /var/etcd
        name: etcd-data
    - image: istio/proxyv2:1.2.2
      name: istio-proxy
    hostname: ledger-b7xq2
    nodeName: node-0
    restartPolicy: Never
    subdomain: ledger
    volumes:
    - emptyDir: {}
      name: etcd-data
  status:
    conditions:
    - lastTransitionTime: '2026-12-31T09:40:00Z'
      status: 'False'
      type: Ready
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.3.13
      name: etcd
      ready: false
      restartCount: 0
      state:
        running:
          startedAt: '2026-12-31T09:40:00Z'
    - name: istio-proxy
      ready: true
      restartCount: 0
      state:
        running:
          startedAt: '2026-12-31T09:40:04Z'
    phase: Running
    startTime: '2026-12-31T09:40:00Z'
- apiVersion: v1
  kind: Node
  metadata:
    name: node-0
  status:
    conditions:
    - lastHeartbeatTime: '2026-12-31T09:43:00Z'
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-31T09:40:00Z'
    labels:
      app: etcd
      etcd_cluster: ledger
      etcd_node: ledger-m4kd9
    name: ledger-m4kd9
    namespace: logs
    ownerReferences:
    - apiVersion: etcd.database.coreos.com/v1beta2
      controller: true
      kind: EtcdCluster
      name: ledger
      uid: 7c1e0000-0000-4000-8000-000000000001
    uid: 87352983-dcd3-4a98-a5ca-fc5efc7baadb
  spec:
    containers:
    - command:
      - /usr/local/bin/etcd
      - --data-dir=/var/etcd/data
      - --name=ledger-m4kd9
      - --initial-advertise-peer-urls=http://ledger-m4kd9.ledger.logs.svc:2380
      - --listen-peer-urls=http://0.0.0.0:2380
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://ledger-m4kd9.ledger.logs.svc:2379
      - --initial-cluster=ledger-b7xq2=http://ledger-b7xq2.ledger.logs.svc:2380,ledger-m4kd9=http://ledger-m4kd9.ledger.logs.svc:2380
      - --initial-cluster-state=existing
      image: quay.io/coreos/etcd:v3.3.13
      name: etcd
      volumeMounts:
      - mountPath: /var/etcd
        name: etcd-data
    - image: istio/proxyv2:1.2.2
      name: istio-proxy
    hostname: ledger-m4kd9
    nodeName: node-1
    restartPolicy: Never
    subdomain: ledger
    volumes:
    - emptyDir: {}
      name: etcd-data
  status:
    conditions:
    - lastTransitionTime: '2026-12-31T09:40:00Z'
      status: 'False'
      type: Ready
    containerStatuses:
    - image: quay.io/coreos/etcd:v3.3.13
      name: etcd
      ready: false
      restartCount: 0
      state:
        terminated:
          exitCode: 1
          finishedAt: '2026-12-31T09:40:03Z'
          reason: Error
          startedAt: '2026-12-31T09:40:02Z'
    - name: istio-proxy
      ready: true
      restartCount: 0
      state:
        running:
          startedAt: '2026-12-31T09:40:04Z'
    phase: Running
    startTime: '2026-12-31T09:40:00Z'
- apiVersion: v1
  kind: Node
  metadata:
    name: node-1
  status:
    conditions:
    - lastHeartbeatTime: '2026-12-31T09:43:00Z'
      status: 'True'
      type: Ready
kind: List

