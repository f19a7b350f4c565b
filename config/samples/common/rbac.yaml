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
---
# The controller needs the client certificate to query the members, for example for the actions Archive and RollVolume. The certificate gives
# full access to etcd's data. If you have installed the controller in another namespace, change the subject.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcdmember-controller-main-client-tls
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [main-client-tls]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcdmember-controller-main-client-tls
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcdmember-controller-main-client-tls
subjects:
- kind: ServiceAccount
  name: etcdmember-controller
  namespace: etcdmember-system
