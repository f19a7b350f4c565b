package kubetest

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// Answering returns clients of an API server that answers each request with an object, or with the Status of an error.
func Answering(t *testing.T, answer func(*http.Request) any) *kubeclient.Clients {
	t.Helper()
	c, err := kubeclient.New(Serving(t, answer))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// inProcess passes requests to a handler without a connection, which halves the time of the restore's models.
type inProcess http.HandlerFunc

func (handle inProcess) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	received, response := *r, httptest.NewRecorder()
	if received.Body == nil {
		received.Body = http.NoBody
	}
	handle(response, &received)
	return response.Result(), received.Body.Close()
}

// Serving returns the configuration of a server that answers as in Answering. The configuration has no rate limit.
func Serving(t *testing.T, answer func(*http.Request) any) *rest.Config {
	server := inProcess(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		object := answer(r)
		if message, ok := object.(interface{ Marshal() ([]byte, error) }); ok && r.Header.Get("Accept") == runtime.ContentTypeProtobuf {
			raw, _ := message.Marshal()
			raw, _ = (&runtime.Unknown{Raw: raw}).Marshal()
			w.Header().Set("Content-Type", runtime.ContentTypeProtobuf)
			_, _ = w.Write(append([]byte("k8s\x00"), raw...))
			return
		}
		if status, ok := object.(metav1.Status); ok {
			w.WriteHeader(int(status.Code))
		}
		if err := json.NewEncoder(w).Encode(object); err != nil {
			t.Error(err)
		}
	})
	return &rest.Config{Host: "http://api.invalid", Transport: server, QPS: -1}
}

// ClientsOf returns clients of an API server that answers in JSON.
func ClientsOf(t *testing.T, answer http.HandlerFunc) *kubeclient.Clients {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		answer(w, r)
	}))
	t.Cleanup(server.Close)
	clients, err := kubeclient.New(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	return clients
}
