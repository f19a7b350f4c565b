# The controller creates tasks by the annotation etcdmember.github.io/defrag-schedule, with its own rights. So to set or change it requires the verb
# that such a task does. A schedule that exists stays in force, and whoever may edit the workload may remove it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-schedules
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  # It sees all StatefulSets, which must stay writable.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [statefulsets]
    - apiGroups: [druid.gardener.cloud]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcds]
  matchConditions:
  - name: sets-a-schedule
    expression: >-
      object.metadata.?annotations[?'etcdmember.github.io/defrag-schedule'].orValue('') != '' && (oldObject == null ||
      oldObject.metadata.?annotations[?'etcdmember.github.io/defrag-schedule'].orValue('') != object.metadata.annotations['etcdmember.github.io/defrag-schedule'])
  variables:
  - name: rights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembertasks').namespace(request.namespace)
  validations:
  # The controller creates a StatefulSet again with its annotations.
  - expression: variables.rights.check('defragment').allowed() || variables.rights.check('control').allowed()
    reason: Forbidden
    message: to set annotation etcdmember.github.io/defrag-schedule requires the verb defragment on etcdmembertasks.druid.gardener.cloud; see ClusterRole etcdmember-operator-restricted
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-schedules
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-schedules
  validationActions: [Deny, Audit]
