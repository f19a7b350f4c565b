package volumes

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func TestDropsAttributesClass(t *testing.T) {
	for name, c := range map[string]struct {
		claim, version string
		want           bool
	}{
		"a dry run drops it":       {`{"spec":{}}`, "v1", true},
		"a dry run keeps it":       {`{"spec":{"volumeAttributesClassName":"gold"}}`, "v1", false},
		"no right, and a beta API": {"", "v1beta1", false},
		"no right, and no API":     {"", "none", true},
	} {
		clients := kubetest.ClientsOf(t, func(w http.ResponseWriter, r *http.Request) {
			switch {
			case r.Method == http.MethodPost && c.claim == "":
				w.WriteHeader(http.StatusForbidden)
			case r.Method == http.MethodPost:
				fmt.Fprint(w, c.claim)
			case strings.HasSuffix(r.URL.Path, c.version):
				fmt.Fprint(w, `{"kind":"APIResourceList","apiVersion":"v1","resources":[{"name":"volumeattributesclasses"}]}`)
			case strings.HasSuffix(r.URL.Path, "/v1"):
				fmt.Fprint(w, `{"kind":"APIResourceList","apiVersion":"v1","resources":[{"name":"storageclasses"}]}`)
			default:
				w.WriteHeader(http.StatusNotFound)
			}
		})
		set := kubetest.ParseSet(t, kubetest.EtcdSet)
		if set.Namespace = "ns"; New(clients).isAttributesClassDropped(t.Context(), set, "gold") != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}
