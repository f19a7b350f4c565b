# Mutants of restores, ordered by safety rule. The type mutant in ../table.go describes the fields.
mutants:
- rule: 4
  description: a source whose PVC is terminating is stopped
  file: internal/restore/restorecheck/source.go
  old: 'len(m.TerminatingVolumes()) == 0'
  new: 'true'
  tests:
  - {package: ./internal/restore/decide, run: '^TestRestoreRefused$'}
- rule: 4
  description: the kept side of a split removes its members
  file: internal/restore/restorecheck/split.go
  old: 'm.Pod.Hooks.Removing != "" &&'
  new: 'false &&'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 4
  description: members are stopped before a new volume was tried
  file: internal/restore/decide/step_try_sender.go
  old: 'case !w.Ready:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 6
  description: a restore is aborted while volumes are placed
  file: internal/restore/phase.go
  old: 'v1alpha1.DesiredAborted && !v.VolumesRecorded'
  new: 'v1alpha1.DesiredAborted'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 6
  description: a refusal is forgotten with its pod
  file: internal/restore/phase.go
  old: 'case v.Refused != nil:'
  new: 'case v.Refused != nil && v.HasStoppedMembers():'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 7
  description: a restore runs a preStop hook that cannot be read
  file: internal/restore/restorecheck/effects.go
  old: 'stop.Hooks.Removing = ""'
  new: 'stop.Hooks.Removing, stop.Hooks.Unknown = "", ""'
  tests:
  - {package: ./internal/restore/decide, run: '^TestGuard$'}
- rule: 7
  description: a member that could not be asked counts as down for a restore
  file: internal/restore/restorecheck/access.go
  old: 'shutOut := l.NotAsked ||'
  new: 'shutOut := false ||'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 7
  description: a backup that could not be read counts as damaged
  file: internal/restore/datasource/copies.go
  old: 'case read.State == v1alpha1.RestoreDataUnknown:'
  new: "case read.State == v1alpha1.RestoreDataUnknown:\n\t\td.State = v1alpha1.RestoreDataLost"
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 7
  description: a volume that is being attached counts as unreadable
  file: internal/restore/decide/step_survey.go
  old: 'if pod.Lost {'
  new: 'if true {'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 7
  description: data that could not be read counts as lost
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), c.Kind == Volume && c.IsUnread(), c.ID'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 7
  description: other data is restored when the confirmed data is unreadable
  file: internal/restore/restorecheck/data_loss.go
  old: 'restore.DataOf(v.Data, v.ConfirmedMember)'
  new: 'restore.DataOf(v.Data, "")'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a cluster that serves is restored
  file: internal/restore/restorecheck/quorum.go
  old: 'case i < 0, v.IsReturn()'
  new: 'case true, v.IsReturn()'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a restore needs no confirmation
  file: internal/restore/decide/phase_preparing.go
  old: 'if !v.Confirmed {'
  new: 'if false {'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a quorum of sound members is restored
  file: internal/restore/restart/quorum.go
  old: 'len(names) < model.Quorum(voters)'
  new: 'len(names) <= model.Quorum(voters)'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a member on a lost node needs no fence
  file: internal/restore/restorecheck/fence.go
  old: 'm.Pod.Lost && !m.Pod.Fenced'
  new: 'false && !m.Pod.Fenced'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a fenced member may answer before a restore
  file: internal/restore/restorecheck/fence.go
  old: '(l.Answers || l.Denied)'
  new: 'l.Denied'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a fenced member may answer during a restore
  file: internal/restore/restorecheck/fence.go
  old: 'slices.Contains(v.Unfenced, m.Name)'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: newer data is passed over
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), c.Kind == Volume && IsUsable(c.RestoreData), c.ID'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a part of damaged data is restored without a word
  file: internal/restore/loss/omission.go
  old: 'case source.Recovery == v1alpha1.RecoveryPartial:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore/decide, run: '^TestDamaged$'}
- rule: 8
  description: newer data is passed over because it is damaged
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), c.Recovery != "", c.ID'
  tests:
  - {package: ./internal/restore/decide, run: '^TestDamaged$'}
