# Mutants of the decisions of rolls, ordered by safety rule. The type mutant in ../table.go describes the fields.
mutants:
- rule: 1
  description: the member that is to go counts, too
  file: internal/roll/state/quorum.go
  old: 'return s.CountHealthyVoters() - 1'
  new: 'return s.CountHealthyVoters()'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: a member counts whose claim is being deleted
  file: internal/roll/member/health.go
  old: 'leaving := podMayBeGone || m.ClaimsUnknown || HasTerminatingClaim(m)'
  new: 'leaving := podMayBeGone || m.ClaimsUnknown'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 1
  description: members that were never started are no voters
  file: internal/roll/builder/membership.go
  old: 'if e.Learner {'
  new: 'if e.Learner || e.Name == "" {'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 1
  description: a pod is not asked for where etcd is known to be sick
  file: internal/roll/precondition/evaluate.go
  old: |-
    if d := c(s, m); d != nil {
    			return d
  new: |-
    if d := c(s, m); d != nil && !(len(l) >= len(BeforeDeletingClaim) && m != nil && s.CountHealthyWithout(m) == s.CountHealthyVoters()) {
    			return d
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: the kubelet restarts a member that defragments
  file: internal/roll/precondition/liveness_probe.go
  old: 'if willDefragment(s, m) && patience != 0 && member.EstimateDefragmentation(m) > patience {'
  new: 'if willDefragment(s, m) && patience != 0 && member.EstimateDefragmentation(m) > 3*patience {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 1
  description: an upgrade begins while a member is down
  file: internal/roll/precondition/upgrade.go
  old: 'if !member.IsHealthyVoter(m) {'
  new: 'if !member.IsHealthyVoter(m) && s.Wanted == 1 {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 1
  description: an unstarted entry is removed without a quorum of the others
  file: internal/roll/procedure/rejoin/unstarted.go
  old: 'cmp.Or(precondition.BeforeEditingMemberList.Check(s, m), '
  new: 'cmp.Or(precondition.List{}.Check(s, m), '
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 1
  description: the member list is changed without a quorum of the others
  file: internal/roll/precondition/membership.go
  old: 'err := memberchange.Removal{Runs: m.Answers, QuorumWithout: !s.IsNeededForQuorum(m)}.Check()'
  new: 'err := memberchange.Removal{Runs: m.Answers, QuorumWithout: true}.Check()'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 1
  description: a member that the quorum needs stays held before its removal
  file: internal/roll/procedure/replacement/release.go
  old: 'case member.IsHeldAndStopped(m) && s.IsNeededForQuorum(m) && s.Now.Sub(r.LastStepAt) > quorumTimeout:'
  new: 'case false && s.Now.Sub(r.LastStepAt) > quorumTimeout:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 1
  description: a provisional etcd counts for the quorum
  file: internal/roll/precondition/start_script.go
  old: 's.CountHealthyWithout(m)-len(provisional)'
  new: 's.CountHealthyWithout(m)'
  tests:
  - {package: ./internal/roll, run: '^TestProvisionalEtcd$'}
- rule: 1
  description: a script cannot stop a provisional etcd in the background
  file: internal/podspec/provisional.go
  old: 's.execs < starts &&'
  new: 'false &&'
  tests:
  - {package: ./internal/podspec, run: '^TestProvisionalTime$'}
- rule: 1
  description: a restarted container has the short provisional time of a new cluster
  file: internal/roll/builder/pods.go
  old: 'pod.Etcd.Restarts == 0 && isCreatedWithSet'
  new: 'isCreatedWithSet'
  tests:
  - {package: ./internal/roll, run: '^TestProvisionalTimeBeginsWithContainer$'}
- rule: 1
  description: a learner on loopback is promoted although the quorum would need its vote
  file: internal/roll/procedure/replacement/held.go
  old: 's.Membership.Voters+1)'
  new: 's.Membership.Voters)'
  tests:
  - {package: ./internal/roll, run: '^TestLearnerOnLoopback$'}
- rule: 2
  description: a learner that was never started is none
  file: internal/roll/precondition/membership.go
  old: 'case m.Listed == view.Learner || m.Listed == view.UnstartedLearner:'
  new: 'case m.Listed == view.Learner:'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 2
  description: a member that was never started holds up nothing
  file: internal/roll/precondition/membership.go
  old: 'case m.Listed == view.Unstarted:'
  new: 'case m.Listed == view.Unstarted && !m.Task:'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^rollPods$/^5$'}
- rule: 2
  description: another member's claim may be dying
  file: internal/roll/precondition/membership.go
  old: 'case m.Listed != view.NotListed && member.HasTerminatingClaim(m):'
  new: 'case m.Listed == view.NotListed && member.HasTerminatingClaim(m):'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^rollPods$/^5$'}
- rule: 2
  description: two members are without data, of which one has a volume
  file: internal/roll/precondition/membership.go
  old: 'case s.HasEffect(state.ReplacesData) && m.Wanted && !member.IsHealthyVoter(m) && member.HasFreshClaim(m):'
  new: 'case s.HasEffect(state.ReplacesData) && m.Wanted && !member.IsHealthyVoter(m) && member.HasFreshClaim(m) && m.Listed != view.Voter:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: two members are without data, of which one has no volume
  file: internal/roll/precondition/membership.go
  old: 'case m.Wanted && (member.HasUnboundClaim(m) || noClaim):'
  new: 'case m.Wanted && (noClaim):'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: strangers are welcome
  file: internal/roll/precondition/membership.go
  old: 'case len(s.Membership.Strangers) > 0:'
  new: 'case len(s.Membership.Strangers) > s.Membership.Voters:'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 2
  description: somebody else is at work
  file: internal/roll/precondition/membership.go
  old: 'checkMembershipIsStable(s *state.State, _ *view.Member) *decision.Decision {'
  new: 'checkMembershipIsStable(s *state.State, m *view.Member) *decision.Decision { if m != nil { defer func(was string) { s.Operation = was }(s.Operation); s.Operation = "" }'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 2
  description: two members are in progress
  file: internal/roll/state/queue.go
  old: 'if found != nil {'
  new: 'if found != nil && found.Pod.Exists != m.Pod.Exists {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a new template that fails is followed by the next pod
  file: internal/roll/precondition/statefulset.go
  old: 'if m.Pod.Current && !member.IsHealthyVoter(m) {'
  new: 'if m.Pod.Current && member.HasTerminatingClaim(m) {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: the alarm of another member that the task does not cure
  file: internal/roll/state/quorum.go
  old: 'return slices.DeleteFunc(slices.Clone(m.Alarms), func(a string) bool { return a == view.AlarmNoSpace && !s.willDiscardData() })'
  new: 'return slices.DeleteFunc(slices.Clone(m.Alarms), func(a string) bool { return a == view.AlarmNoSpace || !s.willDiscardData() })'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a full database leaves a member a learner
  file: internal/roll/state/quorum.go
  old: 'return !s.Membership.Known || (m.Listed == view.Voter && m.ID == m.Record.OldID)'
  new: 'return !s.Membership.Known || m.Task'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoinWhileFull$'}
- rule: 2
  description: a set that needs no change may replace pods while a member has no data
  file: internal/roll/workload/claim_templates.go
  old: 'if d := AwaitAdoption(s); d != nil || !NeedsOnDelete(s) {'
  new: 'if d := AwaitAdoption(s); d != nil || !NeedsOnDelete(s) || !s.Workload.Orphaned {'
  tests:
  - {package: ./internal/task/executor, run: '^TestTemplateChanged$'}
- rule: 2
  description: a set that somebody has given its strategy back may replace pods while a member has no data
  file: internal/roll/engine/decide.go
  old: 'if d := advanceMember(s, m); d.Kind != decision.KindWait || !workload.NeedsOnDelete(s) {'
  new: 'if d := advanceMember(s, m); d.Kind != decision.KindWait || !workload.NeedsOnDelete(s) || !s.Workload.Orphaned {'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 2
  description: a set gets its strategy back, and replaces pods while a member is down
  file: internal/roll/precondition/statefulset.go
  old: 'if m.Wanted && !member.IsHealthyVoter(m) && s.HasOutdatedPod() {'
  new: 'if m.Wanted && !member.IsHealthyVoter(m) && s.HasOutdatedPod() && m.Pod.Ready {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a task decides for the number of members that etcd-druid is only scaling to
  file: internal/roll/precondition/membership.go
  old: 'if s.Scaling {'
  new: 'if s.Scaling && false {'
  tests:
  - {package: ./internal/roll, run: '^TestDruidScales$'}
- rule: 2
  description: a task does not wait for an operation that etcd-druid is about to retry
  file: internal/roll/builder/druid.go
  old: 'return !e.ReconcileAsked && !op.Time.IsZero() && b.Now.Sub(op.Time) > limit'
  new: 'return !op.Time.IsZero() && b.Now.Sub(op.Time) > limit'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 2
  description: a healthy member is replaced while etcd-druid fails
  file: internal/roll/builder/druid.go
  old: '!member.IsHealthyWithoutAlarm(m)'
  new: '(true || member.IsHealthyWithoutAlarm(m))'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 2
  description: the StatefulSet's controller may upgrade members
  file: internal/roll/engine/decide.go
  old: 'if upgrade.NeedsOnDelete(s) {'
  new: 'if upgrade.NeedsOnDelete(s) && s.Wanted == 1 {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: an upgrade begins during a downgrade
  file: internal/roll/precondition/upgrade.go
  old: "checkNoDowngrade(_ *state.State, m *view.Member) *decision.Decision {\n\tif m.Downgrade != \"\""
  new: "checkNoDowngrade(s *state.State, m *view.Member) *decision.Decision {\n\tif m.Downgrade != \"\" && s.Wanted == 1"
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 2
  description: a forced upgrade lets the StatefulSet replace pods
  file: internal/roll/engine/forced_abort.go
  old: 'case !w.Seen || oldImage || s.HasOutdatedPod():'
  new: 'case !w.Seen || oldImage:'
  tests:
  - {package: ./internal/task/executor, run: '^TestForcedUpgrade$'}
- rule: 2
  description: a voter is replaced while another member is not listed
  file: internal/roll/precondition/membership.go
  old: 'return s.Storage.Join == view.JoinByTask && s.Find(func(m *view.Member) bool { return m.Task && m.Listed != view.NotListed && !m.Join.Added }) == nil'
  new: 'return s.Storage.Join == view.JoinByTask && s.Find(func(m *view.Member) bool { return false }) == nil'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 3
  description: the leader of three need not move
  file: internal/roll/precondition/leader.go
  old: 'return s.Membership.Leader == m.Name && s.Membership.Voters > 1'
  new: 'return s.Membership.Leader == m.Name && s.Membership.Voters > 3'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 3
  description: leadership goes to whom it leaves next
  file: internal/roll/precondition/leader.go
  old: 'if o.Name != m.Name && s.CanBecomeLeader(o) && (leftAlone || !s.NeedsChange(o)) {'
  new: 'if o.Name != m.Name && s.CanBecomeLeader(o) && (leftAlone || s.NeedsChange(o)) {'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 3
  description: the leader comes before the others
  file: internal/roll/state/queue.go
  old: 'return orderLeader'
  new: 'return orderWithAlarm - 1'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 3
  description: a member that lags behind may lead
  file: internal/roll/state/quorum.go
  old: 'return m.Wanted && member.IsHealthyVoter(m) && len(s.ListBlockingAlarms(m)) == 0'
  new: 'return m.Wanted && m.Listed == view.Voter && len(s.ListBlockingAlarms(m)) == 0'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^rollPods$/^5$'}
- rule: 3
  description: a follower that has become the leader is not put off
  file: internal/roll/precondition/leader.go
  old: 'case !s.IsPastPointOfNoReturn(m) && s.HasOtherPendingMember(m) && !s.HasEffect(state.CopiesVolumes):'
  new: 'case s.IsPastPointOfNoReturn(m) && s.HasOtherPendingMember(m) && !s.HasEffect(state.CopiesVolumes):'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 3
  description: the member that is told to lead need not be able to
  file: internal/roll/procedure/leader.go
  old: 'if o := &s.Members[i]; o != leader && s.CanBecomeLeader(o) && (to == "" || o.Name == to) {'
  new: 'if o := &s.Members[i]; o != leader && (to == "" || o.Name == to) {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 3
  description: two members that say different things of who leads agree
  file: internal/roll/builder/membership.go
  old: 'if len(a.leaders) > 1 {'
  new: 'if len(a.leaders) > 2 {'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 4
  description: a volume is not retained before its claim is deleted
  file: internal/roll/procedure/rejoin/procedure.go
  old: 'for _, c := range append(slices.Clone(terminating), intact...) {'
  new: 'for _, c := range slices.Clone(terminating) {'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 4
  description: a volume is not retained whose claim somebody else has deleted
  file: internal/roll/procedure/rejoin/procedure.go
  old: 'for _, c := range append(slices.Clone(terminating), intact...) {'
  new: 'for _, c := range slices.Clone(intact) {'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 4
  description: a volume that is being bound is not retained
  file: internal/roll/procedure/rejoin/procedure.go
  old: 'if c.Volume != "" && !c.Retained {'
  new: 'if c.Bound && !c.Retained {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a volume that was not read counts as retained
  file: internal/roll/builder/claims.go
  old: 'Bound: from.Phase == "Bound" && from.Volume != "", Retained: from.ReclaimPolicy == "Retain",'
  new: 'Bound: from.Phase == "Bound" && from.Volume != "", Retained: from.ReclaimPolicy != "Delete",'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 4
  description: a dying claim goes with the pod that is rolled
  file: internal/roll/precondition/volumes.go
  old: 'case member.HasTerminatingClaim(m) && !s.HasEffect(state.ReplacesData):'
  new: 'case member.HasTerminatingClaim(m) && s.CanBeginAnyMember():'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 4
  description: growth in place stops a pod whose other claim is dying
  file: internal/roll/procedure/expansion.go
  old: 'if member.HasTerminatingClaim(m) {'
  new: 'if len(m.Claims) == 1 && member.HasTerminatingClaim(m) {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a stale backup is fresh
  file: internal/roll/precondition/volumes.go
  old: 'case s.Storage.NoBackup != "":'
  new: 'case s.Storage.NoBackup != "" && s.Task.Begun:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a backup may be an interval older
  file: internal/roll/builder/storage.go
  old: 'case b.Now.Sub(full.Time) > cmp.Or(backups.FullInterval, 24*time.Hour)+backupGrace:'
  new: 'case b.Now.Sub(full.Time) > cmp.Or(backups.FullInterval, 24*time.Hour)*2+backupGrace:'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 4
  description: defragmentation may fill the volume
  file: internal/roll/precondition/free_space.go
  old: 'if m.Free < member.SpaceToDefragment(m.DBInUse) {'
  new: 'if m.Free < member.SpaceToDefragment(m.DBInUse) && m.DB < 0 {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a blocked pod is created without its volumes
  file: internal/roll/workload/ordered_pods.go
  old: 'pods[i].CanBeCreated = noPod && !m.Copy.Pod.Held && hasVolumes(s, m)'
  new: 'pods[i].CanBeCreated = noPod'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a blocked pod is created without its second claim
  file: internal/roll/workload/ordered_pods.go
  old: 'return !m.ClaimsUnknown && len(m.Claims) >= max(1, s.Workload.ClaimTemplates) &&'
  new: 'return !m.ClaimsUnknown && len(m.Claims) >= 1 &&'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a restart for growth runs any preStop hook
  file: internal/roll/precondition/guard.go
  old: 'declared.Has(safety.StopsMember) || ('
  new: '('
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: the volume of a running member is an archive
  file: internal/roll/procedure/archive/procedure.go
  old: 'case m.Pod.Exists && !s.Task.ForAction:'
  new: 'case m.Pod.Pending:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: claims are bound anew although the volumes are not retained
  file: internal/roll/procedure/copying/procedure.go
  old: 'if c.Claim.ReclaimPolicy != view.PolicyRetain || c.StandIn.ReclaimPolicy != view.PolicyRetain || c.StandIn.Volume != m.Record.Volumes[c.Claim.Name].New {'
  new: 'if c.StandIn.Volume != m.Record.Volumes[c.Claim.Name].New && false {'
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 4
  description: the old claim of a joining member is deleted without Retain
  file: internal/roll/procedure/replacement/held.go
  old: 'if c := view.FindFirst(m.Claims, func(c *view.Claim) bool { return c.Volume != "" && !c.Retained }); c != nil {'
  new: 'if c := view.FindFirst(m.Claims, func(c *view.Claim) bool { return false }); c != nil {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 5
  description: a ready pod is deleted
  file: internal/roll/workload/restart.go
  old: 'if m.Pod.Ready {'
  new: 'if m.Pod.Ready && len(m.Claims) > 1 {'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 5
  description: a new claim is deleted
  file: internal/roll/procedure/rejoin/procedure.go
  old: 'case m.Record.OldClaims[c.Name] == c.UID:'
  new: 'case m.Record.OldClaims[c.Name] != "":'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 5
  description: a new pod is rolled again
  file: internal/roll/procedure/pods.go
  old: 'case m.Pod.UID == m.Record.OldPod:'
  new: 'case m.Pod.UID != "":'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 5
  description: a missing budget is supplied too late
  file: internal/roll/precondition/guard.go
  old: '&& isFirstChange)'
  new: '&& isFirstChange && false)'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a restart for growth is supplied with no budget
  file: internal/roll/precondition/guard.go
  old: 'name == step.EvictPod || '
  new: ''
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: the supplied budget stays beside another one
  file: internal/roll/engine/decide.go
  old: 'if w := &s.Workload; w.OwnBudget && len(w.Budgets) > 1 {'
  new: 'if w := &s.Workload; w.OwnBudget && len(w.Budgets) > 2 {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a single member is deleted although its budget allows the eviction
  file: internal/roll/workload/restart.go
  old: 'refused := len(w.Budgets) > 1 || (len(w.Budgets) == 1 && w.Spare == 0)'
  new: 'refused := len(w.Budgets) > 1 || (len(w.Budgets) == 1)'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: two budgets are fine
  file: internal/roll/precondition/drains.go
  old: 'case len(w.Budgets) > 1:'
  new: 'case len(w.Budgets) > 2:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a budget may let a quorum go
  file: internal/roll/precondition/drains.go
  old: 'case w.Spare > s.FaultTolerance():'
  new: 'case w.Spare > s.Wanted/2+1:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a pod is removed that no set makes again
  file: internal/roll/precondition/statefulset.go
  old: 'case s.Workload.Set != view.SetPresent:'
  new: 'case s.Workload.Set != view.SetPresent && s.Workload.Set != view.SetAbsent:'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 5
  description: a blocked pod is left to the controller under OrderedReady
  file: internal/roll/engine/decide.go
  old: 'workload.CreateBlockedPod(s, d)'
  new: 'd'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: the budget is not asked for where the file system wants a new pod
  file: internal/roll/procedure/expansion.go
  old: 'if d := precondition.BeforeResizeRestart.Check(s, m); d != nil {'
  new: 'if d := precondition.BeforeResizeRestart.Check(s, m); d != nil && s.Wanted < 3 {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a pod is stopped whose file system its kubelet would have let grow
  file: internal/roll/builder/claims.go
  old: 'case c.NeedsPod && b.Now.Sub(c.NeedsPodSince) >= onlineResizeTimeout && (c.NeedsPodSince.IsZero() || pod.Before(c.NeedsPodSince)):'
  new: 'case c.NeedsPod && b.Now.Sub(c.NeedsPodSince) >= 0 && (c.NeedsPodSince.IsZero() || pod.Before(c.NeedsPodSince)):'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 5
  description: the set is deleted before it has adopted its pods
  file: internal/roll/precondition/statefulset.go
  old: 'case m.Wanted && !m.Pod.Owned:'
  new: 'case m.Wanted && !m.Pod.Owned && !m.Pod.Exists:'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 5
  description: a pod is deleted before its set had time to make its claim
  file: internal/roll/procedure/rejoin/procedure.go
  old: 'case podLacksClaim && m.Pod.Pending && m.Pod.Age > workload.StuckAfter:'
  new: 'case podLacksClaim && m.Pod.Pending && m.Pod.Age >= workload.StuckAfter:'
  tests:
  - {package: ./internal/roll, run: '^(TestSoak|TestStuckPod)$'}
- rule: 5
  description: a claim is deleted that another pod holds
  file: internal/roll/precondition/volumes.go
  old: 'case member.FindBlockedClaim(m) != nil && s.HasEffect(state.ReplacesData|state.CopiesVolumes):'
  new: 'case member.FindBlockedClaim(m) != nil && s.HasEffect(state.ReplacesData|state.CopiesVolumes) && s.Wanted < 3:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a pod is deleted by force while its node may be alive
  file: internal/roll/precondition/fencing.go
  old: 'case m.Pod.Lost && !m.Pod.Fenced && !s.Task.Fenced:'
  new: 'case m.Pod.Lost && !m.Pod.Fenced && !s.Task.Fenced && s.Wanted == 1:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a member that answers is taken for dead
  file: internal/roll/precondition/fencing.go
  old: 'case m.Pod.Lost && m.Answers:'
  new: 'case m.Pod.Lost && m.Answers && s.Wanted == 1:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 5
  description: a drain can evict a voter beside a ready learner
  file: internal/roll/procedure/replacement/held.go
  old: 'return s.HasEffect(state.JoinsMember) && (!s.Workload.ReadinessProbe || s.Workload.LearnersReady)'
  new: 'return s.HasEffect(state.JoinsMember) && (s.Workload.LearnersReady)'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 6
  description: a pause is heeded in the middle of a member
  file: internal/roll/engine/pause_abort.go
  old: 'if m == nil || !m.Wanted || !s.IsPastPointOfNoReturn(m) {'
  new: 'if m == nil || !m.Wanted || !s.IsPastPointOfNoReturn(m) || m.Pod.Terminating {'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 6
  description: a pause is heeded before a member votes that answers
  file: internal/roll/engine/pause_abort.go
  old: 'if !member.IsHealthyVoter(m) {'
  new: 'if !member.IsHealthyVoter(m) && !m.Answers {'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 6
  description: a pause is heeded without the set
  file: internal/roll/state/workload.go
  old: 'return s.Workload.Orphaned && s.Workload.Set != view.SetPresent'
  new: 'return s.Workload.Orphaned && s.Workload.Set == view.SetUnknown'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 6
  description: a task ends, and leaves its set OnDelete
  file: internal/roll/cleanup/cleanup.go
  old: 'if (s.Workload.StrategyHeld || inherits) && s.ExplainKeepingOnDelete() == "" {'
  new: 'if (s.Workload.StrategyHeld || inherits) && s.Workload.Orphaned {'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 6
  description: an aborted task begins another member
  file: internal/roll/engine/decide.go
  old: 'if s.Task.Desired != v1alpha1.DesiredRun && !s.HasEffect(state.RevertsImage) && !mustFinishFirst(s, m) {'
  new: 'if s.Task.Desired != v1alpha1.DesiredRun && !s.HasEffect(state.RevertsImage) && !mustFinishFirst(s, m) && (m != nil || s.Task.Desired != v1alpha1.DesiredAborted) {'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 6
  description: a set is deleted once more
  file: internal/roll/precondition/statefulset.go
  old: 'case w.SetUID != w.OldSetUID && (w.Orphaned || w.OldSetUID != ""):'
  new: 'case false && (w.Orphaned || w.OldSetUID != ""):'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 6
  description: a set is deleted again right after the task has created it
  file: internal/roll/workload/druid.go
  old: 'if s.Now.Sub(w.RecreatedAt) < recreateAfter {'
  new: 'if false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestSizePutBackAndEnd$'}
- rule: 6
  description: an Etcd is hibernated while a member has no data
  file: internal/roll/builder/druid.go
  old: 'yetToHibernate := wanted == 0 && set.Replicas > 0'
  new: 'yetToHibernate := false'
  tests:
  - {package: ./internal/task/executor, run: '^TestHibernationDuringRoll$'}
- rule: 6
  description: a roll goes on without the annotations that were removed from the Etcd
  file: internal/roll/engine/decide.go
  old: 'if d := workload.RestoreDruidAnnotations(s); d != nil {'
  new: 'if d := workload.RestoreDruidAnnotations(s); false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestAnnotationsReplaced$'}
