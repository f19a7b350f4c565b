# For the controller, where Secrets change their names, as on a Gardener seed: a grant by name would end with the next rotation. RBAC can't select
# Secrets by a label or a prefix, so this permits to read each one whose name is known. Nothing binds it unless you ask for that:
# 'kubectl etcdmember install --read-secrets' and '--profile gardener' do so for all namespaces.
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
