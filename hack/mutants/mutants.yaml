# Small breaks of the safety rules in docs/get-started/concepts.md, each of which a test must find. `make mutants` proves that. There are three for each
# rule at least.
#
# - rule: 1                             # which rule it breaks
#   description: a learner is a voter   # what is wrong with it
#   file: pkg/…/file.go
#   old: if m.Learner {                 # must be in the file just once; several lines after |-
#   new: if false {
#   tests:                              # one of which must fail
#   - {package: ./pkg/…, run: '^TestDecide$'}
mutants:

# Rule 1
- rule: 1
  description: half of an even number of voters is a quorum
  file: pkg/model/quorum.go
  old: 'return voters/2 + 1 }'
  new: 'return (voters + 1) / 2 }'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: one healthy voter too few is enough
  file: internal/member/membership/voter.go
  old: 'healthyOthers >='
  new: 'healthyOthers+1 >='
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: the member that is to go counts, too
  file: pkg/roll/member.go
  old: 'return v.healthyVoters() - 1'
  new: 'return v.healthyVoters()'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: a member counts whose claim is being deleted
  file: pkg/roll/rules.go
  old: '|| m.ClaimsUnknown || m.dying()'
  new: '|| m.ClaimsUnknown'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 1
  description: a member counts that lags behind
  file: internal/member/membership/voter.go
  old: 'case !m.Serves:'
  new: 'case false:'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: members that were never started are no voters
  file: pkg/roll/view_membership.go
  old: "\t\tif e.Learner {\n"
  new: "\t\tif e.Learner || e.Name == \"\" {\n"
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 1
  description: a pod is not asked for where etcd is known to be sick
  file: pkg/roll/rules.go
  old: 'slices.Concat(beforeDisruption, []rule{leadershipMoved})'
  new: '[]rule{func(s *state, m *Member) *Decision { if !m.healthy() { return nil }; return s.evaluate(beforeDisruption, m) }, leadershipMoved}'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: the kubelet restarts a member that defragments
  file: pkg/roll/rules_volumes.go
  old: '> patience,'
  new: '> 3*patience,'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}

# Rule 2
- rule: 2
  description: a learner that was never started is none
  file: pkg/roll/rules.go
  old: 'when(m.Listed == Learner || m.Listed == UnstartedLearner,'
  new: 'when(m.Listed == Learner,'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 2
  description: a member that was never started holds up nothing
  file: pkg/roll/rules.go
  old: 'when(m.Listed == Unstarted,'
  new: 'when(m.Listed == Unstarted && !m.Task,'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^rollPods$/^5$'}
- rule: 2
  description: another member's claim may be dying
  file: pkg/roll/rules.go
  old: 'when(m.Listed != NotListed && m.dying(),'
  new: 'when(m.Listed == NotListed && m.dying(),'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^rollPods$/^5$'}
- rule: 2
  description: two members are without data, of which one has a volume
  file: pkg/roll/rules.go
  old: '!m.healthy() && m.fresh(),'
  new: '!m.healthy() && m.fresh() && m.Listed != Voter,'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: two members are without data, of which one has no volume
  file: pkg/roll/rules.go
  old: 'when(m.Wanted && (m.unbound() ||'
  new: 'when(m.Wanted && ('
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a member is added beside another learner
  file: internal/member/membership/change.go
  old: 'bool { return e.Learner }'
  new: 'bool { return e.Learner && e.Name != "" }'
  tests:
  - {package: ./internal/member/membership, run: '^TestCheckAdd$'}
- rule: 2
  description: a learner is promoted with nine tenths of the log
  file: internal/member/membership/change.go
  old: 'p.Applied >= p.Committed'
  new: 'p.Applied >= p.Committed*9/10'
  tests:
  - {package: ./internal/member/membership, run: '^TestPromotion$'}
- rule: 2
  description: strangers are welcome
  file: pkg/roll/rules.go
  old: 'len(s.Membership.Strangers) > 0'
  new: 'len(s.Membership.Strangers) > s.Membership.Voters'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 2
  description: somebody else is at work
  file: pkg/roll/rules.go
  old: 'when(s.Operation != "",'
  new: 'when(s.Operation != "" && m == nil,'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 2
  description: two members are in progress
  file: pkg/roll/next.go
  old: "\t\tif found != nil {\n"
  new: "\t\tif found != nil && found.Pod.Exists != m.Pod.Exists {\n"
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a new template that fails is followed by the next pod
  file: pkg/roll/rules_workload.go
  old: 'm.Pod.Current && !m.healthy(),'
  new: 'm.Pod.Current && m.dying(),'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: the alarm of another member that the task does not cure
  file: pkg/roll/next.go
  old: 'a == noSpace && !s.dataGoesNext()'
  new: 'a == noSpace || !s.dataGoesNext()'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a full database leaves a member a learner
  file: pkg/roll/next.go
  old: '(m.Listed == Voter && m.ID == m.Record.OldID)'
  new: 'm.Task'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoinWhileFull$'}
- rule: 2
  description: a set that needs no change may replace pods while a member has no data
  file: pkg/roll/prepare.go
  old: 'd != nil || !s.rollingUpdateActive() {'
  new: 'd != nil || !s.rollingUpdateActive() || !s.Workload.Orphaned {'
  tests:
  - {package: ./internal/task/executor, run: '^TestTemplateChanged$'}
- rule: 2
  description: a set that somebody has given its strategy back may replace pods while a member has no data
  file: pkg/roll/decide.go
  old: 'd.Kind != Wait || !s.rollingUpdateActive() {'
  new: 'd.Kind != Wait || !s.rollingUpdateActive() || !s.Workload.Orphaned {'
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 2
  description: a set gets its strategy back, and replaces pods while a member is down
  file: pkg/roll/rules_workload.go
  old: ', waitUnhealthyBeforeRollout'
  new: ' && m.Pod.Ready, waitUnhealthyBeforeRollout'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a task decides for the number of members that etcd-druid is only scaling to
  file: pkg/roll/decide.go
  old: 'if s.Scaling {'
  new: 'if s.Scaling && false {'
  tests:
  - {package: ./pkg/roll, run: '^TestDruidScales$'}

# Rule 3
- rule: 3
  description: the leader of three need not move
  file: pkg/roll/next.go
  old: 's.Membership.Leader == m.Name && s.Membership.Voters > 1'
  new: 's.Membership.Leader == m.Name && s.Membership.Voters > 3'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 3
  description: leadership goes to whom it leaves next
  file: pkg/roll/next.go
  old: 'leftAlone || !s.due(o)'
  new: 'leftAlone || s.due(o)'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 3
  description: the leader comes before the others
  file: pkg/roll/next.go
  old: "\tcase m.Name == s.Membership.Leader && !s.doomed(m):\n\t\treturn 9"
  new: "\tcase m.Name == s.Membership.Leader && !s.doomed(m):\n\t\treturn 5"
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 3
  description: a member that lags behind may lead
  file: pkg/roll/next.go
  old: 'return m.Wanted && m.healthy() && len(s.otherAlarms(m)) == 0 }'
  new: 'return m.Wanted && m.Listed == Voter && len(s.otherAlarms(m)) == 0 }'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^rollPods$/^5$'}
- rule: 3
  description: a follower that has become the leader is not put off
  file: pkg/roll/rules.go
  old: 'when(!s.pastPointOfNoReturn(m) && s.othersPending(m) &&'
  new: 'when(s.pastPointOfNoReturn(m) && s.othersPending(m) &&'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 3
  description: the member that is told to lead need not be able to
  file: pkg/roll/move_leader.go
  old: 'o != leader && s.fit(o) && (to'
  new: 'o != leader && (to'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 3
  description: two members that say different things of who leads agree
  file: pkg/roll/view_membership.go
  old: "\tif len(a.leaders) > 1 {"
  new: "\tif len(a.leaders) > 2 {"
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}

# Rule 4
- rule: 4
  description: a volume is not retained before its claim is deleted
  file: pkg/roll/replace_volumes.go
  old: 'append(slices.Clone(dying), intact...)'
  new: slices.Clone(dying)
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 4
  description: a volume is not retained whose claim somebody else has deleted
  file: pkg/roll/replace_volumes.go
  old: 'append(slices.Clone(dying), intact...)'
  new: slices.Clone(intact)
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 4
  description: a volume that is being bound is not retained
  file: pkg/roll/replace_volumes.go
  old: 'if c.Volume != "" && !c.Retained {'
  new: 'if c.Bound && !c.Retained {'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a volume that was not read counts as retained
  file: pkg/roll/view_volumes.go
  old: 'Retained: from.ReclaimPolicy == "Retain"'
  new: 'Retained: from.ReclaimPolicy != "Delete"'
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 4
  description: a dying claim goes with the pod that is rolled
  file: pkg/roll/rules_volumes.go
  old: 'when(m.dying() && !s.proc.replacesData,'
  new: 'when(m.dying() && s.proc.disruptsNone,'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 4
  description: growth in place stops a pod whose other claim is dying
  file: pkg/roll/grow_volumes.go
  old: "\tif m.dying() {\n"
  new: "\tif len(m.Claims) == 1 && m.dying() {\n"
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a stale backup is fresh
  file: pkg/roll/rules_volumes.go
  old: 'when(s.Storage.NoBackup != "",'
  new: 'when(s.Storage.NoBackup != "" && s.Task.Begun,'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a backup may be an interval older
  file: pkg/roll/view_volumes.go
  old: cmp.Or(b.FullInterval, 24*time.Hour)+freshBackup
  new: cmp.Or(b.FullInterval, 24*time.Hour)*2+freshBackup
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 4
  description: defragmentation may fill the volume
  file: pkg/roll/defragment.go
  old: "\t\tcase m.Free < room(m.DBInUse):"
  new: "\t\tcase m.Free < room(m.DBInUse) && m.DB < 0:"
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}

# Rule 5
- rule: 5
  description: a kept manifest that was edited is used
  file: internal/kube/statefulset/manifest.go
  old: 'w.ManifestHash != m.hash()'
  new: 'false'
  tests:
  - {package: ./internal/kube/statefulset, run: '^TestEditedManifest$'}
- rule: 5
  description: a ready pod is deleted
  file: pkg/roll/replace_pods.go
  old: "\tif m.Pod.Ready {\n"
  new: "\tif m.Pod.Ready && len(m.Claims) > 1 {\n"
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 5
  description: a new claim is deleted
  file: pkg/roll/member.go
  old: 'case m.Record.OldClaims[c.Name] == c.UID:'
  new: 'case m.Record.OldClaims[c.Name] != "":'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 5
  description: a new pod is rolled again
  file: pkg/roll/replace_pods.go
  old: "\t\tcase m.Pod.UID == m.Record.OldPod:\n"
  new: "\t\tcase m.Pod.UID != \"\":\n"
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 5
  description: a missing budget is supplied too late
  file: pkg/roll/budget.go
  old: '(s.proc.evicts && first)'
  new: '(s.proc.evicts && first && false)'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a restart for growth is supplied with no budget
  file: pkg/roll/budget.go
  old: 'step == EvictPod || '
  new: ''
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: the supplied budget stays beside another one
  file: pkg/roll/budget.go
  old: 'w.OwnBudget && len(w.Budgets) > 1'
  new: 'w.OwnBudget && len(w.Budgets) > 2'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: the supplied budget outlives a deleted cluster
  file: internal/task/executor/finish.go
  old: 'if recorded(roll.CreateBudget) {'
  new: 'if recorded(roll.DeleteBudget) {'
  tests:
  - {package: ./internal/task/executor, run: '^TestBudgetOfDeletedCluster$'}
