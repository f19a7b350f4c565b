# For users and pipelines that run "kubectl etcdmember adopt", which creates a cluster's EtcdMembers and heartbeat Leases, and deletes stale
# ones. This role is not aggregated to a built-in role, and does not permit writing a status or bootstrapping a cluster. For bootstrapping,
# see etcdmember-restorer.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-admin
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
# The policies in config/admission require the verb adopt from a pipeline that runs in a pod.
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [get, list, watch, create, patch, update, delete, adopt]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, patch, delete]
# The clusters to adopt.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list]
- apiGroups: [druid.gardener.cloud]
  resources: [etcds, etcdmembertasks]
  verbs: [get, list]
# EtcdMembers name their Etcd as owner, and block the Etcd's deletion. That requires this permission if the API server enforces owner
# permissions, as OpenShift does.
- apiGroups: [druid.gardener.cloud]
  resources: [etcds/finalizers]
  verbs: [update]
