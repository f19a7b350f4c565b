package decide

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// awaitLogin names the fix if the restored members reject the password. A chart generates a new password at each installation, but etcd stores
// its passwords with the data.
func awaitLogin(v *restore.View) *decision.Decision {
	for _, m := range v.Members {
		if l := v.Live[m.Name]; l.Denied && !l.LoginNeedsQuorum && v.LoginSecret != "" && datasource.IsExternal(v) {
			return restore.Wait(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonNoAccess,
				"the data is restored, and has the passwords from the time when it was saved. Do not restore again. Put the password of that time into Secret %s, "+
					"and then delete any pod that stays unready. %s denies access: %s", v.LoginSecret, m.Name, l.Why)
		}
	}
	return nil
}
