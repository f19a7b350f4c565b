# Mutants of all packages that have no file of their own, ordered by safety rule. The type mutant in ../table.go describes the fields.
mutants:
- rule: 1
  description: act hold keeps its Hold although another Hold has appeared
  file: internal/cli/actioncmd/hold.go
  old: 'if refusal == nil {'
  new: 'if true {'
  tests:
  - {package: ./test/e2e/server, run: '^TestConcurrentHolds$'}
- rule: 1
  description: half of an even number of voters is a quorum
  file: pkg/model/quorum.go
  old: 'return voters/2 + 1 }'
  new: 'return (voters + 1) / 2 }'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: one healthy voter too few is enough
  file: internal/safety/memberchange/voter.go
  old: 'healthyOthers >='
  new: 'healthyOthers+1 >='
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: a member counts that lags behind
  file: internal/safety/memberchange/voter.go
  old: 'case !m.Serves:'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestExhaustive$/^all$/^.*$/^[13]$'}
- rule: 1
  description: a member is removed although the desired ones are no quorum
  file: internal/controller/core/scalein_rules.go
  old: QuorumWithout(len(desired), voters)
  new: QuorumWithout(len(desired)+1, voters)
  tests:
  - {package: ./internal/controller/core, run: '^TestRemoval$'}
- rule: 1
  description: learners count for the quorum when a member is removed
  file: internal/safety/memberchange/voter.go
  old: 'if !e.Learner {'
  new: 'if !e.Learner || e.ID != "" {'
  tests:
  - {package: ./internal/controller/core, run: '^TestRemoval$'}
- rule: 1
  description: a member is removed although it is requested again
  file: internal/controller/core/scalein.go
  old: if !spec.Same(now) || pod
  new: if now == nil || pod
  tests:
  - {package: ./internal/controller/core, run: '^TestRemovalLooksAgain$'}
- rule: 1
  description: remove-member removes a member that answers
  file: internal/task/removal/removal.go
  old: 'm.Answers || rejectsUs'
  new: 'rejectsUs'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 1
  description: remove-member removes a member that the leader hears from
  file: internal/task/removal/removal.go
  old: 'case !f.Silent:'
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
- rule: 2
  description: a member is added beside another learner
  file: internal/safety/memberchange/change.go
  old: 'bool { return e.Learner }'
  new: 'bool { return e.Learner && e.Name != "" }'
  tests:
  - {package: ./internal/safety/memberchange, run: '^TestCheckAdd$'}
- rule: 2
  description: a learner is promoted with nine tenths of the log
  file: internal/safety/memberchange/change.go
  old: 'p.Applied >= p.Committed'
  new: 'p.Applied >= p.Committed*9/10'
  tests:
  - {package: ./internal/safety/memberchange, run: '^TestPromotion$'}
- rule: 2
  description: a member is removed while a desired one is a learner in the list
  file: internal/controller/core/scalein_rules.go
  old: 'entry >= 0 && !l.List[entry].Learner'
  new: 'entry >= 0'
  tests:
  - {package: ./internal/controller/core, run: '^TestRemoval$'}
- rule: 2
  description: a member is removed while another one raises an alarm
  file: internal/controller/core/scalein_rules.go
  old: case len(l.Alarms) > 0
  new: case len(l.Alarms) > 1
  tests:
  - {package: ./internal/controller/core, run: '^TestRemoval$'}
- rule: 2
  description: a member is removed although a task has begun meanwhile
  file: internal/controller/core/scalein.go
  old: '|| pod || len(unfinished) > 0 {'
  new: '|| pod || len(unfinished) > 9 {'
  tests:
  - {package: ./internal/controller/core, run: '^TestRemovalLooksAgain$'}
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
  old: 'task.WithoutVerifications(others)'
  new: 'others[:0]'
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
  description: an annotation excuses a preStop hook that removes the member
  file: internal/kube/memberpods/hooks.go
  old: 'removes := certain || '
  new: 'removes := '
  tests:
  - {package: ./internal/kube/memberpods, run: '^TestStopHooks$'}
