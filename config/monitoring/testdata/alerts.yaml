# Tests of the alerts, in the format of "promtool test rules". For promtool itself, write the spec of ../rules.yaml to rules.yaml beside this file.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
- name: EtcdQuorumLost
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="", code="QuorumLost", severity="Critical", pod="controller-a"}'
      values: '_x2 1x4 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="", code="QuorumLost", severity="Warning", pod="controller-a"}'
      values: '1x41'
  alert_rule_test:
    - alertname: EtcdQuorumLost
      eval_time: 2m
      exp_alerts: []
    - alertname: EtcdQuorumLost
      eval_time: 4m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: QuorumLost, severity: critical}
        exp_annotations:
          summary: "etcd cluster etcd/main has lost its quorum"
          description: "The cluster cannot accept writes. Do not delete any pod, PVC or member before you have read the runbook. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/QuorumLost.md
    - alertname: EtcdQuorumLost
      eval_time: 23m
      exp_alerts: []
- name: EtcdQuorumUnknown
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="", code="QuorumUnknown", severity="Critical", pod="controller-a"}'
      values: '_x2 1x8 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="", code="QuorumUnknown", severity="Warning", pod="controller-a"}'
      values: '1x45'
  alert_rule_test:
    - alertname: EtcdQuorumUnknown
      eval_time: 6m
      exp_alerts: []
    - alertname: EtcdQuorumUnknown
      eval_time: 8m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: QuorumUnknown, severity: critical}
        exp_annotations:
          summary: "etcd cluster etcd/main may have lost its quorum"
          description: "Too few members are known to be healthy, and the state of the others is unknown. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/QuorumUnknown.md
    - alertname: EtcdQuorumUnknown
      eval_time: 27m
      exp_alerts: []
- name: EtcdClusterSplit
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="", code="ClusterSplit", severity="Critical", pod="controller-a"}'
      values: '_x2 1x4 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="", code="ClusterSplit", severity="Warning", pod="controller-a"}'
      values: '1x41'
  alert_rule_test:
    - alertname: EtcdClusterSplit
      eval_time: 2m
      exp_alerts: []
    - alertname: EtcdClusterSplit
      eval_time: 4m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: ClusterSplit, severity: critical}
        exp_annotations:
          summary: "the members of etcd cluster etcd/main belong to different clusters"
          description: "Clients read and write different data, depending on the member that they reach. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/ClusterSplit.md
    - alertname: EtcdClusterSplit
      eval_time: 23m
      exp_alerts: []
- name: EtcdDuplicateMemberID
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="", code="DuplicateMemberID", severity="Critical", pod="controller-a"}'
      values: '_x2 1x8 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="", code="DuplicateMemberID", severity="Warning", pod="controller-a"}'
      values: '1x45'
  alert_rule_test:
    - alertname: EtcdDuplicateMemberID
      eval_time: 6m
      exp_alerts: []
    - alertname: EtcdDuplicateMemberID
      eval_time: 8m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: DuplicateMemberID, severity: critical}
        exp_annotations:
          summary: "two members of etcd cluster etcd/main have the same ID"
          description: "The two members may be running on copies of the same data. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DuplicateMemberID.md
    - alertname: EtcdDuplicateMemberID
      eval_time: 27m
      exp_alerts: []
- name: EtcdRevisionsDiffer
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="", code="RevisionsDiffer", severity="Critical", pod="controller-a"}'
      values: '_x2 1x8 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="", code="RevisionsDiffer", severity="Warning", pod="controller-a"}'
      values: '1x45'
  alert_rule_test:
    - alertname: EtcdRevisionsDiffer
      eval_time: 6m
      exp_alerts: []
    - alertname: EtcdRevisionsDiffer
      eval_time: 8m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: RevisionsDiffer, severity: critical}
        exp_annotations:
          summary: "two members of etcd cluster etcd/main serve different data"
          description: "The members' revisions differ, and replication lag does not explain the difference. Details: kubectl etcdmember doctor main --live -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/RevisionsDiffer.md
    - alertname: EtcdRevisionsDiffer
      eval_time: 27m
      exp_alerts: []
