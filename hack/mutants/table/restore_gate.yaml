# The last check of a restore, the archives that a restore gives up, and the protection that it keeps.
mutants:
- rule: 21
  description: a restore skips the last comparison
  file: internal/restore/decide/phase_rebuilding.go
  old: 'compareAndBuild(v), restorecheck.AtPointOfNoReturn.Check(v),'
  new: 'compareAndBuild(v),'
  tests:
  - {package: ./internal/restore/decide, run: '^TestGate.*$'}
- rule: 21
  description: a source that was not read passes the last comparison
  file: internal/restore/restorecheck/preconditions.go
  old: 'checkSideNamed, checkAllCompared, '
  new: 'checkSideNamed, '
  tests:
  - {package: ./internal/restore/decide, run: '^TestGate.*$'}
- rule: 21
  description: any split hides a published revision
  file: internal/restore/loss/omission.go
  old: 'case slices.ContainsFunc(listed, coversIt):'
  new: 'case history.IsSplit(v.Data), slices.ContainsFunc(listed, coversIt):'
  tests:
  - {package: ./internal/restore/decide, run: '^TestPublishedRevisionBesideOtherSide$'}
- rule: 21
  description: a start is advised beside a WAL that was not read
  file: internal/restore/restorecheck/preconditions.go
  old: 'List{checkRunningLogsRead, '
  new: 'List{'
  tests:
  - {package: ./internal/restore/decide, run: '^TestStartBesideRunningMembers$'}
- rule: 21
  description: the WAL of a running survivor is not read
  file: internal/restore/decide/step_survey.go
  old: ' || hasOtherSurvivor(v, m))'
  new: ')'
  tests:
  - {package: ./internal/restore/decide, run: '^TestStartBesideRunningMembers$'}
- rule: 21
  description: a scheduled snapshot is contained whatever its users
  file: internal/safety/history/contains.go
  old: 'wasBackedUpAs(source, c) && hasUsersOf(source, c)'
  new: 'wasBackedUpAs(source, c)'
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: a backup from before a restore needs no consent for what that restore gave up
  file: internal/safety/history/proof_records.go
  old: 'return source.SavedAt.After(r.StartedAt.Time)'
  new: 'return true'
  tests:
  - {package: ./internal/safety/history, run: '^TestSavedAfterRestore$'}
- rule: 17
  description: a given-up archive is deleted without the flag
  file: internal/safety/data.go
  old: 'objection == nil || !h.AcceptsLoss'
  new: 'objection == nil'
  tests:
  - {package: ./internal/task/archives, run: '^TestDeleteGivenUp$'}
- rule: 17
  description: a given-up archive is deleted although the restored data is gone
  file: internal/safety/given_up.go
  old: 'return h.checkHasData(dataVersion{g.last.ClusterID, g.last.Revision})'
  new: 'return nil'
  tests:
  - {package: ./internal/task/archives, run: '^TestDeleteGivenUp$'}
- rule: 29
  description: restored members get random IDs
  file: internal/restore/rebuild/restore.go
  old: 'cmp.Or(t.BootstrapToken, t.Token)'
  new: 'cmp.Or(t.Token, t.BootstrapToken)'
  tests:
  - {package: ./test/e2e/process, run: '^TestRebuildKeepsBootstrapGuard$'}
- rule: 29
  description: a restored cluster has the ID of a first start
  file: internal/restore/rebuild/restore.go
  old: 'if t.BootstrapToken != "" {'
  new: 'if false {'
  tests:
  - {package: ./test/e2e/process, run: '^TestRebuildKeepsBootstrapGuard$'}
- rule: 29
  description: an unreadable token is taken for the default
  file: internal/podspec/settings.go
  old: ' || !s.Flags.Known(flagToken)'
  new: ''
  tests:
  - {package: ./internal/podspec, run: '^TestBootstrap$'}
