# For the annotations etcdmember.github.io/defrag-schedule and etcdmember.github.io/replace-after, the controller creates tasks with the
# controller's own permissions. Therefore, setting or changing such an annotation requires the same verb as creating such a task. An existing
# annotation stays in force, and anyone who can edit the workload can remove the annotation.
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
      ['etcdmember.github.io/defrag-schedule', 'etcdmember.github.io/replace-after'].exists(k,
      object.metadata.?annotations[?k].orValue('') != '' &&
      (oldObject == null || oldObject.metadata.?annotations[?k].orValue('') != object.metadata.annotations[k]))
  variables:
  - name: changed
    expression: >-
      ['etcdmember.github.io/defrag-schedule', 'etcdmember.github.io/replace-after'].filter(k,
      object.metadata.?annotations[?k].orValue('') != '' &&
      (oldObject == null || oldObject.metadata.?annotations[?k].orValue('') != object.metadata.annotations[k]))
  - name: rights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembertasks').namespace(request.namespace)
  validations:
  # The controller keeps the annotations when recreating a StatefulSet.
  - expression: >-
      !('etcdmember.github.io/defrag-schedule' in variables.changed) ||
      variables.rights.check('defragment').allowed() || variables.rights.check('control').allowed()
    reason: Forbidden
    message: to set annotation etcdmember.github.io/defrag-schedule requires the verb defragment on etcdmembertasks.druid.gardener.cloud; see ClusterRole etcdmember-operator-restricted
  - expression: >-
      !('etcdmember.github.io/replace-after' in variables.changed) ||
      variables.rights.check('replace').allowed() || variables.rights.check('control').allowed()
    reason: Forbidden
    message: to set annotation etcdmember.github.io/replace-after requires the verb replace on etcdmembertasks.druid.gardener.cloud; see ClusterRole etcdmember-operator-restricted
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