- rule: 6
  description: a set is deleted that somebody made again during the roll
  file: internal/roll/precondition/statefulset.go
  old: 'case !w.Orphaned && rejoinsByKeeper && s.HasBegunAnyMember() && w.YieldedAt.IsZero():'
  new: 'case !w.Orphaned && rejoinsByKeeper && false && w.YieldedAt.IsZero():'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: a set is made of a manifest that is not kept
  file: internal/roll/engine/decide.go
  old: 'if w := &s.Workload; w.Set == view.SetAbsent && w.Orphaned && w.Kept {'
  new: 'if w := &s.Workload; w.Set == view.SetAbsent && w.Orphaned {'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 6
  description: a set is deleted whose manifest is not kept
  file: internal/roll/workload/claim_templates.go
  old: 'case !w.Kept || w.OldSetUID == "":'
  new: 'case !w.Kept && w.OldSetUID == "":'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 6
  description: the set waits for a budget
  file: internal/roll/engine/decide.go
  old: 'if w := &s.Workload; w.Set == view.SetAbsent && w.Orphaned && w.Kept {'
  new: 'if w := &s.Workload; w.Set == view.SetAbsent && w.Orphaned && w.Kept && len(w.Budgets) == 1 {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: a soak goes on while its member is away
  file: internal/roll/decision/common.go
  old: 'if !m.Record.VotingSince.IsZero() {'
  new: 'if !m.Record.VotingSince.IsZero() && !m.Pod.Exists {'
  tests:
  - {package: ./internal/roll, run: '^(TestSoak|TestStuckPod)$'}