- rule: 8
  description: a serving cluster is restored once its data was read
  file: internal/restore/restorecheck/quorum.go
  old: 'len(v.Data) == 0 && mayBeSplit(v)'
  new: 'mayBeSplit(v)'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: the writes of another history are left out unasked
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), c.Side != source.Side, c.ID'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: members of two histories make a quorum
  file: internal/restore/restart/quorum.go
  old: 'source == nil || history.IsSplit(v.Data)'
  new: 'source == nil'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: equal IDs are one history
  file: internal/safety/history/group.go
  old: 'case AreDifferent(a.ClusterID, b.ClusterID), AreDifferent(a.Origin, b.Origin),'
  new: 'case AreDifferent(a.ClusterID, b.ClusterID),'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a later term wins with a shorter log
  file: internal/safety/history/group.go
  old: 'case a.Term > b.Term:'
  new: 'case false:'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: the named side of a split loses its last write
  file: internal/restore/datasource/choose.go
  old: 'history.HaveServedTogether(named, d)'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: data with alarm CORRUPT is sound
  file: internal/safety/history/alarms.go
  old: 'slices.Contains(raised, "CORRUPT")'
  new: 'slices.Contains(raised, "")'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a learner is restored before a voter
  file: internal/safety/history/compare.go
  old: 'preferUnset(a.Learner, b.Learner)'
  new: '0'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: keys of the v2 API are dropped unasked
  file: internal/restore/loss/omission.go
  old: 'if restore.IsTrue(d.V2Keys) &&'
  new: 'if false &&'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a named member supersedes a newer backup unasked
  file: internal/restore/datasource/copies.go
  old: 'if v.Store || v.Backup != nil {'
  new: 'if v.Backup != nil {'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: another cluster's backup replaces data
  file: internal/restore/restorecheck/backup.go
  old: '!v.IsFresh():'
  new: 'false:'
  tests:
  - {package: ./internal/restore/decide, run: '^TestBackupOf$'}
- rule: 8
  description: older data is restored than was confirmed
  file: internal/restore/restorecheck/data_loss.go
  old: 'history.MaxRevision(source) < v.ConfirmedRevision'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: data is restored that was read before the members ran again
  file: internal/restore/restorecheck/fence.go
  old: 'isServing || isSurveyFinal'
  new: 'isServing && isSurveyFinal'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a pod that was deleted by force counts as stopped
  file: internal/restore/restorecheck/fence.go
  old: 'node := m.UnfencedDisk'
  new: 'node := ""'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a removed member counts for a quorum
  file: internal/safety/history/group.go
  old: 'listed := !isTrue(d.Removed) &&'
  new: 'listed :='
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 8
  description: a backup replaces writes that came after the survey
  file: internal/restore/loss/omission.go
  old: 'case v.NewestAtRebuild > 0 &&'
  new: 'case false &&'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 11
  description: a restore trusts its record of the suspension
  file: internal/restore/decide/next.go
  old: "if v.SuspensionLost {\n\t\treturn *workload"
  new: "if false {\n\t\treturn *workload"
  tests:
  - {package: ./internal/task/executor, run: '^TestAnnotationsReplacedInRestore$'}
- rule: 11
  description: an empty member is started beside a quorum
  file: internal/restore/restart/quorum.go
  old: '(!startsEmpty &&'
  new: '((!startsEmpty || true) &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 11
  description: the survivor stops with the empty members
  file: internal/restore/decide/step_stop_members.go
  old: 'emptyRuns = true'
  new: 'emptyRuns = false'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 11
  description: a failed restore starts the empty side
  file: internal/restore/decide/step_start_members.go
  old: 'restart.ExplainStayingStopped(v) != "":'
  new: 'restart.ExplainStayingStopped(v) != "" && false:'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 11
  description: a forced restore starts a member on its old volume
  file: internal/restore/decide/forced_abort.go
  old: 'mayStart && m.Pod.Held'
  new: 'mayStart'
  tests:
  - {package: ./internal/task/executor, run: '^TestForcedRestoreCannotHold$'}
- rule: 11
  description: a restore creates a blocked pod for a member without its data
  file: internal/restore/decide/step_create_blocked_pods.go
  old: '!m.Pod.Exists && hasDataToStartWith(v, m)'
  new: '!m.Pod.Exists'
  tests:
  - {package: ./internal/restore/decide, run: '^TestBlockedPodsAreCreated$'}
- rule: 11
  description: restored data of two clusters is recorded
  file: internal/restore/restorecheck/preconditions.go
  old: 'checkNewDataAgrees, '
  new: ''
  tests:
  - {package: ./internal/restore/decide, run: '^TestPodsMakeTwoClusters$'}
- rule: 11
  description: a restore that gives up forgets to suspend etcd-druid again
  file: internal/restore/decide/forced_abort.go
  old: 'all = append(all, placing...)'
  new: 'all = placing'
  tests:
  - {package: ./internal/restore/decide, run: '^TestForcedAbortSuspendsDruidFirst$'}
- rule: 12
  description: an open port counts as a helper pod's result
  file: internal/kube/worker/probes.go
  old: 'Probe{HTTPGet: get,'
  new: 'Probe{ProbeHandler: connectTo(get.Port.IntVal),'
  tests:
  - {package: ./internal/kube/worker, run: '^TestOnlyTheAgentStatesReadiness$'}
- rule: 13
  description: a task waits for a helper pod whose agent is too old to become ready
  file: internal/kube/worker/version.go
  old: '>= helperpod.MinVersion'
  new: '>= helperpod.MinVersion-2'
  tests:
  - {package: ./internal/kube/worker, run: '^TestOldAgentImage$'}
- rule: 12
  description: a restore passes its point of no return without the helper pod's report
  file: internal/restore/decide/phase_rebuilding.go
  old: 'case !hasBuiltData(sender.Maker):'
  new: 'case !sender.Maker.Ready:'
  tests:
  - {package: ./internal/restore/decide, run: '^TestReadySenderWithoutReport$'}
