# The controller may change a PersistentVolume only to retain the volume, to label a retained volume, or to delete the volume of a test PVC.
# RBAC cannot restrict fields, and a changed claimRef would hand one tenant's data to another tenant. To restore a cluster or copy a volume,
# the controller may also reserve a released volume for another PVC in the same namespace, and undo the reservation.
#
# The policy applies to clients that have the verb retain on persistentvolumes but not update, as in ClusterRoles
# etcdmember-controller-volumes and etcdmember-controller-restore. Cluster-admins and storage drivers have update.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdmember-volumes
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
  matchConditions:
  - name: is-restricted
    expression: >-
      authorizer.group('').resource('persistentvolumes').check('retain').allowed() &&
      !authorizer.group('').resource('persistentvolumes').check('update').allowed()
  variables:
  - name: before
    expression: dyn(oldObject.spec)
  - name: after
    expression: dyn(object.spec)
  - name: rebinds
    expression: >-
      has(oldObject.spec.claimRef) && has(object.spec.claimRef) && oldObject.spec.claimRef.?namespace == object.spec.claimRef.?namespace &&
      (oldObject.?status.?phase.orValue('') == 'Released' || oldObject.spec.claimRef.?uid.orValue('') == '' && oldObject.spec.claimRef.?name == object.spec.claimRef.?name) &&
      authorizer.group('').resource('persistentvolumes').check('rebind').allowed()
  # The labels and annotations before and after the request. Only the keys that identify the volume's data may change.
  - name: marks
    expression: >-
      [[oldObject.metadata.?labels.orValue({}), object.metadata.?labels.orValue({})],
      [oldObject.metadata.?annotations.orValue({}), object.metadata.?annotations.orValue({})]]
  validations:
  - expression: >-
      variables.after.all(k, k == 'persistentVolumeReclaimPolicy' || k == 'claimRef' && variables.rebinds || k in variables.before && variables.before[k] == variables.after[k]) &&
      variables.before.all(k, k == 'persistentVolumeReclaimPolicy' || k in variables.after)
    reason: Forbidden
    message: the verb retain on persistentvolumes permits changing only spec.persistentVolumeReclaimPolicy, and the verb rebind permits reserving a released volume for another PVC in the same namespace. Other fields require the verb update
  - expression: >-
      variables.marks.all(m, m[1].all(k, k.startsWith('etcdmember.github.io/archive') || k in m[0] && m[0][k] == m[1][k]) &&
      m[0].all(k, k.startsWith('etcdmember.github.io/archive') || k in m[1])) &&
      object.metadata.?finalizers.orValue([]) == oldObject.metadata.?finalizers.orValue([]) &&
      object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([])
    reason: Forbidden
    message: the verb retain on persistentvolumes does not permit changing metadata, except for etcdmember.github.io/archive*. Other metadata requires the verb update
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdmember-volumes
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  policyName: etcdmember-volumes
  validationActions: [Deny, Audit]
