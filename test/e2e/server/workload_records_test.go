package server

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// testRecords: a manifest is kept in the bootstrap record, and such a record permits no bootstrap.
func testRecords(t *testing.T, w *workloads) {
	ctx, name := t.Context(), "etcdmember-statefulset-main"
	uid := string(w.createFullSet(t).GetUID())
	cluster := bootstrap.Cluster{Key: w.cluster.Key, Members: []string{"main-0", "main-1", "main-2"}}
	key := "manifest-" + string(w.task.UID)

	t.Run("none yet", func(t *testing.T) {
		e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid))
		record := w.get(t, w.namespace, e2e.ConfigMaps, name)
		if data := bootstrap.Data(record); data[v1alpha1.BootstrapKeyClusterID] != "1f83ed336f6c7ef5" || data[v1alpha1.BootstrapKeyMembers] != "" || data[v1alpha1.BootstrapKeyMemberUIDs] != "" {
			t.Errorf("%v", data)
		}
		err := cluster.CheckRecord(record)
		e2e.WantError(t, err, "records an existing cluster of statefulset.apps/main", "a cluster is bootstrapped only once")
		if !bootstrap.IsRefused(err) {
			t.Errorf("that is no refusal: %v", err)
		}
		e2e.WantError(t, func() error {
			_, err := bootstrap.Writer{Client: w.Dynamic, FieldManager: "test"}.Create(ctx, cluster, cluster.NewRecord("me", metav1.Now().Time))
			return err
		}(), "was just created by task roll")
		e2e.NoError(t, w.client.CoreV1().ConfigMaps(w.namespace).Delete(ctx, name, metav1.DeleteOptions{}))
	})
	t.Run("of a bootstrap", func(t *testing.T) {
		writer := bootstrap.Writer{Client: w.Dynamic, FieldManager: "test"}
		record := e2e.MustGet[*unstructured.Unstructured](t)(writer.Create(ctx, cluster, cluster.NewRecord("me", metav1.Now().Time)))
		e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid))
		after := w.get(t, w.namespace, e2e.ConfigMaps, name)
		before, got := bootstrap.Data(record), bootstrap.Data(after)
		if got[key] == "" || after.GetUID() != record.GetUID() {
			t.Errorf("%v", got)
		}
		delete(got, key)
		if d := cmp.Diff(before, got); d != "" {
			t.Errorf("the bootstrap's own (-want +got):\n%s", d)
		}
		e2e.NoError(t, cluster.CheckRecord(after)) // it goes on
		e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster, w.task))
		if d := cmp.Diff(before, bootstrap.Data(w.get(t, w.namespace, e2e.ConfigMaps, name))); d != "" {
			t.Errorf("after it was forgotten (-want +got):\n%s", d)
		}
		e2e.NoError(t, w.client.CoreV1().ConfigMaps(w.namespace).Delete(ctx, name, metav1.DeleteOptions{}))
	})
	t.Run("of somebody else", func(t *testing.T) {
		_, err := w.client.CoreV1().ConfigMaps(w.namespace).Create(ctx, &corev1.ConfigMap{Name: name}, metav1.CreateOptions{})
		e2e.NoError(t, err)
		_, err = w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid)
		e2e.WantError(t, err, "not the bootstrap record of statefulset.apps/main")
		e2e.NoError(t, w.client.CoreV1().ConfigMaps(w.namespace).Delete(ctx, name, metav1.DeleteOptions{}))
	})
	t.Run("not kept as it was written", func(t *testing.T) {
		// A policy can't change what is written, but a webhook can, and so can a person right afterwards.
		e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid))
		w.merge(t, w.namespace, e2e.ConfigMaps, name, `{"data":{"`+key+`":"{}"}}`)
		_, err := w.clients.Facts.Read(ctx, w.cluster, w.task)
		e2e.WantError(t, err, "parsing the manifest", key)
		_, err = w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid)
		e2e.WantError(t, err, "already contains the manifest of another StatefulSet")
	})
}

