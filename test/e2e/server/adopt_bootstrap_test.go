package server

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// bootstrapped is what adopt --bootstrap prints where nothing has been there.
func bootstrapped(suffix string, members ...string) string {
	out := []string{"configmap/" + e2e.RecordName + " created" + suffix}
	out = append(out, did("created"+suffix, members...)...)
	for _, m := range members {
		out = append(out, "etcdmember.druid.gardener.cloud/"+m+" permitted"+suffix)
	}
	return lines(append(out, "configmap/"+e2e.RecordName+" completed"+suffix)...)
}

// bootstrapping is what it says of itself.
func bootstrapping(namespace, members string) string {
	return lines("statefulset.apps/main in namespace "+namespace+" is bootstrapped, once, with "+members, unseen)
}

const unseen = "This command cannot check whether the volumes are empty. If a member has data, the member starts with that data, and no new cluster is created"

// get reads an object.
func (s *apiServer) get(t *testing.T, namespace string, r schema.GroupVersionResource, name string) *unstructured.Unstructured {
	t.Helper()
	obj, err := s.Dynamic.Resource(r).Namespace(namespace).Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return obj
}

// merge changes an object by a merge patch, or its status.
func (s *apiServer) merge(t *testing.T, namespace string, r schema.GroupVersionResource, name, patch string, subresources ...string) {
	t.Helper()
	if _, err := s.Dynamic.Resource(r).Namespace(namespace).Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{FieldManager: "test"}, subresources...); err != nil {
		t.Fatal(err)
	}
}

// wantPermit compares a member's spec.bootstrap.
func (s *apiServer) wantPermit(t *testing.T, namespace, name string, want map[string]any) {
	t.Helper()
	got, _, _ := unstructured.NestedMap(s.get(t, namespace, v1alpha1.EtcdMemberResource, name).Object, "spec", "bootstrap")
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("spec.bootstrap of %s (-want +got):\n%s", name, d)
	}
}

func permitOf(obj *unstructured.Unstructured, members ...any) map[string]any {
	return map[string]any{"permit": string(obj.GetUID()), "initialCluster": members}
}

