package decide

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestDoubtfulSnapshotOffersCommands(t *testing.T) {
	v := &restore.View{Cluster: model.Key{Namespace: "etcd", Name: "main"}, AllowDowntime: true}
	v.Request = v1alpha1.Restore{
		Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", Path: "daily", AllowDataLoss: new(true), Before: &metav1.Time{Time: time.Unix(60, 0)},
	}
	v.Snapshot = &v1alpha1.RestoreSnapshot{Location: "pvc/backups/daily/new.db", Doubt: v1alpha1.DoubtFewerKeys, Candidates: []string{"old.db", "new.db"}}
	v.Members = []restore.Member{{Maker: restore.Worker{Exists: true, Failures: restore.MaxFailures, Made: restore.Made{Final: true, Choice: v.Snapshot}}}}
	d := buildFromExternalSource(v)
	for _, file := range v.Snapshot.Candidates {
		want := "'kubectl etcdmember restore main -n etcd --from pvc/backups/daily/" + file + " --allow-downtime --allow-data-loss'"
		if d.Reason != v1alpha1.TaskReasonBackupInDoubt || !strings.Contains(d.Message, want) {
			t.Errorf("got %s: %s; want %s", d.Reason, d.Message, want)
		}
	}
	// Without the time, the command of any other refusal would choose the newest snapshot.
	if command := choice.Command(v).String(); !strings.Contains(command, "--from pvc/backups/daily --before 1970-01-01T00:01:00Z") {
		t.Errorf("the task's own command is %s", command)
	}
}
