# To copy a volume, the controller patches pods and PVCs. RBAC cannot restrict fields, and permission to patch a pod includes changing the
# pod's image and labels.
#
# The policy applies to clients that have the verb hold on the resource but not update, as in ClusterRole etcdmember-controller.
# Cluster-admins, users with the role edit, and the Kubernetes controllers either have update or lack hold.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-holds
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [pods, persistentvolumeclaims]
  matchConditions:
  - name: is-restricted
    expression: >-
      authorizer.group('').resource(request.resource.resource).namespace(request.namespace).check('hold').allowed() &&
      !authorizer.group('').resource(request.resource.resource).namespace(request.namespace).check('update').allowed()
  variables:
  - name: isPod
    expression: request.resource.resource == 'pods'
  # Only one finalizer may change: this project's finalizer on a pod, or the protection finalizer on a terminating PVC.
  - name: finalizer
    expression: "variables.isPod ? 'etcdmember.github.io/hold' : has(oldObject.metadata.deletionTimestamp) ? 'kubernetes.io/pvc-protection' : ''"
  - name: before
    expression: oldObject.metadata.?annotations.orValue({})
  - name: after
    expression: object.metadata.?annotations.orValue({})
  validations:
  - expression: >-
      object.metadata.?finalizers.orValue([]).filter(f, f != variables.finalizer) == oldObject.metadata.?finalizers.orValue([]).filter(f, f != variables.finalizer)
    reason: Forbidden
    message: the verb hold permits changing only the finalizer etcdmember.github.io/hold of a pod, and kubernetes.io/pvc-protection of a terminating PVC. Other finalizers require the verb update
  - expression: >-
      !variables.isPod || object.spec == oldObject.spec &&
      object.metadata.?labels.orValue({}) == oldObject.metadata.?labels.orValue({}) &&
      object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([]) &&
      variables.after.all(k, k == 'etcdmember.github.io/last-pass' || k in variables.before && variables.before[k] == variables.after[k]) &&
      variables.before.all(k, k in variables.after)
    reason: Forbidden
    message: the verb hold on pods permits changing only a finalizer and the annotation etcdmember.github.io/last-pass. Other fields require the verb update
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-holds
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-holds
  validationActions: [Deny, Audit]
