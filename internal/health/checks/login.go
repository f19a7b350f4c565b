package checks

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// checkLogin reports that etcd has just rejected the password with which tasks log in. The members that run do not need that password.
func (ck *Checker) checkLogin() {
	if ck.TestedLogin() != model.LoginRejected {
		return
	}
	severity := finding.Notice
	if ck.IsAnyMemberDown() {
		severity = finding.Warning
	}
	ck.found.Add(finding.EtcdComplains, severity, "", "etcd rejects the password in Secret "+ck.Cluster.Access.LoginSecret+", so no task can log in",
		ck.advisor.Fixes.RestorePassword())
	ck.found.SetBrief("etcd rejects the password in the Secret")
	ck.found.Last().IsAboutPassword = true
}
