# Mutants of the workers of a restore. The type mutant in ../table.go describes the fields.
mutants:
- rule: 11
  description: a restore accepts new databases that differ
  file: internal/restore/restorecheck/new_cluster.go
  old: 'm.Maker.Made.Digest != want.Digest'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestMakersStay$'}
- rule: 11
  description: a fetched database is not compared with the original
  file: internal/data/transfer/fetch.go
  old: 'digest != final.digest()'
  new: 'false'
  tests:
  - {package: ./internal/data/transfer, run: '^TestFetchCorrectsDraft$'}
- rule: 11
  description: a block of a draft is not corrected
  file: internal/data/disk/update.go
  old: '!bytes.Equal(u.present[:n], p)'
  new: '!bytes.Equal(u.present[:n], p) && n == 0'
  tests:
  - {package: ./internal/data/disk, run: '^TestUpdate$'}
- rule: 21
  description: the sender builds from the volumes of another member
  file: internal/restore/decide/step_replace_makers.go
  old: 'w.OldVolumesOf != datasource.MemberData(v).Member'
  new: 'w.OldVolumesOf == ""'
  tests:
  - {package: ./internal/restore/decide, run: '^TestMakersStay$'}
- rule: 21
  description: the second survey takes a result from before the stop
  file: internal/restore/restorepods/readers.go
  old: 'return requestOf(pod).Number == 0 || hasFailed'
  new: 'return hasFailed'
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestStandbyCountsOnlyAfterRequest$'}
- rule: 12
  description: the answer to an earlier request counts
  file: internal/restore/restorepods/worker_report.go
  old: ' && a.Number == request.Number'
  new: ''
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestAnswerInLog$'}
- rule: 12
  description: the answer of another pod counts
  file: internal/restore/restorepods/worker_report.go
  old: 'a.Pod == string(pod.UID) && '
  new: ''
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestAnswerInLog$'}
- rule: 13
  description: a confirmed restore does not wait for its trials
  file: internal/restore/decide/phase_preparing.go
  old: 'return !v.Confirmed && !v.IsPlan'
  new: 'return !v.IsPlan'
  tests:
  - {package: ./internal/restore/decide, run: '^TestQuestionDuringTrials$'}
- rule: 15
  description: a helper pod keeps a member from its volume
  file: internal/restore/decide/step_share_old_volumes.go
  old: 'owner.Pod.Node != w.Node'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestOldVolumesAreReleased$'}
- rule: 16
  description: new volumes are created during the survey without their checks
  file: internal/restore/decide/step_try_early.go
  old: ' || restorecheck.BeforeTryingEarly.Check(guessed) != nil'
  new: ' || restorecheck.BeforeTryingEarly == nil'
  tests:
  - {package: ./internal/restore/decide, run: '^TestMakersStartDuringSurvey$'}
- rule: 25
  description: drafts are copied while a member serves
  file: internal/restore/decide/step_share_old_volumes.go
  old: 'v.HasAnyServed()'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestDraftsDisturbNothing$'}
- rule: 8
  description: an election that has succeeded shortens the query before the stop
  file: internal/task/executor/restore_election.go
  old: 'return m.Live.Value.Serves'
  new: 'return false'
  tests:
  - {package: ./internal/task/executor, run: '^TestElectionsExpire$'}
- rule: 9
  description: a serving member gets the short grace period
  file: internal/restore/restorepods/stop_start.go
  old: 'm != nil && m.Live.Value.Serves'
  new: 'm == nil'
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestOnlyIdleMembersStopEarly$'}
- rule: 17
  description: a restore that may be refused uses up volumes that an administrator has created
  file: internal/restore/decide/step_try_early.go
  old: ' && areVolumesProvisioned(v):'
  new: ':'
  tests:
  - {package: ./internal/restore/decide, run: '^TestMakersStartDuringSurvey$'}
- rule: 13
  description: a rehearsal reads any PVC without the verb anyClaim
  file: internal/restore/restorecheck/backup.go
  old: 'v.Request.ClaimName == v.ScheduledClaim'
  new: 'true'
  tests:
  - {package: ./internal/restore/decide, run: '^TestRehearsal$'}
- rule: 12
  description: a rehearsal succeeds although etcd was not started
  file: internal/restore/decide/phase_checking_backup.go
  old: 'case !w.Made.Rehearsed:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore/decide, run: '^TestRehearsal$'}
