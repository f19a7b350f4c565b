# The member's agent writes the status of its EtcdMember, with the token of the pod that spec.podName names. Others require a verb on
# etcdmembers:
#   - control: the controller's own conditions, and Ready=Unknown/PublisherLost;
#   - observe: the same fields as an agent. The controller uses it for members without an agent;
#   - override: all fields, for manual repairs.
# Cluster-admins have all verbs. A wildcard verb does not count for a pod's token, unless it is a cluster-admin's.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-status
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [druid.gardener.cloud]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdmembers/status]
  matchConditions:
  # etcd-druid may install its own kind EtcdMember, whose objects this policy leaves alone. A write to the status cannot change the spec.
  - name: of-this-project
    expression: object.?spec.?clusterRef.hasValue()
  variables:
  - name: pod
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('')
  - name: own
    expression: >-
      variables.pod != '' && request.userInfo.username.startsWith('system:serviceaccount:' + request.namespace + ':') &&
      oldObject.spec.podName == variables.pod
  - name: rights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembers').namespace(request.namespace).name(request.?name.orValue(''))
  - name: wildcard
    expression: variables.pod != '' && variables.rights.check('*').allowed() && !authorizer.group('*').resource('*').check('*').allowed()
  - name: controls
    expression: "!variables.wildcard && variables.rights.check('control').allowed()"
  - name: overrides
    expression: "!variables.wildcard && variables.rights.check('override').allowed()"
  - name: publishes
    expression: "variables.own || !variables.wildcard && variables.rights.check('observe').allowed()"
  - name: before
    expression: "has(oldObject.status) ? dyn(oldObject.status) : dyn({})"
  - name: after
    expression: "has(object.status) ? dyn(object.status) : dyn({})"
  - name: conditionsBefore
    expression: oldObject.?status.?conditions.orValue([])
  - name: conditionsAfter
    expression: object.?status.?conditions.orValue([])
  - name: controllers
    expression: "['Reconciling', 'Stalled', 'ClusterReady', 'ClusterAllMembersReady']"
  # What an agent may write when the controller is gone.
  - name: withdrawn
    expression: "variables.conditionsAfter.filter(c, c.type in ['ClusterReady', 'ClusterAllMembersReady'] && c.status == 'Unknown' && c.reason == 'ControllerLost').map(c, c.type)"
  - name: permitBefore
    expression: oldObject.?status.?bootstrapPermitUsed.orValue('')
  - name: permitAfter
    expression: object.?status.?bootstrapPermitUsed.orValue('')
  validations:
  # Who may write the status.
  - expression: variables.publishes || variables.controls || variables.overrides
    reason: Forbidden
    messageExpression: >-
      'the status of EtcdMember ' + request.name + ' may be published only by the agent in pod ' + request.namespace + '/' + oldObject.spec.podName + ', with that pod\'s own token; ' +
      (variables.pod == '' ? 'this token is not bound to a pod' : 'this token belongs to pod ' + variables.pod + ' for ' + request.userInfo.username) +
      '. A manual repair requires the verb override on etcdmembers.druid.gardener.cloud'
    message: the status of an EtcdMember may be published only by the agent in its pod, with that pod's own token
  # What a publisher may not change.
  - expression: >-
      variables.conditionsAfter.all(c, !(c.type in variables.controllers) || c in variables.conditionsBefore || c.type in variables.withdrawn) &&
      variables.conditionsBefore.all(c, !(c.type in variables.controllers) || c in variables.conditionsAfter || c.type in variables.withdrawn) ||
      variables.controls || variables.overrides
    reason: Forbidden
    message: to add, change or remove the conditions Reconciling, Stalled, ClusterReady and ClusterAllMembersReady of an EtcdMember requires the verb control on etcdmembers.druid.gardener.cloud, which the controller has
  - expression: >-
      variables.conditionsAfter.all(c, c.type != 'Ready' || c.reason != 'PublisherLost' || c in variables.conditionsBefore) ||
      variables.controls || variables.overrides
    reason: Forbidden
    message: to set condition Ready of an EtcdMember with reason PublisherLost requires the verb control on etcdmembers.druid.gardener.cloud, which the controller has
  - expression: object.?status.?actionPolicy == oldObject.?status.?actionPolicy || variables.controls || variables.overrides
    reason: Forbidden
    message: to change status.actionPolicy of an EtcdMember requires the verb control on etcdmembers.druid.gardener.cloud, which the controller has
  - expression: object.?status.?finishedRolls == oldObject.?status.?finishedRolls || variables.controls || variables.overrides
    reason: Forbidden
    message: to change status.finishedRolls of an EtcdMember requires the verb control on etcdmembers.druid.gardener.cloud, which the controller has
  # A permit can be used once. Without this record a member that lost its data could bootstrap a second cluster.
  - expression: >-
      variables.permitBefore == '' || variables.permitAfter == variables.permitBefore ||
      variables.permitAfter != '' && variables.permitAfter == oldObject.spec.?bootstrap.?permit.orValue('') ||
      variables.overrides
    reason: Forbidden
    message: status.bootstrapPermitUsed of an EtcdMember may not be removed, and may be changed only to the permit in spec.bootstrap. A manual repair requires the verb override on etcdmembers.druid.gardener.cloud
  # What the controller may not change.
  - expression: >-
      variables.publishes || variables.overrides ||
      variables.after.all(k, k == 'conditions' || k in variables.before && variables.before[k] == variables.after[k]) &&
      variables.before.all(k, k == 'conditions' || k in variables.after)
    reason: Forbidden
    message: the verb control on etcdmembers.druid.gardener.cloud permits only conditions; other fields of the status require the verb observe, or the token of the member's agent
  - expression: >-
      variables.publishes || variables.overrides ||
      variables.conditionsAfter.all(c, c.type in variables.controllers || c in variables.conditionsBefore ||
        c.type == 'Ready' && c.status == 'Unknown' && c.reason == 'PublisherLost') &&
      variables.conditionsBefore.all(c, c.type in variables.controllers || variables.conditionsAfter.exists(d, d.type == c.type))
    reason: Forbidden
    message: the verb control on etcdmembers.druid.gardener.cloud permits only the conditions Reconciling, Stalled, ClusterReady and ClusterAllMembersReady, and Ready=Unknown with reason PublisherLost. Other conditions require the verb observe, or the token of the member's agent
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-status
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-status
  validationActions: [Deny, Audit]
