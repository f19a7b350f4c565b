apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata:
  name: main-upgrade
spec:
  clusterRef:
    kind: StatefulSet
    name: main
  members:
  - name: main-0
    uid: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f10
  config:
    upgrade:
      image: registry.k8s.io/etcd:3.7.3-0
      sameRepository: true
      version: 3.7.3
      setFlags: [feature-gates=InitialCorruptCheck=true]
      removeFlags: [experimental-initial-corrupt-check]
      soak: 1m
  finish: true
