# The three Secrets that the samples need, created and rotated by cert-manager (https://cert-manager.io). One CA signs all certificates. Do
# not use this CA for anything else, because every certificate from this CA gives access to etcd. The DNS names contain the namespace
# "etcd". Change the names if you use another namespace.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: main-selfsigned
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: main-ca
spec:
  isCA: true
  commonName: main-ca
  secretName: main-ca
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {name: main-selfsigned}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: main-ca
spec:
  ca: {secretName: main-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: main-server
spec:
  secretName: main-server-tls
  # etcd's gRPC gateway connects to etcd with this certificate, so it is also a client certificate.
  usages: [server auth, client auth]
  dnsNames:
  - "*.main-peer.etcd.svc"
  - main-client.etcd.svc
  - localhost
  ipAddresses: [127.0.0.1]
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {name: main-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: main-peer
spec:
  secretName: main-peer-tls
  usages: [server auth, client auth]
  dnsNames:
  # Members connect to each other by these names.
  - "*.main-peer.etcd.svc"
  # etcd also compares the name that the address of the connecting member resolves to.
  - "*.main-peer.etcd.svc.cluster.local"
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {name: main-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: main-client
spec:
  commonName: main-agent
  secretName: main-client-tls
  usages: [client auth]
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {name: main-ca}
