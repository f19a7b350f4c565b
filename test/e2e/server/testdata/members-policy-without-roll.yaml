# Policy etcdmember-members of commit e880fbf2, which does not know RollVolume, the verb setAction or etcd-druid's own EtcdMembers.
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
  # Skips most writes of users and controllers, which change none of these fields.
  - name: by-a-pod-or-asks-something
    expression: >-
      request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('') != '' ||
      request.operation == 'CREATE' &&
      (has(object.spec.action) || has(object.spec.bootstrap) || object.metadata.?annotations[?'druid.gardener.cloud/accept-volume'].hasValue()) ||
      request.operation == 'UPDATE' &&
      (object.spec.?action != oldObject.spec.?action || object.spec.?bootstrap != oldObject.spec.?bootstrap ||
      object.metadata.?annotations[?'etcdmember.github.io/action-policy-probe'].hasValue() ||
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
      request.operation == 'CREATE' && has(object.spec.action) ||
      request.operation == 'UPDATE' && object.spec.?action != oldObject.spec.?action
  - name: taskVerb
    expression: >-
      !variables.acts ? '' : {'Archive': 'archive', 'Defragment': 'defragment'}[?object.spec.?action.?type.orValue('')].orValue('')
  - name: taskRights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembertasks').namespace(request.namespace)
  - name: taskWildcard
    expression: variables.pod != '' && variables.taskRights.check('*').allowed() && !authorizer.group('*').resource('*').check('*').allowed()
  - name: bootstraps
    expression: >-
      request.operation == 'CREATE' && has(object.spec.bootstrap) ||
      request.operation == 'UPDATE' && object.spec.?bootstrap != oldObject.spec.?bootstrap
  - name: accepts
    expression: >-
      request.operation == 'CREATE' && object.metadata.?annotations[?'druid.gardener.cloud/accept-volume'].hasValue() ||
      request.operation == 'UPDATE' &&
      object.metadata.?annotations[?'druid.gardener.cloud/accept-volume'] != oldObject.metadata.?annotations[?'druid.gardener.cloud/accept-volume']
  validations:
  - expression: variables.pod == '' || !variables.wildcard && variables.rights.check('adopt').allowed()
    reason: Forbidden
    message: an agent may not create, change or delete an EtcdMember. Adopting clusters from a pod requires the verb adopt on etcdmembers.druid.gardener.cloud by name, as in ClusterRole etcdmember-admin
  - expression: "!variables.acts || variables.rights.check('act').allowed()"
    reason: Forbidden
    message: to set, change or remove spec.action of an EtcdMember requires the verb act on etcdmembers.druid.gardener.cloud, as in ClusterRole etcdmember-restorer
  - expression: variables.taskVerb == '' || !variables.taskWildcard && variables.taskRights.check(variables.taskVerb).allowed()
    reason: Forbidden
    messageExpression: >-
      'this action of EtcdMember ' + object.metadata.name + ' runs a task, so it also requires the verb ' + variables.taskVerb + ' on etcdmembertasks.druid.gardener.cloud' +
      (variables.pod == '' ? '' : ' by name') + ', as in ClusterRole etcdmember-operator-restricted'
    message: the actions Archive and Defragment also require the verb archive or defragment on etcdmembertasks.druid.gardener.cloud
  - expression: "!variables.bootstraps || variables.rights.check('bootstrap').allowed()"
    reason: Forbidden
    message: to set or remove spec.bootstrap of an EtcdMember, the permit to bootstrap a cluster, requires the verb bootstrap on etcdmembers.druid.gardener.cloud, as in ClusterRole etcdmember-restorer
  - expression: "!variables.accepts || variables.rights.check('act').allowed()"
    reason: Forbidden
    message: to change annotation druid.gardener.cloud/accept-volume of an EtcdMember, which lets a member start on a volume of another member, requires the verb act on etcdmembers.druid.gardener.cloud, as in ClusterRole etcdmember-restorer
  # The controller runs no task for an action unless this dry run is denied. Only this validation has the reason Invalid.
  - expression: >-
      request.operation != 'UPDATE' || !request.?dryRun.orValue(false) ||
      !object.metadata.?annotations[?'etcdmember.github.io/action-policy-probe'].hasValue()
    reason: Invalid
    message: this denial confirms that the policy checks the verbs for the actions Archive and Defragment