- name: EtcdDataCorrupt
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="main-1", code="DataCorrupt", severity="Critical", pod="controller-a"}'
      values: '_x2 1x4 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="main-1", code="DataCorrupt", severity="Warning", pod="controller-a"}'
      values: '1x41'
  alert_rule_test:
    - alertname: EtcdDataCorrupt
      eval_time: 2m
      exp_alerts: []
    - alertname: EtcdDataCorrupt
      eval_time: 4m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, member: main-1, code: DataCorrupt, severity: critical}
        exp_annotations:
          summary: "etcd member etcd/main-1 reports corrupt data"
          description: "The cluster can return wrong data even while it has quorum. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DataCorrupt.md
    - alertname: EtcdDataCorrupt
      eval_time: 23m
      exp_alerts: []
- name: EtcdNoLeaderKnown
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="", code="NoLeaderKnown", severity="Critical", pod="controller-a"}'
      values: '_x2 1x4 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="", code="NoLeaderKnown", severity="Warning", pod="controller-a"}'
      values: '1x41'
  alert_rule_test:
    - alertname: EtcdNoLeaderKnown
      eval_time: 2m
      exp_alerts: []
    - alertname: EtcdNoLeaderKnown
      eval_time: 4m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: NoLeaderKnown, severity: critical}
        exp_annotations:
          summary: "etcd cluster etcd/main has no leader"
          description: "The members respond, but no member can reach a leader. The cluster cannot accept writes. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/NoLeaderKnown.md
    - alertname: EtcdNoLeaderKnown
      eval_time: 23m
      exp_alerts: []
- name: EtcdHashesDiffer
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="", code="HashesDiffer", severity="Critical", pod="controller-a"}'
      values: '_x2 1x4 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="", code="HashesDiffer", severity="Warning", pod="controller-a"}'
      values: '1x41'
  alert_rule_test:
    - alertname: EtcdHashesDiffer
      eval_time: 2m
      exp_alerts: []
    - alertname: EtcdHashesDiffer
      eval_time: 4m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: HashesDiffer, severity: critical}
        exp_annotations:
          summary: "the members of etcd cluster etcd/main hold different data"
          description: "What clients read depends on the member that they reach. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/HashesDiffer.md
    - alertname: EtcdHashesDiffer
      eval_time: 23m
      exp_alerts: []
- name: EtcdAlarmRaised
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="main-0", code="AlarmRaised", severity="Critical", pod="controller-a"}'
      values: '_x2 1x4 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="main-0", code="AlarmRaised", severity="Warning", pod="controller-a"}'
      values: '1x41'
  alert_rule_test:
    - alertname: EtcdAlarmRaised
      eval_time: 2m
      exp_alerts: []
    - alertname: EtcdAlarmRaised
      eval_time: 4m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: AlarmRaised, severity: critical}
        exp_annotations:
          summary: "etcd cluster etcd/main refuses writes"
          description: "Alarm NOSPACE stops all writes until space is freed and the alarm is disarmed. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/AlarmRaised.md
    - alertname: EtcdAlarmRaised
      eval_time: 23m
      exp_alerts: []
- name: EtcdDataRestored
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="StatefulSet", member="main-0", code="DataRestored", severity="Critical", pod="controller-a"}'
      values: '_x2 1x4 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="StatefulSet", member="main-0", code="DataRestored", severity="Warning", pod="controller-a"}'
      values: '1x41'
  alert_rule_test:
    - alertname: EtcdDataRestored
      eval_time: 2m
      exp_alerts: []
    - alertname: EtcdDataRestored
      eval_time: 4m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, code: DataRestored, severity: critical}
        exp_annotations:
          summary: "etcd cluster etcd/main has lost its data"
          description: "There is no evidence that the data was restored. Stop the clients that write to the cluster. Do not delete any volume. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DataRestored.md
    - alertname: EtcdDataRestored
      eval_time: 23m
      exp_alerts: []
- name: EtcdWritesMayBeLost
  interval: 1m
  input_series:
    - series: 'etcdmember_finding{namespace="etcd", cluster="main", kind="Etcd", member="main-0", code="DataRestored", severity="Warning", pod="controller-a"}'
      values: '_x2 1x8 _x30'
    - series: 'etcdmember_finding{namespace="etcd", cluster="other", kind="Etcd", member="other-1", code="DataRestored", severity="Notice", pod="controller-a"}'
      values: '1x45'
  alert_rule_test:
    - alertname: EtcdWritesMayBeLost
      eval_time: 2m
      exp_alerts: []
    - alertname: EtcdWritesMayBeLost
      eval_time: 4m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: Etcd, member: main-0, code: DataRestored, severity: warning}
        exp_annotations:
          summary: "etcd cluster etcd/main may have lost writes"
          description: "The data of main-0 was replaced by a backup or by an empty database. Details: kubectl etcdmember timeline main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/DataRestored.md
    - alertname: EtcdWritesMayBeLost
      eval_time: 27m
      exp_alerts: []
