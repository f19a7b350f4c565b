# For tasks that roll volumes. This role lets the controller retain a volume whose PVC is deleted, check whether a StorageClass allows
# expansion, and test new volumes in the correct zones. These resources are not namespaced, so the role requires a ClusterRoleBinding.
# Without the binding, such tasks wait and report the missing permission. Everything else works.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-controller-volumes
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [""]
  resources: [persistentvolumes]
  # Policy etcdmember-volumes (config/admission) restricts clients with the verb retain to the reclaim policy.
  verbs: [get, list, patch, retain]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses, volumeattributesclasses]
  verbs: [get]
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list]