- rule: 6
  description: a soak is no soak
  file: internal/roll/precondition/soak.go
  old: 'case s.Now.Sub(since) < soak:'
  new: 'case s.Now.Sub(since) < soak/100:'
  tests:
  - {package: ./internal/roll, run: '^(TestSoak|TestStuckPod)$'}
- rule: 6
  description: a claim that is gone was not touched
  file: internal/roll/procedure/rejoin/procedure.go
  old: 'if c := member.FindClaim(m, name); c == nil || c.UID != uid || c.Terminating {'
  new: 'if c := member.FindClaim(m, name); c != nil && (c.UID != uid || c.Terminating) {'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 6
  description: nobody is asked before the last member is upgraded
  file: internal/roll/precondition/upgrade.go
  old: 'case s.HasEffect(state.RevertsImage) || s.Task.Finish || safety.IsSameMinor(m.Version, s.Task.Image.Version):'
  new: 'case s.HasEffect(state.RevertsImage) || s.Task.Finish || m.Version != "" || safety.IsSameMinor(m.Version, s.Task.Image.Version):'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: an aborted upgrade leaves members with two versions
  file: internal/roll/procedure/upgrade/procedure.go
  old: ' || s.HasMemberWithOldImage()'
  new: ''
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: an aborted upgrade goes back after the last member
  file: internal/roll/procedure/upgrade/procedure.go
  old: 's.HasMemberWithOldImage()'
  new: 's.Wanted > 0'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 6
  description: a task is aborted after the removal of its member
  file: internal/roll/builder/join.go
  old: 'j.Committed, j.Added = true, j.LastStep == step.AddLearner'
  new: 'j.Committed, j.Added = false, j.LastStep == step.AddLearner'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoinFaults$/^an_abort/^corrupt'}