- rule: 5
  description: a single member is deleted although its budget allows the eviction
  file: pkg/roll/budget.go
  old: 'len(w.Budgets) == 1 && w.Spare == 0'
  new: 'len(w.Budgets) == 1'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: two budgets are fine
  file: pkg/roll/rules_workload.go
  old: 'when(len(w.Budgets) > 1,'
  new: 'when(len(w.Budgets) > 2,'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a budget may let a quorum go
  file: pkg/roll/rules_workload.go
  old: 'when(w.Spare > s.tolerable(),'
  new: 'when(w.Spare > s.Wanted/2+1,'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a pod is removed that no set makes again
  file: pkg/roll/rules_workload.go
  old: ', waitNoSet)'
  new: ' && s.Workload.Set != SetAbsent, waitNoSet)'
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 5
  description: a blocked pod is left to the controller under OrderedReady
  file: pkg/roll/decide.go
  old: 's.withPod(d)'
  new: 'd'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a blocked pod is created without its volumes
  file: pkg/roll/ordered.go
  old: 'noPod && !m.Copy.Pod.Held && s.hasVolumes(m)'
  new: 'noPod'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a blocked pod is created without its second claim
  file: pkg/roll/ordered.go
  old: 'max(1, v.Workload.ClaimTemplates)'
  new: '1'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a preStop hook may remove the member
  file: internal/safety/stop.go
  old: 'case h.Removing != "":'
  new: 'case false:'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: a preStop hook that cannot be read is harmless
  file: internal/safety/stop.go
  old: 'case h.Unknown != "":'
  new: 'case false:'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a restart for growth runs any preStop hook
  file: pkg/roll/gates.go
  old: 'd.Step.Effects.Has(safety.StopsMember) || '
  new: ''
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: an annotation excuses a preStop hook that removes the member
  file: internal/kube/memberpods/hooks.go
  old: 'removes := certain || '
  new: 'removes := '
  tests:
  - {package: ./internal/kube/memberpods, run: '^TestStopHooks$'}
- rule: 7
  description: a restore runs a preStop hook that cannot be read
  file: internal/restore/gates.go
  old: 'Unknown: m.Pod.Hooks.Unknown, '
  new: ''
  tests:
  - {package: ./internal/restore, run: '^TestGuard$'}
- rule: 7
  description: an old measurement is good enough
  file: pkg/roll/rules_free_space.go
  old: '>= freshVolume {'
  new: '>= 100*freshVolume {'
  tests:
  - {package: ./internal/task/executor, run: '^TestMeasurementExpires$'}
- rule: 7
  description: an action runs although its author's permissions are unknown
  file: internal/task/actiontask/result.go
  old: 'case m.Status.ActionPolicy.UncheckedAction == asked.ID:'
  new: 'case false:'
  tests:
  - {package: ./test/e2e/server, run: '^TestActionPermissions$'}
- rule: 7
  description: compaction comes before the measurement
  file: pkg/roll/rules_free_space.go
  old: '	if s.compacts() {'
  new: '	if false {'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: the budget is not asked for where the file system wants a new pod
  file: pkg/roll/grow_volumes.go
  old: 's.evaluate(beforeRestart, m); d != nil {'
  new: 's.evaluate(beforeRestart, m); d != nil && s.Wanted < 3 {'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a pod is stopped whose file system its kubelet would have let grow
  file: pkg/roll/view_volumes.go
  old: 'case c.NeedsPod && l.Now.Sub(c.NeedsPodSince) >= growsOnline &&'
  new: 'case c.NeedsPod && l.Now.Sub(c.NeedsPodSince) >= 0 &&'
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 5
  description: the set is deleted before it has adopted its pods
  file: pkg/roll/rules_workload.go
  old: ', waitNotAdopted'
  new: ' && !m.Pod.Exists, waitNotAdopted'
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 5
  description: a pod is deleted before its set had time to make its claim
  file: pkg/roll/replace_volumes.go
  old: 'm.Pod.Age > stuckAfter:'
  new: 'm.Pod.Age >= stuckAfter:'
  tests:
  - {package: ./pkg/roll, run: '^(TestSoak|TestStuckPod)$'}
- rule: 5
  description: a claim that all pods mount is rolled as the member's
  file: pkg/source/pod.go
  old: 'if claim == model.ClaimName(v.Value.Name.Value, o.Metadata.Name.Value) {'
  new: 'if claim != "" {'
  tests:
  - {package: ./pkg/source, run: '^TestClaimsBesideData$'}

# Rule 6
- rule: 6
  description: a pause is heeded in the middle of a member
  file: pkg/roll/stop.go
  old: 'if m == nil || !m.Wanted || !s.pastPointOfNoReturn(m) {'
  new: 'if m == nil || !m.Wanted || !s.pastPointOfNoReturn(m) || m.Pod.Terminating {'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 6
  description: a pause is heeded before a member votes that answers
  file: pkg/roll/stop.go
  old: "\tif !m.healthy() {\n\t\treturn true\n"
  new: "\tif !m.healthy() && !m.Answers {\n\t\treturn true\n"
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 6
  description: a pause is heeded without the set
  file: pkg/roll/stop.go
  old: 'return v.Workload.Orphaned && v.Workload.Set != SetPresent'
  new: 'return v.Workload.Orphaned && v.Workload.Set == SetUnknown'
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 6
  description: a task ends, and leaves its set OnDelete
  file: pkg/roll/stop.go
  old: "\tif s.Workload.StrategyHeld {\n\t\treturn s.restoreStrategy()\n"
  new: "\tif s.Workload.StrategyHeld && s.Workload.Orphaned {\n\t\treturn s.restoreStrategy()\n"
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 6
  description: an aborted task begins another member
  file: pkg/roll/decide.go
  old: 'if s.Task.Desired != v1alpha1.DesiredRun && !s.proc.undoes && !s.between(m) {'
  new: 'if s.Task.Desired != v1alpha1.DesiredRun && !s.proc.undoes && !s.between(m) && (m != nil || s.Task.Desired != v1alpha1.DesiredAborted) {'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 6
  description: a set is deleted once more
  file: pkg/roll/rules_workload.go
  old: '(w.SetUID != w.OldSetUID &&'
  new: '(false &&'
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 6
  description: a set is deleted again right after the task has created it
  file: pkg/roll/druid.go
  old: 's.Now.Sub(w.RecreatedAt) < recreateAfter'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestSizePutBackAndEnd$'}
- rule: 6
  description: an Etcd is hibernated while a member has no data
  file: pkg/roll/view_druid.go
  old: 'wanted == 0 && set.Replicas > 0'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestHibernationDuringRoll$'}
- rule: 6
  description: a roll goes on without the annotations that were removed from the Etcd
  file: pkg/roll/decide.go
  old: 'd := s.regainDruid(); d != nil'
  new: 'd := s.regainDruid(); false'
  tests:
  - {package: ./internal/task/executor, run: '^TestAnnotationsReplaced$'}
- rule: 11
  description: a restore trusts its record of the suspension
  file: internal/restore/decide.go
  old: |-
    if v.SuspensionLost {
    		return *roll
  new: |-
    if false {
    		return *roll
  tests:
  - {package: ./internal/task/executor, run: '^TestAnnotationsReplacedInRestore$'}
- rule: 14
  description: a task keeps etcd-druid from hibernating the cluster
  file: pkg/roll/druid.go
  old: 'w.Druid && s.Task.Begun &&'
  new: 'false && s.Task.Begun &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestHibernationDuringOtherTasks$'}
- rule: 14
  description: a task leaves etcd-druid a claim template that differs from the Etcd
  file: pkg/roll/stop.go
  old: 'cmp.Or(s.keepGuard(), s.followEtcd(), s.releaseDruid())'
  new: 'cmp.Or(s.releaseDruid())'
  tests:
  - {package: ./internal/task/executor, run: '^TestSizePutBackAndEnd$'}
- rule: 2
  description: a task does not wait for an operation that etcd-druid is about to retry
  file: pkg/roll/view_druid.go
  old: '!e.ReconcileAsked && !op.Time.IsZero()'
  new: '!op.Time.IsZero()'
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 2
  description: a healthy member is replaced while etcd-druid fails
  file: pkg/roll/view_druid.go
  old: 'm.Task && !m.well()'
  new: 'm.Task'
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 6
  description: a set is deleted that somebody made again during the roll
  file: pkg/roll/rules_workload.go
  old: 's.anyBegun() &&'
  new: 'false &&'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: a set is made of a manifest that is not kept
  file: pkg/roll/decide.go
  old: 'w.Set == SetAbsent && w.Orphaned && w.Kept {'
  new: 'w.Set == SetAbsent && w.Orphaned {'
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 6
  description: a set is deleted whose manifest is not kept
  file: pkg/roll/prepare.go
  old: 'case !w.Kept || w.OldSetUID == "":'
  new: 'case !w.Kept && w.OldSetUID == "":'
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 6
  description: the set waits for a budget
  file: pkg/roll/decide.go
  old: "\tif w := &s.Workload; w.Set == SetAbsent && w.Orphaned && w.Kept {"
  new: "\tif w := &s.Workload; w.Set == SetAbsent && w.Orphaned && w.Kept && len(w.Budgets) == 1 {"
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: a soak goes on while its member is away
  file: pkg/roll/replace_pods.go
  old: "\tif !m.Record.VotingSince.IsZero() {\n"
  new: "\tif !m.Record.VotingSince.IsZero() && !m.Pod.Exists {\n"
  tests:
  - {package: ./pkg/roll, run: '^(TestSoak|TestStuckPod)$'}
- rule: 6
  description: a soak is no soak
  file: pkg/roll/rules.go
  old: '< s.Task.Soak,'
  new: '< s.Task.Soak/100,'
  tests:
  - {package: ./pkg/roll, run: '^(TestSoak|TestStuckPod)$'}
- rule: 6
  description: a claim that is gone was not touched
  file: pkg/roll/replace_volumes.go
  old: 'c == nil || c.UID != uid || c.Terminating {'
  new: 'c != nil && (c.UID != uid || c.Terminating) {'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}