- rule: 4
  description: an archive is deleted that a task needs
  file: internal/task/archives/archives.go
  old: 'case a.NeededBy != "":'
  new: 'case a.NeededBy == a.Name:'
  tests:
  - {package: ./internal/cli, run: '^TestArchiveDeleteRefused$'}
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
- rule: 4
  description: the archives of an unhealthy cluster are pruned
  file: internal/task/archives/prune.go
  old: 'owner.Verdict != verdict.Healthy'
  new: 'owner.Verdict == verdict.Unknown'
  tests:
  - {package: ./internal/task/archives, run: '^TestKeep$'}
- rule: 4
  description: remove-member removes a member without a snapshot
  file: internal/task/removal/removal.go
  old: 'if !f.Saved {'
  new: 'if false {'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 5
  description: a kept manifest that was edited is used
  file: internal/kube/statefulset/manifest.go
  old: 'w.ManifestHash != m.hash()'
  new: 'false'
  tests:
  - {package: ./internal/kube/statefulset, run: '^TestEditedManifest$'}
- rule: 5
  description: the supplied budget outlives a deleted cluster
  file: internal/task/executor/loop_finish.go
  old: 'if recorded(step.CreateBudget) {'
  new: 'if recorded(step.DeleteBudget) {'
  tests:
  - {package: ./internal/task/executor, run: '^TestBudgetOfDeletedCluster$'}
- rule: 5
  description: a claim that all pods mount is rolled as the member's
  file: internal/inspect/source/pod.go
  old: 'if claim == model.ClaimName(v.Name, o.Metadata.Name.Value) {'
  new: 'if claim != "" {'
  tests:
  - {package: ./internal/inspect/source, run: '^TestClaimsBesideData$'}
- rule: 5
  description: the image is changed while the StatefulSet's controller replaces pods
  file: internal/kube/statefulset/upgrade.go
  old: 'JSONPatch(patch...)'
  new: 'JSONPatch(patch[:3]...)'
  tests:
  - {package: ./internal/kube/statefulset, run: '^TestChangeImage$'}
- rule: 6
  description: a RollVolume that is applied again runs again
  file: internal/task/actiontask/reconciler.go
  old: 'case t == nil && hasRun:'
  new: 'case t == nil && hasRun && false:'
  tests:
  - {package: ./test/e2e/server, run: '^TestRollRunsOnce$'}
- rule: 6
  description: the saved template has the new image
  file: internal/kube/statefulset/upgrade.go
  old: "if err != nil || kept == nil {\n\t\treturn set, err"
  new: "if err != nil || kept != nil {\n\t\treturn set, err"
  tests:
  - {package: ./internal/kube/statefulset, run: '^TestChangeImage$'}
- rule: 6
  description: a step is recorded although the task was changed meanwhile
  file: internal/task/executor/loop_status.go
  old: 'now.Generation == p.t.Generation'
  new: 'true'
  tests:
  - {package: ./internal/task/executor, run: '^TestSavedBesideCampaign$'}
- rule: 7
  description: an action runs although its author's permissions are unknown
  file: internal/task/actiontask/refusal.go
  old: 'case m.Status.ActionPolicy.UncheckedAction == asked.ID:'
  new: 'case false:'
  tests:
  - {package: ./test/e2e/server, run: '^TestActionPermissions$'}
- rule: 7
  description: a RollVolume runs although it was stored under the older policy
  file: internal/task/actiontask/policy.go
  old: '(isInFirstPolicy(typ) || stored.Type == typ)'
  new: 'isInFirstPolicy(typ)'
  tests:
  - {package: ./test/e2e/server, run: '^TestRollVolumePermissions$'}
- rule: 3
  description: a RollVolume starts before the other members have requested it
  file: internal/task/actiontask/group.go
  old: 'len(g) < len(members) && slices.ContainsFunc(g, isRecent)'
  new: 'len(g) < 0 && slices.ContainsFunc(g, isRecent)'
  tests:
  - {package: ./internal/task/actiontask, run: '^TestGroups$'}
