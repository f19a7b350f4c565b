# For the few users who restore and bootstrap clusters: EtcdMemberTasks of type restore, "kubectl etcdmember adopt --bootstrap", and actions
# of single members (spec.action). Each can destroy a cluster if it is used on the wrong one. It is not part of a built-in role: bind it in
# the clusters' namespace, together with etcdmember-admin. A restore may run any image, and read any claim of the namespace. The actions
# Archive and Defragment also require etcdmember-operator-restricted.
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
# To refuse a bootstrap if a claim may hold data of an existing cluster.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get]