# Rule 7
- rule: 7
  description: what could not be read is passed over
  file: pkg/roll/decide.go
  old: "\tcase s.Unread != \"\":"
  new: "\tcase s.Unread != \"\" && m == nil:"
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 7
  description: a membership that is not known is empty
  file: pkg/roll/rules.go
  old: 'Known && !s.needsNoQuorum(), wait'
  new: 'Known && !s.needsNoQuorum() && s.Membership.Why != "", wait'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 7
  description: it does not matter who leads, if nobody knows
  file: pkg/roll/rules.go
  old: 'when(s.Membership.Leader == "",'
  new: 'when(s.Membership.Leader == "" && m.Why != "",'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 7
  description: a pod that could not be read is none
  file: pkg/roll/rules.go
  old: 'when(m.Pod.Unknown,'
  new: 'when(m.Pod.Unknown && m.Unknown,'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: claims that could not be read are none
  file: pkg/roll/rules.go
  old: 'when(m.ClaimsUnknown,'
  new: 'when(m.ClaimsUnknown && m.Unknown,'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: nobody adds members again
  file: pkg/roll/rules_volumes.go
  old: 'when(s.Workload.Keeper == "" && !s.proc.joins,'
  new: 'when(s.Workload.Keeper == "" && !s.proc.joins && !s.Storage.Renew && s.Workload.Druid,'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: who could not be asked is down
  file: pkg/roll/view_members.go
  old: live.NotAsked || live.Refused
  new: live.NotAsked && live.Refused
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 7
  description: one of two memberships is right
  file: pkg/roll/view_membership.go
  old: "\tcase 1:\n\t\tm.Known = true"
  new: "\tcase 1, 2:\n\t\tm.Known = true"
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 7
  description: budgets that could not be read are none
  file: pkg/roll/view_workload.go
  old: "\tif rolls && w.Set != SetAbsent && !l.objects.Budgets.Known() {"
  new: "\tif rolls && w.Set != SetAbsent && !l.objects.Budgets.Known() && len(w.Budgets) > 0 {"
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 7
  description: how much is in use of a database need not be known
  file: pkg/roll/rules.go
  old: 'm.healthy() && (m.DB < 0 || m.DBInUse < 0)'
  new: 'm.healthy() && (m.DB < 0)'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: a task works on members that others run
  file: pkg/roll/decide.go
  old: 'if s.External != "" {'
  new: 'if s.External != "" && false {'
  tests:
  - {package: ./pkg/roll, run: '^TestExternallyManaged$'}

# Rule 8
- rule: 8
  description: a split cluster is rolled
  file: pkg/roll/rules.go
  old: ", waitSplitCluster).\n\t\twhen(s.Operation"
  new: " && !s.Task.Begun, waitSplitCluster).\n\t\twhen(s.Operation"
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 8
  description: a member is done that belongs to another cluster
  file: pkg/roll/rules.go
  old: ", waitSplitCluster).\n\t\twhen(s.proc"
  new: " && s.Task.Type != RollVolumes, waitSplitCluster).\n\t\twhen(s.proc"
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 8
  description: two clusters are one
  file: pkg/roll/view_membership.go
  old: "\tcase len(clusters) > 1:"
  new: "\tcase len(clusters) > 2:"
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 8
  description: the task goes on with another cluster
  file: pkg/roll/view_membership.go
  old: 'clusters[began] == nil'
  new: 'slices.Collect(maps.Keys(clusters))[0] < began'
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 8
  description: a set is made again that a person has deleted
  file: pkg/roll/decide.go
  old: 'w.Set == SetAbsent && w.Orphaned && w.Kept {'
  new: 'w.Set == SetAbsent && (w.Orphaned || w.Kept) {'
  tests:
  - {package: ./pkg/roll, run: '^TestSet$'}
- rule: 8
  description: data that differs is a success
  file: pkg/roll/decide.go
  old: 'dataEqual(s, nil); d != nil'
  new: 'dataEqual(s, nil); d != nil && !s.Task.Compared'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 8
  description: a member with another volume and its old ID is done
  file: pkg/roll/rules.go
  old: 'm.Record.OldID != "" && m.ID == m.Record.OldID,'
  new: 'm.Record.OldID == "" && m.ID == m.Record.OldID,'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}

# Rule 9
- rule: 9
  description: leave to stop a single member is leave to destroy its data
  file: pkg/roll/rules.go
  old: ', refuseOnlyCopy'
  new: ' && !s.Task.AllowDowntime, refuseOnlyCopy'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 9
  description: a single member is stopped to defragment it
  file: pkg/roll/rules.go
  old: ', refuseDowntime'
  new: ' && s.Task.Type == RollPods, refuseDowntime'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 9
  description: a single member is stopped for its file system
  file: pkg/roll/rules_volumes.go
  old: ', waitRestartByHand'
  new: ' && !m.Pod.Ready, waitRestartByHand'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 9
  description: leave to stop a single member is leave to stop one of three
  file: pkg/roll/rules.go
  old: 'when(s.Wanted == 1 && s.Task.AllowDowntime &&'
  new: 'when(s.Task.AllowDowntime &&'
  tests:
  - {package: ./pkg/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 9
  description: a single member loses a claim that is being deleted
  file: pkg/roll/rules_volumes.go
  old: ', waitClaimGoesWithPod'
  new: ' && s.Wanted > 1, waitClaimGoesWithPod'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}

# Rule 10
- rule: 10
  description: a rejected value of a flag is not noticed
  file: pkg/roll/upgrade.go
  old: 'slices.Concat(v.Workload.Template.Flags, v.Workload.Template.Settings)'
  new: 'v.Workload.Template.Flags'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: 3.5.19 persists promotions
  file: internal/safety/versions.go
  old: '"v3.5.0", "v3.5.20"'
  new: '"v3.5.0", "v3.5.19"'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: what is fixed is bad
  file: internal/safety/versions.go
  old: semver.Compare(v, b.before) < 0
  new: semver.Compare(v, b.before) <= 0
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: the first bad version is not
  file: internal/safety/versions.go
  old: semver.Compare(v, b.from) >= 0
  new: semver.Compare(v, b.from) > 0
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: a bad version does no harm in a member that is not rolled
  file: pkg/roll/rules_versions.go
  old: 'm.Wanted && KnownBad('
  new: 'm.Task && KnownBad('
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: 3.6.3 replays promotions
  file: internal/safety/versions.go
  old: '"v3.6.0", "v3.6.4"'
  new: '"v3.6.0", "v3.6.3"'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}

