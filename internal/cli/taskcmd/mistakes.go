package taskcmd

import (
	"errors"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// SuggestMember adds hints to the error of a repair that names a cluster, but no member. A member is suggested only for
// a replacement, only if all other members are healthy, and only if the cluster has quorum.
func (o *Options) SuggestMember(c *model.Cluster, err error) error {
	if name, is := errors.AsType[*failure.NameError](err); !is || name.Name != "" {
		return err
	}
	return suggest.With(err, func(l suggest.Line) []suggest.Hint {
		report := health.Judge(*c, health.Options{Now: o.ServerNow()})
		broken := slices.DeleteFunc(report.Members, func(m health.MemberReport) bool { return m.Health == tally.Healthy })
		isOneBroken := len(broken) == 1 && broken[0].Health == tally.Unhealthy && report.Verdict == verdict.Degraded
		doctor := l.To("doctor", l.Args...)
		switch {
		case len(broken) == 0:
			return []suggest.Hint{doctor.Hint("All members are healthy. To check the cluster for other problems:")}
		case isOneBroken && o.Kind.Task == task.Replace:
			name := broken[0].Name
			return []suggest.Hint{doctor.Hint(name + " is unhealthy. To see why:"), l.WithArgs(name).Hint("To replace " + name + ":")}
		}
		return []suggest.Hint{doctor.Hint(sharedflags.FindBrokenMember)}
	})
}