- rule: 12
  description: a restore stops the members before a helper pod has reported an external source
  file: internal/restore/decide/step_try_sender.go
  old: 'case !hasBuiltData(sender.Maker):'
  new: 'case !sender.Maker.Ready:'
  tests:
  - {package: ./internal/restore/decide, run: '^TestReadySenderWithoutReport$'}
- rule: 12
  description: a restore waits for a helper pod's report that cannot be read
  file: internal/restore/restorepods/worker_report.go
  old: 'w.Failures > 0 && !w.Made.Source'
  new: 'w.Failures > 0 && false'
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestUnreadableReport$'}
- rule: 12
  description: a restored member may be of another cluster
  file: internal/restore/decide/phase_verifying.go
  old: 'l.ClusterID != string(made.ClusterID)'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 12
  description: a restored member may lack the raised revision
  file: internal/restore/decide/phase_verifying.go
  old: 'l.Revision < made.Revision'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 12
  description: a restored cluster need not accept a write
  file: internal/restore/decide/phase_verifying.go
  old: 'case !v.Written:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 12
  description: a member that denies its status counts as verified
  file: internal/restore/decide/phase_verifying.go
  old: 'l := v.Live[m.Name]; !l.Answers {'
  new: 'l := v.Live[m.Name]; false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 12
  description: a start succeeds without comparing the members
  file: internal/restore/decide/phase_restarting.go
  old: ', compareMembers(v))'
  new: ')'
  tests:
  - {package: ./internal/task/executor, run: '^TestStartIsChecked$'}
- rule: 12
  description: a start succeeds although nothing has compared the members
  file: internal/restore/decide/step_check_old_data.go
  old: 'v.MutualCheck.Skipped != "" &&'
  new: 'false &&'
  tests:
  - {package: ./internal/restore/decide, run: '^TestStartedMembersAreCompared$'}
- rule: 13
  description: a member that denies the controller is stopped
  file: internal/restore/restorecheck/access.go
  old: 'l.Denied && !l.LoginNeedsQuorum'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestTriedBeforeTheStop$'}
- rule: 13
  description: members are stopped although a pod holds a claim
  file: internal/restore/restorecheck/preconditions.go
  old: 'List{checkClaimsReplaceable}'
  new: 'List{}'
  tests:
  - {package: ./internal/restore/decide, run: '^TestTriedBeforeTheStop$'}
- rule: 13
  description: members are stopped before zones and transfer are tried
  file: internal/restore/decide/step_try_transfer.go
  old: 'v.Tried || len(v.Members) == 1'
  new: 'true'
  tests:
  - {package: ./internal/restore/decide, run: '^TestTriedBeforeTheStop$'}
- rule: 13
  description: restored data has no known directory, and the members are stopped
  file: internal/restore/restorecheck/preconditions.go
  old: "\t\tcheckDirectoriesKnown,\n"
  new: ''
  tests:
  - {package: ./internal/restore/decide, run: '^TestDirectoriesUnknown$'}
- rule: 14
  description: a failed restore keeps etcd-druid suspended
  file: internal/restore/decide/next.go
  old: 'd.Kind == decision.KindRefuse && v.Begun {'
  new: 'd.Kind == decision.KindRefuse && v.Begun && !v.VolumesRecorded {'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreIsProven$'}
- rule: 14
  description: a denied pod keeps an aborted restore from ending
  file: internal/restore/decide/step_create_blocked_pods.go
  old: '(isEnding && hasTriedEnough)'
  new: '(isEnding && hasTriedEnough && false)'
  tests:
  - {package: ./internal/restore/decide, run: '^TestAbortNamesBlockedPod$'}
- rule: 14
  description: a restore waits for the members of a hibernated cluster
  file: internal/restore/view.go
  old: 'return v.Hibernated || (v.Set.Replicas == 0 && !v.Set.Gated)'
  new: 'return false'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreHibernated$'}
- rule: 15
  description: a restore stops members that no node fits
  file: internal/restore/restorecheck/effects.go
  old: 'NoNode: m.Restart.NoNodeForNew, '
  new: ''
  tests:
  - {package: ./internal/restore/decide, run: '^TestGates'}
- rule: 17
  description: a volume that could not be read counts as empty
  file: internal/restore/member.go
  old: '== nil && found.Blank'
  new: '== nil && !found.Sound'
  tests:
  - {package: ./internal/task/executor, run: '^TestEmptyVolumesOfRestore$'}
