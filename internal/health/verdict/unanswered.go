package verdict

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Pods stay ready while etcd refuses all writes. If no member could be queried, pods and logs can therefore prove a fault, but cannot
// prove that all is well.

// notQueried is how summaries say that etcd has not answered.
const notQueried = "etcd was not queried"

// AddFailedQuery adds the finding that says why no member could be queried, and what would help. The finding is a notice if another
// finding shows a fault. For a cluster with an answer, the findings are returned unchanged.
func AddFailedQuery(fs *facts.Facts, findings []finding.Finding) []finding.Finding {
	if fs.FailedQuery == nil || fs.IsScaledToZero() {
		return findings
	}
	f := finding.Finding{Code: finding.MemberNotAsked, Severity: finding.Notice, Brief: notQueried}
	f.Message, f.Steps = explainFailedQuery(fs)
	// These findings only say that nobody has asked etcd. Members outside of pods already have the advice for their distribution.
	findings = slices.DeleteFunc(findings, func(o finding.Finding) bool {
		if o.Code == finding.MemberNotAsked && o.Subject == "" {
			f.Message, f.Steps = notQueried+": "+o.Message, o.Steps
			return true
		}
		return o.Code == finding.NotProven
	})
	if slices.ContainsFunc(findings, func(o finding.Finding) bool { return o.Severity != finding.Notice }) {
		return append(findings, f)
	}
	for i := range findings {
		findings[i].IsNext = false
	}
	f.Severity, f.IsNext = finding.Warning, true
	return slices.Insert(findings, 0, f)
}

// explainFailedQuery says why the query has failed, and what would help.
func explainFailedQuery(fs *facts.Facts) (message string, next advice.Steps) {
	l := fs.FailedQuery
	message = notQueried + ": " + l.Err
	switch denied, isDenied := advice.FindDenied(l.Err); {
	case l.Cure != "":
		return message, advice.Do(fs.Route.Message(l.Cure))
	case l.Forbidden && isDenied:
		ask := "ask an administrator for that permission"
		if better := advice.PreferClientCertificate(&fs.Cluster, denied.Name); better != "" {
			ask = "avoid that permission if you can. " + better + ". Otherwise, " + ask
		}
		return notQueried + ": you may not " + denied.String(), advice.Do(ask)
	case l.NoCredentials && fs.Cluster.Unmanaged == "" && fs.Cluster.Key.Kind == model.KindStatefulSet:
		return message, advice.Do("give a client certificate with --cert and --key. Only --live searches the namespace's Secrets for one")
	}
	return message, advice.Do("fix that error, and run this command again")
}

// WithholdHealth makes the members Unknown that only look healthy, if no member could be queried. Under the verdict Unknown, that also
// applies to the quorum.
func WithholdHealth(fs *facts.Facts, s *tally.Cluster, v Verdict) {
	if fs.FailedQuery == nil {
		return
	}
	if q := &s.Quorum; v == Unknown {
		q.State, q.Healthy, q.Unknown = tally.QuorumIsUnknown, 0, q.Unknown+q.Healthy
	}
	for i := range s.Members {
		if m := &s.Members[i]; m.Health == tally.Healthy {
			m.SetHealth(tally.Unknown, string(finding.MemberNotAsked), "could not be queried: "+fs.FailedQuery.Err)
		}
	}
}

// isOnlyUnanswered reports whether a failed query is all that keeps the cluster from being Healthy.
func isOnlyUnanswered(fs *facts.Facts, worst finding.Finding) bool {
	return fs.FailedQuery != nil && worst.Code == finding.MemberNotAsked && worst.Subject == ""
}
