package source

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func anEtcd(spec, status object) object {
	return object{"apiVersion": "druid.gardener.cloud/v1alpha1", "kind": "Etcd", "metadata": object{"namespace": "ns", "name": "main", "generation": 2}, "spec": spec, "status": status}
}

func aMemberLease(name string) object {
	return object{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": object{"namespace": "ns", "name": name, "labels": object{
		"app.kubernetes.io/component": "etcd-member-lease", "app.kubernetes.io/part-of": "main",
	}}, "spec": object{"holderIdentity": "a0:c1:Member", "renewTime": "2026-12-01T12:00:00Z"}}
}

// TestMembersWithoutPods: who is a member of an Etcd, and where it is, beside the pods of a StatefulSet.
func TestMembersWithoutPods(t *testing.T) {
	old := func(names ...string) object {
		var members []any
		for _, n := range names {
			members = append(members, object{"name": n, "peerUrls": []string{"https://" + n + ":2380"}})
		}
		return object{"members": members, "clientEndpoints": []string{"https://old:2379"}}
	}
	source := func(name string) model.Member {
		return model.Member{Name: name, SourceCluster: true, URLs: []string{"https://" + name + ":2380"}}
	}
	pod0 := model.Member{Name: "main-0", Pod: "main-0"}
	removal := []any{object{"type": "ScaleOperationComplete", "status": "False", "reason": "BootstrapMembersRemoval"}}
	for name, c := range map[string]struct {
		objects []any
		want    []model.Member
	}{
		"named after their addresses": {
			[]any{anEtcd(object{"replicas": 2, "externallyManagedMemberAddresses": []string{"10.1.0.2", "node-1.example.com"}}, nil), aMemberLease("main-10.1.0.2"), aMemberLease("main-node-1.example.com")},
			[]model.Member{{Name: "main-10.1.0.2", Address: "10.1.0.2"}, {Name: "main-node-1.example.com", Address: "node-1.example.com"}},
		},
		"with a prefix, and without a Lease": {
			[]any{anEtcd(object{"replicas": 1, "memberNamePrefix": "east", "externallyManagedMemberAddresses": []string{"10.1.0.2"}}, nil)},
			[]model.Member{{Name: "east-main-10.1.0.2", Address: "10.1.0.2"}},
		},
		"in the field of etcd-druid 0.40": {
			[]any{anEtcd(object{"replicas": 1, "etcd": object{"externallyManagedMembers": object{"addresses": []string{"10.1.0.2"}}}}, nil)},
			[]model.Member{{Name: "main-10.1.0.2", Address: "10.1.0.2"}},
		},
		"numbered": {
			[]any{anEtcd(object{"replicas": 2, "externallyManagedMemberAddresses": []string{"10.1.0.2", "10.1.0.1"}}, nil), aMemberLease("main-0"), aMemberLease("main-1")},
			[]model.Member{{Name: "main-0", Address: "10.1.0.2"}, {Name: "main-1", Address: "10.1.0.1"}},
		},
		"more URLs for one": {
			[]any{anEtcd(object{"replicas": 2, "etcd": object{"additionalAdvertisedURLs": object{
				"clientURLs": object{"members": []any{object{"name": "main-1", "urls": []string{"https://a:2379"}}}},
				"peerURLs":   object{"overrideDefaultURL": true, "members": []any{object{"name": "main-1", "urls": []string{"https://a:2380", "https://b:2380"}}}},
			}}}, nil), aMemberLease("main-0"), aMemberLease("main-1")},
			[]model.Member{pod0, {Name: "main-1", Pod: "main-1", URLs: []string{"https://a:2379", "https://a:2380", "https://b:2380"}}},
		},
		"the same in 0.38": {
			[]any{anEtcd(object{"replicas": 1, "etcd": object{"additionalAdvertisePeerURLs": []any{object{"memberName": "main-0", "urls": []string{"https://a:2380"}}}}}, nil), aMemberLease("main-0")},
			[]model.Member{{Name: "main-0", Pod: "main-0", URLs: []string{"https://a:2380"}}},
		},
		"joined another cluster": {
			[]any{anEtcd(object{"replicas": 1, "etcd": object{"bootstrapWithExistingCluster": old("old-0", "old-1")}}, object{"observedGeneration": 2}), aMemberLease("main-0")},
			[]model.Member{pod0, source("old-0"), source("old-1")},
		},
		"its members are being removed": {
			[]any{anEtcd(object{"replicas": 1, "etcd": object{"bootstrapWithExistingCluster": old("old-0")}}, object{
				"observedGeneration": 2, "conditions": removal, "bootstrapWithExistingCluster": old("old-0", "old-1"),
			}), aMemberLease("main-0")},
			[]model.Member{pod0, source("old-0"), source("old-1")},
		},
		"they are gone from the spec, which druid has not seen yet": {
			[]any{anEtcd(object{"replicas": 1}, object{"observedGeneration": 1, "bootstrapWithExistingCluster": old("old-0")}), aMemberLease("main-0")},
			[]model.Member{pod0, source("old-0")},
		},
		"they are removed, and the status still has them": {
			[]any{anEtcd(object{"replicas": 1}, object{"observedGeneration": 2, "bootstrapWithExistingCluster": old("old-0")}), aMemberLease("main-0")},
			[]model.Member{pod0},
		},
	} {
		t.Run(name, func(t *testing.T) {
			clusters := setOf(t, c.objects...).Clusters()
			if len(clusters) != 1 {
				t.Fatalf("%+v", clusters)
			}
			only := cmp.FilterPath(func(p cmp.Path) bool {
				field, ok := p.Last().(cmp.StructField)
				return ok && p.Index(-2).Type().Name() == "Member" && !strings.Contains(" Name Pod Address SourceCluster URLs ", " "+field.Name()+" ")
			}, cmp.Ignore())
			if d := cmp.Diff(c.want, clusters[0].Members, only, cmpopts.EquateEmpty()); d != "" {
				t.Error(d)
			}
		})
	}
}

