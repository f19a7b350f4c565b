// Package distribution describes where Kubernetes distributions keep their own etcd on a node, and how each distribution removes a member.
// The package does no I/O.
package distribution

import "github.com/etcdmember/kubectl-etcdmember/internal/advice"

// LocalEndpoint is where a control-plane node reaches its own member.
const LocalEndpoint = "https://127.0.0.1:2379"

// UnknownNode is the placeholder for the name of a node.
const UnknownNode = "NODE"

// Distribution has the defaults of one distribution.
type Distribution struct {
	Name string
	// CA is the file with etcd's CA. It is empty if the certificates have no fixed names, or if nobody can log in to a node.
	CA string
	// Clients are certificates that etcd accepts, without the endings .crt and .key, the best one first.
	Clients []string
	// DataDir is etcd's data directory.
	DataDir string
	// Remove describes the distribution's own way to remove the member of a node that is gone. It is empty if there is no such way.
	Remove string
}

// The distributions.
var (
	Kubeadm = &Distribution{
		Name: "kubeadm", DataDir: "/var/lib/etcd", CA: "/etc/kubernetes/pki/etcd/ca.crt",
		Clients: []string{"/etc/kubernetes/pki/etcd/healthcheck-client", "/etc/kubernetes/pki/etcd/server"},
		Remove:  "run 'kubeadm reset' on the member's node, if that node still runs and is to leave the cluster. With Cluster API, delete the node's Machine",
	}
	K3s  = rancher("k3s", "k3s")
	RKE2 = rancher("RKE2", "rke2")
	K0s  = &Distribution{
		Name: "k0s", DataDir: "/var/lib/k0s/etcd", CA: "/var/lib/k0s/pki/etcd/ca.crt",
		Clients: []string{"/var/lib/k0s/pki/apiserver-etcd-client"},
		Remove:  "k0s etcd leave --peer-address ADDRESS",
	}
	Talos     = &Distribution{Name: "Talos", DataDir: "/var/lib/etcd", Remove: "talosctl etcd remove-member ID"}
	OpenShift = &Distribution{Name: "OpenShift", DataDir: "/var/lib/etcd", Remove: "follow 'Replacing an unhealthy etcd member' in the OpenShift manual"}

	All = []*Distribution{Kubeadm, K3s, RKE2, K0s, Talos, OpenShift}
)

func rancher(name, program string) *Distribution {
	dir := "/var/lib/rancher/" + program + "/server"
	return &Distribution{
		Name: name, DataDir: dir + "/db/etcd", CA: dir + "/tls/etcd/server-ca.crt",
		Clients: []string{dir + "/tls/etcd/client", dir + "/tls/etcd/server-client"},
		Remove: advice.Do("", advice.Kubectl("delete node NODE")).
			Do("or, to keep the node", advice.Kubectl("annotate node NODE", "etcd."+program+".cattle.io/remove=true")).String(),
	}
}
