package server

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func testPlanFile(t *testing.T, s *apiServer) {
	ns := rollable(t, s, "plan")
	file := filepath.Join(t.TempDir(), "plan.yaml")
	write := func(content string) {
		t.Helper()
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	r := s.plugin(t, "plan", "roll-volumes", "main", "-n", ns, "--size=2Gi", "-o", "yaml")
	if r.Code != 1 || r.Stderr != "" {
		t.Fatalf("a plan that would have to wait: %+v", r)
	}
	document, err := yaml.YAMLToJSON([]byte(r.Stdout))
	if err != nil {
		t.Fatal(err)
	}
	compiled, err := jsonschema.NewCompiler().Compile("../../../docs/schema/taskplan.v1.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := jsonschema.UnmarshalJSON(strings.NewReader(string(document)))
	if err != nil {
		t.Fatal(err)
	}
	if err := compiled.Validate(parsed); err != nil {
		t.Error(err)
	}
	plan := r.Stdout
	write(plan)
	for says, args := range map[string][]string{
		"is a plan to replace the volumes of a cluster; use 'kubectl etcdmember roll-volumes --plan ": {"roll-pods", "--plan", file},
		"--size can't be used with --plan, which contains the settings":                               {"roll-volumes", "--plan", file, "--size=3Gi"},
		"--allow-downtime can't be used with --plan":                                                  {"roll-volumes", "--plan", file, "--allow-downtime"},
		"members can't be named with --plan":                                                          {"roll-volumes", "main", "main-0", "--plan", file},
		"is a plan for sts/main, not for other":                                                       {"roll-volumes", "other", "--plan", file},
		"is a plan for namespace plan, not for default":                                               {"roll-volumes", "--plan", file, "-n", "default"},
		"can't read --plan: ":                                                                         {"roll-volumes", "--plan", file + ".not"},
	} {
		s.plugin(t, append(args, "--yes")...).Contains(t, 2, says)
	}
	s.plugin(t, "roll-volumes", "--plan", file, "--dry-run=client").Contains(t, 0, "etcdmembertask.druid.gardener.cloud/main-roll-volumes-* created (dry run)")
	s.pluginOn(t, strings.NewReader(plan), "roll-volumes", "main", "--plan", "-", "-n", ns, "--dry-run=server").Masked().Contains(t, 0, "etcdmembertask.druid.gardener.cloud/main-roll-volumes-GEN created (server dry run)")

	write(strings.Replace(plan, "kind: TaskPlan", "kind: TaskPlans", 1))
	s.plugin(t, "roll-volumes", "--plan", file, "--yes").Contains(t, 2, "is a TaskPlans of cli.etcdmember.github.io/v1, not a TaskPlan of")
	write(plan + "surplus: 1\n")
	s.plugin(t, "roll-volumes", "--plan", file, "--yes").Contains(t, 2, `unknown field "surplus"`)
	write(strings.Replace(plan, "size: 2Gi", "size: 0", 1))
	s.plugin(t, "roll-volumes", "--plan", file, "--yes").Contains(t, 2, "spec.config.rollVolumes.size is 0")
	write(plan)

	if err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(ns).Delete(t.Context(), "main-1", metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	s.plugin(t, "roll-volumes", "--plan", file, "--yes").Contains(t, 3, "is outdated, and nothing was changed: EtcdMember main-1 no longer exists. Create a new plan")
	if r := s.plugin(t, "adopt", "main", "-n", ns); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	s.plugin(t, "roll-volumes", "--plan", file, "--yes").Contains(t, 3, "is outdated, and nothing was changed: EtcdMember main-1 had UID ")
	if tasks := s.tasks(t, ns); len(tasks) != 0 {
		t.Errorf("a task was created: %+v", tasks)
	}
	r = s.plugin(t, "plan", "roll-volumes", "main", "-n", ns, "--size=2Gi", "--not-after=2099-01-01T00:00:00Z", "-o", "json")
	write(r.Stdout)
	s.plugin(t, "roll-volumes", "--plan", file, "--yes", "--wait=false").Contains(t, 0, "created")
	if tasks := s.tasks(t, ns); len(tasks) != 1 || tasks[0].Spec.NotAfter.Year() != 2099 || tasks[0].Spec.Config.RollVolumes.Size.String() != "2Gi" {
		t.Errorf("%+v", tasks)
	}
}