- rule: 20
  description: a restore takes its size from the claims
  file: internal/restore/newcluster/size.go
  old: 'd != nil && v.NewestAtRebuild == 0'
  new: 'false'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 20
  description: a snapshot's voters do not come back
  file: internal/restore/newcluster/size.go
  old: 'max(size, countSnapshotVoters(v))'
  new: 'size'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 20
  description: another cluster's snapshot is restored
  file: internal/restore/restorecheck/source.go
  old: 'identity == v1alpha1.IdentityOther'
  new: 'identity == ""'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 20
  description: a restore has other voters than were confirmed
  file: internal/restore/restorecheck/new_cluster.go
  old: 'if v.Asked &&'
  new: 'if false &&'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 21
  description: claims above the replicas are not read
  file: internal/restore/restorepods/members.go
  old: 'if !late &&'
  new: 'if late &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 21
  description: one survivor proves that nothing is lost
  file: internal/restore/loss/proof.go
  old: 'return read >= quorum'
  new: 'return read > 0'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 21
  description: every entry of a WAL counts as a write
  file: internal/restore/datasource/copies.go
  old: 'revision > 0 && source.Term != 1'
  new: 'revision < 0 && source.Term != 1'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 21
  description: published writes are lost unasked
  file: internal/restore/loss/omission.go
  old: 'case highest == 0 || v.Published <= highest:'
  new: 'case highest >= 0:'
  tests:
  - {package: ./internal/restore/decide, run: '^Test'}
- rule: 21
  description: a log that has overwritten committed entries counts as their continuation
  file: internal/safety/history/group.go
  old: ', hasOverwritten(a, b)'
  new: ''
  tests:
  - {package: ./internal/restore/decide, run: '^TestHistories$'}
- rule: 22
  description: a restore spreads values that another survivor contradicts
  file: internal/restore/loss/omission.go
  old: 'agree < model.Quorum(len(source.Voters))'
  new: 'agree < 0*model.Quorum(len(source.Voters))'
  tests:
  - {package: ./internal/restore/decide, run: '^TestPassedOver$'}
- rule: 23
  description: a restore does not try the next pods
  file: internal/restore/restorecheck/effects.go
  old: 'Pod: m.Restart.Next, '
  new: ''
  tests:
  - {package: ./internal/restore/decide, run: '^TestNextPodsAreTried$'}
- rule: 26
  description: a restore keeps waiting for a stuck pod after the template was corrected
  file: internal/restore/decide/step_replace_outdated_pods.go
  old: 'needsCurrentTemplate(v, m) && !v.Live[m.Name].Ready'
  new: 'false && !v.Live[m.Name].Ready'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreAdviceEndsTask$'}
- rule: 21
  description: a stopped cluster forgets its retained volumes
  file: internal/inspect/source/archives.go
  old: '(!isReserved && s.attributeByTemplate(&a))'
  new: '(!isReserved && false)'
  tests:
  - {package: ./internal/cli, run: '^TestRetainedVolumesAreListed$'}
- rule: 4
  description: a volume that is reserved for a future PVC counts as retained
  file: internal/inspect/source/archives.go
  old: '"Available" && !wasRead'
  new: '"Available" && false'
  tests:
  - {package: ./internal/cli, run: '^TestRetainedVolumesAreListed$'}
- rule: 17
  description: a retained volume keeps its former PVC after it was reused
  file: internal/safety/former_claim.go
  old: ' || f.Temporary != claim'
  new: ''
  tests:
  - {package: ./internal/cli, run: '^TestRetainedVolumesAreListed$'}
- rule: 17
  description: a retained volume counts as recorded after it was read
  file: internal/inspect/source/archives.go
  old: 'a.Recorded = recorded ||'
  new: 'a.Recorded = recorded || wasRead ||'
  tests:
  - {package: ./internal/cli, run: '^TestRetainedVolumesAreNeverPruned$'}
- rule: 17
  description: a retained volume that an earlier release has read is pruned with its namespace
  file: internal/safety/data.go
  old: 'ArchiveNotVerified && a.Task == "" {'
  new: 'ArchiveNotVerified && a.Task == "" && !h.Gone {'
  tests:
  - {package: ./internal/cli, run: '^TestRetainedVolumesAreNeverPruned$'}
- rule: 20
  description: a retained volume that was read is restored into another cluster
  file: internal/restore/restorepods/archived_volume.go
  old: 'former.Cluster != "" && former.Cluster != key.Name'
  new: 'former.Cluster != "" && false'
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestRetainedVolumeOfOtherCluster$'}
- rule: 21
  description: nothing is said to be lost although a retained volume is unread
  file: internal/restore/statement/statement.go
  old: 'isComplete && len(all) == 0'
  new: 'isComplete'
  tests:
  - {package: ./internal/task/executor, run: '^TestUnseenArchivesNeedConsent$'}
- rule: 21
  description: an unwritten member is a reason to accept a loss
  file: internal/safety/history/contains.go
  old: 'return HasNoWrites(d)'
  new: 'return false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestMembersWithoutWrites$'}
- rule: 21
  description: a member counts as unwritten although its WAL has a write
  file: internal/safety/history/member_data.go
  old: 'IsUsable(d) && MaxRevision(d) == 1'
  new: 'IsUsable(d) && d.Revision == 1'
  tests:
  - {package: ./internal/restore/decide, run: '^TestMembersWithoutWrites$'}
