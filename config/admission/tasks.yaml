# To create, pause, resume or abort an EtcdMemberTask requires the verb of its type, in addition to the right to write EtcdMemberTasks. So a
# user who may roll pods may not necessarily restore a cluster. To delete an unfinished one aborts it, and requires the same. The verb on etcdmembertasks is the name of the field in spec.config:
# rollPods, rollVolumes, archive, restore, defragment, moveLeader, snapshot, upgrade or replace. Except for the controller, it is also required to take away
# the task's finalizer, or one of our annotations or labels: that ends its holds without giving anything back.
#
# An image gets the members' data and keys, and a claim may be anyone's. To choose one requires the verb anyImage or anyClaim. A flag of etcd
# can do as much harm as an image, so an upgrade without anyImage may change only those that are known to keep data, identity and membership.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-tasks
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [druid.gardener.cloud]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [etcdmembertasks]
  matchConditions:
  - name: asks-something-else
    expression: >-
      request.operation == 'DELETE' ? !(oldObject.?status.?phase.orValue('') in ['Succeeded', 'Failed', 'Aborted', 'Rejected'])
      : oldObject == null || object.spec != oldObject.spec ||
      oldObject.metadata.?finalizers.orValue([]).exists(f, f == 'druid.gardener.cloud/etcd-member-task' && !(f in object.metadata.?finalizers.orValue([]))) ||
      oldObject.metadata.?annotations.orValue({}).exists(k, k.startsWith('etcdmember.github.io/') &&
      object.metadata.?annotations[?k].orValue('') != oldObject.metadata.annotations[k]) ||
      oldObject.metadata.?labels.orValue({}).exists(k, k.startsWith('etcdmember.github.io/') &&
      object.metadata.?labels[?k].orValue('') != oldObject.metadata.labels[k])
  variables:
  - name: pod
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('')
  - name: rights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembertasks').namespace(request.namespace).name(request.?name.orValue(''))
  - name: wildcard
    expression: variables.pod != '' && variables.rights.check('*').allowed() && !authorizer.group('*').resource('*').check('*').allowed()
  - name: types
    expression: "dyn((object == null ? oldObject : object).spec.config).map(type, type)"
  # The controller that empties a deleted namespace does not have these verbs.
  - name: cleared
    expression: request.operation == 'DELETE' && has(namespaceObject.metadata.deletionTimestamp)
  - name: controls
    expression: request.operation == 'UPDATE' && object.spec == oldObject.spec && variables.rights.check('control').allowed()
  - name: riskyFlags
    expression: >-
      request.operation != 'CREATE' ? [] :
      (object.spec.config.?upgrade.?setFlags.orValue([]) + object.spec.config.?upgrade.?removeFlags.orValue([])).map(f, f.split('=')[0]).filter(f,
      !f.matches('^(auth-token|auto-compaction|backend|bcrypt|bootstrap-defrag|compact|compaction|corrupt-check|debug|distributed-tracing|downgrade-check)(-|$)') &&
      !f.matches('^(election|enable|experimental|feature-gates|grpc|heartbeat|initial-election|listen-metrics|log|logger|max|memory|metrics|pre-vote)(-|$)') &&
      !f.matches('^(quota|raft|snapshot|socket|warning|watch)-') &&
      !f.matches('^(auto-tls|cert|cipher|client|cors|host|key|listen-client|advertise-client|peer|self-signed|tls|trusted-ca)(-|$)') &&
      !(f.startsWith('proxy') && !object.spec.config.upgrade.?setFlags.orValue([]).exists(s, s.startsWith('proxy'))))
  validations:
  - expression: "variables.cleared || !variables.wildcard && (variables.controls || variables.types.all(type, variables.rights.check(type).allowed()))"
    reason: Forbidden
    messageExpression: >-
      (request.operation == 'UPDATE' && object.spec == oldObject.spec ? 'to change the finalizer, annotations or labels of' : 'to create, pause, resume, abort or delete') +
      ' an EtcdMemberTask of type ' + variables.types.join(', ') + ' requires the verb ' + variables.types.join(', ') +
      ' on etcdmembertasks.druid.gardener.cloud' + (variables.pod == '' ? '' : ' by name, because a wildcard does not count for a pod\'s token') + '; see ClusterRoles etcdmember-operator and etcdmember-restorer'
    message: an EtcdMemberTask requires the verb of its type on etcdmembertasks.druid.gardener.cloud
  # spec.config is immutable. The controller rejects an upgrade with sameRepository whose image is of another repository.
  - expression: >-
      request.operation != 'CREATE' || !object.spec.config.?restore.?image.hasValue() &&
      (!has(object.spec.config.upgrade) || object.spec.config.upgrade.?sameRepository.orValue(false)) ||
      variables.rights.check('anyImage').allowed()
    reason: Forbidden
    message: to name the image of a restore, or to upgrade without spec.config.upgrade.sameRepository, requires the verb anyImage on etcdmembertasks.druid.gardener.cloud
  - expression: size(variables.riskyFlags) == 0 || variables.rights.check('anyImage').allowed()
    reason: Forbidden
    messageExpression: >-
      'to change the flag ' + string(variables.riskyFlags[0]) + ' of etcd requires the verb anyImage on etcdmembertasks.druid.gardener.cloud; see ClusterRole etcdmember-operator'
    message: to change this flag of etcd requires the verb anyImage on etcdmembertasks.druid.gardener.cloud
  - expression: request.operation != 'CREATE' || !object.spec.config.?restore.?claimName.hasValue() || variables.rights.check('anyClaim').allowed()
    reason: Forbidden
    message: to restore from a claim requires the verb anyClaim on etcdmembertasks.druid.gardener.cloud
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-tasks
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-tasks
  validationActions: [Deny, Audit]
