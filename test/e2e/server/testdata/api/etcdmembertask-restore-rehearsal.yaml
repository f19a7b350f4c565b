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
      before: "2026-12-01T10:30:00Z"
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
      etcdVersion: 3.6.12
      emptyDir: true
    verdict: Failed
    snapshot:
      location: pvc/backups/main-20261201T100000Z-r98700.db
      state: Sound
      message: the newest snapshot has less than half the keys of an earlier one
      takenAt: "2026-12-01T10:00:00Z"
      sha256: 4f64e95f1cdbd7fb6415f2ea7a6bc8209b4cf83f9f45ec035bcd634d61e82dcd
      origin: etcd/0d3b0a5c-6a57-4f9b-8f3a-3f6e6a3f9f11
      newest: true
      intervalSeconds: 3600
      doubt: FewerKeys
      doubtSince: "2026-12-01T10:00:00Z"
      candidates: [main-20261201T090000Z-r91000.db, main-20261201T100000Z-r98700.db]
      fault: the newest snapshot has less than half the keys of an earlier one
      warning: the keys have fallen before
    backup:
      state: Sound
      late: the last full snapshot is 3d old, but one is expected every 24h
    data:
    - {member: main-0, state: InUse, authEnabled: true}
