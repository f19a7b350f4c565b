apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: null
  labels: {component: etcd, tier: control-plane}
  name: etcd
  namespace: kube-system
spec:
  containers:
  - command: [etcd, --name=cp1, --listen-peer-urls=https://10.0.0.1:2380]
    name: etcd
    image: registry.k8s.io/etcd:3.5.21-0
status: {}
---
apiVersion: druid.gardener.cloud/v1alpha1
kind: Etcd
metadata: {name: main, creationTimestamp: null}
spec: {replicas: 3, etcd: {}, backup: {store: {provider: S3}}}
status: {}
