{{- $name := include "name" . }}
{{- $domain := include "domain" . }}
{{- $peers := list }}
{{- range until (int .Values.replicaCount) }}
{{- $peers = append $peers (printf "%s-%d=http://%s-%d.%s:2380" $name . $name . $domain) }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-headless
  {{- include "release" . }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ include "selector" . }}
  ports:
  - {name: client, port: 2379}
  - {name: peer, port: 2380}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- include "release" . }}
spec:
  selector: {{ include "selector" . }}
  ports:
  - {name: client, port: 2379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  {{- include "release" . }}
spec:
  minAvailable: 51%
  selector:
    matchLabels: {{ include "selector" . }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "release" . }}
spec:
  serviceName: {{ $name }}-headless
  replicas: {{ .Values.replicaCount }}
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels: {{ include "selector" . }}
  template:
    metadata:
      labels: {{ include "selector" . }}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        runAsGroup: 1001
        fsGroup: 1001
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: etcd
        image: {{ .Values.image }}
        env:
        - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: MY_STS_NAME, value: {{ $name }}}
        - {name: ETCD_ON_K8S, value: "yes"}
        - {name: ETCD_DISASTER_RECOVERY, value: {{ .Values.disasterRecovery | ternary "yes" "no" | quote }}}
        {{- with .Values.provisionalSeconds }}
        - {name: PROVISIONAL_SECONDS, value: {{ quote . }}}
        {{- end }}
        {{- if .Values.loopback }}
        - {name: PROVISIONAL_ON_LOOPBACK, value: "yes"}
        {{- end }}
        - {name: ETCD_NAME, value: $(MY_POD_NAME)}
        - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
        - {name: ETCD_LISTEN_CLIENT_URLS, value: "http://0.0.0.0:2379"}
        - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
        - name: ETCD_ADVERTISE_CLIENT_URLS
          value: http://$(MY_POD_NAME).{{ $domain }}:2379,http://{{ $name }}.{{ .Release.Namespace }}.svc.cluster.local:2379
        - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(MY_POD_NAME).{{ $domain }}:2380"}
        - {name: ETCD_INITIAL_CLUSTER, value: {{ join "," $peers | quote }}}
        - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
        - {name: ETCD_CLUSTER_DOMAIN, value: {{ $domain }}}
        - {name: ETCD_AUTH_TOKEN, value: "jwt,priv-key=/opt/bitnami/etcd/certs/token/jwt-token.pem,sign-method=ES256,ttl=10m"}
        # Every probe logs in, and the default cost would fill a small machine.
        - {name: ETCD_BCRYPT_COST, value: "4"}
        - {name: ALLOW_NONE_AUTHENTICATION, value: {{ eq .Values.password "none" | ternary "yes" "no" | quote }}}
        {{- if eq .Values.password "file" }}
        - {name: ETCD_ROOT_PASSWORD_FILE, value: /opt/bitnami/etcd/secrets/password}
        {{- else if eq .Values.password "variable" }}
        - {name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: {{ $name }}, key: etcd-root-password}}}
        {{- end }}
        {{- range .Values.extraEnv }}
        - {{ toJson . }}
        {{- end }}
        ports:
        - {name: client, containerPort: 2379}
        - {name: peer, containerPort: 2380}
        readinessProbe:
          exec: {command: [/opt/bitnami/scripts/etcd/healthcheck.sh]}
          periodSeconds: 4
          timeoutSeconds: 10
        livenessProbe:
          exec: {command: [/opt/bitnami/scripts/etcd/healthcheck.sh]}
          initialDelaySeconds: 60
          periodSeconds: 30
          timeoutSeconds: 10
          failureThreshold: 5
        {{- if .Values.preStop }}
        lifecycle:
          preStop:
            exec: {command: [/opt/bitnami/scripts/etcd/prestop.sh]}
        {{- end }}
        resources:
          requests: {cpu: 100m}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          readOnlyRootFilesystem: true
        volumeMounts:
        - {name: data, mountPath: /bitnami/etcd}
        - {name: etcd-jwt-token, mountPath: /opt/bitnami/etcd/certs/token, readOnly: true}
        {{- if eq .Values.password "file" }}
        - {name: etcd-secrets, mountPath: /opt/bitnami/etcd/secrets}
        {{- end }}
        {{- if .Values.disasterRecovery }}
        - {name: snapshot-volume, mountPath: /snapshots}
        {{- end }}
      volumes:
      {{- if .Values.disasterRecovery }}
      - name: snapshot-volume
        persistentVolumeClaim: {claimName: {{ $name }}-snapshotter}
      {{- end }}
      - name: etcd-jwt-token
        secret: {secretName: {{ $name }}-jwt-token, defaultMode: 256}
      {{- if eq .Values.password "file" }}
      - name: etcd-secrets
        projected:
          sources:
          - secret:
              name: {{ $name }}
              items: [{key: etcd-root-password, path: password}]
      {{- end }}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: {{ .Values.persistence.storageClass }}
      resources:
        requests: {storage: {{ .Values.persistence.size }}}