- rule: 21
  description: a member counts as unwritten although its WAL is unread
  file: internal/safety/history/member_data.go
  old: '!IsFromLiveStatus(d) || d.DataPath != ""'
  new: 'true || d.DataPath != ""'
  tests:
  - {package: ./internal/restore/decide, run: '^TestMembersWithoutWrites$'}
- rule: 21
  description: the separate writes of a side that started empty are not counted
  file: internal/restore/loss/count.go
  old: 'return c.Revision - 1'
  new: 'return 0'
  tests:
  - {package: ./internal/restore/decide, run: '^TestLossOfOtherSide$'}
- rule: 21
  description: the separate writes include those of a common snapshot
  file: internal/restore/loss/count.go
  old: 'return history.HasEntryForEachRevision(d) && ('
  new: 'return ('
  tests:
  - {package: ./internal/restore/decide, run: '^TestLossOfOtherSide$'}
- rule: 21
  description: an archive proves no loss although its member continued on a copy
  file: internal/restore/loss/proof.go
  old: 'restore.IsTrue(a.Final) && '
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithArchives$'}
- rule: 14
  description: a restore waits without end for a pod that fails after its request
  file: internal/restore/decide/step_replace_makers.go
  old: 'restore.Build && w.Failures > 0'
  new: 'restore.Build && w.Failures > 99'
  tests:
  - {package: ./internal/restore/decide, run: '^TestMakersStay$'}
- rule: 21
  description: a survey is reused although the StatefulSet has changed
  file: internal/restore/idle.go
  old: ' && v.IdleAtSurvey == v.IdleChecksum()'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestSurveyIsReused$'}
- rule: 21
  description: a survey is reused although a pod still existed
  file: internal/restore/idle.go
  old: '|| hasPod ||'
  new: '|| (false && hasPod) ||'
  tests:
  - {package: ./internal/task/executor, run: '^TestSurveyIsReused$'}
- rule: 21
  description: an older copy of the data counts as unknown
  file: internal/safety/history/contains.go
  old: 'return hasLogOf(source, c) || '
  new: 'return '
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: an equal copy of the data counts as unknown
  file: internal/safety/history/contains.go
  old: ' || hasKeysOf(source, c)'
  new: ''
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: a copy of an unknown history is ranked by its revision
  file: internal/safety/history/contains.go
  old: 'return hasLogOf(source, c) || '
  new: 'return c.Revision <= source.Revision || '
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 17
  description: a refused restore leaves its work volumes
  file: internal/restore/restorepods/clean_up.go
  old: '== roleVolume && !r.isPastReturn():'
  new: '== roleVolume && !r.isPastReturn() && false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 17
  description: a restore deletes its new volumes after the point of no return
  file: internal/restore/restorepods/clean_up.go
  old: 'len(m.Claims) > 0'
  new: 'false'
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestWorkVolumeOfRetainingClass$'}
- rule: 8
  description: a snapshot replaces a split cluster that serves
  file: internal/restore/datasource/split.go
  old: 'v.HasAnyServed()'
  new: 'false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestSplitRefused$'}
- rule: 8
  description: a restore chooses the side of a split
  file: internal/restore/datasource/split.go
  old: 'return v.Request.Source == v1alpha1.RestoreFromSurvivor || '
  new: 'return '
  tests:
  - {package: ./internal/restore/decide, run: '^TestSplitRefused$'}
- rule: 21
  description: naming an archive chooses no side of a split
  file: internal/restore/datasource/split.go
  old: ' || v.Request.Source == v1alpha1.RestoreFromArchive {'
  new: ' {'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: a restore overlooks a newer archive
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), c.Record != nil && !c.IsUnread(), c.ID'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithArchives$'}
- rule: 21
  description: a restore forgets an archive that its own pod is reading
  file: internal/safety/archives.go
  old: ' || a.State == model.ArchiveInUse'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestArchivesAreReadWithMembers$'}
- rule: 17
  description: a work volume is advised as a source
  file: internal/safety/archives.go
  old: 'hasNoData := IsWorkVolume(a) || '
  new: 'hasNoData := '
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: an archive is skipped because its member was replaced
  file: internal/safety/archives.go
  old: 'case hasSuccessor && s.Volumes[last.Successor] == nil:'
  new: 'case a.NewMemberID != "", hasSuccessor && s.Volumes[last.Successor] == nil:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: an archive is skipped because its cluster was restored
  file: internal/safety/archives.go
  old: 'case hasSuccessor && s.Volumes[last.Successor] == nil:'
  new: 'case a.RestoredClusterID != "", hasSuccessor && s.Volumes[last.Successor] == nil:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: an archive is skipped although its successor is damaged
  file: internal/safety/archives.go
  old: '(history.IsUsable(d) && d.Revision > 1)'
  new: 'd.Revision > 1'
  tests:
  - {package: ./internal/safety, run: '^TestArchivesToRead$'}
- rule: 21
  description: an archive is skipped although its successor has an earlier revision
  file: internal/safety/history/contains.go
  old: 'return isNamed && !mayBeAhead(c, source)'
  new: 'return isNamed'
  tests:
  - {package: ./internal/safety, run: '^TestArchivesToRead$'}
