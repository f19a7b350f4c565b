# Mutants of findings and advice, ordered by safety rule. The type mutant in ../table.go describes the fields.
mutants:
- rule: 19
  description: a roll is advised although the data is on no claim
  file: internal/health/remedy/tasks.go
  old: 'if failed.has(v1alpha1.TaskReasonNoClaims) {'
  new: 'if false {'
  tests:
  - {package: ./internal/health, run: '^TestAdvicePassesGates$'}
- rule: 19
  description: replace is advised although a hook removes members
  file: internal/health/remedy/replace.go
  old: 'if why == "" && failed.has(v1alpha1.TaskReasonPreStopHook) {'
  new: 'if false {'
  tests:
  - {package: ./internal/health, run: '^TestAdvicePassesGates$'}
- rule: 19
  description: replace is advised without fencing a lost node
  file: internal/health/remedy/replace.go
  old: 'if failed.has(v1alpha1.TaskReasonNotFenced) {'
  new: 'if false {'
  tests:
  - {package: ./internal/health, run: '^TestAdvicePassesGates$'}
- rule: 19
  description: a new cluster is forced although a certificate has expired
  file: internal/health/revise/hosts.go
  old: 'case outage && rv.describeFirstRepair() != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/health, run: '^TestObservedFirst$'}
- rule: 19
  description: a cure starts pods that form a second cluster
  file: internal/health/remedy/fix_initial_cluster.go
  old: 'canForm := ic.Cluster.Set.Value.Bootstraps &&'
  new: 'canForm := false &&'
  tests:
  - {package: ./internal/health, run: '^TestObservedFirst$'}
- rule: 19
  description: replace is advised for the member that differs from an empty majority
  file: internal/health/checks/hashes.go
  old: 'return slices.Contains(empty.Older, m.Name) }); i >= 0 {'
  new: 'return slices.Contains(empty.Older, m.Name) }); false {'
  tests:
  - {package: ./internal/health, run: '^TestEmptyMajorityIsNoEvidence$'}
- rule: 19
  description: replace is advised for a survivor of a split
  file: internal/health/revise/advice.go
  old: 'if keep == nil && rv.state.IsSplit &&'
  new: 'if false &&'
  tests:
  - {package: ./internal/health, run: '^TestSplitKeepsSurvivors$'}
- rule: 19
  description: a change of the pod template is advised although the rolling update would break quorum
  file: internal/health/memberhealth/pending_pod.go
  old: 'if r.mayChangeTemplate {'
  new: 'if r.mayChangeTemplate && false {'
  tests:
  - {package: ./internal/health, run: '^TestVariants$'}
- rule: 19
  description: a repair is advised for the member on which a task makes progress
  file: internal/health/revise/conditions.go
  old: 'IsLeftToTask = rv.isLeftToTask(f, t)'
  new: 'IsLeftToTask = rv.isLeftToTask(f, t) && false'
  tests:
  - {package: ./internal/health, run: '^TestAdviceProperties$/^a_task_in_progress'}
- rule: 19
  description: a stalled task hides the repair
  file: internal/health/facts/tasks.go
  old: 'isHalted := t.Stalled != "" ||'
  new: 'isHalted := false ||'
  tests:
  - {package: ./internal/health, run: '^TestAdviceProperties$/^a_task_that_cannot_continue'}
- rule: 19
  description: a task that waits for a repair hides the repair
  file: internal/health/facts/tasks.go
  old: ' || safety.ClassOfWait(t.Reason) == safety.WaitForRepair'
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestAdviceProperties$/^a_task_that_cannot_continue'}
- rule: 19
  description: a task hides the repair although quorum is lost
  file: internal/health/revise/conditions.go
  old: 'tally.QuorumIsLost && rv.Size() > 1'
  new: 'tally.QuorumIsLost && false'
  tests:
  - {package: ./internal/health, run: '^TestAdviceProperties$/^a_task_that_cannot_continue'}
- rule: 27
  description: ready pods are Healthy although no member could be queried
  file: internal/health/verdict/unanswered.go
  old: 'if fs.FailedQuery == nil || fs.IsScaledToZero() {'
  new: 'if true {'
  tests:
  - {package: ./internal/health, run: '^TestGoodNewsNeedsAnswer$'}
