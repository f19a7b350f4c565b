# Mutants of the proofs and the consent of a restore. The type mutant in ../table.go describes the fields.
mutants:
- rule: 21
  description: a proof does without the facts that could refute it
  file: internal/safety/history/proof_facts.go
  old: 'return isComplete(a) && isComplete(b) && '
  new: 'return '
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: a contradiction refutes no proof
  file: internal/safety/history/contains.go
  old: '!hasRefutingFacts(source, c), AreSeparate(source, c):'
  new: '!hasRefutingFacts(source, c):'
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: uncommitted requests are dropped without a later leader
  file: internal/safety/history/proof_contents.go
  old: '&& slices.ContainsFunc(source.Terms, isLater)'
  new: '&& (slices.ContainsFunc(source.Terms, isLater) || true)'
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: equal keys hide other users
  file: internal/safety/history/contains.go
  old: 'hasSameKeys(source, c) && hasUsersOf(source, c)'
  new: 'hasSameKeys(source, c)'
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: equal keys hide unapplied writes
  file: internal/safety/history/proof_contents.go
  old: 'return lastRevision(c) == c.Revision && '
  new: 'return '
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: a snapshot contains the backups by its revision
  file: internal/safety/history/contains.go
  old: "case source.Kind == Snapshot, !reaches:\n\t\treturn false"
  new: "case source.Kind == Snapshot, !reaches:\n\t\treturn reaches && c.IsBackup()"
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: the backup contains a voter that began after its full snapshot
  file: internal/safety/history/proof_times.go
  old: 'beganBefore(c, backup.SavedAt)'
  new: 'beganBefore(c, backup.LastWritten())'
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: voters that never ran together have one history
  file: internal/safety/history/contains.go
  old: ' && haveRunTogether(source, c)'
  new: ''
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: times replace a comparison that is possible
  file: internal/safety/history/contains.go
  old: ' && isBeyondComparison(source, c)'
  new: ''
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: a restore ignores the scheduled snapshots
  file: internal/restore/datasource/copies.go
  old: 'if v.Scheduled != nil {'
  new: 'if false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelAfterConfirmation$'}
- rule: 21
  description: the flag covers a copy that was not listed
  file: internal/restore/choice/consent.go
  old: 'slices.Contains(consent.GivenUp, o.ID)'
  new: 'true'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelAfterConfirmation$'}
- rule: 21
  description: an external source replaces volumes that were not compared
  file: internal/restore/decide/phase_rebuilding.go
  old: 'return cmp.Or(surveyData(v, afterStop), restorecheck.AfterComparing.Check(v), next)'
  new: 'return next'
  tests:
  - {package: ./internal/restore/decide, run: '^TestConsent$'}
- rule: 21
  description: the flag does not end a restore whose members differ after the stop
  file: internal/restore/choice/consent.go
  old: ' || o.Kind == history.Volume || '
  new: ' || '
  tests:
  - {package: ./internal/restore/decide, run: '^TestConsent$'}
- rule: 21
  description: an archive loses its proof after the stop
  file: internal/restore/choice/choose.go
  old: 'slices.Contains(v.Consent.Proven, c.ID)'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestConsent$'}
- rule: 21
  description: a deposed leader stands for a copy that has committed its last requests
  file: internal/safety/history/contains.go
  old: 'c.Record != nil && hasRecordedDescent(holder, c)'
  new: 'c.Record != nil && Contains(holder, c)'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
