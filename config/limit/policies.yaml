# RBAC cannot restrict the controller to the PersistentVolumes of some namespaces, or to one field of its RoleBinding.
#
# Like etcdmember-volumes and etcdmember-holds, the policy applies to clients that have the verb retain or hold, but not update.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-limited-controller
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [persistentvolumes]
    - apiGroups: [rbac.authorization.k8s.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [rolebindings]
      resourceNames: [etcdmember-controller-namespaced]
  matchConditions:
  - name: is-restricted
    expression: >-
      request.resource.resource == 'persistentvolumes' ?
      authorizer.group('').resource('persistentvolumes').check('retain').allowed() &&
      !authorizer.group('').resource('persistentvolumes').check('update').allowed() :
      authorizer.requestResource.check('hold').allowed() && !authorizer.requestResource.check('update').allowed()
  variables:
  - name: isVolume
    expression: request.resource.resource == 'persistentvolumes'
  validations:
  # A released volume still names its last PVC, so archives belong to their namespace too.
  - expression: "!variables.isVolume || dyn(oldObject).spec.?claimRef.?namespace.orValue('') in 'NAMESPACES'.split(',')"
    reason: Forbidden
    message: the verb retain on persistentvolumes permits changing only volumes whose spec.claimRef is in the namespaces NAMESPACES. Other volumes require the verb update
  - expression: >-
      variables.isVolume || dyn(object).?subjects.orValue([]) == dyn(oldObject).?subjects.orValue([]) &&
      object.metadata.?labels.orValue({}) == oldObject.metadata.?labels.orValue({}) &&
      object.metadata.?annotations.orValue({}) == oldObject.metadata.?annotations.orValue({}) &&
      object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([]) &&
      object.metadata.?finalizers.orValue([]).filter(f, f != 'etcdmember.github.io/unfinished-tasks') ==
      oldObject.metadata.?finalizers.orValue([]).filter(f, f != 'etcdmember.github.io/unfinished-tasks')
    reason: Forbidden
    message: the verb hold on rolebindings permits changing only the finalizer etcdmember.github.io/unfinished-tasks. Other fields require the verb update
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-limited-controller
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-limited-controller
  validationActions: [Deny, Audit]
---
# A task that the controller cannot see would wait forever, and might start unexpectedly when its namespace is added. Therefore, such a task
# cannot be created. The same applies to the actions that run a task, and to Verify and StepDown unless the member has an agent. A Hold is
# always admitted, because it must be able to wait for an agent.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-namespaces
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [druid.gardener.cloud]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [etcdmembertasks]
    - apiGroups: [druid.gardener.cloud]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdmembers]
  matchConditions:
  - name: requests-a-task
    expression: >-
      request.resource.resource == 'etcdmembertasks' ||
      (dyn(object).?spec.?action.?type.orValue('') in ['Archive', 'Defragment', 'RollVolume'] ||
      dyn(object).?spec.?action.?type.orValue('') in ['Verify', 'StepDown'] && dyn(object).?status.?publishedBy.?type.orValue('') != 'Agent') &&
      (oldObject == null || dyn(object).?spec.?action != dyn(oldObject).?spec.?action)
  variables:
  - name: isListed
    expression: request.namespace in 'NAMESPACES'.split(',')
  validations:
  - expression: variables.isListed
    reason: Forbidden
    messageExpression: >-
      'the controller runs no tasks in namespace ' + request.namespace + ', because the installation is limited to NAMESPACES. ' +
      'To add the namespace, have an administrator run \'kubectl etcdmember install -n CONTROLLER_NAMESPACE --namespaces=NAMESPACES,' + request.namespace +
      '\' with the other flags of the installation. With Helm, add the namespace to the value namespaces'
    message: the controller runs tasks only in the namespaces NAMESPACES
  # A namespace that was created after the installation has no RoleBinding yet.
  - expression: >-
      !variables.isListed || authorizer.serviceAccount('CONTROLLER_NAMESPACE', 'etcdmember-controller').group('druid.gardener.cloud')
      .resource('etcdmembertasks').namespace(request.namespace).check('control').allowed()
    reason: Forbidden
    messageExpression: >-
      'the controller has no permissions in namespace ' + request.namespace + ', for example because the namespace was created after the installation. ' +
      'Have an administrator run \'kubectl etcdmember install -n CONTROLLER_NAMESPACE\' with the other flags of the installation. With Helm, upgrade the release'
    message: the controller has no permissions in this namespace. Repeat the installation
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-namespaces
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-namespaces
  validationActions: [Deny, Audit]
