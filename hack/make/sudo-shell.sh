#!/usr/bin/env bash
# The Makefile's shell under sudo. This script keeps root's files out of the user's caches and build results.

# 'sudo -E' passes on the user's directories.
if [ ! -O "$HOME" ]; then
	export KUBECONFIG=${KUBECONFIG:-$HOME/.kube/config}
	HOME=~root
	unset XDG_CACHE_HOME XDG_CONFIG_HOME XDG_DATA_HOME GOCACHE GOMODCACHE GOPATH MAMBA_ROOT_PREFIX
fi
if [ ! -O . ]; then
	trap 'chown -hR "$SUDO_UID:$SUDO_GID" bin dist 2>/dev/null' EXIT
fi
bash -o pipefail "$@"
