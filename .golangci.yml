# What 'make verify' checks. Each exclusion names its reason.
version: "2"

run:
  build-tags: [soak] # the long tests too
  relative-path-mode: gomod

linters:
  default: none
  enable:
    - errcheck      # an error is handled, or dropped visibly with "_ ="
    - errorlint     # wrapped errors are compared with errors.Is and errors.As
    - exhaustive    # a switch over an enumeration names each value, or has a default
    - govet
    - ineffassign
    - kubeapilinter # API types follow the Kubernetes conventions
    - misspell
    - nolintlint    # a nolint comment names its linter and its reason, and is needed
    - staticcheck
    - unparam       # no parameter or result that is always the same
    - unused
  settings:
    errcheck:
      exclude-functions:
        # If a message can't be printed, neither can that error.
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    exhaustive:
      default-signifies-exhaustive: true
      ignore-types: [/internal/roll/step\.Name$] # the steps of all tasks: code that handles some of them ignores the others
    nolintlint:
      require-explanation: true
      require-specific: true
    staticcheck:
      # Correctness (SA), simplifications (S) and the style checks (ST) that staticcheck itself has on. The quick fixes (QF) are suggestions.
      checks: [
        "SA*", "S1*", "ST1*", "-ST1000", "-ST1003", "-ST1016", "-ST1020", "-ST1021", "-ST1022", "-ST1023",
        # These analyze every function of every library, which takes longer than all other linters. 'make soak-lint' deletes the next line.
        "-SA4017", "-SA4018", "-SA4023", "-SA5012", "-S1011", # slow
      ]

    custom:
      kubeapilinter:
        type: module
        settings:
          linters:
            enable: ["*"]
            disable:
              # They have no rules of their own.
              - conflictingmarkers
              - dependenttags
              - forbiddenmarkers
              - namingconventions
              - preferredmarkers
              # An absent field is not known. An empty one, of a publisher in another language, must not cost the whole status.
              - minlength
          lintersConfig:
            conditions: {useProtobuf: Forbid, usePatchStrategy: Forbid}
            defaults: {preferredDefaultMarker: "kubebuilder:default"}
            optionalfields: {pointers: {preference: WhenRequired}}

  exclusions:
    warn-unused: true
    rules:
      # errcheck is for the product. A test finds a failed step by what it asserts afterwards.
      - linters: [errcheck]
        path: _test\.go$|^(test|hack)/
      # Deferred cleanup: of connections, of what is only read, of temporary files. Code that writes a file checks its Sync or Close itself.
      - linters: [errcheck]
        source: '^\s*defer ([\w.]+\.Close\(\)|os\.Remove(All)?\()'
      # A test's message may show an error that is nil, which %w can't print. No caller unwraps it.
      - linters: [errorlint]
        path: _test\.go$
        text: non-wrapping format verb
      # A parameter of a test's helper shows what a case is about, even while all cases have the same value.
      - linters: [unparam]
        path: _test\.go$
        text: always receives
      # The oracle of rolls and the worlds that it judges stay as they are, so that they prove that a change keeps all decisions.
      - linters: [exhaustive]
        path: ^internal/roll/(internal/oracle/.+|(exhaustive|set|world)_test)\.go$
      # Only these packages have API types.
      - linters: [kubeapilinter]
        path-except: ^pkg/apis/
      # A task has one phase at a time and ends in one of four ways, as etcd-druid's EtcdOpsTask does; conditions say it for 'kubectl wait'.
      - linters: [kubeapilinter]
        text: 'nophase: .*(EtcdMemberTaskStatus\.Phase|TaskMemberStatus\.Phase|MemberActionProgress\.Phase)'
      # DEP-04 has these names. Where it has a bool, it is a pointer here, and absent is not known.
      - linters: [kubeapilinter]
        text: 'notimestamp: .*Snapshot\.Timestamp|nobools: .*EtcdMemberStatus\.PeerTLSEnabled'
      # A property of a mount, a permission and a request each have two values.
      - linters: [kubeapilinter]
        text: 'nobools: .*(Volume\.ReadOnly|EtcdMemberTaskSpec\.(AllowDowntime|CompareFirst|Finish|Force)|RollVolumes\.(Renew|KeepTemplate)|TaskWorkload\.(KeepTemplate|Partial)|Defragment\.Disarm|Upgrade\.SameRepository|Replace\.(Fenced|AllowDataLoss)|RestoreChoice\.(Requested|Recommended|AllowDataLoss)|RestoreArchive\.(VolumeSnapshot|Final|Pending)|RestoreEnds\.Pending|RestoreData\.(Empty|Stopped|Removed|Learner|Alarmed|Served|V2Keys|Superseded|Inconsistent|WithoutLog)|Restore\.(CompareBackup|NewCluster|ReadOlderArchives|VerifyOnly|Rehearse|ScheduledClaim|AllowDataLoss|FromBackup|ScaledToZero|HasArchives))'
      - linters: [kubeapilinter]
        text: 'nobools: .*(RestoreSnapshot\.Newest|RestoreRehearsal\.EmptyDir|RestoreData\.AuthEnabled|EtcdMemberTaskStatus\.NeedsPerson)'
      # What the observer has concluded is marked, or it is not.
      - linters: [kubeapilinter]
        text: 'nobools: .*(\.Reconstructed|Observation\.StateUnconfirmed|Restoration\.Writes(MayBe)?Lost)'
      # People write and read durations, in kubectl's own notation. CEL bounds those that are written.
      - linters: [kubeapilinter]
        text: 'nodurations: .*(Soak|MaxDowntime|ProgressDeadline|TTLAfterFinished|CompactAfter|SamplingInterval|LongestGap|LongestUnobserved)'
      # No field of a status has the empty string as a value, so it need not differ from an absent one.
      - linters: [kubeapilinter]
        text: 'optionalfields: .*(EtcdMemberStatus|Snapshot|Restoration|Defragmentation|Volume|Transition|Observation|MemberActionStatus|MemberActionPolicy|Publisher|EtcdMemberTaskStatus|TaskMemberStatus|TaskStep|TaskArchive|TaskEvidence|TaskRestore|RestoreData|RestoreBackup|RestoreConsent|RestoreEnds|RestoreSnapshot|RestoreRehearsal)\.\w+ has a valid zero value \(""\)'
      # These count from 1, or 0 says the same as an absent field.
      - linters: [kubeapilinter]
        text: 'optionalfields: .*(Restore(Backup|Made)\.Keys|RestoreData\.Unapplied|Observation\.(Defragmentation\w+|Restorations)|ObservedGeneration|Revision|EndRevision|Term|Index|AppliedIndex|HashRevision) has a valid zero value \(0\)'
      # A pointer says whether a struct is there, whatever fields it requires today.
      - linters: [kubeapilinter]
        text: 'optionalfields: .*does not allow the zero value\. (It must have the omitzero tag|The field does not need to be a pointer)'
      # A list without a pointer would make the released struct incomparable.
      - linters: [kubeapilinter]
        text: 'optionalfields: .*(MemberActionPolicy\.AdditionalTypes|RestoreBackup\.Alarms) underlying type does not need to be a pointer'
      # omitzero leaves an empty status out, which would say nothing.
      - linters: [kubeapilinter]
        text: 'optionalfields: .*(EtcdMember|EtcdMemberTask)\.Status (has a valid zero value|should have the omitempty tag)'
      # A time is a string in JSON, and omitzero leaves its zero out. The analyzer takes it for an object.
      - linters: [kubeapilinter]
        text: '(requiredfields|nonpointerstructs): .*(Transition\.TransitionTime|TaskStep\.RecordedAt|TaskComparison\.ComparedAt|Verification\.VerifiedAt|MemberActionPolicy\.ConfirmedAt|FinishedRoll\.FinishedAt|EarlierRestore\.StartedAt|MemberCertificate\.NotAfter)'
      # It is stored in an annotation, which has no schema.
      - linters: [kubeapilinter]
        text: '(maxlength|requiredfields|optionalfields): .*ArchiveRecord\.'

formatters:
  enable: [goimports]
  settings:
    goimports:
      local-prefixes: [github.com/etcdmember/kubectl-etcdmember]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
