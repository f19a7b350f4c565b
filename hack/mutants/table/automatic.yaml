# Mutants of the standing order to replace a lost member. The type mutant in ../table.go describes the fields.
mutants:
- rule: 8
  description: a member is replaced without a proof
  file: internal/health/automatic/obstacles.go
  old: 'case cause == "":'
  new: 'case false && (cause == ""):'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a zone without nodes counts as a lost volume
  file: internal/health/automatic/proof.go
  old: 'claim.Node != "" && ('
  new: '('
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a node that is only silent counts as gone
  file: internal/health/automatic/proof.go
  old: 'return n.OutOfService }'
  new: 'return true }'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: two exits prove damage
  file: internal/health/automatic/proof.go
  old: 'provingExits = 3'
  new: 'provingExits = 2'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: any fatal message proves damage
  file: internal/health/automatic/proof.go
  old: 'found.Name == diagnosis.DataDamaged && found.Quote'
  new: 'found.Quote'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a warning proves damage
  file: internal/health/automatic/proof.go
  old: ' && found.Quote.Level == model.LogFatal '
  new: ' '
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: the message of an earlier run proves damage
  file: internal/health/automatic/proof.go
  old: '&& isOfLastRun &&'
  new: '&& (isOfLastRun || true) &&'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: damage is proven although etcd has started since
  file: internal/health/automatic/proof.go
  old: '&& !hasGotPastStart'
  new: '&& (!hasGotPastStart || true)'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a new PVC counts as empty whatever the failure
  file: internal/health/automatic/proof.go
  old: 'return lacksData &&'
  new: 'return (lacksData || true) &&'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: an old PVC counts as recreated
  file: internal/health/automatic/proof.go
  old: ' && d.HasEmptyClaim(m) '
  new: ' '
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a PVC with a data source counts as empty
  file: internal/health/automatic/proof.go
  old: ') && !m.Claim.Value.MayHaveBroughtData()'
  new: ')'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced beside an object that could not be read
  file: internal/health/automatic/obstacles.go
  old: 'case len(c.Problems) > 0:'
  new: 'case false && (len(c.Problems) > 0):'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced beside a second one that is down
  file: internal/health/automatic/obstacles.go
  old: 'case len(down) > 1:'
  new: 'case false && (len(down) > 1):'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced after a split
  file: internal/health/automatic/obstacles.go
  old: 'finding.ClusterSplit, finding'
  new: 'finding'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced although data differs
  file: internal/health/automatic/obstacles.go
  old: 'finding.HashesDiffer, finding'
  new: 'finding'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced during an alarm
  file: internal/health/automatic/obstacles.go
  old: 'case d.HasMember(hasAlarm):'
  new: 'case false && (d.HasMember(hasAlarm)):'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member that is not listed is replaced
  file: internal/health/automatic/obstacles.go
  old: 'finding.MemberNotJoined, finding'
  new: 'finding'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a removed member is replaced
  file: internal/health/automatic/obstacles.go
  old: 'case d.Diagnose(*m.Member).Name == diagnosis.MemberRemoved:'
  new: 'case false && (d.Diagnose(*m.Member).Name == diagnosis.MemberRemoved):'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member on a node that is not fenced is replaced
  file: internal/health/automatic/obstacles.go
  old: 'case d.DescribeLostNode('
  new: 'case false && d.DescribeLostNode('
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced during a rollout
  file: internal/health/automatic/obstacles.go
  old: 'case len(outdated) > 0,'
  new: 'case len(outdated) < 0,'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced before a new template was observed
  file: internal/health/automatic/obstacles.go
  old: ', set.ObservedGeneration < set.Generation:'
  new: ':'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced although the replacement pod fails
  file: internal/health/automatic/obstacles.go
  old: ', finding.NextPodFails,'
  new: ','
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced beside an unfinished task
  file: internal/health/automatic/obstacles.go
  old: 'len(c.MemberTasks)+len(c.Tasks) > 0'
  new: 'len(c.Tasks) > 0'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced beside a task of etcd-druid
  file: internal/health/automatic/obstacles.go
  old: 'len(c.MemberTasks)+len(c.Tasks) > 0'
  new: 'len(c.MemberTasks) > 0'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced before the last ending is recorded
  file: internal/health/automatic/obstacles.go
  old: ', c.Order.Record.IsTaskUnfinished():'
  new: ':'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced beside a Hold
  file: internal/health/automatic/obstacles.go
  old: 'm.Held || facts'
  new: 'facts'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member of a suspended Etcd is replaced
  file: internal/health/automatic/obstacles.go
  old: 'case c.Etcd.Value.Suspended:'
  new: 'case false && (c.Etcd.Value.Suspended):'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced while its keeper is at work
  file: internal/health/automatic/obstacles.go
  old: 'case isRejoining &&'
  new: 'case false && isRejoining &&'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced beside a voter with younger data
  file: internal/health/automatic/obstacles.go
  old: 'd.DataSince(m.Claim.Value).After(t) || wasRestored'
  new: 'wasRestored'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced beside a voter that has rejoined since
  file: internal/health/automatic/obstacles.go
  old: '|| wasRestored'
  new: '|| (wasRestored && false)'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a PVC that was not read counts as old
  file: internal/health/automatic/obstacles.go
  old: '!m.Claim.Known() || d'
  new: 'd'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member counts as serving until its failure is noticed
  file: internal/health/automatic/obstacles.go
  old: 'since.Add(-failureNoticedWithin)'
  new: 'since'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member counts as serving while the controller was down
  file: internal/health/automatic/obstacles.go
  old: 'since = pod.ReadySince'
  new: '_ = pod'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced despite ClaimYoung
  file: internal/health/automatic/obstacles.go
  old: 'finding.ClaimYoung, finding'
  new: 'finding'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced despite DataRestored
  file: internal/health/automatic/obstacles.go
  old: 'finding.DataRestored, finding'
  new: 'finding'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced although that is not the next step
  file: internal/health/automatic/obstacles.go
  old: 'case !d.isNextStep('
  new: 'case false && !d.isNextStep('
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member of a hibernated cluster is replaced
  file: internal/health/automatic/automatic.go
  old: 'd.IsScaledToZero() || d'
  new: 'd'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a member is replaced before the order's time
  file: internal/health/automatic/automatic.go
  old: ').Add(order.After)'
  new: ')'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: a rejected task is tried again at once
  file: internal/health/automatic/automatic.go
  old: 'facts.Later(downSince, order.Record.Ended)'
  new: 'downSince'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: a failure after the point of no return does not count for the day
  file: internal/task/planner/standing_order.go
  old: 'if slices.ContainsFunc(t.Status.Steps'
  new: 'if false && slices.ContainsFunc(t.Status.Steps'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: a failure does not stop the order
  file: internal/task/planner/standing_order.go
  old: 'case v1alpha1.TaskFailed, v1alpha1.TaskAborted:'
  new: 'case v1alpha1.TaskAborted:'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: an abort does not stop the order
  file: internal/task/planner/standing_order.go
  old: 'case v1alpha1.TaskFailed, v1alpha1.TaskAborted:'
  new: 'case v1alpha1.TaskFailed:'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: a rejection stops the order
  file: internal/task/planner/standing_order.go
  old: 'case v1alpha1.TaskFailed, v1alpha1.TaskAborted:'
  new: 'case v1alpha1.TaskFailed, v1alpha1.TaskAborted, v1alpha1.TaskRejected:'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: a deleted task does not stop the order
  file: internal/task/planner/standing_order.go
  old: 'r.Replaced, r.Stopped = r.Ended, "task/"+r.Task+" was deleted"'
  new: 'r.Replaced = r.Ended'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: a replacement that fails resumes the order
  file: internal/task/planner/standing_order.go
  old: 't.Status.Phase == v1alpha1.TaskSucceeded && endOf'
  new: 'endOf'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: a replacement that succeeds does not resume the order
  file: internal/task/planner/standing_order.go
  old: 'case t.Spec.Config.Replace != nil &&'
  new: 'case t.Spec.Config.Replace == nil &&'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: two automatic tasks run at once
  file: internal/controller/standing_order.go
  old: 'return planner.BlocksOtherOrders(&t) }'
  new: 'return false }'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: two automatic tasks begin before the cache has the first
  file: internal/controller/standing_order.go
  old: 'return planner.BlocksOtherOrders(last), nil'
  new: 'return false, nil'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: a stalled automatic task blocks other clusters
  file: internal/task/planner/standing_order.go
  old: 'task.Stalled(t) != "" || t'
  new: 't'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: the controller acts while two members are down
  file: internal/controller/standing_order.go
  old: 'len(members) != 1'
  new: 'len(members) == 0'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: the controller acts beside an unfinished task
  file: internal/controller/standing_order.go
  old: "|| isBusy {\n\t\treturn reconcile"
  new: "|| (isBusy && false) {\n\t\treturn reconcile"
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: an automatic task does not compare a large database first
  file: internal/roll/state/comparison.go
  old: 'case s.Task.Automatic != nil:'
  new: 'case false && (s.Task.Automatic != nil):'
  tests:
  - {package: ./internal/task/executor, run: '^TestAutomaticTask'}
