package worker

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// The kubelet answers with status 200 and a message if it cannot open a log.
func TestSilentLog(t *testing.T) {
	const lost = "unable to retrieve container logs"
	for name, c := range map[string]struct {
		declared, log string
		age           time.Duration
		isReadable    bool
	}{
		"a recent line":                 {helperpod.Declaration, lost + "\n{}\n", time.Hour, true},
		"a lost log":                    {helperpod.Declaration, lost, time.Hour, false},
		"no recent line":                {helperpod.Declaration, "", time.Hour, false},
		"a container that has started":  {helperpod.Declaration, "", time.Second, true},
		"an agent that does not repeat": {"helper version 2", "", time.Hour, true},
	} {
		pod := &corev1.Pod{Name: "helper", Namespace: "ns"}
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: installContainer}}
		pod.Status.InitContainerStatuses[0].State.Terminated = &corev1.ContainerStateTerminated{Message: c.declared}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{}}
		pod.Status.ContainerStatuses[0].State.Running = &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(time.Now().Add(-c.age))}
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Has("sinceSeconds") || c.log != "" || c.isReadable {
				fmt.Fprint(w, c.log)
			} else {
				fmt.Fprintln(w, `{"old":true}`)
			}
		}))
		api, err := kubeclient.New(&rest.Config{Host: server.URL})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := New(api).ReadReports(t.Context(), pod, 10, time.Minute); (err == nil) != c.isReadable {
			t.Errorf("with %s, got the error %v", name, err)
		}
		server.Close()
	}
}
