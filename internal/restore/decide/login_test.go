package decide

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestLoginAfterRestore checks that the first message after a rejected login names the fix, and that a task which gives up repeats the fix.
func TestLoginAfterRestore(t *testing.T) {
	denied := restore.Live{Serves: true, Denied: true}
	forbidden := restore.Live{NotAsked: true, Why: `secrets "root" is forbidden: User "system:serviceaccount:ns:controller" cannot get resource`}
	for want, c := range map[string]struct {
		access model.Access
		live   restore.Live
	}{
		"Put the password of that time into Secret root":                              {model.Access{LoginSecret: "root"}, denied},
		"kubectl annotate sts main --overwrite " + v1alpha1.AnnotationClientTLSSecret: {model.Access{TLS: true}, denied},
		"in annotation " + v1alpha1.AnnotationPasswordSecret:                          {model.Access{TLS: true}, restore.Live{Denied: true, NeedsPassword: true}},
		"--serviceaccount=ns:controller":                                              {model.Access{TLS: true, ClientSecret: "root"}, forbidden},
	} {
		w := newWorld(bad("main-0", v1alpha1.RestoreDataLost))
		w.Request.Source, w.Confirmed, w.Access = v1alpha1.RestoreFromClaim, true, c.access
		w.until(t, restore.StartMembers)
		w.Live["main-0"] = c.live
		if d := Next(&w.View); d.Reason != v1alpha1.TaskReasonNoAccess || !strings.Contains(d.Message, want) || ExplainUnverifiable(&w.View) != d.Message {
			t.Errorf("want %q, got %s: %s", want, d.Reason, d.Message)
		}
	}
}
