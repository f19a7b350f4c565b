# Only the member's own agent may renew its heartbeat Lease, which shows that the member's status is current. An annotation on the
# Lease names the agent's pod, because a policy sees only the object that is written.
#
# The policy matches only Leases with this project's label. Other Leases, such as node Leases, are not affected.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-heartbeats
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    # Matches if the Lease has the label before or after the request, so removing the label does not bypass the policy.
    objectSelector:
      matchLabels:
        app.kubernetes.io/component: etcd-member-heartbeat
    resourceRules:
    - apiGroups: [coordination.k8s.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [leases]
  variables:
  - name: pod
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/pod-name'][?0].orValue('')
  - name: own
    expression: >-
      variables.pod != '' && request.operation == 'UPDATE' &&
      request.userInfo.username.startsWith('system:serviceaccount:' + request.namespace + ':') &&
      oldObject.metadata.?annotations[?'etcdmember.github.io/pod-name'].orValue('') == variables.pod
  - name: rights
    expression: authorizer.group('druid.gardener.cloud').resource('etcdmembers').namespace(request.namespace)
  - name: wildcard
    expression: variables.pod != '' && variables.rights.check('*').allowed() && !authorizer.group('*').resource('*').check('*').allowed()
  - name: adopts
    expression: "!variables.wildcard && variables.rights.check('adopt').allowed()"
  - name: before
    expression: "request.operation != 'CREATE' && has(oldObject.spec) ? dyn(oldObject.spec) : dyn({})"
  - name: after
    expression: "request.operation != 'DELETE' && has(object.spec) ? dyn(object.spec) : dyn({})"
  validations:
  - expression: variables.pod == '' || request.operation == 'UPDATE' || variables.adopts
    reason: Forbidden
    message: an agent may not create or delete a heartbeat Lease. Adopting clusters from a pod requires the verb adopt on etcdmembers.druid.gardener.cloud by name, as in ClusterRole etcdmember-admin
  - expression: variables.own || request.operation == 'DELETE' || variables.before == variables.after || variables.adopts
    reason: Forbidden
    messageExpression: >-
      'heartbeat Lease ' + request.name + ' may be renewed only by the agent in the pod that its annotation etcdmember.github.io/pod-name names, with that pod\'s own token; ' +
      (variables.pod == '' ? 'this token is not bound to a pod' : 'this token belongs to pod ' + variables.pod) +
      '. If the annotation is missing, adopt the cluster again'
    message: a heartbeat Lease may be renewed only by the agent in the pod that its annotation etcdmember.github.io/pod-name names
  - expression: >-
      variables.pod == '' || request.operation != 'UPDATE' ||
      object.metadata.?labels.orValue({}) == oldObject.metadata.?labels.orValue({}) &&
      object.metadata.?annotations.orValue({}) == oldObject.metadata.?annotations.orValue({}) &&
      object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([]) &&
      object.metadata.?finalizers.orValue([]) == oldObject.metadata.?finalizers.orValue([]) ||
      variables.adopts
    reason: Forbidden
    message: an agent may not change labels, annotations, owners or finalizers of a heartbeat Lease. These fields identify the member, and "kubectl etcdmember adopt" sets them
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-heartbeats
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-heartbeats
  validationActions: [Deny, Audit]