- rule: 7
  description: a RollVolume starts although the same action of another member has failed
  file: internal/task/actiontask/reconciler.go
  old: 'failed := queued.findFailed(p.members); failed != nil'
  new: 'failed := queued.findFailed(nil); failed != nil'
  tests:
  - {package: ./test/e2e/server, run: '^TestActionsWithoutEtcd$'}
- rule: 7
  description: a member begins after its deadline
  file: internal/roll/engine/members.go
  old: '&& s.Now.After(m.NotAfter) {'
  new: '&& false {'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 8
  description: the controller fails a Hold that an agent may still receive
  file: internal/controller/core/actions.go
  old: 'case isForAgent:'
  new: 'case isForAgent && r.RunsActions:'
  tests:
  - {package: ./test/e2e/server, run: '^TestActionsWithoutEtcd$'}
- rule: 1
  description: act hold counts a member whose Hold has no answer yet
  file: internal/member/action/request/check.go
  old: 'stopped = append(stopped, m.Name)'
  new: 'continue'
  tests:
  - {package: ./internal/member/action/request, run: '^TestCheckHold$'}
- rule: 1
  description: act hold may cost the quorum
  file: internal/member/action/request/check.go
  old: 'if spare >= 0 {'
  new: 'if spare >= -1 {'
  tests:
  - {package: ./internal/member/action/request, run: '^TestCheckHold$'}
- rule: 4
  description: retention trusts a store that omits the origin
  file: internal/data/snapshots/bucket.go
  old: 'err == nil && origin != b.origin {'
  new: 'err == nil && origin != origin+"" {'
  tests:
  - {package: ./internal/data/snapshots, run: '^TestSaveInBucket$'}
- rule: 7
  description: a member is removed although a desired one does not serve
  file: internal/controller/core/scalein_rules.go
  old: 'Serves: l.Serves,'
  new: 'Serves: true,'
  tests:
  - {package: ./internal/controller/core, run: '^TestRemoval$'}
- rule: 7
  description: a member is removed although the member lists differ
  file: internal/controller/core/scalein_rules.go
  old: 'case !memberchange.Equal('
  new: 'case false && !memberchange.Equal('
  tests:
  - {package: ./internal/controller/core, run: '^TestRemoval$'}
- rule: 7
  description: a member is removed although one could not be asked
  file: internal/controller/core/scalein_rules.go
  old: '!m.Live.Known() || l.NotAsked'
  new: '!m.Live.Known()'
  tests:
  - {package: ./internal/controller/core, run: '^TestRemoval$'}
- rule: 7
  description: the newest snapshot of several clusters is chosen
  file: internal/data/snapshots/doubt.go
  old: 'len(each) > 1'
  new: 'false'
  tests:
  - {package: ./internal/data/snapshots, run: '^Test'}
- rule: 7
  description: blocked traffic counts as a dead member
  file: internal/task/executor/restore_proof.go
  old: 'l.NotAsked = pod.Etcd.State == "Running"'
  new: 'l.NotAsked = false'
  tests:
  - {package: ./internal/task/executor, run: '^TestSilence$'}
- rule: 7
  description: remove-member takes peers that are out of reach for dead
  file: internal/task/local/peers.go
  old: 'case !answers:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/local, run: '^TestSilentAsPeer$'}
- rule: 7
  description: remove-member removes a member that rejects our certificate
  file: internal/task/removal/removal.go
  old: 'm.Answers || rejectsUs'
  new: 'm.Answers && !rejectsUs'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 7
  description: remove-member removes a member without the leader's word
  file: internal/task/removal/removal.go
  old: 'case f.Unheard != nil:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 8
  description: remove-member removes a member of a split cluster
  file: internal/task/removal/removal.go
  old: 'case list.Split != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 11
  description: a forced task releases a member without its volume
  file: internal/task/executor/roll_join.go
  old: 'len(t.Status.Left) > 0 ||'
  new: 'false ||'
  tests:
  - {package: ./internal/task/executor, run: '^TestEveryTaskEnds$/^one_member_of_druid$'}
