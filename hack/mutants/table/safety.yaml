# Mutants of the checks that rolls, restores and advice share, ordered by safety rule. The type mutant in ../table.go describes the fields.
mutants:
- rule: 4
  description: a preStop hook may remove the member
  file: internal/safety/stop.go
  old: 'case h.Removing != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 4
  description: a class without a provisioner has a volume for everybody
  file: internal/safety/volume.go
  old: 'case largest < max(v.Kind.Size, 1):'
  new: 'case largest < 1:'
  tests:
  - {package: ./internal/roll, run: '^TestLook$'}
- rule: 4
  description: the archives of a cluster that has started again without data are pruned
  file: internal/safety/data.go
  old: 'case want.revision > h.Revision:'
  new: 'case want.revision > h.Revision+1:'
  tests:
  - {package: ./internal/safety, run: '^TestPruneArchive$'}
- rule: 7
  description: a preStop hook that cannot be read is harmless
  file: internal/safety/stop.go
  old: 'case h.Unknown != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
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
  - {package: ./internal/restore/decide, run: '^TestDirectoriesUnknown$'}
- rule: 10
  description: 3.5.19 persists promotions
  file: internal/safety/versions.go
  old: '"v3.5.0", "v3.5.20"'
  new: '"v3.5.0", "v3.5.19"'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: what is fixed is bad
  file: internal/safety/versions.go
  old: semver.Compare(v, b.before) < 0
  new: semver.Compare(v, b.before) <= 0
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: the first bad version is not
  file: internal/safety/versions.go
  old: semver.Compare(v, b.from) >= 0
  new: semver.Compare(v, b.from) > 0
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: 3.6.3 replays promotions
  file: internal/safety/versions.go
  old: '"v3.6.0", "v3.6.4"'
  new: '"v3.6.0", "v3.6.3"'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 10
  description: 3.5.5 defragments safely
  file: internal/safety/versions.go
  old: 'semver.Compare(v, "v3.5.6") < 0'
  new: 'semver.Compare(v, "v3.5.5") < 0'
  tests:
  - {package: ./internal/roll, run: '^TestPlanGolden$'}
- rule: 15
  description: a member is stopped whose data is off its volume
  file: internal/safety/stop.go
  old: 'case s.Data.Ephemeral != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestGates'}
- rule: 15
  description: an unknown data directory is safe
  file: internal/safety/stop.go
  old: 'case s.Data.Unknown != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestGates'}
- rule: 15
  description: a cordoned node fits
  file: internal/safety/stop_nodes.go
  old: 'if node.Spec.Unschedulable {'
  new: 'if false {'
  tests:
  - {package: ./internal/safety, run: '^TestNodes'}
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
- rule: 17
  description: what a restore left out is pruned with its namespace
  file: internal/safety/data.go
  old: 'case a.NoSuccessor == v1alpha1.ArchiveLeftOut:'
  new: 'case a.NoSuccessor == v1alpha1.ArchiveLeftOut && !h.Gone:'
  tests:
  - {package: ./internal/safety, run: '^TestPruneArchive$'}
- rule: 17
  description: prune follows the records of descent
  file: internal/safety/data.go
  old: 'found || !h.AcceptsDescent {'
  new: 'found {'
  tests:
  - {package: ./internal/safety, run: '^TestDeleteByDescent$'}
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
  old: 'history.AreDifferent(want.clusterID, h.ClusterID)'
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
  - {package: ./internal/inspect/source, run: '^TestArchiveAwaited$'}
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
  description: a majority that started empty outvotes the original data
  file: internal/safety/discard.go
  old: 'case original != "" &&'
  new: 'case original == "nobody" &&'
  tests:
  - {package: ./internal/roll, run: '^TestRepairs$'}
- rule: 23
  description: a member is stopped whose next pod is denied
  file: internal/safety/stop_next.go
  old: 'case p.Denied != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^TestNextPod$'}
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
  - {package: ./internal/roll, run: '^TestNextPod$'}
- rule: 23
  description: '--force-new-cluster is rolled out'
  file: internal/safety/stop_next.go
  old: 'p.ForcesNewCluster && !s.Alone'
  new: 'false'
  tests:
  - {package: ./internal/roll, run: '^TestNextPod$'}
- rule: 26
  description: a waiting task blocks its own repair
  file: internal/safety/repair.go
  old: '|| !isServingWithoutAlarm(c.Member(r.Member))'
  new: '|| isServingWithoutAlarm(c.Member(r.Member))'
  tests:
  - {package: ./internal/safety, run: '^TestRepairEnds$'}
- rule: 26
  description: a restore whose command was killed blocks its repetition
  file: internal/safety/attendance.go
  old: 'now.Sub(at) > abandonedAfter'
  new: 'now.Sub(at) > abandonedAfter*1000'
  tests:
  - {package: ./internal/task/executor, run: '^TestAbandonedRestoreGivesWay$'}
- rule: 26
  description: a restore gives way during its upload
  file: internal/safety/attendance.go
  old: 'now.Sub(at) > abandonedAfter'
  new: 'now.Sub(at) > 0'
  tests:
  - {package: ./internal/task/executor, run: '^TestAbandonedRestoreGivesWay$'}
- rule: 26
  description: a confirmed restore gives way because its command has ended
  file: internal/safety/attendance.go
  old: 'return at, err == nil && !a.Confirmed'
  new: 'return at, err == nil'
  tests:
  - {package: ./internal/task/executor, run: '^TestAbandonedRestoreGivesWay$'}
- rule: 26
  description: a restore that has stopped the members gives way because spec.finish was reset
  file: internal/safety/attendance.go
  old: ' && a.Generation <= 1'
  new: ''
  tests:
  - {package: ./internal/task/executor, run: '^TestAbandonedRestoreGivesWay$'}
- rule: 26
  description: a restore gives way during the upload of an earlier plugin
  file: internal/safety/attendance.go
  old: 'return at, err == nil &&'
  new: 'return at, (err == nil || a.At == "") &&'
  tests:
  - {package: ./internal/task/executor, run: '^TestAbandonedRestoreGivesWay$'}