func TestAdoptBootstrap(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	s.installDruidCRDs(t)
	if r := s.plugin(t, "crd", "install"); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	s.policies(t)
	const image = "registry.example/etcd:v3.7.3"
	three := "main-0, main-1 and main-2"
	overrule := func(ns string) string {
		return "To discard all data of the cluster permanently, delete the EtcdMembers and PVCs of statefulset.apps/main, run 'kubectl delete configmap -n " + ns + " " + e2e.RecordName + " --ignore-not-found', and adopt with --bootstrap again"
	}
	// prepared is a namespace with a StatefulSet of three.
	prepared := func(t *testing.T, ns string) string {
		t.Helper()
		s.Namespace(t, ns)
		s.in(t, ns, e2e.StatefulSets, statefulSet(t, "main", image))
		return ns
	}
	// interrupted is such a one where the record was made, and nothing else.
	interrupted := func(t *testing.T, ns, members string) *unstructured.Unstructured {
		t.Helper()
		prepared(t, ns)
		return s.in(t, ns, e2e.ConfigMaps, e2e.ParseObject(t, `{apiVersion: v1, kind: ConfigMap, metadata: {name: `+e2e.RecordName+`, labels: {app.kubernetes.io/component: etcd-member-founding}},
			data: {clusterRef: StatefulSet/main, members: "`+members+`", createdBy: alice, createdAt: "2026-12-01T00:00:00Z"}}`))
	}
	begun := func(ns string) string {
		return lines("statefulset.apps/main in namespace "+ns+": continuing its bootstrap with "+three+", begun by alice at 2026-12-01T00:00:00Z", unseen)
	}

	t.Run("bootstraps once", func(t *testing.T) {
		ns := prepared(t, "bootstraps")
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--dry-run=client").Want(t, 0, bootstrapped(" (dry run)", "main-0", "main-1", "main-2"), bootstrapping(ns, three))
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--dry-run=server").Want(t, 0, bootstrapped(" (server dry run)", "main-0", "main-1", "main-2"), bootstrapping(ns, three))
		s.wantNames(t, ns, v1alpha1.EtcdMemberResource)
		s.wantNames(t, ns, e2e.ConfigMaps)
		before := time.Now().Truncate(time.Second)
		s.plugin(t, "adopt", "sts/main", "-n", ns, "--bootstrap").Want(t, 0, bootstrapped("", "main-0", "main-1", "main-2"), bootstrapping(ns, three))

		made := s.get(t, ns, e2e.ConfigMaps, e2e.RecordName)
		if d := cmp.Diff(map[string]string{
			"app.kubernetes.io/part-of": "main", "app.kubernetes.io/managed-by": "kubectl-etcdmember",
			"app.kubernetes.io/component": "etcd-member-founding", "gardener.cloud/owned-by": "main",
		}, made.GetLabels()); d != "" {
			t.Errorf("labels (-want +got):\n%s", d)
		}
		if d := cmp.Diff(map[string]string{"etcdmember.github.io/complete": "true"}, made.GetAnnotations()); d != "" {
			t.Errorf("annotations (-want +got):\n%s", d)
		}
		if len(made.GetOwnerReferences()) != 0 {
			t.Errorf("it goes with its owner, and must outlive all: %v", made.GetOwnerReferences())
		}
		data, _, _ := unstructured.NestedStringMap(made.Object, "data")
		at, err := time.Parse(time.RFC3339, data["createdAt"])
		if err != nil || at.Before(before) || at.After(time.Now()) {
			t.Errorf("createdAt %q: %v", data["createdAt"], err)
		}
		delete(data, "createdAt")
		var uids []string
		for _, m := range []string{"main-0", "main-1", "main-2"} {
			uids = append(uids, m+"="+string(s.get(t, ns, v1alpha1.EtcdMemberResource, m).GetUID()))
		}
		if got := data["memberUIDs"]; got != strings.Join(uids, ",") {
			t.Errorf("memberUIDs %q, want %q", got, uids)
		}
		delete(data, "memberUIDs")
		if d := cmp.Diff(map[string]string{"clusterRef": "StatefulSet/main", "members": "main-0,main-1,main-2", "createdBy": "admin"}, data); d != "" {
			t.Errorf("data (-want +got):\n%s", d)
		}
		permit := permitOf(made, "main-0", "main-1", "main-2")
		for _, m := range []string{"main-0", "main-1", "main-2"} {
			s.wantPermit(t, ns, m, permit)
		}

		refused := lines("error: configmap/" + e2e.RecordName + " in namespace " + ns + " records that the bootstrap permits of statefulset.apps/main were given by admin at " + at.Format(time.RFC3339) +
			": a cluster is bootstrapped only once, so nothing was changed. " + overrule(ns))
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", refused)
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--dry-run=client").Want(t, 3, "", refused)

		// Adopted again without, by whomever, the permit stays; it is not the new member's.
		s.plugin(t, "adopt", "main", "-n", ns).Want(t, 0, lines(did("unchanged", "main-0", "main-1", "main-2")...), "")
		s.scale(t, ns, e2e.StatefulSets, "main", "4")
		s.plugin(t, "adopt", "main", "-n", ns).Want(t, 0, lines(append(did("unchanged", "main-0", "main-1", "main-2"), did("created", "main-3")...)...), "")
		s.wantPermit(t, ns, "main-1", permit)
		s.wantPermit(t, ns, "main-3", nil)

		// All is lost: EtcdMembers, and the set itself. The record is not.
		for _, m := range s.names(t, ns, v1alpha1.EtcdMemberResource) {
			if err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(ns).Delete(t.Context(), m, metav1.DeleteOptions{}); err != nil {
				t.Fatal(err)
			}
		}
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", refused)
		// A person knows better.
		if err := s.Dynamic.Resource(e2e.ConfigMaps).Namespace(ns).Delete(t.Context(), e2e.RecordName, metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
		if r := s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap"); r.Code != 0 {
			t.Errorf("%+v", r)
		}
		s.wantPermit(t, ns, "main-3", permitOf(s.get(t, ns, e2e.ConfigMaps, e2e.RecordName), "main-0", "main-1", "main-2", "main-3"))
	})

	t.Run("members that are there already", func(t *testing.T) {
		ns := prepared(t, "there")
		if r := s.plugin(t, "adopt", "main", "-n", ns); r.Code != 0 {
			t.Fatal(r.Stderr)
		}
		want := func(suffix string) string {
			out := append([]string{"configmap/" + e2e.RecordName + " created" + suffix}, did("unchanged"+suffix, "main-0", "main-1", "main-2")...)
			for i := range 3 {
				out = append(out, fmt.Sprintf("etcdmember.druid.gardener.cloud/main-%d permitted%s", i, suffix))
			}
			return lines(append(out, "configmap/"+e2e.RecordName+" completed"+suffix)...)
		}
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--dry-run=client").Want(t, 0, want(" (dry run)"), bootstrapping(ns, three))
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--dry-run=server").Want(t, 0, want(" (server dry run)"), bootstrapping(ns, three))
		s.wantPermit(t, ns, "main-0", nil)
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 0, want(""), bootstrapping(ns, three))
		s.wantPermit(t, ns, "main-2", permitOf(s.get(t, ns, e2e.ConfigMaps, e2e.RecordName), "main-0", "main-1", "main-2"))
	})

	t.Run("output", func(t *testing.T) {
		ns := prepared(t, "objects")
		s.scale(t, ns, e2e.StatefulSets, "main", "1")
		type item struct {
			Kind     string
			Metadata metav1.ObjectMeta
			Data     map[string]string
			Spec     struct {
				PodName   string
				Bootstrap *v1alpha1.BootstrapPermit
			}
		}
		read := func(dryRun string) []item {
			t.Helper()
			r := s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "-o", "json", "--dry-run="+dryRun)
			var list struct{ Items []item }
			if err := json.Unmarshal([]byte(r.Stdout), &list); err != nil || r.Code != 0 || r.Stderr != bootstrapping(ns, "main-0") {
				t.Fatalf("%v: %+v", err, r)
			}
			if len(list.Items) != 3 || list.Items[0].Kind != "ConfigMap" || list.Items[1].Kind != "EtcdMember" || list.Items[2].Kind != "Lease" {
				t.Fatalf("%s", r.Stdout)
			}
			if i := list.Items[0]; i.Data["members"] != "main-0" || i.Metadata.Annotations["etcdmember.github.io/complete"] != "true" {
				t.Errorf("%+v", i)
			}
			if i := list.Items[1]; i.Spec.PodName != "main-0" || i.Spec.Bootstrap == nil || len(i.Spec.Bootstrap.InitialCluster) != 1 {
				t.Fatalf("%+v", i)
			}
			return list.Items
		}
		// Nobody knows the permit before the record is made, so that what is printed bootstraps nothing.
		if i := read("client"); i[1].Spec.Bootstrap.Permit != "" || i[0].Metadata.UID != "" {
			t.Errorf("%+v", i)
		}
		for _, dryRun := range []string{"server", "none"} {
			if i := read(dryRun); i[1].Spec.Bootstrap.Permit == "" || string(i[1].Spec.Bootstrap.Permit) != string(i[0].Metadata.UID) {
				t.Errorf("%s: %+v", dryRun, i)
			}
		}
	})

	t.Run("goes on after it was interrupted", func(t *testing.T) {
		const ns = "resume"
		made := interrupted(t, ns, "main-0,main-1,main-2")
		permit := permitOf(made, "main-0", "main-1", "main-2")
		// One member had its permit, and has used it since: it is of this very bootstrap.
		s.member(t, ns, "main-0", func(o *unstructured.Unstructured) { set(t, o, permit, "spec", "bootstrap") })
		s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-0", `{"status":{"bootstrapPermitUsed":"`+string(made.GetUID())+`","id":"a0","clusterID":"c1"}}`, "status")
		want := func(suffix string) string {
			out := append([]string{"etcdmember.druid.gardener.cloud/main-0 configured" + suffix, "lease.coordination.k8s.io/etcdmember-main-0 created" + suffix}, did("created"+suffix, "main-1", "main-2")...)
			return lines(append(out, "etcdmember.druid.gardener.cloud/main-1 permitted"+suffix, "etcdmember.druid.gardener.cloud/main-2 permitted"+suffix, "configmap/"+e2e.RecordName+" completed"+suffix)...)
		}
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--dry-run=client").Want(t, 0, want(" (dry run)"), begun(ns))
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--dry-run=server").Want(t, 0, want(" (server dry run)"), begun(ns))
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 0, want(""), begun(ns))
		for _, m := range []string{"main-0", "main-1", "main-2"} {
			s.wantPermit(t, ns, m, permit)
		}
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", lines("error: configmap/"+e2e.RecordName+" in namespace resume records that the bootstrap permits of statefulset.apps/main were given by alice at 2026-12-01T00:00:00Z: "+
			"a cluster is bootstrapped only once, so nothing was changed. "+overrule(ns)))
	})

	t.Run("another set of members than was begun with", func(t *testing.T) {
		const ns = "scaled"
		interrupted(t, ns, "main-0")
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", lines("error: configmap/"+e2e.RecordName+" in namespace scaled records that the bootstrap of statefulset.apps/main was begun by alice at 2026-12-01T00:00:00Z with main-0, "+
			"but now the members are main-0, main-1 and main-2, so nothing was changed. Set spec.replicas and spec.ordinals back to their earlier values"))
		s.wantNames(t, ns, v1alpha1.EtcdMemberResource)
	})

	t.Run("other EtcdMembers than were begun with", func(t *testing.T) {
		const ns = "another"
		interrupted(t, ns, "main-0,main-1,main-2")
		s.merge(t, ns, e2e.ConfigMaps, e2e.RecordName, `{"data":{"memberUIDs":"main-0=a,main-1=b,main-2=c"}}`)
		r := s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap")
		if r.Code != 3 || !strings.Contains(r.Stderr, "was begun for other EtcdMembers of these names (main-0=a,main-1=b,main-2=c, now ") || !strings.Contains(r.Stderr, "so no permit was given. "+overrule(ns)) {
			t.Errorf("%+v", r)
		}
		for _, m := range []string{"main-0", "main-1", "main-2"} {
			s.wantPermit(t, ns, m, nil)
		}
	})

	t.Run("a ConfigMap of that name that is something else", func(t *testing.T) {
		ns := prepared(t, "foreign")
		s.in(t, ns, e2e.ConfigMaps, e2e.ParseObject(t, `{apiVersion: v1, kind: ConfigMap, metadata: {name: `+e2e.RecordName+`}}`))
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", lines("error: configmap/"+e2e.RecordName+` in namespace foreign exists and is not the bootstrap record of statefulset.apps/main, `+
			`so nothing was changed. The ConfigMap has label app.kubernetes.io/component="" and clusterRef "". Find out who uses the ConfigMap`))
	})

	// Whatever says that there has been a cluster, also of a member that has no replica any more, and in a bootstrap that continues.
	for _, tc := range []struct{ name, member, status, why string }{
		{"an ID", "main-1", `{"id":"a1"}`, "has been member a1 of cluster unknown"},
		{"a cluster ID", "main-2", `{"clusterID":"c1"}`, "has been member unknown of cluster c1"},
		{"a used permit", "main-0", `{"bootstrapPermitUsed":"another"}`, "has used bootstrap permit another"},
		{"of a member that was scaled in", "main-7", `{"id":"a7","clusterID":"c1"}`, "has been member a7 of cluster c1"},
	} {
		for _, resumed := range []bool{false, true} {
			t.Run(fmt.Sprintf("has published %s, resumed %v", tc.name, resumed), func(t *testing.T) {
				ns := strings.ReplaceAll(strings.TrimPrefix(strings.ToLower(tc.name), "a "), " ", "-") + fmt.Sprintf("-%v", resumed)
				if resumed {
					interrupted(t, ns, "main-0,main-1,main-2")
				} else {
					prepared(t, ns)
				}
				s.member(t, ns, tc.member)
				s.merge(t, ns, v1alpha1.EtcdMemberResource, tc.member, `{"status":`+tc.status+`}`, "status")
				refused := lines("error: etcdmember.druid.gardener.cloud/" + tc.member + " in namespace " + ns + " " + tc.why +
					": a cluster is bootstrapped only once, so nothing was changed. " + overrule(ns))
				s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--dry-run=server").Want(t, 3, "", refused)
				if !resumed {
					s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", refused)
					s.wantNames(t, ns, v1alpha1.EtcdMemberResource, tc.member)
					s.wantNames(t, ns, e2e.ConfigMaps)
					return
				}
				s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", lines("configmap/"+e2e.RecordName+" in namespace "+ns+" now records that this bootstrap is over")+refused)
				s.wantNames(t, ns, v1alpha1.EtcdMemberResource, tc.member)
				// No EtcdMember reports the cluster any more: the bootstrap does not continue all the same.
				if err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(ns).Delete(t.Context(), tc.member, metav1.DeleteOptions{}); err != nil {
					t.Fatal(err)
				}
				s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Contains(t, 3, "configmap/"+e2e.RecordName+" in namespace "+ns+" records that the bootstrap permits of statefulset.apps/main were given by alice")
				s.wantNames(t, ns, v1alpha1.EtcdMemberResource)
			})
		}
	}

	t.Run("the permit of another bootstrap", func(t *testing.T) {
		ns := prepared(t, "permit")
		s.member(t, ns, "main-1", func(o *unstructured.Unstructured) {
			set(t, o, map[string]any{"permit": "old", "initialCluster": []any{"main-0", "main-1"}}, "spec", "bootstrap")
		})
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", lines("error: etcdmember.druid.gardener.cloud/main-1 in namespace permit has the permit of another bootstrap in spec.bootstrap "+
			"(old, with main-0 and main-1), so nothing was changed. If that bootstrap never finished, delete the EtcdMember, which deletes no data, and adopt again"))
		s.wantNames(t, ns, e2e.ConfigMaps)
	})

	t.Run("what can't be bootstrapped", func(t *testing.T) {
		ns := s.Namespace(t, "never")
		s.in(t, ns, e2e.StatefulSets, statefulSet(t, "main", image))
		owner := s.in(t, ns, e2e.Etcds, etcd(t, "events", 3))
		s.in(t, ns, e2e.StatefulSets, statefulSet(t, "events", image, func(o *unstructured.Unstructured) {
			o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: owner.GetAPIVersion(), Kind: "Etcd", Name: "events", UID: owner.GetUID(), Controller: new(true)}})
		}))
		druid := lines("error: etcd.druid.gardener.cloud/events in namespace never is bootstrapped by etcd-druid, and --bootstrap is for StatefulSets that no Etcd owns. Repeat the command without --bootstrap")
		s.plugin(t, "adopt", "etcd/events", "-n", ns, "--bootstrap").Want(t, 3, "", druid)
		s.plugin(t, "adopt", "sts/events", "-n", ns, "--bootstrap").Want(t, 3, "", lines("statefulset.apps/events belongs to etcd.druid.gardener.cloud/events, which is adopted")+druid)
		s.plugin(t, "adopt", "sts/main", "etcd/events", "-n", ns, "--bootstrap").Want(t, 3, "", druid)
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap", "--prune").Want(t, 2, "", lines("error: --bootstrap cannot be used with --prune. --bootstrap starts a new cluster, and --prune cleans up after an old one. Run two separate commands"))
		s.scale(t, ns, e2e.StatefulSets, "main", "16")
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 2, "", lines("error: cannot bootstrap statefulset.apps/main in namespace never with 16 members: a cluster starts with 15 at most. Start with fewer replicas, and scale out afterwards"))
		s.scale(t, ns, e2e.StatefulSets, "main", "0")
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", lines("error: statefulset.apps/main in namespace never is hibernated (spec.replicas is 0) and has no member to bootstrap. Scale out the StatefulSet first"))
		s.wantNames(t, ns, v1alpha1.EtcdMemberResource)
		s.wantNames(t, ns, e2e.ConfigMaps)
	})

	t.Run("a cluster that serves, and that is not adopted", func(t *testing.T) {
		ns := s.Namespace(t, "serves")
		s.in(t, ns, e2e.StatefulSets, statefulSet(t, "main", image, func(o *unstructured.Unstructured) {
			containers, _, _ := unstructured.NestedSlice(o.Object, "spec", "template", "spec", "containers")
			containers[0].(map[string]any)["readinessProbe"] = map[string]any{"httpGet": map[string]any{"path": "/readyz", "port": int64(2381)}}
			set(t, o, containers, "spec", "template", "spec", "containers")
		}))
		s.merge(t, ns, e2e.StatefulSets, "main", `{"status":{"replicas":3,"readyReplicas":2}}`, "status")
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", lines("error: statefulset.apps/main in namespace serves has 2 ready pods and may serve a cluster already, so no bootstrap permit was given. Adopt the cluster without --bootstrap"))
		s.wantNames(t, ns, v1alpha1.EtcdMemberResource)
		s.wantNames(t, ns, e2e.ConfigMaps)
		if r := s.plugin(t, "adopt", "main", "-n", ns); r.Code != 0 {
			t.Errorf("%+v", r)
		}
	})

	t.Run("a member that was scaled away has left a claim", func(t *testing.T) {
		ns := s.Namespace(t, "left")
		s.in(t, ns, e2e.StatefulSets, statefulSet(t, "main", image, func(o *unstructured.Unstructured) {
			set(t, o, int64(1), "spec", "replicas")
			set(t, o, []any{e2e.ParseObject(t, `{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`).Object}, "spec", "volumeClaimTemplates")
		}))
		s.in(t, ns, e2e.Claims, e2e.ParseObject(t, `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-main-2}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`))
		s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap").Want(t, 3, "", lines("error: PVC data-main-2 in namespace left belongs to a member that statefulset.apps/main no longer has, and may contain the data of a cluster, "+
			"so nothing was changed. Scale out to the earlier number of replicas. Do not delete the PVC unless you want to discard that data permanently"))
		s.wantNames(t, ns, v1alpha1.EtcdMemberResource)
		s.wantNames(t, ns, e2e.ConfigMaps)
	})

	t.Run("two at once", func(t *testing.T) {
		ns := prepared(t, "race")
		const adopters = 4
		runs := make([]e2e.Result, adopters)
		var all sync.WaitGroup
		for i := range runs {
			all.Go(func() { runs[i] = s.plugin(t, "adopt", "main", "-n", ns, "--bootstrap") })
		}
		all.Wait()
		made := s.get(t, ns, e2e.ConfigMaps, e2e.RecordName)
		won := 0
		for _, r := range runs {
			switch r.Code {
			case 0:
				// Who comes when the winner has made the record, and is not yet done, helps it to its end.
				if strings.Contains(r.Stdout, "configmap/"+e2e.RecordName+" created") {
					won++
				}
			case 3:
				if r.Stdout != "" {
					t.Errorf("was refused, and has done something: %+v", r)
				}
			default:
				t.Errorf("%+v", r)
			}
		}
		if won != 1 {
			t.Errorf("%d have made the record: %+v", won, runs)
		}
		for _, m := range []string{"main-0", "main-1", "main-2"} {
			s.wantPermit(t, ns, m, permitOf(made, "main-0", "main-1", "main-2"))
		}
	})

	t.Run("rights", func(t *testing.T) {
		ns := prepared(t, "rights")
		s.rbac(t)
		clients := kubernetes.NewForConfigOrDie(s.Config)
		bind := func(user string, roles ...string) {
			t.Helper()
			for _, role := range roles {
				if _, err := clients.RbacV1().RoleBindings(ns).Create(t.Context(), &rbacv1.RoleBinding{
					Name:     user + "-" + role,
					RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
					Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user}},
				}, metav1.CreateOptions{}); err != nil {
					t.Fatal(err)
				}
			}
		}
		bind("adopter", "etcdmember-admin")
		bind("bootstrapper", "etcdmember-admin", "etcdmember-restorer")
		e2e.Eventually(t, e2e.Settled, func() error {
			if r := s.plugin(t, "adopt", "main", "-n", ns, "--as=adopter", "--dry-run=server"); r.Code != 0 {
				return fmt.Errorf("%+v", r)
			}
			return nil
		})
		// Who may only adopt does not get as far as to the record.
		r := s.plugin(t, "adopt", "main", "-n", ns, "--as=adopter", "--bootstrap")
		if r.Code != 2 || !strings.Contains(r.Stderr, `can't read configmap/`+e2e.RecordName) || !strings.Contains(r.Stderr, "is forbidden") {
			t.Errorf("%+v", r)
		}
		s.wantNames(t, ns, e2e.ConfigMaps)
		s.plugin(t, "adopt", "main", "-n", ns, "--as=bootstrapper", "--bootstrap").Want(t, 0, bootstrapped("", "main-0", "main-1", "main-2"), bootstrapping(ns, three))
		if by, _, _ := unstructured.NestedString(s.get(t, ns, e2e.ConfigMaps, e2e.RecordName).Object, "data", "createdBy"); by != "bootstrapper" {
			t.Errorf("made by %q", by)
		}
		// It is left as it was by who may adopt, and not give permits.
		s.plugin(t, "adopt", "main", "-n", ns, "--as=adopter").Want(t, 0, lines(did("unchanged", "main-0", "main-1", "main-2")...), "")
		if _, err := s.as(t, "adopter").Resource(v1alpha1.EtcdMemberResource).Namespace(ns).Patch(t.Context(), "main-0", types.MergePatchType, []byte(`{"spec":{"bootstrap":null}}`), metav1.PatchOptions{}); !apierrors.IsForbidden(err) {
			t.Errorf("who may not bootstrap a cluster takes the permit away: %v", err)
		}
	})
}