- rule: 21
  description: an archive is skipped although its successor has another cluster ID
  file: internal/safety/history/proof_records.go
  old: ' && !wasErased && !AreSeparate(source, c)'
  new: ' && !wasErased'
  tests:
  - {package: ./internal/safety, run: '^TestArchivesToRead$'}
- rule: 21
  description: an archive that is ahead of the source needs no consent
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), c.Record != nil && c.Revision > source.Revision, c.ID'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: no archive is ahead of a member whose revision is unknown
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), source.IsRunning() && source.Revision == 0, c.ID'
  tests:
  - {package: ./internal/restore/decide, run: '^TestWhenAnArchiveNeedsConsent$'}
- rule: 4
  description: a restore overwrites a volume that existed before the task
  file: internal/restore/rebuild/check.go
  old: 'isOwn || checkUnused(p.New, paths) == nil'
  new: 'isOwn || true'
  tests:
  - {package: ./internal/restore/rebuild, run: '^TestUsedVolumeIsNotOverwritten$'}
- rule: 21
  description: naming a member waives the consent for an archive
  file: internal/restore/choice/choose.go
  old: 'return !counts(v, o.Copy)'
  new: 'return !counts(v, o.Copy) || v.Request.Member != ""'
  tests:
  - {package: ./internal/restore/decide, run: '^TestChoices$'}
- rule: 21
  description: the PVCs of a renamed template do not count
  file: internal/restore/datasource/copies.go
  old: ' && !v.IsNewCluster(); i++'
  new: ' && false; i++'
  tests:
  - {package: ./internal/restore/decide, run: '^TestChoices$'}
- rule: 21
  description: a task that is created with its confirmation needs no consent
  file: internal/restore/view.go
  old: '(v.Asked && v.Confirmed)'
  new: 'v.Confirmed'
  tests:
  - {package: ./internal/restore/decide, run: '^TestWhenAnArchiveNeedsConsent$'}
- rule: 21
  description: any empty cluster counts as the target of --into
  file: internal/restore/view.go
  old: 'IsTrue(v.Request.NewCluster) && v.IsFresh()'
  new: 'v.IsFresh()'
  tests:
  - {package: ./internal/restore/decide, run: '^TestWhenAnArchiveNeedsConsent$'}
- rule: 21
  description: a cluster that had data counts as the target of --into
  file: internal/restore/view.go
  old: 'IsTrue(v.Request.NewCluster) && v.IsFresh()'
  new: 'IsTrue(v.Request.NewCluster)'
  tests:
  - {package: ./internal/restore/decide, run: '^TestWhenAnArchiveNeedsConsent$'}
- rule: 21
  description: a loss is offered before the snapshot was read
  file: internal/restore/choice/choose.go
  old: 'if !datasource.IsRead(v) {'
  new: 'if false {'
  tests:
  - {package: ./internal/restore/decide, run: '^TestWhenAnArchiveNeedsConsent$'}
- rule: 21
  description: a loss is offered before the archives were read
  file: internal/restore/choice/list.go
  old: '!v.IsSurveyed() ||'
  new: 'len(v.Data) == 0 ||'
  tests:
  - {package: ./internal/restore/decide, run: '^TestNoChoicesBeforeArchivesAreRead$'}
- rule: 21
  description: a common ancestor counts as one history
  file: internal/safety/history/proof_contents.go
  old: 'return isEqual && revision == c.Revision'
  new: 'return isEqual && revision > 0'
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: copies with different checksums count as one history
  file: internal/safety/history/copy.go
  old: 'return haveForked ||'
  new: 'return (haveForked && false) ||'
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: an archive with a longer log is not named
  file: internal/safety/history/proof_contents.go
  old: 'return wanted.Index > 0 && wanted.Index <= source.Index && slices.ContainsFunc(ours, isProof)'
  new: 'return wanted.Index > 0 && slices.ContainsFunc(ours, func(e Entry) bool { return isProof(e) || (slices.Contains(theirs, e) && e.Term == wanted.Term) })'
  tests:
  - {package: ./internal/safety/history, run: '^TestContains$'}
- rule: 21
  description: a row lacks the flag that its command needs
  file: internal/restore/choice/list.go
  old: ', command.With("--allow-data-loss")'
  new: ', command'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModel$'}
- rule: 21
  description: a row that accepts a loss comes first
  file: internal/restore/choice/list.go
  old: 'Concat(free, costly, unread)'
  new: 'Concat(costly, free, unread)'
  tests:
  - {package: ./internal/restore/decide, run: '^TestChoices$'}
- rule: 21
  description: one of several histories is recommended
  file: internal/restore/choice/list.go
  old: 'len(listed) == 1 && HasMemberData(v)'
  new: 'HasMemberData(v)'
  tests:
  - {package: ./internal/restore/decide, run: '^TestChoices$'}
- rule: 21
  description: an archive is recommended although no member has data
  file: internal/restore/choice/list.go
  old: 'len(listed) == 1 && HasMemberData(v)'
  new: 'len(listed) == 1'
  tests:
  - {package: ./internal/restore/decide, run: '^TestChoices$'}
