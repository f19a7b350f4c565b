# For the few users who restore clusters from members, archives, backups or an uploaded file, with etcd's own image. Unlike
# etcdmember-restorer, this role does not permit choosing another image or PVC, bootstrapping, or changing ConfigMaps. The role is not
# aggregated to a built-in role. Bind the role in the clusters' namespace, together with the built-in role view.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-restorer-restricted
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembertasks]
  verbs: [get, list, watch, create, patch, update, delete, restore]
- apiGroups: [druid.gardener.cloud]
  resources: [etcdmembers]
  verbs: [get, list, watch]
