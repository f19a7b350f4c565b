package taskview

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestResultSaysWhatChanged(t *testing.T) {
	type settings = v1alpha1.TaskClaimSettings
	slow := &settings{StorageClassName: "slow", Size: new(resource.MustParse("8Gi"))}
	fast := &settings{StorageClassName: "fast", Size: new(resource.MustParse("25Gi"))}
	gold := &settings{StorageClassName: "slow", Size: slow.Size, VolumeAttributesClassName: "gold"}
	done := func(name string, before, after *settings) v1alpha1.TaskMemberStatus {
		claim := v1alpha1.TaskClaim{Name: "data-" + name, OldSettings: before, NewSettings: after}
		return v1alpha1.TaskMemberStatus{Name: name, Phase: v1alpha1.TaskMemberDone, Claims: []v1alpha1.TaskClaim{claim}}
	}
	volumes, upgrade := v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{}}, v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{Image: "etcd:v3.7.3"}}
	type members = []v1alpha1.TaskMemberStatus
	for name, c := range map[string]struct {
		config  v1alpha1.TaskConfig
		phase   v1alpha1.TaskPhase
		members members
		want    string
	}{
		"volumes": {volumes, v1alpha1.TaskSucceeded, members{done("main-0", slow, fast), done("main-1", slow, gold), done("main-2", slow, fast)},
			"  data-main-0, data-main-2: class slow -> fast, size 8Gi -> 25Gi\n  data-main-1: attributes class none -> gold\n"},
		"renewed volumes":    {volumes, v1alpha1.TaskSucceeded, members{done("main-0", slow, slow)}, ""},
		"an earlier release": {volumes, v1alpha1.TaskSucceeded, members{done("main-0", nil, fast)}, ""},
		"an upgrade":         {upgrade, v1alpha1.TaskSucceeded, members{done("main-0", slow, slow)}, "  main-0: etcd 3.6.16 -> image etcd:v3.7.3\n"},
		"an aborted upgrade": {upgrade, v1alpha1.TaskAborted, members{done("main-0", slow, slow)}, ""},
	} {
		task := &v1alpha1.EtcdMemberTask{}
		task.Spec.Config, task.Status.Phase, task.Status.Members = c.config, c.phase, c.members
		task.Status.Baseline = &v1alpha1.TaskBaseline{Voters: []v1alpha1.TaskVoter{{Name: "main-0", Version: "3.6.16"}}}
		out := Result(task, advice.Command{}, Options{IsDetailed: true})
		if _, got, found := strings.Cut(out, "Changed:\n"); got != c.want || found != (c.want != "") {
			t.Errorf("%s: want the changes %q in\n%s", name, c.want, out)
		}
	}
}