- rule: 21
  description: a return to the data before a restore has an unknown loss
  file: internal/restore/loss/count.go
  old: 'return max(0, history.CountWritesSinceCompaction'
  new: 'return min(0, history.CountWritesSinceCompaction'
  tests:
  - {package: ./internal/restore/decide, run: '^TestReturnBeforeRestoreLosesWrites$'}
- rule: 21
  description: an unread archive needs no consent
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), c.Record != nil && c.IsUnread(), c.ID'
  tests:
  - {package: ./internal/restore/decide, run: '^TestChoices$'}
- rule: 21
  description: an archive of a lower revision needs no consent
  file: internal/safety/history/contains.go
  old: '	case c.IsBlank(), c.ID'
  new: '	case c.IsBlank(), c.Record != nil && !c.IsUnread() && c.Revision <= source.Revision, c.ID'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: an archive needs no consent for a start with the own data
  file: internal/restore/choice/choose.go
  old: 'return !counts(v, o.Copy)'
  new: 'return !counts(v, o.Copy) || (onlyStarts && o.Writes == 0)'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: equal terms prove one history
  file: internal/safety/history/entries.go
  old: 'case theirs[i] != e:'
  new: 'case false:'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: a request of an earlier term proves one history
  file: internal/safety/history/entries.go
  old: 'case e.Term == min(ours[len(ours)-1].Term, theirs[len(theirs)-1].Term):'
  new: 'default:'
  tests:
  - {package: ./internal/safety/history, run: '^TestCompareLogsAndKeys$'}
- rule: 21
  description: different keys are no split although the logs cannot be compared
  file: internal/safety/history/entries.go
  old: 'return !isCorrupt && revision > 1'
  new: 'return false && !isCorrupt && revision > 1'
  tests:
  - {package: ./internal/safety/history, run: '^TestCompareLogsAndKeys$'}
- rule: 21
  description: members start although a damaged member has forked
  file: internal/restore/restart/quorum.go
  old: 'history.MaxRevision(d) > 1 &&'
  new: 'false &&'
  tests:
  - {package: ./internal/restore/decide, run: '^TestDamagedMemberHasForked$'}
- rule: 21
  description: a quorum that has started empty starts beside older data that is unread
  file: internal/restore/restart/quorum.go
  old: 'return isOlder &&'
  new: 'return false && isOlder &&'
  tests:
  - {package: ./internal/restore/decide, run: '^TestNewQuorumDoesNotStartBesideUnreadData$'}
- rule: 21
  description: nothing is said to be lost beside a voter that was not compared
  file: internal/restore/loss/proof.go
  old: 'hasData && !agree'
  new: 'hasData && !agree && false'
  tests:
  - {package: ./internal/restore/decide, run: '^TestStartComparesLogs$'}
- rule: 21
  description: a roll records no descent
  file: internal/task/executor/loop_continuation.go
  old: '(serves || isOriginal)'
  new: '(serves && isOriginal)'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: a restore records no descent
  file: internal/task/executor/loop_continuation.go
  old: 'isIntact && r.Made != nil'
  new: '!isIntact && r.Made != nil'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: a member that does not serve continues an archive
  file: internal/task/executor/loop_continuation.go
  old: 'm.Live.Value.Serves && '
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestContinuingVolumes$'}
- rule: 21
  description: a volume that stays in use is marked as continued
  file: internal/task/executor/loop_continuation.go
  old: '!(isReplaced && p.isVerified(record))'
  new: '!(isReplaced || p.isVerified(record))'
  tests:
  - {package: ./internal/task/executor, run: '^TestContinuingVolumes$'}
- rule: 21
  description: a restore does not mark the archives that the user has given up
  file: internal/task/executor/loop_continuation.go
  old: 'c.Record != nil && slices.Contains'
  new: 'false && slices.Contains'
  tests:
  - {package: ./internal/task/executor, run: '^TestConsentIsAskedOnce$'}
- rule: 21
  description: an erased volume descends from an archive
  file: internal/safety/history/proof_records.go
  old: ' && !wasErased &&'
  new: ' && (!wasErased || true) &&'
  tests:
  - {package: ./internal/safety, run: '^TestDescent$'}
- rule: 21
  description: any volume of the same cluster ID descends from an archive
  file: internal/safety/history/proof_records.go
  old: 'slices.Contains(by.Volumes, source.Volume) && '
  new: ''
  tests:
  - {package: ./internal/safety, run: '^TestDescent$'}
- rule: 21
  description: older data of a restored cluster descends from that cluster's archive
  file: internal/safety/history/proof_records.go
  old: 'AreDifferent(c.ClusterID, source.ClusterID)'
  new: 'true'
  tests:
  - {package: ./internal/safety, run: '^TestDescent$'}
- rule: 21
  description: any archive beyond the limit counts as continued
  file: internal/task/executor/restore_archives.go
  old: 'survey.Continues(&record)'
  new: '(true || survey.Continues(&record))'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithManyArchives$'}
