package source

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestMemberTasks: a cluster has the EtcdMemberTasks on it that go on, whatever they hold.
func TestMemberTasks(t *testing.T) {
	s := &Set{}
	for _, text := range []string{
		`{"apiVersion":"v1","kind":"List","items":[
		{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"Etcd","metadata":{"name":"main","namespace":"ns"},"spec":{"replicas":1}},
		{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMember","metadata":{"name":"main-0","namespace":"ns","uid":"u0"},"spec":{"clusterRef":{"kind":"Etcd","name":"main"},"podName":"main-0"}},
		{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMemberTask","metadata":{"name":"second","namespace":"ns","creationTimestamp":"2026-12-01T12:00:00Z"},
		 "spec":{"clusterRef":{"kind":"StatefulSet","name":"main"},"members":[{"name":"main-0","uid":"u0"}],"config":{"levitate":{}}},"status":"broken"},
		{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMemberTask","metadata":{"name":"first","namespace":"ns","uid":"t1","creationTimestamp":"2026-12-01T11:00:00Z","generation":2,
		 "managedFields":[{"time":"2026-12-01T11:00:00Z"},{"time":"2026-12-01T13:00:00Z"},{"time":"2026-12-01T14:00:00Z","subresource":"status"}]},
		 "spec":{"clusterRef":{"kind":"Etcd","name":"main"},"members":[{"name":"main-0","uid":"u0"},{"name":"main-1","uid":"u1"}],"config":{"rollPods":{}},"desired":"Paused"},
		 "status":{"observedGeneration":1,"evidence":{"lastSampleAt":"2026-12-01T14:00:00.000000Z"},"phase":"Waiting","step":"EvictPod main-1","reason":"QuorumAtRisk","message":"m","members":[{"name":"main-0","phase":"Skipped"},{"name":"main-1","phase":"InProgress"}],
		  "conditions":[{"type":"Stalled","status":"True","message":"no progress"}]}},
		{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMemberTask","metadata":{"name":"over","namespace":"ns"},"spec":{"clusterRef":{"kind":"Etcd","name":"main"}},"status":{"phase":"Rejected"}},
		{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMemberTask","metadata":{"name":"elsewhere","namespace":"other"},"spec":{"clusterRef":{"kind":"Etcd","name":"main"}}}]}`,
	} {
		if err := s.addJSON([]byte(text), "test"); err != nil {
			t.Fatal(err)
		}
	}
	clusters := s.Clusters()
	if len(clusters) != 1 || clusters[0].Members[0].UID != "u0" {
		t.Fatalf("%+v", clusters)
	}
	at := func(hour int) time.Time { return time.Date(2026, 12, 1, hour, 0, 0, 0, time.UTC) }
	want := []model.MemberTask{
		{Name: "first", UID: "t1", Type: "rollPods", Phase: "Waiting", Step: "EvictPod main-1", Reason: v1alpha1.TaskReasonQuorumAtRisk, Message: "m", Desired: "Paused", Members: 2, Done: 1, Created: at(11), Unseen: at(13), Watched: at(14), CurrentMember: "main-1", Stalled: "no progress"},
		{Name: "second", Type: "levitate", Desired: "Run", Members: 1, OnlyMember: "main-0", Created: at(12)},
	}
	if d := cmp.Diff(want, clusters[0].MemberTasks); d != "" {
		t.Errorf("tasks (-want +got):\n%s", d)
	}
}

func TestFailedTasks(t *testing.T) {
	// Each case lists the phases of rolls of pods, oldest first. The names of the tasks are their positions.
	for phases, want := range map[string]string{
		"Failed": "0", "Succeeded Failed": "1", "Failed Succeeded": "", "Failed Rejected Running": "0",
		"Aborted": "", "Failed Aborted": "0", "AbortedLate": "0",
	} {
		s := &Set{}
		objects := []string{`{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"Etcd","metadata":{"name":"main","namespace":"ns"},"spec":{"replicas":1}}`}
		for i, phase := range slices.Backward(strings.Fields(phases)) {
			member := "Pending"
			if phase == "AbortedLate" {
				phase, member = "Aborted", "Done"
			}
			objects = append(objects, fmt.Sprintf(`{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMemberTask",
				"metadata":{"name":"%d","namespace":"ns","creationTimestamp":"2026-12-01T1%[1]d:00:00Z"},
				"spec":{"clusterRef":{"kind":"Etcd","name":"main"},"members":[{"name":"main-0"}],"config":{"rollPods":{}}},
				"status":{"phase":%q,"members":[{"name":"main-0","phase":%q}]}}`, i, phase, member))
		}
		for _, text := range objects {
			if err := s.addJSON([]byte(text), "test"); err != nil {
				t.Fatal(err)
			}
		}
		if got := s.Clusters()[0].FailedTasks["rollPods"]; got != want {
			t.Errorf("%s: got %q, want %q", phases, got, want)
		}
	}
}
