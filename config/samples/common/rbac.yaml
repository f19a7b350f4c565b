# The identity of this cluster's agents. Their permissions are in config/rbac/agent.yaml.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: main-agent
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: main-agent
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: etcdmember-agent
subjects:
- kind: ServiceAccount
  name: main-agent
