package podspec

import "testing"

func TestInitialClusterState(t *testing.T) {
	for container, want := range map[string]string{
		`{command: [etcd, --data-dir=/data/x, --initial-cluster-state=new]}`: "new",
		`{command: [etcd, --data-dir=/data/x]}`:                              "new",
		`{command: [etcd, --config-file=/files/main-2.yaml]}`:                "new",
		`{command: [etcd, --config-file=/image/etcd.yaml]}`:                  "",
		`{env: [{name: ETCD_INITIAL_CLUSTER_STATE, value: existing}]}`:       "existing",
		`{envFrom: [configMapRef: {name: state}]}`:                           "new",
		`{command: [etcd, --data-dir=/data/x], envFrom: [secretRef: {}]}`:    "",
		`{command: [/image/start.sh]}`:                                       "",

		script("if test -e /x; then exec etcd --initial-cluster-state existing; fi; exec etcd --initial-cluster-state new"): "",
	} {
		pod := podOf(t, container)
		files := pod.ConfigMap
		pod.ConfigMap = func(name string) map[string]string {
			if name == "state" {
				return map[string]string{"ETCD_INITIAL_CLUSTER_STATE": "new"}
			}
			return files(name)
		}
		if got := Read(pod).InitialClusterState(); got != want {
			t.Errorf("%s: got %q, want %q", container, got, want)
		}
	}
}
