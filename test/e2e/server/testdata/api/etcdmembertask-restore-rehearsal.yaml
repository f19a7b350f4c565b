apiVersion: druid.gardener.cloud/v1alpha1
kind: EtcdMemberTask
metadata:
  name: main-restore-rehearsal
spec:
  clusterRef:
    kind: StatefulSet
    name: main
  members:
  - name: main-0
    uid: 0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f10
  config:
    restore:
      source: Claim
      claimName: backups
      verifyOnly: true
      rehearse: true
      scheduledClaim: true
      archive:
        mode: RetainVolume
status:
  restore:
    rehearsal:
      backup: pvc/backups/main-20261201T100000Z-r98700.db
      takenAt: "2026-12-01T10:00:00Z"
      ageSeconds: 3600
      revision: 98700
      keys: 1200
      alarms: [NOSPACE]
      durationSeconds: 14
