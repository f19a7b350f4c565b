package backupcmd

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestVerifyChecksTheSchedule(t *testing.T) {
	directory := location.Location{Kind: location.Bucket, Name: "backups", Path: "prod"}
	for name, tc := range map[string]struct {
		age       time.Duration
		suspended bool
		replicas  int
		from      location.Location
		want      string
	}{
		"in time":               {time.Minute, false, 3, directory, ""},
		"late":                  {48 * time.Hour, false, 3, directory, "the newest snapshot is 2d old"},
		"suspended":             {time.Minute, true, 3, directory, "is suspended"},
		"stopped":               {48 * time.Hour, false, 0, directory, ""},
		"stopped and suspended": {48 * time.Hour, true, 0, directory, "is suspended"},
		"a file is named":       {48 * time.Hour, true, 3, directory.Join("a.db"), ""},
	} {
		api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			fmt.Fprintf(w, `{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"main"},"spec":{"replicas":%d}}`, tc.replicas)
		}))
		t.Cleanup(api.Close)
		config := genericclioptions.NewConfigFlags(true)
		config.APIServer, config.KubeConfig = &api.URL, new(os.DevNull)
		o := &snapshotReadOptions{
			Factory: &invocation.Factory{ErrOut: io.Discard, Config: config, Now: time.Now}, from: tc.from,
			cluster: sharedflags.ClusterArg{Kind: model.KindStatefulSet, Name: "main"},
			schedule: snapshotjob.Schedule{
				Cluster: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, To: directory, Cron: "@hourly", Suspended: tc.suspended,
			},
		}
		s := snapshots.Snapshot{Time: time.Now().Add(-tc.age), State: v1alpha1.RestoreDataSound, IsNewest: tc.from == directory}
		if fault := o.judge(t.Context(), s, time.Now()).Fault; !strings.Contains(fault, tc.want) || (fault == "") != (tc.want == "") {
			t.Errorf("%s: got %q, want %q", name, fault, tc.want)
		}
	}
}
