package access

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Etcd has the fields of etcd-druid's Etcd that say how to reach its members.
type Etcd struct {
	Name        string
	Annotations map[string]string
	// HasSpec is true if spec.etcd could be read. The remaining fields come from there.
	HasSpec bool
	// ClientPort is 0 if the Etcd specifies no port.
	ClientPort int
	// HasTLS is true if the Etcd has clientUrlTls, which names the Secrets.
	HasTLS                        bool
	CASecret, CAKey, ClientSecret string
}

// EtcdOf reads these fields from an object of the API server.
func EtcdOf(u *unstructured.Unstructured) Etcd {
	e := Etcd{Name: u.GetName(), Annotations: u.GetAnnotations()}
	field, _, _ := unstructured.NestedFieldNoCopy(u.Object, "spec", "etcd")
	spec, hasSpec := field.(map[string]any)
	port, _, _ := unstructured.NestedInt64(spec, "clientPort")
	tls, hasTLS := spec["clientUrlTls"].(map[string]any)
	e.HasSpec, e.ClientPort, e.HasTLS = hasSpec, int(max(port, 0)), hasTLS
	e.CASecret, _, _ = unstructured.NestedString(tls, "tlsCASecretRef", "name")
	e.CAKey, _, _ = unstructured.NestedString(tls, "tlsCASecretRef", "dataKey")
	e.ClientSecret, _, _ = unstructured.NestedString(tls, "clientTLSSecretRef", "name")
	return e
}

// OfEtcd returns how clients reach the members of an Etcd.
func OfEtcd(e Etcd) model.Access {
	a := model.Access{Port: cmp.Or(e.ClientPort, DefaultClientPort), Service: e.Name + "-peer", TLSKnown: e.HasSpec}
	if e.HasTLS {
		a.TLS, a.CASecret, a.ClientSecret = true, e.CASecret, e.ClientSecret
		a.CAKey = cmp.Or(e.CAKey, "ca.crt") // etcd-druid's default
	}
	annotations(e.Annotations).addAnnotatedPassword(&a)
	return a
}

// ExternalNames returns a name for each address of an Etcd's externally managed members. etcd-druid names such a member, and its Lease, after
// the address. Numbered members are in the order of the addresses. exists reports whether a member of a name is known.
func ExternalNames(etcd string, addresses []string, exists func(name string) bool) []string {
	names := slices.Collect(model.PodNames(etcd, 0, len(addresses)))
	for i, address := range addresses {
		if byAddress := etcd + "-" + address; exists(byAddress) || !exists(names[i]) {
			names[i] = byAddress
		}
	}
	return names
}
