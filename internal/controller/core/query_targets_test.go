package core

import (
	"fmt"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestClusterToQuery checks that the controller reaches a member, and knows its IDs, as the plugin does through internal/inspect/source.
func TestClusterToQuery(t *testing.T) {
	now := time.Now().Truncate(time.Second)
	plain := model.Access{Port: 2379, Service: "main-peer", TLSKnown: true}
	for name, test := range map[string]struct {
		etcd, containers string
		// holder is that of the member's Lease. publishedAgo is the age of a status with ID a, or 0 if there is no status.
		holder       string
		publishedAgo time.Duration
		wantAccess   model.Access
		wantMember   string
	}{
		"a new Etcd":        {etcd: `etcd: {}`, wantAccess: plain, wantMember: "pod main-0, address , IDs / from "},
		"no spec.etcd":      {wantAccess: model.Access{Port: 2379, Service: "main-peer"}, wantMember: "pod main-0, address , IDs / from "},
		"only a Lease":      {etcd: `etcd: {}`, holder: "b:d:Leader", wantAccess: plain, wantMember: "pod main-0, address , IDs b/d from " + string(model.SourceMemberLease)},
		"a malformed Lease": {etcd: `etcd: {}`, holder: "b", wantAccess: plain, wantMember: "pod main-0, address , IDs / from "},
		"a current status": {
			etcd: `etcd: {}`, holder: "b:d:Leader", publishedAgo: time.Second,
			wantAccess: plain, wantMember: "pod main-0, address , IDs a/c from " + string(model.SourceObserver),
		},
		"an old status and an old sidecar": {
			etcd: `etcd: {}`, holder: "b:Leader", publishedAgo: time.Hour,
			wantAccess: plain, wantMember: "pod main-0, address , IDs b/c from " + string(model.SourceMemberLease),
		},
		"TLS": {
			etcd:       `etcd: {clientPort: 4001, clientUrlTls: {tlsCASecretRef: {name: ca, dataKey: bundle}, clientTLSSecretRef: {name: client}}}`,
			wantAccess: model.Access{Port: 4001, Service: "main-peer", TLSKnown: true, TLS: true, CASecret: "ca", CAKey: "bundle", ClientSecret: "client"},
			wantMember: "pod main-0, address , IDs / from ",
		},
		"an external member": {
			etcd: `etcd: {}, externallyManagedMemberAddresses: [192.0.2.1]`, wantAccess: plain, wantMember: "pod , address 192.0.2.1, IDs / from ",
		},
		"an external member of etcd-druid 0.40": {
			etcd: `etcd: {externallyManagedMembers: {addresses: [192.0.2.1]}}`, wantAccess: plain, wantMember: "pod , address 192.0.2.1, IDs / from ",
		},
		"a StatefulSet whose etcd is known only by its probe": {
			containers: `{name: log}, {name: db, ports: [{name: client, containerPort: 4001}, {name: m, containerPort: 2381}], livenessProbe: {httpGet: {path: /livez, port: m}}}`,
			wantAccess: model.Access{Port: 4001, Service: "peers"}, wantMember: "pod main-0, address , IDs / from ",
		},
	} {
		t.Run(name, func(t *testing.T) {
			spec := specOf(t, test.etcd, test.containers)
			m := v1alpha1.EtcdMember{Namespace: "n", Name: "main-0"}
			m.Spec.ClusterRef, m.Spec.PodName = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKind(spec.Key.Kind), Name: "main"}, "main-0"
			if test.publishedAgo != 0 {
				m.Status = v1alpha1.EtcdMemberStatus{
					ID: "a", ClusterID: "c", PublishedAt: new(v1alpha1.NewMicroTime(now.Add(-test.publishedAgo))), PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherObserver},
				}
			}
			lease := &coordinationv1.Lease{ObjectMeta: m.ObjectMeta, Spec: coordinationv1.LeaseSpec{HolderIdentity: &test.holder, RenewTime: &metav1.MicroTime{Time: now}}}
			lease.Labels = map[string]string{v1alpha1.LabelComponent: ComponentDruidMemberLease, v1alpha1.LabelPartOf: "main"}
			set, err := source.FromObjects(now, spec.Object, &m, lease)
			if err != nil {
				t.Fatal(err)
			}
			for who, c := range map[string]*model.Cluster{
				"the controller": clusterToQuery(spec, []v1alpha1.EtcdMember{m}, []*coordinationv1.Lease{lease}), "the plugin": &set.Clusters()[0],
			} {
				var got []string
				for _, m := range c.Members {
					got = append(got, fmt.Sprintf("pod %s, address %s, IDs %s/%s from %s", m.Pod, m.Address, m.ID.Value, m.ClusterID.Value, m.ID.Source))
				}
				if c.Access != test.wantAccess || !slices.Equal(got, []string{test.wantMember}) {
					t.Errorf("%s has %+v and %q, want %+v and %q", who, c.Access, got, test.wantAccess, test.wantMember)
				}
			}
		})
	}
}

// specOf returns the spec of a StatefulSet with these containers. If there are none, it returns the spec of an Etcd with these fields.
func specOf(t *testing.T, etcdFields, containers string) *ClusterSpec {
	t.Helper()
	if containers != "" {
		set := &appsv1.StatefulSet{}
		if err := yaml.Unmarshal([]byte(`{metadata: {namespace: "n", name: main}, spec: {serviceName: peers, template: {spec: {containers: [`+containers+`]}}}}`), set); err != nil {
			t.Fatal(err)
		}
		return &ClusterSpec{Cluster: adopt.FromStatefulSet(set), Object: set}
	}
	etcd := NewEtcd()
	text := `{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, metadata: {namespace: "n", name: main}, spec: {replicas: 1, ` + etcdFields + `}}`
	if err := yaml.Unmarshal([]byte(text), etcd); err != nil {
		t.Fatal(err)
	}
	c, err := adopt.FromEtcd(etcd)
	if err != nil {
		t.Fatal(err)
	}
	return &ClusterSpec{Cluster: c, Object: etcd}
}
