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

// The IDs are from the examples of etcd's documentation.
func TestBootstrap(t *testing.T) {
	const flags = `etcd, --data-dir=/data/x, --name=infra1, "--initial-cluster=infra1=http://127.0.0.1:12380,infra2=http://127.0.0.1:22380"`
	const withToken = flags + ", --initial-cluster-token=etcd-cluster-1"
	for container, want := range map[string][2]string{
		`{command: [` + withToken + `]}`:                                      {"etcd-cluster-1", "8211f1d0f64f3269"},
		`{command: [` + withToken + `, --initial-cluster-state=existing]}`:    {},
		`{command: [etcd, --data-dir=/data/x, --initial-cluster=a=http://a]}`: {"etcd-cluster", ""},
		`{command: [/image/start.sh]}`:                                        {},

		`{command: [` + flags + `], env: [{name: ETCD_INITIAL_CLUSTER_TOKEN, valueFrom: {secretKeyRef: {name: s, key: k}}}]}`: {},
	} {
		if token, id := Read(podOf(t, container)).Bootstrap(); [2]string{token, id} != want {
			t.Errorf("%s: got %q and %q, want %q", container, token, id, want)
		}
	}
}
