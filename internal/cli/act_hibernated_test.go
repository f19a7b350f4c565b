package cli

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

func TestActNamesEmbeddedControllerWithoutRoles(t *testing.T) {
	record := fmt.Sprintf(`{"namespace":"garden","serviceAccount":"etcd-druid","renewTime":%q}`, time.Now().Format(time.RFC3339))
	objects := map[string]string{
		"etcdmembers": `{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMemberList","items":[]}`,
		"main":        `{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"Etcd","spec":{"replicas":3}}`,
		"configmaps":  fmt.Sprintf(`{"apiVersion":"v1","kind":"ConfigMapList","items":[{"data":{"controller":%q}}]}`, record),
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if object, found := objects[path.Base(r.URL.Path)]; found {
			w.Header().Set("Content-Type", "application/json")
			fmt.Fprint(w, object)
		} else {
			http.NotFound(w, r)
		}
	}))
	defer server.Close()
	lists := listserver.Start(t, "")
	lists.URL = server.URL
	for name, want := range map[string]string{"main": "log names any missing role", "other": "adopt CLUSTER"} {
		if got := given(t, "", "act", "archive", name, "--kubeconfig="+lists.Kubeconfig(t)); !strings.Contains(got.stderr, want) {
			t.Errorf("%s: got %q, want %q in it", name, got.stderr, want)
		}
	}
}
