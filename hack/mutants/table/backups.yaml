# Mutants of the choice of a snapshot, of the verdict about a backup, and of rehearsals.
mutants:
- rule: 27
  description: a snapshot with a recent fall in keys passes the verification
  file: internal/safety/backups/verdict.go
  old: 'now.Sub(s.DoubtSince.Time) > doubtFailsFor'
  new: 'true'
  tests:
  - {package: ./internal/safety/backups, run: '^TestJudge$'}
- rule: 27
  description: snapshots that have stopped without a CronJob are not late
  file: internal/safety/backups/late.go
  old: 'now.Sub(t.Newest) > 2*t.Interval'
  new: 'false'
  tests:
  - {package: ./internal/safety/backups, run: '^TestFindDelays$'}
- rule: 28
  description: a rehearsal passes although the snapshot has failed its verification
  file: internal/restore/decide/phase_checking_backup.go
  old: 'fault = v.Snapshot.Fault'
  new: 'fault = ""'
  tests:
  - {package: ./internal/restore/decide, run: '^TestRehearsal$'}
- rule: 27
  description: a late backup of etcd-druid passes the verification
  file: internal/restore/decide/phase_checking_backup.go
  old: 'v.Backup.Late != ""'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestLateStoreFailsOnlyVerification$'}
- rule: 14
  description: a rehearsal waits forever for the file of a killed command
  file: internal/restore/decide/phase_checking_backup.go
  old: 'case v.IsCommandGone &&'
  new: 'case false &&'
  tests:
  - {package: ./internal/restore/decide, run: '^TestRehearsal$'}
- rule: 7
  description: a restore takes a snapshot that is in doubt
  file: internal/data/snapshots/read.go
  old: 'err == nil && chosen.Doubt != ""'
  new: 'false'
  tests:
  - {package: ./internal/data/snapshots, run: '^TestBefore$'}
- rule: 7
  description: a snapshot from after the requested time is chosen
  file: internal/data/snapshots/read.go
  old: 'return !o.Time.Before(s.before)'
  new: 'return false'
  tests:
  - {package: ./internal/data/snapshots, run: '^TestBefore$'}
- rule: 20
  description: a serving cluster returns to the unnamed snapshot of another origin
  file: internal/cli/restorecmd/from.go
  old: 'return stopsQuorum || ('
  new: 'return ('
  tests:
  - {package: ./internal/cli/restorecmd, run: '^TestOtherOriginNeedsName$'}
- rule: 20
  description: a return switches authentication off without saying so
  file: internal/restore/statement/return.go
  old: 'case isEnabled && !source.AuthEnabled:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore/statement, run: '^TestWarnOfAuth$'}
- rule: 26
  description: two rehearsals keep ending each other
  file: internal/api/task/verification.go
  old: 'return !OnlyVerifies(next) ||'
  new: 'return true ||'
  tests:
  - {package: ./internal/task/executor, run: '^TestVerificationGivesWay$'}
- rule: 17
  description: the volume with the copy of a backup stays behind
  file: internal/restore/restorepods/clean_up.go
  old: '== roleScratch, '
  new: '== "none", '
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestWorkVolumeOfRetainingClass$'}
