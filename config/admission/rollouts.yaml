# If a pod template changes while a task has stopped one member, the StatefulSet controller might delete the pod of a second member. Before
# Kubernetes 1.37, that controller waits only for pods that it has replaced itself. Therefore, the task lists the other members' pods, and
# the StatefulSet controller cannot delete the listed pods. Unlike updateStrategy OnDelete, this changes nothing that the StatefulSet's
# owner could see or undo.
#
# During a restore, the StatefulSet controller can create only pods that have the task's scheduling gate. If the owner scales up, a rolling
# update would otherwise create some pods from the previous template.
#
# The policy is evaluated for each EtcdMemberTask in the pod's namespace. If tasks cannot be read, pods can be deleted. Before holding a
# member, a task confirms that the policy is in force. For that check, the task uses a dry run with a grace period of 2379 seconds.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-rollouts
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: druid.gardener.cloud/v1alpha1
    kind: EtcdMemberTask
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [CREATE, DELETE]
      resources: [pods]
  matchConditions:
  - name: by-the-statefulset-controller
    expression: >-
      request.userInfo.username in ['system:serviceaccount:kube-system:statefulset-controller', 'system:kube-controller-manager'] ||
      (request.?dryRun.orValue(false) && request.?options.?gracePeriodSeconds.orValue(0) == 2379)
  variables:
  - name: restoring
    expression: >-
      params.?status.?restore.?replicas.hasValue() && !has(params.status.finishedAt) && !has(params.metadata.deletionTimestamp) &&
      !params.status.?steps.orValue([]).exists(s, s.name == 'StartMembers')
  validations:
  # A pod that has ended must be deleted to be created again.
  - expression: >-
      request.operation != 'DELETE' || params.?status.?finishedAt.hasValue() ||
      !(oldObject.metadata.name in params.?status.?workload.?guardedPods.orValue([])) ||
      has(oldObject.metadata.deletionTimestamp) || oldObject.?status.?phase.orValue('') in ['Succeeded', 'Failed']
    reason: Forbidden
    messageExpression: >-
      'pod ' + oldObject.metadata.name + ' is needed for the quorum of etcd while EtcdMemberTask ' + params.metadata.name + ' has another member down'
    message: the pod is needed for the quorum of etcd while an EtcdMemberTask has another member down
  - expression: >-
      request.operation != 'CREATE' || !variables.restoring ||
      !object.metadata.?ownerReferences.orValue([]).exists(o, o.name == params.spec.clusterRef.name) ||
      object.spec.?schedulingGates.orValue([]).exists(g, g.name == 'etcdmember.github.io/restore')
    reason: Forbidden
    messageExpression: >-
      'the members must stay stopped until EtcdMemberTask ' + params.metadata.name + ' starts them, or until the task is deleted'
    message: the members must stay stopped until their restore starts them, or until the task is deleted
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-rollouts
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-rollouts
  validationActions: [Deny, Audit]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
