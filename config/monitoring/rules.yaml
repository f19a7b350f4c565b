# Alerts about etcd clusters. TestAlerts in internal/controller checks that each alert fires on what the controller exports,
# and that routine work fires none. testdata/alerts.yaml checks delays and texts.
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
  # A cluster that wakes up has no quorum yet, so the alerts about quorum ignore the first 10 minutes after a hibernation.
  - name: etcdmember-findings
    rules:
    # The controller cannot tell why a member is silent. If no member serves and one reports that it has no leader, the
    # quorum counts as lost. Without that report, the alert waits 30 seconds longer, because the members may be restarting.
    - alert: EtcdQuorumLost
      expr: |
        max without (instance, pod) (
          label_replace(etcdmember_finding{code=~"QuorumLost|QuorumUnknown", severity="Critical"}, "code", "QuorumLost", "", "")
          and on (namespace, cluster, kind) (etcdmember_cluster_leaderless_members > 0 and etcdmember_cluster_healthy_voters == 0)
          or etcdmember_finding{code="QuorumLost", severity="Critical"} and etcdmember_finding{code="QuorumLost"} offset 30s
        ) == 1
        unless on (namespace, cluster, kind) min_over_time(etcdmember_cluster_desired_members[10m]) == 0
      for: 30s
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has lost its quorum"
        description: "The cluster cannot accept writes. Do not delete any pod, PVC or member before you have read the runbook. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/QuorumLost.md
    - alert: EtcdQuorumUnknown
      expr: |
        max without (instance, pod) (etcdmember_finding{code="QuorumUnknown", severity="Critical"}) == 1
        unless on (namespace, cluster, kind) (etcdmember_cluster_leaderless_members > 0 and etcdmember_cluster_healthy_voters == 0)
        unless on (namespace, cluster, kind) min_over_time(etcdmember_cluster_desired_members[10m]) == 0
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
      expr: |
        max without (instance, pod) (etcdmember_finding{code="NoLeaderKnown", severity="Critical"}) == 1
        unless on (namespace, cluster, kind) min_over_time(etcdmember_cluster_desired_members[10m]) == 0
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has no leader"
        description: "The members respond, but no member can reach a leader. The cluster cannot accept writes. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/NoLeaderKnown.md
    - alert: EtcdHashesDiffer
      expr: max without (instance, pod) (etcdmember_finding{code="HashesDiffer", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "the members of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} hold different data"
        description: "What clients read depends on the member that they reach. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/HashesDiffer.md
    - alert: EtcdAlarmRaised
      expr: max without (instance, pod, member) (etcdmember_finding{code=~"AlarmRaised|AlarmOfRemovedMember", severity="Critical"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} refuses writes"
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
  # The verdicts, tasks, and the controller itself.
  - name: etcdmember
    rules:
    - alert: EtcdUnhealthy
      expr: |
        max without (instance, pod) (etcdmember_cluster_verdict{verdict="Unhealthy"}) == 1
        unless on (namespace, cluster, kind) min_over_time(etcdmember_cluster_desired_members[10m]) == 0
      for: 5m
      keep_firing_for: 5m
      labels: {severity: critical}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} is unhealthy"
        description: "The cluster has lost quorum, is split, or has corrupt data. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/reference/status.md#verdicts
    - alert: EtcdUnknown
      expr: max without (instance, pod) (etcdmember_cluster_verdict{verdict="Unknown"}) == 1
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "the state of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has been unknown for at least 15 minutes"
        description: "The agents or the controller cannot determine whether the cluster has quorum. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/reference/status.md#verdicts
    - alert: EtcdTaskStalled
      expr: max without (instance, pod) (etcdmember_task_stalled) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "EtcdMemberTask {{ $labels.namespace }}/{{ $labels.task }} is stalled"
        description: "The task has made no progress within its deadline, and no other task can start on {{ $labels.cluster }}. Details: kubectl etcdmember rollout status task/{{ $labels.task }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/TaskStalled.md
    - alert: EtcdAutomaticReplacementStopped
      expr: max by (namespace, cluster, kind) (etcdmember_finding{code="AutomaticReplacementStopped"}) == 1
      for: 1m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "the controller no longer replaces a lost member of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }}"
        description: "An automatic replacement has failed or was aborted, or the order is invalid. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/AutomaticReplacementStopped.md
    - alert: EtcdMemberControllerAbsent
      expr: absent(etcdmember_controller_active == 1)
      for: 10m
      labels: {severity: critical}
      annotations:
        summary: "no etcdmember-controller is active"
        description: "Tasks make no progress, members without an agent are not observed, and no other alert of this group can fire."
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/reference/controller.md#troubleshooting
  # Problems that lead to an outage or a loss unless somebody acts.
  - name: etcdmember-early-warnings
    rules:
    # A task stops members on purpose, so a task that makes progress suppresses this alert.
    - alert: EtcdDegraded
      expr: |
        max without (instance, pod) (etcdmember_cluster_verdict{verdict="Degraded"}) == 1
        unless on (namespace, cluster, kind) (
          etcdmember_task_phase{phase=~"Running|Waiting"} and on (namespace, task) etcdmember_task_stalled == 0
        )
      for: 15m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has been degraded for at least 15 minutes"
        description: "The cluster has quorum, but a member is down or has another problem. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/reference/status.md#verdicts
    - alert: EtcdDatabaseNearQuota
      expr: |
        max by (namespace, cluster, kind) (etcdmember_member_database_size_bytes / etcdmember_member_database_quota_bytes) >= 0.8
      for: 10m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "the database of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} fills {{ $value | humanizePercentage }} of its quota"
        description: "At 100%, etcd refuses writes. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DatabaseNearQuota.md
    # Only the largest database counts, because the database of a joining member grows quickly.
    - alert: EtcdDatabaseGrowing
      expr: |
        predict_linear(max by (namespace, cluster, kind) (etcdmember_member_database_size_bytes / etcdmember_member_database_quota_bytes)[4h:5m], 4 * 3600) > 1
        and max by (namespace, cluster, kind) (etcdmember_member_database_size_bytes / etcdmember_member_database_quota_bytes) > 0.5
      for: 30m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "the database of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} will reach its quota within 4 hours"
        description: "Check that the history is compacted, and which keys grow. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DatabaseNearQuota.md
    - alert: EtcdCertificateExpires
      expr: max by (namespace, cluster, kind) (etcdmember_finding{code="CertificateExpires"}) == 1
      for: 10m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "a certificate of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} expires soon, or is not valid"
        description: "Without a valid certificate, clients and members cannot connect. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/CertificateExpires.md
    # An agent measures the free space itself. Other members need the series of the kubelet.
    - alert: EtcdDataVolumeFull
      expr: |
        max by (namespace, cluster, kind, member) (
          etcdmember_finding{code="DataVolumeFull"}
          or (
            etcdmember_member_volume_info
            and on (namespace, persistentvolumeclaim) kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < 0.1
          )
        )
      for: 10m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "the volume of {{ $labels.member }} in etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} is more than 90% full"
        description: "etcd exits when its volume is full. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DataVolumeFull.md
    # This alert needs the series of etcd-druid's sidecars. Only the newest timestamp counts, because a former leader keeps
    # its last value. A sidecar that takes no backups reports 0.
    - alert: EtcdBackupStale
      expr: |
        max by (namespace, cluster, kind) (etcdmember_cluster_desired_members{kind="Etcd"}) > 0
        and on (namespace, cluster) time() - max by (namespace, cluster) (
          label_replace(etcdbr_snapshot_latest_timestamp{kind="Full"} > 0, "cluster", "$1", "pod", "(.+)-[0-9]+")
        ) > 25 * 3600
      for: 30m
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }} has had no full backup for more than 25 hours"
        description: "Read the log of the leader's backup sidecar. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/BackupStale.md
    # This alert needs kube-state-metrics. The patterns derive the CronJob's name, which has at most 52 characters.
    # If no Job is created, the last schedule time does not change, and the next schedule time stays in the past.
    # A run cannot succeed during a hibernation, so the alert waits a day for the next run.
    - alert: EtcdScheduledSnapshotsFail
      expr: |
        max by (namespace, cluster, kind, cronjob) (
          label_replace(etcdmember_cluster_desired_members{kind="StatefulSet"}, "cronjob", "$1-snapshots", "cluster", "(.{0,41}[^-.]).*")
          or label_replace(etcdmember_cluster_desired_members{kind="Etcd"}, "cronjob", "$1-etcd-snapshots", "cluster", "(.{0,36}[^-.]).*")
        )
        and on (namespace, cronjob) (
          kube_cronjob_spec_suspend == 1
          or time() - kube_cronjob_next_schedule_time > 600
          or (kube_cronjob_status_last_schedule_time unless kube_cronjob_status_last_successful_time >= kube_cronjob_status_last_schedule_time)
        )
        unless on (namespace, cronjob) time() - kube_cronjob_status_last_successful_time < 1800
        unless on (namespace, cluster, kind) min_over_time(etcdmember_cluster_desired_members[1d]) == 0
      for: 1h
      keep_firing_for: 5m
      labels: {severity: warning}
      annotations:
        summary: "CronJob {{ $labels.cronjob }} saves no snapshots of etcd cluster {{ $labels.namespace }}/{{ $labels.cluster }}"
        description: "The last run has not started or not succeeded, or the CronJob is suspended. Details: kubectl etcdmember doctor {{ $labels.cluster }} -n {{ $labels.namespace }}"
        runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/BackupStale.md
