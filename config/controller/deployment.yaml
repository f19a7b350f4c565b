apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcdmember-controller
  labels: &labels
    app.kubernetes.io/name: etcdmember-controller
    app.kubernetes.io/part-of: kubectl-etcdmember
  annotations:
    etcdmember.github.io/schema-version: "12"
spec:
  # No replicas: the default is 1, and "kubectl scale" stays in force after an upgrade. With several replicas one is active, and the
  # others wait.
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: etcdmember-controller
      terminationGracePeriodSeconds: 30
      enableServiceLinks: false
      nodeSelector: {kubernetes.io/os: linux}
      # Several replicas should not fail together.
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: *labels}
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: *labels}
      securityContext:
        # The image names the user, so that OpenShift can assign another.
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: controller
        image: etcdmember.local/controller:dev
        args:
        - --leader-elect
        - --metrics-bind-address=:8080
        - --health-probe-bind-address=:8081
        # Pods that restore a cluster run it.
        - --agent-image=etcdmember.local/agent:dev
        env:
        # Identifies this controller as the holder of a cluster's task lock.
        - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        ports:
        - {name: metrics, containerPort: 8080}
        - {name: probes, containerPort: 8081}
        livenessProbe:
          httpGet: {path: /healthz, port: probes}
          periodSeconds: 20
          timeoutSeconds: 5
        readinessProbe:
          httpGet: {path: /readyz, port: probes}
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          # Enough to continue a roll, and to measure its effect on clients, on a busy node.
          requests: {cpu: 100m, memory: 64Mi}
          limits: {memory: 512Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
