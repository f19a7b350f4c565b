# Mutants of the decisions of rolls, ordered by safety rule. The type mutant in ../table.go describes the fields.
mutants:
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
- rule: 1
  description: an upgrade begins while a member is down
  file: pkg/roll/rules_versions.go
  old: ', waitUnhealthyBeforeUpgrade'
  new: ' && s.Wanted == 1, waitUnhealthyBeforeUpgrade'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 1
  description: the member list is changed without a quorum of the others
  file: pkg/roll/rules_join.go
  old: 'QuorumWithout: !s.neededForQuorum(m)'
  new: 'QuorumWithout: true'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 1
  description: a member that the quorum needs stays held before its removal
  file: pkg/roll/join.go
  old: 'case m.stopped() && s.neededForQuorum(m) &&'
  new: 'case false &&'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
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
- rule: 2
  description: the StatefulSet's controller may upgrade members
  file: pkg/roll/decide.go
  old: 'if s.unguarded() {'
  new: 'if s.unguarded() && s.Wanted == 1 {'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: an upgrade begins during a downgrade
  file: pkg/roll/rules_versions.go
  old: ', refuseDuringDowngrade'
  new: ' && s.Wanted == 1, refuseDuringDowngrade'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a forced upgrade lets the StatefulSet replace pods
  file: pkg/roll/give_up.go
  old: '!w.Seen || oldImage || s.anyOutdated()'
  new: '!w.Seen || oldImage'
  tests:
  - {package: ./internal/task/executor, run: '^TestForcedUpgrade$'}
- rule: 2
  description: a voter is replaced while another member is not listed
  file: pkg/roll/rules_join.go
  old: 'm.Task && m.Listed != NotListed && !m.Join.Added'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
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
  description: a restart for growth runs any preStop hook
  file: pkg/roll/gates.go
  old: 'd.Step.Effects.Has(safety.StopsMember) || '
  new: ''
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
  description: claims are bound anew although the volumes are not retained
  file: pkg/roll/copy_volumes.go
  old: 'c.Claim.ReclaimPolicy != retain || c.StandIn.ReclaimPolicy != retain || c.StandIn.Volume != m.Record.Volumes[c.Claim.Name].New'
  new: 'c.StandIn.Volume != m.Record.Volumes[c.Claim.Name].New && false'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 4
  description: the old claim of a joining member is deleted without Retain
  file: pkg/roll/join.go
  old: 'c.Volume != "" && !c.Retained'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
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
  description: a claim is deleted that another pod holds
  file: pkg/roll/rules_volumes.go
  old: ', waitClaimBlocked'
  new: ' && s.Wanted < 3, waitClaimBlocked'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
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
- rule: 5
  description: a drain can evict a voter beside a ready learner
  file: pkg/roll/join.go
  old: '!s.Workload.ReadinessProbe || s.Workload.LearnersReady'
  new: 's.Workload.LearnersReady'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$/^replace_join$'}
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
- rule: 6
  description: a task is aborted after the removal of its member
  file: pkg/roll/view_join.go
  old: 'j.Committed, j.Added = true,'
  new: 'j.Committed, j.Added = false,'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoinFaults$/^an_abort/^corrupt'}
- rule: 7
  description: an old measurement is good enough
  file: pkg/roll/rules_free_space.go
  old: '>= freshVolume {'
  new: '>= 100*freshVolume {'
  tests:
  - {package: ./internal/task/executor, run: '^TestMeasurementExpires$'}
- rule: 7
  description: compaction comes before the measurement
  file: pkg/roll/rules_free_space.go
  old: '	if s.compacts() {'
  new: '	if false {'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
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
- rule: 7
  description: a backup sidecar without Leases adds lost members again
  file: pkg/roll/view_workload.go
  old: 'l.cluster.IsDesired(m.Pod) && !m.LeaseRole.Known()'
  new: 'l.cluster.IsDesired(m.Pod) && !m.LeaseRole.Known() && m.NoPod'
  tests:
  - {package: ./pkg/roll, run: '^TestLook$'}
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
- rule: 8
  description: the alarm of a corrupt member is disarmed while the data differs
  file: pkg/roll/decide.go
  old: 'dataEqual(s, nil); d != nil'
  new: 'dataEqual(s, nil); d != nil && s.proc.conclude == nil'
  tests:
  - {package: ./pkg/roll, run: '^TestPlanGolden$'}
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
- rule: 10
  description: a rejected value of a flag is not noticed
  file: pkg/roll/upgrade.go
  old: 'slices.Concat(v.Workload.Template.Flags, v.Workload.Template.Settings)'
  new: 'v.Workload.Template.Flags'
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
- rule: 12
  description: a member is done as soon as it is released
  file: pkg/roll/copy_volumes.go
  old: 'case r.Released && s.asleep():'
  new: 'case r.Released:'
  tests:
  - {package: ./pkg/roll, run: '^TestCopyExhaustive$'}