- rule: 27
  description: a drain is approved without a member list
  file: internal/health/drain.go
  old: 'if r.needsAnswer {'
  new: 'if false {'
  tests:
  - {package: ./internal/health, run: '^TestGoodNewsNeedsAnswer$'}
- rule: 27
  description: a status that the controller could not observe counts as etcd's answer
  file: internal/health/facts/answers.go
  old: ' && !IsObserverBlind(m)'
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestNeedsQuery$'}
- rule: 27
  description: a read counts as an answer without /health
  file: internal/health/memberhealth/access_denied.go
  old: 'case ev.NeedsAnswer && m.Alarms.Source != model.SourceLive:'
  new: 'case false:'
  tests:
  - {package: ./internal/health, run: '^TestGoodNewsNeedsAnswer$'}
- rule: 27
  description: a published voter without a pod is ignored
  file: internal/health/membership/comparer.go
  old: 'cp.compareVoters()'
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestRecordedFacts$'}
- rule: 27
  description: the time of a slow route counts against the member
  file: internal/inspect/live/timeouts.go
  old: 'return roundTripFactor * forward.tunnel.took'
  new: 'return 0'
  tests:
  - {package: ./internal/inspect/live, run: '^TestSlowRouteExtendsTheMembersTime$'}
- rule: 27
  description: a slow route excuses a silent member although another member has responded
  file: internal/inspect/live/timeouts.go
  old: 'return m.hasResponded() }) {'
  new: 'return false }) {'
  tests:
  - {package: ./internal/inspect/live, run: '^TestSilenceOnSlowRoute$'}
- rule: 27
  description: doctor trusts a published status without a query
  file: internal/health/facts/answers.go
  old: '(fs.ChecksPublished || !fs.hasPublishedAnswer(m))'
  new: '!fs.hasPublishedAnswer(m)'
  tests:
  - {package: ./internal/health, run: '^TestPublishedStatusIsChecked$'}
- rule: 27
  description: a published status that is Ready outweighs a member that does not respond
  file: internal/health/facts/answers.go
  old: '(m.Ready.Value.Status == "False" || !MayRun(*m))'
  new: 'true'
  tests:
  - {package: ./internal/health, run: '^TestPublishedStatusIsChecked$'}
- rule: 27
  description: a stopped cluster that has lost PVCs is Hibernated
  file: internal/health/verdict/verdict.go
  old: 'h != nil && !h.DeletesClaims {'
  new: 'h != nil && false {'
  tests:
  - {package: ./internal/health, run: '^TestClaimsDeletedWhileHibernated$'}
- rule: 27
  description: archives do not show that a stopped cluster has lost all PVCs
  file: internal/health/checks/hibernation.go
  old: 'if len(h.PodsWithClaim) == 0 && !h.DeletesClaims {'
  new: 'if false {'
  tests:
  - {package: ./internal/health, run: '^TestHibernatedWithOnlyArchives$'}
- rule: 27
  description: the estimate of a full volume ignores the WAL
  file: internal/health/checks/volumes.go
  old: 'needed += min(max(database, smallestWAL), largestWAL)'
  new: 'needed += 0'
  tests:
  - {package: ./internal/health, run: '^TestFullVolumeWithoutAgents$'}
- rule: 23
  description: doctor lets the user stop all members without trying a new pod
  file: internal/cli/reading/read.go
  old: 'o.WithNextPod && o.Server != nil'
  new: 'false && o.Server != nil'
  tests:
  - {package: ./internal/cli, run: '^TestDoctorTriesNextPod$'}
- rule: 19
  description: a missing object is created although that lets a rollout stop another member
  file: internal/health/revise/supersede.go
  old: 'rv.dropCodes(finding.NextPodFails)'
  new: 'rv.dropCodes()'
  tests:
  - {package: ./internal/health, run: '^TestNextStepMendsWhatRepairsNeed$'}
- rule: 19
  description: a member that is down is replaced without a quorum
  file: internal/health/revise/needs.go
  old: ' && !isCircular {'
  new: ' && (!isCircular || true) {'
  tests:
  - {package: ./internal/health, run: '^TestNextStepMendsWhatRepairsNeed$'}
