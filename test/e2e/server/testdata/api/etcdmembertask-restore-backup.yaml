apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata:
  name: main-restore-backup
spec:
  clusterRef:
    kind: Etcd
    name: main
  members:
  - name: main-0
    uid: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f10
  config:
    restore:
      source: Backup
      verifyOnly: false
      allowDataLoss: true
      archive:
        mode: RetainVolume
status:
  restore:
    fromBackup: true
    publishedRevision: 98765
    backup:
      state: Sound
      message: the sidecar has announced later snapshots
      revision: 98700
      keys: 1200
      checkpoints: "98700:1a2b3c4d"
      dbSize: 40Mi
      alarms: [NOSPACE]
      takenAt: "2026-12-01T10:00:00Z"
