# A pod's token may not create, change or delete an EtcdMember, even if RBAC permits it by mistake. The exception is a token with the
# verb adopt on etcdmembers by name, such as the controller's, or that of a pipeline that adopts clusters.
#
# A wildcard verb does not count for a pod's token, because it often grants more than intended. The exception is a cluster-admin, who has
# all verbs on all resources.
#
# For everybody, some changes require a verb of their own: to permit a bootstrap, to request an action, and to accept a volume. The right to
# label an EtcdMember is not enough for them.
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
