package snapshotjob

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// serveCronJob returns a client of an API server that has only that CronJob. The server appends the requests' bodies to patches.
func serveCronJob(t *testing.T, job *batchv1.CronJob, patches *string) *Client {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		*patches += string(body)
		w.Header().Set("Content-Type", "application/json")
		if err := json.NewEncoder(w).Encode(job); err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(server.Close)
	api, err := kubeclient.New(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	return New(api)
}

func TestScheduleNamesTheAgentsImage(t *testing.T) {
	for _, membersImage := range []string{"etcd:3.7", "agent:1"} {
		s := &Snapshots{Cluster: model.Key{Kind: model.KindStatefulSet, Name: "main"}, Claim: "backups", Image: "agent:1"}
		s.pod = s.newPod(workersOf(t, &corev1.PodSpec{Containers: []corev1.Container{{Name: "etcd", Image: membersImage}}}))
		schedule, err := serveCronJob(t, s.CronJob("@daily"), new("")).ScheduleOf(t.Context(), s.Cluster)
		if err != nil || schedule.Image != s.Image {
			t.Errorf("members with image %s: %+v, %v", membersImage, schedule, err)
		}
	}
}

func TestPassDifferences(t *testing.T) {
	for _, c := range []struct{ before, after, patch string }{
		{"", "", ""},
		{"a1=Differs", "a1=Differs", ""},
		{"", "a1=Differs", `"value":[{"name":"ETCDMEMBER_DIFFERENCES","value":"a1=Differs"}]`},
		{"a1=Differs", "a1=Disputed,b2=Disputed", `"value":[{"name":"ETCDMEMBER_DIFFERENCES","value":"a1=Disputed,b2=Disputed"}]`},
		{"a1=Differs", "", `"value":[]`},
	} {
		s := &Snapshots{Cluster: model.Key{Kind: model.KindStatefulSet, Name: "main"}, Differences: snapshotreport.ParseDifferences(c.before)}
		patch := ""
		err := serveCronJob(t, s.CronJob("@daily"), &patch).PassDifferences(t.Context(), s.Cluster, snapshotreport.ParseDifferences(c.after))
		if err != nil || !strings.Contains(patch, c.patch) || (patch == "") != (c.patch == "") {
			t.Errorf("from %q to %q: sent %s, %v", c.before, c.after, patch, err)
		}
	}
}
