# If NetworkPolicies isolate the pods of a restore, the task supplies a NetworkPolicy that lets the pods connect to each other. RBAC cannot
# restrict the controller to these NetworkPolicies. Without this admission policy, the controller could expose or isolate any pod.
#
# The policy applies to clients that have the verb supply on networkpolicies but not update, as in ClusterRole
# etcdmember-controller-restore.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-networks
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [networking.k8s.io]
      apiVersions: ["*"]
      operations: [CREATE, DELETE]
      resources: [networkpolicies]
  matchConditions:
  - name: is-restricted
    expression: >-
      authorizer.group('networking.k8s.io').resource('networkpolicies').namespace(request.namespace).check('supply').allowed() &&
      !authorizer.group('networking.k8s.io').resource('networkpolicies').namespace(request.namespace).check('update').allowed()
  variables:
  - name: spec
    expression: "dyn(object == null ? oldObject : object).spec"
  - name: peers
    expression: variables.spec.?ingress.orValue([]).map(r, r.?from.orValue([])) + variables.spec.?egress.orValue([]).map(r, r.?to.orValue([]))
  validations:
  - expression: >-
      variables.spec.?podSelector.?matchLabels[?'etcdmember.github.io/restore-of'].hasValue() &&
      variables.peers.all(peers, peers.size() > 0 && peers.all(p,
      !has(p.namespaceSelector) && p.?podSelector.?matchLabels[?'etcdmember.github.io/restore-of'].hasValue()))
    reason: Forbidden
    message: >-
      the verb supply on networkpolicies permits creating and deleting only NetworkPolicies between the pods of restores. Other NetworkPolicies require the verb update
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-networks
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-networks
  validationActions: [Deny, Audit]
