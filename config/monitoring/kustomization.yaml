# Resources for Prometheus and Grafana. The alerts and the PodMonitor need the CRDs of the Prometheus operator. The dashboard is in a
# ConfigMap, which Grafana's sidecar finds by label.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: etcdmember-system
resources:
- podmonitor.yaml
- rules.yaml
configMapGenerator:
- name: etcdmember-dashboard
  files: [etcdmember.json=dashboard.json]
  options:
    disableNameSuffixHash: true
    labels: {grafana_dashboard: "1", app.kubernetes.io/part-of: kubectl-etcdmember}
