package statefulset

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func upgradeTask(u v1alpha1.Upgrade) *v1alpha1.EtcdMemberTask {
	t := kubetest.RollVolumes(v1alpha1.RollVolumes{})
	t.Spec.Config = v1alpha1.TaskConfig{Upgrade: &u}
	t.Status.Workload = &v1alpha1.TaskWorkload{OldSetUID: "set-uid"}
	return t
}

func replaced(t *testing.T, text string, pairs ...string) string {
	t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(text, pairs[i]) {
			t.Fatalf("there is no %q to replace", pairs[i])
		}
		text = strings.ReplaceAll(text, pairs[i], pairs[i+1])
	}
	return text
}

func TestReadTemplate(t *testing.T) {
	flags := []string{"data-dir", "wal-dir"}
	toNew := []string{"image: etcd:1", "image: etcd:2"}
	for name, c := range map[string]struct {
		upgrade v1alpha1.Upgrade
		// now and saved are changes of the set, and of the one that the task has saved.
		now, saved []string
		unsaved    bool
		want       model.Template
	}{
		"before the upgrade":   {unsaved: true, want: model.Template{State: model.TemplateOld, Flags: flags}},
		"changed by hand":      {unsaved: true, now: toNew, want: model.Template{State: model.TemplateNew, Flags: flags}},
		"saved":                {want: model.Template{State: model.TemplateOld, Saved: true, Flags: flags}},
		"changed by the task":  {now: toNew, want: model.Template{State: model.TemplateNew, Saved: true, Flags: flags}},
		"a third image":        {now: []string{"image: etcd:1", "image: etcd:3"}, want: model.Template{State: model.TemplateOther, Saved: true, Flags: flags}},
		"an annotation":        {now: append([]string{"tier: db}", "tier: db2}"}, toNew...), want: model.Template{State: model.TemplateNew, Saved: true, Foreign: true, Flags: flags}},
		"resources of etcd":    {now: append([]string{"4Gi}", "5Gi}"}, toNew...), want: model.Template{State: model.TemplateNew, Saved: true, Foreign: true, Flags: flags}},
		"another container":    {now: []string{"image: helper", "image: other"}, want: model.Template{State: model.TemplateOld, Saved: true, Foreign: true, Flags: flags}},
		"only the strategy":    {now: []string{"updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2}}", "updateStrategy: {type: OnDelete}"}, want: model.Template{State: model.TemplateOld, Saved: true, Flags: flags}},
		"flags that are to go": {upgrade: v1alpha1.Upgrade{RemoveFlags: []string{"wal-dir"}, SetFlags: []string{"name=x"}}, want: model.Template{State: model.TemplateOld, Saved: true, Flags: []string{"data-dir", "name"}}},
		"settings elsewhere": {
			now: []string{"--wal-dir=/wal]", "--config-file=/c.yaml, --snapshot-count=5]"}, saved: []string{"--wal-dir=/wal]", "--config-file=/c.yaml, --snapshot-count=5]"},
			want: model.Template{State: model.TemplateOld, Saved: true, Flags: []string{"config-file", "data-dir", "snapshot-count"}, Elsewhere: "configuration file /c.yaml", SnapshotCount: "5"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			c.upgrade.Image = "etcd:2"
			kept := aManifest(t, replaced(t, kubetest.EtcdSet, c.saved...))
			if c.unsaved {
				kept = nil
			}
			if d := cmp.Diff(&c.want, ReadTemplate(aManifest(t, replaced(t, kubetest.EtcdSet, c.now...)), kept, &c.upgrade)); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
		})
	}
	shell := aManifest(t, replaced(t, kubetest.EtcdSet, "[/agent/etcdmember-agent, run, --, /usr/local/bin/etcd, --data-dir=/var/etcd/db/x, --wal-dir=/wal]", "[sh, -c, etcd --proxy=on]"))
	if got := ReadTemplate(shell, nil, &v1alpha1.Upgrade{Image: "etcd:2", RemoveFlags: []string{"proxy"}}); !strings.Contains(got.Problem, "shell command") || got.State != model.TemplateOld {
		t.Errorf("%+v", got)
	}
}

