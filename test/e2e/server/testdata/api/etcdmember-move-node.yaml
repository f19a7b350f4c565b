apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMember
metadata:
  name: to-node-0
spec:
  clusterRef:
    kind: StatefulSet
    name: to-node
  podName: to-node-0
  action:
    id: a
    type: RollVolume
    rollVolume:
      toNode: worker-4