- rule: 12
  description: a member is done that reaches only the leader
  file: pkg/roll/rules.go
  old: 'soaked, reachesPeers}'
  new: 'soaked}'
  tests:
  - {package: ./pkg/roll, run: '^TestPeersReachEachOther$'}
- rule: 13
  description: data is copied although etcd's start alone exceeds --max-downtime
  file: pkg/roll/copy_downtime.go
  old: 'limit == 0 || least <= limit'
  new: 'limit == 0 || m.Restart.ReadyTakes <= limit'
  tests:
  - {package: ./pkg/roll, run: '^TestLongStartIsRefusedFirst$'}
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
- rule: 14
  description: a stuck replacement can never be aborted
  file: pkg/roll/join.go
  old: '&& !promotable && !s.awaitsReturn(m)'
  new: '&& !promotable && false'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoin(TriedFirst|GivenUp)$'}
- rule: 14
  description: an aborted upgrade forgets its way back if the old manifest was applied
  file: pkg/roll/upgrade.go
  old: ' || !s.Task.Image.Undone {'
  new: ' {'
  tests:
  - {package: ./internal/task/executor, run: '^TestUpgradeAbortedAfterOldManifest$'}
- rule: 15
  description: a single member is stopped although its files were deleted
  file: pkg/roll/rules_files.go
  old: 'case p.FilesMissing:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestDeletedFiles'}
- rule: 15
  description: the address of a pod outlives it
  file: pkg/roll/gates.go
  old: ' && v.find(namesOwnPod) == nil'
  new: ' || v.find(namesOwnPod) == nil'
  tests:
  - {package: ./pkg/roll, run: '^TestGates'}
- rule: 15
  description: gates are asked only in the plan
  file: pkg/roll/decide.go
  old: 's.withGates(s.decide())'
  new: 's.decide()'
  tests:
  - {package: ./pkg/roll, run: '^TestGates'}
- rule: 15
  description: an eviction declares no effect
  file: pkg/roll/step.go
  old: 'EvictPod:      {traits: Disrupts | Rechecked, effects: safety.StopsMember,'
  new: 'EvictPod:      {traits: Disrupts | Rechecked,'
  tests:
  - {package: ./internal/task/executor, run: '^TestTasks$'}
- rule: 16
  description: a replaced member gets its claim from a template that differs
  file: pkg/roll/view_join.go
  old: 'l.undone(c) != ""'
  new: 'false'
  tests:
  - {package: ./pkg/roll, run: '^TestTemplateUndoesNothing$'}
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
  description: a member is stopped although the data differs
  file: pkg/roll/gates_discard.go
  old: 'case s.Task.Unequal != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeStop$'}
- rule: 23
  description: a member is stopped although an image of its replacement pod cannot be pulled
  file: pkg/roll/gates_images.go
  old: 'step.Effects.Has(safety.StopsMember) && m != nil'
  new: 'step.Effects.Has(safety.DeletesSet) && m != nil'
  tests:
  - {package: ./internal/task/executor, run: '^TestImageWithdrawnDuringRoll$'}
- rule: 23
  description: any task rolls out a new minor version
  file: pkg/roll/gates_next_pod.go
  old: 'if !s.proc.changesImage {'
  new: 'if false {'
  tests:
  - {package: ./pkg/roll, run: '^TestNextPod$'}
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
  description: a task does not continue after the template is corrected
  file: pkg/roll/repair.go
  old: 'getsNewestTemplate := s.proc.evicts &&'
  new: 'getsNewestTemplate := !s.proc.evicts &&'
  tests:
  - {package: ./pkg/roll, run: '^TestCorrectedTemplate$'}