- rule: 7
  description: an old measurement is good enough
  file: internal/roll/builder/members.go
  old: 'if m.Free >= 0 || b.Now.Sub(s.RecordedAt.Time) >= model.MaxFreeSpaceAge {'
  new: 'if m.Free >= 0 || b.Now.Sub(s.RecordedAt.Time) >= 100*model.MaxFreeSpaceAge {'
  tests:
  - {package: ./internal/task/executor, run: '^TestMeasurementExpires$'}
- rule: 7
  description: compaction comes before the measurement
  file: internal/roll/procedure/defragmentation/procedure.go
  old: 'if s.WillCompact() {'
  new: 'if false {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: what could not be read is passed over
  file: internal/roll/engine/decide.go
  old: 'case s.Unread != "":'
  new: 'case s.Unread != "" && m == nil:'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 7
  description: a membership that is not known is empty
  file: internal/roll/precondition/membership.go
  old: 'case !s.Membership.Known && !needsNoQuorum(s):'
  new: 'case !s.Membership.Known && !needsNoQuorum(s) && s.Membership.Why != "":'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 7
  description: it does not matter who leads, if nobody knows
  file: internal/roll/precondition/quorum.go
  old: 'case s.Membership.Leader == "":'
  new: 'case s.Membership.Leader == "" && m.Why != "":'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 7
  description: a pod that could not be read is none
  file: internal/roll/precondition/member_state.go
  old: 'case m.Pod.Unknown:'
  new: 'case m.Pod.Unknown && m.Unknown:'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: claims that could not be read are none
  file: internal/roll/precondition/member_state.go
  old: 'case m.ClaimsUnknown:'
  new: 'case m.ClaimsUnknown && m.Unknown:'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: nobody adds members again
  file: internal/roll/precondition/volumes.go
  old: 'case s.Workload.Keeper == "" && !s.HasEffect(state.JoinsMember):'
  new: 'case s.Workload.Keeper == "" && !s.HasEffect(state.JoinsMember) && !s.Storage.Renew && s.Workload.Druid:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: who could not be asked is down
  file: internal/roll/builder/members.go
  old: 'm.Unknown = live.NotAsked || live.Refused'
  new: 'm.Unknown = live.NotAsked && live.Refused'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 7
  description: one of two memberships is right
  file: internal/roll/builder/membership.go
  old: 'case 1:'
  new: 'case 1, 2:'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 7
  description: budgets that could not be read are none
  file: internal/roll/builder/workload.go
  old: 'if rolls && w.Set != view.SetAbsent && !b.objects.Budgets.Known() {'
  new: 'if rolls && w.Set != view.SetAbsent && !b.objects.Budgets.Known() && len(w.Budgets) > 0 {'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 7
  description: how much is in use of a database need not be known
  file: internal/roll/precondition/member_state.go
  old: 'case s.HasEffect(state.Defragments) && member.IsHealthyVoter(m) && (m.DB < 0 || m.DBInUse < 0):'
  new: 'case s.HasEffect(state.Defragments) && member.IsHealthyVoter(m) && (m.DB < 0):'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: a task works on members that others run
  file: internal/roll/engine/decide.go
  old: 'if s.External != "" {'
  new: 'if s.External != "" && false {'
  tests:
  - {package: ./internal/roll, run: '^TestExternallyManaged$'}
