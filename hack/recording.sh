#!/usr/bin/env bash
# Records the terminal session that the README shows, on the lab with the tutorial's cluster. Run it with 'make recording'.
set -euo pipefail
cd "$(dirname "$0")/.."

# enter shows a comment, types a command, and runs it.
enter() {
  printf '\e[36m# %s\n\e[32m$\e[0m ' "$1"
  sleep 1
  for word in $2; do
    printf '\e[33m%s\e[0m ' "$word"
    sleep 0.15
  done
  sleep 1
  echo
  $2
  echo
}

if [[ ${1:-} == session ]]; then
  enter 'An ordinary StatefulSet of etcd. How is each member doing?' 'kubectl etcdmember status plain'
  sleep 3
  enter 'Move it to another storage class and smaller volumes, while it keeps serving.' \
    'kubectl etcdmember roll-volumes plain --storage-class lab-expandable --size 1Gi --soak 5s --yes'
  sleep 3
  enter 'The same members, on new volumes.' 'kubectl etcdmember status plain --live'
  touch "$WORK/succeeded"
  exit
fi

command -v termtosvg >/dev/null || { apt-get update && apt-get install -y --no-install-recommends termtosvg; }
WORK=$(mktemp -d)
export WORK
trap 'hack/tutorial-cleanup.sh; rm -r "$WORK"' EXIT

# A copy of the kubeconfig with a default namespace keeps the commands short.
cp "$KUBECONFIG" "$WORK/kubeconfig"
export KUBECONFIG=$WORK/kubeconfig
kubectl config set-context --current --namespace=etcd
kubectl etcdmember install -n etcdmember-system --image etcdmember.local/controller:dev --agent-image etcdmember.local/agent:dev
kubectl create namespace etcd
kubectl apply -f config/samples/plain.yaml
kubectl rollout status statefulset/plain --timeout=3m
kubectl exec plain-0 -- etcdctl put greeting hello

# termtosvg stops at the end of its input, which a FIFO that is also open for writing never reaches.
mkfifo "$WORK/input"
TERM=xterm-256color termtosvg record "$WORK/session.cast" --screen-geometry 100x32 --command 'hack/recording.sh session' <>"$WORK/input"
[[ -e $WORK/succeeded ]] || { echo "a command of the session failed, so the recording was not saved" >&2; exit 1; }

# Play the roll four times as fast: shorten the time before each redraw of its progress, which begins by turning line wrap off.
awk -F, 'NR > 1 {
  recorded = substr($1, 2)
  played += (recorded - previous) / (index($0, "[?7l") ? 4 : 1)
  previous = recorded
  sub(/^[^,]*/, "[" played)
} 1' "$WORK/session.cast" >"$WORK/fast.cast"
termtosvg render "$WORK/fast.cast" docs/recording.svg --template window_frame --min-frame-duration 50 --loop-delay 6000