# Scaling in removes members from the membership by the same rules
- rule: 1
  description: a member is removed although the desired ones are no quorum
  file: pkg/controller/internal/core/scalein_rules.go
  old: QuorumWithout(len(desired), voters)
  new: QuorumWithout(len(desired)+1, voters)
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemoval$'}
- rule: 1
  description: learners count for the quorum when a member is removed
  file: internal/member/membership/voter.go
  old: 'if !e.Learner {'
  new: 'if !e.Learner || e.ID != "" {'
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemoval$'}
- rule: 1
  description: a member is removed although it is requested again
  file: pkg/controller/internal/core/scalein.go
  old: if !spec.Same(now) || pod
  new: if now == nil || pod
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemovalLooksAgain$'}
- rule: 2
  description: a member is removed while a desired one is a learner in the list
  file: pkg/controller/internal/core/scalein_rules.go
  old: 'entry >= 0 && !l.List[entry].Learner'
  new: 'entry >= 0'
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemoval$'}
- rule: 2
  description: a member is removed while another one raises an alarm
  file: pkg/controller/internal/core/scalein_rules.go
  old: case len(l.Alarms) > 0
  new: case len(l.Alarms) > 1
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemoval$'}
- rule: 2
  description: a member is removed although a task has begun meanwhile
  file: pkg/controller/internal/core/scalein.go
  old: '|| pod || len(unfinished) > 0 {'
  new: '|| pod || len(unfinished) > 9 {'
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemovalLooksAgain$'}
- rule: 7
  description: a member is removed although a desired one does not serve
  file: pkg/controller/internal/core/scalein_rules.go
  old: 'Serves: l.Serves,'
  new: 'Serves: true,'
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemoval$'}
- rule: 7
  description: a member is removed although the member lists differ
  file: pkg/controller/internal/core/scalein_rules.go
  old: case !membership.Equal(
  new: case false && !membership.Equal(
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemoval$'}
- rule: 7
  description: a member is removed although one could not be asked
  file: pkg/controller/internal/core/scalein_rules.go
  old: '!m.Live.Known() || l.NotAsked'
  new: '!m.Live.Known()'
  tests:
  - {package: ./pkg/controller/internal/core, run: '^TestRemoval$'}
- rule: 5
  description: a claim is deleted that another pod holds
  file: pkg/roll/rules_volumes.go
  old: ', waitClaimBlocked'
  new: ' && s.Wanted < 3, waitClaimBlocked'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a class without a provisioner has a volume for everybody
  file: internal/safety/volume.go
  old: 'case largest < max(v.Kind.Size, 1):'
  new: 'case largest < 1:'
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 7
  description: a backup sidecar without Leases adds lost members again
  file: pkg/roll/view_workload.go
  old: 'l.cluster.IsDesired(m.Pod) && !m.LeaseRole.Known()'
  new: 'l.cluster.IsDesired(m.Pod) && !m.LeaseRole.Known() && m.NoPod'
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
- rule: 10
  description: 3.5.5 defragments safely
  file: internal/safety/versions.go
  old: 'semver.Compare(v, "v3.5.6") < 0'
  new: 'semver.Compare(v, "v3.5.5") < 0'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}

# Upgrades of etcd
- rule: 6
  description: nobody is asked before the last member is upgraded
  file: pkg/roll/rules_versions.go
  old: 's.Task.Finish || sameMinor(m.Version,'
  new: 's.Task.Finish || m.Version != "" || sameMinor(m.Version,'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: an aborted upgrade leaves members with two versions
  file: pkg/roll/upgrade.go
  old: '(v.Task.Image.Undone || v.anyOld())'
  new: 'v.Task.Image.Undone'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: an aborted upgrade goes back after the last member
  file: pkg/roll/upgrade.go
  old: '(v.Task.Image.Undone || v.anyOld())'
  new: '(v.Task.Image.Undone || v.Wanted > 0)'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: the StatefulSet's controller may upgrade members
  file: pkg/roll/decide.go
  old: 'if s.unguarded() {'
  new: 'if s.unguarded() && s.Wanted == 1 {'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: members count as upgraded before their pods are known to be outdated
  file: pkg/roll/upgrade.go
  old: 'if !s.Workload.Seen {'
  new: 'if !s.Workload.Seen && s.Wanted == 1 {'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: more members get an image with another version than expected
  file: pkg/roll/upgrade.go
  old: '!s.proc.undoes && m.Version != s.Task.Image.Version'
  new: '!s.proc.undoes && m.Version == ""'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: an upgrade goes on although the template was changed by others
  file: pkg/roll/upgrade.go
  old: "t.State == model.TemplateNew && !t.Foreign\n"
  new: "t.State == model.TemplateNew\n"
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 1
  description: an upgrade begins while a member is down
  file: pkg/roll/rules_versions.go
  old: ', waitUnhealthyBeforeUpgrade'
  new: ' && s.Wanted == 1, waitUnhealthyBeforeUpgrade'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: 3.7 starts with what 3.5 has logged
  file: pkg/roll/upgrade.go
  old: 'case i.needsLog(s.Members) && !i.Logged:'
  new: 'case i.needsLog(s.Members) && !i.Logged && s.Wanted == 1:'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: a minor version is skipped
  file: pkg/roll/rules_versions.go
  old: 's.minorsBehind(m) > 1'
  new: 's.minorsBehind(m) > 2'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: an upgrade goes back one minor version
  file: pkg/roll/rules_versions.go
  old: 's.minorsBehind(m) < 0'
  new: 's.minorsBehind(m) < -1'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: the new version does not know a flag
  file: pkg/roll/rules_versions.go
  old: ', refuseRemovedFlags'
  new: ' && s.Wanted == 1, refuseRemovedFlags'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: members with different versions get new volumes
  file: pkg/roll/rules_versions.go
  old: '!sameMinor(m.Version, first.Version)'
  new: 's.Wanted == 1'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: a minor version begins before etcd has completed the last one
  file: pkg/roll/rules_versions.go
  old: '!sameMinor(m.StorageVersion, m.Version)'
  new: 'm.StorageVersion == ""'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: an upgrade begins during a downgrade
  file: pkg/roll/rules_versions.go
  old: ', refuseDuringDowngrade'
  new: ' && s.Wanted == 1, refuseDuringDowngrade'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: the image is changed while the StatefulSet's controller replaces pods
  file: internal/kube/statefulset/upgrade.go
  old: 'JSONPatch(patch...)'
  new: 'JSONPatch(patch[:3]...)'
  tests:
  - {package: ./internal/kube/statefulset, run: '^TestChangeImage$'}
- rule: 6
  description: the saved template has the new image
  file: internal/kube/statefulset/upgrade.go
  old: "if err != nil || kept == nil {\n\t\treturn set, err"
  new: "if err != nil || kept != nil {\n\t\treturn set, err"
  tests:
  - {package: ./internal/kube/statefulset, run: '^TestChangeImage$'}
- rule: 5
  description: a pod is deleted by force while its node may be alive
  file: pkg/roll/rules_workload.go
  old: ', refuseNotFenced'
  new: ' && s.Wanted == 1, refuseNotFenced'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a member that answers is taken for dead
  file: pkg/roll/rules_workload.go
  old: ', refuseStillAnswers'
  new: ' && s.Wanted == 1, refuseStillAnswers'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 8
  description: the alarm of a corrupt member is disarmed while the data differs
  file: pkg/roll/decide.go
  old: 'dataEqual(s, nil); d != nil'
  new: 'dataEqual(s, nil); d != nil && s.proc.conclude == nil'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: the volume of a running member is an archive
  file: pkg/roll/archive_data.go
  old: 'case m.Pod.Exists && !s.Task.ForAction:'
  new: 'case m.Pod.Pending:'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: an archive is deleted that a task needs
  file: internal/data/archives/archives.go
  old: 'case a.NeededBy != "":'
  new: 'case a.NeededBy == a.Name:'
  tests:
  - {package: ./pkg/cli, run: '^TestArchiveDeleteRefused$'}

# Restores
- rule: 8
  description: a cluster that serves is restored
  file: internal/restore/split.go
  old: 'case i < 0:'
  new: 'case true:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 7
  description: a member that could not be asked counts as down for a restore
  file: internal/restore/trial.go
  old: 'shutOut := l.NotAsked ||'
  new: 'shutOut := false ||'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a restore needs no confirmation
  file: internal/restore/before.go
  old: 'if !v.Confirmed {'
  new: 'if false {'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a quorum of sound members is restored
  file: internal/restore/start.go
  old: 'len(names) < model.Quorum(voters)'
  new: 'len(names) <= model.Quorum(voters)'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a member on a lost node needs no fence
  file: internal/restore/fence.go
  old: 'm.Pod.Lost && !m.Pod.Fenced'
  new: 'false && !m.Pod.Fenced'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a fenced member may answer before a restore
  file: internal/restore/fence.go
  old: '(l.Answers || l.Denied)'
  new: 'l.Denied'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a fenced member may answer during a restore
  file: internal/restore/fence.go
  old: 'slices.Contains(v.Unfenced, m.Name)'
  new: 'false'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: newer data is passed over
  file: internal/restore/loss.go
  old: 'case isSource || !v.mayBeNewer(d):'
  new: 'case true:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a part of damaged data is restored without a word
  file: internal/restore/loss.go
  old: 'case isSource && d.Recovery'
  new: 'case false && d.Recovery'
  tests:
  - {package: ./internal/restore, run: '^TestDamaged$'}
- rule: 8
  description: newer data is passed over because it is damaged
  file: internal/restore/loss.go
  old: 'case !readable(d) && d.Recovery == "":'
  new: 'case !readable(d):'
  tests:
  - {package: ./internal/restore, run: '^TestDamaged$'}
- rule: 8
  description: a serving cluster is restored once its data was read
  file: internal/restore/split.go
  old: 'len(v.Data) == 0 && v.maySplit()'
  new: 'v.maySplit()'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a snapshot replaces a split cluster that serves
  file: internal/restore/split.go
  old: 'case v.split() && v.Request.Member == "":'
  new: 'case false:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a restore chooses the side of a split
  file: internal/restore/split.go
  old: 'v.Request.Source == v1alpha1.RestoreFromSurvivor && v.Request.Member == ""'
  new: 'false'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: the writes of another history are left out unasked
  file: internal/restore/loss.go
  old: 'if v.hasWrites(h) {'
  new: 'if false {'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: members of two histories make a quorum
  file: internal/restore/start.go
  old: 'v.Source() == nil || v.split()'
  new: 'v.Source() == nil'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: equal IDs are one history
  file: internal/restore/history.go
  old: 'case differ(a.ClusterID, b.ClusterID), differ(a.Origin, b.Origin),'
  new: 'case differ(a.ClusterID, b.ClusterID),'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a later term wins with a shorter log
  file: internal/restore/history.go
  old: 'case a.Term > b.Term:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: the named side of a split loses its last write
  file: internal/restore/view.go
  old: 'together(named, d) &&'
  new: 'false &&'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: data with alarm CORRUPT is sound
  file: internal/restore/history.go
  old: 'slices.Contains(raised, "CORRUPT")'
  new: 'slices.Contains(raised, "")'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a learner is restored before a voter
  file: internal/restore/history.go
  old: 'unless(a.Learner, b.Learner)'
  new: '0'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: keys of the v2 API are dropped unasked
  file: internal/restore/loss.go
  old: 'if isTrue(d.V2Keys) {'
  new: 'if false {'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 7
  description: a backup that could not be read counts as damaged
  file: internal/restore/loss.go
  old: 'v.Stored.State == v1alpha1.RestoreDataUnknown:'
  new: 'false:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 7
  description: a volume that is being attached counts as unreadable
  file: internal/restore/survey.go
  old: 'reader.Attaching &&'
  new: 'false &&'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 4
  description: the kept side of a split removes its members
  file: internal/restore/split.go
  old: 'm.Pod.Hooks.Removing != "" &&'
  new: 'false &&'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 4
  description: a snapshot of a lower revision displaces a better one
  file: internal/data/snapshots/retention.go
  old: 'all[i].Revision > now.revision'
  new: 'false'
  tests:
  - {package: ./internal/data/snapshots, run: '^Test'}
- rule: 4
  description: a spared snapshot is deleted once the emptied cluster has outgrown it
  file: internal/data/snapshots/retention.go
  old: 'marked[snapshot] = true'
  new: 'marked[snapshot] = false'
  tests:
  - {package: ./internal/data/snapshots, run: '^Test'}
- rule: 7
  description: the newest snapshot of several clusters is chosen
  file: internal/data/snapshots/read.go
  old: 'len(each) > 1'
  new: 'false'
  tests:
  - {package: ./internal/data/snapshots, run: '^Test'}
- rule: 4
  description: an emptier snapshot displaces a better one
  file: internal/data/snapshots/retention.go
  old: 'return keys > 2*than, err'
  new: 'return keys < 0, err'
  tests:
  - {package: ./internal/data/snapshots, run: '^Test'}
- rule: 4
  description: a cluster deletes the snapshots of another with the same name
  file: internal/data/snapshots/bucket.go
  old: 'origin != "" && origin != b.origin'
  new: 'origin == "nobody"'
  tests:
  - {package: ./internal/data/snapshots, run: '^Test'}
- rule: 4
  description: an upload that was not read back displaces a sound snapshot
  file: internal/data/snapshots/bucket.go
  old: 'b.Read(ctx, name, etcd.VerifySnapshot); err == nil'
  new: 'b.Read(ctx, name, etcd.VerifySnapshot); uploaded'
  tests:
  - {package: ./internal/data/snapshots, run: '^Test'}
- rule: 4
  description: a damaged snapshot displaces a sound one
  file: internal/data/snapshots/save.go
  old: 'has, err := check(ctx, file.Name())'
  new: 'has, err := contents{revision: 1 << 40, keys: 1 << 40}, error(nil)'
  tests:
  - {package: ./internal/data/snapshots, run: '^Test'}
- rule: 8
  description: a named member supersedes a newer backup unasked
  file: internal/restore/loss.go
  old: 'v.Stored == nil && v.Store &&'
  new: 'false &&'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 7
  description: data that could not be read is passed over for another member
  file: internal/restore/loss.go
  old: 'case d.State == v1alpha1.RestoreDataUnknown:'
  new: 'case d.State == v1alpha1.RestoreDataUnknown && v.Elsewhere():'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 4
  description: members are stopped before a new volume was tried
  file: internal/restore/guard.go
  old: 'case !w.Done:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 6
  description: a restore is aborted while volumes are placed
  file: internal/restore/decide.go
  old: 'v1alpha1.DesiredAborted && !v.Recorded'
  new: 'v1alpha1.DesiredAborted'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 6
  description: a refusal is forgotten with its pod
  file: internal/restore/decide.go
  old: 'r := v.Refused; r != nil'
  new: 'r := v.Refused; r != nil && v.Replicas > 0'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: another cluster's backup replaces data
  file: internal/restore/backup.go
  old: '!v.Fresh():'
  new: 'false:'
  tests:
  - {package: ./internal/restore, run: '^TestBackupOf$'}
- rule: 8
  description: older data is restored than was confirmed
  file: internal/restore/guard.go
  old: 'last(source) < v.ConfirmedRevision'
  new: 'false'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 7
  description: data that could not be read counts as lost
  file: internal/restore/loss.go
  old: 'case d.State == v1alpha1.RestoreDataUnknown:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: data is restored that was read before the members ran again
  file: internal/restore/fence.go
  old: '(serves || read)'
  new: '(serves && read)'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a pod that was deleted by force counts as stopped
  file: internal/restore/fence.go
  old: 'node := m.UnfencedDisk'
  new: 'node := ""'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a removed member counts for a quorum
  file: internal/restore/start.go
  old: 'listed := !isTrue(d.Removed) &&'
  new: 'listed :='
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 8
  description: a backup replaces writes that came after the survey
  file: internal/restore/loss.go
  old: 'case v.NewestAtRebuild > 0 &&'
  new: 'case false &&'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 7
  description: other data is restored when the confirmed data is unreadable
  file: internal/restore/guard.go
  old: 'DataOf(v.Data, v.ConfirmedMember)'
  new: 'DataOf(v.Data, "")'
  tests:
  - {package: ./internal/restore, run: '^Test'}

# Source, size and loss of a restore
- rule: 20
  description: a restore takes its size from the claims
  file: internal/restore/size.go
  old: 'd != nil && v.NewestAtRebuild == 0'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 20
  description: a snapshot's voters do not come back
  file: internal/restore/size.go
  old: 'max(size, v.snapshotVoters())'
  new: 'size'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 20
  description: another cluster's snapshot is restored
  file: internal/restore/identity.go
  old: 'identity == v1alpha1.IdentityOther'
  new: 'identity == ""'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 21
  description: a database that lacks the writes of transactions is intact
  file: internal/data/rescue/audit.go
  old: 'cmp.Or(a.misfit, a.unapplied); index > 0'
  new: 'cmp.Or(a.misfit, a.unapplied); false'
  tests:
  - {package: ./test/e2e/process, run: '^TestRescueMethods$/^well-formed'}
- rule: 21
  description: a restore takes well-formed pages for sound data
  file: internal/data/rebuild/damaged.go
  old: '!d.Intact()'
  new: 'd.Survey == nil'
  tests:
  - {package: ./test/e2e/process, run: '^TestRescueMethods$/^well-formed'}
- rule: 21
  description: keys are taken from free pages without --salvage
  file: internal/data/rescue/plan.go
  old: 'b.Method == Salvaged && !d.Salvage'
  new: 'false'
  tests:
  - {package: ./test/e2e/process, run: '^TestRescueMethods$/^old_leaf'}
- rule: 21
  description: claims above the replicas are not read
  file: internal/restore/restorepods/members.go
  old: 'if !late &&'
  new: 'if late &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 21
  description: one survivor proves that nothing is lost
  file: internal/restore/loss.go
  old: 'return read >= quorum'
  new: 'return read > 0'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 20
  description: a restore has other voters than were confirmed
  file: internal/restore/size.go
  old: 'if v.Asked {'
  new: 'if false {'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 21
  description: every entry of a WAL counts as a write
  file: internal/restore/loss.go
  old: 'case v.replayed() > 0:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 21
  description: published writes are lost unasked
  file: internal/restore/loss.go
  old: 'case highest == 0 || v.Published <= highest:'
  new: 'case true:'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 11
  description: an empty member is started beside a quorum
  file: internal/restore/start.go
  old: '(!startsEmpty &&'
  new: '((!startsEmpty || true) &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 11
  description: the survivor stops with the empty members
  file: internal/restore/stop.go
  old: 'emptyRuns = true'
  new: 'emptyRuns = false'
  tests:
  - {package: ./internal/restore, run: '^Test'}
- rule: 11
  description: a failed restore starts the empty side
  file: internal/restore/start.go
  old: ', v.leftStopped() != "":'
  new: ':'
  tests:
  - {package: ./internal/restore, run: '^Test'}

# Verifying a restore, trying it first, and ending tasks
- rule: 12
  description: a restored member may be of another cluster
  file: internal/restore/after.go
  old: 'l.ClusterID != string(made.ClusterID)'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 12
  description: a restored member may lack the raised revision
  file: internal/restore/after.go
  old: 'l.Revision < made.Revision'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 12
  description: a restored member may lack keys
  file: internal/task/executor/restore_proof.go
  old: 'known && keys != made.Keys'
  new: 'known && keys < 0'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 12
  description: a restored cluster need not accept a write
  file: internal/restore/after.go
  old: 'case !v.Written:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 12
  description: a member that denies its status counts as verified
  file: internal/restore/after.go
  old: 'l := v.Live[m.Name]; !l.Answers {'
  new: 'l := v.Live[m.Name]; false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 13
  description: a member that denies the controller is stopped
  file: internal/restore/trial.go
  old: 'l.Denied && !l.LoginNeedsQuorum'
  new: 'false'
  tests:
  - {package: ./internal/restore, run: '^TestTriedBeforeTheStop$'}
- rule: 13
  description: members are stopped although a pod holds a claim
  file: internal/restore/before.go
  old: 'cmp.Or(v.claimsFree(), v.trial())'
  new: 'v.trial()'
  tests:
  - {package: ./internal/restore, run: '^TestTriedBeforeTheStop$'}
- rule: 13
  description: members are stopped before zones and transfer are tried
  file: internal/restore/trial.go
  old: 'v.Tried || len(v.Members) == 1'
  new: 'true'
  tests:
  - {package: ./internal/restore, run: '^TestTriedBeforeTheStop$'}
- rule: 7
  description: blocked traffic counts as a dead member
  file: internal/task/executor/restore_proof.go
  old: 'l.NotAsked = pod.Etcd.State == "Running"'
  new: 'l.NotAsked = false'
  tests:
  - {package: ./internal/task/executor, run: '^TestSilence$'}
- rule: 14
  description: a failed restore keeps etcd-druid suspended
  file: internal/restore/decide.go
  old: 'd.Kind == roll.Refuse && v.Begun {'
  new: 'd.Kind == roll.Refuse && v.Begun && !v.Recorded {'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 14
  description: a task that cannot verify its result never ends
  file: internal/task/executor/give_up.go
  old: 'case was != nil && p.now()'
  new: 'case false && p.now()'
  tests:
  - {package: ./internal/task/executor, run: '^TestRollNotVerified$'}
- rule: 14
  description: a forced task repeats a failing step for ever
  file: internal/task/executor/give_up.go
  old: 'if !overdue ||'
  new: 'if true || !overdue ||'
  tests:
  - {package: ./internal/task/executor, run: '^TestEveryTaskEnds$/^restore$'}
- rule: 11
  description: a forced task releases a member without its volume
  file: internal/task/executor/roll_join.go
  old: 'len(t.Status.Left) > 0 ||'
  new: 'false ||'
  tests:
  - {package: ./internal/task/executor, run: '^TestEveryTaskEnds$/^one_member_of_druid$'}
- rule: 11
  description: a forced restore starts a member on its old volume
  file: internal/restore/give_up.go
  old: 'mayStart && m.Pod.Held'
  new: 'mayStart'
  tests:
  - {package: ./internal/task/executor, run: '^TestForcedRestoreCannotHold$'}
- rule: 11
  description: a restore creates a blocked pod for a member without its data
  file: internal/restore/ordered.go
  old: '!m.Pod.Exists && v.hasDataToStartWith(m)'
  new: '!m.Pod.Exists'
  tests:
  - {package: ./internal/restore, run: '^TestBlockedPodsAreCreated$'}
- rule: 14
  description: a denied pod keeps an aborted restore from ending
  file: internal/restore/ordered.go
  old: '(isEnding && hasTriedEnough)'
  new: '(isEnding && hasTriedEnough && false)'
  tests:
  - {package: ./internal/restore, run: '^TestAbortNamesBlockedPod$'}
- rule: 2
  description: a forced upgrade lets the StatefulSet replace pods
  file: pkg/roll/give_up.go
  old: '!w.Seen || oldImage || s.anyOutdated()'
  new: '!w.Seen || oldImage'
  tests:
  - {package: ./internal/task/executor, run: '^TestForcedUpgrade$'}

# Copying volumes
- rule: 11
  description: a copy counts although the member has run since its last pass
  file: pkg/roll/copy_switch.go
  old: 'm.stopped() && m.Copy.Copier.Completed == m.Copy.Pod.UID'
  new: 'm.stopped() && m.Copy.Copier.Completed != ""'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyOfEarlierPod$'}
- rule: 11
  description: an abort binds the old volumes after the release onto the copy
  file: pkg/roll/copy_switch.go
  old: 'case r.Released, !c.Pod.Held && m.onNewVolumes():'
  new: 'case s.Task.Desired != v1alpha1.DesiredAborted && (r.Released || !c.Pod.Held && m.onNewVolumes()):'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 11
  description: a member is released while one of its claims is missing
  file: pkg/roll/copy_switch.go
  old: 'case unbound && c.Pod.UID == "" && c.Guarded:'
  new: "case unbound && c.Pod.UID == \"\" && c.Guarded:\n\t\treturn release(m)\n\tcase false:"
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 11
  description: a member is released onto the copy before it has both new volumes
  file: pkg/roll/copy_switch.go
  old: 'case m.copyIsCurrent() && m.onNewVolumes():'
  new: 'case m.copyIsCurrent() && m.anyOnNewVolume():'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 4
  description: claims are bound anew although the volumes are not retained
  file: pkg/roll/copy_volumes.go
  old: 'c.Claim.ReclaimPolicy != retain || c.StandIn.ReclaimPolicy != retain || c.StandIn.Volume != m.Record.Volumes[c.Claim.Name].New'
  new: 'c.StandIn.Volume != m.Record.Volumes[c.Claim.Name].New && false'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 13
  description: data is copied although etcd's start alone exceeds --max-downtime
  file: pkg/roll/copy_downtime.go
  old: 'limit == 0 || least <= limit'
  new: 'limit == 0 || m.Restart.ReadyTakes <= limit'
  tests:
  - {package: ./pkg/roll, run: '^TestLongStartIsRefusedFirst$'}
- rule: 12
  description: a member may have another ID on the copy
  file: pkg/roll/rules_copy.go
  old: 'm.Record.OldID != "" && m.ID != m.Record.OldID'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 12
  description: a member may have an older revision on the copy
  file: pkg/roll/rules_copy.go
  old: 'when(m.Revision < m.Record.Revision'
  new: 'when(m.Revision+1 < m.Record.Revision'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 12
  description: a member may have lost its data with its pod
  file: pkg/roll/rules_copy.go
  old: 's.proc.newTemplate && m.Revision < m.Record.Revision'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestDataLostWithPod$'}
- rule: 14
  description: a restore waits for the members of a hibernated cluster
  file: internal/restore/after.go
  old: 'return v.Hibernated || (v.Set.Replicas == 0 && !v.Set.Gated)'
  new: 'return false'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreHibernated$'}
- rule: 26
  description: a restore keeps waiting for a stuck pod after the template was corrected
  file: internal/restore/after.go
  old: 'v.isStuck(m) && live.Outdated'
  new: 'false && live.Outdated'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreAdviceEndsTask$'}
- rule: 12
  description: a member is done as soon as it is released
  file: pkg/roll/copy_volumes.go
  old: 'case r.Released && s.asleep():'
  new: 'case r.Released:'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 13
  description: an image of another repository is taken
  file: pkg/roll/rules_versions.go
  old: 's.Workload.Template.Repository != ""'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 13
  description: an obstacle before the first step is waited for
  file: pkg/roll/feasible.go
  old: 'case s.Now.Sub(s.Task.Created) > ObstacleGrace &&'
  new: 'case false &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestRejectedWithinAMinute$'}