- rule: 11
  description: restored data goes beside the subPath
  file: internal/podspec/pod.go
  old: 'path.Join(m.SubPath, env'
  new: 'path.Join(env'
  tests:
  - {package: ./internal/podspec, run: '^TestRead$'}
- rule: 11
  description: restored data goes to the same directory for all members
  file: internal/task/executor/restore_requests.go
  old: 'newcluster.LayoutOf(&e.view, job.Member.Name)'
  new: 'newcluster.LayoutOf(&e.view, job.Members[0].Name)'
  tests:
  - {package: ./internal/task/executor, run: '^TestJobsOfEachMember$'}
- rule: 12
  description: a restored member may lack keys
  file: internal/task/executor/restore_proof.go
  old: 'known && keys != made.Keys'
  new: 'known && keys < 0'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 13
  description: a task that no command has planned begins although a quota is too small
  file: internal/task/executor/roll_feasible.go
  old: 'if !builder.IsSubjectToLimits(&e.view) {'
  new: 'if true {'
  tests:
  - {package: ./internal/task/executor, run: '^TestQuotaIsCheckedFirst$'}
- rule: 13
  description: an obstacle to pulling an image is waited for
  file: internal/kube/worker/start.go
  old: 'now.Sub(since) > StartRetriedFor'
  new: 'now.Sub(since) > 1000*StartRetriedFor'
  tests:
  - {package: ./internal/kube/worker, run: '^TestCannotStart$'}
- rule: 13
  description: restored data is of a snapshot whose pages were not checked
  file: internal/restore/rebuild/snapshot.go
  old: 'datadir.CheckFile(ctx, d.File)'
  new: 'os.Stat(d.File)'
  tests:
  - {package: ./test/e2e/process, run: '^TestRebuildSnapshot$/^with_a_damaged_page$'}
- rule: 13
  description: restored data is of a newer etcd
  file: internal/restore/rebuild/check.go
  old: '> 0 && data != "3.6"'
  new: '> 1 && data != "3.6"'
  tests:
  - {package: ./test/e2e/process, run: '^TestRebuildSnapshot$/^of_a_newer_etcd$'}
- rule: 14
  description: a task whose cluster is deleted leaves its pod and its temporary PVC
  file: internal/task/executor/roll.go
  old: 'if e.view.Workload.Gone != "" {'
  new: 'if false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestEtcdDeletedInACopy$'}
- rule: 14
  description: a task that cannot verify its result never ends
  file: internal/task/executor/loop_give_up.go
  old: 'case was != nil && p.now()'
  new: 'case false && p.now()'
  tests:
  - {package: ./internal/task/executor, run: '^TestRollNotVerified$'}
- rule: 14
  description: a forced task repeats a failing step for ever
  file: internal/task/executor/loop_give_up.go
  old: 'if !overdue ||'
  new: 'if true || !overdue ||'
  tests:
  - {package: ./internal/task/executor, run: '^TestEveryTaskEnds$/^restore$'}
- rule: 14
  description: restored data is awaited a second time after a failure
  file: internal/restore/rebuild/snapshot.go
  old: 'err == nil || !received {'
  new: 'err == nil || received {'
  tests:
  - {package: ./test/e2e/process, run: '^TestRebuildSnapshot$/^that_is_sent,_and_fails$'}
- rule: 14
  description: a member without a valid volume is released
  file: internal/task/executor/roll_copy.go
  old: ' || isLeftHeld(p.t)'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestJoin(TriedFirst|GivenUp)$'}
- rule: 15
  description: a copy goes on although the database was deleted
  file: internal/data/volumecopy/database.go
  old: 'if missing && missed {'
  new: 'if false && missed {'
  tests:
  - {package: ./internal/data/volumecopy, run: '^TestDatabaseDeletedWhile'}
