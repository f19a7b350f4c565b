# For a job that verifies backups by restoring them to a temporary volume. The role cannot restore a cluster, and cannot choose an image,
# or another PVC than that of the cluster's snapshot CronJob. The role is not aggregated to a built-in role. Bind the role in the clusters'
# namespace, together with the built-in role view.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-rehearser
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [get, list, watch, create, patch, rehearse]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [get, list, watch]
