# A task that replaces pods or volumes sets the StatefulSet's updateStrategy to OnDelete. With RollingUpdate, the StatefulSet controller
# would immediately replace a second pod without checking etcd, and quorum could be lost before the task notices. Only this project's
# controller, which has the verb control on etcdmembertasks, can change the strategy back.
#
# A restore keeps the members stopped with a scheduling gate. An operator would remove the gate, and so would etcd-druid when the Etcd's
# annotations are replaced. The members would then start on a mix of old and restored volumes.
#
# The policy is evaluated for each EtcdMemberTask in the StatefulSet's namespace. If tasks can't be read, StatefulSets stay writable.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-workloads
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: druid.gardener.cloud/v1alpha1
    kind: EtcdMemberTask
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [statefulsets]
  matchConditions:
  - name: leaves-on-delete-or-loses-gates
    expression: >-
      oldObject.spec.?updateStrategy.?type.orValue('') == 'OnDelete' && object.spec.?updateStrategy.?type.orValue('') != 'OnDelete' ||
      has(oldObject.spec.template.spec.schedulingGates)
  variables:
  # GitOps tools often have all verbs, and an operator that embeds the controller shares its account.
  - name: isOtherProgram
    expression: request.userInfo.username.startsWith('system:serviceaccount:') && request.?options.?fieldManager.orValue('') != 'etcdmember-controller'
  - name: free
    expression: >-
      params.spec.clusterRef.name != request.name || !(params.?status.?phase.orValue('') in ['Running', 'Waiting', 'Paused']) ||
      (!variables.isOtherProgram && authorizer.group('druid.gardener.cloud').resource('etcdmembertasks').namespace(request.namespace).check('control').allowed())
  validations:
  - expression: >-
      !oldObject.spec.template.spec.?schedulingGates.orValue([]).exists(g, g.name == 'etcdmember.github.io/restore') ||
      object.spec.template.spec.?schedulingGates.orValue([]).exists(g, g.name == 'etcdmember.github.io/restore') || variables.free
    reason: Forbidden
    messageExpression: >-
      'the members of StatefulSet ' + request.name + ' must stay stopped until EtcdMemberTask ' + params.metadata.name + ' has restored their data'
    message: the members must stay stopped until the EtcdMemberTask that restores the cluster has finished
  - expression: >-
      oldObject.spec.?updateStrategy.?type.orValue('') != 'OnDelete' || object.spec.?updateStrategy.?type.orValue('') == 'OnDelete' || variables.free
    reason: Forbidden
    messageExpression: >-
      'updateStrategy of StatefulSet ' + request.name + ' must stay OnDelete until EtcdMemberTask ' + params.metadata.name +
      ' has finished. Otherwise, a second pod would be replaced without checking etcd. The task restores the previous strategy. To end the task early: kubectl etcdmember rollout abort task/' +
      params.metadata.name + ' -n ' + request.namespace
    message: updateStrategy must stay OnDelete until the EtcdMemberTask that works on the cluster has finished
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-workloads
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-workloads
  validationActions: [Deny, Audit]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
