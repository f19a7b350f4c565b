# Mutants of the move of one member to a named node or zone. The type mutant in ../table.go describes the fields.
mutants:
- rule: 2
  description: a move takes several members to one place
  file: internal/roll/precondition/destination.go
  old: 'return o.Task && o != m }'
  new: 'return o.Task && o == nil }'
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 7
  description: a move continues although the controller cannot read the nodes
  file: internal/roll/precondition/destination.go
  old: 'move.Unread && !s.Task.Created.IsZero()'
  new: 'move.Unread && s.Task.Finish'
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 12
  description: a move succeeds although the member is elsewhere
  file: internal/roll/precondition/lists.go
  old: 'checkMemberHasMoved,'
  new: ''
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 15
  description: a move begins although the place does not fit
  file: internal/roll/precondition/preflight.go
  old: '{state.CreatesEmptyClaims, checkMemberCanMove},'
  new: ''
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 15
  description: a move puts a quorum on one node
  file: internal/roll/precondition/destination.go
  old: 'move.OnNode > spare && move.MostOnNode <= spare'
  new: 'move.OnNode > spare && move.MostOnNode < spare'
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 15
  description: a move stops the member without checking the new volumes
  file: internal/roll/procedure/replacement/release.go
  old: 'return precondition.ExplainWrongDestination(s, m)'
  new: 'return ""'
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 15
  description: the helper pod of a move runs anywhere
  file: internal/kube/mover/join_place.go
  old: 'worker.RequirePlace(pod, to)'
  new: ''
  tests:
  - {package: ./internal/kube/mover, run: '^TestHelperRunsInDestination$'}
- rule: 15
  description: a move ignores the pod template
  file: internal/safety/destination.go
  old: 'case obstacle != "":'
  new: 'case false:'
  tests:
  - {package: ./internal/kube/placement, run: '^TestReadMove$'}
- rule: 15
  description: a move accepts volumes that the place cannot mount
  file: internal/safety/destination.go
  old: 'case !p.canMountVolumes(node):'
  new: 'case false:'
  tests:
  - {package: ./internal/kube/placement, run: '^TestReadMove$'}
- rule: 15
  description: a move accepts volumes that other zones can mount
  file: internal/safety/destination.go
  old: '!IsInPlace(&all[i], to) && p.canMountVolumes(&all[i])'
  new: '!IsInPlace(&all[i], to) && false'
  tests:
  - {package: ./internal/kube/placement, run: '^TestReadMove$'}
- rule: 15
  description: a move to the only node of a zone accepts a zonal volume
  file: internal/safety/destination.go
  old: 'return to.Node == "" || p.PinnedTo(node)'
  new: 'return true'
  tests:
  - {package: ./internal/kube/placement, run: '^TestReadMove$'}
- rule: 15
  description: a move does not read the new volumes
  file: internal/kube/gather/move.go
  old: 'move.NewVolumes, _ = newVolumesOf(t, name)'
  new: ''
  tests:
  - {package: ./internal/kube/gather, run: '^TestReadMove$'}
- rule: 16
  description: the StatefulSet creates the PVCs of a move
  file: internal/roll/builder/join.go
  old: 'case s.IsMove():'
  new: 'case false:'
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 16
  description: a move ignores the StorageClass
  file: internal/safety/destination.go
  old: 'case lacking >= 0:'
  new: 'case lacking > 0:'
  tests:
  - {package: ./internal/kube/placement, run: '^TestReadMove$'}
- rule: 16
  description: a move ignores where static volumes are available
  file: internal/kube/gather/move.go
  old: 'class.Provisioner == safety.NoProvisioner'
  new: 'false'
  tests:
  - {package: ./internal/kube/gather, run: '^TestReadMove$'}
- rule: 18
  description: a move changes the claim templates
  file: internal/roll/builder/volume_method.go
  old: 's.KeepTemplate = s.KeepTemplate || s.IsMove()'
  new: ''
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 23
  description: a move ignores the requests of the pod
  file: internal/kube/placement/move.go
  old: 'move.IsPlanned && len(fit) > 0 {'
  new: 'false {'
  tests:
  - {package: ./internal/kube/placement, run: '^TestReadMove$'}
- rule: 28
  description: a move has nothing to do although the member is elsewhere
  file: internal/roll/procedure/replacement/each_member.go
  old: '(m.Task && s.Storage.MustMove()) || '
  new: ''
  tests:
  - {package: ./internal/roll, run: '^Test(Repeated)?Move'}
- rule: 28
  description: a move is given to a controller that ignores the place
  file: internal/cli/taskcmd/destination.go
  old: 'c.SchemaVersion < moveSchemaVersion'
  new: 'c.SchemaVersion < v1alpha1.MinSchemaVersion'
  tests:
  - {package: ./internal/cli, run: '^TestMoveNeedsNewController$'}