- rule: 13
  description: an obstacle gets no time to pass
  file: pkg/roll/feasible.go
  old: 's.Now.Sub(s.Task.Created) > ObstacleGrace && '
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestRejectedWithinAMinute$'}
- rule: 13
  description: dropped traffic is no obstacle
  file: pkg/roll/view_members.go
  old: 'm.Unknown || !live.Reached'
  new: 'm.Unknown'
  tests:
  - {package: ./internal/task/executor, run: '^TestRejectedWithinAMinute$'}
- rule: 13
  description: an obstacle that the dry runs find is ignored
  file: pkg/roll/feasible.go
  old: 'o := s.Tried'
  new: 'o := Obstacle{}'
  tests:
  - {package: ./internal/task/executor, run: '^TestRejectedWithinAMinute$'}
- rule: 13
  description: an obstacle that was recorded is forgotten
  file: pkg/roll/decide.go
  old: 's.Task.GaveUp; o.Reason != ""'
  new: 's.Task.GaveUp; false'
  tests:
  - {package: ./internal/task/executor, run: '^TestPreparationIsGivenUp$'}
- rule: 13
  description: an obstacle to the test volumes is waited for
  file: pkg/roll/prepare.go
  old: 's.Storage.CanaryLate &&'
  new: 'false &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestPreparationIsGivenUp$'}
