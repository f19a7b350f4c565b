# For users of "kubectl etcdmember status" and "kubectl get etcdmembers". This role is aggregated to the built-in role view, and therefore
# to edit and admin. The built-in roles already permit reading pods, PVCs and StatefulSets. Leases contain the heartbeats of agents and of
# etcd-druid's backup sidecars.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-viewer
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers, etcdmembertasks, etcds, etcdopstasks]
  verbs: [get, list, watch]
# To find the clusters of etcd-io/etcd-operator, and their sizes.
- apiGroups: [operator.etcd.io]
  resources: [etcdclusters]
  verbs: [get, list]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch]
