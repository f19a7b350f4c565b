# Policy etcdmember-members of an earlier release, which lets anyone with the verb act request Archive and Defragment.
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
    message: an agent may not create, change or delete an EtcdMember; to adopt clusters from a pod requires the verb adopt on etcdmembers.druid.gardener.cloud by name, as in ClusterRole etcdmember-admin
  - expression: "!variables.acts || variables.rights.check('act').allowed()"
    reason: Forbidden
    message: to set, change or remove spec.action of an EtcdMember requires the verb act on etcdmembers.druid.gardener.cloud, as in ClusterRole etcdmember-restorer
  - expression: "!variables.bootstraps || variables.rights.check('bootstrap').allowed()"
    reason: Forbidden
    message: to set or remove spec.bootstrap of an EtcdMember, the permit to bootstrap a cluster, requires the verb bootstrap on etcdmembers.druid.gardener.cloud, as in ClusterRole etcdmember-restorer
  - expression: "!variables.accepts || variables.rights.check('act').allowed()"
    reason: Forbidden
    message: to change annotation druid.gardener.cloud/accept-volume of an EtcdMember, which lets a member start on a volume of another member, requires the verb act on etcdmembers.druid.gardener.cloud, as in ClusterRole etcdmember-restorer
