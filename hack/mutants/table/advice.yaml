# Mutants of the gate for printed commands. The type mutant in ../table.go describes the fields.
mutants:
- rule: 19
  description: findings do not pass the gate for printed commands
  file: internal/health/revise/workload.go
  old: 'if len(rv.findings) == 0 {'
  new: 'if true {'
  tests:
  - {package: ./internal/health, run: '^TestPrintedCommandsKeepQuorum$'}
- rule: 19
  description: a template is changed under RollingUpdate while a member is down
  file: internal/safety/printed.go
  old: 'if (change.Template || resumesRollout) && g.now.needsOnDelete() {'
  new: 'if resumesRollout && g.now.needsOnDelete() {'
  tests:
  - {package: ./internal/safety, run: '^TestGuard$'}
- rule: 19
  description: a StatefulSet is recreated as Parallel under RollingUpdate while a member is down
  file: internal/safety/printed.go
  old: 'resumesRollout := change.Parallel && g.now.hasOutdatedMemberUp()'
  new: 'resumesRollout := false'
  tests:
  - {package: ./internal/health, run: '^TestParallelPolicyResumesNoRollout$'}
- rule: 19
  description: advice leaves the update strategy OnDelete
  file: internal/safety/printed.go
  old: 'if hasSetOnDelete && !w.KeepsOnDelete && w.hasMemberDown() {'
  new: 'if hasSetOnDelete && false {'
  tests:
  - {package: ./internal/safety, run: '^TestGuard$'}
- rule: 19
  description: a printed command may stop a member that the quorum needs
  file: internal/safety/printed_stops.go
  old: 'return len(stopped) > 0 && left < model.Quorum(w.Voters)'
  new: 'return len(stopped) > 0 && left < model.Quorum(w.Voters)-1'
  tests:
  - {package: ./internal/safety, run: '^TestGuard$'}
- rule: 19
  description: an outage is advised before the members are compared
  file: internal/health/remedy/original_data.go
  old: 'if !serves || od.State.IsSplit()'
  new: 'if true || !serves || od.State.IsSplit()'
  tests:
  - {package: ./internal/health, run: '^TestEmptyMajorityIsComparedFirst$'}
- rule: 19
  description: a compaction comes before the step that protects data
  file: internal/health/revise/prerequisites.go
  old: 'protection = protection.Or(f.Steps.Protection())'
  new: 'protection = nil'
  tests:
  - {package: ./internal/health, run: '^TestLastStepOfPairs$'}
- rule: 27
  description: a comparison from before an empty start proves equal data
  file: pkg/model/comparison.go
  old: ' || last.At.Before(lastEmptyStart)'
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestEmptyMajorityIsComparedFirst$'}
- rule: 19
  description: a page stops members that cannot start again
  file: internal/health/remedy/volumes.go
  old: '.Needing(advice.Restart)'
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestEveryPairOfFaults$'}
- rule: 19
  description: a roll is advised while a member is down
  file: internal/health/remedy/needs.go
  old: 'needs |= advice.MembersUp'
  new: 'needs |= 0'
  tests:
  - {package: ./internal/health, run: '^TestLostDataIsNoReasonForUndo$'}
- rule: 19
  description: a generic check precedes a known fix
  file: internal/health/revise/next.go
  old: 'case rv.isGeneric(rv.findings[runnable[0]]):'
  new: 'case false:'
  tests:
  - {package: ./internal/health, run: '^TestNextStepMendsWhatRepairsNeed$'}
- rule: 19
  description: a task is advised although its plan is refused
  file: internal/health/revise/next.go
  old: 'r.Task.Verb != "" && i <'
  new: 'false && i <'
  tests:
  - {package: ./internal/health, run: '^TestRefusedTaskIsNotNext$'}
- rule: 26
  description: the next step waits for a task that needs a person
  file: internal/health/facts/tasks.go
  old: 't.NeedsPerson || '
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestWaitNeedsEvidence$'}
- rule: 22
  description: a member is replaced while the revisions of the others differ
  file: internal/health/revise/conditions.go
  old: 'isDisputed(f) && f.Severity != finding.Notice'
  new: 'false'
  tests:
  - {package: ./internal/health, run: '^TestDisputedDataIsNotReplaced$'}