- rule: 7
  description: a backup sidecar without Leases adds lost members again
  file: internal/roll/builder/workload.go
  old: 'if m := &b.cluster.Members[i]; b.cluster.IsDesired(m.Pod) && !m.LeaseRole.Known() {'
  new: 'if m := &b.cluster.Members[i]; b.cluster.IsDesired(m.Pod) && !m.LeaseRole.Known() && m.NoPod {'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 7
  description: members count as upgraded before their pods are known to be outdated
  file: internal/roll/procedure/upgrade/procedure.go
  old: 'if !s.Workload.Seen {'
  new: 'if !s.Workload.Seen && s.Wanted == 1 {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: more members get an image with another version than expected
  file: internal/roll/procedure/upgrade/procedure.go
  old: 'case member.IsHealthyVoter(m) && !s.HasEffect(state.RevertsImage) && m.Version != s.Task.Image.Version:'
  new: 'case member.IsHealthyVoter(m) && !s.HasEffect(state.RevertsImage) && m.Version == "":'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 7
  description: an upgrade goes on although the template was changed by others
  file: internal/roll/procedure/upgrade/procedure.go
  old: 'changed := t.State == model.TemplateNew && !t.Foreign'
  new: 'changed := t.State == model.TemplateNew'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 8
  description: a split cluster is rolled
  file: internal/roll/precondition/membership.go
  old: 'case s.Membership.Split != "":'
  new: 'case s.Membership.Split != "" && !s.Task.Begun:'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 8
  description: a member is done that belongs to another cluster
  file: internal/roll/precondition/member_done.go
  old: 'case s.Membership.Split != "":'
  new: 'case s.Membership.Split != "" && s.Task.Type != view.RollVolumes:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 8
  description: two clusters are one
  file: internal/roll/builder/membership.go
  old: 'case len(clusters) > 1:'
  new: 'case len(clusters) > 2:'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 8
  description: the task goes on with another cluster
  file: internal/roll/builder/membership.go
  old: 'case len(clusters) == 1 && began != "" && clusters[began] == nil:'
  new: 'case len(clusters) == 1 && began != "" && slices.Collect(maps.Keys(clusters))[0] < began:'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 8
  description: a set is made again that a person has deleted
  file: internal/roll/engine/decide.go
  old: 'if w := &s.Workload; w.Set == view.SetAbsent && w.Orphaned && w.Kept {'
  new: 'if w := &s.Workload; w.Set == view.SetAbsent && (w.Orphaned || w.Kept) {'
  tests:
  - {package: ./internal/roll, run: '^TestSet$'}
- rule: 8
  description: data that differs is a success
  file: internal/roll/engine/finish.go
  old: 'if d := precondition.BeforeFinishingTask.Check(s, nil); d != nil {'
  new: 'if d := precondition.BeforeFinishingTask.Check(s, nil); d != nil && !s.Task.Compared {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 8
  description: a member with another volume and its old ID is done
  file: internal/roll/precondition/member_done.go
  old: 'case s.HasEffect(state.ReplacesData) && m.Record.OldID != "" && m.ID == m.Record.OldID:'
  new: 'case s.HasEffect(state.ReplacesData) && m.Record.OldID == "" && m.ID == m.Record.OldID:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 8
  description: the alarm of a corrupt member is disarmed while the data differs
  file: internal/roll/engine/finish.go
  old: 'BeforeFinishingTask.Check(s, nil); d != nil'
  new: 'BeforeFinishingTask.Check(s, nil); d != nil && !s.HasEffect(effect.RepairsMember|state.CopiesVolumes|effect.ChangesImage|effect.Defragments)'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 9
  description: leave to stop a single member is leave to destroy its data
  file: internal/roll/precondition/quorum.go
  old: 'case s.Wanted == 1 && s.HasEffect(state.ReplacesData):'
  new: 'case s.Wanted == 1 && s.HasEffect(state.ReplacesData) && !s.Task.AllowDowntime:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 9
  description: a single member is stopped to defragment it
  file: internal/roll/precondition/quorum.go
  old: 'case s.Wanted == 1 && !s.Task.AllowDowntime:'
  new: 'case s.Wanted == 1 && !s.Task.AllowDowntime && s.Task.Type == view.RollPods:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 9
  description: a single member is stopped for its file system
  file: internal/roll/precondition/quorum.go
  old: "checkRestartIsAllowed(s *state.State, _ *view.Member) *decision.Decision {\n\tif s.Wanted == 1"
  new: "checkRestartIsAllowed(s *state.State, m *view.Member) *decision.Decision {\n\tif s.Wanted == 1 && !m.Pod.Ready"
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 9
  description: leave to stop a single member is leave to stop one of three
  file: internal/roll/precondition/quorum.go
  old: 'case s.Wanted == 1 && s.Task.AllowDowntime && !s.HasEffect(state.ReplacesData):'
  new: 'case s.Task.AllowDowntime && !s.HasEffect(state.ReplacesData):'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 9
  description: a single member loses a claim that is being deleted
  file: internal/roll/precondition/volumes.go
  old: 'case member.HasTerminatingClaim(m) && !s.HasEffect(state.ReplacesData):'
  new: 'case member.HasTerminatingClaim(m) && !s.HasEffect(state.ReplacesData) && s.Wanted > 1:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: a rejected value of a flag is not noticed
  file: internal/roll/precondition/upgrade.go
  old: ', s.Workload.Template.Settings'
  new: ''
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: a bad version does no harm in a member that is not rolled
  file: internal/roll/precondition/versions.go
  old: 'case m.Wanted && safety.KnownBad(m.Version) != "":'
  new: 'case m.Task && safety.KnownBad(m.Version) != "":'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: 3.7 starts with what 3.5 has logged
  file: internal/roll/procedure/upgrade/procedure.go
  old: 'case needsSnapshot(i, s.Members) && !i.Logged:'
  new: 'case needsSnapshot(i, s.Members) && !i.Logged && s.Wanted == 1:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: a minor version is skipped
  file: internal/roll/precondition/upgrade.go
  old: 'case countMinorsBehind(s, m) > 1:'
  new: 'case countMinorsBehind(s, m) > 2:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: an upgrade goes back one minor version
  file: internal/roll/precondition/upgrade.go
  old: 'case countMinorsBehind(s, m) < 0:'
  new: 'case countMinorsBehind(s, m) < -1:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: the new version does not know a flag
  file: internal/roll/precondition/upgrade.go
  old: 'if len(listRemovedFlags(s)) > 0 {'
  new: 'if len(listRemovedFlags(s)) > 0 && s.Wanted == 1 {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: members with different versions get new volumes
  file: internal/roll/precondition/versions.go
  old: '!safety.IsSameMinor(m.Version, first.Version)'
  new: '!safety.IsSameMinor(m.Version, first.Version) && s.Wanted == 1'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: a minor version begins before etcd has completed the last one
  file: internal/roll/precondition/upgrade.go
  old: 'case safety.MinorNumber(m.Version) >= 6 && !s.Task.Image.Recorded && !safety.IsSameMinor(m.StorageVersion, m.Version):'
  new: 'case safety.MinorNumber(m.Version) >= 6 && !s.Task.Image.Recorded && m.StorageVersion == "":'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 11
  description: a replacement advises releasing a member onto its old data
  file: internal/roll/repair/holds.go
  old: 'return hasLeftOldData(m)'
  new: 'return true'
  tests:
  - {package: ./internal/roll, run: '^TestReplaceHeldMember$'}
- rule: 11
  description: a copy counts although the member has run since its last pass
  file: internal/roll/member/progress.go
  old: 'return IsHeldAndStopped(m) && m.Copy.Copier.Completed == m.Copy.Pod.UID'
  new: 'return IsHeldAndStopped(m) && m.Copy.Copier.Completed != ""'
  tests:
  - {package: ./internal/roll, run: '^TestCopyOfEarlierPod$'}
- rule: 11
  description: an abort binds the old volumes after the release onto the copy
  file: internal/roll/procedure/copying/procedure.go
  old: 'case r.Released, !c.Pod.Held && member.IsOnNewVolumes(m):'
  new: 'case s.Task.Desired != v1alpha1.DesiredAborted && (r.Released || !c.Pod.Held && member.IsOnNewVolumes(m)):'
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 11
  description: a member is released while one of its claims is missing
  file: internal/roll/procedure/copying/failure.go
  old: 'case unbound && c.Pod.UID == "" && c.Guarded:'
  new: "case unbound && c.Pod.UID == \"\" && c.Guarded:\n\t\treturn storage.ReleaseOntoOld(m)\n\tcase false:"
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 11
  description: a member is released onto the copy before it has both new volumes
  file: internal/roll/procedure/copying/procedure.go
  old: 'case member.HasCurrentCopy(m) && member.IsOnNewVolumes(m):'
  new: 'case member.HasCurrentCopy(m) && member.HasClaimOnNewVolume(m):'
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 11
  description: a member is removed before its pod has ended
  file: internal/roll/procedure/replacement/held.go
  old: 'case member.IsHeldAndStopped(m) && c.GuardConfirmed:'
  new: 'case c.Pod.Held && c.GuardConfirmed:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 11
  description: a member that still answers is removed
  file: internal/roll/precondition/membership.go
  old: 'err := memberchange.Removal{Runs: m.Answers, QuorumWithout: !s.IsNeededForQuorum(m)}.Check()'
  new: 'err := memberchange.Removal{Runs: false, QuorumWithout: !s.IsNeededForQuorum(m)}.Check()'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 11
  description: an earlier learner's ID is used again
  file: internal/roll/procedure/replacement/held.go
  old: 'case m.Listed == view.UnstartedLearner && m.Join.Added:'
  new: 'case m.Listed == view.UnstartedLearner:'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoinFaults$/^a_crash_after/^an_earlier'}
