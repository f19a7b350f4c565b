# For operators. This role permits the types of EtcdMemberTask that lose no data. Upgrades are limited to the repository of the current etcd
# image. The role is not aggregated to a built-in role. Bind the role in the clusters' namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-operator-restricted
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [get, list, watch, create, patch, update, delete]
# The types of tasks, which the policies in config/admission require as verbs.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [rollPods, rollVolumes, archive, defragment, moveLeader, snapshot, upgrade, replace]
# For "snapshot --to backup".
- apiGroups: [druid.gardener.cloud]
  resources: [etcdopstasks]
  verbs: [create]
# To see the cluster that a task changes.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers, etcds, etcdopstasks]
  verbs: [get, list, watch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list]
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims]
  verbs: [get, list]
# To plan tasks, which also requires etcdmember-live. StorageClasses are not namespaced, so a RoleBinding does not permit reading them. A
# plan of roll-volumes reports the missing permission.
- apiGroups: [""]
  resources: [limitranges, resourcequotas]
  verbs: [list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get, list]
