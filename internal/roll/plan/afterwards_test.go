package plan

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAfterwards checks that the advice names every immutable field that the task requests, even if an earlier task has changed the field.
func TestAfterwards(t *testing.T) {
	const set = "in the StatefulSet's manifest or Helm values, set "
	roll := v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{StorageClassName: "fast"}}
	grow := v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("2Gi"))}}
	replace := v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}
	for name, c := range map[string]struct {
		config v1alpha1.TaskConfig
		view   view.View
		step   step.Name
		want   string
	}{
		"rejoin":                {roll, view.View{}, step.CreateSet, set + "storageClassName: fast and podManagementPolicy: Parallel"},
		"rejoin under Parallel": {roll, view.View{Workload: view.Workload{Parallel: true}}, step.CreateSet, set + "storageClassName: fast"},
		"rejoin by the task":    {roll, view.View{Storage: view.Storage{Join: view.JoinByTask}}, step.CreateSet, set + "storageClassName: fast"},
		"copy":                  {roll, view.View{Storage: view.Storage{Copy: true}}, step.CreateSet, set + "storageClassName: fast"},
		"repeated roll":         {roll, view.View{}, step.EvictPod, set + "storageClassName: fast"},
		"repeated expansion":    {grow, view.View{Storage: view.Storage{Size: 2 << 30}}, step.GrowClaim, set + "storage: 2Gi"},
		"class of an Etcd":      {roll, view.View{Workload: view.Workload{Druid: true}}, step.EvictPod, "leave the manifest as it is"},
		"replace":               {replace, view.View{}, step.CreateSet, set + "podManagementPolicy: Parallel"},
		"replace in place":      {replace, view.View{}, step.EvictPod, ""},
		"replace under druid":   {replace, view.View{Workload: view.Workload{Druid: true}}, step.CreateSet, ""},
	} {
		w := &model.Workload{ClaimTemplates: []model.ClaimTemplate{{StorageClass: "fast", Size: 2 << 30}}}
		if got, _ := describeManifestChanges(&c.view, c.config, w, c.step == step.CreateSet); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
