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
- rule: 28
  description: a restore succeeds although no pod is ready
  file: internal/restore/decide/phase_verifying.go
  old: 'return requireReadyPod(v, done)'
  new: 'return done'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreNeedsReadyPod$'}
- rule: 28
  description: a start succeeds although no pod is ready
  file: internal/restore/decide/phase_restarting.go
  old: 'requireReadyPod(v, done))'
  new: 'done)'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreNeedsReadyPod$'}
- rule: 15
  description: a rolling update may stop a restored member while another member is down
  file: internal/task/executor/restore_guard.go
  old: 'if !v.Started || v.Set.Gated'
  new: 'if true || v.Set.Gated'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreGuardsStartedMembers$'}
- rule: 26
  description: the guard keeps the corrected template from a member that hangs
  file: internal/restore/decide/step_replace_outdated_pods.go
  old: '(isStuck(v, m) || isLeftBehind(v, m))'
  new: 'isStuck(v, m)'
  tests:
  - {package: ./internal/restore/decide, run: '^TestChangedTemplate$'}
- rule: 25
  description: a return writes all new volumes at once while the members serve
  file: internal/restore/decide/phase_rebuilding.go
  old: 'len(waiting) < maxPacedCopies(v)'
  new: 'true'
  tests:
  - {package: ./internal/restore/decide, run: '^TestReturnPacesItsBuild$'}