- rule: 8
  description: an automatic task continues although hashes differ
  file: internal/roll/precondition/automatic.go
  old: 'case len(hashes.Differing) > 0:'
  new: 'case false && (len(hashes.Differing) > 0):'
  tests:
  - {package: ./internal/task/executor, run: '^TestAutomaticTask'}
- rule: 8
  description: an automatic task continues without hashes
  file: internal/roll/precondition/automatic.go
  old: 'isOther(o) && !slices.Contains(hashes'
  new: 'false && !slices.Contains(hashes'
  tests:
  - {package: ./internal/task/executor, run: '^TestAutomaticTask'}
- rule: 8
  description: an automatic task replaces a member that serves
  file: internal/roll/precondition/automatic.go
  old: 'case m.Serves:'
  new: 'case false && (m.Serves):'
  tests:
  - {package: ./internal/task/executor, run: '^TestAutomaticTask'}
- rule: 8
  description: an automatic task replaces another PVC
  file: internal/roll/precondition/automatic.go
  old: 'case !hasClaimOfProof(s, m):'
  new: 'case false && (!hasClaimOfProof(s, m)):'
  tests:
  - {package: ./internal/task/executor, run: '^TestAutomaticTask'}
- rule: 8
  description: an automatic task continues beside an unhealthy voter
  file: internal/roll/precondition/automatic.go
  old: 'case unhealthy != nil:'
  new: 'case false && (unhealthy != nil):'
  tests:
  - {package: ./internal/task/executor, run: '^TestAutomaticTask'}
