# For users whose commands query the members. Bind this role with a RoleBinding in the clusters' namespace. The role is not aggregated
# to view, because a port-forward reaches every port of every pod in the namespace, and RBAC cannot restrict that.
#
# Client certificates for etcd are in Secrets. They give full access to etcd, so grant them by name, in a Role with resourceNames: see
# docs/reference/permissions.md. The alternative is files with --cacert, --cert and --key.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-live
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
# To find the members.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers, etcdmembertasks, etcds, etcdopstasks]
  verbs: [get, list]
# To find the clusters of etcd-io/etcd-operator, and their sizes.
- apiGroups: [operator.etcd.io]
  resources: [etcdclusters]
  verbs: [get, list]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list]
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims]
  verbs: [get, list]
# To report late snapshots, blocked evictions, and why a pod does not start.
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [get, list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
# To report a missing peer Service.
- apiGroups: [""]
  resources: [services]
  verbs: [get, list]
# To connect to the members. A websocket requires get, and since Kubernetes 1.35 also create. SPDY requires create.
- apiGroups: [""]
  resources: [pods/portforward]
  verbs: [get, create]
