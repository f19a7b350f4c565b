# For the few users who restore and bootstrap clusters. This role permits EtcdMemberTasks of type restore, "kubectl etcdmember adopt
# --bootstrap", and actions on single members (spec.action). Each of these operations is destructive if used on the wrong cluster. The role
# is not aggregated to a built-in role. Bind the role in the clusters' namespace, together with etcdmember-admin. A restore can run any
# image, and read any PVC in the namespace, and the archives of an earlier namespace of that name. Actions that run a task also require
# etcdmember-operator-restricted.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-restorer
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [get, list, watch, create, patch, update, delete]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [get, list, watch, patch, update]
# Verbs that the policies in config/admission require.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [restore, anyImage, anyClaim]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [bootstrap, act]
# Bootstrap records, which prevent a second bootstrap.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, create, patch]
# To refuse a bootstrap if a PVC might contain the data of an existing cluster.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get]