func testWorkloadFacts(t *testing.T, w *workloads) {
	ctx := t.Context()
	set := w.createFullSet(t)
	labels := map[string]string{"app": "etcd"}
	w.budget(t, "selects", 1, labels)
	w.budget(t, "selects-one-pod", 0, map[string]string{"statefulset.kubernetes.io/pod-name": "main-1"})
	w.budget(t, "others", 1, map[string]string{"app": "web"})
	w.cluster.Set = model.Known(model.StatefulSet{UID: string(set.GetUID())}, model.SourceWorkload, metav1.Now().Time)
	w.cluster.Wanted = model.Known(3, model.SourceWorkload, metav1.Now().Time)
	w.cluster.Members = []model.Member{{Name: "main-1", Claim: model.Known(model.Claim{StorageClass: "growing"}, model.SourceClaim, metav1.Now().Time)}}

	want := &model.Workload{
		ClaimTemplates: []model.ClaimTemplate{{Name: "data", StorageClass: "slow", Size: 3 << 30}, {Name: "wal", StorageClass: "slow", Size: 2 << 30}},
		ReadinessProbe: true, Keeper: model.KeeperBackupSidecar, Restarts: map[string]model.Restart{},
		Budgets: model.Known([]model.Budget{{Name: "selects", Spare: 1, Allowed: 1}}, model.SourceWorkload, metav1.Now().Time),
		// The wanted one is not there, which is known.
		Classes: model.Known(map[string]model.StorageClass{"slow": {Name: "slow", Provisioner: "test", Default: true}, "growing": {Name: "growing", Provisioner: "test", Expandable: true}}, model.SourceWorkload, metav1.Now().Time),
	}
	check := func(what string, of *model.Workload, err error) {
		t.Helper()
		e2e.NoError(t, err)
		of.Budgets.Time, of.Classes.Time = want.Budgets.Time, want.Classes.Time
		if d := cmp.Diff(want, of); d != "" {
			t.Errorf("%s (-want +got):\n%s", what, d)
		}
	}
	plan := w.task.DeepCopy()
	plan.UID = "" // of a task that does not exist yet
	got, err := w.clients.Facts.Read(ctx, w.cluster, plan)
	check("for a plan", got, err)

	w.runningPod(t, "main-1", "True", map[string]string{"app": "etcd", "statefulset.kubernetes.io/pod-name": "main-1"})
	want.Budgets.Value = append(want.Budgets.Value, model.Budget{Name: "selects-one-pod", Spare: 1})
	got, err = w.clients.Facts.Read(ctx, w.cluster, w.task)
	check("with a pod", got, err)

	e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, string(set.GetUID())))
	want.Manifest = &model.Manifest{SetUID: string(set.GetUID()), UpdateStrategy: "RollingUpdate"}
	got, err = w.clients.Facts.Read(ctx, w.cluster, w.task)
	check("kept", got, err)

	e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "main", string(set.GetUID()), w.task))
	w.collectOrphan(t)
	_, err = w.clients.Facts.Read(ctx, w.cluster, w.task)
	e2e.WantError(t, err, "must be read again") // the cluster still says that it is there
	w.cluster.Set, w.cluster.NoSet = model.Fact[model.StatefulSet]{}, true
	got, err = w.clients.Facts.Read(ctx, w.cluster, w.task)
	check("orphaned", got, err)

	t.Run("what may not be read is not known", func(t *testing.T) {
		for _, c := range []struct {
			name             string
			rules            string
			budgets, classes bool
			err              string
		}{
			{name: "all but budgets", rules: readsAll("poddisruptionbudgets"), classes: true},
			{name: "all but pods", rules: readsAll("pods"), err: "listing the canary pods"},
			{name: "all but classes", rules: readsAll("storageclasses"), budgets: true},
			{name: "all but sets", rules: readsAll("statefulsets"), err: "reading StatefulSet facts/main"},
			{name: "all but records", rules: readsAll("configmaps"), err: "reading ConfigMap facts/etcdmember-statefulset-main"},
			{name: "all", rules: readsAll(""), budgets: true, classes: true},
		} {
			user := strings.ReplaceAll(c.name, " ", "-")
			w.allow(t, user, c.rules)
			got, err := w.clientsAs(t, user).Facts.Read(ctx, w.cluster, w.task)
			switch {
			case c.err != "":
				e2e.WantError(t, err, c.err, "forbidden")
			case err != nil:
				t.Errorf("%s: %v", c.name, err)
			case got.Budgets.Known() != c.budgets || got.Classes.Known() != c.classes:
				t.Errorf("%s: budgets %+v, classes %+v", c.name, got.Budgets, got.Classes)
			}
		}
	})
}

// readsAll are the rules of who may read all that Read reads, but for one kind.
func readsAll(but string) string {
	var rules []string
	for _, r := range []string{`apps/statefulsets`, `policy/poddisruptionbudgets`, `storage.k8s.io/storageclasses`, `/pods`, `/persistentvolumeclaims`, `/configmaps`} {
		group, resource, _ := strings.Cut(r, "/")
		if resource != but {
			rules = append(rules, fmt.Sprintf(`{"apiGroups":[%q],"resources":[%q],"verbs":["get","list"]}`, group, resource))
		}
	}
	return "[" + strings.Join(rules, ",") + "]"
}
