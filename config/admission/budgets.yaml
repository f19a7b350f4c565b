# If the members have no PodDisruptionBudget (PDB), a task supplies one while the task runs. RBAC cannot restrict the controller to these
# PDBs. Without this policy, the controller could delete the PDB of any workload, or block drains with a new PDB.
#
# The policy applies to clients that have the verb supply on poddisruptionbudgets but not update, as in ClusterRole etcdmember-controller.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-budgets
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [policy]
      apiVersions: ["*"]
      operations: [CREATE, DELETE]
      resources: [poddisruptionbudgets]
  matchConditions:
  - name: is-restricted
    expression: >-
      authorizer.group('policy').resource('poddisruptionbudgets').namespace(request.namespace).check('supply').allowed() &&
      !authorizer.group('policy').resource('poddisruptionbudgets').namespace(request.namespace).check('update').allowed()
  validations:
  - expression: >-
      (object == null ? oldObject : object).metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'EtcdMemberTask') &&
      (object == null || string(dyn(object.spec).?maxUnavailable.orValue(0)) == '1')
    reason: Forbidden
    message: >-
      the verb supply on poddisruptionbudgets permits creating and deleting only PodDisruptionBudgets that an EtcdMemberTask owns, with maxUnavailable: 1.
      Other PodDisruptionBudgets require the verb update
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-budgets
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-budgets
  validationActions: [Deny, Audit]
