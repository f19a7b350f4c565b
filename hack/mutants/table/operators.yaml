# Mutants of the rules for pods without a StatefulSet, ordered by safety rule. The type mutant in ../table.go describes the fields.
mutants:
- rule: 15
  description: the pod of an unknown owner is taken to return
  file: internal/safety/pod_return.go
  old: 'return PodMayReturn'
  new: 'return PodReturns'
  tests:
  - {package: ./internal/health, run: '^TestDrainNeedsPodToReturn$'}
- rule: 15
  description: etcd-operator is taken to recreate pods
  file: internal/safety/pod_return.go
  old: 'return PodStaysAway // That'
  new: 'return PodReturns // That'
  tests:
  - {package: ./internal/health, run: '^TestDrainNeedsPodToReturn$'}
- rule: 15
  description: a pod without an owner may return
  file: internal/safety/pod_return.go
  old: 'case hasNoOwner, c.NoSet'
  new: 'case hasNoOwner && false, c.NoSet'
  tests:
  - {package: ./internal/health, run: '^TestDrainNeedsPodToReturn$'}
- rule: 15
  description: the pod of a deleted StatefulSet is taken to return
  file: internal/safety/pod_return.go
  old: 'c.Unmanaged == "" && !c.NoSet'
  new: 'c.Unmanaged == ""'
  tests:
  - {package: ./internal/safety, run: '^TestPredictPodReturn$'}
- rule: 15
  description: a drain ignores whether the pod returns
  file: internal/health/drain/checks.go
  old: 'c.checkPodReturn, '
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestDrainNeedsPodToReturn$'}
- rule: 15
  description: any value of the annotation declares that a pod returns
  file: internal/inspect/source/pod.go
  old: 'AnnotationPodReturns] == "true"'
  new: 'AnnotationPodReturns] != ""'
  tests:
  - {package: ./internal/cli, run: '^TestDrainOfOwnPods$'}
- rule: 19
  description: a deletion is advised although the pod does not return
  file: internal/health/remedy/pods.go
  old: 'case pd.ForbidDeletion(m) != nil:'
  new: 'case false:'
  tests:
  - {package: ./internal/health, run: '^TestRestartNeedsPodToReturn$'}
- rule: 19
  description: a restart is advised although the pod does not return
  file: internal/health/remedy/pods.go
  old: 'forbidden != nil && m.PodState.Known()'
  new: 'forbidden != nil && false'
  tests:
  - {package: ./internal/health, run: '^TestRestartNeedsPodToReturn$'}
- rule: 19
  description: the deletion of an ended pod is advised under etcd-operator
  file: internal/health/remedy/lost_members.go
  old: 'outcome != safety.PodStaysAway:'
  new: 'true:'
  tests:
  - {package: ./internal/cli, run: '^TestAdviceForEndedPods$'}
- rule: 19
  description: the removal of an evicted member is offered
  file: internal/health/membership/member_list.go
  old: 'if cp.Cluster.HasOperator() && match'
  new: 'if false && match'
  tests:
  - {package: ./internal/health, run: '^TestOperatorMemberOnlyInList$'}
- rule: 27
  description: an EtcdCluster without pods is no cluster
  file: internal/inspect/source/operator.go
  old: 'o.Metadata.Name.OK && s.runsOwnPods(o)'
  new: 'o.Metadata.Name.OK && false'
  tests:
  - {package: ./internal/cli, run: '^TestEtcdOperatorWithoutPods$'}
- rule: 27
  description: a denied list of EtcdClusters ends in no resources
  file: internal/inspect/source/operator_server.go
  old: 'case !s.showsCluster() && c.servesEtcdClusters(ctx):'
  new: 'case false:'
  tests:
  - {package: ./internal/cli, run: '^TestEtcdClustersDenied$'}
- rule: 27
  description: an alarm proves a removal without the member list
  file: internal/health/checks/alarms.go
  old: 'code = finding.AlarmRaised'
  new: 'code = finding.AlarmOfRemovedMember'
  tests:
  - {package: ./internal/health, run: '^TestAlarmOfMemberWithoutID$'}
- rule: 27
  description: an old slow write explains a killed container
  file: internal/health/diagnosis/clues.go
  old: ' || d.isSlownessOfEndedRun(c)'
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestSlowDiskOfKilledContainer$'}
