# Three members of an etcd with TLS for clients and peers. In each pod an agent runs etcd, decides how its member joins the
# cluster, and publishes its status.
#
# It needs three Secrets with the keys ca.crt, tls.crt and tls.key (common/certificates.yaml creates them with cert-manager):
#   main-server-tls  etcd's server certificate: names *.main-peer.NAMESPACE.svc (for the other members' agents) and
#                    main-client.NAMESPACE.svc, address 127.0.0.1 (for its own agent)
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
      automountServiceAccountToken: false # Mounted below, only into the container that needs it.
      # Time for etcd to transfer leadership and to exit. The agent forwards the signal.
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
      initContainers:
      # Copies the agent to a volume, because etcd's image does not contain it.
      - name: install-agent
        image: etcdmember.local/agent:dev
        args: [install, /agent]
        resources:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 128Mi}
        securityContext: &restricted
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: agent, mountPath: /agent}
      containers:
      - name: etcd
        image: etcdmember.local/etcd:3.7.3
        command:
        - /agent/etcdmember-agent
        - run
        # The client certificate with which the agent connects to its own member, and to the others for joining and promotion.
        - --cacert=/etc/etcd/tls/client/ca.crt
        - --cert=/etc/etcd/tls/client/tls.crt
        - --key=/etc/etcd/tls/client/tls.key
        - --health-addr=:9980
        - --
        - /usr/local/bin/etcd
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-client-urls=https://0.0.0.0:2379
        - --advertise-client-urls=https://$(POD_NAME).main-peer.$(POD_NAMESPACE).svc:2379
        - --listen-peer-urls=https://0.0.0.0:2380
        - --initial-advertise-peer-urls=https://$(POD_NAME).main-peer.$(POD_NAMESPACE).svc:2380
        # The agent sets --initial-cluster and --initial-cluster-state.
        - --initial-cluster-token=main
        - --client-cert-auth
        - --trusted-ca-file=/etc/etcd/tls/server/ca.crt
        - --cert-file=/etc/etcd/tls/server/tls.crt
        - --key-file=/etc/etcd/tls/server/tls.key
        - --peer-client-cert-auth
        - --peer-trusted-ca-file=/etc/etcd/tls/peer/ca.crt
        - --peer-cert-file=/etc/etcd/tls/peer/tls.crt
        - --peer-key-file=/etc/etcd/tls/peer/tls.key
        # Metrics without a client certificate. This port serves no keys.
        - --listen-metrics-urls=http://0.0.0.0:2381
        - --auto-compaction-mode=periodic
        - --auto-compaction-retention=1h
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        ports:
        - {name: client, containerPort: 2379}
        - {name: peer, containerPort: 2380}
        - {name: metrics, containerPort: 2381}
        - {name: agent, containerPort: 9980}
        # The pod is ready if the member votes and serves a linearizable read. Learners and waiting members are not ready.
        readinessProbe:
          httpGet: {path: /readyz, port: agent}
          periodSeconds: 2
          timeoutSeconds: 5
          failureThreshold: 2
        # This probe fails only if the agent hangs. The probe ignores etcd, because validating a large database can take minutes, and
        # restarting a member does not restore quorum.
        livenessProbe:
          httpGet: {path: /healthz, port: agent}
          periodSeconds: 20
          timeoutSeconds: 5
        resources:
          requests: {cpu: 100m, memory: 160Mi}
        securityContext: *restricted
        volumeMounts:
        - {name: agent, mountPath: /agent, readOnly: true}
        # The agent keeps its record and unusable data in .etcdmember in the data directory.
        - {name: data, mountPath: /var/lib/etcd}
        - {name: server-tls, mountPath: /etc/etcd/tls/server, readOnly: true}
        - {name: peer-tls, mountPath: /etc/etcd/tls/peer, readOnly: true}
        - {name: client-tls, mountPath: /etc/etcd/tls/client, readOnly: true}
        - {name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      volumes:
      - {name: agent, emptyDir: {}}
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
