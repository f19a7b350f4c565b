# Alerts about etcd clusters. Each critical finding has an alert that links to the finding's page. A test compares the alerts with
# docs/findings, and runs the cases in testdata/alerts.yaml.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: etcdmember
  labels:
    app.kubernetes.io/name: etcdmember-controller
    app.kubernetes.io/part-of: kubectl-etcdmember
spec:
  groups:
  # After a restart, the controller exports no cluster metrics for a minute. keep_firing_for bridges that gap.
  - name: etcdmember-findings
    rules:
    - alert: EtcdQuorumLost
      expr: max without (instance, pod) (etcdmember_finding{code="QuorumLost", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has lost its quorum"
        description: "The cluster cannot accept writes. Do not delete any pod, PVC or member before you have read the runbook. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/QuorumLost.md
    - alert: EtcdQuorumUnknown
      expr: max without (instance, pod) (etcdmember_finding{code="QuorumUnknown", severity="Critical"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} may have lost its quorum"
        description: "Too few members are known to be healthy, and the state of the others is unknown. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/QuorumUnknown.md
    - alert: EtcdClusterSplit
      expr: max without (instance, pod) (etcdmember_finding{code="ClusterSplit", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "the members of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} belong to different clusters"
        description: "Clients read and write different data, depending on the member that they reach. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/ClusterSplit.md
    - alert: EtcdDuplicateMemberID
      expr: max without (instance, pod) (etcdmember_finding{code="DuplicateMemberID", severity="Critical"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "two members of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} have the same ID"
        description: "The two members may be running on copies of the same data. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DuplicateMemberID.md
    - alert: EtcdRevisionsDiffer
      expr: max without (instance, pod) (etcdmember_finding{code="RevisionsDiffer", severity="Critical"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "two members of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} serve different data"
        description: "The members' revisions differ, and replication lag does not explain the difference. Details: kubectl etcdmember doctor {{ $labels.cluster }} --live -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/RevisionsDiffer.md
    - alert: EtcdDataCorrupt
      expr: max without (instance, pod) (etcdmember_finding{code="DataCorrupt", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd member {{ $labels.namespace }}/{{ $labels.member }} reports corrupt data"
        description: "The cluster can return wrong data even while it has quorum. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DataCorrupt.md
    - alert: EtcdNoLeaderKnown
      expr: max without (instance, pod) (etcdmember_finding{code="NoLeaderKnown", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has no leader"
        description: "The members respond, but no member can reach a leader. The cluster cannot accept writes. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/NoLeaderKnown.md
    - alert: EtcdContainerNotReady
      expr: max without (instance, pod) (etcdmember_finding{code="ContainerNotReady", severity="Critical"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "no pod of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} is ready"
        description: "etcd is serving, but clients cannot reach etcd through the Service. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/ContainerNotReady.md
    - alert: EtcdHashesDiffer
      expr: max without (instance, pod) (etcdmember_finding{code="HashesDiffer", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "the members of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} hold different data"
        description: "What clients read depends on the member that they reach. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/HashesDiffer.md
    - alert: EtcdCertificateExpires
      expr: max without (instance, pod) (etcdmember_finding{code="CertificateExpires", severity="Critical"}) == 1
      for: 1h
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "a certificate of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} is about to expire, or has expired"
        description: "Members and clients cannot open new connections with an expired certificate. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/CertificateExpires.md
    - alert: EtcdClaimYoung
      expr: max without (instance, pod) (etcdmember_finding{code="ClaimYoung", severity="Critical"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has started without its data"
        description: "No member and no backup has the cluster's previous data. Stop the clients that write to the cluster. Do not delete any volume. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/ClaimYoung.md
    - alert: EtcdAlarmRaised
      expr: max without (instance, pod, member) (etcdmember_finding{code="AlarmRaised", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has a full database"
        description: "Alarm NOSPACE stops all writes until space is freed and the alarm is disarmed. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/AlarmRaised.md
    - alert: EtcdDataRestored
      expr: max without (instance, pod, member) (etcdmember_finding{code="DataRestored", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has lost its data"
        description: "There is no evidence that the data was restored. Stop the clients that write to the cluster. Do not delete any volume. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DataRestored.md
    - alert: EtcdWritesMayBeLost
      expr: max without (instance, pod) (etcdmember_finding{code="DataRestored", severity=~"Warning|Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} may have lost writes"
        description: "The data of {{ $labels.member }} was replaced by a backup or by an empty database. Details: kubectl etcdmember timeline {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DataRestored.md
    - alert: EtcdDataWithoutClaim
      expr: max without (instance, pod) (etcdmember_finding{code="DataWithoutClaim", severity="Critical"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} is losing data that is not stored on a PVC"
        description: "The data on an emptyDir is lost with its pod. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DataWithoutClaim.md
    - alert: EtcdRolloutFails
      expr: max without (instance, pod) (etcdmember_finding{code="RolloutFails", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "a rollout is about to stop etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }}"
        description: "The first pod with the new template is failing, and the next pod to be replaced is needed for quorum. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/RolloutFails.md
    - alert: EtcdStatefulSetWaits
      expr: max without (instance, pod) (etcdmember_finding{code="StatefulSetWaits", severity="Critical"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "the StatefulSet of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} waits for a pod that can't become ready"
        description: "That pod needs members that the StatefulSet has not created yet. The cluster will not recover automatically. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/StatefulSetWaits.md
    - alert: EtcdProbeFailsOnAlarm
      expr: max without (instance, pod) (etcdmember_finding{code="ProbeFailsOnAlarm", severity="Critical"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "a liveness probe restarts full members of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }}"
        description: "Alarm NOSPACE makes the probe fail. The restarts do not free any space, and can cause a loss of quorum. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/ProbeFailsOnAlarm.md
  # The verdicts, tasks, and the controller itself.
  - name: etcdmember
    rules:
    - alert: EtcdUnhealthy
      expr: max without (instance, pod) (etcdmember_cluster_verdict{verdict="Unhealthy"}) == 1
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} is unhealthy"
        description: "The cluster has lost quorum, is split, or has corrupt data. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/inspect/status.md#verdicts
    - alert: EtcdUnknown
      expr: max without (instance, pod) (etcdmember_cluster_verdict{verdict="Unknown"}) == 1
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "the state of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has been unknown for at least 15 minutes"
        description: "The agents or the controller cannot determine whether the cluster has quorum. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/inspect/status.md#verdicts
    - alert: EtcdTaskStalled
      expr: max without (instance, pod) (etcdmember_task_stalled) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "EtcdMemberTask {{ $labels.namespace }}/{{ $labels.task }} is stalled"
        description: "The task has made no progress within its deadline, and no other task can start on {{ $labels.cluster }}. Details: kubectl etcdmember rollout status task/{{ $labels.task }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/TaskStalled.md
    - alert: EtcdMemberControllerAbsent
      expr: absent(etcdmember_controller_active == 1)
      for: 10m
      labels: {severity: critical}
      annotations:
        summary: "no etcdmember-controller is active"
        description: "Tasks make no progress, members without an agent are not observed, and no other alert of this group can fire."
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/look-up/controller.md#troubleshooting
