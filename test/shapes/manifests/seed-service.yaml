# What Gardener derives from one port of a Service: for pods of its own namespace, or of garden, that have the label.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: ingress-{{ .Label }}, namespace: {{ .Shoot }}}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: etcd-statefulset}}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: {{ .Port }}}]
    from:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ .From }}}}
      podSelector: {matchLabels: {networking.resources.gardener.cloud/{{ .Label }}: allowed}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: egress-{{ .Shoot }}-{{ .Port }}, namespace: {{ .From }}}
spec:
  podSelector: {matchLabels: {networking.resources.gardener.cloud/{{ .Label }}: allowed}}
  policyTypes: [Egress]
  egress:
  - ports: [{port: {{ .Port }}}]
    to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ .Shoot }}}}
      podSelector: {matchLabels: {app.kubernetes.io/component: etcd-statefulset}}
