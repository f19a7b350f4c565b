package statefulset

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestPartition checks that a task changes only the rollingUpdate block that it has added itself.
func TestPartition(t *testing.T) {
	const (
		added = "annotations: {" + annotationAddedPartition + ": 'true'}"
		owner = ", managedFields: [{manager: helm, fieldsV1: {'f:spec': {'f:updateStrategy': {'f:rollingUpdate': {'f:partition': {}}}}}}]"
		block = "type: RollingUpdate, rollingUpdate: {partition: 0}"
	)
	for name, c := range map[string]struct{ metadata, strategy, want string }{
		"no block":          {"", "type: RollingUpdate", `{"rollingUpdate":{"partition":0}}`},
		"OnDelete":          {"", "type: OnDelete", ""},
		"the user's block":  {"", block, ""},
		"the task's block":  {added, block, `{"rollingUpdate":null}`},
		"the owner's apply": {added + owner, block, `{}`},
	} {
		text := "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: main, " + c.metadata + "}, spec: {updateStrategy: {" + c.strategy + "}}}"
		got := ""
		client := New(kubetest.Answering(t, func(r *http.Request) any {
			patch, _ := io.ReadAll(r.Body)
			_, strategy, _ := strings.Cut(string(patch), `"updateStrategy":`)
			got += strings.TrimSuffix(strategy, "}}")
			return kubetest.Parse(t, text)
		}))
		set := kubetest.ParseSet(t, text)
		if err := client.AddPartition(t.Context(), set); err != nil {
			t.Fatal(err)
		}
		if err := client.RemovePartition(t.Context(), set); err != nil || got != c.want {
			t.Errorf("%s: the patches are %s, want %s: %v", name, got, c.want, err)
		}
	}
}
