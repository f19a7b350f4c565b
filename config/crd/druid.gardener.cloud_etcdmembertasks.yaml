---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    etcdmember.github.io/schema-version: "5"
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
                  cluster.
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
              config:
                description: 'config is the operation. Exactly one field must be set:
                  it is the task''s type.'
                maxProperties: 1
                minProperties: 1
                properties:
                  archive:
                    description: |-
                      archive keeps the members' data as it is now: the volumes of stopped members (mode RetainVolume), or snapshots of the volumes (mode
                      VolumeSnapshot). Other modes are not supported yet: the task is Rejected.
                    properties:
                      mode:
                        description: |-
                          mode is RetainVolume (keep the old volume), KeepAside (rename the data directory on the same volume), VolumeSnapshot
                          (take a CSI snapshot of the claim) or Store (copy the data to storeName).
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
                    description: defragment defragments the members' databases, one
                      at a time, leader last.
                    properties:
                      compactAfter:
                        description: |-
                          compactAfter has the task compact the cluster first: to the revision of the task's start, once that is so old. Clients that
                          still read an older revision then get an error. If it is absent, the task does not compact.
                        type: string
                        x-kubernetes-validations:
                        - message: compactAfter must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                      disarm:
                        description: disarm has the task disarm the alarm NOSPACE
                          at the end, and prove that the cluster accepts writes.
                        type: boolean
                      minimumFreePercent:
                        default: 10
                        description: |-
                          minimumFreePercent is the part of a database, in percent, that must be free for the member to be defragmented. A
                          database with less than 4 MiB free is skipped, because etcd never fills its pages completely. With disarm, a database
                          that is too close to its quota is defragmented if that gives it enough room.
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
                      replace gives a new volume to one member that is corrupt, has lost its volume, or is on a dead node, while the others hold the
                      quorum. The task has exactly one member.
                    properties:
                      allowDataLoss:
                        description: |-
                          allowDataLoss permits replacing a member that may have data which the other members lack. Such a member belongs to another cluster,
                          or differs from a majority that started empty. Its old volume is retained.
                        type: boolean
                      fenced:
                        description: fenced says that the member's etcd is stopped
                          and can't start again, although its node can't be reached.
                          A user confirms this.
                        type: boolean
                      soak:
                        default: 30s
                        description: soak is how long the member must be a healthy
                          voter before the task ends. 0s to 24h.
                        type: string
                        x-kubernetes-validations:
                        - message: soak must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                    type: object
                  restore:
                    description: restore restores a cluster that has lost its quorum
                      permanently, from the newest data of its members.
                    properties:
                      allowDataLoss:
                        description: allowDataLoss permits a restore although a member
                          has data that may be newer than the source.
                        type: boolean
                      archive:
                        description: archive configures how the data of every old
                          member is kept before the restore.
                        properties:
                          mode:
                            description: |-
                              mode is RetainVolume (keep the old volume), KeepAside (rename the data directory on the same volume), VolumeSnapshot
                              (take a CSI snapshot of the claim) or Store (copy the data to storeName).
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
                        description: archiveName is the name of an archive in another
                          task's status, which is a PersistentVolume. Required for
                          source Archive, and not allowed otherwise.
                        maxLength: 253
                        minLength: 1
                        type: string
                      backupOf:
                        description: |-
                          backupOf is another Etcd in the namespace of the task, whose latest backup is restored. Its sidecar reads the store, and it is not
                          changed. The task's cluster must be a StatefulSet that has never had data.
                        maxLength: 253
                        minLength: 1
                        type: string
                      claimName:
                        description: claimName is the PersistentVolumeClaim with the
                          snapshot file, in the namespace of the task.
                        maxLength: 253
                        minLength: 1
                        type: string
                      compareBackup:
                        description: compareBackup has the latest backup in the store
                          restored instead, if it is newer than the data of every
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
                        description: 'image has the programs etcd and etcdutl of the
                          cluster''s minor version. Default: the image of the pods''
                          etcd container.'
                        maxLength: 512
                        minLength: 1
                        type: string
                      member:
                        description: 'member is the member whose data is restored,
                          for source Survivor. Default: the one with the newest data.'
                        maxLength: 63
                        minLength: 1
                        type: string
                      path:
                        description: |-
                          path is the snapshot file on the claim, or a directory with those that 'kubectl etcdmember snapshot --to pvc/NAME' has saved: then
                          the cluster's newest is restored. DIRECTORY/CLUSTER is the newest snapshot of that cluster in the directory. Default: the
                          claim's root directory.
                        maxLength: 1024
                        minLength: 1
                        type: string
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
                        description: verifyOnly ends the task when the backup was
                          restored to a temporary volume and checked. The cluster
                          may serve, and is not changed.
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
                    - message: verifyOnly may be set only if source is Backup
                      rule: '!has(self.verifyOnly) || self.source == ''Backup'''
                    - message: claimName must be set if, and only if, source is Claim
                      rule: has(self.claimName) == (self.source == 'Claim')
                    - message: path may be set only if source is Claim
                      rule: '!has(self.path) || self.source == ''Claim'''
                    - message: backupOf may be set only if source is Backup
                      rule: '!has(self.backupOf) || self.source == ''Backup'''
                  rollPods:
                    description: rollPods replaces the pods that don't have the newest
                      revision, one at a time, leader last.
                    properties:
                      soak:
                        default: 30s
                        description: soak is how long a replaced member must be a
                          healthy voter before the next one is disrupted. 0s to 24h.
                        type: string
                        x-kubernetes-validations:
                        - message: soak must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                    type: object
                  rollVolumes:
                    description: rollVolumes changes the members' volumes, one at
                      a time, leader last.
                    properties:
                      archive:
                        description: 'archive configures how the old data is kept.
                          Default: mode RetainVolume, which keeps the old volumes.'
                        properties:
                          mode:
                            description: |-
                              mode is RetainVolume (keep the old volume), KeepAside (rename the data directory on the same volume), VolumeSnapshot
                              (take a CSI snapshot of the claim) or Store (copy the data to storeName).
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
                          keepTemplate changes only the claims, and leaves the workload's claim templates as they are. Default: true if the templates can't be
                          changed, or if an earlier task has kept them.
                        type: boolean
                      maxDowntime:
                        description: |-
                          maxDowntime is the longest time that a member may be expected to be down while its volume is copied. The task ends before it stops a
                          member whose predicted downtime is longer. It applies only to method Copy. 1s to 24h. Default: no limit.
                        type: string
                        x-kubernetes-validations:
                        - message: maxDowntime must be between 1s and 24h
                          rule: duration(self) >= duration('1s') && duration(self)
                            <= duration('24h')
                      method:
                        description: |-
                          method is how a member gets its data onto a new volume: Copy from its old volume, or Rejoin the cluster with an empty one.
                          Default: volumes grow in place if they can; otherwise Rejoin where that is possible, and else Copy.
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
                        description: 'size is the size of the new volumes. Default:
                          the size of the existing claims.'
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      soak:
                        default: 30s
                        description: soak is how long a replaced member must be a
                          healthy voter before the next one is disrupted. 0s to 24h.
                        type: string
                        x-kubernetes-validations:
                        - message: soak must be between 0s and 24h
                          rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('24h')
                      storageClassName:
                        description: 'storageClassName is the storage class of the
                          new volumes. Default: the class of the existing claims.'
                        maxLength: 253
                        minLength: 1
                        type: string
                      volumeAttributesClassName:
                        description: |-
                          volumeAttributesClassName is the volume attributes class of the new volumes. Default: the class of the existing
                          claims.
                        maxLength: 253
                        minLength: 1
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'at least one of storageClassName, size, volumeAttributesClassName
                        or renew must be given: there is nothing to change'
                      rule: has(self.storageClassName) || has(self.size) || has(self.volumeAttributesClassName)
                        || (has(self.renew) && self.renew)
                  snapshot:
                    description: 'snapshot takes a backup with the cluster''s backup
                      sidecar. Not supported yet: the task is Rejected.'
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
                      upgrade changes the image of etcd, one member at a time, leader last: to another patch release, or to the next minor
                      version.
                    properties:
                      image:
                        description: image is the new image of the container that
                          runs etcd.
                        maxLength: 512
                        minLength: 1
                        type: string
                      removeFlags:
                        description: removeFlags are names of flags of etcd to remove,
                          without dashes, together with their environment variables.
                        items:
                          maxLength: 128
                          pattern: ^[a-z][a-z0-9-]*$
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: set
                      sameRepository:
                        description: |-
                          sameRepository has the task rejected unless image is of the same repository as the present one. A user without the verb anyImage on
                          etcdmembertasks must set it.
                        type: boolean
                      setFlags:
                        description: setFlags are flags of etcd to set or replace,
                          as NAME=VALUE without dashes.
                        items:
                          maxLength: 1024
                          pattern: ^[a-z][a-z0-9-]*=
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      soak:
                        default: 30s
                        description: soak is how long a replaced member must be a
                          healthy voter before the next one is disrupted. 0s to 24h.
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
                  finish permits what can't be undone. An upgrade to the next minor version may change the last member, after which the old
                  image no longer works. A restore may stop the members and restore the data that status.restore names. Without it the task
                  waits there. It can be set while the task runs.
                type: boolean
              force:
                description: |-
                  force ends an aborted task without waiting for its members. It gives back what it can, and lists the rest in status.left.
                  A member is released only onto its valid volume. It can be set while the task runs.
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
                    uid:
                      description: 'uid is the EtcdMember''s UID. A member of a hibernated
                        cluster may have no EtcdMember: then it is that of its data''s
                        claim.'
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
            - message: 'a task that replaces a member has exactly one: replace one
                at a time'
              rule: '!has(self.config.replace) || size(self.members) == 1'
            - message: force requires desired Aborted
              rule: '!has(self.force) || !self.force || has(self.desired) && self.desired
                == ''Aborted'''
            - message: 'spec is immutable but for desired and finish: create another
                task'
              rule: self.clusterRef == oldSelf.clusterRef && self.members == oldSelf.members
                && self.config == oldSelf.config && has(self.notAfter) == has(oldSelf.notAfter)
                && (!has(self.notAfter) || self.notAfter == oldSelf.notAfter) && has(self.progressDeadline)
                == has(oldSelf.progressDeadline) && (!has(self.progressDeadline) ||
                self.progressDeadline == oldSelf.progressDeadline) && has(self.ttlAfterFinished)
                == has(oldSelf.ttlAfterFinished) && (!has(self.ttlAfterFinished) ||
                self.ttlAfterFinished == oldSelf.ttlAfterFinished) && has(self.allowDowntime)
                == has(oldSelf.allowDowntime) && (!has(self.allowDowntime) || self.allowDowntime
                == oldSelf.allowDowntime)
          status:
            description: status is the progress of the operation. Only the executor
              that holds the cluster's task Lease writes it.
            properties:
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
                      description: revision is the last one of the member that was
                        known when its data was kept. The data can be newer.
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
                  step of a roll. Each changed member is compared with it.
                properties:
                  revision:
                    description: revision is the highest one that a quorum had applied.
                    format: int64
                    minimum: 0
                    type: integer
                  voters:
                    description: voters are those of etcd's member list.
                    items:
                      description: TaskVoter is a voter before a roll.
                      properties:
                        name:
                          description: name is the member's name.
                          maxLength: 63
                          minLength: 1
                          type: string
                        version:
                          description: version is that of its etcd. It is absent if
                            the member did not answer.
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
                  conditions are Stalled (the progress deadline was missed), Reconciling (the task is unfinished), Ready (the task
                  has succeeded) and Verified (False if the members could not be asked for the result, Unknown while that is tried).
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
                        description: skipped says why the task has continued without
                          the comparison. It is absent if the comparison has run.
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
                        description: skipped says why the task has continued without
                          the comparison. It is absent if the comparison has run.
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
                    description: failures is the number of those reads that failed.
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
                description: left lists what a task that gave up could not complete
                  or give back.
                items:
                  description: TaskLeftover is something that a task has left to a
                    person.
                  properties:
                    error:
                      description: error is how the last attempt has failed. It is
                        absent if there was no error.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    message:
                      description: message says what is left, and how to go on.
                      maxLength: 2048
                      minLength: 1
                      type: string
                    name:
                      description: name identifies it within the task.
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
                      description: |-
                        claims lists the member's data claim, and the claims that are replaced together with it, such as a separate WAL
                        claim.
                      items:
                        description: TaskClaim is one of a member's claims before
                          and after the task.
                        properties:
                          name:
                            description: name is the claim's name. The task does not
                              change it.
                            maxLength: 253
                            minLength: 1
                            type: string
                          newReclaimPolicy:
                            description: newReclaimPolicy is the one that newVolume
                              was created with. The volume gets it back when the member
                              has it.
                            maxLength: 16
                            minLength: 1
                            type: string
                          newSettings:
                            description: newSettings are the settings of the claim
                              when the member was done.
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: size is the storage that the claim requests.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                                x-kubernetes-int-or-string: true
                              storageClassName:
                                description: storageClassName is the name of the claim's
                                  StorageClass. It is absent if the claim has no class.
                                maxLength: 253
                                minLength: 1
                                type: string
                              volumeAttributesClassName:
                                description: volumeAttributesClassName is the name
                                  of the claim's VolumeAttributesClass. It is absent
                                  if the claim has no such class.
                                maxLength: 253
                                minLength: 1
                                type: string
                            type: object
                          newUID:
                            description: newUID is the UID of the claim after the
                              task.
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
                            description: oldReclaimPolicy is that of oldVolume before
                              a copy. The volume gets it back if the member keeps
                              it.
                            maxLength: 16
                            minLength: 1
                            type: string
                          oldSettings:
                            description: oldSettings are the settings of the claim
                              before the task. They are absent if the claim did not
                              exist.
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: size is the storage that the claim requests.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                                x-kubernetes-int-or-string: true
                              storageClassName:
                                description: storageClassName is the name of the claim's
                                  StorageClass. It is absent if the claim has no class.
                                maxLength: 253
                                minLength: 1
                                type: string
                              volumeAttributesClassName:
                                description: volumeAttributesClassName is the name
                                  of the claim's VolumeAttributesClass. It is absent
                                  if the claim has no such class.
                                maxLength: 253
                                minLength: 1
                                type: string
                            type: object
                          oldUID:
                            description: oldUID is the UID of the claim before the
                              task.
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
                      description: comparison is that of the voters' hashes before
                        this member gave up its data.
                      properties:
                        comparedAt:
                          description: comparedAt is when it ended.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        differing:
                          description: differing are the members with another hash.
                          items:
                            maxLength: 63
                            minLength: 1
                            type: string
                          maxItems: 15
                          type: array
                          x-kubernetes-list-type: atomic
                        majority:
                          description: majority are the members with the hash that
                            a majority of the voters has. It is absent if no hash
                            has a majority.
                          items:
                            maxLength: 63
                            minLength: 1
                            type: string
                          maxItems: 15
                          type: array
                          x-kubernetes-list-type: atomic
                        revision:
                          description: revision is the one that was hashed.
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
                          description: failure says why the copy was given up. The
                            member then starts on its old volumes, and the task fails.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        progressAt:
                          description: progressAt is when copied last grew.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        releasedAt:
                          description: releasedAt is when the member was allowed to
                            start on the new volumes. From then on it never starts
                            on the old ones.
                          format: date-time
                          pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                          type: string
                        revision:
                          description: revision is the member's revision before it
                            was stopped. It must report at least this one afterwards.
                          format: int64
                          minimum: 0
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
                      description: join is set if a task of type replace creates the
                        member's claims itself. copy then has its release and its
                        failure.
                      properties:
                        dataDir:
                          description: 'dataDir is etcd''s data directory: the name
                            of a claim template, and a path on its volume.'
                          maxLength: 1024
                          minLength: 1
                          type: string
                        group:
                          description: 'group is the ID of their group. Default: root.'
                          format: int64
                          minimum: 1
                          type: integer
                        guardedPods:
                          description: |-
                            guardedPods are the other members' pods, if a learner would count as ready. Policy etcdmember-evictions denies evicting them until
                            the member votes or the task ends.
                          items:
                            maxLength: 253
                            minLength: 1
                            type: string
                          maxItems: 15
                          type: array
                          x-kubernetes-list-type: atomic
                        peerURLs:
                          description: peerURLs are those with which the member is
                            added as a learner.
                          items:
                            maxLength: 512
                            minLength: 1
                            type: string
                          maxItems: 8
                          type: array
                          x-kubernetes-list-type: atomic
                        user:
                          description: 'user is the ID of the user who owns these
                            directories. Default: root.'
                          format: int64
                          minimum: 1
                          type: integer
                        walDir:
                          description: walDir is the directory of etcd's log in the
                            same form, if it has one of its own.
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
                    oldRevision:
                      description: oldRevision is the member's revision when the task
                        began with it. A member that keeps its data must report at
                        least this one afterwards.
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
                    startedAt:
                      description: startedAt is when the first step for this member
                        started.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    votingSince:
                      description: votingSince is the start of the current uninterrupted
                        time as a healthy voter, after the task disrupted the member.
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
              observedGeneration:
                description: observedGeneration is the generation of the spec that
                  the executor last acted on.
                format: int64
                minimum: 0
                type: integer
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
              restore:
                description: restore is what a task of type restore has found, and
                  what it restores.
                properties:
                  askedAt:
                    description: askedAt is when the task began to wait for its confirmation.
                      From then on the number of voters does not change.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  backup:
                    description: backup is the latest backup in the store, as it was
                      read back.
                    properties:
                      dbSize:
                        anyOf:
                        - type: integer
                        - type: string
                        description: dbSize is the size of the restored database.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      keys:
                        description: keys is the number of keys, without deleted ones.
                        format: int64
                        minimum: 0
                        type: integer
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
                        description: state is Sound, Corrupt (it can't be restored),
                          Lost (there is none) or Unknown.
                        enum:
                        - Sound
                        - Corrupt
                        - Lost
                        - InUse
                        - Unknown
                        type: string
                      takenAt:
                        description: 'takenAt is the time up to which the backup has
                          all writes, by the Lease of the snapshot with its revision.
                          Absent: unknown.'
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                    required:
                    - state
                    type: object
                  confirmedRevision:
                    description: confirmedRevision is the revision of the member's
                      data whose restore was confirmed. Older data is not restored
                      in its place.
                    format: int64
                    minimum: 0
                    type: integer
                  data:
                    description: data lists the members' data, as it was found on
                      their volumes.
                    items:
                      description: RestoreData is the data of a member.
                      properties:
                        alarmed:
                          description: alarmed says that the state is Corrupt only
                            because alarm CORRUPT is raised for the member. Such data
                            is restored if the member is named.
                          type: boolean
                        clusterID:
                          description: clusterID is the ID of the cluster that the
                            data belongs to.
                          maxLength: 16
                          minLength: 1
                          pattern: ^[0-9a-f]{1,16}$
                          type: string
                        dataPath:
                          description: dataPath and walPath are where the data is
                            on the member's volumes, below the names of the claim
                            templates.
                          maxLength: 1024
                          type: string
                        dbSize:
                          anyOf:
                          - type: integer
                          - type: string
                          description: dbSize is the size of the database.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                        empty:
                          description: empty says that the member's volumes had no
                            data when they were read after all members had stopped.
                            Such volumes can be pruned.
                          type: boolean
                        fencedAddress:
                          description: fencedAddress is the IP address of the member's
                            pod, if its node could not be reached. The restore stops
                            if the member answers there.
                          maxLength: 64
                          type: string
                        hashes:
                          description: hashes are checksums of sound data at some
                            of its revisions, the oldest first.
                          items:
                            description: RestoreHash is a checksum of keys and their
                              values. It is not the one that etcd reports.
                            properties:
                              hash:
                                description: hash is hexadecimal.
                                maxLength: 16
                                minLength: 1
                                type: string
                              revision:
                                description: revision is the one at which the keys
                                  existed.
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
                        inconsistent:
                          description: 'inconsistent says that a Partial recovery
                            lacks more than the last writes: any key may be missing
                            or old. Other data and the backup are preferred.'
                          type: boolean
                        index:
                          description: index is the log's last entry. Of data with
                            the same term, that with the higher index is newer.
                          format: int64
                          minimum: 0
                          type: integer
                        knownIDs:
                          description: knownIDs are the IDs of the present and removed
                            members in the data. A full list may be incomplete.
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
                        learner:
                          description: learner says that the member does not vote,
                            by its own data.
                          type: boolean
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
                          description: 'neededSize is the size that a new volume must
                            have for this data. Absent: the member''s own volume is
                            large enough.'
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                        node:
                          description: node is where the data was read. The source's
                            new volume must be usable there.
                          maxLength: 253
                          type: string
                        origin:
                          description: 'origin is a checksum of the first request
                            in the log. It differs between clusters that were bootstrapped
                            with the same IDs. Absent: unknown.'
                          maxLength: 16
                          type: string
                        recovery:
                          description: |-
                            recovery says what corrupt data still gives: Whole, Partial, or WithSnapshot if its log needs one. term, index and revision are then those of
                            what can be recovered. Absent: nothing.
                          enum:
                          - Whole
                          - Partial
                          - WithSnapshot
                          type: string
                        removed:
                          description: removed says that the member was removed from
                            its cluster, by its own data.
                          type: boolean
                        revision:
                          description: revision is the revision of the database, without
                            the entries of the log that it has not applied.
                          format: int64
                          minimum: 0
                          type: integer
                        served:
                          description: served says that the member had a quorum when
                            its data was first read.
                          type: boolean
                        state:
                          description: state is Sound, Corrupt, Lost, InUse or Unknown.
                          enum:
                          - Sound
                          - Corrupt
                          - Lost
                          - InUse
                          - Unknown
                          type: string
                        stopped:
                          description: stopped says that the data was read after the
                            task had stopped all members, so that it does not change
                            any more.
                          type: boolean
                        superseded:
                          description: superseded says that the data is left from
                            before an earlier restore, on a claim that no voter uses.
                            It is ignored.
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
                                description: first is the index of the first one that
                                  the WAL has.
                                format: int64
                                minimum: 1
                                type: integer
                              last:
                                description: last is the index of the last one.
                                format: int64
                                minimum: 1
                                type: integer
                              term:
                                description: term is that of the entries.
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
                          description: unapplied is how many entries at the end of
                            the log the database has not applied. Each can be a further
                            revision.
                          format: int64
                          minimum: 0
                          type: integer
                        v2Keys:
                          description: v2Keys says that keys were written with etcd's
                            v2 API. They are not restored.
                          type: boolean
                        voters:
                          description: voters is the membership in the data.
                          items:
                            description: RestoreVoter is a voter of a membership.
                            properties:
                              id:
                                description: id is its ID in etcd.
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
                                description: peerURLs are the URLs by which the other
                                  members reach it.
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
                          description: walPath is empty if the log is in the data
                            directory.
                          maxLength: 1024
                          type: string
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
                  fromBackup:
                    description: fromBackup says that the backup is restored, and
                      not a member's data.
                    type: boolean
                  made:
                    description: 'made describes the new data. It is recorded together
                      with the new volumes. Absent: the agent in the task''s pods
                      is too old to report it.'
                    properties:
                      alarms:
                        description: alarms are those that the data has kept, such
                          as "CORRUPT of main-1". The cluster refuses writes until
                          they are disarmed.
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
                        description: 'keys is the number of keys at that revision,
                          as they were counted in the source. Absent: there are none.'
                        format: int64
                        minimum: 0
                        type: integer
                      revision:
                        description: revision is its first revision. All earlier ones
                          are compacted.
                        format: int64
                        minimum: 1
                        type: integer
                    required:
                    - clusterID
                    - revision
                    type: object
                  publishedRevision:
                    description: publishedRevision is the highest revision that any
                      member, snapshot or backup was known to have. Those of the restored
                      cluster are higher.
                    format: int64
                    minimum: 0
                    type: integer
                  refusal:
                    description: refusal is why the task gives back what it holds,
                      and then ends without a restore.
                    properties:
                      message:
                        description: message explains it.
                        maxLength: 4096
                        minLength: 1
                        type: string
                      reason:
                        description: reason is the one that the task ends with.
                        maxLength: 128
                        minLength: 1
                        type: string
                      rule:
                        description: rule is the number of the safety rule.
                        format: int32
                        minimum: 1
                        type: integer
                    required:
                    - reason
                    type: object
                  replicas:
                    description: replicas is the number of replicas that the StatefulSet
                      gets when the task starts the members.
                    format: int32
                    minimum: 1
                    type: integer
                  scaledToZero:
                    description: scaledToZero says that the StatefulSet had no replicas.
                      replicas is the number of members then, which start only with
                      restored data.
                    type: boolean
                  setUID:
                    description: setUID is the UID of that StatefulSet.
                    maxLength: 64
                    minLength: 1
                    type: string
                  snapshotOwner:
                    description: 'snapshotOwner is the ID of the user as whom a snapshot
                      on a claim is read, because etcd''s user may not. Absent: etcd''s
                      user reads it.'
                    format: int64
                    minimum: 1
                    type: integer
                  source:
                    description: source is the member whose data is restored.
                    maxLength: 63
                    type: string
                  statement:
                    description: |-
                      statement says what is restored, to how many voters, and what is lost. It is there before the confirmation, and is updated when the stopped
                      members' data has been read.
                    properties:
                      formerVoters:
                        description: 'formerVoters is the number of voters in the
                          newest data. Absent: unknown.'
                        format: int32
                        minimum: 1
                        type: integer
                      identity:
                        description: |-
                          identity says whether the data is of this cluster: Same, Other or Unknown. Clusters that were bootstrapped with the same peer URLs and
                          token have the same IDs, and count as the same.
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
                        description: lostWrites is the lower bound of loss AtLeast,
                          in revisions. There is no upper bound.
                        format: int64
                        minimum: 1
                        type: integer
                      revision:
                        description: 'revision is the revision of that data. A member''s
                          WAL can add later ones. Absent: unknown.'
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
                        description: voters is the number of members that the cluster
                          comes back with. status.members names them.
                        format: int32
                        minimum: 1
                        type: integer
                    required:
                    - identity
                    - loss
                    - source
                    - voters
                    type: object
                  version:
                    description: 'version is the cluster''s minor version of etcd,
                      such as 3.6. Absent: unknown.'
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
              steps:
                description: steps lists the last 256 steps in order. Each is recorded
                  before it is carried out.
                items:
                  description: TaskStep is one step. It is recorded before it is carried
                    out.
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
                  required:
                  - name
                  - number
                  - recordedAt
                  type: object
                maxItems: 256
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
                      guardedPods are the other members' pods while the task has one member down. Policy etcdmember-rollouts denies the StatefulSet's
                      controller to delete them.
                    items:
                      maxLength: 253
                      minLength: 1
                      type: string
                    maxItems: 15
                    type: array
                    x-kubernetes-list-type: atomic
                  keepTemplate:
                    description: keepTemplate is true if only the claims are changed,
                      and not the workload's claim templates. It is chosen when the
                      task starts.
                    type: boolean
                  manifest:
                    description: manifest is where the original StatefulSet's manifest
                      is kept, as CONFIGMAP/KEY, in the cluster's namespace.
                    maxLength: 512
                    minLength: 1
                    type: string
                  manifestHash:
                    description: manifestHash is the SHA-256 of that manifest, without
                      its update strategy. A manifest with another hash was changed,
                      and is not used.
                    maxLength: 64
                    minLength: 64
                    type: string
                  method:
                    description: |-
                      method is Replace if the members rejoin with empty volumes, Copy if their volumes are copied, and Expand if these grow in place.
                      It is chosen when the task starts.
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
                      strategy. The task restores it at the end.
                    maxLength: 64
                    minLength: 1
                    type: string
                type: object
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: a finished task stays as it ended
          rule: '!has(oldSelf.status) || !has(oldSelf.status.phase) || !(oldSelf.status.phase
            in [''Succeeded'', ''Failed'', ''Aborted'', ''Rejected'']) || (has(self.status)
            && has(self.status.phase) && self.status.phase == oldSelf.status.phase)'
    served: true
    storage: true
    subresources:
      status: {}
