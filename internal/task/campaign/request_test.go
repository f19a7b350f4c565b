package campaign

import (
	"encoding/json"
	"reflect"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A new field of planner.Request fails this test until the field survives a stored plan.
func TestCampaignKeepsEveryOption(t *testing.T) {
	want := planner.Request{
		Config: v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{StorageClassName: "fast"}}, Filter: document.MemberFilter{OtherProvisioner: true},
		AllowDowntime: true, CompareFirst: true, ProgressDeadline: &metav1.Duration{Duration: time.Hour},
	}
	isPerCluster := map[string]bool{"Members": true, "Selector": true, "Adjust": true}
	for field, value := range reflect.ValueOf(want).Fields() {
		if value.IsZero() && !isPerCluster[field.Name] {
			t.Errorf("set the option %s in this test", field.Name)
		}
	}
	text, err := json.Marshal(TaskOf(want, false))
	var stored document.CampaignTask
	if err == nil {
		err = json.Unmarshal(text, &stored)
	}
	if diff := cmp.Diff(want, Request(stored, "")); err != nil || diff != "" {
		t.Errorf("the campaign has changed the request (%v):\n%s", err, diff)
	}
}