- rule: 11
  description: a member starts on volumes that were only tested
  file: internal/roll/procedure/replacement/held.go
  old: 'case !s.HasEffect(state.JoinsMember), c.Completed == m.ID, isSwitchUnderway(m) && !member.IsOnNewVolumes(m):'
  new: 'case !s.HasEffect(state.JoinsMember), c.Completed != "", isSwitchUnderway(m) && !member.IsOnNewVolumes(m):'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 12
  description: a member may have another ID on the copy
  file: internal/roll/precondition/member_done.go
  old: 'case m.Record.OldID != "" && m.ID != m.Record.OldID:'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 12
  description: a member may have an older revision on the copy
  file: internal/roll/precondition/member_done.go
  old: 'case m.Revision < m.Record.Revision:'
  new: 'case m.Revision+1 < m.Record.Revision:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 12
  description: a member may have lost its data with its pod
  file: internal/roll/precondition/member_done.go
  old: 'case s.HasEffect(state.AppliesTemplate|state.ExpandsVolumes) && m.Revision < m.Record.Revision:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestDataLostWithPod$'}
- rule: 12
  description: a member is done as soon as it is released
  file: internal/roll/procedure/copying/procedure.go
  old: "switch {\n\tcase s.IsHibernatedCopy():"
  new: "switch {\n\tcase true:"
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 12
  description: a member is done that reaches only the leader
  file: internal/roll/precondition/lists.go
  old: 'checkMemberReachesPeers,'
  new: ''
  tests:
  - {package: ./internal/roll, run: '^TestPeersReachEachOther$'}
- rule: 13
  description: the default method copies although a dry run of the copy is denied
  file: internal/task/executor/roll_method.go
  old: 'why := e.explainDeniedCopy(ctx, w, t, steps)'
  new: 'why := e.explainDeniedCopy(ctx, w, t, nil)'
  tests:
  - {package: ./internal/task/executor, run: '^TestDefaultMethodIsTried$'}
- rule: 13
  description: the default method copies although the trial of the agent had no result
  file: internal/task/executor/roll_method.go
  old: 'case trial.Failure != "", trial.Skipped != "":'
  new: 'case trial.Failure != "":'
  tests:
  - {package: ./internal/task/executor, run: '^TestDefaultMethodIsTried$'}
- rule: 13
  description: the default method copies a member that has to leave its node
  file: internal/roll/builder/default_method.go
  old: 'r.OtherNode != "", '
  new: ''
  tests:
  - {package: ./internal/roll, run: '^TestDefaultMethod$'}
- rule: 13
  description: data is copied although etcd's start alone exceeds --max-downtime
  file: internal/roll/precondition/copy.go
  old: 'if !limited || limit == 0 || least <= limit {'
  new: 'if !limited || limit == 0 || m.Restart.ReadyTakes <= limit {'
  tests:
  - {package: ./internal/roll, run: '^TestLongStartIsRefusedFirst$'}
- rule: 13
  description: an image of another repository is taken
  file: internal/roll/precondition/upgrade.go
  old: 'case s.Workload.Template.Repository != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 13
  description: an obstacle before the first step is waited for
  file: internal/roll/engine/access.go
  old: 'case s.Now.Sub(s.Task.Created) > ObstacleGrace && s.Task.Reason == o.Reason:'
  new: 'case false && s.Task.Reason == o.Reason:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRejectedWithinAMinute$'}
- rule: 13
  description: an obstacle gets no time to pass
  file: internal/roll/engine/access.go
  old: 'case s.Now.Sub(s.Task.Created) > ObstacleGrace && s.Task.Reason == o.Reason:'
  new: 'case s.Task.Reason == o.Reason:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRejectedWithinAMinute$'}
- rule: 13
  description: dropped traffic is no obstacle
  file: internal/roll/builder/members.go
  old: 'm.Unreached = m.Unknown || !live.Reached'
  new: 'm.Unreached = m.Unknown'
  tests:
  - {package: ./internal/task/executor, run: '^TestRejectedWithinAMinute$'}
- rule: 13
  description: an obstacle that the dry runs find is ignored
  file: internal/roll/engine/access.go
  old: 'o := s.Tried'
  new: 'o := view.Obstacle{}'
  tests:
  - {package: ./internal/task/executor, run: '^TestRejectedWithinAMinute$'}
- rule: 14
  description: a refusal is forgotten during the cleanup
  file: internal/roll/engine/decide.go
  old: 'if o := s.Task.Refusal; o.Reason != "" {'
  new: 'if o := s.Task.Refusal; false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestRefusalEndsTheTask$'}
- rule: 22
  description: replace is advised for a member that no majority has outvoted
  file: internal/roll/builder/task.go
  old: 'if m.Result == v1alpha1.ComparisonDiffers {'
  new: 'if m.Result != v1alpha1.ComparisonEqual {'
  tests:
  - {package: ./internal/task/executor, run: '^TestDifferenceEndsRollOfDruid$'}
- rule: 13
  description: an expansion is not tried
  file: internal/task/executor/roll_feasible.go
  old: 'if !e.view.Storage.Expand || '
  new: 'if true || '
  tests:
  - {package: ./test/e2e/server, run: '^TestStorageChangesAreTried$'}
- rule: 16
  description: a VolumeAttributesClass of another driver is requested
  file: internal/safety/volume.go
  old: 'case v.hasOtherDriverThanAttributes():'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestAttributesClassIsChecked$'}
- rule: 16
  description: a VolumeAttributesClass is requested for a volume of a built-in provisioner
  file: internal/safety/volume.go
  old: 'case v.NeedsCSI:'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestAttributesClassNeedsCSI$'}
- rule: 13
  description: an obstacle that was recorded is forgotten
  file: internal/roll/engine/decide.go
  old: '} else if o.Reason != "" {'
  new: '} else if false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestPreparationIsGivenUp$'}
- rule: 13
  description: an obstacle to the test volumes is waited for
  file: internal/roll/workload/claim_templates.go
  old: 'if c := s.Storage.Canary; s.Storage.CanaryLate && (c == view.CanaryWaiting || c == view.CanaryIncomplete) {'
  new: 'if c := s.Storage.Canary; false && (c == view.CanaryWaiting || c == view.CanaryIncomplete) {'
  tests:
  - {package: ./internal/task/executor, run: '^TestPreparationIsGivenUp$'}
- rule: 13
  description: a member is stopped before it is held
  file: internal/roll/procedure/copying/procedure.go
  old: 'case !c.Pod.Held || !c.GuardConfirmed || c.Pod.UID != m.Pod.UID:'
  new: 'case !c.GuardConfirmed:'
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 13
  description: a copy begins although a node cannot mount the new volumes
  file: internal/roll/precondition/volumes.go
  old: 'return s.HasEffect(state.CopiesVolumes) && member.IsPending(m) && m.Unmountable != "" && s.NeedsChange(m)'
  new: 'return s.HasEffect(state.CopiesVolumes) && member.IsPending(m) && false && s.NeedsChange(m)'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 13
  description: the new claim templates are first tried after the members have moved
  file: internal/roll/procedure/copying/procedure.go
  old: 'if w := &s.Workload; !w.Right && w.OldSetUID == "" {'
  new: 'if w := &s.Workload; w == nil {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 13
  description: a member is stopped before its new volumes were tested
  file: internal/roll/procedure/replacement/held.go
  old: 'tested := (s.HasEffect(state.JoinsMember) && m.Join.Committed) || c.Copier.Completed != ""'
  new: 'tested := true'
  tests:
  - {package: ./internal/roll, run: '^TestJoinWaitsForTest$'}
