# Mutants of soaks, early copies and the hashes of files. The type mutant in ../table.go describes the fields.
mutants:
- rule: 1
  description: a restart during the soak goes unnoticed
  file: internal/roll/precondition/soak.go
  old: 'case m.Pod.StartedAgainAt.After(since) &&'
  new: 'case false && m.Pod.StartedAgainAt.After(since) &&'
  tests:
  - {package: ./internal/roll, run: '^TestSoakNeedsReadyPod$'}
- rule: 1
  description: the next member begins while a pod is not ready
  file: internal/roll/precondition/soak.go
  old: 'case awaitsPod && s.HasOtherPendingMember(m):'
  new: 'case awaitsPod && s.HasOtherPendingMember(m) && soak == 0:'
  tests:
  - {package: ./internal/roll, run: '^TestSoakNeedsReadyPod$'}
- rule: 1
  description: a start script gets a short soak
  file: internal/roll/state/soak.go
  old: 'case m.ProvisionalFor > 0, m.Record.Soak'
  new: 'case m.Record.Soak'
  tests:
  - {package: ./internal/roll, run: '^TestDefaultSoakOfLastMember$'}
- rule: 15
  description: a rolling update follows the last member without a soak
  file: internal/roll/state/soak.go
  old: 'case s.IsRollingUpdatePending():'
  new: 'case s.IsRollingUpdatePending() && false:'
  tests:
  - {package: ./internal/roll, run: '^TestDefaultSoakOfLastMember$'}
- rule: 23
  description: a changed pod gets a short soak
  file: internal/roll/state/soak.go
  old: '&& differs && s.Find(hasTried) == nil'
  new: '&& differs && s.Find(hasTried) != nil'
  tests:
  - {package: ./internal/task/executor, run: '^TestDefaultSoak$'}
- rule: 1
  description: all addresses change within the time of a DNS cache
  file: internal/roll/state/soak.go
  old: 'if unchanged != 1 ||'
  new: 'if unchanged != 0 ||'
  tests:
  - {package: ./internal/task/executor, run: '^TestDefaultSoak$'}
- rule: 13
  description: a member stops before all new volumes are tried
  file: internal/roll/procedure/copying/early.go
  old: 'case !c.Started && c.Failures == 0'
  new: 'case !c.Started && c.Failures < 0'
  tests:
  - {package: ./internal/task/executor, run: '^TestCopy$'}
- rule: 13
  description: a member stops although the copy of another has failed
  file: internal/roll/procedure/copying/early.go
  old: 'case c.Final:'
  new: 'case c.Final && c.Stale:'
  tests:
  - {package: ./internal/roll, run: '^TestEarlyCopiesAreTriedFirst$'}
- rule: 26
  description: early copies keep what the member in progress needs
  file: internal/roll/procedure/copying/early.go
  old: 'if m.Copy.Pod.Held || (!isDenied && !isStuck) {'
  new: 'if m.Copy.Pod.Held || !isDenied || !isStuck {'
  tests:
  - {package: ./internal/roll, run: '^TestEarlyCopiesAreTriedFirst$'}
- rule: 26
  description: early copies keep the quota of a refused copy
  file: internal/roll/procedure/copying/early.go
  old: ' || m.Record.Failing != ""'
  new: ' && m.Record.Failing != ""'
  tests:
  - {package: ./internal/task/executor, run: '^TestEarlyCopiesGiveWay$'}
- rule: 17
  description: a task ends and leaves early copies
  file: internal/roll/cleanup/cleanup.go
  old: 'if d := storage.DiscardEarlyCopies(s, ""); d != nil {'
  new: 'if d := storage.DiscardEarlyCopies(s, ""); d != nil && s.AreMembersFinished() {'
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 25
  description: two copiers read from disks
  file: internal/roll/procedure/copying/turns.go
  old: 'if current != nil && !current.Record.Released {'
  new: 'if false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestCopy$'}
- rule: 25
  description: a quorum copies while writes are slow
  file: internal/roll/procedure/copying/turns.go
  old: 'place >= s.FaultTolerance()'
  new: 'place > s.FaultTolerance()'
  tests:
  - {package: ./internal/roll, run: '^TestMinorityCopiesWhileWritesAreSlow$'}
- rule: 25
  description: a copier reads while another member is down
  file: internal/roll/procedure/copying/turns.go
  old: '!isRunning, isAnyMemberDown(s, m), '
  new: '!isRunning, '
  tests:
  - {package: ./internal/roll, run: '^TestSteerCopiers$'}
- rule: 25
  description: a copier reads during a pause
  file: internal/roll/procedure/copying/turns.go
  old: 'case m == current && isRunning &&'
  new: 'case m == current &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestCopiersWaitDuringPause$'}
- rule: 15
  description: a copier keeps a volume on a node that the member has left
  file: internal/roll/procedure/copying/turns.go
  old: 'return m.Pod.Node != c.Node'
  new: 'return false'
  tests:
  - {package: ./internal/roll, run: '^TestSteerCopiers$'}
- rule: 25
  description: a reader ignores that it needs the disk
  file: internal/data/volumecopy/turn.go
  old: 'g.allowance > 0)'
  new: 'g.allowance > -1<<40)'
  tests:
  - {package: ./internal/data/volumecopy, run: '^TestGate$'}
- rule: 12
  description: a copier that has waited stays in sync
  file: internal/data/volumecopy/run.go
  old: 'now.InSync && r.copier.hasDisk();'
  new: 'now.InSync && r.copier != nil;'
  tests:
  - {package: ./internal/data/volumecopy, run: '^TestCopierIsInSyncOnlyAtItsTurn$'}
- rule: 27
  description: different hashes of files are not confirmed
  file: internal/member/compare/files.go
  old: ' || !areEqual(sums) {'
  new: ' {'
  tests:
  - {package: ./internal/member/compare, run: '^TestOtherResultsOfFilesAreConfirmed$'}
- rule: 22
  description: the hash of a file counts although its snapshot has ended
  file: internal/member/compare/files.go
  old: 'm.stream.data, mostBuffered)'
  new: 'm.stream.data, 1)'
  tests:
  - {package: ./internal/member/compare, run: '^TestFilesNeedOpenSnapshots$'}
- rule: 22
  description: the hash of a replaced file counts
  file: internal/agent/helpercmd/hash.go
  old: 'if !os.SameFile(opened, now) {'
  new: 'if !os.SameFile(opened, now) && false {'
  tests:
  - {package: ./internal/agent/helpercmd, run: '^TestHashFileInUse$'}
- rule: 11
  description: an old agent gets a job that it cannot read
  file: internal/helperpod/version.go
  old: 'Version, MinVersion = 3, 2'
  new: 'Version, MinVersion = 3, 0'
  tests:
  - {package: ./internal/kube/worker, run: '^TestOldAgentImage$'}
- rule: 13
  description: a silent log of a helper counts as readable
  file: internal/kube/worker/log.go
  old: 'err == nil && mustRepeat &&'
  new: 'false &&'
  tests:
  - {package: ./internal/kube/worker, run: '^TestSilentLog$'}
- rule: 13
  description: a helper does not repeat its last line
  file: internal/helperpod/log.go
  old: '_, _ = l.out.Write(l.last) //'
  new: '//'
  tests:
  - {package: ./internal/helperpod, run: '^TestLogRepeatsLastLine$'}