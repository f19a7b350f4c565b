---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    etcdmember.github.io/schema-version: "12"
  labels:
    app.kubernetes.io/part-of: kubectl-etcdmember
  name: etcdmembers.druid.gardener.cloud
spec:
  group: druid.gardener.cloud
  names:
    kind: EtcdMember
    listKind: EtcdMemberList
    plural: etcdmembers
    shortNames:
    - edm
    singular: etcdmember
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .status.state
      name: State
      type: string
    - jsonPath: .status.subState
      name: Role
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.id
      name: ID
      type: string
    - jsonPath: .status.dbSize
      name: DB
      type: string
    - jsonPath: .status.revision
      name: Revision
      type: integer
    - jsonPath: .status.peerTLSEnabled
      name: Peer-TLS
      type: boolean
    - jsonPath: .status.version
      name: Version
      priority: 1
      type: string
    - jsonPath: .status.clusterID
      name: Cluster-ID
      priority: 1
      type: string
    - jsonPath: .status.volume.volume
      name: Volume
      priority: 1
      type: string
    - jsonPath: .status.publishedAt
      name: Published
      priority: 1
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.action.type
      name: Action
      type: string
    - jsonPath: .status.action.state
      name: Action-State
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          EtcdMember represents one member of an etcd cluster. The object holds the member's published state, and the action that the member is
          requested to carry out.

          The object has the member's name, which is the pod's name unless the cluster has a member name prefix. Deleting an EtcdMember does not
          delete data or stop etcd.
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
            description: spec identifies the member, and holds its bootstrap permit
              and its current action.
            properties:
              action:
                description: action is the current action for the member's agent or
                  the controller to carry out. The progress and the result are in
                  status.action.
                properties:
                  archive:
                    description: archive configures an action of type Archive. Required
                      for that type, and not allowed for others.
                    properties:
                      mode:
                        description: |-
                          mode is RetainVolume, which makes the member's volumes outlive their PVCs, or VolumeSnapshot, which takes a snapshot of
                          each PVC with the default VolumeSnapshotClass. KeepAside and Store are deprecated, and fail with reason NotSupported.
                        enum:
                        - RetainVolume
                        - VolumeSnapshot
                        - KeepAside
                        - Store
                        type: string
                      storeName:
                        description: storeName is required for the deprecated mode
                          Store, and not allowed otherwise. The value is not used.
                        maxLength: 63
                        minLength: 1
                        type: string
                    required:
                    - mode
                    type: object
                    x-kubernetes-validations:
                    - message: storeName must be set if, and only if, mode is Store
                      rule: has(self.storeName) == (self.mode == 'Store')
                  id:
                    description: |-
                      id identifies the action. It must be unique among the member's actions, for example the UID of a task and the number
                      of its step.
                    maxLength: 128
                    minLength: 1
                    pattern: ^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                    type: string
                  notAfter:
                    description: |-
                      notAfter is the latest time at which the action may start. An action that has not started by then is Failed with
                      reason Expired.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  rollVolume:
                    description: |-
                      rollVolume configures an action of type RollVolume, in the same way as spec.config.rollVolumes of an EtcdMemberTask. Required for
                      that type, and not allowed for others.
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
                  stepDown:
                    description: stepDown configures an action of type StepDown. Not
                      allowed for other types.
                    properties:
                      to:
                        description: 'to is the name of the new leader. Default: the
                          most caught-up other voter.'
                        maxLength: 63
                        minLength: 1
                        type: string
                    type: object
                  type:
                    description: |-
                      type is Hold, Archive, Verify, StepDown, Defragment or RollVolume. The controller runs an EtcdMemberTask for Archive, Defragment
                      and RollVolume, so these types also require the verb archive, defragment or rollVolumes on etcdmembertasks. Hold fails with
                      reason NotSupported unless an agent starts the member's etcd.
                    enum:
                    - Hold
                    - Archive
                    - Verify
                    - StepDown
                    - Defragment
                    - RollVolume
                    type: string
                required:
                - id
                - type
                type: object
                x-kubernetes-validations:
                - message: archive must be set if, and only if, type is Archive
                  rule: has(self.archive) == (self.type == 'Archive')
                - message: stepDown may be set only if type is StepDown
                  rule: '!has(self.stepDown) || self.type == ''StepDown'''
                - message: rollVolume must be set if, and only if, type is RollVolume
                  rule: has(self.rollVolume) == (self.type == 'RollVolume')
                - message: 'an action is immutable: use a new id to request another
                    action'
                  rule: self.id != oldSelf.id || self == oldSelf
              bootstrap:
                description: |-
                  bootstrap permits the member to start with an empty data directory as an initial member of a new cluster. Without a permit, a member
                  with an empty data directory can only join an existing cluster, as a learner.
                properties:
                  initialCluster:
                    description: initialCluster lists the names of all initial members,
                      1 to 15.
                    items:
                      maxLength: 63
                      minLength: 1
                      type: string
                    maxItems: 15
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                  permit:
                    description: |-
                      permit is the UID of the bootstrap record, which is the ConfigMap etcdmember-KIND-CLUSTER. A member uses a permit at
                      most once, and records that in status.bootstrapPermitUsed before its first start.
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - initialCluster
                - permit
                type: object
              clusterRef:
                description: clusterRef names the Etcd or StatefulSet, in the same
                  namespace, that runs the cluster's pods. Immutable.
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
                x-kubernetes-validations:
                - message: 'clusterRef is immutable: a member does not change its
                    cluster'
                  rule: self == oldSelf
              podName:
                description: podName is the name of the member's pod. Only that pod's
                  agent may publish the member's status. Immutable.
                maxLength: 63
                minLength: 1
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: 'podName is immutable: it is the identity that may publish
                    the member''s status'
                  rule: self == oldSelf
            required:
            - clusterRef
            - podName
            type: object
            x-kubernetes-validations:
            - message: 'bootstrap may be added or removed, not changed: a permit bootstraps
                one cluster, once'
              rule: '!has(oldSelf.bootstrap) || !has(self.bootstrap) || self.bootstrap
                == oldSelf.bootstrap'
          status:
            description: status is the member's published state. It is absent until
              the first publication.
            properties:
              action:
                description: action is the progress and the result of spec.action.
                properties:
                  compactRevision:
                    description: |-
                      compactRevision is the revision at which the hashed data was compacted, or -1 if it never was. Two hashes can be
                      compared only if their revision and compactRevision are equal.
                    format: int64
                    minimum: -1
                    type: integer
                  finishedAt:
                    description: finishedAt is when the action succeeded or failed.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  hash:
                    description: 'hash is the result of an action of type Verify:
                      the hash of the database up to revision, in lower-case hexadecimal.'
                    maxLength: 64
                    type: string
                  id:
                    description: id is the id of the action in spec.action that this
                      status belongs to.
                    maxLength: 128
                    minLength: 1
                    type: string
                  location:
                    description: |-
                      location is where an action of type Archive or RollVolume kept the data: the name of the PersistentVolume or the VolumeSnapshot.
                      If the member has several PVCs, the names are separated by commas.
                    maxLength: 1024
                    type: string
                  message:
                    description: message describes the state in a sentence.
                    maxLength: 1024
                    type: string
                  progress:
                    description: progress is the state of that task while the task
                      is unfinished.
                    properties:
                      message:
                        description: message is the task's message.
                        maxLength: 1024
                        minLength: 1
                        type: string
                      phase:
                        description: phase is the phase of the task. It is absent
                          while the task changes another member.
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
                        description: reason is the reason for the task's phase.
                        maxLength: 128
                        minLength: 1
                        type: string
                      turn:
                        description: turn is set while the task changes another member.
                          It is Pending before this member's turn, and Done afterwards.
                        enum:
                        - Pending
                        - InProgress
                        - Done
                        - Skipped
                        type: string
                    type: object
                  reason:
                    description: reason is the reason for the state, in CamelCase.
                    maxLength: 128
                    type: string
                  revision:
                    description: revision is the last revision in the hash.
                    format: int64
                    minimum: 0
                    type: integer
                  startedAt:
                    description: startedAt is when the member started the action.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  state:
                    description: state is InProgress, Succeeded or Failed.
                    enum:
                    - InProgress
                    - Succeeded
                    - Failed
                    type: string
                  task:
                    description: |-
                      task is the name of the EtcdMemberTask that carries out an action of type Archive, Defragment or RollVolume. The task does not
                      exist yet while reason is Queued.
                    maxLength: 253
                    type: string
                  type:
                    description: type is the type of that action.
                    enum:
                    - Hold
                    - Archive
                    - Verify
                    - StepDown
                    - Defragment
                    - RollVolume
                    type: string
                required:
                - id
                - state
                - type
                type: object
                x-kubernetes-map-type: atomic
              actionPolicy:
                description: |-
                  actionPolicy records that the admission policy for Archive, Defragment and RollVolume is enforced. The controller records each type
                  once, and runs an action of that type only if the action was stored afterwards.
                properties:
                  additionalTypes:
                    description: |-
                      additionalTypes lists the types, besides Archive and Defragment, that the policy is confirmed to check. An older policy admits
                      other types without the task's verb.
                    items:
                      description: 'MemberActionType is the type of an action: Hold,
                        Archive, Verify, StepDown, Defragment or RollVolume.'
                      enum:
                      - Hold
                      - Archive
                      - Verify
                      - StepDown
                      - Defragment
                      - RollVolume
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: set
                  confirmedAt:
                    description: confirmedAt is when the controller first confirmed
                      that the policy is enforced.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  uncheckedAction:
                    description: |-
                      uncheckedAction is the id of the action that was already stored when the policy was confirmed for its type. The permissions of
                      its author may not have been checked, so the controller runs no task for that action.
                    maxLength: 128
                    type: string
                required:
                - confirmedAt
                type: object
                x-kubernetes-map-type: atomic
              alarms:
                description: alarms lists the alarms that this member has raised,
                  for example NOSPACE or CORRUPT.
                items:
                  maxLength: 64
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: set
              bootstrapPermitUsed:
                description: bootstrapPermitUsed is the bootstrap permit that the
                  member has used. A member never uses a permit twice.
                maxLength: 64
                minLength: 1
                type: string
              certificates:
                description: |-
                  certificates lists the validity of the member's TLS certificates. A certificate that could not be read is absent. After a renewal,
                  the old dates of the peer certificate can remain for up to an hour.
                items:
                  description: MemberCertificate is the validity of a TLS certificate.
                  properties:
                    notAfter:
                      description: notAfter is when the certificate expires.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    notBefore:
                      description: notBefore is when the certificate becomes valid.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    type:
                      description: |-
                        type is Server (shown to clients), Peer (shown to the other members) or CA (the authority that expires first in the chain of
                        the server certificate).
                      enum:
                      - Server
                      - Peer
                      - CA
                      type: string
                  required:
                  - notAfter
                  - type
                  type: object
                maxItems: 3
                type: array
                x-kubernetes-list-type: atomic
              clusterID:
                description: |-
                  clusterID is the cluster ID that the member reports, in lower-case hexadecimal. All members of a cluster have the same
                  ID. Two clusters can have the same ID too, because etcd derives it from the peer URLs and the cluster token.
                maxLength: 16
                minLength: 1
                pattern: ^[0-9a-f]{1,16}$
                type: string
              conditions:
                description: |-
                  conditions describe the member and its cluster. The agent or the observer writes Ready, DataVolumeReadOnly and
                  DataCorrupt. The controller writes Reconciling, Stalled, ActionFinished, ClusterReady and ClusterAllMembersReady, and sets Ready to
                  Unknown with reason PublisherLost if the heartbeat expires.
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
              dbSize:
                anyOf:
                - type: integer
                - type: string
                description: dbSize is the size of the database file.
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
              dbSizeInUse:
                anyOf:
                - type: integer
                - type: string
                description: dbSizeInUse is dbSize without the free pages, which defragmentation
                  would release.
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
              dbSizeQuota:
                anyOf:
                - type: integer
                - type: string
                description: dbSizeQuota is the database size at which etcd raises
                  alarm NOSPACE.
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
              finishedRolls:
                description: |-
                  finishedRolls lists the last 16 actions of type RollVolume whose task has ended, oldest first. Such an action does not run again. Only
                  the controller writes this field.
                items:
                  description: FinishedRoll is the result of an action of type RollVolume.
                    It outlasts status.action and the task.
                  properties:
                    finishedAt:
                      description: finishedAt is when the action ended.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    id:
                      description: id is the id of the action.
                      maxLength: 128
                      minLength: 1
                      type: string
                    location:
                      description: location is where the action kept the old data.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    reason:
                      description: reason is the reason for the state, in CamelCase.
                      maxLength: 128
                      minLength: 1
                      type: string
                    settingsHash:
                      description: settingsHash identifies the settings in rollVolume.
                      maxLength: 64
                      minLength: 1
                      type: string
                    state:
                      description: state is Succeeded or Failed.
                      enum:
                      - InProgress
                      - Succeeded
                      - Failed
                      type: string
                  required:
                  - finishedAt
                  - id
                  - settingsHash
                  - state
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              id:
                description: id is the member's ID, in lower-case hexadecimal without
                  padding, as etcdctl prints it.
                maxLength: 16
                minLength: 1
                pattern: ^[0-9a-f]{1,16}$
                type: string
              lastComparison:
                description: |-
                  lastComparison is the result of the last comparison of the member's data with the data of the other members. The controller writes
                  this field, and removes the field when the member is replaced.
                properties:
                  comparedAt:
                    description: comparedAt is when the comparison ended.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  memberID:
                    description: memberID is the ID that the member had. The result
                      does not apply to a member with another ID.
                    maxLength: 16
                    minLength: 1
                    pattern: ^[0-9a-f]{1,16}$
                    type: string
                  result:
                    description: |-
                      result is Equal if the member has the majority's data, and Differs if the member has other data. The result is Disputed if the
                      members have different data, and either no majority agrees or the majority started empty.
                    enum:
                    - Equal
                    - Differs
                    - Disputed
                    type: string
                  revision:
                    description: revision is the last revision that was compared.
                    format: int64
                    minimum: 0
                    type: integer
                  task:
                    description: task is the name of the EtcdMemberTask that compared
                      the data. It is absent if the controller has repeated a comparison.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - result
                type: object
                x-kubernetes-map-type: atomic
              lastDefragmentation:
                description: lastDefragmentation is the last defragmentation of the
                  member's database.
                properties:
                  endTime:
                    description: endTime is when the defragmentation succeeded or
                      failed.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  finalDBSize:
                    anyOf:
                    - type: integer
                    - type: string
                    description: finalDBSize is the size of the database file after
                      the defragmentation.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  initialDBSize:
                    anyOf:
                    - type: integer
                    - type: string
                    description: initialDBSize is the size of the database file before
                      the defragmentation.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  message:
                    description: message describes the status in a sentence.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is the reason for the status, in CamelCase.
                    maxLength: 128
                    type: string
                  reconstructed:
                    description: |-
                      reconstructed is true if the defragmentation was inferred afterwards from logs, counters or samples. In that case, the times are
                      approximate.
                    type: boolean
                  startTime:
                    description: startTime is when the defragmentation started.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  status:
                    description: status is InProgress, Succeeded or Failed.
                    enum:
                    - InProgress
                    - Succeeded
                    - Failed
                    type: string
                type: object
              lastRestoration:
                description: lastRestoration is the last restoration of the member's
                  data.
                properties:
                  endTime:
                    description: endTime is when the restoration succeeded or failed.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  message:
                    description: message describes the status in a sentence.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is the reason for the status, in CamelCase.
                    maxLength: 128
                    type: string
                  reconstructed:
                    description: |-
                      reconstructed is true if the restoration was inferred afterwards from logs, counters or samples. In that case, the times are
                      approximate.
                    type: boolean
                  revision:
                    description: revision is the last revision of the backup that
                      was restored.
                    format: int64
                    minimum: 0
                    type: integer
                  startTime:
                    description: startTime is when the restoration started.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  status:
                    description: status is InProgress, Succeeded or Failed.
                    enum:
                    - InProgress
                    - Succeeded
                    - Failed
                    type: string
                  type:
                    description: type is FromSnapshot for data from a backup, and
                      FromLeader for data that the member copied as a learner.
                    enum:
                    - FromSnapshot
                    - FromLeader
                    type: string
                  writesLost:
                    description: |-
                      writesLost is true if acknowledged writes are proven to be lost. If writesLost is false and writesMayBeLost is true, the loss is
                      unknown.
                    type: boolean
                  writesMayBeLost:
                    description: writesMayBeLost is true if the restored data may
                      lack writes that the cluster had acknowledged.
                    type: boolean
                type: object
              lastVerification:
                description: |-
                  lastVerification is the result of the last action of type Verify that has read the member's database. The
                  controller writes this field, which outlasts status.action.
                properties:
                  memberID:
                    description: memberID is the ID that the member had. The result
                      does not apply to a member with another ID.
                    maxLength: 16
                    minLength: 1
                    pattern: ^[0-9a-f]{1,16}$
                    type: string
                  message:
                    description: message describes the damage.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  result:
                    description: result is Intact or Damaged.
                    enum:
                    - Intact
                    - Damaged
                    type: string
                  verifiedAt:
                    description: verifiedAt is when the action ended.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                required:
                - memberID
                - result
                - verifiedAt
                type: object
                x-kubernetes-map-type: atomic
              observation:
                description: |-
                  observation records what the controller's observer has already processed, so that each event is reported only once. The field is
                  absent if the member has an agent.
                properties:
                  answeredAt:
                    description: answeredAt is when the member last responded.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  clusterID:
                    description: clusterID is the cluster ID in the member's last
                      response.
                    maxLength: 16
                    minLength: 1
                    pattern: ^[0-9a-f]{1,16}$
                    type: string
                  defragmentationMilliseconds:
                    description: defragmentationMilliseconds is the total duration
                      of the defragmentations since etcdStartedAt.
                    format: int64
                    minimum: 0
                    type: integer
                  defragmentations:
                    description: defragmentations is the number of defragmentations
                      that the etcd process has completed since etcdStartedAt.
                    format: int64
                    minimum: 0
                    type: integer
                  etcdStartedAt:
                    description: etcdStartedAt is when etcd's process started.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  highestRevision:
                    description: highestRevision is the highest revision that the
                      member has had under clusterID since a loss of writes was last
                      reported.
                    format: int64
                    minimum: 1
                    type: integer
                  highestRevisionAt:
                    description: highestRevisionAt is when the member last had highestRevision.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  id:
                    description: id is the member ID in the member's last response.
                    maxLength: 16
                    minLength: 1
                    pattern: ^[0-9a-f]{1,16}$
                    type: string
                  logReadUntil:
                    description: logReadUntil is the time of the last line of the
                      sidecar's log that was read.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  restorations:
                    description: restorations is the number of restorations that the
                      backup sidecar has completed since sidecarStartedAt.
                    format: int64
                    minimum: 0
                    type: integer
                  sidecarReadAt:
                    description: sidecarReadAt is when the counters of the backup
                      sidecar were read.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  sidecarStartedAt:
                    description: sidecarStartedAt is when the process of etcd-druid's
                      backup sidecar started.
                    format: date-time
                    pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                    type: string
                  stateUnconfirmed:
                    description: |-
                      stateUnconfirmed is true if state and subState are only the last values that the sidecar's log has shown. The
                      member may have started since, although the member has not responded.
                    type: boolean
                  unread:
                    description: unread lists the sources that the observer could
                      not read, with the reasons. Information that only these sources
                      provide is unknown.
                    maxLength: 1024
                    type: string
                type: object
              observedGeneration:
                description: observedGeneration is the generation of the spec that
                  the publisher last acted on.
                format: int64
                minimum: 0
                type: integer
              otherAlarms:
                description: |-
                  otherAlarms lists the alarms that this member reports for other member IDs, including IDs that are no longer in
                  the member list. Each alarm stops the writes of the whole cluster. The field does not affect condition Ready.
                items:
                  description: MemberAlarm is an alarm, with the member that has raised
                    the alarm.
                  properties:
                    memberID:
                      description: memberID is the ID that the alarm names.
                      maxLength: 16
                      minLength: 1
                      pattern: ^[0-9a-f]{1,16}$
                      type: string
                    type:
                      description: type is the name of the alarm, for example NOSPACE
                        or CORRUPT.
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - memberID
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              peerTLSEnabled:
                description: |-
                  peerTLSEnabled is true if every peer URL that the running etcd advertises uses https. The configured peer URLs can
                  differ.
                type: boolean
              publishedAt:
                description: |-
                  publishedAt is when the status was last published. It shows whether an observer is alive. An agent's heartbeat is the
                  Lease etcdmember-NAME.
                format: date-time
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                type: string
              publishedBy:
                description: publishedBy is the agent or observer that published the
                  status.
                properties:
                  samplingInterval:
                    description: samplingInterval is how often an observer reads the
                      member. States that last for less time can be missed.
                    type: string
                    x-kubernetes-validations:
                    - message: samplingInterval must not be negative
                      rule: duration(self) >= duration('0s')
                  schemaVersion:
                    description: schemaVersion is the version of this schema that
                      the publisher was built for. Publishers for version 1 omit the
                      field.
                    format: int32
                    minimum: 1
                    type: integer
                  type:
                    description: type is Agent for the agent in the member's pod,
                      and Observer for the controller's observer.
                    enum:
                    - Agent
                    - Observer
                    type: string
                  version:
                    description: version is the publisher's version.
                    maxLength: 64
                    type: string
                required:
                - type
                type: object
              raft:
                description: raft is the member's view of the raft log at publishedAt.
                properties:
                  appliedIndex:
                    description: appliedIndex is the index of the last log entry that
                      the member has applied to its store.
                    format: int64
                    minimum: 0
                    type: integer
                  index:
                    description: |-
                      index is the index of the last committed log entry that is certainly on the member's volume. If the log ends before this index, the
                      volume was rolled back.
                    format: int64
                    minimum: 0
                    type: integer
                  term:
                    description: term is the raft term.
                    format: int64
                    minimum: 0
                    type: integer
                type: object
              revision:
                description: |-
                  revision is the revision of the member's store at publishedAt. A new revision alone does not cause a publication, so the value can be
                  minutes old. After a loss of data, id is absent, and revision keeps the last value until the member has data again.
                format: int64
                minimum: 0
                type: integer
              snapshots:
                description: snapshots describes the backups that this member has
                  taken.
                properties:
                  accumulatedDeltaSize:
                    anyOf:
                    - type: integer
                    - type: string
                    description: accumulatedDeltaSize is the total size of the delta
                      snapshots since lastFull.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  lastDelta:
                    description: lastDelta is the last delta snapshot.
                    properties:
                      endRevision:
                        description: endRevision is the last revision in the snapshot.
                        format: int64
                        minimum: 0
                        type: integer
                      name:
                        description: name is the name of the uploaded file.
                        maxLength: 1024
                        type: string
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: size is the size of the uncompressed file.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      startRevision:
                        description: startRevision is the first revision in the snapshot.
                        format: int64
                        minimum: 0
                        type: integer
                      timestamp:
                        description: timestamp is when the snapshot was taken.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                    type: object
                  lastFull:
                    description: lastFull is the last full snapshot.
                    properties:
                      endRevision:
                        description: endRevision is the last revision in the snapshot.
                        format: int64
                        minimum: 0
                        type: integer
                      name:
                        description: name is the name of the uploaded file.
                        maxLength: 1024
                        type: string
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: size is the size of the uncompressed file.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                        x-kubernetes-int-or-string: true
                      startRevision:
                        description: startRevision is the first revision in the snapshot.
                        format: int64
                        minimum: 0
                        type: integer
                      timestamp:
                        description: timestamp is when the snapshot was taken.
                        format: date-time
                        pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                        type: string
                    type: object
                type: object
              state:
                description: 'state is the stage of the member''s life: New, Initializing,
                  Starting or Started.'
                enum:
                - New
                - Initializing
                - Starting
                - Started
                type: string
              subState:
                description: 'subState is the step within state. For state Started
                  it is the member''s role: Follower or Leader.'
                enum:
                - DBValidationSanity
                - DBValidationFull
                - Restoration
                - PendingLearner
                - Learner
                - Follower
                - Leader
                type: string
              transitions:
                description: transitions lists the last 20 changes of state and subState,
                  oldest first.
                items:
                  description: Transition is one change of state and subState.
                  properties:
                    message:
                      description: message describes the change in a sentence.
                      maxLength: 1024
                      type: string
                    reason:
                      description: reason is the reason for the change, in CamelCase.
                      maxLength: 128
                      minLength: 1
                      type: string
                    reconstructed:
                      description: |-
                        reconstructed is true if the transition was inferred afterwards from logs, counters or samples. In that case, the time is
                        approximate.
                      type: boolean
                    state:
                      description: state is the new state.
                      enum:
                      - New
                      - Initializing
                      - Starting
                      - Started
                      type: string
                    subState:
                      description: subState is the new sub-state. It is absent for
                        state New.
                      enum:
                      - DBValidationSanity
                      - DBValidationFull
                      - Restoration
                      - PendingLearner
                      - Learner
                      - Follower
                      - Leader
                      type: string
                    transitionTime:
                      description: transitionTime is when the state changed.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                  required:
                  - reason
                  - state
                  - transitionTime
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              version:
                description: version is the version of the running etcd, for example
                  3.7.3.
                maxLength: 64
                type: string
              volume:
                description: volume is the volume that holds the member's data.
                properties:
                  available:
                    anyOf:
                    - type: integer
                    - type: string
                    description: available is the free space of the file system that
                      the member can use, at publishedAt.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  capacity:
                    anyOf:
                    - type: integer
                    - type: string
                    description: capacity is the size of the file system, as seen
                      by the member. An observer publishes the capacity of the PVC
                      instead.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                  claim:
                    description: claim is the name of the PersistentVolumeClaim.
                    maxLength: 253
                    type: string
                  claimUID:
                    description: claimUID is the UID of the claim. A claim with the
                      same name and another UID is another volume.
                    maxLength: 64
                    minLength: 1
                    type: string
                  readOnly:
                    description: |-
                      readOnly is true if the file system is mounted read-only. An observer sets the field only if the member's logs show a read-only file
                      system, and never publishes false.
                    type: boolean
                  storageClass:
                    description: storageClass is the StorageClass of the PVC.
                    maxLength: 253
                    type: string
                  volume:
                    description: volume is the name of the PersistentVolume.
                    maxLength: 253
                    type: string
                  volumeHandle:
                    description: volumeHandle is the volume's ID in the storage system.
                    maxLength: 1024
                    type: string
                type: object
              volumeMismatches:
                description: volumeMismatches lists wrong volumes that were mounted
                  for this member. The member does not start on them.
                items:
                  description: VolumeMismatch is a wrong volume that was mounted for
                    a member (DEP-04, "Monitoring Volume Mismatches").
                  properties:
                    fixedAt:
                      description: fixedAt is when the right volume was mounted again.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    identifiedAt:
                      description: identifiedAt is when the member found the mismatch.
                      format: date-time
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$
                      type: string
                    numRestarts:
                      description: numRestarts is how often the member restarted with
                        the wrong volume.
                      format: int32
                      minimum: 0
                      type: integer
                    volumeID:
                      description: volumeID is the ID of the wrong volume in the storage
                        system.
                      maxLength: 1024
                      minLength: 1
                      type: string
                  required:
                  - volumeID
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-map-keys:
                - volumeID
                x-kubernetes-list-type: map
              voters:
                description: |-
                  voters lists the voting members in etcd's member list, as this member last reported the list. A voter counts for the
                  quorum even if the voter has neither a pod nor an EtcdMember.
                items:
                  description: Voter is a voting member in etcd's member list.
                  properties:
                    id:
                      description: id is the member's ID.
                      maxLength: 16
                      minLength: 1
                      pattern: ^[0-9a-f]{1,16}$
                      type: string
                    name:
                      description: name is the member's name in etcd. It is absent
                        if the member has never started, or if the name is too long.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - id
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name must be no longer than 63 characters: it is a pod''s
            name and the value of a label'
          rule: size(self.metadata.name) <= 63
        - message: metadata.name must be spec.podName, or a member name prefix, a
            hyphen and spec.podName
          rule: self.metadata.name == self.spec.podName || self.metadata.name.endsWith('-'
            + self.spec.podName)
        - message: spec.action may be replaced only after it has finished, see status.action;
            remove it first to withdraw it
          rule: '!has(oldSelf.spec.action) || !has(self.spec.action) || self.spec.action.id
            == oldSelf.spec.action.id || (has(oldSelf.status) && has(oldSelf.status.action)
            && oldSelf.status.action.id == oldSelf.spec.action.id && oldSelf.status.action.state
            in [''Succeeded'', ''Failed''])'
    served: true
    storage: true
    subresources:
      status: {}
