# A task's annotations etcdmember.github.io/held-claim* list the PVCs that cannot be created, and record how the controller recreates these
# PVCs. Only the controller, which has the verb control on etcdmembertasks, can set the annotations. Anyone who can abort the task can
# remove the annotations to release a member manually.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-task-holds
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [druid.gardener.cloud]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdmembertasks]
  matchConditions:
  - name: sets-held-claims
    expression: >-
      ['etcdmember.github.io/held-claims', 'etcdmember.github.io/held-claim-records'].exists(k, object.metadata.?annotations[?k].hasValue() &&
      (oldObject == null || object.metadata.annotations[k] != oldObject.metadata.?annotations[?k].orValue('')))
  variables:
  - name: pod
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('')
  - name: rights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembertasks').namespace(request.namespace)
  - name: wildcard
    expression: variables.pod != '' && variables.rights.check('*').allowed() && !authorizer.group('*').resource('*').check('*').allowed()
  validations:
  - expression: "!variables.wildcard && variables.rights.check('control').allowed()"
    reason: Forbidden
    message: to set the annotations etcdmember.github.io/held-claim* requires the verb control on etcdmembertasks.druid.gardener.cloud by name, which the controller has
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-task-holds
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-task-holds
  validationActions: [Deny, Audit]
