# The habits of platforms. Each policy applies in the namespaces that have its label. See habits.go.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: lab-accepting-sidecar
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    namespaceSelector:
      matchLabels: {etcdmember.local/accepting-sidecar: "true"}
    objectSelector:
      matchLabels: {app.kubernetes.io/name: etcdmember-worker}
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{op: "add", path: "/spec/containers/-", value: Object.spec.containers{
        name: "a-proxy", image: "etcdmember.local/pause:1", args: ["4143"],
        securityContext: Object.spec.containers.securityContext{runAsNonRoot: true, runAsUser: 65532, allowPrivilegeEscalation: false,
        capabilities: Object.spec.containers.securityContext.capabilities{drop: ["ALL"]},
        seccompProfile: Object.spec.containers.securityContext.seccompProfile{type: "RuntimeDefault"}},
        resources: Object.spec.containers.resources{requests: {"cpu": "20m", "memory": "64Mi"}, limits: {"memory": "64Mi"}},
        readinessProbe: Object.spec.containers.readinessProbe{periodSeconds: 1, tcpSocket: Object.spec.containers.readinessProbe.tcpSocket{port: 4143}},
        livenessProbe: Object.spec.containers.livenessProbe{tcpSocket: Object.spec.containers.livenessProbe.tcpSocket{port: 4143}}}}]
  # A mesh redirects the connections with the packet filter. Redirecting the probes has the same effect on the pod's status.
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        (object.spec.containers[0].?readinessProbe.?tcpSocket.hasValue() ?
        [JSONPatch{op: "replace", path: "/spec/containers/0/readinessProbe/tcpSocket/port", value: 4143}] : []) +
        (object.spec.containers[0].?startupProbe.?tcpSocket.hasValue() ?
        [JSONPatch{op: "replace", path: "/spec/containers/0/startupProbe/tcpSocket/port", value: 4143}] : [])
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: lab-accepting-sidecar
spec:
  policyName: lab-accepting-sidecar
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: lab-lowered-limits
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    namespaceSelector:
      matchLabels: {etcdmember.local/lowered-limits: "true"}
    objectSelector:
      matchLabels: {app.kubernetes.io/name: etcdmember-worker}
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        object.spec.containers[0].resources.?limits[?"ephemeral-storage"].hasValue() ?
        [JSONPatch{op: "copy", from: "/spec/containers/0/resources/requests/ephemeral-storage",
        path: "/spec/containers/0/resources/limits/ephemeral-storage"}] : []
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        object.spec.?initContainers[?0].?resources.?limits[?"ephemeral-storage"].hasValue() ?
        [JSONPatch{op: "copy", from: "/spec/initContainers/0/resources/requests/ephemeral-storage",
        path: "/spec/initContainers/0/resources/limits/ephemeral-storage"}] : []
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: lab-lowered-limits
spec:
  policyName: lab-lowered-limits
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: lab-required-probes
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {etcdmember.local/required-probes: "true"}
    objectSelector:
      matchLabels: {app.kubernetes.io/name: etcdmember-worker}
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  validations:
  - expression: object.spec.containers.all(c, has(c.livenessProbe) && has(c.readinessProbe))
    message: each container needs a liveness probe and a readiness probe
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: lab-required-probes
spec:
  policyName: lab-required-probes
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: lab-changes-on-update
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    namespaceSelector:
      matchLabels: {etcdmember.local/changes-on-update: "true"}
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods]}
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: 'Object{metadata: Object.metadata{labels: {"etcdmember.local/changed": "true"}}}'
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: lab-changes-on-update
spec:
  policyName: lab-changes-on-update
