# For tasks that restore clusters or copy volumes, in addition to etcdmember-controller-volumes: to give a member's claim another volume, and to create
# the certificate by which the pods of a restore trust each other. PersistentVolumes require a ClusterRoleBinding. Without it such tasks report the
# missing right.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-controller-restore
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [""]
  resources: [persistentvolumes]
  # Policy etcdmember-volumes (config/admission) restricts rebind to released volumes, and to claims in the same namespace.
  verbs: [get, patch, retain, rebind]
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
# To let those pods connect to each other where NetworkPolicies isolate them. With the verb supply, policy etcdmember-networks confines it to that.
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [list, create, delete, supply]