// TestChangeImage changes image and flags, sets OnDelete again, and takes all back.
func TestChangeImage(t *testing.T) {
	old := replaced(t, kubetest.EtcdSet, "image: etcd:1", "image: etcd:1\n        env: [{name: ETCD_WAL_DIR, value: /wal}, {name: HOME, value: /}]")
	task := upgradeTask(v1alpha1.Upgrade{Image: "etcd:2", RemoveFlags: []string{"wal-dir"}, SetFlags: []string{"name=x"}})
	cluster := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}}
	text, err := aManifest(t, old).encode()
	if err != nil {
		t.Fatal(err)
	}
	record := bootstrap.RecordOfExisting(cluster.Key, "c1", "x", time.Now())
	if err := unstructured.SetNestedField(record.Object, text, "data", manifestKey(task)); err != nil {
		t.Fatal(err)
	}
	c := &kubeclient.Clients{Dynamic: fake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), map[schema.GroupVersionResource]string{
		Resource: "StatefulSetList", bootstrap.ConfigMapResource: "ConfigMapList"}, kubetest.Parse(t, old), record)}
	set := func() *Manifest {
		t.Helper()
		m, err := New(c).ReadSet(t.Context(), "ns", "main")
		if err != nil {
			t.Fatal(err)
		}
		return m
	}
	if err := New(c).ChangeImage(t.Context(), cluster, task, "set-uid"); err == nil {
		t.Fatal("the image was changed while the StatefulSet's controller replaces pods")
	}
	if err := New(c).HoldStrategy(t.Context(), cluster, task, "set-uid"); err != nil {
		t.Fatal(err)
	}
	if err := New(c).ChangeImage(t.Context(), cluster, task, "another-uid"); err == nil {
		t.Fatal("the image of another StatefulSet was changed")
	}
	for range 2 { // a crash may repeat it
		if err := New(c).ChangeImage(t.Context(), cluster, task, "set-uid"); err != nil {
			t.Fatal(err)
		}
	}
	got := set().Set.Spec.Template.Spec.Containers[1]
	if got.Image != "etcd:2" || strings.Join(got.Command, " ") != "/agent/etcdmember-agent run -- /usr/local/bin/etcd --data-dir=/var/etcd/db/x --name=x" || len(got.Env) != 1 || got.Env[0].Name != "HOME" {
		t.Errorf("%+v", got)
	}
	// Somebody sets the strategy back, so that it is set to OnDelete once more. The old image must still be known.
	loose := set().Object
	if err := unstructured.SetNestedMap(loose.Object, map[string]any{"type": "RollingUpdate"}, "spec", "updateStrategy"); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Dynamic.Resource(Resource).Namespace("ns").Update(t.Context(), loose, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	if err := New(c).HoldStrategy(t.Context(), cluster, task, "set-uid"); err != nil {
		t.Fatal(err)
	}
	if err := New(c).RestoreImage(t.Context(), cluster, task, "set-uid"); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(aManifest(t, old).Set.Spec.Template, set().Set.Spec.Template); d != "" {
		t.Errorf("after all was taken back (-want +got):\n%s", d)
	}
}

func TestUpgradeWithinRepository(t *testing.T) {
	for images, want := range map[[2]string]string{
		{"r.example:5000/etcd:v3.6.1", "r.example:5000/etcd:v3.7.3@sha256:0a"}: "",
		{"r.example:5000/etcd", "r.example:5000/etcd:v3.7.3"}:                  "",
		{"r.example:5000/etcd", "r.example:5001/etcd"}:                         "r.example:5000/etcd",
		{"etcd:v3.6.1", "etcd:5000/other:v3.7.3"}:                              "etcd",
		{"r.example/etcd@sha256:0a", "r.example/etcd2:v3.7.3"}:                 "r.example/etcd",
	} {
		set := aManifest(t, replaced(t, kubetest.EtcdSet, "image: etcd:1", `image: "`+images[0]+`"`))
		if got := ReadTemplate(set, nil, &v1alpha1.Upgrade{Image: images[1], SameRepository: new(true)}).Repository; got != want {
			t.Errorf("%v: %q, want %q", images, got, want)
		}
		if got := ReadTemplate(set, nil, &v1alpha1.Upgrade{Image: images[1]}).Repository; got != "" {
			t.Errorf("%v is refused without sameRepository", images)
		}
	}
}

func TestValuesInShellCommand(t *testing.T) {
	set := aManifest(t, replaced(t, kubetest.EtcdSet, "[/agent/etcdmember-agent, run, --, /usr/local/bin/etcd, --data-dir=/var/etcd/db/x, --wal-dir=/wal]",
		`[sh, -c, "ETCD_DISCOVERY_FALLBACK=proxy exec etcd --snapshot-count '100000' --v2-deprecation=not-yet"]`))
	got := ReadTemplate(set, nil, &v1alpha1.Upgrade{Image: "etcd:2"})
	if got.SnapshotCount != "100000" || strings.Join(got.Settings, " ") != "v2-deprecation=not-yet discovery-fallback=proxy" {
		t.Errorf("%+v", got)
	}
}

func TestFlagBesideConfigFile(t *testing.T) {
	for _, container := range []map[string]any{
		{"command": []any{"etcd", "--config-file=/old.yml"}},
		{"command": []any{"etcd"}, "env": []any{map[string]any{"name": "ETCD_CONFIG_FILE", "value": "/old.yml"}}},
	} {
		for flag, works := range map[string]bool{"quota-backend-bytes=1": false, "config-file=/new.yml": true} {
			if _, err := upgraded(container, &v1alpha1.Upgrade{SetFlags: []string{flag}}); (err == nil) != works {
				t.Errorf("%s for %v: %v", flag, container, err)
			}
		}
	}
}