- rule: 13
  description: an obstacle to pulling an image is waited for
  file: internal/kube/worker/start.go
  old: 'now.Sub(since) > StartRetriedFor'
  new: 'now.Sub(since) > 1000*StartRetriedFor'
  tests:
  - {package: ./internal/kube/worker, run: '^TestCannotStart$'}
- rule: 13
  description: a member is stopped before it is held
  file: pkg/roll/copy_volumes.go
  old: 'case !c.Pod.Held || !c.GuardConfirmed || c.Pod.UID != m.Pod.UID:'
  new: 'case !c.GuardConfirmed:'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 13
  description: a copy begins although a node cannot mount the new volumes
  file: pkg/roll/rules_volumes.go
  old: 'm.Unmountable != ""'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 13
  description: the new claim templates are first tried after the members have moved
  file: pkg/roll/copy_volumes.go
  old: '!w.Right && w.OldSetUID == "" {'
  new: 'w == nil {'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 14
  description: a copy whose step keeps failing is not given up
  file: pkg/roll/copy_volumes.go
  old: 'case m.Record.Failing != "":'
  new: 'case false:'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 14
  description: an aborted copy leaves its guard behind
  file: pkg/roll/copy_switch.go
  old: 'case c.Pod.Held || c.Guarded:'
  new: 'case c.Pod.Held:'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 14
  description: an aborted copy waits for ever for a released member
  file: pkg/roll/copy_volumes.go
  old: 'm.healthy() || s.awaitsReturn(m))'
  new: 'true)'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 14
  description: a copier that has failed for good is waited for
  file: pkg/roll/copy_volumes.go
  old: '(c.Final || c.Failures >= copierAttempts)'
  new: 'c.Failures >= copierAttempts'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}

# Replacing a member without a keeper
- rule: 11
  description: a member is removed before its pod has ended
  file: pkg/roll/join.go
  old: 'case m.stopped() && c.GuardConfirmed:'
  new: 'case c.Pod.Held && c.GuardConfirmed:'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 11
  description: a member that still answers is removed
  file: pkg/roll/rules_join.go
  old: 'Runs: m.Answers'
  new: 'Runs: false'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 1
  description: the member list is changed without a quorum of the others
  file: pkg/roll/rules_join.go
  old: 'QuorumWithout: !s.neededForQuorum(m)'
  new: 'QuorumWithout: true'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 11
  description: an earlier learner's ID is used again
  file: pkg/roll/join.go
  old: 'case m.Listed == UnstartedLearner && m.Join.Added:'
  new: 'case m.Listed == UnstartedLearner:'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoinFaults$/^a_crash_after/^an_earlier'}
- rule: 11
  description: a member starts on volumes that were only tested
  file: pkg/roll/join.go
  old: 'c.Completed == m.ID,'
  new: 'c.Completed != "",'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 4
  description: the old claim of a joining member is deleted without Retain
  file: pkg/roll/join.go
  old: 'c.Volume != "" && !c.Retained'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 5
  description: a drain can evict a voter beside a ready learner
  file: pkg/roll/join.go
  old: '!s.Workload.ReadinessProbe || s.Workload.LearnersReady'
  new: 's.Workload.LearnersReady'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 6
  description: a task is aborted after the removal of its member
  file: pkg/roll/view_join.go
  old: 'j.Committed, j.Added = true,'
  new: 'j.Committed, j.Added = false,'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoinFaults$/^an_abort/^corrupt'}
- rule: 7
  description: directories are guessed from one peer's
  file: internal/safety/layout.go
  old: 'w.Pod, pod) != l })'
  new: 'w.Pod, pod) != l && false })'
  tests:
  - {package: ./internal/safety, run: '^TestLayoutOf$'}
- rule: 7
  description: restored data goes where a script says, although a volume contradicts it
  file: internal/safety/layout.go
  old: '&& contrary < 0:'
  new: ':'
  tests:
  - {package: ./internal/safety, run: '^TestLayoutOf$'}
- rule: 7
  description: restored data goes where the flags say, although a volume contradicts them
  file: internal/safety/layout.go
  old: '&& contrary >= 0:'
  new: '&& false:'
  tests:
  - {package: ./internal/safety, run: '^TestLayoutOf$'}
- rule: 7
  description: restored data goes to a directory with the ordinal of the survivor
  file: internal/safety/layout.go
  old: 'len(witnesses) > 1 || first.Pod'
  new: 'len(witnesses) > 0 || first.Pod'
  tests:
  - {package: ./internal/restore, run: '^TestDirectoriesUnknown$'}
- rule: 11
  description: restored data goes beside the subPath
  file: internal/podspec/pod.go
  old: 'path.Join(m.SubPath, env'
  new: 'path.Join(env'
  tests:
  - {package: ./internal/podspec, run: '^TestRead$'}
- rule: 11
  description: restored data goes to the same directory for all members
  file: internal/task/executor/restore_actions.go
  old: 'e.view.LayoutOf(job.Member.Name)'
  new: 'e.view.LayoutOf(job.Members[0].Name)'
  tests:
  - {package: ./internal/task/executor, run: '^TestJobsOfEachMember$'}
- rule: 13
  description: restored data has no known directory, and the members are stopped
  file: internal/restore/guard.go
  old: 'v.unlocated(), '
  new: ''
  tests:
  - {package: ./internal/restore, run: '^TestDirectoriesUnknown$'}
- rule: 11
  description: restored data of two clusters is recorded
  file: internal/restore/stopped.go
  old: 'v.unlocated(), v.madeDiffers())'
  new: 'v.unlocated())'
  tests:
  - {package: ./internal/restore, run: '^TestPodsMakeTwoClusters$'}
- rule: 13
  description: restored data is of a snapshot whose pages were not checked
  file: internal/data/rebuild/snapshot.go
  old: 'datadir.CheckFile(ctx, d.File)'
  new: 'os.Stat(d.File)'
  tests:
  - {package: ./test/e2e/process, run: '^TestRebuildSnapshot$/^with_a_damaged_page$'}
- rule: 13
  description: restored data is of a newer etcd
  file: internal/data/rebuild/check.go
  old: '> 0 && data != "3.6"'
  new: '> 1 && data != "3.6"'
  tests:
  - {package: ./test/e2e/process, run: '^TestRebuildSnapshot$/^of_a_newer_etcd$'}
- rule: 14
  description: restored data is awaited a second time after a failure
  file: internal/data/rebuild/snapshot.go
  old: 'err == nil || !received {'
  new: 'err == nil || received {'
  tests:
  - {package: ./test/e2e/process, run: '^TestRebuildSnapshot$/^that_is_sent,_and_fails$'}
- rule: 13
  description: a member is stopped before its new volumes were tested
  file: pkg/roll/join_prepare.go
  old: '(s.proc.joins && m.Join.Committed) || c.Copier.Completed != ""'
  new: 'true'
  tests:
  - {package: ./pkg/roll, run: '^TestJoinWaitsForTest$'}
- rule: 13
  description: a member is added at the address of its old pod
  file: pkg/roll/gates.go
  old: '(keepsData || s.proc.joins)'
  new: 'keepsData'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 14
  description: a stuck replacement can never be aborted
  file: pkg/roll/join.go
  old: '&& !promotable && !s.awaitsReturn(m)'
  new: '&& !promotable && false'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoin(TriedFirst|GivenUp)$'}
- rule: 14
  description: a member without a valid volume is released
  file: internal/task/executor/roll_copy.go
  old: ' || leftHeld(p.t)'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestJoin(TriedFirst|GivenUp)$'}
- rule: 1
  description: a member that the quorum needs stays held before its removal
  file: pkg/roll/join.go
  old: 'case m.stopped() && s.neededForQuorum(m) &&'
  new: 'case false &&'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 2
  description: a campaign exceeds its concurrency
  file: internal/task/campaign/progress.go
  old: 'unfinished >= p.plan.Limits.Concurrency'
  new: 'unfinished > p.plan.Limits.Concurrency'
  tests:
  - {package: ./internal/task/campaign, run: '^TestLimitsHold$'}
- rule: 2
  description: a campaign disrupts two clusters of a namespace
  file: internal/task/campaign/assess.go
  old: 'task.Holder(others)'
  new: 'task.Holder(others[:0])'
  tests:
  - {package: ./internal/task/campaign, run: '^TestAssess$'}
- rule: 2
  description: a campaign does not wait for its canaries
  file: internal/task/campaign/progress.go
  old: 'onlyCanaries && !row.Canary'
  new: 'onlyCanaries && false'
  tests:
  - {package: ./internal/task/campaign, run: '^TestLimitsHold$'}
- rule: 2
  description: a campaign goes on after its failures
  file: internal/task/campaign/progress.go
  old: 'failures >= p.plan.Limits.MaxFailures'
  new: 'failures > p.plan.Limits.MaxFailures'
  tests:
  - {package: ./internal/task/campaign, run: '^TestLimitsHold$'}
- rule: 2
  description: the queue trusts a cache that is behind
  file: internal/task/reconciler/queue.go
  old: 'taken++'
  new: '_ = taken'
  tests:
  - {package: ./internal/task/reconciler, run: '^TestQueueLimit$'}
- rule: 4
  description: the archives of a cluster that has started again without data are pruned
  file: internal/safety/data.go
  old: 'want.revision > h.Revision'
  new: 'want.revision > h.Revision+1'
  tests:
  - {package: ./internal/safety, run: '^TestPruneArchive$'}
- rule: 4
  description: the archives of an unhealthy cluster are pruned
  file: internal/data/archives/prune.go
  old: 'owner.Verdict != health.Healthy'
  new: 'owner.Verdict == health.Unknown'
  tests:
  - {package: ./internal/data/archives, run: '^TestKeep$'}
- rule: 6
  description: a step is recorded although the task was changed meanwhile
  file: internal/task/executor/status.go
  old: 'now.Generation == p.t.Generation'
  new: 'true'
  tests:
  - {package: ./internal/task/executor, run: '^TestSavedBesideCampaign$'}
- rule: 2
  description: a voter is replaced while another member is not listed
  file: pkg/roll/rules_join.go
  old: 'm.Task && m.Listed != NotListed && !m.Join.Added'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}

# Rules 15 to 18
- rule: 15
  description: a member is stopped whose data is off its volume
  file: internal/safety/stop.go
  old: 'case s.Data.Ephemeral != "":'
  new: 'case false:'
  tests:
  - {package: ./pkg/roll, run: '^TestGates'}
- rule: 15
  description: an unknown data directory is safe
  file: internal/safety/stop.go
  old: 'case s.Data.Unknown != "":'
  new: 'case false:'
  tests:
  - {package: ./pkg/roll, run: '^TestGates'}
- rule: 15
  description: a single member is stopped although its files were deleted
  file: pkg/roll/rules_files.go
  old: 'case p.FilesMissing:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestDeletedFiles'}
- rule: 15
  description: a copy goes on although the database was deleted
  file: internal/data/volumecopy/database.go
  old: 'if missing && missed {'
  new: 'if false && missed {'
  tests:
  - {package: ./internal/data/volumecopy, run: '^TestDatabaseDeletedWhile'}
- rule: 15
  description: the address of a pod outlives it
  file: pkg/roll/gates.go
  old: ' && v.find(namesOwnPod) == nil'
  new: ' || v.find(namesOwnPod) == nil'
  tests:
  - {package: ./pkg/roll, run: '^TestGates'}