- rule: 15
  description: the guard ends with the eviction
  file: internal/task/executor/roll_guard.go
  old: 'down = down || !m.Serves || !m.Pod.Ready || m.Pod.Terminating'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestRolloutGuard'}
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
  old: 'report.Database == helperpod.DatabaseInUse'
  new: 'report.Database != helperpod.DatabaseUnused'
  tests:
  - {package: ./internal/kube/measure, run: '^TestMeasurementOf$'}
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
  description: mandatory spread is only preferred
  file: internal/kube/mover/join_place.go
  old: 'if spread.WhenUnsatisfiable == corev1.DoNotSchedule {'
  new: 'if false {'
  tests:
  - {package: ./internal/kube/mover, run: '^TestSpreadStaysMandatory$'}
- rule: 17
  description: a volume with quarantined data or snapshots counts as empty
  file: internal/restore/rebuild/blank.go
  old: 'return blank && err == nil'
  new: 'return blank || err == nil'
  tests:
  - {package: ./internal/restore/rebuild, run: '^TestBlankWithoutMemberData$'}
- rule: 17
  description: a volume stays reserved after its task
  file: internal/kube/volumes/settle.go
  old: 'c.Unreserve(ctx, t, ref.Name, name)'
  new: 'c.api.FindVolume(ctx, name)'
  tests:
  - {package: ./internal/kube/volumes, run: '^TestSettleVolumes$'}
- rule: 17
  description: a restore continues all old volumes
  file: internal/task/executor/loop_succession.go
  old: '!history.IsContinued(st.Restore, a.Member)'
  new: 'false && !history.IsContinued(st.Restore, a.Member)'
  tests:
  - {package: ./internal/task/executor, run: '^TestSuccessorOfRestore$'}
- rule: 17
  description: a canary without a proof lets the fleet follow
  file: internal/task/campaign/canary.go
  old: 'missing > 0 && fits'
  new: 'missing > 1 && fits'
  tests:
  - {package: ./internal/task/campaign, run: '^TestCanaryWithoutProof$'}
- rule: 18
  description: a task forgets a declaration that the owner has removed
  file: internal/kube/declarations/declarations.go
  old: 'if len(completed) == 0 {'
  new: 'if len(completed) >= 0 {'
  tests:
  - {package: ./internal/kube/declarations, run: '^TestSecondPass$'}
- rule: 18
  description: remove-member removes a member that a StatefulSet requests
  file: internal/task/removal/removal.go
  old: 'case m.Wanted &&'
  new: 'case false &&'
  tests:
  - {package: ./internal/task/removal, run: '^TestGuards$'}
- rule: 21
  description: a database that lacks the writes of transactions is intact
  file: internal/data/rescue/audit.go
  old: 'cmp.Or(a.misfit, a.unapplied); index > 0'
  new: 'cmp.Or(a.misfit, a.unapplied); false'
  tests:
  - {package: ./test/e2e/process, run: '^TestRescueMethods$/^well-formed'}
- rule: 21
  description: a restore takes well-formed pages for sound data
  file: internal/restore/rebuild/damaged.go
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
- rule: 22
  description: the old volumes of a copy are pruned although the members were not compared
  file: internal/task/executor/loop_succession.go
  old: 'p.isCopied(m) && !hasSkippedComparison(st)'
  new: 'p.isCopied(m)'
  tests:
  - {package: ./internal/task/executor, run: '^TestWithoutComparison$'}
- rule: 22
  description: a majority that started empty proves that the older member is corrupt
  file: pkg/model/comparison.go
  old: 'len(majority) == 0 || slices.ContainsFunc(differing, isOlder)'
  new: 'len(majority) == 0 && !slices.ContainsFunc(differing, isOlder)'
  tests:
  - {package: ./pkg/model, run: '^TestComparisonResults$'}
- rule: 23
  description: one failed pull refuses a task
  file: internal/kube/nextpod/image_attempt.go
  old: 'definiteFailures = 2'
  new: 'definiteFailures = 1'
  tests:
  - {package: ./internal/kube/nextpod, run: '^TestTryImages$'}
- rule: 23
  description: the stop frees enough of any quota
  file: internal/kube/kubeclient/quota.go
  old: 'total.Cmp(q.limited[name]) > 0'
  new: 'false'
  tests:
  - {package: ./internal/kube/kubeclient, run: '^TestQuota$'}