- rule: 8
  description: a withdrawn task keeps its member held
  file: internal/roll/procedure/replacement/release.go
  old: ' || s.Task.IsWithdrawn():'
  new: ':'
  tests:
  - {package: ./internal/task/executor, run: '^TestAutomaticTask'}
- rule: 8
  description: a withdrawn task counts as failed
  file: internal/task/executor/roll.go
  old: ' || d.Reason == v1alpha1.TaskReasonWithdrawn '
  new: ' '
  tests:
  - {package: ./internal/task/executor, run: '^TestAutomaticTask'}
- rule: 8
  description: an automatic task makes another task give way
  file: internal/task/executor/loop_give_way.go
  old: 'case task.AutomaticOf(t) != nil:'
  new: 'case false && (task.AutomaticOf(t) != nil):'
  tests:
  - {package: ./internal/task/executor, run: '^TestWaitingTaskGivesWay$'}
- rule: 8
  description: a member of another operator is replaced
  file: internal/safety/standing_order.go
  old: 'case owner != "" &&'
  new: 'case false && owner != "" &&'
  tests:
  - {package: ./internal/health, run: '^TestOrder(NeedsPerson|Waits|IsSilent)$'}
- rule: 8
  description: an order may be shorter than five minutes
  file: internal/safety/standing_order.go
  old: ' || d < ShortestOrderTime '
  new: ' '
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
- rule: 8
  description: a second member is replaced on the same day
  file: internal/safety/standing_order.go
  old: '= 24 * time.Hour'
  new: '= 23 * time.Hour'
  tests:
  - {package: ./internal/controller, run: '^TestOrder'}
