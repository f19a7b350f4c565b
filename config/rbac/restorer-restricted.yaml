# For the few users who restore clusters from their members, archives, backups or an uploaded file, with etcd's own image. Unlike
# etcdmember-restorer it permits no other image or claim, no bootstrap, and no change of ConfigMaps. It is not part of a built-in role: bind it in
# the clusters' namespace, together with the built-in role view.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-restorer-restricted
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [get, list, watch, create, patch, update, delete, restore]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [get, list, watch]
