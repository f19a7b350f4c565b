#!/usr/bin/env bash
# The rival of BenchmarkRestore: restores StatefulSet main in place, from a snapshot that every node has. It checks nothing, and keeps no old data.
# Arguments: kubectl, the namespace, the snapshot, and an image with a shell.
set -euo pipefail
kubectl=("$1" -n "$2") snapshot=$3 shell=$4

read -r image user command <<<"$("${kubectl[@]}" get sts main \
  -o 'jsonpath={..containers[0].image} {.spec.template.spec.securityContext.runAsUser} {..containers[0].command[*]} {..containers[0].args[*]}')"
peers=$(grep -oP -- '--initial-cluster=\K\S+' <<<"$command")

"${kubectl[@]}" scale sts main --replicas=0
"${kubectl[@]}" wait --for=delete --timeout=5m pod/main-{0,1,2}
for peer in ${peers//,/ }; do
  cat <<EOF
---
apiVersion: v1
kind: Pod
metadata: {name: restore-${peer%%=*}}
spec:
  restartPolicy: Never
  securityContext: {runAsUser: $user, runAsGroup: $user}
  initContainers:
  - {name: erase, image: "$shell", command: [sh, -c, rm -r /volume/data], volumeMounts: [{name: data, mountPath: /volume}]}
  containers:
  - name: restore
    image: $image
    command: [etcdutl, snapshot, restore, /snapshot, --data-dir=/volume/data, --name=${peer%%=*}, "--initial-advertise-peer-urls=${peer#*=}",
      "--initial-cluster=$peers", --initial-cluster-token=main, --bump-revision=1000000000, --mark-compacted]
    volumeMounts: [{name: data, mountPath: /volume}, {name: snapshot, mountPath: /snapshot, readOnly: true}]
  volumes:
  - {name: data, persistentVolumeClaim: {claimName: data-${peer%%=*}}}
  - {name: snapshot, hostPath: {path: "$snapshot"}}
EOF
done | "${kubectl[@]}" create -f -
"${kubectl[@]}" wait --for=jsonpath='{.status.phase}'=Succeeded --timeout=5m pod/restore-main-{0,1,2}
"${kubectl[@]}" scale sts main --replicas=3
"${kubectl[@]}" delete pod/restore-main-{0,1,2}
