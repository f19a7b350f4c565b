package controller

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestDifferenceOutlivesItsTask(t *testing.T) {
	_, members := watched(t)
	m, key := &members[2], model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}
	task := v1alpha1.EtcdMemberTask{Namespace: "n", Name: "replace-1"}
	task.Spec.ClusterRef = m.Spec.ClusterRef
	task.Status.Evidence = &v1alpha1.TaskEvidence{ComparedBefore: &v1alpha1.TaskDataCheck{
		ComparedAt: new(metav1.Now()), Revision: 9, Results: []v1alpha1.TaskComparedMember{{Name: m.Name, ID: m.Status.ID, Result: v1alpha1.ComparisonDiffers}},
	}}
	publish := func(tasks ...v1alpha1.EtcdMemberTask) (isWritten bool) {
		t.Helper()
		comparisons, err := lastComparisons(key, members, tasks)
		if err != nil {
			t.Fatal(err)
		}
		isWritten = needsResults(m, &v1alpha1.EtcdMemberStatus{LastComparison: comparisons[m.Name]})
		m.Status.LastComparison = comparisons[m.Name]
		return isWritten
	}
	if !publish(task) || m.Status.LastComparison.Result != v1alpha1.ComparisonDiffers || m.Status.LastComparison.Task != task.Name {
		t.Fatalf("the member has %+v", m.Status.LastComparison)
	}
	if publish(task) || publish() {
		t.Errorf("nothing has happened to the member, and it has %+v", m.Status.LastComparison)
	}
	if m.Status.ID = "b"; !publish(task) || m.Status.LastComparison != nil {
		t.Errorf("the member was replaced, and it has %+v", m.Status.LastComparison)
	}
}

func TestOnlyEqualHashesEndADifference(t *testing.T) {
	members := []model.Member{{Name: "main-0", ID: model.Fact[string]{Value: "a"}}, {Name: "main-1", ID: model.Fact[string]{Value: "b"}}}
	hashed := func(id etcd.ID, hash uint32) compare.Result {
		return compare.Result{Hash: &etcd.Hash{MemberID: id, Hash: hash}}
	}
	for name, c := range map[string]struct {
		second compare.Result
		want   int
	}{
		"equal":             {hashed(0xb, 1), 2},
		"different":         {hashed(0xb, 2), 0},
		"one member, twice": {hashed(0xa, 1), 0},
		"no hash":           {compare.Result{Err: compare.ErrPastLimit}, 0},
	} {
		if got, err := equalResults(members, []compare.Result{hashed(0xa, 1), c.second}, time.Now()); len(got) != c.want {
			t.Errorf("%s: got %v (%v), want %d results", name, got, err, c.want)
		}
	}
}

func TestDifferenceReachesTheCronJob(t *testing.T) {
	_, members := watched(t)
	key, patch := model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}, ""
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		patch += string(body)
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode((&snapshotjob.Snapshots{Cluster: key}).CronJob("@daily"))
	}))
	defer server.Close()
	api, err := kubeclient.New(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	err = (&resultsReconciler{jobs: snapshotjob.New(api)}).passDifferences(t.Context(), key, members, map[string]*v1alpha1.Comparison{
		members[0].Name: {Result: v1alpha1.ComparisonEqual, MemberID: "a0"}, members[2].Name: {Result: v1alpha1.ComparisonDiffers, MemberID: "a2"},
	})
	if err != nil || !strings.Contains(patch, `"value":"a2=Differs"`) {
		t.Errorf("sent %s, %v", patch, err)
	}
}