- rule: 24
  description: the addressee may be any member
  file: internal/etcd/addressee.go
  old: 'h.MemberID == a.member && '
  new: ''
  tests:
  - {package: ./internal/etcd, run: '^TestAddressee'}
- rule: 24
  description: the addressee may be of another cluster
  file: internal/etcd/addressee.go
  old: 'a.cluster == 0 || h.ClusterID == a.cluster'
  new: 'true'
  tests:
  - {package: ./internal/etcd, run: '^TestAddressee'}
- rule: 24
  description: the addressee is not checked on a new connection
  file: internal/etcd/addressee.go
  old: 'if a.pinned {'
  new: 'if false {'
  tests:
  - {package: ./internal/etcd, run: '^TestAddressee'}
- rule: 24
  description: the addressee of a snapshot is not checked
  file: internal/etcd/snapshot.go
  old: '"a snapshot"); err != nil'
  new: '"a snapshot"); false'
  tests:
  - {package: ./internal/etcd, run: '^TestAddressee'}
- rule: 24
  description: the addressee of metrics is not checked
  file: internal/etcd/peers.go
  old: 'if id != 0 &&'
  new: 'if false &&'
  tests:
  - {package: ./internal/etcd, run: '^TestAddressee'}
- rule: 24
  description: a client of a pod has no addressee
  file: internal/inspect/live/live.go
  old: 'isBoundToIDs: true'
  new: 'isBoundToIDs: false'
  tests:
  - {package: ./internal/inspect/live, run: '^TestClientsCheckID$'}
- rule: 24
  description: a client of an endpoint has no addressee
  file: internal/inspect/live/usage.go
  old: 'isBoundToIDs: true'
  new: 'isBoundToIDs: false'
  tests:
  - {package: ./internal/inspect/live, run: '^TestClientsCheckID$'}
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
  description: a corrupt leader overwrites a second member of a large cluster
  file: internal/roll/precondition/comparison.go
  old: 'case len(overwritten) > 0:'
  new: 'case len(overwritten) > 9:'
  tests:
  - {package: ./internal/task/executor, run: '^TestLargeDatabaseKeepsGoodCopy$'}
- rule: 22
  description: a recorded difference is ignored in a large cluster
  file: internal/roll/state/comparison.go
  old: 'case s.SignOfDifference != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRecordedDifferenceIsComparedFirst$'}
- rule: 22
  description: the old volume of an overwritten member is pruned without a comparison
  file: internal/task/executor/loop_succession.go
  old: ' && !isOverwrittenUncompared(m, st)'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestLargeDatabases$'}
- rule: 25
  description: a copy compares before it has enlarged the volumes
  file: internal/roll/state/comparison.go
  old: ' && !enlargesByCopy'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestLargeDatabases$'}
- rule: 25
  description: a snapshot is opened on a full volume
  file: internal/member/compare/space.go
  old: 'case isKnown && free < leastFreeSpace:'
  new: 'case isKnown && free < 0:'
  tests:
  - {package: ./internal/member/compare, run: '^TestSnapshotRespectsFreeSpace$'}
- rule: 14
  description: a namespace is removed from the limit while a task is unfinished there
  file: internal/install/install_limit_checks.go
  old: 'if len(outside) == 0 {'
  new: 'if len(outside) >= 0 {'
  tests:
  - {package: ./test/e2e/server, run: '^TestLimitedInstallation$'}
- rule: 14
  description: a limited controller loses its permissions before the task in a deleted namespace has ended
  file: internal/controller/binding_hold.go
  old: 'if slices.ContainsFunc(tasks.Items, needsController) {'
  new: 'if false {'
  tests:
  - {package: ./test/e2e/server, run: '^TestLimitedInstallation$'}
- rule: 14
  description: one missing namespace stops a limited controller
  file: internal/controller/permitted_informer.go
  old: 'if !apierrors.IsForbidden(err) {'
  new: 'if err != nil || list != nil {'
  tests:
  - {package: ./test/e2e/server, run: '^TestLimitedInstallation$'}
