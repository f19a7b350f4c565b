---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    etcdmember.github.io/schema-version: "12"
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
  name: etcdmembertasks.druid.gardener.cloud
spec:
  group: druid.gardener.cloud
  names:
    kind: EtcdMemberTask
    listKind: EtcdMemberTaskList
    plural: etcdmembertasks
    shortNames:
    - edmt
    singular: etcdmembertask
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .spec.desired
      name: Desired
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.step
      name: Step
      type: string
    - jsonPath: .status.reason
      name: Reason
      type: string
    - jsonPath: .status.message
      name: Message
      priority: 1
      type: string
    - jsonPath: .status.startedAt
      name: Started
      priority: 1
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: "EtcdMemberTask is one operation on one cluster. A cluster has
          at most one unfinished task: a second one is Rejected.\n\n\tPending ──▶
          Running ◀──▶ Waiting ──▶ Succeeded | Failed | Aborted\n\t   │          ▲
          └─▶ Paused ─┘\n\t   └────────▶ Rejected\n\nThe spec is immutable except
          for spec.desired, spec.finish and spec.force. A task that misses its progress
          deadline gets condition Stalled and does\nnot end, because an end would
          allow another task on a half-changed cluster."
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec is the requested operation. It is immutable except for
              spec.desired, spec.finish and spec.force.
            properties:
              allowDowntime:
                description: |-
                  allowDowntime permits steps that make the cluster unavailable for a while, such as any roll of a single-member
                  cluster. A restore from a file, a PVC or an archive may then stop a cluster that serves. Such a restore also needs allowDataLoss, and
                  expires 5 minutes after asking for finish. If finish is set before the task asks, that time starts with the task's creation.
                type: boolean
              clusterRef:
                description: clusterRef names the cluster, in the task's namespace.
                properties:
                  kind:
                    description: kind is Etcd for a cluster that etcd-druid manages,
                      and StatefulSet for any other.
                    enum:
                    - Etcd
                    - StatefulSet
                    type: string
                  name:
                    description: name is the name of the Etcd or StatefulSet.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - kind
                - name
                type: object
              compareFirst:
                description: |-
                  compareFirst compares the members' data before the first member is stopped, and before each member gives up its data. By default,
                  a task omits most of these comparisons if the database is larger than 128 MiB. A restore ignores this field.
                type: boolean
              config:
                description: config is the operation. Exactly one field must be set,
                  and that field determines the task's type.
                maxProperties: 1
                minProperties: 1
                properties:
                  archive:
                    description: |-
                      archive preserves the members' current data. Mode RetainVolume retains the volumes of stopped members. Mode VolumeSnapshot takes
                      snapshots of the volumes. A task with any other mode is Rejected.
                    properties:
                      mode:
                        description: |-
                          mode is how the data is kept. RetainVolume keeps the old volume. VolumeSnapshot takes a CSI snapshot of the PVC. KeepAside (rename
                          the data directory on the same volume) and Store (copy the data to storeName) are not supported.
                        enum:
                        - RetainVolume
                        - KeepAside
                        - VolumeSnapshot
                        - Store
                        type: string
                      storeName:
                        description: |-
                          storeName is the name of a store that an administrator has defined, never a URL. Required for mode Store, and not
                          allowed otherwise.
                        maxLength: 63
                        minLength: 1
                        type: string
                      volumeSnapshotClassName:
                        description: |-
                          volumeSnapshotClassName is the class of the VolumeSnapshots, for mode VolumeSnapshot. Default: the default class of the
                          Kubernetes cluster.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - mode
                    type: object
                    x-kubernetes-validations:
                    - message: storeName must be set if, and only if, mode is Store
                      rule: has(self.storeName) == (self.mode == 'Store')
                    - message: volumeSnapshotClassName may be set only if mode is
                        VolumeSnapshot
                      rule: '!has(self.volumeSnapshotClassName) || self.mode == ''VolumeSnapshot'''
                  defragment:
                    description: defragment defragments the members' databases. Members
                      are defragmented one at a time, and the leader is last.
                    properties:
                      compactAfter:
                        description: |-
                          compactAfter makes the task compact the cluster before defragmenting. The task takes the revision at its start, waits until that
                          revision has this age, and compacts up to that revision. Clients that still read an older revision then get an error. If the field is
                          absent, the task does not compact.
                        type: string
                        x-kubernetes-validations:
                        - message: compactAfter must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                      disarm:
                        description: disarm makes the task disarm the NOSPACE alarm
                          at the end, and verify that the cluster accepts writes.
                        type: boolean
                      minimumFreePercent:
                        default: 10
                        description: |-
                          minimumFreePercent is the percentage of a database that must be free for the member to be defragmented. A database with less than 4
                          MiB free is skipped, because etcd never fills pages completely. If disarm is set, a database that is too close to the quota is also
                          defragmented, provided that this frees enough space.
                        format: int32
                        maximum: 100
                        minimum: 0
                        type: integer
                    type: object
                  moveLeader:
                    description: moveLeader moves leadership to another voter.
                    properties:
                      to:
                        description: 'to is the name of the new leader. Default: the
                          most caught-up other voter.'
                        maxLength: 63
                        minLength: 1
                        type: string
                    type: object
                  replace:
                    description: |-
                      replace gives a new volume to a member that is corrupt, has lost its volume, or is on a dead node. The other members must have
                      quorum. The task must name exactly one member.
                    properties:
                      allowDataLoss:
                        description: |-
                          allowDataLoss permits replacing a member that may have data which the other members lack. Such a member belongs to another cluster,
                          differs from a majority that started empty, or was down while another member started empty. Its old volume is retained.
                        type: boolean
                      automatic:
                        description: |-
                          automatic is set if the controller has created the task on a standing order. Such a task compares the other voters' data first, and
                          never makes another task give way. Until its point of no return, the task is Rejected if the member serves, the member's PVC differs,
                          or another voter is unhealthy.
                        properties:
                          cause:
                            description: cause is the proof that the member cannot
                              return.
                            enum:
                            - VolumeGone
                            - VolumeEmpty
                            - NodeGone
                            - DataDamaged
                            type: string
                          claimUID:
                            description: claimUID is the UID of the member's data
                              PVC, to which the proof applies. The field is absent
                              if the PVC did not exist.
                            maxLength: 64
                            minLength: 1
                            type: string
                        required:
                        - cause
                        type: object
                      fenced:
                        description: |-
                          fenced is the user's confirmation that the member's etcd is stopped and cannot start again, although the member's node is
                          unreachable.
                        type: boolean
                      soak:
                        description: |-
                          soak is how long the member must be a healthy voter before the task ends. The value must be between 0s and 24h.
                          By default, the task chooses up to 30s.
                        type: string
                        x-kubernetes-validations:
                        - message: soak must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                      toNode:
                        description: toNode is the node on which the member gets its
                          new volume. The volume must be local to that node. By default,
                          the scheduler chooses.
                        maxLength: 253
                        minLength: 1
                        type: string
                      toZone:
                        description: toZone is like toNode, for a value of the nodes'
                          label topology.kubernetes.io/zone. The new volume must be
                          local or zonal.
                        maxLength: 63
                        minLength: 1
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: an automatic replacement cannot set fenced or allowDataLoss
                      rule: '!has(self.automatic) || !(has(self.fenced) || has(self.allowDataLoss))'
                    - message: only one of toNode and toZone may be set
                      rule: '!(has(self.toNode) && has(self.toZone))'
                  restore:
                    description: |-
                      restore restores a cluster that has permanently lost quorum. The source can be a member's data, an archive, a backup or a snapshot
                      file.
                    properties:
                      allowDataLoss:
                        description: allowDataLoss permits a restore although a member
                          or an archive has data that the source may lack.
                        type: boolean
                      archive:
                        description: archive configures how the data of every old
                          member is kept before the restore.
                        properties:
                          mode:
                            description: |-
                              mode is how the data is kept. RetainVolume keeps the old volume. VolumeSnapshot takes a CSI snapshot of the PVC. KeepAside (rename
                              the data directory on the same volume) and Store (copy the data to storeName) are not supported.
                            enum:
                            - RetainVolume
                            - KeepAside
                            - VolumeSnapshot
                            - Store
                            type: string
                          storeName:
                            description: |-
                              storeName is the name of a store that an administrator has defined, never a URL. Required for mode Store, and not
                              allowed otherwise.
                            maxLength: 63
                            minLength: 1
                            type: string
                          volumeSnapshotClassName:
                            description: |-
                              volumeSnapshotClassName is the class of the VolumeSnapshots, for mode VolumeSnapshot. Default: the default class of the
                              Kubernetes cluster.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - mode
                        type: object
                        x-kubernetes-validations:
                        - message: storeName must be set if, and only if, mode is
                            Store
                          rule: has(self.storeName) == (self.mode == 'Store')
                        - message: volumeSnapshotClassName may be set only if mode
                            is VolumeSnapshot
                          rule: '!has(self.volumeSnapshotClassName) || self.mode ==
                            ''VolumeSnapshot'''
                      archiveName:
                        description: |-
                          archiveName is the name of an archived PersistentVolume, as listed in another task's status. The field is required for source
                          Archive, and is not allowed otherwise.
                        maxLength: 253
                        minLength: 1
                        type: string
                      backupOf:
                        description: |-
                          backupOf names another Etcd resource in the task's namespace, whose latest backup is restored. The backup sidecar of that Etcd reads
                          the store, and that Etcd is not changed. The task's cluster must be a StatefulSet that has never had data.
                        maxLength: 253
                        minLength: 1
                        type: string
                      before:
                        description: before restricts the choice to the snapshots
                          whose file names have an earlier time. The path must be
                          a directory.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                      claimName:
                        description: claimName is the PersistentVolumeClaim with the
                          snapshot file, in the namespace of the task.
                        maxLength: 253
                        minLength: 1
                        type: string
                      compareBackup:
                        description: |-
                          compareBackup restores the latest backup in the store instead of a member's data, if the backup is newer than the data of every
                          member.
                        type: boolean
                      fenced:
                        description: fenced lists the members whose etcd is stopped
                          and can't start again. A user confirms this for each member
                          by name.
                        items:
                          maxLength: 63
                          minLength: 1
                          type: string
                        maxItems: 15
                        type: array
                        x-kubernetes-list-type: set
                      image:
                        description: |-
                          image is a container image that contains etcd and etcdutl in the cluster's minor version. Defaults to the image of the pods' etcd
                          container.
                        maxLength: 512
                        minLength: 1
                        type: string
                      member:
                        description: member is the member whose data is restored,
                          for source Survivor. Defaults to the member with the newest
                          data.
                        maxLength: 63
                        minLength: 1
                        type: string
                      newCluster:
                        description: |-
                          newCluster declares that the task fills a new cluster with another cluster's data, as 'restore --into' does. If the members have never
                          had data, archives of an earlier cluster with the same name then need no allowDataLoss.
                        type: boolean
                      oldCluster:
                        description: |-
                          oldCluster names the cluster in the task's namespace that the new cluster's data comes from. Unless the old cluster serves, and has
                          not started empty beside older data, the source is compared with the old cluster's PVCs and archives. The old cluster need not exist.
                        maxLength: 253
                        minLength: 1
                        type: string
                      path:
                        description: |-
                          path is the path of the snapshot file on the PVC. The path can also be a directory with snapshots from 'kubectl etcdmember snapshot
                          --to pvc/NAME'. For a directory, the cluster's newest snapshot is used. DIRECTORY/CLUSTER selects the newest snapshot of the named
                          cluster in the directory. Defaults to the root directory of the PVC.
                        maxLength: 1024
                        minLength: 1
                        type: string
                      readOlderArchives:
                        description: |-
                          readOlderArchives lets the task read archives that are older than the task's namespace, and may belong to an earlier tenant. Setting
                          the field requires the verb anyClaim on etcdmembertasks. Without the field, such archives count as unread.
                        type: boolean
                      rehearse:
                        description: rehearse lets a task with verifyOnly also build
                          a member's data from etcd-druid's backup, and start etcd
                          on that data.
                        type: boolean
                      scheduledClaim:
                        description: |-
                          scheduledClaim declares that the cluster's snapshot CronJob saves to claimName, which the controller checks. A task with verifyOnly then
                          does not require the verb anyClaim.
                        type: boolean
                      source:
                        description: |-
                          source is Survivor (the most advanced remaining member), Archive (an archive of an earlier task), Backup (the latest backup in
                          the store of etcd-druid's sidecar), File (a snapshot file, which the client sends to a pod that the task creates) or Claim (a snapshot
                          file on a PersistentVolumeClaim).
                        enum:
                        - Survivor
                        - Archive
                        - Backup
                        - File
                        - Claim
                        type: string
                      verifyOnly:
                        description: |-
                          verifyOnly ends the task after the backup has been restored to a temporary volume and checked. The cluster is not changed, and can
                          keep serving. The task gives way to any other task. A file or a snapshot on a PVC is always rehearsed.
                        type: boolean
                    required:
                    - archive
                    - source
                    type: object
                    x-kubernetes-validations:
                    - message: archiveName must be set if, and only if, source is
                        Archive
                      rule: has(self.archiveName) == (self.source == 'Archive')
                    - message: member may be set only if source is Survivor
                      rule: '!has(self.member) || self.source == ''Survivor'''
                    - message: compareBackup may be set only if source is Survivor,
                        without a member
                      rule: '!has(self.compareBackup) || (self.source == ''Survivor''
                        && !has(self.member))'
                    - message: verifyOnly may be set only if source is Backup, File
                        or Claim
                      rule: '!has(self.verifyOnly) || self.source in [''Backup'',
                        ''File'', ''Claim'']'
                    - message: rehearse and scheduledClaim may be set only if verifyOnly
                        is true
                      rule: '!(has(self.rehearse) || has(self.scheduledClaim)) ||
                        (has(self.verifyOnly) && self.verifyOnly)'
                    - message: claimName must be set if, and only if, source is Claim
                      rule: has(self.claimName) == (self.source == 'Claim')
                    - message: path may be set only if source is Claim
                      rule: '!has(self.path) || self.source == ''Claim'''
                    - message: before may be set only if source is Claim
                      rule: '!has(self.before) || self.source == ''Claim'''
                    - message: backupOf may be set only if source is Backup
                      rule: '!has(self.backupOf) || self.source == ''Backup'''
                    - message: oldCluster may be set only if newCluster is true
                      rule: '!has(self.oldCluster) || (has(self.newCluster) && self.newCluster)'
                  rollPods:
                    description: |-
                      rollPods replaces the pods that do not have the StatefulSet's newest revision. Pods are replaced one at a time, and the leader is
                      last.
                    properties:
                      soak:
                        description: |-
                          soak is how long each replaced member must be a healthy voter before the task continues. The value must be between 0s and 24h.
                          By default, the task chooses up to 30s for each member.
                        type: string
                        x-kubernetes-validations:
                        - message: soak must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                    type: object
                  rollVolumes:
                    description: rollVolumes changes the members' volumes. Members
                      are changed one at a time, and the leader is last.
                    properties:
                      archive:
                        description: 'archive configures how the old data is kept.
                          Default: mode RetainVolume, which keeps the old volumes.'
                        properties:
                          mode:
                            description: |-
                              mode is how the data is kept. RetainVolume keeps the old volume. VolumeSnapshot takes a CSI snapshot of the PVC. KeepAside (rename
                              the data directory on the same volume) and Store (copy the data to storeName) are not supported.
                            enum:
                            - RetainVolume
                            - KeepAside
                            - VolumeSnapshot
                            - Store
                            type: string
                          storeName:
                            description: |-
                              storeName is the name of a store that an administrator has defined, never a URL. Required for mode Store, and not
                              allowed otherwise.
                            maxLength: 63
                            minLength: 1
                            type: string
                          volumeSnapshotClassName:
                            description: |-
                              volumeSnapshotClassName is the class of the VolumeSnapshots, for mode VolumeSnapshot. Default: the default class of the
                              Kubernetes cluster.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - mode
                        type: object
                        x-kubernetes-validations:
                        - message: storeName must be set if, and only if, mode is
                            Store
                          rule: has(self.storeName) == (self.mode == 'Store')
                        - message: volumeSnapshotClassName may be set only if mode
                            is VolumeSnapshot
                          rule: '!has(self.volumeSnapshotClassName) || self.mode ==
                            ''VolumeSnapshot'''
                      keepTemplate:
                        description: |-
                          keepTemplate changes only the PVCs, and leaves the workload's volume claim templates unchanged. Defaults to true if the templates
                          cannot be changed, or if an earlier task has kept the templates.
                        type: boolean
                      maxDowntime:
                        description: |-
                          maxDowntime limits the predicted downtime of a member whose volume is copied. If the prediction for a member is longer, the task ends
                          before stopping that member. The limit applies only to method Copy, and must be between 1s and 24h. By default there is no limit.
                        type: string
                        x-kubernetes-validations:
                        - message: maxDowntime must be between 1s and 24h
                          rule: duration(self) >= duration('1s') && duration(self)
                            <= duration('24h')
                      method:
                        description: |-
                          method is how a member's data gets onto the new volume. With Copy, the old volume is copied. With Rejoin, the member rejoins the
                          cluster with an empty volume. By default, volumes are expanded in place if possible. Otherwise the task uses Copy, unless a copy
                          might not work and the members can rejoin.
                        enum:
                        - Copy
                        - Rejoin
                        type: string
                      renew:
                        description: |-
                          renew replaces the volumes even if the claim template does not change, for example because the parameters of the
                          storage class have changed.
                        type: boolean
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: size is the size of the new volumes. Defaults
                          to the size of the existing PVCs.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      soak:
                        description: |-
                          soak is how long each replaced member must be a healthy voter before the task continues. The value must be between 0s and 24h.
                          By default, the task chooses up to 30s for each member.
                        type: string
                        x-kubernetes-validations:
                        - message: soak must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                      storageClassName:
                        description: storageClassName is the StorageClass of the new
                          volumes. Defaults to the class of the existing PVCs.
                        maxLength: 253
                        minLength: 1
                        type: string
                      toNode:
                        description: |-
                          toNode moves the member to this node, unless the member runs there already. The task must name exactly one member, which rejoins
                          the cluster with an empty volume. The new volume must be local to the node. No template changes.
                        maxLength: 253
                        minLength: 1
                        type: string
                      toZone:
                        description: toZone is like toNode, for a value of the nodes'
                          label topology.kubernetes.io/zone. The new volume must be
                          local or zonal.
                        maxLength: 63
                        minLength: 1
                        type: string
                      volumeAttributesClassName:
                        description: volumeAttributesClassName is the VolumeAttributesClass
                          of the new volumes. Defaults to the class of the existing
                          PVCs.
                        maxLength: 253
                        minLength: 1
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'at least one of storageClassName, size, volumeAttributesClassName,
                        renew, toNode or toZone must be given: there is nothing to
                        change'
                      rule: has(self.storageClassName) || has(self.size) || has(self.volumeAttributesClassName)
                        || (has(self.renew) && self.renew) || has(self.toNode) ||
                        has(self.toZone)
                    - message: only one of toNode and toZone may be set
                      rule: '!(has(self.toNode) && has(self.toZone))'
                    - message: toNode and toZone cannot be combined with method Copy,
                        maxDowntime or keepTemplate false
                      rule: '!(has(self.toNode) || has(self.toZone)) || !(has(self.maxDowntime)
                        || (has(self.method) && self.method == ''Copy'') || (has(self.keepTemplate)
                        && !self.keepTemplate))'
                  snapshot:
                    description: snapshot requests a backup from the cluster's backup
                      sidecar. This operation is not supported yet, so the task is
                      Rejected.
                    properties:
                      type:
                        description: type is Full or Delta.
                        enum:
                        - Full
                        - Delta
                        type: string
                    required:
                    - type
                    type: object
                  upgrade:
                    description: |-
                      upgrade changes the etcd image to another patch release or to the next minor version. Members are upgraded one at a time, and the
                      leader is last.
                    properties:
                      image:
                        description: image is the new image of the container that
                          runs etcd.
                        maxLength: 512
                        minLength: 1
                        type: string
                      removeFlags:
                        description: removeFlags lists the names of etcd flags to
                          remove, without leading dashes. The corresponding environment
                          variables are removed too.
                        items:
                          maxLength: 128
                          pattern: ^[a-z][a-z0-9-]*$
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: set
                      sameRepository:
                        description: |-
                          sameRepository requires image to be from the same repository as the current image. Otherwise the task is Rejected. Users who lack the
                          verb anyImage on etcdmembertasks must set this field.
                        type: boolean
                      setFlags:
                        description: setFlags lists etcd flags to set or replace,
                          as NAME=VALUE without leading dashes.
                        items:
                          maxLength: 1024
                          pattern: ^[a-z][a-z0-9-]*=
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      soak:
                        description: |-
                          soak is how long each replaced member must be a healthy voter before the task continues. The value must be between 0s and 24h.
                          By default, the task chooses up to 30s for each member.
                        type: string
                        x-kubernetes-validations:
                        - message: soak must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                      version:
                        description: 'version is the version of etcd in the image,
                          for example 3.6.12. Default: the version in the image''s
                          tag.'
                        maxLength: 16
                        minLength: 5
                        pattern: ^3\.[0-9]{1,3}\.[0-9]{1,3}$
                        type: string
                    required:
                    - image
                    type: object
                type: object
              desired:
                default: Run
                description: |-
                  desired is Run, Paused or Aborted. A task pauses or aborts before it disrupts a member, or after that member is a
                  healthy voter again, never in between. Aborted can't be changed back.
                enum:
                - Run
                - Paused
                - Aborted
                type: string
                x-kubernetes-validations:
                - message: 'an aborted task can''t be resumed: create another one'
                  rule: oldSelf != 'Aborted' || self == 'Aborted'
              finish:
                description: |-
                  finish permits steps that cannot be undone. An upgrade to the next minor version may then change the last member, after which the old
                  image no longer works. A restore may then stop the members and restore the data that status.restore describes. Until finish is true,
                  the task waits before these steps. You can set this field while the task runs.
                type: boolean
              force:
                description: |-
                  force ends an aborted task without waiting for the members. The task cleans up as much as possible, and lists the rest in
                  status.left. A held member is allowed to start only on the volume that has its valid data. You can set this field while the task
                  runs.
                type: boolean
              members:
                description: |-
                  members lists the members that the task works on, with the UIDs that they had when the task was created. If an
                  EtcdMember has another UID now, the task is Rejected, so a task from a restored backup is not repeated.
                items:
                  description: TaskMember identifies a member as it was when the task
                    was created.
                  properties:
                    name:
                      description: name is the EtcdMember's name.
                      maxLength: 63
                      minLength: 1
                      type: string
                    notAfter:
                      description: |-
                        notAfter is the latest time at which a task that changes one member at a time may begin with this member. If the member's turn comes
                        later, the task fails with reason Expired, and leaves the remaining members unchanged.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    uid:
                      description: uid is the EtcdMember's UID. If a member of a hibernated
                        cluster has no EtcdMember, uid is the UID of the member's
                        data PVC.
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - name
                  - uid
                  type: object
                maxItems: 15
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              notAfter:
                description: notAfter is the latest time at which the task may start.
                  A task that has not started by then is Rejected.
                format: date-time
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                type: string
              progressDeadline:
                default: 30m
                description: progressDeadline is how long the task may go without
                  progress before it gets condition Stalled. At least 10s.
                type: string
                x-kubernetes-validations:
                - message: progressDeadline must be at least 10s
                  rule: duration(self) >= duration('10s')
              ttlAfterFinished:
                default: 168h
                description: ttlAfterFinished is how long the task is kept after it
                  has finished. The default is one week.
                type: string
                x-kubernetes-validations:
                - message: ttlAfterFinished must not be negative
                  rule: duration(self) >= duration('0s')
            required:
            - clusterRef
            - config
            - members
            type: object
            x-kubernetes-validations:
            - message: a replace task must list exactly one member
              rule: '!has(self.config.replace) || size(self.members) == 1'
            - message: force may be set only if desired is Aborted
              rule: '!has(self.force) || !self.force || has(self.desired) && self.desired
                == ''Aborted'''
            - message: 'spec is immutable except for desired, finish and force: create
                another task'
              rule: self.clusterRef == oldSelf.clusterRef && self.members == oldSelf.members
                && self.config == oldSelf.config && has(self.notAfter) == has(oldSelf.notAfter)
                && (!has(self.notAfter) || self.notAfter == oldSelf.notAfter) && has(self.progressDeadline)
                == has(oldSelf.progressDeadline) && (!has(self.progressDeadline) ||
                self.progressDeadline == oldSelf.progressDeadline) && has(self.ttlAfterFinished)
                == has(oldSelf.ttlAfterFinished) && (!has(self.ttlAfterFinished) ||
                self.ttlAfterFinished == oldSelf.ttlAfterFinished) && has(self.allowDowntime)
                == has(oldSelf.allowDowntime) && (!has(self.allowDowntime) || self.allowDowntime
                == oldSelf.allowDowntime) && has(self.compareFirst) == has(oldSelf.compareFirst)
                && (!has(self.compareFirst) || self.compareFirst == oldSelf.compareFirst)
          status:
            description: status is the progress of the operation. Only the executor
              that holds the cluster's task Lease writes it.
            properties:
              afterwards:
                description: afterwards says what to change in the cluster's manifest
                  after a roll. The advice assumes success until the task has ended.
                maxLength: 1024
                type: string
              afterwardsValues:
                description: afterwardsValues are the manifest's fields and their
                  values, if afterwards ends with such a list.
                maxLength: 1024
                type: string
              archives:
                description: archives lists the data that the task has kept.
                items:
                  description: TaskArchive is data that a task has kept.
                  properties:
                    createdAt:
                      description: createdAt is when the archive was created.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    location:
                      description: 'location is where the data is: a volume, a directory
                        on a volume, a snapshot, or a path in a store.'
                      maxLength: 1024
                      type: string
                    member:
                      description: member is the member that the data belongs to.
                      maxLength: 63
                      minLength: 1
                      type: string
                    mode:
                      description: 'mode is how the data is kept: RetainVolume, KeepAside,
                        VolumeSnapshot or Store.'
                      enum:
                      - RetainVolume
                      - KeepAside
                      - VolumeSnapshot
                      - Store
                      type: string
                    name:
                      description: name identifies the archive within the task.
                      maxLength: 253
                      minLength: 1
                      type: string
                    revision:
                      description: revision is the member's last known revision when
                        the data was archived. The archived data can be newer.
                      format: int64
                      minimum: 0
                      type: integer
                    sha256:
                      description: sha256 is the checksum of the archive in lower-case
                        hexadecimal, if the archive is a single file.
                      maxLength: 64
                      pattern: ^[0-9a-f]{64}$
                      type: string
                    size:
                      anyOf:
                      - type: integer
                      - type: string
                      description: size is the size of the data.
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                      x-kubernetes-int-or-string: true
                    verifiedAt:
                      description: verifiedAt is when the archive was last read and
                        found to be complete.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                  required:
                  - member
                  - mode
                  - name
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              baseline:
                description: baseline is what etcd itself reported before the first
                  step of a roll. Each changed member is compared with the baseline.
                properties:
                  revision:
                    description: revision is the highest revision that a quorum had
                      applied.
                    format: int64
                    minimum: 0
                    type: integer
                  voters:
                    description: voters lists the voters in etcd's member list.
                    items:
                      description: TaskVoter is a voter before a roll.
                      properties:
                        name:
                          description: name is the member's name.
                          maxLength: 63
                          minLength: 1
                          type: string
                        version:
                          description: version is the member's etcd version. The field
                            is absent if the member did not respond.
                          maxLength: 64
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 15
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              clusterID:
                description: clusterID is the ID of the etcd cluster on which the
                  task started. The task stops if its members report another ID.
                maxLength: 16
                minLength: 1
                pattern: ^[0-9a-f]{1,16}$
                type: string
              conditions:
                description: |-
                  conditions describe the task. Stalled is True if the progress deadline was missed. Reconciling is True while the task is unfinished.
                  Ready is True if the task has succeeded. Verified is False if the members could not be queried to verify the result, and Unknown
                  while the task is still trying. Queued is True while the task waits because the controller is disrupting too many other clusters.
                  Archived is False if a restore has found unfinished Archive actions, and True once these actions have ended.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              declarations:
                description: |-
                  declarations are the annotations by which users have described the cluster, as they were at the task's last step. The task uses a
                  recorded value if the annotation is removed, for example by a GitOps tool.
                items:
                  description: TaskDeclaration is an annotation of the cluster's Etcd
                    or StatefulSet that a task depends on.
                  properties:
                    annotation:
                      description: annotation is the key of the annotation.
                      maxLength: 317
                      minLength: 1
                      type: string
                    kind:
                      description: kind is the kind of the annotated object.
                      enum:
                      - Etcd
                      - StatefulSet
                      type: string
                    value:
                      description: value is the value of the annotation.
                      maxLength: 4096
                      minLength: 1
                      type: string
                  required:
                  - annotation
                  - kind
                  - value
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              evidence:
                description: evidence is what the executor observed of the cluster's
                  availability while the task ran.
                properties:
                  comparedAtEnd:
                    description: comparedAtEnd describes the comparison of the members'
                      data after the last change.
                    minProperties: 1
                    properties:
                      comparedAt:
                        description: comparedAt is when the comparison ended.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                      members:
                        description: members are the members whose data was compared.
                        items:
                          maxLength: 63
                          minLength: 1
                          type: string
                        maxItems: 15
                        type: array
                        x-kubernetes-list-type: atomic
                      results:
                        description: results has the result for each member. The controller
                          publishes it in status.lastComparison of the EtcdMember.
                        items:
                          description: TaskComparedMember is the result of a comparison
                            for one member.
                          properties:
                            id:
                              description: id is the ID that the member had.
                              maxLength: 16
                              minLength: 1
                              pattern: ^[0-9a-f]{1,16}$
                              type: string
                            name:
                              description: name is the member's name.
                              maxLength: 63
                              minLength: 1
                              type: string
                            result:
                              description: result is Equal, Differs or Disputed, as
                                in status.lastComparison of an EtcdMember.
                              enum:
                              - Equal
                              - Differs
                              - Disputed
                              type: string
                          required:
                          - name
                          - result
                          type: object
                        maxItems: 15
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      revision:
                        description: revision is the last revision that was compared.
                        format: int64
                        minimum: 0
                        type: integer
                      skipped:
                        description: skipped explains why the task continued without
                          the comparison. The field is absent if the comparison ran.
                        maxLength: 1024
                        minLength: 1
                        type: string
                    type: object
                  comparedBefore:
                    description: comparedBefore describes the last comparison of the
                      members' data before a member was stopped or gave up its data.
                    minProperties: 1
                    properties:
                      comparedAt:
                        description: comparedAt is when the comparison ended.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                      members:
                        description: members are the members whose data was compared.
                        items:
                          maxLength: 63
                          minLength: 1
                          type: string
                        maxItems: 15
                        type: array
                        x-kubernetes-list-type: atomic
                      results:
                        description: results has the result for each member. The controller
                          publishes it in status.lastComparison of the EtcdMember.
                        items:
                          description: TaskComparedMember is the result of a comparison
                            for one member.
                          properties:
                            id:
                              description: id is the ID that the member had.
                              maxLength: 16
                              minLength: 1
                              pattern: ^[0-9a-f]{1,16}$
                              type: string
                            name:
                              description: name is the member's name.
                              maxLength: 63
                              minLength: 1
                              type: string
                            result:
                              description: result is Equal, Differs or Disputed, as
                                in status.lastComparison of an EtcdMember.
                              enum:
                              - Equal
                              - Differs
                              - Disputed
                              type: string
                          required:
                          - name
                          - result
                          type: object
                        maxItems: 15
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      revision:
                        description: revision is the last revision that was compared.
                        format: int64
                        minimum: 0
                        type: integer
                      skipped:
                        description: skipped explains why the task continued without
                          the comparison. The field is absent if the comparison ran.
                        maxLength: 1024
                        minLength: 1
                        type: string
                    type: object
                  difference:
                    description: difference describes how the members' hashes differ.
                      It is absent if they are equal or were not compared.
                    maxLength: 1024
                    type: string
                  failures:
                    description: failures is the number of linearizable reads that
                      failed.
                    format: int64
                    minimum: 0
                    type: integer
                  hash:
                    description: hash is the hash that all members had at hashRevision,
                      in lower-case hexadecimal.
                    maxLength: 64
                    type: string
                  hashRevision:
                    description: hashRevision is the revision at which the hashes
                      of all members were compared at the end.
                    format: int64
                    minimum: 0
                    type: integer
                  lastSampleAt:
                    description: lastSampleAt is when the last read was tried.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  leaderChanges:
                    description: leaderChanges is how often the leader changed.
                    format: int32
                    minimum: 0
                    type: integer
                  longestGap:
                    description: longestGap is the longest time between two successful
                      reads.
                    type: string
                    x-kubernetes-validations:
                    - message: longestGap must not be negative
                      rule: duration(self) >= duration('0s')
                  longestUnobserved:
                    description: longestUnobserved is the longest time for which no
                      read was tried, for example because the controller restarted.
                    type: string
                    x-kubernetes-validations:
                    - message: longestUnobserved must not be negative
                      rule: duration(self) >= duration('0s')
                  minimumVoters:
                    description: minimumVoters is the lowest number of healthy voters
                      that was observed.
                    format: int32
                    minimum: 0
                    type: integer
                  quorum:
                    description: quorum is the quorum size at the time of minimumVoters.
                    format: int32
                    minimum: 0
                    type: integer
                  samples:
                    description: samples is the number of linearizable reads that
                      were tried.
                    format: int64
                    minimum: 0
                    type: integer
                type: object
              finishedAt:
                description: finishedAt is when the task ended.
                format: date-time
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                type: string
              gaveUpAt:
                description: |-
                  gaveUpAt is when the task stopped working towards its result, because spec.force is set, the result cannot be verified,
                  or another task is to repair the cluster. From then on the task only cleans up.
                format: date-time
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                type: string
              left:
                description: left lists what the task could not complete or clean
                  up after giving up.
                items:
                  description: TaskLeftover is an item that a person must complete
                    or clean up after the task.
                  properties:
                    error:
                      description: error is the error of the last attempt. The field
                        is absent if there was no error.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    message:
                      description: message describes what is left, and what to do
                        next.
                      maxLength: 2048
                      minLength: 1
                      type: string
                    name:
                      description: name identifies the item within the task.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - message
                  - name
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              members:
                description: members is the progress for each member.
                items:
                  description: TaskMemberStatus is the progress of a task with one
                    member.
                  properties:
                    claims:
                      description: claims lists the member's data PVC and the PVCs
                        that are replaced at the same time, such as a separate PVC
                        for the WAL.
                      items:
                        description: TaskClaim describes one of a member's PVCs before
                          and after the task.
                        properties:
                          name:
                            description: name is the name of the PVC. The task does
                              not change the name.
                            maxLength: 253
                            minLength: 1
                            type: string
                          newReclaimPolicy:
                            description: |-
                              newReclaimPolicy is the reclaim policy with which newVolume was created. The task restores this policy once the member has the new
                              volume.
                            maxLength: 16
                            minLength: 1
                            type: string
                          newSettings:
                            description: newSettings are the settings of the PVC when
                              the task finished with the member.
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: size is the amount of storage that the
                                  PVC requests.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                                x-kubernetes-int-or-string: true
                              storageClassName:
                                description: storageClassName is the name of the PVC's
                                  StorageClass. The field is absent if the PVC has
                                  no class.
                                maxLength: 253
                                minLength: 1
                                type: string
                              volumeAttributesClassName:
                                description: volumeAttributesClassName is the name
                                  of the PVC's VolumeAttributesClass. The field is
                                  absent if the PVC has no such class.
                                maxLength: 253
                                minLength: 1
                                type: string
                            type: object
                          newUID:
                            description: newUID is the UID of the PVC after the task.
                            maxLength: 64
                            minLength: 1
                            type: string
                          newVolume:
                            description: newVolume is the name of the PersistentVolume
                              after the task.
                            maxLength: 253
                            minLength: 1
                            type: string
                          oldReclaimPolicy:
                            description: |-
                              oldReclaimPolicy is the reclaim policy of oldVolume before a copy. The task restores this policy if the member stays on the old
                              volume.
                            maxLength: 16
                            minLength: 1
                            type: string
                          oldSettings:
                            description: oldSettings are the settings of the PVC before
                              the task. The field is absent if the PVC did not exist.
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: size is the amount of storage that the
                                  PVC requests.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                                x-kubernetes-int-or-string: true
                              storageClassName:
                                description: storageClassName is the name of the PVC's
                                  StorageClass. The field is absent if the PVC has
                                  no class.
                                maxLength: 253
                                minLength: 1
                                type: string
                              volumeAttributesClassName:
                                description: volumeAttributesClassName is the name
                                  of the PVC's VolumeAttributesClass. The field is
                                  absent if the PVC has no such class.
                                maxLength: 253
                                minLength: 1
                                type: string
                            type: object
                          oldUID:
                            description: oldUID is the UID of the PVC before the task.
                            maxLength: 64
                            minLength: 1
                            type: string
                          oldVolume:
                            description: oldVolume is the name of the PersistentVolume
                              before the task.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      maxItems: 8
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    comparison:
                      description: comparison is the result of comparing the voters'
                        hashes before this member's data was discarded.
                      properties:
                        comparedAt:
                          description: comparedAt is when the comparison ended.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        differing:
                          description: differing lists the members that have any other
                            hash.
                          items:
                            maxLength: 63
                            minLength: 1
                            type: string
                          maxItems: 15
                          type: array
                          x-kubernetes-list-type: atomic
                        majority:
                          description: majority lists the members whose hash is shared
                            by a majority of the voters. The field is absent if no
                            hash has a majority.
                          items:
                            maxLength: 63
                            minLength: 1
                            type: string
                          maxItems: 15
                          type: array
                          x-kubernetes-list-type: atomic
                        revision:
                          description: revision is the revision at which the data
                            was hashed.
                          format: int64
                          minimum: 0
                          type: integer
                      required:
                      - comparedAt
                      type: object
                    copy:
                      description: copy is the progress of copying the member's volumes.
                      properties:
                        copied:
                          anyOf:
                          - type: integer
                          - type: string
                          description: copied is how much of the data is on the new
                            volumes.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                        failure:
                          description: failure explains why the copy was abandoned.
                            The member then starts on the old volumes, and the task
                            fails.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        progressAt:
                          description: progressAt is when the value of copied last
                            increased.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        releasedAt:
                          description: releasedAt is when the member was allowed to
                            start on the new volumes. From then on, the member never
                            starts on the old volumes.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        revision:
                          description: revision is the member's revision before the
                            member was stopped. The member must report at least this
                            revision afterwards.
                          format: int64
                          minimum: 0
                          type: integer
                        secondsLeft:
                          description: secondsLeft is the estimated time until the
                            current pass of the copy is complete.
                          format: int32
                          minimum: 1
                          type: integer
                        total:
                          anyOf:
                          - type: integer
                          - type: string
                          description: total is the size of the data.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                      type: object
                    defragmentations:
                      description: defragmentations is how often a defragmentation
                        of the member was started.
                      format: int32
                      minimum: 0
                      type: integer
                    finishedAt:
                      description: finishedAt is when the last step for this member
                        was complete.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    join:
                      description: |-
                        join is set if a replace task creates the member's PVCs itself. In that case, copy.releasedAt records when the member was allowed to
                        start, and copy.failure records a failure.
                      properties:
                        dataDir:
                          description: dataDir is etcd's data directory. The value
                            is the name of a volume claim template, followed by a
                            path on that volume.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        group:
                          description: group is the ID of the group that owns dataDir
                            and walDir. Defaults to root.
                          format: int64
                          minimum: 1
                          type: integer
                        guardedPods:
                          description: |-
                            guardedPods lists the other members' pods, if the pod of a learner would count as ready. The admission policy etcdmember-evictions
                            denies evictions of these pods until the member votes or the task ends.
                          items:
                            maxLength: 253
                            minLength: 1
                            type: string
                          maxItems: 15
                          type: array
                          x-kubernetes-list-type: atomic
                        idFile:
                          description: idFile is the file in which a start script
                            keeps the member's ID, in the same form as dataDir. The
                            task writes the new ID to that file.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        peerURLs:
                          description: peerURLs are the URLs with which the member
                            is added as a learner.
                          items:
                            maxLength: 512
                            minLength: 1
                            type: string
                          maxItems: 8
                          type: array
                          x-kubernetes-list-type: atomic
                        user:
                          description: user is the ID of the user who owns dataDir
                            and walDir. Defaults to root.
                          format: int64
                          minimum: 1
                          type: integer
                        walDir:
                          description: walDir is etcd's WAL directory, in the same
                            form as dataDir. The field is absent if the WAL is in
                            the data directory.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      type: object
                    name:
                      description: name is the EtcdMember's name.
                      maxLength: 63
                      minLength: 1
                      type: string
                    newID:
                      description: newID is the member's ID after the task. A member
                        that gets an empty volume rejoins with a new ID.
                      maxLength: 16
                      minLength: 1
                      pattern: ^[0-9a-f]{1,16}$
                      type: string
                    newPodUID:
                      description: newPodUID is the UID of the pod after the task.
                      maxLength: 64
                      minLength: 1
                      type: string
                    newRaftIndex:
                      description: |-
                        newRaftIndex is the last log entry that the member had applied when the member voted again. A member that has missed more than
                        5,000 entries may have received the leader's database.
                      format: int64
                      minimum: 0
                      type: integer
                    oldID:
                      description: oldID is the member's ID before the task.
                      maxLength: 16
                      minLength: 1
                      pattern: ^[0-9a-f]{1,16}$
                      type: string
                    oldPodUID:
                      description: oldPodUID is the UID of the pod before the task.
                      maxLength: 64
                      minLength: 1
                      type: string
                    oldRaftIndex:
                      description: oldRaftIndex is the last log entry that the member
                        was known to have applied before the task stopped the member.
                      format: int64
                      minimum: 0
                      type: integer
                    oldRevision:
                      description: |-
                        oldRevision is the member's revision when the task started to work on the member. A member that keeps its data must report at least
                        this revision afterwards.
                      format: int64
                      minimum: 0
                      type: integer
                    phase:
                      description: phase is Pending, InProgress, Done, or Skipped
                        if the member needs no change.
                      enum:
                      - Pending
                      - InProgress
                      - Done
                      - Skipped
                      type: string
                    refusal:
                      description: refusal is why a task for several Archive actions
                        has skipped this member.
                      properties:
                        message:
                          description: message explains the refusal.
                          maxLength: 4096
                          minLength: 1
                          type: string
                        reason:
                          description: reason is the reason with which the task ends.
                          maxLength: 128
                          minLength: 1
                          type: string
                        rule:
                          description: rule is the number of the safety rule that
                            stops the task.
                          format: int32
                          minimum: 1
                          type: integer
                      required:
                      - reason
                      type: object
                    soak:
                      description: soak is how long the member must be a healthy voter
                        from votingSince on.
                      type: string
                      x-kubernetes-validations:
                      - message: soak must not be negative
                        rule: duration(self) >= duration('0s')
                    startedAt:
                      description: startedAt is when the first step for this member
                        started.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    votingSince:
                      description: votingSince is the time since which the member
                        has continuously been a healthy voter, after the task disrupted
                        the member.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 15
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              message:
                description: message describes the phase in a sentence.
                maxLength: 2048
                type: string
              needsPerson:
                description: needsPerson is true while the task waits for something
                  that does not end without a person, such as a member that cannot
                  start.
                type: boolean
              observedGeneration:
                description: observedGeneration is the generation of the spec that
                  the executor last acted on.
                format: int64
                minimum: 0
                type: integer
              otherTask:
                description: otherTask names the unfinished task of the same cluster
                  for which this task was rejected with the reason OtherTask.
                maxLength: 253
                minLength: 1
                type: string
              outline:
                description: outline divides the message for display. It is set for
                  a task that has ended or waits for the user.
                properties:
                  instructions:
                    description: instructions say what the user still has to do, each
                      with its reason.
                    items:
                      maxLength: 2048
                      minLength: 1
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  notes:
                    description: notes are further statements that need no action.
                    maxLength: 2048
                    minLength: 1
                    type: string
                  summary:
                    description: summary says what has happened. It omits what other
                      fields of the status show.
                    maxLength: 2048
                    minLength: 1
                    type: string
                required:
                - summary
                type: object
              phase:
                description: phase is the phase of the task. Succeeded, Failed, Aborted
                  and Rejected are final.
                enum:
                - Pending
                - Running
                - Waiting
                - Paused
                - Succeeded
                - Failed
                - Aborted
                - Rejected
                type: string
              reason:
                description: reason is the reason for the phase, in CamelCase.
                maxLength: 128
                type: string
              refusal:
                description: refusal is why a roll fails. From then on the task only
                  cleans up. A restore has its refusal in status.restore.
                properties:
                  message:
                    description: message explains the refusal.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  reason:
                    description: reason is the reason with which the task ends.
                    maxLength: 128
                    minLength: 1
                    type: string
                  rule:
                    description: rule is the number of the safety rule that stops
                      the task.
                    format: int32
                    minimum: 1
                    type: integer
                required:
                - reason
                type: object
              restartedMembers:
                description: restartedMembers lists the members that restarted while
                  the task ran, although the task had not stopped them.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 15
                type: array
                x-kubernetes-list-type: set
              restore:
                description: restore describes the data that a restore task has found,
                  and the data that the task restores.
                properties:
                  archives:
                    description: archives lists the requested archive, and the archives
                      whose data is not proven to exist in another copy.
                    items:
                      description: RestoreArchive describes the archived volumes of
                        one member.
                      properties:
                        cluster:
                          description: cluster is the name of the cluster that the
                            data was archived from.
                          maxLength: 253
                          minLength: 1
                          type: string
                        companions:
                          description: companions lists the member's other archives
                            from the same task, such as the volume of the WAL.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 15
                          type: array
                          x-kubernetes-list-type: atomic
                        continuedBy:
                          description: continuedBy says which data descends from the
                            archive, according to the records of earlier tasks.
                          properties:
                            archivedAt:
                              description: archivedAt is when the archive was made.
                                Data whose cluster has started empty since then does
                                not descend from the archive.
                              format: date-time
                              pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                              type: string
                            clusterIDs:
                              description: clusterIDs lists the IDs that restores
                                have given to that cluster.
                              items:
                                description: |-
                                  EtcdID is an ID of etcd in lower-case hexadecimal without padding. It is a string because many JSON readers round 64-bit
                                  numbers.
                                maxLength: 16
                                minLength: 1
                                pattern: ^[0-9a-f]{1,16}$
                                type: string
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            memberIDs:
                              description: memberIDs lists the IDs with which members
                                have rejoined that cluster.
                              items:
                                description: |-
                                  EtcdID is an ID of etcd in lower-case hexadecimal without padding. It is a string because many JSON readers round 64-bit
                                  numbers.
                                maxLength: 16
                                minLength: 1
                                pattern: ^[0-9a-f]{1,16}$
                                type: string
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            restores:
                              description: restores lists the latest of those restores.
                                A backup has no cluster ID, and is recognized by its
                                revision and its time.
                              items:
                                description: EarlierRestore is a restore that has
                                  continued an archive, or has given the archive up.
                                properties:
                                  revision:
                                    description: revision is the first revision of
                                      the restored cluster.
                                    format: int64
                                    minimum: 1
                                    type: integer
                                  startedAt:
                                    description: startedAt is when the restore began.
                                    format: date-time
                                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                                    type: string
                                required:
                                - revision
                                - startedAt
                                type: object
                              maxItems: 8
                              type: array
                              x-kubernetes-list-type: atomic
                            volumes:
                              description: volumes lists the PersistentVolumes on
                                which the cluster has continued.
                              items:
                                maxLength: 253
                                type: string
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        createdAt:
                          description: createdAt is since when the volume exists.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        data:
                          description: data describes the archived data. If the state
                            is Unknown, the revision is a lower bound from the time
                            of archiving.
                          properties:
                            alarmed:
                              description: |-
                                alarmed is true if the state is Corrupt only because the CORRUPT alarm is raised for the member. Such data is restored if you name
                                the member as the source.
                              type: boolean
                            auth:
                              description: auth is a checksum of the users and the
                                roles. The field is absent if they were not read.
                              maxLength: 16
                              type: string
                            authEnabled:
                              description: authEnabled is true if the data has authentication
                                switched on.
                              type: boolean
                            beganAt:
                              description: beganAt is when the cluster of this data
                                was first started. The field is absent if the log
                                has lost its beginning.
                              format: date-time
                              pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                              type: string
                            checkpoints:
                              description: |-
                                checkpoints lists checksums of the keys at round revisions, as REVISION:HASH with spaces between them. An equal checkpoint
                                shows that two copies of data have one history up to that revision.
                              maxLength: 512
                              type: string
                            clusterID:
                              description: clusterID is the ID of the cluster that
                                the data belongs to.
                              maxLength: 16
                              minLength: 1
                              pattern: ^[0-9a-f]{1,16}$
                              type: string
                            compactRevision:
                              description: compactRevision is the lowest revision
                                at which the keys can be read. The field is absent
                                if no compaction is known.
                              format: int64
                              minimum: 1
                              type: integer
                            dataPath:
                              description: dataPath is the location of the data directory.
                                The value is the name of a volume claim template,
                                followed by a path on that volume.
                              maxLength: 1024
                              type: string
                            dataSince:
                              description: dataSince is when the first volume with
                                this data was requested. The field is absent if the
                                time is unknown.
                              format: date-time
                              pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                              type: string
                            dbSize:
                              anyOf:
                              - type: integer
                              - type: string
                              description: dbSize is the size of the database.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                              x-kubernetes-int-or-string: true
                            empty:
                              description: empty is true if the member's volumes had
                                no data when they were read after all members had
                                stopped. Such volumes can be pruned.
                              type: boolean
                            ends:
                              description: ends says what this data has where other
                                copies end. The field is set only if checkpoints and
                                entries have not settled a comparison.
                              properties:
                                checkpoints:
                                  description: checkpoints lists the checksums of
                                    the keys at these revisions, as REVISION:HASH
                                    with spaces between them.
                                  maxLength: 512
                                  type: string
                                entries:
                                  description: entries lists the checksums of the
                                    requests at these indexes, as INDEX:TERM:CHECKSUM
                                    with spaces between them.
                                  maxLength: 1024
                                  type: string
                                indexes:
                                  description: indexes lists the log entries that
                                    the task has asked about.
                                  items:
                                    format: int64
                                    type: integer
                                  maxItems: 12
                                  type: array
                                  x-kubernetes-list-type: atomic
                                pending:
                                  description: pending is true until the task has
                                    read the data again.
                                  type: boolean
                                revisions:
                                  description: revisions lists the revisions that
                                    the task has asked about.
                                  items:
                                    format: int64
                                    type: integer
                                  maxItems: 12
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            entries:
                              description: |-
                                entries lists checksums of some entries of the log, as INDEX:TERM:CHECKSUM with spaces between them. Logs with different entries at
                                the same index and term belong to different histories.
                              maxLength: 1024
                              type: string
                            fencedAddress:
                              description: |-
                                fencedAddress is the IP address of the member's pod, if the pod's node was unreachable. The restore stops if the member responds at
                                this address.
                              maxLength: 64
                              type: string
                            hashes:
                              description: hashes lists checksums of intact data at
                                several revisions, oldest first.
                              items:
                                description: RestoreHash is a checksum of keys and
                                  their values. This checksum differs from the hash
                                  that etcd reports.
                                properties:
                                  hash:
                                    description: hash is the checksum in hexadecimal.
                                    maxLength: 16
                                    minLength: 1
                                    type: string
                                  revision:
                                    description: revision is the revision at which
                                      the keys were hashed.
                                    format: int64
                                    minimum: 1
                                    type: integer
                                required:
                                - hash
                                - revision
                                type: object
                              maxItems: 8
                              type: array
                              x-kubernetes-list-type: atomic
                            idFile:
                              description: idFile is the file that contains only the
                                member's ID, in the same form as dataPath. Many start
                                scripts keep such a file.
                              maxLength: 1024
                              type: string
                            inconsistent:
                              description: |-
                                inconsistent is true if a Partial recovery lacks more than the last writes, so that any key may be missing or outdated. The task
                                prefers other members' data and the backup.
                              type: boolean
                            index:
                              description: index is the index of the log's last entry.
                                If the terms are equal, the data with the higher index
                                is newer.
                              format: int64
                              minimum: 0
                              type: integer
                            knownIDs:
                              description: knownIDs lists the IDs of the current and
                                removed members in the data. If the list has the maximum
                                length, some IDs may be missing.
                              items:
                                description: |-
                                  EtcdID is an ID of etcd in lower-case hexadecimal without padding. It is a string because many JSON readers round 64-bit
                                  numbers.
                                maxLength: 16
                                minLength: 1
                                pattern: ^[0-9a-f]{1,16}$
                                type: string
                              maxItems: 48
                              type: array
                              x-kubernetes-list-type: atomic
                            lastCommitted:
                              description: lastCommitted is the index of the last
                                request that is certainly committed. The field is
                                absent if the index is unknown.
                              format: int64
                              minimum: 1
                              type: integer
                            learner:
                              description: learner is true if the member's own data
                                shows that the member does not vote.
                              type: boolean
                            logStart:
                              description: logStart is the index from which the WAL
                                has every entry. The field is absent if no WAL was
                                read.
                              format: int64
                              minimum: 1
                              type: integer
                            member:
                              description: member is the member's name.
                              maxLength: 63
                              minLength: 1
                              type: string
                            memberID:
                              description: memberID is the ID of the member that has
                                written the data.
                              maxLength: 16
                              minLength: 1
                              pattern: ^[0-9a-f]{1,16}$
                              type: string
                            message:
                              description: message explains the state.
                              maxLength: 1024
                              type: string
                            neededSize:
                              anyOf:
                              - type: integer
                              - type: string
                              description: neededSize is the size that a new volume
                                needs for this data. The field is absent if the member's
                                own volume is large enough.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                              x-kubernetes-int-or-string: true
                            node:
                              description: node is the node on which the data was
                                read. The new volume of the source member must be
                                usable on this node.
                              maxLength: 253
                              type: string
                            origin:
                              description: |-
                                origin is a checksum of the first request in the log. The checksum distinguishes clusters that were bootstrapped with the same IDs.
                                The field is absent if the checksum is unknown.
                              maxLength: 16
                              type: string
                            otherFiles:
                              description: otherFiles names the remaining files on
                                the volumes that are not etcd's.
                              maxLength: 256
                              type: string
                            recovery:
                              description: |-
                                recovery is how much of corrupt data can be recovered: Whole, Partial, or WithSnapshot if the log is usable only together with a
                                snapshot. If recovery is set, term, index and revision describe the recoverable data. The field is absent if nothing can be
                                recovered.
                              enum:
                              - Whole
                              - Partial
                              - WithSnapshot
                              type: string
                            removed:
                              description: removed is true if the member's own data
                                shows that the member was removed from the cluster.
                              type: boolean
                            revision:
                              description: revision is the revision of the database,
                                excluding log entries that have not been applied.
                              format: int64
                              minimum: 0
                              type: integer
                            served:
                              description: served is true if the member had quorum
                                when the data was first read.
                              type: boolean
                            state:
                              description: |-
                                state is Sound (etcd can start with the data), Corrupt, Lost (the volume is missing or empty), InUse (the member is running) or
                                Unknown (the data could not be read).
                              enum:
                              - Sound
                              - Corrupt
                              - Lost
                              - InUse
                              - Unknown
                              type: string
                            stopped:
                              description: stopped is true if the data was read after
                                the task had stopped all members. Such data no longer
                                changes.
                              type: boolean
                            superseded:
                              description: superseded is true if the data dates from
                                before an earlier restore, and is on a PVC that no
                                voter uses. The task ignores such data.
                              type: boolean
                            term:
                              description: term is the raft term of the log's last
                                entry. Data with a higher term is newer.
                              format: int64
                              minimum: 0
                              type: integer
                            terms:
                              description: terms are the last raft terms with committed
                                entries in the WAL, the oldest first.
                              items:
                                description: RestoreTerm is a range of committed entries
                                  that one leader has written.
                                properties:
                                  first:
                                    description: first is the index of the term's
                                      first committed entry in the WAL.
                                    format: int64
                                    minimum: 1
                                    type: integer
                                  last:
                                    description: last is the index of the term's last
                                      committed entry in the WAL.
                                    format: int64
                                    minimum: 1
                                    type: integer
                                  term:
                                    description: term is the raft term of the entries.
                                    format: int64
                                    minimum: 1
                                    type: integer
                                required:
                                - first
                                - last
                                - term
                                type: object
                              maxItems: 8
                              type: array
                              x-kubernetes-list-type: atomic
                            unapplied:
                              description: unapplied is the number of entries at the
                                end of the log that have not been applied to the database.
                                Each entry can add one revision.
                              format: int64
                              minimum: 0
                              type: integer
                            v2Keys:
                              description: v2Keys is true if keys were written with
                                etcd's v2 API. These keys are not restored.
                              type: boolean
                            volume:
                              description: volume is the PersistentVolume with the
                                data.
                              maxLength: 253
                              type: string
                            voters:
                              description: voters lists the voters that are recorded
                                in the data.
                              items:
                                description: RestoreVoter is a voter that is recorded
                                  in a member's data.
                                properties:
                                  id:
                                    description: id is the member's ID in etcd.
                                    maxLength: 16
                                    minLength: 1
                                    pattern: ^[0-9a-f]{1,16}$
                                    type: string
                                  name:
                                    description: name is the member's name in etcd.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  peerURLs:
                                    description: peerURLs are the URLs at which the
                                      other members reach this member.
                                    items:
                                      maxLength: 1024
                                      type: string
                                    maxItems: 8
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                - name
                                type: object
                              maxItems: 15
                              type: array
                              x-kubernetes-list-type: atomic
                            walPath:
                              description: walPath is the location of the WAL directory,
                                in the same form as dataPath. The field is absent
                                if the WAL is in the data directory.
                              maxLength: 1024
                              type: string
                            withoutLog:
                              description: withoutLog is true if the WAL is missing,
                                or has no readable entry.
                              type: boolean
                            writtenAt:
                              description: writtenAt is when the log was last written
                                to.
                              format: date-time
                              pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                              type: string
                          required:
                          - member
                          - state
                          type: object
                        final:
                          description: final is true if the member is known not to
                            have continued on a copy of this data.
                          type: boolean
                        givenUpAt:
                          description: givenUpAt is when a restore has left out the
                            archive with the user's consent. The field is absent if
                            no restore has done so.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        name:
                          description: name is the name of the PersistentVolume or
                            the VolumeSnapshot.
                          maxLength: 253
                          minLength: 1
                          type: string
                        newMemberID:
                          description: newMemberID is the ID with which the member
                            has rejoined after giving up this data.
                          maxLength: 16
                          minLength: 1
                          pattern: ^[0-9a-f]{1,16}$
                          type: string
                        pending:
                          description: pending is true if the task has yet to read
                            the archive.
                          type: boolean
                        restoredClusterID:
                          description: restoredClusterID is the ID of the cluster
                            that a restore has made from this data.
                          maxLength: 16
                          minLength: 1
                          pattern: ^[0-9a-f]{1,16}$
                          type: string
                        volumeSnapshot:
                          description: volumeSnapshot is true if the archive is a
                            VolumeSnapshot.
                          type: boolean
                      required:
                      - data
                      - name
                      type: object
                    maxItems: 15
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  askedAt:
                    description: askedAt is when the task began to wait for confirmation.
                      From then on, the number of voters does not change.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  backup:
                    description: backup is the result of reading the latest backup
                      from the store.
                    properties:
                      alarms:
                        description: |-
                          alarms lists the alarms that are stored in the backup, such as NOSPACE. A restored cluster can refuse writes
                          until the alarms are disarmed.
                        items:
                          maxLength: 64
                          type: string
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: set
                      checkpoints:
                        description: checkpoints lists checksums of the keys at round
                          revisions, in the same form as for a member's data.
                        maxLength: 512
                        type: string
                      dbSize:
                        anyOf:
                        - type: integer
                        - type: string
                        description: dbSize is the size of the restored database.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      keys:
                        description: keys is the number of keys, excluding deleted
                          keys.
                        format: int64
                        minimum: 0
                        type: integer
                      late:
                        description: late says which snapshots were overdue when the
                          backup was read. That fails a task with verifyOnly, but
                          never stops a restore.
                        maxLength: 1024
                        type: string
                      message:
                        description: message explains the state.
                        maxLength: 1024
                        type: string
                      revision:
                        description: revision is the last revision in the backup.
                        format: int64
                        minimum: 0
                        type: integer
                      state:
                        description: state is Sound (the backup is intact), Corrupt
                          (the backup cannot be restored), Lost (there is no backup)
                          or Unknown.
                        enum:
                        - Sound
                        - Corrupt
                        - Lost
                        - InUse
                        - Unknown
                        type: string
                      takenAt:
                        description: |-
                          takenAt is the time up to which the backup contains all writes. The time comes from the snapshot Lease that has the backup's
                          revision. The field is absent if the time is unknown.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                    required:
                    - state
                    type: object
                  bootstrapToken:
                    description: |-
                      bootstrapToken is the initial cluster token in the pod template. The restored members get the IDs that etcd derives from this
                      token, so that etcd still refuses to bootstrap a member again. If the field is absent, the members get new IDs.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  choices:
                    description: |-
                      choices lists the newest copy of each history, and the task's own source. The task sets the list when it refuses the source, and
                      when it asks you to confirm a source that leaves out another copy.
                    items:
                      description: RestoreChoice is a copy of data that a restore
                        can use as its source.
                      properties:
                        allowDataLoss:
                          description: allowDataLoss is true if a restore of this
                            data needs allowDataLoss.
                          type: boolean
                        command:
                          description: command is the command that restores the data.
                          maxLength: 4096
                          minLength: 1
                          type: string
                        createdAt:
                          description: createdAt is since when the volume exists.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        givenUpAt:
                          description: givenUpAt is when an earlier restore has left
                            out the data with the user's consent.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        leavesOut:
                          description: leavesOut says which data a restore from this
                            source lacks, or may lack.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        recommended:
                          description: recommended is true if the data is proven to
                            contain all other copies.
                          type: boolean
                        requested:
                          description: requested is true for the source of this task.
                          type: boolean
                        revision:
                          description: revision is a lower bound for the revision
                            of the data. The field is absent if the revision is unknown.
                          format: int64
                          minimum: 0
                          type: integer
                        source:
                          description: source describes the data, such as "the data
                            of main-2".
                          maxLength: 2048
                          minLength: 1
                          type: string
                        state:
                          description: state is Sound (intact), Corrupt (damaged),
                            InUse (the member is running) or Unknown (the data was
                            not read).
                          enum:
                          - Sound
                          - Corrupt
                          - Lost
                          - InUse
                          - Unknown
                          type: string
                        writtenAt:
                          description: writtenAt is when the data was last written.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                      required:
                      - command
                      - source
                      - state
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  confirmedRevision:
                    description: |-
                      confirmedRevision is the revision that the source member's data had when the restore was confirmed. The task does not restore older
                      data instead.
                    format: int64
                    minimum: 0
                    type: integer
                  consent:
                    description: |-
                      consent records which copies of data the confirmation covers. The task sets the field when it asks for confirmation, or else before
                      it stops the members.
                    properties:
                      givenUp:
                        description: givenUp lists the copies that the restored cluster
                          may lack. The list is empty without allowDataLoss.
                        items:
                          maxLength: 280
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      proven:
                        description: proven lists the archives that the source is
                          proven to contain. An archive cannot change, so the task
                          does not compare these again.
                        items:
                          maxLength: 280
                          type: string
                        maxItems: 15
                        type: array
                        x-kubernetes-list-type: atomic
                      source:
                        description: source is the copy that is restored. The field
                          is absent for a snapshot that is none of these copies.
                        maxLength: 280
                        type: string
                    type: object
                  continued:
                    description: |-
                      continued lists the archives that the restored cluster continues, as pv/NAME or volumesnapshot/NAME. The list is recorded together with
                      the new volumes. A later restore of that cluster needs no consent for these archives.
                    items:
                      maxLength: 280
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  data:
                    description: data describes the data that was found on each member's
                      volumes.
                    items:
                      description: RestoreData is the data of a member.
                      properties:
                        alarmed:
                          description: |-
                            alarmed is true if the state is Corrupt only because the CORRUPT alarm is raised for the member. Such data is restored if you name
                            the member as the source.
                          type: boolean
                        auth:
                          description: auth is a checksum of the users and the roles.
                            The field is absent if they were not read.
                          maxLength: 16
                          type: string
                        authEnabled:
                          description: authEnabled is true if the data has authentication
                            switched on.
                          type: boolean
                        beganAt:
                          description: beganAt is when the cluster of this data was
                            first started. The field is absent if the log has lost
                            its beginning.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        checkpoints:
                          description: |-
                            checkpoints lists checksums of the keys at round revisions, as REVISION:HASH with spaces between them. An equal checkpoint
                            shows that two copies of data have one history up to that revision.
                          maxLength: 512
                          type: string
                        clusterID:
                          description: clusterID is the ID of the cluster that the
                            data belongs to.
                          maxLength: 16
                          minLength: 1
                          pattern: ^[0-9a-f]{1,16}$
                          type: string
                        compactRevision:
                          description: compactRevision is the lowest revision at which
                            the keys can be read. The field is absent if no compaction
                            is known.
                          format: int64
                          minimum: 1
                          type: integer
                        dataPath:
                          description: dataPath is the location of the data directory.
                            The value is the name of a volume claim template, followed
                            by a path on that volume.
                          maxLength: 1024
                          type: string
                        dataSince:
                          description: dataSince is when the first volume with this
                            data was requested. The field is absent if the time is
                            unknown.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        dbSize:
                          anyOf:
                          - type: integer
                          - type: string
                          description: dbSize is the size of the database.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                        empty:
                          description: empty is true if the member's volumes had no
                            data when they were read after all members had stopped.
                            Such volumes can be pruned.
                          type: boolean
                        ends:
                          description: ends says what this data has where other copies
                            end. The field is set only if checkpoints and entries
                            have not settled a comparison.
                          properties:
                            checkpoints:
                              description: checkpoints lists the checksums of the
                                keys at these revisions, as REVISION:HASH with spaces
                                between them.
                              maxLength: 512
                              type: string
                            entries:
                              description: entries lists the checksums of the requests
                                at these indexes, as INDEX:TERM:CHECKSUM with spaces
                                between them.
                              maxLength: 1024
                              type: string
                            indexes:
                              description: indexes lists the log entries that the
                                task has asked about.
                              items:
                                format: int64
                                type: integer
                              maxItems: 12
                              type: array
                              x-kubernetes-list-type: atomic
                            pending:
                              description: pending is true until the task has read
                                the data again.
                              type: boolean
                            revisions:
                              description: revisions lists the revisions that the
                                task has asked about.
                              items:
                                format: int64
                                type: integer
                              maxItems: 12
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        entries:
                          description: |-
                            entries lists checksums of some entries of the log, as INDEX:TERM:CHECKSUM with spaces between them. Logs with different entries at
                            the same index and term belong to different histories.
                          maxLength: 1024
                          type: string
                        fencedAddress:
                          description: |-
                            fencedAddress is the IP address of the member's pod, if the pod's node was unreachable. The restore stops if the member responds at
                            this address.
                          maxLength: 64
                          type: string
                        hashes:
                          description: hashes lists checksums of intact data at several
                            revisions, oldest first.
                          items:
                            description: RestoreHash is a checksum of keys and their
                              values. This checksum differs from the hash that etcd
                              reports.
                            properties:
                              hash:
                                description: hash is the checksum in hexadecimal.
                                maxLength: 16
                                minLength: 1
                                type: string
                              revision:
                                description: revision is the revision at which the
                                  keys were hashed.
                                format: int64
                                minimum: 1
                                type: integer
                            required:
                            - hash
                            - revision
                            type: object
                          maxItems: 8
                          type: array
                          x-kubernetes-list-type: atomic
                        idFile:
                          description: idFile is the file that contains only the member's
                            ID, in the same form as dataPath. Many start scripts keep
                            such a file.
                          maxLength: 1024
                          type: string
                        inconsistent:
                          description: |-
                            inconsistent is true if a Partial recovery lacks more than the last writes, so that any key may be missing or outdated. The task
                            prefers other members' data and the backup.
                          type: boolean
                        index:
                          description: index is the index of the log's last entry.
                            If the terms are equal, the data with the higher index
                            is newer.
                          format: int64
                          minimum: 0
                          type: integer
                        knownIDs:
                          description: knownIDs lists the IDs of the current and removed
                            members in the data. If the list has the maximum length,
                            some IDs may be missing.
                          items:
                            description: |-
                              EtcdID is an ID of etcd in lower-case hexadecimal without padding. It is a string because many JSON readers round 64-bit
                              numbers.
                            maxLength: 16
                            minLength: 1
                            pattern: ^[0-9a-f]{1,16}$
                            type: string
                          maxItems: 48
                          type: array
                          x-kubernetes-list-type: atomic
                        lastCommitted:
                          description: lastCommitted is the index of the last request
                            that is certainly committed. The field is absent if the
                            index is unknown.
                          format: int64
                          minimum: 1
                          type: integer
                        learner:
                          description: learner is true if the member's own data shows
                            that the member does not vote.
                          type: boolean
                        logStart:
                          description: logStart is the index from which the WAL has
                            every entry. The field is absent if no WAL was read.
                          format: int64
                          minimum: 1
                          type: integer
                        member:
                          description: member is the member's name.
                          maxLength: 63
                          minLength: 1
                          type: string
                        memberID:
                          description: memberID is the ID of the member that has written
                            the data.
                          maxLength: 16
                          minLength: 1
                          pattern: ^[0-9a-f]{1,16}$
                          type: string
                        message:
                          description: message explains the state.
                          maxLength: 1024
                          type: string
                        neededSize:
                          anyOf:
                          - type: integer
                          - type: string
                          description: neededSize is the size that a new volume needs
                            for this data. The field is absent if the member's own
                            volume is large enough.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                        node:
                          description: node is the node on which the data was read.
                            The new volume of the source member must be usable on
                            this node.
                          maxLength: 253
                          type: string
                        origin:
                          description: |-
                            origin is a checksum of the first request in the log. The checksum distinguishes clusters that were bootstrapped with the same IDs.
                            The field is absent if the checksum is unknown.
                          maxLength: 16
                          type: string
                        otherFiles:
                          description: otherFiles names the remaining files on the
                            volumes that are not etcd's.
                          maxLength: 256
                          type: string
                        recovery:
                          description: |-
                            recovery is how much of corrupt data can be recovered: Whole, Partial, or WithSnapshot if the log is usable only together with a
                            snapshot. If recovery is set, term, index and revision describe the recoverable data. The field is absent if nothing can be
                            recovered.
                          enum:
                          - Whole
                          - Partial
                          - WithSnapshot
                          type: string
                        removed:
                          description: removed is true if the member's own data shows
                            that the member was removed from the cluster.
                          type: boolean
                        revision:
                          description: revision is the revision of the database, excluding
                            log entries that have not been applied.
                          format: int64
                          minimum: 0
                          type: integer
                        served:
                          description: served is true if the member had quorum when
                            the data was first read.
                          type: boolean
                        state:
                          description: |-
                            state is Sound (etcd can start with the data), Corrupt, Lost (the volume is missing or empty), InUse (the member is running) or
                            Unknown (the data could not be read).
                          enum:
                          - Sound
                          - Corrupt
                          - Lost
                          - InUse
                          - Unknown
                          type: string
                        stopped:
                          description: stopped is true if the data was read after
                            the task had stopped all members. Such data no longer
                            changes.
                          type: boolean
                        superseded:
                          description: superseded is true if the data dates from before
                            an earlier restore, and is on a PVC that no voter uses.
                            The task ignores such data.
                          type: boolean
                        term:
                          description: term is the raft term of the log's last entry.
                            Data with a higher term is newer.
                          format: int64
                          minimum: 0
                          type: integer
                        terms:
                          description: terms are the last raft terms with committed
                            entries in the WAL, the oldest first.
                          items:
                            description: RestoreTerm is a range of committed entries
                              that one leader has written.
                            properties:
                              first:
                                description: first is the index of the term's first
                                  committed entry in the WAL.
                                format: int64
                                minimum: 1
                                type: integer
                              last:
                                description: last is the index of the term's last
                                  committed entry in the WAL.
                                format: int64
                                minimum: 1
                                type: integer
                              term:
                                description: term is the raft term of the entries.
                                format: int64
                                minimum: 1
                                type: integer
                            required:
                            - first
                            - last
                            - term
                            type: object
                          maxItems: 8
                          type: array
                          x-kubernetes-list-type: atomic
                        unapplied:
                          description: unapplied is the number of entries at the end
                            of the log that have not been applied to the database.
                            Each entry can add one revision.
                          format: int64
                          minimum: 0
                          type: integer
                        v2Keys:
                          description: v2Keys is true if keys were written with etcd's
                            v2 API. These keys are not restored.
                          type: boolean
                        volume:
                          description: volume is the PersistentVolume with the data.
                          maxLength: 253
                          type: string
                        voters:
                          description: voters lists the voters that are recorded in
                            the data.
                          items:
                            description: RestoreVoter is a voter that is recorded
                              in a member's data.
                            properties:
                              id:
                                description: id is the member's ID in etcd.
                                maxLength: 16
                                minLength: 1
                                pattern: ^[0-9a-f]{1,16}$
                                type: string
                              name:
                                description: name is the member's name in etcd.
                                maxLength: 253
                                minLength: 1
                                type: string
                              peerURLs:
                                description: peerURLs are the URLs at which the other
                                  members reach this member.
                                items:
                                  maxLength: 1024
                                  type: string
                                maxItems: 8
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - name
                            type: object
                          maxItems: 15
                          type: array
                          x-kubernetes-list-type: atomic
                        walPath:
                          description: walPath is the location of the WAL directory,
                            in the same form as dataPath. The field is absent if the
                            WAL is in the data directory.
                          maxLength: 1024
                          type: string
                        withoutLog:
                          description: withoutLog is true if the WAL is missing, or
                            has no readable entry.
                          type: boolean
                        writtenAt:
                          description: writtenAt is when the log was last written
                            to.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                      required:
                      - member
                      - state
                      type: object
                    maxItems: 15
                    type: array
                    x-kubernetes-list-map-keys:
                    - member
                    x-kubernetes-list-type: map
                  emptyArchives:
                    description: emptyArchives lists the archives in which the task
                      has found nothing to restore, and whose places in archives were
                      needed for others.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  fromBackup:
                    description: fromBackup is true if the task restores the backup
                      instead of a member's data.
                    type: boolean
                  givenUp:
                    description: givenUp lists the archives of continued that the
                      source is not proven to contain, and whose loss you have accepted.
                    items:
                      maxLength: 280
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  hasArchives:
                    description: hasArchives is true if the cluster has archives,
                      including those that the task does not read.
                    type: boolean
                  idleChecksum:
                    description: |-
                      idleChecksum identifies the StatefulSet's generation and the members' PVCs before the data was first read. The field is absent if
                      members could run at that time. While the checksum matches, intact data is not read again, and counts as read after the stop.
                    maxLength: 64
                    type: string
                  made:
                    description: |-
                      made describes the restored data, and is recorded together with the new volumes. The field remains absent if the agent in the task's
                      pods is too old to report this information.
                    properties:
                      alarms:
                        description: |-
                          alarms lists the alarms that remain in the restored data, such as "CORRUPT of main-1". The cluster refuses writes until the alarms
                          are disarmed.
                        items:
                          maxLength: 300
                          type: string
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: atomic
                      clusterID:
                        description: clusterID is the ID of the new cluster.
                        maxLength: 16
                        minLength: 1
                        pattern: ^[0-9a-f]{1,16}$
                        type: string
                      keys:
                        description: keys is the number of keys at the first revision,
                          as counted in the source. The field is absent if there are
                          no keys.
                        format: int64
                        minimum: 0
                        type: integer
                      revision:
                        description: revision is the first revision of the new cluster.
                          All earlier revisions are compacted.
                        format: int64
                        minimum: 1
                        type: integer
                    required:
                    - clusterID
                    - revision
                    type: object
                  notes:
                    description: |-
                      notes lists sentences to read before you confirm the restore. They say what happens next, and give the evidence and the side effects
                      that the statement lacks. The task sets the notes while waiting for confirmation. The wording can change between releases.
                    items:
                      maxLength: 2048
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  oldCluster:
                    description: |-
                      oldCluster is set if the source is compared with the data of the cluster that spec.config.restore.oldCluster names. The field is
                      absent if the task only makes a copy.
                    properties:
                      claims:
                        description: claims lists the PVCs of the old cluster. The
                          task does not read these PVCs.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      reason:
                        description: reason says why the restore is not only a copy.
                        maxLength: 1024
                        minLength: 1
                        type: string
                    required:
                    - reason
                    type: object
                  publishedRevision:
                    description: |-
                      publishedRevision is the highest revision that any member, snapshot or backup was known to have. The restored cluster starts at a
                      higher revision.
                    format: int64
                    minimum: 0
                    type: integer
                  refusal:
                    description: refusal explains why the task cleans up and ends
                      without restoring the cluster.
                    properties:
                      message:
                        description: message explains the refusal.
                        maxLength: 4096
                        minLength: 1
                        type: string
                      reason:
                        description: reason is the reason with which the task ends.
                        maxLength: 128
                        minLength: 1
                        type: string
                      rule:
                        description: rule is the number of the safety rule that stops
                          the task.
                        format: int32
                        minimum: 1
                        type: integer
                    required:
                    - reason
                    type: object
                  rehearsal:
                    description: rehearsal is set when etcd has started on the restored
                      data.
                    properties:
                      ageSeconds:
                        description: ageSeconds is the time from takenAt to the end
                          of the rehearsal.
                        format: int64
                        type: integer
                      alarms:
                        description: alarms lists the alarms that the restored data
                          keeps, such as NOSPACE.
                        items:
                          maxLength: 64
                          type: string
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: set
                      backup:
                        description: backup names the backup, in the form of the plugin's
                          --from. The name of an uploaded file is what the client
                          has stated.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      durationSeconds:
                        description: durationSeconds is the time from the task's first
                          step until etcd had started. That includes the new volume
                          and the upload of a file.
                        format: int64
                        type: integer
                      emptyDir:
                        description: |-
                          emptyDir is true if the data was built in an emptyDir, because the members' StorageClass has no provisioner. The duration then
                          does not predict the duration of a restore.
                        type: boolean
                      etcdVersion:
                        description: etcdVersion is the version of the etcd that has
                          started, such as 3.6.12.
                        maxLength: 64
                        type: string
                      keys:
                        description: keys is the number of keys after etcd has started,
                          excluding deleted keys.
                        format: int64
                        minimum: 0
                        type: integer
                      revision:
                        description: revision is the last revision in the backup.
                        format: int64
                        minimum: 1
                        type: integer
                      takenAt:
                        description: |-
                          takenAt is the time up to which the backup contains all writes. The time of a snapshot comes from the name that the plugin has given to
                          the file. The field is absent if the time is unknown.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                    required:
                    - backup
                    - durationSeconds
                    - keys
                    - revision
                    type: object
                  replicas:
                    description: replicas is the number of replicas that the StatefulSet
                      gets when the task starts the members.
                    format: int32
                    minimum: 1
                    type: integer
                  scaledToZero:
                    description: |-
                      scaledToZero is true if the StatefulSet had no replicas. In that case, replicas is the number of members, and the members are started
                      only with restored data.
                    type: boolean
                  setUID:
                    description: setUID is the UID of the cluster's StatefulSet.
                    maxLength: 64
                    minLength: 1
                    type: string
                  snapshot:
                    description: snapshot describes the snapshot that was chosen on
                      a PVC, or that the client uploads.
                    properties:
                      candidates:
                        description: candidates lists the files in the snapshot's
                          directory among which a user must choose, if the snapshot
                          is damaged or in doubt.
                        items:
                          maxLength: 320
                          type: string
                        maxItems: 4
                        type: array
                        x-kubernetes-list-type: atomic
                      doubt:
                        description: 'doubt says why another snapshot may be better:
                          LowerRevision, FewerKeys, Disputed or SeveralOrigins.'
                        enum:
                        - LowerRevision
                        - FewerKeys
                        - Disputed
                        - SeveralOrigins
                        type: string
                      doubtSince:
                        description: doubtSince is when the first snapshot with the
                          lower revision or the fewer keys was saved.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                      fault:
                        description: fault says why the snapshot fails a verification.
                          The field is absent if the snapshot passes, and for a task
                          that restores the cluster.
                        maxLength: 2048
                        type: string
                      intervalSeconds:
                        description: intervalSeconds is the time between the newest
                          snapshots. The field is absent unless these snapshots are
                          evenly spaced.
                        format: int64
                        minimum: 1
                        type: integer
                      location:
                        description: location names the snapshot, in the form of the
                          plugin's --from.
                        maxLength: 2048
                        type: string
                      message:
                        description: message explains the state, or else the doubt.
                        maxLength: 1024
                        type: string
                      newest:
                        description: newest is true if the snapshot was chosen as
                          the cluster's newest in a directory. Only such a snapshot
                          can be late.
                        type: boolean
                      origin:
                        description: origin distinguishes clusters that have the same
                          name. Only a bucket records the origin.
                        maxLength: 256
                        type: string
                      sha256:
                        description: sha256 is the checksum of the whole file, as
                          sha256sum prints it. Only a verification sets the field.
                        maxLength: 64
                        type: string
                      state:
                        description: state is Sound, Corrupt, or Lost if there is
                          no snapshot. The field is absent if the snapshot was not
                          checked when it was chosen.
                        enum:
                        - Sound
                        - Corrupt
                        - Lost
                        - InUse
                        - Unknown
                        type: string
                      takenAt:
                        description: takenAt is the time in the name that the plugin
                          has given to the file.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                      warning:
                        description: warning describes a doubt that is too old to
                          fail a verification.
                        maxLength: 2048
                        type: string
                    type: object
                  snapshotOwner:
                    description: |-
                      snapshotOwner is the user ID with which a snapshot on a PVC is read, if etcd's user lacks permission. If the field is absent, the
                      snapshot is read as etcd's user.
                    format: int64
                    minimum: 1
                    type: integer
                  source:
                    description: source is the member whose data is restored.
                    maxLength: 63
                    type: string
                  statement:
                    description: |-
                      statement describes which data is restored, to how many voters, and what is lost. The statement is available before you confirm the
                      restore. The task updates the statement after reading the data of the stopped members.
                    properties:
                      formerVoters:
                        description: formerVoters is the number of voters in the newest
                          data. The field is absent if the number is unknown.
                        format: int32
                        minimum: 1
                        type: integer
                      identity:
                        description: |-
                          identity indicates whether the data belongs to this cluster: Same, Other or Unknown. Clusters that were bootstrapped with the same
                          peer URLs and token have the same IDs, and count as the same cluster.
                        enum:
                        - Same
                        - Other
                        - Unknown
                        type: string
                      loss:
                        description: 'loss says whether acknowledged writes are lost:
                          None, AtLeast or Unknown.'
                        enum:
                        - None
                        - AtLeast
                        - Unknown
                        type: string
                      lostWrites:
                        description: lostWrites is the minimum number of lost revisions
                          if loss is AtLeast. There is no upper bound.
                        format: int64
                        minimum: 1
                        type: integer
                      revision:
                        description: revision is the revision of the source data.
                          A member's WAL can add later revisions. The field is absent
                          if the revision is unknown.
                        format: int64
                        minimum: 0
                        type: integer
                      source:
                        description: source describes the data, such as "the data
                          of main-2".
                        maxLength: 2048
                        minLength: 1
                        type: string
                      voters:
                        description: voters is the number of members in the restored
                          cluster. Their names are in status.members.
                        format: int32
                        minimum: 1
                        type: integer
                    required:
                    - identity
                    - loss
                    - source
                    - voters
                    type: object
                  summary:
                    description: summary is a short form of the statement and the
                      notes, for display. The wording can change between releases.
                    items:
                      description: RestoreLine is one labelled line of a restore's
                        summary.
                      properties:
                        label:
                          description: label is the subject of the line, such as Downtime
                            or Warning.
                          maxLength: 32
                          minLength: 1
                          type: string
                        text:
                          description: text is the content of the line.
                          maxLength: 2048
                          minLength: 1
                          type: string
                      required:
                      - label
                      - text
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  verdict:
                    description: verdict is Passed or Failed when a task with verifyOnly
                      has ended. The field is absent if the task has ended without
                      checking the backup.
                    enum:
                    - Passed
                    - Failed
                    type: string
                  version:
                    description: version is the cluster's minor version of etcd, such
                      as 3.6. The field is absent if the version is unknown.
                    maxLength: 16
                    type: string
                type: object
              startedAt:
                description: startedAt is when the first step started.
                format: date-time
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                type: string
              step:
                description: step is the current step, or the step that the task waits
                  for.
                maxLength: 256
                type: string
              stepError:
                description: stepError is the error of the current step, without advice.
                  It is set only while the task retries a step with the reason StepFailed.
                maxLength: 2048
                type: string
              steps:
                description: steps lists the last 256 steps in order. Each is recorded
                  before it is carried out.
                items:
                  description: TaskStep is one step of a task. Each step is recorded
                    before being carried out.
                  properties:
                    doneAt:
                      description: doneAt is when the effect of the step was observed.
                        If it is absent, the step may or may not have been carried
                        out.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    member:
                      description: member is the member that the step changes. It
                        is absent if the step changes the cluster.
                      maxLength: 63
                      type: string
                    message:
                      description: message describes the step in a sentence.
                      maxLength: 512
                      type: string
                    name:
                      description: name is the type of the step, in CamelCase.
                      maxLength: 64
                      minLength: 1
                      type: string
                    number:
                      description: number is the step's number. The first step of
                        a task has number 1.
                      format: int32
                      minimum: 1
                      type: integer
                    object:
                      description: object is the UID of the object that the step changes,
                        or the name of the new leader.
                      maxLength: 253
                      type: string
                    recordedAt:
                      description: recordedAt is when the step was recorded.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    remark:
                      description: remark is the part of the message that says how
                        the step deviates from the plan, or which check was skipped.
                      maxLength: 512
                      type: string
                  required:
                  - name
                  - number
                  - recordedAt
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              warnings:
                description: |-
                  warnings are the plan's warnings, as the executor found them before the first step of a roll. A restore names the Archive
                  actions for which it no longer waits.
                items:
                  maxLength: 1024
                  minLength: 1
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              workload:
                description: workload records the state of the cluster's Etcd and
                  StatefulSet, and what the task has changed in them.
                properties:
                  etcdUID:
                    description: etcdUID is the UID of the Etcd when the task started.
                      An Etcd with the same name and another UID is another cluster.
                    maxLength: 64
                    minLength: 1
                    type: string
                  guardedPods:
                    description: |-
                      guardedPods lists the other members' pods while the task keeps one member down. The admission policy etcdmember-rollouts prevents the
                      StatefulSet controller from deleting these pods.
                    items:
                      maxLength: 253
                      minLength: 1
                      type: string
                    maxItems: 15
                    type: array
                    x-kubernetes-list-type: atomic
                  keepTemplate:
                    description: |-
                      keepTemplate is true if the task changes only the PVCs, and not the workload's volume claim templates. The value is chosen when the
                      task starts.
                    type: boolean
                  manifest:
                    description: manifest is where the original StatefulSet's manifest
                      is kept, as CONFIGMAP/KEY, in the cluster's namespace.
                    maxLength: 512
                    minLength: 1
                    type: string
                  manifestHash:
                    description: |-
                      manifestHash is the SHA-256 hash of the saved manifest, excluding the update strategy. The task does not use a manifest whose hash
                      has changed.
                    maxLength: 64
                    minLength: 64
                    type: string
                  method:
                    description: |-
                      method is Replace if the members rejoin with empty volumes, Copy if the volumes are copied, and Expand if the volumes are expanded in
                      place. The method is chosen when the task starts.
                    enum:
                    - Replace
                    - Expand
                    - Copy
                    type: string
                  oldSetUID:
                    description: oldSetUID is the UID of the original StatefulSet,
                      whose manifest is kept. The task deletes no other StatefulSet.
                    maxLength: 64
                    minLength: 1
                    type: string
                  partial:
                    description: |-
                      partial is true if other members keep their old volumes, so that the task does not note the new settings on the workload. The value
                      is chosen when the task starts.
                    type: boolean
                  suspended:
                    description: suspended lists the annotations that the task has
                      added to the Etcd. The task removes them at the end.
                    items:
                      maxLength: 128
                      type: string
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: set
                  updateStrategy:
                    description: updateStrategy is the StatefulSet's original update
                      strategy, which the task restores at the end.
                    maxLength: 64
                    minLength: 1
                    type: string
                type: object
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: status.phase of a finished task is immutable
          rule: '!has(oldSelf.status) || !has(oldSelf.status.phase) || !(oldSelf.status.phase
            in [''Succeeded'', ''Failed'', ''Aborted'', ''Rejected'']) || (has(self.status)
            && has(self.status.phase) && self.status.phase == oldSelf.status.phase)'
    served: true
    storage: true
    subresources:
      status: {}
