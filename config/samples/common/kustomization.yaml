# Used by both samples: the agents' identity, the controller's grant, the Services and the PodDisruptionBudget.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- rbac.yaml
- services.yaml
# Uncomment if cert-manager is installed. Otherwise create the three Secrets that statefulset.yaml names.
# - certificates.yaml
