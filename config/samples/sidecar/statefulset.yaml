# Three etcd members with TLS for clients and peers. An agent runs as a sidecar of each member, and publishes the member's status. The agent
# does not start etcd, and does not rejoin a member that has lost its data. For that, the agent must run etcd, as in ../statefulset.yaml.
#
# It needs three Secrets with the keys ca.crt, tls.crt and tls.key (../common/certificates.yaml creates them with cert-manager):
#   main-server-tls  etcd's server certificate: names *.main-peer.NAMESPACE.svc and main-client.NAMESPACE.svc, address
#                    127.0.0.1 (for the agent)
#   main-peer-tls    etcd's peer certificate, for server and client use: names *.main-peer.NAMESPACE.svc and, because etcd
#                    checks the connecting member's host name, *.main-peer.NAMESPACE.svc.CLUSTERDOMAIN
#   main-client-tls  the agent's client certificate
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: main
  labels: &labels
    app.kubernetes.io/name: etcd
    app.kubernetes.io/instance: main
  annotations:
    # Client certificate of the controller and of "kubectl etcdmember status".
    etcdmember.github.io/client-tls-secret: main-client-tls
spec:
  replicas: 3
  serviceName: main-peer
  # Start all pods at once: members need each other to become ready.
  podManagementPolicy: Parallel
  # "kubectl etcdmember roll-pods" replaces pods while etcd keeps its quorum. The StatefulSet's own controller does not check etcd.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: main-agent
      automountServiceAccountToken: false # Mounted below, only into the agent's container.
      terminationGracePeriodSeconds: 30
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        # Changing the owner of every file at each start can take minutes on a large volume.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: *labels
      containers:
      - name: etcd
        image: etcdmember.local/etcd:3.7.3
        command:
        - /usr/local/bin/etcd
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-client-urls=https://0.0.0.0:2379
        - --advertise-client-urls=https://$(POD_NAME).main-peer.$(POD_NAMESPACE).svc:2379
        - --listen-peer-urls=https://0.0.0.0:2380
        - --initial-advertise-peer-urls=https://$(POD_NAME).main-peer.$(POD_NAMESPACE).svc:2380
        - --initial-cluster=main-0=https://main-0.main-peer.$(POD_NAMESPACE).svc:2380,main-1=https://main-1.main-peer.$(POD_NAMESPACE).svc:2380,main-2=https://main-2.main-peer.$(POD_NAMESPACE).svc:2380
        - --initial-cluster-token=main
        - --initial-cluster-state=new
        - --client-cert-auth
        - --trusted-ca-file=/etc/etcd/tls/server/ca.crt
        - --cert-file=/etc/etcd/tls/server/tls.crt
        - --key-file=/etc/etcd/tls/server/tls.key
        - --peer-client-cert-auth
        - --peer-trusted-ca-file=/etc/etcd/tls/peer/ca.crt
        - --peer-cert-file=/etc/etcd/tls/peer/tls.crt
        - --peer-key-file=/etc/etcd/tls/peer/tls.key
        # Health for the kubelet, which has no client certificate, and metrics. This port serves no keys.
        - --listen-metrics-urls=http://0.0.0.0:2381
        - --auto-compaction-mode=periodic
        - --auto-compaction-retention=1h
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        ports:
        - {name: client, containerPort: 2379}
        - {name: peer, containerPort: 2380}
        - {name: metrics, containerPort: 2381}
        # The pod is ready if the member serves a linearizable read (/readyz, since 3.4.29 and 3.5.11) and votes (since 3.5.19).
        readinessProbe:
          httpGet: {path: /readyz, port: metrics}
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 2
        # This probe fails only if etcd hangs. The probe ignores the other members, because a restart does not restore quorum.
        livenessProbe:
          httpGet: {path: /livez, port: metrics}
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 6
        startupProbe:
          httpGet: {path: /livez, port: metrics}
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 120
        resources:
          requests: {cpu: 100m, memory: 128Mi}
        securityContext: &restricted
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
        - {name: server-tls, mountPath: /etc/etcd/tls/server, readOnly: true}
        - {name: peer-tls, mountPath: /etc/etcd/tls/peer, readOnly: true}
      - name: agent
        image: etcdmember.local/agent:dev
        args:
        - sidecar
        - --endpoint=https://127.0.0.1:2379
        - --cacert=/etc/etcd/tls/client/ca.crt
        - --cert=/etc/etcd/tls/client/tls.crt
        - --key=/etc/etcd/tls/client/tls.key
        - --data-dir=/var/lib/etcd/data
        - --health-addr=:9980
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        ports:
        - {name: agent, containerPort: 9980}
        livenessProbe:
          httpGet: {path: /healthz, port: agent}
          periodSeconds: 20
          timeoutSeconds: 5
        # The agent has no readiness probe, because etcd's probe decides whether clients may use the member. The agent's /readyz only
        # reports whether the agent publishes the status.
        resources:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 128Mi}
        securityContext: *restricted
        volumeMounts:
        # To read the size of the file system, and whether it is read-only.
        - {name: data, mountPath: /var/lib/etcd, readOnly: true}
        - {name: client-tls, mountPath: /etc/etcd/tls/client, readOnly: true}
        - {name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      volumes:
      - {name: server-tls, secret: {secretName: main-server-tls, defaultMode: 0440}}
      - {name: peer-tls, secret: {secretName: main-peer-tls, defaultMode: 0440}}
      - {name: client-tls, secret: {secretName: main-client-tls, defaultMode: 0440}}
      - name: token
        projected:
          defaultMode: 0440
          sources:
          - serviceAccountToken: {path: token, expirationSeconds: 3600}
          - configMap:
              name: kube-root-ca.crt
              items: [{key: ca.crt, path: ca.crt}]
          - downwardAPI:
              items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
