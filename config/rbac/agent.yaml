# For agents. Bind this role to the agents' ServiceAccount in the cluster's namespace, as config/samples does. An agent cannot create
# objects.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-agent
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
# To read the agent's EtcdMember, and to watch the spec for changes.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [list, watch]
# To publish the status.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers/status]
  verbs: [patch]
# To renew the heartbeat.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [patch]
# To find the PVC that contains the member's data.
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims]
  verbs: [get]
# To read the bootstrap record before using the permit.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get]
