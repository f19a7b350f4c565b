package decide

import (
	"path"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/backups"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// hasRefusedChoice reports whether the sender's Maker has chosen a snapshot on a PVC, and has found it missing, damaged or in doubt.
func hasRefusedChoice(v *restore.View) bool {
	made := datasource.Sender(v).Maker.Made
	return made.Final && made.Choice != nil && v.Snapshot != nil
}

// refuseChoice refuses such a snapshot, and offers a command for each candidate. It returns nil for any other snapshot.
func refuseChoice(v *restore.View) *decision.Decision {
	if !hasRefusedChoice(v) {
		return nil
	}
	return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonBackupInDoubt, "%s", backups.Offer(v.Snapshot, func(from string) advice.Command {
		named := *v
		named.Request.Path, named.Request.Before = strings.TrimPrefix(from, path.Join("pvc", v.Request.ClaimName)+"/"), nil
		if restore.IsTrue(v.Request.AllowDataLoss) {
			return choice.Command(&named).With("--allow-data-loss")
		}
		return choice.Command(&named)
	}))
}
