# For an operator that runs pkg/controller/members, or the controller with the option MembersOnly: see docs/look-up/embedding.md. Bind it with a
# ClusterRoleBinding. It permits no change of a pod, a volume or a workload.
# Members with TLS also take the right to read their client Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-members-only
rules:
# The last three verbs are for the policies in config/admission.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [get, list, watch, create, patch, delete, adopt, control, observe]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers/status]
  verbs: [patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [druid.gardener.cloud]
  resources: [etcds]
  verbs: [get, list, watch]
- apiGroups: [druid.gardener.cloud]
  resources: [etcds/finalizers]
  verbs: [update]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims]
  verbs: [get, list]
# The log of etcd-druid's backup sidecar says how a member's data was validated and restored.
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
# The record of where the controller runs. For StatefulSets that etcd-druid does not manage, leave out the name: they have bootstrap records.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [etcdmember-embedded]
  verbs: [get, create, patch]
- apiGroups: ["", events.k8s.io]
  resources: [events]
  verbs: [create, patch]
