# A pod's token may not create, change or delete an EtcdMember, even if RBAC permits it by mistake. The exception is a token with the
# verb adopt on etcdmembers by name, such as the controller's, or that of a pipeline that adopts clusters. A token with the verb
# setAction by name may change spec.action, and nothing else.
#
# A wildcard verb does not count for a pod's token, because it often grants more than intended. The exception is a cluster-admin, who has
# all verbs on all resources.
#
# Three changes require a custom verb from every client: permitting a bootstrap, requesting an action, and accepting a volume. Permission to
# label an EtcdMember is not enough for these changes.
#
# For the actions Archive, Defragment and RollVolume, the controller creates a task with the controller's own permissions. Therefore,
# requesting such an action also requires the verb of that task. Removing the action does not.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-members
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [druid.gardener.cloud]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [etcdmembers]
  matchConditions:
  # etcd-druid may install its own kind EtcdMember, whose objects this policy leaves alone. This project's CustomResourceDefinition requires
  # spec.clusterRef, and the API server validates an object before it evaluates policies, so omitting the field does not bypass the policy.
  - name: of-this-project
    expression: "object != null && object.?spec.?clusterRef.hasValue() || oldObject != null && oldObject.?spec.?clusterRef.hasValue()"
  # Skips most writes of users and controllers, which change none of these fields.
  - name: by-a-pod-or-asks-something
    expression: >-
      request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('') != '' ||
      request.operation == 'CREATE' &&
      (object.?spec.?action.hasValue() || object.?spec.?bootstrap.hasValue() ||
      object.metadata.?annotations[?'druid.gardener.cloud/accept-volume'].hasValue()) ||
      request.operation == 'UPDATE' &&
      (object.?spec.?action != oldObject.?spec.?action || object.?spec.?bootstrap != oldObject.?spec.?bootstrap ||
      object.metadata.?annotations[?'etcdmember.github.io/action-policy-probe'].hasValue() ||
      object.metadata.?annotations[?'etcdmember.github.io/action-type-probe'].hasValue() ||
      object.metadata.?annotations[?'druid.gardener.cloud/accept-volume'] != oldObject.metadata.?annotations[?'druid.gardener.cloud/accept-volume'])
  variables:
  - name: pod
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('')
  - name: rights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembers').namespace(request.namespace).name(request.?name.orValue(''))
  - name: wildcard
    expression: variables.rights.check('*').allowed() && !authorizer.group('*').resource('*').check('*').allowed()
  - name: acts
    expression: >-
      request.operation == 'CREATE' && object.?spec.?action.hasValue() ||
      request.operation == 'UPDATE' && object.?spec.?action != oldObject.?spec.?action
  - name: setsAction
    expression: (variables.pod == '' || !variables.wildcard) && variables.rights.check('setAction').allowed()
  - name: changesOnlyAction
    expression: >-
      request.operation == 'UPDATE' && has(oldObject.spec) &&
      dyn(object.spec).all(k, k == 'action' || k in dyn(oldObject.spec) && dyn(object.spec)[k] == dyn(oldObject.spec)[k]) &&
      dyn(oldObject.spec).all(k, k == 'action' || k in dyn(object.spec)) &&
      object.metadata.?labels.orValue({}) == oldObject.metadata.?labels.orValue({}) &&
      object.metadata.?annotations.orValue({}) == oldObject.metadata.?annotations.orValue({}) &&
      object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([]) &&
      object.metadata.?finalizers.orValue([]) == oldObject.metadata.?finalizers.orValue([])
  - name: taskVerbs
    expression: "{'Archive': 'archive', 'Defragment': 'defragment', 'RollVolume': 'rollVolumes'}"
  - name: taskVerb
    expression: >-
      !variables.acts ? '' : variables.taskVerbs[?object.?spec.?action.?type.orValue('')].orValue('')
  - name: taskRights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembertasks').namespace(request.namespace)
  - name: taskWildcard
    expression: variables.pod != '' && variables.taskRights.check('*').allowed() && !authorizer.group('*').resource('*').check('*').allowed()
  - name: bootstraps
    expression: >-
      request.operation == 'CREATE' && object.?spec.?bootstrap.hasValue() ||
      request.operation == 'UPDATE' && object.?spec.?bootstrap != oldObject.?spec.?bootstrap
  - name: accepts
    expression: >-
      request.operation == 'CREATE' && object.metadata.?annotations[?'druid.gardener.cloud/accept-volume'].hasValue() ||
      request.operation == 'UPDATE' &&
      object.metadata.?annotations[?'druid.gardener.cloud/accept-volume'] != oldObject.metadata.?annotations[?'druid.gardener.cloud/accept-volume']
  validations:
  - expression: variables.pod == '' || !variables.wildcard && variables.rights.check('adopt').allowed() || variables.changesOnlyAction && variables.setsAction
    reason: Forbidden
    message: an agent may not create, change or delete an EtcdMember. Adopting clusters from a pod requires the verb adopt on etcdmembers.druid.gardener.cloud by name, as in ClusterRole etcdmember-admin. To change only spec.action, the verb setAction is enough, as in ClusterRole etcdmember-actor
  - expression: "!variables.acts || variables.rights.check('act').allowed() || variables.setsAction"
    reason: Forbidden
    message: to set, change or remove spec.action of an EtcdMember requires the verb act on etcdmembers.druid.gardener.cloud, or the verb setAction as in ClusterRole etcdmember-actor
  - expression: variables.taskVerb == '' || !variables.taskWildcard && variables.taskRights.check(variables.taskVerb).allowed()
    reason: Forbidden
    messageExpression: >-
      'this action of EtcdMember ' + object.metadata.name + ' runs a task, so it also requires the verb ' + variables.taskVerb + ' on etcdmembertasks.druid.gardener.cloud' +
      (variables.pod == '' ? '' : ' by name') + ', as in ClusterRole etcdmember-operator-restricted'
    message: the actions Archive, Defragment and RollVolume also require the verb archive, defragment or rollVolumes on etcdmembertasks.druid.gardener.cloud
  - expression: "!variables.bootstraps || variables.rights.check('bootstrap').allowed()"
    reason: Forbidden
    message: to set or remove spec.bootstrap of an EtcdMember, the permit to bootstrap a cluster, requires the verb bootstrap on etcdmembers.druid.gardener.cloud, as in ClusterRole etcdmember-restorer
  - expression: "!variables.accepts || variables.rights.check('act').allowed()"
    reason: Forbidden
    message: to change annotation druid.gardener.cloud/accept-volume of an EtcdMember, which lets a member start on a volume of another member, requires the verb act on etcdmembers.druid.gardener.cloud, as in ClusterRole etcdmember-restorer
  # The controller runs no task for an action unless its dry run is denied. Only this validation has the reason Invalid. The first
  # annotation stands for Archive and Defragment, and older policies know only that annotation.
  - expression: >-
      request.operation != 'UPDATE' || !request.?dryRun.orValue(false) ||
      !object.metadata.?annotations[?'etcdmember.github.io/action-policy-probe'].hasValue() &&
      !(object.metadata.?annotations[?'etcdmember.github.io/action-type-probe'].orValue('') in variables.taskVerbs)
    reason: Invalid
    message: this denial confirms that the policy checks the verb of the action's task
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-members
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-members
  validationActions: [Deny, Audit]
