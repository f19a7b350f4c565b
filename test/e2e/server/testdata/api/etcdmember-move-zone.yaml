apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMember
metadata:
  name: to-zone-0
spec:
  clusterRef:
    kind: StatefulSet
    name: to-zone
  podName: to-zone-0
  action:
    id: a
    type: RollVolume
    rollVolume:
      toZone: eu-west-1b