- rule: 15
  description: a cordoned node fits
  file: internal/safety/stop_nodes.go
  old: 'if node.Spec.Unschedulable {'
  new: 'if false {'
  tests:
  - {package: ./internal/safety, run: '^TestNodes'}
- rule: 15
  description: gates are asked only in the plan
  file: pkg/roll/decide.go
  old: 's.withGates(s.decide())'
  new: 's.decide()'
  tests:
  - {package: ./pkg/roll, run: '^TestGates'}
- rule: 15
  description: a restore stops members that no node fits
  file: internal/restore/gates.go
  old: 'NoNode: m.Restart.NoNodeForNew, '
  new: ''
  tests:
  - {package: ./internal/restore, run: '^TestGates'}
- rule: 15
  description: an eviction declares no effect
  file: pkg/roll/step.go
  old: 'EvictPod:      {traits: Disrupts | Rechecked, effects: safety.StopsMember,'
  new: 'EvictPod:      {traits: Disrupts | Rechecked,'
  tests:
  - {package: ./internal/task/executor, run: '^TestTasks$'}
- rule: 15
  description: the guard ends with the eviction
  file: internal/task/executor/roll_guard.go
  old: 'down = down || !m.Serves || !m.Pod.Ready || m.Pod.Terminating'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestRolloutGuard'}
- rule: 18
  description: a StatefulSet is deleted under its owner
  file: internal/safety/workload.go
  old: 'case c.Effect&DeletesSet != 0 && reconciled:'
  new: 'case false:'
  tests:
  - {package: ./internal/safety, run: '^TestOwners'}
- rule: 18
  description: an owner stays paused for ever
  file: internal/safety/workload.go
  old: '== string(set.GetUID())'
  new: '!= ""'
  tests:
  - {package: ./internal/safety, run: '^TestOwners'}
- rule: 18
  description: the owner is noticed only after the members were moved
  file: pkg/roll/rules.go
  old: 'membersMayStop, setMayChange'
  new: 'membersMayStop'
  tests:
  - {package: ./pkg/roll, run: '^TestGates'}
- rule: 18
  description: an owner does not keep its templates
  file: pkg/roll/view_method.go
  old: ' || l.objects.Owner.Name != ""'
  new: ''
  tests:
  - {package: ./pkg/roll, run: '^TestGates'}
- rule: 15
  description: a stale database counts as the running member's
  file: internal/data/volumecopy/database.go
  old: 'inUse || err != nil'
  new: 'inUse || err == nil'
  tests:
  - {package: ./internal/data/volumecopy, run: '^TestCheckInUse$'}
- rule: 15
  description: an agent that has not looked for the database has found it
  file: internal/kube/measure/measure.go
  old: 'database == "in-use"'
  new: 'database != "unused"'
  tests:
  - {package: ./internal/kube/measure, run: '^TestMeasurementOf$'}
- rule: 17
  description: what a restore left out is pruned with its namespace
  file: internal/safety/data.go
  old: 'case a.NoSuccessor == v1alpha1.ArchiveLeftOut:'
  new: 'case a.NoSuccessor == v1alpha1.ArchiveLeftOut && !h.Gone:'
  tests:
  - {package: ./internal/safety, run: '^TestPruneArchive$'}
- rule: 17
  description: a volume with quarantined data or snapshots counts as empty
  file: internal/data/rebuild/blank.go
  old: 'return blank && err == nil'
  new: 'return blank || err == nil'
  tests:
  - {package: ./internal/data/rebuild, run: '^TestBlankWithoutMemberData$'}
- rule: 17
  description: a volume that could not be read counts as empty
  file: internal/restore/empty_volumes.go
  old: '== nil && found.Blank'
  new: '== nil && !found.Sound'
  tests:
  - {package: ./internal/task/executor, run: '^TestEmptyVolumesOfRestore$'}
- rule: 18
  description: a task forgets a declaration that the owner has removed
  file: internal/kube/declarations/declarations.go
  old: 'if len(completed) == 0 {'
  new: 'if len(completed) >= 0 {'
  tests:
  - {package: ./internal/kube/declarations, run: '^TestSecondPass$'}
- rule: 17
  description: an archive is pruned whose successor is not in use
  file: internal/safety/data.go
  old: 'if slices.Contains(used, a.Successor) {'
  new: 'if slices.Contains(used, a.Successor) || true {'
  tests:
  - {package: ./internal/safety, run: '^TestPruneArchive$'}
- rule: 17
  description: the archive of another cluster ID is pruned
  file: internal/safety/data.go
  old: 'h.ClusterID != want.clusterID'
  new: 'false'
  tests:
  - {package: ./internal/safety, run: '^TestPruneArchive$'}
- rule: 17
  description: a volume is deleted whose storage another one has
  file: internal/safety/data.go
  old: 'if sharedWith == "" {'
  new: 'if sharedWith != name {'
  tests:
  - {package: ./internal/safety, run: '^TestSharedStorage$'}
- rule: 17
  description: an archive is deleted whose directory a new volume is about to get
  file: internal/safety/data.go
  old: 'a.SharedWith == "" && a.Awaited'
  new: 'a.SharedWith != "" && a.Awaited'
  tests:
  - {package: ./pkg/source, run: '^TestArchiveAwaited$'}
- rule: 17
  description: a volume stays reserved after its task
  file: internal/kube/volumes/leftovers.go
  old: 'c.Unreserve(ctx, t, ref.Name, name)'
  new: 'c.api.FindVolume(ctx, name)'
  tests:
  - {package: ./internal/kube/volumes, run: '^TestSettleVolumes$'}
- rule: 17
  description: a restore continues all old volumes
  file: internal/task/executor/succession.go
  old: '!restore.Continues(st.Restore, a.Member)'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestSuccessorOfRestore$'}
- rule: 17
  description: a canary without a proof lets the fleet follow
  file: internal/task/campaign/canary.go
  old: 'missing > 0 && fits'
  new: 'missing > 1 && fits'
  tests:
  - {package: ./internal/task/campaign, run: '^TestCanaryWithoutProof$'}
- rule: 15
  description: a member is stopped although its data is on no claim
  file: internal/podspec/dataplace.go
  old: 'if at.known && s.pod.claim(at.volume) == "" {'
  new: 'if false {'
  tests:
  - {package: ./internal/podspec, run: '^TestDataPlace$'}
- rule: 15
  description: the next pod may look for the data elsewhere
  file: internal/podspec/dataplace.go
  old: '; was != will {'
  new: '; false {'
  tests:
  - {package: ./internal/podspec, run: '^TestDataPlace$'}
- rule: 15
  description: unknown directories count as safe
  file: internal/podspec/dataplace.go
  old: 'model.DataPlace{Unknown: s.whyUnknown()}'
  new: 'model.DataPlace{}'
  tests:
  - {package: ./internal/podspec, run: '^TestDataPlace$'}
- rule: 16
  description: an enlarged claim shrinks to its template
  file: internal/safety/volume.go
  old: 'max(o.Old.Size, cmp.Or('
  new: 'min(o.Old.Size, cmp.Or('
  tests:
  - {package: ./internal/safety, run: '^TestDeriveKind$'}
- rule: 16
  description: the class of the template undoes that of the claim
  file: internal/safety/volume.go
  old: 'o.Old.StorageClass, o.Template.StorageClass'
  new: 'o.Template.StorageClass, o.Old.StorageClass'
  tests:
  - {package: ./internal/safety, run: '^TestDeriveKind$'}
- rule: 16
  description: a volume is provisioned without the annotations of its claim
  file: internal/safety/volume.go
  old: 'labels.Merge(claim.Annotations, own.Annotations)'
  new: 'own.Annotations'
  tests:
  - {package: ./internal/safety, run: '^TestDeriveClaim$'}
- rule: 16
  description: a new volume may be the old storage
  file: internal/safety/volume.go
  old: 'case v.Shared != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/safety, run: '^TestVolumeGate$'}
- rule: 16
  description: a replaced member gets its claim from a template that differs
  file: pkg/roll/view_join.go
  old: 'l.undone(c) != ""'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestTemplateUndoesNothing$'}
- rule: 16
  description: mandatory spread is only preferred
  file: internal/kube/mover/join_place.go
  old: 'if spread.WhenUnsatisfiable == corev1.DoNotSchedule {'
  new: 'if false {'
  tests:
  - {package: ./internal/kube/mover, run: '^TestSpreadStaysMandatory$'}
- rule: 24
  description: the addressee may be any member
  file: pkg/etcd/addressee.go
  old: 'h.MemberID == a.member && '
  new: ''
  tests:
  - {package: ./pkg/etcd, run: '^TestAddressee'}
- rule: 24
  description: the addressee may be of another cluster
  file: pkg/etcd/addressee.go
  old: 'a.cluster == 0 || h.ClusterID == a.cluster'
  new: 'true'
  tests:
  - {package: ./pkg/etcd, run: '^TestAddressee'}
- rule: 24
  description: the addressee is not checked on a new connection
  file: pkg/etcd/addressee.go
  old: 'if a.pinned {'
  new: 'if false {'
  tests:
  - {package: ./pkg/etcd, run: '^TestAddressee'}
- rule: 24
  description: the addressee of a snapshot is not checked
  file: pkg/etcd/snapshot.go
  old: '"a snapshot"); err != nil'
  new: '"a snapshot"); false'
  tests:
  - {package: ./pkg/etcd, run: '^TestAddressee'}
- rule: 24
  description: the addressee of metrics is not checked
  file: pkg/etcd/peers.go
  old: 'if id != 0 &&'
  new: 'if false &&'
  tests:
  - {package: ./pkg/etcd, run: '^TestAddressee'}
- rule: 24
  description: a client of a pod has no addressee
  file: internal/inspect/live/live.go
  old: 'acts: true'
  new: 'acts: false'
  tests:
  - {package: ./internal/inspect/live, run: '^TestClientsCheckID$'}
- rule: 24
  description: a client of an endpoint has no addressee
  file: internal/inspect/live/usage.go
  old: 'acts: true'
  new: 'acts: false'
  tests:
  - {package: ./internal/inspect/live, run: '^TestClientsCheckID$'}
- rule: 7
  description: remove-member takes peers that are out of reach for dead
  file: internal/task/local/peers.go
  old: 'case !answers:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/local, run: '^TestSilentAsPeer$'}
- rule: 1
  description: remove-member removes a member that answers
  file: internal/task/removal/removal.go
  old: 'm.Answers || rejectsUs'
  new: 'rejectsUs'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 7
  description: remove-member removes a member that rejects our certificate
  file: internal/task/removal/removal.go
  old: 'm.Answers || rejectsUs'
  new: 'm.Answers && !rejectsUs'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 1
  description: remove-member removes a member that the leader hears from
  file: internal/task/removal/removal.go
  old: 'case !f.Silent:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 7
  description: remove-member removes a member without the leader's word
  file: internal/task/removal/removal.go
  old: 'case f.Unheard != nil:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 1
  description: remove-member removes a member without a read from the others
  file: internal/task/removal/removal.go
  old: 'Serves: m.Serves'
  new: 'Serves: true'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 1
  description: remove-member removes a member by the quorum of the smaller list
  file: internal/task/removal/removal.go
  old: '(healthy, v.Membership.Voters)'
  new: '(healthy, v.Membership.Voters-1)'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 4
  description: remove-member removes a member without a snapshot
  file: internal/task/removal/removal.go
  old: 'if !f.Saved {'
  new: 'if false {'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 8
  description: remove-member removes a member of a split cluster
  file: internal/task/removal/removal.go
  old: 'case list.Split != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 18
  description: remove-member removes a member that a StatefulSet requests
  file: internal/task/removal/removal.go
  old: 'case m.Wanted &&'
  new: 'case false &&'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}

