#!/bin/sh
# Starts etcd from its variables, with the habits of the scripts in Bitnami's image. test/shapes/README.md lists those habits.
set -eu
. "${0%/*}/common.sh"

background=
trap 'stop_background; exit 143' TERM

# start_background runs an etcd that is not the final one. The arguments are additional variables.
start_background() {
	env "$@" etcd >/dev/shm/etcd.log 2>&1 &
	background=$!
}

stop_background() {
	if [ -n "$background" ]; then
		kill "$background" 2>/dev/null || true
		wait "$background" || true
	fi
	background=
}

# await repeats a command until it succeeds. It fails after 30 seconds, or when the etcd in the background has ended.
await() {
	deadline=$(($(date +%s) + 30))
	until "$@" >/dev/null 2>&1; do
		kill -0 "$background" 2>/dev/null && [ "$(date +%s)" -lt "$deadline" ] || return 1
		sleep 0.3
	done
}

join() {
	rm -rf "$ETCD_DATA_DIR"
	if [ -n "$own" ]; then
		ctl --endpoints="$peers" member remove "${own%%,*}"
	fi
	added=$(ctl --endpoints="$peers" member add "$ETCD_NAME" --peer-urls="$ETCD_INITIAL_ADVERTISE_PEER_URLS")
	ETCD_INITIAL_CLUSTER=$(echo "$added" | sed -n 's/^ETCD_INITIAL_CLUSTER="\(.*\)"$/\1/p')
	export ETCD_INITIAL_CLUSTER_STATE=existing
}

# others_are_majority succeeds if the healthy other members are a majority without this member.
others_are_majority() {
	[ -n "$members" ] || return 1
	healthy=$(ask_peers endpoint health 2>&1 | grep -c ' is healthy') || true
	size=$(echo "$ETCD_INITIAL_CLUSTER" | tr , '\n' | wc -l)
	[ "$healthy" -ge $(((size + 1) / 2)) ]
}

# passes_trial starts etcd until its log shows whether the peers accept the member.
passes_trial() {
	rejected='"level":"fatal"|permanently removed|ID mismatch'
	start_background
	await grep -qE "$rejected|established TCP streaming" /dev/shm/etcd.log || true
	stop_background
	! grep -qE "$rejected" /dev/shm/etcd.log
}

# The first member that notices a disaster leaves a mark for each member. A marked member loads the snapshot even if the others are healthy.
marks=/snapshots/.disaster_recovery

load_periodic_snapshot() {
	if mkdir "$marks" 2>/dev/null; then
		echo "$ETCD_INITIAL_CLUSTER" | tr , '\n' | sed "s|=.*||; s|^|$marks/|" | xargs touch
	else
		sleep 1 # The first member may still be writing the marks.
	fi
	rm -f "$marks/$ETCD_NAME"
	rmdir "$marks" 2>/dev/null || true
	snapshot=$(find /snapshots -name 'db-*' | sort | tail -n 1)
	if [ -z "$snapshot" ]; then
		echo "$ETCD_NAME finds neither a healthy majority nor a snapshot"
		exit 1
	fi
	echo "$ETCD_NAME erases its data, and loads $snapshot"
	rm -rf "$ETCD_DATA_DIR"
	etcdutl snapshot restore "$snapshot" --data-dir="$ETCD_DATA_DIR" --name="$ETCD_NAME" --initial-cluster="$ETCD_INITIAL_CLUSTER" \
		--initial-cluster-token="$ETCD_INITIAL_CLUSTER_TOKEN" --initial-advertise-peer-urls="$ETCD_INITIAL_ADVERTISE_PEER_URLS" >/dev/null 2>&1
}

is_authentication_on() {
	ctl auth status | grep -q 'Status: true'
}

enable_authentication() {
	is_authentication_on && return
	echo "$password" | etcdctl user add root --interactive=false || true
	etcdctl auth enable
}

# run_provisional runs the etcd that clients and peers cannot tell from the final one.
run_provisional() {
	start_background
	await enable_authentication || true
	sleep "${PROVISIONAL_SECONDS:-2}" &
	wait $!
	stop_background
}

# run_on_loopback runs an etcd that only peers can reach, until the command succeeds there.
run_on_loopback() {
	start_background ETCD_LISTEN_CLIENT_URLS=http://127.0.0.1:2379
	if ! await "$@"; then
		echo "$ETCD_NAME gives up, because its provisional etcd does not serve"
		stop_background
		exit 1
	fi
	stop_background
}

list_and_enable() {
	ctl member list && enable_authentication
}

ask_peers() {
	ctl --endpoints="$peers" --dial-timeout=2s --command-timeout=3s "$@"
}

peers=$(others) members=
if [ -n "$peers" ]; then
	members=$(ask_peers member list) || true
fi
own=$(echo "$members" | entry)

if [ -n "$members" ] && [ -z "$own" ]; then
	echo "$ETCD_NAME was removed from its cluster, and joins again without its data"
	join
elif [ ! -d "$ETCD_DATA_DIR/member" ]; then
	# An entry with a name and without client URLs would be that of a founder who is merely late.
	if [ -n "$members" ] && ! echo "$own" | grep -qF ", $ETCD_NAME, $ETCD_INITIAL_ADVERTISE_PEER_URLS, , "; then
		echo "$ETCD_NAME has no data, and joins again"
		join
	fi
elif [ -n "$peers" ]; then
	recovers=${ETCD_DISASTER_RECOVERY:-no}
	if [ "$recovers" = yes ] && [ -e "$marks/$ETCD_NAME" ]; then
		load_periodic_snapshot
	elif others_are_majority; then
		export ETCD_INITIAL_CLUSTER_STATE=existing
		if ! passes_trial; then
			echo "$ETCD_NAME has failed its trial start, and joins again without its data"
			join
		fi
	elif [ "$recovers" = yes ]; then
		load_periodic_snapshot
	fi
fi

case "${password:+password},${PROVISIONAL_ON_LOOPBACK:-no},${ETCD_NAME##*-},${ETCD_INITIAL_CLUSTER_STATE:-new}" in
password,no,0,*) run_provisional ;;
password,yes,0,*) run_on_loopback list_and_enable ;;
password,yes,*,new) run_on_loopback is_authentication_on ;;
esac
echo "$ETCD_NAME starts its final etcd"
exec etcd
