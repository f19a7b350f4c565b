# Where NetworkPolicies isolate the pods of a restore, the task supplies one that lets them connect to each other. RBAC can't restrict the
# controller to those: it could open or isolate any pod.
#
# It applies to clients with the verb supply on networkpolicies but without update, as ClusterRole etcdmember-controller-restore grants them.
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
      the verb supply on networkpolicies permits to create and delete only policies between the pods of restores; others require the verb update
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
