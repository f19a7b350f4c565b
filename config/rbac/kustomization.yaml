apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- agent.yaml
- agent-volumes.yaml
- controller.yaml
- controller-volumes.yaml
- controller-restore.yaml
- controller-secrets.yaml
- viewer.yaml
- admin.yaml
- live.yaml
- actor.yaml
- operator.yaml
- operator-restricted.yaml
- restorer.yaml
- restorer-restricted.yaml
- rehearser.yaml