- rule: 13
  description: a member is added at the address of its old pod
  file: internal/roll/precondition/member_return.go
  old: 'if s.Wanted > 1 && (keepsData || s.HasEffect(state.JoinsMember)) && !hasStableAddresses(s) {'
  new: 'if s.Wanted > 1 && keepsData && !hasStableAddresses(s) {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$/^replace_join$'}
- rule: 14
  description: a task keeps etcd-druid from hibernating the cluster
  file: internal/roll/engine/pause_abort.go
  old: 'if hibernates := w.Druid && s.Task.Begun && (s.Hibernating || s.Hibernated); !hibernates {'
  new: 'if hibernates := false && s.Task.Begun && (s.Hibernating || s.Hibernated); !hibernates {'
  tests:
  - {package: ./internal/task/executor, run: '^TestHibernationDuringOtherTasks$'}
- rule: 14
  description: a task leaves etcd-druid a claim template that differs from the Etcd
  file: internal/roll/cleanup/cleanup.go
  old: 'awaitStoppedMember(s), workload.FollowEtcdSize(s), '
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestSizePutBackAndEnd$'}
- rule: 14
  description: a copy whose step keeps failing is not given up
  file: internal/roll/procedure/copying/failure.go
  old: 'case m.Record.Failing != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 14
  description: an aborted copy leaves its guard behind
  file: internal/roll/procedure/copying/failure.go
  old: 'case c.Pod.Held || c.Guarded:'
  new: 'case c.Pod.Held:'
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 14
  description: an aborted copy waits for ever for a released member
  file: internal/roll/procedure/copying/procedure.go
  old: 'return m.Record.Released && (s.Task.Desired != v1alpha1.DesiredAborted || member.IsHealthyVoter(m) || s.IsAwaitingReturn(m))'
  new: 'return m.Record.Released && (s.Task.Desired != v1alpha1.DesiredAborted || true)'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 14
  description: a copier that has failed for good is waited for
  file: internal/roll/procedure/copying/failure.go
  old: 'case c.Completed == "" && (c.Final || c.Failures >= storage.HelperAttempts):'
  new: 'case c.Completed == "" && c.Failures >= storage.HelperAttempts:'
  tests:
  - {package: ./internal/roll, run: '^TestCopyExhaustive$'}
- rule: 14
  description: a stuck replacement can never be aborted
  file: internal/roll/procedure/replacement/release.go
  old: 'return m.Join.LeftHeld || (abortedUnhealthy && !promotable && !s.IsAwaitingReturn(m))'
  new: 'return m.Join.LeftHeld || (abortedUnhealthy && !promotable && false)'
  tests:
  - {package: ./internal/task/executor, run: '^TestJoin(TriedFirst|GivenUp)$'}
- rule: 14
  description: an aborted upgrade forgets its way back if the old manifest was applied
  file: internal/roll/procedure/upgrade/rollback.go
  old: 'if s.Workload.Template.State != model.TemplateOld || !s.Task.Image.Undone {'
  new: 'if s.Workload.Template.State != model.TemplateOld {'
  tests:
  - {package: ./internal/task/executor, run: '^TestUpgradeAbortedAfterOldManifest$'}
- rule: 14
  description: no task restores a strategy that was left
  file: internal/roll/cleanup/cleanup.go
  old: '(s.Workload.StrategyHeld || inherits)'
  new: '(s.Workload.StrategyHeld || (inherits && false))'
  tests:
  - {package: ./internal/roll, run: '^TestStrategyLeft$'}
- rule: 15
  description: a rolling update continues before the last pod is ready
  file: internal/roll/precondition/soak.go
  old: '&& s.IsRollingUpdatePending():'
  new: '&& false:'
  tests:
  - {package: ./internal/roll, run: '^TestLastMemberBeforeRollingUpdate$'}
- rule: 15
  description: a roll begins although a member is held
  file: internal/roll/precondition/member_state.go
  old: 'if !m.Held || !isDue ||'
  new: 'if true || !isDue ||'
  tests:
  - {package: ./internal/roll, run: '^TestHeldMember$'}
- rule: 15
  description: a single member is stopped although its files were deleted
  file: internal/roll/precondition/data_files.go
  old: 'case p.FilesMissing:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestDeletedFiles'}
- rule: 15
  description: the address of a pod outlives it
  file: internal/roll/precondition/member_return.go
  old: 'return s.Find(func(m *view.Member) bool { return m.Restart.AddressKnown }) != nil && s.Find(namesOwnPod) == nil'
  new: 'return s.Find(func(m *view.Member) bool { return m.Restart.AddressKnown }) != nil || s.Find(namesOwnPod) == nil'
  tests:
  - {package: ./internal/roll, run: '^TestGates'}
- rule: 15
  description: gates are asked only in the plan
  file: internal/roll/precondition/guard.go
  old: 'listOfStep(s, d.Step, m)'
  new: 'List(nil)'
  tests:
  - {package: ./internal/roll, run: '^TestGates'}
- rule: 15
  description: an eviction declares no effect
  file: internal/roll/step/table.go
  old: 'EvictPod:       {traits: Disrupts | Rechecked, effects: safety.StopsMember},'
  new: 'EvictPod:       {traits: Disrupts | Rechecked},'
  tests:
  - {package: ./internal/task/executor, run: '^TestTasks$'}
- rule: 15
  description: a strategy that was left is restored while pods are outdated
  file: internal/roll/state/workload.go
  old: '(s.Storage.RejoinRequested || s.Workload.StrategyLeft)'
  new: 's.Storage.RejoinRequested'
  tests:
  - {package: ./internal/roll, run: '^TestStrategyLeft$'}
- rule: 16
  description: a roll of one member notes its settings for all members
  file: internal/roll/builder/storage.go
  old: 'if s.Partial {'
  new: 'if false {'
  tests:
  - {package: ./internal/roll, run: '^TestPartialRoll$'}
- rule: 16
  description: a roll of one member changes the claim templates
  file: internal/roll/builder/partial_roll.go
  old: 's.Partial, s.KeepTemplate = true, true'
  new: 's.Partial = true'
  tests:
  - {package: ./internal/roll, run: '^TestPartialRoll$'}
- rule: 16
  description: a replaced member gets its claim from a template that differs
  file: internal/roll/builder/join.go
  old: 'case b.cluster.ClaimIntent != model.ClaimIntent{}, slices.ContainsFunc(b.listNewClaims(), func(c newClaim) bool { return b.describeLostSettings(c) != "" }):'
  new: 'case b.cluster.ClaimIntent != model.ClaimIntent{}, slices.ContainsFunc(b.listNewClaims(), func(c newClaim) bool { return false }):'
  tests:
  - {package: ./internal/roll, run: '^TestTemplateUndoesNothing$'}
- rule: 18
  description: the owner is noticed only after the members were moved
  file: internal/roll/precondition/preflight.go
  old: 'state.AnyTask, checkOwnerAllowsTask'
  new: 'effect.None, checkOwnerAllowsTask'
  tests:
  - {package: ./internal/roll, run: '^TestGates'}
- rule: 18
  description: an owner does not keep its templates
  file: internal/roll/builder/volume_method.go
  old: 's.KeepTemplate = b.explainFixedTemplate() != "" || ptr.Deref(r.KeepTemplate, b.cluster.ClaimIntent != model.ClaimIntent{} || b.objects.Owner.Name != "")'
  new: 's.KeepTemplate = b.explainFixedTemplate() != "" || ptr.Deref(r.KeepTemplate, b.cluster.ClaimIntent != model.ClaimIntent{})'
  tests:
  - {package: ./internal/roll, run: '^TestGates'}
