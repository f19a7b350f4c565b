apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata:
  name: main-auto-replace
spec:
  clusterRef:
    kind: StatefulSet
    name: main
  members:
  - name: main-1
    uid: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f11
  config:
    replace:
      automatic:
        cause: DataDamaged
        claimUID: 5b1c2d7e-0c1f-4a55-9d0e-7f4f1f6f2a22
      soak: 1m
