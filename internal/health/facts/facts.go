package facts

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Facts is the input of one evaluation.
type Facts struct {
	Options
	// Cluster is what was observed. Do not change it.
	Cluster model.Cluster
	// State has the conclusions so far. While a member is evaluated, State has only the members before that member. The results of CreationTime,
	// IsClaimYoung, HasNoSpaceAlarm and IsAnyMemberDown then depend on the order of the members.
	State tally.View
	// Route is how the user has reached the cluster. Commands in advice take the same route.
	Route advice.Route
	// IsAnyServing is true if a member has responded to a linearizable read, or if a saved status shows a leader.
	IsAnyServing bool
	// FailedQuery is the result for one member if the verdict needs etcd's answer, and no member could be queried. The members in Cluster
	// then look as if there had been no query. FailedQuery is nil in all other cases.
	FailedQuery *model.Live
}

// New returns the facts about a cluster.
func New(c model.Cluster, o Options, concluded tally.View) *Facts {
	fs := &Facts{Options: o, Cluster: c, State: concluded}
	fs.Route = advice.Route{Kubectl: o.Connection.Kubectl, Endpoints: o.Connection.Endpoints, Members: o.Connection.Flags}
	if o.ChecksPublished {
		fs.fallBackToPublished()
	}
	if o.NeedsAnswer && c.Unmanaged != model.ByEndpoints {
		fs.setFailedQueryAside()
	}
	fs.forgetLostData()
	fs.forgetOldCertificates()
	fs.IsAnyServing = fs.HasMember(func(m model.Member) bool { return m.Live.Value.Serves || fs.IsFollowingLeader(m) })
	return fs
}
