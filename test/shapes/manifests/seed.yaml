# The NetworkPolicies of a namespace on a seed of Gardener: all is denied, and pods choose what they need by their labels.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny-all}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: allow-to-dns}
spec:
  podSelector: {matchLabels: {networking.gardener.cloud/to-dns: allowed}}
  policyTypes: [Egress]
  egress: [{ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: allow-to-runtime-apiserver}
spec:
  podSelector: {matchLabels: {networking.gardener.cloud/to-runtime-apiserver: allowed}}
  policyTypes: [Egress]
  egress: [{ports: [{port: 443}, {port: 6443}]}]
