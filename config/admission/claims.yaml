# While a task gives a member another volume, the member's PVC is missing for a moment. If the StatefulSet controller created the PVC at
# that moment, the member would start on an empty volume. Therefore, a PVC that a task lists as held can be created only with
# spec.volumeName.
#
# The policy is evaluated for each EtcdMemberTask in the PVC's namespace. If tasks cannot be read, PVCs can be created. Before stopping a
# member, the task confirms with a dry run that the policy is in force.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-claims
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: druid.gardener.cloud/v1alpha1
    kind: EtcdMemberTask
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [persistentvolumeclaims]
  matchConditions:
  - name: names-no-volume
    expression: object.spec.?volumeName.orValue('') == ''
  validations:
  - expression: "!(object.metadata.name in params.metadata.?annotations[?'etcdmember.github.io/held-claims'].orValue('').split(','))"
    reason: Forbidden
    messageExpression: >-
      'PVC ' + object.metadata.name + ' must name its volume while EtcdMemberTask ' + params.metadata.name +
      ' holds the member. Otherwise, the member would start without its data. To end the task: kubectl etcdmember rollout abort task/' +
      params.metadata.name + ' -n ' + request.namespace
    message: a PVC must name its volume while an EtcdMemberTask holds its member
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-claims
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-claims
  validationActions: [Deny, Audit]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
