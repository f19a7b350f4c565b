package decide

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// awaitLogin names the fix if the restored members reject the controller's credentials, or if the controller may not read the credentials. It returns
// nil if the members were only started with their old data.
func awaitLogin(v *restore.View) *decision.Decision {
	if !v.VolumesRecorded {
		return nil
	}
	for _, m := range v.Members {
		l := v.Live[m.Name]
		if secret, grant := advice.GrantSecrets(v.Cluster, l.Why, v.Access.Secrets()); grant != nil {
			return restore.Wait(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonNoAccess,
				"the data is restored, but the controller lacks permission to get Secret %s. Do not restore again. Run %s and %s", secret, grant[0].Quoted(), grant[1].Quoted())
		}
		// A member's own data has the current password, so a rejected password has another cause.
		isPasswordCurrent := v.Access.LoginSecret != "" && !datasource.IsExternal(v)
		if l.Denied && !l.LoginNeedsQuorum && !isPasswordCurrent {
			return restore.Wait(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonNoAccess,
				"the data is restored. %s. %s denies access: %s", statement.AdviseOnLogin(v), m.Name, l.Why)
		}
	}
	return nil
}
