# A PodDisruptionBudget (PDB) counts ready pods. A learner is ready if the pod has no readiness probe, or a probe that learners pass. The
# PDB would then let a drain evict a voter that is needed for quorum. Therefore, a task that adds such a learner lists the other members'
# pods, and these pods cannot be evicted until the learner votes.
#
# The policy is evaluated for each EtcdMemberTask in the pod's namespace. If tasks cannot be read, pods can be evicted. Before stopping a
# member, the task confirms with a dry run that the policy is in force.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-evictions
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
      operations: [CREATE]
      resources: [pods/eviction]
  validations:
  - expression: >-
      params.?status.?finishedAt.hasValue() ||
      !params.?status.?members.orValue([]).exists(m, !has(m.votingSince) && request.name in m.?join.?guardedPods.orValue([]))
    reason: Forbidden
    messageExpression: >-
      'pod ' + request.name + ' is needed for the quorum of etcd until EtcdMemberTask ' + params.metadata.name + ' has replaced another member. Try again later'
    message: the pod is needed for the quorum of etcd while an EtcdMemberTask replaces another member
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-evictions
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-evictions
  validationActions: [Deny, Audit]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
