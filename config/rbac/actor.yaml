# For users and CI jobs that request actions of members with "kubectl etcdmember act". The role works with a pod's token, and does not permit
# accepting a volume. The action Hold stops a member, so this role can stop a whole cluster. The actions Archive, Defragment and RollVolume
# also require the verb of their task, as in etcdmember-operator-restricted. The role is not aggregated to a built-in role. Bind the role in
# the clusters' namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-actor
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
# The policies in config/admission require the verb setAction.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [get, list, watch, patch, setAction]
# To report an action's task, and to check whether a Hold keeps the quorum.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks, etcds, etcdopstasks]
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
