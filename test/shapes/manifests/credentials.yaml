# Three ways to lay out certificates. All are found through the pod's settings; none has the key names of a TLS Secret.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Name }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: {{ .Name }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Name }}
spec:
  serviceName: {{ .Name }}
  replicas: {{ .Replicas }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: {{ .Name }}}
  template:
    metadata:
      labels: {app: {{ .Name }}}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: etcd
        image: {{ .Image }}
        {{- $peers := "https" }}{{ if eq .Kind "shared" }}{{ $peers = "http" }}{{ end }}
        command:
        - etcd
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd
        - --listen-client-urls=https://0.0.0.0:2379
        - --listen-peer-urls={{ $peers }}://0.0.0.0:2380
        - --listen-metrics-urls=http://0.0.0.0:2381
        - --advertise-client-urls=https://$(POD_NAME).{{ .Name }}.{{ .Namespace }}.svc:2379
        - --initial-advertise-peer-urls={{ $peers }}://$(POD_NAME).{{ .Name }}.{{ .Namespace }}.svc:2380
        - --initial-cluster={{ range $i, $pod := .Pods }}{{ if $i }},{{ end }}{{ $pod }}={{ $peers }}://{{ $.Host $pod }}:2380{{ end }}
        - --client-cert-auth=true
        {{- if eq .Kind "virtual" }}
        - --trusted-ca-file=/pki/etcd-ca.crt
        - --cert-file=/pki/etcd-server.crt
        - --key-file=/pki/etcd-server.key
        - --peer-trusted-ca-file=/pki/etcd-ca.crt
        - --peer-cert-file=/pki/etcd-peer.crt
        - --peer-key-file=/pki/etcd-peer.key
        {{- else if eq .Kind "shared" }}
        - --trusted-ca-file=/pki/server-ca.crt
        - --cert-file=/pki/all.crt
        - --key-file=/pki/all.key
        {{- end }}
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        {{- range .Env }}
        - {name: {{ .Name }}, value: "{{ .Value }}"}
        {{- end }}
        {{- if eq .Kind "hosted" }}
        - {name: ETCD_TRUSTED_CA_FILE, value: /tls/ca/ca.crt}
        - {name: ETCD_CERT_FILE, value: /tls/server/server.crt}
        - {name: ETCD_KEY_FILE, value: /tls/server/server.key}
        - {name: ETCD_PEER_TRUSTED_CA_FILE, value: /tls/ca/ca.crt}
        - {name: ETCD_PEER_CERT_FILE, value: /tls/peer/peer.crt}
        - {name: ETCD_PEER_KEY_FILE, value: /tls/peer/peer.key}
        startupProbe:
          exec:
            command: [etcdctl, version, --cacert=/tls/ca/ca.crt, --cert=/tls/client/etcd-client.crt, --key=/tls/client/etcd-client.key]
          periodSeconds: 2
          timeoutSeconds: 20
        {{- end }}
        readinessProbe:
          httpGet: {path: /readyz, port: 2381}
          periodSeconds: 2
          timeoutSeconds: 5
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
      {{- if eq .Kind "hosted" }}
        - {name: ca, mountPath: /tls/ca}
        - {name: server, mountPath: /tls/server}
        - {name: peer, mountPath: /tls/peer}
        - {name: client, mountPath: /tls/client}
      volumes:
      - {name: ca, configMap: {name: etcd-ca}}
      - {name: server, secret: {secretName: etcd-server-tls}}
      - {name: peer, secret: {secretName: etcd-peer-tls}}
      - {name: client, secret: {secretName: etcd-client-tls}}
      {{- else }}
        - {name: certs, mountPath: /pki}
      volumes:
      - {name: certs, secret: {secretName: certs}}
      {{- end }}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: {{ .Class }}
      resources:
        requests: {storage: {{ .Size }}}
