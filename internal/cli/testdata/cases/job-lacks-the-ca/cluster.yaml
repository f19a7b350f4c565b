apiVersion: apps/v1
kind: StatefulSet
metadata: {name: main, namespace: shop, creationTimestamp: "2027-01-01T10:00:00Z"}
spec:
  replicas: 1
  template: {spec: {containers: [{name: etcd, image: "etcd:v3.6.1"}]}}
status: {replicas: 1, readyReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: main-0, namespace: shop, creationTimestamp: "2027-01-01T10:00:00Z"}
spec:
  nodeName: node-a
  containers: [{name: etcd, image: "etcd:v3.6.1", readinessProbe: {httpGet: {path: /readyz, port: 2381}}}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-main-0}}]
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T10:00:10Z"}]
  containerStatuses: [{name: etcd, ready: true, state: {running: {startedAt: "2027-01-01T10:00:05Z"}}}]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: node-a, namespace: kube-node-lease}
spec: {renewTime: "2027-01-08T10:00:00.000000Z"}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: main-backup, namespace: shop, creationTimestamp: "2027-01-01T10:00:00Z"}
spec:
  schedule: "0 * * * *"
  jobTemplate: {spec: {template: {spec: {containers: [{name: save, image: "etcd:v3.6.1"}]}}}}
status: {lastSuccessfulTime: "2027-01-07T10:00:05Z"}
