# The Lease edmt-KIND-CLUSTER is a lock that lets one task at a time work on a cluster. Only the controller, which has the verb control on
# etcdmembertasks, can write this Lease. Agents can patch Leases in their namespace, so they could otherwise take or keep the lock during a
# roll.
#
# Like the controller, the policy identifies the Lease by name. Node Leases are not affected.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-task-lock
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-node-lease]}
    resourceRules:
    - apiGroups: [coordination.k8s.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [leases]
  matchConditions:
  - name: is-a-task-lock
    expression: "(object == null ? oldObject : object).metadata.?name.orValue('').startsWith('edmt-')"
  variables:
  - name: pod
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('')
  - name: rights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembertasks').namespace(request.namespace)
  - name: wildcard
    expression: variables.pod != '' && variables.rights.check('*').allowed() && !authorizer.group('*').resource('*').check('*').allowed()
  # The controller that empties a deleted namespace does not have this verb.
  - name: cleared
    expression: request.operation == 'DELETE' && has(namespaceObject.metadata.deletionTimestamp)
  validations:
  - expression: "variables.cleared || !variables.wildcard && variables.rights.check('control').allowed()"
    reason: Forbidden
    message: to write or delete the Lease that locks a cluster for an EtcdMemberTask requires the verb control on etcdmembertasks.druid.gardener.cloud by name, which the controller has
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-task-lock
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-task-lock
  validationActions: [Deny, Audit]
