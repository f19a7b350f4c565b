# For the controller: bind it to its ServiceAccount with a ClusterRoleBinding, as config/controller does, or with RoleBindings in the
# namespaces of --namespaces. To connect to members with TLS the controller also needs a right to read Secrets: see docs/look-up/controller.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-controller
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [get, list, watch, create, patch, delete]
# Verbs that the policies in config/admission require by name, because a wildcard does not count for a pod's token.
# adopt: write EtcdMembers and heartbeat Leases; bootstrap: give bootstrap permits; act: request actions of members;
# control: write its own conditions; observe: publish for members without an agent.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [adopt, bootstrap, act, control, observe]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers/status]
  verbs: [patch]
# It carries tasks out, protects them with a finalizer, and deletes expired ones. control permits to write their status, and the Lease that
# locks a cluster. It creates tasks only for a defragmentation schedule, and for the actions Archive and Defragment.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [get, list, watch, create, patch, delete, control, defragment, archive]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks/status]
  verbs: [patch, update]
# The heartbeat Lease of each member, and the task lock of each cluster.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, update, patch, delete]
# Workloads. A task sets etcd-druid's annotations and the volume size on an Etcd, and recreates a StatefulSet.
- apiGroups: [druid.gardener.cloud]
  resources: [etcds]
  verbs: [get, list, watch, patch]
# To make an Etcd the owner of its EtcdMembers, if the API server uses OwnerReferencesPermissionEnforcement.
- apiGroups: [druid.gardener.cloud]
  resources: [etcds/finalizers]
  verbs: [update]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdopstasks]
  verbs: [get, list]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [apps]
  resources: [controllerrevisions]
  verbs: [list]
# Tasks replace pods and claims, and create temporary ones to test new volumes.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, create, delete]
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
# To copy a volume: hold the member with a finalizer, request the last pass, and replace its claim. Policy etcdmember-holds (config/admission) restricts
# clients with the verb hold to that. The log of the pod that copies has its progress; without this right only the progress is unknown.
# The observer reads in the log of etcd-druid's backup sidecar how a member's data was validated and restored.
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims]
  verbs: [patch, hold]
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, create, patch, delete]
# Tasks of type archive take snapshots of volumes, where Kubernetes has them.
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  verbs: [list, create]
# A task supplies a missing budget. With the verb supply, a policy in config/admission confines the controller to the budgets of tasks.
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list, create, delete, supply]
# To keep scheduled snapshots working when an Etcd's Secrets are renamed.
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [get, patch]
# To report why a test volume is not created.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
# To give its short-lived pods resources that the namespace admits.
- apiGroups: [""]
  resources: [limitranges]
  verbs: [list]
# Bootstrap records. It watches only their metadata, and no other ConfigMaps.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, patch]
- apiGroups: ["", events.k8s.io]
  resources: [events]
  verbs: [create, patch]
