apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: etcdmember-controller
  labels:
    app.kubernetes.io/name: etcdmember-controller
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: etcdmember-controller
  podMetricsEndpoints:
  - port: metrics
    interval: 30s
    # Keep the exported label namespace, which names the etcd cluster's namespace instead of the controller's.
    honorLabels: true