// TestBadMembersWithoutPods: what can't be understood is a problem, and hides nothing else.
func TestBadMembersWithoutPods(t *testing.T) {
	c := setOf(t, anEtcd(object{"replicas": 1, "externallyManagedMemberAddresses": "10.1.0.1", "etcd": object{
		"externallyManagedMembers": object{"addresses": 7}, "additionalAdvertisedURLs": 7, "additionalAdvertisePeerURLs": object{}, "bootstrapWithExistingCluster": []any{"old"},
	}}, object{"bootstrapWithExistingCluster": object{"members": []any{7, object{"name": object{}}}}}), aMemberLease("main-0")).Clusters()[0]
	var told []string
	for _, p := range c.Problems {
		field, _, _ := strings.Cut(p.Err.Error(), " is ")
		told = append(told, field)
	}
	want := []string{"spec.etcd.externallyManagedMembers", "spec.externallyManagedMemberAddresses", "spec.etcd.additionalAdvertisedURLs", "spec.etcd.additionalAdvertisePeerURLs", "spec.etcd.bootstrapWithExistingCluster"}
	if d := cmp.Diff(want, told); d != "" || len(c.Members) != 1 || c.Members[0].Pod != "main-0" {
		t.Errorf("%s%+v", d, c.Members)
	}
}

// TestClaimsBesideData: pods can mount claims that are not their member's (spec.volumes), whatever these are called.
func TestClaimsBesideData(t *testing.T) {
	for _, extra := range []string{"data", "a", "zz"} {
		pod := aPod("main", 0, object{"name": "etcd", "volumeMounts": []any{object{"name": extra, "mountPath": "/var/extra"}, object{"name": "main", "mountPath": "/var/etcd/data"}}}, "main")
		spec := pod["spec"].(object)
		spec["volumes"] = append([]any{object{"name": extra, "persistentVolumeClaim": object{"claimName": "shared-main-0"}}}, spec["volumes"].([]any)...)
		m := only(t, setOf(t, aSet("main", 1, "main"), pod, aClaim("main-main-0", false), aClaim("shared-main-0", false)), "main").Members[0]
		if m.Claim.Value.Name != "main-main-0" || len(m.OtherClaims) > 0 {
			t.Errorf("beside volume %s: its data is on %q, and it has %+v", extra, m.Claim.Value.Name, m.OtherClaims)
		}
	}
}