- rule: 21
  description: descent leads through an erased volume
  file: internal/safety/descent.go
  old: ' && !hasStartedAgain)'
  new: ' && (true || !hasStartedAgain))'
  tests:
  - {package: ./internal/safety, run: '^TestDescent$'}
- rule: 21
  description: a recreated volume continues an archive
  file: internal/safety/descent.go
  old: 'uids[name] != c.Volumes[name]'
  new: 'uids[name] == ""'
  tests:
  - {package: ./internal/safety, run: '^TestContinuedAnnotation$'}
- rule: 21
  description: a VolumeSnapshot hides the snapshot of another volume
  file: internal/safety/archives.go
  old: 'o.Successor == a.Successor && '
  new: ''
  tests:
  - {package: ./internal/safety, run: '^TestEarlierSnapshotIsListed$'}
- rule: 21
  description: archives that were not listed need no consent
  file: internal/restore/datasource/copies.go
  old: 'if v.ArchivesUnlisted != "" {'
  new: 'if false {'
  tests:
  - {package: ./internal/task/executor, run: '^TestUnseenArchivesNeedConsent$'}
- rule: 21
  description: an empty archive keeps its place
  file: internal/task/executor/restore_archives.go
  old: ' && !e.dropEmptyArchive()'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithManyArchives$'}
- rule: 21
  description: the list drops a member whose WAL was not read
  file: internal/restore/choice/order.go
  old: '(a.IsRunning() || !isWALUnread)'
  new: '(true || !isWALUnread)'
  tests:
  - {package: ./internal/restore/decide, run: '^TestListKeepsUnreadWAL$'}
- rule: 21
  description: a cluster that has started empty is listed before its archives
  file: internal/restore/choice/order.go
  old: ', isEmptyStart(v, o):'
  new: ':'
  tests:
  - {package: ./internal/restore/decide, run: '^TestEmptyStartIsListedLast$'}
- rule: 21
  description: an old archive is listed before a newer snapshot
  file: internal/restore/choice/list.go
  old: 'case needsFlag || isBehindRequest:'
  new: 'case needsFlag || (false && isBehindRequest):'
  tests:
  - {package: ./internal/task/executor, run: '^TestRestoreModelWithPast$'}
- rule: 21
  description: restore --into ignores the archives of a cluster that does not serve
  file: internal/safety/old_cluster.go
  old: 'return "does not serve"'
  new: 'return ""'
  tests:
  - {package: ./internal/task/executor, run: '^TestOldClusterCounts$'}
- rule: 21
  description: restore --into ignores the archives of a cluster that has started empty
  file: internal/safety/old_cluster.go
  old: 'return "has started empty beside older data"'
  new: 'return ""'
  tests:
  - {package: ./internal/task/executor, run: '^TestOldClusterCounts$'}
- rule: 21
  description: restore --into needs no consent for the archives of the old cluster
  file: internal/restore/view.go
  old: 'v.OldCluster != nil && a.Cluster'
  new: 'false && a.Cluster'
  tests:
  - {package: ./internal/restore/decide, run: '^TestWhenAnArchiveNeedsConsent$'}
- rule: 21
  description: restore --into needs no consent for the PVCs of the old cluster
  file: internal/restore/datasource/copies.go
  old: 'v.OldCluster != nil && i <'
  new: 'false && i <'
  tests:
  - {package: ./internal/restore/decide, run: '^TestWhenAnArchiveNeedsConsent$'}
- rule: 21
  description: an archive of an earlier namespace is read without anyClaim
  file: internal/safety/archives.go
  old: 'return !a.Snapshot && namespaceCreated'
  new: 'return false && namespaceCreated'
  tests:
  - {package: ./internal/restore/restorepods, run: '^TestVolumeOfEarlierNamespace$'}
- rule: 21
  description: an archive of an earlier namespace is skipped
  file: internal/task/executor/restore_archives.go
  old: 'if forbidden[a.Name] == "" {'
  new: 'if true {'
  tests:
  - {package: ./internal/task/executor, run: '^TestUnseenArchivesNeedConsent$'}
- rule: 21
  description: members stop although damaged data has a later term than the source
  file: internal/safety/history/open.go
  old: 'return CompareLogs(c.RestoreData, source.RestoreData) <= 0 && ('
  new: 'return ('
  tests:
  - {package: ./internal/restore/decide, run: '^TestDamagedAheadOfRunningMember$'}
- rule: 21
  description: the WAL of a lagging member is read only after the stop
  file: internal/restore/decide/step_survey.go
  old: " || hasLaterDamagedData(v, l)\n\tmayHaveOwnWrites := !l.Serves && (mayHaveUnapplied || hasOtherSurvivor(v, m))"
  new: "\n\tmayHaveOwnWrites := !l.Serves && mayHaveUnapplied"
  tests:
  - {package: ./internal/restore/decide, run: '^TestWALOfLaggingMemberIsReadBeforeTheStop$'}
