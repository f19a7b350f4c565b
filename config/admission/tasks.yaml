# Creating, pausing, resuming or aborting an EtcdMemberTask requires the verb of the task's type, in addition to permission to write
# EtcdMemberTasks. For example, a user can be allowed to roll pods but not to restore a cluster. Deleting an unfinished task aborts the
# task, and requires the same verb. The verb on etcdmembertasks is the name of the field in spec.config: rollPods, rollVolumes, archive,
# restore, defragment, moveLeader, snapshot, upgrade or replace. Clients other than the controller also need the verb to remove the task's
# finalizer, or one of this project's annotations or labels. Such a removal ends the task's holds without any cleanup.
# A restore with allowDowntime can stop a cluster that serves. To create or confirm one, a user must also be able to stop that cluster by hand.
# For a restore with verifyOnly and without backupOf, the verb rehearse is enough.
#
# An image has access to the members' data and keys, and a PVC can belong to anyone. Therefore, choosing an image requires the verb
# anyImage, and choosing a PVC requires anyClaim. So does reading an archive that is older than its namespace. An etcd flag can do as much
# harm as an image, so an upgrade without anyImage can change only flags that are known to preserve data, identity and membership.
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
  - name: rehearses
    expression: >-
      [(object == null ? oldObject : object).spec.config].all(c, c.?restore.?verifyOnly.orValue(false) && !has(c.restore.backupOf)) &&
      variables.rights.check('rehearse').allowed()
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
  - expression: "variables.cleared || !variables.wildcard && (variables.controls || variables.rehearses || variables.types.all(type, variables.rights.check(type).allowed()))"
    reason: Forbidden
    messageExpression: >-
      (request.operation == 'UPDATE' && object.spec == oldObject.spec ? 'to change the finalizer, annotations or labels of' : 'to create, pause, resume, abort or delete') +
      ' an EtcdMemberTask of type ' + variables.types.join(', ') + ' requires the verb ' + variables.types.join(', ') +
      ' on etcdmembertasks.druid.gardener.cloud' + (variables.pod == '' ? '' : ' by name, because a wildcard does not count for a pod\'s token') + '; see ClusterRoles etcdmember-operator and etcdmember-restorer'
    message: an EtcdMemberTask requires the verb of its type on etcdmembertasks.druid.gardener.cloud
  - expression: >-
      request.operation == 'DELETE' || !has(object.spec.config.restore) || !object.spec.?allowDowntime.orValue(false) ||
      oldObject != null && (oldObject.spec.?finish.orValue(false) || !object.spec.?finish.orValue(false)) ||
      (object.spec.clusterRef.kind == 'Etcd' ? authorizer.group('druid.gardener.cloud').resource('etcds')
      : authorizer.group('apps').resource('statefulsets').subresource('scale'))
      .namespace(request.namespace).name(object.spec.clusterRef.name).check('patch').allowed()
    reason: Forbidden
    messageExpression: >-
      'to create or confirm a restore with allowDowntime requires the verb patch on ' +
      (object.spec.clusterRef.kind == 'Etcd' ? 'etcds.druid.gardener.cloud' : 'statefulsets/scale, which the role edit has') +
      ', because the task stops a cluster that serves'
    message: a restore with allowDowntime requires the verb patch on statefulsets/scale, or on the Etcd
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
  # The controller rejects a task with scheduledClaim that names another PVC than the cluster's snapshot CronJob.
  - expression: >-
      request.operation != 'CREATE' || !object.spec.config.?restore.?claimName.hasValue() ||
      object.spec.config.restore.?verifyOnly.orValue(false) && object.spec.config.restore.?scheduledClaim.orValue(false) ||
      variables.rights.check('anyClaim').allowed()
    reason: Forbidden
    message: restoring from a PVC requires the verb anyClaim on etcdmembertasks.druid.gardener.cloud
  - expression: request.operation != 'CREATE' || !object.spec.config.?restore.?readOlderArchives.orValue(false) || variables.rights.check('anyClaim').allowed()
    reason: Forbidden
    message: reading archives that are older than the namespace requires the verb anyClaim on etcdmembertasks.druid.gardener.cloud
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
