apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata:
  name: main-replace-zone
spec:
  clusterRef:
    kind: StatefulSet
    name: main
  members:
  - name: main-1
    uid: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f11
  config:
    replace:
      toZone: eu-west-1b
