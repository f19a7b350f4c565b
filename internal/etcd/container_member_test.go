package etcd

import "testing"

func TestIsMember(t *testing.T) {
	for _, tc := range []struct {
		name string
		c    Container
		want bool
		// may says that it may be one.
		may bool
	}{
		{"kubeadm", Container{Name: "etcd", Image: "registry.k8s.io/etcd:3.5.21-0", Command: []string{"etcd", "--name=cp-1"}}, true, false},
		{"OpenShift", Container{Name: "etcd", Command: []string{"/bin/sh", "-c", "#!/bin/sh\nexec nice -n -19 ionice -c2 -n0 etcd \\\n  --initial-advertise-peer-urls=https://10.0.0.1:2380"}}, true, false},
		{"a chart that sets variables", Container{Name: "db", Image: "docker.io/bitnami/etcd:3.5", Env: []string{"ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380"}}, true, false},
		{"druid", Container{Name: "etcd", Image: "registry/gardener/etcd-wrapper:v0.6.2", Args: []string{"start-etcd"}}, true, false},
		{"the image alone", Container{Name: "store", Image: "localhost:5000/coreos/etcd@sha256:0123"}, true, false},
		{"a shell", Container{Name: "main", Command: []string{"sh", "-c", "exec etcd --listen-peer-urls=http://0.0.0.0:2380"}}, true, false},
		{"a proxy", Container{Name: "etcd", Image: "coreos/etcd:v3.5.21", Command: []string{"etcd", "grpc-proxy", "start"}}, false, false},
		{"a gateway", Container{Name: "etcd", Image: "coreos/etcd:v3.5.21", Args: []string{"etcd", "gateway", "start"}}, false, false},
		{"a client", Container{Name: "etcd", Image: "coreos/etcd:v3.5.21", Command: []string{"etcdctl", "snapshot", "save", "x"}}, false, false},
		{"an API server", Container{Name: "kube-apiserver", Command: []string{"kube-apiserver", "--etcd-servers=https://127.0.0.1:2379"}}, false, false},
		{"a word of another program", Container{Name: "manager", Command: []string{"/manager", "--component", "etcd"}}, false, false},
		{"its name alone", Container{Name: "etcd"}, false, true},
		{"a script, and options of members", Container{Name: "store", Command: []string{"/run.sh"}, Env: []string{"ETCD_INITIAL_ADVERTISE_PEER_URLS=http://a:2380"}}, true, false},
		{"a script, its workload's name, and etcd's probe", Container{Name: "store", Command: []string{"/run.sh"}, Probes: []string{"/health:2381"}, PodNames: []string{"orders-etcd"}}, true, false},
		{"a script, its directory, and etcd's ports", Container{Name: "store", Command: []string{"/run.sh"}, Ports: []int{2379, 2380}, Mounts: []Mount{{"data", "/var/lib/etcd"}}}, true, false},
		{"a script that is probed by etcdctl", Container{Name: "store", Command: []string{"/run.sh"}, Probes: []string{"/bin/sh -c etcdctl --cacert=ca endpoint health"}}, false, true},
		{"a database that has etcd in it", Container{Name: "pd", Image: "pingcap/pd:v8.5.0", Command: []string{"/bin/sh", "/usr/local/bin/pd_start_script.sh"}, Ports: []int{2379, 2380}}, false, true},
		{"the same, by its options", Container{Name: "pd", Command: []string{"/pd-server", "--peer-urls=http://0.0.0.0:2380", "--advertise-peer-urls=http://pd-0:2380"}}, false, false},
		{"a backup, by its workload's name", Container{Name: "backup", Command: []string{"/backup.sh"}, PodNames: []string{"etcd-backup"}}, false, false},
		{"certificates of etcd", Container{Name: "prometheus", Mounts: []Mount{{"certs", "/etc/prometheus/secrets/etcd"}}}, false, false},
		{"health of something else", Container{Name: "web", Probes: []string{"/health:8080", "/readyz:6443"}}, false, false},
		{"nothing", Container{}, false, false},
	} {
		if got, may := tc.c.IsMember(), tc.c.MayBeMember(); got != tc.want || may != (tc.may || tc.want) {
			t.Errorf("%s: is a member %t, may be one %t", tc.name, got, may)
		}
	}
}
