# For the controller. Bind this role to the controller's ServiceAccount with a ClusterRoleBinding, as config/controller does.
# 'install --namespaces' copies these rules to the role in config/limit instead. To connect to members that use TLS, the controller also needs
# permission to read Secrets. See docs/reference/controller.md.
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
# The controller runs tasks, protects them with a finalizer, and deletes expired tasks. The verb control permits writing a task's status and
# the Lease that locks a cluster. The controller creates tasks only for a defragmentation schedule, for a standing order to replace a
# lost member, and for the actions Archive, Defragment and RollVolume.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [get, list, watch, create, patch, delete, control, defragment, replace, archive, rollVolumes]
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
# Tasks replace pods and PVCs, and create temporary pods and PVCs to test new volumes.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, create, delete]
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
# To copy a volume, a task holds the member with a finalizer, requests the last pass, and replaces the PVC. Policy etcdmember-holds
# (config/admission) restricts clients with the verb hold to these changes. The task reads the progress from the log of the copying pod.
# Without permission to read logs, the copy works but shows no progress. The observer reads the log of etcd-druid's backup sidecar to learn
# how a member's data was validated and restored.
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims]
  verbs: [patch, hold]
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch, create, patch, delete]
# Tasks of type archive take snapshots of volumes, where Kubernetes has them. Tasks record on a snapshot which cluster has continued its data.
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  verbs: [get, list, create, patch]
# A restore checks whether an archive is older than its namespace, and may belong to an earlier tenant.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
# A task supplies a missing PodDisruptionBudget (PDB). Policy etcdmember-budgets restricts clients with the verb supply to the PDBs of
# tasks.
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list, create, delete, supply]
# To keep scheduled snapshots working when an Etcd's Secrets are renamed, and to tell the CronJob whose data differs.
# To record the newest scheduled snapshot, with which a restore compares its source.
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [get, patch]
# To report why a test volume is not created.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
# To choose requests and limits for short-lived pods that the namespace admits.
- apiGroups: [""]
  resources: [limitranges]
  verbs: [list]
# For bootstrap records. The controller watches only the metadata of these ConfigMaps, and watches no other ConfigMaps.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, patch]
- apiGroups: ["", events.k8s.io]
  resources: [events]
  verbs: [create, patch]