# Rule 19
- rule: 19
  description: a roll is advised although the data is on no claim
  file: pkg/health/gates.go
  old: 'if fs.anyMember(offClaim) {'
  new: 'if false {'
  tests:
  - {package: ./pkg/health, run: '^TestAdvicePassesGates$'}
- rule: 19
  description: replace is advised although a hook removes members
  file: pkg/health/gates.go
  old: 'if why == "" && runsHook(m) {'
  new: 'if false {'
  tests:
  - {package: ./pkg/health, run: '^TestAdvicePassesGates$'}
- rule: 19
  description: replace is advised without fencing a lost node
  file: pkg/health/gates.go
  old: 'if adv.lostNode(m) != "" && !m.NoNode && !m.Node.Value.OutOfService {'
  new: 'if false {'
  tests:
  - {package: ./pkg/health, run: '^TestAdvicePassesGates$'}
- rule: 19
  description: a new cluster is forced although a certificate has expired
  file: pkg/health/hosts.go
  old: 'case outage && j.mendFirst() != "":'
  new: 'case false:'
  tests:
  - {package: ./pkg/health, run: '^TestObservedFirst$'}
- rule: 19
  description: a cure starts pods that form a second cluster
  file: pkg/health/scaledout.go
  old: 'canForm := cu.report.Set.Value.Bootstraps &&'
  new: 'canForm := false &&'
  tests:
  - {package: ./pkg/health, run: '^TestObservedFirst$'}
- rule: 19
  description: replace is advised for the member that differs from an empty majority
  file: pkg/health/hashes.go
  old: 'return slices.Contains(empty.Older, m.Name) }); i >= 0 {'
  new: 'return slices.Contains(empty.Older, m.Name) }); false {'
  tests:
  - {package: ./pkg/health, run: '^TestEmptyMajorityIsNoEvidence$'}
- rule: 19
  description: replace is advised for a survivor of a split
  file: pkg/health/onlycopy.go
  old: 'if keep == nil && j.splitFound &&'
  new: 'if false &&'
  tests:
  - {package: ./pkg/health, run: '^TestSplitKeepsSurvivors$'}

# Rule 20, for rolls
- rule: 20
  description: a roll accepts a revision that has gone back
  file: pkg/roll/rules_baseline.go
  old: 's.Revision < before.Revision'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestBaseline$'}
- rule: 20
  description: a roll accepts that voters are gone
  file: pkg/roll/rules_baseline.go
  old: 'o.Listed != Voter'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestBaseline$'}
- rule: 20
  description: a roll accepts a new minor version
  file: pkg/roll/rules_baseline.go
  old: 'minorNumber(m.Version) > minorNumber(was)'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestBaseline$'}

# Rule 22
- rule: 22
  description: a member of the majority gives up its data
  file: internal/safety/discard.go
  old: 'case slices.Contains(h.Majority, d.Member):'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeDiscarding$'}
- rule: 22
  description: data spreads without a majority
  file: internal/safety/discard.go
  old: 'case len(h.Majority) == 0:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeDiscarding$'}
- rule: 22
  description: a member that the task has filled outvotes the others
  file: internal/safety/discard.go
  old: '!disputed || !slices.Contains(filled, name)'
  new: 'true'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeDiscarding$'}
- rule: 22
  description: an old volume that was not found equal gets a successor
  file: internal/safety/discard.go
  old: 'agreed(m.Comparison) && '
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeDiscarding$'}
- rule: 22
  description: a new volume that was not compared is a successor
  file: internal/safety/discard.go
  old: '(agreedAtEnd || agreedLater)'
  new: '(agreedAtEnd || agreedLater || true)'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeDiscarding$'}
- rule: 22
  description: a comparison counts for ever
  file: pkg/roll/gates_discard.go
  old: 's.Now.Sub(c.ComparedAt.Time) > comparisonLasts'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeDiscarding$'}
- rule: 22
  description: a leader of the minority fills a member
  file: pkg/roll/gates_discard.go
  old: 'slices.Contains(c.Majority, leader.Name):'
  new: 'true:'
  tests:
  - {package: ./internal/task/executor, run: '^TestWrongDataDoesNotSpread$'}
- rule: 22
  description: a majority that started empty outvotes the original data
  file: internal/safety/discard.go
  old: 'case original != "" &&'
  new: 'case original == "nobody" &&'
  tests:
  - {package: ./pkg/roll, run: '^TestRepairs$'}

# Rule 23
- rule: 23
  description: a member is stopped whose next pod is denied
  file: internal/safety/stop_next.go
  old: 'case p.Denied != "":'
  new: 'case false:'
  tests:
  - {package: ./pkg/roll, run: '^TestNextPod$'}
- rule: 23
  description: a member is stopped although an image of its replacement pod cannot be pulled
  file: pkg/roll/gates_images.go
  old: 'step.Effects.Has(safety.StopsMember) && m != nil'
  new: 'step.Effects.Has(safety.DeletesSet) && m != nil'
  tests:
  - {package: ./internal/task/executor, run: '^TestImageWithdrawnDuringRoll$'}
- rule: 23
  description: one failed pull refuses a task
  file: internal/kube/nextpod/image_attempt.go
  old: 'definiteFailures = 2'
  new: 'definiteFailures = 1'
  tests:
  - {package: ./internal/kube/nextpod, run: '^TestTryImages$'}
- rule: 23
  description: any request fits a node
  file: internal/safety/stop_requests.go
  old: 'known && amount.Cmp(free) > 0'
  new: 'known && false'
  tests:
  - {package: ./internal/kube/placement, run: '^TestRequests$'}
- rule: 23
  description: a member is stopped whose next pod lacks a Secret
  file: internal/safety/stop_next.go
  old: 'case len(p.Missing) > 0:'
  new: 'case false:'
  tests:
  - {package: ./pkg/roll, run: '^TestNextPod$'}
- rule: 23
  description: '--force-new-cluster is rolled out'
  file: internal/safety/stop_next.go
  old: 'p.ForcesNewCluster && !s.Alone'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestNextPod$'}
- rule: 23
  description: any task rolls out a new minor version
  file: pkg/roll/gates_next_pod.go
  old: 'if !s.proc.changesImage {'
  new: 'if false {'
  tests:
  - {package: ./pkg/roll, run: '^TestNextPod$'}
- rule: 23
  description: a restore does not try the next pods
  file: internal/restore/gates.go
  old: 'Pod: m.Restart.Next, '
  new: ''
  tests:
  - {package: ./internal/restore, run: '^TestNextPodsAreTried$'}
- rule: 23
  description: the stop frees enough of any quota
  file: internal/kube/nextpod/quota.go
  old: 'total.Cmp(q.limited[name]) > 0'
  new: 'false'
  tests:
  - {package: ./internal/kube/nextpod, run: '^TestQuota$'}
- rule: 22
  description: a restore spreads values that another survivor contradicts
  file: internal/restore/loss.go
  old: 'v.differences(), '
  new: ''
  tests:
  - {package: ./internal/restore, run: '^TestPassedOver$'}
- rule: 12
  description: a member is done that reaches only the leader
  file: pkg/roll/rules.go
  old: 'soaked, reachesPeers}'
  new: 'soaked}'
  tests:
  - {package: ./pkg/roll, run: '^TestPeersReachEachOther$'}
- rule: 14
  description: an aborted upgrade forgets its way back if the old manifest was applied
  file: pkg/roll/upgrade.go
  old: ' || !s.Task.Image.Undone {'
  new: ' {'
  tests:
  - {package: ./internal/task/executor, run: '^TestUpgradeAbortedAfterOldManifest$'}
- rule: 21
  description: a log that has overwritten committed entries counts as their continuation
  file: internal/restore/history.go
  old: ', overwrote(a, b):'
  new: ':'
  tests:
  - {package: ./internal/restore, run: '^TestHistories$'}
- rule: 22
  description: a member is stopped although the data differs
  file: pkg/roll/gates_discard.go
  old: 'case s.Task.Unequal != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeStop$'}

- rule: 25
  description: a comparison sends HashKV
  file: internal/member/compare/member.go
  old: '	s := m.stream'
  new: '	s := m.stream; _, _ = m.client.HashKV(s.ctx, revision)'
  tests:
  - {package: ./internal/member/compare, run: '^TestLargeMembersGetNoHashKV$'}
- rule: 25
  description: an open snapshot lets the database grow to its quota
  file: internal/member/compare/watch.go
  old: 'now.DBSize-before.DBSize > free/2'
  new: 'now.DBSize-before.DBSize > free'
  tests:
  - {package: ./internal/member/compare, run: '^TestSnapshotEndsBeforeQuota$'}
- rule: 25
  description: an open snapshot keeps a member blocked
  file: internal/member/compare/watch.go
  old: 'time.Since(responded) > silenceTimeout'
  new: 'time.Since(responded) > 100*silenceTimeout'
  tests:
  - {package: ./internal/member/compare, run: '^TestSnapshotEndsForBlockedMember$'}
- rule: 22
  description: the old volumes of a copy are pruned although the members were not compared
  file: internal/task/executor/succession.go
  old: 'p.copies(m) && !skippedComparison(st)'
  new: 'p.copies(m)'
  tests:
  - {package: ./internal/task/executor, run: '^TestWithoutComparison$'}

# Rule 26
- rule: 26
  description: a task that would wait for a repair is not refused
  file: pkg/roll/plan.go
  old: 'd.NeedsPerson && isNew && !mayCure'
  new: 'd.NeedsPerson && isNew && !mayCure && false'
  tests:
  - {package: ./pkg/roll, run: '^Test(Repairs|Gates|PlanGolden)$'}
- rule: 26
  description: an empty volume is taken for a full one
  file: pkg/roll/view_repair.go
  old: 'm.LostData, m.OutOfRoom = true, false'
  new: 'm.LostData = false'
  tests:
  - {package: ./pkg/roll, run: '^TestRepairs$'}
- rule: 26
  description: a waiting task blocks its own repair
  file: internal/safety/repair.go
  old: '|| !isServingWithoutAlarm(c.Member(r.Member))'
  new: '|| isServingWithoutAlarm(c.Member(r.Member))'
  tests:
  - {package: ./internal/safety, run: '^TestRepairEnds$'}
- rule: 26
  description: a task does not continue after the template is corrected
  file: pkg/roll/repair.go
  old: 'getsNewestTemplate := s.proc.evicts &&'
  new: 'getsNewestTemplate := !s.proc.evicts &&'
  tests:
  - {package: ./pkg/roll, run: '^TestCorrectedTemplate$'}
- rule: 22
  description: a majority that started empty proves that the older member is corrupt
  file: pkg/model/comparison.go
  old: 'len(majority) == 0 || slices.ContainsFunc(differing, isOlder)'
  new: 'len(majority) == 0 && !slices.ContainsFunc(differing, isOlder)'
  tests:
  - {package: ./pkg/model, run: '^TestComparisonResults$'}
