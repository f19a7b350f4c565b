# Mutants of the checks of start scripts, ordered by safety rule. The type mutant in ../table.go describes the fields.
mutants:
- rule: 14
  description: doctor forgets an unfinished restore after a start script
  file: internal/task/executor/restore_old_data.go
  old: 'case decide.MustStayVisible(&e.view, last.Reason):'
  new: 'case decide.MustStayVisible(&e.view, last.Reason) && false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestStartIsChecked$'}
- rule: 15
  description: a restore walks into a start script that erases data
  file: internal/restore/restorecheck/preconditions.go
  old: "\t\tcheckStartKeepsData,\n"
  new: ''
  tests:
  - {package: ./internal/restore/decide, run: '^TestErasingScript'}
- rule: 15
  description: restored members meet a start script that was turned on again
  file: internal/restore/restorecheck/preconditions.go
  old: 'BeforeStarting = List{checkStartKeepsData}'
  new: 'BeforeStarting = List{}'
  tests:
  - {package: ./internal/restore/decide, run: '^TestErasingScript'}
- rule: 15
  description: an abort walks into a start script that erases data
  file: internal/restore/restart/empty_members.go
  old: 'case v.Script.InTemplate && '
  new: 'case false && '
  tests:
  - {package: ./internal/restore/decide, run: '^TestErasingScript'}
- rule: 15
  description: a roll meets a start script during an alarm
  file: internal/roll/precondition/member_return.go
  old: 'case s.Alarm != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestErasingScript$'}
- rule: 15
  description: a copy of full volumes meets a start script without a majority
  file: internal/roll/precondition/member_return.go
  old: 'case m.OutOfRoom && '
  new: 'case false && '
  tests:
  - {package: ./internal/roll, run: '^TestErasingScript$'}
- rule: 19
  description: advice leads to a start script that erases data
  file: internal/health/revise/advice.go
  old: 'if mayStartMember && '
  new: 'if mayStartMember && false && '
  tests:
  - {package: ./internal/health, run: '^TestStartErasesData$'}
- rule: 20
  description: a start script may lower the revision
  file: internal/restore/restart/came_back.go
  old: 'case l.Revision < d.Revision:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore/decide, run: '^TestStartLosesData$'}
- rule: 20
  description: a start script may begin a new log
  file: internal/restore/restart/came_back.go
  old: 'case l.AppliedIndex < history.AppliedIndex(d):'
  new: 'case false:'
  tests:
  - {package: ./internal/restore/decide, run: '^TestStartLosesData$'}
- rule: 20
  description: a start script may start another cluster
  file: internal/restore/restart/came_back.go
  old: 'case history.AreDifferent(l.ClusterID, string(d.ClusterID)):'
  new: 'case false:'
  tests:
  - {package: ./internal/restore/decide, run: '^TestStartLosesData$'}
- rule: 20
  description: a start script may change the keys
  file: internal/task/executor/restore_old_data.go
  old: 'case err == nil && hash == surveyed.Hash:'
  new: 'case err == nil && hash != "":'
  tests:
  - {package: ./internal/task/executor, run: '^TestStartIsChecked$'}
- rule: 20
  description: an abort does not check what a start script has left
  file: internal/restore/decide/phase_aborting.go
  old: 'checkOldDataAfterAbort(v), '
  new: ''
  tests:
  - {package: ./internal/restore/decide, run: '^TestAbortChecksWhatCameBack$'}
- rule: 21
  description: the statement says none after a start script has lost data
  file: internal/restore/statement/statement.go
  old: 'return withObservedLoss(v)'
  new: 'return v.Statement'
  tests:
  - {package: ./internal/restore/decide, run: '^TestStartLosesData$'}
