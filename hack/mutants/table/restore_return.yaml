# Mutants of the return of a cluster that serves. The type mutant in ../table.go describes the fields.
mutants:
- rule: 8
  description: a serving cluster is stopped without --allow-downtime
  file: internal/restore/return.go
  old: 'return v.AllowDowntime && AllowsReturn(v.Request)'
  new: 'return AllowsReturn(v.Request)'
  tests:
  - {package: ./internal/task/executor, run: '^TestReturnKeepsServing$'}
- rule: 13
  description: a return asks before all data is built
  file: internal/restore/decide/phase_preparing.go
  old: 'd != nil || !v.IsReturn() || v.IsPlan {'
  new: 'true {'
  tests:
  - {package: ./internal/task/executor, run: '^TestReturnAsksWhenBuilt$'}
- rule: 21
  description: a return builds its data without consent
  file: internal/restore/restorecheck/preconditions.go
  old: 'List{checkWritesGivenUp, '
  new: 'List{'
  tests:
  - {package: ./internal/task/executor, run: '^TestReturnKeepsServing$'}
- rule: 21
  description: a repeated stop accepts an old confirmation
  file: internal/restore/decide/phase_rebuilding.go
  old: 'd != nil && v.IsOutagePending() {'
  new: 'false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestReturnKeepsServing$'}
- rule: 21
  description: the consent of a return lacks the later snapshots
  file: internal/restore/choice/consent.go
  old: '(c.view.IsReturn() || o.Revision > c.Source.Revision)'
  new: 'o.Revision > c.Source.Revision'
  tests:
  - {package: ./internal/task/executor, run: '^TestReturnCoversBackupsUntilStop$'}
- rule: 15
  description: a return runs a hook that removes its member
  file: internal/restore/restorecheck/effects.go
  old: 'm.Pod.Hooks; !v.StopsQuorum() {'
  new: 'm.Pod.Hooks; true {'
  tests:
  - {package: ./internal/task/executor, run: '^TestReturnKeepsServing$'}