- rule: 18
  description: the OnDelete of a user is taken for a strategy that was left
  file: internal/inspect/source/workload.go
  old: 'return len(managers) == 0 &&'
  new: 'return'
  tests:
  - {package: ./internal/inspect/source, run: '^TestStrategyLeft$'}
- rule: 19
  description: two replacements advise each other
  file: internal/roll/repair/members.go
  old: 'm != own && s.BlocksRepairOfOthers(own)'
  new: 'm != own && false'
  tests:
  - {package: ./internal/roll, run: '^TestRepairsDoNotPointToEachOther$'}
- rule: 20
  description: a roll accepts a revision that has gone back
  file: internal/roll/precondition/member_done.go
  old: 'if s.Revision < before.Revision {'
  new: 'if false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestBaseline$'}
- rule: 20
  description: a roll accepts that voters are gone
  file: internal/roll/precondition/member_done.go
  old: 'if o := s.Member(voter.Name); o != nil && o.Wanted && o.Listed != view.Voter {'
  new: 'if o := s.Member(voter.Name); o != nil && o.Wanted && false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestBaseline$'}
- rule: 20
  description: a roll accepts a new minor version
  file: internal/roll/precondition/member_done.go
  old: 'if was := findExpectedVersion(s, m); was != "" && safety.MinorNumber(m.Version) > safety.MinorNumber(was) && !s.HasEffect(state.ChangesImage) {'
  new: 'if was := findExpectedVersion(s, m); was != "" && false && !s.HasEffect(state.ChangesImage) {'
  tests:
  - {package: ./internal/task/executor, run: '^TestBaseline$'}
- rule: 22
  description: etcd-druid is resumed early although a pod is outdated
  file: internal/roll/workload/druid.go
  old: 'isSetFinal && !s.HasOutdatedPod()'
  new: 'isSetFinal'
  tests:
  - {package: ./internal/task/executor, run: '^TestDruidResumesBeforeLastComparison$'}
- rule: 22
  description: etcd-druid is resumed early although its spec was changed
  file: internal/roll/builder/druid.go
  old: 'e.ObservedGeneration <= ownChanges'
  new: 'e.ObservedGeneration <= ownChanges+1'
  tests:
  - {package: ./internal/task/executor, run: '^TestDruidResumesBeforeLastComparison$'}
- rule: 22
  description: a comparison counts for ever
  file: internal/roll/precondition/comparison.go
  old: 's.Comparison.HasExpired(c, s.Now):'
  new: 'false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeDiscarding$'}
- rule: 22
  description: a leader of the minority fills a member
  file: internal/roll/precondition/comparison.go
  old: 'case len(c.Majority) == 0, leader == nil, leader == m, slices.Contains(c.Majority, leader.Name):'
  new: 'case len(c.Majority) == 0, leader == nil, leader == m, true:'
  tests:
  - {package: ./internal/task/executor, run: '^TestWrongDataDoesNotSpread$'}
- rule: 22
  description: a member is stopped although the data differs
  file: internal/roll/precondition/comparison.go
  old: 'case s.Task.Unequal != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestComparedBeforeStop$'}
- rule: 23
  description: a member is stopped although an image of its replacement pod cannot be pulled
  file: internal/roll/precondition/images.go
  old: 'if m := s.Member(st.Member); st.Effects.Has(safety.StopsMember) && m != nil && member.IsHealthyVoter(m) {'
  new: 'if m := s.Member(st.Member); st.Effects.Has(safety.DeletesSet) && m != nil && member.IsHealthyVoter(m) {'
  tests:
  - {package: ./internal/task/executor, run: '^TestImageWithdrawnDuringRoll$'}
- rule: 23
  description: any task rolls out a new minor version
  file: internal/roll/precondition/member_return.go
  old: 'if !s.HasEffect(state.ChangesImage) {'
  new: 'if false {'
  tests:
  - {package: ./internal/roll, run: '^TestNextPod$'}
- rule: 26
  description: a copy waits for a member that has to leave its node
  file: internal/roll/precondition/member_state.go
  old: 'if !isStranded || movesMember ||'
  new: 'if !isStranded || movesMember || true ||'
  tests:
  - {package: ./internal/roll, run: '^TestStrandedMember$'}
- rule: 26
  description: a move under etcd-druid waits for the rolling update that it must unblock
  file: internal/roll/builder/workload.go
  old: 'return b.Storage.RejoinRequested && m.Task &&'
  new: 'return b.Storage.RejoinRequested && !b.Workload.Druid &&'
  tests:
  - {package: ./internal/roll, run: '^TestMoveUnderDruid$'}
- rule: 26
  description: a task that would wait for a repair is not refused
  file: internal/roll/plan/plan.go
  old: 'case d.Kind == decision.KindWait && d.NeedsPerson && isNew && !mayCure:'
  new: 'case d.Kind == decision.KindWait && d.NeedsPerson && isNew && !mayCure && false:'
  tests:
  - {package: ./internal/roll, run: '^Test(Repairs|Gates|PlanGolden)$'}
- rule: 26
  description: an empty volume is taken for a full one
  file: internal/roll/builder/lost_data.go
  old: 'm.LostData, m.OutOfRoom = true, false'
  new: 'm.LostData = false'
  tests:
  - {package: ./internal/roll, run: '^TestRepairs$'}
- rule: 26
  description: a task does not continue after the template is corrected
  file: internal/roll/workload/restart.go
  old: 'getsNewestTemplate := s.HasEffect(state.RestartsPods) && !s.HasEffect(state.ChangesImage) && s.Workload.Seen && !s.Workload.Partitioned'
  new: 'getsNewestTemplate := !s.HasEffect(state.RestartsPods) && !s.HasEffect(state.ChangesImage) && s.Workload.Seen && !s.Workload.Partitioned'
  tests:
  - {package: ./internal/roll, run: '^TestCorrectedTemplate$'}
- rule: 26
  description: two members without data block each other's repair
  file: internal/roll/precondition/membership.go
  old: 's.MayRepairBefore(m) && '
  new: 'false && '
  tests:
  - {package: ./internal/roll, run: '^TestAdviceRepairsTwoMembers$'}
- rule: 2
  description: a serving member gives up its data while another member has none
  file: internal/roll/state/lost_data.go
  old: 'return wasDown || '
  new: 'return wasDown || m.Serves || '
  tests:
  - {package: ./internal/roll, run: '^TestMemberWithoutDataBlocksOtherChanges$'}
- rule: 1
  description: a new step that stops a member is not checked for quorum
  file: internal/roll/precondition/guard.go
  old: 'add(BeforeEviction, !isListed &&'
  new: 'add(BeforeEviction, false &&'
  tests:
  - {package: ./internal/roll/precondition, run: '^TestEveryStopChecksTheQuorum$'}
- rule: 12
  description: a defragmentation succeeds while NOSPACE is raised
  file: internal/roll/state/defragmentation.go
  old: '(isRaised && !s.Task.ForAction)'
  new: '(isRaised && false)'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 26
  description: a defragmentation waits to disarm NOSPACE without a request
  file: internal/roll/procedure/defragmentation/procedure.go
  old: 'd.Kind != decision.KindWait || s.Task.Disarm'
  new: 'true || s.Task.Disarm'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 21
  description: a member that an empty member has bypassed is replaced without consent
  file: internal/roll/precondition/comparison.go
  old: 'case m.WasBypassed:'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestRepairs$'}
- rule: 12
  description: the repeat of a failed roll succeeds without a comparison
  file: internal/roll/engine/finish.go
  old: ' || s.FailedBefore != ""'
  new: ''
  tests:
  - {package: ./internal/roll, run: '^TestRepeatOfFailedRollVerifies$'}
- rule: 12
  description: the verification of a failed roll replaces volumes that the filter has not selected
  file: internal/task/planner/verify.go
  old: '!slices.ContainsFunc(plan.Steps, changesMember) {'
  new: '!slices.ContainsFunc(plan.Steps[:0], changesMember) {'
  tests:
  - {package: ./internal/roll, run: '^TestVerificationChangesNoVolume$'}
