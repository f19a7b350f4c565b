# Keys for k9s: copy this file to ~/.config/k9s/plugins/. All of them only read.
# The names that k9s fills in are arguments of the shell, and never part of its script.
plugins:
  etcdmember-status:
    shortCut: Shift-E
    description: etcd status
    scopes: [statefulsets, etcds]
    command: env
    background: false
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, '"$@" 2>&1 | less', sh,
      kubectl, etcdmember, status, $NAME, --live, -n, $NAMESPACE, --context, $CONTEXT]
  etcdmember-doctor:
    shortCut: Shift-D
    description: etcd doctor
    scopes: [statefulsets, etcds]
    command: env
    background: false
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, '"$@" 2>&1 | less', sh,
      kubectl, etcdmember, doctor, $NAME, --live, -n, $NAMESPACE, --context, $CONTEXT]
  etcdmember-timeline:
    shortCut: Shift-H
    description: etcd timeline
    scopes: [statefulsets, etcds]
    command: env
    background: false
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, '"$@" 2>&1 | less', sh,
      kubectl, etcdmember, timeline, $NAME, -n, $NAMESPACE, --context, $CONTEXT]
  etcdmember-describe:
    shortCut: Shift-E
    description: etcd member
    scopes: [pods, etcdmembers]
    command: env
    background: false
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, '"$@" 2>&1 | less', sh,
      kubectl, etcdmember, describe, $NAME, --live, -n, $NAMESPACE, --context, $CONTEXT]
  etcdmember-task:
    shortCut: Shift-E
    description: etcd task
    scopes: [etcdmembertasks]
    command: env
    background: false
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, '"$@" 2>&1 | less', sh,
      kubectl, etcdmember, rollout, status, task/$NAME, --watch=false, -n, $NAMESPACE, --context, $CONTEXT]
  etcdmember-drain:
    shortCut: Shift-E
    description: etcd drain check
    scopes: [nodes]
    command: env
    background: false
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, '"$@" 2>&1 | less', sh,
      kubectl, etcdmember, doctor, --drain, $NAME, -A, --context, $CONTEXT]
