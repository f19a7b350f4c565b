# For the annotation etcdmember.github.io/defrag-schedule, the controller creates tasks with the controller's own permissions. Therefore,
# setting or changing the annotation requires the same verb as creating such a task. An existing schedule stays in force, and anyone who can
# edit the workload can remove the schedule.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-schedules
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  # The policy matches all StatefulSets, which must stay writable if the policy fails.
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
  # The controller keeps the annotations when recreating a StatefulSet.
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