- name: EtcdUnhealthy
  interval: 1m
  input_series:
    - series: 'etcdmember_cluster_verdict{namespace="etcd", cluster="main", kind="StatefulSet", verdict="Unhealthy", pod="controller-a"}'
      values: '0x2 1x8 0x30'
    - series: 'etcdmember_cluster_verdict{namespace="etcd", cluster="main", kind="StatefulSet", verdict="Degraded", pod="controller-a"}'
      values: '1x45'
  alert_rule_test:
    - alertname: EtcdUnhealthy
      eval_time: 7m
      exp_alerts: []
    - alertname: EtcdUnhealthy
      eval_time: 9m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, verdict: Unhealthy, severity: critical}
        exp_annotations:
          summary: "etcd cluster etcd/main is unhealthy"
          description: "The cluster has lost quorum, is split, or has corrupt data. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/reference/status.md#verdicts
    - alertname: EtcdUnhealthy
      eval_time: 28m
      exp_alerts: []
- name: EtcdUnknown
  interval: 1m
  input_series:
    - series: 'etcdmember_cluster_verdict{namespace="etcd", cluster="main", kind="StatefulSet", verdict="Unknown", pod="controller-a"}'
      values: '0x2 1x18 0x30'
    - series: 'etcdmember_cluster_verdict{namespace="etcd", cluster="main", kind="StatefulSet", verdict="Degraded", pod="controller-a"}'
      values: '1x55'
  alert_rule_test:
    - alertname: EtcdUnknown
      eval_time: 17m
      exp_alerts: []
    - alertname: EtcdUnknown
      eval_time: 19m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, verdict: Unknown, severity: warning}
        exp_annotations:
          summary: "the state of etcd cluster etcd/main has been unknown for at least 15 minutes"
          description: "The agents or the controller cannot determine whether the cluster has quorum. Details: kubectl etcdmember doctor main -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/reference/status.md#verdicts
    - alertname: EtcdUnknown
      eval_time: 38m
      exp_alerts: []
- name: EtcdTaskStalled
  interval: 1m
  input_series:
    - series: 'etcdmember_task_stalled{namespace="etcd", cluster="main", kind="StatefulSet", task="main-roll-pods-x7k2p", type="rollPods", pod="controller-a"}'
      values: '0x2 1x4 0x30'
    - series: 'etcdmember_task_stalled{namespace="etcd", cluster="main", kind="StatefulSet", task="other", type="rollPods", pod="controller-a"}'
      values: '0x41'
  alert_rule_test:
    - alertname: EtcdTaskStalled
      eval_time: 3m
      exp_alerts: []
    - alertname: EtcdTaskStalled
      eval_time: 5m
      exp_alerts:
      - exp_labels: {namespace: etcd, cluster: main, kind: StatefulSet, task: main-roll-pods-x7k2p, type: rollPods, severity: warning}
        exp_annotations:
          summary: "EtcdMemberTask etcd/main-roll-pods-x7k2p is stalled"
          description: "The task has made no progress within its deadline, and no other task can start on main. Details: kubectl etcdmember rollout status task/main-roll-pods-x7k2p -n etcd"
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/findings/TaskStalled.md
    - alertname: EtcdTaskStalled
      eval_time: 24m
      exp_alerts: []
- name: EtcdMemberControllerAbsent
  interval: 1m
  input_series:
    - series: 'etcdmember_controller_active{pod="controller-a"}'
      values: '1x2 0x13 0x30'
    - series: 'etcdmember_controller_active{pod="controller-b"}'
      values: '0x15 1x30'
  alert_rule_test:
    - alertname: EtcdMemberControllerAbsent
      eval_time: 12m
      exp_alerts: []
    - alertname: EtcdMemberControllerAbsent
      eval_time: 14m
      exp_alerts:
      - exp_labels: {severity: critical}
        exp_annotations:
          summary: "no etcdmember-controller is active"
          description: "Tasks make no progress, members without an agent are not observed, and no other alert of this group can fire."
          runbook_url: https://github.com/etcdmember/kubectl-etcdmember/blob/main/docs/reference/controller.md#troubleshooting
    - alertname: EtcdMemberControllerAbsent
      eval_time: 33m
      exp_alerts: []
