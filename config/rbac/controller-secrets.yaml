# For the controller, in environments where Secrets change their names, such as a Gardener seed. There, a grant by name would stop working
# at the next rotation. RBAC cannot select Secrets by label or prefix, so this role permits reading any Secret whose name is known. The role
# is not bound by default. 'kubectl etcdmember install --read-secrets' and '--profile gardener' bind the role for all namespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcdmember-controller-secrets
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