- rule: 7
  description: a namespace is added to the limit although a schedule there was never checked
  file: internal/install/install_limit_checks.go
  old: 'if len(removals) == 0 {'
  new: 'if len(removals) >= 0 {'
  tests:
  - {package: ./test/e2e/server, run: '^TestLimitedInstallation$'}
- rule: 12
  description: a campaign with a refused cluster is done
  file: internal/task/campaign/progress.go
  old: '&& r.Counts[document.StateRefused] > 0:'
  new: '&& false:'
  tests:
  - {package: ./internal/task/campaign, run: '^TestRefusedClusterIsNotDone$'}
- rule: 12
  description: a suspended schedule passes the verification
  file: internal/safety/backups/late.go
  old: 'case s != nil && s.Suspended:'
  new: 'case false:'
  tests:
  - {package: ./internal/cli/backupcmd, run: '^TestVerifyChecksTheSchedule$'}
- rule: 21
  description: an empty start beside older data is only a notice
  file: internal/health/checks/empty_start.go
  old: 'if mayHaveData || ck'
  new: 'if true || mayHaveData || ck'
  tests:
  - {package: ./internal/health, run: '^TestRetainedVolumesShowALoss$'}
- rule: 21
  description: an empty start beside the archive of a task is not reported
  file: internal/health/checks/empty_start.go
  old: 'isOfTask && a.Time.Before(since)'
  new: 'isOfTask && false'
  tests:
  - {package: ./internal/health, run: '^TestRetainedVolumesShowALoss$'}
- rule: 22
  description: a snapshot Job forgets the damage that an earlier Job has found
  file: internal/data/snapshots/damage.go
  old: 'j.damaged[record.MemberID] = record.Damage'
  new: '_ = record'
  tests:
  - {package: ./internal/data/snapshots, run: '^TestDamageIsReportedAgain$'}
- rule: 22
  description: a snapshot Job forgets the damage of a member that is down
  file: internal/data/snapshots/save.go
  old: 'if len(failures) == 0 {'
  new: 'if true {'
  tests:
  - {package: ./internal/data/snapshots, run: '^TestDamageIsReportedAgain$'}
- rule: 22
  description: a copy ends the damage that a snapshot Job has found
  file: pkg/model/verification.go
  old: 'since = claim.DataSince'
  new: '_ = claim'
  tests:
  - {package: ./internal/health, run: '^TestRecordedFacts$'}
- rule: 24
  description: a given password goes to every cluster
  file: internal/inspect/live/password.go
  old: 'l.o.IsUserFor == nil ||'
  new: 'true ||'
  tests:
  - {package: ./internal/inspect/live, run: '^TestGivenPasswordIsOnlyForNamedClusters$'}
- rule: 24
  description: a given password goes to a name in any namespace
  file: internal/cli/reading/liveuser.go
  old: 'c.Key.Namespace == o.InNamespace && '
  new: ''
  tests:
  - {package: ./internal/cli/reading, run: '^TestWhichClusterGetsThePassword$'}
- rule: 22
  description: a Job saves the data of a member that differs
  file: internal/data/snapshots/save.go
  old: 'return differs'
  new: 'return false'
  tests:
  - {package: ./internal/data/snapshots, run: '^TestDifferingMemberIsSkipped$'}
- rule: 22
  description: the plugin saves the data of a member that differs
  file: internal/data/snapshots/snapshotsource/member.go
  old: 'name == "" && resultOf(c, m) == model.ComparisonDiffers'
  new: 'false'
  tests:
  - {package: ./internal/data/snapshots/snapshotsource, run: '^TestDifferingMemberNeedsName$'}
- rule: 22
  description: disputed snapshots displace the last snapshot from before the dispute
  file: internal/data/snapshots/retention.go
  old: 'marked[kept] = true'
  new: '_ = kept'
  tests:
  - {package: ./internal/data/snapshots, run: '^TestSnapshotsDuringDispute$'}
