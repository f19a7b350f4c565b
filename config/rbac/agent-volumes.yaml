# This optional role lets an agent publish the volume's ID in the storage system (status.volume.volumeHandle). PersistentVolumes are not
# namespaced, so the role requires a ClusterRoleBinding for each ServiceAccount, and permits reading all PersistentVolumes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-agent-volumes
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get]
